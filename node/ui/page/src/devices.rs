//! Screens that link, list and block the person's other devices, and ask one of them to take a loan
//! back.

mod lost;

use allod_api::{
    BlockDevice, DeviceDetailJson, DeviceJson, DeviceLoanJson, LinkState, ListDevices,
    RevokeOnDevice, Url,
};
use allod_client::ClientError;
use allod_messages::{
    delivery,
    fields::{ME, is_of_address, purpose},
};
use allod_text::address::{Address, Line};
use maud::{Html, ToHtml, html};

pub use crate::other_devices::DEVICES as HERE;
use crate::{
    framework::{
        Choice, FormData, LINES_PER_PAGE, NewsContext, NewsItem, PageContext, PageError,
        PageResult, Rank, Routes, Tab, address::address_block, bdi, history::render_marks,
        list_own_details, not_found_screen, parts::*,
    },
    other_devices::{load_devices, load_linked_devices},
    pairing::{Aim, code_fields, show_form},
};

const BLOCK_PATH: &str = "/devices/block";
const TAKE_BACK_PATH: &str = "/devices/take-back";

pub fn routes() -> Routes {
    Routes::new()
        .get(HERE, devices_screen)
        .get_post(BLOCK_PATH, block_sheet, block)
        .get_post(TAKE_BACK_PATH, take_back_sheet, take_back)
        .merge([lost::routes])
}

/// Renders the entry on the Settings screen.
pub fn setting() -> Html {
    let row = Row::new("devices-page")
        .icon(Icon::Phone)
        .line("devices-page-lead")
        .action(row_link(HERE, "page-open", say("devices-page")));
    card(rows([row]))
}

async fn devices_screen(context: PageContext) -> PageResult {
    let devices = context.list_first_page(ListDevices::new()).await?;
    let scan_form = html! {
        form.part method="post" enctype="multipart/form-data" action=(context.form_action("/connect")) {
            (hidden_field("device", "yes"))
            (code_fields(""))
            (submit("page-go-on"))
        }
    };
    let scan = Card::new("devices-page-theirs").part(scan_form);
    let show = Card::new("devices-page-ours").part(show_form(&context, Aim::Device).await?);

    context.screen(Tab::Settings, "devices-page").show(html! {
        (back_link("/settings", "page-place-settings"))
        (headline("devices-page"))
        @for (number, device) in devices.iter().enumerate() { (device_card(&context, number, device)) }
        (even_sides(scan.to_html(), show.to_html()))
        (footnote("devices-page-how"))
        @if context.may_ask_for_words() { (link_line(lost::HERE, "devices-lost-link")) }
    })
}

/// Returns the card with a device's state, its newer details and its loans.
fn device_card(context: &PageContext, number: usize, device: &DeviceJson) -> Card {
    let name = &device.device;
    let last_seen = locale().when(&device.last_seen);
    let mut row = Row::new(bdi(name)).icon(Icon::Phone);
    if device.state == LinkState::Linked {
        row = row
            .line(msg!("devices-page-seen", when = last_seen))
            .tag(Tone::Good, "devices-page-linked");
    } else {
        row = row.line(msg!(device.message_id(), peer = name, when = last_seen));
    }

    let is_blocked = device.state == LinkState::Blocked;
    if !is_blocked {
        let block_path = Url::new(BLOCK_PATH).with_param("device", name);
        row = row.action(row_link(block_path, "devices-page-block", bdi(name)));
    }

    let mut card = Card::untitled()
        .part(rows([row]))
        .part(render_adoption_form(context, number, device))
        .part(render_loans(device));
    if is_blocked && device.loans.iter().any(|loan| !loan.ended_with_sheet) {
        let end_loans = secondary_button_to(lost::HERE, "devices-lost-do");
        card = card.footer(html! { (footnote("devices-page-loans-go-on")) (end_loans) });
    }
    card
}

/// Renders the forms that take over a device's newer details. They hold the values that were shown,
/// so that the device can't change them before the tap.
fn render_adoption_form(context: &PageContext, number: usize, device: &DeviceJson) -> Html {
    let address = Address::from_fields(device.newer.iter().map(|it| (&it.path, &it.value)));
    let has_address = !address.get(Line::Street).is_empty();
    let mut others = Vec::from_iter(&device.newer);
    others.retain(|detail| !has_address || !is_of_address(&detail.path));

    html! {
        @if has_address { (render_address_form(context, &address)) }
        @if !others.is_empty() { (render_details_form(context, number, &others)) }
    }
}

