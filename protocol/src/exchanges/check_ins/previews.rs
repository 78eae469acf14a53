//! Makes a company's previews, and tells a person what one means for her: which company it is, and
//! what she lends it already.

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        id::RelationshipId,
        limits::PREVIEW_MAX_BYTES,
        path::{RecordPath, Selector},
        postal,
        refusal::Refusal,
    },
    peer::{
        arrival::Arrival, case::Case, company_key, domain, pairing::looking::LookedAt, petname,
        relationship::Relationship,
    },
    sharing::{
        ask::{self, Ask},
        clauses::sets,
        grant::Grant,
        lent_address, recipients,
    },
    step::{
        command::{AskDirection, AskState, Mode},
        store::StoreResult,
        tx::Tx,
    },
    wire::preview::{PreviewBody, ShownAsk, SignedPreview},
};

/// Makes and signs the preview of one of our codes or invitations.
pub fn make_preview(
    tx: &mut Tx<'_>,
    own_name: &str,
    looked_at: LookedAt,
) -> StoreResult<SignedPreview> {
    let mut body = PreviewBody {
        scanned: looked_at.name,
        nonce: looked_at.nonce,
        at: tx.wall(),
        name: own_name.to_owned(),
        invitation: looked_at.invitation,
        account: looked_at.account,
        accepted_terms: sets::announced(tx)?.unwrap_or_default(),
        ask: ShownAsk::Nothing,
    };
    if let Some(planned) = looked_at.ask
        && planned.until.is_none_or(|until| until > tx.wall())
    {
        // Who looks is not known, and the ask is not stored.
        let ask = Ask::from_planned(tx, RelationshipId::from_bytes([0; 16]), planned)?;
        body.ask = ShownAsk::Here {
            asked: Box::new(ask.to_body()),
            recipients: recipients::to_extra(&ask.recipients, ask.selectors()),
            terms: ask.terms,
        };
    }
    if body.encoded_len() > PREVIEW_MAX_BYTES {
        body.ask = ShownAsk::Follows;
    }

    let tag = body.tag();
    Ok(SignedPreview {
        keys: company_key::prove_preview(tx, &tag)?,
        domain: domain::sign_proof(tx, &tag, allod_crypto::Role::Inviter)?,
        body,
    })
}

/// The whole ask of a preview, as a row of this relationship. `None` if it has none, or one that an
/// entry could not bring either.
pub(super) fn shown_ask(
    preview: &PreviewBody,
    relationship: RelationshipId,
    direction: AskDirection,
) -> Option<Ask> {
    let ShownAsk::Here {
        asked,
        terms,
        recipients,
    } = &preview.ask
    else {
        return None;
    };
    let selectors = || asked.required.iter().chain(&asked.optional);
    if asked.mode == Mode::Give || selectors().any(ask::is_never_lent) {
        return None;
    }

    // Computed answers are only ever lent once.
    let mode = match Mode::default_for(selectors()) {
        Mode::Once => Mode::Once,
        _ => asked.mode,
    };
    Some(Ask {
        id: asked.ask,
        shown_id: asked.ask,
        relationship,
        direction,
        required: asked.required.clone(),
        optional: asked.optional.clone(),
        purpose: asked.purpose.clone(),
        reason: asked.reason.clone(),
        benefit: asked.benefit.clone(),
        until: asked.until,
        mode,
        at: preview.at,
        state: AskState::Open,
        end_reason: String::new(),
        grant: None,
        answers_grant: None,
        terms: terms.clone(),
        recipients: recipients::from_extra(recipients.clone(), selectors()),
    })
}

/// The ask with only the selectors at these indexes, required first. `None` if there are none.
pub(super) fn narrow(mut ask: Ask, indexes: &[u16]) -> Option<Ask> {
    let kept: Vec<Selector> = indexes
        .iter()
        .filter_map(|index| ask.selectors().nth(usize::from(*index)).cloned())
        .collect();
    ask.required.retain(|selector| kept.contains(selector));
    ask.optional.retain(|selector| kept.contains(selector));
    ask.recipients = recipients::narrow_to_selectors(&ask.recipients, &kept);
    (!kept.is_empty()).then_some(ask)
}

