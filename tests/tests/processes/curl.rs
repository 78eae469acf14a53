//! The control socket, as the reference tells a programmer to call it.

use allod_harness::{Engine, Outcome, World, alice_and_shop, eventually, require_tools};
use serde_json::Value;

#[test]
fn curl_at_the_control_socket() {
    let world = World::new(Engine::Sled);
    let (alice, _shop, _) = alice_and_shop(&world);
    require_tools(&["curl"]);
    let socket = alice.home.join("control.sock");
    let curl = |arguments: &[&str]| {
        let mut command = std::process::Command::new("curl");
        command
            .args(["-sS", "--max-time", "20", "--unix-socket"])
            .arg(&socket)
            .args(arguments);
        Outcome::from_command(&mut command, b"")
            .expect_success()
            .stdout_text()
    };

    let parsed = |text: String| -> Value {
        serde_json::from_str(&text).unwrap_or_else(|_| panic!("not JSON: {text}"))
    };
    assert_eq!(parsed(curl(&["http://allod/v1/status"]))["name"], "alice");

    let body = r#"{"items":[{"path":"contact/me/city","value":"Lyon"}]}"#;
    let set = parsed(curl(&[
        "-H",
        "content-type: application/json",
        "-d",
        body,
        "http://allod/v1/set",
    ]));

    // Versions are counted for a record as a whole, and three of its fields were written before.
    assert_eq!(set["written"][0]["version"], 4, "{set}");
    let got = parsed(curl(&["http://allod/v1/fields?path=contact/me/city"]));
    assert_eq!(got["items"][0]["value"], "Lyon");

    let refused = parsed(curl(&["http://allod/v1/fields?path=contact/me/nothing"]));
    assert_eq!(refused["error"]["code"], "not_found", "{refused}");
    let code = curl(&[
        "-o",
        "/dev/null",
        "-w",
        "%{http_code}",
        "http://allod/v1/fields?path=contact/me/nothing",
    ]);
    assert_eq!(code, "404");

    let document = parsed(curl(&["http://allod/v1/openapi.json"]));
    assert!(
        document["openapi"]
            .as_str()
            .is_some_and(|version| version.starts_with("3.")),
        "{document}"
    );

    // Events come as server-sent events.
    let mut watching = std::process::Command::new("curl");
    watching
        .args(["-sSN", "--unix-socket"])
        .arg(&socket)
        .arg("http://allod/v1/watch");
    let mut watching = allod_harness::BackgroundCommand::start(&mut watching);
    let mut ticks = 0..;
    eventually("an event comes", 20, || {
        alice.run(&format!("set contact/me/tick={}", ticks.next().unwrap()));
        watching.try_next_line().filter(|line| {
            line.starts_with("id:") || line.starts_with("event:") || line.starts_with("data:")
        })
    });
}
