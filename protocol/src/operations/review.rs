//! A company's review of its keys, logins, counter codes, systems, mirror and gifts after a
//! restore.

use crate::{
    model::{id::CodeId, refusal::Refusal, time::Timestamp},
    peer::{
        domain,
        pairing::code::CodeRow,
        unreviewed::{Giving, Unreviewed},
    },
    sharing::{
        api_keys::{self, ApiKey},
        staff::{Login, ProxySecret},
        systems::{self, MIRROR, System},
    },
    step::{
        job::Job,
        store::StoreResult,
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// The word that names the list of systems in [`Approve`].
pub const SYSTEMS: &str = "systems";
/// The word that names what the company gives and lends, such as its invoices.
pub const GIFTS: &str = "gifts";
/// The word that names everything that waits.
pub const ALL: &str = "all";

/// What waits for the review.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Waiting {
    /// The systems that are known, while the company has not said that these are all.
    pub systems: Option<Vec<String>>,
    pub keys: Vec<ApiKey>,
    pub logins: Vec<Login>,
    /// Each code with the time when it was made.
    pub codes: Vec<(CodeId, Timestamp)>,
    /// Whether there is a mirror, and it is not written to.
    pub mirror: bool,
    /// Whether gifts and loans to customers are on hold.
    pub gifts: bool,
    /// When this home was last restored. It stays after the review.
    pub restored: Option<Timestamp>,
    /// The company's web site, where it can publish the key that ends its customers' pause.
    pub site: Option<String>,
}

/// Turns off all keys, logins and codes of a company's restored home, and holds its mirror, its
/// gifts and its confirmations of purges.
pub(crate) fn begin(tx: &mut Tx<'_>) -> StoreResult<()> {
    let keys = api_keys::all(tx)?.into_iter().map(|key| key.id.into());
    let codes = CodeRow::in_use(tx)?.into_iter().map(|code| code.id.into());
    let logins = Login::all(tx)?.into_iter().map(|login| login.id.into());
    let ids = keys.chain(codes).chain(logins).collect();
    let at = Some(tx.wall());
    let mirror = System::all(tx)?.iter().any(|system| system.name == MIRROR);
    Unreviewed {
        systems: true,
        ids,
        mirror,
        giving: Giving::Unreviewed,
        at,
    }
    .save(tx);
    tx.delete(&ProxySecret::key());
    Ok(())
}

/// What waits. A key or a code that was removed or has ended needs no review.
pub fn waiting(tx: &Tx<'_>) -> StoreResult<Waiting> {
    let row = Unreviewed::of(tx)?;
    let names = System::all(tx)?.into_iter().map(|system| system.name);
    let mut keys = api_keys::all(tx)?;
    keys.retain(|key| row.has(key.id) && key.until.is_none_or(|until| tx.wall() < until));
    let codes = CodeRow::in_use(tx)?
        .into_iter()
        .filter(|code| row.has(code.id))
        .map(|code| (code.id, code.made));
    let logins = Login::all(tx)?
        .into_iter()
        .filter(|login| row.has(login.id))
        .collect();

    Ok(Waiting {
        systems: row.systems.then(|| names.collect()),
        keys,
        logins,
        codes: codes.collect(),
        mirror: row.mirror,
        gifts: row.giving == Giving::Unreviewed,
        restored: row.at,
        site: domain::own_name(tx)?,
    })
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

/// Turns one key, login or code on again, by the beginning of its id. With [`SYSTEMS`] it says that
/// their list is complete. [`MIRROR`] and [`GIFTS`] let those go on, and [`ALL`] does all of this.
/// The output is what still waits.
#[derive(Debug)]
pub struct Approve(pub String);

impl Task for Approve {
    type Output = Waiting;
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Waiting> {
        let mut row = Unreviewed::of(tx)?;
        let Waiting {
            keys,
            logins,
            codes,
            ..
        } = waiting(tx)?;
        let keys = keys.iter().map(|key| (key.id.long(), key.id.into()));
        let keys = keys.chain(
            logins
                .iter()
                .map(|login| (login.id.long(), login.id.into())),
        );
        let mut fitting: Vec<(String, [u8; 16])> = keys
            .chain(codes.iter().map(|(code, _)| (code.long(), (*code).into())))
            .collect();
        let has_letters = self
            .0
            .split_once('-')
            .is_some_and(|(_, letters)| !letters.is_empty());
        fitting.retain(|(shown, _)| has_letters && shown.starts_with(&self.0));

        match fitting.as_slice() {
            [] if self.0 == ALL => {
                row.ids = Vec::new();
                row.mirror = false;
                approve_systems(tx, &mut row)?;
                approve_gifts(tx, &mut row);
            }
            [] if self.0 == SYSTEMS && row.systems => approve_systems(tx, &mut row)?,
            [] if self.0 == MIRROR && row.mirror => row.mirror = false,
            [] if self.0 == GIFTS && row.giving == Giving::Unreviewed => {
                approve_gifts(tx, &mut row)
            }
            [] => {
                return Err(Refusal::NothingToReview {
                    id: self.0.chars().take(32).collect(),
                }
                .into());
            }
            [(_, only)] => row.ids.retain(|id| id != only),
            _ => {
                return Err(Refusal::ambiguous(
                    &self.0,
                    fitting.into_iter().map(|(shown, _)| shown),
                )
                .into());
            }
        }

        row.save(tx);
        Ok(waiting(tx)?)
    }
}

fn approve_systems(tx: &mut Tx<'_>, row: &mut Unreviewed) -> StoreResult<()> {
    if std::mem::take(&mut row.systems) {
        systems::plan_release(tx)
    } else {
        Ok(())
    }
}

/// A job resumes the customers who were heard already. The others follow when they are.
fn approve_gifts(tx: &mut Tx<'_>, row: &mut Unreviewed) {
    if row.giving == Giving::Unreviewed {
        row.giving = Giving::Approved;
        Job::GiveAgain { after: None }.start(tx);
    }
}
