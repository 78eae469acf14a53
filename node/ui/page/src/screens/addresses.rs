//! Screens that change an address in one step, lend another one in place of a loan's, and lend the
//! lines that a loan lacks.

use allod_api::{CompleteAddress, GrantJson, ReplaceAddress, SetAddress, Text, Url};
use allod_messages::fields::{self, ME, address_in, field_label, split_path};
use allod_protocol::model::postal::{ADDRESS_KIND, has_addresses};
use allod_text::address::{Address, Line};
use itertools::Itertools;
use maud::{Html, ToHtml, html};

use crate::{
    asks::purpose_fact,
    framework::{
        Field, FormData, NewsItem, OpenGrants, PageContext, PageError, PageResult, Rank, Routes,
        address::{AddressChoice, AddressForm, address_block, new_address_record},
        bdi, company_path,
        field_writing::render_saved,
        load_versions, marked,
        parts::*,
        record_path, redirect, removal_path, timestamp_of,
    },
    recipients,
};

const PATH: &str = "/address";
/// The field of a saved address that has the name on its parcels.
const RECIPIENT: &str = "recipient";
const CHOICE_PATH: &str = "/address/for";
const COMPLETION_PATH: &str = "/address/complete";
/// How many loans Today offers to complete at once. Further ones move up as these are completed, and
/// each company's screen offers its own.
const ITEMS_MAX: usize = 10;

pub fn routes() -> Routes {
    Routes::new()
        .get_post(PATH, show_address, save_address)
        .get_post(CHOICE_PATH, show_choice, choose)
        .get_post(COMPLETION_PATH, show_completion, complete)
}

/// The screen that changes the address in this record.
pub fn path(record: &str) -> Url {
    Url::new(PATH).with_param("record", record)
}

/// The screen that lends another address in place of this loan's.
pub fn choice_path(loan: &GrantJson) -> Url {
    Url::new(CHOICE_PATH).with_param("loan", &loan.grant)
}

/// The screen that lends the lines which this loan lacks.
pub fn completion_path(loan: &GrantJson) -> Url {
    Url::new(COMPLETION_PATH).with_param("loan", &loan.grant)
}

/// Shows the form of a record's address. Without a record, it adds an address.
async fn show_address(context: PageContext, query: FormData) -> PageResult {
    let record = query.value("record");
    let address = load_address(&context, if record.is_empty() { ME } else { record }).await?;
    let form = if record.is_empty() {
        AddressForm::near(&address)
    } else {
        AddressForm::new(&address)
    };
    show_form(&context, record, &query, &form).await
}

/// Shows the empty form for a new home, which takes effect when it is saved.
pub async fn show_move(context: PageContext) -> PageResult {
    let form = AddressForm::near(&load_address(&context, ME).await?);
    let query = FormData::from_pairs(&[("moving", "yes")]);
    show_form(&context, ME, &query, &form).await
}

async fn load_address(context: &PageContext, record: &str) -> Result<Address, PageError> {
    Ok(address_in(&context.load_fields_or_empty(record).await?))
}

/// Shows the sheet with an address's form. `sent` has its other fields.
pub async fn show_form(
    context: &PageContext,
    record: &str,
    sent: &FormData,
    form: &AddressForm,
) -> PageResult {
    let is_new = record.is_empty();
    if !is_new && !has_addresses(split_path(record).0) {
        return Ok(redirect("/data"));
    }

    let (title, leave) = match record {
        "" => ("page-add-address", "/data".to_owned()),
        _ if sent.has("moving") => ("moving-title", "/".to_owned()),
        _ => ("page-thing-address", record_path(record)),
    };
    let lent = OpenGrants::load_all(context).await?;
    let following = lent.following_changes();
    let peers = following.address_holders(record);
    let line = html! {
        @if !peers.is_empty() { (locale().say_about_peers("address-goes", &peers)) }
        (render_keepers(&lent, record))
    };
    let recipient = load_recipient(context, record).await?;
    let recipient = recipient
        .as_deref()
        .map(|saved| sent.value_or(RECIPIENT, saved));

    context.sheet(title).show(html! {
        (headline(title))
        (context.form(PATH, html! {
            (hidden_field("record", record))
            (hidden_field("moving", sent.value("moving")))
            @if is_new { (Field::text("label", "address-label", sent.value("label"))) }
            @if let Some(name) = recipient { (Field::text(RECIPIENT, "order-recipient", name)) }
            (form)
            (confirm_or_leave(line, "page-save", leave))
        }))
        @if !is_new && !sent.has("moving") { (load_history(context, record).await?) }
    })
}

