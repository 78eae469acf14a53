//! Screens that link, list and block the person's other devices, and ask one of them to take a loan
//! back.

use allod_api::{
    BlockDevice, DeviceDetailJson, DeviceJson, LinkState, ListDevices, RevokeOnDevice, Url,
};
use allod_client::ClientError;
use allod_messages::{
    delivery,
    fields::{ME, purpose, selector_label},
};
use maud::{Markup, Render, html};

pub use crate::pairing::DEVICES as HERE;
use crate::{
    framework::{
        Choice, FormData, LINES_PER_PAGE, NewsContext, NewsItem, PageContext, PageError,
        PageResult, Rank, Routes, Tab, bdi, list_held_details, list_own_details, not_found_screen,
        parts::*, timestamp_of,
    },
    pairing::{Aim, code_fields, show_form},
};

pub fn routes() -> Routes {
    Routes::new()
        .get(HERE, list)
        .get_post("/devices/block", block_first, block)
        .get_post("/devices/take-back", take_back_first, take_back)
}

/// The entry on the Settings screen.
pub fn setting() -> Markup {
    html! {
        section.part {
            (subheading("devices-page"))
            (paragraph("devices-page-lead"))
            (link_line(HERE, "devices-page-see"))
        }
    }
}

async fn list(context: PageContext) -> PageResult {
    let devices = context.list_first_page(ListDevices::new()).await?;
    context.screen(Tab::Settings, "devices-page").show(html! {
        (back_link("/settings", "page-place-settings"))
        (heading("devices-page", "devices-page-lead"))
        @for (number, device) in devices.iter().enumerate() { (one(&context, number, device)) }
        section.part { (subheading("devices-page-link")) (paragraph("devices-page-how")) }
        div.sides.even {
            section.part {
                h3 { (say("devices-page-theirs")) }
                form.part method="post" enctype="multipart/form-data" action=(context.form_action("/connect")) {
                    (hidden_field("device", "yes"))
                    (code_fields(""))
                    (submit("page-go-on"))
                }
            }
            section.part { h3 { (say("devices-page-ours")) } (show_form(&context, Aim::Device).await?) }
        }
    })
}

fn one(context: &PageContext, number: usize, device: &DeviceJson) -> Markup {
    let peer = &device.device;
    let is_blocked = device.state == LinkState::Blocked;
    html! {
        section.part {
            h2 { (bdi(peer)) }
            p { (msg!(device.message_id(), peer, when = locale().when(&device.last_seen))) }
            @if !device.newer.is_empty() {
                div.note {
                    (bold_line(say_about("devices-page-newer", peer)))
                    (context.part_form(adoption_path(HERE), html! {
                        @for (place, detail) in device.newer.iter().enumerate() {
                            (Choice::checkbox(&detail.path, &format!("newer{number}-{place}"), &detail.value)
                                .checked(true)
                                .label(difference(detail)))
                        }
                        (muted_paragraph("devices-page-adopt-how"))
                        (secondary_submit("devices-page-adopt"))
                    }))
                }
            }
            @if is_blocked && !device.loans.is_empty() { (untitled_note("devices-blocked-loans")) }
            (loans(device))
            @if !is_blocked {
                (secondary_action_row_to(Url::new("/devices/block").with_param("device", peer), "devices-page-block"))
            }
        }
    }
}

fn loans(device: &DeviceJson) -> Markup {
    let line = |loan: &allod_api::DeviceLoanJson| {
        let things = list_held_details(&loan.selectors);
        let until = locale().until(timestamp_of(&loan.until));
        html! {
            @if loan.taken_back {
                p { (msg!("devices-loan-taken-back", peer = &loan.peer, things = list_own_details(&loan.selectors))) }
            } @else {
                p { (msg!("devices-page-loan", peer = &loan.peer, things, until)) }
            }
            @if let Some(status) = delivery::device_grant_id(loan) { (muted_paragraph(status)) }
            @if loan.taken_back {
                // There is nothing left to ask of the device.
            } @else if device.state == LinkState::Linked {
                @if loan.requested {
                    (muted_paragraph(say_about("devices-request-waits", &device.device)))
                } @else {
                    @let path = Url::new("/devices/take-back").with_param("loan", &loan.grant);
                    p { a href=(path.as_str()) { (with_screen_reader_text("devices-page-take-back", bdi(&loan.peer))) } }
                }
            } @else if loan.requested {
                (muted_paragraph("devices-page-requested-before"))
            }
        }
    };
    html! {
        @if !device.loans.is_empty() { (ledger(&device.loans, line)) }
        @if device.unlisted > 0 { (muted_paragraph(msg!("devices-unlisted", count = device.unlisted))) }
    }
}

