//! The command `documents`, and its actions on one document.

use std::path::{Path, PathBuf};

use allod_protocol::model::{refusal::Code, value::Type};
use clap::{Args, Subcommand};
use serde::Serialize;
use serde_json::{Value, json};
use utoipa::ToSchema;

use super::{
    correcting::{CATEGORIES, FIELDS},
    routes::{AcceptedDocumentsJson, DocumentCorrection, DocumentJson, State},
    wording::url,
};
use crate::{
    api::Items,
    cli::{CliError, Consent, Done, Page, Pages, Screen, Session, asking, forms},
    client::Url,
    features::{files, insights::figures::number},
    messages::{Facts, Lang, plain},
    page::Locale,
};

/// How much of a fingerprint a table shows as the id.
const ID_SHOWN: usize = 8;

#[derive(Args, Debug)]
#[command(args_conflicts_with_subcommands = true)]
pub struct DocumentsArgs {
    #[command(subcommand)]
    action: Option<Action>,
    #[arg(long, value_name = "WHO")]
    company: Option<String>,
    #[arg(long)]
    due: bool,
    #[arg(long, value_name = "WORDS")]
    search: Option<String>,
    #[command(flatten)]
    page: Page,
}

#[derive(Subcommand, Debug)]
enum Action {
    Show {
        document: String,
    },
    Save {
        document: String,
        #[arg(long, value_name = "FILE")]
        to: PathBuf,
    },
    Correct {
        document: String,
        #[command(flatten)]
        values: Box<Values>,
    },
    Paid {
        document: String,
        #[arg(long, value_name = "PAYMENT", conflicts_with = "undo")]
        by: Option<String>,
        #[arg(long)]
        undo: bool,
    },
    Confirm {
        document: String,
        #[arg(long)]
        undo: bool,
        #[arg(long, short)]
        yes: bool,
    },
    Accept {
        #[arg(long, short)]
        yes: bool,
    },
}

#[derive(Args, Debug)]
struct Values {
    #[arg(long, value_name = "AMOUNT", allow_hyphen_values = true)]
    amount: Option<String>,
    #[arg(long, value_name = "AMOUNT", allow_hyphen_values = true)]
    payable: Option<String>,
    #[arg(long, value_name = "TEXT")]
    currency: Option<String>,
    #[arg(long, value_name = "DAY")]
    date: Option<String>,
    #[arg(long, value_name = "DAY")]
    due: Option<String>,
    #[arg(long, value_name = "WHO")]
    company: Option<String>,
    #[arg(long, value_name = "TEXT")]
    author: Option<String>,
    #[arg(long, value_name = "TEXT")]
    reference: Option<String>,
    #[arg(long, value_name = "TEXT")]
    iban: Option<String>,
    #[arg(long, value_name = "CATEGORY", value_parser = CATEGORIES)]
    category: Option<String>,
    #[arg(long, value_name = "true|false", value_parser = ["true", "false"], hide_possible_values = true)]
    direct_debit: Option<String>,
}

/// What `documents save` wrote.
#[derive(Serialize, ToSchema)]
pub struct SavedFileJson {
    file: String,
    bytes: u64,
}

/// A field's name and its value as the API takes it. An amount or a day may be typed in the reader's way.
/// Returns `None` for an amount that can't be read.
pub fn as_taken(name: &str, typed: &str, lang: Lang) -> Option<(String, String)> {
    let of = FIELDS.into_iter().find(|(known, _)| *known == name).map(|(_, of)| of);
    let written = match of {
        Some(Type::Decimal) if !typed.trim().is_empty() => amount(typed, lang)?,
        _ => of.and_then(|of| crate::typed::written(of, typed, lang)).unwrap_or_else(|| typed.to_owned()),
    };
    Some((name.to_owned(), written))
}

/// Reads an amount as a bill prints it. In another language's form, three digits after a mark would be ambiguous.
fn amount(typed: &str, lang: Lang) -> Option<String> {
    let typed = typed.trim();
    let (sign, rest) = typed.strip_prefix(['-', '\u{2212}']).map_or(("", typed), |rest| ("-", rest));
    let is_code = |word: &str| word.len() == 3 && word.bytes().all(|letter| letter.is_ascii_uppercase());
    let rest = rest.rsplit_once(char::is_whitespace).filter(|(_, last)| is_code(last)).map_or(rest, |(rest, _)| rest);
    let number =
        format!("{sign}{}", rest.trim_matches(|letter: char| letter.is_whitespace() || "€$£".contains(letter)));
    crate::typed::written(Type::Decimal, &number, lang).or_else(|| {
        let french = match number.rsplit_once(['.', ',']) {
            Some((whole, cents)) if cents.len() <= 2 => format!("{},{cents}", whole.replace(['.', ','], " ")),
            Some(_) => return None,
            None => number.clone(),
        };
        crate::typed::written(Type::Decimal, &french, Lang::French)
    })
}

