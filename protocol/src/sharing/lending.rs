//! The lender's side of a new grant: checks its terms, makes its keys, and writes its entry.

use allod_crypto::{SecretKey, Zeroizing};

use crate::{
    model::{
        answer::names_an_answer,
        id::{GrantId, RelationshipId},
        limits::READS_PER_HOUR,
        path::Selector,
        refusal::Refusal,
    },
    peer::{
        about,
        budget::{self, Budget},
        case::Case,
        log,
        platform::Platform,
        relationship::Relationship,
    },
    record,
    sharing::{
        agent::Agent,
        agreement,
        ask::Ask,
        delivery,
        field_keys::{FieldKeyRow, keys_payload},
        flight, gift,
        grant::{Grant, Terms, check_terms},
        recipients, sweeps,
        terms::{choice::agreement_for, receipt},
    },
    step::{
        command::{Direction, Mode},
        secret::StoredKey,
        table::Key,
        tx::{StepResult, Tx},
    },
    wire::body::Granted,
};

/// Creates a grant: stores it, appends its entry with the field keys, and marks its values as due.
/// Nothing is delivered here.
///
/// # Errors
/// `StepError::Refused` if the terms are invalid, or a named field is missing or is about another
/// peer.
pub fn give(tx: &mut Tx<'_>, relationship: &Relationship, terms: Terms) -> StepResult<Grant> {
    let platform = check_new_grant(tx, relationship, &terms)?;
    let lease = match (terms.mode, terms.lease) {
        (Mode::Follow, lease) => Some(lease.unwrap_or(platform.default_lease())),
        (Mode::Once | Mode::Reference | Mode::Give, None) => None,
        (mode, Some(_)) => {
            return Err(Refusal::NoLease {
                mode: mode.as_str().to_owned(),
            }
            .into());
        }
    };

    let agreement = match terms.agreement {
        Some(hash) => hash,
        None => agreement_for(tx, relationship, &terms.purpose, terms.ask, None)?,
    };
    let mut named = Vec::new();
    if let Some(id) = terms.ask
        && let Some(ask) = Ask::find(tx, relationship.id, id)?
    {
        named = recipients::of_selectors(&ask.recipients, &terms.selectors);
    }
    let agreement = if !agreement::is_built_in(&agreement) {
        agreement
    } else if named.is_empty() {
        agreement::built_in()
    } else {
        agreement::with_recipients()
    };

    let weight = budget::weight(&terms.selectors, &[]) + recipients::weight(&named);
    if Budget::OurGrants
        .charge(tx, relationship, weight)?
        .is_none()
    {
        return Err(Refusal::TooManyGrants {
            peer: relationship.petname.clone(),
        }
        .into());
    }

    let body = Granted {
        grant: GrantId::random(tx.rng),
        ask: terms.ask,
        selectors: terms.selectors,
        purpose: terms.purpose,
        mode: terms.mode,
        not_before: tx.wall(),
        not_after: terms.until,
        lease_ms: lease.map(|lease| u64::try_from(lease.as_millis()).expect("leases are capped")),
        reads_per_hour: if terms.mode == Mode::Reference {
            READS_PER_HOUR
        } else {
            0
        },
        agreement,
    };
    let mut grant = Grant::new(relationship.id, Direction::Given, body.clone());
    grant.recipients = named;
    grant.gifts_before = gift::count(tx)?;
    let indexes = grant.live_selectors();

    let payload = (grant.mode != Mode::Reference).then(|| generate_keys(tx, &grant, &indexes));
    let keys = payload.as_ref().map(|payload| payload.as_slice());
    let extras = grant
        .extras()
        .with_some(sweeps::spent(tx, relationship.id)?);
    let sequence = log::append_with(tx, relationship, &body, &extras, keys)?;
    grant.granted_in = Some((log::own(tx, relationship)?.log, sequence));

    if payload.is_some() {
        flight::note_flight(tx, relationship, &mut grant, sequence)?;
        for index in indexes {
            delivery::due_from_the_start(tx, &mut grant, index);
        }
    }

    grant.begin(tx)?;
    receipt::sign(tx, relationship, &grant)?;
    Ok(grant)
}

