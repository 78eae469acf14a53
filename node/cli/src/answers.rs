//! The command `answers`.

use allod_api::{ComputedAnswerJson, ListComputedAnswers};
use allod_messages::{answers, letter_format::long_date};
use allod_protocol::model::market::ComputedAnswer;

use crate::terminal::{Done, Row, Screen, Session, arguments::NoArgs, notes::Notes};

commands! {
    Answers(NoArgs) => answers, Notes::items::<ComputedAnswerJson>();
}

async fn answers(session: &Session, _: NoArgs) -> Done {
    let items = session.answer(ListComputedAnswers::new()).await?.items;
    session.print_table(&items, row)?;
    session.print("")?;
    let Some(first) = items.first().filter(|first| first.missing.as_deref() != Some(ComputedAnswerJson::PERSON)) else {
        return session.say("answers-for-companies");
    };
    let day = first.as_of.parse().map(|day| long_date(day, session.lang())).unwrap_or_default();
    session.say(msg!("answers-as-of", day))?;
    let mut lacks = items.iter().filter_map(|item| Some((item.missing.as_deref()?, &item.path))).collect::<Vec<_>>();
    lacks.dedup_by_key(|(missing, _)| *missing);
    for (missing, path) in lacks {
        session.say_with_try(msg!("node-answer-lacks", path, missing))?;
    }
    Ok(())
}

fn row(screen: &Screen, item: &ComputedAnswerJson) -> Row {
    let Some(answer) = ComputedAnswer::parse(&item.path) else { return Row::new() };
    let value = item.value.as_ref().map(|value| answers::json_value(screen.lang(), answer, value));
    row! {
        "column-path" => item.path,
        "answers-column-label" => answers::label(screen.lang(), answer),
        "column-value" => value.unwrap_or_default(),
        "column-state" => if item.fixed { screen.text("answers-fixed") } else { String::new() },
    }
}
