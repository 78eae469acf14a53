//! Messages through the gateway, the commands and both pages.

use allod_harness::{Engine, World, until};
use serde_json::{Value, json};

use super::{Shop, refusal, text};
use crate::household::insights::{enter, read};

#[test]
fn a_shop_and_its_customer_write_to_each_other_until_she_mutes_it() {
    const READY: &str = "Your Fleurie is ready. <a href=https://pay.example>Pay</a>";
    let world = World::new(Engine::Sled);
    let shop = Shop::of(world.home("Cave", "company"));
    let ana = world.person("Ana");
    let id = shop.meets(&ana);
    let key = shop.key("till --scope messages feed");
    let path = format!("/v1/people/{id}/messages");
    let ready = json!({ "text": READY });
    let post = format!("POST {path}");
    assert_eq!(
        shop.refused(
            &shop.key("other --scope give"),
            &format!("GET {path}"),
            Value::Null
        )
        .0,
        403
    );
    assert_eq!(
        shop.refused(&key, "POST /v1/people/everybody/messages", ready.clone())
            .0,
        404
    );
    assert_eq!(
        shop.refused(&key, &post, json!({ "text": "é".repeat(1_500) })),
        refusal(413, "text-too-long")
    );
    shop.ok(&key, &post, ready.clone());
    until("it is delivered", 30, || {
        shop.get(&key, &path)["items"][0]["state"] == "delivered"
    });

    let mut hers = enter(&ana);
    let here = format!("/messages/{}", text(&ana.items("message list")[0]["id"]));
    let today = read(&mut hers, "/");
    assert!(
        today.contains("Cave Sent you a message") && !today.contains("Fleurie"),
        "{today}"
    );
    let screen = hers.get(&here).body;
    assert!(
        screen.contains("ready. &lt;a href=https://pay.example&gt;"),
        "{screen}"
    );
    let cursor = text(&shop.get(&key, "/v1/feed")["cursor"]);
    hers.submit(&here, &here, "text=Is+the+Morgon+too%3F");
    until("her answer arrives", 30, || {
        shop.get(&key, &path)["awaits_answer"] == true
    });
    assert_eq!(
        shop.get(&key, &format!("/v1/feed?after={cursor}"))["items"][0]["person"],
        id
    );
    assert!(!read(&mut hers, "/").contains("Sent you a message"));

    let mut its = enter(&shop.node);
    let today = read(&mut its, "/");
    assert!(
        today.contains("One customer is waiting for an answer") && !today.contains("Morgon"),
        "{today}"
    );
    assert!(read(&mut its, "/messages").contains("Awaiting your answer"));
    let screen = read(&mut its, &format!("/messages/{id}"));
    assert!(
        screen.contains("Is the Morgon too?") && screen.contains("Advertising needs"),
        "{screen}"
    );
    shop.node.run("message done Ana");
    assert_eq!(shop.node.items("message list")[0]["awaits_answer"], false);

    hers.submit(&here, &format!("{here}/mute"), "");
    shop.node.run("message send Ana Sale!");
    until("it is turned away", 30, || {
        shop.node
            .run_text("message list Ana")
            .stdout_text()
            .contains("Not delivered")
    });
    assert_eq!(ana.items("message list Cave").len(), 2);
    ana.run("message unmute Cave");
    shop.node.run("message send Ana Yes.");
    until("it arrives", 30, || {
        ana.items("message list Cave")[0]["text"] == "Yes."
    });

    assert!(
        shop.node
            .run("admin audit --by till")
            .to_string()
            .contains("thread_message/*/text")
    );
    for node in [&shop.node, &ana] {
        let logs = node.daemon_stderr() + &node.run("log").to_string();
        assert!(
            !logs.contains("Fleurie") && !logs.contains("Morgon"),
            "{logs}"
        );
        assert!(
            node.run_text("export")
                .stdout_text()
                .contains("Is the Morgon too?")
        );
    }
}