pub async fn documents(session: &Session, args: DocumentsArgs) -> Done {
    match args.action {
        None => list(session, &args).await,
        Some(Action::Show { document }) => show(&session.screen, &session.get(&url(&document)).await?, None),
        Some(Action::Save { document, to }) => save(session, &document, &to).await,
        Some(Action::Correct { document, values }) => correct(session, &document, *values).await,
        Some(Action::Paid { document, by, undo }) => {
            let answer = session.post(&url(&document).word("paid"), json!({ "payment": by, "undo": undo })).await?;
            show(&session.screen, &answer, Some(if undo { "documents-noted-unpaid" } else { "documents-noted-paid" }))
        }
        Some(Action::Confirm { document, undo, yes }) => confirm(session, &document, undo, yes).await,
        Some(Action::Accept { yes }) => accept(session, yes).await,
    }
}

fn short_id(one: &DocumentJson) -> &str {
    let is_fingerprint = one.original.as_ref().is_some_and(|original| original.starts_with(one.id()));
    one.id().get(..ID_SHOWN).filter(|_| is_fingerprint).unwrap_or(one.id())
}

async fn list(session: &Session, args: &DocumentsArgs) -> Done {
    let url = Url::new("/v1/documents").with_some("company", args.company.as_deref());
    let url = url.with_some("q", args.search.as_deref()).with_some("due", args.due.then_some("true"));
    let (screen, mut pages) = (&session.screen, Pages::whole(session, url, &args.page));
    let Some(all) = pages.json_or::<DocumentJson>().await? else { return Ok(()) };
    let Some(first) = all.first() else {
        let is_narrowed = args.company.is_some() || args.search.is_some();
        let other = if is_narrowed { "documents-none-found" } else { "documents-none" };
        return screen.say(if args.due { "documents-none-due" } else { other }, &Facts::none());
    };
    screen.table(screen.tabulate(&all, row))?;
    screen.note_more(pages.rest());
    let locale = Locale::new(screen.lang());
    let warned = all.iter().find(|one| one.is_alarming(&locale));
    let id = Facts::none().text("id", short_id(warned.unwrap_or(first)));
    screen.print("")?;
    for (is_said, note) in [
        (all.iter().any(|one| !one.guessed.is_empty()), "documents-guess-sign"),
        (warned.is_some(), "documents-warning-next"),
        (all.iter().any(|one| one.waiting), "documents-waiting-next"),
        (warned.is_none(), "documents-next"),
    ] {
        if is_said {
            screen.say(note, &id)?;
        }
    }
    Ok(())
}

fn row(screen: &Screen, one: &DocumentJson) -> Vec<(&'static str, String)> {
    let marked = |name: &str, text: String| if one.is_guessed(name) && !text.is_empty() { text + "?" } else { text };
    let day = |name: &str| marked(name, one.value(name).unwrap_or_default().to_owned());
    let money = |amount| Locale::new(screen.lang()).money(number(amount), one.currency.as_deref().unwrap_or_default());
    let paid = match (&one.payment, one.state) {
        (Some(payment), _) => marked("paid_by", payment.date.clone()),
        (None, State::Paid) => marked("payable", screen.word("documents-short-paid")),
        (None, _) => String::new(),
    };
    let name = forms::cell(plain(if one.is_bill_or_credit() { one.name() } else { &one.title }));
    let name = if one.company.is_none() { marked("author", name) } else { name };
    vec![
        ("documents-label-id", plain(short_id(one))),
        ("documents-label-date", day("date")),
        ("documents-label-what", name),
        ("documents-label-amount", marked("amount", plain(&one.amount.as_deref().map(money).unwrap_or_default()))),
        ("documents-label-warning", one.short_warnings(&Locale::new(screen.lang()))),
        ("documents-label-due", if one.state == State::Due { day("due") } else { String::new() }),
        ("documents-label-paid", paid),
    ]
}

/// Prints one document, after the sentence that says what was done.
fn show(screen: &Screen, answer: &Value, done: Option<&str>) -> Done {
    let Some(one) = screen.json_or::<DocumentJson>(answer)? else { return Ok(()) };
    let locale = Locale::new(screen.lang());
    let sentences = |ids: Vec<&str>| Vec::from_iter(ids.into_iter().map(|id| one.text(&locale, id))).join(" ");
    if let Some(done) = done {
        screen.print(&format!("{}\n", one.text(&locale, done)))?;
    }
    let shown = |name| one.shown(&locale, name).unwrap_or_default();
    // The title of a bill's file is only its seller and its number.
    let is_repeated = one.is_bill_or_credit() && one.original.is_some() && one.reference.is_some();
    let standing = one.standing_ids(&locale).into_iter().chain(one.why_not_due_id(&locale));
    screen.properties(&[
        ("documents-label-what", if is_repeated { String::new() } else { one.title.clone() }),
        ("documents-label-category", shown("category")),
        ("documents-label-company", shown("company")),
        ("documents-label-sender", one.sent_from().cloned().unwrap_or_default()),
        ("documents-label-amount", shown("amount")),
        ("documents-label-warning", sentences(one.warning_ids().collect())),
        ("documents-label-state", sentences(standing.collect())),
        ("documents-label-date", shown("date")),
        ("documents-label-due", if one.state == State::Due { String::new() } else { shown("due") }),
        ("documents-label-author", shown("author")),
        ("documents-label-reference", shown("reference")),
        ("documents-label-iban", shown("iban")),
        ("documents-label-payment", one.paid_by.clone().unwrap_or_default()),
        ("documents-label-id", one.document.clone()),
    ])?;
    let id = Facts::none().text("id", short_id(&one));
    if one.is_alarming(&locale) {
        screen.print(&format!("\n{}", screen.word("documents-warning-advice")))?;
        screen.say("documents-confirm-next", &id)?;
    }
    if one.guessed.iter().any(|name| name != "paid_by") { screen.say("documents-correct-next", &id) } else { Ok(()) }
}