/// The selectors of an ask that its company can read already, for the same purpose and with the
/// same recipients. What was lent once may be out of date, and an address counts only as a whole.
/// It must be the `chosen` address, or else the one that would be proposed.
pub(super) fn lent_already(
    tx: &Tx<'_>,
    ask: &Ask,
    chosen: Option<&RecordPath>,
) -> StoreResult<Vec<Selector>> {
    let address = match chosen {
        Some(record) => record.clone(),
        None => lent_address::proposed(tx, Some(ask.relationship), Some(&ask.purpose))?,
    };
    let mut grants = Grant::load_open_with(tx, ask.relationship)?;
    grants.retain(|grant| {
        grant.is_lending(tx.wall()) && grant.purpose == ask.purpose && grant.mode != Mode::Once
    });
    let lends = |grant: &Grant, selector: &Selector| {
        let is_live = grant
            .selectors
            .iter()
            .any(|lent| lent.revoked_at.is_none() && lent.selector == *selector);
        let is_other_address =
            postal::selects_home_line(selector) && grant.address_record() != address;
        is_live
            && !is_other_address
            && recipients::are_all_listed(&ask.recipients, &grant.recipients, selector)
    };

    let (mut lent, missing): (Vec<_>, Vec<_>) = ask
        .selectors()
        .cloned()
        .partition(|selector| grants.iter().any(|grant| lends(grant, selector)));
    lent.retain(|line| {
        !missing
            .iter()
            .any(|other| postal::are_of_one_address(line, other))
    });
    Ok(lent)
}

/// A verified preview, as the person's side keeps it until she has decided.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct SeenPreview {
    pub(crate) signed: SignedPreview,
    /// The text of the counter code. `None` for an invitation.
    pub(crate) code: Option<String>,
}

impl Coded for SeenPreview {}

impl SeenPreview {
    /// Reads the `token` of a [`PreviewView`](crate::step::command::PreviewView).
    pub(crate) fn from_token(token: &str) -> Result<Self, Refusal> {
        let parse_byte = |digits: &[u8]| u8::from_str_radix(str::from_utf8(digits).ok()?, 16).ok();
        let bytes: Option<Vec<u8>> = token.as_bytes().chunks(2).map(parse_byte).collect();
        match bytes.map(|bytes| Self::decode(&bytes)) {
            Some(Ok(seen)) if seen.signed.is_valid() => Ok(seen),
            _ => Err(Refusal::PreviewDamaged {}),
        }
    }

    /// The keys that the company has proven, the present one first.
    pub(crate) fn keys(&self) -> Vec<[u8; 32]> {
        self.signed.keys.iter().map(|proof| proof.key).collect()
    }

    /// The running relationship with this company, if there is one.
    pub(crate) fn find_company(&self, tx: &Tx<'_>) -> StoreResult<Option<Relationship>> {
        match company_key::find_company(tx, &self.keys())? {
            Some(peer) => Ok(Some(peer)),
            None => self.find_company_without_key(tx),
        }
    }

    /// Finds the company among the relationships that have not learnt its key yet, by another key
    /// that has signed this preview: that of the code by which it began, or that of its domain.
    fn find_company_without_key(&self, tx: &Tx<'_>) -> StoreResult<Option<Relationship>> {
        let by_code = Arrival::peers_from_code(tx, &self.signed.body.scanned)?;
        let has_same_domain_key = |peer: &Relationship| {
            let proofs = peer.their_domain.as_ref().zip(self.signed.domain.as_ref());
            proofs.is_some_and(|(known, shown)| known.key == shown.key)
        };

        let mut found = Vec::new();
        for peer in Relationship::load_all(tx)? {
            if (by_code.contains(&peer.id) || has_same_domain_key(&peer))
                && !company_key::has_proven_key(tx, peer.id)?
                && company_key::can_return_to(&peer)
            {
                found.push(peer);
            }
        }
        Ok(found.into_iter().max_by_key(|peer| peer.since))
    }

    /// Refuses a check-in that would link her to an account other than the `agreed` one. Whoever
    /// asked the company for an invitation can pass it on, and confirms its words without her.
    pub(crate) fn check_account(
        &self,
        known: Option<&Relationship>,
        agreed: Option<&str>,
    ) -> Result<(), Refusal> {
        match &self.signed.body.account {
            Some(account) if Some(account.0.as_str()) != agreed => Err(Refusal::AccountNotAgreed {
                peer: known.map_or_else(|| self.name(), |peer| peer.petname.clone()),
                account: account.0.clone(),
            }),
            _ => Ok(()),
        }
    }

    /// What the company calls itself, without what could pass for our own judgement.
    pub(crate) fn name(&self) -> String {
        petname::clean_name(&self.signed.body.name)
    }
}
