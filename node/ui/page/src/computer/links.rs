//! The links and tabs by which the household and the market lead to each other. They stand here,
//! so that the screens of neither are compiled for those of the other.

use allod_api::{ListQuoteRequests, SuggestionJson, Url};
use maud::{Html, html};

use crate::framework::{
    PageContext, PageError, Tab, list_own_details, parts::*, payee_company_path,
};

/// The link to the bill that a value is from. It opens beside a form, which keeps what was typed.
pub fn source_link(suggestion: &SuggestionJson) -> Html {
    let path = Url::new("/documents").segment(&suggestion.document);
    let peer = &suggestion.company;
    let text = match suggestion.date {
        Some(day) if suggestion.not_a_bill => {
            msg!(
                "letter-from-document",
                peer,
                day = locale().date_text(day.0)
            )
        }
        Some(day) => msg!("letter-from-bill", peer, day = locale().date_text(day.0)),
        None => msg!("letter-from-undated-bill", peer),
    };
    html! { a href=(path.as_str()) target="_blank" { (text) } }
}

/// Renders the tabs within Contracts. There are none until offers can come, or the person has a
/// quote request.
pub async fn contracts_tabs(context: &PageContext, current_path: &str) -> Result<Html, PageError> {
    let has_quotes = current_path == "/buy"
        || context.has_relay_or_company().await?
        || !context
            .list_first_page(ListQuoteRequests::new())
            .await?
            .is_empty();
    if !has_quotes {
        return Ok(Html::default());
    }

    let links = [
        ("/contracts", "contracts-place"),
        ("/buy", "page-place-buy"),
    ];
    Ok(tabs("contracts-place", current_path, links))
}

/// A name from a bank statement, as a link to its company's page.
pub fn payee_link(payee: &str) -> Html {
    name_link(payee_company_path(payee), payee)
}

/// The payments to one payee.
pub fn payee_path(payee: &str) -> Url {
    Url::new("/payments").with_param("payee", payee)
}

/// The place under which contracts and offers stand.
pub const CONTRACTS_TAB: Tab = Tab::Added("/contracts", "contracts-place", Icon::Contract);

/// Says which of the computed answers that were asked for lack their inputs. They can't be typed
/// in.
pub fn not_computed(answers: &[&str]) -> Html {
    html! {
        @if !answers.is_empty() {
            p.hint {
                (msg!("answers-ask-missing", things = list_own_details(answers))) " "
                (link_to("/answers", "answers-ask-see"))
            }
        }
    }
}
