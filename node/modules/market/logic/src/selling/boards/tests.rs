//! The cache of quote requests against relays that lie.

use allod_protocol::model::relay::{Category, MailboxAddress, MailboxName};
use allod_runtime::relay::json::Item;
use data_encoding::BASE64;

use super::*;

const TODAY: u16 = 20_000;
const NOW: Timestamp = Timestamp::from_millis(TODAY as u64 * 86_400_000);
const HONEST: &str = "honest.example";
const LIAR: &str = "liar.example";

#[test]
fn a_quote_request_counts_once_and_stays_while_any_relay_lists_it() {
    let mut boards = following();
    let one = quote_request(1);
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
            Some(QuoteRequestLocation::Cached(one.clone()))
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
        boards.quote_requests().is_empty()
            && boards.merged.numbers.is_empty()
            && boards.merged.keys.is_empty()
    );
}

#[test]
fn only_open_quote_requests_of_the_board_and_our_areas_are_taken_and_under_their_own_ids() {
    let with = |change: &dyn Fn(&mut Need)| {
        let mut quote_request = quote_request(1);
        change(&mut quote_request.need);
        quote_request
    };
    let mut lies = page(&[
        with(&|need| need.category = Category::Bank),
        with(&|need| need.area = area("DE")),
        with(&|need| need.area = area("FR-75")),
        with(&|need| need.last_day = TODAY - 1),
        with(&|need| need.last_day = u16::MAX),
        with(&|need| need.says = "\u{1b}[2J".to_owned()),
        quote_request(2),
    ]);

    lies.items
        .iter_mut()
        .for_each(|item| item.id = HEXLOWER.encode(quote_request(3).id().as_bytes()));
    lies.items.push(Item {
        id: String::new(),
        body: "no Base64".to_owned(),
        sender: None,
    });
    let mut boards = following();
    assert_eq!(
        read(&mut boards, LIAR, lies),
        Ok(vec![quote_request(2).id()])
    );
    boards.expire(quote_request(2).need.until());
    assert!(boards.quote_requests().is_empty());
}

#[test]
fn a_page_that_is_too_long_or_leads_nowhere_is_refused() {
    let mut boards = following();
    for lie in [
        page(&vec![quote_request(1); PAGE_MAX + 1]),
        BoardPage {
            next: String::new(),
            more: true,
            ..page(&[quote_request(1)])
        },
        BoardPage {
            next: "a".repeat(allod_runtime::relay::json::CURSOR_MAX_BYTES + 1),
            ..page(&[quote_request(1)])
        },
        BoardPage {
            next: "1&x".to_owned(),
            ..page(&[quote_request(1)])
        },
    ] {
        assert_eq!(read(&mut boards, LIAR, lie), Err(BadPage));
    }
    assert!(boards.quote_requests().is_empty());
}

#[test]
fn an_endless_board_stays_within_its_room_and_displaces_no_quote_request_of_another_relay() {
    let mut boards = Boards {
        bytes_max: 250 * (QUOTE_REQUEST_BYTES + 8),
        ..following()
    };
    read(&mut boards, HONEST, page(&[quote_request(0)])).unwrap();
    for first in (1..=1_000).step_by(PAGE_MAX) {
        read(
            &mut boards,
            LIAR,
            page(&Vec::from_iter((first..).take(PAGE_MAX).map(quote_request))),
        )
        .unwrap();
    }
    assert!(
        boards.is_truncated()
            && boards.quote_requests().len() == 250
            && boards.merged.keys.len() == 250
    );
    assert!(
        boards.locate(quote_request(0).id()).is_some()
            && boards.locate(quote_request(1).id()).is_none()
    );
    boards.follow(&[relay(HONEST)]);
    assert!(!boards.is_truncated() && boards.quote_requests().len() == 1);
}

#[test]
fn an_older_quote_request_keeps_the_cursor_of_its_page_in_place_of_its_key() {
    let mut boards = following();
    for first in (0..=KEYS_MAX + PAGE_MAX).step_by(PAGE_MAX) {
        let quote_requests = Vec::from_iter((first..).take(PAGE_MAX).map(quote_request));
        read(
            &mut boards,
            HONEST,
            BoardPage {
                next: first.to_string(),
                ..page(&quote_requests)
            },
        )
        .unwrap();
    }
    assert_eq!(boards.merged.keys.len(), KEYS_MAX);

    let pages = vec![(relay(HONEST).url, "0".into())];
    assert_eq!(
        boards.locate(quote_request(PAGE_MAX).id()),
        Some(QuoteRequestLocation::OnPage(board(), pages))
    );
}

fn area(text: &str) -> Area {
    Area::parse(text).unwrap()
}

fn board() -> Board {
    Board::new(BoardKind::QuoteRequests, Category::Moving, &area("FR"))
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

fn quote_request(number: usize) -> QuoteRequest {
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

    QuoteRequest {
        need,
        inbox: Inbox {
            receiver: vec![0; allod_crypto::xwing::PUBLIC_BYTES],
            mailboxes,
        },
    }
}

fn page(quote_requests: &[QuoteRequest]) -> BoardPage {
    let item = |quote_request: &QuoteRequest| Item {
        id: String::new(),
        body: BASE64.encode(&Post::QuoteRequest(quote_request.clone()).encode()),
        sender: None,
    };
    BoardPage {
        items: quote_requests.iter().map(item).collect(),
        next: "1".to_owned(),
        ..BoardPage::default()
    }
}

fn read(boards: &mut Boards, host: &str, page: BoardPage) -> Result<Vec<QuoteRequestId>, BadPage> {
    let url = relay(host).url;
    let after = boards.cursor(&url, &board()).unwrap();
    boards.apply_page((&url, &board()), &after, &page, NOW)
}
