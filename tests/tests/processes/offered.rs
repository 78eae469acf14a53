//! Tests that the page offers a person only what she can use, and keeps the rest within reach.

use allod_harness::{Engine, World, eventually, pair};

use crate::household::insights::{enter, household};

const CONNECT_STEP: &str = "With its code or link";

#[test]
fn today_shows_the_companies_that_were_found_in_place_of_the_step_that_connects_one() {
    let world = World::new(Engine::Sled);
    let newcomer = world.person("newcomer");
    eventually("her first steps", 60, || {
        enter(&newcomer).get("/").body.find(CONNECT_STEP)
    });

    let ana = household(&world);
    let mut page = enter(&ana);
    let today = eventually("a company that she pays", 60, || {
        let today = page.get("/").body;
        let (_, holders) = today.split_once("id=\"holders\"")?;
        holders.split("</section>").next()?.find("Ondelle")?;
        Some(today)
    });
    assert!(!today.contains(CONNECT_STEP));
    assert!(today.contains("href=\"/import\""));
}

#[test]
fn quotes_and_the_backup_at_a_relay_wait_for_a_connected_company() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let mut page = enter(&ana);
    let mut offered = || {
        [("/contracts", "/buy"), ("/settings", "/settings/backup")].map(|(screen, link)| {
            let body = page.get(screen).body;
            body.contains(&format!("href=\"{link}\""))
        })
    };
    assert_eq!(offered(), [false, false]);

    let shop = world.company("shop");
    pair(&ana, &shop);
    assert_eq!(offered(), [true, true]);
}

#[test]
fn payments_and_preferences_have_no_row_in_my_data_and_are_still_reached() {
    let world = World::new(Engine::Sled);
    let ana = household(&world);
    ana.run("set preference/energy/yearly_kwh=3400");
    let mut page = enter(&ana);

    let kinds = eventually("the kinds of her records", 60, || {
        let kinds = page.get("/data").body;
        kinds.find("/data/consumption")?;
        Some(kinds)
    });
    assert!(!kinds.contains("/data/transaction") && !kinds.contains("/data/preference"));
    assert!(
        page.get("/data/contact/me")
            .body
            .contains("/data/preference")
    );

    let payments = eventually("her payments", 60, || {
        let payments = page.get("/payments").body;
        payments.find("Ondelle")?;
        Some(payments)
    });
    assert!(!payments.contains("PRLV SEPA"));
}
