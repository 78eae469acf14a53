//! A customer's address as a label, and what staff do with it: copy or print it for a carrier, and
//! say that the order is ready. The counter and the customer's screen both show it.
//!
//! Showing it counts as one use for each employee and day. Each copy or print for a carrier is a
//! handover, so it is read again from the node, which reports it and returns only what that carrier
//! may get. A customer may lend several addresses, and each then has its own label and buttons.

use std::{
    hash::{DefaultHasher, Hash, Hasher},
    time::Duration,
};

use allod_api::{
    AddressLabelJson, AskJson, AskWay, FieldJson, GrantDirection, GrantJson, ListGrants, PassOn,
    PeerJson, ReadValueJson, RecipientJson, SendMessage, ShowDealings, ShowLabel, ShowThread, Text,
    Url,
};
use allod_client::ClientError;
use allod_messages::{
    HtmlExt,
    fields::{self, FieldGroup, ME, split_path},
    plain,
};
use allod_page::{
    framework::{
        FormData, PageContext, PageError, PageResult, Routes, address::incomplete_tag,
        ask_form::hidden_address_ask, bdi, customer_names::petname_text, customer_path, is_refusal,
        labelled_control, lapse, marked, parts::*, redirect, selector_covers, timestamp_of,
    },
    threads::unnoticed_hint,
};
use allod_protocol::{
    exchanges::threads::MessageState,
    model::time::Timestamp,
    step::command::{AskState, Mode, PeerState},
};
use allod_text::{
    address::{ADDRESSEE_FIELDS, Address, Country, Line},
    time_text::now,
};
use axum::{http::StatusCode, response::IntoResponse};
use itertools::Itertools;
use maud::{Html, html};

use super::{group_into_details, load_customer, render_purpose, subpath};

/// The most carriers that get buttons, since a customer can name any number in her grants.
const CARRIERS_SHOWN: usize = 8;
/// The most addresses that get a label, for the same reason.
const ADDRESSES_SHOWN: usize = 8;
/// A second "Order ready" within this time is a double tap.
const REPEATED_WITHIN: Duration = Duration::from_secs(60);

pub fn routes() -> Routes {
    Routes::new()
        .get_post("/customers/{id}/passed", refresh_sheet, show_sheet)
        .post("/customers/{id}/ready", send_order_ready)
}

/// What a customer lends now.
pub struct Label {
    /// The running loans, without those of web orders, which only their parcel codes read.
    loans: Vec<GrantJson>,
    /// Whether a loan was taken back or has run out.
    has_ended_loan: bool,
    has_open_order: bool,
    /// The purpose for which `values` are lent, if there are any.
    purpose: Option<String>,
    /// One for each address, the latest first. There is one even if she lends no address.
    parts: Vec<AddressPart>,
    /// Why the node did not read the values, such as a disk too full to count the use.
    refusal: Option<String>,
    /// Whether the address is incomplete, and a request for all of it waits for her answer.
    is_address_asked: bool,
}

impl Label {
    /// Fetches a customer's label.
    pub async fn load(context: &PageContext, peer: &PeerJson) -> Result<Self, PageError> {
        let client = &context.client;
        // The loans are listed after the read, so that each value finds its own.
        let read = client.call(ShowLabel::new(&peer.id)).await;
        let all = load_loans(context, peer).await?.into_iter();
        let (orders, others): (Vec<_>, Vec<_>) = all.partition(|loan| loan.parcel.is_some());
        let (loans, ended): (Vec<_>, Vec<_>) = others.into_iter().partition(GrantJson::is_open);
        let mut label = Self {
            loans,
            has_ended_loan: !ended.is_empty(),
            has_open_order: orders.iter().any(GrantJson::is_open),
            purpose: None,
            parts: vec![AddressPart::default()],
            refusal: None,
            is_address_asked: false,
        };

        match read {
            Ok(AddressLabelJson { purpose, lent }) => {
                label.purpose = purpose;
                label.parts = split_by_address(&label.loans, &lent.values);
            }
            Err(ClientError::Rejected(error)) if is_refusal(&error) => {
                label.refusal = Some(context.error_text(&error));
            }
            Err(error) => return Err(context.error_screen(&error)),
        }

        if label.is_incomplete() {
            let dealings = client.call(ShowDealings::new(&peer.id)).await;
            let asks = dealings.map_err(|error| context.error_screen(&error))?.asks;
            label.is_address_asked = asks.iter().any(|ask| label.is_completed_by(ask));
        }
        Ok(label)
    }

