//! Carries out a rights request on a company's node (docs/PROTOCOL.md §15.2).
//!
//! The node hands over, erases or corrects the data, and signs what it did in the same step.

pub mod clues;
mod holdings;
pub mod parts;

use self::{holdings::Holding, parts::Parts};
use crate::{
    exchanges::{
        offers::Personal,
        rights::{
            Answered, Contents, Covered, Item, Outcome, Place, Reply, Request, Right, Step,
            SystemOutcome, Tally, Transfer, View, names,
            parcel::{self, Parcel},
            rows::Slot,
            tasks::{is_in_doubt, view},
        },
    },
    model::{
        limits::TEXT_MAX_BYTES,
        path::{FieldName, FieldPath, Kind, Path, RecordPath, Selector},
        refusal::Refusal,
        time::Timestamp,
        value::Value,
    },
    operations::{checks::CHECK, customer_list},
    peer::{case::Case, log, relationship::Relationship, unreviewed::Unreviewed},
    record::{self, SOURCE_TYPED, labels::Labels},
    sharing::{give_back, grant::Grant, systems::System},
    step::{
        command::{Gone, Recipient, Whose},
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
    pub new: Value,
}

/// The changes that answering a request makes.
#[derive(Debug, Default)]
pub struct Plan {
    pub outcome: Outcome,
    pub corrections: Vec<Correction>,
    /// Whether the right is one that the node cannot carry out. Then only the systems have a part.
    pub is_only_words: bool,
    /// The systems that have given their part.
    pub systems: Vec<SystemOutcome>,
    /// The systems that have not.
    pub waiting_for: Vec<String>,
    /// For an erasure or a correction: those who were handed lent values, and have to be told
    /// (GDPR, Article 19).
    pub recipients: Vec<Recipient>,
    give: Vec<Item>,
    /// Each record with the fields to erase. `None` erases the whole record.
    erase: Vec<(RecordPath, Option<Vec<FieldName>>)>,
    give_back: Vec<Grant>,
    erase_shopping: Vec<Personal>,
}

impl Plan {
    fn of(
        tx: &Tx<'_>,
        peer: &Relationship,
        request: &Request,
        step: Step,
        keep: &[String],
    ) -> StepResult<Self> {
        let Parts { given, waiting_for } = Parts::of(tx, request)?;
        let (systems, theirs): (Vec<_>, Vec<_>) = given.into_iter().unzip();
        let mut plan = Self {
            systems,
            waiting_for,
            ..Self::default()
        };
        if matches!(request.body.right, Right::Erase | Right::Rectify) {
            let held = Grant::with(tx, peer.id)?
                .into_iter()
                .filter(|grant| !grant.is_ours());
            plan.recipients.extend(
                held.flat_map(|grant| grant.recipients)
                    .filter(|one| one.passed_at.is_some()),
            );
        }

        if !request.body.right.is_about_records() {
            return Ok(Self {
                is_only_words: true,
                ..plan
            });
        }

        let own = holdings::own(tx, peer)?;
        let loans = holdings::lent(tx, peer)?;
        let shopping = holdings::shopping(tx, peer)?;

        // A typing mistake must not erase what was to be kept.
        for path in keep {
            let all = own
                .iter()
                .chain(loans.iter().flat_map(|(_, copies)| copies))
                .chain(theirs.iter().flatten());
            let mut all = all.chain(shopping.iter().map(|(_, one)| one));
            let has = |one: &Holding| {
                one.names().any(|field| {
                    names(
                        path,
                        one.record.kind.as_str(),
                        one.record.id.as_str(),
                        field.as_str(),
                    )
                })
            };

            if !all.any(has) {
                return Err(Refusal::NothingToKeep {
                    path: path.clone(),
                    id: request.shown.to_string(),
                }
                .into());
            }
        }

        let paths = request.body.paths.as_slice();
        match request.body.right {
            Right::Erase => {
                // A partial erasure that names nothing to keep erases none of the company's own
                // records.
                let all: Vec<String> = own.iter().map(|one| one.record.kind.to_string()).collect();
                plan.erase_own(
                    own,
                    paths,
                    if step == Step::Partly && keep.is_empty() {
                        &all
                    } else {
                        keep
                    },
                );

                loans
                    .into_iter()
                    .for_each(|(grant, copies)| plan.erase_loan(grant, &copies, paths, keep));
                shopping
                    .into_iter()
                    .for_each(|(thing, one)| plan.erase_whole(thing, one, paths, keep));
            }
            Right::Rectify => {
                let Contents(mut items) = tx
                    .get(&Slot::Corrections.key(request.key(), 0))?
                    .unwrap_or_default();
                // The company decides by the request's paths, so the values that came with it may
                // not go beyond them.
                items.retain(|item| paths.iter().any(|path| is_exactly(path, &item.path)));
                plan.correct(&own, items, keep);
            }
            right => {
                let is_access = right == Right::Access;
                let labels = Labels::of(tx)?;
                for mut one in own {
                    if !is_access {
                        one.drop_conclusions();
                    }
                    let Some(mut one) = plan.choose(one, false, paths, keep) else {
                        continue;
                    };
                    if is_access {
                        one.blank_anothers_criteria(tx)?;
                        plan.enclose(holdings::former(tx, peer, &one)?);
                    }

                    one.fields
                        .push((FieldName::id(), Value::text(one.record.id.as_str())));
                    labels.enclose(&one.record.kind, &mut one.fields);
                    let pseudonym = peer.pseudonym(&one.record);
                    plan.give.extend(one.items(Some(pseudonym)));
                }

                for (place, records) in theirs.into_iter().enumerate() {
                    for mut one in records {
                        if !is_access {
                            one.drop_conclusions();
                        }
                        let Some(one) = plan.choose(one, false, paths, keep) else {
                            continue;
                        };
                        let system = &mut plan.systems[place];
                        parts::count(&mut system.given, &one.record.kind, 1);
                        plan.give
                            .extend(holdings::as_systems(peer, &system.name, one).items(None));
                    }
                }

                for (grant, copies) in loans {
                    for copy in copies {
                        let Some(copy) = plan.choose(copy, true, paths, keep) else {
                            continue;
                        };
                        plan.give
                            .extend(holdings::as_copy(peer, &grant, copy).items(None));
                    }
                }

                for (_, one) in shopping {
                    let chosen = plan.choose(one, false, paths, keep);
                    plan.give
                        .extend(chosen.into_iter().flat_map(|one| one.items(None)));
                }
                if is_access && paths.is_empty() {
                    plan.enclose(holdings::log(tx, peer)?);
                }
            }
        }
        Ok(plan)
    }

    /// Narrows a record to what is asked for and not kept, and counts both.
    fn choose(
        &mut self,
        mut one: Holding,
        lent: bool,
        paths: &[String],
        keep: &[String],
    ) -> Option<Holding> {
        let mut asked = if paths.is_empty() {
            one
        } else {
            one.take(paths)
        };
        let kept = asked.take(keep);
        count(
            &mut self.outcome.kept,
            &kept.record.kind,
            lent,
            kept.names(),
        );

        count(
            &mut self.outcome.done,
            &asked.record.kind,
            lent,
            asked.names(),
        );
        (!asked.fields.is_empty()).then_some(asked)
    }

    fn enclose(&mut self, records: Vec<Holding>) {
        for one in records {
            count(&mut self.outcome.done, &one.record.kind, false, one.names());
            self.give.extend(one.items(None));
        }
    }

    fn erase_own(&mut self, own: Vec<Holding>, paths: &[String], keep: &[String]) {
        // Checks go all together or not at all. Otherwise a customer could have a later "no"
        // erased, and keep a "yes".
        let (checks, own): (Vec<_>, Vec<_>) = own
            .into_iter()
            .partition(|one| one.record.kind.as_str() == CHECK);
        let touches = |paths: &[String]| checks.iter().any(|one| is_touched(one, paths));
        if paths.is_empty() || touches(paths) {
            let stays = touches(keep);
            for one in checks {
                let list = if stays {
                    &mut self.outcome.kept
                } else {
                    &mut self.outcome.done
                };
                count(list, &one.record.kind, false, one.names());
                if !stays {
                    self.erase.push((one.record, None));
                }
            }
        }

        for one in own {
            let fields = one.fields.len();
            if let Some(one) = self.choose(one, false, paths, keep) {
                let only = (one.fields.len() < fields).then(|| one.names().cloned().collect());
                self.erase.push((one.record, only));
            }
        }
    }

    /// A quote request or a choice can only go whole. It does if the request touches it and nothing
    /// of it is kept.
    fn erase_whole(&mut self, thing: Personal, one: Holding, paths: &[String], keep: &[String]) {
        let touches = |paths: &[String]| is_touched(&one, paths);
        if paths.is_empty() || touches(paths) {
            let list = if touches(keep) {
                &mut self.outcome.kept
            } else {
                &mut self.outcome.done
            };
            count(list, &one.record.kind, false, one.names());
            if !touches(keep) {
                self.erase_shopping.push(thing);
            }
        }
    }

    /// A holder can only give back a whole loan. It does so if the request touches the loan and
    /// nothing of it is kept.
    fn erase_loan(&mut self, grant: Grant, copies: &[Holding], paths: &[String], keep: &[String]) {
        let touches = |paths: &[String]| {
            let live = grant
                .selectors
                .iter()
                .filter(|lent| lent.taken_back.is_none());
            live.map(|lent| &lent.selector).any(|selector| {
                paths.iter().any(|path| {
                    let id = match selector {
                        Selector::Field(field) => field.record.id.as_str(),
                        Selector::Column { .. } => path.split('/').nth(1).unwrap_or_default(),
                    };
                    names(
                        path,
                        selector.kind().as_str(),
                        id,
                        selector.field().as_str(),
                    )
                })
            })
        };
        if paths.is_empty() || touches(paths) {
            let stays = touches(keep);
            let list = if stays {
                &mut self.outcome.kept
            } else {
                &mut self.outcome.done
            };
            copies
                .iter()
                .for_each(|copy| count(list, &copy.record.kind, true, copy.names()));
            if !stays {
                self.give_back.push(grant);
            }
        }
    }

    fn correct(&mut self, own: &[Holding], items: Vec<Item>, keep: &[String]) {
        let mut found: Vec<Correction> = Vec::new();
        // Only a new check changes a result. Otherwise the customer's own word would stand beside
        // the issuer's name.
        let (checks, items): (Vec<_>, Vec<_>) = items
            .into_iter()
            .partition(|item| item.path.record.kind.as_str() == CHECK);
        for some in checks.chunk_by(|one, next| one.path.record == next.path.record) {
            count(
                &mut self.outcome.kept,
                &some[0].path.record.kind,
                false,
                some.iter().map(|one| &one.path.field),
            );
        }

        for Item {
            path, value: new, ..
        } in items
        {
            match holdings::meant(own, &path) {
                Some((path, old)) => found.push(Correction {
                    path,
                    old: Some(old),
                    new,
                }),
                None => self.corrections.push(Correction {
                    path,
                    old: None,
                    new,
                }),
            }
        }

        for some in found.chunk_by(|one, next| one.path.record == next.path.record) {
            let fields = some
                .iter()
                .map(|one| (one.path.field.clone(), one.new.clone()))
                .collect();
            if let Some(chosen) = self.choose(
                Holding {
                    record: some[0].path.record.clone(),
                    fields,
                },
                false,
                &[],
                keep,
            ) {
                let is_chosen =
                    |one: &&Correction| chosen.names().any(|name| *name == one.path.field);
                self.corrections
                    .extend(some.iter().filter(is_chosen).cloned());
            }
        }
    }

    fn carry_out(
        self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        request: &Request,
    ) -> StepResult<Outcome> {
        for (record, only) in self.erase {
            let mut fields = if only.is_none() {
                record::remove(tx, &record, None)?
            } else {
                Vec::new()
            };
            for field in only.iter().flatten() {
                fields.extend(record::remove(tx, &record, Some(field))?);
            }

            tx.removed.push(Gone {
                record,
                whose: Whose::Peer(peer.id),
                fields,
            });
        }

        self.erase_shopping
            .into_iter()
            .try_for_each(|thing| thing.erase(tx))?;
        for mut grant in self.give_back {
            give_back::end(tx, peer, &mut grant)?;
        }

        for one in self.corrections.into_iter().filter(|one| one.old.is_some()) {
            // It counts as typed, so that importing the old file again does not undo it.
            let written = record::write(tx, &one.path, one.new, SOURCE_TYPED)?;
            tx.received.push(written);
        }

        let mut parts = Vec::new();
        for (part, contents) in (0..).zip(Contents::cut(self.give)) {
            let place = Place {
                tag: &peer.tag,
                request: request.body.request,
                part,
            };
            let sealed = request
                .answer_key
                .as_ref()
                .and_then(|key| contents.seal(key, place, tx.rng));
            let too_old = || Refusal::TakesNoAnswer {
                peer: peer.petname.clone(),
                id: request.shown.to_string(),
            };
            parts.push(sealed.ok_or_else(too_old)?);
        }

        Ok(Outcome {
            parts: Parcel::pack(tx, request, parts),
            ..self.outcome
        })
    }
}

/// Whether one of the paths names any field of this record.
fn is_touched(one: &Holding, paths: &[String]) -> bool {
    let kind = one.record.kind.as_str();
    let id = one.record.id.as_str();
    one.names().any(|field| {
        paths
            .iter()
            .any(|path| names(path, kind, id, field.as_str()))
    })
}

/// Shows what the answer `done` would do. There is no plan for a request that is ours or is over.
#[derive(Debug)]
pub struct Preview(pub String);

impl Task for Preview {
    type Output = Option<Plan>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Option<Plan>> {
        let request = Request::named(tx, &self.0)?;
        if request.is_ours || request.is_over() {
            return Ok(None);
        }

        Plan::of(
            tx,
            &Relationship::load(tx, request.relationship)?,
            &request,
            Step::Done,
            &[],
        )
        .map(Some)
    }
}

/// Replies to a request, and carries it out as far as this node can.
///
/// `Done` and `Partly` wait for the part of each system that owes one. If a system keeps something,
/// the answer is `Partly`.
#[derive(Debug)]
pub struct Fulfil {
    pub reply: Reply,
    /// Kinds, records, fields or columns that a partial answer leaves as they are.
    pub keep: Vec<String>,
    pub until: Option<Timestamp>,
}

impl Task for Fulfil {
    type Output = View;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let Self { reply, keep, until } = self;
        let mut request = reply.checked(tx)?;
        let right = request.body.right;
        let step = reply.step;
        let id = request.shown.to_string();
        if (step != Step::Partly || !right.is_about_records())
            && (!keep.is_empty() || until.is_some())
        {
            return Err(Refusal::KeepsOnlyPartly { id }.into());
        }
        if matches!(step, Step::Done | Step::Partly) && Unreviewed::of(tx)?.systems {
            return Err(Refusal::SystemsUnreviewed {}.into());
        }

        let systems = System::all(tx)?;
        let is_only_words =
            !right.is_about_records() && !systems.iter().any(|system| system.answers_rights);
        if is_only_words || !matches!(step, Step::Done | Step::Partly) {
            return reply.run(tx);
        }
        if until.is_some_and(|until| until <= tx.wall()) {
            return Err(Refusal::BadEnd {}.into());
        }

        let peer = Relationship::load(tx, request.relationship)?;
        // A parcel can be held back until the asker's identity is settled, but an erasure or
        // correction for a thief could not be undone.
        if matches!(right, Right::Erase | Right::Rectify) && parcel::is_withheld(&peer) {
            return Err(Refusal::AskerInDoubt { peer: peer.petname }.into());
        }

        if Parcel::find(tx, peer.id, request.body.request)?
            .is_some_and(|one| one.transfer() != Transfer::Complete)
        {
            return Err(Refusal::CorrectionsMissing {
                peer: peer.petname,
                id,
            }
            .into());
        }

        let mut plan = Plan::of(tx, &peer, &request, step, &keep)?;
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
        if right == Right::Erase && !systems.is_empty() {
            covered
                .given_back
                .extend(plan.outcome.done.extract_if(.., |tally| tally.lent));
        }

        if !plan.is_only_words {
            request.outcome = Some(Outcome {
                until,
                ..plan.carry_out(tx, &peer, &request)?
            });
        }

        let mut body = Answered {
            explanation: reply.explanation,
            ..request.step(step, tx.wall())
        };
        say_what_is_kept(&mut body, &covered.systems);
        request.covered = Some(covered).filter(|covered| *covered != Covered::default());
        log::append_with(tx, &peer, &body, &request.answer_extras(), None)?;
        request.take(tx, body)?;
        view(tx, request)
    }
}

