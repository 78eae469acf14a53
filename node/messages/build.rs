//! Joins all catalogues of a language into one file, so that a new one needs no line of code.

use std::{env, fs, io, path::Path};

fn main() -> io::Result<()> {
    let out = env::var_os("OUT_DIR").expect("cargo sets it");
    for name in ["en.ftl", "fr.ftl"] {
        fs::write(Path::new(&out).join(name), gather(Path::new("catalogues"), name)?)?;
    }
    println!("cargo::rerun-if-changed=catalogues");
    Ok(())
}

/// The text of each file below `path` whose name has this ending. The order is fixed, so that builds are reproducible.
fn gather(path: &Path, ending: &str) -> io::Result<String> {
    if !path.is_dir() {
        return if path.to_string_lossy().ends_with(ending) { fs::read_to_string(path) } else { Ok(String::new()) };
    }
    let mut paths = fs::read_dir(path)?.map(|entry| Ok(entry?.path())).collect::<io::Result<Vec<_>>>()?;
    // Editors and file managers leave hidden files beside the real ones.
    paths.retain(|path| !path.file_name().is_some_and(|name| name.to_string_lossy().starts_with('.')));
    paths.sort();
    paths.iter().map(|path| gather(path, ending)).collect()
}
