//! The controls with which a guess is corrected on the screen that shows it.
//!
//! Their routes and screens are in `companies`, since a correction names a company of the register.

use allod_api::{ContractJson, ListUnknownPayees, OWN, UnknownPayeesJson, Url};
use allod_client::ClientError;
use allod_finance::{
    payee::category::{ALL, OTHER, TRANSFERS},
    sums::{INCOME, REFUNDS},
};
use allod_household_wording::corrections::category_name;
use allod_messages::Message;
use allod_text::names::key;
use maud::{Html, html};

use allod_page::framework::{
    NewsContext, NewsItem, PageContext, PageError, Rank, bdi, labelled_control, parts::*,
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

/// Renders an `option` for each category that a person can choose, the topics by their names.
pub fn category_options() -> Html {
    topic_options(&[TRANSFERS, OTHER, OWN])
}

/// Renders an `option` for each topic, and then one for each of `others`.
fn topic_options(others: &[&'static str]) -> Html {
    let mut topics = ALL;
    topics.sort_by_cached_key(|category| key(&category_name(&locale(), category)));
    html! { @for category in topics.iter().chain(others) { (category_option(category)) } }
}

fn category_option(category: &str) -> Html {
    html! { option value=(category) { (category_name(&locale(), category)) } }
}

/// Renders the field for the category of a debit. It begins with the present one, so that saving a
/// guess as it is confirms it.
pub fn category_field(category: &str, is_guessed: bool) -> Html {
    let is_topic = category == OWN || ALL.contains(&category);
    let label = html! {
        (say("corrections-category"))
        @if is_guessed && is_topic { " " (tag(Tone::Doubt, "label-unchecked")) }
    };

    labelled_control(
        "category",
        &label,
        html! {
            select #category name="category" {
                option value=(if is_topic { category } else { "" }) { (category_name(&locale(), category)) }
                (category_options())
            }
        },
    )
}

/// Names what a credit of this category is.
pub fn credit_name(category: &str) -> String {
    let name = category_name(&locale(), category);
    match category {
        INCOME | REFUNDS => name,
        _ => say_text(msg!("corrections-refund", category = name)),
    }
}

/// Renders the field that says what a credit is: income, the user's own money, or a refund of some
/// category.
pub fn credit_field(category: &str) -> Html {
    let can_be_chosen = category == INCOME || ALL.contains(&category);
    labelled_control(
        "category",
        &say("corrections-category"),
        html! {
            select #category name="category" {
                option value=(if can_be_chosen { category } else { "" }) { (credit_name(category)) }
                @if category != INCOME { (category_option(INCOME)) }
                option value=(OWN) { (say_text("corrections-from-own")) }
                optgroup label=(say_text("corrections-refund-of")) { (topic_options(&[TRANSFERS, OTHER])) }
            }
        },
    )
}

/// Renders "Not a contract" as an item of a menu. The price tells two contracts of one payee apart.
pub fn not_a_contract_button(forms: &impl Forms, contract: &ContractJson) -> Html {
    let text = with_screen_reader_text("corrections-no-contract", bdi(&contract.group));
    html! {
        form method="post" action=(forms.action("/correct")) {
            (hidden_field("payee", &contract.group))
            (hidden_field("then", forms.here()))
            (hidden_field("amount", contract.paid_price()))
            (value_button("contract", "no", text))
        }
    }
}

/// Renders a card that leads to the largest payees without a category, if there are any.
pub async fn unknown_payees(context: &PageContext) -> Result<Html, PageError> {
    let unknown = context.call(ListUnknownPayees::new()).await?;
    if unknown.items.is_empty() {
        return Ok(Html::default());
    }

    let link = Url::new(UNKNOWN_PATH).with_param("back", &context.here());
    let row = Row::new("corrections-unknown-title")
        .line(describe_unknown(&unknown))
        .action(row_link(
            link,
            "label-choose",
            say("corrections-unknown-title"),
        ));
    Ok(card(rows([row])))
}

/// Returns the same for Today, if much of the spending has no category.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let unknown = reader.call(ListUnknownPayees::new()).await?;
    if unknown.share < WORTH_ASKING {
        return Ok(Vec::new());
    }

    let item = NewsItem::new(
        Rank::Ends,
        "corrections-unknown-title",
        UNKNOWN_PATH,
        describe_unknown(&unknown),
    )
    .icon(Icon::Chart)
    .action(UNKNOWN_PATH, "label-choose")
    .cause(unknown.share / WORTH_ASKING);
    Ok(vec![item])
}

fn describe_unknown(unknown: &UnknownPayeesJson) -> Message {
    msg!(
        "corrections-unknown-share",
        share = unknown.share,
        count = unknown.items.len()
    )
}
