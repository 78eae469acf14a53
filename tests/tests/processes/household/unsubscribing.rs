//! Tests of leaving a newsletter, against a web server with HTTPS in a private network.

use std::fs;

use allod_harness::{Engine, Node, World, require_tools};
use jiff::{SignedDuration, Timestamp};

use crate::{
    domain::{home, web},
    household::insights::{clock_at, enter, read},
};

const LEAVE_URL: &str = "https://shop.example/leave?id=7";

fn days_ahead(days: i64) -> Timestamp {
    Timestamp::now() + SignedDuration::from_hours(24 * days)
}

/// Stores what a mail account's newsletter of this day leaves in the register. `url` is empty unless
/// a confirmed signature covers it, which `allod-formats` tests.
fn receive_newsletter(node: &Node, name: &str, url: &str, day: i64) {
    let domain = format!("{}.example", name.to_lowercase());
    let at = days_ahead(day)
        .strftime("%Y-%m-%dT%H:%M:%S.000Z")
        .to_string();
    let mut fields = vec![
        ("name", name),
        ("sender", &domain),
        ("to", "ana@post.example"),
    ];
    fields.extend(["first", "last", "last_ad"].map(|field| (field, at.as_str())));
    fields.extend([
        ("mails:integer", "1"),
        ("ads:integer", "1"),
        ("proven:boolean", "true"),
    ]);
    if !url.is_empty() {
        fields.push(("unsubscribe", url));
    }

    let pairs = fields
        .iter()
        .map(|(field, value)| format!("'company/{domain}/{field}={value}'"));
    node.run(&format!("set {}", Vec::from_iter(pairs).join(" ")));
}

#[test]
fn one_yes_unsubscribes_and_advertising_that_goes_on_is_news() {
    let world = World::new(Engine::Sled);
    require_tools(&["faketime"]);
    let web = web(&world);
    let mut ana = home(&world, &web, "ana", "person").started();
    receive_newsletter(&ana, "Belvoir", LEAVE_URL, -1);
    receive_newsletter(&ana, "Perrin", "", -1);
    receive_newsletter(&ana, "Tilleul", "https://inside.example/router", -1);
    receive_newsletter(&ana, "Clairval", "https://moved.example/away", -1);
    let posts = || fs::read_to_string(world.directory().join("posts")).unwrap_or_default();

    assert_eq!(
        ana.run_text("company unsubscribe Belvoir").exit,
        2,
        "nobody said yes"
    );
    assert_eq!(
        ana.run("company unsubscribe Perrin --yes")["state"],
        "not_offered"
    );
    assert_eq!(
        ana.expect_refusal("company unsubscribe Tilleul --yes").code,
        "unreachable"
    );
    assert_eq!(posts(), "");
    assert_eq!(
        ana.run("company unsubscribe Belvoir --yes")["state"],
        "unsubscribed"
    );
    assert!(
        posts().starts_with("shop.example /leave?id=7 List-Unsubscribe=One-Click "),
        "{}",
        posts()
    );
    assert!(
        !posts().contains("cookie") && !posts().contains("referer"),
        "{}",
        posts()
    );
    assert_eq!(
        ana.expect_refusal("company unsubscribe Clairval --yes")
            .code,
        "unreachable"
    );
    assert_eq!(posts().lines().count(), 2, "a redirect is not followed");

    // The page is reached from outside that network, five days later.
    ana.stop();
    ana.inside = Vec::new();
    ana.environment = clock_at(&days_ahead(5).to_string()[..10]);
    ana.start();
    let mut page = enter(&ana);
    receive_newsletter(&ana, "Belvoir", LEAVE_URL, 1);
    assert!(
        !read(&mut page, "/").contains("still emailing"),
        "a company has two days"
    );
    receive_newsletter(&ana, "Belvoir", LEAVE_URL, 4);
    let today = read(&mut page, "/");
    assert!(
        today.contains("Belvoir")
            && today.contains("still emailing you")
            && today.contains("Stop ads"),
        "{today}"
    );
    assert!(read(&mut page, "/companies/Clairval").contains("contact the website moved.example"));
    page.submit(
        "/companies/Clairval",
        "/companies/company%2Fclairval/unsubscribe",
        "hosts=other.example",
    );
    assert!(
        read(&mut page, "/companies/Clairval").contains("Nothing was sent"),
        "only a site that was shown is called"
    );

    ana.run("set contact/me/name=Ana contact/me/country=France");
    ana.run("company add Belvoir --email privacy@belvoir.example");
    ana.run(&format!(
        "letter write Belvoir object --yes --to {}",
        world.directory().join("letter.txt").display()
    ));
    assert!(!read(&mut page, "/").contains("still emailing"));
}
