//! The commands `ask`, `asks`, `answer` and `decline`. An ask is a request for a grant.

mod everybody;

use std::time::Duration;

use allod_api::{
    AgentAskJson, AnswerAsk, AskDelivery, AskDetailJson, AskJson, AskWay, AskedJson, DeclineAsk,
    DoneJson, FieldJson, GrantedJson, ListAsks, MaybeTime, ReadFields, SendAsk, SetFields,
    SetItemJson, ShowAsk, ShowPeer, TermsChoiceJson, Text, WithdrawAsk, Word, value_text,
};
use allod_formats::time_text;
use allod_messages::{for_shell, plain};
use allod_protocol::{
    model::{
        limits::{AGENT_LOAN, AGENT_LOAN_MAX},
        refusal::{Code, Refusal},
    },
    step::command::AskState,
};
use clap::{Args, Subcommand};
use itertools::Itertools;

use crate::{
    assistants::goes_to,
    grants,
    peers::shown,
    rules::note_flags,
    terminal::{
        CliError, Consent, Done, PagingArgs, Row, Session, Table,
        arguments::Until,
        asking::{self, ask_yes_no},
        forms::{
            self, check_answer_mode, end_time, is_answer, leaving_value, safe_text, short_form,
            typed_purpose,
        },
        notes::Notes,
        row::tabulate,
        screen::{
            draw, is_json, note, note_lines, notice, print, print_lines, print_properties,
            purpose_name, remark, say, say_apart, show_table, term, translate,
        },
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
    #[arg(required = true)]
    peer: Option<String>,
    #[command(flatten)]
    request: Option<NewAskArgs>,
}

#[derive(Subcommand)]
pub enum AskAction {
    Withdraw { ask: String },
    Everybody(Box<everybody::EverybodyArgs>),
}

// Clap sees that an optional group was given only if it has no flattened part, so `until` stands
// here itself.
#[derive(Args)]
pub struct NewAskArgs {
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

impl NewAskArgs {
    /// Checks what was typed, and makes the request to this peer.
    fn into_request(self, peer: String) -> Done<SendAsk> {
        let Self {
            paths: selectors,
            optional,
            purpose,
            reason,
            benefit,
            until,
            mode,
            terms,
        } = self;

        if selectors.is_empty() && optional.is_empty() {
            return Err(CliError::usage("cli-nothing-asked"));
        }

        let purpose = typed_purpose(&purpose)?;
        let until = Until { until }.end()?;
        Ok(SendAsk::new(peer, selectors, purpose)
            .optional(optional)
            .reason(reason)
            .benefit(benefit)
            .until(until)
            .mode(mode.as_deref().map(Word::parse))
            .terms(terms))
    }
}

async fn ask(session: &Session, args: AskArgs) -> Done {
    let request = match (args.action, args.peer.zip(args.request)) {
        (Some(AskAction::Withdraw { ask }), _) => {
            return session
                .order(WithdrawAsk::new(&ask), msg!("ask-withdrawn", ask))
                .await;
        }
        (Some(AskAction::Everybody(args)), _) => return everybody::ask(session, *args).await,
        (None, Some((peer, args))) => args.into_request(peer)?,
        (None, None) => return Err(CliError::usage("cli-no-verb")),
    };

    let answer = session.answer(&request).await?;
    let id = if answer.state == AskDelivery::Queued {
        "ask-queued"
    } else {
        "ask-sent"
    };
    say(msg!(id, ask = answer.ask, peer = request.peer))?;

    let mut all_selectors = request.selectors.iter().chain(&request.optional);
    if request.mode.is_none() && all_selectors.any(|selector| is_answer(selector)) {
        say("answers-asked-once")?;
    }
    Ok(())
}

/// Lists the selectors of an ask, and marks the optional ones.
fn selectors(ask: &AskJson) -> String {
    let mut labels = ask.selectors.iter().map(|item| {
        let selector = plain(&item.selector);
        if item.required {
            selector
        } else {
            translate(msg!("optional", selector))
        }
    });
    labels.join(", ")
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

    let direction = if args.incoming {
        Some(AskWay::In)
    } else if args.outgoing {
        Some(AskWay::Out)
    } else {
        None
    };
    session
        .pages(ListAsks::new().direction(direction), &args.page)
        .show("no-asks", row)
        .await
}

fn row(ask: &AskJson) -> Row {
    let details = [
        "column-benefit",
        "column-mode",
        "column-at",
        "column-declined-because",
        "column-grant",
    ];
    properties(ask)
        .into_iter()
        .filter(|(column, _)| !details.contains(column))
        .collect()
}

fn properties(ask: &AskJson) -> Row {
    row! {
        "column-ask" => short_form(&ask.ask),
        "column-peer" => ask.peer,
        "column-direction" => term("ask-direction", &ask.direction),
        "column-selectors" => selectors(ask),
        "column-purpose" => purpose_name(&ask.purpose),
        "recipients-column" => crate::recipients::names(&ask.recipients),
        "column-reason" => ask.reason,
        "column-benefit" => ask.benefit,
        "column-mode" => term("mode", &ask.mode),
        "column-until" => end_time(&ask.until),
        "column-at" => ask.at,
        "column-state" => term("ask-state", &ask.state),
        "column-declined-because" => ask.declined_because,
        "column-grant" => short_form(&ask.grant),
    }
}

/// Prints an ask with its terms, the values that it would get, and how to answer it.
async fn show(session: &Session, id: &str) -> Done {
    let detail = session.answer(ShowAsk::new(id)).await?;
    let ask = &detail.ask;
    print_properties(&properties(ask))?;
    print_lines(choice_lines(&ask.ask, &ask.peer, detail.under.as_ref()))?;
    print_lines(crate::recipients::asked(ask))?;
    note_flags(&detail.flags);

    let AskDetailJson {
        ask,
        mut values,
        agent,
        ..
    } = with_alike(session, detail, asking::has_terminal()).await?;
    let unset = unset(&ask, &values);
    values.extend(unset.iter().map(|selector| no_value_yet(selector)));

    if !values.is_empty() {
        print("")?;
        let heading = translate(msg!("would-leave", peer = &ask.peer));
        let identity = match agent {
            Some(agent) => goes_to(&agent.runs_at),
            None => shown::unproven_of(session, &ask.peer).await,
        };
        print(&format!("{heading} {identity}"))?;
        show_table(values_table(&values))?;
    }

    if is_ours_to_answer(&ask) {
        suggest_answer_command(&ask, &unset)?;
    }
    Ok(())
}

/// Prints the command that answers an ask, of which the selectors `unset` have no value.
fn suggest_answer_command(ask: &AskJson, unset: &[&str]) -> Done {
    // An optional field needs its own confirmation, so the command leaves it out.
    let mut selectors = lendable(ask, unset);
    selectors.retain(|selector| is_preselected(ask, selector));
    let options = only(&selectors);

    let is_partial = unset.iter().any(|selector| is_field(selector)) && !options.is_empty();
    let id = if is_partial {
        "asks-next-part"
    } else {
        "asks-next"
    };
    say_apart(msg!(id, ask = &ask.ask, lent = options))
}

/// Offers to copy a similar value into each missing field. Returns the updated ask.
async fn with_alike(
    session: &Session,
    detail: AskDetailJson,
    may_ask: bool,
) -> Done<AskDetailJson> {
    if is_json() {
        return Ok(detail);
    }

    let ask = &detail.ask;
    let mut items = Vec::new();
    for alike in &detail.alike {
        let selector = safe_text(&alike.selector);
        let value = value_text(&alike.value);
        let facts = facts!(
            peer = &ask.peer,
            selector = &selector,
            there = &alike.path,
            value = &value
        );
        if !may_ask {
            let escaped = if value.starts_with('@') {
                format!("@{value}")
            } else {
                value
            };
            let line = format!("{selector}={}", for_shell(&escaped));
            notice(msg!("ask-alike", line, ..facts));
        } else if ask_yes_no(msg!("ask-alike-copy", ..facts)).await? {
            items.push(SetItemJson::new(selector, value));
        }
    }

    if items.is_empty() {
        return Ok(detail);
    }

    session.json(SetFields::new(items)).await?;
    session.call(ShowAsk::new(&ask.ask)).await
}

fn is_ours_to_answer(ask: &AskJson) -> bool {
    ask.state == AskState::Open && ask.direction == AskWay::In
}

/// Whether the selector names one field. A field can be lent only if it has a value, but a column
/// can be lent while empty.
fn is_field(selector: &str) -> bool {
    !allod_messages::things::is_column(selector)
}

/// Returns the selector under which a value would be lent.
fn leaves_as(value: &FieldJson) -> &str {
    value.selector.as_ref().unwrap_or(&value.path)
}

fn asked(ask: &AskJson) -> impl Iterator<Item = &str> {
    ask.selectors.iter().map(|item| item.selector.as_str())
}

/// Whether the selector is lent without a confirmation of its own: it is required and not
/// sensitive.
fn is_preselected(ask: &AskJson, selector: &str) -> bool {
    ask.selectors
        .iter()
        .any(|item| item.selector == selector && item.required && !item.delicate)
}

/// Returns the selectors of an open incoming ask that have no value here.
fn unset<'a>(ask: &'a AskJson, values: &[FieldJson]) -> Vec<&'a str> {
    if !is_ours_to_answer(ask) {
        return Vec::new();
    }
    asked(ask)
        .filter(|selector| values.iter().all(|value| leaves_as(value) != *selector))
        .collect()
}

