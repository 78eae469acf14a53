//! Matches an imported item to an existing record, or names a new one.
//!
//! It matches by the source's identifier first and by natural keys second, never by position in the
//! file. It matches by name alone only if the file uses our own paths. Identities are stored
//! blinded, as *marks*, each with the records that it leads to.
//!
//! On a company's node each customer has identities of their own, since invoice numbers may restart
//! for each branch.

use std::{cmp::Reverse, collections::BTreeMap};

use allod_protocol::{
    model::{
        path::{FieldName, Kind, RecordId, RecordPath},
        schema::Schema,
        value::Value,
    },
    operations::{
        customer_list::NUMBER_FIELD,
        erasure::{Trace, number_tag},
    },
    peer::{
        chosen_labels::normalise_label,
        petname::{EVERYBODY, NOBODY},
        subject,
    },
    record::{
        RecordRow, SOURCE_OWN_EXPORT, current_value_in, find_row,
        identities::{self, BlindedSourceId, IndexedRecord},
        import_digests::ImportDigests,
        load_value,
    },
    sharing::grant::hex,
    step::{
        command::{ImportItem, RecordIdentity, RecordSubject},
        store::StoreResult,
        table::Key,
        tx::{StepResult, Tx},
    },
};

use super::{
    field_groups::GroupId,
    payment::{is_other_payment, is_other_payment_than},
};
use crate::page::PlannedRecord;

/// How many numbers are tried as a name's suffix before a hash is used instead.
const NUMBERED_SUFFIXES_MAX: usize = 100;
/// The fields that distinguish two people of the same name, when nothing else is known about them.
const DISTINGUISHING_FIELDS: [&str; 4] = ["email", "phone", "birthday", "iban"];

/// The record that an item was matched to.
pub(super) struct MatchedRecord {
    pub(super) record: RecordPath,
    pub(super) tag: [u8; 16],
    /// The stored record. `None` if it is new.
    pub(super) row: Option<RecordRow>,
    /// Whether the record was found by the source's own identifier for the item.
    pub(super) is_known_by_identifier: bool,
    /// The person removed it, and the file has no value that it did not have before. Or a customer
    /// had it erased, and the item has one of its identities.
    pub(super) stays_removed: bool,
    identifier: Option<BlindedSourceId>,
    marks: Vec<[u8; 16]>,
}

/// The *marks* of an item: the keyed hashes of its identifier and natural keys, under which the
/// identity index finds its record.
pub(super) struct Marks {
    /// The source's own identifier for the item, if it has one.
    pub(super) identifier: Option<BlindedSourceId>,
    /// The marks that are stored with its record. The identifier's mark comes first.
    pub(super) stored: Vec<[u8; 16]>,
    /// The marks of the item's former keys, which are only looked up.
    former: Vec<[u8; 16]>,
}

impl Marks {
    /// Blinds an item's identities, within the scope of the subject that it names.
    pub(super) fn new(
        tx: &Tx<'_>,
        kind: &Kind,
        identity: &RecordIdentity,
        subject: Option<RecordSubject>,
    ) -> Self {
        let scope = identity_scope(subject);
        let mark = |text: &str| tx.identity_tag(kind, &scope, text);
        let mut given = None;
        let mut stored = Vec::with_capacity(1 + identity.natural_keys.len());
        let mut former = Vec::new();
        if let Some(text) = &identity.source_id {
            let unscoped = tx.identity_tag(kind, b"", text);
            given = Some(BlindedSourceId {
                prefix_tag: tx.identity_tag(kind, b"sort", identifier_scheme(text)),
                full_tag: unscoped,
            });
            stored.push(if scope.is_empty() {
                unscoped
            } else {
                mark(text)
            });
        }

        for text in &identity.natural_keys {
            match text.strip_prefix(RecordIdentity::FORMER_PREFIX) {
                Some(text) => former.push(mark(text)),
                None => stored.push(mark(text)),
            }
        }

        Self {
            identifier: given,
            stored,
            former,
        }
    }

