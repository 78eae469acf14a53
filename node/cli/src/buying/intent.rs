//! The command `intent`, which keeps a wish private, publishes it, or sends it to one company.

use std::path::PathBuf;

use allod_api::{
    AddWish, ChoiceState, CloseWish, Letter, ListWishes, OrText, PreviewWish, PublishWish,
    SendWish, ShowCompany, TellRequest, Text, WishChannel, WishJson, WishPreviewJson, WishSentJson,
    Word, company_letter_stem,
};
use allod_messages::{Facts, Message, buying, plain_lines};
use allod_protocol::exchanges::wishes::WishState;
use clap::{Args, Subcommand};
use itertools::Itertools;

use super::lines;
use crate::{
    companies::say_how_to_address,
    terminal::{
        CliResult, Consent, PagingArgs, Session,
        arguments::{ActionArgs, UntilArg},
        formatting::{fit_cell, format_utc_day, print_delivery_statuses, safe_text, short_id},
        letter_files, response,
        row::print_table,
        screen::{
            end_if_json, eprint_line_unless_json, labelled, lang, print, print_lines,
            print_message, print_next_page_hint, translate, translate_term,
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

pub async fn intent(session: &Session, args: ActionArgs<Action>) -> CliResult {
    match args.action.unwrap_or(Action::List(PagingArgs::default())) {
        Action::Add(args) => add(session, args).await,
        Action::List(page) => list(session, &page).await,
        Action::Publish(args) => publish(session, args).await,
        Action::Send(args) => send(session, args).await,
        Action::Close { intent } => {
            let wish = session.call_or_print_json(CloseWish::new(intent)).await?;
            print_message("wishes-closed")?;
            if wish.markets.is_empty() {
                Ok(())
            } else {
                print_message(msg!("wishes-closing", ..facts(&wish)))
            }
        }
    }
}

fn facts(wish: &WishJson) -> Facts {
    facts!(id = &wish.intent, markets = wish.markets.join(", "))
}

async fn add(
    session: &Session,
    AddArgs {
        text,
        category,
        area,
        max,
        until,
        terms,
    }: AddArgs,
) -> CliResult {
    let until = until.parse_future()?.map(OrText::Value);
    let max = max.map(|max| lines::typed_amount(&max));
    let wish = session
        .call_or_print_json(AddWish {
            text,
            category: Word::parse(&category),
            area,
            max,
            until,
            terms,
        })
        .await?;
    let facts = facts!(day = wish.until, ..facts(&wish));
    ["wishes-added", "wishes-next-type", "wishes-next-list"]
        .iter()
        .try_for_each(|id| print_message(msg!(id, ..facts)))
}

async fn list(session: &Session, page: &PagingArgs) -> CliResult {
    let mut pages = session.unpaged_listing(ListWishes::new(), page);
    let wishes = pages.fetch_nonempty_or_end("wishes-none").await?;
    print_table(&wishes, |wish| {
        let is_only_sent = wish.state == WishState::Published
            && wish.markets.is_empty()
            && !wish.sent_to.is_empty();
        row! {
            "wishes-column-wish" => short_id(&wish.intent),
            "column-what" => fit_cell(&wish.text),
            "wishes-column-category" => buying::category(lang(), wish.category.as_str()),
            "column-where" => wish.area,
            "column-until" => wish.until,
            "column-state" => translate_term("wishes-state", if is_only_sent { "sent" } else { wish.state.as_str() }),
            "wishes-column-sent" => wish.markets.iter().chain(&wish.sent_to).join(", "),
        }
    })?;

    for wish in &wishes {
        let unfinished = wish.choice.iter().filter(|choice| {
            choice.state != ChoiceState::Lent && choice.state != ChoiceState::Noted
        });
        let lines = unfinished.map(lines::choice);
        for line in lines.chain(lines::problems(&wish.waits_for)) {
            print(&labelled(short_id(&wish.intent), line))?;
        }
    }

    print_next_page_hint(pages.next_cursor());
    Ok(())
}

/// Fetches the preview, and returns it with the request that sends exactly this.
async fn previewed(
    session: &Session,
    args: &TellArgs,
    who: Option<String>,
) -> CliResult<(WishPreviewJson, TellRequest)> {
    let lang = Some(lang().as_str().to_owned());
    let mut request = TellRequest {
        tell: args.tell.clone(),
        say: args.say.clone(),
        who,
        lang,
        digest: None,
    };
    let preview = session
        .call(PreviewWish::new(&args.intent, request.clone()))
        .await?;
    request.digest = Some(preview.digest.clone());
    Ok((preview, request))
}

/// Shows what leaves and asks. A program that gave `--yes` is shown nothing.
pub(super) async fn confirmed(consent: Consent, lines: &[String], question: Message) -> CliResult {
    consent.require_obtainable()?.preview(lines)?;
    consent.confirm(question).await
}

async fn publish(session: &Session, args: TellArgs) -> CliResult {
    let (preview, request) = previewed(session, &args, None).await?;
    let markets = preview
        .markets
        .iter()
        .filter(|one| one.problem.is_none())
        .map(|one| &one.market)
        .join(", ");
    let mut lines = vec![translate(msg!("wishes-leaves-market", markets))];
    lines.extend(need(&preview));
    lines.extend(["wishes-stays-market", "wishes-market-sees"].map(translate));
    lines.extend(lines::problems(&preview.markets));
    confirmed(args.consent, &lines, "wishes-ask-publish".into()).await?;

    let wish = session
        .call_or_print_json(PublishWish::new(args.intent, request))
        .await?;
    print_message(msg!(
        if wish.markets.is_empty() {
            "wishes-queued"
        } else {
            "wishes-published"
        },
        ..facts(&wish)
    ))?;
    print_lines(lines::problems(&wish.waits_for))?;
    print_message(msg!("wishes-next-list", ..facts(&wish)))
}

/// One indented line for each thing that a wish tells.
fn need(preview: &WishPreviewJson) -> Vec<String> {
    let lang = lang();
    let mut rows = vec![
        (
            translate("wishes-column-category"),
            buying::category(lang, &preview.category),
        ),
        (translate("column-where"), preview.area.clone()),
        (
            translate("wishes-last-day"),
            format_utc_day(&format!("{}T00:00:00Z", preview.last_day)),
        ),
    ];

    rows.extend(
        preview
            .tells
            .iter()
            .map(|(path, value)| buying::describe_answer(lang, path, value)),
    );
    rows.extend(
        preview
            .says
            .iter()
            .map(|says| (translate("wishes-sentence"), safe_text(says))),
    );
    rows.iter()
        .map(|(name, value)| lines::row(name, value))
        .collect()
}

async fn send(session: &Session, args: SendArgs) -> CliResult {
    let (preview, request) = previewed(session, &args.telling, Some(args.who.clone())).await?;
    let to = facts!(peer = preview.to.as_text(), id = &args.telling.intent);
    let published = msg!(
        "wishes-also-published",
        markets = preview.published_at.join(", "),
        ..to
    );
    let warning = (!preview.published_at.is_empty()).then(|| translate(published));

    // A letter leaves only when the user sends it, so nothing has to be asked.
    if preview.letter.is_none() {
        let mut lines = vec![translate(msg!("wishes-leaves-peer", ..to))];
        lines.extend(need(&preview));
        lines.extend(lines::clauses(&preview.clauses));
        lines.push(translate("wishes-stays-peer"));
        lines.extend(warning);
        confirmed(args.telling.consent, &lines, msg!("wishes-ask-send", ..to)).await?;
    } else if let Some(warning) = warning {
        eprint_line_unless_json(&warning);
    }

    let answer = session
        .call_raw(SendWish::new(&args.telling.intent, request))
        .await?;
    let sent: WishSentJson = response::parse(&answer)?;
    if let Some(letter) = &sent.letter {
        return write_letter(session, &args, letter).await;
    }

    end_if_json(&answer)?;
    print_delivery_statuses(&sent.told)?;
    print_message(msg!("wishes-next-list", ..to))
}

async fn write_letter(session: &Session, args: &SendArgs, letter: &Letter) -> CliResult {
    let who = session
        .call(ShowCompany::new(&args.who))
        .await?
        .who
        .with_contract_addresses();
    let files = letter_files::save(
        letter,
        args.to.as_deref(),
        &company_letter_stem("wish", &who.company),
        &[],
    )?;
    let via = WishChannel::Letter.into();

    end_if_json(&WishSentJson {
        via,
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
