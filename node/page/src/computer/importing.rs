//! Screens that import files, show the result for each, and undo an import.

mod contracts;
mod number_column;
mod table;
mod undo;

use std::{collections::BTreeSet, sync::Mutex};

use allod_api::{
    BroughtState, HeldBackJson, IMPORT_CONTRADICTS, ImportFile, ImportJson, ImportedJson,
    ListImports, RemovePath, SetFields, SetItemJson, SkippedJson,
};
use allod_client::{
    Body, ClientError,
    imports::survey::{SurveyMode, send_survey},
};
use allod_formats::import::{EXPORTS, Format, Member, Understood};
use allod_messages::{Facts, describe_skipped, fields};
use axum::{
    body::Bytes,
    extract::{DefaultBodyLimit, Request},
};
use http_body_util::{BodyExt, Full};
use itertools::Itertools;
use maud::{Markup, Render, html};
use serde_json::Value;

use crate::{
    computer::{collected_folders, mailboxes, tabs::data_places},
    framework::{
        Choice, FormData, PageContext, PageResult, Routes, Select, Tab, bdi, get, is_refusal,
        locked, marked, parts::*, redirect, say_about_peers,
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
const KINDS: [&str; 5] = [
    "transaction",
    "contact",
    "consumption",
    "measurement",
    "document",
];

pub fn routes() -> Routes {
    Routes::new()
        .route(
            "/import",
            get(choose).post(read).layer(DefaultBodyLimit::disable()),
        )
        .get("/import/done", done)
        .post("/import/list/{place}", number_column::answer)
        .get_post("/import/table/{place}", table::ask, table::answer)
        .get_post("/import/table/{place}/check", table::check, table::confirm)
        .post("/import/replace/{place}", replace)
        .get("/import/how/{export}", how)
        .get_post("/import/held", held, choose_values)
        .get_post("/import/{id}/undo", undo::ask, undo::undo)
}

/// The results of the most recent upload.
#[derive(Default)]
pub struct LastUpload {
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
    /// The file, if it is a table that waits for answers, or one whose reading can still be
    /// corrected.
    table: Option<Table>,
    /// The file and the request that imports it, if it is a company's list that waits for its
    /// column of numbers.
    list: Option<(Bytes, ImportFile)>,
    /// The same, if it contradicts known values and waits for a yes.
    contradicting: Option<(Bytes, ImportFile)>,
}

/// A table, and how it is understood with the answers so far.
#[derive(Clone)]
struct Table {
    bytes: Bytes,
    understood: Understood,
}

impl Outcome {
    const fn new(name: String, read: Result<ImportedJson, String>) -> Self {
        Self {
            name,
            read,
            is_packed: false,
            table: None,
            list: None,
            contradicting: None,
        }
    }

    /// Whether it is imported only after the person has answered.
    const fn waits(&self) -> bool {
        self.read.is_err() && self.table.is_some()
    }
}

async fn choose(context: PageContext) -> PageResult {
    let mut brought = context
        .list_first_page(ListImports::new().limit(20))
        .await?;
    brought.retain(|import| import.new + import.changed > 0 && import.from_mailbox.is_none());
    let folders = collected_folders::section(&context).await?;
    let mailboxes = mailboxes::section(&context).await?;
    context.screen(Tab::Data, "page-import-title").show(html! {
        div.top {
            h1 { (say("page-import-title")) }
            (data_places("/import"))
            (lead_line("page-import-lead"))
            (context.one_shard_note("page-shards-import"))
        }
        (file_form(&context))
        @if context.is_company() {
            (paragraph("page-import-customers"))
        } @else {
            (mailboxes)
            section.part {
                (subheading("page-import-where"))
                ul.ledger {
                    @for export in EXPORTS {
                        li { h3 { a href={ "/import/how/" (export) } { (say(format!("import-from-{export}"))) } } }
                    }
                }
            }
        }
        (folders)
        @if !brought.is_empty() {
            section.part {
                (subheading("page-import-brought"))
                (ledger(&brought, |import| html! {
                    div.row {
                        span.yours { (bdi(&files_of(import))) }
                        span.end.soft {
                            (locale().when(&import.at)) " "
                            @if import.undone.is_none() {
                                (link_to(undo::path(&import.import), with_screen_reader_text("page-undo", files_of(import))))
                            } @else {
                                (say("page-undone"))
                            }
                        }
                    }
                }))
            }
        }
    })
}

/// How to get one export, step by step.
async fn how(context: PageContext, export: String) -> PageResult {
    if !EXPORTS.contains(&export.as_str()) {
        return Ok(redirect("/import"));
    }

    let title = say_text(format!("import-from-{export}"));
    let steps = say_text(format!("import-how-{export}"));
    context.question_screen(Tab::Data, &title).show(html! {
        (back_link("/import", "page-import-title"))
        div.top { h1 { (title) } }
        ol.way {
            @for (step, more) in steps.lines().map(|line| line.split_once(". ").unwrap_or((line, ""))) {
                li.ahead { b { (step) } span.soft { (more) } }
            }
        }
        @if export == "mail" && !context.is_company() { (action_row_to("/mail", "page-mailbox-add")) }
        (file_form(&context))
    })
}

fn file_form(context: &PageContext) -> Markup {
    let kinds = KINDS.map(|kind| (kind, fields::kind_label(&locale(), kind).render()));
    let kind = Select::new("kind", "page-import-kind-what")
        .option("", "page-import-kind-self")
        .options(kinds);
    html! {
        form.part method="post" enctype="multipart/form-data" action=(context.form_action("/import")) {
            div.field {
                label for="file" { (with_hint("page-import-choose", "page-import-several")) }
                input type="file" id="file" name="file" multiple required;
            }
            (collapsible("page-import-kind", kind))
            (submit("page-import-read"))
        }
    }
}

async fn read(context: PageContext, form: Request) -> PageResult {
    let outcomes = import_all(&context, Upload::read(form).await)
        .await
        .map_err(|error| context.error_screen(&error))?;
    if outcomes.is_empty() {
        return Ok(redirect("/import"));
    }

    let is_question = matches!(&outcomes[..], [only] if only.waits());
    *locked(&context.page.screen_state::<LastUpload>().outcomes) = outcomes;
    Ok(redirect(if is_question {
        "/import/table/0"
    } else {
        "/import/done"
    }))
}

/// Imports what was tried during the first visit, and returns whether all of it came in. If not,
/// `/import/done` says why.
pub(super) async fn import_trial(context: &PageContext, upload: Upload) -> bool {
    let outcomes = import_all(context, upload).await.unwrap_or_default();
    let is_done =
        |outcome: &Outcome| outcome.read.is_ok() || (outcome.is_packed && !outcome.waits());
    let is_whole = !outcomes.is_empty() && outcomes.iter().all(is_done);
    *locked(&context.page.screen_state::<LastUpload>().outcomes) = outcomes;
    is_whole
}

/// The files of one form are one import, and are undone together.
fn import_of(outcomes: &[Outcome]) -> Option<&str> {
    outcomes
        .iter()
        .find_map(|outcome| outcome.read.as_ref().ok()?.import.as_deref())
}

/// Returns the request that adds a file to the same import.
fn next_of(outcomes: &[Outcome]) -> ImportFile {
    ImportFile::new().import(import_of(outcomes))
}

async fn import_all(context: &PageContext, upload: Upload) -> Result<Vec<Outcome>, ClientError> {
    let mut outcomes = Vec::new();
    for (name, why) in upload.aborted {
        let read = Err(locale().stopped_text(&name, why));
        outcomes.push(Outcome::new(name, read));
    }

    let kind = Some(&upload.kind).filter(|kind| !kind.is_empty());
    for (Member { name, content, .. }, is_packed) in upload.files {
        let outcome = match content {
            Ok(bytes) => {
                import_file(context, next_of(&outcomes).kind(kind), name, bytes.into()).await?
            }
            Err(looks_like) => {
                let why = say_text(msg!(
                    "node-import-unknown",
                    looks_like = looks_like.as_str()
                ));
                Outcome::new(name, Err(why))
            }
        };
        outcomes.push(Outcome {
            is_packed,
            ..outcome
        });
    }

    if let Some((name, survey)) = upload.mail {
        let read = Ok(send_survey(
            context.page.client(),
            &name,
            &survey,
            import_of(&outcomes),
            SurveyMode::Store,
        )
        .await?);
        outcomes.push(Outcome::new(name, read));
        *locked(&context.page.screen_state::<LastUpload>().people) = survey.people;
    }
    Ok(outcomes)
}

async fn import_file(
    context: &PageContext,
    request: ImportFile,
    name: String,
    bytes: Bytes,
) -> Result<Outcome, ClientError> {
    let request = request.name(&name);
    let outcome = send(
        context,
        request.clone().ask_number(context.is_company()),
        name,
        bytes.clone(),
    )
    .await?;
    let is_list = outcome
        .read
        .as_ref()
        .is_ok_and(|answer| !answer.columns.is_empty());
    Ok(Outcome {
        list: is_list.then_some((bytes, request)),
        ..outcome
    })
}

async fn send(
    context: &PageContext,
    request: ImportFile,
    name: String,
    bytes: Bytes,
) -> Result<Outcome, ClientError> {
    let body = Body::Raw(
        Full::from(bytes.clone())
            .map_err(|never| match never {})
            .boxed_unsync(),
    );
    let answer = context.client.upload(request.clone(), body).await;
    let contradicts =
        matches!(&answer, Err(ClientError::Rejected(error)) if error.id == IMPORT_CONTRADICTS);
    let contradicting = contradicts.then(|| (bytes.clone(), request));

    let (understood, read) = match answer {
        Ok(answer) if bytes.len() <= CORRECTED_MAX_BYTES => (answer.table.clone(), Ok(answer)),
        Ok(answer) => (None, Ok(answer)),
        Err(ClientError::Rejected(error)) if is_refusal(&error) => (
            error
                .table
                .clone()
                .map(|table| allod_client::parse_answer(*table))
                .transpose()?,
            Err(context.error_text(&error)),
        ),
        Err(error) => return Err(error),
    };
    let table = understood.map(|understood| Table { bytes, understood });
    Ok(Outcome {
        table,
        contradicting,
        ..Outcome::new(name, read)
    })
}

/// Imports a file although it contradicts known values. The form names it, since another tab may
/// have uploaded others.
async fn replace(context: PageContext, place: String, sent: FormData) -> PageResult {
    let outcomes = last_outcomes(&context);
    let place = place.parse().unwrap_or(usize::MAX);
    let outcome = outcomes
        .get(place)
        .filter(|outcome| outcome.name.trim() == sent.value("file"));
    if let Some(Outcome {
        name,
        contradicting: Some((bytes, request)),
        ..
    }) = outcome.cloned()
    {
        let sending = send(
            &context,
            request.replace(true).import(import_of(&outcomes)),
            name,
            bytes,
        );
        table::keep(
            &context,
            place,
            sending
                .await
                .map_err(|error| context.error_screen(&error))?,
        );
    }
    Ok(redirect("/import/done"))
}

/// The names of an import's files.
fn files_of(import: &ImportJson) -> String {
    match &import.files[..] {
        [] => say_text("page-import-unnamed"),
        [first, others @ ..] if others.len() > 2 => say_text(msg!(
            "import-names-more",
            names = first,
            count = others.len()
        )),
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

/// Returns the held-back values that a confirmation would change. Records about another customer
/// are excluded.
fn unconfirmed(answer: &ImportedJson) -> impl Iterator<Item = &HeldBackJson> {
    answer.held_back.iter().filter(|held| !held.about_other)
}

/// Returns the values that wait for a choice, each field once.
fn waiting(outcomes: &[Outcome]) -> Vec<Held<'_>> {
    let mut all: Vec<Held<'_>> = Vec::new();
    for outcome in outcomes {
        for one in outcome.read.iter().flat_map(unconfirmed) {
            let path = one.path.as_str();
            let peer = one.peer.as_str();
            match all.iter_mut().find(|known| known.path == path) {
                Some(known) if known.peers.contains(&peer) => {}
                Some(known) => known.peers.push(peer),
                None => all.push(Held {
                    path,
                    now: &one.now,
                    then: &one.then,
                    peers: vec![peer],
                    file: &outcome.name,
                }),
            }
        }
    }
    all
}

fn last_outcomes(context: &PageContext) -> Vec<Outcome> {
    locked(&context.page.screen_state::<LastUpload>().outcomes).clone()
}

async fn held(context: PageContext) -> PageResult {
    let outcomes = last_outcomes(&context);
    let all = waiting(&outcomes);
    let Some(first) = all.first() else {
        return Ok(redirect("/import"));
    };

    let peers = all
        .iter()
        .flat_map(|held| &held.peers)
        .copied()
        .sorted()
        .dedup()
        .collect_vec();
    context.question_screen(Tab::Data, "page-import-title").show(html! {
        (back_link("/import/done", "page-import-title"))
        (heading(say_about_peers("page-held-title", &peers), msg!("page-held-lead", file = first.file)))
        (context.form("/import/held", html! {
            @for (place, held) in all.iter().enumerate() {
                fieldset.part {
                    legend { (fields::selector_label(&locale(), held.path)) }
                    div.asked {
                        (choice(held, &format!("a{place}"), true))
                        (choice(held, &format!("b{place}"), false))
                    }
                }
            }
            div.part {
                (paragraph("page-held-until"))
                (submit_or("page-held-keep", "/import/done", "page-ask-later"))
            }
        }))
    })
}

/// One of two values to choose from. The current one is preselected.
fn choice(held: &Held<'_>, id: &str, is_now: bool) -> Markup {
    let (value, what, who) = if is_now {
        (held.now, "page-held-now", "page-held-have")
    } else {
        (held.then, "page-held-file", "page-held-get")
    };
    let shown = fields::format_untyped(&locale(), value);
    Choice::radio(held.path, id, if is_now { "now" } else { "then" }).checked(is_now).list_item(html! {
        span.what { span { (msg!(what, file = held.file)) } } " "
        span.value { @if shown.is_empty() { (muted_text("page-value-none")) } @else { (marked(&shown)) } } " "
        span.small { (locale().say_about_peers(who, &held.peers)) }
    })
}

/// A value that was chosen from a file counts as typed by the person; all others stay as they are.
async fn choose_values(context: PageContext, sent: FormData) -> PageResult {
    let outcomes = last_outcomes(&context);
    let mut chosen = waiting(&outcomes);
    chosen.retain(|held| sent.value(held.path) == "then");
    let (gone, new): (Vec<_>, Vec<_>) = chosen.iter().partition(|held| held.then.is_null());
    if !new.is_empty() {
        let items = new
            .iter()
            .map(|held| SetItemJson::new(held.path, held.then.clone()))
            .collect_vec();
        context.call(SetFields::new(items)).await?;
    }

    for held in gone {
        context.call(RemovePath::new(held.path)).await?;
    }

    for answer in locked(&context.page.screen_state::<LastUpload>().outcomes)
        .iter_mut()
        .flat_map(|outcome| &mut outcome.read)
    {
        answer.held_back.clear();
    }
    Ok(context.redirect_with_message("/import/done", msg!("page-held-kept", count = chosen.len())))
}

async fn done(context: PageContext) -> PageResult {
    let outcomes = last_outcomes(&context);
    if outcomes.is_empty() {
        return Ok(redirect("/import"));
    }

    if let Some((place, waiting)) = outcomes
        .iter()
        .find_position(|outcome| outcome.list.is_some())
    {
        return number_column::ask(&context, place, waiting);
    }

    let answers = || outcomes.iter().flat_map(|outcome| &outcome.read);
    let read = answers().count();
    let new = answers().map(|answer| answer.new).sum::<u64>();
    let (passed_over, shown): (Vec<_>, Vec<_>) = outcomes
        .iter()
        .enumerate()
        .partition(|(_, one)| one.is_packed && one.read.is_err() && !one.waits());
    let (originals, shown): (Vec<_>, Vec<_>) = shown.into_iter().partition(|(_, one)| {
        one.read
            .as_ref()
            .is_ok_and(|answer| answer.originals.is_some())
    });

    let title = match &outcomes[..] {
        [only] if only.waits() => msg!("page-table-waits", file = &only.name),
        [
            Outcome {
                name, read: Err(_), ..
            },
        ] => msg!("page-import-nothing", file = name),
        [_] => msg!("page-import-new", count = new),
        several => msg!("page-import-files", read, count = several.len()),
    };

    let papers = answers()
        .filter(|answer| Format::parse(&answer.format).is_some_and(Format::is_document))
        .count();
    let top = if answers().any(ImportedJson::has_payments) && !context.is_company() {
        contracts::top(&context, title).await
    } else if read > 0 {
        heading(title, "page-import-only-here")
    } else {
        headline(title)
    };

    context.screen(Tab::Data, "page-import-title").show(html! {
        (back_link("/import", "page-import-title"))
        (top)
        @for (place, outcome) in &shown { (outcome_section(&context, *place, outcome)) }
        @if !originals.is_empty() { p { (msg!("files-returned", count = originals.len())) } }
        @if !passed_over.is_empty() {
            details {
                summary { (msg!("page-import-passed-over", count = passed_over.len())) }
                ul.opened { @for (_, one) in passed_over.iter().take(FILES_SHOWN) {
                    li { span.yours { (bdi(&one.name)) } " " @if let Err(why) = &one.read { span.soft { (why) } } }
                } }
            }
        }
        @if read == 0 && shown.iter().all(|(_, one)| !one.waits()) {
            (file_form(&context))
        } @else if read > 0 {
            div.actions {
                @if papers < read { (button_to("/data", "page-import-see")) }
                @if papers > 0 { a.button.second[papers < read] href="/documents" { (say("documents-see")) } }
                (link_to("/import", "page-import-more"))
                @if let Some(id) = import_of(&outcomes) { (link_to(undo::path(id), "page-undo-this")) }
            }
        }
    })
}

fn outcome_section(context: &PageContext, place: usize, outcome: &Outcome) -> Markup {
    html! {
        section.part {
            h2 { span.yours { (bdi(&outcome.name)) } }
            @match &outcome.read {
                Err(why) if outcome.waits() => { p { (why) } (action_row_to(table::path(place), "page-table-answer")) }
                Err(why) if outcome.contradicting.is_some() => {
                    p { (why) }
                    @let replace = value_button("file", &outcome.name, "page-import-replace");
                    (context.actions_form(format!("/import/replace/{place}"), replace))
                }
                Err(why) => div.note.bad role="alert" { p { b { (why) } " " (say("page-trouble-safe")) } },
                Ok(answer) => {
                    (file(answer))
                    @if answer.other_papers.is_some() && !outcome.is_packed {
                        (link_line("/import/how/bank", "page-import-pdf"))
                    }
                    @if let Some(read) = &answer.table {
                        @if read.has_preview() {
                            h3 { (say(if read.remembered { "page-table-read-as-before" } else { "page-table-read" })) }
                            (table::preview(read))
                        }
                        @if outcome.table.is_some() { (link_line(table::path(place), "page-table-correct")) }
                    }
                }
            }
        }
    }
}

/// Renders the result of a file that was read.
fn file(answer: &ImportedJson) -> Markup {
    let held = unconfirmed(answer).unique_by(|held| &held.path).count();
    html! {
        (number_column::numbered(answer))
        @if !locale().for_company {
            @if answer.has_payments() { (link_line("/insights", "page-import-spending")) }
            @if answer.is_health() { (link_line("/insights/health", "insights-health-see")) }
            @if answer.format == "mail" || answer.has_payments() {
                p {
                    @if let Some(count) = answer.mails { (msg!("companies-mail-read", count)) " " }
                    (link_to("/companies/found", "page-found-see"))
                }
                @if answer.format == "mail" { (paragraph("companies-mail-no-bills")) }
            }
        }
        @if held > 0 {
            div.note {
                p {
                    b { (msg!("page-import-held", count = held)) }
                    " "
                    (say("page-import-held-how"))
                }
                (action_row_to("/import/held", "page-import-held-see"))
            }
        }
        ul.ledger {
            (count_line(answer, "page-import-is-new", Some(BroughtState::New), answer.new))
            (count_line(answer, "page-import-changed", Some(BroughtState::Changed), answer.changed))
            (count_line(answer, "page-import-before", None, answer.unchanged))
            @if !answer.skipped.is_empty() {
                li {
                    div.row { h3.name { (say("page-import-left-out")) } p.end { (answer.skipped.len()) } }
                    ul.tight {
                        @for part in answer.skipped.iter().take(SKIPPED_SHOWN) { li.small { (left_out(part)) } }
                    }
                }
            }
        }
    }
}

/// Renders how many records are in one state, and names the first of them.
fn count_line(
    answer: &ImportedJson,
    title: impl Phrase,
    state: Option<BroughtState>,
    count: u64,
) -> Markup {
    let brought = answer
        .brought
        .iter()
        .filter(|record| state.is_some_and(|state| record.state == state));
    let mut names: Vec<_> = brought
        .filter_map(|record| record.name.as_deref())
        .take(if count > 4 { 3 } else { 4 })
        .map(bdi)
        .collect();
    if count > 4 && !names.is_empty() {
        names.push(say(msg!("page-others", count = count - names.len() as u64)));
    }

    let first = if state == Some(BroughtState::New) {
        answer.brought.first()
    } else {
        None
    };
    html! {
        @if count > 0 {
            li {
                div.row { h3.name { (title.markup()) } p.end { (locale().amount(&count.to_string())) } }
                @if !names.is_empty() {
                    p.yours { (join_full_list(names)) }
                } @else if let Some((kind, _)) = first.and_then(|first| first.record.split_once('/')) {
                    p.soft { (fields::kind_label(&locale(), kind)) }
                }
            }
        }
    }
}

/// Returns where and why a part was skipped, in the reader's language.
fn left_out(part: &SkippedJson) -> String {
    if locale().has(&part.id) {
        let (place, why) = describe_skipped(lang(), &part.id, &Facts::from_map(&part.facts));
        return say_text(msg!("import-where-why", place, why));
    }
    format!("{}: {}", part.r#where, part.why)
}
