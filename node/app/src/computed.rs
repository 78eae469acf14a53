//! Puts computed answers beside the node's own fields, for the routes that read and lend them.
//!
//! An answer that has left this month comes from the engine. Any other is computed when it is
//! needed and is not stored.

use allod_api::{YEARLY_KWH, YEARLY_KWH_RANGE};
use allod_core::{
    computed::{self, AsOf, Lack},
    failure::NodeRefusal,
    index::Index,
};
use allod_protocol::{
    model::{
        answer::{MonthlyAnswers, SOURCE_COMPUTED},
        market::ComputedAnswer,
        path::{FieldPath, Path, Selector},
        refusal::Refusal,
        time::Timestamp,
        value::{Scalar, Value},
    },
    operations::view::Grants,
    record::answers::{FixedAnswer, List},
    step::command::{self, Direction, FieldView, GrantState, Missing, Page},
};
use jiff::civil::Date;
use strum::IntoEnumIterator;

use crate::{
    index::with_index,
    server::{Api, Reply},
};

/// The yearly usage leaves as a multiple of this.
const YEARLY_STEP_KWH: i64 = 500;

/// One answer as it would leave now.
pub struct Computed {
    pub answer: ComputedAnswer,
    pub value: Result<Scalar, Lack>,
    /// Whether it has left this month, and so can't change before the next.
    pub is_fixed: bool,
}

/// The present month, by the node's clock and time zone.
pub fn as_of(api: &Api) -> AsOf {
    AsOf::at(api.now(), api.system().zone())
}

/// These answers, in their order. Nothing is fixed.
///
/// # Errors
/// The node is a company's, whose records are about other people.
pub async fn all(api: &Api, as_of: &AsOf, answers: &[ComputedAnswer]) -> Reply<Vec<Computed>> {
    if answers.is_empty() {
        return Ok(Vec::new());
    }
    if api.is_company() {
        return Err(Refusal::AnswersOfPersons {}.into());
    }

    let fixed = api.output(List).await?;
    let as_of = as_of.clone();
    let answers = answers.to_vec();
    with_index(api, move |index| {
        let one = |answer| match fixed.iter().find(|one| one.is(answer, as_of.month())) {
            Some(one) => Computed {
                answer,
                value: Ok(one.value.clone()),
                is_fixed: true,
            },
            None => Computed {
                answer,
                value: compute(index, answer, &as_of),
                is_fixed: false,
            },
        };
        answers.into_iter().map(one).collect()
    })
    .await
}

/// Computes an answer. A typed yearly usage stands in for missing readings, and is rounded as they
/// are.
fn compute(index: &mut Index, answer: ComputedAnswer, as_of: &AsOf) -> Result<Scalar, Lack> {
    computed::compute(index, answer, as_of).or_else(|lack| {
        if answer != ComputedAnswer::EnergyYearly {
            return Err(lack);
        }
        let kwh = typed_kwh(index).ok_or(lack)?;
        let rounded = (i64::from(kwh) + YEARLY_STEP_KWH / 2) / YEARLY_STEP_KWH * YEARLY_STEP_KWH;
        Ok(Scalar::Integer(
            rounded.min(computed::YEARLY_MAX_KWH).into(),
        ))
    })
}

/// The electricity that the user says they use in a year.
pub fn typed_kwh(index: &Index) -> Option<u32> {
    let (record, field) = YEARLY_KWH.rsplit_once('/')?;
    index
        .text(record, field)?
        .parse()
        .ok()
        .filter(|kwh| YEARLY_KWH_RANGE.contains(kwh))
}

/// The values that leave under these selectors, for [`command::WithAnswers`].
///
/// # Errors
/// A selector has a `*` or an unknown name, or an answer lacks its inputs.
pub async fn leaving(api: &Api, selectors: &[Selector]) -> Reply<MonthlyAnswers> {
    let as_of = as_of(api);
    let values = values(api, &as_of, selectors, Missing::Refused).await?;
    Ok(MonthlyAnswers {
        month: as_of.month(),
        values,
    })
}

async fn values(
    api: &Api,
    as_of: &AsOf,
    selectors: &[Selector],
    missing: Missing,
) -> Reply<Vec<(ComputedAnswer, Scalar)>> {
    let mut answers = Vec::new();
    for selector in selectors {
        match ComputedAnswer::named_by(selector) {
            Err(refusal) if missing == Missing::Refused => return Err(refusal.into()),
            named => answers.extend(named.ok().flatten()),
        }
    }

    let mut values = Vec::new();
    if missing == Missing::Skipped && api.is_company() {
        return Ok(values);
    }

    for Computed { answer, value, .. } in all(api, as_of, &answers).await? {
        match value {
            Ok(value) => values.push((answer, value)),
            Err(_) if missing == Missing::Skipped => {}
            Err(lack) => {
                let path = answer.as_str().to_owned();
                let missing = lack.as_str().to_owned();
                return Err(NodeRefusal::AnswerLacks { path, missing }.into());
            }
        }
    }
    Ok(values)
}

