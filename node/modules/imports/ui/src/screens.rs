//! Screens that import files, show the result for each, and undo an import.

mod held_values;
mod number_column;
mod own_export;
mod results;
mod table;
mod undo;

use std::{mem, sync::Mutex};

use allod_api::{
    IMPORT_CONTRADICTS, IMPORT_MAY_REPEAT, ImportFile, ImportJson, ImportedJson, ListImports,
    ListRights, RequestDirection, RightWord, export_layout::is_original, file_format::PhotoFormat,
    table::Understood,
};
use allod_client::{Body, ClientError, parse_answer};
use allod_formats::import::Member;
use allod_messages::fields;
use allod_page::{
    framework::{
        FormData, PageContext, PageError, PageResult, Routes, Screens, Section, Select, Topic, bdi,
        get, is_refusal, labelled_control, locked, module::Added, parts::*, redirect,
    },
    screens::today::way,
};
use axum::{
    body::Bytes,
    extract::{DefaultBodyLimit, Request},
};
use futures::future::BoxFuture;
use maud::{Html, ToHtml, html};

use crate::upload::Upload;

/// How many of the latest imports are listed.
const IMPORTS_SHOWN: usize = 20;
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

/// The exports that have instructions: each one's name, and the ids of its title and its steps.
const GUIDES: [[&str; 3]; 7] = [
    ["bank", "import-from-bank", "import-how-bank"],
    ["contacts", "import-from-contacts", "import-how-contacts"],
    ["energy", "import-from-energy", "import-how-energy"],
    ["calendar", "import-from-calendar", "import-how-calendar"],
    ["orders", "import-from-orders", "import-how-orders"],
    ["health", "import-from-health", "import-how-health"],
    ["mail", "import-from-mail", "import-how-mail"],
];

/// What another module adds to these screens.
pub struct ImportExtras {
    /// Renders further ways in which files arrive, beside the form.
    pub sources: for<'c> fn(&'c PageContext) -> Added<'c, Html>,
    /// Renders what imported payments show, around the list of their files.
    pub around_payments: for<'c> fn(&'c PageContext, Html) -> BoxFuture<'c, Html>,
    /// Holds a photo or a PDF of this name, and returns the address of the form that adds it as a
    /// bill.
    pub hold_as_bill: fn(&PageContext, &str, Bytes) -> Option<String>,
}

/// The screens of imports.
pub struct Imports;

impl Screens for Imports {
    fn routes(&self) -> Routes {
        routes()
    }

    fn section<'c>(&self, context: &'c PageContext, section: Section<'c>) -> Added<'c, Html> {
        Box::pin(async move {
            Ok(match section {
                Section::TodayAction => secondary_button_to("/import", "label-import-a-file"),
                Section::GettingStarted if load_file_imports(context).await?.is_empty() => {
                    way("/import", "label-import-a-file", "page-now-import-how").to_html()
                }
                _ => Html::default(),
            })
        })
    }
}

fn routes() -> Routes {
    Routes::new()
        .route(
            "/import",
            get(show_import)
                .post(import_upload)
                .layer(DefaultBodyLimit::disable()),
        )
        .get("/import/done", results::show)
        .post("/import/list/{place}", number_column::answer)
        .post("/import/own/{place}", own_export::answer)
        .get_post("/import/table/{place}", table::ask, table::answer)
        .get_post("/import/table/{place}/check", table::check, table::confirm)
        .post("/import/replace/{place}", replace)
        .get("/import/how/{export}", show_guide)
        .get_post("/import/held", held_values::ask, held_values::save)
        .get_post("/import/{id}/undo", undo::ask, undo::undo)
}