/// Renders the form that takes over a device's address, with all its lines.
fn render_address_form(context: &PageContext, address: &Address) -> Html {
    context.part_form(
        Url::new("/me").with_param("then", HERE),
        html! {
            @for (name, text) in address.fields() { (hidden_field(name, text)) }
            p { (bold("address-newer")) br; (address_block(address)) }
            (footnote("devices-page-adopt-how"))
            (secondary_submit("address-adopt"))
        },
    )
}

fn render_details_form(
    context: &PageContext,
    number: usize,
    details: &[&DeviceDetailJson],
) -> Html {
    let choices = html! {
        @for (place, detail) in details.iter().enumerate() {
            (Choice::checkbox(&detail.path, &format!("newer{number}-{place}"), &detail.value)
                .checked(true)
                .detail(selector_name(&detail.path), render_new_value(detail)))
        }
    };
    context.part_form(
        Url::new("/set/again").with_param("then", HERE),
        html! {
            (choice_group("devices-page-newer", choices))
            (footnote("devices-page-adopt-how"))
            (secondary_submit("devices-page-adopt"))
        },
    )
}

/// Renders a new value beside the one that it would replace.
fn render_new_value(detail: &DeviceDetailJson) -> Html {
    html! {
        (bdi(&detail.value))
        @if let Some(ours) = &detail.ours { " " (muted_text(msg!("devices-page-changed", ours))) }
    }
}

fn render_loans(device: &DeviceJson) -> Html {
    html! {
        (rows(device.loans.iter().map(|loan| loan_row(device, loan))))
        @if device.unlisted > 0 { footer { (footnote(msg!("devices-unlisted", count = device.unlisted))) } }
    }
}

fn loan_row(device: &DeviceJson, loan: &DeviceLoanJson) -> Row {
    let mut row = Row::new(bdi(&loan.peer))
        .badge(letter_badge(&loan.peer))
        .below(render_marks(&loan.selectors))
        .below(sentence_hint(say_until(&loan.until)));
    if loan.ended_with_sheet {
        let status = say_about("devices-lost-relayed", &loan.peer);
        return row.line(status).tag(Tone::Ask, "label-taking-back");
    }
    if let Some(status) = delivery::device_grant_id(loan) {
        row = row.line(status);
    }

    let is_linked = device.state == LinkState::Linked;
    if loan.taken_back {
        row.tag(Tone::Ask, "label-taking-back")
    } else if loan.requested && is_linked {
        row.line(say_about("devices-request-waits", &device.device))
    } else if loan.requested {
        row.line("devices-page-requested-before")
    } else if is_linked {
        let path = Url::new(TAKE_BACK_PATH).with_param("loan", &loan.grant);
        row.action(row_link(path, "page-take-back", bdi(&loan.peer)))
    } else {
        row
    }
}

/// Renders a card for Companies with the loans of each linked device.
pub async fn loans_elsewhere(context: &PageContext) -> Result<Html, PageError> {
    let devices = load_linked_devices(context).await?;
    Ok(html! {
        @for device in devices.iter().filter(|device| !device.loans.is_empty()) {
            (Card::new(say_about("devices-page-lent-from", &device.device)).part(render_loans(device)))
        }
    })
}

/// Whether a linked device has taken a loan back, and its holder has not heard of that.
pub async fn is_ending_elsewhere(context: &PageContext) -> Result<bool, PageError> {
    let devices = load_linked_devices(context).await?;
    Ok(devices
        .iter()
        .flat_map(|device| &device.loans)
        .any(|loan| loan.taken_back))
}

/// Whether a linked device has a loan that its holder may still read.
pub async fn is_lending_elsewhere(context: &PageContext) -> Result<bool, PageError> {
    let devices = load_linked_devices(context).await?;
    Ok(devices.iter().any(|device| !device.loans.is_empty()))
}

