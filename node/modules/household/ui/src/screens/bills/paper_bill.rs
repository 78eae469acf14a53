//! The form that adds a paper bill, and the photo on a bill's screen.
//!
//! A browser never fills in a file input, so a photo is held in memory from its upload until its
//! bill is added. It survives a mistake in the form, and an import can hand it over.

use std::{collections::VecDeque, sync::Mutex};

use allod_api::{
    AddPaperBill, DocumentJson, ErrorId, ListCompanies, STORED_FILE_MAX_BYTES, Url,
    file_format::PhotoFormat, paper_bill_file_type,
};
use allod_client::{Body, ClientError};
use allod_formats::import::document::fingerprint;
use allod_page::{
    computer::filled_form::{FilledForm, Input, Mistake, typed_price},
    framework::{
        FormData, PageContext, PageResult, Routes, bdi, labelled_control, load_own_details, locked,
        own_detail, parts::*,
    },
};
use allod_runtime::country;
use axum::{
    body::Bytes,
    extract::Multipart,
    http::{StatusCode, header::CONTENT_TYPE},
    response::IntoResponse,
    routing,
};
use jiff::civil::Date;
use maud::{Html, ToHtml, html};

use super::bill::document_path;
use crate::letter_files::download_original;

pub const PATH: &str = "/documents/add";
/// The most bytes of photos that wait for their values, which is some thirty of a phone's.
const HELD_MAX_BYTES: usize = 4 * STORED_FILE_MAX_BYTES;
/// A photo that is too large still gets a sentence, and the form keeps what was typed.
const FORM_MAX_BYTES: usize = 4 * STORED_FILE_MAX_BYTES;
/// What a browser offers to choose. An iPhone converts its photos to the first of these.
const ACCEPTED_TYPES: &str = "image/jpeg,image/png,image/webp,.heic,application/pdf";

pub fn routes() -> Routes {
    Routes::new()
        .get(PATH, show_new_form)
        .route(PATH, routing::post(add))
        .body_limit(FORM_MAX_BYTES)
        .get("/documents/photos/{id}", send_picture)
}

/// A photo or a scan that waits for its values.
#[derive(Clone)]
struct HeldPhoto {
    fingerprint: String,
    name: String,
    bytes: Bytes,
}

/// The held photos, oldest first.
#[derive(Default)]
struct HeldPhotos(Mutex<VecDeque<HeldPhoto>>);

impl HeldPhotos {
    /// Holds a file, and drops the oldest ones to make room. Returns `None` if it is too large, or
    /// neither a photo nor a PDF.
    fn hold(&self, name: &str, bytes: Bytes) -> Option<HeldPhoto> {
        if bytes.len() > STORED_FILE_MAX_BYTES || paper_bill_file_type(&bytes).is_none() {
            return None;
        }

        let photo = HeldPhoto {
            fingerprint: fingerprint(&bytes),
            name: name.to_owned(),
            bytes,
        };
        self.release(&photo.fingerprint);

        let mut held = locked(&self.0);
        held.push_back(photo.clone());
        while held.iter().map(|other| other.bytes.len()).sum::<usize>() > HELD_MAX_BYTES {
            held.pop_front();
        }
        Some(photo)
    }

    fn release(&self, fingerprint: &str) {
        locked(&self.0).retain(|photo| photo.fingerprint != fingerprint);
    }

    fn find(&self, fingerprint: &str) -> Option<HeldPhoto> {
        locked(&self.0)
            .iter()
            .find(|photo| photo.fingerprint == fingerprint)
            .cloned()
    }
}

/// Holds an uploaded file, and returns the address of the form that has it. Returns `None` if it
/// can't be a bill's photo or scan.
pub fn hold_for_form(context: &PageContext, name: &str, bytes: Bytes) -> Option<String> {
    let held = context.page.screen_state::<HeldPhotos>();
    let photo = held.hold(name, bytes)?;
    let form = Url::new(PATH).with_param("held", &photo.fingerprint);
    Some(form.as_str().to_owned())
}

async fn show_new_form(context: PageContext, query: FormData) -> PageResult {
    let own_details = load_own_details(&context).await?;
    let country = country::find_code(own_detail(&own_details, "country")).unwrap_or_default();
    let typed = FormData::from_pairs(&[("currency", country::usual_currency(country))]);

    let held = context.page.screen_state::<HeldPhotos>();
    show_form(context, &typed, held.find(query.value("held")), None).await
}

