//! Carries out a rights request on a company's node (`docs/protocol/rights.md` §31.2).
//!
//! The node discloses, erases or corrects the data, and signs what it did in the same step.

pub mod clues;
mod holdings;
pub mod parts;

use self::{holdings::HeldRecord, parts::Parts};
use crate::{
    back_office::systems::System,
    exchanges::{
        offers::PersonalItem,
        rights::{
            Answered, Contents, Covered, Item, Outcome, PartBinding, Reply, Request, RequestStep,
            RequestView, Right, SystemOutcome, Tally, Transfer,
            parcel::{self, Parcel},
            path_covers,
            rows::AuxiliaryRows,
            tasks::{is_in_doubt, to_view},
        },
    },
    model::{
        limits::TEXT_MAX_BYTES,
        path::{FieldName, FieldPath, Kind, Path, RecordPath, Selector},
        refusal::Refusal,
        time::Timestamp,
        value::Value,
    },
    operations::{
        checks::CHECK_KIND,
        customer_list,
        erasure::{Erasure, Extent},
    },
    peer::{case::Case, log, relationship::Relationship, unreviewed::Unreviewed},
    record::{self, SOURCE_TYPED, labels::Labels},
    sharing::{give_back, grant::Grant},
    step::{
        command::{PeerState, Recipient, RecordRemoval, RecordSubject},
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// One value that a person wants corrected.
#[derive(Clone, Debug)]
pub struct Correction {
    /// The company's field, or the person's own path for it if no field matched.
    pub path: FieldPath,
    /// The current value. `None` if the correction matches no single field, in which case nothing
    /// is written.
    pub old: Option<Value>,
    /// The value that the person asks for.
    pub new: Value,
}

/// Whose data a record is.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Ownership {
    /// The company's own record about the person.
    Own,
    /// A copy of what the person lends.
    Lent,
}

/// All that a company holds about the person who made a request.
struct Inventory {
    /// The company's own records about the person.
    own: Vec<HeldRecord>,
    /// The records that each system has put in, in the order of [`Plan::systems`].
    of_systems: Vec<Vec<HeldRecord>>,
    /// Each open grant from the person, with our copies of its values.
    grants: Vec<(Grant, Vec<HeldRecord>)>,
    /// The person's quote requests, quotes, choices and messages, each also in the form of a
    /// record.
    shopping: Vec<(PersonalItem, HeldRecord)>,
}

impl Inventory {
    /// Whether a path names a field of any record.
    fn has_path(&self, path: &str) -> bool {
        let copies = self.grants.iter().flat_map(|(_, copies)| copies);
        let shopping = self.shopping.iter().map(|(_, holding)| holding);
        self.own
            .iter()
            .chain(copies)
            .chain(self.of_systems.iter().flatten())
            .chain(shopping)
            .any(|holding| holding.has_path(path))
    }
}

/// Which fields an answer acts on.
#[derive(Clone, Copy)]
struct Scope<'a> {
    /// The paths of the request. An empty list means everything.
    asked: &'a [String],
    /// The paths that the company leaves as they are.
    keep: &'a [String],
}

/// The changes that answering a request makes.
#[derive(Debug, Default)]
pub struct Plan {
    /// What is done and what is kept, as the signed answer counts it.
    pub outcome: Outcome,
    /// For a rectification: the values to correct.
    pub corrections: Vec<Correction>,
    /// Whether the right is one that the node cannot carry out. Then only the systems have a part.
    pub is_reply_only: bool,
    /// The systems that have given their part.
    pub systems: Vec<SystemOutcome>,
    /// The names of the systems whose part is still missing.
    pub waiting_for: Vec<String>,
    /// For an erasure or a correction: those to whom lent values were passed on, and who have to be
    /// notified (GDPR, Article 19).
    pub recipients: Vec<Recipient>,
    disclose: Vec<Item>,
    /// Each record with the fields to erase. `None` erases the whole record.
    erase: Vec<(RecordPath, Option<Vec<FieldName>>)>,
    give_back: Vec<Grant>,
    erase_shopping: Vec<PersonalItem>,
}

