//! Terminal output for what an answer did or would do, and `rights lend`, which lends its records
//! to somebody else.

use std::collections::BTreeSet;

use allod_api::{
    AnswerRight, Items, KindKeptJson, Lend, MaybeTime, OutcomeWord, PreviewRight, ReadFields,
    ReadRightValues, RequestJson, RequestRight, RightPreviewJson, RightTallyJson, RightWord,
    SentRequestJson, ShowPeer, ShowRight, SystemPartJson, UnlinkedJson, is_annex, lendable,
    value_text,
};
use allod_messages::{Facts, plain, record_text::name_in, things::parts};
use allod_protocol::{
    exchanges::rights::{CONCLUDED, names},
    model::{limits::SELECTORS_MAX, path::Selector, refusal::Code},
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

        lines.extend(
            part.done().map(|(id, one)| {
                translate(msg!(id, system, kind = &one.kind, count = one.records))
            }),
        );
        for one @ KindKeptJson {
            kind,
            records,
            until,
            ground,
        } in &part.kept
        {
            let until = local_time(until);
            lines.push(translate(msg!(
                one.message(),
                system,
                kind,
                count = *records,
                until,
                ground
            )));
        }
    }

    lines.extend(
        waiting_for
            .iter()
            .map(|system| translate(msg!("rights-system-waits", system))),
    );
    (lines.len() > 1).then(|| lines.join("\n  "))
}

/// Unlinked records with their evidence, and how many more there are. `None` if there are none.
fn unlinked(heading: &str, records: &[UnlinkedJson], more: u64) -> Option<String> {
    let mut lines = vec![heading_line(heading)];
    for one in records {
        lines.push(
            plain(&format!("{}  {}", one.record, name_in(&one.fields)))
                .trim_end()
                .to_owned(),
        );
        let evidence = one
            .evidence
            .iter()
            .map(|one| one.messages().map(translate).join(" "));
        lines.extend(evidence.map(|line| format!("  {line}")));
    }

    if more > 0 {
        lines.push(translate(msg!("rights-probable-more", count = more)));
    }

    let is_claimed = records
        .iter()
        .flat_map(|one| &one.evidence)
        .any(|one| one.own_word);
    if is_claimed {
        lines.push(translate("rights-own-word-warning"));
    }
    (!records.is_empty()).then(|| lines.join("\n  "))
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

    outcome
        .lists()
        .into_iter()
        .try_for_each(|(heading, tallies)| print(&list(heading, tallies)))?;
    if let Some(until) = outcome.kept_until {
        say(msg!("rights-kept-until", until))?;
    } else if outcome.keeps_without_end() {
        say(msg!("rights-kept-no-end", ..facts))?;
    }

    print_lines(systems(&outcome.systems, &[]))?;
    request
        .copies_message()
        .map_or(Ok(()), |id| say(msg!(id, ..facts)))
}

/// Prints the last part of `rights show`: what the answer did and brought, or what it would do.
pub async fn show(session: &Session, request: &RequestJson, facts: &Facts) -> Done {
    say_effects(request, facts)?;
    if !request.is_ours() && request.next.is_some() {
        print_lines(preview(session, request, &[]).await?)?;
    } else if request.is_ours() && request.outcome.given.is_some() {
        let values = session
            .call(ReadRightValues::new(&request.request))
            .await?
            .items;
        for criteria in values.iter().filter(|one| one.path.ends_with(CONCLUDED)) {
            if let Some(one) = values
                .iter()
                .find(|one| Some(one.path.as_str()) == criteria.path.strip_suffix(CONCLUDED))
            {
                let thing = parts(&one.path).2;
                let value = value_text(&one.value);
                say(msg!(
                    "rights-concluded",
                    thing,
                    value,
                    criteria = value_text(&criteria.value),
                    ..facts
                ))?;
            }
        }

        if let Some(one) = lendable(values).first() {
            say(msg!("rights-yours", kind = parts(&one.path).0))?;
            say(msg!("rights-yours-lend", ..facts))?;
        }
    }

    request
        .transfer_message()
        .map_or(Ok(()), |id| say(msg!(id, ..facts)))?;
    request
        .outcome
        .proof_until
        .map_or(Ok(()), |until| say(msg!("rights-proof-until", until)))
}

/// The records that the answer `done` would hand over, erase or correct now.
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
        .partition(|one| include.contains(&one.record));

    let all = [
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
    Ok(all
        .into_iter()
        .flatten()
        .reduce(|text, more| format!("{text}\n{more}")))
}

fn touched(request: &RequestJson, preview: &RightPreviewJson) -> Option<String> {
    if preview.corrections.is_empty() {
        return Some(list(
            &request.right.message("rights-would"),
            preview.touches.as_ref()?,
        ));
    }

    let table = tabulate(&preview.corrections, |one| {
        row! {
            "column-path" => one.path,
            "rights-column-old" => one.old.as_ref().map_or_else(|| translate("rights-not-found"), value_text),
            "rights-column-new" => value_text(&one.new),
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
    note(&shown::about(
        &session.call(ShowPeer::new(&request.who)).await?,
    ));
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
pub async fn note_corrections(session: &Session, new: &RequestRight) -> Done {
    if new.right == RightWord::Rectify && !new.paths.is_empty() {
        for one in session.call(ReadFields::new(&new.paths)).await?.items {
            note(&format!(
                "  {} = {}",
                safe_text(&one.path),
                value_text(&one.value)
            ));
        }
    }
    Ok(())
}

/// Lends the records of an answer as they are now. A delicate field is lent only if it is named.
pub async fn lend(session: &Session, args: LendArgs) -> Done {
    let consent = args.consent;
    let purpose = typed_purpose(&args.purpose)?;
    let until = args.until.end()?;
    let brought = session.call(ReadRightValues::new(&args.request)).await?;
    let mut values = lendable(brought.items);
    let mut delicate = BTreeSet::new();
    values.retain(|one| {
        let (kind, id, field) = parts(&one.path);
        let naming = args
            .paths
            .iter()
            .filter(|path| names(path, kind, id, field))
            .collect_vec();
        let is_wanted = args.paths.is_empty() || !naming.is_empty();
        let stays = one
            .path
            .parse::<Selector>()
            .is_ok_and(|selector| selector.is_delicate())
            && !naming.iter().any(|path| parts(path).2 == field);
        if is_wanted && stays {
            delicate.insert(format!("{kind}/*/{field}"));
        }
        is_wanted && !stays
    });

    if !delicate.is_empty() {
        remark(msg!(
            "rights-lend-delicate",
            paths = delicate.iter().join(", ")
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
            &purpose,
            until.timestamp(),
            Some("once"),
            consent,
        )?;
    }

    consent
        .confirm(msg!("grant-ask", peer = &args.peer))
        .await?;
    let mut grants = Vec::new();
    for some in values.chunks(SELECTORS_MAX) {
        let selectors = some.iter().map(|one| &one.path).collect_vec();
        let grant = Lend::new(&args.peer, selectors, &purpose)
            .until(until.as_ref())
            .mode("once");
        let granted = session.json(grant).await?;
        if !is_json() {
            say_granted(answers::read(&granted)?)?;
        }
        grants.push(granted);
    }
    end_if_json(&Items::from_iter(grants))
}