    /// Whether this is our open request for the whole address, for the label's purpose.
    fn is_completed_by(&self, ask: &AskJson) -> bool {
        let selectors = ask.selectors.iter().map(|it| &it.selector).collect_vec();
        ask.direction == AskWay::Out
            && ask.state == AskState::Open
            && self.purpose.as_ref() == Some(&ask.purpose)
            && selectors
                .iter()
                .any(|it| split_path(it).2 == Line::Street.name())
            && !fields::is_incomplete_address(&selectors)
    }

    /// The latest loan that lets this carrier have a line of an address, among those that `is_wanted`
    /// accepts.
    fn find_loan_for(
        &self,
        carrier: &RecipientJson,
        is_wanted: impl Fn(&GrantJson) -> bool,
    ) -> Option<&GrantJson> {
        let gets_line = |loan: &GrantJson| {
            let named = loan.recipients.iter().filter(|it| it.name == carrier.name);
            named
                .flat_map(|it| &it.selectors)
                .any(|line| fields::is_home_line(line) && loan.selectors.contains(line))
        };
        self.loans
            .iter()
            .rfind(|loan| !loan.has_lapsed(now()) && gets_line(loan) && is_wanted(loan))
    }

    /// Whether this carrier may get an address that a label shows. It may instead be named in a loan
    /// for another purpose.
    fn gets_shown_address(&self, carrier: &RecipientJson) -> bool {
        let is_shown = |loan: &GrantJson| self.parts.iter().any(|part| part.is_lent_by(loan));
        self.find_loan_for(carrier, is_shown).is_some()
    }

    /// Whether it shows all that this loan lends.
    pub fn shows(&self, loan: &GrantJson) -> bool {
        let is_shown = |selector: &String| {
            self.parts.iter().any(|part| {
                if fields::is_home_line(selector) {
                    part.is_lent_by(loan) && !part.values.address().is_empty()
                } else {
                    part.values.fields.iter().any(|it| it.path == *selector)
                }
            })
        };
        self.purpose.as_ref() == Some(&loan.purpose) && loan.selectors.iter().all(is_shown)
    }

    /// Whether it shows any lent value.
    fn has_values(&self) -> bool {
        self.parts.iter().any(|part| !part.values.fields.is_empty())
    }

    /// Renders the values with their purpose and end. It is empty if there are none. Several
    /// addresses each have their buttons, which lead back to `return_path`.
    pub fn render_values(&self, context: &PageContext, peer: &PeerJson, return_path: &str) -> Html {
        if let Some(refusal) = &self.refusal {
            return paragraph(failure_text(bdi(refusal)));
        }
        if !self.has_values() {
            return Html::default();
        }
        let Some(purpose) = &self.purpose else {
            return Html::default();
        };

        let has_own_buttons = self.parts.len() > 1 && may_act(context, peer);
        html! {
            @for (place, part) in self.parts.iter().enumerate() {
                (self.render_part(part, purpose, place == 0))
                @if has_own_buttons {
                    div.actions { (self.render_label_buttons(context, peer, part, return_path)) }
                }
            }
        }
    }

    fn render_part(&self, part: &AddressPart, purpose: &str, is_first: bool) -> Html {
        let all = part.values.fields.iter().map(|field| field.path.as_str());
        let mut paths = all.collect_vec();
        if paths.iter().any(|path| is_on_label(path)) {
            paths.retain(|path| is_on_label(path));
        }
        let until = self.render_end(part, &paths);

        let address = part.values.address().lines(lang());
        let lines = [part.values.addressee(), address].concat();
        let mut further = part.values.further_details();
        if !is_first {
            further.clear();
        }
        html! {
            p.hint {
                (render_purpose(purpose)) ", " (until)
                @if self.parts.len() > 1 && let Some(loan) = &part.loan {
                    " · " (msg!("counter-lent-on", day = locale().day(&loan.from)))
                }
            }
            p.value id=[is_first.then_some("label")] {
                @for (place, line) in lines.iter().enumerate() {
                    @if place > 0 { br; }
                    (marked(bdi(&fields::shortened(line))))
                }
            }
            @for detail in further {
                @let end = self.render_end(part, &detail.selectors);
                p {
                    (muted_text(bdi(&detail.label))) " " (marked(bdi(&fields::shortened(&detail.value))))
                    @if end.source() != until.source() { " " span.hint { (end) } }
                }
            }
        }
    }

