//! The files behind the paths that a person names: a folder and an archive stand for all that is in them.

use std::{
    fs::{self, File},
    io::BufReader,
    iter::once,
    path::{Path, PathBuf},
};

use crate::import::{Archive, LooksLike, Member, unreadable};

/// One file to bring in.
pub struct Found {
    /// For one inside a folder or an archive, with the way from there.
    pub name: String,
    pub content: Content,
    /// Whether the person named this very file. Among the others, some that cannot be read are to be expected.
    pub is_named: bool,
}

/// Where its bytes are.
pub enum Content {
    OnDisk(PathBuf),
    Unpacked(Vec<u8>),
    LeftOut(LooksLike),
}

/// All of them, folders in the order of their names. Archives are unpacked one file at a time.
pub fn behind(paths: &[PathBuf]) -> impl Iterator<Item = Found> {
    paths.iter().flat_map(|path| within(path.clone(), last_part(path), true))
}

fn within(path: PathBuf, name: String, is_named: bool) -> Box<dyn Iterator<Item = Found> + Send> {
    if let Ok(folder) = fs::read_dir(&path) {
        // Links may lead in a circle, and reading a pipe may never end.
        let plain =
            folder.flatten().filter(|entry| entry.file_type().is_ok_and(|sort| sort.is_file() || sort.is_dir()));
        let mut paths: Vec<_> =
            plain.map(|entry| entry.path()).filter(|path| !last_part(path).starts_with('.')).collect();
        paths.sort();
        return Box::new(paths.into_iter().flat_map(move |path| {
            let name = Path::new(&name).join(last_part(&path)).display().to_string();
            within(path, name, false)
        }));
    }
    let size = fs::metadata(&path).ok().filter(fs::Metadata::is_file).map(|about| about.len());
    match size.and_then(|size| Archive::open(BufReader::new(File::open(&path).ok()?), size)) {
        Some(archive) => Box::new(archive.map(move |Member { name: inner, content }| Found {
            name: format!("{name}/{inner}"),
            content: content.map_or_else(Content::LeftOut, Content::Unpacked),
            is_named: false,
        })),
        None => {
            let left_out =
                size.filter(|_| !is_named).and_then(|_| unreadable(File::open(&path).ok()?, &name, &mut Vec::new()));
            Box::new(once(Found { name, content: left_out.map_or(Content::OnDisk(path), Content::LeftOut), is_named }))
        }
    }
}

fn last_part(path: &Path) -> String {
    path.file_name().map(|name| name.to_string_lossy().into_owned()).unwrap_or_default()
}
