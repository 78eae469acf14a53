//! Terminal output for what an answer did or would do, and `letter lend`, which lends its records
//! to somebody else.

use allod_api::{
    AnswerRight, GrantedJson, Items, KindKeptJson, LendRightValues, LentRightValuesJson,
    OutcomeWord, PreviewRectification, PreviewRight, ReadRightValues, RequestJson, RequestRight,
    RightPreviewJson, RightTallyJson, RightWord, SentRequestJson, ShowRight, SystemPartJson,
    UnlinkedJson, placeholder_id, retain_lendable, value_text,
};
use allod_messages::{Facts, fields::split_path, plain, record_text::name_in};
use allod_protocol::{
    exchanges::rights::{COMPANY_LOG, CONCLUDED, FORMER_VALUE, LENT_COPY},
    model::refusal::Code,
    step::command::Mode,
};
use clap::Args;
use itertools::Itertools;

use crate::{
    grants::{PreviewedHolder, preview_grant, print_granted},
    passing_on,
    peers::descriptions,
    terminal::{
        CliError, CliResult, Consent, Session,
        arguments::UntilArg,
        formatting::{parse_purpose, safe_text},
        row::tabulate,
        screen::{
            end_if_json, eprint_line, eprint_message, eprint_unless_json, format_local_time, print,
            print_lines, print_message, render_table, translate,
        },
    },
};

#[derive(Args)]
pub struct CompanyOptions {
    #[arg(long, value_name = "PATH")]
    pub keep: Vec<String>,
    #[command(flatten)]
    pub until: UntilArg,
    #[arg(long, value_name = "RECORD")]
    pub include: Vec<String>,
    #[arg(long, conflicts_with_all = ["keep", "until", "include"])]
    pub by_hand: bool,
}

#[derive(Args)]
pub struct LendArgs {
    request: String,
    peer: String,
    #[arg(value_name = "PATH")]
    paths: Vec<String>,
    #[arg(long)]
    purpose: String,
    #[command(flatten)]
    until: UntilArg,
    #[command(flatten)]
    consent: Consent,
}

/// The first line of a list.
fn heading_line(id: &str) -> String {
    translate(msg!("rights-heading", heading = translate(id)))
}

/// Renders how many records of each kind there are, below the message `heading`.
fn render_tallies(heading: &str, tallies: &[RightTallyJson]) -> String {
    let mut lines = vec![heading_line(heading)];
    if tallies.is_empty() {
        lines.push(translate("rights-list-nothing"));
    }

    for tally in tallies {
        let what = match tally.kind.as_str() {
            LENT_COPY => translate("page-kind-lent_copy"),
            FORMER_VALUE => translate("page-kind-former_value"),
            COMPANY_LOG => translate("page-kind-company_log"),
            _ => tally.fields.join(", "),
        };
        let id = if tally.lent {
            "rights-tally-lent"
        } else {
            "rights-tally"
        };

        lines.push(translate(msg!(
            id,
            kind = &tally.kind,
            count = tally.records,
            what
        )));
    }
    lines.join("\n  ")
}

/// What each system gave, and which ones have not. `None` if no system has a part.
fn render_systems(systems: &[SystemPartJson], waiting_for: &[String]) -> Option<String> {
    let mut lines = vec![heading_line("rights-systems")];
    for part in systems {
        let system = &part.system;
        if part.is_empty() {
            lines.push(translate(msg!("rights-system-nothing", system)));
        }

        for (id, tally) in part.given_and_erased() {
            lines.push(translate(msg!(
                id,
                system,
                kind = &tally.kind,
                count = tally.records
            )));
        }
        for retained in &part.kept {
            let KindKeptJson {
                kind,
                records,
                until,
                ground,
            } = retained;
            let until = format_local_time(until);
            lines.push(translate(msg!(
                retained.message_id(),
                system,
                kind,
                count = *records,
                until,
                ground
            )));
        }
    }

    for system in waiting_for {
        lines.push(translate(msg!("rights-system-waits", system)));
    }
    (lines.len() > 1).then(|| lines.join("\n  "))
}