    /// When the last loan of this path for the label's purpose ends, or `None` if one has no end.
    fn end_of(&self, part: &AddressPart, path: &str) -> Option<Timestamp> {
        let mut latest = None;
        for loan in &self.loans {
            let is_lent = loan
                .selectors
                .iter()
                .any(|lent| selector_covers(lent, path));
            let is_other_address = fields::is_home_line(path) && !part.is_lent_by(loan);
            if is_lent && !is_other_address && self.purpose.as_ref() == Some(&loan.purpose) {
                let end = timestamp_of(&loan.until)?;
                latest = latest.max(Some(end));
            }
        }
        latest
    }

    /// Says until when these paths are lent. It gives one end only if all of them share it.
    fn render_end(&self, part: &AddressPart, paths: &[impl AsRef<str>]) -> Html {
        let ends: Vec<Option<Timestamp>> = paths
            .iter()
            .map(|path| self.end_of(part, path.as_ref()))
            .collect();
        let Some(first) = ends.iter().flatten().min().copied() else {
            return say("page-serve-no-end");
        };

        let until = locale().until(Some(first));
        if ends
            .iter()
            .all(|end| locale().until(*end).source() == until.source())
        {
            until
        } else {
            say(msg!("page-until-some", until))
        }
    }

    /// Whether the loans for the label's purpose together name an address and lack one of its lines.
    fn is_incomplete(&self) -> bool {
        self.parts.iter().any(|part| {
            let is_shown = |loan: &&GrantJson| {
                self.purpose.as_ref() == Some(&loan.purpose) && part.is_lent_by(loan)
            };
            let loans = self.loans.iter().filter(is_shown);
            let selectors = loans.flat_map(|loan| &loan.selectors).collect_vec();
            fields::is_incomplete_address(&selectors)
        })
    }

    /// Renders the button that asks for the whole address, if it is incomplete and not asked for yet.
    /// Her own Today offers that only where a single loan names the address.
    fn render_address_ask(&self, context: &PageContext, peer: &PeerJson) -> Html {
        match &self.purpose {
            Some(purpose) if self.is_incomplete() && !self.is_address_asked => context.post_form(
                subpath(peer, "ask"),
                html! { (hidden_address_ask(purpose)) (secondary_button("counter-ask-address")) },
            ),
            _ => Html::default(),
        }
    }

    /// Renders why there are no values, or that their address is incomplete. It is for a screen that
    /// does not list the loans.
    pub fn render_state(&self, peer: &PeerJson) -> Html {
        let lapses = lapse::first(&self.loans);
        if self.has_values() || self.refusal.is_some() {
            html! { @if self.is_incomplete() { p { (incomplete_tag()) } } }
        } else if peer.state == PeerState::Closed {
            paragraph(tag(Tone::Plain, "customers-disconnected"))
        } else if lapse::is_past(lapses) {
            html! { p { (lapse::state_tag(lapses)) } (lapse::line(lapses)) }
        } else if self.loans.iter().any(lends_stored_address) {
            paragraph(tag(Tone::Bad, "page-serve-unreadable"))
        } else if self.has_open_order {
            paragraph(muted_text("parcel-only-by-code"))
        } else {
            html! {
                @if self.loans.is_empty() && self.has_ended_loan { p { (tag(Tone::Plain, "counter-ended")) } }
                (paragraph(muted_text("counter-no-address")))
            }
        }
    }

