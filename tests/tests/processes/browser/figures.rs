//! Tests that the first visit gives a result before the 24 words, and that each figure leads to its
//! own total.

use std::fs;

use allod_harness::{
    Engine, World,
    browser::{Browser, BrowserSetup},
    desktop::Desktop,
    require_tools,
};

use super::BUTTON;
use crate::household::insights::clock_at;

/// Follows each figure and each bar. Returns their number, and those whose amount is not the total
/// of their payments.
const EACH_FIGURE: &str = "
    const total = async (link) => {
        const page = await (await fetch(link.getAttribute('href'))).text();
        const totals = new DOMParser().parseFromString(page, 'text/html').querySelectorAll('tfoot td.number');
        const [figure, found] = [link.textContent.replace(/.*, /, ''), [...totals].map((cell) => cell.textContent)];
        return found.join() == figure ? [] : [`${link.getAttribute('href')}: ${figure}, but ${found}`];
    };
    const links = [...document.querySelectorAll('a.figure, .chart a')];
    return Promise.all(links.map(total)).then((wrong) => [links.length, wrong.flat()])";

/// Two years of an invented household.
fn statement() -> String {
    let mut lines =
        "Date;Libellé;Montant;Devise\n2030-12-04;CB TESCO STORES 2281;-7,50;GBP\n".to_owned();
    for (year, month) in [2029, 2030]
        .into_iter()
        .flat_map(|year| (1..=12).map(move |month| (year, month)))
    {
        let mut line = |day: u32, label: &str, cents: i64| {
            lines += &format!(
                "{year}-{month:02}-{day:02};{label};{},{:02};EUR\n",
                cents / 100,
                cents.abs() % 100
            );
        };
        let phone = if (year, month) > (2030, 9) {
            2399
        } else {
            1999
        };
        let odd = (year * 12 + month) * 3701 % 4999;
        line(
            2,
            "PRLV SEPA FONCIA LOYER REF 88213 MDT/FR12ZZZ4471",
            -78_000,
        );
        line(
            5,
            &format!("PRLV SEPA ONDELLE ECH/05{month:02} MDT/OND-449120-7"),
            -phone,
        );
        line(6, "VIR SEPA EMIS /BEN ANA MARTIN /MOTIF LIVRET A", -20_000);
        line(
            8,
            "PRLV SEPA EDF CLIENTS PARTICULIERS MDT/MM97000412",
            -6_800,
        );
        line(15, "RETRAIT DAB 0042 LYON", -4_000);
        line(16, "CB DARTY 0412", -4_900 - odd * 3);
        line(19, "CB SNCF INTERNET", -1_500 - odd);
        line(
            27,
            "VIR SEPA RECU /DE ATELIER CLAIRVAL /MOTIF SALAIRE",
            231_050,
        );

        for (day, shop) in [
            (3, "CARREFOUR CITY"),
            (10, "LIDL 2210"),
            (17, "MONOPRIX"),
            (22, "LE PETIT ZINC"),
        ] {
            line(
                day,
                &format!("CB {shop} {day:02}/{month:02}"),
                -1_000 - odd * i64::from(day) % 7_001,
            );
        }

        if month % 4 == 0 {
            line(21, "AVOIR CB DARTY 0412", 4_900 + odd * 3);
        }
    }
    lines
}

#[test]
fn a_statement_is_tried_before_the_words_and_each_figure_opens_in_english() {
    tried_and_opened(0b000, ["a month", "€23.99"]);
}

#[test]
fn a_statement_is_tried_before_the_words_and_each_figure_opens_in_french() {
    tried_and_opened(0b110, ["par mois", "23,99\u{a0}€"]);
}

fn tried_and_opened(habits: u8, [monthly, dearer]: [&str; 2]) {
    let world = World::new(Engine::Sled);
    let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(habits));
    require_tools(&["faketime"]);
    browser.audits = true;
    let mut desktop = Desktop::new(&world, "ana");
    let file = world.directory().join("bank.csv");
    desktop.environment.extend(clock_at("2031-01-06"));
    fs::write(&file, statement()).unwrap();
    browser.go(&desktop.launch(&[]));
    browser.follow(if browser.habits.french {
        "[value=fr]"
    } else {
        "[value=en]"
    });
    browser.follow("[value=person]");
    browser.fill("#name", super::ANA);
    browser.follow("[name=try]");
    browser.audit_screen("first-try");
    browser.choose_file(&file);
    browser.follow(BUTTON);
    browser.wait_for_text("main", monthly);
    browser.wait_for_text("table", dearer);
    browser.audit_screen("first-tried");
    assert!(
        !desktop.node.home.join("store").exists(),
        "nothing is kept before the words"
    );
    browser.follow(".decide .button:not(.second)");
    ["#p1", "#p2"]
        .iter()
        .for_each(|field| browser.fill(field, super::PASSPHRASE));
    browser.follow(BUTTON);
    super::type_the_words_back(&browser);

    for (path, least) in [
        ("/insights", 50),
        ("/insights?month=2029-04", 40),
        ("/insights?year=2030", 50),
    ] {
        browser.go(path);
        browser.find(".sides table");
        // The French run only looks, since the figures are the same.
        if !browser.habits.french {
            let opened = browser.run_script(EACH_FIGURE);
            assert!(
                opened[0].as_u64() > Some(least) && opened[1] == serde_json::json!([]),
                "{path}: {opened}"
            );
        }
    }
    browser.audit_screen("insights-year");
    browser.follow(".chart a:last-of-type");
    browser.audit_screen("payments");
    assert!(
        browser
            .texts("tbody .number")
            .iter()
            .any(|amount| amount.starts_with('\u{2212}')),
        "a refund"
    );
    browser.click("tbody tr:nth-child(2) details.more summary");
    browser.follow("tbody tr:nth-child(2) details.more a");
    browser.click("#category-form summary");
    browser.click("#category-form option[value=giving]");
    browser.follow("#category-form button");
    browser.find("#said");
    let is_guess = browser.run_script("return document.querySelector('.tag.doubt') !== null");
    assert_eq!(is_guess, false, "it is no guess any more");
    browser.go("/companies/Darty");
    assert_eq!(browser.run_script(EACH_FIGURE)[1], serde_json::json!([]));
    browser.go("/payments");
    assert!(browser.texts("tbody th a").contains(&"Ondelle".to_owned()));
    browser.audit_screen("all-payments");
    browser.go("/import");
    fs::write(
        &file,
        "Date;Libellé;Montant;Devise\n2031-01-05;PRLV SEPA ONDELLE;-23,99;EUR\n",
    )
    .unwrap();
    browser.choose_file(&file);
    browser.follow(BUTTON);
    browser.wait_for_text("h2", monthly);
    browser.audit_screen("import-contracts");
}
