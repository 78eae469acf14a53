//! Stores a planned move, and changes the person's address on the day of the move.
//!
//! Until then the new address is stored in a sealed row. A row is not a record, so no grant, rule,
//! assistant or computed answer can read it. On the day, one step writes all lines of the address
//! and a second marks the move as made. After a crash between the two, the next check finds the new
//! address in place and only sets the mark.

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use allod_api::{AddressLines, Day, MoveStage, MoveTick};
use allod_handlers::{
    addresses::engine_lines,
    records::sender::{field_name, field_text, load_fields},
    server::{Api, Reply, input::parse_record_path, rows::SingletonRow},
};
use allod_household_wording::letters::refusal::LetterRefusal;
use allod_messages::{
    Lang,
    fields::{ME, is_of_address},
};
use allod_protocol::{
    model::{codec::Coded, path::Kind, postal, refusal::Code, time::Timestamp},
    record,
    step::{
        command::{self, FieldView},
        job::Job,
        table::Key,
    },
};
use allod_text::address::{Address, Line};
use serde::{Deserialize, Serialize};
use tokio::sync::{Mutex, Notify, OwnedMutexGuard};

use super::composer::Correction;
use crate::today;

/// The record that is updated too, as long as it holds the same address as the person's own
/// details.
const HOME_RECORD: &str = "address/home";
/// The lines by which one address is told from another.
const MAIN_LINES: [&str; 3] = [
    Line::Street.name(),
    Line::Postcode.name(),
    Line::City.name(),
];
/// The pause between two checks of the date. One long timer would not count the hours in which the
/// computer sleeps.
const CHECK_INTERVAL: Duration = Duration::from_mins(1);

/// A move to a new address, from its planning until its checklist is done.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct MovePlan {
    pub progress: MoveProgress,
    /// The day on which the new address takes effect.
    pub day: Day,
    pub new: AddressLines,
    /// The address that the person agreed to replace.
    pub former: AddressLines,
    /// When the move was first planned. Letters written since then belong to it.
    pub began: Timestamp,
    /// When it was last changed or cancelled. Any notification from before then is out of date.
    pub revised: Timestamp,
    /// The person's ticks on the checklist, with their times. The key is a digest of the task's id,
    /// so that the name of a removed company does not stay here.
    pub ticks: BTreeMap<u64, (MoveTick, Timestamp)>,
}

/// How far a move has come.
#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
pub enum MoveProgress {
    /// The address has not been changed yet.
    Pending,
    /// The address was changed, and the checklist may have open tasks.
    Moved,
    /// The address was changed, and no task is open.
    Done,
    Cancelled,
}

/// The row that holds the move, if there is one.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct MoveRow(Option<MovePlan>);

impl Coded for MoveRow {}

impl SingletonRow for MoveRow {
    const NAME: &'static str = "move";
}

/// Whether the person approved the move in this home. A restore deletes this row by its name, so
/// that a restored move needs a new approval.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct ApprovalRow(bool);

impl Coded for ApprovalRow {}

impl SingletonRow for ApprovalRow {
    const NAME: &'static str = "move_agreed";
}

impl MovePlan {
    /// Loads the move, if there is one.
    pub async fn load(api: &Api) -> Reply<Option<Self>> {
        let Some(mut plan) = api.load_row::<MoveRow>().await?.0 else {
            return Ok(None);
        };

        // Writing a letter prompts for a missing country. Adding it must not count as a change of
        // either address.
        if plan.progress != MoveProgress::Cancelled
            && !plan.new.contains_key("country")
            && let Some((line, country)) = CurrentAddress::load(api)
                .await?
                .lines
                .remove_entry("country")
        {
            if plan.progress == MoveProgress::Pending {
                plan.former.insert(line.clone(), country.clone());
            }
            plan.new.insert(line, country);
        }
        Ok(Some(plan))
    }

    /// Removes the move, and shreds its stored addresses.
    pub async fn remove(api: &Api) -> Reply<()> {
        api.shred_in_row(|row: &mut MoveRow| row.0 = None).await
    }

    /// Stores the move.
    pub async fn save(&self, api: &Api) -> Reply<()> {
        let stored = MoveRow(Some(self.clone()));
        api.change_row(move |row: &mut MoveRow| *row = stored)
            .await
            .map(drop)
    }

    /// Stores the move and shreds its previous version. Use it after removing lines of an address.
    pub async fn save_and_shred(&self, api: &Api) -> Reply<()> {
        let stored = MoveRow(Some(self.clone()));
        api.shred_in_row(move |row: &mut MoveRow| *row = stored)
            .await
    }

