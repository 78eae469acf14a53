//! Finds out which records other imports have brought since the one that is to be undone.

use allod_protocol::{
    model::{id::ImportId, time::Timestamp},
    step::{
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
};

use super::{ImportRow, UndoPage, find_by_prefix};
use crate::import::undo::later::{LaterEntry, LaterImports};

/// How many pages one step reads. Decoding them takes about as long as undoing one.
const PAGES_PER_STEP_MAX: usize = 16;

/// Reads the pages of the other imports. It is run until it [is done](Self::is_done).
#[derive(Debug)]
pub struct Survey {
    stage: Stage,
    found: LaterImports,
}

#[derive(Debug)]
enum Stage {
    /// It has the beginning of the id of the import that is to be undone.
    Starting(String),
    Reading {
        /// Older pages don't matter.
        since: Timestamp,
        /// The imports that are still to be read, from the last.
        imports: Vec<ImportId>,
        after: Option<Key>,
    },
}

impl Survey {
    /// Prepares to undo the import whose id has this prefix.
    #[must_use]
    pub fn new(id_prefix: String) -> Self {
        Self {
            stage: Stage::Starting(id_prefix),
            found: LaterImports::default(),
        }
    }

    /// Whether all imports have been read.
    #[must_use]
    pub const fn is_done(&self) -> bool {
        matches!(&self.stage, Stage::Reading { imports, .. } if imports.is_empty())
    }

    /// What the other imports have brought.
    #[must_use]
    pub fn finish(self) -> LaterImports {
        self.found
    }
}

impl Task for Survey {
    type Output = Self;

    fn run(mut self, tx: &mut Tx<'_>) -> StepResult<Self> {
        if let Stage::Starting(id_prefix) = &self.stage {
            self.stage = list_others(tx, id_prefix)?;
        }
        let Stage::Reading {
            since,
            imports,
            after,
        } = &mut self.stage
        else {
            return Ok(self);
        };

        for _ in 0..PAGES_PER_STEP_MAX {
            let Some(&import) = imports.last() else {
                break;
            };

            let next = tx
                .scan::<UndoPage>(&Key::import_pages_of(import), after.as_ref(), 1)?
                .pop();
            match next {
                Some((key, page)) if page.at >= *since => {
                    add_page(&mut self.found, import, page);
                    *after = Some(key);
                }
                _ => {
                    imports.pop();
                    *after = None;
                }
            }
        }
        Ok(self)
    }
}

/// Lists the imports that count against this one.
fn list_others(tx: &Tx<'_>, id_prefix: &str) -> StepResult<Stage> {
    let (id, undone) = find_by_prefix(tx, id_prefix)?;
    let since = if tx.has_any(&Key::inherited_pages_of(id))? {
        Timestamp::default()
    } else {
        undone.at
    };

    let all = tx.scan_all::<ImportRow>(&Key::table(Table::Imports))?;
    let recent: Vec<_> = all.iter().filter(|(_, row)| row.at >= since).collect();
    let mut imports = Vec::new();
    for (key, other) in &all {
        let is_repeated = |(earlier_key, earlier): &&(Key, ImportRow)| {
            earlier_key != key && is_repeat_of(other, earlier)
        };
        if key.import_id() != id && other.undone_at.is_none() && !recent.iter().any(is_repeated) {
            imports.push(key.import_id());
        }
    }

    Ok(Stage::Reading {
        since,
        imports,
        after: None,
    })
}

/// Whether an import only had the files of an earlier one again, with nothing new in them. It then
/// stands and falls with that one.
fn is_repeat_of(import: &ImportRow, earlier: &ImportRow) -> bool {
    let mut sources = import.sources.iter();
    import.new + import.changed == 0
        && earlier.at <= import.at
        && earlier.undone_at.is_none_or(|at| at > import.at)
        && sources.all(|source| earlier.sources.contains(source))
}

fn add_page(found: &mut LaterImports, import: ImportId, page: UndoPage) {
    for entry in page.changes {
        // Whoever created the record has not brought it again.
        if entry.is_created {
            continue;
        }

        let repetitions = entry.fields.iter().filter(|change| change.is_repetition());
        let later = LaterEntry {
            import,
            at: page.at,
            repeated: repetitions.map(|change| change.field).collect(),
        };
        found.0.entry(entry.record).or_default().push(later);
    }
}
