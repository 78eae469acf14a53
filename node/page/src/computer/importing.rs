//! Screens that import files, show the result for each, and undo an import.

mod contracts;
mod list;
mod table;
mod undo;

use std::{collections::BTreeSet, sync::Mutex};

use allod_api::{
    BroughtState, HeldBackJson, ImportFile, ImportJson, ImportedJson, ListImports, RemovePath, SetFields, SetItemJson,
    SkippedJson,
};
use allod_client::{Body, ClientError, imports::survey::send_survey};
use allod_formats::import::{EXPORTS, Format, Member, Understood};
use allod_messages::{Facts, things};
use axum::{
    Router,
    body::Bytes,
    extract::{DefaultBodyLimit, Request},
};
use http_body_util::{BodyExt, Full};
use maud::{Markup, html};
use serde_json::Value;

use crate::{
    computer::places::data_places,
    framework::{
        FormData, Locale, Page, PageContext, PageResult, Tab, back, bdi, get, get_post, go, is_refusal, locked, marked,
        post,
    },
    server::Upload,
};

/// Left-out parts of a file that are shown.
const SKIPPED_SHOWN: usize = 20;
/// Left-out files of archives that are named.
const FILES_SHOWN: usize = 200;
/// The largest table that is kept in memory after its import, so that its reading can be corrected.
const CORRECTED_MAX_BYTES: usize = 16 * 1024 * 1024;
/// The kinds that are offered for a file that Allod does not recognise.
const KINDS: [&str; 5] = ["transaction", "contact", "consumption", "measurement", "document"];

pub fn routes() -> Router<Page> {
    Router::new()
        .route("/import", get(choose).post(read).layer(DefaultBodyLimit::disable()))
        .route("/import/done", get(done))
        .route("/import/list/{place}", post(list::answer))
        .route("/import/table/{place}", get_post(table::ask, table::answer))
        .route("/import/table/{place}/check", get_post(table::check, table::confirm))
        .route("/import/how/{export}", get(how))
        .route("/import/held", get_post(held, choose_values))
        .route("/import/{id}/undo", get_post(undo::ask, undo::undo))
}

/// The results of the most recent upload.
#[derive(Default)]
pub struct Brought {
    outcomes: Mutex<Vec<Outcome>>,
    /// The private senders of the mail among them.
    pub people: Mutex<BTreeSet<String>>,
}

/// A file and the result of importing it.
#[derive(Clone)]
struct Outcome {
    name: String,
    read: Result<ImportedJson, String>,
    /// Whether it came inside an archive, where files that cannot be read are to be expected.
    is_packed: bool,
    /// The file, if it is a table that waits for answers, or one whose reading can still be corrected.
    table: Option<Table>,
    /// The file and the request that imports it, if it is a company's list that waits for its column of numbers.
    list: Option<(Bytes, ImportFile)>,
}

/// A table, and how it is understood with the answers so far.
#[derive(Clone)]
struct Table {
    bytes: Bytes,
    understood: Understood,
}

impl Outcome {
    const fn new(name: String, read: Result<ImportedJson, String>) -> Self {
        Self { name, read, is_packed: false, table: None, list: None }
    }

    /// Whether it is imported only after the person has answered.
    const fn waits(&self) -> bool {
        self.read.is_err() && self.table.is_some()
    }
}

async fn choose(context: PageContext) -> PageResult {
    let mut brought = context.items(ListImports::new().limit(20)).await?;
    brought.retain(|import| import.new + import.changed > 0 && import.from_mailbox.is_none());
    let folders = crate::computer::collect::section(&context).await?;
    let mailboxes = crate::computer::mailboxes::section(&context).await?;
    let locale = &context.locale;
    let content = html! {
        div.top {
            h1 { (locale.say("page-import-title")) }
            (data_places(locale, "/import"))
            p.lead { (locale.say("page-import-lead")) }
            (context.one_shard_note("page-shards-import"))
        }
        (file_form(&context))
        @if context.is_company() {
            p { (locale.say("page-import-customers")) }
        } @else {
            (mailboxes)
            section.part {
                h2 { (locale.say("page-import-where")) }
                ul.ledger {
                    @for export in EXPORTS {
                        @let from = locale.say(format!("import-from-{export}"));
                        li { h3 { a href={ "/import/how/" (export) } { (from) } } }
                    }
                }
            }
        }
        (folders)
        @if !brought.is_empty() {
            section.part {
                h2 { (locale.say("page-import-brought")) }
                ul.ledger {
                    @for import in &brought {
                        li {
                            div.row {
                                span.yours { (bdi(&files_of(locale, import))) }
                                span.end.soft {
                                    (locale.when(&import.at)) " "
                                    @if import.undone.is_none() {
                                        a href={ "/import/" (import.import) "/undo" } {
                                            (locale.say("page-undo")) span.unseen { " " (files_of(locale, import)) }
                                        }
                                    } @else {
                                        (locale.say("page-undone"))
                                    }
                                }
                            }
                        }
                    }
                }
            }
        }
    };
    Ok(context.screen(Tab::Data, &locale.text("page-import-title"), &content))
}

