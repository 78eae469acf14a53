//! A browser test of the screen of steps, sleep, weight and pulse.

use allod_harness::{
    Engine, World,
    browser::{Browser, BrowserSetup},
};

use crate::{household::register::put, imports::health::first_export};

#[test]
fn a_dropped_export_leads_to_its_charts() {
    let world = World::new(Engine::Sled);
    let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(0));
    browser.audits = true;
    let ana = world.person("ana");
    browser.go(ana.run("open")["url"].as_str().unwrap());
    browser.go("/import/how/health");
    browser.drop_file(put(&world, "export.xml", &first_export()).as_ref());
    browser.wait_for_text("main", "Allod reads only steps, sleep, weight and pulse");
    browser.follow("a[href='/insights/health']");

    for said in [
        "3,200",
        "Sleep",
        "Time in bed",
        "69.9",
        "70\u{a0}bpm on average",
    ] {
        browser.wait_for_text("main", said);
    }

    browser.audit_screen("health");
    browser.follow("a[href$='by=month']");
    browser.wait_for_text("main", "65\u{a0}bpm on average");
}
