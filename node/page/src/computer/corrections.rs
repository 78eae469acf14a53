//! The controls with which a guess is corrected on the screen that shows it.
//!
//! Their routes and screens are in `companies`, since a correction names a company of the register.

use allod_api::{ListUnknownPayees, OWN, UnknownPayeesJson, Url};
use allod_client::ClientError;
use allod_core::finance::sums::{INCOME, REFUNDS};
use allod_formats::payee::category::{ALL, OTHER, TRANSFERS};
use allod_messages::corrections::category_name;
use maud::{Markup, html};

use crate::framework::{Item, Locale, PageContext, PageError, Rank, Reader, bdi};

/// The screen that asks about the largest unknown payees.
pub const UNKNOWN_PATH: &str = "/correct/unknown";

/// Today speaks of unknown payees while they make at least this share of the spending, in per cent.
const WORTH_ASKING: u64 = 10;

/// What can show a form: a screen, or a source of news.
pub trait Forms {
    fn locale(&self) -> &Locale;
    /// The action of a form that is sent to this path.
    fn action(&self, path: &str) -> String;
}

impl Forms for PageContext {
    fn locale(&self) -> &Locale {
        &self.locale
    }

    fn action(&self, path: &str) -> String {
        self.to(path)
    }
}

impl Forms for Reader {
    fn locale(&self) -> &Locale {
        &self.locale
    }

    fn action(&self, path: &str) -> String {
        self.to(path)
    }
}

/// The screen with all corrections of one payee. `back` is where the person came from.
pub fn correct_path(payee: &str, back: &str) -> String {
    Url::new("/correct").with("payee", payee).with("back", back).as_str().to_owned()
}

/// Renders "Correct" as a link to that screen.
pub fn correct_link(locale: &Locale, payee: &str, back: &str) -> Markup {
    html! { a href=(correct_path(payee, back)) { (locale.say("corrections-link")) span.unseen { " " (bdi(payee)) } } }
}

/// Renders a form that corrects a payee with `controls`, and then returns to `back`.
pub fn form(forms: &impl Forms, payee: &str, back: &str, controls: Markup) -> Markup {
    html! {
        form.correct method="post" action=(forms.action("/correct")) {
            input type="hidden" name="payee" value=(payee);
            input type="hidden" name="then" value=(back);
            (controls)
        }
    }
}

/// Renders an `option` for each category that a person can choose, the topics by their names.
pub fn category_options(locale: &Locale) -> Markup {
    options(locale, &[TRANSFERS, OTHER, OWN])
}

/// Renders an `option` for each topic, and then one for each of `others`.
fn options(locale: &Locale, others: &[&'static str]) -> Markup {
    let mut topics = ALL.map(|category| (category_name(locale, category), category));
    topics.sort_by_cached_key(|(name, _)| allod_formats::payee::key(name));
    let others: Vec<_> = others.iter().map(|category| (category_name(locale, category), *category)).collect();
    html! { @for (name, category) in topics.iter().chain(&others) { option value=(category) { (name) } } }
}

/// Renders a list of the categories that begins with the present one, and says whether that is a guess.
pub fn category_select(locale: &Locale, label: &str, category: &str, is_guessed: bool) -> Markup {
    let name = category_name(locale, category);
    let is_topic = category == OWN || ALL.contains(&category);
    let is_marked = is_guessed && is_topic;
    let label = if is_marked { locale.text(msg!("corrections-guess", category = label)) } else { label.to_owned() };
    // Saving a guess as it is confirms it.
    let value = if is_topic { category } else { "" };
    html! {
        select name="category" aria-label=(label) { option value=(value) { (name) } (category_options(locale)) }
        @if is_marked { span.guess.soft.small aria-hidden="true" { (locale.say("corrections-guess-mark")) } }
    }
}

/// Renders the category of a payee as a control that changes it for all its payments.
pub fn category_control(context: &PageContext, payee: &str, category: &str, is_guessed: bool, back: &str) -> Markup {
    let locale = &context.locale;
    let label = locale.text(msg!("corrections-category-of", name = payee));
    let controls = html! {
        (category_select(locale, &label, category, is_guessed))
        button.second { (locale.say("page-save")) }
    };
    form(context, payee, back, controls)
}

/// Renders the controls of a [`form`] that says what the credit with this id is: income, the person's own money, or a
/// refund of some category.
pub fn credit_controls(locale: &Locale, id: &str, category: &str, is_guessed: bool) -> Markup {
    let name = match category {
        INCOME | REFUNDS => category_name(locale, category),
        _ => locale.text(msg!("corrections-refund", category = category_name(locale, category))),
    };
    let label = locale.text("corrections-credit");
    let label = if is_guessed { locale.text(msg!("corrections-guess", category = label)) } else { label };
    // Saving a guess as it is confirms it.
    let value = if category == INCOME || ALL.contains(&category) { category } else { "" };
    let refund_of = locale.text("corrections-refund-of");
    html! {
        select name="category" aria-label=(label) {
            option value=(value) { (name) }
            @if category != INCOME { option value=(INCOME) { (category_name(locale, INCOME)) } }
            option value=(OWN) { (locale.text("corrections-from-own")) }
            optgroup label=(refund_of) { (options(locale, &[TRANSFERS, OTHER])) }
        }
        @if is_guessed { span.guess.soft.small aria-hidden="true" { (locale.say("corrections-guess-mark")) } }
        button.second name="payment" value=(id) { (locale.say("page-save")) }
    }
}

/// Renders "This is no contract". `price` tells two contracts of one payee apart.
pub fn not_a_contract_button(forms: &impl Forms, payee: &str, price: &str, back: &str) -> Markup {
    let controls = html! {
        input type="hidden" name="amount" value=(price);
        button.plain name="contract" value="no" {
            (forms.locale().say("corrections-no-contract")) span.unseen { " " (bdi(payee)) }
        }
    };
    form(forms, payee, back, controls)
}

/// Renders the question about the largest unknown payees, if there are any.
pub async fn unknown_payees(context: &PageContext, back: &str) -> Result<Markup, PageError> {
    let (unknown, locale) = (context.call(ListUnknownPayees::new()).await?, &context.locale);
    Ok(html! {
        @if !unknown.items.is_empty() {
            section.part {
                h2 { (unknown_title(locale, &unknown)) }
                p { (unknown_line(locale, &unknown)) }
                div.actions {
                    a.button.second href=(Url::new(UNKNOWN_PATH).with("back", back).as_str()) {
                        (locale.say("corrections-unknown-do"))
                    }
                    (locale.link("/corrections", "corrections-title"))
                }
            }
        }
    })
}

/// Returns the same question for Today, if much of the spending is unknown.
pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let (unknown, locale) = (reader.call(ListUnknownPayees::new()).await?, &reader.locale);
    let item = || {
        Item::new(
            Rank::Figure,
            unknown_title(locale, &unknown),
            UNKNOWN_PATH.to_owned(),
            unknown_line(locale, &unknown),
        )
    };
    Ok(Vec::from_iter((unknown.share >= WORTH_ASKING).then(item)))
}

pub fn unknown_title(locale: &Locale, unknown: &UnknownPayeesJson) -> Markup {
    locale.say(msg!("corrections-unknown-title", count = unknown.items.len()))
}

fn unknown_line(locale: &Locale, unknown: &UnknownPayeesJson) -> Markup {
    let names: Vec<Markup> = unknown.items.iter().map(|one| bdi(&one.payee)).collect();
    let share = locale.say(msg!("corrections-unknown-share", share = unknown.share, count = names.len()));
    html! { (locale.some_of(&names)) ". " (share) }
}
