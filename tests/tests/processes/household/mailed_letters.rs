//! Tests of letters that go through a real mail server, and of what comes back.

use std::{
    io::{self, Read, Write},
    net::{TcpListener, TcpStream},
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
    thread,
};

use allod_harness::{
    Engine, Node, World, control, eventually,
    http::Http,
    mail::{JUNK, MailServer, SENT},
    until,
};
use serde_json::{Value, json};

use crate::{
    household::{
        bills::day,
        letters::{RENT, has, tenant},
        notices::household,
    },
    today::Today,
};

pub const ANA: &str = "ana@mail.example";
const AGENCY: &str = "privacy@perrin.example";

/// Writes a letter, and returns its reference.
fn draft(world: &World, ana: &Node, who: &str) -> String {
    let written = ana.run(&format!(
        "letter write {who} access --to {} --yes",
        world.directory().display()
    ));
    written["request"].as_str().unwrap()[..10].to_owned()
}

/// A mail with the provider's verdict about its sender. `rest` has further headers and the body.
pub fn mail(from: &str, dmarc: &str, subject: &str, rest: &str) -> Vec<u8> {
    let domain = from.split_once('@').unwrap().1;
    let results =
        format!("Authentication-Results: mx.mail.example; dmarc={dmarc} header.from={domain}");
    format!("{results}\nFrom: {from}\nTo: {ANA}\nSubject: {subject}\n{rest}\n").into_bytes()
}

fn report(subject: &str, action: &str, quoted: &str) -> Vec<u8> {
    let parts = format!(
        "Content-Type: multipart/report; report-type=delivery-status; boundary=b\n\n--b\n\nSorry.\n--b\n\
         Content-Type: message/delivery-status\n\nAction: {action}\n--b\n\
         Content-Type: text/rfc822-headers\n\nMessage-ID: {quoted}\n--b--"
    );
    mail("mailer-daemon@mx.example", "none", subject, &parts)
}

fn shown(ana: &Node, id: &str) -> Value {
    ana.run("mail sync");
    ana.run(&format!("letter show {id}"))
}

fn replies(request: &Value) -> Vec<String> {
    let line = |reply: &Value| {
        format!(
            "{} {} {}",
            reply["kind"], reply["matched_by"], reply["sure"]
        )
        .replace('"', "")
    };
    request["replies"]
        .as_array()
        .unwrap()
        .iter()
        .map(line)
        .collect()
}

fn fingerprint(ana: &Node, id: &str) -> String {
    ana.run(&format!("letter show {id}"))["letter"]["outgoing"]["fingerprint"]
        .as_str()
        .unwrap()
        .to_owned()
}

/// A form with files. The field `file` is sent as `card.pdf`.
fn parts(fields: &[(&str, &str)]) -> String {
    let part = |(name, value): &(&str, &str)| {
        let file = if *name == "file" {
            "; filename=\"card.pdf\""
        } else {
            ""
        };
        format!(
            "--part\r\nContent-Disposition: form-data; name=\"{name}\"{file}\r\n\r\n{value}\r\n"
        )
    };
    fields.iter().map(part).collect::<String>() + "--part--\r\n"
}

