//! Formats the program's messages in English and French.
//!
//! A [`Message`] is an id with its [`Facts`], and is written with [`msg!`]. [`Messages`] formats it
//! for a terminal, and [`locale::Locale`] for the page.
//!
//! Each language has a built-in Fluent catalogue. A refusal has two lines. Its message says what
//! happened, and its attribute `try` says what to type next. Text facts are stripped of everything
//! that could move a terminal's cursor or reverse its text. The French no-break spaces before
//! `: ; ! ?` and inside « » are inserted here, so that nobody has to type them, and `de` and `que`
//! are elided before an argument.
//!
//! A feature's module has the wording that several interfaces share. The node's modules [`install`]
//! catalogues of their own.
//!
//! # Example
//!
//! A failure carries a message id and facts. They give two lines, which say what happened and what
//! to try:
//!
//! ```
//! use allod_messages::{Lang, Messages, msg};
//!
//! let message = msg!("node-no-home", home = "/srv/allod");
//! let (what, attempt) = Messages::of(Lang::English).two_lines(message);
//!
//! assert!(what.contains("/srv/allod"));
//! assert!(attempt.contains("allod"));
//! ```

#[macro_use]
pub mod catalogue;
#[macro_use]
mod message;

pub mod accounts;
pub mod answers;
pub mod assistants;
pub mod connect;
mod currency;
pub mod customers;
pub mod delivery;
pub mod doctor;
mod elision;
pub mod failure;
pub mod fields;
pub mod figures;
mod html;
pub mod letter_format;
pub mod letter_state;
pub mod locale;
pub mod publisher;
mod quoting;
pub mod reach;
pub mod record_text;
pub mod relays;
mod request_state;
pub mod rights;
pub mod terms;
#[cfg(test)]
mod tests;
pub mod typed;

use std::{
    borrow::Cow,
    io,
    sync::{Arc, Mutex},
};

pub use allod_platform::shell::quoted as for_shell;
use allod_protocol::step::command::EventKind;
use allod_text::time_text;
pub use allod_text::{
    lang::Lang,
    untrusted::{plain, plain_lines},
};
use fluent::{FluentArgs, FluentResource, FluentValue, concurrent::FluentBundle};
use itertools::Itertools;
use jiff::tz::TimeZone;

pub use self::{
    catalogue::{Catalogue, install, phone_source, source},
    html::HtmlExt,
    message::{Argument, Facts, Message},
    quoting::quotable,
};

/// One language's catalogue.
pub struct Messages {
    lang: Lang,
    bundle: Mutex<Option<Arc<Bundle>>>,
}

type Bundle = FluentBundle<FluentResource>;

static ENGLISH: Messages = Messages {
    lang: Lang::English,
    bundle: Mutex::new(None),
};
static FRENCH: Messages = Messages {
    lang: Lang::French,
    bundle: Mutex::new(None),
};

/// The names of all events.
#[must_use]
pub fn event_names() -> Vec<&'static str> {
    EventKind::all().map(EventKind::as_str).collect()
}

/// The id of the message about an event.
///
/// It is derived from the name, which may be a newer node's. The catalogues then lack it.
#[must_use]
pub fn event_id(name: &str) -> String {
    format!("event-{}", name.replace('_', "-"))
}

/// The id of a purpose's name, which the catalogues lack if the term is a newer peer's.
///
/// It is derived from the term, because purposes are an open vocabulary and not an enum.
#[must_use]
pub fn purpose_id(term: &str) -> String {
    format!("purpose-{term}")
}

