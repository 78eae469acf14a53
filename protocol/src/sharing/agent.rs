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
        limits::{AGENT_GRANT_DURATION, AGENT_GRANT_DURATION_MAX, AGENTS_MAX},
        path::Selector,
        purpose::Purpose,
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{
        case::Case,
        doubts::{Approval, ClaimId},
        petname::{find_free_petname, is_valid_node_name},
        relationship::{PeerRef, Relationship},
    },
    sharing::{
        ask::Ask,
        grant::{Grant, GrantTerms},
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
    pub fn from_name(name: &str) -> Self {
        let hash =
            allod_crypto::sha256(&[b"allod/agent/1", name.nfc().collect::<String>().as_bytes()]);
        Self::from_bytes(std::array::from_fn(|i| hash[i]))
    }

    /// Lists the assistants in a store. This needs no keys, so it also works on a locked node.
    pub fn load_all(view: &dyn View) -> StoreResult<Vec<Self>> {
        let rows = view.scan(Key::table(Table::Agents).as_bytes(), None, AGENTS_MAX)?;
        Ok(rows
            .into_iter()
            .map(|(key, _)| Self::from_bytes(Key::from_stored(key).last_id()))
            .collect())
    }

    /// The key of this assistant's row in `table`.
    pub(crate) fn key(self, table: Table) -> Key {
        Key::table(table).join(self.as_bytes())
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
    pub(crate) key_prefix: [u8; 16],
}

impl Coded for Agent {}

impl Agent {
    /// Loads the rows of all assistants.
    pub(crate) fn load_all(tx: &Tx<'_>) -> StoreResult<Vec<Self>> {
        Ok(tx
            .scan(&Key::table(Table::Agents), None, AGENTS_MAX)?
            .into_iter()
            .map(|(_, row)| row)
            .collect())
    }

    /// Whether this peer is an assistant of ours.
    pub fn is_agent(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<bool> {
        Ok(peer.their_profile.kind == NodeKind::Agent
            && Self::load_all(tx)?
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
pub fn requested_duration(at: Timestamp, until: Option<Timestamp>) -> Duration {
    let Some(until) = until else {
        return AGENT_GRANT_DURATION;
    };
    let minutes = until.since(at).as_secs().div_ceil(60).max(1);
    Duration::from_secs(minutes * 60)
}

/// For how long an assistant gets what it asked for at `at`, unless the person names an end.
#[must_use]
pub fn default_duration(at: Timestamp, until: Option<Timestamp>) -> Duration {
    requested_duration(at, until).min(AGENT_GRANT_DURATION)
}

/// Returns the end time for a grant that answers `ask`, if the person names none. `None` means no
/// end.
///
/// An ordinary peer gets the end that it asked for. An assistant gets at most an hour from the
/// approval.
pub(crate) fn default_end(
    tx: &Tx<'_>,
    peer: &Relationship,
    ask: &Ask,
) -> StoreResult<Option<Timestamp>> {
    if !Agent::is_agent(tx, peer)? {
        return Ok(ask.until);
    }
    Ok(Some(tx.wall().after(default_duration(ask.at, ask.until))))
}

/// Refuses the terms of a new grant if `peer` is an assistant and they exceed an assistant's
/// limits. The grant must answer an ask, name only single fields, allow only live reads, and end
/// within a day. Other peers always pass.
pub(crate) fn check_terms(tx: &Tx<'_>, peer: &Relationship, terms: &GrantTerms) -> StepResult<()> {
    let latest_end = tx.wall().after(AGENT_GRANT_DURATION_MAX);
    let ends_in_time = terms.until.is_some_and(|until| until <= latest_end);
    let has_only_single_fields = terms
        .selectors
        .iter()
        .all(|selector| matches!(selector, Selector::Field(_)));
    let suits_agent = terms.ask.is_some()
        && terms.mode == Mode::Reference
        && ends_in_time
        && has_only_single_fields;

    if !suits_agent && Agent::is_agent(tx, peer)? {
        return Err(Refusal::AgentTerms {
            peer: peer.petname.clone(),
        }
        .into());
    }
    Ok(())
}

/// Lists the assistants, each with its petname and the time at which it was added.
#[derive(Debug)]
pub struct ListAgents;

impl Task for ListAgents {
    type Output = Vec<(Agent, String, Timestamp)>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let mut agents = Vec::new();
        for agent in Agent::load_all(tx)? {
            let peer = Relationship::load(tx, agent.relationship)?;
            agents.push((agent, peer.petname, peer.since));
        }
        agents.sort_by_key(|(.., since)| *since);
        Ok(agents)
    }
}

/// A field that an assistant may read now.
#[derive(Debug)]
pub struct ReadableField {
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
pub struct ListAsksAndFields;

impl Task for ListAsksAndFields {
    type Output = (Vec<AskView>, Vec<ReadableField>);

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let person = Relationship::resolve(tx, PERSON)?.id;
        let mut asks = Ask::load_all_with(tx, person)?;
        let mut grants = Grant::load_open_with(tx, person)?;
        asks.sort_by_key(|ask| std::cmp::Reverse(ask.at));
        grants.sort_by_key(|grant| std::cmp::Reverse(grant.not_before));

        let mut fields = Vec::new();
        for grant in grants.iter().filter(|grant| grant.is_active(tx.wall())) {
            for lent in grant
                .selectors
                .iter()
                .filter(|lent| lent.revoked_at.is_none())
            {
                fields.push(ReadableField {
                    field: lent.selector.to_string(),
                    grant: grant.shown_id.to_string(),
                    purpose: grant.purpose.clone(),
                    until: grant.not_after,
                });
            }
        }

        let asks = asks.iter().map(|ask| ask.view(PERSON)).collect();
        Ok((asks, fields))
    }
}

/// Has an assistant say yes to the person's restore in advance. It comes from the same backup, so
/// it has no reason to doubt her.
#[derive(Debug)]
pub(crate) struct BelievePerson(pub(crate) ClaimId);

impl Task for BelievePerson {
    type Output = ();
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        let Self(claim) = self;
        let mut person = Relationship::resolve(tx, PERSON)?;
        person.doubts.approval = Some(Approval {
            words: claim.words(),
            claim: Some(claim),
            at: tx.wall(),
        });
        person.save(tx);
        Ok(())
    }
}

/// The changes that a [`crate::engine::host::Host`] makes to the person's rows.
#[derive(Debug)]
pub(crate) enum AgentChange {
    /// Checks that an assistant of this name can be added. A removed assistant of that name is
    /// renamed.
    FreeName(String),
    Add(Agent),
    StoreVault(AgentId, VaultRow),
    Remove(AgentId),
}

impl Task for AgentChange {
    type Output = ();

    // Removing an assistant must work on a full disk. Adding one is refused earlier, at its
    // invitation.
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        match self {
            Self::FreeName(name) => return free_name(tx, name),
            Self::Add(agent) => tx.put(&AgentId::from_name(&agent.name).key(Table::Agents), &agent),
            // Old bytes of the store still hold the former vault, so the key that sealed it is
            // rotated.
            Self::StoreVault(id, vault) => {
                tx.put(&id.key(Table::AgentVaults), &vault);
                Job::schedule_reseal(tx, id.as_bytes()[0])?;
            }
            Self::Remove(id) => {
                tx.delete(&id.key(Table::Agents));
                tx.delete(&id.key(Table::AgentVaults));
                Job::schedule_reseal(tx, id.as_bytes()[0])?;
            }
        }
        Ok(())
    }
}

/// Makes `name` available for a new assistant, by renaming a removed assistant that still has it.
/// Refuses if the name is invalid or in use, or if there are too many assistants.
fn free_name(tx: &mut Tx<'_>, name: String) -> StepResult<()> {
    if !is_valid_node_name(&name) {
        return Err(Refusal::BadPetname { name }.into());
    }
    if tx.has(&AgentId::from_name(&name).key(Table::Agents))? {
        return Err(Refusal::AgentNameTaken { name }.into());
    }

    if Agent::load_all(tx)?.len() >= AGENTS_MAX {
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

    let numbered = find_free_petname(tx, &name)?;
    former.rename(tx, &numbered)
}
