//! Tests of the catalogues of the core and of all modules together.

use std::{
    collections::{BTreeMap, BTreeSet},
    path::Path,
};

use allod_formats::import::{JsonFault, LooksLike, Reason};
use allod_messages::*;
use allod_protocol::model::{path::Kind, refusal::Refusal};
use allod_runtime::failure::NodeRefusal;
use strum::IntoEnumIterator;

use crate::{
    messages,
    uses::{read_source, source_files},
};

/// The text of all messages of the program.
fn source(lang: Lang) -> String {
    allod_node::ALL_MODULES.install();
    allod_messages::source(lang)
}

/// The facts that each message of a catalogue uses, under its id and under `ID.try`.
pub fn facts_used(lang: Lang) -> BTreeMap<String, BTreeSet<String>> {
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
        .chain(allod_household_wording::letters::refusal::LetterRefusal::CASES)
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
            assert!(messages(lang).has(id), "{lang:?} lacks {id}");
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
        let messages = messages(lang);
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
fn each_group_of_payments_has_a_name_in_both_languages() {
    for group in allod_finance::all_groups() {
        assert!(
            Lang::iter().all(|lang| messages(lang).has(&format!("insights-group-{group}"))),
            "{group}"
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

/// The ids in the wanted source files.
fn ids_named(is_wanted: impl Fn(&Path) -> bool) -> BTreeSet<String> {
    let known = facts_used(Lang::English).into_keys().collect();
    let mut named = BTreeSet::new();
    for file in source_files().iter().filter(|file| is_wanted(file)) {
        let is_of_commands =
            file.starts_with("ui/cli") || file.iter().any(|name| name == "commands");
        named.extend(ids_in(&read_source(file), &known, is_of_commands));
    }
    assert!(named.len() > 60, "the program names {} ids", named.len());
    named
}

#[test]
fn each_id_that_the_program_names_stands_in_the_catalogues() {
    // These hold words of banks and of mail servers, and no sentence.
    let wordless = [
        "modules/household/finance",
        "modules/household/mail",
        "core/search",
        "core/upgrade",
        "system/connect",
    ];
    let named = ids_named(|file| !wordless.iter().any(|folder| file.starts_with(folder)));
    for lang in Lang::iter() {
        let lacking: Vec<_> = named.iter().filter(|id| !messages(lang).has(id)).collect();
        assert!(lacking.is_empty(), "{lang:?} lacks {lacking:#?}");
    }
}

#[test]
fn the_core_has_each_message_that_its_screens_and_commands_name() {
    let named = ids_named(|file| file.starts_with("ui/page") || file.starts_with("ui/cli"));
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("core/messages/catalogues");
    let files = std::fs::read_dir(folder).unwrap();
    let text: String = files
        .map(|file| std::fs::read_to_string(file.unwrap().path()).unwrap())
        .collect();
    let has = BTreeSet::from_iter(
        text.lines()
            .filter_map(|line| Some(line.split_once(" =")?.0)),
    );
    assert_eq!(
        Vec::from_iter(named.iter().filter(|id| !has.contains(id.as_str()))),
        [""; 0]
    );
}

#[test]
fn a_phone_has_each_message_that_its_screens_or_its_other_messages_name() {
    let folders = ["ui/page", "ui/phone/src", "modules/household/phone"];
    let named = ids_named(|file| {
        let is_of_computers = file
            .with_extension("")
            .iter()
            .any(|name| name == "computer" || name == "server");
        folders.iter().any(|folder| file.starts_with(folder)) && !is_of_computers
    });
    for lang in Lang::iter() {
        let Catalogue { english, french } = allod_household_phone::CATALOGUE;
        let source = [phone_source(lang), lang.pick(english, french)].concat();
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
            .chain(quoted.filter(|id| messages(Lang::English).has(id)));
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
        let messages = messages(lang);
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
fn french_has_no_break_spaces_and_no_straight_apostrophes() {
    let (what, attempt) = messages(Lang::French).two_lines(msg!("no-peer", name = "a : b"));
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
fn the_name_of_a_file_in_the_command_that_shows_more_is_quoted_for_a_shell() {
    let more = |is_told: u64| {
        let facts = facts!(count = 3_u64, file = "a;b.csv", is_told);
        messages(Lang::English).text(msg!("import-more-skipped", kind = "event", ..facts))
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
