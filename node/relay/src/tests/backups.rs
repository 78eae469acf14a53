//! Backups, and the budget that they have to themselves.

use allod_runtime::relay::json::{BACKUP_MAX_BYTES, BackupVersion};
use data_encoding::BASE64;

use super::{
    posts::{relayed, secret},
    *,
};
use crate::limits::{BACKUP_GROWTH_A_DAY, BACKUP_LIFE, BACKUPS_A_DAY, DAY};

async fn backup(
    relay: &Stall,
    method: &str,
    owner: &MailboxSecret,
    body: &[u8],
    from: &str,
) -> Said {
    let version = BackupVersion(1);
    let query = format!("expected={version}&version={version}");
    relay
        .call(
            &format!("{method} mailboxes/{}/backup?{query}", name(owner)),
            &headers(Some(owner), from),
            body,
        )
        .await
}

fn holding(body: &[u8]) -> Said {
    Ok(json!({ "body": BASE64.encode(body) }))
}

#[tokio::test]
async fn only_the_secret_stores_fetches_and_deletes_a_backup_and_a_replaced_one_leaves_the_disk() {
    let mut relay = Arc::<World>::default().relay("one").await;
    let mine = secret(0);
    assert_eq!(
        backup(&relay, "GET", &mine, b"", HOME).await,
        refused("not_found")
    );

    for body in [b"the older one".repeat(1_000), b"the newer one".to_vec()] {
        backup(&relay, "PUT", &mine, &body, HOME).await.unwrap();
    }

    for method in ["GET", "PUT", "DELETE"] {
        for other in [None, Some(&secret(1))] {
            let said = relay
                .call(
                    &format!("{method} mailboxes/{}/backup", name(&mine)),
                    &headers(other, HOME),
                    b"",
                )
                .await;
            assert_eq!(said, refused("forbidden"));
        }
    }

    relay.stop().await;
    for file in std::fs::read_dir(&relay.config.home).unwrap() {
        assert!(
            !String::from_utf8_lossy(&std::fs::read(file.unwrap().path()).unwrap())
                .contains("the older one")
        );
    }

    relay.start().await;
    assert_eq!(
        backup(&relay, "GET", &mine, b"", HOME).await,
        holding(b"the newer one")
    );

    backup(&relay, "DELETE", &mine, b"", HOME).await.unwrap();
    assert_eq!(
        backup(&relay, "GET", &mine, b"", HOME).await,
        refused("not_found")
    );
}

#[tokio::test]
async fn a_backup_lasts_396_days() {
    let world = Arc::<World>::default();
    let relay = world.relay("one").await;
    backup(&relay, "PUT", &secret(0), b"sealed", HOME)
        .await
        .unwrap();
    world.pass(BACKUP_LIFE - DAY);
    assert_eq!(
        backup(&relay, "GET", &secret(0), b"", HOME).await,
        holding(b"sealed")
    );

    world.pass(2 * DAY);
    assert_eq!(
        backup(&relay, "GET", &secret(0), b"", HOME).await,
        refused("not_found")
    );
}

#[tokio::test]
async fn one_address_stores_a_limited_number_and_size_of_backups_each_day() {
    let relay = Arc::<World>::default().relay("one").await;
    for number in 0..=BACKUPS_A_DAY.max {
        let said = backup(
            &relay,
            "PUT",
            &secret(number.try_into().unwrap()),
            b"x",
            HOME,
        )
        .await;
        assert_eq!(
            said.err(),
            (number == BACKUPS_A_DAY.max).then(|| BACKUPS_A_DAY.name.to_owned())
        );
    }

    let largest = vec![7; BACKUP_MAX_BYTES];
    for number in 0..3 {
        backup(&relay, "PUT", &secret(number), &largest, HOME)
            .await
            .unwrap();
    }
    assert_eq!(
        backup(&relay, "PUT", &secret(3), &largest, HOME).await,
        refused(BACKUP_GROWTH_A_DAY.name)
    );

    let version = BackupVersion(1);
    let head = format!(
        "PUT /v1/mailboxes/{}/backup?expected={version}&version={version} HTTP/1.1\r\n{}",
        name(&secret(0)),
        headers(Some(&secret(0)), HOME)
    );
    let too_large = format!(
        "{head}connection: close\r\ncontent-length: {}\r\n\r\n",
        BACKUP_MAX_BYTES + 1
    );
    assert!(
        relay
            .raw(too_large.as_bytes())
            .await
            .starts_with("HTTP/1.1 413")
    );
}

