//! The commands that import a page of records, and undo one.

use std::sync::Arc;

use allod_protocol::{
    peer::chosen_labels::ChosenLabels,
    step::{
        command::{AnyCommand, AnyOutput, Command, Consent, ImportItem, ImportedView, UndoneView},
        edit::{Changes, Edit},
        table::Key,
        tx::{StepResult, Tx},
    },
};

use crate::{
    import::{self, undo::later::LaterImports},
    page::ImportPage,
};

/// Imports one page of records.
#[derive(Debug)]
pub struct Import {
    /// The records, and how to import them.
    pub page: ImportPage,
}

impl Import {
    /// An import of one page, with consent to change fields that are lent.
    #[must_use]
    pub fn new(items: Vec<ImportItem>, source: &str) -> Self {
        Self {
            page: ImportPage {
                items,
                source: source.to_owned(),
                consent: Consent::Given,
                ..ImportPage::default()
            },
        }
    }
}

impl Command for Import {
    type Output = ImportedView;

    fn into_any(self) -> AnyCommand {
        AnyCommand::edit(self)
    }
}

impl Edit for Import {
    fn run(self: Box<Self>, tx: &mut Tx<'_>) -> StepResult<(AnyOutput, Changes)> {
        let mut page = self.page;
        let items = std::mem::take(&mut page.items);
        let mut settled = std::mem::take(&mut page.planned).into_iter();
        let mut import = import::Import::begin(tx, page)?;
        ChosenLabels::prefetch_named(tx, items.iter().filter_map(|item| item.about.as_ref()))?;
        for item in items {
            let outcome = import.import_item(tx, item, settled.next())?;
            import.count_item(outcome);
        }

        let imported = import.finish(tx)?;
        let changes = Changes {
            written: imported.written,
            about: imported.about,
            emptied: imported.removed,
            ..Changes::default()
        };
        Ok((Self::box_output(imported.view), changes))
    }

    fn is_dry_run(&self) -> bool {
        self.page.dry_run
    }
}

/// Undoes one page of an import, newest first. Later manual changes stay.
#[derive(Debug)]
pub struct UndoImport {
    /// The import's id, or its beginning.
    pub import: String,
    /// Whether lent fields may change.
    pub consent: Consent,
    /// The page that was undone last.
    pub after: Option<Key>,
    /// What other imports have brought since, which stays.
    pub later: Arc<LaterImports>,
}

impl Command for UndoImport {
    type Output = UndoneView;

    fn into_any(self) -> AnyCommand {
        AnyCommand::edit(self)
    }
}

impl Edit for UndoImport {
    fn run(self: Box<Self>, tx: &mut Tx<'_>) -> StepResult<(AnyOutput, Changes)> {
        let after = self.after.as_ref();
        let undone = import::undo(tx, &self.import, self.consent, after, &self.later)?;
        let changes = Changes {
            written: undone.written,
            removed: undone.removed,
            ..Changes::default()
        };
        Ok((Self::box_output(undone.view), changes))
    }

    fn is_removal(&self) -> bool {
        true
    }
}
