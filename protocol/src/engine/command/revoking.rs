//! Commands that end grants, or a whole relationship.

use crate::{
    engine::{
        Live,
        waits::{Posting, Recalling, Telling},
    },
    model::{limits::SELECTORS_MAX, path::Selector, refusal::Refusal, time::Timestamp},
    peer::{about, backlog::Backlog, case::Case, log, relationship::Relationship},
    sharing::{
        delivery, give_back,
        grant::{self, Ended, Grant},
        grant_history,
        holding::drop_all,
        recalls::{self, Recalls},
        recipients,
        revocation::{still_lent, take_back},
        suspended, usage,
    },
    step::{
        command::{self, Command, Direction, Hindrance, PeerState, Purge, RevokedView, Ticket},
        job::Announce,
        tx::{StepResult, Tx},
    },
    wire::body::Closed,
};

impl Live {
    pub(super) fn give_back(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        id: &str,
    ) -> StepResult<()> {
        let grant = give_back::held(tx, id)?;
        if grant.ended.is_some() {
            let state = if grant.given_back {
                "given_back"
            } else {
                grant.state(tx.wall()).as_str()
            };
            return Err(Refusal::GrantIsOver {
                id: grant.shown.to_string(),
                state: state.to_owned(),
            }
            .into());
        }

        let relationship = Relationship::load(tx, grant.relationship)?;
        if relationship.state == PeerState::Paired {
            // Uses must be logged before the end. Reporting them changes the grant's row, so it is
            // read again below.
            self.write_uses(tx)?;
            usage::report(tx, &relationship)?;
        }

        let sequence = give_back::end(tx, &relationship, &mut give_back::held(tx, id)?)?;
        self.wait_for(tx, &relationship)?;
        let telling = vec![self.telling(&relationship, sequence)];
        self.waits
            .tell(tx, ticket, command::GiveBack::output(()), telling);
        Ok(())
    }

    pub(super) fn revoke_grant(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        mut grant: Grant,
    ) -> StepResult<()> {
        if let Some(revoked) = suspended::end(tx, &grant, |_| true)? {
            let relationship = Relationship::load(tx, grant.relationship)?;
            return self.revoked(tx, ticket, &relationship, vec![(grant, revoked)]);
        }

        if !grant.can_be_taken_back() {
            let state = grant.state(tx.wall()).as_str().to_owned();
            return Err(Refusal::GrantIsOver {
                id: grant.shown.to_string(),
                state,
            }
            .into());
        }

        let relationship = Relationship::load(tx, grant.relationship)?;
        let places = grant.live_selectors();
        let revoked = take_back(tx, &relationship, &mut grant, &places)?;
        self.revoked(tx, ticket, &relationship, vec![(grant, revoked)])
    }

    pub(super) fn revoke_peer(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        peer: &str,
        selectors: &[Selector],
    ) -> StepResult<()> {
        if selectors.len() > SELECTORS_MAX {
            return Err(Refusal::BadSelection {
                most: SELECTORS_MAX as u64,
            }
            .into());
        }
        let relationship = Relationship::named(tx, peer)?;
        let is_swept = selectors.is_empty() && sweep(tx, &relationship)?;

        let mut revoked = Vec::new();
        let mut missed: Vec<&Selector> = selectors.iter().collect();
        for mut grant in Grant::with(tx, relationship.id)? {
            if let Some(one) = suspended::end(tx, &grant, |lent| {
                selectors.is_empty() || selectors.contains(lent)
            })? {
                missed.retain(|selector| !one.selectors.contains(selector));
                revoked.push((grant, one));
                continue;
            }
            if grant.direction != Direction::Given || !grant.can_be_taken_back() {
                continue;
            }

            let places: Vec<u16> = grant
                .live_selectors()
                .into_iter()
                .filter(|place| {
                    let lent = grant.selector(*place);
                    missed.retain(|selector| *selector != lent);
                    selectors.is_empty() || selectors.contains(lent)
                })
                .collect();

            if !places.is_empty() {
                let one = take_back(tx, &relationship, &mut grant, &places)?;
                revoked.push((grant, one));
            }
        }
        let may_lack_loans = recalls::may_lack_loans(tx, &relationship)?;
        if let Some(selector) = missed.first() {
            if may_lack_loans {
                return Err(Refusal::LoansUnlisted {
                    peer: peer.to_owned(),
                }
                .into());
            }
            return Err(Refusal::NothingLent {
                peer: peer.to_owned(),
                selector: selector.to_string(),
            }
            .into());
        }

        // A copy of a home learns that it is old only from the peer. Without a session, the sweep
        // has to go out.
        let lists_all = !may_lack_loans && self.sessions.is_live(relationship.id);
        if revoked.is_empty() && (lists_all || !is_swept) {
            return Err(Refusal::NothingLent {
                peer: peer.to_owned(),
                selector: String::new(),
            }
            .into());
        }
        self.revoked(tx, ticket, &relationship, revoked)
    }

