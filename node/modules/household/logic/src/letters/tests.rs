//! Tests of the laws, deadlines and texts of letters.

use std::collections::BTreeSet;

use allod_api::{
    ContractKind, ContractNotice, Day,
    Law::{self, California, Eu, Fr, Uk},
    LetterMove, LetterReply, LetterStep, Mailing, MailingOutcome, Medium, MoveRole, Proceeding,
    ReplyKind, RequestState,
    RightWord::{self, Access, Cancel, Object, Restrict, Undo},
    StepKind, Who,
};
use allod_export::letter_file;
use allod_handlers::records::sender::LetterSender;
use allod_household_wording::letters::{
    contracts,
    coverage::covered_questions,
    law::{self, LAWS},
    moving::public_bodies,
    standing,
};
use allod_messages::Lang;
use clap::ValueEnum;

use super::{
    composer::{Composer, Correction},
    replies::is_from_recipient,
};

#[test]
fn every_clock_runs_over_the_end_of_a_month_and_a_holiday() {
    // Each period would end on New Year's Day 2027, a Friday.
    for (law, right) in all() {
        let clock = law::deadlines(law, right);
        let starts = match (law, right) {
            (_, Cancel | Undo) => ["12-18", "", "", "", ""],
            (California, Object | Restrict) => ["12-10", "", "", "", ""],
            (California, _) => ["11-17", "10-03", "12-17", "", ""],
            (Uk, _) => ["12-01", "10-01", "", "10-01", "12-02"],
            (Eu | Fr, _) => ["12-01", "10-01", "", "10-01", ""],
        };
        let periods = [
            Some(clock.answer),
            clock.extended,
            clock.confirm,
            clock.report,
            clock.escalation,
        ];

        for (period, start) in periods
            .into_iter()
            .zip(starts)
            .chain([(Some(LAWS.reminder), "12-18")])
        {
            let end = period
                .map(|period| period.end(law::holidays(law), day(&format!("2026-{start}")), 0));
            assert_eq!(
                end,
                (!start.is_empty()).then(|| day("2027-01-04")),
                "{law:?} {right:?} {period:?}"
            );
        }
    }
}

#[test]
fn a_deadline_follows_short_months_and_the_holidays_of_its_own_law() {
    for (law, received, due, why) in [
        (Eu, "2025-01-31", "2025-02-28", "a short month"),
        (Uk, "2028-01-31", "2028-02-29", "a leap year"),
        (Fr, "2027-01-31", "2027-03-01", "28 February is a Sunday"),
        (Fr, "2026-06-14", "2026-07-15", "14 July"),
        (Eu, "2026-06-14", "2026-07-14", "14 July is French"),
        (Fr, "2027-04-06", "2027-05-07", "Ascension"),
        (
            Uk,
            "2027-02-26",
            "2027-03-30",
            "Good Friday to Easter Monday",
        ),
        (Uk, "2026-07-31", "2026-09-01", "the last Monday of August"),
        (Uk, "2027-11-25", "2027-12-29", "two substitute days"),
        (California, "2026-10-12", "2026-11-27", "Thanksgiving"),
        (
            California,
            "2027-11-16",
            "2028-01-03",
            "New Year's Day is kept on 31 December",
        ),
    ] {
        assert_eq!(
            standing::compute(&sent(law, Access, received), day(received)).due,
            day(due),
            "{why}"
        );
    }
}

#[test]
fn the_clock_starts_at_receipt_or_three_days_after_posting_and_says_which() {
    let mut request = sent(Fr, Access, "2026-12-12");
    for (by, received, due, from) in [
        (Medium::Email, None, "2027-01-12", "sent"),
        (Medium::Post, None, "2027-01-15", "post"),
        (
            Medium::Post,
            Some(day("2026-12-14")),
            "2027-01-14",
            "received",
        ),
    ] {
        request.steps.push(LetterStep {
            by: Some(by),
            received,
            ..step(StepKind::Sent, "2026-12-12")
        });
        let standing = standing::compute(&request, day(due));
        assert_eq!(
            (
                standing.due,
                standing.counted_from.as_str(),
                standing.state.as_str()
            ),
            (day(due), from, "waiting")
        );
        assert_eq!(
            standing::compute(&request, day(due).add_days(1)).state,
            RequestState::Overdue
        );
    }
}