impl Plan {
    /// Works out what answering a rights request would disclose, erase or correct, without changing
    /// anything. `keep` lists the paths that the company leaves out. Refuses a path in `keep` that
    /// matches no data.
    fn prepare(
        tx: &Tx<'_>,
        peer: &Relationship,
        request: &Request,
        keep: &[String],
    ) -> StepResult<Self> {
        let Parts { given, waiting_for } = Parts::load(tx, request)?;
        let (systems, of_systems): (Vec<_>, Vec<_>) = given.into_iter().unzip();
        let mut plan = Self {
            systems,
            waiting_for,
            ..Self::default()
        };

        let right = request.body.right;
        if matches!(right, Right::Erase | Right::Rectify) {
            plan.recipients = recipients_to_notify(tx, peer)?;
        }
        if !right.is_about_records() {
            plan.is_reply_only = true;
            return Ok(plan);
        }

        let inventory = Inventory {
            own: holdings::load_own(tx, peer)?,
            of_systems,
            grants: holdings::load_lent(tx, peer)?,
            shopping: holdings::load_shopping(tx, peer)?,
        };
        // A typing mistake must not erase what was to be kept.
        if let Some(path) = keep.iter().find(|path| !inventory.has_path(path)) {
            return Err(Refusal::NothingToKeep {
                path: path.clone(),
                id: request.shown_id.to_string(),
            }
            .into());
        }

        let scope = Scope {
            asked: &request.body.paths,
            keep,
        };
        match right {
            Right::Erase => plan.add_erasure(inventory, scope),
            Right::Rectify => {
                let key = AuxiliaryRows::Corrections.key(request.key(), 0);
                let Contents(mut items) = tx.get(&key)?.unwrap_or_default();
                // The company decides by the request's paths, so the values that came with it may
                // not go beyond them.
                items.retain(|item| {
                    scope
                        .asked
                        .iter()
                        .any(|path| names_field_or_record(path, &item.path))
                });
                plan.add_corrections(&inventory.own, items, keep);
            }
            _ => plan.add_disclosure(tx, peer, right, inventory, scope)?,
        }
        Ok(plan)
    }

    /// Plans an erasure within `scope`: the company's own records, the grants to give back, and the
    /// person's quote requests, quotes, choices and messages.
    fn add_erasure(&mut self, inventory: Inventory, scope: Scope<'_>) {
        self.add_own_erasures(inventory.own, scope);
        for (grant, copies) in inventory.grants {
            self.add_grant_return(grant, &copies, scope);
        }
        for (personal, holding) in inventory.shopping {
            self.add_shopping_erasure(personal, &holding, scope);
        }
    }

