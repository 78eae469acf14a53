//! Terminal output for what an answer did or would do, and `rights lend`, which lends its records to somebody else.

use allod_api::{
    AnswerRight, Items, KindKeptJson, Lend, MaybeTime, OutcomeWord, PreviewRight, ReadFields, ReadRightValues,
    RequestJson, RequestRight, RightPreviewJson, RightTallyJson, RightWord, SentRequestJson, ShowPeer, ShowRight,
    SystemPartJson, Time, UnlinkedJson, is_annex, lendable,
};
use allod_messages::{Facts, record_text::name_in, things::parts};
use allod_protocol::{
    exchanges::rights::{CONCLUDED, names},
    model::{limits::SELECTORS_MAX, path::Selector, refusal::Code},
};
use clap::Args;

use crate::{
    grants::{Recipient, say_granted, show_leaving},
    peers::shown,
    terminal::{CliError, Done, Screen, Session, answers, asking, forms},
};

#[derive(Args)]
pub struct CompanyOptions {
    #[arg(long, value_name = "PATH")]
    pub keep: Vec<String>,
    #[arg(long, value_name = "TIME")]
    pub until: Option<String>,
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
    #[arg(long, value_name = "TIME")]
    until: Option<String>,
    #[arg(long, short)]
    yes: bool,
}

fn list(screen: &Screen, heading: &str, tallies: &[RightTallyJson]) -> String {
    let mut lines = vec![screen.text(msg!("rights-heading", heading = screen.text(heading)))];
    lines.extend(tallies.is_empty().then(|| screen.text("rights-list-nothing")));
    for tally in tallies {
        let what = if is_annex(&tally.kind) {
            screen.text(format!("page-kind-{}", tally.kind))
        } else {
            tally.fields.join(", ")
        };
        let id = if tally.lent { "rights-tally-lent" } else { "rights-tally" };
        lines.push(screen.text(msg!(id, kind = &tally.kind, count = tally.records, what)));
    }
    lines.join("\n  ")
}

/// What each system gave, and which ones have not. `None` if no system has a part.
fn systems(screen: &Screen, systems: &[SystemPartJson], waiting_for: &[String]) -> Option<String> {
    let mut lines = vec![screen.text(msg!("rights-heading", heading = screen.text("rights-systems")))];
    for part in systems {
        let system = &part.system;
        lines.extend(part.is_empty().then(|| screen.text(msg!("rights-system-nothing", system))));
        lines.extend(part.done().map(|(id, one)| screen.text(msg!(id, system, kind = &one.kind, count = one.records))));
        for one @ KindKeptJson { kind, records, until, ground } in &part.kept {
            let until = screen.time(until);
            lines.push(screen.text(msg!(one.message(), system, kind, count = *records, until, ground)));
        }
    }
    let waits = |name: &String| screen.text(msg!("rights-system-waits", system = name));
    lines.extend(waiting_for.iter().map(waits));
    (lines.len() > 1).then(|| lines.join("\n  "))
}

/// Unlinked records with their evidence, and how many more there are. `None` if there are none.
fn unlinked(screen: &Screen, heading: &str, records: &[UnlinkedJson], more: u64) -> Option<String> {
    let mut lines = vec![screen.text(msg!("rights-heading", heading = screen.text(heading)))];
    for one in records {
        lines.push(forms::text(&format!("{}  {}", one.record, name_in(&one.fields))).trim_end().to_owned());
        let evidence = one.evidence.iter().map(|one| one.messages().map(|id| screen.text(id)).join(" "));
        lines.extend(evidence.map(|line| format!("  {line}")));
    }
    lines.extend((more > 0).then(|| screen.text(msg!("rights-probable-more", count = more))));
    let is_claimed = records.iter().flat_map(|one| &one.evidence).any(|one| one.own_word);
    lines.extend(is_claimed.then(|| screen.text("rights-own-word-warning")));
    (!records.is_empty()).then(|| lines.join("\n  "))
}