    /// The hashed identities by which [`MatchedRecord::find`] may find the item's record, but which
    /// are not stored with it: those of former keys, and those without the customer's scope.
    pub(super) fn lookup_only(
        &self,
        tx: &Tx<'_>,
        item: &ImportItem,
        subject: Option<RecordSubject>,
    ) -> impl Iterator<Item = [u8; 16]> {
        let unscoped = match self.identifier {
            Some(given) if subject.is_some() => Some(given.full_tag),
            _ => None,
        };
        // A row of a customer list may have been imported without a scope.
        let is_customer_row = subject.is_some() && customer_number(item).is_some();
        let keys = if is_customer_row {
            &item.identity.natural_keys[..]
        } else {
            &[]
        };
        let unscoped_keys = keys
            .iter()
            .map(|text| tx.identity_tag(&item.record.kind, b"", text));
        self.former
            .iter()
            .copied()
            .chain(unscoped)
            .chain(unscoped_keys)
    }
}

/// What matching needs to know of the import under way.
pub(super) struct MatchContext<'i> {
    /// The person's own card. It is matched only if `is_me` is set.
    pub(super) own_card: &'i RecordPath,
    pub(super) own_card_tag: [u8; 16],
    pub(super) is_me: bool,
    /// The subject that the item names.
    pub(super) subject: Option<RecordSubject>,
    /// The subjects that this step has assigned to records.
    pub(super) assigned: &'i BTreeMap<[u8; 16], RecordSubject>,
    /// Whether a record was taken by another item of the same import.
    pub(super) is_taken: &'i dyn Fn([u8; 16]) -> bool,
    pub(super) some_were_removed: bool,
    pub(super) has_erasures: bool,
}

impl MatchContext<'_> {
    /// Whom a record is about at this point of the step.
    pub(super) fn subject_of(
        &self,
        tx: &Tx<'_>,
        record: &RecordPath,
    ) -> StoreResult<RecordSubject> {
        match self.assigned.get(&tx.record_tag(record)) {
            Some(whose) => Ok(*whose),
            None => subject::load_subject(tx, record),
        }
    }

    /// The trace of the record with this tag, if a customer had all of it erased.
    fn find_erased(&self, tx: &Tx<'_>, tag: [u8; 16]) -> StoreResult<Option<Trace>> {
        if !self.has_erasures {
            return Ok(None);
        }
        Ok(Trace::find(tx, tag)?.filter(|trace| trace.fields.is_none()))
    }

    /// Whether a record is about somebody other than the subject that the item names.
    fn is_about_other(&self, tx: &Tx<'_>, record: &RecordPath) -> StoreResult<bool> {
        let Some(subject) = self.subject else {
            return Ok(false);
        };
        let stored = self.subject_of(tx, record)?;
        Ok(stored != subject && stored != RecordSubject::Nobody)
    }
}

impl MatchedRecord {
    /// Builds the match for an item whose record an import plan has already determined. It gives
    /// what [`Self::find`] would, without reading the identity index. Returns `None` if the record
    /// turns out to belong to another item or payment, or was erased, so that the item needs normal
    /// matching.
    pub(super) fn find_settled(
        tx: &Tx<'_>,
        item: &ImportItem,
        PlannedRecord { kind, tag }: PlannedRecord,
        context: &MatchContext<'_>,
    ) -> StoreResult<Option<Self>> {
        let row: Option<RecordRow> = tx.get_packed(&Key::record(kind, tag))?;
        let is_other_payment = match &row {
            Some(row) => is_other_payment_than(tx, row, item)?,
            None => false,
        };
        if is_other_payment || (context.is_taken)(tag) || context.find_erased(tx, tag)?.is_some() {
            return Ok(None);
        }

        Ok(Some(Self {
            record: item.record.clone(),
            tag,
            is_known_by_identifier: row.is_some() && item.identity.source_id.is_some(),
            stays_removed: row.is_none()
                && context.some_were_removed
                && was_all_imported(tx, tag, item)?,
            row,
            identifier: None,
            marks: Vec::new(),
        }))
    }

