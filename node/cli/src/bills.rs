//! The command `documents`, and its actions on one document.

use std::path::{Path, PathBuf};

use allod_api::{
    AcceptDocuments, AcceptedDocumentsJson, BillState, Call, ConfirmDocument, CorrectDocument,
    DOCUMENT_CATEGORIES, DOCUMENT_FIELDS, DocumentJson, JoinDocument, ListDocuments, PayDocument,
    Request, SavedFileJson, ShowDocument, Subtype, Text,
};
use allod_messages::{
    bills::{Worded, as_taken, id_of},
    insights::figures::parse_number,
    locale::timestamp_of,
};
use allod_protocol::model::refusal::Code;
use clap::{Args, Subcommand};
use itertools::Itertools;

use crate::{
    files,
    terminal::{
        CliError, CliResult, Consent, PagingArgs, Row, Session,
        formatting::fit_cell,
        help_notes::HelpNotes,
        row::{print_table, tabulate},
        screen::{
            eprint_line, lang, locale, print, print_json_or_message, print_lines, print_message,
            print_next_page_hint, print_paragraph, print_properties, render_table, translate,
            translate_applicable,
        },
    },
};

commands! {
    #[command(visible_alias = "documents")]
    Bills(DocumentsArgs) => documents,
        HelpNotes::items::<DocumentJson>()
            .with_option::<SavedFileJson>("save")
            .with_option::<AcceptedDocumentsJson>("accept")
            .example("allod bills --due");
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
    Join {
        document: String,
        other: Option<String>,
    },
    Accept {
        #[command(flatten)]
        consent: Consent,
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

async fn documents(session: &Session, args: DocumentsArgs) -> CliResult {
    let Some(action) = args.action else {
        return list(session, &args).await;
    };
    match action {
        Action::Show { document } => {
            show(session, ShowDocument::new(id_of(&document)).to_call(), None).await
        }
        Action::Save { document, to } => save(session, &document, &to).await,
        Action::Correct { document, values } => correct(session, &document, *values).await,
        Action::Paid { document, by, undo } => {
            let done = if undo {
                "documents-noted-unpaid"
            } else {
                "documents-noted-paid"
            };
            show(
                session,
                PayDocument::new(id_of(&document))
                    .payment(by)
                    .undo(undo)
                    .to_call(),
                Some(done),
            )
            .await
        }
        Action::Confirm {
            document,
            undo,
            consent,
        } => confirm(session, &document, undo, consent).await,
        Action::Join { document, other } => {
            let done = if other.is_some() {
                "documents-joined"
            } else {
                "documents-separated"
            };
            show(
                session,
                JoinDocument::new(id_of(&document)).to(other).to_call(),
                Some(done),
            )
            .await
        }
        Action::Accept { consent } => accept(session, consent).await,
    }
}

fn short_id(document: &str) -> &str {
    let id = id_of(document);
    let is_fingerprint = id.len() > 2 * ID_SHOWN && id.bytes().all(|byte| byte.is_ascii_hexdigit());
    if is_fingerprint { &id[..ID_SHOWN] } else { id }
}

async fn list(session: &Session, args: &DocumentsArgs) -> CliResult {
    let request = ListDocuments::new()
        .company(args.company.as_ref())
        .q(args.search.as_ref())
        .due(args.due);
    let is_narrowed = args.company.is_some() || args.search.is_some();
    let other = if is_narrowed {
        "documents-none-found"
    } else {
        "documents-none"
    };
    let mut pages = session.unpaged_listing(request, &args.page);

    let all = pages
        .fetch_nonempty_or_end(if args.due {
            "documents-none-due"
        } else {
            other
        })
        .await?;
    print_table(&all, row)?;
    print_next_page_hint(pages.next_cursor());
    let warned = all
        .iter()
        .find(|one| Worded::new(one, locale()).is_alarming());
    let id = short_id(&warned.unwrap_or(&all[0]).document);
    print("")?;

    let notes = [
        (
            "documents-guess-sign",
            all.iter().any(|one| !one.guessed.is_empty()),
        ),
        ("documents-warning-next", warned.is_some()),
        ("documents-waiting-next", all.iter().any(|one| one.waiting)),
        ("documents-next", warned.is_none()),
    ];
    print_lines(translate_applicable(&notes, &facts!(id)))
}

fn row(one: &DocumentJson) -> Row {
    let marked = |name: &str, text: String| {
        if one.is_guessed(name) && !text.is_empty() {
            text + "?"
        } else {
            text
        }
    };
    let day = |name: &str| marked(name, one.field_value(name).unwrap_or_default().to_owned());
    let money = |amount| locale().money(parse_number(amount), one.currency.as_text());

    let paid = match (&one.payment, one.state) {
        (Some(payment), state) if state == BillState::Paid || one.is_guessed("paid_by") => {
            marked("paid_by", payment.date.clone())
        }
        (None, BillState::Paid) => marked("payable", translate("documents-short-paid")),
        _ => String::new(),
    };
    let name = fit_cell(if one.is_bill_or_credit() {
        one.name()
    } else {
        &one.title
    });
    let name = if one.company.is_none() {
        marked("author", name)
    } else {
        name
    };
    let has_rest = Worded::new(one, locale()).has_other_rest() || one.state == BillState::Credit;
    let left = if has_rest { one.left.as_deref() } else { None };

    let remark = match one.subtype {
        _ if one.maybe_part_of.is_some() => translate("documents-short-maybe-part"),
        Some(sort @ (Subtype::Unread | Subtype::PriceNotice)) => {
            translate(format!("documents-category-{}", sort.as_str()))
        }
        _ => String::new(),
    };
    row! {
        "documents-label-id" => short_id(&one.document),
        "documents-label-date" => Some(day("date")).filter(|day| !day.is_empty())
            .or_else(|| Some(locale().local_date(timestamp_of(&one.received)?)?.to_string())),
        "documents-label-what" => name,
        "documents-label-amount" => one.amount.as_deref().map(|amount| marked("amount", money(amount))),
        "documents-label-payable" => left.map(|left| marked("left", money(left))),
        "documents-label-warning" => [Worded::new(one, locale()).short_warnings(), remark]
            .iter().filter(|it| !it.is_empty()).join(", "),
        "documents-label-due" => (one.state == BillState::Due).then(|| day("due")),
        "documents-label-paid" => paid,
    }
}

/// Prints one document, after the sentence that says what was done.
async fn show(session: &Session, call: Call<DocumentJson>, done: Option<&str>) -> CliResult {
    let one = session.call_or_print_json(call).await?;
    let one = Worded::new(&one, locale());
    let sentences = |ids: Vec<&str>| ids.into_iter().map(|id| one.text(id)).join(" ");
    if let Some(done) = done {
        print(&format!("{}\n", one.text(done)))?;
    }

    // The title of a bill's file is only its seller and its number.
    let is_repeated = one.is_bill_or_credit() && one.original.is_some() && one.reference.is_some();
    let standing = one.standing_ids().into_iter().chain(one.why_not_due_id());
    let due = if one.state != BillState::Due && one.category == DOCUMENT_CATEGORIES[0] {
        one.shown("due")
    } else {
        None
    };
    print_properties(&row! {
        "documents-label-what" => (!is_repeated).then_some(&one.title),
        "documents-label-category" => one.shown("category"),
        "documents-label-company" => one.shown("company"),
        "documents-label-sender" => one.sent_from(),
        "documents-label-amount" => one.shown("amount"),
        "documents-label-vat" => one.shown("vat"),
        "documents-label-warning" => sentences(one.warning_ids().collect()),
        "documents-label-state" => sentences(standing.collect()),
        "documents-label-date" => one.shown("date"),
        "documents-label-due" => due,
        "documents-label-author" => one.shown("author"),
        "documents-label-reference" => one.shown("reference"),
        "documents-label-iban" => one.shown("iban"),
        "documents-label-payment" => one.paid_by,
        "documents-label-id" => one.document,
    })?;
    let id = short_id(&one.document);
    if !one.papers.is_empty() || one.payments.len() > usize::from(one.is_settled()) {
        let papers = one
            .papers
            .iter()
            .map(|paper| (&paper.date, one.paper(paper), short_id(&paper.document)));
        let papers = papers.map(|(day, words, id)| (day.as_text(), words, id));
        let payments = one.payments.iter().map(|paid| {
            (
                paid.date.as_str(),
                one.payment_words(paid),
                paid.record.as_str(),
            )
        });
        print("")?;

        print_table(
            papers
                .chain(payments)
                .sorted_by_key(|(day, ..)| *day)
                .collect_vec()
                .iter(),
            |(day, [what, _, amount], id)| {
                row! {
                    "documents-label-date" => day,
                    "documents-label-papers" => what,
                    "documents-label-amount" => amount,
                    "documents-label-id" => id,
                }
            },
        )?;
    }
    if let Some(bill) = &one.part_of {
        print_paragraph("documents-part-of")?;
        print_message(msg!("documents-next", id = short_id(bill)))?;
    }
    if let Some(other) = &one.maybe_part_of {
        print_paragraph(msg!(
            "documents-join-next",
            id,
            other = short_id(&other.document)
        ))?;
    }
    if one.is_alarming() {
        print_paragraph("documents-warning-advice")?;
        print_message(msg!("documents-confirm-next", id))?;
    }
    if one
        .guessed
        .iter()
        .any(|name| !["paid_by", "left"].contains(&name.as_str()))
    {
        print_message(msg!("documents-correct-next", id))
    } else {
        Ok(())
    }
}

async fn save(session: &Session, document: &str, to: &Path) -> CliResult {
    let one = session.call(ShowDocument::new(id_of(document))).await?;
    let none = || {
        CliError::failed(
            Code::NotFound,
            msg!("documents-no-file", path = &one.document),
        )
    };
    let bytes =
        files::download_stored_file(session, one.original.as_ref().ok_or_else(none)?, to).await?;
    let file = to.display().to_string();
    print_json_or_message(
        &SavedFileJson { file, bytes },
        msg!("documents-saved", file = to.display()),
    )
}

async fn correct(session: &Session, document: &str, values: Values) -> CliResult {
    let Values {
        amount,
        payable,
        currency,
        date,
        due,
        company,
        author,
        reference,
        iban,
        category,
        direct_debit,
    } = values;

    let typed = [
        amount,
        payable,
        currency,
        date,
        due,
        company,
        author,
        reference,
        iban,
        category,
        direct_debit,
    ];
    let typed = DOCUMENT_FIELDS.into_iter().zip(typed);
    let values = typed.filter_map(|((name, _), typed)| Some(as_taken(name, &typed?, lang())));
    let unread = || CliError::failed(Code::Invalid, "documents-bad-amount");
    let mut correction = CorrectDocument::new(id_of(document));
    correction.values = values.collect::<Option<_>>().ok_or_else(unread)?;
    correction.rest_is_right = correction.values.is_empty();
    show(session, correction.to_call(), Some("documents-corrected")).await
}

async fn confirm(session: &Session, document: &str, undo: bool, consent: Consent) -> CliResult {
    let consent = consent.waived_if(undo);
    let one = session.call(ShowDocument::new(id_of(document))).await?;
    if consent.will_prompt() {
        let one = Worded::new(&one, locale());
        one.warning_ids()
            .chain([one.confirming_id()])
            .for_each(|id| eprint_line(&one.text(id)));
    }

    consent.confirm("documents-confirm-ask").await?;
    let done = if undo {
        "documents-unconfirmed"
    } else {
        "documents-confirmed"
    };
    show(
        session,
        ConfirmDocument::new(one.id()).undo(undo).to_call(),
        Some(done),
    )
    .await
}

async fn accept(session: &Session, consent: Consent) -> CliResult {
    let mut waiting = session
        .call(ListDocuments::new().current(true))
        .await?
        .items;
    waiting.retain(|one| one.waiting);
    if !waiting.is_empty() {
        if consent.will_prompt() {
            eprint_line(&render_table(tabulate(&waiting, row)));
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
