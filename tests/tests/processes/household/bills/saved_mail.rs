//! Mail from a file or a folder gives the bills that a mail account gives, but confirms no sender.

use std::fs;

use allod_harness::{Engine, Node, World, mail::MailServer, until};
use serde_json::{Value, json};

use super::{ACCOUNT, ANA, OTHER_ACCOUNT, day, find, id, invoice, mail};

fn bill_mail(number: &str, written: i64, account: &str) -> Vec<u8> {
    let days = [day(written), day(written + 20)];
    let file = invoice("Ondelle", number, "30.00", days, account).factur_x();
    let date = day(written).strftime("%d %b %Y");
    let mail = mail("Ondelle", "ondelle.example", "pass", &file);
    [format!("Date: {date} 00:00:00 +0000\r\n").as_bytes(), &mail].concat()
}

/// Saves a mail in the folder `saved`, and returns the command that imports it.
fn save(world: &World, name: &str, mail: &[u8]) -> String {
    let folder = world.directory().join("saved");
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join(name), mail).unwrap();
    format!("import {}", folder.join(name).display())
}

fn undo(ana: &Node, import: &Value) {
    let id = import["import"].as_str().unwrap();
    ana.run(&format!("import --undo {id}"));
}

fn verdict(ana: &Node, number: &str) -> Value {
    let bill = find(ana, number);
    let warnings = bill["warnings"].as_array().cloned().unwrap_or_default();
    json!([
        bill["standing"],
        warnings.contains(&json!("account_changed"))
    ])
}

#[test]
fn one_answer_makes_saved_bills_count_and_covers_no_other_account() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    ana.run(&save(&world, "1.eml", &bill_mail("F-1", -9, ACCOUNT)));
    ana.run(&save(&world, "2.eml", &bill_mail("F-2", -8, ACCOUNT)));
    ana.run(&save(&world, "3.eml", &bill_mail("X-1", -7, OTHER_ACCOUNT)));
    assert_eq!(verdict(&ana, "F-1"), json!(["unanswered", false]));
    assert_eq!(find(&ana, "F-1")["sender"], Value::Null);

    let questions = ana.items("bill questions");
    assert_eq!(questions.len(), 1);
    ana.run("bill sender ondelle.example --confirm --yes");
    for number in ["F-2", "X-1"] {
        assert_eq!(find(&ana, number)["warnings"], json!(["account_disputed"]));
        assert_eq!(find(&ana, number)["in_doubt"], true);
    }

    ana.run(&format!("bill confirm {} --yes", id(&ana, "F-2")));
    assert_eq!(verdict(&ana, "F-2"), json!(["confirmed", false]));
    assert_eq!(verdict(&ana, "X-1")[1], true);

    ana.run(&save(&world, "4.eml", &bill_mail("F-3", -1, ACCOUNT)));
    let backdated = bill_mail("X-2", -30, "NL91ABNA0417164300");
    ana.run(&save(&world, "5.eml", &backdated));
    ana.run(&save(&world, "6.eml", &bill_mail("X-3", -1, "")));
    assert_eq!(verdict(&ana, "F-3"), json!(["confirmed", false]));
    assert_eq!(verdict(&ana, "X-2"), json!(["unanswered", true]));
    assert_eq!(verdict(&ana, "X-3")[0], "unanswered");
}

#[test]
fn one_mail_is_one_bill_however_it_comes_and_undoing_its_import_removes_it() {
    let server = MailServer::start(&[ANA]);
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let mails = [bill_mail("F-1", -9, ACCOUNT), bill_mail("F-2", -8, ACCOUNT)];
    let first = save(&world, "1.eml", &mails[0]);
    let count = || ana.items("bill list").len();

    ana.run(&format!("{first} --dry-run"));
    assert_eq!(count(), 0);
    let import = ana.run(&first);
    assert_eq!(ana.run(&first)["new"], 0);
    assert_eq!(count(), 1);
    undo(&ana, &import);
    assert_eq!(count(), 0);

    let import = ana.run(&first);
    server.put_many(ANA, "INBOX", &mails);
    server.connect(&ana, ANA);
    ana.run("mail sync");
    ana.run(&save(&world, "2.eml", &mails[1]));
    assert_eq!(count(), 2);

    undo(&ana, &import);
    let bill = find(&ana, "F-1");
    assert_eq!(
        [&bill["sender"], &bill["amount"]],
        ["ondelle.example", "30.00"]
    );
}

#[test]
fn an_mbox_of_several_pieces_is_one_import() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let text = "word\n".repeat(100_000);
    let letters =
        (0..20).map(|number| format!("From -\nFrom: news@shop{number}.example\n\n{text}"));
    let import = ana.run(&save(
        &world,
        "Inbox",
        String::from_iter(letters).as_bytes(),
    ));
    assert_eq!([&import["mails"], &import["new"]], [20, 20]);

    undo(&ana, &import);
    assert!(ana.items("company list").is_empty());
}

#[test]
fn a_collected_folder_gives_bills_and_does_not_repeat_what_was_undone() {
    let world = World::new(Engine::Sled);
    let mut ana = world.person("ana");
    save(&world, "1.eml", &bill_mail("F-1", -9, ACCOUNT));
    let folder = world.directory().join("saved");
    ana.run(&format!("import folder add {}", folder.display()));
    until("the folder is read", 60, || {
        ana.items("import folder list")[0]["records"] == 2
    });
    undo(&ana, &ana.items("import list")[0]);

    ana.kill_and_restart();
    let mbox = [&b"From -\n"[..], &bill_mail("F-2", -8, ACCOUNT)[..]].concat();
    save(&world, "Inbox", &mbox);
    until("the new mail is read", 60, || {
        !ana.items("bill list").is_empty()
    });
    assert_eq!(ana.items("bill list").len(), 1);
    assert_eq!(verdict(&ana, "F-2"), json!(["unanswered", false]));
}
