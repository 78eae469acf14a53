//! Tests of the catalogues and of how their messages are formatted.

use std::collections::{BTreeMap, BTreeSet};

use allod_formats::import::{JsonFault, LooksLike, Reason};
use allod_protocol::{
    model::{path::Kind, purpose::Purpose, refusal::Refusal, time::Timestamp, value::Type},
    sharing::terms::sets,
};
use allod_runtime::failure::NodeRefusal;
use strum::IntoEnumIterator;

use super::*;

/// The facts that each message of a catalogue uses, under its id and under `ID.try`.
pub(super) fn facts_used(lang: Lang) -> BTreeMap<String, BTreeSet<String>> {
    let mut used: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    let mut id = String::new();
    for line in source(lang).lines().filter(|line| !line.starts_with('#')) {
        let first = line.chars().next().unwrap_or(' ');
        if first.is_ascii_alphabetic() {
            id = line.split_whitespace().next().unwrap().to_owned();
        } else if line.trim_start().starts_with(".try =") {
            id = format!("{}.try", id.trim_end_matches(".try"));
        }

        if !id.is_empty() {
            let facts = line.split('$').skip(1).map(|rest| {
                let end = rest.find([' ', '}', ')']).unwrap();
                rest[..end]
                    .trim_start_matches("has-")
                    .trim_start_matches("bare-")
                    .to_owned()
            });
            used.entry(id.clone()).or_default().extend(facts);
        }
    }
    used
}

