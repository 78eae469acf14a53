//! The commands `ask` and `request`. An ask is a request for a grant.

mod everybody;

use std::time::Duration;

use allod_api::{
    AgentAskJson, AnswerAsk, AskDelivery, AskDetailJson, AskJson, AskWay, DeclineAsk, FieldJson,
    ListAsks, ListOlderLoans, MaybeTime, PreviewGrant, ReadFields, SendAsk, SetFields, SetItemJson,
    ShowAsk, ShowPeer, TermsChoiceJson, Text, WithdrawAsk, Word, value_text,
};
use allod_messages::{
    fields::{address_around, as_strs, filled_in_at, is_column, is_only_for},
    for_shell, plain,
    terms::mode_id,
};
use allod_protocol::{
    model::{
        limits::{AGENT_GRANT_DURATION, AGENT_GRANT_DURATION_MAX},
        refusal::{Code, Refusal},
    },
    sharing::grant::check_lease,
    step::command::AskState,
};
use allod_text::time_text;
use clap::{Args, Subcommand};
use itertools::Itertools;

use crate::{
    addresses,
    assistants::describe_destination,
    grants, passing_on,
    peers::descriptions,
    rules::warn_of_flags,
    terminal::{
        CliError, CliResult, Consent, Row, Session, Table,
        arguments::{InOutArgs, UntilArg},
        formatting::{
            self, format_end_time, format_value_to_share, is_computed_answer, parse_purpose,
            safe_text, short_id,
        },
        prompt::{self, ask_yes_no},
        row::tabulate,
        screen::{
            eprint_line, eprint_lines, eprint_message, eprint_unless_json, is_json, print,
            print_lines, print_message, print_paragraph, print_properties, purpose_name,
            render_table, show_table, translate, translate_word,
        },
    },
    terms::terms_choice_lines,
};

#[derive(Args)]
#[command(args_conflicts_with_subcommands = true, subcommand_negates_reqs = true)]
pub struct AskArgs {
    #[command(subcommand)]
    action: Option<AskAction>,
    #[arg(required = true)]
    peer: Option<String>,
    #[command(flatten)]
    request: Option<NewAskArgs>,
    #[arg(long, value_name = "DURATION")]
    lease: Option<String>,
}

#[derive(Subcommand)]
pub enum AskAction {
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
    #[arg(long, value_parser = formatting::MODES)]
    mode: Option<String>,
    #[arg(long, value_name = "REF")]
    terms: Option<String>,
}

impl NewAskArgs {
    /// Checks what was typed, and makes the request to this peer.
    fn into_request(self, peer: String) -> CliResult<SendAsk> {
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

        let purpose = parse_purpose(&purpose)?;
        let until = UntilArg { until }.parse_future()?;
        Ok(SendAsk::new(peer, selectors, purpose)
            .optional(optional)
            .reason(reason)
            .benefit(benefit)
            .until(until)
            .mode(mode.as_deref().map(Word::parse))
            .terms(terms))
    }
}

pub async fn ask(session: &Session, args: AskArgs) -> CliResult {
    let lease = formatting::parse_duration_option("--lease", args.lease.as_deref())?;
    let request = match (args.action, args.peer.zip(args.request)) {
        (Some(AskAction::Everybody(args)), _) => {
            return everybody::ask_everybody(session, *args).await;
        }
        (None, Some((peer, args))) => args
            .into_request(peer)?
            .lease_s(lease.map(|lease| lease.as_secs())),
        (None, None) => {
            return Err(CliError::usage(msg!(
                "cli-no-verb",
                help = "allod ask --help"
            )));
        }
    };

    let answer = session.call_or_print_json(&request).await?;
    let id = if answer.state == AskDelivery::Queued {
        "ask-queued"
    } else {
        "ask-sent"
    };
    print_message(msg!(id, ask = answer.ask, peer = request.peer))?;

    let mut all_selectors = request.selectors.iter().chain(&request.optional);
    if request.mode.is_none() && all_selectors.any(|selector| is_computed_answer(selector)) {
        print_message("answers-asked-once")?;
    }
    Ok(())
}

