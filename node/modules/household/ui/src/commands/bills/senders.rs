//! The commands that list the senders of bills, and answer the question about one.

use allod_api::{
    AnswerSender, ConfirmHarmlessSenders, ListDocuments, ListSenders, OpenValue, SenderJson,
    ShowSender, UndoSenderAnswer,
};
use allod_cli::terminal::{
    CliError, CliResult, Consent, PagingArgs, Row, Session,
    formatting::format_money,
    row::{print_table, tabulate},
    screen::{
        eprint_line, is_json, locale, print, print_message, print_next_page_hint, print_notes,
        print_properties, render_table, translate,
    },
};
use allod_household_wording::senders::{
    accounts, evidence, odd_account, question, terms_of, warnings,
};
use clap::Args;
use itertools::Itertools;

use super::{print_reading_note, short_id};

#[derive(Args)]
pub struct SendersArgs {
    #[arg(long)]
    all: bool,
    #[arg(long, conflicts_with = "all")]
    confirm_harmless: bool,
    #[command(flatten)]
    consent: Consent,
    #[command(flatten)]
    page: PagingArgs,
}

#[derive(Args)]
pub struct SenderArgs {
    sender: String,
    #[arg(long, group = "answer")]
    confirm: bool,
    #[arg(long, value_name = "WHO", group = "answer")]
    company: Option<String>,
    #[arg(long, value_name = "true|false", hide_possible_values = true)]
    #[arg(conflicts_with_all = ["scam", "undo"])]
    direct_debit: Option<bool>,
    #[arg(long, value_name = "TEXT", conflicts_with_all = ["scam", "undo"])]
    currency: Option<String>,
    #[arg(long, value_name = "true|false", hide_possible_values = true)]
    #[arg(conflicts_with_all = ["scam", "undo"])]
    month_first: Option<bool>,
    #[arg(long, group = "answer")]
    scam: bool,
    #[arg(long, group = "answer")]
    undo: bool,
    #[command(flatten)]
    consent: Consent,
}

pub async fn list(session: &Session, args: &SendersArgs) -> CliResult {
    if args.confirm_harmless {
        return confirm_harmless(session, args.consent).await;
    }

    if !is_json() && print_bill_questions(session).await? {
        let senders = session.call(ListSenders::new().all(args.all)).await?;
        if senders.items.is_empty() {
            return Ok(());
        }
        print("")?;
    }

    let empty_id = if args.all {
        "senders-none"
    } else {
        "senders-none-new"
    };
    let mut pages = session.unpaged_listing(ListSenders::new().all(args.all), &args.page);
    let senders = pages.fetch_nonempty_or_end(empty_id).await?;
    print_table(&senders, summary_row)?;
    print_next_page_hint(pages.next_cursor());

    let asked = senders.iter().find(|sender| sender.is_open());
    let id = asked.map_or("", |sender| short_id(&sender.id));
    let has_harmless = senders.iter().any(|sender| sender.harmless);
    let notes = [
        ("senders-next", asked.is_some()),
        ("senders-harmless-next", has_harmless),
    ];
    print_notes(&notes, &facts!(id))
}

/// Prints the bills that ask about their amount, a payment or another bill. Returns whether there are
/// any.
async fn print_bill_questions(session: &Session) -> Result<bool, CliError> {
    let mut bills = session
        .call(ListDocuments::new().current(true))
        .await?
        .items;
    bills.retain(|bill| {
        let mut open = bill.reading.iter().flat_map(|reading| &reading.open);
        let is_linked = bill.maybe_part_of.is_some() || !bill.maybe_parts.is_empty();
        open.any(|value| *value == OpenValue::Amount)
            || (bill.is_trusted() && (bill.is_guessed("paid_by") || (is_linked && bill.in_doubt)))
    });
    if !bills.is_empty() {
        print_table(&bills, super::summary_row)?;
        print_reading_note(&bills)?;
    }
    Ok(!bills.is_empty())
}

