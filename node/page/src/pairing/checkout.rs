//! The screens of a web shop's checkout: the sheet that lends an address for one order, and the way
//! back to the shop.
//!
//! A link with a STATE comes from the shop's page in this browser, and she returns there without a
//! further tap. A code without one was scanned from another screen, so she gets her parcel code to
//! type. No address is ever taken from the link: a way back is either one that the API has made from
//! the verified site's file, or the browser's own history.

use allod_api::{
    AskDetailJson, CheckIn, OrderPreviewJson, OwnCheckInJson, PreviewJson, TermsState,
};
use allod_client::ClientError;
use allod_protocol::model::{checkout::CheckoutState, refusal::Code};
use axum::response::Response;
use maud::{Markup, html};

use super::{
    receipt,
    request_sheet::{self, Sheet, render_carriers, render_relay_help},
};
use crate::{
    asks::order_form::OrderForm,
    framework::{
        FormData, PageContext, PageError, PageResult, Section, bdi, marked, parts::*, redirect,
    },
};

/// Whether this text is a link that a shop's checkout has opened in this browser.
pub fn is_from_checkout(link: &str) -> bool {
    CheckoutState::find(link).is_some()
}

/// The sheet of one order.
pub(super) struct OrderSheet<'s> {
    context: &'s PageContext,
    sheet: &'s Sheet,
    order: &'s OrderPreviewJson,
    request: &'s AskDetailJson,
}

impl<'s> OrderSheet<'s> {
    /// The sheet, if the preview is that of a checkout.
    pub(super) fn of(context: &'s PageContext, sheet: &'s Sheet) -> Option<Self> {
        Some(Self {
            context,
            sheet,
            order: sheet.preview.checkout.as_ref()?,
            request: sheet.preview.request.as_ref()?,
        })
    }

    /// Shows the question. A form that comes back with a mistake is filled in as it was `sent`.
    pub(super) async fn show(&self, sent: Option<&FormData>) -> PageResult {
        let context = self.context;
        let preview = &self.sheet.preview;
        let form = OrderForm::load(context, self.request).await?;
        let under = self.request.under.as_ref();
        let has_other_terms = under.is_some_and(|under| under.state == TermsState::Differs);

        let no = back_to_type_button(preview)
            .unwrap_or_else(|| secondary_button_to("/", "label-say-no"));
        let fields = html! {
            (form.render(&preview.name, self.order.town.as_deref(), sent).await?)
            @if has_other_terms { (hidden_field("accept_terms", "yes")) }
            (context.section(Section::BeforeLending(&preview.hosts())).await?)
            (render_carriers(context, preview))
            (form.render_decision(no, "order-send"))
        };

        let identity = html! { (bdi(&preview.name)) " " (request_sheet::render_stranger(preview)) };
        context.sheet("order-title").bad_request_if(sent.is_some()).show(html! {
            (heading("order-title", identity))
            (self.sheet.render_notices(context))
            div data-still data-once { (context.form(request_sheet::path(&preview.id), fields)) }
            (render_relay_help(preview))
        })
    }

    /// Lends what the form says, and leads back to the shop or to the parcel code. The inner error
    /// is the message with which the sheet must be shown again.
    pub(super) async fn answer(
        &self,
        sent: &FormData,
    ) -> Result<Result<Response, Markup>, PageError> {
        let context = self.context;
        let preview = &self.sheet.preview;
        let here = request_sheet::path(&preview.id);
        let form = OrderForm::load(context, self.request).await?;
        let loan = match form.save(sent, &preview.person, here.as_str()).await? {
            Ok(loan) => loan,
            Err(mistake) => return Ok(Err(mistake)),
        };

        let request = CheckIn::new(&preview.id)
            .lend(loan.selectors)
            .address(loan.address)
            .terms(sent.non_empty("terms"))
            .accept_terms(sent.has("accept_terms"));
        match context.try_call(request).await {
            Ok(check_in) => self.show_sent(&check_in).map(Ok),
            // The sheet has the way back, which the usual screen of an error lacks.
            Err(ClientError::Rejected(error)) if error.code != Code::Locked => {
                Ok(Err(failure_text(bdi(&context.error_text(&error)))))
            }
            Err(error) => Err(context.error_screen(&error)),
        }
    }

    /// Leaves for the shop's page. Without a script, she takes the link herself.
    fn show_sent(&self, check_in: &OwnCheckInJson) -> PageResult {
        let Some(page) = &check_in.back else {
            return Ok(redirect(receipt::path(&check_in.person)));
        };

        let back = msg!("order-back", site = &self.order.site);
        let link = html! { a.button href=(page) data-leave="now" { (back) } };
        show_parcel_code(self.context, check_in, Markup::default(), link)
    }
}

/// Shows an order's parcel code and town, to be typed at the shop. `notices` stand above `buttons`.
pub(super) fn show_parcel_code(
    context: &PageContext,
    check_in: &OwnCheckInJson,
    notices: Markup,
    buttons: Markup,
) -> PageResult {
    let code = check_in.parcel.as_deref().unwrap_or_default();
    let site = bold(bdi(check_in.site.as_deref().unwrap_or_default()));
    let to_type = facts(html! {
        @if let Some(town) = &check_in.town { (fact("order-town", marked(bdi(town)))) }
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
        (decision("order-finish", Markup::default(), buttons))
    })
}

/// Renders the button that leads back to the verified page, if its checkout has opened this preview.
pub(super) fn back_to_type_button(preview: &PreviewJson) -> Option<Markup> {
    let page = preview.checkout.as_ref()?.back_to_type.as_ref()?;
    Some(html! { a.button.second #no href=(page) data-leave { (say("order-type-it")) } })
}

/// Renders the button that leaves Allod by the browser's history, for want of a verified page.
pub fn history_button() -> Markup {
    html! { button.second #no type="button" data-back { (say("order-type-it")) } }
}

/// Renders the line that the script shows if [`history_button`] leads nowhere.
pub fn other_tab_line() -> Markup {
    html! { p.centred #other-tab role="status" hidden { (say("order-other-tab")) } }
}

/// Says why an order can't use Allod, and offers the way back. `remedy` may be a further button.
pub fn show_failure(context: &PageContext, why: impl Phrase, remedy: Markup) -> PageResult {
    context
        .sheet("order-failed")
        .bad_request_if(true)
        .show(html! {
            (heading("order-failed", "page-connect-nothing-lent"))
            div #failed role="alert" data-still { (Notice::warning(why)) }
            (decision(Markup::default(), history_button(), remedy))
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