/// The name on the parcels that go to a saved address, if it has one.
async fn load_recipient(context: &PageContext, record: &str) -> Result<Option<String>, PageError> {
    if split_path(record).0 != ADDRESS_KIND {
        return Ok(None);
    }
    let fields = context.load_fields_or_empty(record).await?;
    let found = fields.iter().find(|it| split_path(&it.path).2 == RECIPIENT);
    Ok(found.map(|field| field.value.as_text().to_owned()))
}

/// Says which orders and companies get no change of the address in this record. Each sentence begins
/// with a space.
fn render_keepers(lent: &OpenGrants, record: &str) -> Html {
    html! {
        @for loan in lent.keeping_address(record).into_iter().take(ITEMS_MAX) {
            " "
            @match loan.order_name() {
                Some(order) => (say(msg!("address-order-keeps", peer = &loan.peer, order))),
                None => (say_about("address-peer-keeps", &loan.peer)),
            }
        }
    }
}

/// The card with the earlier values of an address's lines, and the link that removes it.
async fn load_history(context: &PageContext, record: &str) -> Result<Card, PageError> {
    let mut lines = context.load_fields_or_empty(record).await?;
    lines.retain(|field| fields::is_of_address(&field.path));
    let Some(first) = lines.first() else {
        return Ok(Card::untitled());
    };

    let mut earlier = Vec::new();
    for field in &lines {
        let versions = load_versions(context, field).await?;
        earlier.extend(
            versions
                .into_iter()
                .filter(|old| old.version != field.version),
        );
    }
    let history = earlier.iter().sorted_by_key(|old| old.at).rev().map(|old| {
        let (kind, _, name) = split_path(&old.path);
        let value = bdi(&fields::format_field(&locale(), old));
        Row::labelled(field_label(&locale(), kind, name).to_html(), value)
            .end(muted_text(locale().when(&old.at).to_html()))
    });

    let removed = if split_path(record).0 == ADDRESS_KIND {
        record
    } else {
        &first.path
    };
    let card = if earlier.is_empty() {
        Card::untitled()
    } else {
        Card::new("label-history").id("history").part(rows(history))
    };
    Ok(card.padded(link_line(removal_path(removed), "page-remove")))
}

async fn save_address(mut context: PageContext, sent: FormData) -> PageResult {
    let form = AddressForm::from_form(&sent);
    let address = match form.read() {
        Ok(address) => address,
        Err(mistake) => {
            context.flash = Some(mistake);
            return show_form(&context, sent.value("record"), &sent, &form.with_mistake()).await;
        }
    };

    let record = sent
        .non_empty("record")
        .map_or_else(new_address_record, str::to_owned);
    let request = SetAddress::new(&record, address.to_map())
        .label(sent.non_empty("label"))
        .recipient(sent.non_empty(RECIPIENT));
    let written = context.call(request).await?;
    let lent = OpenGrants::load_all(&context).await?;
    let outcome = html! { (render_saved(&written, &[])) (render_keepers(&lent, &record)) };
    Ok(context.redirect_with_message(record_path(&record), outcome))
}

/// A loan whose address can be replaced, with her addresses.
struct Replacement {
    loan: GrantJson,
    choice: AddressChoice,
}

impl Replacement {
    /// Loads the loan that the query names. If it has ended, it leads to its company.
    async fn load(context: &PageContext) -> Result<Self, PageError> {
        let loan = context.load_grant(context.query.value("loan")).await?;
        if !loan.can_replace_address {
            return Err(redirect(company_path(&loan.peer)).into());
        }

        let choice = AddressChoice::load_for(context, &loan).await?;
        Ok(Self { loan, choice })
    }

    fn show(&self, context: &PageContext, sent: Option<&FormData>) -> PageResult {
        let loan = &self.loan;
        let title = msg!("address-for", peer = &loan.peer);
        context.sheet(&title).show(html! {
            (headline(title))
            (context.form(choice_path(loan), html! {
                (no_default_button())
                div.card.asked { (self.choice.render_lines(&loan.selectors, sent)) }
                (card(facts(render_conditions(loan))))
                (confirm_or_leave("address-only-there", "page-ask-lend", company_path(&loan.peer)))
            }))
        })
    }
}