/// Lists the selectors of an ask, and marks the optional ones.
fn format_selectors(ask: &AskJson) -> String {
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

#[derive(Subcommand)]
pub enum AsksAction {
    List(InOutArgs),
    Show { ask: String },
    Withdraw { ask: String },
}

pub async fn asks(session: &Session, action: AsksAction) -> CliResult {
    match action {
        AsksAction::List(args) => list(session, args).await,
        AsksAction::Show { ask } => show_ask(session, &ask).await,
        AsksAction::Withdraw { ask } => {
            session
                .call_and_report(WithdrawAsk::new(&ask), msg!("ask-withdrawn", ask))
                .await
        }
    }
}

async fn list(session: &Session, args: InOutArgs) -> CliResult {
    let direction = args.direction(AskWay::In, AskWay::Out);
    session
        .paged_listing(ListAsks::new().direction(direction), &args.page)
        .print("no-asks", summary_row)
        .await
}

pub fn summary_row(ask: &AskJson) -> Row {
    row! {
        "column-ask" => short_id(&ask.ask),
        "column-peer" => ask.peer,
        "column-direction" => translate_word(&ask.direction, direction_id),
        "column-selectors" => format_selectors(ask),
        "column-purpose" => purpose_name(&ask.purpose),
        "column-state" => translate_word(&ask.state, state_id),
    }
}

fn detail_row(ask: &AskJson) -> Row {
    row! {
        "column-ask" => short_id(&ask.ask),
        "column-peer" => ask.peer,
        "column-direction" => translate_word(&ask.direction, direction_id),
        "column-selectors" => format_selectors(ask),
        "column-purpose" => purpose_name(&ask.purpose),
        "recipients-column" => passing_on::join_names(&ask.recipients),
        "column-reason" => ask.reason,
        "column-benefit" => ask.benefit,
        "column-mode" => translate_word(&ask.mode, mode_id),
        "column-until" => format_end_time(&ask.until),
        "ask-lease" => ask.lease_s.map(|lease_s| translate(msg!("ask-lease-days", days = lease_s / 86_400))),
        "column-at" => ask.at,
        "column-state" => translate_word(&ask.state, state_id),
        "column-declined-because" => ask.declined_because,
        "column-grant" => short_id(&ask.grant),
    }
}

const fn direction_id(direction: AskWay) -> &'static str {
    match direction {
        AskWay::In => "ask-direction-in",
        AskWay::Out => "ask-direction-out",
    }
}

const fn state_id(state: AskState) -> &'static str {
    match state {
        AskState::Open => "ask-state-open",
        AskState::Granted => "ask-state-granted",
        AskState::Partly => "ask-state-partly",
        AskState::Declined => "ask-state-declined",
        AskState::Withdrawn => "ask-state-withdrawn",
    }
}

/// Prints an ask with its terms, the values that it would get, and how to answer it.
async fn show_ask(session: &Session, id: &str) -> CliResult {
    let request = ShowAsk::new(id);
    let detail = session.call_or_print_json(&request).await?;
    let ask = &detail.ask;
    print_properties(&detail_row(ask))?;
    print_lines(terms_choice_lines(
        &ask.ask,
        &ask.peer,
        detail.under.as_ref(),
    ))?;
    print_lines(passing_on::describe_for_ask(ask))?;
    warn_of_flags(&detail.flags);
    descriptions::warn_of_namesake(detail.namesake.as_ref());

    if let Some(order) = &ask.order
        && is_open_and_incoming(ask)
        && detail.order_address.is_none()
    {
        return print_paragraph(msg!("parcel-ask-where", order, ask = &ask.ask));
    }

    let AskDetailJson {
        ask,
        mut values,
        agent,
        missing,
        ..
    } = offer_similar_values(session, request, detail, prompt::has_terminal()).await?;
    let unset = as_strs(&missing);
    values.extend(unset.iter().map(|selector| placeholder_field(selector)));

    if !values.is_empty() {
        print("")?;
        let heading = translate(msg!("would-leave", peer = &ask.peer));
        let identity = match agent {
            Some(agent) => describe_destination(&agent.runs_at),
            None => descriptions::fetch_identity_description(session, &ask.peer).await,
        };
        print(&format!("{heading} {identity}"))?;
        show_table(values_table(&values))?;
    }

    if is_open_and_incoming(&ask) {
        suggest_answer_command(&ask, &unset)?;
    }
    Ok(())
}

