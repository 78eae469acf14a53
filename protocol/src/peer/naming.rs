//! Commands that rename a relationship, or give it an account or a customer number.
//!
//! On a company's node, a number is appended to a peer's own name if the company chose that label
//! for another peer. So the company's label means the same customer in every command.

use crate::{
    model::{
        confusable::has_disguised_word, id::RelationshipId, limits::SHORT_TEXT_MAX_BYTES,
        lookup::PeerLookup, refusal::Refusal, value::Value,
    },
    peer::{
        chosen_labels::{ChosenLabels, normalise_label},
        company_key,
        petname::{EVERYBODY, NOBODY, clean_name, find_free_petname},
        relationship::{PeerRef, Relationship},
        subject,
    },
    step::{
        command::PeerState,
        store::StoreResult,
        table::Key,
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// Refuses an account or a customer number that is too long, that `--about` would read as all
/// customers or none, or that could pass for another.
pub(crate) fn check_account(account: &str) -> Result<(), Refusal> {
    Refusal::check_length("account", account, SHORT_TEXT_MAX_BYTES)?;
    let label = account.trim();
    if label.eq_ignore_ascii_case(EVERYBODY) || label.eq_ignore_ascii_case(NOBODY) {
        return Err(Refusal::BadAccount {
            account: account.to_owned(),
        });
    }
    if has_disguised_word(label) {
        return Err(Refusal::LookAlikeLabel {
            label: label.to_owned(),
        });
    }
    Ok(())
}

/// Refuses an account that an invitation could not show as it is. A stranger may have chosen it,
/// and would otherwise make it look like somebody else's, or close the quotation marks around it.
pub(crate) fn check_shown_account(account: &str) -> Result<(), Refusal> {
    let is_misleading = |character: char| {
        character.is_control()
            || super::petname::is_invisible(character)
            || "\"“”„«»".contains(character)
    };
    if account.contains(is_misleading) {
        return Err(Refusal::AccountCannotBeShown {});
    }
    Ok(())
}

/// Makes a label available in a company's home. If a peer has it as its petname only because it
/// called itself so, a number is appended to that petname. Returns the renamed peer, if any.
pub(crate) fn free_label(tx: &mut Tx<'_>, label: &str) -> StoreResult<Option<Relationship>> {
    let label = normalise_label(label);
    let Some(PeerRef(id)) = tx.get(&Key::petname(tx.petname_tag(&label)))? else {
        return Ok(None);
    };
    if !subject::is_company(tx)?
        || ChosenLabels::load_or_default(tx, id)?
            .labels()
            .any(|chosen| chosen == label)
    {
        return Ok(None);
    }

    let mut peer = Relationship::load(tx, id)?;
    let numbered = find_free_petname(tx, &label)?;
    peer.set_petname(tx, &numbered);
    Ok(Some(peer))
}

/// Makes a company's own name available again when we rejoin it. The closed relationship that has
/// the name gets the day on which it began appended, as in `Corner Shop (2026-05-04)`. It keeps the
/// name if our side chose it, or if the company did not prove this `key`.
pub(crate) fn free_name_of_company(tx: &mut Tx<'_>, name: &str, key: &[u8; 32]) -> StoreResult<()> {
    let name = clean_name(name);
    let Some(PeerRef(id)) = tx.get(&Key::petname(tx.petname_tag(&name)))? else {
        return Ok(());
    };

    let mut former = Relationship::load(tx, id)?;
    if former.state == PeerState::Closed
        && company_key::has_key(tx, id, key)?
        && ChosenLabels::peers_with_label(tx, &name)?.is_empty()
    {
        let began = Value::from(former.since).to_string();
        let day = began.split('T').next().unwrap_or_default();
        let dated = find_free_petname(tx, &format!("{name} ({day})"))?;
        former.set_petname(tx, &dated);
    }
    Ok(())
}

/// Renames a peer, and stores the new name as one that our side chose. That may be the name that it
/// has already. A company is refused a name that is another peer's label.
pub(crate) fn rename(tx: &mut Tx<'_>, old: &str, new: &str) -> StepResult<()> {
    let mut peer = Relationship::resolve(tx, old)?;
    let holders = ChosenLabels::peers_with_label(tx, new)?;
    if subject::is_company(tx)? && !holders.is_empty() && !holders.contains(&peer.id) {
        return Err(Refusal::PetnameTaken {
            name: new.to_owned(),
        }
        .into());
    }

    peer.rename(tx, new)?;
    let mut labels = ChosenLabels::load_or_default(tx, peer.id)?;
    labels.name = Some(new.to_owned());
    Ok(labels.save(tx, peer.id)?)
}

/// Sets or removes the account of a company's customer. Its output is the relationship's id.
#[derive(Debug)]
pub struct SetAccount {
    /// The customer.
    pub peer: PeerLookup,
    /// The new account, or `None` to remove it.
    pub account: Option<String>,
}

impl Task for SetAccount {
    type Output = RelationshipId;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<RelationshipId> {
        let id = prepare_label(tx, &self.peer, self.account.as_deref())?;
        let mut labels = ChosenLabels::load_or_default(tx, id)?;
        labels.account = self.account;
        labels.save(tx, id)?;
        Ok(id)
    }
}

/// Sets or removes the customer number of a company's customer. Its output is the relationship's
/// id.
#[derive(Debug)]
pub struct SetCustomer {
    /// The customer.
    pub peer: PeerLookup,
    /// The new number, or `None` to remove it.
    pub customer: Option<String>,
}

impl Task for SetCustomer {
    type Output = RelationshipId;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<RelationshipId> {
        let id = prepare_label(tx, &self.peer, self.customer.as_deref())?;
        let mut labels = ChosenLabels::load_or_default(tx, id)?;
        labels.customer = self.customer;
        labels.save(tx, id)?;
        Ok(id)
    }
}

/// Gives a customer the account and the customer number of an invitation that she has used, unless
/// she has either already. Returns the labels that she has afterwards.
pub(crate) fn adopt_labels(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    account: Option<String>,
    customer: Option<String>,
) -> StepResult<ChosenLabels> {
    let mut labels = ChosenLabels::load_or_default(tx, peer.id)?;
    if !labels.has_number() {
        for label in account.iter().chain(&customer) {
            prepare_label(tx, &peer.id.into(), Some(label))?;
        }
        labels.account = account;
        labels.customer = customer;
        labels.clone().save(tx, peer.id)?;
        ChosenLabels::queue_linking(tx, peer.id)?;
    }
    Ok(labels)
}

/// Finds the customer who is to get an account or a customer number, validates that label, and
/// renames any other peer that only called itself so. Returns the customer's id.
fn prepare_label(
    tx: &mut Tx<'_>,
    peer: &PeerLookup,
    label: Option<&str>,
) -> StepResult<RelationshipId> {
    if !subject::is_company(tx)? {
        return Err(Refusal::OnlyCompaniesHaveAccounts {}.into());
    }

    let peer = Relationship::look_up(tx, peer)?;
    if let Some(label) = label {
        check_account(label)?;
        if normalise_label(label) != peer.petname {
            free_label(tx, label)?;
        }
    }
    Ok(peer.id)
}