    /// Finds the record that an item belongs to, or a free path for a new one.
    pub(super) fn find(
        tx: &Tx<'_>,
        item: &ImportItem,
        context: &MatchContext<'_>,
    ) -> StepResult<Self> {
        // The path of the own card in somebody else's export identifies nothing here, so that card
        // is known by its contents.
        let is_foreign_own_card = item.identity == RecordIdentity::default()
            && item.record == *context.own_card
            && !context.is_me;
        let by_contents;
        let identity = if is_foreign_own_card {
            by_contents = RecordIdentity {
                source_id: None,
                natural_keys: vec![content_key(tx, item)],
            };
            &by_contents
        } else {
            &item.identity
        };

        let matcher = Matcher {
            tx,
            item,
            context,
            identity,
            marks: Marks::new(tx, &item.record.kind, identity, context.subject),
            namesakes: Vec::new(),
        };
        Ok(matcher.run()?)
    }

    /// Stores the item's identities, so that they lead to this record.
    pub(super) fn store_identities(&self, tx: &mut Tx<'_>) -> StoreResult<()> {
        let target = IndexedRecord {
            record: self.tag,
            source_id: self.identifier,
        };
        for mark in &self.marks {
            identities::insert(tx, *mark, target)?;
        }
        Ok(())
    }
}

/// The search for one item's record. Records are named by their tags.
struct Matcher<'a, 'tx> {
    tx: &'a Tx<'tx>,
    item: &'a ImportItem,
    context: &'a MatchContext<'a>,
    identity: &'a RecordIdentity,
    marks: Marks,
    /// The records that share a key with the item, but have another identifier.
    namesakes: Vec<[u8; 16]>,
}

impl Matcher<'_, '_> {
    /// Tries the ways to find a record from the most reliable to the least. The first that has
    /// candidates decides.
    fn run(mut self) -> StoreResult<MatchedRecord> {
        if self.context.is_me {
            return self.match_own_card();
        }

        let mut candidates = self.find_by_identifier()?;
        let is_known_by_identifier = !candidates.is_empty();
        if candidates.is_empty() {
            candidates = self.find_by_exact_key()?;
        }
        if candidates.is_empty() {
            candidates = self.find_by_shared_keys()?;
        }
        if candidates.is_empty() {
            candidates = self.find_in_customer_list()?;
        }
        candidates.retain(|tag| *tag != self.context.own_card_tag);

        match self.choose_candidate(&candidates)? {
            Some(matched) => Ok(MatchedRecord {
                is_known_by_identifier,
                ..matched
            }),
            None => self.match_by_path(),
        }
    }

    /// Matches the item to the user's own contact card, and checks whether the item's identifier
    /// already leads to that card.
    fn match_own_card(&self) -> StoreResult<MatchedRecord> {
        let tag = self.context.own_card_tag;
        let mut is_known_by_identifier = false;
        if let Some(identifier) = self.marks.identifier {
            let targets = self.look_up(identifier.full_tag)?;
            is_known_by_identifier = targets.iter().any(|target| target.record == tag);
        }
        Ok(MatchedRecord {
            is_known_by_identifier,
            ..self.load_match(tag)?
        })
    }

    /// The tags of the records that were imported with the same source identifier as this item.
    fn find_by_identifier(&self) -> StoreResult<Vec<[u8; 16]>> {
        let Some(identifier) = self.marks.identifier else {
            return Ok(Vec::new());
        };

        let scoped = self.look_up(self.marks.stored[0])?;
        let mut candidates: Vec<_> = scoped.iter().map(|target| target.record).collect();
        if !candidates.is_empty() || self.context.subject.is_none() {
            return Ok(candidates);
        }

        // An import that names nobody stores identifiers without a scope.
        for IndexedRecord { record: tag, .. } in self.look_up(identifier.full_tag)? {
            let matched = self.load_match(tag)?;
            let is_same = match &matched.row {
                None => was_all_imported(self.tx, tag, self.item)?,
                Some(row) => match self.context.subject_of(self.tx, &matched.record)? {
                    RecordSubject::Nobody => reveals_nothing(self.tx, row, self.item)?,
                    subject => Some(subject) == self.context.subject,
                },
            };
            if is_same {
                candidates.push(tag);
            }
        }
        Ok(candidates)
    }

