//! The daemon's task that scans the collected folders while the node is unlocked.
//!
//! Anybody can get a file into a downloads folder, so such a file may do less than one that the
//! person names. It never changes what is lent, adds nothing to a column that is lent, and is never
//! taken as an export of Allod, which could write any record.
//!
//! A file is noted as given up before it is read, and marked as read after its records are durable.
//! If the node stops in between, the file waits for the person, so no file can stop the node at
//! every start.

use std::{
    collections::{HashMap, HashSet},
    fs,
    path::{Path, PathBuf},
    sync::Arc,
    time::{Duration, Instant},
};

use allod_api::{CollectWhy, ImportSenders, ImportedJson};
use allod_app::{
    imports::{
        health,
        routes::{
            ImportWriter, find_contradiction, is_other_paper, parse_import_id, strip_origins,
            undo_import, would_disclose,
        },
    },
    server::{Api, Reply, rows::short_digest},
};
use allod_client::imports::files::{Content, InputFile, InputFiles, Inspected, file_name_of};
use allod_core::{computer::blocking, limits::IMPORT_MAX_BYTES};
use allod_formats::{
    export::is_original,
    import,
    import::{
        Budget, Format, Hints, ImportError, Imported, TableMaps, mail::Survey, opening::Opener,
    },
};
use allod_platform::file::being_written;
use allod_protocol::{
    model::{path::Kind, refusal::Code},
    step::command::Consent,
};
use tokio::sync::Notify;

use super::{
    folders::{Folder, Folders, MARKS_MAX, Mark, WAITING_MAX, Waiting, why_given_up},
    given_up::GivenUp,
    scan,
    scan::ScannedFile,
};
use crate::companies::mail_senders::companies_senders;

/// The records that one folder brings by itself: thirty years of meter readings. Further files wait
/// for the person.
const FOLDER_RECORDS_MAX: u64 = 1_000_000;
/// The pause between two scans. A file is read once two scans in a row find it unchanged.
const PAUSE: Duration = Duration::from_secs(1);
/// A large folder is scanned less often. The pause is this many times the scan's duration, up to a
/// minute.
const PAUSE_FACTOR: u32 = 200;
const PAUSE_MAX: Duration = Duration::from_secs(60);

#[derive(Default)]
struct ScanSignal(Notify);

/// Starts a scan, after the folders changed or the node was unlocked.
pub fn wake(api: &Api) {
    api.state::<ScanSignal>().0.notify_one();
}

/// The stamps of a folder's files.
#[derive(Default)]
struct Stamps {
    done: HashSet<u64>,
    /// Files that the last scan found and that were not read yet.
    settling: HashSet<u64>,
    scan_took: Option<Duration>,
    pause: Duration,
}

/// Runs until the node stops. Without a folder, and while the node is locked, it only waits for
/// [`wake`].
pub async fn watch(api: Api) {
    let bell = api.state::<ScanSignal>();
    let mut known = HashMap::new();
    let watching = async {
        loop {
            let mut before = std::mem::take(&mut known);
            for (path, folder) in api.load_row::<Folders>().await.unwrap_or_default().0 {
                let id = short_digest(path.as_bytes());
                let visit = FolderScan::of(&api, path, folder);
                let stamps = visit
                    .run(before.remove(&id).unwrap_or_default())
                    .await
                    .unwrap_or_else(|failure| {
                        tracing::debug!(id = failure.id, "a collected folder is read again later");
                        Stamps {
                            pause: PAUSE_MAX,
                            ..Stamps::default()
                        }
                    });
                known.insert(id, stamps);
            }

            let pause = known
                .values()
                .map(|stamps| stamps.pause)
                .sum::<Duration>()
                .clamp(PAUSE, PAUSE_MAX);
            tokio::select! {
                () = bell.0.notified() => known.clear(),
                () = tokio::time::sleep(pause), if !known.is_empty() => {}
            }
        }
    };
    api.until_stopped(watching).await;
}