    /// Adds the records that answer a request for access or for portability. Only access includes
    /// the company's conclusions, former values and its log.
    fn add_disclosure(
        &mut self,
        tx: &Tx<'_>,
        peer: &Relationship,
        right: Right,
        mut inventory: Inventory,
        scope: Scope<'_>,
    ) -> StepResult<()> {
        let is_access = right == Right::Access;
        if !is_access {
            let of_systems = inventory.of_systems.iter_mut().flatten();
            for holding in inventory.own.iter_mut().chain(of_systems) {
                holding.drop_conclusions();
            }
        }

        let labels = Labels::load_or_default(tx)?;
        for holding in inventory.own {
            let Some(mut holding) = self.select_fields(holding, Ownership::Own, scope) else {
                continue;
            };
            if is_access {
                holding.blank_foreign_criteria(tx)?;
                self.disclose_all(holdings::load_former_values(tx, peer, &holding)?);
            }

            let id = Value::text(holding.record.id.as_str());
            holding.fields.push((FieldName::id(), id));
            labels.attach_to(&holding.record.kind, &mut holding.fields);
            let pseudonym = peer.pseudonym(&holding.record);
            self.disclose.extend(holding.into_items(Some(pseudonym)));
        }

        for (index, records) in inventory.of_systems.into_iter().enumerate() {
            for holding in records {
                if let Some(holding) = self.select_fields(holding, Ownership::Own, scope) {
                    let system = &mut self.systems[index];
                    parts::add_to_count(&mut system.given, &holding.record.kind, 1);
                    self.disclose.extend(
                        holdings::to_disclosed_system_record(peer, &system.name, holding)
                            .into_items(None),
                    );
                }
            }
        }

        for (grant, copies) in inventory.grants {
            for copy in copies {
                if let Some(copy) = self.select_fields(copy, Ownership::Lent, scope) {
                    self.disclose
                        .extend(holdings::to_disclosed_copy(peer, &grant, copy).into_items(None));
                }
            }
        }

        for (_, holding) in inventory.shopping {
            if let Some(holding) = self.select_fields(holding, Ownership::Own, scope) {
                self.disclose.extend(holding.into_items(None));
            }
        }

        if is_access && scope.asked.is_empty() {
            self.disclose_all(holdings::load_log(tx, peer)?);
        }
        Ok(())
    }

    /// Narrows a record to the fields that the request asks for and the company does not keep back.
    /// Adds those fields to the answer's tally of what was done, and the others that were asked for
    /// to its tally of what was kept. Returns `None` if no field is left.
    fn select_fields(
        &mut self,
        mut holding: HeldRecord,
        ownership: Ownership,
        scope: Scope<'_>,
    ) -> Option<HeldRecord> {
        let mut asked = if scope.asked.is_empty() {
            holding
        } else {
            holding.split_off(scope.asked)
        };
        let kept = asked.split_off(scope.keep);

        let kind = &asked.record.kind;
        add_to_tally(&mut self.outcome.kept, kind, ownership, kept.field_names());
        add_to_tally(&mut self.outcome.done, kind, ownership, asked.field_names());
        (!asked.fields.is_empty()).then_some(asked)
    }

    /// Discloses these records whole, whatever the scope.
    fn disclose_all(&mut self, records: Vec<HeldRecord>) {
        for holding in records {
            add_to_tally(
                &mut self.outcome.done,
                &holding.record.kind,
                Ownership::Own,
                holding.field_names(),
            );
            self.disclose.extend(holding.into_items(None));
        }
    }

    /// Decides whether to erase records that can only be erased together. Returns `true` if the
    /// request covers any part of them and the company keeps no part. `has_path` tests whether a
    /// path names a part of them.
    ///
    /// If the request covers them, they are added to the answer's tally of what was done or kept.
    fn decide_all_or_nothing(
        &mut self,
        records: &[HeldRecord],
        ownership: Ownership,
        scope: Scope<'_>,
        has_path: impl Fn(&str) -> bool,
    ) -> bool {
        let is_asked = scope.asked.is_empty() || scope.asked.iter().any(|path| has_path(path));
        if !is_asked {
            return false;
        }

        let is_kept = scope.keep.iter().any(|path| has_path(path));
        let tallies = if is_kept {
            &mut self.outcome.kept
        } else {
            &mut self.outcome.done
        };
        for holding in records {
            add_to_tally(
                tallies,
                &holding.record.kind,
                ownership,
                holding.field_names(),
            );
        }
        !is_kept
    }

    /// Adds the erasure of the company's own records about the person.
    fn add_own_erasures(&mut self, own: Vec<HeldRecord>, scope: Scope<'_>) {
        // Age checks are erased all together or not at all. Otherwise a customer could have a later
        // "no" erased, and keep a "yes".
        let (checks, others): (Vec<_>, Vec<_>) = own
            .into_iter()
            .partition(|holding| holding.record.kind.as_str() == CHECK_KIND);
        let has_path = |path: &str| checks.iter().any(|check| check.has_path(path));
        if self.decide_all_or_nothing(&checks, Ownership::Own, scope, has_path) {
            self.erase
                .extend(checks.into_iter().map(|check| (check.record, None)));
        }

        for holding in others {
            let field_count = holding.fields.len();
            if let Some(selected) = self.select_fields(holding, Ownership::Own, scope) {
                let is_partial = selected.fields.len() < field_count;
                let only = is_partial.then(|| selected.field_names().cloned().collect());
                self.erase.push((selected.record, only));
            }
        }
    }

