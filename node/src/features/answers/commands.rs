//! The command `answers`.

use allod_protocol::model::market::ComputedAnswer;
use clap::Args;

use super::routes::ComputedAnswerJson;
use crate::{
    cli::{Done, Row, Screen, Session, answers, forms},
    client::Url,
    letter::long_date,
    messages::{Facts, answers as wording},
};

#[derive(Args, Debug)]
pub struct AnswersArgs {}

pub async fn answers(session: &Session, _: AnswersArgs) -> Done {
    let (screen, listing) = (&session.screen, session.get(&Url::new("/v1/answers")).await?);
    if screen.is_json() {
        return screen.json(&listing);
    }
    let items: Vec<ComputedAnswerJson> = answers::items(&listing)?;
    screen.table(screen.tabulate(&items, row))?;
    screen.print("")?;
    let Some(first) = items.first().filter(|first| first.missing.as_deref() != Some("person")) else {
        return screen.say("answers-for-companies", &Facts::none());
    };
    let day = first.as_of.parse().map(|day| long_date(day, screen.lang())).unwrap_or_default();
    screen.say("answers-as-of", &Facts::none().text("day", day))?;
    let mut lacks = items.iter().filter_map(|item| Some((item.missing.as_deref()?, &item.path))).collect::<Vec<_>>();
    lacks.dedup_by_key(|(missing, _)| *missing);
    for (missing, path) in lacks {
        forms::say_with_try(screen, "node-answer-lacks", &Facts::none().text("path", path).text("missing", missing))?;
    }
    Ok(())
}

fn row(screen: &Screen, item: &ComputedAnswerJson) -> Row {
    let Some(answer) = ComputedAnswer::parse(&item.path) else { return Row::new() };
    let value = item.value.as_ref().map(|value| wording::json_value(screen.lang(), answer, value));
    vec![
        ("column-path", item.path.clone()),
        ("answers-column-label", wording::label(screen.lang(), answer)),
        ("column-value", value.unwrap_or_default()),
        ("column-state", if item.fixed { screen.word("answers-fixed") } else { String::new() }),
    ]
}
