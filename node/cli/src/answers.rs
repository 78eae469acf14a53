//! The command `answers`.

use allod_api::{ComputedAnswerJson, Items, ListComputedAnswers};
use allod_messages::{answers, letter_format::long_date};
use allod_protocol::model::market::ComputedAnswer;
use clap::Args;

use crate::terminal::{Done, Row, Screen, Session, forms, notes::Notes};

commands! {
    Answers(AnswersArgs) => answers, Notes::items::<ComputedAnswerJson>();
}

#[derive(Args, Debug)]
pub struct AnswersArgs {}

pub async fn answers(session: &Session, _: AnswersArgs) -> Done {
    let screen = &session.screen;
    let Some(Items { items, .. }) = session.answer(ListComputedAnswers::new()).await? else { return Ok(()) };
    screen.table(screen.tabulate(&items, row))?;
    screen.print("")?;
    let Some(first) = items.first().filter(|first| first.missing.as_deref() != Some(ComputedAnswerJson::PERSON)) else {
        return screen.say("answers-for-companies");
    };
    let day = first.as_of.parse().map(|day| long_date(day, screen.lang())).unwrap_or_default();
    screen.say(msg!("answers-as-of", day))?;
    let mut lacks = items.iter().filter_map(|item| Some((item.missing.as_deref()?, &item.path))).collect::<Vec<_>>();
    lacks.dedup_by_key(|(missing, _)| *missing);
    for (missing, path) in lacks {
        forms::say_with_try(screen, msg!("node-answer-lacks", path, missing))?;
    }
    Ok(())
}

fn row(screen: &Screen, item: &ComputedAnswerJson) -> Row {
    let Some(answer) = ComputedAnswer::parse(&item.path) else { return Row::new() };
    let value = item.value.as_ref().map(|value| answers::json_value(screen.lang(), answer, value));
    vec![
        ("column-path", item.path.clone()),
        ("answers-column-label", answers::label(screen.lang(), answer)),
        ("column-value", value.unwrap_or_default()),
        ("column-state", if item.fixed { screen.text("answers-fixed") } else { String::new() }),
    ]
}
