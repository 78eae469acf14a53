//! Routes under `/v1/move`, which plan, change and cancel a move, and tick its checklist.

use std::collections::BTreeMap;

use allod_api::{
    AddressLines, CancelMove, FURTHER_LINES, LetterStep, MAIN_LINES, MoveJson, MoveStage, PlanMove,
    Proceeding, ShowMove, StepKind, TickMove,
};
use allod_app::server::{Api, Reply, Routes, bad_parameter, rows::short_digest};
use allod_messages::{Lang, letters::refusal::LetterRefusal, plain};

use super::{
    listing::today,
    move_checklist::{letters, may_have_left, tasks, written},
    move_plan::{self, Current, Plan, Progress, settle},
    routes::typed_day,
    store,
};
use crate::companies::lookup;

/// The longest line of an address, in characters.
const LINE_MAX: usize = 200;
/// The most ticks. This many take about 100 KB of the move's row.
const TICKS_MAX: usize = 5_000;

pub fn routes() -> Routes {
    routes!("rights", [show_move, plan_move, tick_move, cancel_move])
}

async fn show_move(api: Api, request: ShowMove) -> Reply<MoveJson> {
    let _turn = move_plan::lock(&api).await;
    if request.brief {
        let plan = settle(&api).await?;
        return summary(&api, plan.as_ref(), &Current::read(&api).await?).await;
    }
    shown(&api, &request.lang).await
}

async fn summary(api: &Api, plan: Option<&Plan>, current: &Current) -> Reply<MoveJson> {
    let stage = match plan {
        Some(plan) => plan.stage(api, current).await?,
        None => MoveStage::Unplanned,
    };
    Ok(MoveJson {
        stage,
        day: plan.map(|plan| plan.day),
        today: today(api),
        current: current.lines.clone(),
        pending: match plan {
            Some(plan) if stage.is_pending() => plan.new.clone(),
            _ => BTreeMap::new(),
        },
        superseded: stage.has_moved() && plan.is_some_and(|plan| plan.new != current.lines),
        paths: current.paths(),
        items: Vec::new(),
    })
}

/// The move with its checklist. If nothing is left to do, that is stored, so that a later import
/// does not reopen it.
async fn shown(api: &Api, lang: &str) -> Reply<MoveJson> {
    let plan = settle(api).await?;
    let current = Current::read(api).await?;
    let mut view = summary(api, plan.as_ref(), &current).await?;
    view.items = tasks(api, plan.as_ref(), &current, Lang::from_locale(lang)).await?;
    if view.open_tasks().next().is_some() {
        return Ok(view);
    }

    match plan {
        Some(plan) if plan.progress == Progress::Moved => {
            Plan {
                progress: Progress::Done,
                ..plan
            }
            .save(api)
            .await?;
            view.stage = MoveStage::Done;
        }
        Some(plan) if plan.progress == Progress::Cancelled => {
            // Nobody has to confirm a move that is off.
            withdraw(api, &plan, |letter| written(letter) < plan.revised).await?;
            Plan::remove(api).await?;
        }
        _ => {}
    }
    Ok(view)
}

async fn plan_move(api: Api, request: PlanMove) -> Reply<MoveJson> {
    if api.is_company() {
        return Err(LetterRefusal::MoveOfCompany {}.into());
    }

    let _turn = move_plan::lock(&api).await;
    let before = Plan::load(&api).await?;
    let current = Current::read(&api).await?;
    let plan = planned(&api, &request, before.as_ref(), &current)?;
    if request.dry_run {
        let items = tasks(
            &api,
            Some(&plan),
            &current,
            Lang::from_locale(&request.lang),
        )
        .await?;
        let view = summary(&api, Some(&plan), &current).await?;
        return Ok(MoveJson {
            stage: MoveStage::Waiting,
            pending: plan.new,
            items,
            ..view
        });
    }

    if let Some(before) = before.filter(|before| before.revised != plan.revised) {
        withdraw(&api, &before, |letter| !may_have_left(letter)).await?;
    }

    move_plan::wake(&api);
    plan.agree(&api).await?;
    shown(&api, &request.lang).await
}

