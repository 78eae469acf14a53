//! The company's own list of its customers, with an invented contact for each clone.

use std::{fmt::Write, fs, time::Instant};

use allod_harness::Outcome;

use super::{clones, company::Company, large::since, say};
use crate::real::process::Node;

/// The rows of one imported file.
const ROWS_PER_FILE: usize = 50_000;
/// Three of these make a name, so that names repeat about as often as real ones.
const SYLLABLES: [&str; 32] = [
    "ba", "ber", "cha", "da", "del", "du", "fa", "fon", "gar", "gi", "ho", "ja", "ka", "la", "lin",
    "ma", "mer", "mo", "na", "nel", "pe", "ra", "ri", "ros", "sa", "son", "ta", "tier", "va",
    "vin", "wei", "zo",
];

/// Imports the list, as a company would.
pub(super) fn import(company: &Company, node: &Node, clones: usize) -> Result<(), String> {
    let began = Instant::now();
    let file = node.home.with_extension("contacts.csv");
    for first in (0..clones).step_by(ROWS_PER_FILE) {
        let mut table = "number,name,email,phone,street,postcode,city\n".to_owned();
        for clone in first..clones.min(first + ROWS_PER_FILE) {
            let _ = writeln!(table, "{}", contact_of(clone));
        }
        fs::write(&file, table).map_err(|error| error.to_string())?;

        let mut import = company.command(&node.home);
        import.arg("import").arg(&file);
        import.args(["--kind", "contact", "--number", "number"]);
        let imported = Outcome::from_command(&mut import, b"").json();
        imported.map_err(|error| format!("the contacts are not imported: {error:?}"))?;
    }
    say(
        &format!("importing {clones} contacts"),
        &since(began).to_string(),
    );
    Ok(())
}

/// The family name of the n-th clone.
pub(super) fn family_name(clone: usize) -> String {
    word(clone, 2)
}

/// The row of the company's list about the n-th clone.
fn contact_of(clone: usize) -> String {
    let [given, family, street, city] = [1, 2, 3, 4].map(|salt| word(clone, salt));
    let phone = mix(clone, 5) % 100_000_000;
    let postcode = 10_000 + mix(clone, 6) % 6_000;
    let house = 1 + mix(clone, 7) % 120;
    let number = clones::number(clone);
    format!(
        "{number},{given} {family},{given}.{family}@example.org,06{phone:08},{house} rue {street},{postcode},{city}"
    )
}

fn word(clone: usize, salt: u64) -> String {
    let bits = mix(clone, salt);
    let syllable = |place: u32| SYLLABLES[(bits >> (5 * place)) as usize % SYLLABLES.len()];
    (0..3).map(syllable).collect()
}

/// A number that looks random, and is the same in each run.
fn mix(clone: usize, salt: u64) -> u64 {
    use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

    BuildHasherDefault::<DefaultHasher>::default().hash_one((clone, salt))
}
