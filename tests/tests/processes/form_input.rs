//! Tests that the page takes dates, numbers and labels as people type them.

use allod_harness::{Engine, World, pair, until};

use crate::household::insights::{enter, read};

const MINE: &str = "/data/contact/me";

#[test]
fn an_added_detail_replaces_nothing_and_goes_to_no_company_unasked() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let shop = world.company("shop");
    pair(&alice, &shop);
    alice.run("set contact/me/phone=0611 contact/me/email=a@example.org");
    alice.run("lend shop contact/me/phone --purpose care --yes");
    let mut page = enter(&alice);
    let mut add = |form: &str| {
        let form = format!("record=contact/me&{form}");
        page.submit(MINE, "/set", &form).body
    };

    let unlent = add("what=Email&is=b@example.org");
    assert!(unlent.contains("This replaces") && !unlent.contains("will be sent to"));
    assert_eq!(alice.get("contact/me/email"), "a@example.org");

    let lent = add("what=Mobile&is=0722");
    assert!(lent.contains("This replaces") && lent.contains("will be sent to"));
    assert_eq!(alice.get("contact/me/phone"), "0611");

    alice.run("data remove contact/me/phone --yes");
    let emptied = add("what=Mobile&is=0722");
    assert!(!emptied.contains("This replaces") && emptied.contains("will be sent to"));

    page.submit(MINE, "/set", "path=contact/me/phone&what=Mobile&value=0722");
    assert_eq!(alice.get("contact/me/phone"), "0722");
}

#[test]
fn a_changed_last_name_changes_the_contacts_title() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    alice.run("set 'contact/ben/name=Ben Roussel' contact/ben/family_name=Roussel");
    alice.run("set contact/me/city=Lyon");
    enter(&alice).submit(MINE, "/set", "path=contact/ben/family_name&value=Petit");
    assert_eq!(alice.get("contact/ben/name"), "Ben Petit");
}

#[test]
fn dates_numbers_and_labels_are_kept_as_they_were_meant() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let shop = world.company("shop");
    let mut page = enter(&alice);
    let refused = page
        .submit("/first/details", "/me", "country=France&birthday=17/03/84")
        .body;
    assert!(
        ["value=\"France\"", "value=\"17/03/84\"", "full year"]
            .iter()
            .all(|part| refused.contains(part))
    );
    assert!(!refused.contains("Nothing has changed"));
    page.submit(
        "/first/details",
        "/me",
        "country=France&birthday=03/04/1984",
    );
    assert!(page.get(MINE).body.contains("was saved as 3 April 1984"));
    alice.run("data remove contact/me/birthday --yes");
    page.submit(
        MINE,
        "/set",
        "record=contact/me&what=Date+of+birth&is=17+mars+1984",
    );
    assert_eq!(alice.get("contact/me/birthday"), "1984-03-17");
    page.submit(MINE, "/add", "kind=document&title=Lamp&amount=1+234,56+€");
    assert_eq!(alice.get("document/lamp/amount"), "1234.56");

    page.submit(MINE, "/set", "record=contact/me&what=Thé+préféré&is=Oolong");
    assert!(read(&mut page, MINE).contains("Thé préféré Oolong"));
    alice.run("data remove contact/me/the_prefere --yes");
    alice.run("set contact/me/the_prefere=Sencha");
    assert!(
        !read(&mut page, MINE).contains("préféré"),
        "a label goes with its last value"
    );

    pair(&alice, &shop);
    let list = world.directory().join("list.csv");
    std::fs::write(
        &list,
        "Name;Email;Vin préféré;Impayés\nAna;a@example.org;Morgon;\nBob;b@example.org;;oui\n",
    )
    .unwrap();
    shop.run(&format!("import {} --kind contact", list.display()));
    assert!(read(&mut enter(&shop), "/data/contact/ana").contains("Vin préféré Morgon"));
    shop.run("set contact/ana/city=Lyon --about alice");
    let id = alice.run("letter write shop access --yes")["request"]
        .as_str()
        .unwrap()
        .to_owned();
    until("the request is there", 20, || {
        !shop.items("letter list --in").is_empty()
    });
    shop.run(&format!("letter answer {id} done --yes"));
    until("she reads the label", 20, || {
        page.get(&format!("/requests/{id}"))
            .body
            .contains("Vin préféré")
    });
    assert!(
        read(&mut page, &format!("/requests/{id}")).contains("Tell me what data you hold about me")
    );
    assert!(
        alice.items("data search Impayés").is_empty(),
        "she gets only the labels of her own values"
    );
}