/// The results of the most recent upload.
#[derive(Default)]
pub struct LastUpload {
    outcomes: Mutex<Vec<Outcome>>,
    /// How many erasures the company had answered at that time.
    erasure_count: Mutex<usize>,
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
    /// The same, if it is an export of Allod that waits to be called the user's own or not.
    export: Option<(Bytes, ImportFile)>,
    /// The same, if it is an original of an export that no record names yet.
    original: Option<(Bytes, ImportFile)>,
    /// The same, if it contradicts known values and waits for a yes.
    contradicting: Option<(Bytes, ImportFile)>,
    /// The same, if its payments may be those of another file.
    repeating: Option<(Bytes, ImportFile)>,
    /// The same, if it has rows that a customer had erased.
    with_erased: Option<(Bytes, ImportFile)>,
    /// The address of the form that adds it as a bill, if it is a photo or a PDF that showed none.
    bill_form: Option<String>,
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
            export: None,
            original: None,
            contradicting: None,
            repeating: None,
            with_erased: None,
            bill_form: None,
        }
    }

    /// Whether it is imported only after the person has answered.
    const fn waits(&self) -> bool {
        self.read.is_err() && self.table.is_some()
    }

    /// Whether it is a file of an archive that Allod can't read.
    const fn is_passed_over(&self) -> bool {
        let is_question = self.waits() || self.contradicting.is_some() || self.repeating.is_some();
        self.is_packed && self.read.is_err() && !is_question
    }
}

/// Loads the latest imports of files, except those that only repeated the files of another.
async fn load_file_imports(context: &PageContext) -> Result<Vec<ImportJson>, PageError> {
    let request = ListImports::new().limit(IMPORTS_SHOWN);
    let mut imports = context.list_first_page(request).await?;
    imports.retain(|import| import.from_mail_account.is_none());

    let has_written = |import: &ImportJson| import.new + import.changed > 0;
    let writers = imports.iter().filter(|import| has_written(import));
    let written: Vec<String> = writers.flat_map(|import| import.files.clone()).collect();
    imports.retain(|import| {
        has_written(import) || import.files.iter().any(|file| !written.contains(file))
    });
    Ok(imports)
}

async fn show_import(context: PageContext) -> PageResult {
    let imports = load_file_imports(&context).await?;

    let mut files = Card::new("column-files")
        .link(Topic::Imports.path(), "page-help")
        .part(render_file_form(&context));
    if context.is_company() {
        files = files.padded(footnote("page-import-customers"));
    } else {
        let guides = GUIDES
            .map(|[name, title, _]| Row::plain(link_to(format!("/import/how/{name}"), title)));
        files = files.part(fold("page-import-where", rows(guides)));
    }
    let history =
        Card::new("page-import-brought").part(rows(imports.iter().map(render_past_import)));
    let sources = match context.contribution::<ImportExtras>() {
        Some(extras) => (extras.sources)(&context).await?,
        None => Html::default(),
    };

    context
        .screen(context.import_tab(), "label-import")
        .show(html! {
            @if !context.is_company() { (back_link("/", "page-place-today")) }
            (headline("label-import"))
            @if context.is_company() { (context.companies_tabs("/import").await?) }
            (even_sides(html! { (files) (history) }, sources))
        })
}

fn render_past_import(import: &ImportJson) -> Row {
    let files = file_names(import);
    let row = Row::new(bdi(&files)).line(locale().when(&import.at).to_html());
    if import.undone.is_some() {
        return row.tag(Tone::Plain, "page-undone");
    }
    row.action(row_link(
        undo::path(&import.import),
        "page-undo",
        bdi(&files),
    ))
}

/// Shows how to get one export, step by step.
async fn show_guide(context: PageContext, export: String) -> PageResult {
    let Some([_, title, steps]) = GUIDES.into_iter().find(|[name, ..]| *name == export) else {
        return Ok(redirect("/import"));
    };

    let steps = say_text(steps);
    let steps = steps.lines().zip(1_u8..).map(|(line, number)| {
        let (step, more) = line.split_once(". ").unwrap_or((line, ""));
        let badge = html! { span.badge { (number) } };
        Row::new(step.to_html()).badge(badge).line(more.to_html())
    });
    context.sheet(title).show(html! {
        (back_link("/import", "label-import"))
        (headline(title))
        @if export == "mail" { (secondary_action_row_to("/mail", "page-mail-account-add")) }
        (card(rows(steps)))
        (card(render_file_form(&context)))
    })
}

