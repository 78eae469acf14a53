//! Breach notices: a holder tells each lender which of its loans may have leaked, and the lender
//! stores the notice.

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        id::{GrantId, RelationshipId},
        limits::{SELECTORS_MAX, TEXT_MAX_BYTES},
        path::Selector,
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{
        capabilities::unless_too_old, case::Case, log, relationship::Relationship, watch_event,
    },
    sharing::grant::{Grant, hex, overlap},
    step::{
        command::{Direction, Mode},
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
    wire::notice::Notice,
};

const AT_ONCE: usize = 100;
/// The most notices that are listed for one peer. Older ones stay in the log.
pub const KEPT_MAX: usize = 16;

/// Notifies one page of peers. The output is the petnames of the affected peers, and the cursor of
/// the next page.
#[derive(Clone, Debug, Default)]
pub struct Tell {
    pub selectors: Vec<Selector>,
    /// Loans that ended before this time are not affected.
    pub since: Option<Timestamp>,
    pub text: String,
    pub dry_run: bool,
    pub after: Option<RelationshipId>,
}

impl Task for Tell {
    type Output = (Vec<String>, Option<RelationshipId>);

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        if self.selectors.is_empty() || self.text.trim().is_empty() || self.since > Some(tx.wall())
        {
            return Err(Refusal::BadBreach {}.into());
        }

        Refusal::check_length("text", &self.text, TEXT_MAX_BYTES)?;
        let page = Relationship::page(tx, self.after, AT_ONCE)?;
        let mut names = Vec::new();
        for peer in &page {
            let touched = self.touched(tx, peer.id)?;
            if !touched.is_empty() {
                names.push(peer.petname.clone());
            }
            if self.dry_run {
                continue;
            }

            for some in touched.chunks(SELECTORS_MAX) {
                let notice = Notice::Breach {
                    touched: some.to_vec(),
                    since: self.since,
                    text: self.text.clone(),
                };
                // A peer that cannot read notices must not keep the others from being notified.
                unless_too_old(log::append(tx, peer, &notice, None))?;
            }
        }
        Ok((names, page.get(AT_ONCE - 1).map(|last| last.id)))
    }
}

impl Tell {
    fn touched(&self, tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Vec<(GrantId, u16)>> {
        let mut touched = Vec::new();
        for grant in Grant::with(tx, peer)?
            .iter()
            .filter(|grant| !grant.is_ours() && grant.mode != Mode::Give)
        {
            for (place, lent) in (0..).zip(&grant.selectors) {
                // A revocation can arrive late, and the copy was here until it was dropped.
                let end = lent
                    .taken_back
                    .or(grant.ended_at())
                    .map(|end| Some(end).max(grant.purged_at));
                if end.is_none_or(|end| end >= self.since)
                    && self
                        .selectors
                        .iter()
                        .any(|one| overlap(one, &lent.selector))
                {
                    touched.push((grant.id, place));
                }
            }
        }

        touched.sort();
        Ok(touched)
    }
}

/// A notice that we received.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Breach {
    /// When it arrived.
    pub at: Timestamp,
    pub since: Option<Timestamp>,
    pub text: String,
    pub touched: Vec<(GrantId, Selector)>,
    /// Whether the person has dealt with it.
    pub is_done: bool,
}

impl Coded for Breach {}

fn prefix(peer: RelationshipId) -> Key {
    Key::table(Table::Breaches).and(peer.as_bytes())
}

/// Stores a peer's notice, limited to our loans to that peer. A repeated notice is stored once.
pub(crate) fn heard(tx: &mut Tx<'_>, peer: &Relationship, notice: &Notice) -> StoreResult<()> {
    let Notice::Breach {
        touched: named,
        since,
        text,
    } = notice
    else {
        return Ok(());
    };

    let mut touched = Vec::new();
    for (id, place) in named {
        let grant = Grant::find_as(tx, peer.id, *id, Direction::Given)?;
        touched.extend(grant.and_then(|grant| Some((*id, grant.lent(*place)?.selector.clone()))));
    }

    let kept = tx.scan::<Breach>(&prefix(peer.id), None, KEPT_MAX)?;
    if touched.is_empty()
        || kept
            .iter()
            .any(|(_, one)| !one.is_done && (&one.touched, &one.text) == (&touched, text))
    {
        return Ok(());
    }

    if let Some((oldest, _)) = kept.iter().min_by_key(|(_, one)| (!one.is_done, one.at))
        && kept.len() == KEPT_MAX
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
        touched,
        is_done: false,
    };
    tx.put(&prefix(peer.id).and(&id), &breach);
    watch_event::of_case(tx, peer, "breach", shown(id));
    Ok(())
}

fn shown(id: [u8; 16]) -> String {
    hex(&id[..4])
}

pub(crate) fn last(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Option<Timestamp>> {
    Ok(tx
        .scan::<Breach>(&prefix(peer), None, KEPT_MAX)?
        .iter()
        .map(|(_, breach)| breach.at)
        .max())
}

/// A notice as people see it.
#[derive(Debug)]
pub struct View {
    pub id: String,
    pub peer: String,
    pub breach: Breach,
    /// The affected selectors that are still lent to that peer.
    pub still_lent: Vec<Selector>,
}

/// Lists the notices that we received, newest first.
#[derive(Debug)]
pub struct List;

impl Task for List {
    type Output = Vec<View>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<View>> {
        let mut views = Vec::new();
        let all = tx.scan_all::<Breach>(&Key::table(Table::Breaches))?;
        // A peer chooses how many grants there are to read, so they are read once for all its
        // notices.
        for notices in all.chunk_by(|(one, _), (next, _)| one.sixteen(0) == next.sixteen(0)) {
            let peer = Relationship::load(tx, RelationshipId::from_bytes(notices[0].0.sixteen(0)))?;
            let mut lent = Vec::new();
            for grant in Grant::open_with(tx, peer.id)?
                .iter()
                .filter(|grant| grant.is_lending(tx.wall()))
            {
                lent.extend(grant.selectors_at(&grant.live_selectors()));
            }

            for (key, breach) in notices {
                let is_touched = |one: &&Selector| {
                    breach
                        .touched
                        .iter()
                        .any(|(_, touched)| overlap(one, touched))
                };
                let still_lent = lent.iter().filter(is_touched).cloned().collect();
                let breach = breach.clone();
                views.push(View {
                    id: shown(key.last_id()),
                    peer: peer.petname.clone(),
                    breach,
                    still_lent,
                });
            }
        }

        views.sort_by_key(|view| std::cmp::Reverse(view.breach.at));
        Ok(views)
    }
}

/// Marks the notice with this id as dealt with.
#[derive(Debug)]
pub struct Done(pub String);

impl Task for Done {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        let all = tx.scan_all::<Breach>(&Key::table(Table::Breaches))?;
        let found = all
            .into_iter()
            .find(|(key, _)| shown(key.last_id()) == self.0);
        let (key, breach) = found.ok_or(Refusal::NoSuchCase {
            id: self.0,
            verb: "breaches".to_owned(),
        })?;
        tx.put(
            &key,
            &Breach {
                is_done: true,
                ..breach
            },
        );
        Ok(())
    }
}