async fn show_form(
    mut context: PageContext,
    typed: &FormData,
    photo: Option<HeldPhoto>,
    mistake: Option<Mistake>,
) -> PageResult {
    let companies = context
        .list_optional(ListCompanies::new().brief(true))
        .await?;
    let form = FilledForm::new(&mut context, typed, mistake);
    let is_wrong = |name: &str| form.wrong_control.as_deref() == Some(name);

    let photo_input = html! {
        input type="file" id="photo" name="photo" accept=(ACCEPTED_TYPES) required[photo.is_none()]
            autofocus[is_wrong("photo")] aria-invalid=[is_wrong("photo").then_some("true")]
            aria-describedby=[is_wrong("photo").then_some("said")];
    };
    // The name that the statements use lets a payment settle the bill.
    let company_input = html! {
        input type="text" id="company" name="company" list="companies" autocomplete="off"
            value=(typed.value("company")) autofocus[is_wrong("company")]
            aria-invalid=[is_wrong("company").then_some("true")]
            aria-describedby=[is_wrong("company").then_some("said")];
    };
    let photo_label = match &photo {
        Some(photo) => with_hint("paper-bill-other-photo", bdi(&photo.name)),
        None => say("paper-bill-photo"),
    };

    context.sheet("paper-bill-add").show(html! {
        (headline("paper-bill-add"))
        form.stack method="post" enctype="multipart/form-data" action=(context.form_action(PATH)) data-still {
            @if let Some(photo) = &photo {
                (hidden_field("held", &photo.fingerprint))
                @if displayable_format(&photo.bytes).is_some() { (render_image(&photo.fingerprint)) }
            }
            div.fields {
                (labelled_control("photo", &photo_label, photo_input))
                (labelled_control("company", &say("label-company"), company_input))
                div.pair {
                    (form.text("currency", "label-currency"))
                    (form.number("amount", "paper-bill-amount"))
                }
                (form.field(Input::Date, "due", with_hint("paper-bill-due", "paper-bill-due-hint")))
            }
            datalist #companies {
                @for company in &companies { option value=(company.who.company) {} }
            }
            (submit_or("page-add", "/documents", "page-not-now"))
        }
    })
}

async fn add(context: PageContext, form: Multipart) -> PageResult {
    let broken = |_| context.redirect_with_message(PATH, failure_text("paper-bill-bad-photo"));
    let (sent, mut files) = FormData::from_multipart(form).await.map_err(broken)?;

    let held = context.page.screen_state::<HeldPhotos>();
    let earlier = held.find(sent.value("held"));
    let photo = match files.pop() {
        Some((name, bytes)) => held.hold(&name, bytes),
        None => earlier.clone(),
    };
    let Some(photo) = photo else {
        let mistake = Mistake::at("photo", "paper-bill-bad-photo");
        return show_form(context, &sent, earlier, Some(mistake)).await;
    };

    let request = match read_request(&sent) {
        Ok(request) => request.name(Some(photo.name.as_str())),
        Err(mistake) => return show_form(context, &sent, Some(photo), Some(mistake)).await,
    };
    let body = Body::from_bytes(photo.bytes.clone());
    let answer = context.client.upload(request, body).await;
    let (id, message) = match &answer {
        Ok(bill) => (
            bill.id(),
            success_text(say_about("paper-bill-added", bill.name())),
        ),
        Err(ClientError::Rejected(error)) if error.id == ErrorId::BillKnown => {
            (error.fact("id"), say("paper-bill-known"))
        }
        Err(error) => {
            let mistake = Mistake::refused(&context, error)?;
            return show_form(context, &sent, Some(photo), Some(mistake)).await;
        }
    };

    held.release(&photo.fingerprint);
    Ok(context.redirect_with_message(document_path(id), message))
}

fn read_request(sent: &FormData) -> Result<AddPaperBill, Mistake> {
    let company = sent.value("company");
    if !company.contains(char::is_alphanumeric) {
        return Err(Mistake::at("company", "paper-bill-bad-company"));
    }

    let currency = sent.value("currency");
    if currency.len() != 3 || !currency.bytes().all(|letter| letter.is_ascii_alphabetic()) {
        return Err(Mistake::at("currency", "paper-bill-bad-currency"));
    }

    let amount = typed_price(sent.value("amount"), 2)
        .filter(|amount| amount.contains(|digit| matches!(digit, '1'..='9')))
        .ok_or_else(|| Mistake::at("amount", "paper-bill-bad-amount"))?;
    let due = sent.non_empty("due");
    if due.is_some_and(|due| due.parse::<Date>().is_err()) {
        return Err(Mistake::at("due", "paper-bill-bad-due"));
    }

    Ok(AddPaperBill::new(company, amount)
        .currency(Some(currency))
        .due(due))
}

/// Renders a card with a document's photo, if it has one that a browser can show.
pub fn render_picture(document: &DocumentJson) -> Html {
    match &document.original {
        Some(original) if document.picture => Card::new("paper-bill-picture")
            .padded(render_image(original))
            .to_html(),
        _ => Html::default(),
    }
}

/// The photo, as a link to itself in full size.
fn render_image(fingerprint: &str) -> Html {
    let address = Url::new("/documents/photos").segment(fingerprint);
    html! {
        a.photo href=(address.as_str()) target="_blank" {
            img src=(address.as_str()) alt=(say_text("paper-bill-picture-alt"));
        }
    }
}

fn displayable_format(bytes: &[u8]) -> Option<PhotoFormat> {
    PhotoFormat::detect(bytes).filter(|format| format.is_displayable())
}

/// Sends a held or stored photo for the browser to show. The type follows from its first bytes and
/// the browser guesses no other, so no file can run as a page or a script.
async fn send_picture(context: PageContext, fingerprint: String) -> PageResult {
    let held = context.page.screen_state::<HeldPhotos>();
    let bytes = match held.find(&fingerprint) {
        Some(photo) => photo.bytes,
        None => download_original(&context.client, &fingerprint)
            .await
            .map_err(|error| context.error_screen(&error))?
            .into(),
    };

    Ok(match displayable_format(&bytes) {
        Some(format) => ([(CONTENT_TYPE, format.media_type())], bytes).into_response(),
        None => StatusCode::NOT_FOUND.into_response(),
    })
}