    /// Plans the erasure of a quote request, a quote, a subscription, a choice or a message, which
    /// can only be erased whole.
    fn add_shopping_erasure(
        &mut self,
        personal: PersonalItem,
        holding: &HeldRecord,
        scope: Scope<'_>,
    ) {
        let records = std::slice::from_ref(holding);
        if self.decide_all_or_nothing(records, Ownership::Own, scope, |path| {
            holding.has_path(path)
        }) {
            self.erase_shopping.push(personal);
        }
    }

    /// Adds the return of a grant with its copies. A holder can only give back a whole grant.
    fn add_grant_return(&mut self, grant: Grant, copies: &[HeldRecord], scope: Scope<'_>) {
        if self.decide_all_or_nothing(copies, Ownership::Lent, scope, |path| {
            lends_path(&grant, path)
        }) {
            self.give_back.push(grant);
        }
    }

    /// Matches the values that the person sent to the company's fields, and adds the corrections
    /// that are not kept.
    fn add_corrections(&mut self, own: &[HeldRecord], items: Vec<Item>, keep: &[String]) {
        // The result of an age check is never corrected, only replaced by a new check. Otherwise
        // the customer's own claim would appear under the issuer's name.
        let (checks, items): (Vec<_>, Vec<_>) = items
            .into_iter()
            .partition(|item| item.path.record.kind.as_str() == CHECK_KIND);
        for of_record in checks.chunk_by(|one, next| one.path.record == next.path.record) {
            let kind = &of_record[0].path.record.kind;
            let fields = of_record.iter().map(|item| &item.path.field);
            add_to_tally(&mut self.outcome.kept, kind, Ownership::Own, fields);
        }

        let mut matched = Vec::new();
        for item in items {
            let new = item.value;
            match holdings::find_corrected_field(own, &item.path) {
                Some((path, old)) => matched.push(Correction {
                    path,
                    old: Some(old),
                    new,
                }),
                None => self.corrections.push(Correction {
                    path: item.path,
                    old: None,
                    new,
                }),
            }
        }

        let scope = Scope { asked: &[], keep };
        for of_record in matched.chunk_by(|one, next| one.path.record == next.path.record) {
            let corrected = HeldRecord {
                record: of_record[0].path.record.clone(),
                fields: of_record
                    .iter()
                    .map(|correction| (correction.path.field.clone(), correction.new.clone()))
                    .collect(),
            };
            let Some(selected) = self.select_fields(corrected, Ownership::Own, scope) else {
                continue;
            };

            for correction in of_record {
                if selected
                    .field_names()
                    .any(|name| *name == correction.path.field)
                {
                    self.corrections.push(correction.clone());
                }
            }
        }
    }

    /// The row that lists what this plan erases. The records must still exist.
    fn to_erasure(
        &self,
        tx: &mut Tx<'_>,
        request: &Request,
        extent: Extent,
    ) -> StepResult<Erasure> {
        let mut erasure = Erasure::new(tx, request, extent);
        for (record, only) in &self.erase {
            erasure.add_record(tx, record, only.as_deref())?;
        }
        for item in &self.erase_shopping {
            erasure.add_item(tx, item);
        }
        Ok(erasure)
    }