#[test]
fn a_british_request_pauses_and_its_complaint_goes_to_the_company_first() {
    let mut request = sent(Uk, Access, "2027-01-04");
    for (what, on, expected) in [
        (
            StepKind::Paused,
            "2027-01-11",
            "paused resume Shop 2027-01-11",
        ),
        (
            StepKind::Resumed,
            "2027-02-15",
            "waiting remind Shop 2027-03-11",
        ),
        (
            StepKind::Extended,
            "2027-03-11",
            "extended remind Shop 2027-05-10",
        ),
        (
            StepKind::Reminder,
            "2027-05-11",
            "overdue send Shop 2027-05-11",
        ),
        (
            StepKind::Sent,
            "2027-05-11",
            "overdue complain Shop 2027-05-25",
        ),
        (
            StepKind::Escalation,
            "2027-05-26",
            "overdue send Shop 2027-05-26",
        ),
        (
            StepKind::Sent,
            "2027-05-26",
            "complained complain ICO 2027-06-25",
        ),
        (
            StepKind::Complaint,
            "2027-06-28",
            "complained send ICO 2027-06-28",
        ),
        (
            StepKind::Sent,
            "2027-06-28",
            "complained inquire ICO 2027-09-28",
        ),
        (StepKind::Answered, "2027-07-01", "answered  ICO 2027-07-01"),
    ] {
        standing::check_next_step(&request, &step(what, on), day(on)).unwrap();
        request.steps.push(step(what, on));
        let now = standing::compute(&request, day(on));
        assert_eq!(
            [
                now.state.to_string(),
                now.next.to_string(),
                now.next_to,
                now.next_on.into()
            ]
            .join(" "),
            expected
        );
    }
}

#[test]
fn a_step_that_the_law_or_the_calendar_does_not_allow_is_refused() {
    for (law, right, what, on, id) in [
        (
            Fr,
            Access,
            StepKind::Complaint,
            "2027-02-04",
            "letter-not-late",
        ),
        (
            Fr,
            Access,
            StepKind::Extended,
            "2027-02-05",
            "letter-no-extension",
        ),
        (
            California,
            Object,
            StepKind::Extended,
            "2027-01-05",
            "letter-no-extension",
        ),
        (
            California,
            Access,
            StepKind::Paused,
            "2027-01-05",
            "letter-no-pause",
        ),
        (
            Uk,
            Access,
            StepKind::Paused,
            "2027-02-05",
            "letter-not-running",
        ),
        (
            Uk,
            Access,
            StepKind::Resumed,
            "2027-01-05",
            "letter-not-paused",
        ),
        (
            Fr,
            Cancel,
            StepKind::Complaint,
            "2027-03-01",
            "letter-remind-first",
        ),
        (
            Eu,
            Access,
            StepKind::Answered,
            "2027-01-03",
            "letter-out-of-order",
        ),
    ] {
        assert_eq!(
            standing::check_next_step(&sent(law, right, "2027-01-04"), &step(what, on), day(on))
                .unwrap_err()
                .id,
            id
        );
    }
}

