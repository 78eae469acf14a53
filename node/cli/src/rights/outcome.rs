//! Terminal output for what an answer did or would do, and `rights lend`, which lends its records
//! to somebody else.

use std::collections::BTreeSet;

use allod_api::{
    AnswerRight, Items, KindKeptJson, Lend, OutcomeWord, PreviewRight, ReadFields, ReadRightValues,
    RequestJson, RequestRight, RightPreviewJson, RightTallyJson, RightWord, SentRequestJson,
    ShowPeer, ShowRight, SystemPartJson, UnlinkedJson, is_annex, lendable, value_text,
};
use allod_messages::{Facts, plain, record_text::name_in, things::parts};
use allod_protocol::{
    exchanges::rights::{CONCLUDED, names},
    model::{limits::SELECTORS_MAX, path::Selector, refusal::Code},
    step::command::Mode,
};
use clap::Args;
use itertools::Itertools;

use crate::{
    grants::{Recipient, say_granted, show_leaving},
    peers::shown,
    terminal::{
        CliError, Consent, Done, Session, answers,
        arguments::Until,
        forms::{safe_text, typed_purpose},
        row::tabulate,
        screen::{
            draw, end_if_json, is_json, local_time, note, notice, print, print_lines, remark, say,
            translate,
        },
    },
};

#[derive(Args)]
pub struct CompanyOptions {
    #[arg(long, value_name = "PATH")]
    pub keep: Vec<String>,
    #[command(flatten)]
    pub until: Until,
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
    until: Until,
    #[command(flatten)]
    consent: Consent,
}

/// The first line of a list.
fn heading_line(id: &str) -> String {
    translate(msg!("rights-heading", heading = translate(id)))
}