/// Prints the command that answers an ask, of which the selectors `unset` have no value.
fn suggest_answer_command(ask: &AskJson, unset: &[&str]) -> CliResult {
    // An optional field needs its own confirmation, so the command leaves it out.
    let mut selectors = lendable_selectors(ask, unset);
    selectors.retain(|selector| is_preselected(ask, selector));
    let options = format_only_options(&selectors);

    let is_partial = unset.iter().any(|selector| is_field(selector)) && !options.is_empty();
    let id = if is_partial {
        "asks-next-part"
    } else {
        "asks-next"
    };
    print_paragraph(msg!(id, ask = &ask.ask, lent = options))
}

/// Offers to copy a similar value into each missing field. Returns the updated ask, for which it
/// sends the `request` again.
async fn offer_similar_values(
    session: &Session,
    mut request: ShowAsk,
    detail: AskDetailJson,
    may_ask: bool,
) -> CliResult<AskDetailJson> {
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
            eprint_message(msg!("ask-alike", line, ..facts));
        } else if ask_yes_no(msg!("ask-alike-copy", ..facts)).await? {
            items.push(SetItemJson::new(selector, value));
        }
    }

    if items.is_empty() {
        return Ok(detail);
    }

    session.call_raw(SetFields::new(items)).await?;
    request.id.clone_from(&ask.ask);
    session.call(request).await
}

fn is_open_and_incoming(ask: &AskJson) -> bool {
    ask.state == AskState::Open && ask.direction == AskWay::In
}

/// Whether the selector names one field. A field can be lent only if it has a value, but a column
/// can be lent while empty.
fn is_field(selector: &str) -> bool {
    !is_column(selector)
}

/// Returns the selector under which a value would be lent.
fn selector_of(value: &FieldJson) -> &str {
    value.selector.as_ref().unwrap_or(&value.path)
}

fn requested_selectors(ask: &AskJson) -> impl Iterator<Item = &str> {
    ask.selectors.iter().map(|item| item.selector.as_str())
}

/// Whether the selector is lent without a confirmation of its own: it is required and not
/// sensitive.
fn is_preselected(ask: &AskJson, selector: &str) -> bool {
    ask.selectors
        .iter()
        .any(|item| item.selector == selector && item.required && !item.delicate)
}

/// The selectors of an ask that can be lent now.
fn lendable_selectors<'a>(ask: &'a AskJson, unset: &[&str]) -> Vec<&'a str> {
    requested_selectors(ask)
        .filter(|selector| !is_field(selector) || !unset.contains(selector))
        .collect()
}

/// Formats selectors as the options that follow `request answer ASK`.
fn format_only_options(selectors: &[&str]) -> String {
    selectors
        .iter()
        .map(|selector| format!("--only {}", for_shell(selector)))
        .join(" ")
}

/// Returns the placeholder row for a selector without a value.
fn placeholder_field(selector: &str) -> FieldJson {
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
            "column-value" => format_value_to_share(item),
        }
    })
}

#[derive(Args)]
pub struct AnswerArgs {
    ask: String,
    #[arg(long, value_name = "PATH")]
    only: Vec<String>,
    #[command(flatten)]
    until: UntilArg,
    #[arg(long, value_parser = formatting::MODES)]
    mode: Option<String>,
    #[arg(long, value_name = "DURATION")]
    lease: Option<String>,
    #[arg(long, value_name = "REF")]
    terms: Option<String>,
    #[arg(long, value_name = "RECORD")]
    address: Option<String>,
    #[command(flatten)]
    consent: Consent,
}

