//! The vectors of `docs/protocol/relay.md` §25 and §26. `ALLOD_WRITE_VECTORS=1` writes them again.

use allod_protocol::{
    model::{
        codec::Coded,
        relay::{Area, Category},
    },
    wire::post::Post,
};

use super::{allowances::proof, posts::key, *};
use crate::{
    catch_up::{NoticePage, Request},
    notice::{Content, Notice, Statement},
};

fn notices() -> Vec<(&'static str, Vec<u8>, bool)> {
    let signed = |origin: &str, board: &str, content: &Content| {
        let board = board.to_owned();
        let content = content.clone();
        Statement {
            origin: url(origin),
            key: key("one").public().to_bytes(),
            board,
            content,
        }
        .sign(&key("one"))
    };
    let body = posts::quote_request(1, &["one"]);
    let closing = Content::Closing {
        quote_request: Post::id(&body),
        until: START,
    };
    let quote_request = Content::Post(body);
    let mut moved = signed("one", QUOTE_REQUESTS, &closing);
    moved.statement.origin = url("two");

    vec![
        (
            "a quote request",
            signed("one", QUOTE_REQUESTS, &quote_request).encode(),
            true,
        ),
        (
            "a closing",
            signed("one", QUOTE_REQUESTS, &closing).encode(),
            true,
        ),
        ("another origin than was signed", moved.encode(), false),
        (
            "a closing on a board of offers",
            signed("one", OFFERS, &closing).encode(),
            false,
        ),
        (
            "a board of a part of a country",
            signed("one", "wishes/energy/FR-69", &closing).encode(),
            false,
        ),
        (
            "a byte too many",
            [signed("one", QUOTE_REQUESTS, &closing).encode(), vec![0]].concat(),
            false,
        ),
    ]
}

#[test]
fn the_vectors_are_what_the_program_writes_and_reads() {
    let hex = |bytes: &[u8]| HEXLOWER.encode(bytes);
    let notices = notices();
    let countries = vec![Area::parse("FR").unwrap()];
    let categories = vec![Category::Phone];
    let read = Request::Read {
        after: "5.2a".to_owned(),
        origin: Some(url("two")),
        countries,
        categories,
    };

    let page = NoticePage {
        relay: url("one"),
        notices: vec![notices[1].1.clone().into()],
        next: "5.2b".into(),
        more: true,
    };
    let listed = notices.iter().map(|(name, bytes, is_valid)| {
        assert_eq!(
            Notice::decode(bytes).is_ok_and(|notice| notice.is_valid()),
            *is_valid,
            "{name}"
        );
        json!({ "name": name, "bytes": hex(bytes), "is_valid": is_valid })
    });

    let made = json!({
        "about": "Notices, requests and a page between relays (section 26), and a company's proof (25).",
        "seed": hex(&*key("one").to_bytes()),
        "notices": listed.collect::<Vec<_>>(),
        "read": hex(&read.encode()),
        "news": hex(&Request::News.encode()),
        "page": hex(&page.encode()),
        "allowance_proof": proof("one", "two", START.day()).to_string(),
    });
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/vectors/gossip.json");
    let made = format!("{made:#}\n");
    if std::env::var_os("ALLOD_WRITE_VECTORS").is_some() {
        std::fs::write(path, &made).unwrap();
    }
    assert_eq!(std::fs::read_to_string(path).unwrap(), made);
}
