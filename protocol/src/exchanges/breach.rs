//! Breach notices: a holder notifies each lender of the grants whose values may have leaked, and
//! the lender stores the notice.

use serde::{Deserialize, Serialize};

use crate::{
    back_office::downloads::Download,
    model::{
        codec::Coded,
        id::{GrantId, LogId, RelationshipId},
        limits::{SELECTORS_MAX, TEXT_MAX_BYTES},
        path::Selector,
        refusal::Refusal,
        sorting::CompactSort,
        time::Timestamp,
    },
    peer::{
        capabilities::ignore_peer_too_old, case::Case, domain, incarnation::former_logs, log,
        relationship::Relationship, watch_event,
    },
    sharing::grant::{Grant, hex, overlap},
    step::{
        command::{Direction, EventKind, Mode, PurgeState},
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
    wire::notice::Notice,
};

const PEERS_PER_PAGE: usize = 100;
/// The most notices that are listed for one peer. Older ones stay in the log.
pub const NOTICES_MAX: usize = 16;
/// How many of our newest entries are searched for notices after a restore. The peer says where the
/// search begins, so it needs a limit.
const SEARCHED_ENTRIES_MAX: usize = 1_024;

/// Notifies one page of peers. The output is the petnames of the affected peers, and the cursor of
/// the next page.
#[derive(Clone, Debug, Default)]
pub struct NotifyBreach {
    /// What may have leaked.
    pub selectors: Vec<Selector>,
    /// Grants whose copies were all gone before this time are not affected.
    pub since: Option<Timestamp>,
    /// What happened, for the lenders to read.
    pub text: String,
    /// Whether to only list the affected peers, and send nothing.
    pub dry_run: bool,
    /// The cursor that the previous page returned.
    pub after: Option<RelationshipId>,
}

impl Task for NotifyBreach {
    type Output = (Vec<String>, Option<RelationshipId>);

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        if self.selectors.is_empty() || self.text.trim().is_empty() || self.since > Some(tx.wall())
        {
            return Err(Refusal::BadBreach {}.into());
        }

        Refusal::check_length("text", &self.text, TEXT_MAX_BYTES)?;
        let page = Relationship::load_page(tx, self.after, PEERS_PER_PAGE)?;
        let files = Download::load_all(tx)?;
        let mut names = Vec::new();
        for peer in &page {
            let affected = self.affected_selectors(tx, peer.id, &files)?;
            if !affected.is_empty() {
                names.push(peer.petname.clone());
            }
            if self.dry_run {
                continue;
            }

            for chunk in affected.chunks(SELECTORS_MAX) {
                let notice = Notice::Breach {
                    touched: chunk.to_vec(),
                    since: self.since,
                    text: self.text.clone(),
                };
                // A peer that cannot read notices must not keep the others from being notified.
                ignore_peer_too_old(log::append(tx, peer, &notice, None))?;
            }
        }
        // Only a full page can have a next one.
        Ok((names, page.get(PEERS_PER_PAGE - 1).map(|last| last.id)))
    }
}

impl NotifyBreach {
    /// The selectors held from this peer that may have leaked, each as its grant and index.
    fn affected_selectors(
        &self,
        tx: &Tx<'_>,
        peer: RelationshipId,
        files: &[Download],
    ) -> StoreResult<Vec<(GrantId, u16)>> {
        let mut affected = Vec::new();
        for grant in Grant::load_all_with(tx, peer)? {
            if grant.is_ours() || grant.mode == Mode::Give {
                continue;
            }

            for (index, lent) in (0..).zip(&grant.selectors) {
                // A revocation can arrive late, and the copy was here until it was dropped.
                let ended_at = lent.revoked_at.or(grant.ended_at());
                let was_held = ended_at.is_none() || ended_at.max(grant.purged_at) >= self.since;
                let is_named = self
                    .selectors
                    .iter()
                    .any(|selector| overlap(selector, &lent.selector));
                if is_named && (was_held || has_other_copy(tx, &grant, files)?) {
                    affected.push((grant.id, index));
                }
            }
        }

        affected.sort();
        Ok(affected)
    }
}

/// Whether a system or a downloaded file may still hold values of this grant that we have dropped.
fn has_other_copy(tx: &Tx<'_>, grant: &Grant, files: &[Download]) -> StoreResult<bool> {
    for file in files {
        if file.may_hold(tx, grant.relationship, &grant.purpose)? {
            return Ok(true);
        }
    }
    Ok(grant.purge == PurgeState::Awaited)
}

/// Sends our notices again that follow this entry in the logs that restores have ended, since the
/// peer may lack them.
pub(crate) fn resend_after(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    (known_log, known_sequence): (LogId, u64),
) -> StepResult<()> {
    let mut logs = former_logs(tx, peer)?;
    logs.retain(|former| former.is_ours);
    let Some(start) = logs.iter().position(|former| former.log == known_log) else {
        return Ok(());
    };

    let newest_first = logs[start..]
        .iter()
        .rev()
        .flat_map(|former| {
            let sequences = (1..former.next_sequence).rev();
            sequences.map(move |sequence| (former.log, sequence))
        })
        .take_while(|(id, sequence)| *id != known_log || *sequence > known_sequence);
    let mut notices = Vec::new();
    for (id, sequence) in newest_first.take(SEARCHED_ENTRIES_MAX) {
        if let Some(notice) = log::load_body_as::<Notice>(tx, peer, id, sequence)?
            && matches!(notice, Notice::Breach { .. })
            && !notices.contains(&notice)
        {
            notices.push(notice);
        }
    }

    for notice in notices.iter().take(NOTICES_MAX).rev() {
        ignore_peer_too_old(log::append(tx, peer, notice, None))?;
    }
    Ok(())
}