fn render_file_form(context: &PageContext) -> Html {
    let kinds = KINDS.map(|kind| (kind, fields::kind_label(&locale(), kind).to_html()));
    let kind = Select::new("kind", "table-ask-kind")
        .option("", "page-import-kind-self")
        .options(kinds);
    let input = html! { input type="file" id="file" name="file" multiple required; };

    html! {
        form.part method="post" enctype="multipart/form-data" action=(context.form_action("/import")) {
            (labelled_control("file", &say("page-import-choose"), input))
            (kind)
            (footnote("page-import-lead"))
            (submit("label-import"))
        }
    }
}

async fn import_upload(context: PageContext, form: Request) -> PageResult {
    let upload = Upload::read_and_import_mail(form, context.page.client())
        .await
        .map_err(|error| context.error_screen(&error))?;
    forget_after_erasure(&context).await?;
    let outcomes = import_all(&context, upload).await?;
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
pub async fn import_trial(context: &PageContext, upload: Upload) -> bool {
    let outcomes = import_all(context, upload).await.unwrap_or_default();
    let is_empty = outcomes.is_empty();
    *locked(&context.page.screen_state::<LastUpload>().outcomes) = outcomes;
    !is_empty && !has_unfinished_files(context)
}

/// Whether a file of the last upload has failed, or waits for an answer.
pub fn has_unfinished_files(context: &PageContext) -> bool {
    last_outcomes(context).iter().any(|outcome| {
        outcome.export.is_some() || (outcome.read.is_err() && !outcome.is_passed_over())
    })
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

async fn import_all(context: &PageContext, upload: Upload) -> Result<Vec<Outcome>, PageError> {
    let mut outcomes = Vec::new();
    if let Some((name, answer)) = upload.mail {
        outcomes.push(Outcome::new(name, Ok(answer)));
    }
    for (name, why) in upload.aborted {
        let read = Err(locale().stopped_text(&name, why));
        outcomes.push(Outcome::new(name, read));
    }

    let kind = Some(&upload.kind).filter(|kind| !kind.is_empty());
    for (Member { name, content, .. }, is_packed) in upload.files {
        let outcome = match content {
            Ok(bytes) if is_packed || context.is_company() || is_original(&name) => {
                import_file(context, next_of(&outcomes).kind(kind), name, bytes.into()).await?
            }
            Ok(bytes) => {
                let request = next_of(&outcomes).kind(kind);
                import_possible_bill(context, request, name, bytes.into()).await?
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
    Ok(outcomes)
}

/// Imports a file, and offers to add it as a bill if it is a photo, or a PDF that showed none.
async fn import_possible_bill(
    context: &PageContext,
    request: ImportFile,
    name: String,
    bytes: Bytes,
) -> Result<Outcome, PageError> {
    let is_photo = PhotoFormat::detect(&bytes).is_some();
    let mut outcome = if is_photo {
        Outcome::new(name, Err(say_text("paper-bill-in-import")))
    } else {
        import_file(context, request, name, bytes.clone()).await?
    };

    if is_photo || matches!(&outcome.read, Ok(answer) if answer.other_documents.is_some()) {
        let extras = context.contribution::<ImportExtras>();
        outcome.bill_form =
            extras.and_then(|extras| (extras.hold_as_bill)(context, &outcome.name, bytes));
    }
    Ok(outcome)
}

async fn import_file(
    context: &PageContext,
    request: ImportFile,
    name: String,
    bytes: Bytes,
) -> Result<Outcome, PageError> {
    let request = request.name(&name);
    let outcome = send(
        context,
        request
            .clone()
            .ask_number(context.is_company())
            .ask_me(true),
        name,
        bytes.clone(),
    )
    .await?;
    let is_list = outcome
        .read
        .as_ref()
        .is_ok_and(|answer| !answer.columns.is_empty());
    let may_be_own = outcome.read.as_ref().is_ok_and(|answer| answer.may_be_own);
    Ok(Outcome {
        export: may_be_own.then(|| (bytes.clone(), request.clone())),
        list: is_list.then_some((bytes, request)),
        ..outcome
    })
}

async fn send(
    context: &PageContext,
    request: ImportFile,
    name: String,
    bytes: Bytes,
) -> Result<Outcome, PageError> {
    let body = Body::from_bytes(bytes.clone());
    let answer = context.client.upload(request.clone(), body).await;
    let keep_if_refused = |id: &str| {
        let is_refused = matches!(&answer, Err(ClientError::Rejected(error)) if error.id == id);
        is_refused.then(|| (bytes.clone(), request.clone()))
    };
    let contradicting = keep_if_refused(IMPORT_CONTRADICTS);
    let repeating = keep_if_refused(IMPORT_MAY_REPEAT);
    let is_early = answer.is_err() && is_original(&name);
    let original = is_early.then(|| (bytes.clone(), request.clone()));
    let mut skipped = answer.iter().flat_map(|answer| &answer.skipped);
    let has_erased = skipped.any(|row| row.erased_name().is_some());
    let with_erased = has_erased.then(|| (bytes.clone(), request));

    let (understood, read) = match answer {
        Ok(answer) if bytes.len() <= CORRECTED_MAX_BYTES => (answer.table.clone(), Ok(answer)),
        Ok(answer) => (None, Ok(answer)),
        Err(ClientError::Rejected(error)) if is_refusal(&error) => (
            error
                .table
                .clone()
                .map(|table| parse_answer(*table))
                .transpose()
                .map_err(|error| context.error_screen(&error))?,
            Err(context.error_text(&error)),
        ),
        Err(error) => return Err(context.error_screen(&error)),
    };
    let table = understood.map(|understood| Table { bytes, understood });
    Ok(Outcome {
        table,
        original,
        contradicting,
        repeating,
        with_erased,
        ..Outcome::new(name, read)
    })
}

/// Imports a file again: although it contradicts known values, with the answer `same` about its
/// payments, or with the erased row that `allow` names. The form names the file, since another tab
/// may have uploaded others.
async fn replace(context: PageContext, place: String, sent: FormData) -> PageResult {
    let outcomes = last_outcomes(&context);
    let Some((place, outcome)) = find_answered(&outcomes, &place, &sent) else {
        return Ok(redirect("/import/done"));
    };

    let again = if sent.has("allow") {
        let allowed = sent.values("allow");
        let with_erased = outcome.with_erased;
        with_erased.map(|(bytes, request)| (bytes, request.allow(allowed)))
    } else if sent.has("same") {
        let are_same = sent.value("same") == "yes";
        let repeating = outcome.repeating;
        repeating.map(|(bytes, request)| (bytes, request.same_payments(are_same)))
    } else {
        let contradicting = outcome.contradicting;
        contradicting.map(|(bytes, request)| (bytes, request.replace(true)))
    };
    if let Some((bytes, request)) = again {
        let request = request.import(import_of(&outcomes));
        let outcome = send(&context, request, outcome.name, bytes).await?;
        table::keep(&context, place, outcome);
        own_export::resend_originals(&context).await?;
    }
    Ok(redirect("/import/done"))
}

/// The names of an import's files.
fn file_names(import: &ImportJson) -> String {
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

/// Drops the results of the last upload if the company has answered an erasure since, because they
/// may name that customer.
async fn forget_after_erasure(context: &PageContext) -> Result<(), PageError> {
    if !context.is_company() {
        return Ok(());
    }

    let listing = ListRights::new().direction(RequestDirection::In);
    let requests = context.list_all(listing).await?;
    let count = requests
        .iter()
        .filter(|request| request.right == RightWord::Erase && request.answer.is_some())
        .count();

    let upload = context.page.screen_state::<LastUpload>();
    let count_before = mem::replace(&mut *locked(&upload.erasure_count), count);
    if count != count_before {
        locked(&upload.outcomes).clear();
    }
    Ok(())
}

fn last_outcomes(context: &PageContext) -> Vec<Outcome> {
    locked(&context.page.screen_state::<LastUpload>().outcomes).clone()
}

/// Finds the file that a form is about, unless a later upload has taken its place.
fn find_answered(outcomes: &[Outcome], place: &str, sent: &FormData) -> Option<(usize, Outcome)> {
    let place: usize = place.parse().ok()?;
    let outcome = outcomes.get(place)?;
    (outcome.name.trim() == sent.value("file")).then(|| (place, outcome.clone()))
}

#[cfg(test)]
mod tests {
    use allod_api::file_format::EXPORTS;

    use super::GUIDES;

    #[test]
    fn every_export_has_its_guide() {
        assert_eq!(GUIDES.map(|[name, ..]| name), EXPORTS);
    }
}