/// Shows the senders whose bills fit the person's payments, asks, and confirms exactly those.
async fn confirm_harmless(session: &Session, consent: Consent) -> CliResult {
    let mut senders = session.call(ListSenders::new()).await?.items;
    senders.retain(|sender| sender.harmless);
    if !senders.is_empty() {
        if consent.will_prompt() {
            eprint_line(&render_table(tabulate(&senders, summary_row)));
        }
        consent.confirm("senders-harmless-ask").await?;
    }

    let versions = senders.iter().map(|sender| &sender.version).collect_vec();
    let request = ConfirmHarmlessSenders::new(versions);
    let count = session.call_or_print_json(request).await?.items.len();
    print_message(msg!("senders-harmless-done", count))?;
    if count < senders.len() {
        print_message("senders-harmless-changed")?;
    }
    Ok(())
}

/// Shows a sender with the evidence on it, or gives or undoes the answer about it.
pub async fn show_or_answer(session: &Session, args: SenderArgs) -> CliResult {
    if args.undo {
        let request = UndoSenderAnswer::new(&args.sender);
        session.call_or_print_json(request).await?;
        return print_message("senders-undone");
    }
    let has_terms =
        args.direct_debit.is_some() || args.currency.is_some() || args.month_first.is_some();
    if !args.confirm && !args.scam && args.company.is_none() && !has_terms {
        return show(session, &args.sender).await;
    }

    let sender = session.call(ShowSender::new(&args.sender)).await?;
    // Where only some bills differ, the person sees which before all of them become a scam.
    let consent = args
        .consent
        .waived_if(args.scam && sender.odd_bills.is_empty());
    if consent.will_prompt() {
        print_question(&sender);
    }
    consent.confirm("documents-confirm-ask").await?;

    let request = AnswerSender::new(&sender.id)
        .company(args.company)
        .direct_debit(args.direct_debit)
        .currency(args.currency)
        .month_first(args.month_first)
        .scam(args.scam)
        .version(sender.version.as_str());
    let answered = session.call_or_print_json(request).await?;
    print_message(question(&answered))
}

async fn show(session: &Session, id: &str) -> CliResult {
    let sender = session.call_or_print_json(ShowSender::new(id)).await?;
    let mut properties = summary_row(&sender);
    properties.extend(row! {
        "senders-prints" => sender.author,
    });
    properties.extend(if sender.direct_debit {
        row! { "senders-account-debited" => accounts(&sender) }
    } else {
        row! { "documents-label-iban" => accounts(&sender) }
    });
    print_properties(&properties)?;
    if !sender.is_open() {
        return Ok(());
    }

    print(&format!("\n{}", evidence_text(&sender)))?;
    let notes = [
        ("documents-warning-advice", sender.suspect),
        ("senders-answer-next", true),
        ("senders-terms-next", !terms_of(&sender).is_empty()),
    ];
    print_notes(&notes, &facts!(id = short_id(&sender.id)))
}

/// Prints the question about a sender and its evidence, before a prompt.
pub fn print_question(sender: &SenderJson) {
    eprint_line(&locale().text(question(sender)));
    eprint_line(&evidence_text(sender));
    if let Some(accounts) = accounts(sender) {
        eprint_line(&locale().text(msg!("senders-account", accounts)));
    }
}

fn evidence_text(sender: &SenderJson) -> String {
    let mut lines = Vec::new();
    lines.extend(warnings(sender).into_iter().map(|line| locale().text(line)));
    for bill in &sender.odd_bills {
        let account = locale().text(odd_account(bill));
        lines.push(format!("{}  {account}", short_id(&bill.id)));
    }
    lines.extend(evidence(sender).into_iter().map(|line| locale().text(line)));
    lines.extend(terms_of(sender).into_iter().map(translate));
    lines.join("\n")
}

fn summary_row(sender: &SenderJson) -> Row {
    let amounts = sender.unpaid.amounts.iter();
    let unpaid = amounts.map(|sum| format_money(&sum.amount, &sum.currency));
    row! {
        "documents-label-id" => short_id(&sender.id),
        "documents-label-sender" => locale().text(question(sender)),
        "senders-sent" => sender.documents.to_string(),
        "column-left-to-pay" => unpaid.collect_vec(),
        "documents-label-warning" => sender.suspect.then(|| translate("documents-tag-scam")),
    }
}
