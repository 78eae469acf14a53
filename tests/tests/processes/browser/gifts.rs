//! Browser tests of accepting a gift, from Today to the figures that it changes.

use allod_harness::{
    Engine, World,
    browser::{Browser, Habits},
};

use crate::{gifts::planted, insights::bring_statement};

#[test]
fn a_gift_is_refused_and_then_accepted_from_today() {
    let world = World::new(Engine::Sled);
    let mut browser = Browser::start(world.place(), Habits::of(0));
    browser.audits = true;
    let (ana, _shop) = planted(&world);
    let lines = "2024-03-04;CB DARTY;-649,00;EUR\n2024-03-05;VIR LIVRET A;-200,00;EUR\n\
                 2024-03-06;PRLV AMERICAN EXPRESS;-310,00;EUR\n2024-03-12;AVOIR CB DARTY;649,00;EUR\n";
    bring_statement(&world, &ana, lines);
    ana.does("insights");
    browser.go(ana.does("open --print")["url"].as_str().unwrap());
    browser.awaits(".needs", "shop gave you 2 records");
    browser.look("gift-today");
    browser.follow(".needs .button[href^='/gifts/']");
    browser.awaits("main", "Planted");
    browser.look("gift-question");
    browser.follow("button[value=no]");
    browser.awaits(".said", "will be kept separate");
    assert!(
        !browser
            .texts("main")
            .concat()
            .contains("shop gave you 2 records")
    );
    browser.go("/insights");
    browser.awaits("main", "You spent €329.99 in March 2024");
    browser.look("spending");

    browser.go("/companies/shop");
    browser.follow("a[href^='/gifts/']");
    browser.look("gift-refused");
    browser.follow("button[value=yes]");
    browser.awaits(".said", "now counts as yours");
    browser.go("/insights");
    browser.awaits("main", "You spent €0.01 in September 2024");
    browser.awaits("main", "One payment of €0.01 is dated in the future");
}
