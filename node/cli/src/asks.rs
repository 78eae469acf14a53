//! Requests for fields, and their answers.

mod everybody;

use std::time::Duration;

use allod_api::{
    AgentAskJson, AnswerAsk, AskDelivery, AskDetailJson, AskJson, AskWay, AskedJson, DeclineAsk, DoneJson, FieldJson,
    GrantedJson, ListAsks, MaybeTime, ReadFields, SendAsk, SetFields, SetItemJson, ShowAsk, ShowPeer, TermsChoiceJson,
    WithdrawAsk,
};
use allod_formats::time_text;
use allod_messages::for_shell;
use allod_protocol::{
    model::{
        limits::{AGENT_LOAN, AGENT_LOAN_MAX},
        refusal::{Code, Refusal},
    },
    step::command::AskState,
};
use clap::{Args, Subcommand};

use crate::{
    assistants::goes_to,
    grants,
    peers::shown,
    rules::note_flags,
    terminal::{
        CliError, Consent, Done, Pages, PagingArgs, Row, Screen, Session, Table, asking, forms, joined::Joined,
        notes::Notes,
    },
    terms::choice_lines,
};

commands! {
    Ask(AskArgs) => ask,
        Notes::json::<AskedJson>().example("allod ask Ana contact/me/phone --purpose delivery");
    Asks(AsksArgs) => asks, Notes::items::<AskJson>().example("allod asks");
    Answer(AnswerArgs) => answer, Notes::json::<GrantedJson>().example("allod asks --in");
    Decline(DeclineArgs) => decline, Notes::json::<DoneJson>().example("allod asks --in");
}

#[derive(Args)]
#[command(args_conflicts_with_subcommands = true, subcommand_negates_reqs = true)]
pub struct AskArgs {
    #[command(subcommand)]
    action: Option<AskAction>,
    #[command(flatten)]
    request: Option<NewAskArgs>,
}

#[derive(Subcommand)]
pub enum AskAction {
    Withdraw { ask: String },
    Everybody(Box<everybody::EverybodyArgs>),
}

#[derive(Args)]
pub struct NewAskArgs {
    #[arg(required = true)]
    peer: String,
    #[arg(value_name = "PATH")]
    paths: Vec<String>,
    #[arg(long, value_name = "PATH")]
    optional: Vec<String>,
    #[arg(long, required = true)]
    purpose: String,
    #[arg(long, value_name = "TEXT")]
    reason: Option<String>,
    #[arg(long, value_name = "TEXT")]
    benefit: Option<String>,
    #[arg(long, value_name = "TIME")]
    until: Option<String>,
    #[arg(long, value_parser = forms::MODES)]
    mode: Option<String>,
    #[arg(long, value_name = "REF")]
    terms: Option<String>,
}

async fn ask(session: &Session, args: AskArgs) -> Done {
    match args.action {
        Some(AskAction::Withdraw { ask }) => {
            return session.order(WithdrawAsk::new(&ask), msg!("ask-withdrawn", ask)).await;
        }
        Some(AskAction::Everybody(args)) => return everybody::ask(session, *args).await,
        None => {}
    }
    let Some(args) = args.request else { return Err(CliError::usage("cli-no-verb")) };
    if args.paths.is_empty() && args.optional.is_empty() {
        return Err(CliError::usage("cli-nothing-asked"));
    }
    let (purpose, until) = (forms::purpose(&args.purpose)?, session.typed_end(args.until.as_deref())?);
    let NewAskArgs { peer, paths: selectors, optional, reason, benefit, mode, terms, .. } = args;
    let request = SendAsk { peer, selectors, purpose, optional, reason, benefit, until, mode, terms };
    let answer = session.answer(&request).await?;
    let id = if answer.state == AskDelivery::Queued { "ask-queued" } else { "ask-sent" };
    session.say(msg!(id, ask = answer.ask, peer = request.peer))?;
    if request.mode.is_none() && forms::names_an_answer(&[request.selectors, request.optional].concat()) {
        session.say("answers-asked-once")?;
    }
    Ok(())
}

