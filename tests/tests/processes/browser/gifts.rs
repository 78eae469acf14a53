//! Browser tests of accepting a gift, from Today to the figures that it changes.

use allod_harness::{
    Engine, World,
    browser::{Browser, BrowserSetup},
};

use crate::{gifts::planted, insights::bring_statement};

#[test]
fn a_gift_is_refused_and_then_accepted_from_today() {
    let world = World::new(Engine::Sled);
    let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(0));
    browser.audits = true;
    let (ana, _shop) = planted(&world);
    let lines = "2024-03-04;CB DARTY;-649,00;EUR\n2024-03-05;VIR LIVRET A;-200,00;EUR\n\
                 2024-03-06;PRLV AMERICAN EXPRESS;-310,00;EUR\n2024-03-12;AVOIR CB DARTY;649,00;EUR\n";
    bring_statement(&world, &ana, lines);
    ana.run("insights");
    browser.go(ana.run("open --print")["url"].as_str().unwrap());
    browser.wait_for_text(".needs", "shop gave you 2 records");
    browser.audit_screen("gift-today");
    browser.follow(".needs .button[href^='/gifts/']");
    browser.wait_for_text("main", "Planted");
    browser.audit_screen("gift-question");
    browser.follow("button[value=no]");
    browser.wait_for_text(".said", "will be kept separate");
    assert!(
        !browser
            .texts("main")
            .concat()
            .contains("shop gave you 2 records")
    );
    browser.go("/insights");
    browser.wait_for_text("main", "You spent €329.99 in March 2024");
    browser.audit_screen("spending");

    browser.go("/companies/shop");
    browser.follow("a[href^='/gifts/']");
    browser.audit_screen("gift-refused");
    browser.follow("button[value=yes]");
    browser.wait_for_text(".said", "now counts as yours");
    browser.go("/insights");
    browser.wait_for_text("main", "You spent €0.01 in September 2024");
    browser.wait_for_text("main", "One payment of €0.01 is dated in the future");
}
