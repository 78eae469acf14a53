//! Tests that programs get full ids, and people short ones.

use std::collections::BTreeSet;

use allod_harness::{Engine, Node, World, control::request, pair, until};
use serde_json::Value;

use super::shop::rights_answers::{Tab, asks, awaits};

const WHOLE: usize = "g-".len() + 26;
const SHOWN: usize = "g-".len() + 8;

/// The words of a text that are written like an id, with eight letters or more.
fn ids(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_ascii_alphanumeric() && c != '-')
        .filter(|word| {
            word.len() >= SHOWN && word.as_bytes()[1] == b'-' && word.as_bytes()[2].is_ascii_digit()
        })
}

fn id(answer: &Value, key: &str) -> String {
    answer[key]
        .as_str()
        .unwrap_or_else(|| panic!("no {key} in {answer}"))
        .to_owned()
}

#[test]
fn the_json_of_a_whole_scenario_has_no_short_id_and_its_text_no_whole_one() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let shop = world.company("shop");
    let mut watching = [&alice, &shop].map(|node| node.spawn("log watch --json"));
    pair(&alice, &shop);
    let mut json = Vec::new();
    let mut does = |node: &Node, line: &str| {
        let answer = node.run(line);
        json.push(answer.to_string());
        answer
    };
    let cards = world.directory().join("cards.vcf");
    std::fs::write(
        &cards,
        "BEGIN:VCARD\r\nVERSION:4.0\r\nFN:Ben\r\nEND:VCARD\r\n",
    )
    .unwrap();
    does(&alice, &format!("import {}", cards.display()));
    does(&alice, "set contact/me/city=Lyon contact/me/name=Alice");
    let [ask, declined] = ["city", "name"].map(|field| {
        id(
            &does(
                &shop,
                &format!("ask alice contact/me/{field} --purpose delivery"),
            ),
            "ask",
        )
    });
    until("the asks arrive", 60, || {
        alice.items("request list").len() == 2
    });
    let grant = id(
        &does(&alice, &format!("request answer {} --yes", &ask[..SHOWN])),
        "grant",
    );
    does(&alice, &format!("request decline {}", &declined[..8]));
    shop.wait_for_value("contact/me/city", "alice", "Lyon");
    does(&shop, "get contact/me/city --from alice");
    does(
        &shop,
        "admin report-breach contact/me/city --text copied --yes",
    );
    let customer = id(&does(&shop, "peer show alice"), "id");
    does(
        &shop,
        &format!("set invoice/7/total=42 --about {}", &customer[..SHOWN]),
    );
    let gift = id(
        &does(
            &shop,
            "lend alice invoice/7/total --purpose care --mode give --yes",
        ),
        "grant",
    );
    let right = asks(&alice, &shop, "erase invoice/7");
    does(
        &shop,
        &format!("letter answer {} done --yes", &right[..SHOWN]),
    );
    awaits(&alice, &right, "state", "answered");
    does(&alice, &format!("loans give-back {}", &gift[..SHOWN]));
    does(&alice, &format!("revoke {}", &grant[..SHOWN]));
    does(&alice, "terms propose shop SD-BASE-DP");
    does(&alice, "peer forget shop --yes");

    let lists = [
        "peer list",
        "request list",
        "loans",
        "loans used",
        "log",
        "log --verify",
        "letter list",
        "import list",
        "company breach list",
        "terms agreements",
    ];
    let mut lines = lists.map(str::to_owned).to_vec();
    lines.extend([
        format!("request show {ask}"),
        format!("loans show {grant}"),
        format!("letter show {right}"),
    ]);
    // These are refused.
    lines.extend([
        format!("revoke {}", &grant[..SHOWN]),
        format!("request decline {}", &ask[..SHOWN]),
        "loans show g-".into(),
    ]);
    for (node, peer) in [(&alice, "shop"), (&shop, "alice")] {
        for line in lines.iter().chain([&format!("loans access {peer}")]) {
            let programs = node.run_text(&format!("{line} --json"));
            let people = node.run_text(line);
            // An error that finds nothing repeats what was typed.
            json.extend(
                [programs.stdout_text(), programs.stderr]
                    .into_iter()
                    .filter(|said| !said.contains("not_found")),
            );
            let text = people.stdout_text() + &people.stderr;
            assert!(ids(&text).all(|id| id.len() == SHOWN), "{line}: {text}");
        }

        json.extend(
            ["/v1/latest", "/v1/proposals", "/v1/changes"]
                .map(|path| request(node, "GET", path, "").body),
        );
        let tab = Tab::of(node);
        for path in [
            "/",
            "/happened",
            &format!("/companies/{peer}"),
            &format!("/requests/{right}"),
        ] {
            let page = tab.get(path);
            let mut seen = page
                .split('<')
                .filter_map(|tag| tag.split_once('>'))
                .flat_map(|(_, text)| ids(text));
            assert!(seen.all(|id| id.len() == SHOWN), "{path}: {page}");
        }
    }
    json.push(
        request(
            &alice,
            "POST",
            &format!("/v1/grants/{}/revoke", &grant[..SHOWN]),
            "{}",
        )
        .body,
    );
    for watch in &mut watching {
        json.extend(std::iter::from_fn(|| watch.try_next_line()));
    }
    assert!(
        json.iter()
            .any(|line| line.contains("\"event\":\"revoked\"") && line.contains(&grant))
    );
    for line in &json {
        assert!(ids(line).all(|id| id.len() == WHOLE), "{line}");
    }
    let sorts: BTreeSet<&str> = json
        .iter()
        .flat_map(|line| ids(line))
        .map(|id| &id[..1])
        .collect();
    assert!(
        sorts.is_superset(&["a", "c", "g", "l", "n", "r", "t"].into()),
        "{sorts:?}"
    );
}