    /// The tags of the records that have the item's exact key, if it has one. Records that another
    /// item of this import has taken are left out.
    fn find_by_exact_key(&self) -> StoreResult<Vec<[u8; 16]>> {
        let mut keys = self.identity.natural_keys.iter();
        let Some(exact) = keys.find(|text| text.starts_with(RecordIdentity::EXACT_PREFIX)) else {
            return Ok(Vec::new());
        };

        // A corrected row may change its day, amount and text at once, so no field is compared
        // here.
        let scope = identity_scope(self.context.subject);
        let mark = self.tx.identity_tag(&self.item.record.kind, &scope, exact);
        Ok(identities::lookup(self.tx, mark)?
            .iter()
            .map(|target| target.record)
            .filter(|tag| !(self.context.is_taken)(*tag))
            .collect())
    }

    /// The tags of the records that share natural keys with the item, those with the most keys
    /// first. Records that another item of this import has taken are left out. So are those with a
    /// conflicting identifier, which are added to `namesakes`.
    fn find_by_shared_keys(&mut self) -> StoreResult<Vec<[u8; 16]>> {
        // The identifier's mark comes first, and is no natural key.
        let first_key = usize::from(self.marks.identifier.is_some());
        let mut key_counts: Vec<([u8; 16], usize)> = Vec::new();
        for mark in self.marks.stored[first_key..]
            .iter()
            .chain(&self.marks.former)
        {
            for target in self.look_up(*mark)? {
                if (self.context.is_taken)(target.record) {
                    continue;
                }
                if are_conflicting(target.source_id, self.marks.identifier) {
                    self.namesakes.push(target.record);
                    continue;
                }

                match key_counts.iter_mut().find(|(tag, _)| *tag == target.record) {
                    Some((_, count)) => *count += 1,
                    None => key_counts.push((target.record, 1)),
                }
            }
        }

        key_counts.retain(|(tag, _)| !self.namesakes.contains(tag));
        // On a tie, the record that was known first wins.
        key_counts.sort_by_key(|(_, count)| Reverse(*count));
        Ok(key_counts.into_iter().map(|(tag, _)| tag).collect())
    }

    /// For an item about a customer, finds the tags of matching records that were imported from a
    /// customer list before that customer paired. Their identities have no customer's scope.
    fn find_in_customer_list(&self) -> StoreResult<Vec<[u8; 16]>> {
        let mut candidates = Vec::new();
        if self.context.subject.is_none() || customer_number(self.item).is_none() {
            return Ok(candidates);
        }

        for text in &self.identity.natural_keys {
            let unscoped = self.tx.identity_tag(&self.item.record.kind, b"", text);
            for IndexedRecord { record: tag, .. } in self.look_up(unscoped)? {
                let matched = self.load_match(tag)?;
                let is_same = match &matched.row {
                    None => true,
                    Some(row) => {
                        !self.context.is_about_other(self.tx, &matched.record)?
                            && may_be_assigned(self.tx, row, self.item)?
                    }
                };
                if is_same && !(self.context.is_taken)(tag) {
                    candidates.push(tag);
                }
            }
        }
        Ok(candidates)
    }

