//! Tests of leaving a newsletter, against a web server with HTTPS in a private network.

use std::fs;

use allod_harness::{Engine, Node, World, require_tools};
use jiff::{SignedDuration, Timestamp, fmt::rfc2822::DateTimePrinter};

use crate::{
    domain::{home, web},
    insights::{clock_at, enter, read},
};

const BOTH: &str = "from:subject:list-unsubscribe:list-unsubscribe-post";

fn days_ahead(days: i64) -> Timestamp {
    Timestamp::now() + SignedDuration::from_hours(24 * days)
}

/// A newsletter as a provider keeps it. Its signature covers the headers in `signed`.
fn newsletter(name: &str, url: &str, signed: &str, day: i64) -> String {
    let domain = format!("{}.example", name.to_lowercase());
    let date = days_ahead(day);
    let date = DateTimePrinter::new().timestamp_to_string(&date).unwrap();
    format!(
        "From x Mon Jan  1 00:00:00 2024\n\
         Authentication-Results: mx.post.example; dkim=pass header.d={domain} header.s=one header.b=c2lnbmVk; \
         dmarc=pass header.from={domain}\n\
         Received: from out.{domain} by mx.post.example; {date}\n\
         DKIM-Signature: v=1; d={domain}; s=one; h={signed}; b=c2lnbmVk\n\
         From: {name} <news@{domain}>\nTo: ana@post.example\nDate: {date}\nMessage-ID: <{day}@{domain}>\n\
         Subject: Our news\nList-Unsubscribe: <{url}>\nList-Unsubscribe-Post: List-Unsubscribe=One-Click\n\nHello.\n\n"
    )
}

fn bring(world: &World, node: &Node, mails: &[String]) {
    let file = world.directory().join("inbox.mbox");
    fs::write(&file, mails.concat()).unwrap();
    node.run(&format!("import {}", file.display()));
}

#[test]
fn one_yes_unsubscribes_and_advertising_that_goes_on_is_news() {
    let world = World::new(Engine::Sled);
    require_tools(&["faketime"]);
    let web = web(&world);
    let mut ana = home(&world, &web, "ana", "person").started();
    let belvoir = |day| newsletter("Belvoir", "https://shop.example/leave?id=7", BOTH, day);
    let others = [
        belvoir(-1),
        newsletter(
            "Perrin",
            "https://shop.example/unsigned",
            "from:subject",
            -1,
        ),
        newsletter("Tilleul", "https://inside.example/router", BOTH, -1),
        newsletter("Clairval", "https://moved.example/away", BOTH, -1),
    ];
    bring(&world, &ana, &others);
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
    bring(&world, &ana, &[belvoir(1)]);
    assert!(
        !read(&mut page, "/").contains("still emailing"),
        "a company has two days"
    );
    bring(&world, &ana, &[belvoir(4)]);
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