/// Prints the probable records that an answer left out.
pub fn say_left_out(screen: &Screen, sent: &SentRequestJson) -> Done {
    screen.print_lines(unlinked(screen, "rights-left-out", &sent.left_out, sent.left_out_more.unwrap_or(0)))
}

/// Prints what the answer did.
pub fn say(screen: &Screen, request: &RequestJson, facts: &Facts) -> Done {
    let outcome = &request.outcome;
    outcome.lists().into_iter().try_for_each(|(heading, tallies)| screen.print(&list(screen, heading, tallies)))?;
    if let Some(until) = outcome.kept_until {
        screen.say(msg!("rights-kept-until", until))?;
    } else if outcome.keeps_without_end() {
        screen.say(msg!("rights-kept-no-end", ..facts))?;
    }
    screen.print_lines(systems(screen, &outcome.systems, &[]))?;
    request.copies_message().map_or(Ok(()), |id| screen.say(msg!(id, ..facts)))
}

/// Prints the last part of `rights show`: what the answer did and brought, or what it would do.
pub async fn show(session: &Session, request: &RequestJson, facts: &Facts) -> Done {
    say(session, request, facts)?;
    if !request.is_ours() && request.next.is_some() {
        session.print_lines(preview(session, request, &[]).await?)?;
    } else if request.is_ours() && request.outcome.given.is_some() {
        let values = session.call(ReadRightValues::new(&request.request)).await?.items;
        for criteria in values.iter().filter(|one| one.path.ends_with(CONCLUDED)) {
            if let Some(one) =
                values.iter().find(|one| Some(one.path.as_str()) == criteria.path.strip_suffix(CONCLUDED))
            {
                let (thing, value) = (parts(&one.path).2, forms::value(&one.value));
                session.say(msg!(
                    "rights-concluded",
                    thing,
                    value,
                    criteria = forms::value(&criteria.value),
                    ..facts
                ))?;
            }
        }
        if let Some(one) = lendable(values).first() {
            session.say(msg!("rights-yours", kind = parts(&one.path).0))?;
            session.say(msg!("rights-yours-lend", ..facts))?;
        }
    }
    request.transfer_message().map_or(Ok(()), |id| session.say(msg!(id, ..facts)))?;
    let proof = |until: Time| session.say(msg!("rights-proof-until", until));
    request.outcome.proof_until.map_or(Ok(()), proof)
}

/// The records that the answer `done` would hand over, erase or correct now.
async fn preview(session: &Session, request: &RequestJson, include: &[String]) -> Done<Option<String>> {
    let mut preview = session.call(PreviewRight::new(&request.request).record(include)).await?;
    let guesses = preview.unlinked.take().unwrap_or_default();
    let (included, others): (Vec<_>, Vec<_>) =
        guesses.probable.into_iter().chain(guesses.found).partition(|one| include.contains(&one.record));
    let partial = preview.is_partial().then(|| session.text("rights-system-makes-partial"));
    let all = [
        touched(session, request, &preview),
        unlinked(session, "rights-included", &included, 0),
        unlinked(session, "rights-probable", &others, guesses.more),
        (!others.is_empty()).then(|| session.text("rights-probable-how")),
        systems(session, &preview.systems, &preview.waiting_for),
        partial,
    ];
    Ok(all.into_iter().flatten().reduce(|text, more| format!("{text}\n{more}")))
}

fn touched(screen: &Screen, request: &RequestJson, preview: &RightPreviewJson) -> Option<String> {
    if preview.corrections.is_empty() {
        return Some(list(screen, &request.right.message("rights-would"), preview.touches.as_ref()?));
    }
    let table = screen.tabulate(&preview.corrections, |screen, one| {
        row! {
            "column-path" => one.path,
            "rights-column-old" => one.old.as_ref().map_or_else(|| screen.text("rights-not-found"), forms::value),
            "rights-column-new" => forms::value(&one.new),
        }
    });
    Some(screen.draw(table))
}

