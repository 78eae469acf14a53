//! The command `documents`, and its actions on one document.

use std::path::{Path, PathBuf};

use allod_api::{
    AcceptDocuments, AcceptedDocumentsJson, BillState, Call, ConfirmDocument, CorrectDocument, DOCUMENT_CATEGORIES,
    DOCUMENT_FIELDS, DocumentJson, ListDocuments, PayDocument, Request, SavedFileJson, ShowDocument,
};
use allod_messages::{
    bills::{Worded, as_taken, id_of},
    insights::figures::number,
    plain,
};
use allod_protocol::model::refusal::Code;
use clap::{Args, Subcommand};

use crate::{
    files,
    terminal::{
        CliError, Consent, Done, Pages, PagingArgs, Row, Screen, Session, asking, forms, joined::Joined, notes::Notes,
    },
};

commands! {
    Documents(DocumentsArgs) => documents,
        Notes::items::<DocumentJson>()
            .or::<SavedFileJson>("save")
            .or::<AcceptedDocumentsJson>("accept")
            .example("allod documents --due");
}

/// How much of a fingerprint a table shows as the id.
const ID_SHOWN: usize = 8;

#[derive(Args)]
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
    page: PagingArgs,
}

#[derive(Subcommand)]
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

#[derive(Args)]
struct Values {
    #[arg(long, allow_hyphen_values = true)]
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
    #[arg(long, value_parser = DOCUMENT_CATEGORIES)]
    category: Option<String>,
    #[arg(long, value_name = "true|false", value_parser = ["true", "false"], hide_possible_values = true)]
    direct_debit: Option<String>,
}

