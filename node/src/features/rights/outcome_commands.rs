//! Terminal output for what an answer did or would do, and `rights lend`, which lends its records to somebody else.

use allod_protocol::{
    exchanges::rights::{CONCLUDED, names},
    model::{limits::SELECTORS_MAX, path::Selector, refusal::Code},
};
use clap::Args;
use serde_json::json;

use super::{
    json::{
        NewRightRequest, OutcomeWord, RequestJson, RightAnswerRequest, RightTallyJson, SentRequestJson, SystemPartJson,
    },
    outcome::{RightPreviewJson, is_annex, lendable},
    probable::UnlinkedJson,
    right::RightWord,
};
use crate::{
    api::json::FieldJson,
    cli::{CliError, Consent, Done, Screen, Session, Table, answers, asking, forms},
    client::Url,
    features::{
        grants::commands::{Whom, say_granted, show_leaving},
        peers::shown,
    },
    messages::Facts,
    page::{records::name_in, things::parts},
};

#[derive(Args, Debug)]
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

#[derive(Args, Debug)]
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
    let mut lines = vec![screen.text("rights-heading", &Facts::none().text("heading", screen.word(heading)))];
    lines.extend(tallies.is_empty().then(|| screen.word("rights-list-nothing")));
    for tally in tallies {
        let what = if is_annex(&tally.kind) {
            screen.word(&format!("page-kind-{}", tally.kind))
        } else {
            tally.fields.join(", ")
        };
        let facts = Facts::none().text("kind", &tally.kind).number("count", tally.records).text("what", what);
        lines.push(screen.text(if tally.lent { "rights-tally-lent" } else { "rights-tally" }, &facts));
    }
    lines.join("\n  ")
}

/// What each system gave, and which ones have not. `None` if no system has a part.
fn systems(screen: &Screen, systems: &[SystemPartJson], waiting_for: &[String]) -> Option<String> {
    let mut lines = vec![screen.text("rights-heading", &Facts::none().text("heading", screen.word("rights-systems")))];
    for part in systems {
        let system = || Facts::none().text("system", &part.system);
        let facts = |kind: &str, records: u32| system().text("kind", kind).number("count", records.into());
        lines.extend(part.is_empty().then(|| screen.text("rights-system-nothing", &system())));
        lines.extend(part.done().map(|(id, one)| screen.text(id, &facts(&one.kind, one.records))));
        for one in &part.kept {
            let facts = facts(&one.kind, one.records).text("until", screen.time(&one.until));
            lines.push(screen.text(one.message(), &facts.text("ground", &one.ground)));
        }
    }
    let waits = |name: &String| screen.text("rights-system-waits", &Facts::none().text("system", name));
    lines.extend(waiting_for.iter().map(waits));
    (lines.len() > 1).then(|| lines.join("\n  "))
}

/// Unlinked records with their evidence, and how many more there are. `None` if there are none.
fn unlinked(screen: &Screen, heading: &str, records: &[UnlinkedJson], more: u64) -> Option<String> {
    let mut lines = vec![screen.text("rights-heading", &Facts::none().text("heading", screen.word(heading)))];
    for one in records {
        lines.push(forms::text(&format!("{}  {}", one.record, name_in(&one.fields))).trim_end().to_owned());
        let evidence = one.evidence.iter().map(|one| one.messages().map(|id| screen.word(id)).join(" "));
        lines.extend(evidence.map(|line| format!("  {line}")));
    }
    lines.extend((more > 0).then(|| screen.text("rights-probable-more", &Facts::none().number("count", more))));
    let is_claimed = records.iter().flat_map(|one| &one.evidence).any(|one| one.own_word);
    lines.extend(is_claimed.then(|| screen.word("rights-own-word-warning")));
    (!records.is_empty()).then(|| lines.join("\n  "))
}

/// Prints the probable records that an answer left out.
pub fn say_left_out(screen: &Screen, sent: &SentRequestJson) -> Done {
    let text = unlinked(screen, "rights-left-out", &sent.left_out, sent.left_out_more.unwrap_or(0));
    text.map_or(Ok(()), |text| screen.print(&text))
}

