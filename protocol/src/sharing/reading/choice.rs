//! Chooses the grant under which a lent field is read.
//!
//! The store and the cache each find the grants that cover a path and open the chosen cell, but
//! both leave the choice to this module. The use is reported under the chosen grant's purpose, so
//! the lender must have no way to steer the choice between purposes.

use std::collections::BTreeSet;

use super::overlap;
use crate::{
    model::{
        id::{GrantId, Pseudonym, Scoped},
        path::FieldPath,
        postal::{self, Line},
        purpose::Purpose,
        refusal::Refusal,
        time::Timestamp,
    },
    peer::log::KnownHead,
    sharing::{
        cell::HeldCell,
        grant::{Ended, Grant},
    },
    step::{
        command::Mode,
        table::Key,
        tx::{StepResult, Tx},
    },
};

/// One read, with what is known of its lender.
pub(super) struct ReadRequest<'a> {
    pub(super) peer: &'a str,
    pub(super) path: &'a FieldPath,
    pub(super) purpose: Option<&'a Purpose>,
    pub(super) now: Timestamp,
    pub(super) head: Option<KnownHead>,
}

/// A selector of a grant that covers the path.
#[derive(Clone, Copy)]
pub(super) struct Candidate<'a> {
    pub(super) grant: &'a Grant,
    pub(super) scoped: Scoped<GrantId>,
    pub(super) index: u16,
    pub(super) record: Option<Pseudonym>,
}

/// The chosen candidate, by its position.
pub(super) enum Choice {
    /// We hold this cell of it.
    Stored(usize, Vec<u8>),
    /// It allows no copy, so the lender must be asked.
    Live(usize),
}

impl ReadRequest<'_> {
    /// Chooses the grant under which the field is read. It prefers the most recently received cell
    /// of a grant that follows changes. Only if no grant follows the field does it take the cell of
    /// the latest `once` grant, since the lender may have deleted the value. A live read comes
    /// last. A line of an address comes only from the grant that lends it whole, if there is one.
    /// Where grants lend different addresses, it comes from the latest address.
    ///
    /// It refuses if readable grants have different purposes, if the value has not arrived, or if
    /// no grant may be read.
    pub(super) fn choose<'a>(
        &self,
        tx: &Tx<'_>,
        candidates: impl Iterator<Item = Candidate<'a>> + Clone,
    ) -> StepResult<Choice> {
        let mut purpose = None;
        let mut best = None;
        let mut live = None;
        let mut is_followed = false;
        let number = self.find_latest_address(candidates.clone());
        let is_of_latest_address = |candidate: &Candidate<'_>| {
            !overlap::is_of_other_address(candidate.grant, candidate.index, number)
        };
        let whole_address =
            self.find_whole_address(candidates.clone().filter(is_of_latest_address));
        for (position, candidate) in candidates.clone().enumerate() {
            if !self.matches_purpose(&candidate) || self.denial(&candidate).is_some() {
                continue;
            }

            let Candidate {
                grant,
                scoped,
                index,
                record,
            } = candidate;
            let previous_purpose = purpose.replace(&grant.purpose);
            if previous_purpose.is_some_and(|previous| *previous != grant.purpose) {
                let peer = self.peer.to_owned();
                let path = self.path.to_string();
                let purposes = self.readable_purposes(candidates);
                return Err(Refusal::SeveralPurposes {
                    peer,
                    path,
                    purposes,
                }
                .into());
            }

            if !is_of_latest_address(&candidate)
                || whole_address.is_some_and(|whole| whole.grant.id != grant.id)
            {
                continue;
            }
            if grant.mode == Mode::Reference {
                live = Some(Choice::Live(position));
                continue;
            }
            let follows = grant.mode == Mode::Follow;
            is_followed |= follows;
            let Some(stored) = tx.get_raw(&Key::cell(scoped, index, record))? else {
                continue;
            };

            // Versions of different grants are not comparable. A followed value is current, while a
            // value lent once is as old as its grant.
            let received = if follows {
                Some(HeldCell::decode(&stored)?.received)
            } else {
                None
            };
            let rank = (received, grant.order, grant.not_before, grant.id);
            if best.as_ref().is_none_or(|(best_rank, _)| *best_rank < rank) {
                best = Some((rank, Choice::Stored(position, stored)));
            }
        }

        if is_followed {
            best = best.filter(|((received, ..), _)| received.is_some());
        }

        if best.is_none()
            && let Some(whole) = whole_address
            && has_any_line(tx, whole)?
        {
            return Err(Refusal::EmptyLine {
                peer: self.peer.to_owned(),
                path: self.path.to_string(),
                record: self.path.record.to_string(),
            }
            .into());
        }

        match best.map(|(_, choice)| choice).or(live) {
            Some(choice) => Ok(choice),
            None if purpose.is_some() => Err(Refusal::NotArrived {
                peer: self.peer.to_owned(),
                path: self.path.to_string(),
            }
            .into()),
            None => Err(self.best_refusal(candidates).into()),
        }
    }

    /// The number of the latest address among the candidates that may be read.
    fn find_latest_address<'a>(&self, candidates: impl Iterator<Item = Candidate<'a>>) -> u32 {
        if !postal::is_home_line(self.path) {
            return 0;
        }
        let readable = candidates.filter(|candidate| {
            self.matches_purpose(candidate) && self.denial(candidate).is_none()
        });
        overlap::latest_address(readable.map(|candidate| candidate.grant))
    }

    /// If the path is a line of an address, finds the grant that supplies all lines. That is the
    /// latest one that follows changes and has delivered the whole address. Where none follows
    /// changes, it is the latest `once` grant, if that has.
    fn find_whole_address<'a>(
        &self,
        candidates: impl Iterator<Item = Candidate<'a>>,
    ) -> Option<Candidate<'a>> {
        Line::at(self.path)?;
        let is_whole = |candidate: &Candidate<'_>| {
            candidate.grant.delivered_through > 0
                && candidate.grant.lends_whole_address(candidate.index)
        };
        let rank = |candidate: &Candidate<'_>| {
            let grant = candidate.grant;
            let follows = grant.mode == Mode::Follow;
            let follows_whole = follows && is_whole(candidate);
            (follows, follows_whole, grant.order, grant.not_before)
        };

        candidates
            .filter(|candidate| candidate.grant.mode != Mode::Reference)
            .filter(|candidate| self.matches_purpose(candidate) && self.denial(candidate).is_none())
            .max_by_key(rank)
            .filter(is_whole)
    }

    fn matches_purpose(&self, candidate: &Candidate<'_>) -> bool {
        self.purpose
            .is_none_or(|purpose| *purpose == candidate.grant.purpose)
    }

    /// Why the candidate's grant may not be read now, or `None` if it may.
    fn denial(&self, candidate: &Candidate<'_>) -> Option<Denial> {
        find_denial(candidate.grant, candidate.index, self.now, self.head)
    }

    /// The purposes for which the field may be read now, in alphabetical order.
    fn readable_purposes<'a>(&self, candidates: impl Iterator<Item = Candidate<'a>>) -> String {
        let readable = candidates.filter(|candidate| self.denial(candidate).is_none());
        let purposes: BTreeSet<&str> = readable
            .map(|candidate| candidate.grant.purpose.as_str())
            .collect();
        purposes.into_iter().collect::<Vec<_>>().join(", ")
    }

    /// The most informative reason why none of the candidates may be read.
    fn best_refusal<'a>(&self, candidates: impl Iterator<Item = Candidate<'a>> + Clone) -> Refusal {
        let peer = self.peer.to_owned();
        let path = self.path.to_string();
        let denial = candidates
            .clone()
            .filter(|candidate| self.matches_purpose(candidate))
            .filter_map(|candidate| self.denial(&candidate))
            .max();

        match denial {
            Some(Denial::Gift) => Refusal::IsGift {
                peer,
                path,
                kind: self.path.record.kind.to_string(),
            },
            Some(Denial::Revoked { at, by_us: true }) => Refusal::GivenBack { peer, path, at },
            Some(Denial::Revoked { at, by_us: false }) => Refusal::GrantRevoked { peer, path, at },
            Some(Denial::Expired { at }) => Refusal::GrantExpired { peer, path, at },
            Some(Denial::LeaseOver { heard, ended }) => Refusal::LeaseOver { peer, heard, ended },
            None => match (self.purpose, self.readable_purposes(candidates)) {
                (Some(purpose), purposes) if !purposes.is_empty() => Refusal::OtherPurpose {
                    peer,
                    path,
                    purpose: purpose.to_string(),
                    purposes,
                },
                _ => Refusal::NoGrantFrom { peer, path },
            },
        }
    }
}