    /// Executes the plan: erases records, gives grants back, writes corrections, and stores the
    /// disclosed values as a sealed parcel for the person to fetch. Returns the outcome to sign.
    fn carry_out(
        self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        request: &Request,
    ) -> StepResult<Outcome> {
        for (record, only) in self.erase {
            let mut fields = Vec::new();
            match only {
                None => fields = record::remove(tx, &record, None)?,
                Some(names) => {
                    for name in &names {
                        fields.extend(record::remove(tx, &record, Some(name))?);
                    }
                }
            }
            tx.removed_records.push(RecordRemoval {
                record,
                subject: RecordSubject::Peer(peer.id),
                fields,
            });
        }

        for personal in self.erase_shopping {
            personal.erase(tx)?;
        }
        for mut grant in self.give_back {
            give_back::end(tx, peer, &mut grant)?;
        }

        for correction in self.corrections {
            if correction.old.is_some() {
                // It counts as typed, so that importing the old file again does not undo it.
                let written =
                    record::write_field(tx, &correction.path, correction.new, SOURCE_TYPED)?;
                tx.received_fields.push(written);
            }
        }

        let parts = seal_parts(tx, peer, request, self.disclose)?;
        Ok(Outcome {
            parts: Parcel::store_outgoing(tx, request, parts),
            ..self.outcome
        })
    }
}

/// Splits the disclosed values into parts, and seals each to the request's key. It is refused if
/// the request came without a key.
fn seal_parts(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    request: &Request,
    items: Vec<Item>,
) -> StepResult<Vec<Vec<u8>>> {
    let no_key = || Refusal::TakesNoAnswer {
        peer: peer.petname.clone(),
        id: request.shown_id.to_string(),
    };

    let mut parts = Vec::new();
    for (part, contents) in (0..).zip(Contents::split(items)) {
        let key = request.answer_key.as_ref().ok_or_else(no_key)?;
        let position = PartBinding {
            tag: &peer.tag,
            request: request.body.request,
            part,
        };
        parts.push(contents.seal(key, position, tx.rng).ok_or_else(no_key)?);
    }
    Ok(parts)
}

/// The third parties to whom the company has passed on values that this person lent.
fn recipients_to_notify(tx: &Tx<'_>, peer: &Relationship) -> StepResult<Vec<Recipient>> {
    Ok(Grant::load_all_with(tx, peer.id)?
        .into_iter()
        .filter(|grant| !grant.is_ours())
        .flat_map(|grant| grant.recipients)
        .filter(|recipient| recipient.passed_at.is_some())
        .collect())
}

/// Whether a path of a request names anything that a grant still lends.
fn lends_path(grant: &Grant, path: &str) -> bool {
    let mut unrevoked = grant
        .selectors
        .iter()
        .filter(|lent| lent.revoked_at.is_none());
    unrevoked.any(|lent| {
        let selector = &lent.selector;
        let id = match selector {
            Selector::Field(field) => field.record.id.as_str(),
            // A column covers whichever record the path names.
            Selector::Column { .. } => path.split('/').nth(1).unwrap_or_default(),
        };
        path_covers(
            path,
            selector.kind().as_str(),
            id,
            selector.field().as_str(),
        )
    })
}

/// Shows what the answer `done` would do to the request with this id prefix. There is no plan for a
/// request that is ours or is over.
#[derive(Debug)]
pub struct Preview(pub String);

impl Task for Preview {
    type Output = Option<Plan>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Option<Plan>> {
        let request = Request::find_by_prefix(tx, &self.0)?;
        if request.is_ours || request.is_over() {
            return Ok(None);
        }

        let peer = Relationship::load(tx, request.relationship)?;
        Ok(Some(Plan::prepare(tx, &peer, &request, &[])?))
    }
}

/// Replies to a request, and carries it out as far as this node can.
///
/// `Done` and `Partly` wait for the part of each system that owes one. If a system keeps something,
/// the answer is `Partly`.
#[derive(Debug)]
pub struct Fulfil {
    /// The request, the answer to it, and its explanation.
    pub reply: Reply,
    /// Kinds, records, fields or columns that a partial answer leaves as they are.
    pub keep: Vec<String>,
    /// Until when a partial answer keeps them, if that is known. It must be in the future.
    pub until: Option<Timestamp>,
}

