//! Routes under `/v1/move`, which plan, change and cancel a move, and tick its checklist.

use std::collections::BTreeMap;

use allod_api::{
    AddressLines, CancelMove, LetterStep, MoveJson, MoveStage, PlanMove, Proceeding, ShowMove,
    StepKind, TickMove,
};
use allod_handlers::{
    addresses::parse_lines,
    server::{Api, Reply, Routes, bad_parameter, rows::short_digest},
};
use allod_household_wording::letters::refusal::LetterRefusal;
use allod_messages::Lang;
use allod_protocol::model::postal::LINE_MAX_BYTES;
use allod_text::address::{Address, Line};

use super::checklist::{build_checklist, load_move_letters, may_have_been_sent, written_at};
use crate::{
    companies::lookup,
    letters::{
        move_plan::{self, CurrentAddress, MovePlan, MoveProgress, apply_if_due},
        routes::parse_optional_day,
        store::{self, ListItem},
    },
    today,
};

/// The most ticks. This many take about 100 KB of the move's row.
const TICKS_MAX: usize = 5_000;

/// The routes of a move.
pub fn routes() -> Routes {
    routes!("rights", [show_move, plan_move, tick_move, cancel_move])
}

/// Handles `GET /v1/move`.
pub async fn show_move(api: Api, request: ShowMove) -> Reply<MoveJson> {
    let _guard = move_plan::lock(&api).await;
    if request.brief {
        let plan = apply_if_due(&api).await?;
        let current = CurrentAddress::load(&api).await?;
        return describe_without_checklist(&api, plan.as_ref(), &current).await;
    }

    update_and_describe(&api, &request.lang).await
}

async fn describe_without_checklist(
    api: &Api,
    plan: Option<&MovePlan>,
    current: &CurrentAddress,
) -> Reply<MoveJson> {
    let stage = match plan {
        Some(plan) => plan.load_stage(api, current).await?,
        None => MoveStage::Unplanned,
    };
    let pending = match plan {
        Some(plan) if stage.is_pending() => plan.new.clone(),
        _ => BTreeMap::new(),
    };

    Ok(MoveJson {
        stage,
        day: plan.map(|plan| plan.day),
        today: today(api),
        current: current.lines.clone(),
        pending,
        superseded: stage.has_moved() && plan.is_some_and(|plan| plan.new != current.lines),
        paths: current.paths(),
        items: Vec::new(),
    })
}

/// Brings the move up to date, and describes it with its checklist. If no task is open, the move is
/// closed, so that a later import does not reopen it.
async fn update_and_describe(api: &Api, lang: &str) -> Reply<MoveJson> {
    let plan = apply_if_due(api).await?;
    let current = CurrentAddress::load(api).await?;

    let mut view = describe_without_checklist(api, plan.as_ref(), &current).await?;
    view.items = build_checklist(api, plan.as_ref(), &current, Lang::from_locale(lang)).await?;
    if view.open_tasks().next().is_some() {
        return Ok(view);
    }

    match plan {
        Some(mut plan) if plan.progress == MoveProgress::Moved => {
            plan.progress = MoveProgress::Done;
            plan.save(api).await?;
            view.stage = MoveStage::Done;
        }
        Some(plan) if plan.progress == MoveProgress::Cancelled => {
            // Nobody has to confirm a move that was cancelled.
            withdraw_letters(api, &plan, |letter| written_at(letter) < plan.revised).await?;
            MovePlan::remove(api).await?;
        }
        _ => {}
    }
    Ok(view)
}

