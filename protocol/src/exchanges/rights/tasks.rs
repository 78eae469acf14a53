//! Tasks that make, answer, show and list rights requests.

use std::collections::BTreeSet;

use allod_crypto::XWingSecret;

use super::{
    AnswerKey, Answered, Contents, Explanation, Item, OPEN_MAX, Parcel, Request, RequestId,
    Requested, Right, State, Step, Transfer, VERB,
    entries::check_path,
    rows::{self, SecretRow, Slot},
};
use crate::{
    model::{
        codec::Coded,
        path::{FieldName, Path, RecordId, RecordPath, Selector},
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{about, capabilities, case::Case, log, relationship::Relationship},
    record,
    sharing::{
        gift,
        grant::{self, Grant},
        systems::System,
    },
    step::{
        command::{Direction, FieldView, Listing, Mode, NodeKind, Page, PeerState, Purge},
        secret::StoredKey,
        store::StoreResult,
        table::Key,
        task::Task,
        tx::{StepError, StepResult, Tx},
    },
    wire::{extras::Extras, kind::EntryKind},
};

/// A request as people see it.
#[derive(Clone, Debug)]
pub struct View {
    pub request: Request,
    pub peer: String,
    pub state: State,
    /// Whether the peer's identity is in doubt, because it is frozen or was restored recently.
    pub in_doubt: bool,
    /// `None` if the request has no parcel.
    pub transfer: Option<Transfer>,
    /// Whether an erasure was answered while the company has not confirmed that all its lent copies
    /// are gone.
    pub copies_remain: bool,
}

/// Whether a peer is frozen or was restored recently.
pub(crate) fn is_in_doubt(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<bool> {
    let is_restored = peer.state == PeerState::Closed && tx.has(&Key::former_keys(peer.id))?;
    Ok(peer.frozen.is_some() || peer.doubts.paused_until.is_some() || is_restored)
}

fn copies_remain(tx: &Tx<'_>, request: &Request) -> StoreResult<bool> {
    let is_answered = request
        .end
        .as_ref()
        .is_some_and(|end| matches!(end.step, Step::Done | Step::Partly));

    // A company without systems drops its copies within moments, and need not be told to wait for
    // itself.
    if request.body.right != Right::Erase
        || !is_answered
        || !request.is_ours && System::all(tx)?.is_empty()
    {
        return Ok(false);
    }

    let way = if request.is_ours {
        Direction::Given
    } else {
        Direction::Held
    };
    let is_awaited =
        |one: &Grant| one.direction == way && one.mode != Mode::Give && one.purge == Purge::Awaited;
    Ok(Grant::with(tx, request.relationship)?
        .iter()
        .any(is_awaited))
}

pub(crate) fn view(tx: &Tx<'_>, request: Request) -> StepResult<View> {
    let peer = Relationship::load(tx, request.relationship)?;
    let in_doubt = is_in_doubt(tx, &peer)?;
    let copies_remain = copies_remain(tx, &request)?;
    let transfer = Parcel::find(tx, peer.id, request.body.request)?.map(|parcel| parcel.transfer());
    Ok(View {
        state: request.state_at(tx.wall()),
        request,
        peer: peer.petname,
        in_doubt,
        transfer,
        copies_remain,
    })
}

/// Whether the peer is a company whose program cannot read any request.
pub(crate) fn needs_letters(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<bool> {
    Ok(peer.their_profile.kind == NodeKind::Vendor
        && !capabilities::peer_reads(tx, peer.id, (Requested::KIND, 1), &Extras::default())?)
}

/// Sends a request to a company. A rectification includes our current values of its paths.
#[derive(Debug)]
pub struct New {
    pub peer: String,
    pub right: Right,
    pub paths: Vec<String>,
    pub text: String,
}

impl Task for New {
    type Output = View;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<View> {
        let Self {
            peer: name,
            right,
            paths,
            text,
        } = self;
        let peer = Relationship::named(tx, &name)?;
        if peer.state == PeerState::Pending {
            return Err(Refusal::PeerPending { peer: name }.into());
        }
        if peer.their_profile.kind != NodeKind::Vendor {
            return Err(Refusal::NotACompany { peer: name }.into());
        }

        if !Request::has_room(tx, &peer, true)? {
            return Err(Refusal::TooManyCases {
                peer: name,
                most: OPEN_MAX as u64,
                verb: VERB.to_owned(),
            }
            .into());
        }

        paths.iter().try_for_each(|path| check_path(path))?;
        let id = RequestId::random(tx.rng);
        let theirs = paths
            .iter()
            .map(|path| path_as_theirs(tx, &peer, path))
            .collect::<Result<_, _>>()?;
        let body = Requested {
            request: id,
            right,
            paths: theirs,
            text,
            asked: tx.wall(),
            received: None,
            extended: false,
        };
        let mut request = Request::new(&peer, true, body);

        if right.brings_records() {
            let secret = XWingSecret::generate(tx.rng);
            tx.put(
                &Slot::Secret.key(request.key(), 0),
                &SecretRow(StoredKey::from_bytes(&secret.to_bytes())),
            );
            request.answer_key = Some(AnswerKey(secret.public().to_vec()));
        }

        request.entry = Some((log::own(tx, &peer)?.log, request.send(tx, &peer)?));
        if request.body.has_corrections() {
            let part = corrections(tx, &peer, &paths)?;
            Parcel::pack(tx, &request, vec![part]);
        }

        request.begin(tx)?;
        view(tx, request)
    }
}

/// The company's own name for a record that one of its answers brought. Any other record keeps its
/// name.
fn as_theirs(tx: &Tx<'_>, peer: &Relationship, ours: &RecordPath) -> StepResult<RecordPath> {
    let their_id = ours.field(FieldName::known("their_id"));
    if gift::is_given(ours)
        && let Some(id) = record::present(tx, &their_id)?
            .and_then(|id| RecordId::parse(&id.value.to_string()).ok())
    {
        for request in Request::with(tx, peer.id)? {
            if rows::arrived(tx, request.key())?.contains(&their_id) {
                return Ok(RecordPath {
                    kind: ours.kind.clone(),
                    id,
                });
            }
        }
    }
    Ok(ours.clone())
}

fn path_as_theirs(tx: &Tx<'_>, peer: &Relationship, path: &str) -> StepResult<String> {
    Ok(match path.parse() {
        Ok(Path::Record(record)) => as_theirs(tx, peer, &record)?.to_string(),
        Ok(Path::Field(path)) => as_theirs(tx, peer, &path.record)?
            .field(path.field)
            .to_string(),
        Err(_) => path.to_owned(),
    })
}

/// Our present values of these records and fields, as the one part of a parcel.
fn corrections(tx: &Tx<'_>, peer: &Relationship, paths: &[String]) -> StepResult<Vec<u8>> {
    let mut items = Vec::new();
    for text in paths {
        let (record, fields) = match text
            .parse()
            .map_err(|error| Refusal::bad_path(text, &error))?
        {
            Path::Record(record) => (record.clone(), record::fields(tx, &record)?),
            Path::Field(path) => (path.record.clone(), vec![record::field(tx, &path)?]),
        };
        let theirs = as_theirs(tx, peer, &record)?;
        for FieldView { path, value, .. } in fields {
            let field = FieldName::known(path.rsplit('/').next().unwrap_or_default());
            // A value that could not be lent must not be sent as a correction either.
            grant::check_terms(
                &[Selector::Field(record.field(field.clone()))],
                None,
                None,
                tx.wall(),
            )?;
            about::refuse_another(tx, Some(peer.id), &record.field(field.clone()))?;
            items.push(Item {
                path: theirs.field(field),
                pseudonym: None,
                value,
            });
        }
    }

    match Contents::cut(items).as_slice() {
        [one] => Ok(one.encode()),
        _ => Err(Refusal::TooMuchToSay {}.into()),
    }
}

/// Answers an incoming request with text only, extends it, or withdraws a request of ours.
#[derive(Debug)]
pub struct Reply {
    pub request: String,
    pub step: Step,
    pub explanation: Explanation,
}

impl Reply {
    /// Returns the request, if our side may take this step now.
    pub(crate) fn checked(&self, tx: &Tx<'_>) -> StepResult<Request> {
        let step = self.step;
        let explanation = &self.explanation;
        let request = Request::named(tx, &self.request)?;
        let id = request.shown.to_string();
        let verb = VERB.to_owned();
        if request.is_over() {
            return Err(Refusal::CaseIsOver { id, verb }.into());
        }
        if request.is_ours != step.is_the_askers() {
            return Err(Refusal::OtherSidesStep { id, verb }.into());
        }
        if step == Step::Extended && !request.can_be_extended(tx.wall()) {
            return Err(Refusal::CannotExtend { id }.into());
        }

        let is_explained = [&explanation.ground, &explanation.text]
            .iter()
            .any(|text| !text.trim().is_empty());
        if matches!(step, Step::Extended | Step::Partly | Step::Refused) && !is_explained {
            return Err(Refusal::NeedsGround {}.into());
        }
        Ok(request)
    }
}

impl Task for Reply {
    type Output = View;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<View> {
        let mut request = self.checked(tx)?;
        let body = Answered {
            explanation: self.explanation,
            ..request.step(self.step, tx.wall())
        };
        match log::append(
            tx,
            &Relationship::load(tx, request.relationship)?,
            &body,
            None,
        ) {
            // A company must not be able to keep a request open by claiming that it cannot read the
            // withdrawal.
            Err(StepError::Refused(Refusal::PeerTooOld { .. })) if request.is_ours => {}
            appended => drop(appended?),
        }

        request.take(tx, body)?;
        view(tx, request)
    }
}

/// The present values of the fields that the answer to a request brought, in order of path.
#[derive(Debug)]
pub struct Arrived(pub String);

impl Task for Arrived {
    type Output = Vec<FieldView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<FieldView>> {
        let paths = BTreeSet::from_iter(rows::arrived(tx, Request::named(tx, &self.0)?.key())?);
        // The person may have removed some since.
        paths
            .iter()
            .map(|path| record::field(tx, path))
            .filter(|one| !matches!(one, Err(StepError::Refused(_))))
            .collect()
    }
}

/// Shows the request with this id prefix.
#[derive(Debug)]
pub struct Show(pub String);

impl Task for Show {
    type Output = View;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<View> {
        view(tx, Request::named(tx, &self.0)?)
    }
}

/// Lists requests, oldest first. A list of only incoming requests starts with the open ones, by due
/// date.
#[derive(Debug)]
pub struct List {
    /// `Some(true)` lists only our requests, and `Some(false)` only incoming ones.
    pub ours: Option<bool>,
    pub page: Page,
}

impl Task for List {
    type Output = Listing<View>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Listing<View>> {
        let mut all = Request::all(tx)?;
        all.retain(|request| self.ours.is_none_or(|ours| ours == request.is_ours));
        all.sort_by_key(|request| (request.body.asked, request.shown));
        if self.ours == Some(false) {
            all.sort_by_cached_key(|request| {
                if request.is_over() {
                    Timestamp::NEVER
                } else {
                    request.answer_due()
                }
            });
        }

        let Listing { items, next } = self.page.of(all, |request| request.shown.long());
        Ok(Listing {
            items: items
                .into_iter()
                .map(|request| view(tx, request))
                .collect::<Result<_, _>>()?,
            next,
        })
    }
}

/// Lists the incoming requests that wait for an answer, by due date. It reads no request that has
/// ended.
#[derive(Debug)]
pub struct ListWaiting(pub Page);

impl Task for ListWaiting {
    type Output = Listing<View>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Listing<View>> {
        let mut all = Request::all_open(tx)?;
        all.retain(|request| !request.is_ours);
        all.sort_by_cached_key(|request| (request.answer_due(), request.body.asked, request.shown));
        let Listing { items, next } = self.0.of(all, |request| request.shown.long());
        Ok(Listing {
            items: items
                .into_iter()
                .map(|request| view(tx, request))
                .collect::<Result<_, _>>()?,
            next,
        })
    }
}