    /// Picks the item's record among these tags: the first that exists. Otherwise it picks the
    /// first that was erased, or that the user removed and to which the item adds no new value, so
    /// that it stays removed. Returns `None` if there is neither.
    fn choose_candidate(&self, candidates: &[[u8; 16]]) -> StoreResult<Option<MatchedRecord>> {
        for &tag in candidates {
            let matched = self.load_match(tag)?;
            if matched.row.is_some() {
                return Ok(Some(matched));
            }
        }

        for &tag in candidates {
            let was_erased = self.context.find_erased(self.tx, tag)?.is_some();
            if was_erased || was_all_imported(self.tx, tag, self.item)? {
                return Ok(Some(MatchedRecord {
                    stays_removed: true,
                    ..self.load_match(tag)?
                }));
            }
        }
        Ok(None)
    }

    /// Tries the proposed path and then its numbered variants, until one is free or holds a record
    /// that could be the item's. Failing that, it takes the only record of that name if that may be
    /// the item with the person's corrections.
    fn match_by_path(&self) -> StoreResult<MatchedRecord> {
        let Self {
            tx, item, context, ..
        } = *self;
        let is_known_by_path =
            self.identity.source_id.is_none() && self.identity.natural_keys.is_empty();
        let mut corrected = None;
        for number in 1.. {
            let path = numbered_path(tx, &item.record, number)?;
            let tag = tx.record_tag(&path);
            if path == *context.own_card || (!is_known_by_path && (context.is_taken)(tag)) {
                continue;
            }

            let mut matched = self.load_match(tag)?;
            matched.record = path;
            let Some(row) = &matched.row else {
                // The erased record's identities would lead its rows to whoever took its path.
                if !is_known_by_path
                    && let Some(erased) = context.find_erased(tx, tag)?
                    && (self.namesakes.contains(&tag)
                        || is_of_another(tx, item, context.subject, &erased))
                {
                    continue;
                }
                matched.stays_removed =
                    context.some_were_removed && was_all_imported(tx, tag, item)?;
                return Ok(match corrected {
                    Some(corrected) if number == 2 && !matched.stays_removed => corrected,
                    _ => matched,
                });
            };
            if is_known_by_path {
                return Ok(matched);
            }

            let is_ruled_out = is_other_payment(tx, tag, item)?
                || context.is_about_other(tx, &matched.record)?
                || self.namesakes.contains(&tag);
            if !is_ruled_out && could_be_same(tx, row, item)? {
                return Ok(matched);
            }
            if !is_ruled_out && number == 1 && may_be_corrected_copy(tx, row, item)? {
                corrected = Some(matched);
            }
        }
        unreachable!("some number is free")
    }

    /// The records that the identity index lists under this hashed identity. Different payments
    /// that only reuse the item's identifier are left out.
    fn look_up(&self, mark: [u8; 16]) -> StoreResult<Vec<IndexedRecord>> {
        let mut targets = Vec::new();
        for target in identities::lookup(self.tx, mark)? {
            if !is_other_payment(self.tx, target.record, self.item)? {
                targets.push(target);
            }
        }
        Ok(targets)
    }

    /// The match with the record of this tag. If that does not exist, it has the item's own path.
    fn load_match(&self, tag: [u8; 16]) -> StoreResult<MatchedRecord> {
        let kind = self.tx.kind_tag(&self.item.record.kind);
        let row: Option<RecordRow> = self.tx.get_packed(&Key::record(kind, tag))?;
        let record = match &row {
            Some(row) => row.path(),
            None => self.item.record.clone(),
        };

        Ok(MatchedRecord {
            record,
            tag,
            row,
            is_known_by_identifier: false,
            stays_removed: false,
            identifier: self.marks.identifier,
            marks: self.marks.stored.clone(),
        })
    }
}

/// The scheme of an identifier, such as `uid` for `uid:77aa`.
fn identifier_scheme(identifier: &str) -> &str {
    identifier
        .split_once(':')
        .map_or(identifier, |(scheme, _)| scheme)
}

