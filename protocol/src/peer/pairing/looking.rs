//! Both sides of a look at a code or an invitation, which yields a preview
//! (`docs/protocol/counter-codes.md` §6.5).
//!
//! A look is dialled like a pairing. It uses nothing up, and neither side stores anything of it.
//! The scanner reads none of its relationships before the link is given up, so what it sends can't
//! depend on them.

use allod_crypto::{Invitation, SigningIdentity, XWingSecret, sha256};

use super::{
    Pairings,
    code::CodeRow,
    invitation::{InvitationRow, InvitationState, Scanned},
    invitation_index,
};
use crate::{
    model::{
        id::{InvitationId, Link},
        local_network::LocalPlace,
        refusal::Refusal,
    },
    peer::{arrival::PlannedAsk, subject, unreviewed::Unreviewed},
    step::{
        command::Ticket,
        store::{StoreFault, StoreResult},
        table::Key,
        tx::Tx,
    },
    wire::{
        extras::Account,
        header::Hash,
        pair::PairAnswer,
        preview::{LookRequest, SignedPreview},
    },
};

/// A code or an open invitation of ours that somebody looks at.
pub struct LookedAt {
    pub(crate) name: [u8; 16],
    pub(crate) nonce: Hash,
    pub(crate) invitation: Option<InvitationId>,
    pub(crate) account: Option<Account>,
    pub(crate) ask: Option<PlannedAsk>,
}

/// Makes the preview of a code or an invitation, given our own name.
pub type MakePreview = fn(&mut Tx<'_>, &str, LookedAt) -> StoreResult<SignedPreview>;

/// A look of ours that is over, and the command that waits for it.
pub(crate) struct FinishedLook {
    pub(crate) ticket: Ticket,
    pub(crate) outcome: Result<(Scanned, SignedPreview), Refusal>,
}

impl Scanned {
    /// The name by which its maker finds it.
    pub(crate) fn name(&self) -> [u8; 16] {
        match self {
            Self::Invitation(invitation) => invitation.name(),
            Self::Code(code) => code.name(),
        }
    }

    /// Verifies its maker's answer to a look with the key `secret`.
    pub(super) fn open_preview(
        &self,
        secret: XWingSecret,
        answer: &PairAnswer,
    ) -> Result<SignedPreview, Refusal> {
        let (hash, key) = match self {
            Self::Invitation(invitation) => (invitation.hash(), None),
            Self::Code(code) => (sha256(&[code.as_bytes()]), Some(code.key())),
        };
        let look = LookRequest {
            name: self.name(),
            hash,
            receiver: &secret.public(),
        };
        look.open_answer(key, secret, answer)
    }
}

/// The ask of our code or open invitation with this name.
pub(crate) fn planned_ask(tx: &Tx<'_>, name: &[u8; 16]) -> StoreResult<Option<PlannedAsk>> {
    let ask = match CodeRow::find_by_name(tx, name)? {
        Some(code) => code.ask,
        None => find_invitation(tx, name)?.and_then(|(_, mut row)| row.ask.take()),
    };
    Ok(ask.map(|ask| *ask))
}

fn find_invitation(
    tx: &Tx<'_>,
    name: &[u8; 16],
) -> StoreResult<Option<(InvitationId, InvitationRow)>> {
    let Some(id) = invitation_index::find_id_by_name(tx, name)? else {
        return Ok(None);
    };
    Ok(tx.get(&Key::invitation(id))?.map(|row| (id, row)))
}

/// What a look may be shown: the hash of what was scanned, a code's key, and the content.
type Showable = (Hash, Option<SigningIdentity>, LookedAt);

/// Finds the code or invitation with this name. The inner `Err` is the answer if it has no preview.
fn find_showable(
    tx: &Tx<'_>,
    name: [u8; 16],
    receiver: &[u8],
) -> StoreResult<Result<Showable, PairAnswer>> {
    let mut looked_at = LookedAt {
        name,
        nonce: sha256(&[receiver]),
        invitation: None,
        account: None,
        ask: None,
    };

    if let Some(row) = CodeRow::find_by_name(tx, &name)? {
        let key = row.signing_key();
        let hash = sha256(&[row.parse_code()?.as_bytes()]);
        if row.is_withdrawn {
            let look = LookRequest {
                name,
                hash,
                receiver,
            };
            return Ok(Err(look.as_fetch().answer_withdrawn(&key)));
        }
        if Unreviewed::load_or_default(tx)?.contains(row.id) {
            return Ok(Err(PairAnswer::Busy));
        }
        looked_at.ask = row.ask.map(|ask| *ask);
        return Ok(Ok((hash, Some(key), looked_at)));
    }

    let Some((id, mut row)) = find_invitation(tx, &name)? else {
        return Ok(Err(PairAnswer::NoSuchCode));
    };
    // A person tells nothing about her invitation to somebody who has only shown its name.
    if !subject::is_company(tx)? {
        return Ok(Err(PairAnswer::NoPreview));
    }
    if row.state == InvitationState::Used {
        return Ok(Err(PairAnswer::Used));
    }
    if row.state == InvitationState::Cancelled || row.expires <= tx.wall() {
        return Ok(Err(PairAnswer::Expired));
    }

    let invitation = Invitation::from_bytes(&row.raw)
        .map_err(|_| StoreFault::damaged("an invitation cannot be read"))?;
    looked_at.invitation = Some(id);
    looked_at.account = row.account.take();
    looked_at.ask = row.ask.take().map(|ask| *ask);
    Ok(Ok((invitation.hash(), None, looked_at)))
}

impl Pairings {
    /// Answers a look at a code or an invitation of ours. `None` refuses it without an answer.
    pub(super) fn on_look(
        &mut self,
        tx: &mut Tx<'_>,
        link: Link,
        (name, receiver): ([u8; 16], &[u8]),
        own_name: &str,
        make_preview: MakePreview,
    ) -> StoreResult<Option<PairAnswer>> {
        if !self.admit_first_message(link, tx.now.running) {
            return Ok(None);
        }
        let (hash, key, looked_at) = match find_showable(tx, name, receiver)? {
            Ok(showable) => showable,
            Err(answer) => return Ok(Some(answer)),
        };
        if !self.counter.admit_look(tx, link) {
            return Ok(Some(PairAnswer::Busy));
        }

        let preview = make_preview(tx, own_name, looked_at)?;
        let look = LookRequest {
            name,
            hash,
            receiver,
        };
        Ok(look.answer(key.as_ref(), &preview, tx.rng))
    }

    /// Forgets a look of ours, gives up its link, and queues its outcome for the waiting command.
    pub(super) fn finish_look(&mut self, id: InvitationId, look: FinishedLook) {
        let link = self.pairings.get(id).and_then(|pairing| pairing.link);
        self.finished_links.extend(link);
        self.pairings.remove(id);
        if let Ok((scanned, _)) = &look.outcome {
            self.last_previewed = Some(scanned.name());
            self.last_previewed_at = link.and_then(|link| self.places.get(&link).cloned());
        }
        self.finished_looks.push(look);
    }

    /// The private address at which the code or invitation of this name showed the last preview.
    pub(crate) fn place_of_preview(&self, name: [u8; 16]) -> Option<&LocalPlace> {
        let place = self.last_previewed_at.as_ref();
        place.filter(|_| self.last_previewed == Some(name))
    }

    /// Takes the looks of ours that are over.
    pub(crate) fn take_finished_looks(&mut self) -> Vec<FinishedLook> {
        std::mem::take(&mut self.finished_looks)
    }
}
