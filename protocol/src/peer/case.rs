//! Cases, such as grants and asks, which stay open between two sides until they end.
//!
//! A type that implements [`Case`] and is listed in [`crate::dispatch::cases`] is stored, found by
//! a short id, woken at its deadline, stated after a restore, and compared on both sides by the
//! simulator.

use crate::{
    model::{
        codec::Coded,
        id::{self, RelationshipId, ShortId},
        refusal::Refusal,
        time::Timestamp,
    },
    peer::relationship::Relationship,
    step::{
        deadline::Deadline,
        short_id::{self, ShownRow},
        store::{StoreFault, StoreResult},
        table::{Key, Table},
        tx::{StepResult, Tx},
    },
    wire::statement::Open,
};

/// Implemented only by the table in [`crate::dispatch::cases`]. A case that is missing there would
/// lose its deadlines, and be left out of a restore.
#[diagnostic::on_unimplemented(
    message = "add `{Self}` to the table in protocol/src/dispatch/cases.rs"
)]
pub trait Listed {}

/// The row that each side keeps of one case.
pub trait Case: Coded + Listed {
    /// The type of its id.
    type Id: ShortId;
    /// The number of its type in the statement after a restore.
    const TYPE: u16;
    /// Whether the two sides of a closed relationship stay in contact until it is settled.
    const OUTLIVES: bool;
    /// Whether [`Case::due`] can change. If not, saving need not write the deadline again.
    const DUE_MOVES: bool = true;

    /// Its relationship, and its id on the wire.
    fn key(&self) -> (RelationshipId, Self::Id);

    /// Sets the id that people see. See [`crate::step::short_id`].
    fn show_as(&mut self, id: Self::Id);

    /// Whether our side began it.
    fn is_ours(&self) -> bool;

    /// Whether it has ended. That is final.
    fn is_over(&self) -> bool;

    /// Whether nothing more is expected from the other side.
    fn is_settled(&self) -> bool {
        self.is_over()
    }

    /// The refusal for an id that does not exist.
    fn not_found(id: &str) -> Refusal;

    /// Its next deadline while it is open.
    fn due(&self) -> Option<Timestamp>;

