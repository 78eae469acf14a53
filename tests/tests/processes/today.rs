//! Tests of Today's list as the days pass: its order, hiding a row, and what a stranger can do to
//! it.

use std::fs;

use allod_harness::{Engine, Node, World, eventually, pair, until};
use jiff::{Span, civil::Date};

use crate::household::{
    bills::{ACCOUNT, day, invoice},
    insights::{bring_recent_statement, bring_statement, clock_at, enter, household},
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

    /// The HTML of the card "To do".
    fn to_do(&self) -> &str {
        let (_, card) = self.0.split_once("id=\"todo\"").unwrap_or_default();
        card.split("</section>").next().unwrap()
    }

    /// The HTML of each row that is not folded.
    fn items(&self) -> Vec<&str> {
        open_rows(
            self.to_do()
                .split("<details class=\"fold\"")
                .next()
                .unwrap(),
        )
    }

    /// Whether a row, folded or not, has these words in its name, its line or its tag.
    pub fn lists(&self, words: &str) -> bool {
        open_rows(self.to_do()).iter().any(|row| {
            let without_actions = row.split("<div class=\"actions\"").next().unwrap();
            text(without_actions).contains(words)
        })
    }

    /// The number of rows, folded or not, after checking that the card's title gives the same.
    #[track_caller]
    pub fn count(&self) -> usize {
        let count = open_rows(self.to_do()).len();
        let title = text(between(self.to_do(), "<h2>", "</h2>"));
        assert_eq!(
            title
                .trim_start_matches("To do")
                .trim()
                .parse()
                .unwrap_or(0),
            count
        );
        count
    }

    /// The number of rows, folded or not, with these words.
    pub fn count_rows_with(&self, words: &str) -> usize {
        let rows = open_rows(self.to_do());
        rows.iter().filter(|row| text(row).contains(words)).count()
    }

    /// The HTML of the first row in sight with these words.
    pub fn item(&self, words: &str) -> &str {
        let found = self
            .items()
            .into_iter()
            .find(|item| text(item).contains(words));
        found.unwrap_or_else(|| panic!("{words} is not in sight: {}", text(&self.0)))
    }

    /// Where an item's "Dismiss" and "Remind me later" are sent.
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
    pub fn begins_with(&self, titles: &[&str]) {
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

/// The rows in this HTML that are neither dismissed nor postponed.
fn open_rows(html: &str) -> Vec<&str> {
    let rows = html
        .split("<li>")
        .filter_map(|row| row.split("</li>").next());
    rows.filter(|row| row.contains("id=\"item-")).collect()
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
        .items("bill list")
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
        ana.run(&format!("bill confirm {bill} --yes"));
        bill
    });
    bring_statement(
        &world,
        &ana,
        "2031-01-05;PRLV SEPA ONDELLE REF 20311;-26,99;EUR\n",
    );
    let today = Today::of(&ana);
    today.begins_with(&["Perrin €211.88", "Belvoir €64.20", "Ondelle Up from"]);
    today.says("To pay€291.08 3 bills", 1);
    today.says("Contracts€69.48 a month", 1);

    today.put_off(&ana, "Perrin");
    let rise = today.path("Up from");
    for (form, is_listed) in [
        ("", false),
        ("undo=yes", true),
        ("until=soon", true),
        ("", false),
    ] {
        enter(&ana).submit("/", &rise, form);
        assert_eq!(Today::of(&ana).lists("Up from"), is_listed, "{form}");
    }
    // A bill is finished only by paying it, and what is put off is still owed.
    enter(&ana).submit("/", &today.path("Belvoir"), "");
    let today = on(&mut ana, "2031-01-08");
    today.begins_with(&["Belvoir €64.20"]);
    today.says("To pay€291.08 3 bills", 1);
    assert!(!today.lists("Perrin") && !today.lists("Up from"));

    enter(&ana).submit("/", &today.path("Belvoir"), "until=2032-01-01");
    let today = on(&mut ana, "2031-01-11");
    today.begins_with(&["Perrin €211.88", "Belvoir €64.20"]);
    assert!(!today.item("Perrin").contains("later"));
    ana.run(&format!("bill paid {water}"));
    bring_statement(&world, &ana, "2031-01-11;VIR SEPA PERRIN;-211,88;EUR\n");

    let today = on(&mut ana, "2031-02-06");
    let outdated = [
        "Import a newer statement",
        "Tilleul €15.00",
        "Salle Ourcq Renews",
    ];
    today.begins_with(&outdated);
    assert!(!today.lists("Perrin") && !today.lists("Belvoir"));
    assert!(!today.lists("Up from"));

    on(&mut ana, "2031-02-22").begins_with(&outdated);
    Today::of(&ana).says("Overdue", 0);
    bring_statement(&world, &ana, "2031-02-21;CB MONOPRIX;-3,00;EUR\n");
    Today::of(&ana).says("Overdue€15.00 1 bill", 1);
    bring_statement(&world, &ana, "2031-02-21;VIR SEPA TILLEUL;-15,00;EUR\n");
    Today::of(&ana).begins_with(&["Salle Ourcq Renews"]);
    let today = on(&mut ana, "2031-03-25");
    assert!(today.lists("Your statements end on 21 February"));
    assert!(!today.lists("Renews") && !today.lists("left to pay") && !today.lists("Up from"));
    let paid = "2031-02-05;PRLV SEPA ONDELLE REF 20312;-26,99;EUR\n2031-03-05;PRLV SEPA ONDELLE REF 20313;-29,99;EUR\n";
    bring_statement(&world, &ana, paid);
    assert!(
        Today::of(&ana).lists("Ondelle Up from"),
        "a second rise by as much is a new cause"
    );
}