/// How to get one export, step by step.
async fn how(context: PageContext, export: String) -> PageResult {
    if !EXPORTS.contains(&export.as_str()) {
        return Ok(go("/import"));
    }
    let locale = &context.locale;
    let (title, steps) = (locale.text(format!("import-from-{export}")), locale.text(format!("import-how-{export}")));
    let content = html! {
        (back("/import", locale.say("page-import-title")))
        div.top { h1 { (title) } }
        ol.way {
            @for (step, more) in steps.lines().map(|line| line.split_once(". ").unwrap_or((line, ""))) {
                li.ahead { b { (step) } span.soft { (more) } }
            }
        }
        @if export == "mail" && !context.is_company() {
            div.actions { a.button href="/mail" { (locale.say("page-mailbox-add")) } }
        }
        (file_form(&context))
    };
    Ok(context.question(Tab::Data, &title, &content))
}

fn file_form(context: &PageContext) -> Markup {
    let locale = &context.locale;
    html! {
        form.part method="post" enctype="multipart/form-data" action=(context.to("/import")) {
            div.field {
                label for="file" { (locale.hinted("page-import-choose", "page-import-several")) }
                input type="file" id="file" name="file" multiple required;
            }
            details {
                summary { (locale.say("page-import-kind")) }
                div.opened {
                    div.field {
                        label for="kind" { (locale.say("page-import-kind-what")) }
                        select #kind name="kind" {
                            option value="" { (locale.say("page-import-kind-self")) }
                            @for kind in KINDS { option value=(kind) { (things::kind_label(locale, kind)) } }
                        }
                    }
                }
            }
            (locale.submit("page-import-read"))
        }
    }
}

async fn read(context: PageContext, form: Request) -> PageResult {
    let outcomes = bring_all(&context, Upload::read(form).await).await.map_err(|error| context.trouble(&error))?;
    if outcomes.is_empty() {
        return Ok(go("/import"));
    }
    let is_question = matches!(&outcomes[..], [only] if only.waits());
    *locked(&context.page.kept::<Brought>().outcomes) = outcomes;
    Ok(go(if is_question { "/import/table/0" } else { "/import/done" }))
}

/// Imports what was tried during the first visit, and returns whether all of it came in. If not, `/import/done` says
/// why.
pub(super) async fn bring_tried(context: &PageContext, upload: Upload) -> bool {
    let outcomes = bring_all(context, upload).await.unwrap_or_default();
    let is_done = |outcome: &Outcome| outcome.read.is_ok() || (outcome.is_packed && !outcome.waits());
    let is_whole = !outcomes.is_empty() && outcomes.iter().all(is_done);
    *locked(&context.page.kept::<Brought>().outcomes) = outcomes;
    is_whole
}

/// The files of one form are one import, and are undone together.
fn import_of(outcomes: &[Outcome]) -> Option<&str> {
    outcomes.iter().find_map(|outcome| outcome.read.as_ref().ok()?.import.as_deref())
}

/// Returns the request that adds a file to the same import.
fn next_of(outcomes: &[Outcome]) -> ImportFile {
    ImportFile::new().import(import_of(outcomes))
}

async fn bring_all(context: &PageContext, upload: Upload) -> Result<Vec<Outcome>, ClientError> {
    let mut outcomes = Vec::new();
    for (name, why) in upload.stopped {
        let read = Err(context.locale.stopped(&name, why).0);
        outcomes.push(Outcome::new(name, read));
    }
    for (Member { name, content, .. }, is_packed) in upload.files {
        let outcome = match content {
            Ok(bytes) => bring(context, next_of(&outcomes), name, bytes.into(), &upload.kind).await?,
            Err(looks_like) => {
                let why = context.locale.text(msg!("node-import-unknown", looks_like = looks_like.as_str()));
                Outcome::new(name, Err(why))
            }
        };
        outcomes.push(Outcome { is_packed, ..outcome });
    }
    if let Some((name, survey)) = upload.mail {
        let read = Ok(send_survey(context.page.client(), &name, &survey, import_of(&outcomes), false).await?);
        outcomes.push(Outcome::new(name, read));
        *locked(&context.page.kept::<Brought>().people) = survey.people;
    }
    Ok(outcomes)
}