/// The selectors of an ask that can be lent now.
fn lendable<'a>(ask: &'a AskJson, unset: &[&str]) -> Vec<&'a str> {
    asked(ask)
        .filter(|selector| !is_field(selector) || !unset.contains(selector))
        .collect()
}

/// Formats selectors as the options that follow `answer ASK`.
fn only(selectors: &[&str]) -> String {
    selectors
        .iter()
        .map(|selector| format!("--only {}", for_shell(selector)))
        .join(" ")
}

/// Returns the placeholder row for a selector without a value.
fn no_value_yet(selector: &str) -> FieldJson {
    FieldJson {
        path: selector.to_owned(),
        value: translate("no-value-yet").into(),
        ..FieldJson::default()
    }
}

fn values_table<'a>(values: impl IntoIterator<Item = &'a FieldJson>) -> Table {
    tabulate(values, |item| {
        row! {
            "column-path" => item.path,
            "column-value" => leaving_value(item),
        }
    })
}

#[derive(Args)]
pub struct AnswerArgs {
    ask: String,
    #[arg(long, value_name = "PATH")]
    only: Vec<String>,
    #[command(flatten)]
    until: Until,
    #[arg(long, value_parser = forms::MODES)]
    mode: Option<String>,
    #[arg(long, value_name = "REF")]
    terms: Option<String>,
    #[command(flatten)]
    consent: Consent,
}