/// Whether two identifiers have the same scheme but different values, and so belong to different
/// records.
fn are_conflicting(one: Option<BlindedSourceId>, other: Option<BlindedSourceId>) -> bool {
    let (Some(one), Some(other)) = (one, other) else {
        return false;
    };
    one.prefix_tag == other.prefix_tag && one.full_tag != other.full_tag
}

/// The scope of an item's identities, so that equal rows about two people stay two records.
fn identity_scope(subject: Option<RecordSubject>) -> Vec<u8> {
    match subject {
        None | Some(RecordSubject::Ours) => Vec::new(),
        Some(RecordSubject::Peer(peer)) => peer.as_bytes().to_vec(),
        Some(RecordSubject::Everybody) => EVERYBODY.into(),
        Some(RecordSubject::Nobody) => NOBODY.into(),
    }
}

/// Whether an item that only has an erased record's path is somebody else's, since it has another
/// customer number or names another customer.
pub(super) fn is_of_another(
    tx: &Tx<'_>,
    item: &ImportItem,
    subject: Option<RecordSubject>,
    erased: &Trace,
) -> bool {
    let has_other_number = match (erased.number, number_text(item)) {
        (Some(tag), Some(number)) => tag != number_tag(tx, &number),
        _ => false,
    };
    has_other_number || matches!(subject, Some(RecordSubject::Peer(peer)) if peer != erased.person)
}

/// The item's customer number, written as a label is.
pub(super) fn number_text(item: &ImportItem) -> Option<String> {
    customer_number(item).map(|number| normalise_label(&number.to_string()))
}

fn customer_number(item: &ImportItem) -> Option<&Value> {
    item.fields
        .iter()
        .find(|(name, _)| name.as_str() == NUMBER_FIELD)
        .map(|(_, value)| value)
}

/// Whether an import may give a record about nobody to the item's customer. It may if both carry
/// the same customer number, or if the customer would learn nothing beyond the item.
pub(super) fn may_be_assigned(
    tx: &Tx<'_>,
    row: &RecordRow,
    item: &ImportItem,
) -> StoreResult<bool> {
    let number = current_value_in(tx, row, &FieldName::from_literal(NUMBER_FIELD))?
        .map(|present| present.value);
    let has_same_number = number.is_some() && number.as_ref() == customer_number(item);
    Ok(has_same_number || reveals_nothing(tx, row, item)?)
}

/// Whether assigning this record to the item's customer would show them nothing beyond the item:
/// the item repeats all the record's values, and the record has no history. Any other record about
/// nobody could belong to another customer who has not paired.
fn reveals_nothing(tx: &Tx<'_>, row: &RecordRow, item: &ImportItem) -> StoreResult<bool> {
    let path = row.path();
    for field in &row.fields {
        let value = load_value(tx, &path.field(field.name.clone()), field)?;
        let is_repeated = item
            .fields
            .iter()
            .any(|(name, other)| *name == field.name && *other == value);
        if !is_repeated {
            return Ok(false);
        }
    }
    Ok(!tx.has_any(&Key::all_versions_of(tx.record_tag(&path)))?)
}

/// A key that is made of all of an item's fields and values.
fn content_key(tx: &Tx<'_>, item: &ImportItem) -> String {
    let part = |(name, value): &(_, Value)| format!("{name} {:?}", tx.value_tag(value));
    let parts: Vec<String> = item.fields.iter().map(part).collect();
    parts.join(" ")
}

/// Whether all of these values had already been imported into a removed record. The field `revised`
/// is ignored, since it is only a timestamp.
fn was_all_imported(tx: &Tx<'_>, record: [u8; 16], item: &ImportItem) -> StoreResult<bool> {
    let digests = ImportDigests::load(tx, record)?;
    let mut compared = item
        .fields
        .iter()
        .filter(|(name, _)| name.as_str() != "revised");
    Ok(!digests.is_empty() && compared.all(|(_, value)| digests.contains_value(tx, value)))
}