#[test]
fn each_right_has_its_own_whole_letters_under_each_law_in_both_languages() {
    let mut seen = BTreeSet::new();
    let sender = LetterSender::default();
    let company = Who::default();
    for ((law, right), lang) in all().flat_map(|pair| ["en", "fr"].map(|lang| (pair, lang))) {
        let request = Proceeding {
            lang: lang.to_owned(),
            text: "MINE".to_owned(),
            ..sent(law, right, "2027-01-04")
        };
        let composer = || Composer::new(&request, &sender, &company, day("2027-06-01"));
        let first = composer().compose_request(&[], false).letter.unwrap();
        assert!(
            first.body.len() >= 6
                && first.text().contains("MINE")
                && !composer().authority_name().is_empty()
        );

        // A cancellation of no known kind cites no law, so laws may share it.
        let is_new = seen.insert(first.body[1..first.body.len() - 1].to_vec());
        assert!(
            is_new || right == Cancel,
            "{law:?} {right:?} has another's text"
        );

        let later = [
            StepKind::Reminder,
            StepKind::Escalation,
            StepKind::Complaint,
        ];
        let later = later.map(|what| {
            composer()
                .compose_follow_up(what, "", true, false)
                .letter
                .unwrap()
        });
        for letter in later.into_iter().chain([first]) {
            let of_another_law: &[&str] = match law {
                Uk => &["rticle 77", "RGPD", "2011/83", "Cal. "],
                California => &["GDPR", "RGPD", "2011/83"],
                Eu => &["UK GDPR", "Cal. ", "78-17"],
                Fr => &["UK GDPR", "Cal. ", "2011/83"],
            };
            let text = letter.text();
            let never = ["{", "()", "damages", "dommages", "passport"];
            assert!(
                never
                    .iter()
                    .chain(of_another_law)
                    .all(|word| !text.contains(word)),
                "{text}"
            );
            assert!(
                letter.subject.contains("r-12345678")
                    && letter_file::unprintable_characters(&letter).is_empty(),
                "{text}"
            );
        }
    }
}

#[test]
fn a_letter_gives_the_postal_address_only_to_a_company_that_has_it_or_must_answer_by_post() {
    let name = "name".to_owned();
    let email = "email".to_owned();
    let sender = LetterSender {
        name,
        email,
        address: allod_text::address::Address::from_fields([("street", "street")]),
        ..LetterSender::default()
    };
    let request = sent(Eu, Access, "2027-01-04");

    for (has_email, guessed, has_address, from) in [
        (true, false, false, "name email"),
        (true, false, true, "name street email"),
        (true, true, true, "name email"),
        (false, false, false, "name street"),
        (false, true, true, "name email"),
    ] {
        let company = Who {
            email: has_email.then(String::new),
            address: Some(String::new()),
            guessed,
            ..Who::default()
        };
        let step = Composer::new(&request, &sender, &company, day("2027-01-04"))
            .compose_request(&[], has_address);
        assert_eq!(
            (&*step.letter.unwrap().from.join(" "), step.guessed),
            (from, guessed)
        );
    }
}

#[test]
fn a_cancellation_cites_its_own_rule_and_no_law_where_none_was_checked() {
    let places = [
        (Fr, "fr"),
        (Eu, "de"),
        (Eu, "it"),
        (Uk, "gb"),
        (California, "us"),
    ];
    for ((law, country), lang) in places
        .into_iter()
        .flat_map(|place| [Lang::English, Lang::French].map(|lang| (place, lang)))
    {
        for kind in ContractKind::value_variants() {
            let notice = ContractNotice {
                kind: *kind,
                country: country.into(),
                number: "N-7".into(),
                ..ContractNotice::default()
            };
            let cite = contracts::find_rule(&notice).and_then(|rule| rule.text(lang, "cite"));
            let request = Proceeding {
                notice: Some(notice),
                lang: lang.as_str().into(),
                ..sent(law, Cancel, "2027-01-04")
            };
            let text = first_letter(&request, &[]);
            assert!(text.contains("N-7") && !text.contains('{'), "{text}");

            match cite {
                Some(cite) => assert!(text.contains(&cite), "{text}"),
                None => assert!(
                    ["rticle", "§", "Code"]
                        .iter()
                        .all(|word| !text.contains(word)),
                    "{text}"
                ),
            }
        }
    }
}

