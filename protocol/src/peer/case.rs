//! Cases, such as grants and asks, which stay open between two sides until they end.
//!
//! A type that implements [`Case`] and is listed in [`crate::dispatch::cases`] is stored, found by
//! a short id, woken at its deadline, stated after a restore, and compared on both sides by the
//! simulator.

use crate::{
    model::{
        codec::Coded,
        id::{self, RelationshipId, ShortId},
        lookup::Lookup,
        refusal::Refusal,
        time::Timestamp,
    },
    peer::relationship::Relationship,
    step::{
        deadline::Deadline,
        short_id::{self, ShownIdRow},
        store::{StoreFault, StoreResult},
        table::{Key, Table},
        tx::{StepResult, Tx},
    },
    wire::statement::OpenCase,
};

/// Implemented only by the table in [`crate::dispatch::cases`]. A case that is missing there would
/// lose its deadlines, and be left out of a restore.
#[diagnostic::on_unimplemented(
    message = "add `{Self}` to the table in protocol/src/dispatch/cases.rs"
)]
pub trait Registered {}

/// The row that each side keeps of one case.
pub trait Case: Coded + Registered {
    /// The type of its id.
    type Id: ShortId;
    /// The number of its type in the statement after a restore.
    const TYPE: u16;
    /// Whether the two sides of a closed relationship stay in contact until it is settled.
    const OUTLIVES_RELATIONSHIP: bool;
    /// Whether [`Case::deadline`] can change. If not, saving need not write the deadline again.
    const DEADLINE_CAN_CHANGE: bool = true;

    /// Its relationship, and its id on the wire.
    fn key(&self) -> (RelationshipId, Self::Id);

    /// Sets the id that people see. See [`crate::step::short_id`].
    fn set_shown_id(&mut self, id: Self::Id);

    /// Whether our side began it.
    fn is_ours(&self) -> bool;

    /// Whether it has ended. That is final.
    fn is_over(&self) -> bool;

    /// Whether nothing more is expected from the other side.
    fn is_settled(&self) -> bool {
        self.is_over()
    }

    /// Whether a person stays connected to a company while this case is open.
    fn needs_session(&self) -> bool {
        self.is_ours()
    }

    /// The refusal for an id that does not exist.
    fn not_found(id: &str) -> Refusal;

    /// Its next deadline while it is open.
    fn deadline(&self) -> Option<Timestamp>;

