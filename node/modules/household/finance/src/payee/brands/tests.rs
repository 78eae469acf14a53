use allod_text::names::key;

use super::{Country::*, *};
use crate::payee::category;

fn found(name: &str, country: Option<Country>) -> String {
    find(name, country).map_or_else(String::new, |brand| {
        format!("{}: {}", brand.name, brand.category.unwrap_or(""))
    })
}

#[test]
fn the_lists_are_well_formed() {
    for (title, line) in
        spelling::section_lines(list::OWN_LIST).chain(spelling::section_lines(list::OPEN_LIST))
    {
        let (countries, category) = title.split_once(' ').unwrap();
        assert!(
            countries == "all"
                || countries
                    .split(',')
                    .all(|code| ["fr", "gb", "us", "de"].contains(&code))
        );
        assert!(
            category == "none" || category::ALL.contains(&category),
            "{title}"
        );
        assert!(
            line.split("; ")
                .all(|part| !part.contains(';') && part == part.trim()),
            "{line}"
        );
    }
    assert!(
        LISTS
            .own
            .iter()
            .chain(&LISTS.open)
            .all(|alias| alias.key.len() >= 2)
    );

    let is_registered =
        |domain: &&&str| allod_text::sender_names::registered_domain(domain) == Some(**domain);
    assert_eq!(
        LISTS
            .domains
            .keys()
            .filter(|domain| !is_registered(domain))
            .collect::<Vec<_>>(),
        [&""; 0]
    );
}

#[test]
fn each_name_of_our_own_list_finds_its_company_which_has_one_spelling() {
    let mut spellings = HashMap::new();
    let mut wrong = Vec::new();
    for alias in &LISTS.own {
        let is_found = |country: Country| {
            let first = find_leading(&LISTS.own, std::slice::from_ref(&alias.key), Some(country));
            !alias.is_in(country) || first.is_some_and(|(first, _)| first.brand == alias.brand)
        };
        let spelling = *spellings
            .entry(key(alias.brand.name))
            .or_insert(alias.brand.name);
        if spelling != alias.brand.name
            || ![France, Britain, UnitedStates, Germany]
                .into_iter()
                .all(is_found)
        {
            wrong.push(alias.key.as_str());
        }
    }
    assert_eq!(wrong, [""; 0]);
}

#[test]
fn a_company_is_found_however_a_bank_prints_it() {
    for (name, country, brand) in [
        ("AMZN Mktp FR*2K4", Some(France), "Amazon: shopping"),
        ("Prime Video*7Q1", None, "Amazon: leisure"),
        ("CRF EXP LYON 7", Some(France), "Carrefour: groceries"),
        ("CARREFOURMARKET", None, "Carrefour: groceries"),
        ("E.LECLERC STATION", Some(France), "E.Leclerc: transport"),
        ("STATION AUCHAN", Some(France), "Auchan: transport"),
        ("UBER *EATS", None, "Uber: restaurants"),
        ("MC DONALD S 0412", None, "McDonald's: restaurants"),
        ("INTERMARCH", Some(France), "Intermarché: groceries"),
        (
            "MARKS AND SPENCER PLC",
            Some(Britain),
            "Marks & Spencer: shopping",
        ),
        ("LIDL1234", None, "Lidl: groceries"),
        ("ALDI SUED SAGT DANKE", Some(Germany), "Aldi: groceries"),
        (
            "THE HOME DEPOT #12",
            Some(UnitedStates),
            "The Home Depot: home",
        ),
        ("TARGET T-0412", Some(UnitedStates), "Target: shopping"),
        ("BP ASHBY CROSS", Some(Britain), "BP: transport"),
        ("ORANGE SA", Some(France), "Orange: phone"),
        ("PAUL ST ETIENNE", Some(France), "Paul: groceries"),
        (
            "CULVERS OF ASHBY",
            Some(UnitedStates),
            "Culver's: restaurants",
        ),
    ] {
        assert_eq!(found(name, country), brand, "{name}");
    }
}

#[test]
fn a_word_a_person_or_a_town_is_no_brand() {
    for name in [
        "L ORANGE PRESSEE",
        "ORANGE PRESSEE",
        "BP AQUITAINE",
        "ESPRIT DU VIN",
        "PAUL DUVAL",
        "BOULANGERIE DU PORT",
        "BOULANGERIE LOUIS",
        "NEXT DOOR CAFE",
        "TOTAL BEAUTE",
        "FREE HOUSE",
        "SHELL BEACH DELI",
        "GAP PNEUS",
        "AMAZONIA",
        "FRANK OTT",
        "MARSHALL OKAFOR",
        "AL DI LA",
        "ADOBE GRILL",
        "THE GREYHOUND INN",
        "PHARMACIE CARREFOUR",
        "CA BRETAGNE",
        "APPLE TREE NURSERY",
        "",
        "&",
        "日本",
    ] {
        assert_eq!(
            [found(name, Some(France)), found(name, None)],
            ["", ""],
            "{name}"
        );
    }
    assert_eq!(found("ORANGE", Some(UnitedStates)), "");
}

#[test]
fn a_domain_names_its_company_unless_anybody_can_write_from_it() {
    let hosts = [
        "Mail.Amazon.fr",
        "kiabi.com",
        "amazon.fr.example.org",
        "orange.fr",
        "gmail.com",
        "fr",
    ];
    let names = hosts.map(|host| find_by_domain(host).map(|brand| brand.name));
    assert_eq!(
        names,
        [Some("Amazon"), Some("Kiabi"), None, None, None, None]
    );
}
