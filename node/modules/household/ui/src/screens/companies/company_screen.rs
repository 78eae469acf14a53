//! A company's page. A connected company has the same cards, around its loans.

use allod_api::{
    CompanyJson, ID_PREFIX, KnownBy, ListContracts, ListRights, RequestDirection, RequestJson,
    ShowCompany, Url,
};
use allod_page::{
    computer::tabs::back_to_companies,
    framework::{
        PageContext, PageError, PageResult, Tab, bdi, company_path, module::CompanySections,
        parts::*,
    },
    rights::{self, new_request::request_path},
};
use maud::{Html, ToHtml, html};

use super::{
    awaits_answer, correction_forms, disambiguation, holdings::holdings_card, load_payee, merging,
    newsletters, offers, went_to, yearly_payments,
};
use crate::screens::{bills, insights::contracts};

/// Loads what the page shows of any company. All of it is found by the company's ids, and never by
/// a peer's name.
async fn load_sections(
    context: &PageContext,
    company: &CompanyJson,
) -> Result<CompanySections, PageError> {
    let mut running = context.list_optional(ListContracts::new()).await?;
    running.retain(|contract| contract.is_with(&company.ids));

    let mut requests = Vec::new();
    if company.requests > 0 {
        requests = context
            .list_all(ListRights::new().direction(RequestDirection::Out))
            .await?;
        requests.retain(|request| went_to(request, company));
    }

    let id = &company.who.id;
    let can_be_paid = id.starts_with(ID_PREFIX);
    Ok(CompanySections {
        notice: merging::namesake_notice(company),
        menu_items: html! {
            @if can_be_paid { (menu_link(correction_forms::edit_path(id), "label-edit")) }
            (merging::menu_items(context, company))
        },
        main_cards: html! {
            (bills::render_questions_about(context, id).await?)
            (bills::of_company(context, id).await?)
            @if can_be_paid { (yearly_payments::load_card(context, company).await?) }
        },
        side_cards: html! { (contracts::section(context, &running)) (offers::load_card(context, company).await?) },
        folds: merging::merged_fold(company),
        requests,
    })
}

/// Loads the sections of a connected company, with what it has besides its loans.
pub async fn load_connected_sections(
    context: &PageContext,
    mut company: CompanyJson,
) -> Result<CompanySections, PageError> {
    let mut sections = load_sections(context, &company).await?;
    let reported = bills::load_reported_peers(context).await?;
    if company.ids.iter().any(|id| reported.contains(id)) {
        sections.notice = Notice::new(Icon::Warning, "senders-scam-connected").to_html();
    }

    company.holds.retain(|hold| hold.by != KnownBy::Peer);
    if company.holds.is_empty() {
        return Ok(sections);
    }

    let holdings = holdings_card(context, "page-register-besides", &company);
    sections.main_cards = html! { (holdings) (sections.main_cards) };
    sections.folds = html! { (newsletters::load_fold(context, &company).await?) (sections.folds) };
    Ok(sections)
}

/// Shows the page of a company without Allod, or of any other payee.
pub async fn unconnected_screen(context: &PageContext, name: &str) -> PageResult {
    let request = ShowCompany::new(name).values(true);
    let (company, is_removed) = match context.try_call_or_none(request).await {
        Ok(Some(company)) => (company, false),
        Ok(None) => (load_payee(context, name).await?, true),
        Err(error) => return disambiguation::which(context, &error, company_path).await,
    };
    if let Some(peer) = company.who.peer.as_deref().filter(|peer| *peer != name) {
        return Ok(context.redirect_keeping_message(company_path(peer)));
    }

    let mut sections = load_sections(context, &company).await?;
    let suspects = bills::SuspectCompanies::load(context).await?;
    let mut header = unconnected_header(&company, suspects.contains(&company));
    let mut menu = Menu::new(bdi(&company.who.company));
    let mut holdings = Html::default();

    // What the user took off the list keeps its payments and corrections, but takes no notes and
    // gets no letters.
    if !is_removed {
        let new_letter = Url::new("/requests/new").with_param("who", &company.who.handle);
        header = header.action(secondary_button_to(new_letter, "page-register-write"));
        menu = menu.item(letter_links(&company, &sections.requests));
        holdings = holdings_card(context, "company-page-has", &company).to_html();
        sections.side_cards =
            html! { (sections.side_cards) (disambiguation::recipient_card(context, &company.who)) };
        sections.folds =
            html! { (newsletters::load_fold(context, &company).await?) (sections.folds) };
    }
    menu = menu.item(sections.menu_items);
    if !company.unlisted {
        menu = menu.link(
            correction_forms::removal_path(&company),
            "page-register-remove",
        );
    }

    let main = html! { (holdings) (sections.main_cards) (rights::sent(&sections.requests)) (card(sections.folds)) };
    context
        .screen(Tab::Companies, &company.who.company)
        .show(html! {
            (back_to_companies())
            (header.menu(menu))
            (sections.notice)
            (sides(main, sections.side_cards))
        })
}

fn unconnected_header(company: &CompanyJson, is_suspect: bool) -> PageHeader {
    let header = PageHeader::new(bdi(&company.who.company));
    if is_suspect {
        return header
            .badge(icon_badge(Tone::Danger, Icon::Warning))
            .line(tag(Tone::Danger, "documents-tag-scam"));
    }

    let state = if company.unlisted {
        "corrections-not-listed"
    } else {
        "page-register-title"
    };
    header
        .badge(letter_badge(&company.who.company))
        .line(tag(Tone::Plain, state))
}

/// Renders menu items for the usual letters, apart from those that still wait for an answer.
fn letter_links(company: &CompanyJson, requests: &[RequestJson]) -> Html {
    let letters = [
        ("access", "page-lend-see"),
        ("rectify", "page-lend-correct"),
        ("erase", "page-lend-erase"),
    ];
    let is_waiting = |right| {
        requests
            .iter()
            .any(|sent| awaits_answer(sent) && sent.right.word() == right)
    };

    html! {
        @for (right, text) in letters {
            @if !is_waiting(right) { (menu_link(request_path(&company.who.handle, right), text)) }
        }
    }
}