fn all_cases() -> impl Iterator<Item = (&'static str, &'static [&'static str])> {
    Refusal::CASES
        .iter()
        .chain(NodeRefusal::CASES)
        .chain(crate::letters::refusal::LetterRefusal::CASES)
        .copied()
}

#[test]
fn each_error_that_an_interface_tells_apart_is_a_refusal() {
    for wanted in allod_api::ErrorId::iter() {
        let is_wanted = |(id, _): (&str, _)| id == wanted.as_str();
        assert!(all_cases().any(is_wanted), "{wanted:?}");
    }
}

#[test]
fn each_refusal_has_two_lines_in_both_languages_made_of_facts_that_it_has() {
    for lang in Lang::iter() {
        let used = facts_used(lang);
        for (id, facts) in all_cases() {
            for key in [id.to_owned(), format!("{id}.try")] {
                let wanted = used
                    .get(&key)
                    .unwrap_or_else(|| panic!("{lang:?} lacks {key}"));
                let unknown: Vec<_> = wanted
                    .iter()
                    .filter(|fact| !facts.contains(&fact.as_str()))
                    .collect();
                assert!(
                    unknown.is_empty(),
                    "{lang:?} {key} uses {unknown:?}, and there are {facts:?}"
                );
            }
        }
    }
}

#[test]
fn each_line_of_a_listing_stands_in_both_languages_made_of_facts_that_it_has() {
    for lang in Lang::iter() {
        let used = facts_used(lang);
        for (id, facts) in allod_protocol::operations::view::message_ids() {
            let wanted = used.get(*id).cloned().unwrap_or_default();
            assert!(Messages::of(lang).has(id), "{lang:?} lacks {id}");
            let unknown: Vec<_> = wanted
                .iter()
                .filter(|fact| !facts.contains(&fact.as_str()))
                .collect();
            assert!(
                unknown.is_empty(),
                "{lang:?} {id} uses {unknown:?}, and there are {facts:?}"
            );
        }
    }
}

#[test]
fn each_reason_of_an_import_stands_in_both_languages_made_of_facts_that_it_has() {
    for lang in Lang::iter() {
        let messages = Messages::of(lang);
        let used = facts_used(lang);
        for (id, facts) in Reason::CASES {
            assert!(messages.has(id), "{lang:?} lacks {id}");
            let unknown: Vec<_> = used[*id]
                .iter()
                .filter(|fact| !facts.contains(&fact.as_str()))
                .collect();
            assert!(
                unknown.is_empty(),
                "{lang:?} {id} uses {unknown:?}, and there are {facts:?}"
            );
        }

        let each_says_its_own =
            |id: &str, fact: &'static str, words: &mut dyn Iterator<Item = &'static str>| {
                let mut said: Vec<_> = words
                    .map(|word| messages.text(msg!(id, ..Facts::none().with(fact, word))))
                    .collect();
                said.push(messages.text(msg!(id, ..Facts::none().with(fact, "a word of later"))));
                let all = said.iter().cloned().collect::<BTreeSet<_>>();
                assert_eq!(all.len(), said.len(), "{lang:?} {id}: {said:#?}");
            };

        each_says_its_own(
            "import-looks-like",
            "looks_like",
            &mut LooksLike::iter().map(|word| word.as_str()),
        );
        let faults = JsonFault::iter().filter(|fault| *fault != JsonFault::Other);
        each_says_its_own(
            "node-import-broken",
            "fault",
            &mut faults.map(|word| word.as_str()),
        );
    }
}

#[test]
fn both_catalogues_say_the_same_things_with_the_same_facts() {
    let english = facts_used(Lang::English);
    let french = facts_used(Lang::French);
    let only = |one: &BTreeMap<String, _>, other: &BTreeMap<String, _>| {
        one.keys()
            .filter(|key| !other.contains_key(*key))
            .cloned()
            .collect::<Vec<_>>()
    };
    assert_eq!(
        only(&english, &french),
        Vec::<String>::new(),
        "only in English"
    );
    assert_eq!(
        only(&french, &english),
        Vec::<String>::new(),
        "only in French"
    );

    for (key, facts) in &english {
        // What to try may leave out a fact where a language needs it to say what happened.
        assert_eq!(facts, &french[key], "{key}");
    }
}

#[test]
fn a_name_in_a_suggested_command_is_quoted_once() {
    let (_, advice) = english(msg!(
        "node-mail-no-smtp",
        mail_account = "l'été@post.example"
    ));
    assert!(
        advice.contains(&format!(" {} ", for_shell("l'été@post.example"))),
        "{advice}"
    );

    for lang in [Lang::English, Lang::French] {
        assert_eq!(
            source(lang)
                .lines()
                .find(|line| line.contains(" .try =") && line.contains("SHELL(")),
            None
        );
    }
}

#[test]
fn whoever_types_the_words_is_told_in_french_too_which_one_is_wrong() {
    use allod_crypto::PhraseError;
    use allod_runtime::failure::Failure;
    let said = |lang, error| {
        let failure = Failure::from(NodeRefusal::bad_phrase(error));
        Messages::of(lang)
            .two_lines(msg!(failure.id, ..failure.facts.into()))
            .0
    };
    let unknown = PhraseError::UnknownWord { position: 7 };
    assert!(said(Lang::English, unknown).starts_with("Word 7 isn’t in Allod’s list"));
    assert!(said(Lang::French, unknown).starts_with("Le mot 7 est inconnu"));

    let few = PhraseError::WordCount { found: 23 };
    assert_eq!(
        said(Lang::French, few),
        "Il faut 24 mots, et vous en avez donné 23."
    );
}

#[test]
fn each_group_of_payments_has_a_name_in_both_languages() {
    for group in allod_finance::all_groups() {
        assert!(
            Lang::iter().all(|lang| Messages::of(lang).has(&format!("insights-group-{group}"))),
            "{group}"
        );
    }
}

#[test]
fn each_event_finds_its_message_in_both_languages() {
    let names = event_names();
    assert!(names.len() > 20, "only {} events were found", names.len());

    for name in names {
        assert!(
            Lang::iter().all(|lang| Messages::of(lang).has(&event_id(name))),
            "{name}"
        );
    }
}

#[test]
fn each_label_of_a_kind_or_a_field_is_found_by_its_name() {
    for lang in Lang::iter() {
        let locale = locale::Locale::new(lang);
        for id in facts_used(lang).into_keys() {
            if let Some(kind) = id.strip_prefix("page-kind-") {
                assert!(Kind::parse(kind).is_ok(), "{id} names no kind");
                assert_eq!(fields::kind_label(&locale, kind), locale.text(&id));
            } else if let Some(names) = id.strip_prefix("page-label-") {
                let (kind, field) = names.split_once('-').unwrap();
                assert_eq!(fields::field_label(&locale, kind, field), locale.text(&id));
            }
        }
    }
}

#[test]
fn each_predefined_set_of_terms_has_a_title() {
    for (code, _) in sets::PREDEFINED {
        assert_ne!(terms::title(code, Lang::English), code);
    }
}

/// The ids in the sources of these crates of `node`, outside the files that `is_left_out`.
fn ids_named(crates: &[&str], is_left_out: impl Fn(&std::path::Path) -> bool) -> BTreeSet<String> {
    let known = facts_used(Lang::English).into_keys().collect();
    let mut named = BTreeSet::new();
    let root = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let mut folders = Vec::from_iter(crates.iter().map(|name| root.join(name).join("src")));
    while let Some(folder) = folders.pop() {
        for path in std::fs::read_dir(folder)
            .unwrap()
            .map(|entry| entry.unwrap().path())
            .filter(|it| !is_left_out(it))
        {
            if path.is_dir() {
                folders.push(path);
            } else if path.extension().is_some_and(|extension| extension == "rs") {
                let text = std::fs::read_to_string(&path).unwrap();
                named.extend(ids_in(&text, &known, path.starts_with(root.join("cli"))));
            }
        }
    }
    assert!(named.len() > 60, "the program names {} ids", named.len());
    named
}

#[test]
fn each_id_that_the_program_names_stands_in_the_catalogues() {
    let crates = [
        "", "api", "app", "cli", "client", "company", "core", "daemon", "filing", "formats",
        "home", "imports", "library", "relay", "text", "messages", "network", "page", "person",
        "phone", "platform", "store",
    ];
    let named = ids_named(&crates, |path| path.ends_with("messages/src/tests.rs"));
    for lang in Lang::iter() {
        let lacking: Vec<_> = named
            .iter()
            .filter(|id| !Messages::of(lang).has(id))
            .collect();
        assert!(lacking.is_empty(), "{lang:?} lacks {lacking:#?}");
    }
}

#[test]
fn a_phone_has_each_message_that_its_screens_or_its_other_messages_name() {
    let is_of_computers = |path: &std::path::Path| {
        path.file_stem()
            .is_some_and(|it| it == "computer" || it == "server")
    };
    let named = ids_named(&["page", "phone"], is_of_computers);
    for source in Lang::iter().map(phone_source) {
        assert!(fluent::FluentResource::try_new(source.to_owned()).is_ok());
        let has = BTreeSet::from_iter(
            source
                .lines()
                .filter_map(|line| Some(line.split_once(" =")?.0)),
        );
        let quoted = source
            .split("{ ")
            .filter_map(|rest| Some(rest.split_once(" }")?.0));
        let wanted = named
            .iter()
            .map(String::as_str)
            .chain(quoted.filter(|id| Messages::of(Lang::English).has(id)));
        assert_eq!(
            Vec::from_iter(wanted.filter(|id| !has.contains(id))),
            [""; 0]
        );
    }
}

/// String literals that begin with the same word as some id of the catalogues, unless they are the
/// stem of one.
fn ids_in(text: &str, known: &BTreeSet<String>, is_of_commands: bool) -> Vec<String> {
    // These also begin HTTP headers, options and codes.
    const COMMON: [&str; 5] = ["accept", "no", "not", "too", "unknown"];
    // Modes of PostgreSQL, values of HTML's `autocomplete`, the keyword of a clause, a media
    // type, two stored rows, the name of a letter's file, and a directive of a browser's policy.
    const OF_OTHERS: [&str; 13] = [
        "connect-src",
        "verify-ca",
        "verify-full",
        "given-name",
        "address-line1",
        "address-line2",
        "address-level1",
        "address-level2",
        "purpose-only",
        "delivery-status",
        "mail-ledger",
        "mail-private",
        "quote-request",
    ];
    // The commands' messages for empty listings begin with "no".
    let is_common = |first: &str| COMMON.contains(&first) && !(is_of_commands && first == "no");
    let is_stem = |word: &str| {
        let stem = format!("{}-", word.trim_end_matches('-'));
        known
            .range(stem.clone()..)
            .next()
            .is_some_and(|id| id.starts_with(&stem))
    };

    let is_id = |word: &&str| {
        word.bytes()
            .all(|b| b.is_ascii_lowercase() || b == b'-' || b.is_ascii_digit())
            && word
                .split_once('-')
                .is_some_and(|(first, _)| !first.is_empty() && !is_common(first) && is_stem(first))
            && !is_stem(word)
            && !OF_OTHERS.contains(word)
    };
    let text = text.split("#[cfg(test)]\nmod tests {").next().unwrap();

    text.split('"')
        .skip(1)
        .step_by(2)
        .filter(is_id)
        .map(str::to_owned)
        .collect()
}

#[test]
fn no_message_shows_an_id_or_a_hole_when_its_facts_are_there() {
    for lang in Lang::iter() {
        let messages = Messages::of(lang);
        for (id, facts) in all_cases() {
            let facts = facts
                .iter()
                .fold(Facts::none(), |facts, name| facts.with(*name, "x"));
            let (what, attempt) = messages.two_lines(msg!(id, ..facts));
            for line in [&what, &attempt] {
                assert!(
                    !line.contains("{$") && !line.contains("has-") && line != id,
                    "{lang:?} {id}: {line}"
                );
                assert!(
                    !line.is_empty() && !line.contains('\n'),
                    "{lang:?} {id}: {line:?}"
                );
            }
            assert!(
                what.ends_with(['.', '!', '?']),
                "{lang:?} {id} is no sentence: {what}"
            );
        }
    }
}

#[test]
fn purposes_and_types_have_names_in_both_languages() {
    for lang in Lang::iter() {
        for purpose in Purpose::all() {
            assert!(
                Messages::of(lang).has(&purpose_id(purpose)),
                "{lang:?} {purpose}"
            );
            assert!(
                Messages::of(lang).has(&fields::purpose_phrase_id(purpose)),
                "{lang:?} {purpose}"
            );
        }
        for value_type in Type::iter() {
            assert!(
                Messages::of(lang).has(&format!("type-{value_type}")),
                "{lang:?} {value_type}"
            );
        }
    }
}

#[test]
fn nobody_is_promised_what_a_revocation_cannot_do() {
    for (lang, words) in [
        (
            Lang::English,
            &["deleted", "erased", "secure", "anonymous"][..],
        ),
        (Lang::French, &["effacé", "sécurisé", "anonyme"][..]),
    ] {
        for word in words {
            assert!(!source(lang).contains(word), "{lang:?} says {word}");
        }
    }
    // A deletion elsewhere may only be reported as the other side's claim.
    for line in source(Lang::French)
        .lines()
        .filter(|line| line.contains("supprimé"))
    {
        assert!(line.contains("dit"), "{line}");
    }
}

#[test]
fn no_sentence_uses_the_words_of_the_protocol() {
    let english = [
        "node", "peer", "grant", "lease", "field", "sync", "selector", "paired", "pairing",
    ];
    for (lang, jargon) in [
        (Lang::English, &english[..]),
        (
            Lang::French,
            &["nœud", "pair", "champ", "sélecteur", "appairage"],
        ),
    ] {
        for line in source(lang).lines().filter(|line| !line.starts_with('#')) {
            // Skip commands, which follow `allod`. Options and facts begin with a sign, so they
            // never match.
            let words: Vec<String> = line
                .replace("allod mail ", "allod ")
                .replace("allod peer ", "allod ")
                .split(' ')
                .map(str::to_lowercase)
                .collect();
            for pair in words.windows(2).filter(|pair| !pair[0].ends_with("allod")) {
                assert!(
                    !jargon.contains(&pair[1].trim_end_matches(['s', '.', ',', ':', ';', '?'])),
                    "{line}"
                );
            }
        }
    }
}

#[test]
fn a_purpose_among_the_facts_is_said_in_words() {
    let facts = |purpose: &str| facts!(selectors = "contact/me/city", purpose);
    let french = Messages::of(Lang::French);
    assert_eq!(
        french.text(msg!("log-asked", ..facts("DeliveryOfGoods"))),
        "a demandé contact/me/city, pour Livraison"
    );
    assert_eq!(
        french.text(msg!("log-asked", ..facts("OfLater"))),
        "a demandé contact/me/city, pour OfLater"
    );

    let (_, attempt) = french.two_lines(msg!("other-purpose", ..facts("DeliveryOfGoods")));
    assert!(
        attempt.ends_with("--purpose DeliveryOfGoods"),
        "a command takes the term: {attempt}"
    );
}

#[test]
fn a_line_of_the_log_about_an_unknown_loan_has_no_hole() {
    for (lang, words) in [
        (Lang::English, "isn’t listed here"),
        (Lang::French, "ne figure pas ici"),
    ] {
        for id in [
            "log-used",
            "log-kept",
            "log-read",
            "log-revoked",
            "log-revoked-on-close",
            "log-expired",
            "log-gave-back",
            "log-cells",
        ] {
            let said = |selectors: &str| {
                Messages::of(lang).text(msg!(id, selectors, count = 2_u64, gone = 0_u64))
            };
            assert!(said("").contains(words), "{}", said(""));
            assert!(
                said("a/b/c").contains("a/b/c") && !said("a/b/c").contains(words),
                "{}",
                said("a/b/c")
            );
        }
    }
}

#[test]
fn a_time_among_the_facts_is_shown_as_one_whatever_it_is_called() {
    let facts = Facts::from_json(
        &serde_json::json!({ "due": "1970-01-01T00:00:01.000Z", "cell": "1970-01-01T00:00:01Z" }),
    );
    assert_eq!(
        facts,
        facts!(
            due = Timestamp::from_millis(1_000),
            cell = "1970-01-01T00:00:01Z".to_owned()
        )
    );
}

#[test]
fn plurals_follow_the_language() {
    let written = |lang, count: u64| Messages::of(lang).text(msg!("set-done", count));
    assert_eq!(written(Lang::English, 0), "0 details saved.");
    assert_eq!(written(Lang::English, 1), "1 detail saved.");
    assert_eq!(written(Lang::French, 0), "0 information enregistrée.");
    assert_eq!(written(Lang::French, 1), "1 information enregistrée.");
    assert_eq!(written(Lang::French, 2), "2 informations enregistrées.");
}

#[test]
fn thousands_stand_apart_in_the_way_of_the_language() {
    let facts = facts!(count = 1_234_567_u64);
    assert_eq!(
        Messages::of(Lang::English).text(msg!("set-done", ..facts)),
        "1,234,567 details saved."
    );
    assert_eq!(
        Messages::of(Lang::French).text(msg!("set-done", ..facts)),
        "1\u{202f}234\u{202f}567 informations enregistrées."
    );

    let process = facts!(process = 21_810_u64);
    assert!(
        Messages::of(Lang::English)
            .text(msg!("node-already-running", ..process))
            .ends_with("(process 21810).")
    );
}

#[test]
fn french_has_no_break_spaces_and_no_straight_apostrophes() {
    let (what, attempt) = Messages::of(Lang::French).two_lines(msg!("no-peer", name = "a : b"));
    assert_eq!(what, "Aucune relation ne s’appelle «\u{a0}a : b\u{a0}».");
    assert_eq!(attempt, "allod peer list");
    let french = source(Lang::French);
    let straight: Vec<_> = french
        .lines()
        .filter(|line| !line.starts_with('#') && line.contains('\''))
        .collect();
    assert!(straight.is_empty(), "{straight:#?}");
}

#[test]
fn english_has_straight_quotes_only_around_the_arguments_of_a_command() {
    let english = source(Lang::English);
    let is_straight = |line: &&str| {
        let quoted = if line.contains("allod ") {
            line.matches(" '").count()
        } else {
            0
        };
        !line.starts_with('#') && line.matches('\'').count() != 2 * quoted
    };
    let straight: Vec<_> = english.lines().filter(is_straight).collect();
    assert!(straight.is_empty(), "{straight:#?}");
}

#[test]
fn what_the_system_refuses_is_said_in_the_readers_language() {
    let said =
        |lang, why: String| Messages::of(lang).text(msg!("cli-file-failed", path = "x", why));
    let denied = || io::Error::from_raw_os_error(libc::EACCES).to_string();
    assert_eq!(
        said(Lang::English, denied()),
        "x couldn’t be read or written: you don’t have permission to open it."
    );
    assert!(said(Lang::French, denied()).ends_with(": vous n’avez pas le droit de l’ouvrir."));

    let folder = io::Error::from(io::ErrorKind::IsADirectory).to_string();
    assert!(said(Lang::French, folder).ends_with(": c’est un dossier."));
    assert!(
        said(Lang::French, "line 3: something else".to_owned())
            .ends_with(": line 3: something else.")
    );
}

#[test]
fn what_a_peer_sends_cannot_move_the_cursor_or_turn_text_around() {
    let nasty = "a\u{1b}[31m\u{202e}b\rc\u{200f}\u{7}\nd\u{2066}";
    assert_eq!(plain(nasty), "a[31mb c d");
    let (what, _) = Messages::of(Lang::English).two_lines(msg!("no-peer", name = nasty));
    assert_eq!(
        what,
        "You’re not connected with anyone called \"a[31mb c d\"."
    );
    assert_eq!(plain_lines("a\tb\nc\u{1b}"), "a\tb\nc");
    assert_eq!(
        plain("a\u{200b}c\u{2060}m\u{feff}e\u{e0041}"),
        "acme",
        "what nobody sees is not there"
    );
}

#[test]
fn names_in_what_to_try_are_quoted_for_a_shell() {
    let facts = facts!(peer = "Jeanne d'Arc", path = "transaction/*/amount");
    let (what, attempt) = Messages::of(Lang::English).two_lines(msg!("no-grant", ..facts));
    assert_eq!(what, "Jeanne d'Arc isn’t lending you transaction/*/amount.");
    assert_eq!(
        attempt,
        "allod ask 'Jeanne d'\\''Arc' 'transaction/*/amount' --purpose PURPOSE"
    );

    let next = Messages::of(Lang::English).text(msg!("pairing-next", peer = "a; reboot"));
    assert!(
        next.contains("allod lend 'a; reboot' contact/me/city --purpose delivery"),
        "{next}"
    );

    let more = |is_told: u64| {
        let facts = facts!(count = 3_u64, file = "a;b.csv", is_told);
        Messages::of(Lang::English).text(msg!("import-more-skipped", kind = "event", ..facts))
    };
    assert_eq!(
        more(0),
        "And 3 more: allod import 'a;b.csv' --dry-run --json"
    );
    assert_eq!(
        more(1),
        "And 3 more: allod import 'a;b.csv' --kind event --dry-run --json"
    );
}

#[test]
fn the_language_is_the_first_that_the_environment_names() {
    let lang = |pairs: &[(&str, &str)]| {
        Lang::from_environment(|name| {
            pairs
                .iter()
                .find(|pair| pair.0 == name)
                .map(|pair| pair.1.to_owned())
        })
    };
    assert_eq!(lang(&[]), Lang::English);
    assert_eq!(lang(&[("LANG", "fr_FR.UTF-8")]), Lang::French);
    assert_eq!(
        lang(&[("LC_ALL", "C"), ("LANG", "fr_FR.UTF-8")]),
        Lang::English
    );
    assert_eq!(
        lang(&[("LC_ALL", ""), ("LC_MESSAGES", "fr"), ("LANG", "en_GB")]),
        Lang::French
    );
    assert_eq!(lang(&[("LANG", "fro_XX")]), Lang::English);
}
