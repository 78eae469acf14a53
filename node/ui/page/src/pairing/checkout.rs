//! The parcel code of an order, and the ways back to a web shop's checkout.
//!
//! A link with a STATE comes from the shop's page in this browser, and she returns there without a
//! further tap. A code without one was scanned from another screen, so she gets her parcel code to
//! type. No address is ever taken from the link: a way back is either one that the API has made from
//! the verified site's file, or the browser's own history.

use allod_api::{OwnCheckInJson, PreviewJson};
use allod_protocol::model::checkout::CheckoutState;
use allod_text::address::Country;
use maud::{Html, html};

use crate::framework::{PageContext, PageResult, bdi, marked, parts::*, redirect};

/// Whether this text is a link that a shop's checkout has opened in this browser.
pub fn is_from_checkout(link: &str) -> bool {
    CheckoutState::find(link).is_some()
}

/// Shows an order's parcel code and town, to be typed at the shop. `notices` stand above `buttons`.
pub(super) fn show_parcel_code(
    context: &PageContext,
    check_in: &OwnCheckInJson,
    notices: Html,
    buttons: Html,
) -> PageResult {
    let code = check_in.parcel.as_deref().unwrap_or_default();
    let site = bold(bdi(check_in.site.as_deref().unwrap_or_default()));
    let to_type = facts(html! {
        @if let Some(town) = &check_in.town { (fact("order-town", marked(bdi(town)))) }
        @if let Some(country) = check_in.country.as_deref().and_then(Country::find) {
            (fact("order-country", html! { (country.name(lang())) }))
        }
    });
    let copy = html! {
        button.plain type="button" data-copy-value=(code) data-copied=(say_text("order-copied")) aria-live="polite" {
            (say("order-copy"))
        }
    };

    context.sheet("order-code").show(html! {
        div.cover #parcel data-still {
            span.badge { (Icon::Check) }
            div role="status" { h1 { (say("order-code")) } }
            div { p.value translate="no" { (code) } (copy) }
            p { (msg!("order-type-only", site)) }
        }
        (card(to_type))
        (notices)
        (decision("order-finish", Html::default(), buttons))
    })
}

/// Renders the button that leads back to the verified page, if its checkout has opened this preview.
pub(super) fn back_to_type_button(preview: &PreviewJson) -> Option<Html> {
    let page = preview.checkout.as_ref()?.back_to_type.as_ref()?;
    Some(html! { a.button.second #no href=(page) data-leave { (say("order-type-it")) } })
}

/// Renders the button that leaves Allod by the browser's history, for want of a verified page.
pub fn history_button() -> Html {
    html! { button.second #no type="button" data-back { (say("order-type-it")) } }
}

/// Renders the line that the script shows if [`history_button`] leads nowhere.
pub fn other_tab_line() -> Html {
    html! { p.centred #other-tab role="status" hidden { (say("order-other-tab")) } }
}

/// Says why an order can't use Allod, and offers the way back. `remedy` may be a further button.
pub fn show_failure(context: &PageContext, why: impl Phrase, remedy: Html) -> PageResult {
    context
        .sheet("order-failed")
        .bad_request_if(true)
        .show(html! {
            (heading("order-failed", "page-connect-nothing-lent"))
            div #failed role="alert" data-still { (Notice::warning(why)) }
            (decision(Html::default(), history_button(), remedy))
            (other_tab_line())
        })
}

/// Leads to the screen that must be dealt with before anything can be lent. Somebody who comes from a
/// checkout may go back instead.
pub fn redirect_or_offer(context: &PageContext, is_from_checkout: bool, path: &str) -> PageResult {
    if is_from_checkout {
        show_failure(
            context,
            "order-not-ready",
            button_to(path, "order-open-allod"),
        )
    } else {
        Ok(redirect(path))
    }
}
