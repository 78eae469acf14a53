//! Tests of Today's list as the days pass: its order, "Done" and "Later", and what a stranger can
//! do to it.

use std::fs;

use allod_harness::{Engine, Node, World, eventually, pair, until};
use jiff::{Span, civil::Date};

use crate::{
    bills::{ACCOUNT, OTHER_ACCOUNT, day, invoice},
    insights::{bring_statement, clock_at, enter, household},
};

/// Today's HTML, once all sources have answered.
pub struct Today(String);

impl Today {
    pub fn of(node: &Node) -> Self {
        let mut page = enter(node);
        Self(eventually("all the news", 60, || {
            Some(page.get("/").body).filter(|body| !body.contains("Refresh"))
        }))
    }

    /// The HTML of each item that is not folded.
    fn items(&self) -> Vec<&str> {
        let unfolded = self
            .0
            .split("</details>")
            .filter_map(|part| part.split("<details").next());
        let items = unfolded
            .flat_map(|part| part.split("<li>"))
            .filter_map(|item| item.split("</li>").next());
        items.filter(|item| item.contains("id=\"item-")).collect()
    }

    /// Whether the list has such an item, folded or not.
    pub fn lists(&self, words: &str) -> bool {
        self.0
            .split("id=\"item-")
            .skip(1)
            .any(|item| text(between(item, ">", "</h2>")).contains(words))
    }

    pub fn item(&self, words: &str) -> &str {
        let found = self
            .items()
            .into_iter()
            .find(|item| text(item).contains(words));
        found.unwrap_or_else(|| panic!("{words} is not in sight: {}", text(&self.0)))
    }

    /// Where an item's "Done" and "Later" are sent.
    pub fn path(&self, words: &str) -> String {
        format!(
            "/today/{}",
            between(self.item(words), "action=\"/today/", "?")
        )
    }

    pub fn put_off(&self, node: &Node, words: &str) {
        let until = between(self.item(words), "name=\"until\" value=\"", "\"");
        enter(node).submit("/", &self.path(words), &format!("until={until}"));
    }

    #[track_caller]
    fn begins_with(&self, titles: &[&str]) {
        let items = Vec::from_iter(self.items().into_iter().map(text));
        assert!(
            titles
                .iter()
                .enumerate()
                .all(|(place, title)| items[place].contains(title)),
            "{items:#?}"
        );
    }

    #[track_caller]
    pub fn says(&self, words: &str, times: usize) {
        assert_eq!(
            text(&self.0).matches(words).count(),
            times,
            "{}",
            text(&self.0)
        );
    }
}

fn between<'t>(html: &'t str, start: &str, end: &str) -> &'t str {
    html.split_once(start)
        .and_then(|(_, rest)| rest.split(end).next())
        .unwrap_or_else(|| panic!("no {start}: {html}"))
}

fn text(html: &str) -> String {
    html.split(['<', '>']).step_by(2).collect()
}

/// Imports a bill, and returns its record.
fn import_bill(
    world: &World,
    node: &Node,
    seller: &str,
    total: &str,
    due: Date,
    account: &str,
) -> String {
    let file = world.directory().join("bill.pdf");
    let written = due.saturating_sub(Span::new().days(20));
    fs::write(
        &file,
        invoice(seller, total, total, [written, due], account).factur_x(),
    )
    .unwrap();
    node.run(&format!("import {} --yes", file.display()));
    let bill = node
        .items("documents")
        .into_iter()
        .find(|bill| bill["reference"] == total)
        .unwrap();
    bill["document"].as_str().unwrap().to_owned()
}

fn on(node: &mut Node, day: &str) -> Today {
    node.stop();
    node.environment = clock_at(day);
    node.start();
    Today::of(node)
}