/// Renders how many records of each kind there are, below the message `heading`.
fn list(heading: &str, tallies: &[RightTallyJson]) -> String {
    let mut lines = vec![heading_line(heading)];
    if tallies.is_empty() {
        lines.push(translate("rights-list-nothing"));
    }

    for tally in tallies {
        let what = if is_annex(&tally.kind) {
            translate(format!("page-kind-{}", tally.kind))
        } else {
            tally.fields.join(", ")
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
fn systems(systems: &[SystemPartJson], waiting_for: &[String]) -> Option<String> {
    let mut lines = vec![heading_line("rights-systems")];
    for part in systems {
        let system = &part.system;
        if part.is_empty() {
            lines.push(translate(msg!("rights-system-nothing", system)));
        }

        for (id, tally) in part.done() {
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
            let until = local_time(until);
            lines.push(translate(msg!(
                retained.message(),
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
fn unlinked(heading: &str, records: &[UnlinkedJson], more: u64) -> Option<String> {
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
                evidence.messages().map(translate).join(" ")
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
pub fn say_left_out(sent: &SentRequestJson) -> Done {
    print_lines(unlinked(
        "rights-left-out",
        &sent.left_out,
        sent.left_out_more.unwrap_or(0),
    ))
}

/// Prints what the answer did.
pub fn say_effects(request: &RequestJson, facts: &Facts) -> Done {
    let outcome = &request.outcome;
    if request.corrects_check() {
        say("checked-needs-new")?;
    }

    for (heading, tallies) in outcome.lists() {
        print(&list(heading, tallies))?;
    }
    if let Some(until) = outcome.kept_until {
        say(msg!("rights-kept-until", until))?;
    } else if outcome.keeps_without_end() {
        say(msg!("rights-kept-no-end", ..facts))?;
    }

    print_lines(systems(&outcome.systems, &[]))?;
    if let Some(id) = request.copies_message() {
        say(msg!(id, ..facts))?;
    }
    Ok(())
}

/// Prints the last part of `rights show`: what the answer did and brought, or what it would do.
pub async fn show(session: &Session, request: &RequestJson, facts: &Facts) -> Done {
    say_effects(request, facts)?;
    if !request.is_ours() && request.next.is_some() {
        print_lines(preview(session, request, &[]).await?)?;
    } else if request.is_ours() && request.outcome.given.is_some() {
        print_received_values(session, request, facts).await?;
    }

    if let Some(id) = request.transfer_message() {
        say(msg!(id, ..facts))?;
    }
    if let Some(until) = request.outcome.proof_until {
        say(msg!("rights-proof-until", until))?;
    }
    Ok(())
}

/// Prints what the company has concluded about the person, and how to lend the values that it sent.
async fn print_received_values(session: &Session, request: &RequestJson, facts: &Facts) -> Done {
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

        let (_, _, field) = parts(path);
        say(msg!(
            "rights-concluded",
            thing = field,
            value = value_text(&conclusion.value),
            criteria = value_text(&criteria.value),
            ..facts
        ))?;
    }

    if let Some(first) = lendable(values).first() {
        let (kind, _, _) = parts(&first.path);
        say(msg!("rights-yours", kind))?;
        say(msg!("rights-yours-lend", ..facts))?;
    }
    Ok(())
}

/// Describes the records that the answer `done` would send, erase or correct now.
async fn preview(
    session: &Session,
    request: &RequestJson,
    include: &[String],
) -> Done<Option<String>> {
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
        touched(request, &preview),
        crate::recipients::to_tell(&preview.recipients),
        unlinked("rights-included", &included, 0),
        unlinked("rights-probable", &others, guesses.more),
        (!others.is_empty()).then(|| translate("rights-probable-how")),
        systems(&preview.systems, &preview.waiting_for),
        preview
            .is_partial()
            .then(|| translate("rights-system-makes-partial")),
    ];
    Ok(sections
        .into_iter()
        .flatten()
        .reduce(|text, section| format!("{text}\n{section}")))
}

fn touched(request: &RequestJson, preview: &RightPreviewJson) -> Option<String> {
    if preview.corrections.is_empty() {
        return Some(list(
            &request.right.message("rights-would"),
            preview.touches.as_ref()?,
        ));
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
    Some(draw(table))
}

/// Shows what an answer would do, and asks. Without a terminal it fails.
pub async fn confirm(session: &Session, answer: &AnswerRight) -> Done {
    let request = session.call(ShowRight::new(&answer.id)).await?;
    // The node refuses an answer to these, and says why.
    if request.is_ours() || request.next.is_none() {
        return Ok(());
    }

    let consent = Consent::default().required()?;
    let facts = facts!(peer = &request.who, paths = answer.keep.join(", "));
    let peer = session.call(ShowPeer::new(&request.who)).await?;
    note(&shown::about(&peer));

    if !answer.by_hand
        && let Some(text) = preview(session, &request, &answer.include).await?
    {
        note(&text);
        if !answer.keep.is_empty() {
            notice(msg!("rights-answer-but", ..facts));
        } else if answer.outcome == OutcomeWord::Partly && request.right == RightWord::Erase {
            notice("rights-answer-keeps-own");
        }
    }
    consent.confirm(msg!("rights-answer-ask", ..facts)).await
}

/// Shows the values that a rectification sends.
pub async fn note_corrections(session: &Session, request: &RequestRight) -> Done {
    if request.right == RightWord::Rectify && !request.paths.is_empty() {
        for field in session.call(ReadFields::new(&request.paths)).await?.items {
            note(&format!(
                "  {} = {}",
                safe_text(&field.path),
                value_text(&field.value)
            ));
        }
    }
    Ok(())
}

/// Removes the values that `paths` don't select, and the sensitive ones whose field no path names.
/// No paths select everything. Returns the selectors of the sensitive ones that were left out.
fn retain_selected(values: &mut Vec<allod_api::FieldJson>, paths: &[String]) -> BTreeSet<String> {
    let mut left_out = BTreeSet::new();
    values.retain(|value| {
        let (kind, id, field) = parts(&value.path);
        let matching = paths
            .iter()
            .filter(|path| names(path, kind, id, field))
            .collect_vec();
        if !paths.is_empty() && matching.is_empty() {
            return false;
        }

        let is_sensitive = value
            .path
            .parse::<Selector>()
            .is_ok_and(|selector| selector.is_delicate());
        let is_named = matching.iter().any(|path| {
            let (_, _, named_field) = parts(path);
            named_field == field
        });
        if is_sensitive && !is_named {
            left_out.insert(format!("{kind}/*/{field}"));
            return false;
        }
        true
    });
    left_out
}

/// Lends the records of an answer as they are now. A sensitive field is lent only if it is named.
pub async fn lend(session: &Session, args: LendArgs) -> Done {
    let consent = args.consent;
    let purpose = typed_purpose(&args.purpose)?;
    let until = args.until.end()?;

    let received = session.call(ReadRightValues::new(&args.request)).await?;
    let mut values = lendable(received.items);
    let sensitive = retain_selected(&mut values, &args.paths);
    if !sensitive.is_empty() {
        remark(msg!(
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

    let peer = session.call(ShowPeer::new(&args.peer)).await?;
    shown::can_be_lent_to(&peer)?;
    if consent.required()?.has_reader() {
        let recipient = Recipient {
            name: &args.peer,
            unproven: &shown::unproven(&peer),
        };
        show_leaving(
            recipient,
            &values,
            purpose.as_str(),
            until,
            Some("once"),
            consent,
        )?;
    }

    consent
        .confirm(msg!("grant-ask", peer = &args.peer))
        .await?;

    let mut grants = Vec::new();
    for chunk in values.chunks(SELECTORS_MAX) {
        let selectors = chunk.iter().map(|value| &value.path).collect_vec();
        let grant = Lend::new(&args.peer, selectors, purpose.clone())
            .until(until)
            .mode(Mode::Once);
        let granted = session.json(grant).await?;
        if !is_json() {
            say_granted(answers::read(&granted)?)?;
        }
        grants.push(granted);
    }
    end_if_json(&Items::from_iter(grants))
}