/// A notice that we received.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Breach {
    /// When it arrived.
    pub at: Timestamp,
    /// When the breach began, if the holder knows.
    pub since: Option<Timestamp>,
    /// The holder's description of it.
    pub text: String,
    /// The selectors of our grants that may have leaked.
    pub affected: Vec<(GrantId, Selector)>,
    /// Whether the person has dealt with it.
    pub is_done: bool,
}

impl Coded for Breach {}

/// The key prefix of the breach notices that we received from this peer.
fn notices_key(peer: RelationshipId) -> Key {
    Key::table(Table::Breaches).join(peer.as_bytes())
}

/// Stores a peer's breach notice, limited to our grants to that peer. Other kinds of notice are
/// ignored, and so is a repetition of one that the user has not dealt with yet.
pub(crate) fn store_notice(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    notice: &Notice,
) -> StoreResult<()> {
    let Notice::Breach {
        touched: named,
        since,
        text,
    } = notice
    else {
        return Ok(());
    };
    domain::check_once(tx, peer)?;

    let mut affected = Vec::new();
    for (id, index) in named {
        if let Some(grant) = Grant::find_with_direction(tx, peer.id, *id, Direction::Given)?
            && let Some(lent) = grant.lent_at(*index)
        {
            affected.push((*id, lent.selector.clone()));
        }
    }

    let stored = tx.scan::<Breach>(&notices_key(peer.id), None, NOTICES_MAX)?;
    let is_repeated = stored
        .iter()
        .any(|(_, other)| !other.is_done && other.affected == affected && other.text == *text);
    if affected.is_empty() || is_repeated {
        return Ok(());
    }

    // The oldest notice that was dealt with is evicted first.
    if stored.len() == NOTICES_MAX
        && let Some((oldest, _)) = stored
            .iter()
            .min_by_key(|(_, other)| (!other.is_done, other.at))
    {
        tx.delete(oldest);
    }

    let mut id = [0; 16];
    let at = tx.wall();
    tx.rng.fill_bytes(&mut id);
    let breach = Breach {
        at,
        since: since.filter(|since| *since <= at),
        text: text.clone(),
        affected,
        is_done: false,
    };
    tx.put(&notices_key(peer.id).join(&id), &breach);
    watch_event::emit_for_case(tx, peer, EventKind::Breach, short_id(id));
    Ok(())
}

/// The id of a breach notice as users see it: the first four bytes, in hexadecimal.
fn short_id(id: [u8; 16]) -> String {
    hex(&id[..4])
}

/// When the newest notice of this peer arrived.
pub(crate) fn last_notice_time(
    tx: &Tx<'_>,
    peer: RelationshipId,
) -> StoreResult<Option<Timestamp>> {
    Ok(tx
        .scan::<Breach>(&notices_key(peer), None, NOTICES_MAX)?
        .iter()
        .map(|(_, breach)| breach.at)
        .max())
}

/// A notice as people see it.
#[derive(Debug)]
pub struct BreachView {
    /// Its id, as eight hexadecimal digits.
    pub id: String,
    /// The petname of the peer that sent it.
    pub peer: String,
    /// The notice.
    pub breach: Breach,
    /// The affected selectors that are still lent to that peer.
    pub still_lent: Vec<Selector>,
}

/// Lists the notices that we received, newest first.
#[derive(Debug)]
pub struct ListBreaches;

impl Task for ListBreaches {
    type Output = Vec<BreachView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<BreachView>> {
        let mut views = Vec::new();
        let all = tx.scan_all::<Breach>(&Key::table(Table::Breaches))?;
        // A peer chooses how many grants there are to read, so they are read once for all its
        // notices.
        for notices in all.chunk_by(|(a, _), (b, _)| a.first_id() == b.first_id()) {
            let (first_key, _) = &notices[0];
            let peer = Relationship::load(tx, first_key.relationship_id())?;
            let mut lent = Vec::new();
            for grant in Grant::load_open_with(tx, peer.id)? {
                if grant.is_lending(tx.wall()) {
                    lent.extend(grant.selectors_at(&grant.live_indexes()));
                }
            }

            for (key, breach) in notices {
                let is_affected = |selector: &&Selector| {
                    breach
                        .affected
                        .iter()
                        .any(|(_, affected)| overlap(selector, affected))
                };
                let still_lent = lent.iter().filter(is_affected).cloned().collect();
                let breach = breach.clone();
                views.push(BreachView {
                    id: short_id(key.last_id()),
                    peer: peer.petname.clone(),
                    breach,
                    still_lent,
                });
            }
        }

        views.compact_sort_by_key(|view| std::cmp::Reverse(view.breach.at));
        Ok(views)
    }
}

/// Marks the notice with this id as dealt with.
#[derive(Debug)]
pub struct MarkBreachDone(pub String);

impl Task for MarkBreachDone {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        let all = tx.scan_all::<Breach>(&Key::table(Table::Breaches))?;
        let found = all
            .into_iter()
            .find(|(key, _)| short_id(key.last_id()) == self.0);
        let (key, mut breach) = found.ok_or(Refusal::NoSuchCase {
            id: self.0,
            verb: "company breach list".to_owned(),
        })?;

        breach.is_done = true;
        tx.put(&key, &breach);
        Ok(())
    }
}
