//! A company's counter codes and invitations, as far as their cards need them.

use allod_crypto::{Invitation, SigningIdentity, pairing::code_name};

use super::{
    code::CodeRow,
    invitation::{InvitationRow, InvitationState},
    invitation_index,
};
use crate::{
    model::{id::InvitationId, limits::CARD_RETENTION, target::IS_PHONE_BUILD, time::Timestamp},
    peer::{arrival::PlannedAsk, card_key, unreviewed::Unreviewed},
    step::{
        store::{StoreFault, StoreResult},
        table::Key,
        tx::Tx,
    },
    wire::{
        card::{CardSecret, filing_key},
        extras::Account,
    },
};

/// A code or an invitation of ours, from which a card is issued.
pub(crate) struct CardSource {
    pub(crate) name: [u8; 16],
    pub(crate) secret: CardSecret,
    /// The keys under which it is filed.
    pub(crate) filing_keys: Vec<SigningIdentity>,
    /// When a relay may drop its card.
    pub(crate) until: Timestamp,
    pub(crate) is_withdrawn: bool,
    pub(crate) invitation: Option<InvitationId>,
    pub(crate) account: Option<Account>,
    pub(crate) ask: Option<PlannedAsk>,
    pub(crate) is_checkout: bool,
}

impl CardSource {
    /// The code or the company's invitation with this name, if it has a card.
    pub(crate) fn find(tx: &mut Tx<'_>, name: &[u8; 16]) -> StoreResult<Option<Self>> {
        if IS_PHONE_BUILD {
            return Ok(None);
        }
        if let Some(row) = CodeRow::find_by_name(tx, name)? {
            return Self::of_code(tx, row);
        }
        match invitation_index::find_id_by_name(tx, name)? {
            Some(id) => Self::of_invitation(tx, id),
            None => Ok(None),
        }
    }

    /// That of a code. `None` while the code waits for the review after a restore.
    pub(crate) fn of_code(tx: &mut Tx<'_>, row: CodeRow) -> StoreResult<Option<Self>> {
        let is_withdrawn = row.withdrawn_at.is_some();
        if !is_withdrawn && Unreviewed::load_or_default(tx)?.contains(row.id) {
            return Ok(None);
        }

        // A withdrawn code may have been printed with the former key.
        let (present, former) = card_key::signers(tx)?;
        let mut filing_keys = vec![present];
        filing_keys.extend(former.filter(|_| is_withdrawn));

        Ok(Some(Self {
            name: code_name(&row.printed_id),
            secret: CardSecret::of_code(&row.printed_id),
            filing_keys,
            until: tx.wall().after(CARD_RETENTION),
            is_withdrawn,
            invitation: None,
            account: None,
            ask: row.ask.map(|ask| *ask),
            is_checkout: row.is_checkout,
        }))
    }

    /// That of an invitation. `None` for a person's, which tells nothing before its handshake.
    pub(crate) fn of_invitation(tx: &Tx<'_>, id: InvitationId) -> StoreResult<Option<Self>> {
        if IS_PHONE_BUILD {
            return Ok(None);
        }
        let Some(mut row) = tx.get::<InvitationRow>(&Key::invitation(id))? else {
            return Ok(None);
        };
        let invitation = Invitation::from_bytes(&row.raw)
            .map_err(|_| StoreFault::damaged("an invitation cannot be read"))?;
        if !invitation.has_card() || row.expires <= tx.wall() {
            return Ok(None);
        }

        Ok(Some(Self {
            name: invitation.name(),
            secret: CardSecret::of_invitation(&invitation),
            filing_keys: vec![filing_key(&invitation)],
            until: row.expires,
            is_withdrawn: row.state != InvitationState::Open,
            invitation: Some(id),
            account: row.account.take(),
            ask: row.ask.take().map(|ask| *ask),
            is_checkout: false,
        }))
    }
}
