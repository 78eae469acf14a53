//! The controls with which a guess is corrected on the screen that shows it.
//!
//! Their routes and screens are in `companies`, since a correction names a company of the register.

use allod_api::{ContractJson, ListUnknownPayees, OWN, UnknownPayeesJson, Url};
use allod_client::ClientError;
use allod_finance::sums::{INCOME, REFUNDS};
use allod_formats::payee::{
    category::{ALL, OTHER, TRANSFERS},
    key,
};
use allod_messages::{Message, corrections::category_name};
use maud::{Markup, html};

use super::tabs::payee_link;
use crate::framework::{
    NewsContext, NewsItem, PageContext, PageError, Rank, bdi, company_path, parts::*,
    payee_company_path,
};

/// The screen that asks about the largest unknown payees.
pub const UNKNOWN_PATH: &str = "/correct/unknown";

/// Today speaks of unknown payees while they make at least this share of the spending, in per cent.
const WORTH_ASKING: u64 = 10;

/// What can show a form: a screen, or a source of news.
pub trait Forms {
    /// The screen that shows the form.
    fn here(&self) -> String;
    /// The action of a form that is sent to this path.
    fn action(&self, path: &str) -> String;
}

impl Forms for PageContext {
    fn here(&self) -> String {
        self.current_uri.to_string()
    }

    fn action(&self, path: &str) -> String {
        self.form_action(path)
    }
}

impl Forms for NewsContext {
    fn here(&self) -> String {
        "/".to_owned()
    }

    fn action(&self, path: &str) -> String {
        self.form_action(path)
    }
}

/// The corrections on a payee's page.
pub fn correct_path(payee: &str) -> String {
    payee_company_path(payee) + "#correct"
}

/// The screen that merges the company with this id into another.
pub fn same_path(id: &str) -> String {
    format!("{}/same", company_path(id))
}

/// Renders "Correct" as a link to the corrections of a payee.
pub fn correct_link(payee: &str) -> Markup {
    link_to(
        correct_path(payee),
        with_screen_reader_text("corrections-link", bdi(payee)),
    )
}

/// Renders a form that corrects a payee with `controls`, and then returns to `back`.
pub fn form(forms: &impl Forms, payee: &str, back: &str, controls: Markup) -> Markup {
    html! {
        form.correct method="post" action=(forms.action("/correct")) {
            (hidden_field("payee", payee))
            (hidden_field("then", back))
            (controls)
        }
    }
}

/// Renders an `option` for each category that a person can choose, the topics by their names.
pub fn category_options() -> Markup {
    options(&[TRANSFERS, OTHER, OWN])
}

/// Renders an `option` for each topic, and then one for each of `others`.
fn options(others: &[&'static str]) -> Markup {
    let mut topics = ALL;
    topics.sort_by_cached_key(|category| key(&category_name(&locale(), category)));
    html! { @for category in topics.iter().chain(others) { (option(category)) } }
}

fn option(category: &str) -> Markup {
    html! { option value=(category) { (category_name(&locale(), category)) } }
}

/// Renders a list that begins with the present category, and says whether that is a guess. Saving a
/// guess as it is confirms it.
fn select(label: String, is_guessed: bool, [value, name]: [&str; 2], others: Markup) -> Markup {
    let label = if is_guessed {
        say_text(msg!("corrections-guess", category = label))
    } else {
        label
    };
    html! {
        select name="category" aria-label=(label) { option value=(value) { (name) } (others) }
        @if is_guessed { span.guess.soft.small aria-hidden="true" { (say("corrections-guess-mark")) } }
    }
}

/// Renders the list of categories for a debit.
pub fn category_select(label: impl Title, category: &str, is_guessed: bool) -> Markup {
    let is_topic = category == OWN || ALL.contains(&category);
    let value = if is_topic { category } else { "" };
    select(
        label.text(),
        is_guessed && is_topic,
        [value, &category_name(&locale(), category)],
        category_options(),
    )
}

/// Renders the controls of a [`form`] that changes the category of all payments to a payee.
pub fn category_controls(name: &str, category: &str, is_guessed: bool) -> Markup {
    html! {
        (category_select(msg!("corrections-category-of", name), category, is_guessed))
        (secondary_button("page-save"))
    }
}

/// Renders the controls of a [`form`] that says what the credit with this id is: income, the user's
/// own money, or a refund of some category.
pub fn credit_controls(id: &str, category: &str, is_guessed: bool) -> Markup {
    let name = match category {
        INCOME | REFUNDS => category_name(&locale(), category),
        _ => say_text(msg!(
            "corrections-refund",
            category = category_name(&locale(), category)
        )),
    };
    let value = if category == INCOME || ALL.contains(&category) {
        category
    } else {
        ""
    };
    let others = html! {
        @if category != INCOME { (option(INCOME)) }
        option value=(OWN) { (say_text("corrections-from-own")) }
        optgroup label=(say_text("corrections-refund-of")) { (options(&[TRANSFERS, OTHER])) }
    };
    html! {
        (select(say_text("corrections-credit"), is_guessed, [value, &name], others))
        (value_button("payment", id, "page-save"))
    }
}

/// Renders "Not a contract". The price tells two contracts of one payee apart.
pub fn not_a_contract_button(forms: &impl Forms, contract: &ContractJson) -> Markup {
    let controls = html! {
        (hidden_field("amount", &contract.value))
        button.plain name="contract" value="no" { (with_screen_reader_text("corrections-no-contract", bdi(&contract.group))) }
    };
    form(forms, &contract.group, &forms.here(), controls)
}

/// Renders the question about the largest unknown payees, if there are any.
pub async fn unknown_payees(context: &PageContext) -> Result<Markup, PageError> {
    let unknown = context.call(ListUnknownPayees::new()).await?;
    Ok(html! {
        @if !unknown.items.is_empty() {
            section.part {
                h2 { (unknown_title(&unknown)) }
                p { (unknown_line(&unknown)) }
                div.actions {
                    (secondary_button_to(
                        Url::new(UNKNOWN_PATH).with_param("back", &context.here()),
                        "corrections-unknown-do"
                    ))
                    (link_to("/corrections", "corrections-title"))
                }
            }
        }
    })
}

/// Returns the same question for Today, if much of the spending is unknown.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let unknown = reader.call(ListUnknownPayees::new()).await?;
    let item = || {
        NewsItem::new(
            Rank::Figure,
            unknown_title(&unknown),
            UNKNOWN_PATH,
            unknown_line(&unknown),
        )
        .action(UNKNOWN_PATH, "corrections-unknown-do")
        .cause(unknown.share / WORTH_ASKING)
    };
    Ok(Vec::from_iter((unknown.share >= WORTH_ASKING).then(item)))
}

pub fn unknown_title(unknown: &UnknownPayeesJson) -> Message {
    msg!("corrections-unknown-title", count = unknown.items.len())
}

fn unknown_line(unknown: &UnknownPayeesJson) -> Markup {
    html! {
        (join_short_list(unknown.items.iter().map(|one| payee_link(&one.payee)))) ". "
        (msg!("corrections-unknown-share", share = unknown.share, count = unknown.items.len()))
    }
}