impl Task for Fulfil {
    type Output = RequestView;

    /// Replies to the request. For `Done` and `Partly` it first checks that the request can be
    /// answered, and then carries it out and signs the outcome in the same step.
    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let Self { reply, keep, until } = self;
        let mut request = reply.load_permitted_request(tx)?;
        let right = request.body.right;
        let step = reply.step;
        let id = request.shown_id.to_string();
        let may_keep = step == RequestStep::Partly && right.is_about_records();
        if !may_keep && (!keep.is_empty() || until.is_some()) {
            return Err(Refusal::KeepsOnlyPartly { id }.into());
        }

        let is_fulfilment = matches!(step, RequestStep::Done | RequestStep::Partly);
        if is_fulfilment && Unreviewed::load_or_default(tx)?.systems {
            return Err(Refusal::SystemsUnreviewed {}.into());
        }

        let systems = System::load_all(tx)?;
        let has_work =
            right.is_about_records() || systems.iter().any(|system| system.answers_rights);
        if !is_fulfilment || !has_work {
            return reply.run(tx);
        }
        if until.is_some_and(|until| until <= tx.wall()) {
            return Err(Refusal::BadEnd {}.into());
        }

        let peer = Relationship::load(tx, request.relationship)?;
        require_answerable(tx, &peer, &request)?;
        let mut plan = Plan::prepare(tx, &peer, &request, &keep)?;
        // The reply is final, so Allod does not guess which records the company meant to keep.
        if step == RequestStep::Partly && keep.is_empty() && !plan.erase.is_empty() {
            return Err(Refusal::KeepWhat { id }.into());
        }
        if !plan.waiting_for.is_empty() {
            // Waiting would not help while the systems are not shown the request.
            if is_in_doubt(tx, &peer)? {
                return Err(Refusal::AskerInDoubt { peer: peer.petname }.into());
            }
            return Err(Refusal::PartsMissing {
                systems: plan.waiting_for.join(", "),
                id,
            }
            .into());
        }

        let mut covered = Covered {
            systems: std::mem::take(&mut plan.systems),
            given_back: Vec::new(),
        };
        // Systems may still have copies of lent values, so these are reported as given back, and
        // not as erased.
        if right == Right::Erase && !systems.is_empty() {
            covered.given_back = plan
                .outcome
                .done
                .extract_if(.., |tally| tally.lent)
                .collect();
        }

        let mut body = Answered {
            explanation: reply.explanation,
            ..request.plain_step(step, tx.wall())
        };
        mark_partial_if_systems_keep(&mut body, &covered.systems);

        let erasure = if right == Right::Erase {
            let extent = erasure_extent(&peer, &request, body.step);
            Some(plan.to_erasure(tx, &request, extent)?)
        } else {
            None
        };
        if !plan.is_reply_only {
            request.outcome = Some(Outcome {
                until,
                ..plan.carry_out(tx, &peer, &request)?
            });
        }

        request.covered = (covered != Covered::default()).then_some(covered);

        log::append_with_extras(tx, &peer, &body, &request.answer_extras(), None)?;
        request.record_step(tx, body)?;
        if let Some(erasure) = erasure {
            erasure.finish(tx)?;
            request = Request::find(tx, peer.id, request.body.request)?.unwrap_or(request);
        }
        to_view(tx, request)
    }
}

/// How far an erasure goes that is answered with `step`.
fn erasure_extent(peer: &Relationship, request: &Request, step: RequestStep) -> Extent {
    if !request.body.paths.is_empty() {
        Extent::Named
    } else if step == RequestStep::Partly {
        Extent::AllButKept
    } else if peer.state == PeerState::Closed {
        Extent::AllWithName
    } else {
        Extent::All
    }
}