#[test]
fn a_supplier_gets_a_notice_of_the_move_and_any_other_company_a_correction() {
    for (law, lang) in [(Fr, "fr"), (Eu, "en"), (Uk, "en"), (California, "en")] {
        for role in [
            MoveRole::Bank,
            MoveRole::Employer,
            MoveRole::Insurer,
            MoveRole::Energy,
            MoveRole::Phone,
            MoveRole::Other,
        ] {
            let moving = Some(LetterMove {
                day: day("2027-03-15"),
                role,
                number: "N-7".to_owned(),
            });
            let request = Proceeding {
                moving,
                lang: lang.into(),
                ..sent(law, RightWord::Rectify, "2027-01-04")
            };

            let text = first_letter(
                &request,
                &[Correction::Moved {
                    new: String::new(),
                    old: None,
                }],
            );
            let cites = ["rticle", "§"].iter().any(|word| text.contains(word));
            assert_eq!(
                (cites, text.contains("N-7")),
                (role == MoveRole::Other, role != MoveRole::Other),
                "{text}"
            );
            assert!(text.contains("15 ") && !text.contains('{'), "{text}");
        }
    }
    for country in ["France", "Deutschland", "UK", "USA", ""] {
        assert!(!public_bodies(country, &[], Lang::French).is_empty());
    }
}

#[test]
fn a_reminder_does_not_say_that_no_reply_came_if_one_did() {
    let reminder = |replies| {
        let request = Proceeding {
            replies,
            ..sent(Fr, Cancel, "2027-01-04")
        };
        let sender = LetterSender::default();
        let company = Who::default();
        let composer = Composer::new(&request, &sender, &company, day("2027-03-01"));
        composer
            .compose_follow_up(StepKind::Reminder, "", true, false)
            .letter
            .unwrap()
            .text()
    };
    assert!(reminder(Vec::new()).contains("I have not received one"));

    let reply = LetterReply {
        reply: "one".to_owned(),
        kind: ReplyKind::Reply,
        ..LetterReply::default()
    };
    assert!(reminder(vec![reply]).contains("I have not had your confirmation"));
}

fn first_letter(request: &Proceeding, corrections: &[Correction]) -> String {
    let sender = LetterSender::default();
    let company = Who::default();
    Composer::new(request, &sender, &company, day("2027-01-04"))
        .compose_request(corrections, false)
        .letter
        .unwrap()
        .text()
}

#[test]
fn a_neighbour_of_the_recipient_and_an_address_that_bounced_are_strangers() {
    let mut request = sent(Eu, Access, "2027-01-04");
    let own = ["ana@small.example".to_owned()];
    for (to, from, is_it) in [
        ("dpo@shop.example", "jo@help.shop.example", true),
        ("dpo@help.shop.example", "jo@shop.example", true),
        ("support@shop.zendesk.com", "support@shop.zendesk.com", true),
        (
            "support@shop.zendesk.com",
            "support@thief.zendesk.com",
            false,
        ),
        ("shop@shopifyemail.com", "thief@shopifyemail.com", false),
        ("help@shop.desk.example", "help@myshop.desk.example", false),
        ("shop@gmail.com", "thief@gmail.com", false),
        ("shop@small.example", "thief@small.example", false),
    ] {
        request.mailings = vec![Mailing {
            to: to.to_owned(),
            outcome: MailingOutcome::Sent,
            ..Mailing::default()
        }];
        assert_eq!(
            is_from_recipient(&request, from, &own),
            is_it,
            "{to} {from}"
        );
    }

    request.steps[0]
        .letter
        .get_or_insert_default()
        .email
        .clone_from(&request.mailings[0].to);
    request.mailings[0].outcome = MailingOutcome::Bounced;
    assert!(!is_from_recipient(&request, "shop@small.example", &own));

    request.mailings.clear();
    assert!(
        is_from_recipient(&request, "shop@small.example", &own),
        "she sent it herself"
    );
}