    /// The carriers that the running loans name, each with what it may still get.
    fn carriers(&self) -> Vec<RecipientJson> {
        let mut named = Vec::new();
        for loan in self.loans.iter().filter(|loan| !loan.has_lapsed(now())) {
            let is_lent = |selector: &str| loan.selectors.iter().any(|lent| lent == selector);
            let recipients = loan.recipients.iter().cloned();
            named.extend(recipients.filter_map(|recipient| recipient.restricted_to(is_lent)));
        }

        let mut carriers = RecipientJson::merge_all(&named);
        carriers.truncate(CARRIERS_SHOWN);
        carriers
    }

    /// Whether a carrier may get more than a name. If it was named for an address, that must still
    /// be lent, and be readable now.
    fn has_label_for(&self, carrier: &RecipientJson) -> bool {
        let has_address =
            |it: &RecipientJson| it.selectors.iter().any(|line| fields::is_of_address(line));
        let mut named = self.loans.iter().flat_map(|loan| &loan.recipients);
        if named.any(|it| it.name == carrier.name && has_address(it)) {
            let is_unreadable = self.find_loan_for(carrier, lends_stored_address).is_some()
                && self.parts.iter().all(|it| it.values.address().is_empty());
            return has_address(carrier) && !is_unreadable;
        }
        carrier
            .selectors
            .iter()
            .any(|selector| !is_on_label(selector))
    }

    /// Renders Copy and Print of one address for each carrier that may get it. The first address also
    /// has those of the carriers that get no address which is shown.
    fn render_label_buttons(
        &self,
        context: &PageContext,
        peer: &PeerJson,
        part: &AddressPart,
        return_path: &str,
    ) -> Html {
        let is_first = std::ptr::eq(part, &self.parts[0]);
        let buttons =
            |to: &str, loan: Option<&GrantJson>, copy: Html, print: Html, is_main: bool| {
                context.actions_form(
                    Url::new(&subpath(peer, "passed")).with_param("then", return_path),
                    html! {
                        (hidden_field("to", to))
                        @if let Some(loan) = loan { (hidden_field("loan", &loan.grant)) }
                        (copy_button(copy, is_main))
                        (value_button("print", "yes", print))
                    },
                )
            };

        let carriers = self.carriers();
        let mut forms = Vec::new();
        for carrier in carriers.iter().filter(|it| self.has_label_for(it)) {
            let own = self.find_loan_for(carrier, |loan| part.is_lent_by(loan));
            let belongs_elsewhere = !is_first || self.gets_shown_address(carrier);
            if own.is_none() && belongs_elsewhere {
                continue;
            }

            // Without a loan, the carrier gets what any loan allows it, such as a door code.
            let loan = own.or_else(|| self.find_loan_for(carrier, |_| true));
            let is_other = |other: &GrantJson| {
                loan.is_some_and(|loan| loan.address_number != other.address_number)
            };
            let loan = self.find_loan_for(carrier, is_other).and(loan);

            let name = &carrier.name;
            let copy = say(msg!("counter-copy-for", name));
            let print = with_screen_reader_text("counter-print", bdi(name));
            forms.push(buttons(
                name,
                loan,
                copy,
                print,
                is_first && forms.is_empty(),
            ));
        }

        if carriers.is_empty() && part.values.has_more_than_name() {
            let loan = if self.parts.len() > 1 {
                part.loan.as_ref()
            } else {
                None
            };
            forms.push(buttons(
                "",
                loan,
                say("counter-copy"),
                say("counter-print"),
                is_first,
            ));
        }
        html! { @for form in forms { (form) } }
    }

    /// Renders "Order ready", after Copy and Print if there is one address. They lead back to
    /// `return_path`.
    pub fn render_actions(
        &self,
        context: &PageContext,
        peer: &PeerJson,
        return_path: &str,
    ) -> Html {
        if !may_act(context, peer) {
            return Html::default();
        }

        let ready = Url::new(&subpath(peer, "ready")).with_param("then", return_path);
        let carriers = self.carriers();
        let is_for_own_use = carriers.is_empty()
            && self
                .parts
                .iter()
                .any(|part| part.values.has_more_than_name());
        let gets_unshown_address = |carrier: &&RecipientJson| {
            !self.gets_shown_address(carrier) && self.find_loan_for(carrier, |_| true).is_some()
        };

        html! {
            div.actions {
                @if let [only] = self.parts.as_slice() {
                    (self.render_label_buttons(context, peer, only, return_path))
                }
                (context.post_form(ready, secondary_button("counter-send-ready")))
                (self.render_address_ask(context, peer))
            }
            @if is_for_own_use { (footnote("counter-no-carrier")) }
            @for carrier in carriers.iter().filter(gets_unshown_address) {
                (footnote(msg!("address-other-for-carrier", name = &carrier.name)))
            }
            @for carrier in carriers.iter().filter(|carrier| !carrier.passed.is_empty()) {
                (footnote(msg!("recipients-was-given", name = &carrier.name, day = carrier.passed_at)))
            }
        }
    }
}