async fn bring(
    context: &PageContext,
    request: ImportFile,
    name: String,
    bytes: Bytes,
    kind: &str,
) -> Result<Outcome, ClientError> {
    let request = request.name(&name).kind(Some(kind).filter(|kind| !kind.is_empty()));
    let outcome = send(context, request.clone().ask_number(context.is_company()), name, bytes.clone()).await?;
    let is_list = outcome.read.as_ref().is_ok_and(|answer| !answer.columns.is_empty());
    Ok(Outcome { list: is_list.then_some((bytes, request)), ..outcome })
}

async fn send(context: &PageContext, request: ImportFile, name: String, bytes: Bytes) -> Result<Outcome, ClientError> {
    let body = Body::Raw(Full::from(bytes.clone()).map_err(|never| match never {}).boxed_unsync());
    let (understood, read) = match context.page.client().upload(request, body).await {
        Ok(answer) => (answer.table.clone().filter(|_| bytes.len() <= CORRECTED_MAX_BYTES), Ok(answer)),
        Err(ClientError::Answered(error)) if is_refusal(&error) => {
            (error.table.clone().map(|table| allod_client::read(*table)).transpose()?, Err(context.reason(&error)))
        }
        Err(error) => return Err(error),
    };
    let table = understood.map(|understood| Table { bytes, understood });
    Ok(Outcome { name, read, is_packed: false, table, list: None })
}

/// The names of an import's files.
fn files_of(locale: &Locale, import: &ImportJson) -> String {
    match &import.files[..] {
        [] => locale.text("page-import-unnamed"),
        [first, others @ ..] if others.len() > 2 => {
            locale.text(msg!("import-names-more", names = first, count = others.len()))
        }
        files => files.join(", "),
    }
}

/// A value that a file would change though others have it.
struct Held<'v> {
    path: &'v str,
    now: &'v Value,
    then: &'v Value,
    peers: Vec<&'v str>,
    file: &'v str,
}

/// Returns the held-back values that a confirmation would change. Records about another customer are excluded.
fn held_for_a_yes(answer: &ImportedJson) -> impl Iterator<Item = &HeldBackJson> {
    answer.held_back.iter().filter(|held| !held.about_other)
}

/// Returns the values that wait for a choice, each field once.
fn waiting(outcomes: &[Outcome]) -> Vec<Held<'_>> {
    let mut all: Vec<Held<'_>> = Vec::new();
    for outcome in outcomes {
        for one in outcome.read.iter().flat_map(held_for_a_yes) {
            let (path, peer) = (one.path.as_str(), one.peer.as_str());
            match all.iter_mut().find(|known| known.path == path) {
                Some(known) if known.peers.contains(&peer) => {}
                Some(known) => known.peers.push(peer),
                None => {
                    let (now, then) = (&one.now, &one.then);
                    all.push(Held { path, now, then, peers: vec![peer], file: &outcome.name });
                }
            }
        }
    }
    all
}

fn last_outcomes(context: &PageContext) -> Vec<Outcome> {
    locked(&context.page.kept::<Brought>().outcomes).clone()
}

async fn held(context: PageContext) -> PageResult {
    let outcomes = last_outcomes(&context);
    let (all, locale) = (waiting(&outcomes), &context.locale);
    let Some(first) = all.first() else { return Ok(go("/import")) };
    let mut peers: Vec<&str> = all.iter().flat_map(|held| &held.peers).copied().collect();
    peers.sort_unstable();
    peers.dedup();
    let content = html! {
        (back("/import/done", locale.say("page-import-title")))
        div.top {
            h1 { (locale.about_all("page-held-title", &peers)) }
            p.lead { (locale.say(msg!("page-held-lead", file = first.file))) }
        }
        form.stack method="post" action=(context.to("/import/held")) {
            @for (place, held) in all.iter().enumerate() {
                fieldset.part {
                    legend { (things::selector_label(locale, held.path)) }
                    div.asked {
                        (choice(locale, held, &format!("a{place}"), true))
                        (choice(locale, held, &format!("b{place}"), false))
                    }
                }
            }
            div.part {
                p { (locale.say("page-held-until")) }
                (locale.submit_or("page-held-keep", "/import/done", "page-ask-later"))
            }
        }
    };
    Ok(context.question(Tab::Data, &locale.text("page-import-title"), &content))
}

