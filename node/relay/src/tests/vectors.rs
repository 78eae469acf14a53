//! The vector of `docs/protocol/relay.md` §25. `ALLOD_WRITE_VECTORS=1` writes it again.

use super::{allowances::proof, posts::key, *};

#[test]
fn the_vector_is_what_the_program_writes() {
    let made = json!({
        "about": "A company's proof of its allowance (section 25).",
        "seed": HEXLOWER.encode(&*key("one").to_bytes()),
        "allowance_proof": proof("one", "two", START.day()).to_string(),
    });
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/vectors/allowance.json");
    let made = format!("{made:#}\n");
    if std::env::var_os("ALLOD_WRITE_VECTORS").is_some() {
        std::fs::write(path, &made).unwrap();
    }
    assert_eq!(std::fs::read_to_string(path).unwrap(), made);
}