/// Answers an ask with a grant, after the person has chosen the selectors and seen the values.
async fn answer(session: &Session, args: AnswerArgs) -> Done {
    let consent = args.consent;
    let until = args.until.end()?;
    let detail = session.call(ShowAsk::new(&args.ask)).await?;

    // An ask that has ended is refused before any question.
    if detail.ask.state != AskState::Open {
        return Err(Refusal::AskIsOver {
            id: detail.ask.ask,
            state: detail.ask.state.to_string(),
        }
        .into());
    }

    if let Some(agent) = &detail.agent {
        return answer_assistant(session, &detail, agent, args).await;
    }

    let peer = safe_text(&detail.ask.peer);
    let mut identity = None;
    if !consent.yes {
        let peer_details = session.call(ShowPeer::new(&peer)).await?;
        shown::can_be_lent_to(&peer_details)?;
        consent.required()?;
        identity = Some(shown::unproven(&peer_details));
        say_who_asks(&detail.ask);
    }

    let terms_choice = if args.terms.is_none() && !is_json() {
        detail.under.as_ref()
    } else {
        None
    };
    note_lines(choice_lines(&detail.ask.ask, &peer, terms_choice));
    if terms_choice.is_some_and(TermsChoiceJson::needs_answer) {
        return Err(Refusal::TermsDiffer {
            peer,
            id: detail.ask.ask,
        }
        .into());
    }

    if consent.has_reader() {
        note_lines(crate::recipients::asked(&detail.ask));
        note_flags(&detail.flags);
    }

    let AskDetailJson {
        ask, mut values, ..
    } = with_alike(session, detail, consent.is_asked()).await?;
    let unset = unset(&ask, &values);
    let chosen = choose(&ask, &unset, args.only, consent).await?;
    if chosen.is_empty() {
        return Err(CliError::usage(msg!("cli-nothing-chosen", ask = args.ask)));
    }

    check_answer_mode(args.mode.as_deref(), &chosen)?;
    require_values(session, &ask, &chosen, &unset).await?;

    if consent.has_reader() {
        let is_chosen = |selector: &str| chosen.iter().any(|chosen| chosen == selector);
        values.retain(|value| is_chosen(leaves_as(value)));
        if !values.is_empty() {
            let unset = unset.iter().filter(|selector| is_chosen(selector));
            values.extend(unset.map(|selector| no_value_yet(selector)));
        }

        let end = until.or(ask.until.timestamp());
        let mode = args.mode.as_deref().or(Some(ask.mode.as_str()));
        let identity = match identity {
            Some(identity) => identity,
            None => shown::unproven_of(session, &peer).await,
        };
        let recipient = grants::Recipient {
            name: &peer,
            unproven: &identity,
        };
        grants::show_leaving(recipient, &values, &ask.purpose, end, mode, consent)?;
    }

    consent.confirm(msg!("grant-ask", peer)).await?;
    let request = AnswerAsk::new(args.ask)
        .only(chosen)
        .until(until)
        .mode(args.mode.as_deref().map(Word::parse))
        .terms(args.terms);
    grants::say_granted(session.answer(request).await?)
}

