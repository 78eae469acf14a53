//! Handlers that manage the collected folders, and list the files that wait for the person.

use std::{
    collections::BTreeMap,
    fs,
    path::{Path, PathBuf},
};

use allod_api::{
    AddFolder, CollectWaitingJson, CollectWhy, CollectedJson, FolderOfferJson, Items,
    ListFolderOffers, ListFolders, RemoveFolder, RetryFile, Time,
};
use allod_handlers::server::{Api, Reply, Routes};
use allod_imports_engine::import::ListImports;
use allod_platform::file::canonical;
use allod_protocol::step::command::Page;
use allod_runtime::{computer::blocking, failure::NodeRefusal, limits::PAGE_MAX};

use super::{
    bank_files::find_offer,
    folders::{BANKS_MAX, BankFiles, CollectedFolder, CollectedFolders, FOLDERS_MAX, WaitingFile},
    given_up::{GivenUpNote, UnfinishedFiles},
    watcher,
};
use crate::collected_statements::believed_books;

pub fn routes() -> Routes {
    routes!(
        "records",
        [
            collect_list,
            collect_offers,
            collect_add,
            collect_remove,
            collect_retry
        ]
    )
}

/// Lists the folders, each with the files that wait for the person.
async fn collect_list(api: Api, _: ListFolders) -> Reply<Items<CollectedJson>> {
    let CollectedFolders(mut folders) = api.load_row().await?;
    for note in UnfinishedFiles::load(&api).await?.into_iter().rev() {
        if let Some(folder) = folders.get_mut(&note.folder) {
            folder.waiting.insert(0, note.waiting);
        }
    }

    if folders.values().any(|folder| !folder.waiting.is_empty()) {
        hide_imported_files(&api, &mut folders).await?;
    }
    blocking(move || Ok(folders.into_iter().map(folder_json).collect())).await
}

/// Takes the files that the person has since imported by hand off the waiting lists.
async fn hide_imported_files(
    api: &Api,
    folders: &mut BTreeMap<String, CollectedFolder>,
) -> Reply<()> {
    let page = Page {
        limit: PAGE_MAX,
        after: None,
    };
    let imports = api.output(ListImports { page }).await?.items;

    let is_imported = |waiting: &WaitingFile| {
        let later_imports = imports.iter().filter(|import| import.at > waiting.at);
        let mut sources = later_imports.flat_map(|import| &import.sources);
        sources.any(|source| ends_with_file_name(source, &waiting.name))
    };

    for folder in folders.values_mut() {
        // An interrupted file may have been imported only in part, so it still waits.
        folder
            .waiting
            .retain(|waiting| waiting.reason == CollectWhy::Interrupted || !is_imported(waiting));
    }
    Ok(())
}

/// Whether the last part of an import's source is `name`.
fn ends_with_file_name(source: &str, name: &str) -> bool {
    source
        .strip_suffix(name)
        .is_some_and(|rest| rest.ends_with([':', '/']))
}

/// Describes a folder. It reads the disk, and so may block.
fn folder_json((path, folder): (String, CollectedFolder)) -> CollectedJson {
    CollectedJson {
        last: folder.last_import_at.map(Time),
        records: folder.record_count,
        readable: fs::read_dir(&path).is_ok(),
        waiting: folder
            .waiting
            .into_iter()
            .filter_map(|waiting| waiting_json(&path, waiting))
            .collect(),
        like: folder.only.into_iter().map(|bank| bank.example).collect(),
        folder: path,
    }
}

/// Describes a waiting file, or returns `None` if it no longer exists.
fn waiting_json(folder: &str, waiting: WaitingFile) -> Option<CollectWaitingJson> {
    let file = Path::new(folder).join(waiting.file);
    if !file.exists() {
        return None;
    }

    let is_archive_member = !file.ends_with(&waiting.name);
    Some(CollectWaitingJson {
        file: file.display().to_string(),
        why: waiting.reason,
        inside: is_archive_member.then_some(waiting.name),
    })
}

/// Returns the canonical path of a folder, unless `folder` is relative or can't be read.
fn canonical_folder(folder: &str) -> Option<String> {
    let path = Path::new(folder);
    if !path.is_absolute() || fs::read_dir(path).is_err() {
        return None;
    }

    canonical(path).ok()?.into_os_string().into_string().ok()
}