    /// Stores the move and the person's approval in one step.
    pub async fn save_approved(self, api: &Api) -> Reply<()> {
        api.step(move |tx| {
            tx.put(&Key::meta(MoveRow::NAME), &MoveRow(Some(self)));
            tx.put(&Key::meta(ApprovalRow::NAME), &ApprovalRow(true));

            // The previous version may hold addresses that a later removal could not find.
            Ok(Job::schedule_reseal(tx, Key::meta(MoveRow::NAME).bucket())?)
        })
        .await
    }

    /// Returns the stage that the person is shown. A pending move is on hold if it was restored
    /// from a backup, or if the address was edited since it was planned.
    pub async fn load_stage(&self, api: &Api, current: &CurrentAddress) -> Reply<MoveStage> {
        Ok(match self.progress {
            MoveProgress::Pending if !api.load_row::<ApprovalRow>().await?.0 => MoveStage::Restored,
            MoveProgress::Pending if current.lines != self.former => MoveStage::Edited,
            MoveProgress::Pending => MoveStage::Waiting,
            MoveProgress::Moved => MoveStage::Moved,
            MoveProgress::Done => MoveStage::Done,
            MoveProgress::Cancelled => MoveStage::Cancelled,
        })
    }

    /// Loads the move that a letter about the address announces. There is none if it was cancelled,
    /// or if a later address has replaced it.
    ///
    /// # Errors
    /// [`LetterRefusal::MoveOnHold`] if the move waits for a new approval.
    pub async fn load_to_announce(api: &Api) -> Reply<Option<Self>> {
        let plan = Self::load(api).await?;
        let current = CurrentAddress::load(api).await?;
        if let Some(plan) = &plan
            && plan.load_stage(api, &current).await?.is_on_hold()
        {
            return Err(LetterRefusal::MoveOnHold {}.into());
        }

        Ok(plan.filter(|plan| match plan.progress {
            MoveProgress::Pending => true,
            MoveProgress::Moved | MoveProgress::Done => plan.new == current.lines,
            MoveProgress::Cancelled => false,
        }))
    }

    /// The change of address as a letter states it.
    ///
    /// `earlier_address` serves as the old address if the person typed the new one before planning
    /// the move.
    pub fn to_correction(&self, earlier_address: Option<Address>, lang: Lang) -> Correction {
        let new = Address::from_fields(&self.new);
        let former = Address::from_fields(&self.former);
        let old = if new.lines(lang) == former.lines(lang) {
            earlier_address
        } else if former.get(Line::Street).is_empty() {
            None
        } else {
            Some(former)
        };
        Correction::moved(&new, old.as_ref(), lang)
    }
}

/// The address in the person's records, which holders of grants get.
pub struct CurrentAddress {
    pub lines: AddressLines,
    /// When its street, postcode or city was last written.
    pub changed_at: Timestamp,
    /// The lines of [`HOME_RECORD`], if that is the same address.
    home_lines: AddressLines,
}

impl CurrentAddress {
    /// Loads the address from the person's own details and from the record of their home.
    pub async fn load(api: &Api) -> Reply<Self> {
        let own_fields = load_fields(api, ME).await?;
        let lines = extract_address_lines(&own_fields);

        let mut home = extract_address_lines(&load_fields(api, HOME_RECORD).await?);
        let is_another_address = MAIN_LINES
            .iter()
            .any(|line| home.contains_key(*line) && home.get(*line) != lines.get(*line));
        if is_another_address {
            home.clear();
        }

        let last_change = own_fields
            .iter()
            .filter(|field| MAIN_LINES.contains(&field_name(field)))
            .map(|field| field.at)
            .max();
        Ok(Self {
            lines,
            changed_at: last_change.unwrap_or_default(),
            home_lines: home,
        })
    }

    /// The paths of the street, postcode and city in each record that a move changes.
    pub fn paths(&self) -> Vec<String> {
        let mut records = vec![ME];
        if !self.home_lines.is_empty() {
            records.push(HOME_RECORD);
        }

        records
            .into_iter()
            .flat_map(|record| MAIN_LINES.map(|line| format!("{record}/{line}")))
            .collect()
    }

    /// Writes the new address in one step. A line that it lacks is emptied, since the old flat's
    /// number would otherwise stand beside the new street.
    async fn replace_with(&self, api: &Api, new: &AddressLines) -> Reply<()> {
        let mut records = vec![parse_record_path(ME)?];
        if !self.home_lines.is_empty() {
            records.push(parse_record_path(HOME_RECORD)?);
        }

        api.run(command::SetAddress {
            records,
            lines: engine_lines(&Address::from_fields(new)),
            beside: Vec::new(),
        })
        .await?;
        Ok(())
    }
}

