//! Shows a preview to a person, under the id that her relationship with its company has or will
//! have.

use super::{
    own::OwnCheckIn,
    previews::{SeenPreview, lent_already, shown_ask},
};
use crate::{
    model::{codec::Coded, id::RelationshipId},
    peer::{domain, relationship::Relationship},
    sharing::grant::hex,
    step::{
        command::{AskDirection, PreviewView},
        shared,
        store::StoreResult,
        task::Task,
        tx::{StepResult, Tx},
    },
};

impl SeenPreview {
    /// The id that the relationship with this company has or will have. A new one is derived from
    /// the preview under a key of our own, so that values can be filled in for it beforehand.
    pub(crate) fn person(
        &self,
        tx: &Tx<'_>,
        known: Option<&Relationship>,
    ) -> StoreResult<RelationshipId> {
        if let Some(peer) = known {
            return Ok(peer.id);
        }

        let keys = self.keys();
        let waiting = OwnCheckIn::load_all(tx)?
            .into_iter()
            .find(|row| row.is_connecting() && keys.contains(&row.company_key()));
        if let Some(row) = waiting
            && Relationship::find(tx, row.person)?.is_none()
        {
            return Ok(row.person);
        }

        let tag = self.signed.body.tag();
        let first_half = tag.first_chunk().expect("a hash has 32 bytes");
        shared::with_shard_byte(tx, tx.invitation_tag(first_half).into())
    }

    /// The preview as the person sees it.
    pub(crate) fn view(&self, tx: &Tx<'_>) -> StoreResult<PreviewView> {
        let body = &self.signed.body;
        let known = self.find_company(tx)?;
        let person = self.person(tx, known.as_ref())?;
        let name = self.name();
        let known = known.map(|peer| peer.petname);

        let ask = shown_ask(body, person, AskDirection::In);
        let lent = match &ask {
            Some(ask) if known.is_some() => lent_already(tx, ask, None)?,
            _ => Vec::new(),
        };
        let domain = match &self.signed.domain {
            Some(proof) if domain::is_claim_valid(proof, tx.wall()) => {
                Some((proof.domain.clone(), proof.key))
            }
            _ => None,
        };

        Ok(PreviewView {
            token: hex(&self.encode()),
            person,
            ask: ask
                .as_ref()
                .map(|ask| ask.view(known.as_ref().unwrap_or(&name))),
            clauses: ask.and_then(|ask| ask.terms).map(|terms| terms.clauses),
            name,
            known,
            is_invitation: body.invitation.is_some(),
            account: body.account.clone().map(|account| account.0),
            domain,
            accepted_terms: body.accepted_terms.0.clone(),
            lent,
        })
    }
}

/// Shows a preview again, as things stand now. It contacts nobody.
#[derive(Debug)]
pub struct ReadPreview {
    /// The `token` of its view.
    pub token: String,
}

impl Task for ReadPreview {
    type Output = PreviewView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<PreviewView> {
        Ok(SeenPreview::from_token(&self.token)?.view(tx)?)
    }
}