/// Links records that are about nobody to the asker, and answers in the same step. A refused answer
/// links nothing.
#[derive(Debug)]
pub struct Including {
    /// Only for the answers `Done` and `Partly` to access, portability and erasure.
    pub records: Vec<RecordPath>,
    pub answer: Fulfil,
}

impl Task for Including {
    type Output = View;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<View> {
        if !self.records.is_empty() {
            let reply = &self.answer.reply;
            let request = self.answer.reply.checked(tx)?;
            if !matches!(reply.step, Step::Done | Step::Partly)
                || !clues::takes_records(request.body.right)
            {
                return Err(Refusal::IncludesNothing {
                    id: request.shown.to_string(),
                }
                .into());
            }
            customer_list::link(tx, &self.records, request.relationship)?;
        }
        self.answer.run(tx)
    }
}

/// Makes an answer partial if a system keeps something. Without a ground of its own it gets those
/// of the systems, which an older program would not show.
fn say_what_is_kept(answer: &mut Answered, systems: &[SystemOutcome]) {
    let mut grounds: Vec<&str> = systems
        .iter()
        .flat_map(|one| &one.kept)
        .map(|kept| kept.ground.as_str())
        .collect();
    grounds.sort_unstable();
    grounds.dedup();
    if !grounds.is_empty() {
        answer.step = Step::Partly;
        let ground = &mut answer.explanation.ground;
        if ground.trim().is_empty() {
            *ground = grounds.join("; ");
            ground.truncate(ground.floor_char_boundary(TEXT_MAX_BYTES));
        }
    }
}

/// Whether a path is this field or its record. A kind or a `*` names no value to correct.
fn is_exactly(path: &str, field: &FieldPath) -> bool {
    match path.parse() {
        Ok(Path::Field(named)) => named == *field,
        Ok(Path::Record(record)) => record == field.record,
        Err(_) => false,
    }
}

/// Adds one record to a list, unless it has no fields.
fn count<'f>(
    list: &mut Vec<Tally>,
    kind: &Kind,
    lent: bool,
    fields: impl Iterator<Item = &'f FieldName>,
) {
    let mut fields = fields.peekable();
    if fields.peek().is_none() {
        return;
    }

    let place = list
        .binary_search_by(|one| (one.lent, &one.kind).cmp(&(lent, kind)))
        .unwrap_or_else(|place| {
            list.insert(
                place,
                Tally {
                    kind: kind.clone(),
                    lent,
                    records: 0,
                    fields: Vec::new(),
                },
            );
            place
        });
    let tally = &mut list[place];
    tally.records += 1;
    for field in fields {
        if let Err(place) = tally.fields.binary_search(field) {
            tally.fields.insert(place, field.clone());
        }
    }
}
