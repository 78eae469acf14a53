//! A market that starts from a copy of its database.

use std::{fs, path::PathBuf};

use super::{
    posts::{kept, secret},
    *,
};
use crate::store::FILE;

/// A stopped market whose box holds one message, and a copy of its database.
async fn copied() -> (Stall, PathBuf) {
    let mut market = Arc::<World>::default().market("one").await;
    market.open(&secret(0), HOME).await.unwrap();
    market.post(&secret(0), &kept(0, b"a"), HOME).await.unwrap();
    market.stop().await;

    let copy = market.config.home.with_extension("copy");
    fs::copy(market.config.home.join(FILE), &copy).unwrap();
    (market, copy)
}

async fn is_missing(market: &Stall) -> bool {
    !market.mail(&secret(0), "", 0).await.missing.is_empty()
}

#[tokio::test]
async fn a_box_of_a_restored_copy_is_missing_until_it_is_opened_and_keeps_its_messages() {
    let (mut market, copy) = copied().await;
    fs::rename(copy, market.config.home.join(FILE)).unwrap();
    market.start().await;
    assert!(is_missing(&market).await);

    market.post(&secret(0), &kept(1, b"b"), HOME).await.unwrap();
    market.stop().await;
    market.start().await;
    assert!(is_missing(&market).await);

    assert_eq!(
        market.open(&secret(0), HOME).await.unwrap()["created"],
        true
    );
    market.stop().await;
    market.start().await;
    assert_eq!(
        market.read(&secret(0), "").await.0,
        [kept(0, b"a"), kept(1, b"b")]
    );
}

#[tokio::test]
async fn an_older_copy_that_is_written_into_the_same_file_is_noticed() {
    let (mut market, copy) = copied().await;
    market.start().await;
    assert!(!is_missing(&market).await);
    market
        .post(&secret(0), &kept(0, b"taken back"), HOME)
        .await
        .unwrap();
    market.stop().await;

    fs::write(market.config.home.join(FILE), fs::read(copy).unwrap()).unwrap();
    market.start().await;
    assert!(is_missing(&market).await);
}

#[tokio::test]
async fn an_operator_says_that_a_market_was_moved_or_restored() {
    let (mut market, copy) = copied().await;
    fs::rename(copy, market.config.home.join(FILE)).unwrap();
    market.operator().moved().unwrap();
    market.start().await;
    assert!(!is_missing(&market).await);

    assert_eq!(market.operator().restored().unwrap(), 1);
    assert!(is_missing(&market).await);
}