/// Fails if one of the `chosen` fields is among those without a value. The error says how to set
/// it, and how to lend the others without it.
async fn require_values(
    session: &Session,
    ask: &AskJson,
    chosen: &[String],
    unset: &[&str],
) -> Done {
    let is_chosen = |selector: &str| chosen.iter().any(|chosen| chosen == selector);
    let missing = unset
        .iter()
        .copied()
        .filter(|selector| is_field(selector) && is_chosen(selector))
        .collect_vec();
    let Some(&first) = missing.first() else {
        return Ok(());
    };

    if let Some(answer) = missing.iter().find(|selector| is_answer(selector)) {
        // Reading a computed answer fails with an error that names the missing input.
        session.json(ReadFields::new([answer])).await?;
    }

    // A value that exists for one peer only is set at a path with that peer's id.
    let path = if allod_messages::things::is_only_for(first) {
        let peer = session.call(ShowPeer::new(safe_text(&ask.peer))).await?;
        allod_messages::things::filled_in_at(first, &peer.id)
    } else {
        first.to_owned()
    };
    let missing = missing
        .iter()
        .map(|&selector| {
            if selector == first {
                path.as_str()
            } else {
                selector
            }
        })
        .join(", ");

    let mut others = lendable(ask, unset);
    others.retain(|selector| is_chosen(selector));
    let message = msg!(
        "cli-ask-no-value",
        ask = &ask.ask,
        missing,
        path,
        lent = only(&others)
    );
    Err(CliError::failed(Code::NotFound, message))
}

/// Reminds the person of open asks after another command. A failure here does not fail that
/// command.
pub async fn say_waiting(session: &Session) {
    if is_json() || !asking::has_terminal() {
        return;
    }

    let request = ListAsks::new().direction(AskWay::In).limit(500);
    let Ok(asks) = session.call(request).await else {
        return;
    };

    let open = asks
        .items
        .iter()
        .filter(|ask| ask.state == AskState::Open)
        .collect_vec();
    match open[..] {
        [] => {}
        [ask] => notice(msg!(
            "asked-of-you",
            peer = &ask.peer,
            count = ask.selectors.len()
        )),
        _ => notice(msg!("asks-wait", count = open.len())),
    }
}

