//! The fuzz targets.
//!
//! Each takes any bytes, must not panic, and checks that what it decodes encodes to the same bytes. The fuzzers are a
//! separate workspace (`tests/fuzz`), since they need a nightly toolchain. An ordinary test replays the saved corpora
//! through the same functions. `docs/FUZZING.md` has the commands and the numbers.

pub mod engines;
pub mod files;
pub mod frames;
pub mod gossip;
pub mod provider;
pub mod wire;

/// One target.
pub type Target = fn(&[u8]);

/// All of them, by the names of their corpora.
pub const TARGETS: &[(&str, Target)] = &[
    ("invitation", wire::invitation),
    ("counter_code", wire::counter_code),
    ("pairing", wire::pairing),
    ("session", wire::session),
    ("entry", wire::entry),
    ("body", wire::body),
    ("head", wire::head),
    ("box_frame", wire::box_frame),
    ("hint", wire::hint),
    ("post", wire::post),
    ("kept", wire::kept),
    ("gossip", gossip::gossip),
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
    ("mt940", files::mt940),
    ("camt", files::camt),
    ("espi", files::espi),
    ("paper", files::paper),
    ("xlsx", files::xlsx),
    ("exports", files::exports),
    ("health", files::health),
    ("archive", files::archive),
    ("mail", files::mail),
    ("provider", provider::provider),
    ("reply", files::reply),
    ("mcp", files::mcp),
    ("engines", engines::engines),
];