/// Answers an ask with a grant, after the person has chosen the selectors and seen the values.
pub async fn answer(session: &Session, args: AnswerArgs) -> CliResult {
    let consent = args.consent;
    let until = args.until.parse_future()?;
    let lease = formatting::parse_duration_option("--lease", args.lease.as_deref())?;
    check_lease(lease)?;
    let lease_s = lease.map(|lease| lease.as_secs());
    let request = ShowAsk::new(&args.ask)
        .only(&args.only)
        .address(args.address.as_deref());
    let detail = session.call(&request).await?;

    // An ask that has ended is refused before any question, unless this adds what was left out.
    if detail.ask.state != AskState::Open && detail.chosen.is_empty() {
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
        let peer_details = session.load_peer(&peer).await?;
        descriptions::require_can_receive_grant(&peer_details)?;
        consent.require_obtainable()?;
        identity = Some(descriptions::describe_identity(&peer_details));
        eprint_ask_summary(&detail.ask);
    }

    let terms_choice = if args.terms.is_none() && !is_json() {
        detail.under.as_ref()
    } else {
        None
    };
    eprint_lines(terms_choice_lines(&detail.ask.ask, &peer, terms_choice));
    if terms_choice.is_some_and(TermsChoiceJson::needs_answer) {
        return Err(Refusal::TermsDiffer {
            peer,
            id: detail.ask.ask,
        }
        .into());
    }

    if consent.has_human_reader() {
        eprint_lines(passing_on::describe_for_ask(&detail.ask));
        warn_of_flags(&detail.flags);
        descriptions::warn_of_namesake(detail.namesake.as_ref());
    }
    if consent.yes && args.only.is_empty() && detail.may_be_impostor() {
        let message = msg!("answer-may-be-impostor", peer, ask = args.ask);
        return Err(CliError::failed(Code::Conflict, message));
    }

    let detail = offer_similar_values(session, request, detail, consent.will_prompt()).await?;
    let chosen = choose_selectors(&detail, &args).await?;
    let AskDetailJson {
        ask,
        mut values,
        missing,
        ..
    } = detail;
    let unset = as_strs(&missing);
    if chosen.is_empty() {
        return Err(CliError::usage(msg!("cli-nothing-chosen", ask = args.ask)));
    }

    if let Some(mode) = &args.mode {
        // The preview refuses a mode that the loan can't have, before she is asked to confirm it.
        let preview = PreviewGrant::new(&chosen)
            .peer(&peer)
            .mode(Word::parse(mode))
            .skip_missing(true);
        session.call(preview).await?;
    }

    let missing = unset
        .iter()
        .filter(|it| chosen.iter().any(|chosen| chosen == *it))
        .collect_vec();
    addresses::explain_missing_lines(session, &ask, args.address.as_deref(), &missing).await?;
    require_values(session, &ask, &chosen, &unset).await?;

    let end = until.or(ask.until.timestamp());
    let mode = args
        .mode
        .as_deref()
        .map_or_else(|| ask.mode.clone(), Word::parse);

    if consent.has_human_reader() {
        let is_chosen = |selector: &str| chosen.iter().any(|chosen| chosen == selector);
        values.retain(|value| is_chosen(selector_of(value)));
        if !values.is_empty() {
            let unset = unset.iter().filter(|selector| is_chosen(selector));
            values.extend(unset.map(|selector| placeholder_field(selector)));
        }

        let identity = match identity {
            Some(identity) => identity,
            None => descriptions::fetch_identity_description(session, &peer).await,
        };
        let recipient = grants::PreviewedHolder {
            name: &peer,
            identity: &identity,
        };
        grants::preview_grant(recipient, &values, &ask.purpose, end, &mode, consent)?;
        if let Some(proposed_s) = ask.lease_s
            && lease_s.is_none()
            && ask.order.is_none()
            && mode.known().is_some_and(|mode| mode.is_leased())
        {
            eprint_message(msg!(
                "answer-proposed-lease",
                peer = &peer,
                days = proposed_s / 86_400
            ));
        }
    }

    let older = ListOlderLoans::new(&ask.peer, &chosen, &ask.purpose)
        .until(end)
        .mode(mode)
        .address(args.address.as_deref());
    let ending = grants::older::offer_to_end(session, older, consent).await?;

    consent.confirm(msg!("grant-ask", peer)).await?;
    let is_blanket_yes = consent.yes && args.only.is_empty();
    let conditions = format_conditions(&args);
    let request = AnswerAsk::new(args.ask)
        .only(chosen)
        .until(until)
        .mode(args.mode.as_deref().map(Word::parse))
        .lease_s(lease_s)
        .terms(args.terms)
        .address(args.address)
        .end(ending);
    let granted = session.call_or_print_json(request).await?;
    let left_out = granted.left_out.clone();
    grants::print_granted(granted)?;

    // An order has only one loan.
    if is_blanket_yes && ask.order.is_none() {
        suggest_adding(&ask, &as_strs(&left_out), &conditions)?;
    }
    Ok(())
}