/// Shows what an answer would do, and asks. Without a terminal it fails.
pub async fn confirm(session: &Session, answer: &AnswerRight) -> Done {
    let request = session.call(ShowRight::new(&answer.id)).await?;
    // The node refuses an answer to these, and says why.
    if request.is_ours() || request.next.is_none() {
        return Ok(());
    }
    let consent = asking::consent(false).required()?;
    let facts = facts!(peer = &request.who, paths = answer.keep.join(", "));
    session.note(&shown::about(session, &session.call(ShowPeer::new(&request.who)).await?));
    if !answer.by_hand
        && let Some(text) = preview(session, &request, &answer.include).await?
    {
        session.note(&text);
        if !answer.keep.is_empty() {
            session.notice(msg!("rights-answer-but", ..facts));
        } else if answer.outcome == OutcomeWord::Partly && request.right == RightWord::Erase {
            session.notice("rights-answer-keeps-own");
        }
    }
    session.confirm_or_end(consent, msg!("rights-answer-ask", ..facts)).await
}

/// Shows the values that a rectification sends.
pub async fn note_corrections(session: &Session, new: &RequestRight) -> Done {
    if new.right == RightWord::Rectify && !new.paths.is_empty() {
        for one in session.call(ReadFields::new(&new.paths)).await?.items {
            session.note(&format!("  {} = {}", forms::text(&one.path), forms::value(&one.value)));
        }
    }
    Ok(())
}

/// Lends the records of an answer as they are now. A delicate field is lent only if it is named.
pub async fn lend(session: &Session, args: LendArgs) -> Done {
    let consent = asking::consent(args.yes);
    let (purpose, until) = (forms::purpose(&args.purpose)?, session.typed_end(args.until.as_deref())?);
    let brought = session.call(ReadRightValues::new(&args.request)).await?;
    let (mut values, mut delicate) = (lendable(brought.items), std::collections::BTreeSet::new());
    values.retain(|one| {
        let (kind, id, field) = parts(&one.path);
        let naming: Vec<&String> = args.paths.iter().filter(|path| names(path, kind, id, field)).collect();
        let is_wanted = args.paths.is_empty() || !naming.is_empty();
        let stays = one.path.parse::<Selector>().is_ok_and(|selector| selector.is_delicate())
            && !naming.iter().any(|path| parts(path).2 == field);
        delicate.extend((is_wanted && stays).then(|| format!("{kind}/*/{field}")));
        is_wanted && !stays
    });
    if !delicate.is_empty() {
        session.remark(msg!("rights-lend-delicate", paths = Vec::from_iter(delicate).join(", ")));
    }
    if values.is_empty() {
        return Err(CliError::failed(Code::NotFound, msg!("rights-nothing-to-lend", id = &args.request)));
    }
    let peer = session.call(ShowPeer::new(&args.peer)).await?;
    shown::can_be_lent_to(&peer)?;
    if session.has_reader(consent.required()?) {
        let recipient = Recipient { name: &args.peer, unproven: &shown::unproven(session, &peer) };
        show_leaving(session, recipient, &values, &purpose, until.timestamp(), Some("once"), consent)?;
    }
    session.confirm_or_end(consent, msg!("grant-ask", peer = &args.peer)).await?;
    let mut grants = Vec::new();
    for some in values.chunks(SELECTORS_MAX) {
        let selectors: Vec<&str> = some.iter().map(|one| one.path.as_str()).collect();
        let grant = Lend::new(&args.peer, selectors, &purpose).until(until.as_ref()).mode("once");
        let granted = session.json(grant).await?;
        if !session.is_json() {
            say_granted(session, answers::read(&granted)?)?;
        }
        grants.push(granted);
    }
    session.end_if_json(&Items::from_iter(grants))
}