#[test]
fn the_place_decides_the_law_and_who_hears_a_complaint() {
    let places = [
        ("France", ""),
        ("GB", ""),
        ("USA", "94110-1234"),
        ("USA", "10001"),
        ("Suisse", ""),
    ];
    assert_eq!(
        places.map(|(name, code)| law::find_law(name, code)),
        [Some(Fr), Some(Uk), Some(California), None, None]
    );
    assert_eq!(
        [
            law::propose_law("", "69003", Lang::French),
            law::propose_law("", "1000", Lang::French)
        ],
        [Fr, Eu]
    );
    assert_eq!(
        law::authority(Eu, Access, "Irlande").name,
        "Irish Data Protection Commission"
    );
}

#[test]
fn a_reply_that_quotes_a_question_has_not_answered_it() {
    let request = sent(Fr, Access, "2027-01-04");
    assert_eq!(
        covered_questions(
            &request,
            "Durée de CONSERVATION : 5 ans\n> les finalités du traitement"
        ),
        ["retention"]
    );
}

fn all() -> impl Iterator<Item = (Law, RightWord)> {
    Law::value_variants().iter().flat_map(|law| {
        RightWord::value_variants()
            .iter()
            .map(|right| (*law, *right))
    })
}

fn day(text: &str) -> Day {
    Day::parse(text).unwrap()
}

#[test]
fn a_bounce_undoes_only_a_fresh_email_that_nothing_else_bears_out() {
    let mailing = Mailing {
        at: "2027-03-01T12:00:00.000Z".to_owned(),
        ..Mailing::default()
    };
    let mailed = Proceeding {
        mailings: vec![mailing.clone()],
        ..sent(Law::Eu, RightWord::Access, "2027-03-01")
    };
    let after = |next: LetterStep| Proceeding {
        steps: [mailed.steps.clone(), vec![next]].concat(),
        ..mailed.clone()
    };
    assert!(mailed.is_undone_by(&mailing, day("2027-03-06")));
    assert!(
        !mailed.is_undone_by(&mailing, day("2027-03-29")),
        "the company could reset its deadline"
    );

    let posted = LetterStep {
        by: Some(Medium::Post),
        ..step(StepKind::Sent, "2027-03-02")
    };
    for next in [posted, step(StepKind::Partly, "2027-03-02")] {
        assert!(!after(next).is_undone_by(&mailing, day("2027-03-03")));
    }

    let standing = standing::compute(
        &after(step(StepKind::Bounced, "2027-03-02")),
        day("2027-05-01"),
    );
    assert_eq!(
        [standing.state.as_str(), standing.next.as_str()],
        ["draft", "send"]
    );
}

fn step(what: StepKind, on: &str) -> LetterStep {
    LetterStep {
        what,
        on: day(on),
        ground: "a reason".to_owned(),
        ..LetterStep::default()
    }
}

pub(super) fn sent(law: Law, right: RightWord, on: &str) -> Proceeding {
    let [request, who, authority, lang, written, text] =
        ["r-12345678", "Shop", "ICO", "en", "", ""].map(str::to_owned);
    let steps = vec![step(StepKind::Request, on), step(StepKind::Sent, on)];
    Proceeding {
        request,
        who,
        company: String::new(),
        right,
        law,
        lang,
        authority,
        written,
        paths: Vec::new(),
        text,
        notice: None,
        moving: None,
        steps,
        mailings: Vec::new(),
        replies: Vec::new(),
        own_replies: Vec::new(),
    }
}

#[test]
fn a_tax_office_with_a_task_of_its_own_is_not_named_again() {
    let names_it = |listed: &str| {
        public_bodies("FR", &[listed.to_owned()], Lang::English)[0][0].contains("tax office")
    };
    assert!(names_it("Urssaf") && !names_it("DGFiP"));
}