#[test]
fn overdue_money_comes_first_and_one_click_hides_all_items_of_a_row() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    for (seller, total, due) in [("Belvoir", "28.40", day(2)), ("Brunel", "660.00", day(-17))] {
        let bill = import_bill(&world, &ana, seller, total, due, ACCOUNT);
        ana.run(&format!("bill confirm {bill} --yes"));
    }
    Today::of(&ana).begins_with(&["Import a bank statement", "Brunel €660.00, was due"]);
    bring_recent_statement(&world, &ana, -60);
    let today = Today::of(&ana);
    today.begins_with(&["Brunel €660.00 left to pay 17 days late", "Belvoir €28.40"]);
    assert_eq!(today.count(), 2);

    // The form of a matter names all its items in this way.
    let both = today.path("Brunel") + &today.path("Belvoir").replace("/today/", "-");
    for (form, count) in [(format!("until={}", day(1)), 0), ("undo=yes".to_owned(), 2)] {
        enter(&ana).submit("/", &both, &form);
        let today = Today::of(&ana);
        assert_eq!(today.count(), count, "{form}");
        today.says("Nothing to do", 0);
    }
}

#[test]
fn forged_bills_and_many_asks_push_no_real_bill_out_of_sight() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let shop = world.company("shop");
    ana.run("company add Belvoir --email privacy@belvoir.example");
    let real = ["10.00", "20.00", "30.00", "40.00"]
        .map(|sum| import_bill(&world, &ana, "Belvoir", sum, day(6), ACCOUNT));
    ana.run(&format!("bill confirm {} --yes", real[0]));
    pair(&shop, &ana);
    for (number, detail) in ["phone", "email", "street", "postcode"]
        .into_iter()
        .enumerate()
    {
        let total = format!("9999{number}.00");
        import_bill(&world, &ana, "Belvoir", &total, day(-1), "");
        shop.run(&format!("ask ana contact/me/{detail} --purpose care"));
    }
    until("all asks have arrived", 60, || {
        ana.items("request list").len() == 4
    });

    let today = Today::of(&ana);
    today.begins_with(&["€40.00", "€30.00", "shop Asks", "€20.00", "€10.00"]);
    today.item("really from Belvoir?");
    today.says("To pay€100.00 4 bills", 1);
    today.says("See all 4 requests for details", 1);
    assert_eq!(today.count_rows_with("shop Asks"), 1);
    assert_eq!(today.count(), today.items().len());

    // A stranger's bill that is long overdue must not lose the doubt.
    import_bill(&world, &ana, "Belvoir", "77777.00", day(-20), "");
    ana.run("set contact/me/name=Ana contact/me/email=ana@mail.example");
    ana.run("company add Perrin --email privacy@perrin.example");
    ana.run(&format!(
        "letter write Perrin access --to {} --yes",
        world.directory().display()
    ));
    let today = Today::of(&ana);
    let place = |words: &str| today.0.find(today.item(words));
    assert!(place("Perrin") < place("really from Belvoir?"));
}

#[test]
fn loans_that_differ_are_never_given_one_purpose_or_one_end() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let shop = world.company("shop");
    pair(&shop, &ana);
    ana.run("set contact/me/name=Ana contact/me/email=ana@mail.example");
    let lend = |detail: &str, purpose: &str, days: i64| {
        ana.run(&format!(
            "lend shop contact/me/{detail} --purpose {purpose} --until {} --yes",
            day(days)
        ));
    };
    let mut page = enter(&ana);

    lend("name", "delivery", 365);
    Today::of(&ana).says("others longer", 0);

    lend("email", "marketing", 7);
    let company = page.get("/companies/shop").body;
    let card = between(&company, "id=\"lent\"", "</section>");
    let row = |value: &str| between(card, &format!("{value}</mark>"), "</li>");
    let end = |value: &str| between(row(value), "until <b>", "</b>");
    assert!(row("Ana").contains("deliver") && !row("Ana").contains("marketing"));
    assert!(row("example").contains("marketing") && !row("example").contains("deliver"));
    assert_ne!(end("Ana"), end("example"));
    assert!(!between(card, "<footer>", "</footer>").contains("until"));

    let summary = format!("some until {}, others longer", text(end("example")));
    Today::of(&ana).says(&summary, 1);
    assert!(text(&page.get("/companies").body).contains(&summary));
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
            "lend {} contact/me/name --purpose care --yes",
            company.name
        ));
        company.wait_for_value("contact/me/name", "ana", "Ana");
    }
    let report = |company: &Node, total: usize| {
        company.run(&format!(
            "admin report-breach contact/me/name --text Report-{total} --yes"
        ));
        until("the report has arrived", 60, || {
            ana.items("company breach list").len() == total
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
        ana.items("request list").len() == 20
    });
    chemist.run("ask ana contact/me/phone --purpose care");
    until("the last ask has arrived", 60, || {
        ana.items("request list").len() == 21
    });

    let today = Today::of(&ana);
    for row in ["chemist Someone else may have", "chemist Asks"] {
        assert!(today.item(row).contains("Not verified"), "{row}");
    }
    let mut page = enter(&ana);
    for path in ["/companies", "/asks", "/search?q=chemist"] {
        assert!(page.get(path).body.contains("Not verified"), "{path}");
    }
    assert!(
        ana.run_text("company breach list --limit 1")
            .expect_success()
            .stderr
            .contains("--after")
    );
}
