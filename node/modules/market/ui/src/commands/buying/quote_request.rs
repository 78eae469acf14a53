//! The command `quote`, which keeps a quote request private, publishes it, or sends it to one
//! company.

use std::path::PathBuf;

use allod_api::{
    AddQuoteRequest, ChoiceJson, ChoiceState, CloseQuoteRequest, Letter, ListQuoteRequests, OrText,
    PreviewQuoteRequest, PublishQuoteRequest, QuoteRequestChannel, QuoteRequestJson,
    QuoteRequestPreviewJson, QuoteRequestSentJson, SendQuoteRequest, ShowCompany, TellRequest,
    Text, Word, company_letter_stem,
};
use allod_cli::terminal::{
    CliResult, Consent, PagingArgs, Row, Session,
    arguments::UntilArg,
    formatting::{fit_cell, format_utc_day, print_delivery_statuses, safe_text, short_id},
    letter_files::{self, say_how_to_address},
    response,
    screen::{
        end_if_json, eprint_unless_json, lang, print, print_lines, print_message, translate,
        translate_term,
    },
};
use allod_messages::{answers::describe_answer, plain_lines, relays};
use allod_protocol::exchanges::quote_requests::QuoteRequestState;
use clap::{Args, Subcommand};
use itertools::Itertools;

use super::{
    lines::{clause_lines, confirm_preview, preview_line, relay_problems},
    normalise_amount,
};

#[derive(Subcommand)]
pub enum Action {
    Add(AddArgs),
    List(PagingArgs),
    Publish(TellArgs),
    Send(SendArgs),
    Close {
        #[arg(value_name = "REQUEST")]
        quote_request: String,
    },
}

#[derive(Args)]
pub struct AddArgs {
    text: String,
    #[arg(long)]
    category: String,
    #[arg(long)]
    area: Option<String>,
    #[arg(long, value_name = "AMOUNT")]
    max: Option<String>,
    #[command(flatten)]
    until: UntilArg,
    #[arg(long, value_name = "REF")]
    terms: Option<String>,
}

#[derive(Args)]
pub struct TellArgs {
    #[arg(value_name = "REQUEST")]
    quote_request: String,
    #[arg(long, value_name = "ANSWER")]
    tell: Vec<String>,
    #[arg(long, value_name = "TEXT")]
    say: Option<String>,
    #[command(flatten)]
    consent: Consent,
}

#[derive(Args)]
pub struct SendArgs {
    #[command(flatten)]
    telling: TellArgs,
    who: String,
    #[arg(long, value_name = "FILE")]
    to: Option<PathBuf>,
}

/// Runs an action of `quote`.
pub async fn quote_request(session: &Session, action: Action) -> CliResult {
    match action {
        Action::Add(args) => add(session, args).await,
        Action::List(page) => {
            let quote_requests = session.unpaged_listing(ListQuoteRequests::new(), &page);
            quote_requests
                .print("quote-requests-none", quote_request_row)
                .await
        }
        Action::Publish(args) => publish(session, args).await,
        Action::Send(args) => send(session, args).await,
        Action::Close { quote_request } => close(session, quote_request).await,
    }
}

async fn add(session: &Session, args: AddArgs) -> CliResult {
    let request = AddQuoteRequest {
        text: args.text,
        category: Word::parse(&args.category),
        area: args.area,
        max: args.max.as_deref().map(normalise_amount),
        until: args.until.parse_future()?.map(OrText::Value),
        terms: args.terms,
    };
    let quote_request = session.call_or_print_json(request).await?;
    print_message(msg!(
        "quote-requests-added",
        id = &quote_request.quote_request,
        day = quote_request.until
    ))
}

async fn close(session: &Session, id: String) -> CliResult {
    let quote_request = session
        .call_or_print_json(CloseQuoteRequest::new(id))
        .await?;
    print_message("quote-requests-closed")?;
    if !quote_request.relays.is_empty() {
        print_message(msg!(
            "quote-requests-closing",
            relays = quote_request.relays.join(", ")
        ))?;
    }
    Ok(())
}

fn quote_request_row(quote_request: &QuoteRequestJson) -> Row {
    let is_only_sent = quote_request.state == QuoteRequestState::Published
        && quote_request.relays.is_empty()
        && !quote_request.sent_to.is_empty();
    let state = if is_only_sent {
        translate("quote-requests-state-sent")
    } else {
        translate_term("quote-requests-state", &quote_request.state)
    };
    let pending_relays = quote_request
        .waits_for
        .iter()
        .map(|usage| &usage.relay)
        .join(", ");

    row! {
        "quote-requests-column-quote-request" => short_id(&quote_request.quote_request),
        "column-what" => fit_cell(&quote_request.text),
        "quote-requests-column-category" => relays::category(lang(), quote_request.category.as_str()),
        "column-where" => quote_request.area,
        "column-until" => quote_request.until,
        "column-state" => state,
        "quote-requests-column-sent" => quote_request.relays.iter().chain(&quote_request.sent_to).join(", "),
        "quote-requests-column-unsent" => pending_relays,
        "quote-requests-column-choice" => quote_request.choice.as_ref().map(choice_cell),
    }
}

