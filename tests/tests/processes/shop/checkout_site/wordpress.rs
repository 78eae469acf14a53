//! The plugin in Debian's WordPress.

use std::process::Command;

use allod_harness::{
    BackgroundCommand, Engine, Outcome, World,
    browser::{Browser, BrowserSetup},
    free_port, require_tools, root, until,
};

use super::{PAGE, shop_with_app};

/// The answer to a GET, with its headers.
fn get(url: &str) -> String {
    let mut curl = Command::new("curl");
    curl.args(["--silent", "--include", "--noproxy", "*", url]);
    Outcome::from_command(&mut curl, b"").stdout_text()
}

#[test]
fn the_plugin_serves_the_files_adds_the_button_and_replaces_its_earlier_self() {
    require_tools(&["php", "mariadb", "mariadb-install-db", "setpriv", "curl"]);
    let world = World::new(Engine::Sled);
    let (shop, _relay) = shop_with_app(&world, "https://app.example");
    let [earlier, later] = ["earlier.zip", "later.zip"].map(|name| world.directory().join(name));
    shop.run(&format!(
        "checkout set {PAGE} --wordpress {}",
        earlier.display()
    ));
    shop.run("code replace --yes");
    let checkout = shop.run(&format!("checkout --wordpress {}", later.display()));

    let port = free_port();
    let mut wordpress = BackgroundCommand::start(
        Command::new(root().join("tests/checkout/wordpress.sh"))
            .arg(port.to_string())
            .args([earlier, later])
            .current_dir(world.directory()),
    );
    wordpress.wait_for_line("ready");
    let origin = format!("http://127.0.0.1:{port}");
    until("WordPress answers", 60, || !get(&origin).is_empty());

    for file in &checkout["files"].as_array().unwrap()[..2] {
        let name = file["name"].as_str().unwrap();
        let answer = get(&format!("{origin}/.well-known/{name}?any"));
        let (head, body) = answer.split_once("\r\n\r\n").unwrap();
        assert!(head.starts_with("HTTP/1.1 200"), "{head}");
        assert!(head.contains("Access-Control-Allow-Origin: *"), "{head}");
        assert_eq!(body, file["text"]);
    }
    assert!(!get(&format!("{origin}/.well-known/allod-checkout.php")).contains("add_action"));

    let browser = Browser::start(world.directory(), BrowserSetup::from_bits(0));
    browser.go(&origin);
    let link = browser.wait_for_value("document.querySelector('#allod-link')?.value");
    assert_eq!(link, checkout["link"]);
}