/// Prints who asks, for what and why. This comes before the first prompt.
fn say_who_asks(ask: &AskJson) {
    let mut lines = vec![
        translate(msg!(
            "answer-who",
            peer = &ask.peer,
            selectors = selectors(ask)
        )),
        translate(msg!(
            "leaving-purpose",
            purpose = purpose_name(&ask.purpose)
        )),
    ];

    let reason = safe_text(&ask.reason);
    if !reason.is_empty() {
        lines.push(translate(msg!("answer-reason", reason)));
    }
    let benefit = safe_text(&ask.benefit);
    if !benefit.is_empty() {
        lines.push(translate(msg!("answer-benefit", benefit)));
    }

    note_lines(lines);
    note("");
}

/// Returns the selectors to lend: those in `--only`, or else the required ones and those that the
/// person confirms.
///
/// Optional and delicate selectors need a confirmation. An optional field without a value is left
/// out with a note.
pub async fn choose(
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
        let needs_prompt = !item.required && consent.is_asked();
        if needs_prompt && is_field(selector) && unset.contains(&selector) {
            notice(msg!("answer-left-out", selector));
            continue;
        }

        let is_chosen = match (item.delicate, consent.yes) {
            (true, true) => {
                remark(msg!("answer-delicate-left-out", selector));
                false
            }
            (true, false) => ask_yes_no(msg!("answer-delicate-ask", selector)).await?,
            (false, true) => true,
            (false, false) => {
                item.required || ask_yes_no(msg!("answer-optional-ask", selector)).await?
            }
        };

        if is_chosen {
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
    let request = DeclineAsk::new(&args.ask).reason(args.reason);
    session
        .order(request, msg!("decline-done", ask = args.ask))
        .await
}

/// Answers an assistant's ask. Fields without a value are left out, since an assistant can only
/// guess at paths.
async fn answer_assistant(
    session: &Session,
    detail: &AskDetailJson,
    agent: &AgentAskJson,
    args: AnswerArgs,
) -> Done {
    let ask = &detail.ask;
    let until = args.until.end()?;
    let now = time_text::now();
    let consent = args.consent;

    let default_end = now.after(Duration::from_secs(60 * agent.minutes).min(AGENT_LOAN));
    let end = until.unwrap_or(default_end);
    if end > now.after(AGENT_LOAN_MAX) {
        return Err(Refusal::AgentTerms {
            peer: ask.peer.clone(),
        }
        .into());
    }

    let facts = facts!(peer = &ask.peer, ask = &ask.ask, until = end);
    if detail.values.is_empty() {
        return Err(CliError::failed(
            Code::NotFound,
            msg!("agent-no-values", ..facts),
        ));
    }

    let mut only = choose(ask, &[], args.only.clone(), consent).await?;
    only.retain(|path| {
        args.only.contains(path) || detail.values.iter().any(|value| value.path == *path)
    });
    if only.is_empty() {
        return Err(CliError::usage(msg!("cli-nothing-chosen", ..facts)));
    }

    if consent.has_reader() {
        let values = detail
            .values
            .iter()
            .filter(|value| only.contains(&value.path));
        notice(msg!("agent-would-get", ..facts));
        note(&draw(values_table(values)));
        notice(msg!(
            "leaving-purpose",
            purpose = purpose_name(&ask.purpose)
        ));
        let reason = translate(msg!("agent-quoted", reason = ask.reason.as_text()));
        note(&format!(
            "{reason} {}\n{}",
            translate("agent-own-words"),
            goes_to(&agent.runs_at)
        ));
    }

    consent.confirm(msg!("grant-ask", ..facts)).await?;
    // `--yes` gives only the first confirmation. A grant of more than an hour needs a second one.
    if end > now.after(AGENT_LOAN) {
        if Consent::default().is_missing() {
            return Err(CliError::usage("agent-longer-needs-terminal"));
        }
        asking::require_yes(msg!("agent-longer-ask", ..facts)).await?;
    }

    let request = AnswerAsk::new(&ask.ask)
        .only(only)
        .until(until)
        .mode(args.mode.as_deref().map(Word::parse));
    let granted = session.answer(request).await?;
    say(msg!(
        "agent-lent",
        quoted = for_shell(&ask.peer),
        peer = &ask.peer,
        until = granted.until
    ))
}