/// One of two values to choose from. The current one is preselected.
fn choice(locale: &Locale, held: &Held<'_>, id: &str, is_now: bool) -> Markup {
    let (value, what, who) = if is_now {
        (held.now, "page-held-now", "page-held-have")
    } else {
        (held.then, "page-held-file", "page-held-get")
    };
    let shown = things::read(locale, value);
    html! {
        div.item {
            input type="radio" id=(id) name=(held.path) value=(if is_now { "now" } else { "then" }) checked[is_now];
            label for=(id) {
                span.what { span { (locale.say(msg!(what, file = held.file))) } } " "
                span.value {
                    @if shown.is_empty() { span.soft { (locale.say("page-value-none")) } } @else { (marked(&shown)) }
                }
                " "
                span.small { (locale.about_all(who, &held.peers)) }
            }
        }
    }
}

/// A value that was chosen from a file counts as typed by the person; all others stay as they are.
async fn choose_values(context: PageContext, sent: FormData) -> PageResult {
    let outcomes = last_outcomes(&context);
    let chosen: Vec<Held<'_>> = waiting(&outcomes).into_iter().filter(|held| sent.one(held.path) == "then").collect();
    let (gone, new): (Vec<&Held<'_>>, Vec<&Held<'_>>) = chosen.iter().partition(|held| held.then.is_null());
    if !new.is_empty() {
        let items: Vec<_> = new.iter().map(|held| SetItemJson::new(held.path, held.then.clone())).collect();
        context.call(SetFields::new(items)).await?;
    }
    for held in gone {
        context.call(RemovePath::new(held.path)).await?;
    }
    for outcome in locked(&context.page.kept::<Brought>().outcomes).iter_mut() {
        if let Ok(answer) = &mut outcome.read {
            answer.held_back.clear();
        }
    }
    Ok(context.tell("/import/done", context.locale.say(msg!("page-held-kept", count = chosen.len()))))
}

async fn done(context: PageContext) -> PageResult {
    let outcomes = last_outcomes(&context);
    if outcomes.is_empty() {
        return Ok(go("/import"));
    }
    if let Some((place, waiting)) = outcomes.iter().enumerate().find(|(_, outcome)| outcome.list.is_some()) {
        return Ok(list::ask(&context, place, waiting));
    }
    let locale = &context.locale;
    let read = outcomes.iter().filter(|outcome| outcome.read.is_ok()).count();
    let new: u64 = outcomes.iter().filter_map(|outcome| outcome.read.as_ref().ok()).map(|answer| answer.new).sum();
    let (passed_over, shown): (Vec<_>, Vec<_>) =
        outcomes.iter().enumerate().partition(|(_, one)| one.is_packed && one.read.is_err() && !one.waits());
    let (originals, shown): (Vec<_>, Vec<_>) =
        shown.into_iter().partition(|(_, one)| one.read.as_ref().is_ok_and(|answer| answer.originals.is_some()));
    let title = match &outcomes[..] {
        [only] if only.waits() => locale.say(msg!("page-table-waits", file = &only.name)),
        [Outcome { name, read: Err(_), .. }] => locale.say(msg!("page-import-nothing", file = name)),
        [_] => locale.say(msg!("page-import-new", count = new)),
        several => locale.say(msg!("page-import-files", read, count = several.len())),
    };
    let has_payments = outcomes.iter().flat_map(|outcome| &outcome.read).any(ImportedJson::has_payments);
    let formats = outcomes.iter().flat_map(|outcome| &outcome.read).map(|answer| Format::parse(&answer.format));
    let papers = formats.flatten().filter(|format| format.is_paper()).count();
    let top = match has_payments && !context.is_company() {
        true => contracts::top(&context, &title).await,
        false => {
            html! { div.top { h1 { (title) } @if read > 0 { p.lead { (locale.say("page-import-only-here")) } } } }
        }
    };
    let content = html! {
        (back("/import", locale.say("page-import-title")))
        (top)
        @for (place, outcome) in &shown {
            section.part {
                h2 { span.yours { (bdi(&outcome.name)) } }
                @match &outcome.read {
                    Err(why) if outcome.waits() => {
                        p { (why) }
                        div.actions {
                            a.button href={ "/import/table/" (place) } { (locale.say("page-table-answer")) }
                        }
                    }
                    Err(why) => {
                        div.note.bad role="alert" { p { b { (why) } " " (locale.say("page-trouble-safe")) } }
                    }
                    Ok(answer) => {
                        (file(locale, answer))
                        @if answer.other_papers.is_some() && !outcome.is_packed {
                            p { (locale.link("/import/how/bank", "page-import-pdf")) }
                        }
                        @if let Some(read) = &answer.table {
                            @if !read.rows.is_empty() {
                                h3 {
                                    (locale.say(if read.remembered {
                                        "page-table-read-as-before"
                                    } else {
                                        "page-table-read"
                                    }))
                                }
                                (table::payments(locale, read))
                            }
                            @if outcome.table.is_some() {
                                p { a href={ "/import/table/" (place) } { (locale.say("page-table-correct")) } }
                            }
                        }
                    }
                }
            }
        }
        @if !originals.is_empty() { p { (locale.say(msg!("files-returned", count = originals.len()))) } }
        @if !passed_over.is_empty() {
            details {
                summary { (locale.say(msg!("page-import-passed-over", count = passed_over.len()))) }
                ul.opened { @for (_, one) in passed_over.iter().take(FILES_SHOWN) {
                    li { span.yours { (bdi(&one.name)) } " " @if let Err(why) = &one.read { span.soft { (why) } } }
                } }
            }
        }
        @if read == 0 && shown.iter().all(|(_, one)| !one.waits()) {
            (file_form(&context))
        } @else if read > 0 {
            div.actions {
                @if papers < read { a.button href="/data" { (locale.say("page-import-see")) } }
                @if papers > 0 { a.button.second[papers < read] href="/documents" { (locale.say("documents-see")) } }
                (locale.link("/import", "page-import-more"))
                @if let Some(id) = import_of(&outcomes) {
                    a href={ "/import/" (id) "/undo" } { (locale.say("page-undo-this")) }
                }
            }
        }
    };
    Ok(context.screen(Tab::Data, &locale.text("page-import-title"), &content))
}

