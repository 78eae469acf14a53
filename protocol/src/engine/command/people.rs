//! The commands that read all that a company's customers lend, and that report a use of it.

use crate::{
    engine::{
        Live,
        waits::{Posting, Telling},
    },
    model::{
        audit::{ActorKind, Deed},
        id::RelationshipId,
        limits::{NAME_MAX_BYTES, SELECTORS_MAX, SHORT_TEXT_MAX_BYTES},
        path::{FieldPath, Selector},
        purpose::Purpose,
        refusal::Refusal,
    },
    peer::{about, chosen::Chosen, incarnation, relationship::Relationship},
    sharing::{
        audit, downloads,
        grant::Kept,
        reading::{
            self, ReadOutcome,
            loans::{self, Budget},
        },
        usage::{self, Uses},
    },
    step::{
        command::{PeerState, PersonView, Usage},
        tx::{StepError, StepResult, Tx},
    },
};

/// Most people in one answer, so that the step stays short.
const PEOPLE_MAX: usize = 250;

impl Live {
    pub(super) fn read_people(
        &mut self,
        tx: &mut Tx<'_>,
        people: &[RelationshipId],
        purposes: Option<&[Purpose]>,
        usage: &Usage,
    ) -> StepResult<Vec<PersonView>> {
        about::require_company(tx)?;
        if let Usage::Counted { reason } | Usage::Passed { reason, .. } = usage {
            Refusal::check_length("reason", reason, SHORT_TEXT_MAX_BYTES)?;
        }

        let mut views = Vec::new();
        let mut spent_bytes = 0;
        for (place, id) in people.iter().enumerate().take(PEOPLE_MAX) {
            if place % loans::PREFETCHED == 0 {
                loans::prefetch(tx, &people[place..], usage)?;
            }

            // Each person has a whole budget, so that what is left out does not depend on who came
            // before.
            let mut budget = Budget {
                is_small: *usage == Usage::Indexed,
                ..Budget::default()
            };
            views.push(self.read_person(tx, *id, purposes, usage, &mut budget)?);
            let selectors = views
                .last()
                .into_iter()
                .flat_map(|view: &PersonView| &view.loans)
                .flat_map(|loan| &loan.selectors);
            spent_bytes += budget.spent_bytes
                + selectors
                    .flat_map(Selector::pieces)
                    .map(str::len)
                    .sum::<usize>();
            if spent_bytes > Budget::MAX_BYTES / 8 {
                break;
            }
        }
        Ok(views)
    }

    pub(super) fn report_use(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &str,
        paths: &[FieldPath],
        purpose: &Purpose,
        reason: &str,
    ) -> StepResult<Telling> {
        Refusal::check_length("reason", reason, SHORT_TEXT_MAX_BYTES)?;
        if !(1..=SELECTORS_MAX).contains(&paths.len()) {
            return Err(Refusal::BadSelection {
                most: SELECTORS_MAX as u64,
            }
            .into());
        }

        let peer = Relationship::named(tx, peer)?;
        let mut uses = Uses::default();
        let heard = self.sessions.time_at_least(peer.id, tx.now.running);
        for path in paths {
            let (grant, place) = match reading::read(tx, &peer, path, Some(purpose), heard) {
                Ok(ReadOutcome::Value {
                    grant, selector, ..
                }) => (grant, selector),
                Ok(ReadOutcome::Live {
                    grant, selector, ..
                }) => (grant.id, selector),
                // The caller may have no right to know what else the field is lent for.
                Err(StepError::Refused(Refusal::OtherPurpose { peer, path, .. })) => {
                    return Err(Refusal::NoGrantFrom { peer, path }.into());
                }
                Err(other) => return Err(other),
            };
            uses.count(peer.id, grant, place, reason, tx.now);
        }

        uses.write(tx)?;
        audit::note(tx, peer.id, Deed::Read, Some(purpose), paths);
        let goes_now = peer.state == PeerState::Paired && self.sessions.takes_report(peer.id);
        if goes_now {
            usage::report(tx, &peer)?;
        }

        let mut telling = self.telling_newest(tx, &peer)?;
        telling.sequence.take_if(|_| !goes_now);
        Ok(Telling {
            posting: Posting::No,
            ..telling
        })
    }