/// The move as the request leaves it.
fn planned(api: &Api, request: &PlanMove, before: Option<&Plan>, current: &Current) -> Reply<Plan> {
    let now = api.now();
    let former = current.lines.clone();
    let is_pending = before.is_some_and(|plan| plan.progress == Progress::Pending);
    if !is_pending && request.address.is_empty() && request.on.is_empty() {
        return Err(LetterRefusal::NoMove {}.into());
    }

    let new = match before.filter(|plan| plan.progress != Progress::Cancelled) {
        Some(plan) if request.address.is_empty() => {
            if is_pending { &plan.new } else { &former }.clone()
        }
        _ => checked(&request.address, &former)?,
    };
    let day = typed_day(&request.on, Lang::from_locale(&request.lang))?;
    let planned_day = if is_pending {
        before.map(|plan| plan.day)
    } else {
        None
    };
    let day = day.or(planned_day).ok_or(LetterRefusal::MoveNeedsDay {})?;

    // Nothing is left to hold back, and the person must not believe otherwise.
    if new == former && day > today(api) {
        return Err(LetterRefusal::MovedAlready {}.into());
    }

    let fresh = Plan {
        progress: Progress::Pending,
        day,
        new,
        former,
        began: now,
        revised: now,
        ticks: BTreeMap::new(),
    };

    let Some(before) = before else {
        return Ok(fresh);
    };

    let revised = if (before.day, &before.new) == (day, &fresh.new) {
        before.revised
    } else {
        now
    };
    Ok(match before.progress {
        Progress::Pending | Progress::Cancelled => Plan {
            began: before.began,
            revised,
            ticks: before.ticks.clone(),
            ..fresh
        },
        _ if before.new == fresh.new && fresh.new == fresh.former => Plan {
            day,
            revised,
            ..before.clone()
        },
        Progress::Moved | Progress::Done => fresh,
    })
}

fn checked(typed: &AddressLines, former: &AddressLines) -> Reply<AddressLines> {
    let mut new = former.clone();
    new.retain(|name, _| name == "country");
    for (name, text) in typed {
        if !MAIN_LINES.contains(&name.as_str()) && !FURTHER_LINES.contains(&name.as_str()) {
            return Err(bad_parameter("address", "has an unknown line"));
        }
        if text.chars().count() > LINE_MAX {
            return Err(LetterRefusal::LongLine {
                most: LINE_MAX as u64,
            }
            .into());
        }
        new.extend(crate::non_empty(plain(text).trim()).map(|text| (name.clone(), text)));
    }

    // Half an address would send somebody's parcel to a street in another city.
    if MAIN_LINES.iter().all(|line| new.contains_key(*line)) {
        Ok(new)
    } else {
        Err(LetterRefusal::HalfAddress {}.into())
    }
}

async fn tick_move(api: Api, TickMove { who, tick, lang }: TickMove) -> Reply<MoveJson> {
    let _turn = move_plan::lock(&api).await;
    let mut plan = settle(&api).await?.ok_or(LetterRefusal::NoMove {})?;
    let all = tasks(
        &api,
        Some(&plan),
        &Current::read(&api).await?,
        Lang::from_locale(&lang),
    )
    .await?;
    let is_company = !all.iter().any(|task| task.id == who && task.who.is_none());
    let ids = if is_company {
        lookup::names(&api, &who).await?.1
    } else {
        vec![who.clone()]
    };
    let task = all.iter().find(|task| ids.contains(&task.id));
    let task = task.ok_or_else(|| LetterRefusal::NotOnChecklist {
        who: crate::excerpt(&who),
    })?;
    for id in &ids {
        plan.ticks.remove(&short_digest(id.as_bytes()));
    }

    match tick {
        Some(_) if plan.ticks.len() >= TICKS_MAX => {
            return Err(bad_parameter("tick", "is one too many"));
        }
        Some(tick) => {
            withdraw(&api, &plan, |letter| {
                ids.contains(&letter.addressee()) && !may_have_left(letter)
            })
            .await?;
            plan.ticks.insert(
                short_digest(task.id.as_bytes()),
                (tick, api.now().max(plan.revised)),
            );
        }
        None if plan.progress == Progress::Done => plan.progress = Progress::Moved,
        None => {}
    }

    plan.save(&api).await?;
    shown(&api, &lang).await
}

async fn cancel_move(api: Api, request: CancelMove) -> Reply<MoveJson> {
    let _turn = move_plan::lock(&api).await;
    let plan = Plan::load(&api)
        .await?
        .filter(|plan| plan.progress != Progress::Cancelled);
    let plan = plan.ok_or(LetterRefusal::NoMove {})?;
    if plan.progress != Progress::Pending || Current::read(&api).await?.lines == plan.new {
        return Err(LetterRefusal::MovedAlready {}.into());
    }

    withdraw(&api, &plan, |letter| !may_have_left(letter)).await?;
    let cancelled = Plan {
        progress: Progress::Cancelled,
        new: AddressLines::new(),
        revised: api.now(),
        ..plan
    };
    cancelled.save_and_shred(&api).await?;
    shown(&api, &request.lang).await
}

/// Closes some of the move's letters, so that they can't be sent and await no answer.
async fn withdraw(api: &Api, plan: &Plan, is_meant: impl Fn(&Proceeding) -> bool) -> Reply<()> {
    let _turn = store::lock(api).await;
    for mut letter in letters(api, plan).await? {
        if is_meant(&letter)
            && letter.last_step(StepKind::Withdrawn).is_none()
            && letter.last_answer().is_none()
        {
            letter.steps.push(LetterStep {
                what: StepKind::Withdrawn,
                on: today(api),
                ..LetterStep::default()
            });
            store::write(api, &letter, &[("steps", letter.steps.len() - 1)]).await?;
        }
    }
    Ok(())
}
