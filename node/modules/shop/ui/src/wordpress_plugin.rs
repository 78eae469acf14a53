//! Packs the files of a web shop's checkout as a WordPress plugin, which serves them and adds the
//! script to the site's pages.

use std::io::{Cursor, Write};

use allod_api::SiteFileJson;
use zip::{ZipWriter, result::ZipResult, write::SimpleFileOptions};

const SOURCE: &str = include_str!("wordpress_plugin/allod-checkout.php");
/// WordPress replaces a plugin by an upload whose folder has the same name.
const FOLDER: &str = "allod-checkout";

/// The plugin's ZIP file, with those of `files` that a website serves.
///
/// # Panics
/// If two files have one name, which no node's answer has.
#[must_use]
pub fn pack(files: &[SiteFileJson]) -> Vec<u8> {
    let source = SOURCE.replace("{version}", env!("CARGO_PKG_VERSION"));
    let mut members = vec![("allod-checkout.php", source.as_str())];
    for file in files.iter().filter(|file| file.url.is_some()) {
        members.push((file.name.as_str(), file.text.as_str()));
    }
    write_archive(&members).expect("a vector takes every byte")
}

fn write_archive(members: &[(&str, &str)]) -> ZipResult<Vec<u8>> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, text) in members {
        archive.start_file(format!("{FOLDER}/{name}"), SimpleFileOptions::default())?;
        archive.write_all(text.as_bytes())?;
    }
    Ok(archive.finish()?.into_inner())
}
