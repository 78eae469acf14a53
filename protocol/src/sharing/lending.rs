//! The lender's side of a new grant: checks its terms, makes its keys, and writes its entry.

use allod_crypto::{SecretKey, Zeroizing};

use crate::{
    model::{
        answer::includes_computed_answer,
        id::{GrantId, RelationshipId},
        limits::{LEASE_MAX, READS_PER_HOUR, SELECTORS_MAX},
        path::{RecordPath, Selector},
        postal,
        refusal::Refusal,
    },
    peer::{
        budget::{self, Budget},
        case::Case,
        log,
        platform::Platform,
        relationship::Relationship,
        subject,
    },
    record,
    sharing::{
        agent::Agent,
        agreement,
        ask::Ask,
        delivery,
        field_keys::{FieldKeyRow, encode_keys},
        flight, gift,
        grant::{Grant, GrantTerms, check_terms},
        lent_address, recipients, sweeps,
        terms::{choice::agreement_for, receipt},
    },
    step::{
        command::{Direction, Mode, Parcel},
        secret::StoredKey,
        store::StoreResult,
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
pub fn create_grant(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    terms: GrantTerms,
) -> StepResult<Grant> {
    let ask = match terms.ask {
        Some(id) => Ask::find(tx, relationship.id, id)?,
        None => None,
    };
    let is_for_order = ask.as_ref().is_some_and(|ask| ask.is_for_order);
    if is_for_order {
        check_order_terms(tx, &terms)?;
    }
    let platform = check_new_grant(tx, relationship, &terms, is_for_order)?;
    let lease = terms.lease.or(platform.default_lease(terms.mode));

    let agreement = match terms.agreement {
        Some(hash) => hash,
        None => agreement_for(tx, relationship, &terms.purpose, terms.ask, None)?,
    };
    // The grant names those recipients of its ask that get any of the lent selectors.
    let mut named = Vec::new();
    let mut order = None;
    if let Some(ask) = ask {
        order = ask.order;
        named =
            recipients::narrow_to_selectors(&recipients::widen(ask.recipients), &terms.selectors);
    }
    // The built-in agreement has a separate text for grants that name recipients.
    let agreement = if !agreement::is_built_in(&agreement) {
        agreement
    } else if named.is_empty() {
        agreement::built_in_hash()
    } else {
        agreement::with_recipients_hash()
    };

    let weight = budget::cost_bytes(&terms.selectors, &[]) + recipients::weight(&named);
    if Budget::OurGrants
        .charge(tx, relationship, weight)?
        .is_none()
    {
        return Err(Refusal::TooManyGrants {
            peer: relationship.petname.clone(),
        }
        .into());
    }

    let lends_address = terms.selectors.iter().any(postal::selects_home_line);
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
    if is_for_order {
        grant.parcel = Some(Parcel {
            order,
            ..Parcel::new(&relationship.tag, grant.id)
        });
    }
    if lends_address {
        grant.address = Some(terms.address).filter(|record| *record != postal::home());
        grant.address_number = lent_address::number_for(tx, &grant)?;
    }
    grant.gifts_before = gift::load_counter(tx)?;
    let indexes = grant.live_indexes();

    let payload = (grant.mode != Mode::Reference).then(|| generate_keys(tx, &grant, &indexes));
    let keys = payload.as_ref().map(|payload| payload.as_slice());
    let extras = grant
        .extras()
        .with_optional(sweeps::spent_extra(tx, relationship.id)?);
    let sequence = log::append_with_extras(tx, relationship, &body, &extras, keys)?;
    grant.granted_in = Some((log::load_own(tx, relationship)?.log, sequence));

    if payload.is_some() {
        flight::mark_in_flight(tx, relationship, &mut grant, sequence)?;
        for index in indexes {
            delivery::mark_all_due(tx, &mut grant, index);
        }
    }

    grant.insert(tx)?;
    receipt::send_signature(tx, relationship, &grant)?;
    Ok(grant)
}

/// Refuses terms that an order's loan can't have (`docs/protocol/checkout.md`). It gives the shop a
/// copy, and ends within the longest lease. A saved address needs a name for the label.
pub(crate) fn check_order_terms(tx: &Tx<'_>, terms: &GrantTerms) -> StepResult<()> {
    if !matches!(terms.mode, Mode::Follow | Mode::Once) {
        return Err(Refusal::OrderMode {}.into());
    }
    let latest = tx.wall().after(LEASE_MAX);
    if terms.until.is_none_or(|until| until > latest) {
        let days = LEASE_MAX.as_secs() / 86_400;
        return Err(Refusal::OrderTooLong { days }.into());
    }
    if terms.address == postal::home() {
        return Ok(());
    }

    let path = postal::source_for_order(&terms.address, &postal::home_name());
    let recipient = record::current_value(tx, &path)?;
    if recipient.is_none_or(|present| present.value.to_string().trim().is_empty()) {
        let record = terms.address.to_string();
        return Err(Refusal::CheckoutNeedsRecipient { record }.into());
    }
    Ok(())
}

/// Refuses a new grant if we may not lend to this peer, or not on these terms. Returns the platform
/// that we run on, which decides the default lease.
fn check_new_grant(
    tx: &Tx<'_>,
    relationship: &Relationship,
    terms: &GrantTerms,
    is_for_order: bool,
) -> StepResult<Platform> {
    if tx.has(&Key::device(relationship.id))? {
        let peer = relationship.petname.clone();
        return Err(Refusal::LendingToDevice { peer }.into());
    }

    let platform = Platform::load(tx)?;
    if platform == Platform::Phone && terms.mode == Mode::Reference {
        return Err(Refusal::ReferenceOnPhone {}.into());
    }

    check_terms(&terms.selectors, terms.until, terms.lease, tx.wall())?;
    if terms.lease.is_some() && !terms.mode.is_leased() {
        let mode = terms.mode.as_str().to_owned();
        return Err(Refusal::NoLease { mode }.into());
    }
    crate::sharing::agent::check_terms(tx, relationship, terms)?;
    if terms.mode == Mode::Give && !subject::is_company(tx)? {
        return Err(Refusal::OnlyCompaniesGive {}.into());
    }
    if includes_computed_answer(&terms.selectors)
        && terms.mode != Mode::Once
        && !Agent::is_agent(tx, relationship)?
    {
        return Err(Refusal::AnswersOnce {}.into());
    }

    let name = Selector::Field(postal::home_name());
    let has_recipient = is_for_order && terms.address != postal::home();
    for selector in &terms.selectors {
        // `check_order_terms` has checked the recipient, who takes the place of her name.
        if has_recipient && *selector == name {
            continue;
        }
        check_lendable(
            tx,
            Some(relationship.id),
            &terms.address,
            selector,
            &terms.selectors,
        )?;
    }
    Ok(platform)
}

/// Generates and stores the first key of each selector. Returns the keys as a payload.
fn generate_keys(tx: &mut Tx<'_>, grant: &Grant, indexes: &[u16]) -> Zeroizing<Vec<u8>> {
    let mut keys = Vec::with_capacity(indexes.len());
    for index in indexes {
        let key = SecretKey::random(tx.rng);
        let row = FieldKeyRow(StoredKey::from_key(&key));
        tx.put(&Key::field_key(grant.scoped(), *index, 0), &row);
        keys.push(*key.expose());
    }
    encode_keys(keys)
}

/// Splits the terms of a new grant in two if they mix computed answers with other fields. Computed
/// answers can only be lent once, while the other fields may follow changes.
///
/// Returns the terms of the main grant, and those of a second grant for the answers if one is
/// needed. An assistant reads everything live, so its terms are never split.
pub(crate) fn split_off_answers(
    tx: &Tx<'_>,
    peer: &Relationship,
    terms: GrantTerms,
) -> StepResult<(GrantTerms, Option<GrantTerms>)> {
    if !includes_computed_answer(&terms.selectors) || Agent::is_agent(tx, peer)? {
        return Ok((terms, None));
    }

    check_terms(&terms.selectors, terms.until, terms.lease, tx.wall())?;
    let (computed, rest): (Vec<_>, Vec<_>) = terms
        .selectors
        .iter()
        .cloned()
        .partition(|selector| selector.kind().is_computed());
    let answers = GrantTerms {
        selectors: computed,
        mode: Mode::Once,
        ..terms.clone()
    };

    if !rest.is_empty() {
        let rest = GrantTerms {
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

/// Refuses to lend a single field that has no value, or whose record is about another peer than
/// `peer`. A column always passes, and so does an empty line of an address that `all` lend whole.
/// `address` fills the lines of `contact/me`, and is not also lent under its own path.
pub(crate) fn check_lendable(
    tx: &Tx<'_>,
    peer: Option<RelationshipId>,
    address: &RecordPath,
    selector: &Selector,
    all: &[Selector],
) -> StepResult<()> {
    let Selector::Field(path) = selector else {
        return Ok(());
    };
    lent_address::reject_removed(address, selector)?;
    let source = postal::source_of(address, path);
    if source != *path && all.contains(&Selector::Field(source.clone())) {
        return Err(Refusal::BadSelection {
            most: SELECTORS_MAX as u64,
        }
        .into());
    }

    if !path.record.kind.is_computed() {
        if !is_in_lendable_address(tx, address, selector, all)? {
            record::read_field(tx, &source)?;
        }
    } else if record::current_value(tx, path)?.is_none() {
        return Err(Refusal::AnswerNotComputed { path: path.text() }.into());
    }
    subject::reject_other_subject(tx, peer, path)
}

/// Whether `selector` is a line of an address that `all` cover whole, and that has a line with a
/// value. `address` fills the lines of `contact/me`.
pub(crate) fn is_in_lendable_address(
    tx: &Tx<'_>,
    address: &RecordPath,
    selector: &Selector,
    all: &[Selector],
) -> StoreResult<bool> {
    let Selector::Field(path) = selector else {
        return Ok(false);
    };
    if !postal::is_in_whole_address(selector, all) {
        return Ok(false);
    }
    lent_address::has_any_line(tx, &postal::source_of(address, path).record)
}

/// The terms of a grant that lends whole the addresses of which `grant` lacks lines. It has the
/// same address, purpose, mode, end, agreement and recipients.
///
/// # Errors
/// `StepError::Refused` if the grant has ended, or lacks no line.
pub(crate) fn terms_to_complete(tx: &Tx<'_>, grant: &Grant) -> StepResult<GrantTerms> {
    let terms = terms_of_running(tx, grant)?;
    let lent = &terms.selectors;
    let missing = postal::missing_lines(lent);
    let mut selectors = postal::widen(lent);
    selectors.retain(|line| {
        missing
            .iter()
            .any(|other| postal::are_of_one_address(line, other))
    });
    check_terms(&selectors, None, None, tx.wall())?;
    Ok(GrantTerms { selectors, ..terms })
}

/// The terms of a grant that takes the place of `grant`, and lends the address in `record`. It
/// leaves out the other fields that have no value any more.
///
/// # Errors
/// `StepError::Refused` if the grant has ended or lends no line of `contact/me`, or if the record
/// is not one of her addresses.
pub(crate) fn terms_with_address(
    tx: &Tx<'_>,
    grant: &Grant,
    record: RecordPath,
) -> StepResult<GrantTerms> {
    let terms = terms_of_running(tx, grant)?;
    if !terms.selectors.iter().any(postal::selects_home_line) {
        let id = grant.shown_id.to_string();
        return Err(Refusal::NoAddressLent { id }.into());
    }
    let address = lent_address::resolve(tx, None, None, &terms.selectors, Some(record))?;

    let mut selectors = Vec::new();
    for selector in &terms.selectors {
        let is_gone = match selector {
            Selector::Field(path) if !postal::is_home_line(path) => {
                record::current_value(tx, path)?.is_none()
                    && !is_in_lendable_address(tx, &address, selector, &terms.selectors)?
            }
            _ => false,
        };
        if !is_gone {
            selectors.push(selector.clone());
        }
    }
    Ok(GrantTerms {
        selectors,
        address,
        ..terms
    })
}

/// The terms on which a grant of ours lends now. It refuses one that has ended, or is an order's.
fn terms_of_running(tx: &Tx<'_>, grant: &Grant) -> StepResult<GrantTerms> {
    if grant.parcel.is_some() {
        return Err(Refusal::OrderIsFixed {}.into());
    }
    if !grant.is_lending(tx.wall()) {
        return Err(Refusal::GrantIsOver {
            id: grant.shown_id.to_string(),
            state: grant.state(tx.wall()).as_str().to_owned(),
        }
        .into());
    }

    Ok(GrantTerms {
        selectors: grant.selectors_at(&grant.live_indexes()),
        address: grant.address_record(),
        purpose: grant.purpose.clone(),
        mode: grant.mode,
        until: grant.not_after,
        lease: grant.lease(),
        ask: grant.ask,
        agreement: Some(grant.agreement),
    })
}
