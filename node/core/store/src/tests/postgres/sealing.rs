//! Tests of the secret, of the schema's version, and of columns that were moved by somebody without
//! the secret.

use allod_runtime::lease::ShardEnd;

use super::{PATIENT, Site, secret, server::Server, target};
use crate::postgres::{Database, DatabaseError, Secret, ShardNotice};

/// Adds what the shards of an earlier version have published to each other.
const PUBLISH: &str = "INSERT INTO allod_store.company VALUES ('a', 1, 'x'), ('b', 2, 'y')";
const COUNT_FILLED: &str = "SELECT count(*) FROM allod_store.company WHERE value <> ''";

#[test]
fn a_wrong_secret_or_version_is_refused_and_changes_nothing() {
    let site = Site::new();
    let all = "SELECT (SELECT f FROM allod_store.format f)::text || (SELECT s FROM allod_store.shard s)::text";
    let refusals = |secret: fn() -> Secret| {
        let before = site.sql.run(all);
        let refusals = [Database::open, Database::create]
            .map(|open| open(target(site.port, &site.name), secret()).err());
        assert_eq!((&site.sql.run(all), &refusals[0]), (&before, &refusals[1]));
        refusals[0].clone()
    };
    assert_eq!(refusals(secret), None);
    assert_eq!(
        refusals(|| Secret::from_file_content(&[8; 32]).unwrap()),
        Some(DatabaseError::WrongSecret)
    );
    site.sql.run("UPDATE allod_store.format SET version = 99");
    assert!(matches!(
        refusals(secret),
        Some(DatabaseError::Version { found: 99, .. })
    ));

    let empty = Server::shared().new_database();
    for _ in 0..2 {
        assert_eq!(
            Database::open(target(site.port, &empty), secret()).err(),
            Some(DatabaseError::NoStore)
        );
    }
}

#[test]
fn a_new_secret_opens_all_that_the_old_one_did_and_is_refused_while_a_shard_is_served() {
    let site = Site::new();
    site.add_shard(1);
    site.sql.run(PUBLISH);
    let new = || Secret::from_file_content(&[8; 32]).unwrap();
    let open = |secret| Database::open(target(site.port, &site.name), secret);

    let writer = site.writer();
    assert_eq!(site.database.replace_secret(&new()), Ok(false));
    assert_eq!(open(new()).err(), Some(DatabaseError::WrongSecret));
    writer.release();

    assert_eq!(site.database.replace_secret(&new()), Ok(true));
    assert_eq!(open(secret()).err(), Some(DatabaseError::WrongSecret));
    assert_eq!(
        site.database.load_vault(1).err(),
        Some(DatabaseError::Damaged("vault"))
    );
    let database = open(new()).unwrap();
    assert_eq!(**database.load_vault(1).unwrap(), *super::VAULT);
    assert_eq!(**database.load_settings(0).unwrap(), *b"the settings");
    assert_eq!(site.sql.run(COUNT_FILLED), site.sql.run("SELECT 0"));
}

#[test]
fn a_secret_is_the_same_with_a_line_end_and_a_short_one_is_none() {
    let key = |content: &str| {
        Secret::from_file_content(content.as_bytes()).map(|secret| *secret.derive("test").expose())
    };
    let text = "0123456789abcdef".repeat(4);
    assert_eq!(key(&format!("{text}\r\n")).unwrap(), key(&text).unwrap());
    assert_ne!(key(&format!("{text}0")), key(&text));
    assert_eq!(key(&format!("{}\n\n\n", &text[..31])), None);
}

#[test]
fn a_sealed_column_opens_in_no_other_row_or_column() {
    let site = Site::new();
    site.add_shard(1);
    let writer = site.writer();
    writer.update_notice(|notice| notice.gateway = Some("https://shard-0".to_owned()));
    writer.replace_vault(b"of shard 0").unwrap();
    writer.release();
    site.sql.run(
        "UPDATE allod_store.shard s SET notice = o.notice, vault = o.vault FROM allod_store.shard o WHERE o.shard = 0",
    );
    let shards = site.database.load_shards().unwrap();
    assert_eq!(
        (shards[0].notice.gateway.as_deref(), &shards[1].notice),
        (Some("https://shard-0"), &ShardNotice::default())
    );
    assert_eq!(**site.database.load_vault(0).unwrap(), *b"of shard 0");
    assert_eq!(
        site.database.load_vault(1).err(),
        Some(DatabaseError::Damaged("vault"))
    );

    site.sql
        .run("UPDATE allod_store.shard SET vault = settings");
    assert_eq!(
        site.node(PATIENT).try_take_over().err(),
        Some(ShardEnd::Damaged("vault"))
    );
}

#[test]
fn the_changes_that_shards_published_are_still_counted_once_they_are_emptied() {
    let site = Site::new();
    assert_eq!(site.database.count_published_changes(), Ok(0));
    site.sql.run(PUBLISH);

    site.database.empty_published_changes().unwrap();
    assert_eq!(site.sql.run(COUNT_FILLED), site.sql.run("SELECT 0"));
    assert_eq!(site.database.count_published_changes(), Ok(3));
}