/// The options of an answer that a further answer must repeat, to lend on the same conditions.
fn format_conditions(args: &AnswerArgs) -> Vec<String> {
    let options = [
        ("--until", &args.until.until),
        ("--mode", &args.mode),
        ("--lease", &args.lease),
        ("--terms", &args.terms),
    ];
    options
        .into_iter()
        .filter_map(|(name, value)| Some(format!("{name} {}", for_shell(value.as_ref()?))))
        .collect()
}

/// Prints the command that lends the required selectors which an answer has `left_out`.
pub fn suggest_adding(ask: &AskJson, left_out: &[&str], conditions: &[String]) -> CliResult {
    if left_out.is_empty() {
        return Ok(());
    }

    let only = format_only_options(left_out);
    print_message(msg!(
        "answer-add-left-out",
        peer = &ask.peer,
        ask = &ask.ask,
        selectors = left_out.join(", "),
        options = [&only].into_iter().chain(conditions).join(" ")
    ))
}

/// Fails if one of the `chosen` fields is among those without a value. The error says how to set
/// it, and how to lend the others without it.
async fn require_values(
    session: &Session,
    ask: &AskJson,
    chosen: &[String],
    unset: &[&str],
) -> CliResult {
    let is_chosen = |selector: &str| chosen.iter().any(|chosen| chosen == selector);
    let missing = unset
        .iter()
        .copied()
        .filter(|selector| is_field(selector) && is_chosen(selector))
        .collect_vec();
    let Some(&first) = missing.first() else {
        return Ok(());
    };

    if let Some(answer) = missing.iter().find(|selector| is_computed_answer(selector)) {
        // Reading a computed answer fails with an error that names the missing input.
        session.call_raw(ReadFields::new([answer])).await?;
    }

    // A value that exists for one peer only is set at a path with that peer's id.
    let path = if is_only_for(first) {
        let peer = session.call(ShowPeer::new(safe_text(&ask.peer))).await?;
        filled_in_at(first, &peer.id)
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

    let mut others = lendable_selectors(ask, unset);
    others.retain(|selector| is_chosen(selector));
    let message = msg!(
        "cli-ask-no-value",
        ask = &ask.ask,
        missing,
        path,
        lent = format_only_options(&others)
    );
    Err(CliError::failed(Code::NotFound, message))
}

/// Reminds the person of open asks after another command. A failure here does not fail that
/// command.
pub async fn remind_of_open_asks(session: &Session) {
    if is_json() || !prompt::has_terminal() {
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
        [ask] => eprint_message(msg!(
            "asked-of-you",
            peer = &ask.peer,
            count = ask.selectors.len()
        )),
        _ => eprint_message(msg!("asks-wait", count = open.len())),
    }
}

/// Prints who asks, for what and why. This comes before the first prompt.
fn eprint_ask_summary(ask: &AskJson) {
    let mut lines = vec![
        translate(msg!(
            "answer-who",
            peer = &ask.peer,
            selectors = format_selectors(ask)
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

    eprint_lines(lines);
    eprint_line("");
}

/// Returns the selectors to lend. With `--only` or `--yes` the node has chosen them, and otherwise
/// the person is asked.
async fn choose_selectors(detail: &AskDetailJson, args: &AnswerArgs) -> CliResult<Vec<String>> {
    if !args.only.is_empty() {
        return Ok(detail.chosen.clone());
    }
    if !args.consent.yes {
        return ask_for_selectors(detail, args.consent).await;
    }

    let ask = &detail.ask;
    if !requested_selectors(ask).any(|selector| is_preselected(ask, selector)) {
        let selectors = requested_selectors(ask).join(", ");
        let message = msg!("node-nothing-by-default", ask = &ask.ask, selectors);
        return Err(CliError::usage(message));
    }

    let required = ask.selectors.iter().filter(|item| item.required);
    for item in required.filter(|item| item.delicate) {
        eprint_unless_json(msg!("answer-delicate-left-out", selector = &item.selector));
    }
    Ok(detail.chosen.clone())
}

/// Returns the required selectors, and the optional and sensitive ones that the person confirms. An
/// optional field without a value is left out with a note.
async fn ask_for_selectors(detail: &AskDetailJson, consent: Consent) -> CliResult<Vec<String>> {
    let ask = &detail.ask;
    let asked = requested_selectors(ask).collect_vec();
    let mut chosen: Vec<String> = Vec::new();
    for item in &ask.selectors {
        let selector = item.selector.as_str();
        // The answer for the first line of an address counts for all.
        let lines = address_around(selector, &asked);
        if let Some(first) = lines.first()
            && first != selector
        {
            if chosen.contains(first) {
                chosen.push(selector.to_owned());
            }
            continue;
        }

        let needs_prompt = !item.required && consent.will_prompt();
        let question = if lines.is_empty() {
            msg!("answer-optional-ask", selector)
        } else {
            "address-optional-ask".into()
        };
        if needs_prompt && is_field(selector) && detail.missing.contains(&item.selector) {
            eprint_message(msg!("answer-left-out", selector));
            continue;
        }

        let is_chosen = if item.delicate {
            ask_yes_no(msg!("answer-delicate-ask", selector)).await?
        } else {
            item.required || ask_yes_no(question).await?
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

pub async fn decline(session: &Session, args: DeclineArgs) -> CliResult {
    let request = DeclineAsk::new(&args.ask).reason(args.reason);
    session
        .call_and_report(request, msg!("decline-done", ask = args.ask))
        .await
}

/// Answers an assistant's ask. Fields without a value are left out, since an assistant can only
/// guess at paths.
async fn answer_assistant(
    session: &Session,
    detail: &AskDetailJson,
    agent: &AgentAskJson,
    args: AnswerArgs,
) -> CliResult {
    let ask = &detail.ask;
    let until = args.until.parse_future()?;
    let now = time_text::now();
    let consent = args.consent;

    let default_end = now.after(Duration::from_mins(agent.default_minutes));
    let end = until.unwrap_or(default_end);
    if end > now.after(AGENT_GRANT_DURATION_MAX) {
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

    let mut only = choose_selectors(detail, &args).await?;
    only.retain(|path| args.only.contains(path) || !detail.missing.contains(path));
    if only.is_empty() {
        return Err(CliError::usage(msg!("cli-nothing-chosen", ..facts)));
    }

    if consent.has_human_reader() {
        let values = detail
            .values
            .iter()
            .filter(|value| only.contains(&value.path));
        eprint_message(msg!("agent-would-get", ..facts));
        eprint_line(&render_table(values_table(values)));
        eprint_message(msg!(
            "leaving-purpose",
            purpose = purpose_name(&ask.purpose)
        ));
        let reason = translate(msg!("agent-quoted", reason = ask.reason.as_text()));
        eprint_line(&format!(
            "{reason} {}\n{}",
            translate("agent-own-words"),
            describe_destination(&agent.runs_at)
        ));
    }

    consent.confirm(msg!("grant-ask", ..facts)).await?;
    // `--yes` gives only the first confirmation. A grant of more than an hour needs a second one.
    if end > now.after(AGENT_GRANT_DURATION) {
        if Consent::default().is_missing() {
            return Err(CliError::usage("agent-longer-needs-terminal"));
        }
        prompt::require_yes(msg!("agent-longer-ask", ..facts)).await?;
    }

    let request = AnswerAsk::new(&ask.ask)
        .only(only)
        .until(until)
        .mode(args.mode.as_deref().map(Word::parse));
    let granted = session.call_or_print_json(request).await?;
    print_message(msg!(
        "agent-lent",
        quoted = for_shell(&ask.peer),
        peer = &ask.peer,
        until = granted.until
    ))
}
