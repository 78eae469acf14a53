//! Tests of the catalogues and of how their messages are formatted.

use allod_protocol::{
    model::{purpose::Purpose, time::Timestamp, value::Type},
    sharing::terms::sets,
};
use allod_runtime::failure::NodeRefusal;
use strum::IntoEnumIterator;

use super::*;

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
fn each_predefined_set_of_terms_has_a_title() {
    for (code, _) in sets::PREDEFINED {
        assert_ne!(terms::title(code, Lang::English), code);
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
