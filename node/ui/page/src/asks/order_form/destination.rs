//! The part of an order's sheet that says where the parcel goes, and whose name is on it.
//!
//! An order never changes a name or a home that she has saved. Any other address is a record of its
//! own, with its recipient.

use std::hash::Hash;

use allod_api::{FieldJson, ListAddresses, SetAddress, Text};
use allod_messages::fields::ME;
use allod_text::address::Address;
use maud::{Html, html};

use crate::framework::{
    Choice, Field, FormData, PageContext, PageError,
    address::{AddressForm, blank_address, new_address_record},
    bdi,
    field_writing::write_fields,
    load_own_details, marked,
    parts::*,
};

/// The path of her own name, which is also the name of its field.
pub const NAME: &str = "contact/me/name";
/// The name of the box that says that the parcel does not go to her home.
const ELSEWHERE: &str = "other_address";
/// The name of the field for the recipient of a new address.
const RECIPIENT: &str = "recipient";
/// The value of the choice that stands for an address which is typed.
const TYPED: &str = "typed";

/// A saved address other than her home.
struct Saved {
    record: String,
    recipient: Option<String>,
    address: Address,
}

/// The places that an order can go to.
pub struct Destination {
    /// Her own name. It may be empty.
    name: String,
    /// As much of her home as she has saved.
    home: Address,
    others: Vec<Saved>,
}

impl Destination {
    pub async fn load(context: &PageContext) -> Result<Self, PageError> {
        let name = text_at(&load_own_details(context).await?, NAME);

        let mut home = blank_address(context);
        let mut others = Vec::new();
        for saved in context.call(ListAddresses::new()).await?.items {
            let address = Address::from_fields(&saved.lines);
            if saved.record == ME {
                home = address;
            } else if address.missing().is_empty() {
                let path = recipient_path(&saved.record);
                let fields = context.load_fields_or_empty(&saved.record).await?;
                others.push(Saved {
                    recipient: text_at(&fields, &path),
                    record: saved.record,
                    address,
                });
            }
        }

        Ok(Self {
            name: name.unwrap_or_default(),
            home,
            others,
        })
    }

    /// All that the choice shows: her name, her home, and each other address with its recipient.
    pub fn contents(&self) -> impl Hash {
        let others = self.others.iter();
        let others = others.map(|saved| (&saved.record, &saved.recipient, saved.address.to_map()));
        (&self.name, self.home.to_map(), Vec::from_iter(others))
    }

    fn has_home(&self) -> bool {
        self.home.missing().is_empty()
    }

    /// Renders the choice. `sent` is its form, if that is shown again.
    pub fn render(&self, sent: Option<&FormData>) -> Html {
        let is_elsewhere = sent.is_some_and(|sent| sent.has(ELSEWHERE));
        let elsewhere = |label: &'static str| {
            Choice::checkbox(ELSEWHERE, ELSEWHERE, "yes")
                .checked(is_elsewhere)
                .label(html! { span.small { (say(label)) } })
        };
        let name = sent.map_or(self.name.as_str(), |sent| sent.value(NAME));
        let name_field = Field::for_path(NAME, "order-recipient", name);
        let legend = html! { legend.unseen { (say("page-thing-address")) } };

        if !self.has_home() {
            let form = html! {
                (name_field)
                (address_form(sent, AddressForm::new(&self.home)))
                (elsewhere("order-not-home"))
            };
            return html! { fieldset.asked.fields { (legend) (self.render_others(sent, form)) } };
        }