/// Lists the folder and an example for each account whose statements could be collected.
async fn collect_offers(api: Api, _: ListFolderOffers) -> Reply<Items<FolderOfferJson>> {
    let books = believed_books(&api).await?;
    let collected: CollectedFolders = api.load_row().await?;
    blocking(move || {
        let accounts = books.coverage.accounts.iter();
        Ok(accounts
            .filter_map(|account| find_offer(&account.files, &collected))
            .collect())
    })
    .await
}

/// Finds out from the statement `file` in `folder` what its bank's files look like.
async fn learn_bank_files(api: &Api, folder: &str, file: String) -> Reply<BankFiles> {
    let home = api.home().to_owned();
    let folder = PathBuf::from(folder);
    blocking(move || {
        let bank = BankFiles::learn(&home, &folder, &file);
        Ok(bank.ok_or(NodeRefusal::NoExampleStatement { file })?)
    })
    .await
}

/// Adds a folder for one bank's files, or for all files. A folder that is read whole stays so.
fn add_folder(
    folders: &mut BTreeMap<String, CollectedFolder>,
    path: String,
    bank: Option<BankFiles>,
) {
    let is_new = !folders.contains_key(&path);
    if is_new && folders.len() >= FOLDERS_MAX {
        return;
    }

    let only = &mut folders.entry(path).or_default().only;
    match bank {
        None => only.clear(),
        Some(bank) if is_new || !only.is_empty() => {
            only.retain(|known| *known != bank);
            only.insert(0, bank);
            only.truncate(BANKS_MAX);
        }
        Some(_) => {}
    }
}

async fn collect_add(api: Api, request: AddFolder) -> Reply<Items<CollectedJson>> {
    let folder = canonical_folder(&request.folder).ok_or(NodeRefusal::NoFolder {
        folder: request.folder,
    })?;

    let bank = match request.like {
        Some(file) => Some(learn_bank_files(&api, &folder, file).await?),
        None => None,
    };

    let path = folder.clone();
    let add = |CollectedFolders(folders): &mut CollectedFolders| add_folder(folders, path, bank);
    let CollectedFolders(before) = api.change_row(add).await?;

    if before.len() >= FOLDERS_MAX && !before.contains_key(&folder) {
        return Err(NodeRefusal::TooManyFolders {
            most: FOLDERS_MAX as u64,
        }
        .into());
    }

    watcher::wake(&api);
    collect_list(api, ListFolders::new()).await
}

async fn collect_remove(api: Api, request: RemoveFolder) -> Reply<Items<CollectedJson>> {
    // A folder that was deleted has no canonical path, so the path as given counts too.
    let paths = [
        canonical_folder(&request.folder).unwrap_or_default(),
        request.folder.clone(),
    ];
    let is_requested = move |folder: &String| {
        paths
            .iter()
            .any(|path| Path::new(path) == Path::new(folder))
    };

    let is_removed = is_requested.clone();
    let CollectedFolders(before) = api
        .change_row(move |CollectedFolders(folders)| {
            folders.retain(|folder, _| !is_removed(folder))
        })
        .await?;
    if !before.keys().any(&is_requested) {
        return Err(NodeRefusal::NotCollected {
            folder: request.folder,
        }
        .into());
    }

    UnfinishedFiles::remove_where(&api, move |note| is_requested(&note.folder)).await?;
    collect_list(api, ListFolders::new()).await
}

/// Lets the watcher read a file again that it had given up.
async fn collect_retry(api: Api, request: RetryFile) -> Reply<Items<CollectedJson>> {
    let path = Path::new(&request.file);
    let file = if path.is_absolute() {
        canonical(path).ok()
    } else {
        None
    };

    let is_about_file = move |note: &GivenUpNote| file == Some(note.path());
    if !UnfinishedFiles::load(&api)
        .await?
        .iter()
        .any(&is_about_file)
    {
        return Err(NodeRefusal::NotGivenUp { file: request.file }.into());
    }

    UnfinishedFiles::remove_where(&api, is_about_file).await?;
    watcher::wake(&api);
    collect_list(api, ListFolders::new()).await
}