/// One scan of one folder.
struct FolderScan<'v> {
    api: &'v Api,
    path: String,
    folder: Folder,
    saved: Folder,
    /// The mail from files that hold one message each. These are too many to mark, and are written
    /// together.
    mails: Survey,
    opener: Opener,
    /// The files of which [`GivenUp`] has a note.
    noted: HashSet<String>,
}

impl<'v> FolderScan<'v> {
    fn of(api: &'v Api, path: String, folder: Folder) -> Self {
        let (mails, opener, noted) = Default::default();
        Self {
            api,
            path,
            saved: folder.clone(),
            folder,
            mails,
            opener,
            noted,
        }
    }

    async fn run(mut self, mut before: Stamps) -> Reply<Stamps> {
        before
            .done
            .extend(self.folder.marks.values().map(|mark| mark.stamp));
        for note in GivenUp::all(self.api)
            .await?
            .into_iter()
            .filter(|note| note.folder == self.path)
        {
            before.done.insert(note.stamp);
            self.noted.insert(note.waiting.file);
        }

        let path = PathBuf::from(&self.path);
        let home = self.api.home().to_owned();
        let mut gone: HashSet<u64> = self.folder.marks.keys().copied().collect();
        let (mut stamps, ready, gone) = blocking(move || {
            let began = Instant::now();
            let mut stamps = Stamps::default();
            let mut ready = Vec::new();
            for seen in scan::files(&path, &home) {
                gone.remove(&seen.id());
                if before.done.contains(&seen.stamp) {
                    stamps.done.insert(seen.stamp);
                } else if stamps.settling.insert(seen.stamp)
                    && before.settling.contains(&seen.stamp)
                {
                    ready.push(seen);
                }
            }

            // Use the faster of the last two scans, since the disk may have been asleep.
            stamps.pause = began.elapsed().min(before.scan_took.unwrap_or_default()) * PAUSE_FACTOR;
            stamps.scan_took = Some(began.elapsed());
            if !ready.is_empty() {
                let open = being_written(ready.iter().map(|seen| &*seen.file.path));
                ready.retain(|seen| !open.contains(&seen.file.path));
            }
            Ok((stamps, ready, gone))
        })
        .await?;

        if self.folder.marks.len() >= MARKS_MAX {
            self.folder.marks.retain(|id, _| !gone.contains(id));
        }

        for seen in ready {
            self.read(&seen).await?;
            stamps.done.insert(seen.stamp);
            if !self.save().await? {
                return Ok(Stamps::default());
            }
        }

        let mails = std::mem::take(&mut self.mails);
        self.write_mail(mails).await?;
        self.save().await?;
        Ok(stamps)
    }

    /// Returns whether the folder is still collected.
    async fn save(&mut self) -> Reply<bool> {
        if self.folder == self.saved {
            return Ok(true);
        }

        self.saved = self.folder.clone();
        let path = self.path.clone();
        let folder = self.folder.clone();
        let change =
            move |all: &mut Folders| drop(all.0.entry(path).and_modify(|known| *known = folder));
        Ok(self
            .api
            .change_row(change)
            .await?
            .0
            .contains_key(&self.path))
    }

    async fn read(&mut self, seen: &ScannedFile) -> Reply<()> {
        let own = seen.clone();
        let opener = self.opener.clone();
        let before = self.folder.marks.get(&seen.id()).cloned();
        let (mark, before, looked) = blocking(move || {
            let before = before.filter(|before| own.continues(before));
            let new = before.as_ref().map_or(0, |before| before.size_bytes)..own.size_bytes;
            Ok((
                own.mark(),
                before,
                own.file.inspect(&opener, &Arc::default(), Some(new)),
            ))
        })
        .await?;

        let file = seen
            .file
            .path
            .strip_prefix(&self.path)
            .unwrap_or(&seen.file.path)
            .display()
            .to_string();
        self.folder.waiting.retain(|waiting| waiting.file != file);

        // So far the node holds only a few checked words about the file. Most files end here, and
        // cost no write.
        let files = match looked {
            Inspected::One(InputFile {
                content: Content::Mail(mail),
                ..
            }) if mail.mails == 1 && before.is_none() => {
                self.mails.add(mail);
                return self.clear(&file).await;
            }
            Inspected::One(InputFile {
                content: Content::LeftOut(_),
                ..
            }) => return self.clear(&file).await,
            looked => looked.into_files(),
        };

        self.note(
            seen,
            self.waiting(&file, &seen.file.name, CollectWhy::Interrupted),
        )
        .await?;
        let cut = match before {
            Some(before) if before.size_bytes < seen.size_bytes => before.open_ended,
            _ => None,
        };
        match self.import_all(seen, &file, files, mark, cut).await? {
            Some(given_up) => self.note(seen, given_up).await,
            None => self.clear(&file).await,
        }
    }

