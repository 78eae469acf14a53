//! Tests that a guess about a company's data, address or contact is never shown as a fact.

use allod_harness::{Engine, World, http::Http, pair};
use serde_json::{Value, json};

use super::{holds, inbox, names, put};
use crate::household::letters::{has, tenant};

const STATEMENT: &str = "Date;Libellé;Montant\n\
    2024-01-03;CB AU FOURNIL 02/01;-4,20\n\
    2024-01-04;CB PAYPAL *DISQUES DU SUD;-19,00\n\
    2024-01-05;VIR PERMANENT SCI LES TILLEULS LOYER;-700,00\n\
    2024-02-05;VIR PERMANENT SCI LES TILLEULS LOYER;-700,00\n\
    2024-01-06;VIR PERMANENT LEO DOGAN;-30,00\n\
    2024-02-06;VIR PERMANENT LEO DOGAN;-30,00\n\
    2024-01-15;PRLV SEPA ONDELLE;-26,99\n\
    2024-01-20;COTON ET LIN;-45,00\n\
    2024-01-28;VIR SEPA RECU /DE VERRERIE MOREL SAS /MOTIF SALAIRE;2100,00\n";

#[test]
fn only_a_direct_debit_or_a_salary_proves_that_a_company_has_the_account() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    ana.run(&format!("import {}", put(&world, "bank.csv", STATEMENT)));
    let [sure, maybe] =
        [true, false].map(|sure| json!([["bank_account", sure, false], ["address", false, false]]));
    let all: Vec<Value> = ana
        .items("company list")
        .iter()
        .map(|one| json!([one["company"], holds(one)]))
        .collect();
    let expected = json!([
        ["Ondelle", sure],
        ["Sci Les Tilleuls", maybe],
        ["Verrerie Morel", sure],
        ["Coton ET Lin", maybe],
        ["Disques DU Sud", [["address", false, false]]],
        ["Au Fournil", []],
    ]);
    assert_eq!(
        json!(all).to_string().to_lowercase(),
        expected.to_string().to_lowercase()
    );
    let list = Http::from_login_link(ana.run("open")["url"].as_str().unwrap())
        .get("/companies")
        .body;
    let (companies, tills) = list
        .split_once("One shop where you only paid by card")
        .unwrap();
    has(
        companies,
        &["Not connected <span class=\"tag\">5</span>", "Disques"],
    );
    assert!(
        !companies.contains("Au Fournil") && tills.contains("Au Fournil"),
        "{list}"
    );

    let mt940 = ":20:1\n:25:1/2\n:60F:C240301EUR100,00\n\
                 :61:2403040304D10,00NDDTNONREF\n:86:Wasserwerk\n\
                 :61:2403050305D10,00NMSCNONREF\n:86:105?00X?32Stromwerk\n\
                 :61:2403060306D10,00NDDTNONREF\n:86:106?00X?32Backhaus\n:62F:C240306EUR70,00\n";
    let camt = "<Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:camt.053.001.02\"><Stmt><Ntry>\
                <Amt Ccy=\"EUR\">9.00</Amt><CdtDbtInd>DBIT</CdtDbtInd><BookgDt><Dt>2024-03-07</Dt></BookgDt>\
                <BkTxCd><Domn><Cd>PMNT</Cd><Fmly><Cd>RDDT</Cd><SubFmlyCd>ESDD</SubFmlyCd></Fmly></Domn></BkTxCd>\
                <TxDtls><Cdtr><Nm>Kabelnet</Nm></Cdtr></TxDtls></Ntry></Stmt></Document>";
    ana.run(&format!(
        "import {} {}",
        put(&world, "a.sta", mt940),
        put(&world, "b.xml", camt)
    ));
    for (who, expected) in [
        ("Wasserwerk", &sure),
        ("Stromwerk", &sure),
        ("Kabelnet", &sure),
        ("Backhaus", &json!([])),
    ] {
        assert_eq!(
            holds(&ana.run(&format!("company show {who}"))),
            *expected,
            "{who}"
        );
    }
}