/// Whether a loan has a line of the address, and not by reference, so that a label would show it.
fn lends_stored_address(loan: &GrantJson) -> bool {
    loan.mode != Mode::Reference && loan.selectors.iter().any(|it| fields::is_home_line(it))
}

/// Whether this employee may hand over the customer's values, or write to her.
fn may_act(context: &PageContext, peer: &PeerJson) -> bool {
    context.may_serve() && peer.state == PeerState::Paired
}

/// One address of a customer, with all her values that are no line of an address.
#[derive(Default)]
struct AddressPart {
    /// The latest loan that it was read from. There is none if she lends no line.
    loan: Option<GrantJson>,
    values: LabelValues,
}

impl AddressPart {
    /// Whether this is the address that the loan would lend.
    fn is_lent_by(&self, loan: &GrantJson) -> bool {
        loan.address_number == self.loan.as_ref().and_then(|own| own.address_number)
    }
}

/// Splits the values of one read by their address. The result is never empty.
fn split_by_address(loans: &[GrantJson], values: &[ReadValueJson]) -> Vec<AddressPart> {
    let (details, addresses) = separate_addresses(loans, values);
    let mut parts = Vec::new();
    for (loan, lines) in addresses.into_iter().take(ADDRESSES_SHOWN) {
        parts.push(AddressPart {
            loan: Some(loan.clone()),
            values: LabelValues::new(details.iter().copied().chain(lines)),
        });
    }
    if parts.is_empty() {
        parts.push(AddressPart {
            loan: None,
            values: LabelValues::new(details),
        });
    }
    parts
}

/// The lines of one address, with the latest loan that they were read from.
pub type LentLines<'v> = (&'v GrantJson, Vec<&'v ReadValueJson>);

/// Returns the values that are no line of her address, and then each address. Those with a street
/// come first, and among them the latest. A line whose loan is not among `loans` is left out.
pub fn separate_addresses<'v>(
    loans: &'v [GrantJson],
    values: &'v [ReadValueJson],
) -> (Vec<&'v ReadValueJson>, Vec<LentLines<'v>>) {
    let (lines, details): (Vec<_>, Vec<_>) =
        values.iter().partition(|it| fields::is_home_line(&it.path));

    let mut addresses: Vec<LentLines<'v>> = Vec::new();
    // A read has the values of the oldest loan first.
    for line in lines.into_iter().rev() {
        let is_source = |loan: &&GrantJson| line.grant.as_text().starts_with(&loan.grant);
        let Some(loan) = loans.iter().find(is_source) else {
            continue;
        };
        match addresses
            .iter_mut()
            .find(|(known, _)| known.address_number == loan.address_number)
        {
            Some((_, known)) => known.push(line),
            None => addresses.push((loan, vec![line])),
        }
    }
    addresses.sort_by_key(|(_, lines)| {
        lines
            .iter()
            .all(|it| split_path(&it.path).2 != Line::Street.name())
    });
    (details, addresses)
}

/// A lent value as a field.
pub fn to_field(lent: &ReadValueJson) -> FieldJson {
    FieldJson {
        path: lent.path.clone(),
        r#type: lent.r#type.clone(),
        value: lent.value.clone(),
        ..FieldJson::default()
    }
}

/// The values of one label.
#[derive(Default)]
struct LabelValues {
    fields: Vec<FieldJson>,
}