        let sent_other = if is_elsewhere { sent } else { None };
        let recipient = sent.map_or("", |sent| sent.value(RECIPIENT));
        let form = html! {
            div.fields {
                (Field::text(RECIPIENT, "order-recipient", recipient))
                (address_form(sent_other, AddressForm::near(&self.home)))
            }
        };
        html! {
            fieldset.asked.card {
                (legend)
                div.address-choice {
                    div.chosen {
                        @if self.name.is_empty() { (name_field) } @else { p { (marked(bdi(&self.name))) } }
                        p { (marked(bdi(&self.home.one_line(lang())))) }
                    }
                    (elsewhere("address-other"))
                    div.if-ticked { (self.render_others(sent_other, form)) }
                }
            }
        }
    }

    /// Renders her home as one choice among the others, for an earlier order that may have been a
    /// gift. Only the record that is `known` to be that order's is chosen.
    pub fn render_all(&self, known: Option<&str>, sent: Option<&FormData>) -> Html {
        let chosen = sent.map_or(known.unwrap_or_default(), |sent| sent.value("address"));
        let name_field = if self.has_home() { RECIPIENT } else { NAME };
        let recipient = sent.map_or("", |sent| sent.value(name_field));
        let typed = if chosen == TYPED { sent } else { None };
        let form = html! {
            div.fields {
                (Field::text(name_field, "order-recipient", recipient))
                (address_form(typed, AddressForm::near(&self.home)))
            }
        };

        html! {
            fieldset.asked.card {
                legend.unseen { (say("page-thing-address")) }
                (hidden_field(ELSEWHERE, "yes"))
                @if self.has_home() && !self.name.is_empty() {
                    (Choice::radio("address", "address_home", ME)
                        .checked(chosen == ME)
                        .required(true)
                        .detail(bdi(&self.name), marked(bdi(&self.home.one_line(lang())))))
                }
                (self.render_choices(chosen, sent, form))
            }
        }
    }

    /// Renders her other addresses to choose from, and the `form` for a new one.
    fn render_others(&self, sent: Option<&FormData>, form: Html) -> Html {
        if self.others.is_empty() {
            return form;
        }
        let chosen = sent.map_or(TYPED, |sent| sent.value_or("address", TYPED));
        self.render_choices(chosen, sent, form)
    }

    fn render_choices(&self, chosen: &str, sent: Option<&FormData>, form: Html) -> Html {
        html! {
            @for (index, saved) in self.others.iter().enumerate() {
                @let id = format!("address{index}");
                @let choice = Choice::radio("address", &id, &saved.record).checked(chosen == saved.record);
                @let line = marked(bdi(&saved.address.one_line(lang())));
                @if let Some(recipient) = &saved.recipient {
                    (choice.detail(bdi(recipient), line))
                } @else {
                    @let path = recipient_path(&saved.record);
                    @let typed = sent.map_or(self.name.as_str(), |sent| sent.value(&path));
                    (choice.label(line))
                    div.if-ticked { (Field::text(&path, "order-recipient", typed)) }
                }
            }
            (Choice::radio("address", "address_typed", TYPED).checked(chosen == TYPED).label("address-type"))
            div.if-ticked { (form) }
        }
    }

    /// Stores what she typed, and returns the record that the order goes to. `here` is the path of
    /// the form.
    ///
    /// # Errors
    /// The inner error is the sentence that says what to correct.
    pub async fn save(
        &self,
        context: &PageContext,
        sent: &FormData,
        here: &str,
    ) -> Result<Result<String, Html>, PageError> {
        let plan = match self.read(sent) {
            Ok(plan) => plan,
            Err(mistake) => return Ok(Err(mistake)),
        };

        if let Some(address) = plan.address {
            let request = SetAddress::new(&plan.record, address.to_map());
            context.call(request).await?;
        }
        if let Some(name) = plan.name {
            let path = if plan.record == ME {
                NAME.to_owned()
            } else {
                recipient_path(&plan.record)
            };
            write_fields(context, &[(path, name)], here).await?;
        }
        Ok(Ok(plan.record))
    }

    fn read<'f>(&self, sent: &'f FormData) -> Result<Plan<'f>, Html> {
        let typed_name = |field: &str| {
            sent.non_empty(field)
                .ok_or_else(|| failure_text("order-no-recipient"))
        };

        if self.has_home() && (!sent.has(ELSEWHERE) || sent.value("address") == ME) {
            let mut plan = Plan::to_saved(ME);
            if self.name.is_empty() {
                plan.name = Some(typed_name(NAME)?);
            }
            return Ok(plan);
        }

        let mut others = self.others.iter();
        if let Some(saved) = others.find(|saved| saved.record == sent.value("address")) {
            let mut plan = Plan::to_saved(&saved.record);
            if saved.recipient.is_none() {
                plan.name = Some(typed_name(&recipient_path(&saved.record))?);
            }
            return Ok(plan);
        }

        let name = typed_name(if self.has_home() { RECIPIENT } else { NAME })?;
        let address = AddressForm::from_form(sent).read()?;
        let is_her_own = !sent.has(ELSEWHERE) && (self.name.is_empty() || self.name == name);
        let is_same = |saved: &&Saved| {
            saved.recipient.as_deref() == Some(name) && saved.address.to_map() == address.to_map()
        };
        let record = if is_her_own {
            ME.to_owned()
        } else if let Some(saved) = self.others.iter().find(is_same) {
            return Ok(Plan::to_saved(&saved.record));
        } else {
            new_address_record()
        };

        Ok(Plan {
            record,
            address: Some(address),
            name: Some(name),
        })
    }
}

/// The record that an order goes to, and what must be stored in it first.
struct Plan<'f> {
    record: String,
    address: Option<Address>,
    name: Option<&'f str>,
}

impl Plan<'_> {
    fn to_saved(record: &str) -> Self {
        Self {
            record: record.to_owned(),
            address: None,
            name: None,
        }
    }
}

/// The form as it was `sent`, or else the `blank` one.
fn address_form(sent: Option<&FormData>, blank: AddressForm) -> AddressForm {
    sent.map_or(blank, |sent| AddressForm::from_form(sent).with_mistake())
}

/// The path of a saved address's recipient, which is also the name of the field that asks for one.
fn recipient_path(record: &str) -> String {
    format!("{record}/{RECIPIENT}")
}

/// The text of the field at `path`, unless it is missing or empty.
fn text_at(fields: &[FieldJson], path: &str) -> Option<String> {
    let field = fields.iter().find(|field| field.path == path)?;
    Some(field.value.as_text().to_owned()).filter(|text| !text.is_empty())
}
