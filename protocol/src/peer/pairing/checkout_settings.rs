//! What a company has set for the checkout of its web shop, beside the checkout code.
//!
//! The company has a checkout while it has both. The engine only stores the page: a customer learns
//! it from the domain's file, and never from the company's node.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::code::CodeRow;
use crate::{
    model::codec::Coded,
    peer::subject,
    step::{
        shard,
        store::StoreResult,
        table::Key,
        task::Task,
        tx::{Note, StepResult, Tx},
    },
};

/// The settings of a checkout.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckoutSettings {
    /// The URL to which a customer's Allod sends her back.
    pub page: String,
    /// Whether the checkout's ask names the recipient `invoice`.
    pub has_invoices: bool,
}

/// The settings' row. It holds `None` once the checkout was removed.
#[derive(Default, Serialize, Deserialize)]
struct SettingsRow(Option<CheckoutSettings>);

impl Coded for SettingsRow {}

impl SettingsRow {
    fn key() -> Key {
        Key::meta("checkout")
    }

    fn save(&self, tx: &mut Tx<'_>) {
        tx.put(&Self::key(), self);
        tx.note(Note::CardsChanged);
    }
}

/// The settings, if there are any.
pub(crate) fn load(tx: &Tx<'_>) -> StoreResult<Option<CheckoutSettings>> {
    let SettingsRow(settings) = tx.get(&SettingsRow::key())?.unwrap_or_default();
    Ok(settings)
}

fn load_checkout_codes(tx: &Tx<'_>) -> StoreResult<Vec<CodeRow>> {
    let mut codes = CodeRow::load_active(tx)?;
    codes.retain(|code| code.is_checkout);
    Ok(codes)
}

/// Returns the settings, if there are any.
#[derive(Debug)]
pub struct ShowSettings;

impl Task for ShowSettings {
    type Output = Option<CheckoutSettings>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        Ok(load(tx)?)
    }
}

/// Stores settings that the caller has checked. An existing checkout code keeps its text, so the
/// files that the company has published go on working.
#[derive(Debug)]
pub struct SaveSettings {
    /// The new settings.
    pub settings: CheckoutSettings,
    /// How long the loan of each later order lasts.
    pub lasts: Duration,
}

impl Task for SaveSettings {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        subject::require_company(tx)?;
        shard::require_first(tx)?;
        SettingsRow(Some(self.settings)).save(tx);

        for mut code in load_checkout_codes(tx)? {
            if let Some(ask) = &mut code.ask {
                ask.duration = Some(self.lasts);
            }
            code.save(tx);
        }
        Ok(())
    }
}

/// Removes the settings, and withdraws every checkout code. The loans of open orders go on.
#[derive(Debug)]
pub struct RemoveSettings;

impl Task for RemoveSettings {
    type Output = ();
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        shard::require_first(tx)?;
        SettingsRow(None).save(tx);
        for mut code in load_checkout_codes(tx)? {
            code.withdraw(tx);
        }
        Ok(())
    }
}
