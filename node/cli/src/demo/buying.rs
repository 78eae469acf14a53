//! The end of the demo: a wish goes to two connected companies, both answer, and one is chosen.

use std::path::Path;

use allod_api::Text;
use allod_messages::Facts;

use super::{DemoResult, Narrator, Node, check, check_refused, pair, report, value_of};

const NAME: &str = "contact/me/name";
/// Private words, which no company may get.
const PRIVATE: &str = "before the twins are born";
const TERMS: &str = "SD-BASE-DP";

/// A company, with the names by which Ana and it know each other.
pub(super) struct Company<'a> {
    pub node: &'a Node,
    pub called: &'a str,
    pub calls_ana: &'a str,
}

pub(super) fn act(show: &mut Narrator, ana: &Node, shop: Company<'_>, mover: &mut Node, place: &Path) -> DemoResult {
    show.step("demo-wish");
    mover.json(&["init", "--name", mover.name, "--kind", "vendor", "--no-passphrase"])?;
    mover.start()?;
    let (called, calls_ana, _) = pair(ana, mover, place)?;
    let companies =
        [(shop, "890.00 EUR"), (Company { node: mover, called: &called, calls_ana: &calls_ana }, "640.00 EUR")];
    ana.json(&["set", &format!("{NAME}=Ana Martin")])?;
    let wish = ana.json(&["intent", "add", PRIVATE, "--category", "moving", "--area", "FR", "--terms", TERMS])?;
    let wish = wish["intent"].as_text();
    for (Company { node, called, .. }, price) in &companies {
        node.json(&["terms", "accept", TERMS])?;
        ana.json(&["intent", "send", wish, called, "--say", "One room, to Lyon.", "--yes"])?;
        let heard = node.eventually(&["intents"], |all| all["items"].get(0).cloned())?;
        check(!heard.to_string().contains(PRIVATE), "a company got the private text")?;
        node.json(&["offer", "make", heard["intent"].as_text(), "--price", price, "--ask", NAME])?;
    }

    show.step("demo-compare");
    let offers =
        ana.eventually(&["offer", "list", wish], |all| all["items"].as_array().filter(|all| all.len() == 2).cloned())?;
    for offer in &offers {
        report(msg!("demo-offer", ..Facts::of_json(offer)));
    }
    check(offers[0]["from"] == *called, "the cheaper offer is not the first")?;

    show.step("demo-choose");
    ana.json(&["offer", "accept", offers[0]["offer"].as_text(), "--yes"])?;
    let [(loser, _), (winner, _)] = &companies;
    let value = winner.node.eventually(&["get", NAME, "--from", winner.calls_ana], value_of)?;
    report(msg!("demo-reads", name = winner.node.name, path = NAME, value));
    check_refused(loser.node, NAME, loser.calls_ana)
}
