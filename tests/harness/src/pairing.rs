//! Pairs two running nodes, with both sides confirming.

use serde_json::Value;

use super::{Node, World};

/// Two nodes that were paired.
pub struct Paired {
    /// What the inviter calls the other.
    pub scanner: String,
    /// What the other calls the inviter.
    pub inviter: String,
    /// The invitation's text.
    pub invitation: String,
}

/// Pairs two nodes by the text of an invitation. A company types the name of the other side, so
/// `--about` takes it.
///
/// # Panics
/// When they do not pair, or their words differ.
pub fn pair(inviter: &Node, scanner: &Node) -> Paired {
    let mut waiting = inviter.spawn("peer invite --yes --json");
    let invitation = waiting.next_json()["invitation"]
        .as_str()
        .expect("an invitation")
        .to_owned();
    let accepted = scanner.run(&format!("peer accept {invitation} --yes"));
    let shown = waiting.next_json();
    assert_eq!(waiting.wait_for_exit().0, 0);

    for side in [&accepted, &shown] {
        assert_eq!(side["words"].as_array().map(Vec::len), Some(6), "{side}");
        assert_eq!(side["emoji"].as_array().map(Vec::len), Some(7), "{side}");
        assert_eq!(side["confirmed"], true, "{side}");
    }
    assert_eq!(
        (&accepted["words"], &accepted["emoji"]),
        (&shown["words"], &shown["emoji"])
    );

    let peer = |side: &Value| side["peer"].as_str().expect("a name").to_owned();
    for (node, name) in [(inviter, peer(&shown)), (scanner, peer(&accepted))] {
        if std::fs::read_to_string(node.home.join("config.toml"))
            .is_ok_and(|text| text.contains("kind = \"company\""))
        {
            super::Outcome::from_command(&mut node.command(&["peer", "rename", &name, &name]), b"")
                .expect_success();
        }
    }

    Paired {
        scanner: peer(&shown),
        inviter: peer(&accepted),
        invitation,
    }
}

/// A person and a shop that are paired; the person has a city, an e-mail address and a street.
pub fn alice_and_shop(world: &World) -> (Node, Node, Paired) {
    let alice = world.person("alice");
    let shop = world.company("shop");
    alice.run("set contact/me/city=Paris contact/me/email=alice@example.org 'contact/me/street=3 rue des Lilas'");
    let names = pair(&alice, &shop);
    (alice, shop, names)
}

/// The id of what was lent.
pub fn lent_grant_id(answer: &Value) -> String {
    answer["grant"]
        .as_str()
        .unwrap_or_else(|| panic!("no grant: {answer}"))
        .to_owned()
}