impl LabelValues {
    fn new<'v>(values: impl IntoIterator<Item = &'v ReadValueJson>) -> Self {
        // Loans for two purposes may hold the same field.
        let values = values.into_iter().unique_by(|lent| &lent.path);
        Self {
            fields: values.map(to_field).collect(),
        }
    }

    fn has_more_than_name(&self) -> bool {
        !self.address().is_empty() || !self.further_details().is_empty()
    }

    /// The text of a field of the customer's own contact. It is empty if that is not lent.
    fn text(&self, name: &str) -> String {
        let path = format!("{ME}/{name}");
        let field = self.fields.iter().find(|field| field.path == path);
        field.map_or_else(String::new, |field| {
            fields::format_untyped(&locale(), &field.value)
        })
    }

    /// The name and the organisation, as far as they are lent.
    fn addressee(&self) -> Vec<String> {
        let [whole, given, family, organisation] = ADDRESSEE_FIELDS.map(|name| self.text(name));
        let name = if whole.is_empty() {
            format!("{given} {family}").trim().to_owned()
        } else {
            whole
        };

        let mut lines = vec![name, organisation];
        lines.retain(|line| !line.is_empty());
        lines
    }

    fn address(&self) -> Address {
        Address::from_fn(|name| self.text(name))
    }

    /// All that is neither the addressee nor the address, such as a phone number or a door code.
    fn further_details(&self) -> Vec<FieldGroup> {
        let mut further = self.fields.clone();
        further.retain(|field| !is_on_label(&field.path));
        group_into_details(&further)
    }

    /// The lines of a label that is sent from this country, and then the further details.
    fn to_lines(&self, from: Option<&Country>) -> Vec<String> {
        let addressee = self.addressee();
        let addressee = addressee.iter().map(String::as_str).collect_vec();
        let mut lines = self.address().label(&addressee, from, lang());
        for FieldGroup { label, value, .. } in self.further_details() {
            lines.push(say_text(msg!(
                "counter-detail",
                label = &label,
                value = &value
            )));
        }
        lines.iter().map(|line| plain(line)).collect()
    }
}

/// Whether this is the path of the customer's name, organisation or a line of their address.
fn is_on_label(path: &str) -> bool {
    let (_, _, name) = split_path(path);
    (ADDRESSEE_FIELDS.contains(&name) || Line::parse(name).is_some()) && fields::is_own_detail(path)
}

pub async fn load_running_loans(
    context: &PageContext,
    peer: &PeerJson,
) -> Result<Vec<GrantJson>, PageError> {
    let mut loans = load_loans(context, peer).await?;
    loans.retain(GrantJson::is_open);
    Ok(loans)
}

async fn load_loans(context: &PageContext, peer: &PeerJson) -> Result<Vec<GrantJson>, PageError> {
    let request = ListGrants::new()
        .peer(&peer.id)
        .direction(GrantDirection::Held);
    let mut loans = context.list_all(request).await?;
    loans.retain(|loan| loan.mode != Mode::Give);
    Ok(loans)
}

/// A digest of the customer's running loans, which changes when their values do.
pub async fn loans_digest(context: &PageContext, peer: &PeerJson) -> Result<String, PageError> {
    let mut digest = DefaultHasher::new();
    for loan in load_running_loans(context, peer).await? {
        let delivered = timestamp_of(&loan.last_delivery);
        (loan.grant, loan.selectors, delivered).hash(&mut digest);
    }
    Ok(format!("{:x}", digest.finish()))
}

