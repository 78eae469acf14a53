//! Routes under `/v1/collect`, which manage the collected folders and list the files that wait for the person.

use std::{fs, path::Path};

use allod_core::{
    daemon::{limits::PAGE_MAX, node::blocking},
    failure::NodeRefusal,
};
use allod_protocol::step::command::{self, Page};
use axum::Json;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{
    folders::{FOLDERS_MAX, Folder, Folders, Waiting, Why},
    given_up::{GivenUp, Note},
    watcher,
};
use crate::api::{Api, Body, Items, Reply, Routes, known_time, routes};

pub fn routes() -> Routes {
    routes!("records", [collect_list, collect_add, collect_remove, collect_retry])
}

/// What `POST /v1/collect` and `POST /v1/collect/remove` take.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CollectRequest {
    /// An absolute path.
    folder: String,
}

/// What `POST /v1/collect/retry` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CollectRetryRequest {
    /// The absolute path of a file that was given up.
    file: String,
}

/// A collected folder.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct CollectedJson {
    pub folder: String,
    /// When a file last brought something.
    pub last: Option<String>,
    /// How many new records its files brought.
    pub records: u64,
    /// Whether the folder can be opened now.
    pub readable: bool,
    pub waiting: Vec<CollectWaitingJson>,
}

/// A file that waits until the person imports it, has it tried again, or takes it out of the folder.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct CollectWaitingJson {
    pub file: String,
    pub why: Why,
    /// The name of the file inside it that is meant, if it is an archive.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub inside: Option<String>,
}

/// The collected folders.
#[utoipa::path(get, path = "/v1/collect", responses((status = 200, body = Items<CollectedJson>)))]
async fn collect_list(api: Api) -> Reply<Items<CollectedJson>> {
    let Folders(mut folders) = api.row().await?;
    for note in GivenUp::all(&api).await?.into_iter().rev() {
        folders.entry(note.folder).and_modify(|folder| folder.waiting.insert(0, note.waiting));
    }
    if folders.values().any(|folder| !folder.waiting.is_empty()) {
        let page = Page { limit: PAGE_MAX, after: None };
        let (imports, _) = api.run(command::Imports { page }).await?;
        let is_imported = |waiting: &Waiting| {
            let mut later =
                imports.items.iter().filter(|import| import.at > waiting.at).flat_map(|import| &import.sources);
            later.any(|source| source.strip_suffix(&waiting.name).is_some_and(|rest| rest.ends_with([':', '/'])))
        };
        // An interrupted file may have been imported only in part, so it still waits.
        let waits = |waiting: &Waiting| waiting.why == Why::Interrupted || !is_imported(waiting);
        folders.values_mut().for_each(|folder| folder.waiting.retain(waits));
    }
    Ok(Json(blocking(move || Ok(Items::all(folders.into_iter().collect()))).await?))
}

impl From<(String, Folder)> for CollectedJson {
    fn from((path, folder): (String, Folder)) -> Self {
        let still_there = |waiting: Waiting| {
            let file = Path::new(&path).join(waiting.file);
            let inside = Some(waiting.name).filter(|name| !file.ends_with(name));
            file.exists().then(|| CollectWaitingJson { file: file.display().to_string(), why: waiting.why, inside })
        };
        Self {
            last: folder.last.map(known_time),
            records: folder.records,
            readable: fs::read_dir(&path).is_ok(),
            waiting: folder.waiting.into_iter().filter_map(still_there).collect(),
            folder: path,
        }
    }
}

/// Returns the canonical path of a readable folder.
fn canonical(folder: &str) -> Option<String> {
    let path = Some(Path::new(folder)).filter(|path| path.is_absolute() && fs::read_dir(path).is_ok())?;
    allod_platform::file::canonical(path).ok()?.into_os_string().into_string().ok()
}

/// Reads the files of a folder from now on, beginning with those that are there.
#[utoipa::path(post, path = "/v1/collect", request_body = CollectRequest,
    responses((status = 200, body = Items<CollectedJson>)))]
async fn collect_add(api: Api, Body(request): Body<CollectRequest>) -> Reply<Items<CollectedJson>> {
    let folder = canonical(&request.folder).ok_or(NodeRefusal::NoFolder { folder: request.folder })?;
    let added = folder.clone();
    let add = |Folders(all): &mut Folders| {
        if all.len() < FOLDERS_MAX {
            all.entry(added).or_default();
        }
    };
    let Folders(before) = api.change_row(add).await?;
    if before.len() >= FOLDERS_MAX && !before.contains_key(&folder) {
        return Err(NodeRefusal::TooManyFolders { most: FOLDERS_MAX as u64 }.into());
    }
    watcher::wake(&api);
    collect_list(api).await
}

/// Stops reading a folder. What it brought stays.
#[utoipa::path(post, path = "/v1/collect/remove", request_body = CollectRequest,
    responses((status = 200, body = Items<CollectedJson>)))]
async fn collect_remove(api: Api, Body(request): Body<CollectRequest>) -> Reply<Items<CollectedJson>> {
    let names = [canonical(&request.folder).unwrap_or_default(), request.folder.clone()];
    let is_it = move |known: &String| names.iter().any(|name| Path::new(name) == Path::new(known));
    let is_removed = is_it.clone();
    let Folders(before) = api.change_row(move |Folders(all)| all.retain(|known, _| !is_removed(known))).await?;
    if !before.keys().any(&is_it) {
        return Err(NodeRefusal::NotCollected { folder: request.folder }.into());
    }
    GivenUp::forget(&api, move |note| is_it(&note.folder)).await?;
    collect_list(api).await
}

/// Reads a file once more that was given up. The answer comes before it is read.
#[utoipa::path(post, path = "/v1/collect/retry", request_body = CollectRetryRequest,
    responses((status = 200, body = Items<CollectedJson>)))]
async fn collect_retry(api: Api, Body(request): Body<CollectRetryRequest>) -> Reply<Items<CollectedJson>> {
    let file = Some(Path::new(&request.file)).filter(|file| file.is_absolute());
    let file = file.and_then(|file| allod_platform::file::canonical(file).ok());
    let is_it = move |note: &Note| file == Some(note.path());
    if !GivenUp::all(&api).await?.iter().any(&is_it) {
        return Err(NodeRefusal::NotGivenUp { file: request.file }.into());
    }
    GivenUp::forget(&api, is_it).await?;
    watcher::wake(&api);
    collect_list(api).await
}