async fn show_choice(context: PageContext) -> PageResult {
    Replacement::load(&context).await?.show(&context, None)
}

async fn choose(mut context: PageContext, sent: FormData) -> PageResult {
    let replacement = Replacement::load(&context).await?;
    let loan = &replacement.loan;
    let record = match replacement.choice.save(&context, &sent).await? {
        Ok(record) => record,
        Err(mistake) => {
            context.flash = Some(mistake);
            return replacement.show(&context, Some(&sent));
        }
    };

    if record != loan.address_record() {
        context
            .call(ReplaceAddress::new(&loan.grant, record))
            .await?;
    }
    Ok(context.redirect_with_success(company_path(&loan.peer), "page-saved"))
}

/// A loan that lacks lines, with the address that it lends.
struct Completion {
    loan: GrantJson,
    choice: AddressChoice,
}

impl Completion {
    /// Loads the loan that the query names. If it lacks nothing any more, it leads to its company.
    async fn load(context: &PageContext) -> Result<Self, PageError> {
        let loan = context.load_grant(context.query.value("loan")).await?;
        if !loan.can_complete_address {
            return Err(redirect(company_path(&loan.peer)).into());
        }

        let choice = AddressChoice::load_for(context, &loan).await?;
        Ok(Self { loan, choice })
    }

    /// Whether she has to fill in the address first, because it lacks lines too.
    fn needs_form(&self) -> bool {
        self.choice.is_empty() || self.choice.address().get(Line::Country).is_empty()
    }

    fn show(&self, context: &PageContext, form: &AddressForm) -> PageResult {
        let loan = &self.loan;
        let title = msg!("address-complete-title", peer = &loan.peer);
        let conditions = facts(html! {
            @if !self.needs_form() { (fact("page-thing-address", marked(address_block(&self.choice.address())))) }
            (render_conditions(loan))
        });
        let no = secondary_button_to("/", "page-not-now");
        let yes = html! { button #lend { (say("page-ask-lend")) } };

        context.sheet(&title).show(html! {
            (heading(title, "address-complete-why"))
            (context.form(completion_path(loan), html! {
                @if self.needs_form() { div.asked { (form) } }
                (card(conditions))
                (decision("page-lend-line", no, yes))
            }))
        })
    }
}

/// The facts that say what a loan is for, who else gets it, and when it ends.
fn render_conditions(loan: &GrantJson) -> Html {
    html! {
        (purpose_fact(&loan.purpose))
        (recipients::passed_to_fact(&loan.recipients))
        (fact("page-ask-ends", render_end(loan)))
    }
}

fn render_end(loan: &GrantJson) -> Html {
    match timestamp_of(&loan.until) {
        Some(end) => locale().date(end).to_html(),
        None => say("page-ask-ends-taken"),
    }
}

async fn show_completion(context: PageContext) -> PageResult {
    let completion = Completion::load(&context).await?;
    completion.show(&context, &AddressForm::new(&completion.choice.address()))
}

async fn complete(mut context: PageContext, sent: FormData) -> PageResult {
    let completion = Completion::load(&context).await?;
    if completion.needs_form() {
        let form = AddressForm::from_form(&sent);
        match form.read() {
            Ok(address) => {
                let record = completion.choice.record();
                context
                    .call(SetAddress::new(record, address.to_map()))
                    .await?;
            }
            Err(mistake) => {
                context.flash = Some(mistake);
                return completion.show(&context, &form.with_mistake());
            }
        }
    }

    let loan = &completion.loan;
    context.call(CompleteAddress::new(&loan.grant)).await?;
    let done = say_about("address-completed", &loan.peer);
    Ok(context.redirect_with_success(company_path(&loan.peer), done))
}

/// Returns the items of Today for the first loans that lack lines of the person's address.
pub fn items_to_complete(lent: &OpenGrants) -> Vec<NewsItem> {
    let item = |loan: &GrantJson| {
        let path = completion_path(loan);
        NewsItem::new(Rank::Waits, bdi(&loan.peer), &path, "address-complete-news")
            .matter(format!("address/{}", loan.peer))
            .icon(Icon::Home)
            .action(path, "label-review")
            .cause(&loan.grant)
    };
    let loans = lent.grants.iter().filter(|loan| loan.can_complete_address);
    loans.take(ITEMS_MAX).map(|loan| item(loan)).collect()
}