    /// Imports a file, or the files in an archive, and marks it as read. If a file was given up,
    /// returns it and sets no mark.
    async fn import_all(
        &mut self,
        seen: &ScannedFile,
        file: &str,
        mut files: InputFiles,
        mut mark: Mark,
        mut cut: Option<String>,
    ) -> Reply<Option<Waiting>> {
        let mut import = None;
        let mut waits = None;
        let mut given_up = None;
        let mut budget = Budget::for_collected(seen.size_bytes);
        while let (Some(InputFile { name, content, .. }), rest) =
            blocking(move || Ok((files.next(), files))).await?
        {
            files = rest;
            // These belong to an export, which is never collected.
            if is_original(&name) {
                continue;
            }

            let is_whole_file = name == seen.file.name;
            let bytes = match content {
                Content::Mail(mail) => {
                    self.write_mail(mail).await?;
                    continue;
                }
                Content::Stopped(why) => {
                    given_up = Some(self.waiting(file, &name, why_given_up(why, &name)?));
                    continue;
                }
                Content::Unpacked(bytes) => bytes,
                Content::OnDisk(path) if seen.size_bytes <= IMPORT_MAX_BYTES as u64 => {
                    let seen = seen.clone();
                    let read = blocking(move || match fs::read(path) {
                        Ok(bytes) if seen.is_unchanged() => Ok(Some(bytes)),
                        _ => Ok(None),
                    });
                    let Some(bytes) = read.await? else {
                        return Ok(None);
                    };
                    bytes
                }
                _ if is_whole_file => return Ok(None),
                _ => continue,
            };
            let is_open_ended = is_whole_file && !bytes.ends_with(b"\n");

            let why = match self
                .import(&name, bytes, &mut budget, &mut import, cut.take())
                .await
            {
                // One file that the engine refuses must not keep the others waiting.
                Err(failure) if !matches!(failure.code, Code::Locked | Code::Failed) => {
                    Some(CollectWhy::Question)
                }
                outcome => outcome?,
            };

            if let Some(why) = why {
                *if why.is_given_up() {
                    &mut given_up
                } else {
                    &mut waits
                } = Some(self.waiting(file, &name, why));
            }
            mark.open_ended = if is_open_ended { import.clone() } else { None };
        }

        if let Some(waiting) = waits {
            self.folder.waiting.insert(0, waiting);
            self.folder.waiting.truncate(WAITING_MAX);
        }

        let has_room =
            self.folder.marks.len() < MARKS_MAX || self.folder.marks.contains_key(&seen.id());
        if given_up.is_none() && has_room {
            self.folder.marks.insert(seen.id(), mark);
        }
        Ok(given_up)
    }

    /// `file` is the path within the folder, and `name` is that of the file itself or of one inside
    /// it.
    fn waiting(&self, file: &str, name: &str, why: CollectWhy) -> Waiting {
        let name = file_name_of(Path::new(name)).chars().take(255).collect();
        Waiting {
            file: file.to_owned(),
            name,
            why,
            at: self.api.now(),
        }
    }

    async fn note(&mut self, seen: &ScannedFile, waiting: Waiting) -> Reply<()> {
        self.noted.insert(waiting.file.clone());
        GivenUp::note(self.api, &self.path, seen.stamp, waiting).await
    }

