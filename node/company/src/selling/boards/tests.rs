//! The cache of wishes against markets that lie.

use allod_core::relay::json::Item;
use allod_protocol::model::relay::{Category, MailboxAddress, MailboxName};
use data_encoding::BASE64;

use super::*;

const TODAY: u16 = 20_000;
const NOW: Timestamp = Timestamp::from_millis(TODAY as u64 * 86_400_000);
const HONEST: &str = "honest.example";
const LIAR: &str = "liar.example";

#[test]
fn a_wish_counts_once_and_stays_while_any_relay_lists_it() {
    let mut boards = following();
    let one = wish(1);
    assert_eq!(
        read(&mut boards, HONEST, page(std::slice::from_ref(&one))),
        Ok(vec![one.id()])
    );
    assert_eq!(
        read(&mut boards, LIAR, page(&[one.clone(), one.clone()])),
        Ok(vec![])
    );

    let gone = || BoardPage {
        gone: vec![HEXLOWER.encode(one.id().as_bytes()); 2],
        ..page(&[])
    };
    for lie in [
        gone(),
        gone(),
        BoardPage {
            restarted: true,
            ..page(&[])
        },
    ] {
        read(&mut boards, LIAR, lie).unwrap();
        assert_eq!(
            boards.locate(one.id()),
            Some(WishLocation::Cached(one.clone()))
        );
    }
    assert_eq!(
        boards
            .find_by_prefix(&one.id().to_full_string()[..7])
            .count(),
        1
    );

    read(&mut boards, HONEST, gone()).unwrap();
    assert!(
        boards.wishes().is_empty()
            && boards.merged.numbers.is_empty()
            && boards.merged.keys.is_empty()
    );
}

#[test]
fn only_open_wishes_of_the_board_and_our_areas_are_taken_and_under_their_own_ids() {
    let with = |change: &dyn Fn(&mut Need)| {
        let mut wish = wish(1);
        change(&mut wish.need);
        wish
    };
    let mut lies = page(&[
        with(&|need| need.category = Category::Bank),
        with(&|need| need.area = area("DE")),
        with(&|need| need.area = area("FR-75")),
        with(&|need| need.last_day = TODAY - 1),
        with(&|need| need.last_day = u16::MAX),
        with(&|need| need.says = "\u{1b}[2J".to_owned()),
        wish(2),
    ]);

    lies.items
        .iter_mut()
        .for_each(|item| item.id = HEXLOWER.encode(wish(3).id().as_bytes()));
    lies.items.push(Item {
        id: String::new(),
        body: "no Base64".to_owned(),
    });
    let mut boards = following();
    assert_eq!(read(&mut boards, LIAR, lies), Ok(vec![wish(2).id()]));
    boards.expire(wish(2).need.until());
    assert!(boards.wishes().is_empty());
}

#[test]
fn a_page_that_is_too_long_or_leads_nowhere_is_refused() {
    let mut boards = following();
    for lie in [
        page(&vec![wish(1); PAGE_MAX + 1]),
        BoardPage {
            next: String::new(),
            more: true,
            ..page(&[wish(1)])
        },
        BoardPage {
            next: "a".repeat(allod_core::relay::json::CURSOR_MAX_BYTES + 1),
            ..page(&[wish(1)])
        },
        BoardPage {
            next: "1&x".to_owned(),
            ..page(&[wish(1)])
        },
    ] {
        assert_eq!(read(&mut boards, LIAR, lie), Err(BadPage));
    }
    assert!(boards.wishes().is_empty());
}

#[test]
fn an_endless_board_stays_within_its_room_and_displaces_no_wish_of_another_relay() {
    let mut boards = Boards {
        bytes_max: 250 * (WISH_BYTES + 8),
        ..following()
    };
    read(&mut boards, HONEST, page(&[wish(0)])).unwrap();
    for first in (1..=1_000).step_by(PAGE_MAX) {
        read(
            &mut boards,
            LIAR,
            page(&Vec::from_iter((first..).take(PAGE_MAX).map(wish))),
        )
        .unwrap();
    }
    assert!(
        boards.is_truncated() && boards.wishes().len() == 250 && boards.merged.keys.len() == 250
    );
    assert!(boards.locate(wish(0).id()).is_some() && boards.locate(wish(1).id()).is_none());
    boards.follow(&[relay(HONEST)]);
    assert!(!boards.is_truncated() && boards.wishes().len() == 1);
}

#[test]
fn an_older_wish_keeps_the_cursor_of_its_page_in_place_of_its_key() {
    let mut boards = following();
    for first in (0..=KEYS_MAX + PAGE_MAX).step_by(PAGE_MAX) {
        let wishes = Vec::from_iter((first..).take(PAGE_MAX).map(wish));
        read(
            &mut boards,
            HONEST,
            BoardPage {
                next: first.to_string(),
                ..page(&wishes)
            },
        )
        .unwrap();
    }
    assert_eq!(boards.merged.keys.len(), KEYS_MAX);

    let pages = vec![(relay(HONEST).url, "0".into())];
    assert_eq!(
        boards.locate(wish(PAGE_MAX).id()),
        Some(WishLocation::OnPage(board(), pages))
    );
}

fn area(text: &str) -> Area {
    Area::parse(text).unwrap()
}

fn board() -> Board {
    Board::new(BoardKind::Wishes, Category::Moving, &area("FR"))
}

fn relay(host: &str) -> Relay {
    let url = RelayUrl::parse(host).unwrap();
    Relay {
        url,
        proxy: None,
        sells: vec![Category::Moving],
        areas: vec![area("FR-69"), area("FR-01"), area("DE")],
    }
}

fn following() -> Boards {
    let mut boards = Boards::default();
    boards.follow(&[relay(HONEST), relay(LIAR)]);
    boards
}

fn wish(number: usize) -> Wish {
    let says = format!("{number:08}");
    let tells = Vec::new();
    let need = Need {
        category: Category::Moving,
        area: area("FR-69"),
        last_day: TODAY + 7,
        tells,
        says,
    };
    let mailboxes = vec![MailboxAddress {
        relay: relay(HONEST).url,
        name: MailboxName([0; 16]),
    }];

    Wish {
        need,
        inbox: Inbox {
            receiver: vec![0; allod_crypto::xwing::PUBLIC_BYTES],
            mailboxes,
        },
    }
}

fn page(wishes: &[Wish]) -> BoardPage {
    let item = |wish: &Wish| Item {
        id: String::new(),
        body: BASE64.encode(&Post::Wish(wish.clone()).encode()),
    };
    BoardPage {
        items: wishes.iter().map(item).collect(),
        next: "1".to_owned(),
        ..BoardPage::default()
    }
}

fn read(boards: &mut Boards, host: &str, page: BoardPage) -> Result<Vec<WishId>, BadPage> {
    let url = relay(host).url;
    let after = boards.cursor(&url, &board()).unwrap();
    boards.apply_page((&url, &board()), &after, &page, NOW)
}
