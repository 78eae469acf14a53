//! The command `bill`, which lists bills and other documents, and acts on one of them.

mod owed;
mod paper_bill;
mod senders;
mod transfer;

use std::path::{Path, PathBuf};

use allod_api::{
    AcceptDocuments, BillState, ConfirmDocument, CorrectDocument, DOCUMENT_CATEGORIES,
    DOCUMENT_FIELDS, DocumentJson, JoinDocument, ListDocuments, PayDocument, Request,
    SavedFileJson, ShowDocument, ShowSender, Standing, Text,
};
use allod_cli::{
    files,
    terminal::{
        CliError, CliResult, Consent, PagingArgs, Row, Session,
        formatting::{fit_cell, format_money, mark_guess},
        row::{print_table, table_from_rows, tabulate},
        screen::{
            eprint_line, lang, locale, print, print_json_or_message, print_message,
            print_next_page_hint, print_notes, print_properties, render_table, show_table,
            translate,
        },
    },
};
use allod_household_wording::bills::{Worded, as_taken, id_of};
use allod_messages::locale::timestamp_of;
use allod_protocol::model::refusal::Code;
use clap::{Args, Subcommand};
use itertools::Itertools;

/// How many characters of a fingerprint a table shows as the id.
const SHORT_ID_CHARS: usize = 8;