    /// Removes the note of a file, if it has one.
    async fn clear(&mut self, file: &str) -> Reply<()> {
        let Some(file) = self.noted.take(file) else {
            return Ok(());
        };
        let folder = self.path.clone();
        GivenUp::forget(self.api, move |note| {
            note.folder == folder && note.waiting.file == file
        })
        .await
    }

    /// Imports what needs no confirmation, and returns why the file waits if it does. `cut` is the
    /// import of an earlier, incomplete version of the file.
    async fn import(
        &mut self,
        name: &str,
        bytes: Vec<u8>,
        budget: &mut Budget,
        import: &mut Option<String>,
        cut: Option<String>,
    ) -> Reply<Option<CollectWhy>> {
        let home = self.api.home().to_owned();
        let own_name = name.to_owned();
        let read = blocking(move || {
            let maps = TableMaps::load(&home);
            let read = import::confined::read(
                &bytes,
                Hints {
                    maps: Some(&maps),
                    ..Hints::new(&own_name, None, None)
                },
            );
            Ok(read.map(|read| (read.format.is_document().then_some(bytes), read)))
        });

        let (original, mut read) = match read.await {
            Ok(Ok(read)) => read,
            Ok(Err(ImportError::Unsure(_))) => return Ok(Some(CollectWhy::Question)),
            Ok(Err(ImportError::Stopped { file, why })) => {
                return why_given_up(why, &file).map(Some);
            }
            Ok(Err(ImportError::TooManyRecords)) => return Ok(Some(CollectWhy::Output)),
            _ => return Ok(None),
        };
        let _turn = health::merge(self.api, name, &mut read).await?;
        let Imported {
            format,
            mut records,
            ..
        } = read;
        strip_origins(&mut records);
        let kinds = records.kinds();

        if format == Format::Allod
            || kinds.iter().any(Kind::is_reserved)
            || !records.subjects().is_empty()
        {
            return Ok(None);
        }

        // A downloads folder is full of manuals and tickets.
        if is_other_paper(format, &records) {
            return Ok(None);
        }

        let is_full = self.folder.records.saturating_add(records.len() as u64) > FOLDER_RECORDS_MAX;
        if is_full
            || !budget.charge_records(&records)
            || !budget.charge_original(original.as_ref().map_or(0, Vec::len))
        {
            return Ok(Some(CollectWhy::Output));
        }
        if find_contradiction(self.api, format, &records)
            .await?
            .is_some()
        {
            return Ok(Some(CollectWhy::Question));
        }

        let dry_run = would_disclose(self.api, &kinds).await?;
        if let Some(cut) = cut
            && !dry_run
        {
            self.folder.records = self
                .folder
                .records
                .saturating_sub(undo_import(self.api, cut, Consent::Missing).await?.removed);
        }

        let writing = ImportWriter {
            name: name.to_owned(),
            import: import.clone().map(parse_import_id).transpose()?,
            dry_run,
            may_change_lent: false,
        };
        let imported = match original {
            Some(original) => {
                writing
                    .write_paper(self.api, format, records, &original)
                    .await?
            }
            None => {
                writing
                    .write(self.api, format.as_str(), None, records)
                    .await?
            }
        };

        if !dry_run {
            self.count(&imported);
            import.clone_from(&imported.import);
        }

        Ok(
            (!imported.held_back.is_empty() || dry_run && imported.new + imported.changed > 0)
                .then_some(CollectWhy::Lent),
        )
    }

    async fn write_mail(&mut self, survey: Survey) -> Reply<()> {
        if !survey.senders.is_empty() {
            let name = file_name_of(Path::new(&self.path));
            let senders = survey.senders.into_values().collect();
            let request = ImportSenders {
                name,
                senders,
                import: self.folder.mail_import.clone(),
                dry_run: false,
            };
            let imported = companies_senders(self.api.clone(), request).await?;
            self.count(&imported);
            self.folder.mail_import = imported.import;
        }
        Ok(())
    }

    fn count(&mut self, imported: &ImportedJson) {
        if imported.new + imported.changed > 0 {
            self.folder.records += imported.new;
            self.folder.last = Some(self.api.now());
        }
    }
}