    /// The deadline has come. This should end the case, or save it with a later deadline or none.
    fn on_deadline(self, peer: &Relationship, tx: &mut Tx<'_>) -> StepResult<()>;

    /// A deadline has come after the case ended. A case that is kept only for a time deletes itself
    /// here.
    fn on_deadline_after_end(self, _peer: &Relationship, _tx: &mut Tx<'_>) -> StepResult<()> {
        Ok(())
    }

    /// The state of this case, as listed in the statement of open cases that each side sends after
    /// a restore. For a grant, that is the index and the newest key epoch of each selector that is
    /// not revoked.
    fn stated_state(&self) -> Vec<(u16, u32)>;

    /// Another case that the statement after a restore lists because of this one, if any.
    fn implied_case(&self) -> Option<OpenCase> {
        None
    }

    /// Reconciles it with `theirs`, the peer's statement of it after a restore. This is not called
    /// for a settled case that the peer does not state.
    fn reconcile(
        self,
        theirs: Option<&OpenCase>,
        peer: &Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()>;

    /// Whether our case and the peer's row of it agree, as they must once each side has all entries
    /// of the other.
    fn agrees_with(&self, theirs: &Self) -> bool;

    /// The prefix of the keys of this type of case in one of its three tables.
    fn key_prefix(section: CaseTable) -> Key {
        let table = match section {
            CaseTable::Open => Table::Cases,
            CaseTable::Ended => Table::EndedCases,
            CaseTable::Ids => Table::CaseIds,
        };
        Key::table(table).join(&Self::TYPE.to_le_bytes())
    }

    /// Stores a new case with its deadline, and sets the id that people see. That is the wire id if
    /// our side began the case, and is assigned here otherwise.
    fn insert(&mut self, tx: &mut Tx<'_>) -> StoreResult<()> {
        let (relationship, id) = self.key();
        let id: [u8; 16] = id.into();
        let index = Self::key_prefix(CaseTable::Ids);
        let shown_id = if self.is_ours() {
            tx.put(&index.join(&id), &ShownIdRow { relationship, id });
            id
        } else {
            short_id::register(tx, index, relationship, id)?
        };
        self.set_shown_id(shown_id.into());

        if !Self::DEADLINE_CAN_CHANGE {
            set_deadline(self, tx);
        }

        self.save(tx);
        Ok(())
    }

    /// Writes the row. Ended cases are stored apart, so that listing the open ones stays cheap.
    fn save(&self, tx: &mut Tx<'_>) {
        let open_key = case_key::<Self>(CaseTable::Open, self.key());
        if self.is_over() {
            tx.delete(&open_key);
            tx.put(&case_key::<Self>(CaseTable::Ended, self.key()), self);
        } else {
            tx.put(&open_key, self);
            if Self::DEADLINE_CAN_CHANGE {
                set_deadline(self, tx);
            }
        }
    }

    /// Finds a case by its wire id.
    fn find(tx: &Tx<'_>, relationship: RelationshipId, id: Self::Id) -> StoreResult<Option<Self>> {
        match tx.get(&case_key::<Self>(CaseTable::Open, (relationship, id)))? {
            Some(open) => Ok(Some(open)),
            None => tx.get(&case_key::<Self>(CaseTable::Ended, (relationship, id))),
        }
    }

    /// Finds the case whose shown id starts with `beginning`. Refuses if none or several do.
    fn find_by_prefix(tx: &Tx<'_>, beginning: &str) -> StepResult<Self> {
        Self::find_by_prefix_where(tx, beginning, |_| true)
    }

    /// Like [`Case::find_by_prefix`], among the cases that `accept` accepts.
    fn find_by_prefix_where(
        tx: &Tx<'_>,
        beginning: &str,
        accept: impl Fn(&Self) -> bool,
    ) -> StepResult<Self> {
        let bytes = beginning
            .strip_prefix(Self::Id::PREFIX)
            .and_then(id::decode_leading_bytes)
            .ok_or_else(|| Self::not_found(beginning))?;

        let mut candidates = Vec::new();
        for (key, row) in
            tx.scan_all::<ShownIdRow>(&Self::key_prefix(CaseTable::Ids).join(&bytes))?
        {
            let shown = id::format_id(Self::Id::PREFIX, &key.last_id());
            // The prefix has only whole bytes, so the last letters may still differ.
            if !shown.starts_with(beginning) {
                continue;
            }
            let Some(case) = Self::find(tx, row.relationship, row.id.into())? else {
                let detail = format!("{shown} is missing");
                return Err(StoreFault::Damaged { detail }.into());
            };
            if accept(&case) {
                candidates.push((shown, case));
            }
        }

        if candidates.len() > 1 {
            let ids = candidates.into_iter().map(|(shown, _)| shown);
            return Err(Refusal::ambiguous(beginning, ids).into());
        }
        match candidates.pop() {
            Some((_, case)) => Ok(case),
            None => Err(Self::not_found(beginning).into()),
        }
    }

    /// The case that is shown under this id, or the one that [`Case::find_by_prefix`] finds for a
    /// text.
    fn look_up(tx: &Tx<'_>, wanted: &Lookup<Self::Id>) -> StepResult<Self> {
        Self::look_up_where(tx, wanted, |_| true)
    }

    /// Like [`Case::look_up`], among the cases that `accept` accepts.
    fn look_up_where(
        tx: &Tx<'_>,
        wanted: &Lookup<Self::Id>,
        accept: impl Fn(&Self) -> bool,
    ) -> StepResult<Self> {
        let shown = match wanted {
            Lookup::Id(id) => *id,
            Lookup::Text(beginning) => return Self::find_by_prefix_where(tx, beginning, accept),
        };

        let bytes: [u8; 16] = shown.into();
        let shown = id::format_id(Self::Id::PREFIX, &bytes);
        let key = Self::key_prefix(CaseTable::Ids).join(&bytes);
        let Some(row) = tx.get::<ShownIdRow>(&key)? else {
            return Err(Self::not_found(&shown).into());
        };
        match Self::find(tx, row.relationship, row.id.into())? {
            Some(case) if accept(&case) => Ok(case),
            Some(_) => Err(Self::not_found(&shown).into()),
            None => {
                let detail = format!("{shown} is missing");
                Err(StoreFault::Damaged { detail }.into())
            }
        }
    }

    /// The open cases with a peer, both ways.
    fn load_open_with(tx: &Tx<'_>, relationship: RelationshipId) -> StoreResult<Vec<Self>> {
        load_cases(tx, &[CaseTable::Open], relationship.as_bytes())
    }

    /// All cases with a peer, the open ones first.
    fn load_all_with(tx: &Tx<'_>, relationship: RelationshipId) -> StoreResult<Vec<Self>> {
        load_cases(
            tx,
            &[CaseTable::Open, CaseTable::Ended],
            relationship.as_bytes(),
        )
    }

    /// The open cases with all peers.
    fn load_all_open(tx: &Tx<'_>) -> StoreResult<Vec<Self>> {
        load_cases(tx, &[CaseTable::Open], &[])
    }

    /// All cases, the open ones first.
    fn load_all(tx: &Tx<'_>) -> StoreResult<Vec<Self>> {
        load_cases(tx, &[CaseTable::Open, CaseTable::Ended], &[])
    }
}

/// The three tables in which a type of case has rows.
#[derive(Clone, Copy, Debug)]
pub enum CaseTable {
    /// The open cases.
    Open,
    /// The cases that have ended.
    Ended,
    /// The index from shown ids to cases.
    Ids,
}

fn case_key<C: Case>(table: CaseTable, (relationship, id): (RelationshipId, C::Id)) -> Key {
    C::key_prefix(table)
        .join(relationship.as_bytes())
        .join(&id.into())
}

/// Loads the cases of one type from these tables. `within` is the bytes of a relationship's id, or
/// empty for all relationships.
fn load_cases<C: Case>(tx: &Tx<'_>, tables: &[CaseTable], within: &[u8]) -> StoreResult<Vec<C>> {
    let mut cases = Vec::new();
    for table in tables {
        cases.extend(tx.scan_values::<C>(&C::key_prefix(*table).join(within))?);
    }
    Ok(cases)
}

/// Schedules the case's deadline, if it has one. An earlier deadline of the case stays stored, and
/// is dropped when its time comes.
fn set_deadline<C: Case>(case: &C, tx: &mut Tx<'_>) {
    if let Some(due) = case.deadline() {
        let (relationship, id) = case.key();
        Deadline::new(relationship, C::TYPE).schedule(tx, due, id);
    }
}