    /// The deadline has come. This should end the case, or save it with a later deadline or none.
    fn overdue(self, peer: &Relationship, tx: &mut Tx<'_>) -> StepResult<()>;

    /// A deadline has come after the case ended. A case that is kept only for a time deletes itself
    /// here.
    fn expire(self, _peer: &Relationship, _tx: &mut Tx<'_>) -> StepResult<()> {
        Ok(())
    }

    /// Its state, for the statement after a restore.
    fn state(&self) -> Vec<(u16, u32)>;

    /// Another case that is stated together with this one.
    fn implies(&self) -> Option<Open> {
        None
    }

    /// Reconciles it with `theirs`, the peer's statement of it after a restore. This is not called
    /// for a settled case that the peer does not state.
    fn resume(self, theirs: Option<&Open>, peer: &Relationship, tx: &mut Tx<'_>) -> StepResult<()>;

    /// Whether our case and the peer's row of it agree, as they must once each side has all entries
    /// of the other.
    fn agrees_with(&self, theirs: &Self) -> bool;

    /// Where its rows are stored.
    fn prefix(section: Shelf) -> Key {
        let table = match section {
            Shelf::Open => Table::Cases,
            Shelf::Ended => Table::EndedCases,
            Shelf::Ids => Table::CaseIds,
        };
        Key::table(table).and(&Self::TYPE.to_le_bytes())
    }

    /// Stores a new case, with its shown id and its deadline.
    fn begin(&mut self, tx: &mut Tx<'_>) -> StoreResult<()> {
        let (relationship, id) = self.key();
        let id: [u8; 16] = id.into();
        let index = Self::prefix(Shelf::Ids);
        let shown_id = if self.is_ours() {
            tx.put(&index.and(&id), &ShownRow { relationship, id });
            id
        } else {
            short_id::enter(tx, index, relationship, id)?
        };
        self.show_as(shown_id.into());

        if !Self::DUE_MOVES {
            set_deadline(self, tx);
        }

        self.save(tx);
        Ok(())
    }

    /// Writes the row. Ended cases are stored apart, so that listing the open ones stays cheap.
    fn save(&self, tx: &mut Tx<'_>) {
        let open_key = place::<Self>(Shelf::Open, self.key());
        if self.is_over() {
            tx.delete(&open_key);
            tx.put(&place::<Self>(Shelf::Ended, self.key()), self);
        } else {
            tx.put(&open_key, self);
            if Self::DUE_MOVES {
                set_deadline(self, tx);
            }
        }
    }

    /// Finds a case by its wire id.
    fn find(tx: &Tx<'_>, relationship: RelationshipId, id: Self::Id) -> StoreResult<Option<Self>> {
        match tx.get(&place::<Self>(Shelf::Open, (relationship, id)))? {
            Some(open) => Ok(Some(open)),
            None => tx.get(&place::<Self>(Shelf::Ended, (relationship, id))),
        }
    }

    /// Finds the case whose shown id starts with `beginning`. Refuses if none or several do.
    fn named(tx: &Tx<'_>, beginning: &str) -> StepResult<Self> {
        Self::named_among(tx, beginning, |_| true)
    }

    /// Like [`Case::named`], among the cases that `accept` accepts.
    fn named_among(
        tx: &Tx<'_>,
        beginning: &str,
        accept: impl Fn(&Self) -> bool,
    ) -> StepResult<Self> {
        let bytes = beginning
            .strip_prefix(Self::Id::LETTER)
            .and_then(id::whole_bytes)
            .ok_or_else(|| Self::not_found(beginning))?;

        let mut candidates = Vec::new();
        for (key, row) in tx.scan_all::<ShownRow>(&Self::prefix(Shelf::Ids).and(&bytes))? {
            let shown = id::long(Self::Id::LETTER, &key.last_id());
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

    /// The open cases with a peer, both ways.
    fn open_with(tx: &Tx<'_>, relationship: RelationshipId) -> StoreResult<Vec<Self>> {
        let mut cases: Vec<Self> = rows(tx, &[Shelf::Open], relationship.as_bytes())?;
        // Older releases left ended asks among the open ones.
        cases.retain(|case| !case.is_over());
        Ok(cases)
    }

    /// All cases with a peer, the open ones first.
    fn with(tx: &Tx<'_>, relationship: RelationshipId) -> StoreResult<Vec<Self>> {
        rows(tx, &[Shelf::Open, Shelf::Ended], relationship.as_bytes())
    }

    /// The open cases with all peers.
    fn all_open(tx: &Tx<'_>) -> StoreResult<Vec<Self>> {
        rows(tx, &[Shelf::Open], &[])
    }

    /// All cases, the open ones first.
    fn all(tx: &Tx<'_>) -> StoreResult<Vec<Self>> {
        rows(tx, &[Shelf::Open, Shelf::Ended], &[])
    }
}

/// The three tables in which a type of case has rows.
#[derive(Clone, Copy, Debug)]
pub enum Shelf {
    /// The open cases.
    Open,
    /// The cases that have ended.
    Ended,
    /// The index from shown ids to cases.
    Ids,
}

fn place<C: Case>(table: Shelf, (relationship, id): (RelationshipId, C::Id)) -> Key {
    C::prefix(table)
        .and(relationship.as_bytes())
        .and(&id.into())
}

fn rows<C: Case>(tx: &Tx<'_>, tables: &[Shelf], within: &[u8]) -> StoreResult<Vec<C>> {
    let mut cases = Vec::new();
    for table in tables {
        cases.extend(tx.rows::<C>(&C::prefix(*table).and(within))?);
    }
    Ok(cases)
}

/// Schedules the case's deadline, if it has one. An earlier deadline of the case stays stored, and
/// is dropped when its time comes.
fn set_deadline<C: Case>(case: &C, tx: &mut Tx<'_>) {
    if let Some(due) = case.due() {
        let (relationship, id) = case.key();
        Deadline::new(relationship, C::TYPE).set(tx, due, id);
    }
}