#[derive(Args)]
pub struct ListArgs {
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
pub enum Action {
    List(ListArgs),
    Add(paper_bill::AddArgs),
    Show {
        document: String,
    },
    Save {
        document: String,
        #[arg(long, value_name = "FILE")]
        to: PathBuf,
    },
    Transfer(transfer::TransferArgs),
    Correct {
        document: String,
        #[command(flatten)]
        values: Box<CorrectedValues>,
    },
    Paid {
        document: String,
        #[arg(long, value_name = "PAYMENT")]
        by: Option<String>,
        #[arg(long)]
        undo: bool,
    },
    Confirm {
        document: String,
        #[arg(long)]
        undo: bool,
        #[command(flatten)]
        consent: Consent,
    },
    Questions(senders::SendersArgs),
    Sender(senders::SenderArgs),
    Join {
        document: String,
        other: Option<String>,
    },
    Owed {
        #[arg(long, value_name = "WHO")]
        company: Option<String>,
    },
    Upcoming,
    Earlier {
        #[arg(value_parser = ["paid", "unpaid"])]
        answer: String,
        #[arg(long, value_name = "DOCUMENT")]
        except: Vec<String>,
    },
    Statement {
        statement: String,
        #[arg(long)]
        undo: bool,
    },
    Accept {
        #[command(flatten)]
        consent: Consent,
    },
}

#[derive(Args)]
pub struct CorrectedValues {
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
    #[arg(long, value_name = "true|false", value_parser = ["true", "false"])]
    #[arg(hide_possible_values = true)]
    direct_debit: Option<String>,
}

pub async fn documents(session: &Session, action: Action) -> CliResult {
    match action {
        Action::List(args) => list(session, &args).await,
        Action::Add(args) => paper_bill::add(session, args).await,
        Action::Show { document } => show(session, &document).await,
        Action::Save { document, to } => save(session, &document, &to).await,
        Action::Transfer(args) => transfer::show(session, &args).await,
        Action::Correct { document, values } => correct(session, &document, *values).await,
        Action::Paid { document, by, undo } => {
            let request = PayDocument::new(id_of(&document)).payment(by).undo(undo);
            let bill = session.call_or_print_json(request).await?;
            let success = if undo {
                "documents-noted-unpaid"
            } else {
                Worded::new(&bill, locale()).noted_paid_id()
            };
            print(&Worded::new(&bill, locale()).text(success))?;
            print_warnings(&bill)
        }
        Action::Confirm {
            document,
            undo,
            consent,
        } => confirm(session, &document, undo, consent).await,
        Action::Join { document, other } => {
            let success = if other.is_some() {
                "documents-joined"
            } else {
                "documents-separated"
            };
            let request = JoinDocument::new(id_of(&document)).to(other);
            change(session, request, success).await
        }
        Action::Questions(args) => senders::list(session, &args).await,
        Action::Sender(args) => senders::show_or_answer(session, args).await,
        Action::Owed { company } => owed::show(session, company).await,
        Action::Upcoming => owed::show_upcoming(session).await,
        Action::Earlier { answer, except } => owed::answer_earlier(session, &answer, &except).await,
        Action::Statement { statement, undo } => {
            owed::accept_statement(session, &statement, undo).await
        }
        Action::Accept { consent } => accept(session, consent).await,
    }
}

async fn list(session: &Session, args: &ListArgs) -> CliResult {
    let request = ListDocuments::new()
        .company(args.company.as_ref())
        .q(args.search.as_ref())
        .due(args.due);
    let empty_id = if args.due {
        "documents-none-due"
    } else if args.company.is_some() || args.search.is_some() {
        "documents-none-found"
    } else {
        "documents-none"
    };
    let mut pages = session.unpaged_listing(request, &args.page);
    let bills = pages.fetch_nonempty_or_end(empty_id).await?;
    print_table(&bills, summary_row)?;
    print_next_page_hint(pages.next_cursor());
    if args.due && args.search.is_none() {
        owed::print_below_list(session, args.company.as_ref()).await?;
    }

    let has_guess = bills.iter().any(|bill| !bill.guessed.is_empty());
    let has_waiting = bills.iter().any(|bill| bill.waiting);
    let suspect_id = bills
        .iter()
        .find(|bill| Worded::new(bill, locale()).is_alarming())
        .map(|bill| short_id(&bill.document));
    let notes = [
        ("documents-guess-sign", has_guess),
        ("documents-warning-next", suspect_id.is_some()),
        ("documents-waiting-next", has_waiting),
    ];
    print_notes(&notes, &facts!(id = suspect_id.unwrap_or_default()))?;
    print_reading_note(&bills)
}

/// Points to the first of these bills that has a question about what was read.
fn print_reading_note(bills: &[DocumentJson]) -> CliResult {
    let asked = bills.iter().find(|bill| bill.reading.is_some());
    let id = asked.map_or("", |bill| short_id(&bill.document));
    print_notes(
        &[("documents-reading-list-next", asked.is_some())],
        &facts!(id),
    )
}

async fn show(session: &Session, document: &str) -> CliResult {
    let request = ShowDocument::new(id_of(document));
    let bill = session.call_or_print_json(request).await?;
    print_properties(&detail_row(&bill))?;

    if !bill.documents.is_empty() || !bill.payments.is_empty() {
        print("")?;
        show_table(table_from_rows(history_rows(&bill)))?;
    }
    owed::print_instalments(&bill)?;
    print_changes(&Worded::new(&bill, locale()))?;
    print_warnings(&bill)
}

/// Prints one line for each document that changed a bill.
fn print_changes(bill: &Worded<'_>) -> CliResult {
    if bill.changes.is_empty() {
        return Ok(());
    }

    let lines = bill.changes.iter().map(|change| {
        let [document, day, _] = bill.paper_words(&change.document);
        let changes = bill.change_messages(change).into_iter().map(translate);
        [document, day].into_iter().chain(changes).join(" · ")
    });
    print(&format!("\n{}", lines.collect_vec().join("\n")))
}

/// Sends a request that changes a document. Prints the message `success`, and the warnings that the
/// document has afterwards.
async fn change(
    session: &Session,
    request: impl Request<Answer = DocumentJson>,
    success: &str,
) -> CliResult {
    let bill = session.call_or_print_json(request).await?;
    print(&Worded::new(&bill, locale()).text(success))?;
    print_warnings(&bill)
}

/// Prints what the person must know before paying a bill, or before taking it as paid.
fn print_warnings(bill: &DocumentJson) -> CliResult {
    let bill = Worded::new(bill, locale());
    let mut ids = bill.warning_ids().collect_vec();
    if bill.state == BillState::Earlier {
        ids.push("documents-earlier-why");
    }
    if bill.is_guessed("paid_by") {
        ids.push(bill.offer_id());
    }
    if bill.payment_collected {
        ids.push("documents-payment-collected");
    }
    if bill.reminded.is_some() {
        ids.push("documents-reminded");
    }
    let readings = bill.reading_messages().into_iter().map(translate);
    let lines = ids
        .iter()
        .map(|id| bill.text(id))
        .chain(readings)
        .join("\n");
    if !lines.is_empty() {
        print(&format!("\n{lines}"))?;
    }
    if let Some(reading) = &bill.reading {
        let facts = facts!(id = short_id(&reading.document), field = &reading.field);
        print_notes(&[("documents-reading-next", true)], &facts)?;
    }

    let duplicate_id = bill
        .maybe_part_of
        .as_ref()
        .map(|document| &document.document);
    let notes = [
        ("documents-warning-advice", bill.is_alarming()),
        ("documents-confirm-next", bill.is_alarming()),
        ("documents-transfer-next", bill.transfer.is_some()),
        ("documents-join-next", duplicate_id.is_some()),
    ];
    let other = short_id(duplicate_id.map_or("", String::as_str));
    print_notes(&notes, &facts!(id = short_id(&bill.document), other))?;

    for part in &bill.maybe_parts {
        let id = short_id(&part.document);
        let other = short_id(&bill.document);
        let note = if part.category == "credit_note" && part.amount.is_none() {
            "documents-unread-credit-next"
        } else {
            "documents-part-next"
        };
        print_notes(&[(note, true)], &facts!(id, other))?;
    }
    Ok(())
}

/// The id of a document, abbreviated if it is a fingerprint.
fn short_id(document: &str) -> &str {
    let id = id_of(document);
    let is_hex = id.bytes().all(|byte| byte.is_ascii_hexdigit());
    if is_hex && id.len() > 2 * SHORT_ID_CHARS {
        &id[..SHORT_ID_CHARS]
    } else {
        id
    }
}

pub fn summary_row(bill: &DocumentJson) -> Row {
    let worded = Worded::new(bill, locale());
    let is_confirmed = bill.standing == Standing::Confirmed;
    let name = if bill.is_bill_or_credit() || !is_confirmed {
        worded.listed_name()
    } else {
        bill.title.clone()
    };
    let is_name_guessed = is_confirmed && bill.company.is_none() && bill.is_guessed("author");
    let has_balance = bill.state == BillState::Credit || worded.has_other_rest();

    let mut warnings = vec![worded.short_warnings()];
    let notes = [worded.reading_note_id(), worded.join_note_id()];
    warnings.extend(notes.into_iter().flatten().map(|id| worded.text(id)));
    if worded.may_be_paid_twice() {
        warnings.push(translate("documents-may-be-paid-twice"));
    }
    warnings.retain(|warning| !warning.is_empty());

    row! {
        "documents-label-id" => short_id(&bill.document),
        "documents-label-date" => date_cell(bill),
        "documents-label-what" => mark_guess(fit_cell(&name), is_name_guessed),
        "column-amount" => field_cell(bill, "amount"),
        "column-left-to-pay" => has_balance.then(|| left_cell(bill)),
        "documents-label-due" => field_cell(bill, "due"),
        "documents-label-state" => status_cell(bill),
        "documents-label-warning" => warnings,
    }
}

fn detail_row(bill: &DocumentJson) -> Row {
    let discount = bill.discount.as_ref();
    let discounted = discount.map(|it| format_money(&it.amount, bill.currency.as_text()));

    let mut properties = summary_row(bill);
    properties.extend(row! {
        "documents-label-category" => Worded::new(bill, locale()).shown("category"),
        "documents-label-author" => field_cell(bill, "author"),
        "documents-label-sender" => bill.sent_from(),
        "documents-label-reference" => field_cell(bill, "reference"),
        "documents-label-iban" => Worded::new(bill, locale()).shown("iban"),
        "documents-label-vat" => field_cell(bill, "vat"),
        "column-former-price" => field_cell(bill, "former_amount"),
        "documents-label-discounted" => discounted,
        "documents-label-discount-end" => discount.map(|it| &it.until),
        "documents-label-payment" => bill.paid_by,
        "documents-label-part-of" => bill.part_of.as_deref().map(short_id),
        "column-record" => bill.document,
    });
    properties
}

/// The documents and payments of a bill, oldest first.
fn history_rows(bill: &DocumentJson) -> Vec<Row> {
    let bill = Worded::new(bill, locale());
    let mut rows = Vec::new();
    for document in &bill.documents {
        let id = short_id(&document.document);
        rows.push(history_row(
            document.date.as_text(),
            bill.document(document),
            id,
        ));
    }
    for payment in &bill.payments {
        let words = bill.payment_words(payment);
        rows.push(history_row(&payment.date, words, &payment.record));
    }

    // The first cell is the date.
    rows.sort();
    rows
}

fn history_row(date: &str, [what, _, amount]: [String; 3], id: &str) -> Row {
    row! {
        "documents-label-date" => date,
        "documents-label-documents" => what,
        "column-amount" => amount,
        "documents-label-id" => id,
    }
}

/// The value of the field `name`, marked if it is a guess. It is empty if there is none.
fn field_cell(bill: &DocumentJson, name: &str) -> String {
    let text = match (name, bill.field_value(name)) {
        (_, None) => String::new(),
        ("amount" | "former_amount" | "left" | "vat", Some(amount)) => {
            format_money(amount, bill.currency.as_text())
        }
        (_, Some(value)) => value.to_owned(),
    };
    mark_guess(text, bill.is_guessed(name))
}

/// What is left to pay now, and what follows in later instalments.
fn left_cell(bill: &DocumentJson) -> String {
    let now = field_cell(bill, "left");
    match &bill.later {
        Some(later) => format!("{now} + {}", format_money(later, bill.currency.as_text())),
        None => now,
    }
}

/// The date on a document, or else the day on which it arrived.
fn date_cell(bill: &DocumentJson) -> Option<String> {
    if bill.date.is_some() {
        return Some(field_cell(bill, "date"));
    }
    let received = timestamp_of(&bill.received)?;
    Some(locale().local_date(received)?.to_string())
}

/// The status of a bill in a word or two. Any other document has its type instead.
fn status_cell(bill: &DocumentJson) -> Option<String> {
    let (id, is_guess) = match bill.state {
        BillState::Scam => ("documents-status-scam", false),
        BillState::None => return Worded::new(bill, locale()).shown("category"),
        BillState::Credit => ("documents-status-credit", false),
        BillState::Paid if bill.is_settled() || bill.marked_paid => {
            ("documents-status-paid", false)
        }
        BillState::Paid => ("documents-status-settled", bill.is_guessed("payable")),
        _ if bill.is_guessed("paid_by") && !bill.payment_is_part => ("documents-status-paid", true),
        BillState::Earlier => ("documents-status-earlier", false),
        _ if bill.overdue => ("documents-status-overdue", false),
        _ if bill.awaits_statement => ("statements-status-unknown", false),
        _ if bill.direct_debit => ("documents-status-debit", bill.is_guessed("direct_debit")),
        BillState::Due => ("documents-status-due", false),
    };
    Some(mark_guess(translate(id), is_guess))
}

async fn save(session: &Session, document: &str, to: &Path) -> CliResult {
    let bill = session.call(ShowDocument::new(id_of(document))).await?;
    let Some(original) = &bill.original else {
        let message = msg!("documents-no-file", path = &bill.document);
        return Err(CliError::failed(Code::NotFound, message));
    };

    let bytes = files::download_stored_file(session, original, to).await?;
    let file = to.display().to_string();
    print_json_or_message(
        &SavedFileJson { file, bytes },
        msg!("documents-saved", file = to.display()),
    )
}

/// Corrects the given fields. Without any, it confirms the guesses.
async fn correct(session: &Session, document: &str, values: CorrectedValues) -> CliResult {
    // In the order of `DOCUMENT_FIELDS`.
    let typed = [
        values.amount,
        values.payable,
        values.currency,
        values.date,
        values.due,
        values.company,
        values.author,
        values.reference,
        values.iban,
        values.category,
        values.direct_debit,
    ];

    let mut request = CorrectDocument::new(id_of(document));
    request.values = DOCUMENT_FIELDS
        .into_iter()
        .zip(typed)
        .filter_map(|((name, _), typed)| Some(as_taken(name, &typed?, lang())))
        .collect::<Option<_>>()
        .ok_or_else(|| CliError::failed(Code::Invalid, "documents-bad-amount"))?;
    request.rest_is_right = request.values.is_empty();
    change(session, request, "documents-corrected").await
}

/// Shows a bill's warnings and what confirming it means, asks, and then confirms it.
async fn confirm(session: &Session, document: &str, undo: bool, consent: Consent) -> CliResult {
    let consent = consent.waived_if(undo);
    let bill = session.call(ShowDocument::new(id_of(document))).await?;
    if consent.will_prompt() {
        if let Some(id) = &bill.sender_id
            && (bill.standing == Standing::Unanswered || bill.reading.is_some())
        {
            senders::print_question(&session.call(ShowSender::new(id)).await?);
        }
        let bill = Worded::new(&bill, locale());
        for id in bill.warning_ids().chain(["documents-confirm-bill"]) {
            eprint_line(&bill.text(id));
        }
    }
    consent.confirm("documents-confirm-ask").await?;

    let success = if undo {
        "documents-unconfirmed"
    } else {
        "documents-confirmed"
    };
    change(session, ConfirmDocument::new(bill.id()).undo(undo), success).await
}

/// Shows the documents that are waiting, asks, and accepts exactly those.
async fn accept(session: &Session, consent: Consent) -> CliResult {
    let request = ListDocuments::new().current(true);
    let mut waiting = session.call(request).await?.items;
    waiting.retain(|bill| bill.waiting);
    if !waiting.is_empty() {
        if consent.will_prompt() {
            eprint_line(&render_table(tabulate(&waiting, summary_row)));
        }
        consent.confirm("documents-accept-ask").await?;
    }

    let ids = waiting
        .iter()
        .flat_map(DocumentJson::waiting_ids)
        .collect_vec();
    let answer = session
        .call_or_print_json(AcceptDocuments::new(ids))
        .await?;
    print_message(msg!("documents-accepted", count = answer.accepted))
}
