//! Writes a person's tap into her log: the check-in, the ask that it opens, and her terms.
//!
//! All of it happens in the step of her tap, whether the company is online or not. Nothing is left
//! to do later. If the company has yet to sign her terms, its ask stays open, and she lends by
//! answering that. An order can't wait so, and is refused.

use super::{
    order_ask::makes_label,
    previews,
    previews::lent_already,
    receipt::{Order, OwnCheckIn},
    seen_card::SeenCard,
};
use crate::{
    model::{
        id::AskId,
        path::{RecordPath, Selector},
        postal,
        refusal::Refusal,
    },
    peer::{arrival::Arrival, case::Case, log, relationship::Relationship},
    sharing::{
        agreement, ask,
        ask::Ask,
        grant::{GrantTerms, check_terms},
        lending::{check_lendable, check_order_terms},
        lent_address,
        terms::{
            NegotiationState, by_card,
            choice::{ChooseTerms, PlannedGrant, TermsStatus},
        },
    },
    step::{
        command::{AskDirection, CheckIn, CheckInTerms},
        task::Task,
        tx::{StepResult, Tx},
    },
    wire::{card::Card, header::Hash, preview::CheckedIn},
};

/// Appends a check-in with the company of a card, and stores its receipt. Returns the terms of the
/// grant that the caller is to make, or `None` if nothing is lent now.
pub(crate) fn append(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    seen: &SeenCard,
    tap: CheckIn,
) -> StepResult<Option<GrantTerms>> {
    seen.check_account(peer, tap.account.as_deref())?;
    let preview = &seen.card.body.preview;
    let id = AskId::random(tx.rng);
    let whole = previews::shown_ask(preview, (peer.id, id), AskDirection::In, tx.wall());
    let loan = plan_loan(tx, whole, &tap)?;

    let body = CheckedIn {
        preview: preview.clone(),
        proof: seen.card.body.proof.clone(),
        ask: id,
        open: loan
            .as_ref()
            .map(|loan| loan.open.clone())
            .unwrap_or_default(),
        nonce: reveal_nonce(tx, peer, seen)?,
    };
    let sequence = log::append(tx, peer, &body, None)?;

    let receipt = OwnCheckIn {
        person: peer.id,
        scan: seen.fetched.nonce,
        preview: body.preview,
        at: tx.wall(),
        entry: (log::load_own(tx, peer)?.log, sequence),
        ask: id,
        lend: loan
            .as_ref()
            .map(|loan| loan.terms.selectors.clone())
            .unwrap_or_default(),
        until: loan.as_ref().and_then(|loan| loan.terms.until),
        address: loan.as_ref().map(|loan| loan.terms.address.clone()),
        order: seen.checkout.clone().map(|checkout| Order {
            checkout,
            is_code_given: false,
        }),
    };
    receipt.save(tx, peer);

    let Some(Loan { mut ask, terms, .. }) = loan else {
        return Ok(None);
    };
    ask.insert(tx)?;
    let agreement = agree_on_terms(tx, peer, &ask, &seen.card, &tap.terms)?;
    if agreement.is_none() && ask.is_for_order {
        let peer = seen.name();
        return Err(Refusal::CheckoutTermsUnsigned { peer }.into());
    }
    Ok(agreement.map(|agreement| GrantTerms {
        agreement: Some(agreement),
        ..terms
    }))
}

/// What a tap lends.
struct Loan {
    /// The preview's ask, without what she lends already.
    ask: Ask,
    /// The indexes of that ask's selectors in the preview.
    open: Vec<u16>,
    /// The grant, whose agreement is not settled yet.
    terms: GrantTerms,
}

/// Validates what a tap lends of the `whole` ask. `None` if that is nothing, or only what she lends
/// already.
fn plan_loan(tx: &Tx<'_>, whole: Option<Ask>, tap: &CheckIn) -> StepResult<Option<Loan>> {
    let is_asked = |selector: &Selector| {
        let mut asked = whole.iter().flat_map(Ask::selectors);
        asked.any(|asked| asked == selector)
    };
    if let Some(unasked) = tap.lend.iter().find(|selector| !is_asked(selector)) {
        let selector = unasked.to_string();
        return Err(Refusal::NotAsked { selector }.into());
    }
    let Some(whole) = whole else {
        return Ok(None);
    };
    if whole.is_for_order {
        return plan_order_loan(tx, whole, tap).map(Some);
    }

    let peer = Some(whole.relationship);
    let purpose = Some(&whole.purpose);
    let address = lent_address::resolve(tx, peer, purpose, &tap.lend, tap.address.clone())?;
    let lent = lent_already(tx, &whole, chosen_address(&tap.lend, &address))?;
    let mut selectors = tap.lend.clone();
    selectors.retain(|selector| !lent.contains(selector));
    if selectors.is_empty() {
        return Ok(None);
    }

    let until = tap.until.or(whole.until);
    ask::require_known_purpose(&whole)?;
    check_terms(&selectors, until, None, tx.wall())?;
    for selector in &selectors {
        check_lendable(tx, peer, &address, selector, &selectors)?;
    }

    let open: Vec<u16> = (0..)
        .zip(whole.selectors())
        .filter(|(_, selector)| !lent.contains(selector))
        .map(|(index, _)| index)
        .collect();
    let terms = GrantTerms {
        selectors,
        purpose: whole.purpose.clone(),
        mode: tap.mode.unwrap_or(whole.mode),
        until,
        lease: None,
        ask: Some(whole.id),
        agreement: None,
        address,
    };
    let ask = previews::narrow(whole, &open).expect("what she lends is open");
    Ok(Some(Loan { ask, open, terms }))
}

