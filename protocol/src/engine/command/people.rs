//! The commands that read all that a company's customers lend, and that report a use of it.

use crate::{
    back_office::{audit, downloads, showings},
    engine::{
        EngineState,
        pending_replies::{PendingDelivery, PostStage},
    },
    model::{
        audit::{ActorKind, AuditAction, AuditLine},
        id::{GrantId, RelationshipId},
        limits::{NAME_MAX_BYTES, SELECTORS_MAX, SHORT_TEXT_MAX_BYTES},
        lookup::PeerLookup,
        path::{FieldPath, Selector},
        postal,
        purpose::Purpose,
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{chosen_labels::ChosenLabels, incarnation, relationship::Relationship, subject},
    sharing::{
        grant::{Grant, SystemRetention},
        reading,
        reading::{ReadOutcome, whole_grants, whole_grants::ReadBudget},
        usage,
        usage::UseCounter,
    },
    step::{
        command::{PeerState, PersonView, Usage},
        tx::{StepError, StepResult, Tx},
    },
};

/// Most people in one answer, so that the step stays short.
const PEOPLE_MAX: usize = 250;

/// Which of a customer's readable grants a read takes.
#[derive(Clone, Copy)]
enum Scope<'a> {
    All,
    /// All, without the lines of any address but the latest.
    LatestAddress,
    /// The one whose id begins so.
    Grant(&'a str),
}

impl EngineState {
    /// Reads what each of these customers lends, in order. `usage` says what the values are read
    /// for, which decides what is audited and reported. It stops early if the answer would grow too
    /// large, so there may be fewer views than `people`.
    pub(super) fn read_people(
        &mut self,
        tx: &mut Tx<'_>,
        people: &[RelationshipId],
        purposes: Option<&[Purpose]>,
        usage: &Usage,
    ) -> StepResult<Vec<PersonView>> {
        check_read(tx, usage)?;
        let scope = match usage {
            Usage::Shown { .. } | Usage::Downloaded(_) => Scope::LatestAddress,
            _ => Scope::All,
        };

        let mut views = Vec::new();
        let mut spent_bytes = 0;
        for (index, id) in people.iter().enumerate().take(PEOPLE_MAX) {
            if index % whole_grants::PREFETCH_BATCH == 0 {
                whole_grants::prefetch(tx, &people[index..], usage)?;
            }

            // Each person has a whole budget, so that what is left out does not depend on who came
            // before.
            let mut budget = ReadBudget {
                is_preview: *usage == Usage::Indexed,
                ..ReadBudget::default()
            };
            let view = self.read_person(tx, *id, purposes, scope, usage, &mut budget)?;
            spent_bytes += budget.spent_bytes + selectors_size_bytes(&view);
            views.push(view);
            if spent_bytes > ReadBudget::MAX_BYTES / 8 {
                break;
            }
        }
        Ok(views)
    }

    /// Like [`Self::read_people`], for one customer with all her addresses, or for the one `grant`.
    pub(super) fn read_one_person(
        &mut self,
        tx: &mut Tx<'_>,
        person: RelationshipId,
        purposes: Option<&[Purpose]>,
        grant: Option<&str>,
        usage: &Usage,
    ) -> StepResult<PersonView> {
        check_read(tx, usage)?;
        whole_grants::prefetch(tx, &[person], usage)?;
        let scope = grant.map_or(Scope::All, Scope::Grant);
        self.read_person(
            tx,
            person,
            purposes,
            scope,
            usage,
            &mut ReadBudget::default(),
        )
    }

    /// Counts one use of each of these fields that a peer lends to us. The report goes out at once
    /// if the lender is connected and has not had too many lately. Returns the delivery to wait
    /// for.
    pub(super) fn report_use(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &PeerLookup,
        paths: &[FieldPath],
        purpose: &Purpose,
        grant: Option<&str>,
        reason: &str,
    ) -> StepResult<PendingDelivery> {
        Refusal::check_length("reason", reason, SHORT_TEXT_MAX_BYTES)?;
        if !(1..=SELECTORS_MAX).contains(&paths.len()) {
            return Err(Refusal::BadSelection {
                most: SELECTORS_MAX as u64,
            }
            .into());
        }

        let peer = Relationship::look_up(tx, peer)?;
        let mut uses = UseCounter::default();
        let peer_time = self.sessions.peer_time(peer.id, tx.now.running);
        let mut only = None;
        if let Some(id) = grant {
            let purposes = Some(std::slice::from_ref(purpose));
            let readable =
                whole_grants::readable_grants(tx, &peer, purposes, peer_time, &mut Vec::new())?;
            only = Some(whole_grants::find_by_id(&readable, id)?.id);
        }

        for path in paths {
            let (grant, selector) =
                match reading::read_under(tx, &peer, path, Some(purpose), only, peer_time) {
                    Ok(ReadOutcome::Value {
                        grant, selector, ..
                    }) => (grant, selector),
                    Ok(ReadOutcome::Live {
                        grant, selector, ..
                    }) => (grant.id, selector),
                    Err(StepError::Refused(Refusal::EmptyLine { .. })) if paths.len() > 1 => {
                        continue;
                    }
                    // The caller may have no right to know what else the field is lent for.
                    Err(StepError::Refused(Refusal::OtherPurpose { peer, path, .. })) => {
                        return Err(Refusal::NoGrantFrom { peer, path }.into());
                    }
                    Err(other) => return Err(other),
                };
            uses.count_read(peer.id, grant, selector, reason, tx.now);
        }

        uses.flush(tx)?;
        audit::note(tx, peer.id, AuditAction::Read, Some(purpose), paths);
        let is_sent_now = peer.state == PeerState::Paired && self.sessions.admit_report(peer.id);
        if is_sent_now {
            usage::send_report(tx, &peer)?;
        }

        let mut delivery = self.newest_entry_delivery(tx, &peer)?;
        delivery.post_stage = PostStage::Skipped;
        if !is_sent_now {
            delivery.sequence = None;
        }
        Ok(delivery)
    }

    /// Reads what one customer lends, and audits, counts and reports the read as `usage` demands.
    /// An unknown id yields an empty view in the state `Closed`.
    fn read_person(
        &mut self,
        tx: &mut Tx<'_>,
        id: RelationshipId,
        purposes: Option<&[Purpose]>,
        scope: Scope<'_>,
        usage: &Usage,
        budget: &mut ReadBudget,
    ) -> StepResult<PersonView> {
        let mut view = PersonView {
            id,
            name: String::new(),
            customer: ChosenLabels::load_or_default(tx, id)?.customer_or_account(),
            state: PeerState::Closed,
            since: tx.wall(),
            grants: Vec::new(),
            is_truncated: false,
            is_paused: false,
            withheld: Vec::new(),
            lapsed: Vec::new(),
        };

        let Some(peer) = Relationship::find(tx, id)? else {
            return Ok(view);
        };

        view.is_paused = incarnation::is_paused(tx, &peer)?;
        if view.is_paused && matches!(usage, Usage::Retained | Usage::Counted { .. }) {
            view.withheld = whole_grants::views_without_values(tx, &peer, purposes)?;
        }

        let peer_time = self.sessions.peer_time(id, tx.now.running);
        let mut readable =
            whole_grants::readable_grants(tx, &peer, purposes, peer_time, &mut view.lapsed)?;
        let recipient = match usage {
            Usage::Passed { to, .. } | Usage::PassedAgain { to } => Some(to.as_str()),
            _ => None,
        };
        if let Some(name) = recipient {
            readable = whole_grants::narrow_to_recipient(tx, readable, name)?;
        }
        match scope {
            Scope::All => {}
            Scope::LatestAddress => whole_grants::narrow_to_latest_address(&mut readable),
            Scope::Grant(id) => whole_grants::narrow_to_grant(&mut readable, id, recipient)?,
        }
        if recipient.is_some() {
            whole_grants::require_single_address(&readable)?;
        }

        let mut unreported = UnreportedUses::default();
        for (mut grant, mut loan, mut current) in readable {
            if let Usage::Shown {
                only: Some(only), ..
            } = usage
            {
                current.retain(|index| only.contains(grant.selector(*index)));
            }
            if *usage != Usage::NoValues {
                let selectors_read =
                    whole_grants::fill_values(tx, &peer, (&grant, current), &mut loan, budget)?;
                if !selectors_read.is_empty() {
                    self.record_use(
                        tx,
                        &peer,
                        &mut grant,
                        &selectors_read,
                        usage,
                        &mut unreported,
                    )?;
                }
            }
            view.grants.push(loan);
        }

        if let Some(to) = recipient
            && view.grants.iter().all(|loan| loan.records.is_empty())
        {
            return Err(Refusal::RecipientNotNamed {
                name: to.chars().take(NAME_MAX_BYTES).collect(),
            }
            .into());
        }

        // The report of a download is never held back, or a confirmation of a purge could overtake
        // it.
        let is_urgent = !unreported.downloaded.is_empty() && self.sessions.is_connected(id);
        if let Usage::Downloaded(download) = usage {
            audit_download(tx, &view);
            let first_end = unreported.grant_ends.into_iter().min();
            downloads::add_person(tx, *download, id, unreported.downloaded, first_end)?;
        }

        if peer.state == PeerState::Paired
            && (is_urgent || (unreported.is_news && self.sessions.admit_report(id)))
        {
            usage::send_report(tx, &peer)?;
        }

        Ok(PersonView {
            name: peer.petname,
            state: peer.state,
            since: peer.since,
            is_truncated: budget.is_exhausted,
            ..view
        })
    }

    /// Audits that values of a grant were read, and counts or reports that use as `usage` demands.
    /// `selectors` are indexes into the grant's selectors. What the caller still has to report to
    /// the lender is added to `unreported`.
    fn record_use(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        grant: &mut Grant,
        selectors: &[u16],
        usage: &Usage,
        unreported: &mut UnreportedUses,
    ) -> StepResult<()> {
        if let Some(deed) = audited_deed(tx, usage) {
            let names = selectors.iter().map(|index| grant.selector(*index));
            let recipient = match usage {
                Usage::Passed { to, .. } => Some(AuditLine::name_recipient(to)),
                _ => None,
            };
            let subjects = recipient.into_iter().chain(names.map(Selector::text));
            audit::note(tx, peer.id, deed, Some(&grant.purpose), subjects);
        }

        match usage {
            Usage::Counted { reason } => {
                for index in selectors {
                    self.uses
                        .count_read(peer.id, grant.id, *index, reason, tx.now);
                }
            }
            Usage::Shown { day, reason, .. } => {
                let new = showings::record(tx, grant.relationship, grant.id, selectors, *day)?;
                // An address is shown as a whole, also when only one of its lines is new.
                let is_new = |index: u16| {
                    let selector = grant.selector(index);
                    new.iter().any(|other| {
                        *other == index
                            || postal::are_of_one_address(grant.selector(*other), selector)
                    })
                };
                let mut counted = selectors.to_vec();
                counted.retain(|index| !reason.is_empty() || is_new(*index));
                if !counted.is_empty() {
                    count_showing(tx, grant, &counted, reason)?;
                    unreported.is_news = true;
                }
            }
            Usage::Retained if grant.retention == SystemRetention::No => {
                usage::note_retained(tx, grant)?;
                unreported.is_news = true;
            }
            Usage::Passed { to, reason } => {
                usage::report_at_once(tx, peer, grant, selectors, Some(to), reason)?;
                self.add_to_waiting_list(tx, peer)?;
            }
            Usage::Downloaded(_) => {
                usage::count_download(tx, grant, selectors)?;
                unreported
                    .downloaded
                    .extend(selectors.iter().map(|index| (grant.id, *index)));
                unreported.grant_ends.extend(grant.not_after);
            }
            _ => {}
        }
        Ok(())
    }
}

/// Refuses a read by a person's node, or with a reason that is too long.
fn check_read(tx: &Tx<'_>, usage: &Usage) -> StepResult<()> {
    subject::require_company(tx)?;
    if let Usage::Counted { reason } | Usage::Shown { reason, .. } | Usage::Passed { reason, .. } =
        usage
    {
        Refusal::check_length("reason", reason, SHORT_TEXT_MAX_BYTES)?;
    }
    Ok(())
}

/// The uses of one customer's values of which she has yet to be notified.
#[derive(Default)]
struct UnreportedUses {
    /// Whether the company has begun to keep its own copy of a grant's values, or has shown them to
    /// an employee for the first time today.
    is_news: bool,
    /// The downloaded selectors, each as its grant and its index there.
    downloaded: Vec<(GrantId, u16)>,
    /// When the downloaded grants end.
    grant_ends: Vec<Timestamp>,
}

/// Audits that a grant's selectors at `indexes` were shown, and stores one use of each.
fn count_showing(tx: &mut Tx<'_>, grant: &Grant, indexes: &[u16], reason: &str) -> StepResult<()> {
    let person = grant.relationship;
    let mut uses = UseCounter::default();
    for index in indexes {
        uses.count_read(person, grant.id, *index, reason, tx.now);
    }
    uses.flush(tx)?;

    let names = indexes.iter().map(|index| grant.selector(*index));
    audit::note(tx, person, AuditAction::Read, Some(&grant.purpose), names);
    Ok(())
}

/// Audits a download in one line, with the selectors of all grants that yielded records.
fn audit_download(tx: &mut Tx<'_>, view: &PersonView) {
    let with_records = view.grants.iter().filter(|loan| !loan.records.is_empty());
    let purpose = with_records.clone().next().map(|loan| &loan.purpose);
    let selectors = with_records.flat_map(|loan| &loan.selectors);
    audit::note(tx, view.id, AuditAction::Downloaded, purpose, selectors);
}

/// The size of the selectors' text in a view.
fn selectors_size_bytes(view: &PersonView) -> usize {
    view.grants
        .iter()
        .chain(&view.lapsed)
        .flat_map(|loan| &loan.selectors)
        .flat_map(Selector::text_parts)
        .map(str::len)
        .sum()
}

/// The action under which the audit records a read of a grant's values, or `None` if it gets no
/// line. The node's own search and mirror disclose nothing to anybody, a download has one line for
/// all grants, and a showing has one only when it counts.
fn audited_deed(tx: &Tx<'_>, usage: &Usage) -> Option<AuditAction> {
    match usage {
        Usage::NoValues | Usage::Indexed | Usage::Downloaded(_) | Usage::Shown { .. } => None,
        Usage::Retained => match &tx.audit.actor {
            Some(actor) if actor.kind != ActorKind::Computer => Some(AuditAction::Read),
            _ => None,
        },
        Usage::Counted { .. } | Usage::PassedAgain { .. } => Some(AuditAction::Read),
        Usage::Passed { .. } => Some(AuditAction::Passed),
    }
}