/// Prints what the answer did.
pub fn say(screen: &Screen, request: &RequestJson, facts: &Facts) -> Done {
    let outcome = &request.outcome;
    outcome.lists().into_iter().try_for_each(|(heading, tallies)| screen.print(&list(screen, heading, tallies)))?;
    if let Some(until) = &outcome.kept_until {
        screen.say("rights-kept-until", &Facts::none().text("until", screen.time(until)))?;
    } else if outcome.keeps_without_end() {
        screen.say("rights-kept-no-end", facts)?;
    }
    systems(screen, &outcome.systems, &[]).map_or(Ok(()), |text| screen.print(&text))?;
    request.copies_message().map_or(Ok(()), |id| screen.say(id, facts))
}

/// Prints the last part of `rights show`: what the answer did and brought, or what it would do.
pub async fn show(session: &Session, request: &RequestJson, facts: &Facts) -> Done {
    let (screen, url) = (&session.screen, Url::new("/v1/rights").part(&request.request));
    say(screen, request, facts)?;
    if request.direction == "in" && request.next.is_some() {
        preview(session, request, &[]).await?.map_or(Ok(()), |text| screen.print(&text))?;
    } else if request.direction == "out" && request.outcome.given.is_some() {
        let values: Vec<FieldJson> = answers::items(&session.get(&url.word("values")).await?)?;
        for criteria in values.iter().filter(|one| one.path.ends_with(CONCLUDED)) {
            if let Some(one) =
                values.iter().find(|one| Some(one.path.as_str()) == criteria.path.strip_suffix(CONCLUDED))
            {
                let facts = facts.clone().text("thing", parts(&one.path).2).text("value", forms::value(&one.value));
                screen.say("rights-concluded", &facts.text("criteria", forms::value(&criteria.value)))?;
            }
        }
        if let Some(one) = lendable(values).first() {
            screen.say("rights-yours", &Facts::none().text("kind", parts(&one.path).0))?;
            screen.say("rights-yours-lend", facts)?;
        }
    }
    request.transfer_message().map_or(Ok(()), |id| screen.say(id, facts))?;
    let proof = |until| screen.say("rights-proof-until", &Facts::none().text("until", screen.time(until)));
    request.outcome.proof_until.as_ref().map_or(Ok(()), proof)
}

/// The records that the answer `done` would hand over, erase or correct now.
async fn preview(session: &Session, request: &RequestJson, include: &[String]) -> Done<Option<String>> {
    let (screen, url) = (&session.screen, Url::new("/v1/rights").part(&request.request));
    let url = include.iter().fold(url.word("preview"), |url, record| url.with("record", record));
    let mut preview: RightPreviewJson = session.fetch(&url).await?;
    let guesses = preview.unlinked.take().unwrap_or_default();
    let (included, others): (Vec<_>, Vec<_>) =
        guesses.probable.into_iter().chain(guesses.found).partition(|one| include.contains(&one.record));
    let partial = preview.is_partial().then(|| screen.word("rights-system-makes-partial"));
    let all = [
        touched(screen, request, &preview),
        unlinked(screen, "rights-included", &included, 0),
        unlinked(screen, "rights-probable", &others, guesses.more),
        (!others.is_empty()).then(|| screen.word("rights-probable-how")),
        systems(screen, &preview.systems, &preview.waiting_for),
        partial,
    ];
    Ok(all.into_iter().flatten().reduce(|text, more| format!("{text}\n{more}")))
}

fn touched(screen: &Screen, request: &RequestJson, preview: &RightPreviewJson) -> Option<String> {
    if preview.corrections.is_empty() {
        return Some(list(screen, &request.right.message("rights-would"), preview.touches.as_ref()?));
    }
    let mut table = Table::new(screen, &["column-path", "rights-column-old", "rights-column-new"]);
    for one in &preview.corrections {
        let old = one.old.as_ref().map_or_else(|| screen.word("rights-not-found"), forms::value);
        table.row([forms::text(&one.path), old, forms::value(&one.new)]);
    }
    Some(screen.draw(table))
}