/// The devices, for a screen that a company has too. It has none, and its screen may be another
/// shard's.
async fn own(context: &PageContext) -> Result<Vec<DeviceJson>, PageError> {
    if context.is_company() {
        Ok(Vec::new())
    } else {
        context.list_first_page(ListDevices::new()).await
    }
}

/// The part of Companies with the loans that linked devices have made.
pub async fn loans_elsewhere(context: &PageContext) -> Result<Markup, PageError> {
    let devices = own(context).await?;
    Ok(html! {
        @for device in devices.iter().filter(|device| device.state == LinkState::Linked && !device.loans.is_empty()) {
            section.part { h2 { (say_about("devices-page-lent-from", &device.device)) } (loans(device)) }
        }
    })
}

/// Whether a linked device has taken a loan back, and its holder has not heard of that.
pub async fn is_ending_elsewhere(context: &PageContext) -> Result<bool, PageError> {
    let devices = own(context).await?;
    let linked = devices
        .iter()
        .filter(|device| device.state == LinkState::Linked);
    Ok(linked
        .flat_map(|device| &device.loans)
        .any(|loan| loan.taken_back))
}

/// Whether a linked device has a loan that its holder may still read.
pub async fn is_lending_elsewhere(context: &PageContext) -> Result<bool, PageError> {
    Ok(own(context)
        .await?
        .iter()
        .any(|device| device.state == LinkState::Linked && !device.loans.is_empty()))
}

/// Names the loans of the same things that other devices have made, which nothing done here ends.
pub async fn also_lent(context: &PageContext, paths: &[&str]) -> Result<Markup, PageError> {
    let devices = own(context).await?;
    Ok(html! {
        @for device in devices.iter().filter(|device| device.state == LinkState::Linked) {
            @for loan in device.loans.iter().filter(|loan| !loan.taken_back && !loan.covering(paths).is_empty()) {
                @let things = list_own_details(&loan.covering(paths));
                (untitled_note(msg!("devices-also-lent", device = &device.device, things, peer = &loan.peer)))
            }
        }
    })
}

/// Says that a removal of one of the person's details does not reach her other devices.
pub async fn keeping(context: &PageContext, path: &str) -> Result<Markup, PageError> {
    let is_kept = path.starts_with(ME) && !own(context).await?.is_empty();
    Ok(html! { @if is_kept { (term_item("devices-page-keeps")) } })
}

async fn take_back_first(context: PageContext, wanted: FormData) -> PageResult {
    let devices = context.list_first_page(ListDevices::new()).await?;
    let id = wanted.value("loan");
    let found = devices
        .iter()
        .find_map(|device| Some((device, device.loans.iter().find(|loan| loan.grant == id)?)));
    let Some((device, loan)) = found else {
        return Ok(not_found_screen(context).await);
    };

    let title = msg!(
        "devices-page-take-back-title",
        peer = &loan.peer,
        things = list_own_details(&loan.selectors)
    );
    let hidden = [("loan", loan.grant.as_str())];
    context.question_screen(Tab::Companies, "devices-page-take-back").show(html! {
        (back_link("/companies", "page-place-companies"))
        (heading(title, msg!("page-lend-purpose", purpose = purpose(&locale(), &loan.purpose))))
        p { (say_about("devices-page-take-back-how", &device.device)) }
        (untitled_note(say_about("page-ask-may-remember", &loan.peer)))
        (context.confirmation_form("/devices/take-back", &hidden, "devices-page-take-back", "/companies", "page-not-now"))
    })
}