#[tokio::test]
async fn a_flood_of_backups_stops_neither_a_revocation_nor_the_renewal_of_a_backup() {
    let world = Arc::<World>::default();
    let relay = world
        .relay_with("one", |config| config.size_max_bytes = 4 << 20)
        .await;
    let mine = secret(0);
    backup(&relay, "PUT", &mine, &[1; 30_000], HOME)
        .await
        .unwrap();
    let mut said = Ok(Value::Null);

    for number in 1..100 {
        said = backup(
            &relay,
            "PUT",
            &secret(number),
            &[2; 20_000],
            &format!("198.51.100.{number}"),
        )
        .await;
    }
    assert_eq!(said, refused("backups_size_bytes"));

    backup(&relay, "PUT", &mine, &[3; 40_000], HOME)
        .await
        .unwrap();
    relay.open(&mine, HOME).await.unwrap();
    relay
        .post(&mine, &relayed(1, b"taken back"), HOME)
        .await
        .unwrap();
}

#[tokio::test]
async fn whoever_fills_a_relay_by_growing_his_backup_leaves_hers_room_to_grow() {
    let relay = Arc::<World>::default()
        .relay_with("one", |config| config.size_max_bytes = 4 << 20)
        .await;
    backup(&relay, "PUT", &secret(0), &[1; 100_000], HOME)
        .await
        .unwrap();
    let mut size = 1;
    for step in [100_000, 10_000, 1_000, 100] {
        while backup(
            &relay,
            "PUT",
            &secret(1),
            &vec![2; size + step],
            "192.0.2.66",
        )
        .await
        .is_ok()
        {
            size += step;
        }
    }

    for size in [100_001, 130_000, 157_000] {
        backup(&relay, "PUT", &secret(0), &vec![3; size], HOME)
            .await
            .unwrap();
    }
    assert_eq!(
        backup(&relay, "PUT", &secret(0), &vec![3; 400_000], HOME).await,
        refused("backups_size_bytes")
    );
}

#[tokio::test]
async fn a_backup_is_replaced_and_deleted_only_by_whoever_names_its_version() {
    let relay = Arc::<World>::default().relay("one").await;
    let mine = secret(0);
    let call = async |relay: &Stall, method: &str, rest: &str, body: &[u8]| {
        let request = format!("{method} mailboxes/{}/backup{rest}", name(&mine));
        relay
            .call(&request, &headers(Some(&mine), HOME), body)
            .await
    };
    let query = |expected, version| {
        format!(
            "?expected={}&version={}",
            BackupVersion(expected),
            BackupVersion(version)
        )
    };
    let is_at = |version| Ok(json!({ "version": BackupVersion(version).to_string() }));

    for (method, query) in [
        ("PUT", String::new()),
        ("PUT", query(0, 0)),
        ("DELETE", String::new()),
    ] {
        assert_eq!(
            call(&relay, method, &query, b"a").await,
            refused("malformed")
        );
    }
    assert_eq!(call(&relay, "GET", "/version", b"").await, is_at(0));

    call(&relay, "PUT", &query(0, 1), b"first").await.unwrap();
    call(&relay, "PUT", &query(1, 2), b"second").await.unwrap();
    for method in ["PUT", "DELETE"] {
        for stale in [query(1, 3), query(0, 3)] {
            assert_eq!(
                call(&relay, method, &stale, b"older").await,
                refused("over")
            );
        }
    }
    assert_eq!(call(&relay, "GET", "", b"").await, holding(b"second"));
    assert_eq!(call(&relay, "GET", "/version", b"").await, is_at(2));
    let unsigned = relay
        .call(
            &format!("GET mailboxes/{}/backup/version", name(&mine)),
            "",
            b"",
        )
        .await;
    assert_eq!(unsigned, refused("forbidden"));

    call(&relay, "DELETE", &query(2, 0), b"").await.unwrap();
    assert_eq!(call(&relay, "GET", "/version", b"").await, is_at(0));
}