/// Lists the selectors of an ask, and marks the optional ones.
fn selectors(screen: &Screen, ask: &AskJson) -> String {
    let each = ask.selectors.iter().map(|item| {
        let selector = forms::text(&item.selector);
        if item.required { selector } else { screen.text(msg!("optional", selector)) }
    });
    each.joined(", ")
}

#[derive(Args)]
pub struct AsksArgs {
    #[command(subcommand)]
    action: Option<AsksAction>,
    #[arg(long = "in", conflicts_with = "outgoing")]
    incoming: bool,
    #[arg(long = "out")]
    outgoing: bool,
    #[command(flatten)]
    page: PagingArgs,
}

#[derive(Subcommand)]
pub enum AsksAction {
    Show { ask: String },
}

async fn asks(session: &Session, args: AsksArgs) -> Done {
    if let Some(AsksAction::Show { ask }) = args.action {
        return show(session, &ask).await;
    }
    let direction = args.incoming.then_some(AskWay::In).or(args.outgoing.then_some(AskWay::Out));
    Pages::new(session, ListAsks::new().direction(direction), &args.page).show(row, "no-asks").await
}

fn row(screen: &Screen, ask: &AskJson) -> Row {
    let details = ["column-benefit", "column-mode", "column-at", "column-declined-because", "column-grant"];
    properties(screen, ask).into_iter().filter(|(column, _)| !details.contains(column)).collect()
}

fn properties(screen: &Screen, ask: &AskJson) -> Row {
    row! {
        "column-ask" => forms::short(&ask.ask),
        "column-peer" => ask.peer,
        "column-direction" => screen.term("ask-direction", &ask.direction),
        "column-selectors" => selectors(screen, ask),
        "column-purpose" => screen.purpose(&ask.purpose),
        "column-reason" => ask.reason,
        "column-benefit" => ask.benefit,
        "column-mode" => screen.term("mode", &ask.mode),
        "column-until" => screen.until(&ask.until),
        "column-at" => screen.time(&ask.at),
        "column-state" => screen.term("ask-state", &ask.state),
        "column-declined-because" => ask.declined_because,
        "column-grant" => forms::short(&ask.grant),
    }
}

async fn show(session: &Session, id: &str) -> Done {
    let detail = session.answer(ShowAsk::new(id)).await?;
    let ask = &detail.ask;
    session.properties(&properties(session, ask))?;
    session.print_lines(choice_lines(session, &ask.ask, &ask.peer, detail.under.as_ref()))?;
    note_flags(session, &detail.flags);
    let AskDetailJson { ask, mut values, agent, .. } = with_alike(session, detail, asking::has_terminal()).await?;
    let unset = unset(&ask, &values);
    values.extend(unset.iter().map(|selector| no_value_yet(session, selector)));
    if !values.is_empty() {
        session.print("")?;
        let peer = forms::text(&ask.peer);
        let leaving = session.text(msg!("would-leave", peer = &*peer));
        let who = match agent {
            Some(agent) => goes_to(session, &agent.runs_at),
            None => shown::unproven_of(session, &peer).await,
        };
        session.print(&format!("{leaving} {who}"))?;
        session.table(values_table(session, &values))?;
    }
    if is_ours_to_answer(&ask) {
        // An optional field needs its own yes, so the suggested command leaves it out.
        let mut lent = lendable(&ask, &unset);
        lent.retain(|selector| is_preselected(&ask, selector));
        let lent = only(&lent);
        let part = unset.iter().any(|selector| is_field(selector)) && !lent.is_empty();
        session.print("")?;
        session.say(msg!(if part { "asks-next-part" } else { "asks-next" }, ask = &ask.ask, lent))?;
    }
    Ok(())
}

