//! The address of the phone's app, which our codes and invitations open.
//!
//! The engine only stores it. It is part of no code's text, and no node ever contacts it.

use serde::{Deserialize, Serialize};

use crate::{
    model::codec::Coded,
    step::{
        store::StoreResult,
        table::Key,
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// The setting's row. It holds `None` once the address was removed.
#[derive(Default, Serialize, Deserialize)]
struct AppRow(Option<String>);

impl Coded for AppRow {}

impl AppRow {
    fn key() -> Key {
        Key::meta("app")
    }

    fn save(&self, tx: &mut Tx<'_>) {
        tx.put(&Self::key(), self);
    }
}

/// The app's URL, if one is set.
pub(crate) fn load(tx: &Tx<'_>) -> StoreResult<Option<String>> {
    let AppRow(url) = tx.get(&AppRow::key())?.unwrap_or_default();
    Ok(url)
}

/// Returns the app's URL, if one is set.
#[derive(Debug)]
pub struct ShowAppAddress;

impl Task for ShowAppAddress {
    type Output = Option<String>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Option<String>> {
        Ok(load(tx)?)
    }
}

/// Sets the app's URL, which the caller has checked, or removes it.
#[derive(Debug)]
pub struct SetAppAddress(pub Option<String>);

impl Task for SetAppAddress {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        AppRow(self.0).save(tx);
        Ok(())
    }
}