impl Messages {
    /// The catalogue of a language.
    #[must_use]
    pub fn of(lang: Lang) -> &'static Self {
        lang.pick(&ENGLISH, &FRENCH)
    }

    /// Parses a language's catalogue, and sets up its number format, its functions and, for French,
    /// its typography.
    fn load(lang: Lang, source: String) -> Bundle {
        let resource = FluentResource::try_new(source)
            .map_err(|(_, errors)| errors)
            .expect("the catalogue is built in, and a test reads all of it");
        let mut bundle =
            FluentBundle::new_concurrent(vec![lang.as_str().parse().expect("a language tag")]);

        // Isolation marks would show as boxes in some terminals. `plain` already keeps facts from
        // reversing the text.
        bundle.set_use_isolating(false);
        match lang {
            Lang::English => {
                bundle.set_formatter(Some(|value, _| format_fluent_number(value, Lang::English)))
            }
            Lang::French => {
                bundle.set_formatter(Some(|value, _| format_fluent_number(value, Lang::French)));
                bundle.set_transform(Some(|text| elision::mark(french_spaces(text))));
            }
        }

        add_functions(&mut bundle);
        bundle
            .add_resource(resource)
            .expect("no message stands twice, and a test reads all of them");
        bundle
    }

    /// The catalogue's language.
    #[must_use]
    pub const fn lang(&self) -> Lang {
        self.lang
    }

    /// Whether there is such a message.
    #[must_use]
    pub fn has(&self, id: &str) -> bool {
        self.bundle().has_message(id)
    }

    /// The sentence with this id, if the catalogue has one.
    pub fn find(&self, id: &str) -> Option<String> {
        self.has(id).then(|| self.text(id))
    }

    /// Formats a message. A missing one is shown as its id, which a test prevents.
    #[must_use]
    pub fn text(&self, message: impl Into<Message>) -> String {
        let Message { id, facts } = message.into();
        self.format(&id, None, &facts).unwrap_or(id)
    }

    /// One of the names in a message that lists them with `|` between them. The first has the
    /// number 1.
    fn listed_name(&self, list: &str, number: i8) -> String {
        self.text(list)
            .split('|')
            .nth(usize::from(number.unsigned_abs()) - 1)
            .unwrap_or_default()
            .to_owned()
    }

    /// Formats a message and its `try` line.
    #[must_use]
    pub fn two_lines(&self, message: impl Into<Message>) -> (String, String) {
        let message = message.into();
        let advice = self.format(&message.id, Some("try"), &message.facts);
        (
            self.text(message),
            advice.unwrap_or_else(|| "allod --help".to_owned()),
        )
    }

    /// Formats a message, or one of its attributes. Returns `None` if the catalogue has no such
    /// text.
    fn format(&self, id: &str, attribute: Option<&str>, facts: &Facts) -> Option<String> {
        let bundle = self.bundle();
        let message = bundle.get_message(id)?;
        let pattern = match attribute {
            Some(name) => message.get_attribute(name)?.value(),
            None => message.value()?,
        };

        let zone = TimeZone::system();
        let mut arguments = FluentArgs::new();
        for (name, fact) in &facts.0 {
            let value = match fact {
                Argument::Name(text) | Argument::Text(text) | Argument::Html(text) => {
                    // Fluent cannot ask whether a text is empty.
                    arguments.set(
                        format!("has-{name}"),
                        if text.is_empty() { "no" } else { "yes" },
                    );
                    // In a `try` line `$path` is quoted for a shell, and `HIDE` needs it unquoted.
                    if name == "path" {
                        arguments.set("bare-path", plain(text));
                    }
                    self.format_text_fact(name, text, attribute, facts).into()
                }
                Argument::Number(number) if UNGROUPED_NUMBERS.contains(&name.as_ref()) => {
                    FluentValue::from(number.to_string())
                }
                Argument::Number(number) => FluentValue::from(*number),
                Argument::Time(time) => {
                    FluentValue::from(time_text::format_local(*time, self.lang, &zone))
                }
            };
            arguments.set(name.clone(), value);
        }

        let text = bundle.format_pattern(pattern, Some(&arguments), &mut Vec::new());
        Some(elision::apply(&text))
    }

    /// Prepares the text argument `name` for a message: it is translated if it is a known term, and
    /// otherwise stripped of control characters. In the `attribute` `try` it is also quoted for a
    /// shell.
    fn format_text_fact(
        &self,
        name: &str,
        text: &str,
        attribute: Option<&str>,
        facts: &Facts,
    ) -> String {
        let purpose = |term: &str| self.find(&purpose_id(term));
        // A list shows each term next to its translation, since `--purpose` takes the term.
        let listed = |term: &str| {
            purpose(term).map_or_else(|| plain(term), |words| format!("{words} ({term})"))
        };
        let translated = match name {
            "purpose" if attribute.is_none() => purpose(text),
            "purposes" => Some(text.split(", ").map(listed).join(", ")),
            // The reason for a skip is itself a message, with the same facts.
            "skip" if text.starts_with("import-skip-") => {
                self.format(text, None, &facts.without(name))
            }
            "why" | "detail" => system_error_id(text).map(|id| self.text(id)),
            _ => None,
        };
        if let Some(translated) = translated {
            return translated;
        }

        // The reader may type a `try` line into a shell.
        if attribute == Some("try") && !COMMAND_FACTS.contains(&name) {
            for_shell(&plain(text))
        } else {
            plain(text)
        }
    }
}

/// Adds the functions that the catalogues call.
///
/// `SHELL($fact)` quotes a text for a shell. `SYSTEM()` names the operating system, to select
/// advice that holds on one only. `HIDE($bare-path)` is the command that makes `$path` private.
fn add_functions(bundle: &mut FluentBundle<FluentResource>) {
    bundle
        .add_function("SHELL", |facts, _| match facts {
            [FluentValue::String(text)] => for_shell(text).into(),
            _ => FluentValue::Error,
        })
        .and_then(|()| bundle.add_function("SYSTEM", |_, _| allod_platform::SYSTEM.into()))
        .expect("each function has a name of its own");

    #[cfg(not(target_arch = "wasm32"))]
    bundle
        .add_function("HIDE", |facts, _| match facts {
            [FluentValue::String(path)] => {
                allod_platform::file::command_to_make_private((**path).as_ref()).into()
            }
            _ => FluentValue::Error,
        })
        .expect("each function has a name of its own");
}

