//! The screen of the person's computed answers: each value, what it comes from, who has it, and
//! what is missing.

use allod_api::{ComputedAnswerJson, GrantJson, ListComputedAnswers, Text};
use allod_messages::{answers, fields::ME, figures::format_month};
use allod_page::{
    computer::tabs::back_to_companies,
    framework::{
        OpenGrants, PageContext, PageResult, Routes, Tab, Topic, call_with_index,
        company_page_link, marked, parts::*, record_path, revoke_path,
    },
};
use allod_protocol::model::relay::ComputedAnswer;
use jiff::civil::Date;
use maud::html;

pub fn routes() -> Routes {
    Routes::new().get("/answers", answers_screen)
}

async fn answers_screen(context: PageContext) -> PageResult {
    let items = call_with_index(&context, ListComputedAnswers::new())
        .await?
        .items;
    let lent = OpenGrants::load_all(&context).await?;
    let lines = items.iter().filter_map(|item| answer_row(item, &lent));

    context.screen(Tab::Companies, "answers-place").show(html! {
        (back_to_companies())
        (heading("answers-place", "answers-page-lead"))
        (Card::untitled().part(rows(lines)).footer(help_link(Topic::Assistants)))
    })
}

/// Renders an answer with its source and its holders, or with what it lacks. Returns `None` for an
/// answer that this version does not know.
fn answer_row(item: &ComputedAnswerJson, lent: &OpenGrants) -> Option<Row> {
    let answer = ComputedAnswer::parse(&item.path)?;
    let label = html! { (answers::label(lang(), answer)) };
    let this_month: Date = item.as_of.parse().unwrap_or_default();
    let loans: Vec<_> = lent
        .grants
        .iter()
        .filter(|grant| grant.selectors.contains(&item.path))
        .collect();
    let month_of = |grant: &GrantJson| {
        locale()
            .local_date(grant.from.0)
            .unwrap_or(this_month)
            .first_of_month()
    };

    let mut row = Row::new(label.clone());
    if let Some(value) = &item.value {
        let value = answers::json_value(lang(), answer, value);
        // A loan of an earlier month holds that month's value, which may be another.
        let is_held = item.fixed && loans.iter().any(|grant| month_of(grant) == this_month);
        row = row
            .below(html! { div { @if is_held { (marked(&value)) } @else { (value) } } })
            .line(source_id(answer));
    } else {
        let missing = item.missing.as_text();
        let action = match missing {
            "birthday" | "address" => row_link(record_path(ME), "answers-page-fill", &label),
            _ => row_link("/import", "label-import", &label),
        };
        row = row
            .line(msg!("answers-page-lacks", missing = missing.to_owned()))
            .action(action);
    }
    if item.delicate {
        row = row.tag(Tone::Plain, "page-ask-sensitive");
    }

    let mut menu = Menu::new(label);
    for grant in loans {
        let month = format_month(&locale(), month_of(grant));
        row = row.line(msg!(
            "answers-page-holder",
            peer = company_page_link(&grant.peer),
            month
        ));
        let take_back = revoke_path(&grant.peer, std::slice::from_ref(&item.path));
        menu = menu.link(take_back, say_about("page-take-back-from", &grant.peer));
    }
    Some(row.menu(menu))
}

/// The message that says what an answer is computed from.
const fn source_id(answer: ComputedAnswer) -> &'static str {
    match answer {
        ComputedAnswer::Over18 | ComputedAnswer::AgeBand => "answers-from-age-band",
        ComputedAnswer::HomeArea => "answers-from-home-area",
        ComputedAnswer::EnergyYearly => "answers-from-energy-yearly",
        ComputedAnswer::NightShare => "answers-from-energy-night-share",
        ComputedAnswer::SpendMonthly | ComputedAnswer::IncomeMonthly => {
            "answers-from-spend-monthly"
        }
    }
}
