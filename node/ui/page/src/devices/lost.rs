//! The screen that ends a lost phone's loans with its recovery sheet, and shows how far that came.

use allod_api::{RevokeWithSheet, Secret, SheetRevocationJson, SweptCompanyJson};
use allod_client::ClientError;
use allod_messages::delivery::failing_relays_message;
use allod_protocol::step::command::Delivery;
use axum::extract::Multipart;
use maud::html;

use crate::{
    framework::{PageContext, PageResult, Routes, bdi, get, parts::*, warning_span},
    other_devices::DEVICES,
    recovery::SheetForm,
};

pub const HERE: &str = "/devices/lost";

pub fn routes() -> Routes {
    Routes::new().route(HERE, get(ask_for_sheet).post(end_loans))
}

async fn ask_for_sheet(context: PageContext) -> PageResult {
    sheet_screen(&context, &SheetForm::default())
}

fn sheet_screen(context: &PageContext, form: &SheetForm) -> PageResult {
    let no = secondary_button_to(DEVICES, "page-not-now");
    context.sheet("devices-lost-title").show(html! {
        (heading("devices-lost-title", "devices-lost-lead"))
        @if context.may_ask_for_words() {
            (context.upload_form(HERE, html! {
                (form.render_fields())
                (decision("devices-lost-line", no, main_button("devices-lost-do")))
            }))
            (card(fold("devices-lost-no-sheet", paragraph("devices-lost-no-sheet-how"))))
        } @else {
            (Notice::new(Icon::Lock, "restore-not-after-code"))
            div.actions { (no) }
        }
    })
}

async fn end_loans(mut context: PageContext, form: Multipart) -> PageResult {
    let form = SheetForm::read(form).await;
    let sheet = match form.sheet() {
        Ok(sheet) => sheet,
        Err(why) => {
            context.flash = Some(why);
            return sheet_screen(&context, &form);
        }
    };

    let request = RevokeWithSheet::new(Secret::new(&sheet.to_line()));
    match context.try_call(request).await {
        Ok(revocation) => outcome_screen(&context, &revocation),
        Err(error) => {
            let ClientError::Rejected(refusal) = &error else {
                return Err(context.error_screen(&error));
            };
            context.flash = Some(warning_span(context.error_text(refusal)));
            sheet_screen(&context, &form)
        }
    }
}

fn outcome_screen(context: &PageContext, revocation: &SheetRevocationJson) -> PageResult {
    let at = revocation.backup_at.0;
    let coverage = msg!(
        "devices-lost-coverage",
        day = at,
        time = locale().time_of_day(at)
    );

    context.sheet("devices-lost-outcome").show(html! {
        div data-still { (headline("devices-lost-outcome")) }
        @if !revocation.is_sent() {
            (Notice::warning("devices-lost-unsent").link(HERE, "devices-lost-again"))
        }
        (Card::untitled()
            .id("ended")
            .part(rows(revocation.companies.iter().map(company_row)))
            .padded(footnote(coverage)))
        (action_row_to(DEVICES, "devices-page"))
    })
}

fn company_row(company: &SweptCompanyJson) -> Row {
    let tone = match company.delivery.known() {
        Some(Delivery::Delivered | Delivery::Confirmed) => Tone::Good,
        Some(Delivery::Relayed) => Tone::Ask,
        Some(Delivery::Queued) | None => Tone::Bad,
    };
    Row::new(bdi(&company.peer))
        .badge(icon_badge(tone, Icon::TakeBack))
        .line(html! {
            (say_about(company.message_id(), &company.peer))
            @if let Some(cause) = failing_relays_message(company) { " " (cause) }
        })
}
