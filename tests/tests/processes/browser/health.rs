//! A browser test of the screen of steps, sleep, weight and pulse.

use allod_harness::{
    Engine, World,
    browser::{Browser, Habits},
};

use crate::{health::first_export, register::put};

#[test]
fn a_dropped_export_leads_to_its_charts() {
    let world = World::new(Engine::Sled);
    let mut browser = Browser::start(world.place(), Habits::of(0));
    browser.audits = true;
    let ana = world.person("ana");
    browser.go(ana.does("open")["url"].as_str().unwrap());
    browser.go("/import/how/health");
    browser.drop_file(put(&world, "export.xml", &first_export()).as_ref());
    browser.awaits("main", "Allod reads only steps, sleep, weight and pulse");
    browser.follow("a[href='/insights/health']");

    for said in [
        "You walked 3,200",
        "You slept 1",
        "You were in bed for 8",
        "You weighed 69.9",
        "pulse averaged 70",
    ] {
        browser.awaits("main", said);
    }

    browser.look("health");
    browser.follow("a[href$='by=month']");
    browser.awaits("main", "pulse averaged 65");
}
