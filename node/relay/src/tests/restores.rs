//! A relay that starts from a copy of its database.

use std::{fs, path::PathBuf};

use super::{
    posts::{relayed, secret},
    *,
};
use crate::store::FILE;

/// A stopped relay whose mailbox holds one message, and a copy of its database.
async fn copied() -> (Stall, PathBuf) {
    let mut relay = Arc::<World>::default().relay("one").await;
    relay.open(&secret(0), HOME).await.unwrap();
    relay
        .post(&secret(0), &relayed(0, b"a"), HOME)
        .await
        .unwrap();
    relay.stop().await;

    let copy = relay.config.home.with_extension("copy");
    fs::copy(relay.config.home.join(FILE), &copy).unwrap();
    (relay, copy)
}

async fn is_missing(relay: &Stall) -> bool {
    !relay.mail(&secret(0), "", 0).await.missing.is_empty()
}

#[tokio::test]
async fn a_mailbox_of_a_restored_copy_is_missing_until_it_is_opened_and_keeps_its_messages() {
    let (mut relay, copy) = copied().await;
    fs::rename(copy, relay.config.home.join(FILE)).unwrap();
    relay.start().await;
    assert!(is_missing(&relay).await);

    relay
        .post(&secret(0), &relayed(1, b"b"), HOME)
        .await
        .unwrap();
    relay.stop().await;
    relay.start().await;
    assert!(is_missing(&relay).await);

    assert_eq!(relay.open(&secret(0), HOME).await.unwrap()["created"], true);
    relay.stop().await;
    relay.start().await;
    assert_eq!(
        relay.read(&secret(0), "").await.0,
        [relayed(0, b"a"), relayed(1, b"b")]
    );
}

#[tokio::test]
async fn an_older_copy_that_is_written_into_the_same_file_is_noticed() {
    let (mut relay, copy) = copied().await;
    relay.start().await;
    assert!(!is_missing(&relay).await);
    relay
        .post(&secret(0), &relayed(0, b"taken back"), HOME)
        .await
        .unwrap();
    relay.stop().await;

    fs::write(relay.config.home.join(FILE), fs::read(copy).unwrap()).unwrap();
    relay.start().await;
    assert!(is_missing(&relay).await);
}

#[tokio::test]
async fn an_operator_says_that_a_relay_was_moved_or_restored() {
    let (mut relay, copy) = copied().await;
    fs::rename(copy, relay.config.home.join(FILE)).unwrap();
    relay.operator().moved().unwrap();
    relay.start().await;
    assert!(!is_missing(&relay).await);

    assert_eq!(relay.operator().restored().unwrap(), 1);
    assert!(is_missing(&relay).await);
}
