//! Screens for companies without Allod: their list, what one of them holds, and who holds a given
//! detail.

pub(crate) mod company_screen;
pub(crate) mod correction_forms;
mod details;
pub(crate) mod disambiguation;
mod holdings;
pub(crate) mod list;
pub(crate) mod merging;
pub(crate) mod newsletters;
mod offers;
mod suggestions;
mod unidentified_payees;
mod yearly_payments;

use allod_api::{CompanyJson, ListCompanies, RequestJson, RequestState, ShowCompany, Who};
use maud::{Html, ToHtml};

use allod_page::framework::{PageContext, PageError, Routes, company_path, parts::*};

pub fn routes() -> Routes {
    Routes::new()
        .post("/correct", correction_forms::save)
        .get_post(
            "/correct/unknown",
            unidentified_payees::categories_screen,
            unidentified_payees::save,
        )
        .get_post(
            "/corrections",
            correction_forms::corrections_screen,
            correction_forms::undo,
        )
        .get("/companies/{peer}/edit", correction_forms::edit_sheet)
        .post("/companies/{peer}/note", holdings::add_note)
        .get_post(
            "/companies/{peer}/remove",
            correction_forms::removal_sheet,
            correction_forms::remove,
        )
        .get_post(
            "/companies/{peer}/same",
            merging::choice_sheet,
            merging::merge,
        )
        .post("/companies/{peer}/reset", merging::separate)
        .post(
            "/companies/{peer}/recipient",
            disambiguation::choose_recipient,
        )
        .post("/companies/{peer}/country", disambiguation::save_country)
        .post("/companies/{peer}/unsubscribe", newsletters::unsubscribe)
}

/// Loads the companies that are not connected: contracts first and shops last.
pub async fn without_allod(context: &PageContext) -> Result<Vec<CompanyJson>, PageError> {
    if context.is_company() {
        Ok(Vec::new())
    } else {
        context
            .list_first_page(ListCompanies::new().brief(true))
            .await
    }
}

/// Loads the company with this name, handle or id.
pub async fn read(context: &PageContext, name: &str) -> Result<CompanyJson, PageError> {
    context.call(ShowCompany::new(name)).await
}

/// Renders a warning if another entry has the name of the peer with this id.
pub async fn render_namesake_warning(context: &PageContext, id: &str) -> Result<Html, PageError> {
    let company = load_payee(context, id).await?;
    if company.namesakes.is_empty() {
        return Ok(Html::default());
    }
    let text = msg!("page-same-namesake", name = &company.who.company);
    Ok(Notice::new(Icon::Warning, text).to_html())
}

/// Loads any payee, also one that is on no list.
async fn load_payee(context: &PageContext, name: &str) -> Result<CompanyJson, PageError> {
    context.call(ShowCompany::new(name).all(true)).await
}

/// Whether a request went to this company, by letter or to one of its peers.
fn went_to(request: &RequestJson, company: &CompanyJson) -> bool {
    match &request.letter {
        Some(letter) => company.ids.contains(&letter.proceeding.addressee()),
        None => company.peers.contains(&request.who),
    }
}

fn awaits_answer(request: &RequestJson) -> bool {
    request.state.is_running() || request.state == RequestState::Overdue
}

/// Returns a company's name for a list of choices. A peer is labelled as one.
pub fn told_apart(company: &Who) -> String {
    let name = &company.company;
    if company.id.starts_with("c-") {
        say_text(msg!("page-register-peer", name))
    } else {
        name.to_owned()
    }
}

/// How many of the user's details a company has for certain.
fn sure_count(company: &CompanyJson) -> usize {
    company.holds.iter().filter(|hold| hold.sure).count()
}

fn company_link(company: &CompanyJson) -> Html {
    name_link(company_path(&company.who.handle), &company.who.company)
}

/// Renders how Allod knows a company, such as "58 emails and 61 payments".
pub fn describe_sources(company: &CompanyJson) -> Html {
    join_full_list(
        company
            .counts()
            .into_iter()
            .map(|(id, count)| msg!(id, count)),
    )
}