    fn revoked(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        relationship: &Relationship,
        mut revoked: Vec<(Grant, crate::step::command::RevokedGrant)>,
    ) -> StepResult<()> {
        let selectors: Vec<Selector> = revoked
            .iter()
            .flat_map(|(_, one)| one.selectors.clone())
            .collect();
        let still = still_lent(tx, relationship.id, &selectors)?;
        let their = log::theirs(tx, relationship)?;
        let seen = self
            .sessions
            .is_live(relationship.id)
            .then(|| tx.wall())
            .max(their.last_contact());
        let heard = seen.map(|at| (at, Timestamp::NEVER));
        let lease_until = revoked
            .iter()
            .filter_map(|(grant, _)| grant.readable_until(heard))
            .max();
        // Another copy of this home may have lent for longer, or may renew the lease.
        let may_hold_unlisted = recalls::may_lack_loans(tx, relationship)?;
        let lease_until = if may_hold_unlisted {
            None
        } else {
            lease_until.filter(|end| *end != Timestamp::NEVER)
        };
        let mut downloaded = false;

        for (grant, one) in &revoked {
            // A grant names each selector once.
            let taken = |lent: &grant::Lent| one.selectors.contains(&lent.selector);
            for (place, _) in (0..).zip(&grant.selectors).filter(|(_, lent)| taken(lent)) {
                downloaded |= crate::sharing::downloads::was_heard(tx, grant, place)?;
            }

            let places = grant
                .selectors
                .iter()
                .enumerate()
                .filter(|(_, lent)| taken(lent))
                .map(|(place, _)| place);
            grant_history::of_selectors(
                tx,
                relationship,
                "revoked",
                grant,
                &places.collect(),
                tx.wall(),
            );
        }

        // Cells of other selectors that shared a withdrawn payload are resent.
        if self.sessions.is_live(relationship.id) {
            for (grant, _) in &mut revoked {
                if grant.ended.is_none() && delivery::is_due(tx, grant)? {
                    delivery::cut(tx, relationship, grant)?;
                }
            }
        }

        self.plan_renewal(tx, relationship)?;
        self.press_end(tx, relationship)?;
        let named = revoked
            .iter()
            .flat_map(|(grant, one)| recipients::of_selectors(&grant.recipients, &one.selectors));
        let answer = command::RevokeGrant::output(RevokedView {
            recipients: named.collect(),
            revoked: revoked.into_iter().map(|(_, one)| one).collect(),
            still_lent: still,
            purge: Purge::Awaited,
            lease_until,
            downloaded,
            may_hold_unlisted,
        });
        let telling = vec![self.telling_of_end(tx, relationship)?];
        self.waits.tell(tx, ticket, answer, telling);
        Ok(())
    }

    /// The delivery that the reply to a revocation waits for, by the log or by a recall.
    fn telling_of_end(&self, tx: &Tx<'_>, peer: &Relationship) -> StepResult<Telling> {
        let mut telling = self.telling_newest(tx, peer)?;
        if !recalls::is_open(tx, peer)? {
            return Ok(telling);
        }

        if recalls::may_lack_loans(tx, peer)? {
            // The log can't speak for the loans of another copy, and its newest entry may be
            // acknowledged already.
            telling.sequence = None;
            telling.posting = Posting::No;
        }
        let is_away = matches!(
            telling.because,
            Hindrance::Offline | Hindrance::Unrecognised | Hindrance::Market
        );
        let has_market = telling.sequence.is_none() && !peer.recall_boxes(tx)?.is_empty();
        telling.recall = Some(Recalling {
            posting: if has_market {
                Posting::Awaited
            } else {
                Posting::No
            },
            awaits_receipt: telling.sequence.is_none()
                && (!is_away || peer.doubts.objection.is_some()),
        });
        Ok(telling)
    }

    /// Ends a relationship: revokes all that we lent, drops all that we hold, and tells the peer.
    pub(super) fn forget(&mut self, tx: &mut Tx<'_>, ticket: Ticket, peer: &str) -> StepResult<()> {
        let mut relationship = Relationship::named(tx, peer)?;
        if relationship.state == PeerState::Pending {
            if let Some((link, request)) = self.pairings.forgotten(tx, relationship.id) {
                self.decline_pairing(tx, link, &request);
            }
            relationship.erase(tx)?;
            self.waits
                .tell(tx, ticket, command::Forget::output(Vec::new()), Vec::new());
            return Ok(());
        }

        if relationship.state == PeerState::Closed {
            return Err(Refusal::PeerClosed {
                peer: peer.to_owned(),
            }
            .into());
        }

        if relationship.state == PeerState::Paired {
            // This is the last chance to report pending uses.
            self.write_uses(tx)?;
            usage::report(tx, &relationship)?;
        }

        sweep(tx, &relationship)?;
        let mut revoked = Vec::new();
        let at = tx.wall();
        for mut grant in Grant::open_with(tx, relationship.id)? {
            if grant.ended.is_some() {
                continue;
            }
            match grant.direction {
                Direction::Given => {
                    let places = grant.live_selectors();
                    take_back(tx, &relationship, &mut grant, &places)?;
                    revoked.push(grant.shown.to_string());
                }
                Direction::Held => {
                    drop_all(
                        tx,
                        &relationship,
                        &mut grant,
                        Ended::Revoked { at },
                        Announce::Tell,
                    )?;
                }
            }
        }

        Backlog::of(tx, relationship.id)?.shred_payloads(tx)?;
        suspended::forget(tx, relationship.id)?;
        log::append(tx, &relationship, &Closed {}, None)?;
        self.press_end(tx, &relationship)?;
        relationship.state = PeerState::Closed;
        relationship.save(tx);
        crate::exchanges::rights::parcel::release(tx, &relationship)?;
        crate::exchanges::wishes::closed(tx, &relationship)?;
        crate::exchanges::devices::blocked_here(tx, &relationship)?;
        let telling = vec![self.telling_of_end(tx, &relationship)?];
        self.waits
            .tell(tx, ticket, command::Forget::output(revoked), telling);
        Ok(())
    }
}

/// Has a person's loans end that this copy of her home does not know. Returns whether it did.
fn sweep(tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<bool> {
    if peer.state == PeerState::Pending || about::is_companys(tx)? {
        return Ok(false);
    }
    Recalls::add_sweep(tx, peer)?;
    Ok(true)
}