async fn plan_move(api: Api, request: PlanMove) -> Reply<MoveJson> {
    if api.is_company() {
        return Err(LetterRefusal::MoveOfCompany {}.into());
    }

    let _guard = move_plan::lock(&api).await;
    let previous = MovePlan::load(&api).await?;
    let current = CurrentAddress::load(&api).await?;
    let plan = build_plan(&api, &request, previous.as_ref(), &current)?;

    if request.dry_run {
        let lang = Lang::from_locale(&request.lang);
        let items = build_checklist(&api, Some(&plan), &current, lang).await?;
        let view = describe_without_checklist(&api, Some(&plan), &current).await?;
        return Ok(MoveJson {
            stage: MoveStage::Waiting,
            pending: plan.new,
            items,
            ..view
        });
    }

    // Unsent letters would announce the wrong day or address.
    if let Some(previous) = previous
        && previous.revised != plan.revised
    {
        withdraw_letters(&api, &previous, |letter| !may_have_been_sent(letter)).await?;
    }

    move_plan::wake_watcher(&api);
    plan.save_approved(&api).await?;
    update_and_describe(&api, &request.lang).await
}

/// Builds the move that results from a request. An empty address or day in the request leaves that
/// of a pending move unchanged.
fn build_plan(
    api: &Api,
    request: &PlanMove,
    previous: Option<&MovePlan>,
    current: &CurrentAddress,
) -> Reply<MovePlan> {
    let now = api.now();
    let former = current.lines.clone();
    let pending = previous.filter(|plan| plan.progress == MoveProgress::Pending);
    if pending.is_none() && request.address.is_empty() && request.on.is_empty() {
        return Err(LetterRefusal::NoMove {}.into());
    }

    let new = match previous {
        Some(plan) if request.address.is_empty() => match plan.progress {
            MoveProgress::Pending => plan.new.clone(),
            MoveProgress::Moved | MoveProgress::Done => former.clone(),
            MoveProgress::Cancelled => parse_new_address(&request.address, &former)?,
        },
        _ => parse_new_address(&request.address, &former)?,
    };
    let day = parse_optional_day(&request.on, Lang::from_locale(&request.lang))?
        .or(pending.map(|plan| plan.day))
        .ok_or(LetterRefusal::MoveNeedsDay {})?;

    // Holders already have this address, and the person must not believe that it is withheld.
    if new == former && day > today(api) {
        return Err(LetterRefusal::MovedAlready {}.into());
    }

    let fresh = MovePlan {
        progress: MoveProgress::Pending,
        day,
        new,
        former,
        began: now,
        revised: now,
        ticks: BTreeMap::new(),
    };
    Ok(match previous {
        Some(previous) => merge_with_previous(fresh, previous),
        None => fresh,
    })
}

/// Carries the letters and ticks of the previous plan over, if `fresh` only revises that move.
fn merge_with_previous(fresh: MovePlan, previous: &MovePlan) -> MovePlan {
    let is_unchanged = previous.day == fresh.day && previous.new == fresh.new;
    let revised = if is_unchanged {
        previous.revised
    } else {
        fresh.revised
    };
    let changes_only_the_day = previous.new == fresh.new && fresh.new == fresh.former;

    match previous.progress {
        MoveProgress::Pending | MoveProgress::Cancelled => MovePlan {
            began: previous.began,
            revised,
            ticks: previous.ticks.clone(),
            ..fresh
        },
        MoveProgress::Moved | MoveProgress::Done if changes_only_the_day => MovePlan {
            day: fresh.day,
            revised,
            ..previous.clone()
        },
        MoveProgress::Moved | MoveProgress::Done => fresh,
    }
}

/// Validates and cleans the address that the person typed. The country defaults to the former one.
fn parse_new_address(typed: &AddressLines, former: &AddressLines) -> Reply<AddressLines> {
    let mut new = parse_lines("address", typed)?;
    let former = Address::from_fields(former);
    let is_same_country = new.country().is_some() && new.country() == former.country();
    if is_same_country || new.get(Line::Country).is_empty() {
        new.set(Line::Country, former.get(Line::Country));
    }

    if new.fields().any(|(_, text)| text.len() > LINE_MAX_BYTES) {
        return Err(LetterRefusal::LongLine {
            most: LINE_MAX_BYTES as u64,
        }
        .into());
    }
    // Half an address would send somebody's parcel to a street in another city. Without a country,
    // nothing says that a postcode is not needed.
    let lacks_postcode = new.country().is_none() && new.get(Line::Postcode).is_empty();
    if lacks_postcode || !new.missing().is_empty() {
        return Err(LetterRefusal::HalfAddress {}.into());
    }
    Ok(new.to_map())
}