async fn take_back(context: PageContext, sent: FormData) -> PageResult {
    let asked = context
        .call_or_redirect(RevokeOnDevice::new(sent.value("loan")), "/companies")
        .await?;
    Ok(context.redirect_with_message("/companies", say_about(asked.message_id(), &asked.device)))
}

async fn block_first(context: PageContext, wanted: FormData) -> PageResult {
    let peer = wanted.value("device");
    let Some(device) = context
        .list_first_page(ListDevices::new())
        .await?
        .into_iter()
        .find(|device| device.device == peer)
    else {
        return Ok(not_found_screen(context).await);
    };

    context.question_screen(Tab::Settings, "devices-page-block").show(html! {
        (back_link(HERE, "devices-page"))
        (headline(say_about("devices-page-block-title", peer)))
        ul.terms { (term_item("devices-page-block-what")) (term_item("devices-blocked-loans")) }
        @if device.loans.iter().any(|loan| !loan.requested && !loan.taken_back) { (untitled_note("devices-page-block-first")) }
        (context.confirmation_form("/devices/block", &[("device", peer)], "devices-page-block", HERE, "page-not-now"))
    })
}

async fn block(context: PageContext, sent: FormData) -> PageResult {
    let blocked = context
        .call_or_redirect(BlockDevice::new(sent.value("device")), HERE)
        .await?;
    Ok(context.redirect_with_success(HERE, say_about("devices-blocked", &blocked.device)))
}

/// Renders a new value beside the one that it would replace.
fn difference(detail: &DeviceDetailJson) -> Markup {
    let label = selector_label(&locale(), &detail.path);
    let value = html! { span.yours { (bdi(&detail.value)) } };
    match &detail.ours {
        Some(ours) => say(msg!("devices-page-changed", label, value, ours)),
        None => say(msg!("devices-page-added", label, value)),
    }
}

fn adoption_path(then: &str) -> Url {
    Url::new("/set/again").with_param("then", then)
}

/// The form holds the values that were shown, so that a device can't change them before the tap.
fn adoption(action: String, newer: &[DeviceDetailJson]) -> Markup {
    html! {
        form method="post" action=(action) {
            @for detail in newer { (hidden_field(&detail.path, detail.value.render())) }
            (secondary_button("devices-page-adopt"))
        }
    }
}

/// Returns a news item for each device that has newer details, and for each of their revocations
/// that is not delivered.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let item = |DeviceJson { device, newer, .. }: DeviceJson| {
        let values = Vec::from_iter(newer.iter().map(|detail| (&detail.path, &detail.value)));
        let lines = html! { @for detail in &newer { (difference(detail)) br; } (say("devices-page-adopt-how")) };
        NewsItem::new(
            Rank::NewCompany,
            say_about("devices-page-newer", &device),
            HERE,
            lines,
        )
        .action_control(adoption(reader.form_action(adoption_path("/")), &newer))
        .cause(format!("{values:?}"))
        .done_label("page-today-ignore")
    };
    let devices = reader.list_first_page(ListDevices::new()).await?;
    let linked = devices
        .iter()
        .filter(|device| device.state == LinkState::Linked);
    let mut items = Vec::from_iter(linked.flat_map(endings).take(LINES_PER_PAGE));

    items.extend(
        devices
            .into_iter()
            .filter(|one| !one.newer.is_empty())
            .map(item),
    );
    Ok(items)
}

fn endings(device: &DeviceJson) -> impl Iterator<Item = NewsItem> {
    device
        .loans
        .iter()
        .filter(|loan| loan.taken_back)
        .map(|loan| {
            let title = msg!(
                "page-untold-title",
                peer = &loan.peer,
                things = list_held_details(&loan.selectors)
            );
            let status = delivery::device_grant_id(loan).map(say).unwrap_or_default();
            let line =
                html! { (say_about("devices-page-lent-from", &device.device)) ". " (status) };
            NewsItem::new(Rank::Overdue, title, HERE, line)
                .cause(&loan.grant)
                .done_label("page-today-ignore")
        })
}