async fn save(session: &Session, document: &str, to: &Path) -> Done {
    let one: DocumentJson = session.fetch(&url(document)).await?;
    let none = || CliError::failed(Code::NotFound, "documents-no-file", Facts::none().text("path", &one.document));
    let bytes = files::save(session, one.original.as_ref().ok_or_else(none)?, to).await?;
    let file = to.display().to_string();
    let facts = Facts::none().text("file", &file);
    session.screen.json_or_say(&json!(SavedFileJson { file, bytes }), "documents-saved", &facts)
}

async fn correct(session: &Session, document: &str, values: Values) -> Done {
    let Values { amount, payable, currency, date, due, company, author, reference, iban, category, direct_debit } =
        values;
    let typed = [amount, payable, currency, date, due, company, author, reference, iban, category, direct_debit];
    let typed = FIELDS.into_iter().zip(typed);
    let values = typed.filter_map(|((name, _), typed)| Some(as_taken(name, &typed?, session.screen.lang())));
    let unread = || CliError::failed(Code::Invalid, "documents-bad-amount", Facts::none());
    let values = values.collect::<Option<_>>().ok_or_else(unread)?;
    let mut correction = DocumentCorrection { values, rest_is_right: false };
    correction.rest_is_right = correction.values.is_empty();
    let answer = session.post(&url(document).word("correct"), json!(correction)).await?;
    show(&session.screen, &answer, Some("documents-corrected"))
}

async fn confirm(session: &Session, document: &str, undo: bool, yes: bool) -> Done {
    let (screen, consent) = (&session.screen, asking::consent(yes || undo));
    let one: DocumentJson = session.fetch(&url(document)).await?;
    if consent == Consent::Asked {
        let locale = Locale::new(screen.lang());
        one.warning_ids().chain([one.confirming_id()]).for_each(|id| screen.note(&one.text(&locale, id)));
    }
    asking::confirm_or_end(session, consent, "documents-confirm-ask", &Facts::none()).await?;
    let answer = session.post(&url(one.id()).word("confirm"), json!({ "undo": undo })).await?;
    show(screen, &answer, Some(if undo { "documents-unconfirmed" } else { "documents-confirmed" }))
}

async fn accept(session: &Session, yes: bool) -> Done {
    let (screen, consent) = (&session.screen, asking::consent(yes));
    let current: Items<DocumentJson> = session.fetch(&Url::new("/v1/documents").with("current", "true")).await?;
    let waiting: Vec<DocumentJson> = current.items.into_iter().filter(|one| one.waiting).collect();
    if !waiting.is_empty() {
        if consent == Consent::Asked {
            screen.note(&screen.draw(screen.tabulate(&waiting, row)));
        }
        asking::confirm_or_end(session, consent, "documents-accept-ask", &Facts::none()).await?;
    }
    let ids: Vec<&str> = waiting.iter().map(DocumentJson::id).collect();
    let answer = session.post(&Url::new("/v1/waiting-documents/accept"), json!({ "documents": ids })).await?;
    let Some(AcceptedDocumentsJson { accepted }) = screen.json_or(&answer)? else { return Ok(()) };
    screen.say("documents-accepted", &Facts::none().number("count", accepted))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_amount_is_read_in_each_usual_form_and_never_guessed() {
        for lang in [Lang::English, Lang::French] {
            for typed in ["1120,45", "1120.45", "1 120,45 €", "€1,120.45", "1.120,45 EUR"] {
                assert_eq!(amount(typed, lang).as_deref(), Some("1120.45"), "{typed}");
            }
            for written in ["-1120.45", "0.125"] {
                assert_eq!(amount(&Locale::new(lang).amount(written), lang).as_deref(), Some(written));
            }
            for typed in ["much", "3€50", "12k", "1,2,3", "€"] {
                assert_eq!(amount(typed, lang), None, "{typed}");
            }
        }
        assert_eq!(amount("1.120", Lang::French), None);
    }
}