/// Shows the label to copy or print. With a carrier in `to`, that is a handover. The script takes
/// the text for the clipboard from this sheet.
async fn show_sheet(context: PageContext, id: String, sent: FormData) -> PageResult {
    let peer = load_customer(&context, &id).await?;
    let back = if context.query.has("then") {
        context.query.return_path()
    } else {
        customer_path(&peer.id)
    };
    let own = context.load_fields_or_empty(ME).await?;
    let own_country = LabelValues { fields: own }.text(Line::Country.name());

    // It is taken before the values, so that a change in between is not missed.
    let digest = loans_digest(&context, &peer).await?;
    let carrier = sent.non_empty("to");
    let loan = sent.non_empty("loan");
    let read = match carrier {
        Some(name) => {
            context
                .call_or_redirect(PassOn::new(&peer.id, name).grant(loan), &back)
                .await?
        }
        None => {
            context
                .call_or_redirect(ShowLabel::new(&peer.id).grant(loan), &back)
                .await?
                .lent
        }
    };
    if read.values.is_empty() {
        return Ok(context.redirect_with_message(&back, failure_text("counter-no-address")));
    }

    // She may have lent another address since the button was shown.
    let loans = load_running_loans(&context, &peer).await?;
    if separate_addresses(&loans, &read.values).1.len() > 1 {
        return Ok(context.redirect_with_message(&back, failure_text("counter-which-address")));
    }

    let is_cut = read.is_cut;
    let lines = LabelValues::new(&read.values).to_lines(Country::find(&own_country));
    let refresh = Url::new(&subpath(&peer, "passed"))
        .with_param("shown", &digest)
        .with_param("then", &back);
    let title = match carrier {
        Some(name) => say(msg!("recipients-values", name)),
        None => say("counter-label"),
    };

    context.sheet("counter-label").show(html! {
        (back_link(&back, "counter-back"))
        div.unprinted { (heading(title, bdi(&petname_text(&peer)))) }
        div.stack data-refresh=(refresh.as_str()) {
            @if sent.has("print") { (render_printable(&lines)) } @else { (render_copyable(&lines)) }
        }
        div.stack.unprinted {
            @if is_cut { (footnote("page-serve-values-cut")) }
            (footnote(if carrier.is_some() { "counter-handed-over" } else { "counter-no-carrier" }))
        }
    })
}

/// Renders a button that copies in one tap. Its form must answer with [`render_copyable`].
pub fn copy_button(text: Html, is_main: bool) -> Html {
    html! {
        button.second[!is_main] data-copies=(say_text("counter-copied")) {
            (Icon::Truck) span aria-live="polite" { (text) }
        }
    }
}

pub fn render_printable(lines: &[String]) -> Html {
    html! {
        article.letter {
            p.value #label { @for (place, line) in lines.iter().enumerate() { @if place > 0 { br; } (bdi(line)) } }
        }
        div.actions data-print=(say_text("counter-print")) data-print-now {}
    }
}

pub fn render_copyable(lines: &[String]) -> Html {
    let area = html! { textarea #label readonly rows=(lines.len()) { (lines.join("\n")) } };
    html! {
        div.part data-copy=(say_text("counter-copy")) data-copied=(say_text("counter-copied")) {
            (labelled_control("label", &say("counter-label"), area))
        }
    }
}

/// Leaves an open sheet once its values have changed or were taken back. Reading them again would
/// be another handover.
async fn refresh_sheet(context: PageContext, id: String, shown: FormData) -> PageResult {
    if !context.is_refresh() {
        return Ok(redirect(customer_path(&id)));
    }

    let peer = load_customer(&context, &id).await?;
    let digest = loans_digest(&context, &peer).await?;
    if digest == shown.value("shown") {
        Ok(StatusCode::NO_CONTENT.into_response())
    } else {
        Ok(redirect(shown.return_path()))
    }
}

async fn send_order_ready(context: PageContext, id: String) -> PageResult {
    let peer = load_customer(&context, &id).await?;
    let back = context.query.return_path();
    let text = say_text("counter-ready-text");

    let newest = context
        .call(ShowThread::new(&peer.id).limit(1))
        .await?
        .items;
    let just_sent = newest.into_iter().find(|message| {
        let is_recent = now().since(message.at.0) < REPEATED_WITHIN;
        message.state != MessageState::Received && message.text == text && is_recent
    });
    let message = match just_sent {
        Some(message) => message,
        None => {
            context
                .call_or_redirect(SendMessage::new(&peer.id, text), &back)
                .await?
        }
    };

    let customer = petname_text(&peer);
    let state = say(message.state_message_id());
    let outcome = say(msg!("counter-ready-outcome", customer = &customer, state));
    let outcome = match message.state.known() {
        Some(MessageState::Delivered) => success_text(outcome),
        Some(MessageState::NotDelivered) => failure_text(outcome),
        _ => html! { (outcome) " " (unnoticed_hint(&context)) },
    };
    Ok(context.redirect_with_message(back, outcome))
}
