//! Stored rows and lending limits for a person's assistants.
//!
//! An assistant is a peer whose engine runs inside the person's node. The person's engine sees an
//! ordinary relationship, with an extra row that marks it as an assistant. A peer cannot become one
//! by calling itself so. [`crate::engine::host::Host`] runs the engines side by side.

use std::{fmt, time::Duration};

use serde::{Deserialize, Serialize};
use unicode_normalization::UnicodeNormalization;
use zeroize::Zeroize;

pub use crate::model::id::AgentId;
use crate::{
    model::{
        codec::Coded,
        id::RelationshipId,
        limits::{AGENT_LOAN, AGENT_LOAN_MAX, AGENTS_MAX},
        path::Selector,
        purpose::Purpose,
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{
        case::Case,
        petname::{free_petname, is_own_name},
        relationship::{PeerRef, Relationship},
    },
    sharing::{
        ask::Ask,
        grant::{Grant, Terms},
    },
    step::{
        command::{AskView, Mode, NodeKind, PeerState},
        job::Job,
        store::{StoreResult, View},
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// The name by which an assistant's engine knows the person. Their real name is not lent.
pub const PERSON: &str = "person";

impl AgentId {
    /// The id of the assistant that was added under this name.
    #[must_use]
    pub fn of(name: &str) -> Self {
        let hash =
            allod_crypto::sha256(&[b"allod/agent/1", name.nfc().collect::<String>().as_bytes()]);
        Self::from_bytes(std::array::from_fn(|i| hash[i]))
    }

    /// Lists the assistants in a store. This needs no keys, so it also works on a locked node.
    pub fn all(view: &dyn View) -> StoreResult<Vec<Self>> {
        let rows = view.scan(Key::table(Table::Agents).as_bytes(), None, AGENTS_MAX)?;
        Ok(rows
            .into_iter()
            .map(|(key, _)| Self::from_bytes(Key::from_stored(key).last_id()))
            .collect())
    }

    /// The key of this assistant's row in `table`.
    pub(crate) fn key(self, table: Table) -> Key {
        Key::table(table).and(self.as_bytes())
    }
}

/// An assistant's row.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Agent {
    /// The name that its client uses. It stays when the relationship is renamed.
    pub name: String,
    /// The company that runs its model, as the person stated it. `None` if the model runs on this
    /// computer.
    pub company: Option<String>,
    /// The person's relationship with it.
    pub relationship: RelationshipId,
    /// The key prefix of its own rows. It is random, so a later assistant of the same name inherits
    /// nothing.
    pub(crate) space: [u8; 16],
}

impl Coded for Agent {}

impl Agent {
    /// Loads the rows of all assistants.
    pub(crate) fn all(tx: &Tx<'_>) -> StoreResult<Vec<Self>> {
        Ok(tx
            .scan(&Key::table(Table::Agents), None, AGENTS_MAX)?
            .into_iter()
            .map(|(_, row)| row)
            .collect())
    }

    /// Whether this peer is an assistant of ours.
    pub fn is(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<bool> {
        Ok(peer.their_profile.kind == NodeKind::Agent
            && Self::all(tx)?
                .iter()
                .any(|agent| agent.relationship == peer.id))
    }
}

/// The vault of an assistant's engine, as a row that the person's vault seals.
#[derive(Serialize, Deserialize)]
pub(crate) struct VaultRow(#[serde(with = "serde_bytes")] pub(crate) Vec<u8>);

impl Coded for VaultRow {}

impl Drop for VaultRow {
    fn drop(&mut self) {
        self.0.zeroize();
    }
}

impl fmt::Debug for VaultRow {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("VaultRow(..)")
    }
}

/// The duration that an assistant asked for at `at`, rounded up to whole minutes. Without `until`
/// it is the default duration.
#[must_use]
pub fn wished(at: Timestamp, until: Option<Timestamp>) -> Duration {
    let Some(until) = until else {
        return AGENT_LOAN;
    };
    let minutes = until.since(at).as_secs().div_ceil(60).max(1);
    Duration::from_secs(minutes * 60)
}

/// When a grant ends if the person names no time. An assistant gets at most an hour from the
/// approval, whatever it asked for.
pub(crate) fn default_end(
    tx: &Tx<'_>,
    peer: &Relationship,
    ask: &Ask,
) -> StoreResult<Option<Timestamp>> {
    if !Agent::is(tx, peer)? {
        return Ok(ask.until);
    }
    let duration = wished(ask.at, ask.until).min(AGENT_LOAN);
    Ok(Some(tx.wall().after(duration)))
}

/// An assistant is lent only single fields that it asked for, without a copy, and for a day at
/// most.
pub(crate) fn check_terms(tx: &Tx<'_>, peer: &Relationship, terms: &Terms) -> StepResult<()> {
    let latest_end = tx.wall().after(AGENT_LOAN_MAX);
    let ends_in_time = terms.until.is_some_and(|until| until <= latest_end);
    let has_only_single_fields = terms
        .selectors
        .iter()
        .all(|selector| matches!(selector, Selector::Field(_)));
    let suits_agent = terms.ask.is_some()
        && terms.mode == Mode::Reference
        && ends_in_time
        && has_only_single_fields;

    if !suits_agent && Agent::is(tx, peer)? {
        return Err(Refusal::AgentTerms {
            peer: peer.petname.clone(),
        }
        .into());
    }
    Ok(())
}

/// Lists the assistants, each with its petname and the time at which it was added.
#[derive(Debug)]
pub struct List;

impl Task for List {
    type Output = Vec<(Agent, String, Timestamp)>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let mut agents = Vec::new();
        for agent in Agent::all(tx)? {
            let peer = Relationship::load(tx, agent.relationship)?;
            agents.push((agent, peer.petname, peer.since));
        }
        agents.sort_by_key(|(.., since)| *since);
        Ok(agents)
    }
}

/// A field that an assistant may read now.
#[derive(Debug)]
pub struct Loan {
    /// The field's path.
    pub field: String,
    /// The shown id of the grant that lends it.
    pub grant: String,
    /// What it is lent for.
    pub purpose: Purpose,
    /// When the grant ends.
    pub until: Option<Timestamp>,
}

/// Lists an assistant's asks and readable fields, both newest first. It runs in the assistant's
/// engine.
#[derive(Debug)]
pub struct Borrowed;

impl Task for Borrowed {
    type Output = (Vec<AskView>, Vec<Loan>);

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let person = Relationship::named(tx, PERSON)?.id;
        let mut asks = Ask::with(tx, person)?;
        let mut grants = Grant::open_with(tx, person)?;
        asks.sort_by_key(|ask| std::cmp::Reverse(ask.at));
        grants.sort_by_key(|grant| std::cmp::Reverse(grant.not_before));

        let mut fields = Vec::new();
        for grant in grants.iter().filter(|grant| grant.is_active(tx.wall())) {
            for lent in grant
                .selectors
                .iter()
                .filter(|lent| lent.taken_back.is_none())
            {
                fields.push(Loan {
                    field: lent.selector.to_string(),
                    grant: grant.shown.to_string(),
                    purpose: grant.purpose.clone(),
                    until: grant.not_after,
                });
            }
        }

        let asks = asks.iter().map(|ask| ask.view(PERSON)).collect();
        Ok((asks, fields))
    }
}

/// The changes that a [`crate::engine::host::Host`] makes to the person's rows.
#[derive(Debug)]
pub(crate) enum Change {
    /// Checks that an assistant of this name can be added. A removed assistant of that name is
    /// renamed.
    MakeRoom(String),
    Add(Agent),
    Vault(AgentId, VaultRow),
    Remove(AgentId),
}

impl Task for Change {
    type Output = ();

    // Removing an assistant must work on a full disk. Adding one is refused earlier, at its
    // invitation.
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        match self {
            Self::MakeRoom(name) => return make_room(tx, name),
            Self::Add(agent) => tx.put(&AgentId::of(&agent.name).key(Table::Agents), &agent),
            // Old bytes of the store still hold the former vault, so the key that sealed it is
            // rotated.
            Self::Vault(id, vault) => {
                tx.put(&id.key(Table::AgentVaults), &vault);
                Job::reseal(tx, id.as_bytes()[0])?;
            }
            Self::Remove(id) => {
                tx.delete(&id.key(Table::Agents));
                tx.delete(&id.key(Table::AgentVaults));
                Job::reseal(tx, id.as_bytes()[0])?;
            }
        }
        Ok(())
    }
}

/// Makes `name` available for a new assistant, by renaming a removed assistant that still has it.
/// Refuses if the name is invalid or in use, or if there are too many assistants.
fn make_room(tx: &mut Tx<'_>, name: String) -> StepResult<()> {
    if !is_own_name(&name) {
        return Err(Refusal::BadPetname { name }.into());
    }
    if tx.has(&AgentId::of(&name).key(Table::Agents))? {
        return Err(Refusal::AgentNameTaken { name }.into());
    }

    if Agent::all(tx)?.len() >= AGENTS_MAX {
        return Err(Refusal::TooManyAgents {
            most: AGENTS_MAX as u64,
        }
        .into());
    }
    let Some(PeerRef(id)) = tx.get(&Key::petname(tx.petname_tag(&name)))? else {
        return Ok(());
    };

    let mut former = Relationship::load(tx, id)?;
    if former.state != PeerState::Closed || former.their_profile.kind != NodeKind::Agent {
        return Err(Refusal::AgentNameTaken { name }.into());
    }

    let numbered = free_petname(tx, &name)?;
    former.rename(tx, &numbered)
}