/// Shows what an answer would do, and asks. Without a terminal it fails.
pub async fn confirm(session: &Session, id: &str, answer: &RightAnswerRequest) -> Done {
    let request: RequestJson = session.fetch(&Url::new("/v1/rights").part(id)).await?;
    // The node refuses an answer to these, and says why.
    if request.direction != "in" || request.next.is_none() {
        return Ok(());
    }
    let (screen, consent) = (&session.screen, asking::consent(false).required()?);
    let facts = Facts::none().text("peer", &request.who).text("paths", answer.keep.join(", "));
    screen.note(&shown::about(screen, &session.fetch(&Url::new("/v1/peers").part(&request.who)).await?));
    if !answer.by_hand
        && let Some(text) = preview(session, &request, &answer.include).await?
    {
        screen.note(&text);
        if !answer.keep.is_empty() {
            screen.note(&screen.text("rights-answer-but", &facts));
        } else if answer.outcome == OutcomeWord::Partly && request.right == RightWord::Erase {
            screen.note(&screen.word("rights-answer-keeps-own"));
        }
    }
    asking::confirm_or_end(session, consent, "rights-answer-ask", &facts).await
}

/// Shows the values that a rectification sends.
pub async fn note_corrections(session: &Session, new: &NewRightRequest) -> Done {
    if new.right == RightWord::Rectify && !new.paths.is_empty() {
        let url = new.paths.iter().fold(Url::new("/v1/fields"), |url, path| url.with("path", path));
        for one in answers::items::<FieldJson>(&session.get(&url).await?)? {
            session.screen.note(&format!("  {} = {}", forms::text(&one.path), forms::value(&one.value)));
        }
    }
    Ok(())
}

/// Lends the records of an answer as they are now. A delicate field is lent only if it is named.
pub async fn lend(session: &Session, args: LendArgs) -> Done {
    let (screen, consent) = (&session.screen, asking::consent(args.yes));
    let (purpose, until) = (forms::purpose(&args.purpose)?, forms::end(session, args.until.as_deref())?);
    let brought = session.get(&Url::new("/v1/rights").part(&args.request).word("values")).await?;
    let (mut values, mut delicate) = (lendable(answers::items(&brought)?), std::collections::BTreeSet::new());
    values.retain(|one| {
        let (kind, id, field) = parts(&one.path);
        let naming: Vec<&String> = args.paths.iter().filter(|path| names(path, kind, id, field)).collect();
        let is_wanted = args.paths.is_empty() || !naming.is_empty();
        let stays = one.path.parse::<Selector>().is_ok_and(|selector| selector.is_delicate())
            && !naming.iter().any(|path| parts(path).2 == field);
        delicate.extend((is_wanted && stays).then(|| format!("{kind}/*/{field}")));
        is_wanted && !stays
    });
    if !delicate.is_empty() && !screen.is_json() {
        screen.note(
            &screen.text("rights-lend-delicate", &Facts::none().text("paths", Vec::from_iter(delicate).join(", "))),
        );
    }
    if values.is_empty() {
        return Err(CliError::failed(
            Code::NotFound,
            "rights-nothing-to-lend",
            Facts::none().text("id", &args.request),
        ));
    }
    let peer = session.fetch(&Url::new("/v1/peers").part(&args.peer)).await?;
    shown::can_be_lent_to(&peer)?;
    if consent.required()? == Consent::Asked || !screen.is_json() {
        let whom = Whom { name: &args.peer, unproven: &shown::unproven(screen, &peer) };
        show_leaving(screen, whom, &values, &purpose, until.as_ref(), Some("once"), consent)?;
    }
    asking::confirm_or_end(session, consent, "grant-ask", &Facts::none().text("peer", &args.peer)).await?;
    let mut grants = Vec::new();
    for some in values.chunks(SELECTORS_MAX) {
        let selectors: Vec<&str> = some.iter().map(|one| one.path.as_str()).collect();
        let grant =
            json!({ "peer": args.peer, "selectors": selectors, "purpose": purpose, "until": until, "mode": "once" });
        let granted = session.post(&Url::new("/v1/grants"), grant).await?;
        if !screen.is_json() {
            say_granted(session, &granted)?;
        }
        grants.push(granted);
    }
    if screen.is_json() { screen.json(&json!({ "items": grants })) } else { Ok(()) }
}