/// What a screen's hidden fields send. Their values must need no escaping.
fn hidden(screen: &str) -> String {
    let fields = screen
        .split(r#"type="hidden" name=""#)
        .skip(1)
        .map(|rest| Vec::from_iter(rest.splitn(4, '"')));
    Vec::from_iter(fields.map(|field| format!("{}={}", field[0], field[2]))).join("&")
}

#[test]
fn a_letter_that_she_sent_herself_bounces_and_a_second_request_names_the_open_one() {
    let server = MailServer::start(&[ANA]);
    let world = World::new(Engine::Sled);
    let ana = tenant(&world);
    server.connect(&ana, ANA);
    let id = draft(&world, &ana, "Perrin");
    ana.run(&format!("letter sent {id} --by email"));
    let second = draft(&world, &ana, "Perrin");
    assert_eq!(shown(&ana, &second)["letter"]["earlier"]["request"], *id);

    let bounce = |subject: &str, to: &str| {
        let returned = format!("<1@her.example>\nTo: {to}\nSubject: My request {id}");
        report(subject, "failed", &returned)
    };
    server.put(ANA, "INBOX", &bounce("A copy", "friend@post.example"));
    assert_eq!(shown(&ana, &id)["state"], "waiting");

    let saved = world.directory().join("bounce.eml");
    std::fs::write(&saved, bounce("Undelivered", AGENCY)).unwrap();
    let imported = ana.run(&format!("import {}", saved.display()));
    assert_eq!(imported["mail_replies"], 1);
    server.put(ANA, "INBOX", &bounce("Undelivered", AGENCY));
    let request = shown(&ana, &id);
    assert_eq!(request["state"], "draft");
    assert_eq!(replies(&request), ["bounce thread false"]);
    assert_eq!(request["replies"][0]["undelivered_to"], AGENCY);

    ana.run(&format!("letter sent {id} --by post"));
    assert_eq!(shown(&ana, &id)["state"], "waiting");
}

#[test]
fn her_reply_goes_once_as_it_was_shown_and_never_to_a_stranger() {
    const CLERK: &str = "jo@perrin.example";
    const THIEF: &str = "jo@perrin-help.example";
    const CARD_IN_BASE64: &str = "JVBERi1jYXJk";
    let server = MailServer::start(&[ANA, AGENCY, CLERK, THIEF]);
    let world = World::new(Engine::Sled);
    let ana = tenant(&world);
    server.connect(&ana, ANA);
    let id = draft(&world, &ana, "Perrin");
    let letter = ana.run(&format!("letter send {id} --yes"))["sent"]["message_id"]
        .as_str()
        .unwrap()
        .to_owned();
    let arrives = |from: &str, subject: &str, answered: &str| {
        let rest = format!(
            "Message-ID: <{subject}@desk>\nIn-Reply-To: {answered}\nReply-To: {THIEF}\n\nYour ID?"
        );
        server.put(ANA, "INBOX", &mail(from, "pass", subject, &rest));
        let request = shown(&ana, &id);
        let found = request["replies"]
            .as_array()
            .unwrap()
            .iter()
            .find(|reply| reply["subject"] == subject);
        found.unwrap()["reply"].as_str().unwrap().to_owned()
    };
    let mut page = Http::from_login_link(ana.run("open")["url"].as_str().unwrap());
    let home = format!("/requests/{id}");
    let preview = |page: &mut Http, reply: &str, more: (&str, &str)| {
        page.submit(
            &home,
            &format!("{home}/reply/preview"),
            &parts(&[("reply", reply), ("text", "Enclosed."), more]),
        )
        .body
    };
    let send =
        |page: &mut Http, form: &str| page.submit(&home, &format!("{home}/reply/send"), form).body;
    let own = || shown(&ana, &id)["letter"]["proceeding"]["own_replies"].take();

    let asking = arrives(CLERK, "Ticket88", &letter);
    has(Today::of(&ana).item("Perrin"), &["Replied on"]);
    has(
        &preview(&mut page, &asking, ("to", THIEF)),
        &["can only go to", "Enclosed.</textarea>"],
    );
    let screen = preview(&mut page, &asking, ("file", "%PDF-card"));
    has(
        &screen,
        &[
            &format!("Re: Ticket88 ({id})"),
            "card.pdf",
            CLERK,
            "<button>Send</button>",
        ],
    );
    let seen = hidden(&screen);
    for (shown, other) in [
        ("Enclosed", "Other"),
        (CLERK, AGENCY),
        ("attached=", "dropped="),
    ] {
        has(
            &send(&mut page, &seen.replace(shown, other)),
            &["has changed since you checked it"],
        );
    }
    has(
        &send(&mut page, &format!("{seen}&format=eml")),
        &["X-Unsent", "<Ticket88@desk>", CARD_IN_BASE64],
    );
    assert!(
        own().is_null() && ana.items("data list answer_file").is_empty(),
        "a preview records nothing"
    );
    send(&mut page, &seen);
    send(&mut page, &seen);
    assert_eq!(own().as_array().unwrap().len(), 1);
    let (got, _) = eventually("her reply", 30, || server.mails(CLERK, "INBOX").pop());
    has(
        &String::from_utf8(got).unwrap(),
        &["In-Reply-To: <Ticket88@desk>", &letter, CARD_IN_BASE64],
    );
    has(
        &page.get(&home).body,
        &["You replied to jo@perrin.example", "Enclosed.", "card.pdf"],
    );
    assert!(!Today::of(&ana).lists("Replied on"));

    // Her reply's own Message-ID is enough to recognise an answer, and its bounce leaves the letter
    // sent.
    let hers = own()[0]["mailing"]["message_id"]
        .as_str()
        .unwrap()
        .to_owned();
    let unknown = arrives("gone@perrin.example", "Blurred", &hers);
    server.put(
        ANA,
        "INBOX",
        &report(
            "Returned",
            "failed",
            &format!("{hers}\nReferences: {letter}"),
        ),
    );
    assert_eq!(shown(&ana, &id)["sent"]["message_id"], letter);
    has(
        &page.get("/").body,
        &["Your reply to jo@perrin.example bounced"],
    );
    let refused = hidden(&preview(&mut page, &unknown, ("file", "%PDF-card")));
    has(&send(&mut page, &refused), &["550", "Enclosed.</textarea>"]);

    let forged = arrives(THIEF, "Ticket666", &letter);
    has(
        &preview(&mut page, &forged, ("to", THIEF)),
        &["can only go to"],
    );
    let screen = preview(&mut page, &forged, ("to", ""));
    has(&screen, &["that sender isn’t confirmed"]);
    send(&mut page, &hidden(&screen));
    let (got, _) = eventually("her reply", 30, || {
        server.mails(AGENCY, "INBOX").into_iter().nth(1)
    });
    assert!(
        !String::from_utf8(got).unwrap().contains("Ticket666")
            && server.mails(THIEF, "INBOX").is_empty()
    );
    assert_eq!(
        own()[1]["files"],
        json!([]),
        "nothing is left of the refused reply in its place"
    );

    ana.run(&format!("mail remove {ANA}"));
    let record = ana.run(&format!("letter show {id}"))["request"]
        .as_str()
        .unwrap()
        .to_owned();
    ana.run(&format!(
        "set request/{record}/steps.0.guessed:boolean=true"
    ));
    ana.run("company add Perrin --email other@elsewhere.example");
    preview(&mut page, &asking, ("to", ""));
    has(&page.get(&home).body, &["which was Allod’s guess"]);
    ana.run(&format!("company add Perrin --email {AGENCY}"));
    let screen = preview(&mut page, "", ("to", ""));
    has(&screen, &["mailto:privacy@perrin.example", "I sent it"]);
    send(&mut page, &format!("{}&by_hand=yes", hidden(&screen)));
    assert_eq!(
        ana.run_text(&format!("letter show {id}"))
            .expect_success()
            .stdout_text()
            .matches("You replied to privacy@")
            .count(),
        2
    );
}

#[test]
fn a_letter_goes_once_as_it_was_shown_and_its_replies_change_nothing_until_one_is_filed() {
    let server = MailServer::start(&[ANA, AGENCY]);
    let world = World::new(Engine::Sled);
    let ana = tenant(&world);
    let id = draft(&world, &ana, "Perrin");
    assert_eq!(
        ana.expect_refusal(&format!("letter send {id} --yes")).code,
        "not_found",
        "there is no email account"
    );
    server.connect(&ana, ANA);
    let unconfirmed = ana.run_text(&format!("letter send {id}"));
    has(
        &unconfirmed.stderr,
        &[
            "Article 15 GDPR",
            &format!("will go to {AGENCY} from {ANA}"),
        ],
    );
    assert_eq!(unconfirmed.exit, 2);

    let home = format!("/requests/{id}");
    let seen = fingerprint(&ana, &id);
    let mut page = Http::from_login_link(ana.run("open")["url"].as_str().unwrap());
    has(
        &page.get(&home).body,
        &["Article 15 GDPR", AGENCY, &seen, "<button>Send</button>"],
    );
    let click = || {
        let body = json!({ "fingerprint": seen }).to_string();
        control::request(&ana, "POST", &format!("/v1/letters/{id}/send"), &body).status
    };
    ana.run("company add Perrin --email other@perrin.example");
    assert_eq!(click(), 409, "she saw another recipient");
    ana.run(&format!("company add Perrin --email {AGENCY}"));
    let both = [(); 2].map(|()| ana.spawn(&format!("letter send {id} --yes")));
    assert_eq!(
        both.map(|mut one| one.wait_for_exit().0)
            .iter()
            .filter(|exit| **exit == 0)
            .count(),
        1
    );
    assert_eq!(click(), 409);
    let sent = shown(&ana, &id);
    let message_id = sent["sent"]["message_id"].as_str().unwrap();
    has(Today::of(&ana).item("Perrin"), &["Reply expected by"]);
    let (letter, _) = eventually("the letter", 30, || server.mails(AGENCY, "INBOX").pop());
    let letter = String::from_utf8(letter).unwrap();
    assert!(
        letter.contains(message_id) && !letter.contains("X-Unsent"),
        "{letter}"
    );

    let thread = format!("In-Reply-To: {message_id}\n");
    let data = format!(
        "Content-Type: multipart/mixed; boundary=b\n\n--b\n\nAbout {id}: we keep it 5 years. <script>\u{1b}[2J\nJo\n--b\n\
         Content-Type: text/csv; name=rent.csv\n\n{RENT}--b--"
    );
    let mut mails = vec![
        mail(
            AGENCY,
            "pass",
            "Received",
            &format!("{thread}Auto-Submitted: auto-replied\n\nThanks."),
        ),
        mail(AGENCY, "pass", "Our offers", "\nBuy."),
        mail(AGENCY, "fail", &format!("Re: {id}"), "\nForged."),
        mail(
            ANA,
            "pass",
            &format!("Re: {id}"),
            &format!("{thread}\nHer own."),
        ),
        report(
            &format!("Undeliverable: {id}"),
            "failed",
            "<guess@mail.example>",
        ),
        report("Still trying", "delayed", message_id),
    ];
    mails.extend((0..6).map(|n| {
        mail(
            "privacy@perrin-help.example",
            "pass",
            &format!("{id} {n}"),
            "\nYour passport?",
        )
    }));
    server.put_many(ANA, "INBOX", &mails);
    let mut expected = vec!["automatic thread true", "automatic thread false"];
    expected.extend(["reply reference false"; 4]);
    assert_eq!(
        replies(&shown(&ana, &id)),
        expected,
        "a stranger fills only the share of strangers"
    );
    // IMAP gives whole seconds, so a reply in the letter's own second would seem to be older than
    // the letter.
    std::thread::sleep(std::time::Duration::from_secs(1));
    server.put(
        ANA,
        JUNK,
        &mail("jo@help.perrin.example", "pass", "Ticket 88", &data),
    );
    expected.push("reply reference true");
    assert_eq!(replies(&shown(&ana, &id)), expected);
    server.renumber(ANA);
    server.put(ANA, "INBOX", &report("Returned", "failed", message_id));
    let waiting = shown(&ana, &id);
    expected.push("bounce thread false");
    assert_eq!(replies(&waiting), expected);
    assert_eq!(
        [&waiting["state"], &waiting["due"]],
        [&json!("waiting"), &sent["due"]],
        "the agency has the letter"
    );
    assert!(
        ana.items("data list transaction").is_empty() && ana.items("data list document").is_empty()
    );
    let today = Today::of(&ana);
    assert!(today.lists("Replied on") && !today.lists("Reply expected"));
    let screen = page.get(&home).body;
    let terminal = ana
        .run_text(&format!("letter show {id}"))
        .expect_success()
        .stdout_text();
    has(
        &screen,
        &[
            "5 years. &lt;script&gt;[2J\nJo",
            "nothing confirms that Perrin wrote it",
            "rent.csv",
        ],
    );
    has(
        &terminal,
        &["5 years. <script>[2J", "only keeps a few replies"],
    );
    assert!(
        screen.find("Ticket 88") < screen.find("Your passport?"),
        "the confirmed reply comes first"
    );
    assert_eq!(
        [
            screen.matches(r#"type="radio" id="mail"#).count(),
            terminal.matches("--reply").count()
        ],
        [5, 5]
    );
    assert_eq!(
        screen.matches(r#"value="refused""#).count(),
        1,
        "one form asks what the answer is"
    );
    assert!(!terminal.contains("When the reply arrives"), "{terminal}");
    page.submit(
        &home,
        &format!("{home}/aside"),
        &format!("reply={}", waiting["replies"][2]["reply"].as_str().unwrap()),
    );
    has(
        &page.get(&home).body,
        &["You said this isn’t the reply to your request"],
    );

    let reply = |place: usize| waiting["replies"][place]["reply"].as_str().unwrap();
    let file =
        |place| ana.expect_refusal(&format!("letter answer {id} done --reply {}", reply(place)));
    assert_eq!(
        [file(1).exit, file(2).exit],
        [2, 2],
        "a delay is no answer, and a stranger's mail needs a yes"
    );
    page.submit(
        &home,
        &format!("{home}/answer"),
        &parts(&[("what", "answered"), ("reply", reply(6))]),
    );
    assert_eq!(file(6).code, "conflict");
    let answered = shown(&ana, &id);
    assert_eq!(
        (&answered["state"], ana.items("data list transaction").len()),
        (&json!("answered"), 2)
    );
    assert_eq!(
        answered["letter"]["standing"]["missing"],
        json!(["purposes", "source", "recipients"])
    );
    assert!(
        !page.get("/").body.contains("#replies")
            && !page
                .get(&home)
                .body
                .contains("Which one answers your request?")
    );
    assert_eq!(
        [
            server.mails(AGENCY, "INBOX").len(),
            server.mails(ANA, SENT).len()
        ],
        [1, 1]
    );
}

#[test]
fn a_late_cancellation_with_a_reply_and_a_later_payment_is_one_row_of_today() {
    const SUPPORT: &str = "clients@sfr.example";
    let server = MailServer::start(&[ANA, SUPPORT]);
    let world = World::new(Engine::Sled);
    let ana = household(&world);
    ana.run(&format!("company add SFR --contract-email {SUPPORT}"));
    let written = ana.run(&format!(
        "letter write SFR cancel --kind phone --number 77-1 --to {} --yes",
        world.directory().display()
    ));
    let id = &written["request"].as_str().unwrap()[..10];
    ana.run(&format!("letter sent {id} --by email --on {}", day(-60)));
    server.put(ANA, "INBOX", &mail(SUPPORT, "pass", id, "\nNoted."));
    server.connect(&ana, ANA);

    let request = shown(&ana, id);
    assert_eq!(request["state"], "overdue");
    assert_eq!(replies(&request), ["reply reference true"]);

    let today = Today::of(&ana);
    assert_eq!(today.count_rows_with("SFR"), 1);
    has(today.item("SFR"), &["19.99"]);
}

/// Passes connections on to a port. The first one gets no answer once it has sent something as
/// large as a letter.
fn swallowing(port: u16) -> u16 {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let own = listener.local_addr().unwrap().port();
    let relay =
        |mut from: TcpStream, mut to: TcpStream, passes: Box<dyn Fn(usize) -> bool + Send>| {
            thread::spawn(move || -> io::Result<()> {
                let mut bytes = [0; 16_384];
                while let count @ 1.. = from.read(&mut bytes)? {
                    to.write_all(&bytes[..if passes(count) { count } else { 0 }])?;
                }
                to.shutdown(std::net::Shutdown::Write)
            })
        };

    thread::spawn(move || {
        let has_swallowed = Arc::new(AtomicBool::new(false));
        for client in listener.incoming().flatten() {
            let server = TcpStream::connect(("127.0.0.1", port)).unwrap();
            let is_mute = Arc::new(AtomicBool::new(false));
            let mutes = Arc::clone(&is_mute);
            let has_swallowed = Arc::clone(&has_swallowed);
            let watch = move |count| {
                mutes.fetch_or(
                    count > 1_700 && !has_swallowed.swap(true, Ordering::SeqCst),
                    Ordering::SeqCst,
                );
                true
            };
            relay(
                client.try_clone().unwrap(),
                server.try_clone().unwrap(),
                Box::new(watch),
            );
            relay(
                server,
                client,
                Box::new(move |_| !is_mute.load(Ordering::SeqCst)),
            );
        }
    });
    own
}

#[test]
fn a_crash_sends_nothing_twice_and_a_refused_or_bounced_letter_is_a_draft() {
    let mut server = MailServer::start(&[ANA, AGENCY]);
    server.submission = swallowing(server.submission);
    let world = World::new(Engine::Sled);
    let mut ana = tenant(&world);
    server.connect(&ana, ANA);
    let id = draft(&world, &ana, "Perrin");
    let seen = fingerprint(&ana, &id);
    let sending = ana.spawn(&format!("letter send {id} --yes"));
    let (letter, _) = eventually("the letter", 30, || server.mails(AGENCY, "INBOX").pop());
    ana.kill_and_restart();
    drop(sending);
    let unknown = shown(&ana, &id);
    let message_id = unknown["letter"]["proceeding"]["mailings"][0]["message_id"]
        .as_str()
        .unwrap();
    assert!(unknown["state"] == "draft" && String::from_utf8_lossy(&letter).contains(message_id));
    assert_eq!(
        ana.expect_refusal(&format!("letter send {id} --yes")).code,
        "conflict"
    );
    let mut page = Http::from_login_link(ana.run("open")["url"].as_str().unwrap());
    let home = format!("/requests/{id}");
    has(Today::of(&ana).item("Perrin"), &["Maybe not sent"]);
    let mut click = |seen: &str| {
        page.submit(
            &home,
            &format!("{home}/send"),
            &format!("from={ANA}&again=yes&fingerprint={seen}"),
        );
        ana.run(&format!("letter show {id}"))["state"].clone()
    };
    assert_eq!(click(&seen), "draft", "that yes is used up");
    assert_eq!(click(&fingerprint(&ana, &id)), "waiting");

    ana.run("company add Partie --email nobody@perrin.example");
    ana.run("set contact/me/email=none");
    let lost = draft(&world, &ana, "Partie");
    assert_eq!(
        shown(&ana, &lost)["letter"]["proceeding"]["steps"][0]["letter"]["from"][1],
        ANA
    );
    assert_eq!(
        ana.expect_refusal(&format!("letter send {lost} --yes"))
            .code,
        "rejected"
    );
    has(
        &ana.run_text(&format!("letter send {lost} --yes")).stderr,
        &["Nothing was sent", "company add"],
    );
    let home = format!("/requests/{lost}");
    let screen = page.get(&home).body;
    let correction = &screen[screen.find("/companies/add?name=").unwrap()..];
    has(
        &page.get(correction.split('"').next().unwrap()).body,
        &["nobody@perrin.example"],
    );
    ana.run("company add Partie --email privacy@partie.example");
    assert_eq!(
        ana.run(&format!("letter send {lost} --yes"))["in_sent_folder"],
        true
    );
    until("the bounce", 30, || {
        replies(&shown(&ana, &lost)) == ["bounce thread false"]
    });
    assert_eq!(shown(&ana, &lost)["state"], "draft");
    has(
        Today::of(&ana).item("Partie"),
        &["bounced", "privacy@partie.example"],
    );
    has(
        &page.get(&home).body,
        &[
            "Correct the address",
            r#"<button class="second">Send again"#,
        ],
    );
    has(
        &ana.run_text("letter list").expect_success().stdout_text(),
        &["bounced"],
    );
    ana.run(&format!("company add Partie --email {AGENCY}"));
    let sent = ana.run(&format!("letter send {lost} --yes"));
    assert_eq!([&sent["state"], &sent["sent"]["to"]], ["waiting", AGENCY]);
    has(
        &page.get(&home).body,
        &[
            "Your email to privacy@partie.example bounced",
            "The letter was resent",
        ],
    );
    until("the last letter", 30, || {
        server.mails(AGENCY, "INBOX").len() == 3
    });
}
