//! Previews a bank statement, before there is a passphrase or a recovery phrase.
//!
//! No home exists yet, so nothing can be lost: the file stays in memory, and is imported once three
//! of the 24 words are typed back. As always, it is parsed in a child process.

use std::sync::Mutex;

use allod_api::ContractJson;
use allod_finance::Books;
use allod_formats::import::{Hints, ImportError, confined};
use allod_household_wording::insights::{contract_json, found::ContractSummary};
use allod_imports_ui::{
    screens::{has_unfinished_files, import_trial},
    upload::Upload,
};
use allod_page::{
    computer::setup::Trial,
    framework::{PageContext, Routes, get, labelled_control, locked, parts::*, redirect},
    server::first_visit::Stage,
};
use axum::{
    extract::{DefaultBodyLimit, Request},
    response::Response,
};
use maud::{Html, html};
use tokio::task::spawn_blocking;

use crate::screens::insights::detected_contracts::sections;

const HERE: &str = "/first/try";

pub static TRIAL: Trial = Trial {
    path: HERE,
    keep: |context| Box::pin(keep(context)),
    unfinished: |context| has_unfinished_files(context).then_some("/import/done"),
};

pub fn routes() -> Routes {
    Routes::new()
        .route(
            HERE,
            get(show).post(read).layer(DefaultBodyLimit::disable()),
        )
        .post("/first/try/drop", drop_file)
}

/// The file that the person tried last.
#[derive(Default)]
struct Tried(Mutex<Option<(Upload, Preview)>>);

/// What a file shows.
struct Preview {
    /// Zero if it can be read only after questions about its columns.
    payments: usize,
    contracts: Vec<ContractJson>,
}

/// The name that the person gave, while a trial is possible.
fn given_name(context: &PageContext) -> Option<String> {
    match &*context.page.first_visit().stage() {
        Stage::NoHome { name, .. } if !name.is_empty() && !context.is_company() => {
            Some(name.clone())
        }
        _ => None,
    }
}

async fn show(context: PageContext) -> Response {
    if given_name(&context).is_none() {
        return redirect("/first/name");
    }

    let tried = context.page.screen_state::<Tried>();
    let content = match &*locked(&tried.0) {
        Some((_, preview)) => render_preview(&context, preview),
        None => html! {
            (heading("page-first-try", "page-import-lead"))
            (context.said_first())
            (render_file_form(&context, submit_or("page-go-on", "/first/passphrase", "page-first-try-skip")))
        },
    };

    let content = html! { (back_link("/first/name", "page-first-back")) (content) };
    allod_page::computer::setup::screen("page-first-try", &content)
}

fn render_file_form(context: &PageContext, buttons: Html) -> Html {
    let input = html! { input #file type="file" name="file" required; };
    html! {
        form.stack method="post" enctype="multipart/form-data" action=(context.form_action(HERE)) {
            (labelled_control("file", &say("page-first-try-file"), input))
            (footnote("page-first-try-where"))
            (buttons)
        }
    }
}

fn render_preview(context: &PageContext, preview: &Preview) -> Html {
    let count = preview.payments;
    let skip = context.post_form("/first/try/drop", secondary_button("page-first-try-skip"));
    let keep = button_to("/first/passphrase", "page-first-try-keep");

    html! {
        @if let Some(found) = ContractSummary::new(&locale(), &preview.contracts) {
            (heading("page-first-try", html! { (found.title()) }))
            (sections(&found, None))
        } @else if count > 0 {
            (heading("page-first-try", msg!("page-records-transaction", count)))
            (card(empty_state(Icon::Contract, "insights-none-renews", Html::default())))
        } @else {
            (headline("page-first-try"))
            (card(empty_state(Icon::Question, "page-first-try-later", Html::default())))
        }
        (decision("page-first-try-not-kept", skip, keep))
        (fold("page-first-try-other", render_file_form(context, secondary_submit("page-go-on"))))
    }
}

async fn read(context: PageContext, form: Request) -> Response {
    let Some(name) = given_name(&context) else {
        return redirect("/first/name");
    };

    let upload = Upload::read(form).await;
    let tried = spawn_blocking(move || preview_of(&name, &upload).map(|preview| (upload, preview)))
        .await
        .unwrap_or_default();
    let has_payments = tried.is_some();
    *locked(&context.page.screen_state::<Tried>().0) = tried;
    if has_payments {
        redirect(HERE)
    } else {
        context.redirect_with_message(HERE, failure_text("page-first-try-none"))
    }
}

async fn drop_file(context: PageContext) -> Response {
    *locked(&context.page.screen_state::<Tried>().0) = None;
    redirect("/first/passphrase")
}

/// Reads the payments of an upload. Returns `None` if it has none, and no table that might.
fn preview_of(name: &str, upload: &Upload) -> Option<Preview> {
    let mut records = Vec::new();
    let mut is_unsure = false;
    for (file, _) in &upload.files {
        match file
            .content
            .as_ref()
            .map(|bytes| confined::read(bytes, Hints::new(&file.name, None, None)))
        {
            Ok(Ok(read)) => records.extend(read.records.iter()),
            Ok(Err(ImportError::Unsure(_))) => is_unsure = true,
            _ => {}
        }
    }

    // The statements of an archive may overlap.
    records.sort_by(|one, other| one.record.cmp(&other.record));
    records.dedup_by(|one, other| one.record == other.record);
    let payments = records
        .iter()
        .filter(|item| item.record.kind.as_str() == "transaction")
        .count();
    let contracts = Books::preview(name, &records)
        .contracts
        .iter()
        .map(contract_json)
        .collect();
    (payments > 0 || is_unsure).then_some(Preview {
        payments,
        contracts,
    })
}

/// Imports the file that was tried into the new home, and says whether all of it came in.
async fn keep(context: &PageContext) -> Html {
    let tried = locked(&context.page.screen_state::<Tried>().0).take();
    match tried {
        Some((upload, _)) if !context.is_company() => {
            if import_trial(context, upload).await {
                html! { " " (say("page-first-try-kept")) }
            } else {
                html! { " " (failure_text("page-first-try-not-in")) }
            }
        }
        _ => Html::default(),
    }
}
