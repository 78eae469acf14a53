//! `letter moving`, which plans a move and shows its checklist.

use allod_api::{
    AddressLines, CancelMove, MoveJson, MoveStage, MoveTaskJson, MoveTaskState, MoveTick, PlanMove,
    ShowMove, SuggestionsJson, Text, TickMove,
};
use allod_cli::terminal::{
    CliResult, Consent, Row, Session,
    formatting::mark_guess,
    row::print_table,
    screen::{
        end_if_json, eprint_line, eprint_message, labelled, lang, print, print_message,
        print_paragraph, print_properties, translate,
    },
};
use allod_household_wording::letters::moving;
use allod_messages::plain;
use allod_text::address::{Address, Line};
use clap::Args;
use itertools::Itertools;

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
    extra: Option<String>,
    #[arg(long)]
    po_box: Option<String>,
    #[arg(long)]
    postcode: Option<String>,
    #[arg(long)]
    city: Option<String>,
    #[arg(long)]
    region: Option<String>,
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

impl PlanOptions {
    /// The lines of the new address that were given.
    fn address(&self) -> AddressLines {
        let lines = [
            (Line::Street, &self.street),
            (Line::Extra, &self.extra),
            (Line::PostBox, &self.po_box),
            (Line::Postcode, &self.postcode),
            (Line::City, &self.city),
            (Line::Region, &self.region),
            (Line::Country, &self.country),
        ];
        lines
            .into_iter()
            .filter_map(|(line, text)| Some((line.name().to_owned(), text.clone()?)))
            .collect()
    }
}

impl StepOptions {
    /// The request that sets or removes a tick, if an option asks for one.
    fn tick_request(&self) -> Option<TickMove> {
        if let Some(who) = &self.told {
            Some(TickMove::new(who).tick(Some(MoveTick::Told)))
        } else if let Some(who) = &self.skip {
            Some(TickMove::new(who).tick(Some(MoveTick::Skipped)))
        } else {
            self.undo.as_ref().map(TickMove::new)
        }
    }
}

/// Changes the move as the options say. Without any, it prints the checklist.
pub async fn run(session: &Session, args: MovingArgs) -> CliResult {
    let lang = lang().as_str();
    let address = args.plan.address();

    let view = if let Some(request) = args.step.tick_request() {
        session.call(request.lang(lang)).await?
    } else if args.step.cancel {
        session.call(CancelMove::new().lang(lang)).await?
    } else if args.plan.confirm || args.plan.on.is_some() || !address.is_empty() {
        let request = PlanMove::new()
            .address(address)
            .on(args.plan.on.as_text())
            .lang(lang)
            .dry_run(true);
        confirm_plan(&session.call(&request).await?, args.consent).await?;
        session.call(request.dry_run(false)).await?
    } else {
        let view = session.call(ShowMove::new().lang(lang)).await?;
        end_if_json(&view)?;
        return print_checklist(&view);
    };

    end_if_json(&view)?;
    print(&summary(&view))
}

/// Says what changes, when and for whom, and asks.
async fn confirm_plan(view: &MoveJson, consent: Consent) -> CliResult {
    if consent.require_obtainable()?.has_human_reader() {
        let address = new_address(view);
        eprint_line(&labelled(translate("moving-new"), address));
        eprint_message(moving::effect(view, lang()));

        let followers = view.items.iter().filter(|task| task.follows).collect_vec();
        if !followers.is_empty() {
            eprint_line(&labelled(
                translate("moving-followers"),
                company_names(&followers),
            ));
        }
        let outdated = view.in_state(&[MoveTaskState::Outdated]);
        if !outdated.is_empty() {
            eprint_message(msg!("moving-announced", names = company_names(&outdated)));
        }
    }
    consent.confirm("moving-ask").await
}

fn new_address(view: &MoveJson) -> String {
    plain(&Address::from_fields(&view.pending).one_line(lang()))
}

fn company_names(tasks: &[&MoveTaskJson]) -> String {
    tasks.iter().map(|task| plain(&task.company)).join(", ")
}

/// The stage of the move and what is left to do, in one line.
fn summary(view: &MoveJson) -> String {
    if view.stage == MoveStage::Unplanned {
        return translate("moving-none");
    }
    let title = translate(moving::title(view, lang()));
    format!("{title}. {}", translate(moving::status(view)))
}

fn print_checklist(view: &MoveJson) -> CliResult {
    print_properties(&row! {
        "column-state" => summary(view),
        "moving-new" => view.stage.is_pending().then(|| new_address(view)),
    })?;
    print("")?;
    print_table(&view.items, |task| task_row(task, view.stage))?;

    match view.stage {
        MoveStage::Unplanned => print_paragraph("moving-how-plan"),
        MoveStage::Restored | MoveStage::Edited => print_paragraph("moving-how-confirm"),
        _ if view.open_tasks().next().is_none() => Ok(()),
        MoveStage::Cancelled => print_paragraph("moving-how-tick"),
        MoveStage::Waiting | MoveStage::Moved | MoveStage::Done => {
            print_paragraph("moving-how-write")?;
            print_message("moving-how-tick")?;
            print_message("moving-how-add")
        }
    }
}

fn task_row(task: &MoveTaskJson, stage: MoveStage) -> Row {
    let [group, _needs] = moving::role_texts(task.role, lang());
    let is_planned = stage != MoveStage::Unplanned;
    row! {
        "moving-column-group" => mark_guess(group, task.role_guessed),
        "moving-column-name" => task.company,
        "column-peer" => task.who.as_ref().unwrap_or(&task.id),
        "column-state" => is_planned.then(|| translate(moving::task_state_id(task, stage))),
        "moving-column-from-bill" => task.suggested.as_ref().map(suggestions_cell),
    }
}

fn suggestions_cell(suggested: &SuggestionsJson) -> String {
    let values = suggested.number.iter().chain(suggested.recipient());
    values
        .map(|it| plain(&it.value.replace('\n', ", ")))
        .join("; ")
}
