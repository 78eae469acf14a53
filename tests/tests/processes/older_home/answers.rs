//! Compares what a node answers with what the program of its archive answered.
//!
//! Every member of an earlier answer must still be there with the same value, unless a list here
//! says otherwise. Members may be added, and a list may change its order.

use allod_harness::Node;
use serde_json::{Value, json};

use super::archive::Archive;

/// The members that are not compared, after the start of the commands that they belong to.
const NOT_COMPARED: &[(&str, &[&str])] = &[
    // Sentences.
    ("", &["message", "try", "summary", "summary_of"]),
    // What a node finds out at each start, or sends by itself.
    (
        "peer list",
        &[
            "checked",
            "due",
            "failed_paths",
            "failing_relays",
            "last_problem",
            "market_failing",
            "mine",
            "queued",
            "readable_until",
        ],
    ),
    ("admin mirror", &["due", "lag_s", "state"]),
    ("admin system list", &["behind", "oldest"]),
    // The tests have neither the website, the mail server nor the folders.
    (
        "admin domain",
        &["file", "is_hidden_from_phones", "is_outdated", "state"],
    ),
    ("mail list", &["last", "state"]),
    ("import folder list", &["readable"]),
    (
        "backup list",
        &[
            "files",
            "holds_until",
            "last",
            "problem",
            "same_disk",
            "state",
        ],
    ),
    // Only 085e5124 has it.
    ("loans", &["addresses_delivered"]),
];

/// The names of members, and the words for a kind or a state, that have changed.
const RENAMED: &[(&str, &str)] = &[
    ("WishEnded", "QuoteRequestEnded"),
    ("Wished", "QuoteRequestSent"),
    ("intent", "quote_request"),
    ("kept", "relayed"),
    ("mailbox", "mail_account"),
    ("market", "relay"),
    ("markets", "relays"),
    ("offered_markets", "offered_relays"),
    ("other_markets", "other_relays"),
    ("untold", "undelivered"),
    ("vendor", "company"),
];

/// The differences that are right, each after the start of the archives that show it.
const EXPLAINED: &[(&str, &str)] = &[
    // A company gives a loan in mode once a lease of 90 days.
    (
        "",
        "loans: items: lease_until: null has become \"2024-03-31T",
    ),
    // A loan and its uses now name the address that is lent.
    ("085e5124", "has become \"address/office/"),
    // Those programs did not count an accepted invoice.
    ("085e5124", "data gift list: items: records: 0 has become 1"),
    ("5cbe43c3", "data gift list: items: records: 0 has become 1"),
    // These are derived from the bills, by rules that have changed.
    ("5cbe43c3", "bill list: items: due_withheld"),
    ("5cbe43c3", "bill list: items: warnings"),
    // The pause after Dana's restore still runs, so she waits for the shop's yes.
    (
        "085e5124-postgres",
        "state: \"paired\" has become \"frozen\"",
    ),
    ("085e5124-postgres", "peer list: items: doubts:"),
    (
        "085e5124-postgres",
        "admin review: customers: back: 3 has become 2",
    ),
];

/// The commands whose lists may have become longer. A node logs by itself, and the earliest
/// programs did not count an invoice that a company gave as a bill.
const MAY_GROW: &[&str] = &["bill list", "log"];

/// The commands whose answers have the time of a restore, or the keys that it has drawn.
const CHANGED_BY_A_RESTORE: &[&str] = &["admin domain", "admin review", "code list", "log"];

/// The commits whose counter codes can't come over.
const WITHOUT_CARDS: &[&str] = &["5cbe43c3", "085e5124"];

/// The commits that named the end of a lease also after a restore.
const NAME_ANY_LEASE: &[&str] = &["5cbe43c3", "085e5124", "9288f7e3"];