/// Errors of the operating system, and the messages that translate them.
const SYSTEM_ERRORS: [(io::ErrorKind, &str); 11] = [
    (io::ErrorKind::NotFound, "system-not-there"),
    (io::ErrorKind::PermissionDenied, "system-not-allowed"),
    (io::ErrorKind::IsADirectory, "system-is-folder"),
    (io::ErrorKind::NotADirectory, "system-no-folder"),
    (io::ErrorKind::ReadOnlyFilesystem, "system-read-only"),
    (io::ErrorKind::StorageFull, "system-full"),
    (io::ErrorKind::AddrInUse, "system-port-taken"),
    (io::ErrorKind::AddrNotAvailable, "system-no-address"),
    (io::ErrorKind::ConnectionReset, "system-hung-up"),
    (io::ErrorKind::ConnectionAborted, "system-hung-up"),
    (io::ErrorKind::UnexpectedEof, "system-cut-short"),
];

/// The message that translates the text of an operating system error.
fn system_error_id(text: &str) -> Option<&'static str> {
    if text.contains("connection closed before message completed") {
        return Some("system-hung-up");
    }

    let number = text
        .rsplit_once("(os error ")
        .and_then(|(_, rest)| rest.strip_suffix(')')?.parse().ok());
    let kind = number.map(|number| io::Error::from_raw_os_error(number).kind());
    let is_this_error =
        |known: io::ErrorKind| kind == Some(known) || text == io::Error::from(known).to_string();
    SYSTEM_ERRORS
        .iter()
        .find(|(known, _)| is_this_error(*known))
        .map(|(_, id)| *id)
}

/// These numbers identify rather than count, so they get no thousands separators.
const UNGROUPED_NUMBERS: [&str; 6] = ["line", "last_line", "column", "item", "process", "port"];
/// The facts that are already command lines. Every other text is quoted for a shell in a `try`
/// line.
const COMMAND_FACTS: [&str; 3] = ["help", "example", "lent"];

/// Formats a message and its `try` line in English, which JSON uses whatever the reader's language.
#[must_use]
pub fn english(message: impl Into<Message>) -> (String, String) {
    Messages::of(Lang::English).two_lines(message)
}

/// Describes a part of a file that an import skipped. Returns where it is and why it was skipped,
/// both without a full stop. `id` and `facts` are those of the reason's message.
#[must_use]
pub fn describe_skipped(lang: Lang, id: &str, facts: &Facts) -> (String, String) {
    let messages = Messages::of(lang);
    (
        messages.text(msg!("import-where", ..facts)),
        messages.text(msg!(id, ..facts)),
    )
}

/// Formats a number of a message, with thousands separators if it is whole.
fn format_fluent_number(value: &FluentValue, lang: Lang) -> Option<String> {
    let FluentValue::Number(number) = value else {
        return None;
    };
    let digits = number.as_string();
    Some(if digits.bytes().all(|b| b.is_ascii_digit()) {
        group_thousands(&digits, lang)
    } else {
        digits.into_owned()
    })
}

/// Inserts a language's thousands separators into a whole number.
fn group_thousands(digits: &str, lang: Lang) -> String {
    let mut text = String::new();
    for (index, digit) in digits.char_indices() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            text.push(lang.pick(',', '\u{202f}'));
        }
        text.push(digit);
    }
    text
}

/// A text of the letters' files, with the typography of its language.
pub fn typeset(lang: Lang, text: &str) -> String {
    if lang == Lang::French {
        french_spaces(text).into_owned()
    } else {
        text.to_owned()
    }
}

/// Inserts the no-break spaces of French typography, so that no line begins with a colon.
pub fn french_spaces(text: &str) -> Cow<'_, str> {
    const PAIRS: [(&str, &str); 6] = [
        (" :", "\u{a0}:"),
        (" ;", "\u{202f};"),
        (" !", "\u{202f}!"),
        (" ?", "\u{202f}?"),
        ("« ", "«\u{a0}"),
        (" »", "\u{a0}»"),
    ];

    if !PAIRS.iter().any(|(from, _)| text.contains(from)) {
        return Cow::Borrowed(text);
    }

    let mut spaced = text.to_owned();
    for (from, to) in PAIRS {
        spaced = spaced.replace(from, to);
    }
    Cow::Owned(spaced)
}
