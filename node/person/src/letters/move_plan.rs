//! The stored move, and the change of address on its day.
//!
//! The new address waits in a sealed row. That is not a record, so no loan, rule, assistant or
//! computed answer can read it. On the day, one step writes all of its lines and a second notes
//! that. After a crash between the two, the address is found to be the new one already.

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use allod_api::{AddressLines, Day, FURTHER_LINES, MAIN_LINES, MoveStage, MoveTick, address_line};
use allod_app::{
    records::sender::{field_name, field_text, load_fields},
    server::{Api, Reply, input::parse_field_path, rows::SingletonRow},
};
use allod_messages::{
    fields::{ME, is_of_address},
    letters::refusal::LetterRefusal,
};
use allod_protocol::{
    model::{codec::Coded, path::Kind, refusal::Code, time::Timestamp, value::Value},
    step::{
        command::{self, FieldView, Input, SetItem},
        job::Job,
        table::Key,
    },
};
use itertools::chain;
use serde::{Deserialize, Serialize};
use tokio::sync::{Mutex, Notify, OwnedMutexGuard};

use super::{composer::Correction, listing::today};

/// The record that moves with the person while it holds the same address.
const HOME: &str = "address/home";
/// The pause between two looks at the date. One long timer would not count the hours in which the
/// computer sleeps.
const PAUSE: Duration = Duration::from_secs(60);

/// One move.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Plan {
    pub progress: Progress,
    pub day: Day,
    pub new: AddressLines,
    /// The address that the person agreed to replace.
    pub former: AddressLines,
    /// Letters since then belong to this move.
    pub began: Timestamp,
    /// When it was last changed or cancelled. What somebody was told before then is out of date.
    pub revised: Timestamp,
    /// The ticks by the fingerprint of their line's id, so that no name of a forgotten company
    /// stays here.
    pub ticks: BTreeMap<u64, (MoveTick, Timestamp)>,
}

#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
pub enum Progress {
    Pending,
    Moved,
    Done,
    Cancelled,
}

#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct Stored(Option<Plan>);

impl Coded for Stored {}

impl SingletonRow for Stored {
    const NAME: &'static str = "move";
}

/// Whether the person agreed to the move in this home. A restore deletes the row by its name.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct Agreed(bool);

impl Coded for Agreed {}

impl SingletonRow for Agreed {
    const NAME: &'static str = "move_agreed";
}

impl Plan {
    pub async fn load(api: &Api) -> Reply<Option<Self>> {
        let Some(mut plan) = api.load_row::<Stored>().await?.0 else {
            return Ok(None);
        };

        // A letter asks for the country if it is missing. Giving it changes neither address.
        if plan.progress != Progress::Cancelled
            && !plan.new.contains_key("country")
            && let Some((line, country)) = Current::read(api).await?.lines.remove_entry("country")
        {
            if plan.progress == Progress::Pending {
                plan.former.insert(line.clone(), country.clone());
            }
            plan.new.insert(line, country);
        }
        Ok(Some(plan))
    }

    pub async fn remove(api: &Api) -> Reply<()> {
        api.shred_in_row(|row: &mut Stored| row.0 = None).await
    }

    pub async fn save(&self, api: &Api) -> Reply<()> {
        let stored = Stored(Some(self.clone()));
        api.change_row(move |row: &mut Stored| *row = stored)
            .await
            .map(drop)
    }

    /// Stores it after some of an address was taken out.
    pub async fn save_and_shred(&self, api: &Api) -> Reply<()> {
        let stored = Stored(Some(self.clone()));
        api.shred_in_row(move |row: &mut Stored| *row = stored)
            .await
    }

    /// Stores it together with the person's yes.
    pub async fn agree(self, api: &Api) -> Reply<()> {
        api.step(move |tx| {
            tx.put(&Key::meta(Stored::NAME), &Stored(Some(self)));
            tx.put(&Key::meta(Agreed::NAME), &Agreed(true));
            // It may replace addresses that no later removal would find here.
            Ok(Job::schedule_reseal(tx, Key::meta(Stored::NAME).bucket())?)
        })
        .await
    }

    pub async fn stage(&self, api: &Api, current: &Current) -> Reply<MoveStage> {
        Ok(match self.progress {
            Progress::Pending if !api.load_row::<Agreed>().await?.0 => MoveStage::Restored,
            Progress::Pending if current.lines != self.former => MoveStage::Edited,
            Progress::Pending => MoveStage::Waiting,
            Progress::Moved => MoveStage::Moved,
            Progress::Done => MoveStage::Done,
            Progress::Cancelled => MoveStage::Cancelled,
        })
    }

    /// The move that a letter about the address tells of, unless a later address has replaced it.
    pub async fn to_announce(api: &Api) -> Reply<Option<Self>> {
        let plan = Self::load(api).await?;
        let current = Current::read(api).await?;
        if let Some(plan) = &plan
            && plan.stage(api, &current).await?.is_on_hold()
        {
            return Err(LetterRefusal::MoveOnHold {}.into());
        }

        Ok(plan.filter(|plan| match plan.progress {
            Progress::Pending => true,
            Progress::Moved | Progress::Done => plan.new == current.lines,
            Progress::Cancelled => false,
        }))
    }

    /// What a letter says. `earlier` is the former address of somebody who typed the new one before
    /// planning the move.
    pub fn correction(&self, earlier: Option<String>) -> Correction {
        let mut new = self.new.clone();
        let mut former = self.former.clone();
        former.retain(|_, text| !text.is_empty());
        if new.get("country") == former.get("country") {
            new.remove("country");
            former.remove("country");
        }

        let old = if new == former {
            earlier
        } else {
            former.contains_key("street").then(|| address_line(&former))
        };
        Correction::Moved {
            new: address_line(&new),
            old,
        }
    }
}

