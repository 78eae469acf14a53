//! Handlers that manage the collected folders, and list the files that wait for the person.

use std::{fs, path::Path};

use allod_api::{
    AddFolder, CollectWaitingJson, CollectWhy, CollectedJson, Items, ListFolders, RemoveFolder,
    RetryFile, Time,
};
use allod_app::server::{Api, Reply, Routes};
use allod_core::{computer::blocking, failure::NodeRefusal, limits::PAGE_MAX};
use allod_protocol::{operations::import::ListImports, step::command::Page};

use super::{
    folders::{FOLDERS_MAX, Folder, Folders, Waiting},
    given_up::{GivenUp, Note},
    watcher,
};

pub fn routes() -> Routes {
    routes!(
        "records",
        [collect_list, collect_add, collect_remove, collect_retry]
    )
}

async fn collect_list(api: Api, _: ListFolders) -> Reply<Items<CollectedJson>> {
    let Folders(mut folders) = api.load_row().await?;
    for note in GivenUp::all(&api).await?.into_iter().rev() {
        folders
            .entry(note.folder)
            .and_modify(|folder| folder.waiting.insert(0, note.waiting));
    }

    if folders.values().any(|folder| !folder.waiting.is_empty()) {
        let page = Page {
            limit: PAGE_MAX,
            after: None,
        };
        let imports = api.output(ListImports { page }).await?;
        let is_imported = |waiting: &Waiting| {
            let mut later = imports
                .items
                .iter()
                .filter(|import| import.at > waiting.at)
                .flat_map(|import| &import.sources);
            later.any(|source| {
                source
                    .strip_suffix(&waiting.name)
                    .is_some_and(|rest| rest.ends_with([':', '/']))
            })
        };

        // An interrupted file may have been imported only in part, so it still waits.
        let waits =
            |waiting: &Waiting| waiting.why == CollectWhy::Interrupted || !is_imported(waiting);
        folders
            .values_mut()
            .for_each(|folder| folder.waiting.retain(waits));
    }
    blocking(move || Ok(folders.into_iter().map(folder_json).collect())).await
}

fn folder_json((path, folder): (String, Folder)) -> CollectedJson {
    let still_there = |waiting: Waiting| {
        let file = Path::new(&path).join(waiting.file);
        let inside = Some(waiting.name).filter(|name| !file.ends_with(name));
        file.exists().then(|| CollectWaitingJson {
            file: file.display().to_string(),
            why: waiting.why,
            inside,
        })
    };
    CollectedJson {
        last: folder.last.map(Time),
        records: folder.records,
        readable: fs::read_dir(&path).is_ok(),
        waiting: folder.waiting.into_iter().filter_map(still_there).collect(),
        folder: path,
    }
}

/// Returns the canonical path of a readable folder.
fn canonical(folder: &str) -> Option<String> {
    let path =
        Some(Path::new(folder)).filter(|path| path.is_absolute() && fs::read_dir(path).is_ok())?;
    allod_platform::file::canonical(path)
        .ok()?
        .into_os_string()
        .into_string()
        .ok()
}

async fn collect_add(api: Api, request: AddFolder) -> Reply<Items<CollectedJson>> {
    let folder = canonical(&request.folder).ok_or(NodeRefusal::NoFolder {
        folder: request.folder,
    })?;
    let added = folder.clone();
    let add = |Folders(all): &mut Folders| {
        if all.len() < FOLDERS_MAX {
            all.entry(added).or_default();
        }
    };
    let Folders(before) = api.change_row(add).await?;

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
    let names = [
        canonical(&request.folder).unwrap_or_default(),
        request.folder.clone(),
    ];
    let is_it = move |known: &String| names.iter().any(|name| Path::new(name) == Path::new(known));
    let is_removed = is_it.clone();
    let Folders(before) = api
        .change_row(move |Folders(all)| all.retain(|known, _| !is_removed(known)))
        .await?;

    if !before.keys().any(&is_it) {
        return Err(NodeRefusal::NotCollected {
            folder: request.folder,
        }
        .into());
    }

    GivenUp::forget(&api, move |note| is_it(&note.folder)).await?;
    collect_list(api, ListFolders::new()).await
}

async fn collect_retry(api: Api, request: RetryFile) -> Reply<Items<CollectedJson>> {
    let file = Some(Path::new(&request.file)).filter(|file| file.is_absolute());
    let file = file.and_then(|file| allod_platform::file::canonical(file).ok());
    let is_it = move |note: &Note| file == Some(note.path());
    if !GivenUp::all(&api).await?.iter().any(&is_it) {
        return Err(NodeRefusal::NotGivenUp { file: request.file }.into());
    }
    GivenUp::forget(&api, is_it).await?;
    watcher::wake(&api);
    collect_list(api, ListFolders::new()).await
}