async fn tick_move(api: Api, TickMove { who, tick, lang }: TickMove) -> Reply<MoveJson> {
    let _guard = move_plan::lock(&api).await;
    let mut plan = apply_if_due(&api).await?.ok_or(LetterRefusal::NoMove {})?;
    let current = CurrentAddress::load(&api).await?;
    let checklist = build_checklist(&api, Some(&plan), &current, Lang::from_locale(&lang)).await?;

    // `who` is the id of a task without a company, or else it names a company.
    let is_task_id = checklist
        .iter()
        .any(|task| task.id == who && task.who.is_none());
    let ids = if is_task_id {
        vec![who.clone()]
    } else {
        let (_, company_ids) = lookup::find_name_and_ids(&api, &who).await?;
        company_ids
    };
    let task = checklist
        .iter()
        .find(|task| ids.contains(&task.id))
        .ok_or_else(|| LetterRefusal::NotOnChecklist {
            who: crate::excerpt(&who),
        })?;

    for id in &ids {
        plan.ticks.remove(&short_digest(id.as_bytes()));
    }

    if let Some(tick) = tick {
        if plan.ticks.len() >= TICKS_MAX {
            return Err(bad_parameter("tick", "is one too many"));
        }

        let is_its_draft =
            |letter: &Proceeding| ids.contains(&letter.addressee()) && !may_have_been_sent(letter);
        withdraw_letters(&api, &plan, is_its_draft).await?;

        let ticked_at = api.now().max(plan.revised);
        plan.ticks
            .insert(short_digest(task.id.as_bytes()), (tick, ticked_at));
    } else if plan.progress == MoveProgress::Done {
        plan.progress = MoveProgress::Moved;
    }

    plan.save(&api).await?;
    update_and_describe(&api, &lang).await
}

async fn cancel_move(api: Api, request: CancelMove) -> Reply<MoveJson> {
    let _guard = move_plan::lock(&api).await;
    let plan = MovePlan::load(&api)
        .await?
        .filter(|plan| plan.progress != MoveProgress::Cancelled)
        .ok_or(LetterRefusal::NoMove {})?;
    if plan.progress != MoveProgress::Pending || CurrentAddress::load(&api).await?.lines == plan.new
    {
        return Err(LetterRefusal::MovedAlready {}.into());
    }

    withdraw_letters(&api, &plan, |letter| !may_have_been_sent(letter)).await?;

    let cancelled = MovePlan {
        progress: MoveProgress::Cancelled,
        new: AddressLines::new(),
        revised: api.now(),
        ..plan
    };
    cancelled.save_and_shred(&api).await?;
    update_and_describe(&api, &request.lang).await
}

/// Withdraws the selected open letters of the move, so that they can't be sent and await no answer.
async fn withdraw_letters(
    api: &Api,
    plan: &MovePlan,
    is_selected: impl Fn(&Proceeding) -> bool,
) -> Reply<()> {
    let _guard = store::lock(api).await;
    for mut letter in load_move_letters(api, plan).await? {
        let is_open =
            letter.last_step(StepKind::Withdrawn).is_none() && letter.last_answer().is_none();
        if is_open && is_selected(&letter) {
            let index = letter.steps.len();
            letter.steps.push(LetterStep {
                what: StepKind::Withdrawn,
                on: today(api),
                ..LetterStep::default()
            });
            store::save_items(api, &letter, &[ListItem::Step(index)]).await?;
        }
    }
    Ok(())
}