/// Adds the answers among these selectors to the engine's preview of the others.
pub async fn preview(
    api: &Api,
    selectors: &[Selector],
    missing: Missing,
    views: &mut Vec<FieldView>,
) -> Reply<()> {
    let as_of = as_of(api);
    // An older home may have a record at an answer's path, which is never lent.
    views.retain(|view| {
        view.selector
            .as_ref()
            .is_none_or(|selector| !selector.kind().is_computed())
    });
    for (answer, value) in values(api, &as_of, selectors, missing).await? {
        views.push(FieldView {
            selector: Some(answer.selector()),
            ..view(answer, value, as_of.start_of(as_of.first))
        });
    }
    Ok(())
}

/// Replaces each answer of a preview by the value that this peer holds, which may be that of an
/// earlier month.
pub async fn as_lent(
    api: &Api,
    peer: String,
    selectors: &[Selector],
    views: &mut Vec<FieldView>,
) -> Reply<()> {
    let answers =
        Vec::from_iter(ComputedAnswer::iter().filter(|one| selectors.contains(&one.selector())));
    if answers.is_empty() {
        return Ok(());
    }

    let fixed = api.output(List).await?;
    let grants = api
        .output(Grants {
            direction: Some(Direction::Given),
            peer: Some(peer),
            page: Page::ALL,
        })
        .await?
        .items;

    for answer in answers {
        let naming = grants
            .iter()
            .filter(|grant| grant.selectors.contains(&answer.selector()));
        let lent_at = naming
            .max_by_key(|grant| (grant.state == GrantState::Active, grant.from))
            .map(|one| one.from);
        if let Some(lent) = fixed
            .iter()
            .rfind(|one| one.answer == answer && Some(one.at) <= lent_at)
        {
            views.retain(|view| view.path != answer.as_str());
            views.push(FieldView {
                selector: Some(answer.selector()),
                ..fixed_view(api, lent)
            });
        }
    }
    Ok(())
}

/// Reads own paths, if some of them are answers. A record such as `answer/age` gives its answers
/// that have a value.
pub async fn get(api: &Api, paths: &[Path]) -> Reply<Option<Vec<FieldView>>> {
    if !paths.iter().any(
        |(Path::Record(record) | Path::Field(FieldPath { record, .. }))| record.kind.is_computed(),
    ) {
        return Ok(None);
    }

    let mut views = Vec::new();
    let as_of = as_of(api);
    for path in paths {
        let is_below = |answer: &ComputedAnswer| *path == Path::Record(answer.path().record);
        let selectors = match path {
            Path::Field(field) if field.record.kind.is_computed() => {
                vec![Selector::Field(field.clone())]
            }
            _ => ComputedAnswer::iter()
                .filter(is_below)
                .map(ComputedAnswer::selector)
                .collect(),
        };

        if selectors.is_empty() {
            if let Path::Record(record) = path
                && record.kind.is_computed()
            {
                return Err(Refusal::NoSuchAnswer {
                    path: record.to_string(),
                }
                .into());
            }

            views.extend(
                api.output(command::Get::new(vec![path.clone()], None))
                    .await?,
            );
            continue;
        }

        let mut found = values(api, &as_of, &selectors, Missing::Skipped).await?;
        if found.is_empty() {
            found = values(api, &as_of, &selectors, Missing::Refused).await?;
        }

        views.extend(
            found
                .into_iter()
                .map(|(answer, value)| view(answer, value, as_of.start_of(as_of.first))),
        );
    }
    Ok(Some(views))
}

/// The values that have left, newest first, if this is the path of an answer.
pub async fn history(api: &Api, path: &str) -> Reply<Option<Vec<FieldView>>> {
    let Some(answer) = ComputedAnswer::parse(path) else {
        return Ok(None);
    };

    let fixed = api.output(List).await?;
    let versions = fixed.iter().filter(|one| one.answer == answer).zip(1..);
    let mut views = Vec::from_iter(versions.map(|(one, version)| FieldView {
        version,
        ..fixed_view(api, one)
    }));
    views.reverse();
    Ok(Some(views))
}

fn fixed_view(api: &Api, fixed: &FixedAnswer) -> FieldView {
    let first = Date::new(fixed.month.year, fixed.month.month, 1).unwrap_or_default();
    view(
        fixed.answer,
        fixed.value.clone(),
        as_of(api).start_of(first),
    )
}

fn view(answer: ComputedAnswer, value: Scalar, at: Timestamp) -> FieldView {
    FieldView::new(
        answer.as_str().to_owned(),
        Value::Scalar(value),
        1,
        at,
        SOURCE_COMPUTED.to_owned(),
    )
}

/// Each answer with the value that would leave now, or `None` if its inputs are missing. Nothing is
/// fixed.
pub async fn current(api: &Api) -> Reply<Vec<(ComputedAnswer, Option<Scalar>)>> {
    if api.is_company() {
        return Ok(ComputedAnswer::iter()
            .map(|answer| (answer, None))
            .collect());
    }
    let all = all(api, &as_of(api), &Vec::from_iter(ComputedAnswer::iter())).await?;
    Ok(all
        .into_iter()
        .map(|one| (one.answer, one.value.ok()))
        .collect())
}