/// Whether a stored record at the item's proposed path describes the same thing, judged by its
/// values. They must share a distinguishing value, such as an email address, and must not have
/// different identifiers. It serves records without stored identities, such as typed ones.
fn could_be_same(tx: &Tx<'_>, row: &RecordRow, item: &ImportItem) -> StoreResult<bool> {
    let Some(schema) = Schema::for_kind(&row.kind).filter(|schema| !schema.key.is_empty()) else {
        // Ids of this kind come from the record's content, so an equal id is a match.
        return Ok(true);
    };

    let path = row.path();
    let scheme = item.identity.source_id.as_deref().map(identifier_scheme);
    let is_contact = row.kind.as_str() == "contact";
    let mut shares_value = false;
    for field in &row.fields {
        let group = GroupId::of_field(&row.kind, &field.name);
        let is_identifier = scheme == Some(field.name.as_str());
        let is_distinguishing = if is_contact {
            DISTINGUISHING_FIELDS.contains(&group.name()) && !field.name.as_str().contains('.')
        } else {
            !schema.key.iter().flatten().any(|key| *key == field.name)
        };
        if !is_identifier && !is_distinguishing {
            continue;
        }

        let stored = load_value(tx, &path.field(field.name.clone()), field)?;
        let has_other_value = item
            .fields
            .iter()
            .any(|(name, value)| *name == field.name && *value != stored);
        if is_identifier && has_other_value {
            return Ok(false);
        }

        if is_distinguishing {
            shares_value |= item.fields.iter().any(|(name, value)| {
                GroupId::of_field(&row.kind, name).name() == group.name() && *value == stored
            });
        }
    }
    Ok(shares_value)
}

/// Whether a record from the person's own export may be this item, with values that they corrected.
/// An export has no identities, so the record must have the item's identifier, or else every one of
/// the item's fields. A company's customers often share a name, so none of them is taken for that.
fn may_be_corrected_copy(tx: &Tx<'_>, row: &RecordRow, item: &ImportItem) -> StoreResult<bool> {
    let mut sources = row.fields.iter().map(|field| &field.source);
    if !sources.any(|source| source.starts_with(SOURCE_OWN_EXPORT)) || subject::is_company(tx)? {
        return Ok(false);
    }

    let scheme = item.identity.source_id.as_deref().map(identifier_scheme);
    let mut has_all_fields = true;
    for (name, value) in &item.fields {
        match current_value_in(tx, row, name)? {
            Some(stored) if scheme == Some(name.as_str()) => return Ok(stored.value == *value),
            Some(_) => {}
            None => has_all_fields = false,
        }
    }
    Ok(has_all_fields)
}

/// The n-th candidate path for this name: `jean`, `jean-2`, and so on. After
/// [`NUMBERED_SUFFIXES_MAX`] the suffix is a hash.
fn numbered_path(tx: &Tx<'_>, proposed: &RecordPath, number: usize) -> StoreResult<RecordPath> {
    let kind = proposed.kind.clone();
    if number == 1 {
        return Ok(proposed.clone());
    }

    // If `jean-2` is proposed and `jean` exists, the count goes on from `jean`.
    let proposed_id = proposed.id.as_str();
    let mut base = proposed_id;
    if let Some((name, suffix)) = proposed_id.rsplit_once('-')
        && suffix.bytes().all(|byte| byte.is_ascii_digit())
        && let Ok(id) = RecordId::parse(name)
    {
        let unnumbered = RecordPath {
            kind: kind.clone(),
            id,
        };
        if find_row(tx, &unnumbered)?.is_some() {
            base = name;
        }
    }

    let hash = || hex(&tx.identity_tag(&kind, &number.to_be_bytes(), proposed_id)[..6]);
    let text = if number <= NUMBERED_SUFFIXES_MAX {
        format!("{base}-{number}")
    } else {
        format!("{base}-{}", hash())
    };
    let id = RecordId::parse(&text)
        .or_else(|_| RecordId::parse(&hash()))
        .expect("digits are an id");
    Ok(RecordPath { kind, id })
}
