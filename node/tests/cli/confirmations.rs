//! Tests of the confirmations before anything is lent, ended or removed, where Enter alone agrees
//! to nothing.
//!
//! They run at a pseudo-terminal.

use std::{
    fs,
    io::{Read, Write},
    os::unix::fs::PermissionsExt,
    sync::{Arc, mpsc},
    thread,
    time::Duration,
};

use allod_crypto::pairing::Invitation;
use pty_process::{Size, blocking::Command};

use super::fake_node::{Answer, Fake, Request, meaning, words};

/// Far longer than anything here takes.
const PATIENCE: Duration = Duration::from_secs(30);
/// The end of every yes-or-no question.
const YES_NO: &str = "[y/N] ";

/// What a person saw and what the node was asked.
struct Talk {
    status: i32,
    screen: String,
    requests: Vec<Request>,
}

impl Talk {
    fn asked(&self, order: (&str, &str)) -> Option<&str> {
        let found = self
            .requests
            .iter()
            .find(|request| (request.method.as_str(), request.address.as_str()) == order);
        found.map(|request| request.body.as_str())
    }
}

fn answer((method, address): (&str, &str), body: &str) -> Answer {
    Answer {
        method: method.to_owned(),
        address: address.to_owned(),
        status: 200,
        body: body.to_owned(),
    }
}

fn acme() -> Answer {
    answer(
        ("GET", "/v1/peers/acme"),
        r#"{"peer": "acme", "state": "paired"}"#,
    )
}

fn no_older_loans() -> Answer {
    answer(("POST", "/v1/older-loans"), r#"{"items": []}"#)
}

/// The answer to the preview of a person's invitation, which has no request to show.
fn no_preview() -> Answer {
    let body = r#"{"error": {"code": "not_found", "message": "", "try": "", "id": "no-preview", "facts": {}}}"#;
    Answer {
        status: 404,
        ..answer(("POST", "/v1/previews"), body)
    }
}

/// A command that asks for confirmation, the node's answers before it, the request that it guards
/// with its answer, and what the person must see.
struct Case<'a> {
    line: &'a str,
    before: Vec<Answer>,
    order: (&'a str, &'a str),
    done: &'a str,
    shown: &'a str,
}

/// Runs a command at a terminal against a scripted node. Each of `typed` is the end of a question,
/// and the reply to it.
fn talk(answers: &[Answer], line: &str, typed: &[(&str, &str)]) -> Talk {
    let fake = Fake::answering(answers.iter().cloned());
    let plain = fake.command(&words(line), "C.UTF-8");
    let (terminal, child_end) = pty_process::blocking::open().unwrap();
    terminal.resize(Size::new(60, 100)).unwrap();
    let variables = plain
        .get_envs()
        .filter_map(|(name, value)| Some((name, value?)));
    let command = Command::new(plain.get_program())
        .args(plain.get_args())
        .env_clear()
        .envs(variables);
    let mut child = command.env("TERM", "xterm").spawn(child_end).unwrap();

    let keyboard = Arc::new(terminal);
    let screen = Arc::clone(&keyboard);
    let (shown_in, shown) = mpsc::channel();
    thread::spawn(move || {
        let mut piece = [0; 4_096];
        while let Ok(count @ 1..) = screen.as_ref().read(&mut piece) {
            let _ = shown_in.send(piece[..count].to_vec());
        }
    });
    let mut bytes = Vec::new();
    let mut typed = typed.iter();
    let mut seen = 0;
    let mut next = typed.next();
    loop {
        let text = String::from_utf8_lossy(&bytes).into_owned();
        if let Some((question, reply)) = next
            && let Some(at) = text[seen..].find(question)
        {
            seen += at + question.len();
            writeln!(keyboard.as_ref(), "{reply}").unwrap();
            next = typed.next();
            continue;
        }

        match shown.recv_timeout(PATIENCE) {
            Ok(piece) => bytes.extend(piece),
            Err(mpsc::RecvTimeoutError::Disconnected) => break,
            Err(mpsc::RecvTimeoutError::Timeout) => panic!("{line} waits: {text}"),
        }
    }
    let status = child.wait().unwrap().code().unwrap();
    Talk {
        status,
        screen: String::from_utf8(bytes).unwrap(),
        requests: fake.requests(),
    }
}

