//! Offers to install the app and to notify the person.
//!
//! An iPhone keeps a tab's storage apart from the installed app's, and notifies only the latter. So
//! its tab offers to move the home there, as to a new phone.

use maud::{Html, ToHtml, html};

use crate::framework::{
    BrowserInfo, FormData, Notifications, PageContext, PageResult, RELOCATION_PATH, Routes,
    parts::*, redirect,
};

const HERE: &str = "/install";

pub fn routes() -> Routes {
    Routes::new().get_post(HERE, show, choose)
}

/// The line on a receipt, for as long as there is something to offer.
pub fn offer(context: &PageContext) -> Html {
    let browser = context.phone().browser();
    let notifications = context.phone().notifications();
    let can_notify = notifications == Notifications::Off;
    let link = match (can_notify, browser.is_installed) {
        _ if browser.is_iphone_tab => Some("relocation-iphone"),
        (true, false) => Some("install-offer-both"),
        (true, true) => Some("install-notify"),
        (false, false) => Some("install-do"),
        (false, true) => None,
    };
    let is_deaf = notifications != Notifications::On || !context.phone().silent_relays().is_empty();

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
pub fn before_lending(context: &PageContext) -> Html {
    html! { @if context.phone().browser().is_iphone_tab { (footnote("install-iphone-before")) } }
}

/// The row in Settings. An iPhone's tab has only that of the move.
pub fn setting(context: &PageContext) -> Html {
    if context.phone().browser().is_iphone_tab {
        return Html::default();
    }

    let row = Row::new(link_to(HERE, "install-title")).icon(Icon::Message);
    card(rows([match context.phone().notifications() {
        Notifications::On => row.tag(Tone::Good, "install-on"),
        _ => row.tag(Tone::Plain, "install-off"),
    }]))
}

async fn show(context: PageContext) -> PageResult {
    context.load_overview().await?;
    let browser = context.phone().browser();
    if browser.is_iphone_tab {
        return Ok(redirect(RELOCATION_PATH));
    }

    context.sheet("install-title").show(html! {
        (back_link("/", "page-place-today"))
        (headline("install-title"))
        (render_installing(&browser))
        (render_notifications(&context))
    })
}

fn render_installing(browser: &BrowserInfo) -> Html {
    if browser.is_installed {
        return Html::default();
    }

    let row = Row::new("install-icon").icon(Icon::Phone);
    // The shell opens the browser's own question.
    let button = html! { button.second type="button" data-install { (say("install-do")) } };
    card(rows([if browser.can_install {
        row.action(button)
    } else {
        row.line("install-by-menu")
    }]))
}

fn render_notifications(context: &PageContext) -> Html {
    let who_learns = card(rows([
        Row::new("install-you").line("install-you-see"),
        Row::new("install-maker").line("install-maker-learns"),
        Row::new("install-relays").line("install-relays-learn"),
    ]));

    match context.phone().notifications() {
        Notifications::Unsupported => Notice::new(Icon::Message, "install-unsupported").to_html(),
        Notifications::Blocked => Notice::new(Icon::Message, "install-blocked").to_html(),
        Notifications::Off => {
            // The shell asks the browser's permission, which needs the tap itself.
            let yes = html! { button #notify name="notify" value="yes" data-notify { (say("install-notify")) } };
            let no = secondary_button_to("/", "page-not-now");
            html! { (who_learns) (context.form(HERE, decision(Html::default(), no, yes))) }
        }
        Notifications::On => {
            let silent = context.phone().silent_relays();
            let state = html! { @if silent.is_empty() { (say("install-is-on")) } };
            let stop = html! { button.second #stop { (say("install-stop")) } };
            let done = button_to("/", "install-done");
            html! {
                @if !silent.is_empty() {
                    (Notice::warning(msg!("install-silent", relays = silent.join(", "))))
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
        .map_err(|failure| context.failure_screen(&failure))?;

    Ok(match context.phone().notifications() {
        Notifications::Off => context.redirect_with_message(HERE, "install-is-off"),
        _ => redirect(HERE),
    })
}