/// Renders the result of a file that was read.
fn file(locale: &Locale, answer: &ImportedJson) -> Markup {
    let skipped = &answer.skipped;
    let first = answer.brought.first().map_or("", |first| &first.record);
    let held = held_for_a_yes(answer).map(|held| &held.path).collect::<BTreeSet<_>>().len();
    let names = |state: Option<BroughtState>, count: u64| {
        let brought = answer.brought.iter().filter(|record| state.is_some_and(|state| record.state == state));
        let mut names: Vec<Markup> =
            brought.filter_map(|record| record.name.as_deref()).take(if count > 4 { 3 } else { 4 }).map(bdi).collect();
        if count > 4 && !names.is_empty() {
            names.push(locale.say(msg!("page-others", count = count - names.len() as u64)));
        }
        let kind = first.split_once('/').filter(|_| state == Some(BroughtState::New));
        html! {
            @if !names.is_empty() { p.yours { (locale.list(&names)) } }
            @else if let Some((kind, _)) = kind { p.soft { (things::kind_label(locale, kind)) } }
        }
    };
    let line = |id: &str, state: Option<BroughtState>, count: u64| {
        html! {
            @if count > 0 {
                li {
                    div.row { h3.name { (locale.say(id)) } p.end { (locale.amount(&count.to_string())) } }
                    (names(state, count))
                }
            }
        }
    };
    let has_payments = answer.has_payments();
    html! {
        (list::numbered(locale, answer))
        @if has_payments && !locale.for_company {
            p { (locale.link("/insights", "page-import-spending")) }
        }
        @if answer.is_health() && !locale.for_company {
            p { (locale.link("/insights/health", "insights-health-see")) }
        }
        @if !locale.for_company && (answer.format == "mail" || has_payments) {
            p {
                @if let Some(mails) = answer.mails {
                    (locale.say(msg!("companies-mail-read", count = mails))) " "
                }
                (locale.link("/companies/found", "page-found-see"))
            }
        }
        @if held > 0 {
            div.note {
                p {
                    b { (locale.say(msg!("page-import-held", count = held))) }
                    " "
                    (locale.say("page-import-held-how"))
                }
                div.actions { a.button href="/import/held" { (locale.say("page-import-held-see")) } }
            }
        }
        ul.ledger {
            (line("page-import-is-new", Some(BroughtState::New), answer.new))
            (line("page-import-changed", Some(BroughtState::Changed), answer.changed))
            (line("page-import-before", None, answer.unchanged))
            @if !skipped.is_empty() {
                li {
                    div.row { h3.name { (locale.say("page-import-left-out")) } p.end { (skipped.len()) } }
                    ul.tight {
                        @for part in skipped.iter().take(SKIPPED_SHOWN) { li.small { (left_out(locale, part)) } }
                    }
                }
            }
        }
    }
}

/// Returns where and why a part was skipped, in the reader's language.
fn left_out(locale: &Locale, part: &SkippedJson) -> String {
    let id = &part.id;
    if locale.has(id) {
        let (place, why) = allod_messages::skipped(locale.lang(), id, &Facts::of_map(&part.facts));
        return locale.text(msg!("import-where-why", place, why));
    }
    format!("{}: {}", part.r#where, part.why)
}