    fn read_person(
        &mut self,
        tx: &mut Tx<'_>,
        id: RelationshipId,
        purposes: Option<&[Purpose]>,
        usage: &Usage,
        budget: &mut Budget,
    ) -> StepResult<PersonView> {
        let customer = Chosen::of(tx, id)?.number();
        let since = tx.wall();
        let name = String::new();
        let state = PeerState::Closed;
        let loans = Vec::new();
        let is_paused = false;
        let withheld = Vec::new();
        let mut view = PersonView {
            id,
            name,
            customer,
            state,
            since,
            loans,
            is_cut: false,
            is_paused,
            withheld,
        };

        let Some(peer) = Relationship::find(tx, id)? else {
            return Ok(view);
        };

        view.is_paused = incarnation::is_paused(tx, &peer)?;
        if view.is_paused && matches!(usage, Usage::Kept | Usage::Counted { .. }) {
            view.withheld = loans::withheld(tx, &peer, purposes)?;
        }

        let heard = self.sessions.time_at_least(id, tx.now.running);
        let mut is_untold = false;
        let mut downloaded = Vec::new();
        let mut ends = Vec::new();
        let mut readable = loans::readable(tx, &peer, purposes, heard)?;
        if let Usage::Passed { to, .. } | Usage::PassedAgain { to } = usage {
            readable = loans::for_recipient(tx, readable, to)?;
        }

        for (mut grant, mut loan, current) in readable {
            if *usage != Usage::NoValues {
                let places = loans::fill(tx, &peer, (&grant, current), &mut loan, budget)?;
                if let Some(deed) = deed_of(tx, usage)
                    && !places.is_empty()
                {
                    audit::note(
                        tx,
                        id,
                        deed,
                        Some(&grant.purpose),
                        places.iter().map(|at| grant.selector(*at)),
                    );
                }

                match usage {
                    Usage::Counted { reason } => {
                        places
                            .into_iter()
                            .for_each(|place| self.uses.count(id, grant.id, place, reason, tx.now));
                    }
                    Usage::Kept if !places.is_empty() && grant.kept == Kept::No => {
                        usage::note_kept(tx, &grant)?;
                        is_untold = true;
                    }
                    Usage::Passed { to, reason } if !places.is_empty() => {
                        usage::report_passed(tx, &peer, &mut grant, &places, [to, reason])?;
                        self.wait_for(tx, &peer)?;
                    }
                    Usage::Downloaded(_) if !places.is_empty() => {
                        usage::count_download(tx, &grant, &places)?;
                        downloaded.extend(places.into_iter().map(|place| (grant.id, place)));
                        ends.extend(grant.not_after);
                    }
                    _ => {}
                }
            }
            view.loans.push(loan);
        }

        if let Usage::Passed { to, .. } | Usage::PassedAgain { to } = usage
            && view.loans.iter().all(|loan| loan.records.is_empty())
        {
            return Err(Refusal::RecipientNotNamed {
                name: to.chars().take(NAME_MAX_BYTES).collect(),
            }
            .into());
        }

        // The report of a download is never held back, or a confirmation of a purge could overtake
        // it.
        let is_urgent = !downloaded.is_empty() && self.sessions.is_live(id);
        if let Usage::Downloaded(download) = usage {
            let lent = view.loans.iter().filter(|loan| !loan.records.is_empty());
            let purpose = lent.clone().next().map(|loan| &loan.purpose);
            audit::note(
                tx,
                id,
                Deed::Downloaded,
                purpose,
                lent.flat_map(|loan| &loan.selectors),
            );
            downloads::add(tx, *download, id, downloaded, ends.into_iter().min())?;
        }

        if peer.state == PeerState::Paired
            && (is_urgent || is_untold && self.sessions.takes_report(id))
        {
            usage::report(tx, &peer)?;
        }

        Ok(PersonView {
            name: peer.petname,
            state: peer.state,
            since: peer.since,
            is_cut: budget.is_cut,
            ..view
        })
    }
}

/// What the audit calls the reading of a loan. The node's own search and mirror hand nothing to
/// anybody, and a download has one line for all loans.
fn deed_of(tx: &Tx<'_>, usage: &Usage) -> Option<Deed> {
    match usage {
        Usage::NoValues | Usage::Indexed | Usage::Downloaded(_) => None,
        Usage::Kept => tx
            .audit
            .actor
            .as_ref()
            .filter(|actor| actor.kind != ActorKind::Computer)
            .map(|_| Deed::Read),
        Usage::Counted { .. } | Usage::PassedAgain { .. } => Some(Deed::Read),
        Usage::Passed { .. } => Some(Deed::Passed),
    }
}