/// Offers to copy a similar value into each missing field. Returns the updated ask.
async fn with_alike(session: &Session, detail: AskDetailJson, may_ask: bool) -> Done<AskDetailJson> {
    let ask = &detail.ask;
    let mut items = Vec::new();
    for alike in detail.alike.iter().filter(|_| !session.is_json()) {
        let (selector, value) = (forms::text(&alike.selector), forms::value(&alike.value));
        let facts = facts!(peer = &ask.peer, selector = &selector, there = &alike.path, value = &value);
        if !may_ask {
            let escaped = if value.starts_with('@') { format!("@{value}") } else { value };
            let line = format!("{selector}={}", for_shell(&escaped));
            session.notice(msg!("ask-alike", line, ..facts));
        } else if session.confirm(msg!("ask-alike-copy", ..facts)).await? {
            items.push(SetItemJson::new(selector, value));
        }
    }
    if items.is_empty() {
        return Ok(detail);
    }
    session.json(SetFields::new(items)).await?;
    session.call(ShowAsk::new(ask.ask.as_str())).await
}

fn is_ours_to_answer(ask: &AskJson) -> bool {
    ask.state == AskState::Open && ask.direction == AskWay::In
}

/// Whether the selector names one field. A field can be lent only if it has a value, but a column can be lent while
/// empty.
fn is_field(selector: &str) -> bool {
    !selector.contains("/*/")
}

/// Returns the selector under which a value would be lent.
fn leaves_as(value: &FieldJson) -> &str {
    value.selector.as_ref().unwrap_or(&value.path)
}

fn asked(ask: &AskJson) -> impl Iterator<Item = &str> {
    ask.selectors.iter().map(|item| item.selector.as_str())
}

fn is_preselected(ask: &AskJson, selector: &str) -> bool {
    let mut items = ask.selectors.iter();
    items.any(|item| item.selector == selector && item.required && !item.delicate)
}

/// Returns the selectors of an open incoming ask that have no value here.
fn unset<'a>(ask: &'a AskJson, values: &[FieldJson]) -> Vec<&'a str> {
    if !is_ours_to_answer(ask) {
        return Vec::new();
    }
    asked(ask).filter(|selector| values.iter().all(|value| leaves_as(value) != *selector)).collect()
}

/// The selectors of an ask that can be lent now.
fn lendable<'a>(ask: &'a AskJson, unset: &[&str]) -> Vec<&'a str> {
    asked(ask).filter(|selector| !is_field(selector) || !unset.contains(selector)).collect()
}

/// Formats selectors as the options that follow `answer ASK`.
fn only(selectors: &[&str]) -> String {
    selectors.iter().map(|selector| format!("--only {}", for_shell(selector))).joined(" ")
}

/// Returns the placeholder row for a selector without a value.
fn no_value_yet(screen: &Screen, selector: &str) -> FieldJson {
    FieldJson { path: selector.to_owned(), value: screen.text("no-value-yet").into(), ..FieldJson::default() }
}

fn values_table(screen: &Screen, values: &[FieldJson]) -> Table {
    let row = |screen: &Screen, item: &FieldJson| {
        row! {
            "column-path" => item.path,
            "column-value" => screen.leaving_value(item),
        }
    };
    screen.tabulate(values, row)
}

#[derive(Args)]
pub struct AnswerArgs {
    ask: String,
    #[arg(long, value_name = "PATH")]
    only: Vec<String>,
    #[arg(long, value_name = "TIME")]
    until: Option<String>,
    #[arg(long, value_parser = forms::MODES)]
    mode: Option<String>,
    #[arg(long, value_name = "REF")]
    terms: Option<String>,
    #[arg(long, short)]
    yes: bool,
}