/// The address that loans have now.
pub struct Current {
    pub lines: AddressLines,
    /// When its street, postcode or city was last written.
    pub since: Timestamp,
    /// The lines of [`HOME`], if that is the same address.
    home: AddressLines,
}

impl Current {
    pub async fn read(api: &Api) -> Reply<Self> {
        let own = load_fields(api, ME).await?;
        let lines = lines_of(&own);
        let mut home = lines_of(&load_fields(api, HOME).await?);
        if MAIN_LINES
            .iter()
            .any(|line| home.contains_key(*line) && home.get(*line) != lines.get(*line))
        {
            home.clear();
        }

        let since = own
            .iter()
            .filter(|field| MAIN_LINES.contains(&field_name(field)))
            .map(|field| field.at)
            .max();
        Ok(Self {
            lines,
            since: since.unwrap_or_default(),
            home,
        })
    }

    /// The paths of the street, postcode and city in each record that moves.
    pub fn paths(&self) -> Vec<String> {
        let records = chain([ME], (!self.home.is_empty()).then_some(HOME));
        records
            .flat_map(|record| MAIN_LINES.map(|line| format!("{record}/{line}")))
            .collect()
    }

    /// Writes the new address in one step. A line that it lacks is emptied, since the old flat's
    /// number would otherwise stand beside the new street.
    async fn replace(&self, api: &Api, new: &AddressLines) -> Reply<()> {
        let mut items = Vec::new();
        for (record, old) in [(ME, &self.lines), (HOME, &self.home)] {
            for line in chain(MAIN_LINES, FURTHER_LINES) {
                let value = new.get(line);
                let is_kept =
                    (line == "country" && value == self.lines.get(line)) || value == old.get(line);
                if !is_kept && (record == ME || !old.is_empty()) {
                    let path = parse_field_path(&format!("{record}/{line}"))?;
                    let input = Input::Typed(Value::text(value.map_or("", String::as_str)));
                    items.push(SetItem {
                        path,
                        explicit_type: None,
                        schema_type: None,
                        input,
                    });
                }
            }
        }

        api.run(command::Set {
            items,
            about: Vec::new(),
        })
        .await
        .map(drop)
    }
}

fn lines_of(record: &[FieldView]) -> AddressLines {
    let lines = record.iter().filter(|field| is_of_address(&field.path));
    lines
        .map(|field| (field_name(field).to_owned(), field_text(field)))
        .filter(|(_, value)| !value.is_empty())
        .collect()
}

#[derive(Default)]
struct Work {
    woken: Notify,
    turn: Arc<Mutex<()>>,
}

/// The lock that is held from reading the move to storing it, so that a cancelled move can't take
/// effect.
pub async fn lock(api: &Api) -> OwnedMutexGuard<()> {
    Arc::clone(&api.state::<Work>().turn).lock_owned().await
}

/// Empties the move's copies of the lines that the person removed from their own details, and
/// returns the move. A pending one is then on hold, as after any other change. The caller holds the
/// [`lock`].
async fn forget_removed(api: &Api) -> Reply<Option<Plan>> {
    let Some(before) = Plan::load(api).await? else {
        return Ok(None);
    };

    let mut plan = before.clone();
    let own = load_fields(api, ME).await?;
    let new = (plan.progress != Progress::Pending).then_some(&mut plan.new);
    for (line, text) in chain(&mut plan.former, new.into_iter().flatten()) {
        if own.iter().all(|field| field_name(field) != line) {
            text.clear();
        }
    }
    if plan != before {
        plan.save_and_shred(api).await?;
    }
    Ok(Some(plan))
}

/// Lets no removed line of the address live on in the move.
pub async fn after_removal(api: &Api, kind: Option<&Kind>) -> Reply<()> {
    if kind.is_some_and(|kind| kind.as_str() != "contact") {
        return Ok(());
    }
    let _turn = lock(api).await;
    forget_removed(api).await.map(drop)
}

/// Changes the address if its day has come, and returns the move. The caller holds the [`lock`].
pub async fn settle(api: &Api) -> Reply<Option<Plan>> {
    let mut stored = forget_removed(api).await?;
    let Some(plan) = stored
        .as_mut()
        .filter(|plan| plan.progress == Progress::Pending)
    else {
        return Ok(stored);
    };

    let current = Current::read(api).await?;
    if current.lines != plan.new {
        if plan.day > today(api) || plan.stage(api, &current).await? != MoveStage::Waiting {
            return Ok(stored);
        }
        current.replace(api, &plan.new).await?;
    }

    plan.progress = Progress::Moved;
    plan.save(api).await?;
    Ok(stored)
}

/// Runs until the node stops. Without a pending move, and while the node is locked, it only waits
/// to be woken.
pub async fn keep_watching(api: Api) {
    let work = api.state::<Work>();
    let watching = async {
        while !api.is_company() {
            let turn = lock(&api).await;
            let looks_again = match settle(&api).await {
                Ok(plan) => plan.is_some_and(|plan| plan.progress == Progress::Pending),
                Err(failure) => failure.code != Code::Locked,
            };
            drop(turn);
            tokio::select! {
                () = work.woken.notified() => {}
                () = tokio::time::sleep(PAUSE), if looks_again => {}
            }
        }
    };
    api.until_stopped(watching).await;
}

/// Looks at the move now, as after unlocking.
pub fn wake(api: &Api) {
    api.state::<Work>().woken.notify_one();
}
