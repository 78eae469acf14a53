//! What earlier programs have stored opens with no further command, and any other format is
//! refused.
//!
//! The archives are in `tests/homes`. Each is named after the commit whose program made it, and is
//! never made again. `COMMIT-STORE.zip` holds the story that `make.py` describes, with what that
//! program answered. [`plain`] describes `COMMIT.zip`, and `phone/older_home.rs` opens
//! `COMMIT-phone.zip`. [`two_shards`] describes `COMMIT-shards.zip`.

/// Makes a test of a scenario for each archive that is named, or else for all that hold the story.
/// `redb_085e5124` stands for `085e5124-redb.zip`.
macro_rules! for_archives {
    ($scenario:ident) => {
        for_archives!(
            $scenario: sled_5cbe43c3, redb_5cbe43c3,
            sled_085e5124, redb_085e5124, postgres_085e5124,
            sled_9288f7e3, redb_9288f7e3, postgres_9288f7e3,
            sled_57eeefac, redb_57eeefac, postgres_57eeefac
        );
    };
    ($scenario:ident: $($archive:ident),+) => {
        mod $scenario {
            $(
                #[test]
                fn $archive() {
                    let (store, commit) = stringify!($archive).split_once('_').unwrap();
                    super::$scenario(&format!("{commit}-{store}"));
                }
            )+
        }
    };
}

mod answers;
mod archive;
mod backups;
mod data_folders;
mod interruptions;
mod other_formats;
mod plain;
mod secrets;
mod two_shards;

use std::fs;

use allod_crypto::sha256;
use allod_harness::root;
use data_encoding::HEXLOWER;

pub use self::archive::unpack;

#[test]
fn every_kept_archive_is_listed_with_its_checksum() {
    let folder = root().join("tests/homes");
    let mut names = Vec::new();
    for entry in fs::read_dir(&folder).unwrap() {
        let name = entry.unwrap().file_name().into_string().unwrap();
        if name.ends_with(".zip") {
            names.push(name);
        }
    }
    names.sort();

    let mut found = Vec::new();
    for name in names {
        let sum = sha256(&[&fs::read(folder.join(&name)).unwrap()]);
        found.push(format!("{}  {name}", HEXLOWER.encode(&sum)));
    }

    let listed = fs::read_to_string(folder.join("SHA256SUMS")).unwrap();
    assert_eq!(
        found,
        Vec::from_iter(listed.lines()),
        "A kept archive is never changed or removed. Add a new one to SHA256SUMS, sorted by name."
    );
}
