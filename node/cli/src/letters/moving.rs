//! `rights moving`, which plans a move and shows its checklist.

use allod_api::{
    AddressLines, CancelMove, MoveJson, MoveStage, MoveTaskJson, MoveTaskState, MoveTick, PlanMove,
    ShowMove, Text, TickMove, address_line,
};
use allod_messages::{letters::moving, plain};
use clap::Args;

use crate::terminal::{
    CliResult, Consent, Session,
    screen::{end_if_json, eprint_line, eprint_message, labelled, lang, print, translate},
};

#[derive(Args)]
pub struct MovingArgs {
    #[command(flatten)]
    plan: PlanOptions,
    #[command(flatten)]
    step: StepOptions,
    #[command(flatten)]
    consent: Consent,
}

#[derive(Args)]
struct PlanOptions {
    #[arg(long)]
    street: Option<String>,
    #[arg(long)]
    postcode: Option<String>,
    #[arg(long)]
    city: Option<String>,
    #[arg(long)]
    country: Option<String>,
    #[arg(long, value_name = "DATE")]
    on: Option<String>,
    #[arg(long)]
    confirm: bool,
}

#[derive(Args)]
#[group(multiple = false, conflicts_with = "PlanOptions")]
struct StepOptions {
    #[arg(long, value_name = "WHO")]
    told: Option<String>,
    #[arg(long, value_name = "WHO")]
    skip: Option<String>,
    #[arg(long, value_name = "WHO")]
    undo: Option<String>,
    #[arg(long)]
    cancel: bool,
}

pub async fn run(
    session: &Session,
    MovingArgs {
        plan,
        step,
        consent,
    }: MovingArgs,
) -> CliResult {
    let lang = lang().as_str();
    let lines = [
        ("street", plan.street),
        ("postcode", plan.postcode),
        ("city", plan.city),
        ("country", plan.country),
    ];
    let address: AddressLines = lines
        .into_iter()
        .filter_map(|(name, text)| Some((name.to_owned(), text?)))
        .collect();
    let ticks = [
        (step.told, Some(MoveTick::Told)),
        (step.skip, Some(MoveTick::Skipped)),
        (step.undo, None),
    ];

    let view =
        if let Some((who, tick)) = ticks.into_iter().find_map(|(who, tick)| Some((who?, tick))) {
            session
                .call(TickMove::new(who).tick(tick).lang(lang))
                .await?
        } else if step.cancel {
            session.call(CancelMove::new().lang(lang)).await?
        } else if plan.confirm || plan.on.is_some() || !address.is_empty() {
            let request = PlanMove::new()
                .address(address)
                .on(plan.on.as_text())
                .lang(lang)
                .dry_run(true);
            confirm(&session.call(&request).await?, consent).await?;
            session.call(request.dry_run(false)).await?
        } else {
            session.call(ShowMove::new().lang(lang)).await?
        };
    end_if_json(&view)?;
    print(&checklist(&view).join("\n"))
}

/// Says what changes, when and for whom, and asks.
async fn confirm(view: &MoveJson, consent: Consent) -> CliResult {
    if consent.require_obtainable()?.has_human_reader() {
        eprint_line(&new_address(view));
        eprint_message(moving::effect(view, lang()));
        let followers = Vec::from_iter(view.items.iter().filter(|task| task.follows));
        if !followers.is_empty() {
            eprint_line(&labelled(translate("moving-followers"), names(&followers)));
        }
        let told = view.in_state(&[MoveTaskState::Outdated]);
        if !told.is_empty() {
            eprint_message(msg!("moving-announced", names = names(&told)));
        }
    }
    consent.confirm("moving-ask").await
}

fn names(tasks: &[&MoveTaskJson]) -> String {
    Vec::from_iter(tasks.iter().map(|task| plain(&task.company))).join(", ")
}

fn new_address(view: &MoveJson) -> String {
    labelled(translate("moving-new"), plain(&address_line(&view.pending)))
}

fn checklist(view: &MoveJson) -> Vec<String> {
    let mut lines = Vec::new();
    let is_planned = view.stage != MoveStage::Unplanned;
    if is_planned {
        lines.push(translate(moving::title(view, lang())));
        if view.stage.is_pending() {
            lines.push(new_address(view));
        }
        lines.extend([translate(moving::status(view)), String::new()]);
    }

    for group in view.items.chunk_by(|one, next| one.role == next.role) {
        let [title, needs] = moving::role_texts(group[0].role, lang());
        lines.push(title);
        if view.stage != MoveStage::Cancelled {
            lines.push(format!("  {needs}"));
        }

        for task in group {
            let handle = task.who.as_ref().unwrap_or(&task.id);
            let name = plain(&if *handle == task.company {
                handle.clone()
            } else {
                format!("{} [{handle}]", task.company)
            });
            let line = if is_planned {
                labelled(name, translate(moving::task_state_id(task, view.stage)))
            } else {
                name
            };
            lines.push(format!("  - {line}"));
            if task.state.is_open() {
                lines.extend(task.needs.iter().map(|needs| format!("    {needs}")));
            }
        }
    }

    let next: &[&str] = match view.stage {
        MoveStage::Unplanned => &["moving-how-plan"],
        MoveStage::Restored | MoveStage::Edited => &["moving-how-confirm", "moving-how-change"],
        MoveStage::Waiting => &["moving-how-write", "moving-how-tick", "moving-how-change"],
        _ if view.open_tasks().next().is_none() => &[],
        MoveStage::Cancelled => &["moving-how-tick"],
        MoveStage::Moved | MoveStage::Done => &["moving-how-write", "moving-how-tick"],
    };
    lines.extend(next.iter().map(|id| translate(*id)));
    lines
}