#[test]
fn whoever_only_presses_enter_has_agreed_to_nothing() {
    let acme = answer(
        ("GET", "/v1/peers/acme"),
        r#"{"peer": "acme", "calls_itself": "Acme (verified) \u2714"}"#,
    );
    let held = [
        acme.clone(),
        answer(
            ("GET", "/v1/grants?peer=acme&limit=500"),
            r#"{"items": [{"grant": "g-2bbbbbbb", "state": "revoked"}], "next": "g-2"}"#,
        ),
        answer(
            ("GET", "/v1/grants?peer=acme&limit=500&after=g-2"),
            r#"{"items": [{"grant": "g-1aaaaaaa", "state": "active"}, {"grant": "g-3ccccccc", "state": "suspended"},
                {"grant": "g-4ddddddd", "state": "active", "direction": "held"}]}"#,
        ),
    ];

    let values =
        r#"[{"path": "contact/me/city", "value": "Paris", "selector": "contact/me/city"}]"#;
    let asked = format!(
        r#"{{"ask": "a-9k2m3n4p", "peer": "acme", "direction": "in", "state": "open", "purpose": "DeliveryOfGoods",
            "selectors": [{{"selector": "contact/me/city", "required": true}}], "mode": "follow", "values": {values}}}"#
    );
    let granted = r#"{"grant": "g-7f1k2m3n", "peer": "acme", "selectors": ["contact/me/city"], "deliveries": []}"#;
    let erasure = answer(
        ("GET", "/v1/rights/r-1"),
        r#"{"request": "r-1", "who": "acme", "direction": "in", "right": "erase", "next": {}}"#,
    );
    let erased = answer(
        ("GET", "/v1/rights/r-1/preview"),
        r#"{"touches": [{"kind": "order", "fields": ["iban"]}]}"#,
    );

    let cases = [
        Case {
            line: "letter answer r-1 done",
            before: vec![erasure.clone(), erasure, erased, acme.clone()],
            order: ("POST", "/v1/rights/r-1/answer"),
            done: r#"{"right": "erase"}"#,
            shown: "iban",
        },
        Case {
            line: "revoke acme",
            before: held.to_vec(),
            order: ("POST", "/v1/peers/acme/revoke"),
            done: r#"{"revoked": [], "still_lent": [], "deliveries": []}"#,
            shown: "g-1aaaaaaa",
        },
        Case {
            line: "peer resume acme",
            before: [
                &held[..],
                &[
                    acme.clone(),
                    answer(
                        ("POST", "/v1/preview"),
                        &format!(r#"{{"items": {values}}}"#),
                    ),
                ],
            ]
            .concat(),
            order: ("POST", "/v1/peers/acme/resume"),
            done: r#"{"peer": "acme", "resumed": []}"#,
            shown: "g-3ccccccc",
        },
        Case {
            line: "peer forget acme",
            before: held.to_vec(),
            order: ("POST", "/v1/peers/acme/forget"),
            done: r#"{"peer": "acme", "revoked": [], "deliveries": []}"#,
            shown: "g-1aaaaaaa",
        },
        Case {
            line: "data remove contact/me",
            before: vec![answer(
                ("GET", "/v1/records?prefix=contact%2Fme&limit=1"),
                r#"{"items": [{"id": "contact/me", "fields": ["city", "email"]}]}"#,
            )],
            order: ("POST", "/v1/remove"),
            done: r#"{"removed": 2, "deliveries": []}"#,
            shown: "city, email",
        },
        Case {
            line: "lend acme contact/me/city --purpose delivery",
            before: vec![
                acme.clone(),
                answer(
                    ("POST", "/v1/preview"),
                    &format!(r#"{{"items": {values}}}"#),
                ),
                no_older_loans(),
            ],
            order: ("POST", "/v1/grants"),
            done: granted,
            shown: "Paris",
        },
        Case {
            line: "request answer a-9k",
            before: vec![
                answer(("GET", "/v1/asks/a-9k"), &asked),
                acme.clone(),
                no_older_loans(),
            ],
            order: ("POST", "/v1/asks/a-9k/answer"),
            done: granted,
            shown: "Paris",
        },
    ];

    for Case {
        line,
        before: mut answers,
        order,
        done,
        shown,
    } in cases
    {
        for typed in [&[(YES_NO, "")][..], &[(YES_NO, "perhaps"), (YES_NO, "n")]] {
            let talk = talk(&answers, line, typed);
            assert_eq!(
                (talk.status, talk.asked(order)),
                (5, None),
                "{line}: {}",
                talk.screen
            );
            assert!(
                talk.screen.contains("Nothing was done."),
                "{line}: {}",
                talk.screen
            );

            // The screen showed what the question is about.
            assert!(
                talk.screen.contains(shown) && !talk.screen.contains("g-2bbbbbbb"),
                "{line}: {}",
                talk.screen
            );

            let is_proven = line.starts_with("data remove")
                || talk
                    .screen
                    .contains("calls itself Acme; nobody has checked this");
            assert!(is_proven, "{line}: {}", talk.screen);

            // What the peer lends us ends only with the relationship.
            assert_eq!(
                talk.screen.contains("g-4ddddddd"),
                line == "peer forget acme",
                "{line}: {}",
                talk.screen
            );
        }

        answers.push(answer(order, done));
        let talk = talk(&answers, line, &[(YES_NO, "y")]);
        assert_eq!(
            (talk.status, talk.asked(order).is_some()),
            (0, true),
            "{line}: {}",
            talk.screen
        );
    }
}

#[test]
fn a_breach_is_reported_only_after_a_yes() {
    let answers = vec![
        answer(
            ("POST", "/v1/breaches"),
            r#"{"deliveries": [], "undelivered": ["ana", "ben"]}"#
        );
        2
    ];
    let line = "admin report-breach contact/me/email --text Copied";
    let is_real = |request: &Request| {
        request.address == "/v1/breaches" && meaning(&request.body)["dry_run"] != true
    };
    let is_sent = |requests: &[Request]| requests.iter().any(is_real);

    for (option, status, sent) in [
        ("", 2, false),
        (" --dry-run", 0, false),
        (" --yes", 0, true),
    ] {
        let running = vec![answer(("GET", "/v1/status"), "{}")];
        let fake = Fake::answering(if option.is_empty() {
            running
        } else {
            answers.clone()
        });
        let output = fake.run(
            &mut fake.command(&words(&format!("{line}{option}")), "C.UTF-8"),
            b"",
        );
        assert_eq!(
            (output.status.code(), is_sent(&fake.requests())),
            (Some(status), sent),
            "{option}"
        );
    }

    for (typed, status, sent) in [("", 5, false), ("y", 0, true)] {
        let talk = talk(&answers, line, &[(YES_NO, typed)]);
        assert_eq!(
            (talk.status, is_sent(&talk.requests)),
            (status, sent),
            "{}",
            talk.screen
        );
        assert!(talk.screen.contains("to 2 people?"), "{}", talk.screen);
    }
}

#[test]
fn an_older_loan_ends_only_for_whoever_says_so() {
    let order = ("POST", "/v1/grants");
    let answers = [
        acme(),
        answer(("POST", "/v1/preview"), r#"{"items": []}"#),
        answer(
            ("POST", "/v1/older-loans"),
            r#"{"items": [{"grant": "g-2aaaaaaa", "peer": "acme", "selectors": ["contact/me/city"]}]}"#,
        ),
        answer(order, r#"{"grant": "g-7f1k2m3n", "peer": "acme"}"#),
    ];

    for (reply, ends) in [("", false), ("y", true)] {
        let line = "lend acme contact/me/city --purpose delivery --mode once";
        let talk = talk(&answers, line, &[(YES_NO, reply), (YES_NO, "y")]);
        let sent = talk.asked(order).expect("she has agreed to lend");
        assert_eq!(sent.contains(r#""end":["g-2aaaaaaa"]"#), ends, "{sent}");
    }
}

#[test]
fn what_is_optional_in_an_ask_is_lent_only_to_whoever_says_so() {
    let asked = answer(
        ("GET", "/v1/asks/a-9k"),
        r#"{"ask": "a-9k2m3n4p", "peer": "acme", "direction": "in", "state": "open", "purpose": "DeliveryOfGoods",
            "selectors": [{"selector": "contact/me/city", "required": true}, {"selector": "contact/me/street", "required": false}],
            "mode": "follow", "reason": "to deliver order 7", "values": [
                {"path": "contact/me/city", "value": "Paris", "selector": "contact/me/city"},
                {"path": "contact/me/street", "value": "3 rue des Lilas", "selector": "contact/me/street"}]}"#,
    );
    let order = ("POST", "/v1/asks/a-9k/answer");
    let granted = r#"{"grant": "g-7f1k2m3n", "peer": "acme", "selectors": [], "deliveries": []}"#;

    for (optional, lent, shows_it) in [
        ("", r#"["contact/me/city"]"#, false),
        ("y", r#"["contact/me/city","contact/me/street"]"#, true),
    ] {
        let typed = [(YES_NO, optional), (YES_NO, "y")];
        let talk = talk(
            &[
                asked.clone(),
                acme(),
                no_older_loans(),
                answer(order, granted),
            ],
            "request answer a-9k",
            &typed,
        );

        // Who, what, for what and why stand above the first question.
        let above = &talk.screen[..talk.screen.find(YES_NO).unwrap()];
        for said in [
            "acme asks for contact/me/city",
            "Delivery of goods",
            "to deliver order 7",
        ] {
            assert!(above.contains(said), "{above}");
        }
        assert_eq!(
            talk.asked(order),
            Some(&*format!(r#"{{"only":{lent}}}"#)),
            "{}",
            talk.screen
        );
        assert_eq!(
            talk.screen.contains("3 rue des Lilas"),
            shows_it,
            "{}",
            talk.screen
        );
    }
}

#[test]
fn what_a_file_would_change_for_others_is_shown_and_changes_only_after_a_yes() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("x.vcf");
    std::fs::write(&file, "BEGIN:VCARD").unwrap();
    let first = ("POST", "/v1/import?name=x.vcf");
    let again = ("POST", "/v1/import?name=x.vcf&import=n-1&yes=true");
    let came = |brought: &str, held: &str| {
        format!(
            r#"{{"import": "n-1", "format": "vcard", "records": 1, "new": 0, "changed": 0, "unchanged": 1, "stay_removed": 0,
                "brought": [{brought}], "skipped": [], "held_back": [{held}], "held_back_more": 0}}"#
        )
    };
    let held = r#"{"path": "contact/me/phone", "peer": "acme", "now": "0611", "then": "0699"}"#;
    let changed = r#"{"record": "contact/me", "name": "Ana", "state": "changed"}"#;
    let answers = [
        answer(first, &came("", held)),
        answer(again, &came(changed, "")),
    ];
    let line = format!("import {}", file.display());

    for (typed, is_changed) in [("", false), ("y", true)] {
        let talk = talk(&answers, &line, &[(YES_NO, typed)]);
        assert_eq!(
            (talk.status, talk.asked(again).is_some()),
            (0, is_changed),
            "{}",
            talk.screen
        );
        assert!(
            ["acme", "0611", "0699"]
                .iter()
                .all(|fact| talk.screen.contains(fact)),
            "{}",
            talk.screen
        );
    }
}

#[test]
fn what_is_asked_for_and_stands_elsewhere_is_copied_only_to_whoever_says_so() {
    let asked = answer(
        ("GET", "/v1/asks/a-9k"),
        r#"{"ask": "a-9k2m3n4p", "peer": "acme", "direction": "in", "state": "open", "purpose": "DeliveryOfGoods",
            "selectors": [{"selector": "contact/me/phone", "required": true}], "mode": "follow", "values": [],
            "missing": ["contact/me/phone"],
            "alike": [{"selector": "contact/me/phone", "path": "contact/moi/telephone", "value": "0611", "type": "text"}]}"#,
    );
    let afterwards = answer(
        ("GET", "/v1/asks/a-9k2m3n4p"),
        r#"{"ask": "a-9k2m3n4p", "peer": "acme", "direction": "in", "state": "open", "purpose": "DeliveryOfGoods",
            "selectors": [{"selector": "contact/me/phone", "required": true}], "mode": "follow", "values": [
                {"path": "contact/me/phone", "value": "0611", "selector": "contact/me/phone"}]}"#,
    );
    let order = ("POST", "/v1/set");
    let refused = talk(
        std::slice::from_ref(&asked),
        "request show a-9k",
        &[(YES_NO, "")],
    );
    assert_eq!(
        (refused.status, refused.asked(order)),
        (0, None),
        "{}",
        refused.screen
    );
    assert!(
        refused.screen.contains("(no value yet)"),
        "{}",
        refused.screen
    );

    let copied = talk(
        &[
            asked,
            answer(order, r#"{"written": [], "deliveries": []}"#),
            afterwards,
        ],
        "request show a-9k",
        &[(YES_NO, "y")],
    );
    let sent = r#"{"items":[{"path":"contact/me/phone","value":"0611"}]}"#;
    assert_eq!(
        (copied.status, copied.asked(order)),
        (0, Some(sent)),
        "{}",
        copied.screen
    );
    assert!(
        !copied.screen.contains("(no value yet)"),
        "{}",
        copied.screen
    );
}

#[test]
fn ones_own_details_are_asked_for_and_enter_keeps_what_is_there() {
    let card = answer(
        ("GET", "/v1/fields?path=contact%2Fme"),
        r#"{"items": [{"path": "contact/me/name", "value": "Ana", "type": "text"},
            {"path": "contact/me/city", "value": "Paris", "type": "text"}]}"#,
    );
    let order = ("POST", "/v1/set");
    let written = answer(order, r#"{"written": [], "deliveries": []}"#);
    let typed = [
        ("Name [Ana]: ", ""),
        ("Street: ", " 3 rue des Lilas "),
        ("Address line 2: ", ""),
        ("PO box: ", ""),
        ("Postcode: ", ""),
        ("City [Paris]: ", "Lyon"),
        ("Region: ", ""),
        ("Country: ", ""),
        ("Phone: ", ""),
        ("Email: ", ""),
    ];
    let talk = talk(&[card.clone(), written, card], "data me", &typed);
    let sent = concat!(
        r#"{"items":[{"path":"contact/me/street","value":"3 rue des Lilas"},"#,
        r#"{"path":"contact/me/city","value":"Lyon"}]}"#
    );
    assert_eq!(
        (talk.status, talk.asked(order)),
        (0, Some(sent)),
        "{}",
        talk.screen
    );
}

#[test]
fn whoever_makes_a_home_is_asked_for_a_name() {
    let outside = tempfile::tempdir().unwrap();
    let line = format!(
        "--home {}/home init --no-passphrase",
        outside.path().display()
    );
    let talk = talk(
        &[],
        &line,
        &[("will see it: ", "  "), ("will see it: ", "Zoé")],
    );
    assert_eq!(talk.status, 0, "{}", talk.screen);
    assert!(
        talk.screen.contains("Allod is ready, Zoé."),
        "{}",
        talk.screen
    );
}

#[test]
fn words_that_nobody_said_are_the_same_are_different() {
    let words = r#"["abaca", "abbey", "abbot", "abele", "abide", "abode"]"#;
    let accepted = answer(
        ("POST", "/v1/accept"),
        &format!(
            r#"{{"id": "v-1", "stage": "comparing", "peer": "acme", "words": {words}, "emoji": [], "others_tried": 2}}"#
        ),
    );
    let order = ("POST", "/v1/pairings/v-1/confirm");
    let ended = answer(
        order,
        r#"{"id": "v-1", "stage": "ended", "words": [], "emoji": [], "others_tried": 2}"#,
    );
    let answers = [no_preview(), accepted, ended];
    let talk = talk(&answers, "peer accept ALLOD:ABC", &[(YES_NO, "")]);
    assert_eq!(
        (talk.status, talk.asked(order)),
        (5, Some(r#"{"same":false}"#)),
        "{}",
        talk.screen
    );
    assert!(talk.screen.contains("1 abaca  2 abbey"), "{}", talk.screen);
    assert!(
        talk.screen.contains("you said the words don’t match"),
        "{}",
        talk.screen
    );

    // A peer that is not paired yet cannot be looked up.
    assert!(
        talk.screen
            .contains("calls itself acme; nobody has checked this"),
        "{}",
        talk.screen
    );
}

#[test]
fn whoever_cannot_be_reached_chooses_to_be_or_takes_the_code_of_the_other_side() {
    let status = answer(("GET", "/v1/status"), r#"{"reachable": false}"#);
    let opened = answer(
        ("POST", "/v1/reachable"),
        r#"{"listen": [], "reachable": true}"#,
    );
    let invited = answer(
        ("POST", "/v1/invitations"),
        r#"{"id": "v-1", "invitation": "ALLOD:MINE", "expires": null}"#,
    );
    let over = r#"{"id": "v-1", "stage": "ended", "error": {"code": "expired", "message": "over", "try": "again"}}"#;
    let waited = answer(("GET", "/v1/pairings/v-1?seen=open"), over);
    let talked = talk(
        &[status.clone(), opened, invited, waited],
        "peer invite",
        &[("1 or 2? ", ""), ("1 or 2? ", "1")],
    );
    assert!(
        talked.asked(("POST", "/v1/reachable")).is_some(),
        "{}",
        talked.screen
    );

    let question = talked
        .screen
        .find("This code only works on this computer.")
        .unwrap();
    assert!(
        talked.screen.find("ALLOD:MINE").unwrap() > question,
        "{}",
        talked.screen
    );

    let accepted = answer(("POST", "/v1/accept"), over);
    let talked = talk(
        &[status, no_preview(), accepted],
        "peer invite",
        &[("1 or 2? ", "2"), ("ALLOD:): ", "ALLOD:THEIRS")],
    );
    assert_eq!(
        talked.asked(("POST", "/v1/accept")),
        Some(r#"{"text":"ALLOD:THEIRS"}"#),
        "{}",
        talked.screen
    );
    assert!(
        talked.asked(("POST", "/v1/reachable")).is_none(),
        "nobody is let in who was not asked for"
    );
}

#[test]
fn an_invitation_that_was_pasted_with_a_line_break_is_read_whole() {
    let whole = Invitation::new(
        [7; 32],
        Vec::new(),
        1_800_000_000,
        &mut allod_platform::rng(),
    )
    .unwrap()
    .to_text();
    let (first, rest) = whole.split_at(70);
    let order = ("POST", "/v1/accept");
    let ended = answer(
        order,
        r#"{"id": "v-1", "stage": "ended", "error": {"code": "expired"}}"#,
    );

    for (line, typed) in [
        (
            "peer accept".to_owned(),
            [(": ", first), (": ", rest)].as_slice(),
        ),
        (format!("peer accept {first}"), &[(": ", rest)]),
        (format!("peer accept {first} {rest}"), &[]),
    ] {
        let talk = talk(&[no_preview(), ended.clone()], &line, typed);
        assert_eq!(
            talk.asked(order),
            Some(&*format!(r#"{{"text":"{}"}}"#, whole.as_str())),
            "{line}: {}",
            talk.screen
        );
    }
}

#[test]
fn a_line_below_what_was_done_says_that_somebody_waits_for_an_answer() {
    let asks = ("GET", "/v1/asks?direction=in&limit=500");
    let ask = |state: &str| {
        format!(
            r#"{{"peer": "Corner Shop", "state": "{state}", "selectors": [{{"selector": "a/1/x"}}, {{"selector": "a/1/y"}}, {{"selector": "a/1/z"}}]}}"#
        )
    };
    let used = answer(("GET", "/v1/used?limit=500"), r#"{"items": []}"#);
    for (items, line) in [
        (
            ask("open"),
            "Corner Shop asks for 3 details: allod request list\r\n",
        ),
        (
            format!("{}, {}", ask("open"), ask("open")),
            "2 requests for details are waiting for your response: allod request list\r\n",
        ),
        (ask("declined"), "No use has been reported.\r\n"),
    ] {
        let talk = talk(
            &[
                used.clone(),
                answer(asks, &format!(r#"{{"items": [{items}]}}"#)),
            ],
            "loans used",
            &[],
        );
        assert!(talk.screen.ends_with(line), "{}", talk.screen);
    }
}

#[test]
fn a_weak_passphrase_is_refused_and_a_wrong_one_refused_before_a_new_one_is_typed() {
    let fake = Fake::silent();
    let file = fake.folder().join("words");
    let home = fake.folder().join("ana");
    fs::write(&file, "a\n").unwrap();
    fs::set_permissions(&file, fs::Permissions::from_mode(0o644)).unwrap();
    let line = format!(
        "--home {} init --name Ana --passphrase-file {}",
        home.display(),
        file.display()
    );
    let init = || fake.run(&mut fake.command(&words(&line), "C.UTF-8"), b"");
    let said = String::from_utf8(init().stderr).unwrap();
    assert!(
        said.contains("Other users of this computer can read") && said.contains("easy to guess"),
        "{said}"
    );
    assert!(!home.exists());

    fs::write(&file, "five quiet herons\n").unwrap();
    assert!(init().status.success());
    let talk = talk(
        &[],
        &format!("--home {} passphrase", home.display()),
        &[(": ", "b")],
    );
    assert!(
        talk.status == 6 && !talk.screen.contains("New passphrase"),
        "{}",
        talk.screen
    );
}

#[test]
fn an_empty_passphrase_is_refused_at_once() {
    let talk = talk(
        &[],
        "passphrase",
        &[(": ", "first"), ("New passphrase: ", "")],
    );
    assert!(
        talk.status == 2 && !talk.screen.contains("Type it again"),
        "{}",
        talk.screen
    );
}

#[test]
fn who_asks_and_why_is_said_before_the_first_question() {
    let asked = answer(
        ("GET", "/v1/asks/a-9k"),
        r#"{"ask": "a-9k2m3n4p", "peer": "acme", "direction": "in", "state": "open", "reason": "order 7",
            "selectors": [{"selector": "contact/me/phone", "required": true}],
            "alike": [{"selector": "contact/me/phone", "path": "contact/moi/tel", "value": "0611"}]}"#,
    );
    let screen = talk(&[asked, acme()], "request answer a-9k", &[(YES_NO, "n")]).screen;
    assert!(
        screen
            .split_once("Copy it to")
            .is_some_and(|(before, _)| before.contains("order 7")),
        "{screen}"
    );
}

#[test]
fn two_passphrases_that_differ_are_none() {
    let order = ("POST", "/v1/passphrase");
    let changed = answer(order, r#"{"protection": "passphrase"}"#);
    for (again, status, sent) in [
        ("the secund one", 6, None),
        (
            "the second one",
            0,
            Some(r#"{"old":"first","new":"the second one"}"#),
        ),
    ] {
        let typed = [
            (": ", "first"),
            ("New passphrase: ", "the second one"),
            ("Type it again: ", again),
        ];
        let talk = talk(std::slice::from_ref(&changed), "passphrase", &typed);
        assert_eq!(
            (talk.status, talk.asked(order)),
            (status, sent),
            "{}",
            talk.screen
        );
    }
}

#[test]
fn a_value_alone_moves_no_cursor_and_turns_no_text_around() {
    let field = answer(
        ("GET", "/v1/fields?path=contact%2Fme%2Fnote"),
        r#"{"items": [{"path": "contact/me/note", "value": "one\u001b[2J\u202e\ntwo", "type": "text"}]}"#,
    );
    let talk = talk(&[field], "get contact/me/note", &[]);
    assert_eq!((talk.status, &*talk.screen), (0, "one[2J\r\ntwo\r\n"));
}
