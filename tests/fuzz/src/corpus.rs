//! Replays every input that the fuzzers saved.

use std::{collections::BTreeSet, fs, path::Path};

use crate::{engines, files, frames, provider, relay_headers, wire};

type Target = fn(&[u8]);

/// All targets, by the names of their corpora.
const TARGETS: &[(&str, Target)] = &[
    ("invitation", wire::invitation),
    ("counter_code", wire::counter_code),
    ("checkout", wire::checkout),
    ("relocation", crate::relocation::relocation),
    ("upgrade", crate::upgrade::upgrade),
    ("card", wire::card),
    ("opening", wire::opening),
    ("pairing", wire::pairing),
    ("session", wire::session),
    ("entry", wire::entry),
    ("body", wire::body),
    ("head", wire::head),
    ("mailbox_frame", wire::mailbox_frame),
    ("hint", wire::hint),
    ("announcement", wire::announcement),
    ("post", wire::post),
    ("relayed", wire::relayed),
    ("relay_headers", relay_headers::relay_headers),
    ("stored", wire::stored),
    ("path", wire::path),
    ("cursor", wire::cursor),
    ("control", files::control),
    ("vcard", files::vcard),
    ("csv", files::csv),
    ("json", files::json),
    ("offer_file", files::offer_file),
    ("frames", frames::frames),
    ("ics", files::ics),
    ("ofx", files::ofx),
    ("qif", files::qif),
    ("label", files::label),
    ("sheet", files::sheet),
    ("mt940", files::mt940),
    ("camt", files::camt),
    ("espi", files::espi),
    ("document", files::document),
    ("xlsx", files::xlsx),
    ("exports", files::exports),
    ("health", files::health),
    ("archive", files::archive),
    ("mail", files::mail),
    ("auth_results", files::auth_results),
    ("provider", provider::provider),
    ("reply", files::reply),
    ("mcp", files::mcp),
    ("engines", engines::engines),
];

#[test]
fn what_fuzzers_found_stays_mended() {
    let corpora = Path::new(env!("CARGO_MANIFEST_DIR")).join("corpus");
    let kept: BTreeSet<_> = fs::read_dir(&corpora)
        .unwrap()
        .map(|entry| entry.unwrap().file_name().into_string().unwrap())
        .collect();
    let named: BTreeSet<_> = TARGETS.iter().map(|(name, _)| (*name).to_owned()).collect();
    assert_eq!(kept, named, "a corpus for every target, and no other");

    for (name, target) in TARGETS {
        let mut inputs: Vec<_> = fs::read_dir(corpora.join(name))
            .unwrap()
            .map(|entry| entry.unwrap().path())
            .collect();
        inputs.sort();
        assert!(!inputs.is_empty(), "{name} has no input");

        target(&[]);
        for input in inputs {
            println!("{}", input.display());
            target(&fs::read(&input).unwrap());
        }
    }
}
