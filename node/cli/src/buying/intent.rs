//! The command `intent`, which keeps a wish private, publishes it, or sends it to one company.

use std::path::PathBuf;

use allod_api::{
    AddWish, ChoiceJson, ChoiceState, CloseWish, Letter, ListWishes, OrText, PreviewWish,
    PublishWish, SendWish, ShowCompany, TellRequest, Text, WishChannel, WishJson, WishPreviewJson,
    WishSentJson, Word, company_letter_stem,
};
use allod_messages::{buying, plain_lines};
use allod_protocol::exchanges::wishes::WishState;
use clap::{Args, Subcommand};
use itertools::Itertools;

use super::{
    lines::{clause_lines, confirm_preview, preview_line, relay_problems},
    normalise_amount,
};
use crate::{
    companies::say_how_to_address,
    terminal::{
        CliResult, Consent, PagingArgs, Row, Session,
        arguments::{ActionArgs, UntilArg},
        formatting::{fit_cell, format_utc_day, print_delivery_statuses, safe_text, short_id},
        letter_files, response,
        screen::{
            end_if_json, eprint_unless_json, lang, print, print_lines, print_message, translate,
            translate_term,
        },
    },
};

#[derive(Subcommand)]
pub enum Action {
    Add(AddArgs),
    List(PagingArgs),
    Publish(TellArgs),
    Send(SendArgs),
    Close {
        #[arg(value_name = "REQUEST")]
        intent: String,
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
    intent: String,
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

/// Runs an action of `intent`. Without one, it lists the wishes.
pub async fn intent(session: &Session, args: ActionArgs<Action>) -> CliResult {
    match args.action.unwrap_or(Action::List(PagingArgs::default())) {
        Action::Add(args) => add(session, args).await,
        Action::List(page) => {
            let wishes = session.unpaged_listing(ListWishes::new(), &page);
            wishes.print("wishes-none", wish_row).await
        }
        Action::Publish(args) => publish(session, args).await,
        Action::Send(args) => send(session, args).await,
        Action::Close { intent } => close(session, intent).await,
    }
}

async fn add(session: &Session, args: AddArgs) -> CliResult {
    let request = AddWish {
        text: args.text,
        category: Word::parse(&args.category),
        area: args.area,
        max: args.max.as_deref().map(normalise_amount),
        until: args.until.parse_future()?.map(OrText::Value),
        terms: args.terms,
    };
    let wish = session.call_or_print_json(request).await?;
    print_message(msg!("wishes-added", id = &wish.intent, day = wish.until))
}

async fn close(session: &Session, id: String) -> CliResult {
    let wish = session.call_or_print_json(CloseWish::new(id)).await?;
    print_message("wishes-closed")?;
    if !wish.relays.is_empty() {
        print_message(msg!("wishes-closing", relays = wish.relays.join(", ")))?;
    }
    Ok(())
}

fn wish_row(wish: &WishJson) -> Row {
    let is_only_sent =
        wish.state == WishState::Published && wish.relays.is_empty() && !wish.sent_to.is_empty();
    let state = if is_only_sent {
        translate("wishes-state-sent")
    } else {
        translate_term("wishes-state", &wish.state)
    };
    let pending_relays = wish.waits_for.iter().map(|usage| &usage.relay).join(", ");

    row! {
        "wishes-column-wish" => short_id(&wish.intent),
        "column-what" => fit_cell(&wish.text),
        "wishes-column-category" => buying::category(lang(), wish.category.as_str()),
        "column-where" => wish.area,
        "column-until" => wish.until,
        "column-state" => state,
        "wishes-column-sent" => wish.relays.iter().chain(&wish.sent_to).join(", "),
        "wishes-column-unsent" => pending_relays,
        "wishes-column-choice" => wish.choice.as_ref().map(choice_cell),
    }
}

/// The chosen company, and the state of a choice that has not gone through.
fn choice_cell(choice: &ChoiceJson) -> String {
    let from = &choice.from;
    match choice.state.known() {
        _ if choice.is_cancelled() => translate(msg!("wishes-cell-cancelled", from)),
        Some(ChoiceState::Queued) => translate(msg!("wishes-cell-pending", from)),
        Some(ChoiceState::Failed) => translate(msg!("wishes-cell-failed", from)),
        Some(ChoiceState::Lent | ChoiceState::Noted) | None => from.clone(),
    }
}

/// Fetches the preview, and returns it with the request that sends exactly this.
async fn fetch_preview(
    session: &Session,
    args: &TellArgs,
    who: Option<String>,
) -> CliResult<(WishPreviewJson, TellRequest)> {
    let mut request = TellRequest {
        tell: args.tell.clone(),
        say: args.say.clone(),
        who,
        lang: Some(lang().as_str().to_owned()),
        digest: None,
    };
    let preview = session
        .call(PreviewWish::new(&args.intent, request.clone()))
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

    let mut lines = vec![translate(msg!("wishes-leaves-relay", relays))];
    lines.extend(disclosure_lines(&preview));
    lines.push(translate("wishes-stays-relay"));
    lines.push(translate("wishes-relay-sees"));
    lines.extend(relay_problems(&preview.relays));
    confirm_preview(args.consent, &lines, "wishes-ask-publish".into()).await?;

    let wish = session
        .call_or_print_json(PublishWish::new(args.intent, request))
        .await?;
    if wish.relays.is_empty() {
        print_message("wishes-queued")?;
    } else {
        print_message(msg!("wishes-now-at", relays = wish.relays.join(", ")))?;
    }
    print_lines(relay_problems(&wish.waits_for))
}

/// One indented line for each detail that a wish discloses.
fn disclosure_lines(preview: &WishPreviewJson) -> Vec<String> {
    let category = buying::category(lang(), &preview.category);
    let last_day = format_utc_day(&format!("{}T00:00:00Z", preview.last_day));
    let mut lines = vec![
        preview_line(&translate("wishes-column-category"), &category),
        preview_line(&translate("column-where"), &preview.area),
        preview_line(&translate("wishes-last-day"), &last_day),
    ];

    for (path, value) in &preview.tells {
        let (label, answer) = buying::describe_answer(lang(), path, value);
        lines.push(preview_line(&label, &answer));
    }
    if let Some(sentence) = &preview.says {
        lines.push(preview_line(
            &translate("wishes-sentence"),
            &safe_text(sentence),
        ));
    }
    lines
}

/// Sends a wish to one company: over Allod if it is connected, and otherwise as a letter.
async fn send(session: &Session, args: SendArgs) -> CliResult {
    let (preview, request) = fetch_preview(session, &args.telling, Some(args.who.clone())).await?;
    let peer = preview.to.as_text();
    let relays = preview.published_at.join(", ");
    let warning = (!relays.is_empty()).then(|| msg!("wishes-also-published", relays, peer));

    // A letter leaves only when the user sends it, so nothing has to be asked.
    if preview.letter.is_none() {
        let mut lines = vec![translate(msg!("wishes-leaves-peer", peer))];
        lines.extend(disclosure_lines(&preview));
        lines.extend(clause_lines(&preview.clauses));
        lines.push(translate("wishes-stays-peer"));
        lines.extend(warning.map(translate));
        confirm_preview(args.telling.consent, &lines, msg!("wishes-ask-send", peer)).await?;
    } else if let Some(warning) = warning {
        eprint_unless_json(warning);
    }

    let answer = session
        .call_raw(SendWish::new(&args.telling.intent, request))
        .await?;
    let sent: WishSentJson = response::parse(&answer)?;
    if let Some(letter) = &sent.letter {
        return save_letter(session, &args, letter).await;
    }

    end_if_json(&answer)?;
    print_delivery_statuses(&sent.told)
}

/// Writes the letter to files, and shows it with advice on its address.
async fn save_letter(session: &Session, args: &SendArgs, letter: &Letter) -> CliResult {
    let company = session.call(ShowCompany::new(&args.who)).await?;
    let who = company.who.with_contract_addresses();
    let stem = company_letter_stem("wish", &who.company);
    let files = letter_files::save(letter, args.to.as_deref(), &stem, &[])?;

    end_if_json(&WishSentJson {
        via: WishChannel::Letter.into(),
        files: files.clone(),
        told: Vec::new(),
        letter: None,
    })?;
    print(&plain_lines(&letter.text()))?;
    if !who.is_confirmed() {
        say_how_to_address(&who);
    }

    print_message(msg!(
        "wishes-letter-written",
        id = &args.telling.intent,
        peer = who.company,
        files = files.join(", ")
    ))
}