/// Whether we hold a line of the address that the candidate is a line of.
fn has_any_line(tx: &Tx<'_>, candidate: Candidate<'_>) -> StepResult<bool> {
    for index in candidate.grant.address_indexes(candidate.index) {
        if tx.has(&Key::cell(candidate.scoped, index, candidate.record))? {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Why a grant may not be read. If several grants refuse, the reason that sorts last is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Denial {
    Gift,
    Revoked { at: Timestamp, by_us: bool },
    Expired { at: Timestamp },
    LeaseOver { ended: Timestamp, heard: Timestamp },
}

/// Why this selector of a grant may not be read now, or `None` if it may. A grant begins when it
/// arrives, whatever its lender's clock showed.
pub(super) fn find_denial(
    grant: &Grant,
    index: u16,
    now: Timestamp,
    head: Option<KnownHead>,
) -> Option<Denial> {
    if grant.mode == Mode::Give {
        return Some(Denial::Gift);
    }

    if let Some(at) = grant.lent_at(index).and_then(|lent| lent.revoked_at) {
        return Some(Denial::Revoked {
            at,
            by_us: grant.given_back && grant.ended_at() == Some(at),
        });
    }

    match grant.ended {
        Some(Ended::Revoked { at }) => {
            return Some(Denial::Revoked {
                at,
                by_us: grant.given_back,
            });
        }
        Some(Ended::Expired { at }) => return Some(Denial::Expired { at }),
        None => {}
    }

    if let Some(at) = grant.not_after.filter(|end| now >= *end) {
        return Some(Denial::Expired { at });
    }

    if grant.lease_ms.is_some() {
        let end = grant.lease_until(head.map(|head| (head.at, head.until)));
        if end.is_none_or(|end| now > end) {
            let head_at = head.map_or(grant.not_before, |head| head.at);
            return Some(Denial::LeaseOver {
                heard: head_at,
                ended: end.unwrap_or(head_at),
            });
        }
    }
    None
}