/// Refuses to carry out a request whose asker may be a thief, or whose corrections have not all
/// arrived.
fn require_answerable(tx: &Tx<'_>, peer: &Relationship, request: &Request) -> StepResult<()> {
    // A parcel can be held back until the asker's identity is settled, but an erasure or correction
    // for a thief could not be undone.
    if matches!(request.body.right, Right::Erase | Right::Rectify) && parcel::is_withheld(peer) {
        return Err(Refusal::AskerInDoubt {
            peer: peer.petname.clone(),
        }
        .into());
    }

    if let Some(corrections) = Parcel::find(tx, peer.id, request.body.request)?
        && corrections.progress() != Transfer::Complete
    {
        return Err(Refusal::CorrectionsMissing {
            peer: peer.petname.clone(),
            id: request.shown_id.to_string(),
        }
        .into());
    }
    Ok(())
}

/// Links records that are about nobody to the asker, and answers in the same step. A refused answer
/// links nothing.
#[derive(Debug)]
pub struct LinkAndFulfil {
    /// The records to link. Only the answers `Done` and `Partly` to access, portability and erasure
    /// may have any.
    pub records: Vec<RecordPath>,
    /// The answer, which then covers those records too.
    pub answer: Fulfil,
}

impl Task for LinkAndFulfil {
    type Output = RequestView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<RequestView> {
        if !self.records.is_empty() {
            let reply = &self.answer.reply;
            let request = reply.load_permitted_request(tx)?;
            if !matches!(reply.step, RequestStep::Done | RequestStep::Partly)
                || !clues::covers_all_records(request.body.right)
            {
                return Err(Refusal::IncludesNothing {
                    id: request.shown_id.to_string(),
                }
                .into());
            }
            customer_list::link_records(tx, &self.records, request.relationship)?;
        }
        self.answer.run(tx)
    }
}

/// Changes an answer to `Partly` if one of the company's systems keeps some data. If the answer
/// gives no ground, it gets the systems' grounds, since an older program would not show them
/// otherwise.
fn mark_partial_if_systems_keep(answer: &mut Answered, systems: &[SystemOutcome]) {
    let mut grounds: Vec<&str> = systems
        .iter()
        .flat_map(|system| &system.kept)
        .map(|kept| kept.ground.as_str())
        .collect();
    grounds.sort_unstable();
    grounds.dedup();
    if !grounds.is_empty() {
        answer.step = RequestStep::Partly;
        let ground = &mut answer.explanation.ground;
        if ground.trim().is_empty() {
            *ground = grounds.join("; ");
            ground.truncate(ground.floor_char_boundary(TEXT_MAX_BYTES));
        }
    }
}

/// Whether a path is this field or its record. A kind or a `*` names no value to correct.
fn names_field_or_record(path: &str, field: &FieldPath) -> bool {
    match path.parse() {
        Ok(Path::Field(named)) => named == *field,
        Ok(Path::Record(record)) => record == field.record,
        Err(_) => false,
    }
}

/// Counts one record and its fields in a sorted list of tallies, unless it has no fields.
fn add_to_tally<'f>(
    tallies: &mut Vec<Tally>,
    kind: &Kind,
    ownership: Ownership,
    fields: impl Iterator<Item = &'f FieldName>,
) {
    let mut fields = fields.peekable();
    if fields.peek().is_none() {
        return;
    }

    let lent = ownership == Ownership::Lent;
    let index = match tallies.binary_search_by(|tally| (tally.lent, &tally.kind).cmp(&(lent, kind)))
    {
        Ok(index) => index,
        Err(index) => {
            let empty = Tally {
                kind: kind.clone(),
                lent,
                records: 0,
                fields: Vec::new(),
            };
            tallies.insert(index, empty);
            index
        }
    };

    let tally = &mut tallies[index];
    tally.records += 1;
    for field in fields {
        if let Err(index) = tally.fields.binary_search(field) {
            tally.fields.insert(index, field.clone());
        }
    }
}