async fn answer(session: &Session, args: AnswerArgs) -> Done {
    let consent = asking::consent(args.yes);
    let until = session.typed_end(args.until.as_deref())?;
    let detail = session.call(ShowAsk::new(&args.ask)).await?;
    // An ask that has ended is refused before any question.
    if detail.ask.state != AskState::Open {
        return Err(Refusal::AskIsOver { id: detail.ask.ask, state: detail.ask.state.to_string() }.into());
    }
    if let Some(agent) = &detail.agent {
        return answer_assistant(session, &detail, agent, args).await;
    }
    let peer = forms::text(&detail.ask.peer);
    let mut unproven = None;
    if consent != Consent::Given {
        let known = session.call(ShowPeer::new(&peer)).await?;
        shown::can_be_lent_to(&known)?;
        consent.required()?;
        unproven = Some(shown::unproven(session, &known));
        say_who_asks(session, &detail.ask);
    }
    let under = detail.under.as_ref().filter(|_| args.terms.is_none() && !session.is_json());
    session.note_lines(choice_lines(session, &detail.ask.ask, &peer, under));
    if under.is_some_and(TermsChoiceJson::needs_answer) {
        return Err(Refusal::TermsDiffer { peer, id: detail.ask.ask }.into());
    }
    if session.has_reader(consent) {
        note_flags(session, &detail.flags);
    }
    let AskDetailJson { ask, mut values, .. } = with_alike(session, detail, consent == Consent::Asked).await?;
    let unset = unset(&ask, &values);
    let chosen = choose(session, &ask, &unset, args.only, consent).await?;
    if chosen.is_empty() {
        return Err(CliError::usage(msg!("cli-nothing-chosen", ask = args.ask)));
    }
    let is_chosen = |selector: &str| chosen.iter().any(|chosen| chosen == selector);
    let missing: Vec<&str> =
        unset.iter().copied().filter(|selector| is_field(selector) && is_chosen(selector)).collect();
    forms::check_answer_mode(args.mode.as_deref(), &chosen)?;
    if let Some(answer) = missing.iter().find(|selector| forms::names_an_answer(&[(**selector).to_owned()])) {
        // Reading it fails, and says what it lacks.
        session.json(ReadFields::new([answer])).await?;
    }
    if let Some(first) = missing.first() {
        let mut lent = lendable(&ask, &unset);
        lent.retain(|selector| is_chosen(selector));
        let message =
            msg!("cli-ask-no-value", ask = &ask.ask, missing = missing.join(", "), path = *first, lent = only(&lent));
        return Err(CliError::failed(Code::NotFound, message));
    }
    if session.has_reader(consent) {
        values.retain(|value| is_chosen(leaves_as(value)));
        if !values.is_empty() {
            let unset = unset.iter().filter(|selector| is_chosen(selector));
            values.extend(unset.map(|selector| no_value_yet(session, selector)));
        }
        let end = until.timestamp().or(ask.until.timestamp());
        let mode = args.mode.as_deref().or(Some(ask.mode.as_str()));
        let unproven = match unproven {
            Some(known) => known,
            None => shown::unproven_of(session, &peer).await,
        };
        let recipient = grants::Recipient { name: &peer, unproven: &unproven };
        grants::show_leaving(session, recipient, &values, &ask.purpose, end, mode, consent)?;
    }
    session.confirm_or_end(consent, msg!("grant-ask", peer)).await?;
    let request = AnswerAsk::new(args.ask).only(chosen).until(until).mode(args.mode).terms(args.terms);
    grants::say_granted(session, session.answer(request).await?)
}

/// Reminds the person of open asks after another command. A failure here does not fail that command.
pub async fn say_waiting(session: &Session) {
    if session.is_json() || !asking::has_terminal() {
        return;
    }
    let Ok(asks) = session.call(ListAsks::new().direction(AskWay::In).limit(500)).await else { return };
    let open: Vec<&AskJson> = asks.items.iter().filter(|ask| ask.state == AskState::Open).collect();
    match open[..] {
        [] => {}
        [ask] => session.notice(msg!("asked-of-you", peer = &ask.peer, count = asked(ask).count())),
        _ => session.notice(msg!("asks-wait", count = open.len())),
    }
}

/// Prints who asks, for what and why. This comes before the first prompt.
fn say_who_asks(screen: &Screen, ask: &AskJson) {
    let (reason, benefit) = (forms::text(&ask.reason), forms::text(&ask.benefit));
    let lines = [
        Some(msg!("answer-who", peer = &ask.peer, selectors = selectors(screen, ask))),
        Some(msg!("leaving-purpose", purpose = screen.purpose(&ask.purpose))),
        (!reason.is_empty()).then(|| msg!("answer-reason", reason)),
        (!benefit.is_empty()).then(|| msg!("answer-benefit", benefit)),
    ];
    screen.note(&String::from_iter(lines.into_iter().flatten().map(|line| screen.text(line) + "\n")));
}