async fn documents(session: &Session, args: DocumentsArgs) -> Done {
    match args.action {
        None => list(session, &args).await,
        Some(Action::Show { document }) => show(session, ShowDocument::new(id_of(&document)).to_call(), None).await,
        Some(Action::Save { document, to }) => save(session, &document, &to).await,
        Some(Action::Correct { document, values }) => correct(session, &document, *values).await,
        Some(Action::Paid { document, by, undo }) => {
            let done = if undo { "documents-noted-unpaid" } else { "documents-noted-paid" };
            show(session, PayDocument::new(id_of(&document)).payment(by).undo(undo).to_call(), Some(done)).await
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
    let request = ListDocuments::new().company(args.company.as_ref()).q(args.search.as_ref()).due(args.due);
    let mut pages = Pages::whole(session, request, &args.page);
    let all = pages.answer().await?;
    let Some(first) = all.first() else {
        let is_narrowed = args.company.is_some() || args.search.is_some();
        let other = if is_narrowed { "documents-none-found" } else { "documents-none" };
        return session.say(if args.due { "documents-none-due" } else { other });
    };
    session.print_table(&all, row)?;
    session.note_more(pages.rest());
    let locale = session.locale();
    let warned = all.iter().find(|one| Worded::new(one, &locale).is_alarming());
    let id = short_id(warned.unwrap_or(first));
    session.print("")?;
    for (is_said, note) in [
        (all.iter().any(|one| !one.guessed.is_empty()), "documents-guess-sign"),
        (warned.is_some(), "documents-warning-next"),
        (all.iter().any(|one| one.waiting), "documents-waiting-next"),
        (warned.is_none(), "documents-next"),
    ] {
        if is_said {
            session.say(msg!(note, id))?;
        }
    }
    Ok(())
}

fn row(screen: &Screen, one: &DocumentJson) -> Row {
    let locale = screen.locale();
    let marked = |name: &str, text: String| if one.is_guessed(name) && !text.is_empty() { text + "?" } else { text };
    let day = |name: &str| marked(name, one.value(name).unwrap_or_default().to_owned());
    let money = |amount| locale.money(number(amount), one.currency.as_deref().unwrap_or_default());
    let paid = match (&one.payment, one.state) {
        (Some(payment), _) => marked("paid_by", payment.date.clone()),
        (None, BillState::Paid) => marked("payable", screen.text("documents-short-paid")),
        (None, _) => String::new(),
    };
    let name = forms::cell(plain(if one.is_bill_or_credit() { one.name() } else { &one.title }));
    let name = if one.company.is_none() { marked("author", name) } else { name };
    row! {
        "documents-label-id" => short_id(one),
        "documents-label-date" => day("date"),
        "documents-label-what" => name,
        "documents-label-amount" => marked("amount", plain(&one.amount.as_deref().map(money).unwrap_or_default())),
        "documents-label-warning" => Worded::new(one, &locale).short_warnings(),
        "documents-label-due" => if one.state == BillState::Due { day("due") } else { String::new() },
        "documents-label-paid" => paid,
    }
}

/// Prints one document, after the sentence that says what was done.
async fn show(session: &Session, call: Call<DocumentJson>, done: Option<&str>) -> Done {
    let one = session.answer(call).await?;
    let locale = session.locale();
    let one = Worded::new(&one, &locale);
    let sentences = |ids: Vec<&str>| ids.into_iter().map(|id| one.text(id)).joined(" ");
    if let Some(done) = done {
        session.print(&format!("{}\n", one.text(done)))?;
    }
    let shown = |name| one.shown(name).unwrap_or_default();
    // The title of a bill's file is only its seller and its number.
    let is_repeated = one.is_bill_or_credit() && one.original.is_some() && one.reference.is_some();
    let standing = one.standing_ids().into_iter().chain(one.why_not_due_id());
    session.properties(&row! {
        "documents-label-what" => if is_repeated { String::new() } else { one.title.clone() },
        "documents-label-category" => shown("category"),
        "documents-label-company" => shown("company"),
        "documents-label-sender" => one.sent_from().cloned().unwrap_or_default(),
        "documents-label-amount" => shown("amount"),
        "documents-label-warning" => sentences(one.warning_ids().collect()),
        "documents-label-state" => sentences(standing.collect()),
        "documents-label-date" => shown("date"),
        "documents-label-due" => if one.state == BillState::Due { String::new() } else { shown("due") },
        "documents-label-author" => shown("author"),
        "documents-label-reference" => shown("reference"),
        "documents-label-iban" => shown("iban"),
        "documents-label-payment" => one.paid_by,
        "documents-label-id" => one.document,
    })?;
    let id = short_id(&one);
    if one.is_alarming() {
        session.print(&format!("\n{}", session.text("documents-warning-advice")))?;
        session.say(msg!("documents-confirm-next", id))?;
    }
    if one.guessed.iter().any(|name| name != "paid_by") {
        session.say(msg!("documents-correct-next", id))
    } else {
        Ok(())
    }
}

async fn save(session: &Session, document: &str, to: &Path) -> Done {
    let one = session.call(ShowDocument::new(id_of(document))).await?;
    let none = || CliError::failed(Code::NotFound, msg!("documents-no-file", path = &one.document));
    let bytes = files::save(session, one.original.as_ref().ok_or_else(none)?, to).await?;
    let file = to.display().to_string();
    session.json_or_say(&SavedFileJson { file, bytes }, msg!("documents-saved", file = to.display()))
}

async fn correct(session: &Session, document: &str, values: Values) -> Done {
    let Values { amount, payable, currency, date, due, company, author, reference, iban, category, direct_debit } =
        values;
    let typed = [amount, payable, currency, date, due, company, author, reference, iban, category, direct_debit];
    let typed = DOCUMENT_FIELDS.into_iter().zip(typed);
    let values = typed.filter_map(|((name, _), typed)| Some(as_taken(name, &typed?, session.lang())));
    let unread = || CliError::failed(Code::Invalid, "documents-bad-amount");
    let mut correction = CorrectDocument::new(id_of(document));
    correction.values = values.collect::<Option<_>>().ok_or_else(unread)?;
    correction.rest_is_right = correction.values.is_empty();
    show(session, correction.to_call(), Some("documents-corrected")).await
}

async fn confirm(session: &Session, document: &str, undo: bool, yes: bool) -> Done {
    let consent = asking::consent(yes || undo);
    let one = session.call(ShowDocument::new(id_of(document))).await?;
    if consent == Consent::Asked {
        let locale = session.locale();
        let one = Worded::new(&one, &locale);
        one.warning_ids().chain([one.confirming_id()]).for_each(|id| session.note(&one.text(id)));
    }
    session.confirm_or_end(consent, "documents-confirm-ask").await?;
    let done = if undo { "documents-unconfirmed" } else { "documents-confirmed" };
    show(session, ConfirmDocument::new(one.id()).undo(undo).to_call(), Some(done)).await
}

async fn accept(session: &Session, yes: bool) -> Done {
    let consent = asking::consent(yes);
    let current = session.call(ListDocuments::new().current(true)).await?;
    let waiting: Vec<DocumentJson> = current.items.into_iter().filter(|one| one.waiting).collect();
    if !waiting.is_empty() {
        if consent == Consent::Asked {
            session.note(&session.draw(session.tabulate(&waiting, row)));
        }
        session.confirm_or_end(consent, "documents-accept-ask").await?;
    }
    let ids: Vec<&str> = waiting.iter().map(DocumentJson::id).collect();
    let answer = session.answer(AcceptDocuments::new(ids)).await?;
    session.say(msg!("documents-accepted", count = answer.accepted))
}