/// Checks a node that runs alone, and has not been asked anything yet.
pub fn assert_same_as_in_folder(archive: &Archive, node: &Node) {
    let (commit, _) = archive.name.split_once('-').unwrap();
    let left_out: &[&str] = if WITHOUT_CARDS.contains(&commit) {
        &["code list"]
    } else {
        &[]
    };
    assert_same(
        archive,
        node,
        &archive.expected["homes"][&node.name],
        left_out,
    );
}

/// The same for a node that was restored from a backup.
pub fn assert_same_as_in_backup(archive: &Archive, node: &Node, earlier: &Value) {
    // A restored node names no end of a lease that the lost one may still renew.
    let mut earlier = earlier.clone();
    if archive
        .name
        .split_once('-')
        .is_some_and(|(commit, _)| NAME_ANY_LEASE.contains(&commit))
        && let Some(loans) = earlier
            .pointer_mut("/loans/items")
            .and_then(Value::as_array_mut)
    {
        for loan in loans.iter_mut().filter(|loan| loan["direction"] == "given") {
            loan["lease_until"] = Value::Null;
        }
    }
    assert_same(archive, node, &earlier, CHANGED_BY_A_RESTORE);
}

fn assert_same(archive: &Archive, node: &Node, earlier: &Value, left_out: &[&str]) {
    // The order counts, since reading a lent value is a use.
    let mut differences = Vec::new();
    for (line, before) in earlier.as_object().unwrap() {
        if left_out.contains(&line.as_str()) {
            continue;
        }
        let now = node
            .try_run(line)
            .unwrap_or_else(|refused| json!({ "error": { "code": refused.code } }));
        differences.extend(Comparison { line }.differences(before, &now, line));
    }
    differences.retain(|difference| {
        let mut explained = EXPLAINED.iter();
        !explained.any(|(start, text)| archive.name.starts_with(start) && difference.contains(text))
    });

    assert!(
        differences.is_empty(),
        "{} answers differently:\n{}",
        node.name,
        differences.join("\n")
    );
    assert_eq!(node.run("log --verify")["ok"], true, "{}", node.name);
}

/// The comparison of two answers to one command.
struct Comparison<'a> {
    line: &'a str,
}

impl Comparison<'_> {
    /// One sentence for each difference. `place` says where in the answer the two values are.
    fn differences(&self, before: &Value, now: &Value, place: &str) -> Vec<String> {
        match (before, now) {
            (Value::Object(before), Value::Object(_)) => before
                .iter()
                .filter(|(name, _)| self.is_compared(name))
                .flat_map(|(name, before)| {
                    let now = now.get(name).unwrap_or(&now[renamed(name)]);
                    self.differences(before, now, &format!("{place}: {name}"))
                })
                .collect(),
            (Value::Array(before), Value::Array(now)) => self.of_lists(before, now, place),
            (Value::String(before), Value::String(now)) if renamed(before) == now => Vec::new(),
            _ if before == now => Vec::new(),
            _ => vec![format!("{place}: {before} has become {now}")],
        }
    }

    /// Compares each earlier item with the most similar one that is left.
    fn of_lists(&self, before: &[Value], now: &[Value], place: &str) -> Vec<String> {
        let mut left = Vec::from_iter(now);
        let mut found = Vec::new();
        for item in before {
            let closest = left
                .iter()
                .map(|other| self.differences(item, other, place))
                .enumerate()
                .min_by_key(|(_, differences)| differences.len());
            match closest {
                Some((index, differences)) => {
                    left.remove(index);
                    found.extend(differences);
                }
                None => found.push(format!("{place}: {item} is missing")),
            }
        }

        if !MAY_GROW.contains(&self.line) {
            found.extend(left.iter().map(|item| format!("{place}: {item} is new")));
        }
        found
    }

    fn is_compared(&self, member: &str) -> bool {
        !NOT_COMPARED
            .iter()
            .any(|(start, members)| self.line.starts_with(*start) && members.contains(&member))
    }
}

fn renamed(word: &str) -> &str {
    let found = RENAMED.iter().find(|(before, _)| *before == word);
    found.map_or(word, |(_, now)| *now)
}