/// Unlinked records with their evidence, and how many more there are. `None` if there are none.
fn render_unlinked(heading: &str, records: &[UnlinkedJson], more: u64) -> Option<String> {
    if records.is_empty() {
        return None;
    }

    let mut lines = vec![heading_line(heading)];
    for record in records {
        let title = plain(&format!("{}  {}", record.record, name_in(&record.fields)));
        lines.push(title.trim_end().to_owned());
        for evidence in &record.evidence {
            lines.push(format!(
                "  {}",
                evidence.message_ids().map(translate).join(" ")
            ));
        }
    }

    if more > 0 {
        lines.push(translate(msg!("rights-probable-more", count = more)));
    }

    let is_claimed = records
        .iter()
        .flat_map(|record| &record.evidence)
        .any(|evidence| evidence.own_word);
    if is_claimed {
        lines.push(translate("rights-own-word-warning"));
    }
    Some(lines.join("\n  "))
}

/// Prints the probable records that an answer left out.
pub fn print_left_out(sent: &SentRequestJson) -> CliResult {
    print_lines(render_unlinked(
        "rights-left-out",
        &sent.left_out,
        sent.left_out_more.unwrap_or(0),
    ))
}

/// Prints what the answer did.
pub fn print_effects(request: &RequestJson, facts: &Facts) -> CliResult {
    let outcome = &request.outcome;
    if request.corrects_check() {
        print_message("checked-needs-new")?;
    }

    for (heading, tallies) in outcome.lists() {
        print(&render_tallies(heading, tallies))?;
    }
    if let Some(until) = outcome.kept_until {
        print_message(msg!("rights-kept-until", until))?;
    } else if outcome.keeps_without_end() {
        print_message(msg!("rights-kept-no-end", ..facts))?;
    }

    print_lines(render_systems(&outcome.systems, &[]))?;
    if let Some(id) = request.copies_message_id() {
        print_message(msg!(id, ..facts))?;
    }
    Ok(())
}

/// Prints the last part of `letter show`: what the answer did and brought, or what it would do.
pub async fn print_outcome(session: &Session, request: &RequestJson, facts: &Facts) -> CliResult {
    print_effects(request, facts)?;
    if !request.is_ours() && request.next.is_some() {
        print_lines(fetch_preview_text(session, request, &[]).await?)?;
    } else if request.is_ours() && request.outcome.given.is_some() {
        print_received_values(session, request, facts).await?;
    }

    if let Some(id) = request.transfer_message_id() {
        print_message(msg!(id, ..facts))?;
    }
    if let Some(until) = request.outcome.proof_until {
        print_message(msg!("rights-proof-until", until))?;
    }
    Ok(())
}

/// Prints what the company has concluded about the person, and how to lend the values that it sent.
async fn print_received_values(
    session: &Session,
    request: &RequestJson,
    facts: &Facts,
) -> CliResult {
    let values = session
        .call(ReadRightValues::new(&request.request))
        .await?
        .items;

    // The criteria of a conclusion are stored at the path of its value, with a suffix.
    for criteria in &values {
        let Some(path) = criteria.path.strip_suffix(CONCLUDED) else {
            continue;
        };
        let Some(conclusion) = values.iter().find(|value| value.path == path) else {
            continue;
        };

        let (_, _, field) = split_path(path);
        print_message(msg!(
            "rights-concluded",
            thing = field,
            value = value_text(&conclusion.value),
            criteria = value_text(&criteria.value),
            ..facts
        ))?;
    }

    if let Some(first) = retain_lendable(values).first() {
        let (kind, _, _) = split_path(&first.path);
        print_message(msg!("rights-yours", kind))?;
        print_message(msg!("rights-yours-lend", ..facts))?;
    }
    Ok(())
}

/// Describes the records that the answer `done` would send, erase or correct now.
async fn fetch_preview_text(
    session: &Session,
    request: &RequestJson,
    include: &[String],
) -> CliResult<Option<String>> {
    let mut preview = session
        .call(PreviewRight::new(&request.request).record(include))
        .await?;
    let guesses = preview.unlinked.take().unwrap_or_default();
    let (included, others): (Vec<_>, Vec<_>) = guesses
        .probable
        .into_iter()
        .chain(guesses.found)
        .partition(|record| include.contains(&record.record));

    let sections = [
        render_affected_records(request, &preview),
        passing_on::describe_whom_to_notify(&preview.recipients),
        render_unlinked("rights-included", &included, 0),
        render_unlinked("rights-probable", &others, guesses.more),
        (!others.is_empty()).then(|| translate("rights-probable-how")),
        render_systems(&preview.systems, &preview.waiting_for),
        preview
            .is_partial()
            .then(|| translate("rights-system-makes-partial")),
    ];
    Ok(sections
        .into_iter()
        .flatten()
        .reduce(|text, section| format!("{text}\n{section}")))
}

