//! Receipts, which let a third party check a loan (docs/PROTOCOL.md §15.3).
//!
//! Both sides sign what was lent under an agreement, for what purpose and until when. The log's
//! signatures cannot serve for this, because they cover sealed bodies and the hashes of values.

use serde::{Deserialize, Serialize};

use super::{Negotiation, Parties, Proposal, negotiation::is_signed};
use crate::{
    model::{id::GrantId, refusal::Refusal},
    peer::{
        capabilities::unless_too_old,
        case::Case,
        entry_handler::{AfterEnd, Authorized, EntryHandler, Lines, LogLine, Names},
        log,
        relationship::Relationship,
    },
    sharing::{
        agreement,
        grant::{Grant, hex},
        recipients,
    },
    step::{
        command::{Direction, Recipient},
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
    wire::{body::Granted, extras::WithinLimits},
};

/// The domain separator of a loan's signatures.
pub const SIGNED_AS: &str = "allod/loan/1";

/// One side's signature of a loan.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LoanSigned {
    pub grant: GrantId,
    #[serde(with = "serde_bytes")]
    pub signature: Vec<u8>,
}

/// The statement that both sides sign for a loan. It is text, so that a reader needs no decoder.
#[must_use]
pub fn statement(loan: &Granted, named: &[Recipient]) -> String {
    let mut lines = vec![
        format!("agreement {}", hex(&loan.agreement)),
        format!("grant {}", loan.grant.long()),
        format!("purpose {}", loan.purpose),
        format!("mode {}", loan.mode.as_str()),
        format!("from {}", loan.not_before.as_millis()),
    ];
    lines.extend(
        loan.not_after
            .map(|until| format!("until {}", until.as_millis())),
    );
    lines.extend(
        loan.selectors
            .iter()
            .map(|selector| format!("selector {selector}")),
    );

    for one in recipients::extra(named, &loan.selectors)
        .unwrap_or_default()
        .0
    {
        let places = Vec::from_iter(one.selectors.iter().map(u16::to_string)).join(",");
        lines.push(format!("recipient {} {places} {}", one.site, one.name));
    }
    lines.join("\n")
}

pub(super) fn key(loan: &Grant) -> Key {
    Key::table(Table::Terms)
        .and(loan.relationship.as_bytes())
        .and(loan.id.as_bytes())
}

/// Ed25519 is deterministic, so our own signature need not be stored.
fn ours(tx: &Tx<'_>, peer: &Relationship, loan: &Grant) -> Vec<u8> {
    peer.sign(
        tx,
        SIGNED_AS,
        statement(&loan.said(), &loan.recipients).as_bytes(),
    )
    .to_vec()
}

/// Sends our signature of a loan, if it is under signed terms.
pub(crate) fn sign(tx: &mut Tx<'_>, peer: &Relationship, loan: &Grant) -> StepResult<()> {
    if agreement::is_built_in(&loan.agreement) || !peer.may_be_told() {
        return Ok(());
    }
    let body = LoanSigned {
        grant: loan.id,
        signature: ours(tx, peer, loan),
    };
    unless_too_old(log::append(tx, peer, &body, None)).map(drop)
}

impl WithinLimits for LoanSigned {
    fn is_within_limits(&self) -> bool {
        self.signature.len() == 64
    }
}

impl EntryHandler for LoanSigned {
    type Row = Grant;
    const LINES: Lines = &[("log-terms-receipt", &[])];
    const AFTER_END: AfterEnd = AfterEnd::Counts;

    fn allowed(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Grant>> {
        let Some(loan) = Grant::find(tx, peer.id, self.grant)? else {
            return Ok(None);
        };

        let agreed = Proposal::agreed(tx, peer.id, loan.agreement)?;
        let may = agreed.is_some_and(|agreed| covers(&agreed, &loan))
            && !tx.has(&key(&loan))?
            && is_signed(
                peer.their_key().to_bytes(),
                SIGNED_AS,
                statement(&loan.said(), &loan.recipients).as_bytes(),
                &self.signature,
            );
        Ok(may.then_some(loan))
    }

    fn apply(
        said: &Authorized<Self>,
        loan: Grant,
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        tx.put(&key(&loan), said.body());
        if loan.direction == Direction::Held {
            sign(tx, peer, &loan)
        } else {
            Ok(())
        }
    }

    fn line(&self, names: &Names<'_, '_>) -> StoreResult<LogLine> {
        names.of_grant("log-terms-receipt", self.grant, [])
    }

    fn concerns(&self, grant: GrantId) -> bool {
        self.grant == grant
    }
}

/// Whether the loan is one from the person that began before the agreement ended.
fn covers(agreed: &Proposal, loan: &Grant) -> bool {
    agreed.is_ours == (loan.direction == Direction::Given) && !agreed.has_lapsed(loan.not_before)
}

/// The contents of a receipt. Nothing in it is local, so it is the same on both sides.
#[derive(Clone, Debug)]
pub struct Receipt {
    pub loan: Granted,
    /// Those whom the loan names. What was handed to them is left out.
    pub recipients: Vec<Recipient>,
    /// The lender is in `person`, and the holder in `company`.
    pub parties: Parties,
    /// What the holder calls itself.
    pub holder: String,
    /// None under the built-in agreement, which nobody signs.
    pub negotiation: Option<Negotiation>,
    /// The lender's and the holder's signatures of the loan. A signature that has not arrived is
    /// `None`.
    pub signatures: [Option<Vec<u8>>; 2],
}

/// Makes the receipt of the grant with this id prefix.
#[derive(Debug)]
pub struct Issue(pub String);

impl Task for Issue {
    type Output = Receipt;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Receipt> {
        let loan = Grant::named(tx, &self.0)?;
        let peer = Relationship::load(tx, loan.relationship)?;
        let we_lend = loan.direction == Direction::Given;
        let agreed =
            Proposal::agreed(tx, peer.id, loan.agreement)?.filter(|agreed| covers(agreed, &loan));
        if agreed.is_none() && !agreement::is_built_in(&loan.agreement) {
            return Err(Refusal::AgreementGone { id: self.0 }.into());
        }

        let ours = agreed.is_some().then(|| ours(tx, &peer, &loan));
        let theirs = tx
            .get::<LoanSigned>(&key(&loan))?
            .map(|signed| signed.signature);
        let holder = if we_lend {
            Some(&peer.their_profile)
        } else {
            peer.told_profile.as_ref()
        };

        Ok(Receipt {
            loan: loan.said(),
            recipients: recipients::heard(loan.extras().get(), &loan.said().selectors),
            parties: Parties::of(&peer, we_lend),
            holder: holder
                .map(|profile| profile.name.clone())
                .unwrap_or_default(),
            negotiation: agreed.map(|agreed| agreed.body),
            signatures: if we_lend {
                [ours, theirs]
            } else {
                [theirs, ours]
            },
        })
    }
}
