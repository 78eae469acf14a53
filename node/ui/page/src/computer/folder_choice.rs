//! Lets the user choose a folder of this computer without typing its path.
//!
//! A browser can't tell a page where a folder is, so the page lists folders itself: first the
//! drives and the usual places, then the subfolders of the one in the query's `in`. A route that
//! shows this must be one that no employee may use.

use std::{
    fs,
    path::{Path, PathBuf},
};

use allod_api::Url;
use allod_platform::{disk::is_same_disk, file::canonical, shell::resolve_typed_path};
use itertools::Itertools;
use maud::{Html, html};
use tokio::task::spawn_blocking;

use crate::framework::{FormData, PageContext, bdi, parts::*};

/// The most entries of one folder that are looked at.
const ENTRIES_MAX: usize = 20_000;
/// The folders in which drives appear, directly or below the user's name. Few exist on any computer.
const DRIVE_PARENTS: [&str; 4] = ["/run/media", "/media", "/Volumes", "/mnt"];
/// The folders that are offered for every purpose, within the user's own.
const USUAL_PLACES: [(&str, &str); 2] = [("Documents", "folders-documents"), ("~", "folders-home")];

/// A screen on which a folder is chosen. Its form sends the field that [`chosen_folder`] reads.
pub struct FolderChoice {
    /// The path of the screen, which also receives the form.
    pub path: &'static str,
    /// The folders within the user's own that suit this purpose, each with the id of its name.
    pub places: &'static [(&'static str, &'static str)],
    /// The line above the button.
    pub line: Html,
    pub button: &'static str,
    /// The button that leaves without a folder.
    pub leave: Html,
}

/// A folder in a list.
struct Entry {
    path: String,
    kind: EntryKind,
}

enum EntryKind {
    Drive,
    /// A usual place, with the id of its name.
    Place(&'static str),
    Subfolder,
}

impl FolderChoice {
    /// Renders the folders that the request asks for, and the buttons.
    pub async fn render(self, context: &PageContext) -> Html {
        let wanted = PathBuf::from(context.query.untrimmed("in"));
        let places = self.places;
        let (folder, entries) = spawn_blocking(move || list_folders(&wanted, places))
            .await
            .unwrap_or_default();

        let list = rows(
            context
                .current_page(&entries)
                .iter()
                .map(|entry| self.render_entry(entry)),
        );
        let pager = context.pager(entries.len());
        let Some(folder) = folder else {
            return html! {
                (Card::untitled().part(list).footer(pager))
                div.actions { (self.leave) }
            };
        };

        let parent = Path::new(&folder).parent().and_then(Path::to_str);
        let links = html! {
            (link_to(self.path, "folders-all"))
            @if let Some(parent) = parent { (link_to(self.address_of(parent), "folders-up")) }
        };
        let card = Card::new(bdi(file_name(&folder))).hint(bdi(&folder));
        html! {
            (card.part(list).padded(pager).footer(links))
            (context.form(self.path, html! {
                (hidden_field("folder", &folder))
                (decision(self.line, self.leave, main_button(self.button)))
            }))
        }
    }

    fn address_of(&self, folder: &str) -> Url {
        Url::new(self.path).with_param("in", folder)
    }

    fn render_entry(&self, entry: &Entry) -> Row {
        let address = self.address_of(&entry.path);
        let name = file_name(&entry.path);
        let row = match entry.kind {
            EntryKind::Drive => {
                Row::new(name_link(address, name)).tag(Tone::Plain, "folders-drive")
            }
            EntryKind::Place(id) => Row::new(link_to(address, id)).line(bdi(&entry.path)),
            EntryKind::Subfolder => Row::new(name_link(address, name)),
        };
        row.icon(Icon::Folder)
    }
}

/// The folder that the form of a [`FolderChoice`] sent. Spaces at its ends are part of its name.
pub fn chosen_folder(sent: &FormData) -> Option<&str> {
    Some(sent.untrimmed("folder")).filter(|folder| !folder.is_empty())
}

/// The last part of a path, or all of a drive's.
pub fn file_name(path: &str) -> &str {
    let name = Path::new(path).file_name();
    name.and_then(|name| name.to_str()).unwrap_or(path)
}

/// Returns the wanted folder with its subfolders. If it is no folder, returns the drives and places.
fn list_folders(wanted: &Path, places: &[(&str, &'static str)]) -> (Option<String>, Vec<Entry>) {
    if wanted.is_absolute() && wanted.is_dir() {
        let entries = subfolders(wanted).filter_map(|path| entry_at(&path, EntryKind::Subfolder));
        return (wanted.to_str().map(str::to_owned), entries.collect());
    }

    let drives = drives().filter_map(|path| entry_at(&path, EntryKind::Drive));
    let places = places
        .iter()
        .chain(&USUAL_PLACES)
        .filter_map(|(path, name)| {
            let path = canonical(&resolve_typed_path(path)).ok()?;
            entry_at(&path, EntryKind::Place(name))
        });
    (None, drives.chain(places).collect())
}

/// Returns `None` for a path that is not Unicode, since no form could send it.
fn entry_at(path: &Path, kind: EntryKind) -> Option<Entry> {
    let path = path.to_str()?.to_owned();
    Some(Entry { path, kind })
}

/// The folders within this one that are not hidden, by name.
fn subfolders(folder: &Path) -> impl Iterator<Item = PathBuf> + use<> {
    let entries = fs::read_dir(folder).into_iter().flatten().take(ENTRIES_MAX);
    entries
        .flatten()
        .filter(|entry| !entry.file_name().as_encoded_bytes().starts_with(b"."))
        .map(|entry| entry.path())
        .filter(|path| path.is_dir())
        .sorted_by_cached_key(|path| path.to_string_lossy().to_lowercase())
}

/// The drives that appear as a folder or have a letter.
fn drives() -> impl Iterator<Item = PathBuf> {
    let own_folder = resolve_typed_path("~");
    let mut drives = Vec::new();
    for folder in DRIVE_PARENTS
        .iter()
        .flat_map(|parent| subfolders(Path::new(parent)))
    {
        if folder.file_name() == own_folder.file_name() {
            drives.extend(subfolders(&folder));
        } else {
            drives.push(folder);
        }
    }

    // An empty mount point is a folder on the computer's own disk, and no drive.
    drives.retain(|drive| {
        drive
            .parent()
            .is_some_and(|parent| !is_same_disk(drive, parent))
    });

    let lettered = ('C'..='Z').map(|letter| resolve_typed_path(&format!("{letter}:")));
    drives
        .into_iter()
        .chain(lettered.filter(|drive| drive.is_dir()))
}
