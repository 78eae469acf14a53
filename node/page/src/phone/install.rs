//! Offers to install the app and to notify the person, and leads an iPhone's tab through its move
//! to the Home Screen.
//!
//! An iPhone keeps a tab's storage apart from the installed app's, and notifies only the latter. So
//! there the home moves as it does to a new phone, by a backup and its recovery sheet. The tab's
//! copy goes first: the camera opens Safari, and a second copy would make each shop doubt her.

use allod_api::{ShowMarketBackup, Url};
use maud::{Markup, Render, html};

use super::restore::START_AGAIN;
use crate::{
    framework::{
        BrowserInfo, FormData, Notifications, PageContext, PageResult, Routes, parts::*, redirect,
    },
    market_backup,
    recovery::SHEET,
};

const HERE: &str = "/install";

pub fn routes() -> Routes {
    Routes::new().get_post(HERE, show, choose)
}

/// The line on a receipt, for as long as there is something to offer.
pub fn offer(context: &PageContext) -> Markup {
    let browser = context.phone().browser();
    let notifications = context.phone().notifications();
    let can_notify = notifications == Notifications::Off;
    let link = match (can_notify, browser.is_installed) {
        _ if browser.is_iphone_tab => Some("install-offer-move"),
        (true, false) => Some("install-offer-both"),
        (true, true) => Some("install-notify"),
        (false, false) => Some("install-do"),
        (false, true) => None,
    };
    let is_deaf =
        notifications != Notifications::On || !context.phone().silent_markets().is_empty();

    html! {
        @if is_deaf || link.is_some() {
            p.hint #offer {
                @if is_deaf { (say("install-deaf")) " " }
                @if let Some(link) = link { (link_to(HERE, link)) }
            }
        }
    }
}

/// Tells an iPhone's tab, before she lends, what it will do with her data.
pub fn before_lending(context: &PageContext) -> Markup {
    html! { @if context.phone().browser().is_iphone_tab { (footnote("install-iphone-before")) } }
}

/// Tells the first visit of an iPhone's installed app how to get what she left in Safari.
pub fn moving_in(context: &PageContext) -> Markup {
    html! {
        @if context.phone().browser().is_iphone_app {
            (Notice::new(Icon::Phone, "install-moving-in").title("install-moving-in-title"))
        }
    }
}

/// The row in Settings.
pub fn setting(context: &PageContext) -> Markup {
    let row =
        Row::new(link_to(HERE, "install-title")).badge(icon_badge(Tone::Plain, Icon::Message));
    card(rows([match context.phone().notifications() {
        Notifications::On => row.tag(Tone::Good, "install-on"),
        _ => row.tag(Tone::Plain, "install-off"),
    }]))
}

async fn show(context: PageContext) -> PageResult {
    // A locked app asks for the passphrase first.
    context.load_overview().await?;
    let browser = context.phone().browser();
    if browser.is_iphone_tab {
        return show_move(&context).await;
    }

    context.sheet("install-title").show(html! {
        (back_link("/", "page-place-today"))
        (headline("install-title"))
        (render_installing(&browser))
        (render_notifications(&context))
    })
}

fn render_installing(browser: &BrowserInfo) -> Markup {
    if browser.is_installed {
        return Markup::default();
    }

    let row = Row::new("install-icon").badge(icon_badge(Tone::Plain, Icon::Phone));
    // The shell opens the browser's own question.
    let button = html! { button.second type="button" data-install { (say("install-do")) } };
    card(rows([if browser.can_install {
        row.action(button)
    } else {
        row.line("install-by-menu")
    }]))
}

fn render_notifications(context: &PageContext) -> Markup {
    let who_learns = card(rows([
        Row::new("install-you").line("install-you-see"),
        Row::new("install-maker").line("install-maker-learns"),
        Row::new("install-markets").line("install-markets-learn"),
    ]));

    match context.phone().notifications() {
        Notifications::Unsupported => Notice::new(Icon::Message, "install-unsupported").render(),
        Notifications::Blocked => Notice::new(Icon::Message, "install-blocked").render(),
        Notifications::Off => {
            // The shell asks the browser's permission, which needs the tap itself.
            let yes = html! { button #notify name="notify" value="yes" data-notify { (say("install-notify")) } };
            let no = secondary_button_to("/", "page-not-now");
            html! { (who_learns) (context.form(HERE, decision(Markup::default(), no, yes))) }
        }
        Notifications::On => {
            let silent = context.phone().silent_markets();
            let state = html! { @if silent.is_empty() { (say("install-is-on")) } };
            let stop = html! { button.second #stop { (say("install-stop")) } };
            let done = button_to("/", "install-done");
            html! {
                @if !silent.is_empty() {
                    (Notice::warning(msg!("install-silent", markets = silent.join(", "))))
                }
                (who_learns)
                (context.form(HERE, decision(state, stop, done)))
            }
        }
    }
}

async fn choose(context: PageContext, sent: FormData) -> PageResult {
    context.load_overview().await?;
    let is_wanted = sent.has("notify");
    context
        .phone()
        .set_notifications(is_wanted)
        .await
        .map_err(|failure| context.error_screen(&failure.into()))?;

    Ok(match context.phone().notifications() {
        Notifications::Off => context.redirect_with_message(HERE, "install-is-off"),
        _ => redirect(HERE),
    })
}

/// Shows the steps from an iPhone's tab to its installed app.
async fn show_move(context: &PageContext) -> PageResult {
    let is_stored = context.call(ShowMarketBackup::new()).await?.is_healthy();
    let is_backed_up = is_stored && context.phone().has_sheet();
    let backup = Url::new(market_backup::HERE).with_param("then", HERE);
    let sheet = Url::new(SHEET).with_param("then", HERE);
    let step = |number: &str, title: &'static str, how: &'static str| {
        Row::new(title).badge(letter_badge(number)).line(how)
    };
    let mut first = step("1", "install-move-backup", "install-move-backup-how");
    if is_backed_up {
        first = first.tag(Tone::Good, "install-move-backed-up");
    }

    context.sheet("install-move-title").show(html! {
        (back_link("/", "page-place-today"))
        (heading("install-move-title", "install-move-why"))
        (card(rows([
            first,
            step("2", "install-move-add", "install-move-add-how"),
            step("3", "install-move-remove", "install-move-remove-how"),
            step("4", "install-move-restore", "install-move-restore-how"),
        ])))
        (footnote("install-move-scan"))
        @if is_backed_up {
            div.actions {
                (secondary_button_to(sheet, "install-move-sheet"))
                (button_to(START_AGAIN, "install-move-remove"))
            }
        } @else if is_stored {
            (action_row_to(sheet, "install-move-sheet"))
        } @else {
            (action_row_to(backup, "label-back-up"))
        }
    })
}
