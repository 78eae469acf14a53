//! A company's review of its keys, logins, counter codes and systems after a restore.

use crate::{
    model::{id::CodeId, refusal::Refusal, time::Timestamp},
    peer::{pairing::code::CodeRow, unreviewed::Unreviewed},
    sharing::{
        api_keys::{self, ApiKey},
        staff::{Login, ProxySecret},
        systems::{self, System},
    },
    step::{
        store::StoreResult,
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// The word that names the list of systems in [`Approve`].
pub const SYSTEMS: &str = "systems";

/// What waits for the review.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Waiting {
    /// The systems that are known, while the company has not said that these are all.
    pub systems: Option<Vec<String>>,
    pub keys: Vec<ApiKey>,
    pub logins: Vec<Login>,
    /// Each code with the time when it was made.
    pub codes: Vec<(CodeId, Timestamp)>,
}

/// Turns off all keys, logins and codes of a company's restored home, and holds its confirmations of purges.
pub(crate) fn begin(tx: &mut Tx<'_>) -> StoreResult<()> {
    let keys = api_keys::all(tx)?.into_iter().map(|key| key.id.into());
    let codes = CodeRow::in_use(tx)?.into_iter().map(|code| code.id.into());
    let logins = Login::all(tx)?.into_iter().map(|login| login.id.into());
    Unreviewed { systems: true, ids: keys.chain(codes).chain(logins).collect() }.save(tx);
    tx.delete(&ProxySecret::key());
    Ok(())
}

/// What waits. A key or a code that was removed or has ended needs no review.
pub fn waiting(tx: &Tx<'_>) -> StoreResult<Waiting> {
    let row = Unreviewed::of(tx)?;
    let names = System::all(tx)?.into_iter().map(|system| system.name);
    let mut keys = api_keys::all(tx)?;
    keys.retain(|key| row.has(key.id) && key.until.is_none_or(|until| tx.wall() < until));
    let codes = CodeRow::in_use(tx)?.into_iter().filter(|code| row.has(code.id)).map(|code| (code.id, code.made));
    let logins = Login::all(tx)?.into_iter().filter(|login| row.has(login.id)).collect();
    Ok(Waiting { systems: row.systems.then(|| names.collect()), keys, logins, codes: codes.collect() })
}

/// Lists what waits for the review.
#[derive(Debug)]
pub struct List;

impl Task for List {
    type Output = Waiting;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Waiting> {
        Ok(waiting(tx)?)
    }
}

/// Turns one key, login or code on again, by the beginning of its id. With [`SYSTEMS`] it says that their list is
/// complete. The output is what still waits.
#[derive(Debug)]
pub struct Approve(pub String);

impl Task for Approve {
    type Output = Waiting;
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Waiting> {
        let (mut row, Waiting { keys, logins, codes, .. }) = (Unreviewed::of(tx)?, waiting(tx)?);
        let keys = keys.iter().map(|key| (key.id.long(), key.id.into()));
        let keys = keys.chain(logins.iter().map(|login| (login.id.long(), login.id.into())));
        let mut fitting: Vec<(String, [u8; 16])> =
            keys.chain(codes.iter().map(|(code, _)| (code.long(), (*code).into()))).collect();
        let has_letters = self.0.split_once('-').is_some_and(|(_, letters)| !letters.is_empty());
        fitting.retain(|(shown, _)| has_letters && shown.starts_with(&self.0));
        match fitting.as_slice() {
            [] if self.0 == SYSTEMS && row.systems => {
                row.systems = false;
                systems::plan_release(tx)?;
            }
            [] => return Err(Refusal::NothingToReview { id: self.0.chars().take(32).collect() }.into()),
            [(_, only)] => row.ids.retain(|id| id != only),
            _ => {
                return Err(Refusal::ambiguous(&self.0, fitting.into_iter().map(|(shown, _)| shown)).into());
            }
        }
        row.save(tx);
        Ok(waiting(tx)?)
    }
}