/// Refuses terms under which we may not lend to this peer. Returns our platform.
fn check_new_grant(
    tx: &Tx<'_>,
    relationship: &Relationship,
    terms: &Terms,
) -> StepResult<Platform> {
    if relationship.doubts.paused_until.is_some() {
        let peer = relationship.petname.clone();
        return Err(Refusal::PeerPaused { peer }.into());
    }
    if tx.has(&Key::device(relationship.id))? {
        let peer = relationship.petname.clone();
        return Err(Refusal::LendingToDevice { peer }.into());
    }

    let platform = Platform::of(tx)?;
    if platform == Platform::Phone && terms.mode == Mode::Reference {
        return Err(Refusal::ReferenceOnPhone {}.into());
    }

    check_terms(&terms.selectors, terms.until, terms.lease, tx.wall())?;
    crate::sharing::agent::check_terms(tx, relationship, terms)?;
    if terms.mode == Mode::Give && !about::is_companys(tx)? {
        return Err(Refusal::OnlyCompaniesGive {}.into());
    }
    if names_an_answer(&terms.selectors)
        && terms.mode != Mode::Once
        && !Agent::is(tx, relationship)?
    {
        return Err(Refusal::AnswersOnce {}.into());
    }

    for selector in &terms.selectors {
        check_lendable(tx, Some(relationship.id), selector)?;
    }
    Ok(platform)
}

/// Generates and stores the first key of each selector. Returns the keys as a payload.
fn generate_keys(tx: &mut Tx<'_>, grant: &Grant, indexes: &[u16]) -> Zeroizing<Vec<u8>> {
    let mut keys = Vec::with_capacity(indexes.len());
    for index in indexes {
        let key = SecretKey::random(tx.rng);
        let row = FieldKeyRow(StoredKey::keep(&key));
        tx.put(&Key::field_key(grant.scoped(), *index, 0), &row);
        keys.push(*key.expose());
    }
    keys_payload(keys)
}

/// Moves computed answers into terms of their own, which lend them once, so that the rest can
/// follow changes. An assistant reads all of it live, under one grant.
pub(crate) fn split(
    tx: &Tx<'_>,
    peer: &Relationship,
    terms: Terms,
) -> StepResult<(Terms, Option<Terms>)> {
    if !names_an_answer(&terms.selectors) || Agent::is(tx, peer)? {
        return Ok((terms, None));
    }

    check_terms(&terms.selectors, terms.until, terms.lease, tx.wall())?;
    let (computed, rest): (Vec<_>, Vec<_>) = terms
        .selectors
        .iter()
        .cloned()
        .partition(|selector| selector.kind().is_computed());
    let answers = Terms {
        selectors: computed,
        mode: Mode::Once,
        lease: None,
        ..terms.clone()
    };

    if !rest.is_empty() {
        let rest = Terms {
            selectors: rest,
            ..terms
        };
        Ok((rest, Some(answers)))
    } else if terms.ask.is_some() {
        // The ask's mode was for the fields that were left out.
        Ok((answers, None))
    } else {
        Ok((terms, None))
    }
}

/// Refuses a named field that has no value, or that is about another peer.
pub(crate) fn check_lendable(
    tx: &Tx<'_>,
    peer: Option<RelationshipId>,
    selector: &Selector,
) -> StepResult<()> {
    let Selector::Field(path) = selector else {
        return Ok(());
    };
    if !path.record.kind.is_computed() {
        record::field(tx, path)?;
    } else if record::present(tx, path)?.is_none() {
        return Err(Refusal::AnswerNotComputed { path: path.text() }.into());
    }
    about::refuse_another(tx, peer, path)
}