/// Validates the loan of a tap at a checkout. No earlier loan has a part in it.
fn plan_order_loan(tx: &Tx<'_>, ask: Ask, tap: &CheckIn) -> StepResult<Loan> {
    if !makes_label(&tap.lend) {
        return Err(Refusal::CheckoutNeedsAddress {}.into());
    }
    let address = lent_address::resolve(tx, None, None, &tap.lend, tap.address.clone())?;
    ask::require_known_purpose(&ask)?;

    let terms = GrantTerms {
        selectors: tap.lend.clone(),
        purpose: ask.purpose.clone(),
        mode: tap.mode.unwrap_or(ask.mode),
        until: tap.until.or(ask.until),
        lease: ask.lease(),
        ask: Some(ask.id),
        agreement: None,
        address,
    };
    check_order_terms(tx, &terms)?;
    let open = (0..).take(ask.selectors().count()).collect();
    Ok(Loan { ask, open, terms })
}

/// The address that a tap has chosen, unless it lends no line of one.
fn chosen_address<'a>(lend: &[Selector], address: &'a RecordPath) -> Option<&'a RecordPath> {
    lend.iter()
        .any(postal::selects_home_line)
        .then_some(address)
}

/// The nonce of her opening, if the card is an invitation's and the company needs the six words.
///
/// # Errors
/// [`Refusal::OpeningUnanswered`] while the company has not drawn its part of the words. It could
/// otherwise choose them.
fn reveal_nonce(tx: &Tx<'_>, peer: &Relationship, seen: &SeenCard) -> StepResult<Option<[u8; 32]>> {
    if seen.card.body.preview.invitation.is_none() {
        return Ok(None);
    }
    if peer.opening.is_some() {
        let peer = peer.petname.clone();
        return Err(Refusal::OpeningUnanswered { peer }.into());
    }
    let arrival = Arrival::load_or_default(tx, peer.id)?;
    Ok(arrival.by_code.and_then(|by_code| by_code.nonce))
}

/// Returns the hash of the agreement to lend under, and proposes the terms that she chose if they
/// are new to this company. `None` if the company has yet to sign them.
fn agree_on_terms(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    ask: &Ask,
    card: &Card,
    terms: &CheckInTerms,
) -> StepResult<Option<Hash>> {
    let named = match terms {
        CheckInTerms::Named(name) => Some(name.clone()),
        CheckInTerms::Default | CheckInTerms::Asked => None,
    };
    let choose = ChooseTerms {
        grant: PlannedGrant::Asked(ask.shown_id.to_full_string()),
        named,
        propose: false,
    };
    let choice = choose.run(tx)?;

    let answered = ask.terms.is_some().then_some(ask.id);
    let proposal = match (choice.status, choice.asked) {
        (TermsStatus::BuiltIn, _) => return Ok(Some(agreement::built_in_hash())),
        (TermsStatus::CannotSign, _) => {
            let peer = peer.petname.clone();
            return Err(Refusal::TermsCannotBeSigned { peer }.into());
        }
        (TermsStatus::Proposed(proposal), _) => *proposal,
        (TermsStatus::Differs, Some(asked)) if *terms == CheckInTerms::Asked => {
            by_card::propose(tx, peer, asked, answered, card)?
        }
        (TermsStatus::Differs | TermsStatus::Unsent { .. }, _) => {
            by_card::propose(tx, peer, choice.preferred.clauses, answered, card)?
        }
    };

    match proposal.body.state() {
        NegotiationState::Declined | NegotiationState::Countered => {
            let peer = peer.petname.clone();
            Err(Refusal::TermsDeclined { peer }.into())
        }
        NegotiationState::Proposed | NegotiationState::Accepted => Ok(proposal.agreement),
    }
}
