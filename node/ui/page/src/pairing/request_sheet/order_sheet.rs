//! The sheet that lends an address for one order at a web shop's checkout.

use allod_api::{AskDetailJson, CheckIn, OrderPreviewJson, OwnCheckInJson, TermsState};
use allod_client::ClientError;
use allod_protocol::model::{checkout::CheckoutState, refusal::Code};
use axum::response::Response;
use maud::{Html, html};

use super::{Sheet, is_newcomer, path, render_carriers, render_relay_help, render_stranger};
use crate::{
    asks::order_form::OrderForm,
    framework::{FormData, PageContext, PageError, PageResult, Section, bdi, parts::*, redirect},
    pairing::{
        checkout::{back_to_type_button, show_parcel_code},
        receipt,
    },
};

/// The parameter with which she says that she has no other Allod.
const FIRST: &str = "first";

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

    /// Whether this is an iPhone's tab without a home, and she has not said that she has none. A link
    /// never opens the app on its Home Screen, which shares nothing with the tab.
    pub(super) fn may_have_other_home(&self) -> bool {
        let context = self.context;
        is_newcomer(context) && context.phone().browser().is_iphone_tab && !context.query.has(FIRST)
    }

    /// Offers to take the checkout's code to that app, before this tab makes a second home.
    pub(super) fn ask_for_other_home(&self) -> PageResult {
        let context = self.context;
        let link = context.query.value("text");
        let first = path(&self.sheet.preview.id)
            .with_param("text", link)
            .with_param(FIRST, "yes");
        // With its state, the app would return to a browser that never asked.
        let copy = html! {
            button #copy type="button" data-copy-value=(CheckoutState::remove_from(link))
                data-copied=(say_text("order-copied")) aria-live="polite" { (say("order-other-home-yes")) }
        };
        let no =
            html! { a.button.second #first href=(first.as_str()) { (say("order-other-home-no")) } };

        context.sheet("order-other-home").show(html! {
            (headline("order-other-home"))
            div data-still { (decision("order-other-home-how", no, copy)) }
            @if let Some(page) = &self.order.back_to_type {
                p.centred { a href=(page) data-leave { (msg!("order-back", site = &self.order.site)) } }
            }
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

        let identity = html! { (bdi(&preview.name)) " " (render_stranger(preview)) };
        context
            .sheet("order-title")
            .bad_request_if(sent.is_some())
            .show(html! {
                (heading("order-title", identity))
                (self.sheet.render_notices(context))
                div data-still data-once { (context.form(path(&preview.id), fields)) }
                (render_relay_help(preview))
            })
    }

    /// Lends what the form says, and leads back to the shop or to the parcel code. The inner error
    /// is the message with which the sheet must be shown again.
    pub(super) async fn answer(
        &self,
        sent: &FormData,
    ) -> Result<Result<Response, Html>, PageError> {
        let context = self.context;
        let preview = &self.sheet.preview;
        let here = path(&preview.id);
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
        show_parcel_code(self.context, check_in, Html::default(), link)
    }
}