/// The chosen company, and the state of a choice that has not gone through.
fn choice_cell(choice: &ChoiceJson) -> String {
    let from = &choice.from;
    match choice.state.known() {
        _ if choice.is_cancelled() => translate(msg!("quote-requests-cell-cancelled", from)),
        Some(ChoiceState::Queued) => translate(msg!("quote-requests-cell-pending", from)),
        Some(ChoiceState::Failed) => translate(msg!("quote-requests-cell-failed", from)),
        Some(ChoiceState::Lent | ChoiceState::Noted) | None => from.clone(),
    }
}

/// Fetches the preview, and returns it with the request that sends exactly this.
async fn fetch_preview(
    session: &Session,
    args: &TellArgs,
    who: Option<String>,
) -> CliResult<(QuoteRequestPreviewJson, TellRequest)> {
    let mut request = TellRequest {
        tell: args.tell.clone(),
        say: args.say.clone(),
        who,
        lang: Some(lang().as_str().to_owned()),
        digest: None,
    };
    let preview = session
        .call(PreviewQuoteRequest::new(
            &args.quote_request,
            request.clone(),
        ))
        .await?;
    request.digest = Some(preview.digest.clone());
    Ok((preview, request))
}

async fn publish(session: &Session, args: TellArgs) -> CliResult {
    let (preview, request) = fetch_preview(session, &args, None).await?;
    let relays = preview
        .relays
        .iter()
        .filter(|usage| usage.problem.is_none())
        .map(|usage| &usage.relay)
        .join(", ");

    let mut lines = vec![translate(msg!("quote-requests-leaves-relay", relays))];
    lines.extend(disclosure_lines(&preview));
    lines.push(translate("quote-requests-stays-relay"));
    lines.push(translate("quote-requests-relay-sees"));
    lines.extend(relay_problems(&preview.relays));
    confirm_preview(args.consent, &lines, "quote-requests-ask-publish".into()).await?;

    let quote_request = session
        .call_or_print_json(PublishQuoteRequest::new(args.quote_request, request))
        .await?;
    if quote_request.relays.is_empty() {
        print_message("quote-requests-queued")?;
    } else {
        print_message(msg!(
            "quote-requests-now-at",
            relays = quote_request.relays.join(", ")
        ))?;
    }
    print_lines(relay_problems(&quote_request.waits_for))
}

/// One indented line for each detail that a quote request discloses.
fn disclosure_lines(preview: &QuoteRequestPreviewJson) -> Vec<String> {
    let category = relays::category(lang(), &preview.category);
    let last_day = format_utc_day(&format!("{}T00:00:00Z", preview.last_day));
    let mut lines = vec![
        preview_line(&translate("quote-requests-column-category"), &category),
        preview_line(&translate("column-where"), &preview.area),
        preview_line(&translate("quote-requests-last-day"), &last_day),
    ];

    for (path, value) in &preview.tells {
        let (label, answer) = describe_answer(lang(), path, value);
        lines.push(preview_line(&label, &answer));
    }
    if let Some(sentence) = &preview.says {
        lines.push(preview_line(
            &translate("quote-requests-sentence"),
            &safe_text(sentence),
        ));
    }
    lines
}

/// Sends a quote request to one company: over Allod if it is connected, and otherwise as a letter.
async fn send(session: &Session, args: SendArgs) -> CliResult {
    let (preview, request) = fetch_preview(session, &args.telling, Some(args.who.clone())).await?;
    let peer = preview.to.as_text();
    let relays = preview.published_at.join(", ");
    let warning = (!relays.is_empty()).then(|| msg!("quote-requests-also-published", relays, peer));

    // A letter leaves only when the user sends it, so nothing has to be asked.
    if preview.letter.is_none() {
        let mut lines = vec![translate(msg!("quote-requests-leaves-peer", peer))];
        lines.extend(disclosure_lines(&preview));
        lines.extend(clause_lines(&preview.clauses));
        lines.push(translate("quote-requests-stays-peer"));
        lines.extend(warning.map(translate));
        confirm_preview(
            args.telling.consent,
            &lines,
            msg!("quote-requests-ask-send", peer),
        )
        .await?;
    } else if let Some(warning) = warning {
        eprint_unless_json(warning);
    }

    let answer = session
        .call_raw(SendQuoteRequest::new(&args.telling.quote_request, request))
        .await?;
    let sent: QuoteRequestSentJson = response::parse(&answer)?;
    if let Some(letter) = &sent.letter {
        return save_letter(session, &args, letter).await;
    }

    end_if_json(&answer)?;
    print_delivery_statuses(&sent.deliveries)
}

/// Writes the letter to files, and shows it with advice on its address.
async fn save_letter(session: &Session, args: &SendArgs, letter: &Letter) -> CliResult {
    let company = session.call(ShowCompany::new(&args.who)).await?;
    let who = company.who.with_contract_addresses();
    let stem = company_letter_stem("quote-request", &who.company);
    let files = letter_files::save(letter, args.to.as_deref(), &stem, &[])?;

    end_if_json(&QuoteRequestSentJson {
        via: QuoteRequestChannel::Letter.into(),
        files: files.clone(),
        deliveries: Vec::new(),
        letter: None,
    })?;
    print(&plain_lines(&letter.text()))?;
    if !who.is_confirmed() {
        say_how_to_address(&who);
    }

    print_message(msg!(
        "quote-requests-letter-written",
        id = &args.telling.quote_request,
        peer = who.company,
        files = files.join(", ")
    ))
}