/// The non-empty lines of the address among a record's fields.
fn extract_address_lines(fields: &[FieldView]) -> AddressLines {
    fields
        .iter()
        .filter(|field| is_of_address(&field.path))
        .map(|field| (field_name(field).to_owned(), field_text(field)))
        .filter(|(_, value)| !value.is_empty())
        .collect()
}

/// What the routes share with the task that waits for the day of the move.
#[derive(Default)]
struct WatcherState {
    wake: Notify,
    lock: Arc<Mutex<()>>,
}

/// Takes the lock that is held from loading the move to storing it, so that a cancelled move can't
/// take effect.
pub async fn lock(api: &Api) -> OwnedMutexGuard<()> {
    Arc::clone(&api.state::<WatcherState>().lock)
        .lock_owned()
        .await
}

/// Clears the move's copies of the lines that the person removed from their own details, and
/// returns the move. A pending one is then on hold, as after any other change. The caller holds the
/// [`lock`].
async fn clear_removed_lines(api: &Api) -> Reply<Option<MovePlan>> {
    let Some(stored) = MovePlan::load(api).await? else {
        return Ok(None);
    };
    let removed = load_removed_lines(api).await?;

    let mut plan = stored.clone();
    clear_lines(&removed, &mut plan.former);
    // Before the move, the new address is not a copy of the person's details.
    if plan.progress != MoveProgress::Pending {
        clear_lines(&removed, &mut plan.new);
    }

    if plan != stored {
        plan.save_and_shred(api).await?;
    }
    Ok(Some(plan))
}

fn clear_lines(removed: &[Line], address: &mut AddressLines) {
    for (name, text) in address {
        if removed.iter().any(|line| line.name() == name) {
            text.clear();
        }
    }
}

/// The lines of the person's own address that are gone with their history. A line that a move has
/// emptied is not among them.
async fn load_removed_lines(api: &Api) -> Reply<Vec<Line>> {
    api.step(|tx| {
        let mut removed = Vec::new();
        for line in Line::ALL {
            if !record::has_history(tx, &line.path_in(&postal::home()))? {
                removed.push(line);
            }
        }
        Ok(removed)
    })
    .await
}

/// Clears removed lines of the address from the move too. `kind` is the kind of the removed
/// records, if it is known.
pub async fn clean_up_after_removal(api: &Api, kind: Option<&Kind>) -> Reply<()> {
    if kind.is_some_and(|kind| kind.as_str() != "contact") {
        return Ok(());
    }

    let _guard = lock(api).await;
    clear_removed_lines(api).await.map(drop)
}

/// Changes the address if the day of the move has come, and returns the move. The caller holds the
/// [`lock`].
pub async fn apply_if_due(api: &Api) -> Reply<Option<MovePlan>> {
    let Some(mut plan) = clear_removed_lines(api).await? else {
        return Ok(None);
    };
    if plan.progress != MoveProgress::Pending {
        return Ok(Some(plan));
    }

    let current = CurrentAddress::load(api).await?;
    if current.lines != plan.new {
        if plan.day > today(api) || plan.load_stage(api, &current).await? != MoveStage::Waiting {
            return Ok(Some(plan));
        }
        current.replace_with(api, &plan.new).await?;
    }

    plan.progress = MoveProgress::Moved;
    plan.save(api).await?;
    Ok(Some(plan))
}

/// Applies a pending move when its day comes, and runs until the node stops. Without a pending
/// move, and while the node is locked, it only waits for [`wake_watcher`].
pub async fn run_watcher(api: Api) {
    api.until_stopped(watch_move(&api)).await;
}

async fn watch_move(api: &Api) {
    let state = api.state::<WatcherState>();
    while !api.is_company() {
        let guard = lock(api).await;
        let must_check_again = match apply_if_due(api).await {
            Ok(plan) => plan.is_some_and(|plan| plan.progress == MoveProgress::Pending),
            Err(failure) => failure.code != Code::Locked,
        };
        drop(guard);

        tokio::select! {
            () = state.wake.notified() => {}
            () = tokio::time::sleep(CHECK_INTERVAL), if must_check_again => {}
        }
    }
}

/// Makes the watcher check the move now, for example after unlocking.
pub fn wake_watcher(api: &Api) {
    api.state::<WatcherState>().wake.notify_one();
}
