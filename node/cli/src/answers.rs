//! The command `answers`.

use allod_api::{ComputedAnswerJson, ListComputedAnswers};
use allod_messages::{answers, letter_format::long_date};
use allod_protocol::model::market::ComputedAnswer;
use itertools::Itertools;

use crate::terminal::{
    Done, Row, Session,
    arguments::NoArgs,
    forms::say_with_try,
    notes::Notes,
    row::print_table,
    screen::{lang, print, say, translate},
};

commands! {
    Answers(NoArgs) => answers, Notes::items::<ComputedAnswerJson>();
}

async fn answers(session: &Session, _: NoArgs) -> Done {
    let items = session.answer(ListComputedAnswers::new()).await?.items;
    print_table(&items, row)?;
    print("")?;
    let Some(first) = items
        .first()
        .filter(|first| first.missing.as_deref() != Some(ComputedAnswerJson::PERSON))
    else {
        return say("answers-for-companies");
    };

    let day = first
        .as_of
        .parse()
        .map(|day| long_date(day, lang()))
        .unwrap_or_default();
    say(msg!("answers-as-of", day))?;
    let lacks = items
        .iter()
        .filter_map(|item| Some((item.missing.as_deref()?, &item.path)));
    for (missing, path) in lacks.dedup_by(|one, next| one.0 == next.0) {
        say_with_try(msg!("node-answer-lacks", path, missing))?;
    }
    Ok(())
}

fn row(item: &ComputedAnswerJson) -> Row {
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
