//! The form in which a person lends an address for one order at a web shop.
//!
//! A checkout's sheet and a shop's question about an order share it. Each puts its own buttons below.

mod destination;

use allod_api::{AskDetailJson, RecipientJson, TermsState};
use allod_messages::fields::{ME, is_home_line};
use allod_protocol::step::command::AskState;
use maud::{Html, html};

use self::destination::{Destination, NAME};
use super::{
    loan_form::{LoanForm, lend_line, purpose_fact, render_namesake},
    shown::{self, Shown},
};
use crate::{
    framework::{FormData, PageContext, PageError, Topic, parts::*},
    recipients, rules, terms,
};

/// The purpose that an order's sheet describes in its own words. Any other is named.
const DELIVERY: &str = "DeliveryOfGoods";

/// The form for one order.
pub struct OrderForm<'f> {
    context: &'f PageContext,
    request: &'f AskDetailJson,
    /// What the shop asks for besides the name and the address.
    extras: AskDetailJson,
    destination: Destination,
}

/// What she has chosen to lend for an order.
pub struct OrderLoan {
    pub selectors: Vec<String>,
    /// The record of the address.
    pub address: String,
}

impl<'f> OrderForm<'f> {
    pub async fn load(
        context: &'f PageContext,
        request: &'f AskDetailJson,
    ) -> Result<Self, PageError> {
        let mut ask = request.ask.clone();
        ask.selectors.retain(|asked| !is_on_label(&asked.selector));
        let extras = AskDetailJson {
            values: request.values.clone(),
            namesake: request.namesake.clone(),
            ..AskDetailJson::new(ask)
        };

        Ok(Self {
            context,
            request,
            extras,
            destination: Destination::load(context).await?,
        })
    }

    /// Renders all that comes before the buttons. `peer` is the shop's name, and `town` what its
    /// website would keep of her home. A form that comes back with a mistake is filled in as it was
    /// `sent`.
    pub async fn render(
        &self,
        peer: &str,
        town: Option<&str>,
        sent: Option<&FormData>,
    ) -> Result<Html, PageError> {
        let extras = LoanForm::load(self.context, &self.extras, None).await?;
        let known = self.request.order_address.as_deref();
        let destination = if self.request.ask.order.is_none() || known == Some(ME) {
            self.destination.render(sent)
        } else {
            self.destination.render_all(known, sent)
        };
        Ok(html! {
            (no_default_button())
            (self.shown().render())
            (destination)
            @if !self.extras.ask.selectors.is_empty() { (extras.render_details(sent).await?) }
            (self.render_consequences(peer, town))
            (rules::flags(&self.request.flags))
            (render_namesake(self.request.namesake.as_ref()))
        })
    }

    fn shown(&self) -> Shown {
        Shown::new("destination", self.destination.contents())
    }

    /// Renders who gets the address, what the website keeps, and the terms.
    fn render_consequences(&self, peer: &str, town: Option<&str>) -> Html {
        let ask = &self.request.ask;
        let until = say_until(&ask.until);
        let carriers = Vec::from_iter(recipients::carriers(&ask.recipients));
        let names = join_full_list(carriers.iter().copied().map(recipients::name_and_site));

        let consequences = html! {
            p {
                (msg!("order-reads", peer, until))
                @if !carriers.is_empty() { " " (msg!("order-carriers", names, count = carriers.len())) }
            }
            @if let Some(town) = town { p.if-home { (msg!("order-site-keeps", town)) } }
            p.if-elsewhere[town.is_some()] { (say("order-site-keeps-town")) }
            @if ask.recipients.iter().any(RecipientJson::is_invoice) { p { (say("order-invoice")) } }
        };
        let purpose = html! { @if ask.purpose != DELIVERY { (purpose_fact(&ask.purpose)) } };

        let under = self.request.under.as_ref();
        let basic = under.filter(|under| under.state == TermsState::BuiltIn);
        let carriers = Vec::from_iter(carriers.into_iter().cloned());
        let risks = html! {
            (footnote("order-follows"))
            @if let Some(basic) = basic { (terms::basic_clauses(basic, &carriers)) }
            p.hint { (help_link(Topic::Verified)) " · " (help_link(Topic::WhoSeesWhat)) }
        };
        html! {
            (Card::untitled()
                .id("consequences")
                .part(html! { div.part.small { (consequences) } })
                .part(facts(purpose))
                .part(fold("page-ask-risks", risks)))
            @if basic.is_none() && let Some(under) = under { (terms::going_with(under, peer, &carriers)) }
        }
    }

    /// Renders the line that could change her mind, `no`, and the button that lends.
    pub fn render_decision(&self, no: Html, yes: &'static str) -> Html {
        let line = lend_line(self.context);
        decision(line, no, html! { button #lend { (say(yes)) } })
    }

    /// Reads the form, and saves what was typed. `person` is the id of the relationship, and `here`
    /// the path of the form.
    ///
    /// The inner error is the message with which the form must be shown again.
    pub async fn save(
        &self,
        sent: &FormData,
        person: &str,
        here: &str,
    ) -> Result<Result<OrderLoan, Html>, PageError> {
        if self.request.ask.state == AskState::Open && self.shown().differs_from(sent) {
            return Ok(Err(shown::changed_message()));
        }

        let address = match self.destination.save(self.context, sent, here).await? {
            Ok(record) => record,
            Err(mistake) => return Ok(Err(mistake)),
        };

        let asked = self.request.ask.selectors.iter();
        let mut selectors = Vec::from_iter(asked.map(|asked| asked.selector.clone()));
        selectors.retain(|selector| is_on_label(selector));
        let extras = LoanForm::load(self.context, &self.extras, None).await?;
        if !extras.is_left_empty(sent) {
            match extras.save(sent, person, here).await? {
                Ok(loan) => selectors.extend(loan.selectors),
                Err(mistake) => return Ok(Err(mistake)),
            }
        }
        Ok(Ok(OrderLoan { selectors, address }))
    }
}

/// Whether a selector is one of those that the choice of an address settles.
fn is_on_label(selector: &str) -> bool {
    selector == NAME || is_home_line(selector)
}