#[test]
fn over_two_months_the_most_urgent_item_is_first_and_none_is_stale() {
    let world = World::new(Engine::Sled);
    let mut ana = household(&world);
    let [water, _, _] = [
        ("Belvoir", "64.20", "2031-01-12"),
        ("Perrin", "211.88", "2031-01-12"),
        ("Tilleul", "15.00", "2031-02-20"),
    ]
    .map(|(seller, total, due)| {
        let bill = import_bill(&world, &ana, seller, total, due.parse().unwrap(), ACCOUNT);
        ana.run(&format!("documents confirm {bill} --yes"));
        bill
    });
    bring_statement(
        &world,
        &ana,
        "2031-01-05;PRLV SEPA ONDELLE REF 20311;-26,99;EUR\n",
    );
    let today = Today::of(&ana);
    today.begins_with(&["Perrin is due", "Belvoir is due", "Ondelle: price went up"]);
    today.says("€276.08 for 2 bills", 1);
    today.says("Next renewalSalle Ourcq, about €390.00 on 1 March", 1);

    today.put_off(&ana, "Perrin");
    let rise = today.path("price went up");
    for (form, is_listed) in [
        ("", false),
        ("undo=yes", true),
        ("until=soon", true),
        ("", false),
    ] {
        enter(&ana).submit("/", &rise, form);
        assert_eq!(Today::of(&ana).lists("price went up"), is_listed, "{form}");
    }
    // A bill is finished only by paying it, and what is put off is still owed.
    enter(&ana).submit("/", &today.path("Belvoir"), "");
    let today = on(&mut ana, "2031-01-08");
    today.begins_with(&["Belvoir is due"]);
    today.says("€276.08 for 2 bills", 1);
    assert!(!today.lists("Perrin") && !today.lists("price went up"));

    enter(&ana).submit("/", &today.path("Belvoir"), "until=2032-01-01");
    let today = on(&mut ana, "2031-01-11");
    today.begins_with(&["Perrin is due", "Belvoir is due"]);
    assert!(!today.item("Perrin").contains("Later"));
    ana.run(&format!("documents paid {water}"));
    bring_statement(&world, &ana, "2031-01-11;VIR SEPA PERRIN;-211,88;EUR\n");

    let today = on(&mut ana, "2031-02-06");
    today.begins_with(&["Tilleul is due", "Salle Ourcq renews"]);
    assert!(!today.lists("Perrin") && !today.lists("Belvoir") && !today.lists("older bill"));
    assert!(!today.lists("price went up"));

    on(&mut ana, "2031-02-22").begins_with(&["Tilleul is due", "Salle Ourcq renews"]);
    // No statement shows January's payment to the cinema, and February's is still expected.
    Today::of(&ana).says("€399.99 expected in the next 7 days", 1);
    bring_statement(&world, &ana, "2031-02-21;VIR SEPA TILLEUL;-15,00;EUR\n");
    Today::of(&ana).begins_with(&["Salle Ourcq renews"]);
    let today = on(&mut ana, "2031-03-14");
    today.says("Ana. You have 3 updates.", 1);
    assert!(!today.lists("renews") && !today.lists("bill") && !today.lists("price went up"));
    let paid = "2031-02-05;PRLV SEPA ONDELLE REF 20312;-26,99;EUR\n2031-03-05;PRLV SEPA ONDELLE REF 20313;-29,99;EUR\n";
    bring_statement(&world, &ana, paid);
    assert!(
        Today::of(&ana).lists("Ondelle: price went up"),
        "a second rise by as much is a new cause"
    );
}

#[test]
fn forged_bills_and_many_asks_push_no_real_bill_out_of_sight() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let shop = world.company("shop");
    let real = ["10.00", "20.00", "30.00", "40.00"]
        .map(|sum| import_bill(&world, &ana, "Belvoir", sum, day(6), ACCOUNT));
    ana.run(&format!("documents confirm {} --yes", real[0]));
    pair(&shop, &ana);
    for (number, detail) in ["phone", "email", "street", "postcode"]
        .into_iter()
        .enumerate()
    {
        import_bill(
            &world,
            &ana,
            "Recouvrement",
            &format!("9999{number}.00"),
            day(-1),
            OTHER_ACCOUNT,
        );
        shop.run(&format!("ask ana contact/me/{detail} --purpose care"));
    }
    until("all asks have arrived", 60, || ana.items("asks").len() == 4);

    let today = Today::of(&ana);
    today.begins_with(&[
        "€40.00",
        "€30.00",
        "€20.00",
        "€10.00",
        "shop asks",
        "shop asks",
        "shop asks",
        "Check a bill",
    ]);
    today.says("€100.00 for 4 bills. 4 bills need checking first", 1);
    today.says("See 2 more", 1);

    // A bill that is long overdue is only counted, and that line must not lose the doubt.
    import_bill(
        &world,
        &ana,
        "Recouvrement",
        "77777.00",
        day(-20),
        OTHER_ACCOUNT,
    );
    ana.run("set contact/me/name=Ana contact/me/email=ana@mail.example");
    ana.run("companies add Perrin --email privacy@perrin.example");
    ana.run(&format!(
        "rights request Perrin access --to {} --yes",
        world.directory().display()
    ));
    let today = Today::of(&ana);
    let place = |words: &str| today.0.find(today.item(words));
    assert!(place("Perrin") < place("An older bill"));
}

#[test]
fn a_shop_that_sends_many_asks_and_leaks_folds_away_no_other_companys() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let shop = world.company("shop");
    let chemist = world.company("chemist");
    ana.run("set contact/me/name=Ana");
    for company in [&shop, &chemist] {
        pair(company, &ana);
        ana.run(&format!(
            "grant {} contact/me/name --purpose care --yes",
            company.name
        ));
        company.wait_for_value("contact/me/name", "ana", "Ana");
    }
    let report = |company: &Node, total: usize| {
        company.run(&format!(
            "breach contact/me/name --text Report-{total} --yes"
        ));
        until("the report has arrived", 60, || {
            ana.items("breaches").len() == total
        });
    };
    for total in 1..=7 {
        report(if total == 4 { &chemist } else { &shop }, total);
    }
    for number in 0..20 {
        shop.run(&format!(
            "ask ana contact/me/detail_{number} --purpose care"
        ));
    }
    until("the shop's asks have arrived", 60, || {
        ana.items("asks").len() == 20
    });
    chemist.run("ask ana contact/me/phone --purpose care");
    until("the last ask has arrived", 60, || {
        ana.items("asks").len() == 21
    });

    let today = Today::of(&ana);
    today.item("chemist has reported");
    today.item("chemist asks");
    assert!(
        ana.run_text("breaches --limit 1")
            .expect_success()
            .stderr
            .contains("--after")
    );
}
