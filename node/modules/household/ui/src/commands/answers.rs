//! The `data short-answers` command, which lists the computed answers, such as "over 18", that a
//! person can lend instead of exact values.

use allod_api::{ComputedAnswerJson, ListComputedAnswers};
use allod_messages::{answers, letter_format::long_date};
use allod_protocol::model::relay::ComputedAnswer;
use itertools::Itertools;

use allod_cli::terminal::{
    CliResult, Row, Session,
    arguments::NoArgs,
    formatting::print_with_hint,
    row::print_table,
    screen::{lang, print, print_message, translate},
};

pub async fn answers(session: &Session, _: NoArgs) -> CliResult {
    let items = session
        .call_or_print_json(ListComputedAnswers::new())
        .await?
        .items;
    print_table(&items, answer_row)?;
    print("")?;

    let is_company =
        |item: &ComputedAnswerJson| item.missing.as_deref() == Some(ComputedAnswerJson::PERSON);
    let first = match items.first() {
        Some(first) if !is_company(first) => first,
        _ => return print_message("answers-for-companies"),
    };

    let day = first
        .as_of
        .parse()
        .map(|day| long_date(day, lang()))
        .unwrap_or_default();
    print_message(msg!("answers-as-of", day))?;

    // Neighbouring answers that lack the same input get one hint.
    let missing_inputs = items
        .iter()
        .filter_map(|item| Some((item.missing.as_deref()?, &item.path)))
        .dedup_by(|(previous, _), (next, _)| previous == next);
    for (missing, path) in missing_inputs {
        print_with_hint(msg!("node-answer-lacks", path, missing))?;
    }
    Ok(())
}

fn answer_row(item: &ComputedAnswerJson) -> Row {
    let Some(answer) = ComputedAnswer::parse(&item.path) else {
        return Row::new();
    };

    let value = item
        .value
        .as_ref()
        .map(|value| answers::json_value(lang(), answer, value));
    row! {
        "column-path" => item.path,
        "answers-column-label" => answers::label(lang(), answer),
        "column-value" => value,
        "column-state" => item.fixed.then(|| translate("answers-fixed")),
    }
}