/// Returns the selectors to lend: those in `--only`, or else the required ones and those that the person confirms.
///
/// Optional and delicate selectors need a confirmation. An optional field without a value is left out with a note.
pub async fn choose(
    session: &Session,
    ask: &AskJson,
    unset: &[&str],
    only: Vec<String>,
    consent: Consent,
) -> Done<Vec<String>> {
    if !only.is_empty() {
        return Ok(only);
    }
    let mut chosen = Vec::new();
    for item in &ask.selectors {
        let selector = item.selector.as_str();
        let asking = !item.required && consent == Consent::Asked;
        if asking && is_field(selector) && unset.contains(&selector) {
            session.notice(msg!("answer-left-out", selector));
            continue;
        }
        let lent = match (item.delicate, consent) {
            (true, Consent::Given) => {
                session.remark(msg!("answer-delicate-left-out", selector));
                false
            }
            (true, _) => session.confirm(msg!("answer-delicate-ask", selector)).await?,
            (false, Consent::Given) => true,
            (false, _) => item.required || session.confirm(msg!("answer-optional-ask", selector)).await?,
        };
        if lent {
            chosen.push(selector.to_owned());
        }
    }
    Ok(chosen)
}

#[derive(Args)]
pub struct DeclineArgs {
    ask: String,
    #[arg(long, value_name = "TEXT")]
    reason: Option<String>,
}

async fn decline(session: &Session, args: DeclineArgs) -> Done {
    session.order(DeclineAsk::new(&args.ask).reason(args.reason), msg!("decline-done", ask = args.ask)).await
}

/// Answers an assistant's ask. Fields without a value are left out, since an assistant can only guess at paths.
async fn answer_assistant(session: &Session, detail: &AskDetailJson, agent: &AgentAskJson, args: AnswerArgs) -> Done {
    let (ask, until) = (&detail.ask, session.typed_end(args.until.as_deref())?);
    let (now, consent) = (time_text::now(), asking::consent(args.yes));
    let usual = now.after(Duration::from_secs(60 * agent.minutes).min(AGENT_LOAN));
    let end = until.timestamp().unwrap_or(usual);
    if end > now.after(AGENT_LOAN_MAX) {
        return Err(Refusal::AgentTerms { peer: ask.peer.clone() }.into());
    }
    let facts = facts!(peer = &ask.peer, ask = &ask.ask, until = session.moment(end));
    if detail.values.is_empty() {
        return Err(CliError::failed(Code::NotFound, msg!("agent-no-values", ..facts)));
    }
    let mut only = choose(session, ask, &[], args.only.clone(), consent).await?;
    only.retain(|path| args.only.contains(path) || detail.values.iter().any(|value| value.path == *path));
    if only.is_empty() {
        return Err(CliError::usage(msg!("cli-nothing-chosen", ..facts)));
    }
    if session.has_reader(consent) {
        let values = Vec::from_iter(detail.values.iter().filter(|value| only.contains(&value.path)).cloned());
        session.notice(msg!("agent-would-get", ..facts));
        session.note(&session.draw(values_table(session, &values)));
        session.notice(msg!("leaving-purpose", purpose = session.purpose(&ask.purpose)));
        let reason = session.text(msg!("agent-quoted", reason = forms::text(&ask.reason)));
        session.note(&format!("{reason} {}\n{}", session.text("agent-own-words"), goes_to(session, &agent.runs_at)));
    }
    session.confirm_or_end(consent, msg!("grant-ask", ..facts)).await?;
    // `--yes` gives only the first confirmation. A loan of more than an hour needs a second one.
    if end > now.after(AGENT_LOAN) {
        session.confirm_or_end(Consent::Asked, msg!("agent-longer-ask", ..facts)).await?;
    }
    let request = AnswerAsk::new(&ask.ask).only(only).until(until).mode(args.mode);
    let granted = session.answer(request).await?;
    session.say(msg!(
        "agent-lent",
        quoted = for_shell(&ask.peer),
        peer = &ask.peer,
        until = session.time(&granted.until)
    ))
}