fn render_affected_records(request: &RequestJson, preview: &RightPreviewJson) -> Option<String> {
    if preview.corrections.is_empty() {
        let heading = match request.right {
            RightWord::Access => "rights-would-access",
            RightWord::Port => "rights-would-port",
            RightWord::Erase => "rights-would-erase",
            RightWord::Rectify => "rights-would-rectify",
            other => &placeholder_id("rights-would", other.word()),
        };
        return Some(render_tallies(heading, preview.touches.as_ref()?));
    }

    let table = tabulate(&preview.corrections, |correction| {
        let old = match &correction.old {
            Some(old) => value_text(old),
            None => translate("rights-not-found"),
        };
        row! {
            "column-path" => correction.path,
            "rights-column-old" => old,
            "rights-column-new" => value_text(&correction.new),
        }
    });
    Some(render_table(table))
}

/// Shows what an answer would do, and asks. Without a terminal it fails.
pub async fn confirm_answer(session: &Session, answer: &AnswerRight) -> CliResult {
    let request = session.call(ShowRight::new(&answer.id)).await?;
    // The node refuses an answer to these, and says why.
    if request.is_ours() || request.next.is_none() {
        return Ok(());
    }

    let consent = Consent::default().require_obtainable()?;
    let facts = facts!(peer = &request.who, paths = answer.keep.join(", "));
    let peer = session.load_peer(&request.who).await?;
    eprint_line(&descriptions::introduce(&peer));

    if !answer.by_hand
        && let Some(text) = fetch_preview_text(session, &request, &answer.include).await?
    {
        eprint_line(&text);
        if !answer.keep.is_empty() {
            eprint_message(msg!("rights-answer-but", ..facts));
        } else if answer.outcome == OutcomeWord::Partly && request.right == RightWord::Erase {
            eprint_message("rights-answer-keeps-own");
        }
    }
    consent.confirm(msg!("rights-answer-ask", ..facts)).await
}

/// Shows the values that a rectification sends.
pub async fn eprint_corrections(
    session: &Session,
    request: &RequestRight,
    peer: &str,
) -> CliResult {
    if request.right != RightWord::Rectify || request.paths.is_empty() {
        return Ok(());
    }

    let preview = PreviewRectification::new(peer).paths(&request.paths);
    for field in session.call(preview).await?.items {
        eprint_line(&format!(
            "  {} = {}",
            safe_text(&field.path),
            value_text(&field.value)
        ));
    }
    Ok(())
}

/// Lends the records of an answer as they are now. A sensitive field is lent only if it is named.
pub async fn lend(session: &Session, args: LendArgs) -> CliResult {
    let consent = args.consent;
    let purpose = parse_purpose(&args.purpose)?;
    let until = args.until.parse_future()?;

    let request = || {
        LendRightValues::new(&args.request, &args.peer, purpose.clone())
            .paths(&args.paths)
            .until(until)
    };
    let LentRightValuesJson {
        values,
        left_out: sensitive,
        ..
    } = session.call(request().dry_run(true)).await?;
    if !sensitive.is_empty() {
        eprint_unless_json(msg!(
            "rights-lend-delicate",
            paths = sensitive.iter().join(", ")
        ));
    }

    if values.is_empty() {
        return Err(CliError::failed(
            Code::NotFound,
            msg!("rights-nothing-to-lend", id = &args.request),
        ));
    }

    let peer = session.load_peer(&args.peer).await?;
    descriptions::require_can_receive_grant(&peer)?;
    if consent.require_obtainable()?.has_human_reader() {
        let recipient = PreviewedHolder {
            name: &args.peer,
            identity: &descriptions::describe_identity(&peer),
        };
        preview_grant(
            recipient,
            &values,
            purpose.as_str(),
            until,
            &Mode::Once.into(),
            consent,
        )?;
    }

    consent
        .confirm(msg!("grant-ask", peer = &args.peer))
        .await?;

    let grants = session.call(request()).await?.grants;
    let grants = Items::<GrantedJson>::from_iter(grants);
    end_if_json(&grants)?;
    grants.items.into_iter().try_for_each(print_granted)
}
