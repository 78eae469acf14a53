//! Joins all catalogues of a language into one file, so that a new one needs no line of code.
//!
//! A phone gets a shorter file, without comments, the commands' help and advice, and the catalogues
//! of `OF_COMPUTERS`.

use std::{env, fs, io, path::Path};

/// The catalogues of features that no screen of a phone names. A test checks that.
const OF_COMPUTERS: [&str; 33] = [
    "asks.computer",
    "assistants.computer",
    "breaches.computer",
    "buying",
    "codes.computer",
    "daily_backups.computer",
    "gateway",
    "grants.computer",
    "imports",
    "letters",
    "limits",
    "mail_accounts",
    "mirror",
    "node.computer",
    "offer_file",
    "other.computer",
    "pairing.computer",
    "parcels.shop",
    "peers.computer",
    "reach",
    "recipients.shop",
    "relay_server",
    "relays.computer",
    "relocation.computer",
    "restore_key",
    "review",
    "rights.computer",
    "staff",
    "starting",
    "store",
    "terms.computer",
    "threads.computer",
    "today",
];

fn main() -> io::Result<()> {
    let out = env::var_os("OUT_DIR").expect("cargo sets it");
    for name in ["en.ftl", "fr.ftl"] {
        let catalogues = Path::new("catalogues");
        let all = gather(catalogues, name)?;
        let mut short = all.clone();
        for feature in OF_COMPUTERS {
            short = short.replace(
                &fs::read_to_string(catalogues.join(format!("{feature}.{name}")))?,
                "",
            );
        }

        fs::write(Path::new(&out).join(name), all)?;
        fs::write(
            Path::new(&out).join(format!("phone.{name}")),
            without_help(&short),
        )?;
    }

    println!("cargo::rerun-if-changed=catalogues");
    Ok(())
}

fn without_help(catalogue: &str) -> String {
    let mut is_kept = true;
    let keep = |line: &&str| {
        // The other lines of a message are indented.
        if !line.starts_with([' ', '}', '\n']) {
            is_kept = !line.starts_with('#') && !line.starts_with("help-");
        }
        is_kept &= !line.trim_start().starts_with(".try =");
        is_kept
    };
    catalogue.split_inclusive('\n').filter(keep).collect()
}

/// The text of each file below `path` whose name has this ending. The order is fixed, so that
/// builds are reproducible.
fn gather(path: &Path, ending: &str) -> io::Result<String> {
    if !path.is_dir() {
        return if path.to_string_lossy().ends_with(ending) {
            fs::read_to_string(path)
        } else {
            Ok(String::new())
        };
    }

    let mut paths = fs::read_dir(path)?
        .map(|entry| Ok(entry?.path()))
        .collect::<io::Result<Vec<_>>>()?;

    // Editors and file managers leave hidden files beside the real ones.
    paths.retain(|path| {
        !path
            .file_name()
            .is_some_and(|name| name.to_string_lossy().starts_with('.'))
    });
    paths.sort();
    paths.iter().map(|path| gather(path, ending)).collect()
}