/// Says that a removal of one of the person's details does not reach her other devices.
pub async fn keeping(context: &PageContext, path: &str) -> Result<Html, PageError> {
    let is_kept = path.starts_with(ME) && !load_devices(context).await?.is_empty();
    Ok(html! { @if is_kept { (paragraph("devices-page-keeps")) } })
}

async fn take_back_sheet(context: PageContext, query: FormData) -> PageResult {
    let devices = context.list_first_page(ListDevices::new()).await?;
    let id = query.value("loan");
    let found = devices
        .iter()
        .find_map(|device| Some((device, device.loans.iter().find(|loan| loan.grant == id)?)));
    let Some((device, loan)) = found else {
        return Ok(not_found_screen(context).await);
    };

    let things = list_own_details(&loan.selectors);
    let title = msg!("devices-page-take-back-title", peer = &loan.peer, things);
    let line = sentence_hint(purpose(&locale(), &loan.purpose));
    let caveat = msg!(
        "devices-page-take-back-how",
        device = &device.device,
        peer = &loan.peer
    );

    context.sheet("page-take-back").show(html! {
        (PageHeader::new(title).icon(Icon::TakeBack).line(line))
        (context.form(TAKE_BACK_PATH, html! {
            (hidden_field("loan", &loan.grant))
            (confirm_or_leave(caveat, "page-take-back", "/companies"))
        }))
    })
}

async fn take_back(context: PageContext, form: FormData) -> PageResult {
    let asked = context
        .call_or_redirect(RevokeOnDevice::new(form.value("loan")), "/companies")
        .await?;
    let said = html! {
        (say_about(asked.message_id(), &asked.device))
        @if asked.move_cancelled { " " (say("relocation-cancelled")) }
    };
    Ok(context.redirect_with_message("/companies", said))
}

async fn block_sheet(context: PageContext, query: FormData) -> PageResult {
    let name = query.value("device");
    let devices = context.list_first_page(ListDevices::new()).await?;
    if devices.iter().all(|device| device.device != name) {
        return Ok(not_found_screen(context).await);
    }

    let title = msg!("devices-page-block-title", peer = name);
    context.sheet(&title).show(html! {
        (PageHeader::new(title).icon(Icon::Phone))
        (Card::untitled().padded(paragraph("devices-page-block-what")).padded(paragraph("devices-page-block-next")))
        (context.confirmation_form(BLOCK_PATH, &[("device", name)], "devices-page-block", HERE, "page-not-now"))
    })
}

async fn block(context: PageContext, form: FormData) -> PageResult {
    let blocked = context
        .call_or_redirect(BlockDevice::new(form.value("device")), HERE)
        .await?;
    Ok(context.redirect_with_success(lost::HERE, say_about("devices-blocked", &blocked.device)))
}

/// Returns a news item for each device that has newer details, and for each of their revocations
/// that is not delivered.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let devices = reader.list_first_page(ListDevices::new()).await?;
    let linked = devices
        .iter()
        .filter(|device| device.state == LinkState::Linked);
    let with_newer_details = devices.iter().filter(|device| !device.newer.is_empty());

    let revocations = linked.flat_map(revocation_items).take(LINES_PER_PAGE);
    Ok(revocations
        .chain(with_newer_details.map(newer_details_item))
        .collect())
}

fn newer_details_item(device: &DeviceJson) -> NewsItem {
    let values: Vec<_> = device
        .newer
        .iter()
        .map(|detail| (&detail.path, &detail.value))
        .collect();
    NewsItem::new(Rank::Ends, bdi(&device.device), HERE, "devices-page-newer")
        .icon(Icon::Phone)
        .action(HERE, "label-review")
        .cause(format!("{values:?}"))
}

fn revocation_items(device: &DeviceJson) -> impl Iterator<Item = NewsItem> {
    let taken_back = device.loans.iter().filter(|loan| loan.taken_back);
    taken_back.map(|loan| {
        let status = delivery::device_grant_id(loan).map(say).unwrap_or_default();
        let line = html! { (say_about("devices-page-lent-from", &device.device)) ". " (status) };
        NewsItem::new(Rank::Overdue, bdi(&loan.peer), HERE, line)
            .icon(Icon::TakeBack)
            .tag(Tone::Ask, "label-taking-back")
            .cause(&loan.grant)
    })
}
