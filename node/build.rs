//! Joins all catalogues of a language into one file, so that a noun brings its own sentences and `messages` names no
//! noun.

use std::{env, fs, io, path::Path};

const FOLDERS: [&str; 2] = ["messages", "src/features"];

fn main() -> io::Result<()> {
    let out = env::var_os("OUT_DIR").expect("cargo sets it");
    for name in ["en.ftl", "fr.ftl"] {
        let text: io::Result<String> = FOLDERS.iter().map(|folder| gather(Path::new(folder), name)).collect();
        fs::write(Path::new(&out).join(name), text?)?;
    }
    for folder in FOLDERS {
        println!("cargo::rerun-if-changed={folder}");
    }
    if env::var_os("CARGO_CFG_WINDOWS").is_some() {
        // The main thread gets the 8 MiB of stack that it has elsewhere.
        let is_microsofts = env::var("CARGO_CFG_TARGET_ENV").is_ok_and(|tools| tools == "msvc");
        println!("cargo::rustc-link-arg-bins={}8388608", if is_microsofts { "/STACK:" } else { "-Wl,--stack," });
    }
    let is = |name: &str, value: &str| env::var(name).is_ok_and(|is| is == value);
    if is("PROFILE", "debug") && is("CARGO_CFG_TARGET_OS", "linux") && is("CARGO_CFG_TARGET_ENV", "gnu") {
        // An unoptimised program has half a million addresses to relocate, which takes half the time of a command. So
        // it gets a fixed address. The shipped program keeps its random one.
        println!("cargo::rustc-link-arg-bins=-no-pie");
    }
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
