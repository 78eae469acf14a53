//! A database into which an earlier program has copied the posts of another relay.

use rusqlite::Connection;

use super::{
    boards::id,
    posts::{offer, quote_request, secret, withdrawal},
    *,
};
use crate::{Ban, store::FILE};

/// Gives a stopped relay a link with another, all posts of that one, and a ban of a third.
fn copy_posts(from: &Stall, to: &Stall) {
    let db = Connection::open(to.config.home.join(FILE)).unwrap();
    let other = from.config.home.join(FILE);
    db.execute("ATTACH ? AS other", [other.to_str().unwrap()])
        .unwrap();
    db.execute_batch(
        "INSERT INTO notices
            SELECT seq, board, slot, origin, via, id, rank, until, kept_until, domain, registered, key, 512, signed
            FROM other.notices;
        INSERT OR IGNORE INTO listings SELECT * FROM other.listings;
        INSERT INTO links SELECT url, 'linked', '5.2a' FROM other.relay;
        INSERT INTO gaps SELECT url, url, '5.2a', 0, 0 FROM other.relay;
        INSERT INTO origins SELECT url, 'two.example', url, seed, 0 FROM other.relay;
        INSERT INTO bans VALUES ('https://three.example');",
    )
    .unwrap();
}

#[tokio::test]
async fn a_copied_quote_request_goes_and_one_that_was_also_posted_here_stays_until_it_is_closed() {
    let world = Arc::<World>::default();
    let mut one = world.relay("one").await;
    let mut two = world.relay("two").await;
    let copied = quote_request(1, &["two"]);
    let [shared, closed_there] = [2, 3].map(|number| quote_request(number, &["one", "two"]));
    for (number, post) in [(1, &copied), (2, &shared), (3, &closed_there)] {
        two.quote_request(&secret(number), post, HOME)
            .await
            .unwrap();
    }
    world.pass(ROUND);
    two.shows(QUOTE_REQUESTS, &[&copied, &shared, &closed_there])
        .await;
    two.close(&secret(3)).await;
    world.pass(ROUND);
    two.shows(QUOTE_REQUESTS, &[&copied, &shared]).await;
    two.stop().await;

    // Positions follow the clock, and those of the two relays must differ.
    world.pass(ROUND);
    one.quote_request(&secret(2), &shared, HOME).await.unwrap();
    world.pass(ROUND);
    one.shows(QUOTE_REQUESTS, &[&shared]).await;
    let cursor = one.page(QUOTE_REQUESTS, "").await.next;
    one.stop().await;
    copy_posts(&two, &one);

    one.start().await;
    assert_eq!(
        one.board(QUOTE_REQUESTS).await,
        std::slice::from_ref(&shared)
    );
    assert_eq!(one.page(QUOTE_REQUESTS, &cursor).await.gone, [id(&copied)]);

    one.quote_request(&secret(3), &closed_there, HOME)
        .await
        .unwrap();
    one.close(&secret(2)).await;
    world.pass(ROUND);
    one.shows(QUOTE_REQUESTS, &[&closed_there]).await;
}

#[tokio::test]
async fn a_copied_offer_goes_until_its_seller_posts_it_here_and_nothing_that_ended_comes_back() {
    let world = Arc::<World>::default();
    let mut one = world.relay("one").await;
    let mut two = world.relay("two").await;
    let [replaced, copied] = [0, 1].map(|issued| offer("volt.example", "Night", issued));
    let withdrawn = offer("volt.example", "Day", 0);
    for post in [&copied, &withdrawal("volt.example", "Day", 1)] {
        two.offer(post).await.unwrap();
    }
    two.stop().await;

    // Positions follow the clock, and those of the two relays must differ.
    world.pass(ROUND);
    let own = offer("watt.example", "Night", 0);
    one.offer(&own).await.unwrap();
    one.operator()
        .ban(&Ban::Domain("spam.example".to_owned()))
        .unwrap();
    let cursor = one.page(OFFERS, "").await.next;
    one.stop().await;
    copy_posts(&two, &one);

    one.start().await;
    assert_eq!(one.board(OFFERS).await, std::slice::from_ref(&own));
    assert_eq!(one.page(OFFERS, &cursor).await.gone, [id(&copied)]);
    assert_eq!(one.operator().bans().unwrap(), ["spam.example"]);
    for ended in [&replaced, &withdrawn] {
        assert_eq!(one.offer(ended).await, refused("over"));
    }

    one.offer(&copied).await.unwrap();
    one.stop().await;
    one.start().await;
    assert_eq!(one.board(OFFERS).await, [own, copied]);
}