#[test]
fn the_screens_agree_on_who_has_what_also_after_a_move() {
    let world = World::new(Engine::Sled);
    let ana = tenant(&world);
    let shop = world.company("shop");
    ana.run("set contact/me/email=ana@example.org");
    ana.run(&format!(
        "import {} {}",
        put(&world, "bank.csv", STATEMENT),
        put(&world, "inbox", &inbox())
    ));
    // A file confirms no sender, as a mail account would have.
    for sender in ["ondelle.example", "sondage.example"] {
        ana.run(&format!("set company/{sender}/proven:boolean=true"));
    }
    pair(&shop, &ana);
    ana.run("lend shop contact/me/phone --purpose delivery --yes");
    ana.run("revoke shop --yes");
    let mut page = Http::from_login_link(ana.run("open")["url"].as_str().unwrap());
    let today = page.get("/").body;
    let (_, holders) = today.split_once("Who has what").unwrap();
    let (holders, _) = holders.split_once("Activity").unwrap();
    assert!(holders.contains("Ondelle"), "{holders}");
    assert!(!holders.contains(">shop<"), "{holders}");
    has(&page.get("/data").body, &["With 3 companies"]);
    has(
        &page.get("/search?q=example").body,
        &["2 companies have this"],
    );

    ana.run(
        "set 'contact/me/street=8 rue des Glycines' contact/me/postcode=69003 contact/me/city=Lyon",
    );
    for who in ["Ondelle", "Perrin"] {
        let shown = page.get(&format!("/companies/{who}")).body;
        has(&shown, &["23 rue du Moulin", "Changed since"]);
        assert!(
            !shown.contains("Glycines") && !shown.contains("Lyon"),
            "{shown}"
        );
    }
    has(&page.get("/data/contact/me").body, &["may have an old one"]);
    page.submit(
        "/companies",
        "/companies/Ondelle/note",
        "what=address&since=2024-01-15T12:00:00.000Z",
    );
    has(
        &page.get("/companies/Ondelle").body,
        &["<mark><bdi>23 rue du Moulin"],
    );
}

#[test]
fn a_recipient_for_another_country_is_not_proposed_nor_a_privacy_mail_account_for_a_contract() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let listed = |name: &str, site: &str, countries: &[&str], seat: &str| {
        let web = format!("https://www.{site}");
        let email = format!("privacy@{site}");
        json!({ "name": name, "web": web, "email": email, "relevant-countries": countries,
            "address": format!("1 Road\n{seat}") })
    };
    let companies = json!([
        listed("Velomax GmbH", "velomax.de", &["de"], "Deutschland"),
        listed("Livrix SARL", "livrix.de", &["de"], "Luxembourg"),
        listed("Livrix SARL", "livrix.fr", &["fr"], "Luxembourg"),
        listed("Brotzeit GmbH", "brotzeit.de", &["all"], "Deutschland"),
        listed("Kaas BV", "kaas.example", &[], "The Netherlands"),
        listed("Sonora AB", "sonora.example", &["all"], "Sweden"),
    ]);
    let list = json!({ "date": "2024-01-04T00:00:00.000Z", "companies": companies.to_string() })
        .to_string();
    ana.run(&format!(
        "company update --from {}",
        put(&world, "list", &list)
    ));
    for name in ["Velomax", "Livrix", "Brotzeit", "Kaas", "Sonora"] {
        ana.run(&format!("company add {name}"));
    }
    let proposed = || {
        ana.items("company list")
            .iter()
            .filter_map(|one| one["email"].as_str().map(str::to_owned))
            .collect::<Vec<_>>()
    };
    assert_eq!(proposed(), ["privacy@sonora.example"]);
    has(
        &String::from_utf8_lossy(&ana.run_text("company show Livrix").stdout),
        &["allod set contact/me/country="],
    );
    let mut page = Http::from_login_link(ana.run("open")["url"].as_str().unwrap());
    has(
        &page.get("/companies/Livrix").body,
        &["The country you live in"],
    );
    page.submit("/companies", "/companies/Livrix/country", "country=France");
    assert_eq!(proposed(), ["privacy@livrix.fr", "privacy@sonora.example"]);
    assert_eq!(names(&ana, "company list").len(), 5);

    has(
        &page.get("/requests/new?who=Sonora&right=access").body,
        &["privacy@sonora.example"],
    );
    assert!(
        !page
            .get("/requests/new?who=Sonora&right=cancel&kind=other")
            .body
            .contains("privacy@")
    );
    ana.run("set contact/me/name=Ana");
    let cancel = || {
        ana.run_text(&format!(
            "letter write Sonora cancel --kind other --text 7 --to {} --yes",
            world.directory().display()
        ))
    };
    assert!(cancel().exit == 2 && !cancel().stderr.contains("privacy@"));
    ana.run("company add Sonora --email privacy@sonora.example");
    assert_eq!(
        cancel().exit,
        2,
        "it was confirmed for questions about data"
    );
    ana.run("company add Sonora --contract-email privacy@sonora.example");
    has(
        &cancel().expect_success().stderr,
        &["may not cancel a contract"],
    );
}
