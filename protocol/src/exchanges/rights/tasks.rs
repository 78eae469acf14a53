//! Tasks that make, answer, show and list rights requests.

use std::collections::BTreeSet;

use allod_crypto::XWingSecret;

use super::{
    AnswerKey, Answered, Asker, Contents, Explanation, Item, LIST_COMMAND, OPEN_MAX, Parcel,
    Request, RequestId, RequestState, RequestStep, Requested, Right, Transfer,
    entries::check_path,
    rows::{self, AuxiliaryRows, SecretRow},
};
use crate::{
    back_office::systems::System,
    model::{
        codec::Coded,
        lookup::PeerLookup,
        path::{FieldName, Path, RecordId, RecordPath, Selector},
        postal::{self, Line},
        refusal::Refusal,
        sorting::CompactSort,
        time::Timestamp,
    },
    peer::{capabilities, case::Case, log, relationship::Relationship, subject},
    record,
    sharing::{
        gift,
        grant::{self, Grant},
        lent_address,
    },
    step::{
        command::{Direction, FieldView, Listing, Mode, NodeKind, Page, PeerState, PurgeState},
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
pub struct RequestView {
    /// The request's row.
    pub request: Request,
    /// The peer's petname.
    pub peer: String,
    /// What a company shows in place of the petname, for a customer who came without a name.
    pub shown_number: Option<String>,
    /// Where it stands now.
    pub state: RequestState,
    /// Whether the peer's identity is in doubt, because it is frozen or was restored recently.
    pub in_doubt: bool,
    /// `None` if the request has no parcel.
    pub transfer: Option<Transfer>,
    /// Whether an erasure was answered while the company has not confirmed that all its lent copies
    /// are gone.
    pub copies_remain: bool,
}

/// Whether a peer's identity is in doubt: the relationship is frozen, or it is closed and the
/// peer was recently restored from a backup. Its former home then has no reason to call, and so
/// would not contest a thief.
pub(crate) fn is_in_doubt(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<bool> {
    // A peer's former keys are stored for thirty days after its restore.
    let is_restored = peer.state == PeerState::Closed && tx.has(&Key::former_keys(peer.id))?;
    Ok(peer.frozen.is_some() || is_restored)
}

/// Whether an erasure was answered while the purge of a grant is still unconfirmed.
fn has_remaining_copies(tx: &Tx<'_>, request: &Request) -> StoreResult<bool> {
    let is_answered = request
        .end
        .as_ref()
        .is_some_and(|end| matches!(end.step, RequestStep::Done | RequestStep::Partly));

    // A company without systems drops its copies within moments, and need not be shown that it
    // waits for itself.
    if request.body.right != Right::Erase
        || !is_answered
        || (!request.is_ours && System::load_all(tx)?.is_empty())
    {
        return Ok(false);
    }

    let direction = if request.is_ours {
        Direction::Given
    } else {
        Direction::Held
    };
    let is_awaited = |grant: &Grant| {
        grant.direction == direction
            && grant.mode != Mode::Give
            && grant.purge == PurgeState::Awaited
    };
    Ok(Grant::load_all_with(tx, request.relationship)?
        .iter()
        .any(is_awaited))
}

/// Describes a request as people see it.
pub(crate) fn to_view(tx: &Tx<'_>, request: Request) -> StepResult<RequestView> {
    let peer = Relationship::load(tx, request.relationship)?;
    let in_doubt = is_in_doubt(tx, &peer)?;
    let copies_remain = has_remaining_copies(tx, &request)?;
    let transfer = Parcel::find(tx, peer.id, request.body.request)?.map(|parcel| parcel.progress());
    Ok(RequestView {
        state: request.state_at(tx.wall()),
        request,
        shown_number: peer.shown_number(),
        peer: peer.petname,
        in_doubt,
        transfer,
        copies_remain,
    })
}

/// Whether the peer is a company whose program cannot read rights requests, so that the user has to
/// write it a letter instead.
pub(crate) fn needs_letters(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<bool> {
    Ok(peer.their_profile.kind == NodeKind::Company
        && !capabilities::peer_reads(tx, peer.id, (Requested::KIND, 1), &Extras::default())?)
}

/// Sends a request to a company. A rectification includes our current values of its paths.
#[derive(Debug)]
pub struct SendRequest {
    /// The company's petname.
    pub peer: String,
    /// What is asked for.
    pub right: Right,
    /// The records, fields or columns concerned, by our own paths. Empty for everything.
    pub paths: Vec<String>,
    /// The person's own words. May be empty.
    pub text: String,
}

/// Sends a request unless the same one is still open. A correction may have other values each time,
/// and is always sent.
#[derive(Debug)]
pub struct SendNewRequest(pub SendRequest);

impl Task for SendNewRequest {
    type Output = RequestView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<RequestView> {
        let Self(new) = self;
        let peer = Relationship::resolve(tx, &new.peer)?;
        let mut paths = Vec::new();
        for path in &new.paths {
            check_path(path)?;
            paths.push(their_path(tx, &peer, path)?);
        }

        let is_same = |open: &&Request| {
            let Requested { right, text, .. } = &open.body;
            let is_alike = (*right, text, &open.body.paths) == (new.right, &new.text, &paths);
            is_alike && open.is_ours && !open.is_over() && !open.body.has_corrections()
        };
        match Request::load_open_with(tx, peer.id)?.iter().find(is_same) {
            Some(open) => Err(Refusal::RequestIsOpen {
                peer: peer.petname,
                id: open.shown_id.to_string(),
            }
            .into()),
            None => new.run(tx),
        }
    }
}

impl Task for SendRequest {
    type Output = RequestView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<RequestView> {
        let Self {
            peer: name,
            right,
            paths,
            text,
        } = self;
        let peer = Relationship::resolve(tx, &name)?;
        if peer.state == PeerState::Pending {
            return Err(Refusal::PeerPending { peer: name }.into());
        }
        if peer.their_profile.kind != NodeKind::Company {
            return Err(Refusal::NotACompany { peer: name }.into());
        }

        if !Request::is_below_open_limit(tx, &peer, Asker::Us)? {
            return Err(Refusal::TooManyCases {
                peer: name,
                most: OPEN_MAX as u64,
                verb: LIST_COMMAND.to_owned(),
            }
            .into());
        }

        for path in &paths {
            check_path(path)?;
        }

        let id = RequestId::random(tx.rng);
        let their_paths = paths
            .iter()
            .map(|path| their_path(tx, &peer, path))
            .collect::<Result<_, _>>()?;
        let body = Requested {
            request: id,
            right,
            paths: their_paths,
            text,
            asked: tx.wall(),
            received: None,
            extended: false,
        };
        let mut request = Request::new(&peer, Asker::Us, body);

        if right.brings_records() {
            let secret = XWingSecret::generate(tx.rng);
            tx.put(
                &AuxiliaryRows::Secret.key(request.key(), 0),
                &SecretRow(StoredKey::from_bytes(&secret.to_bytes())),
            );
            request.answer_key = Some(AnswerKey(secret.public().to_vec()));
        }

        request.entry = Some((log::load_own(tx, &peer)?.log, request.send(tx, &peer)?));
        if request.body.has_corrections() {
            let part = encode_corrections(tx, &peer, &paths)?;
            Parcel::store_outgoing(tx, &request, vec![part]);
        }

        request.insert(tx)?;
        to_view(tx, request)
    }
}

/// Translates the path of a record that we got in an answer from this company into the company's
/// own path for it, which the field `their_id` gives. Any other path is returned unchanged.
fn their_record_path(
    tx: &Tx<'_>,
    peer: &Relationship,
    own_path: &RecordPath,
) -> StepResult<RecordPath> {
    let their_id = own_path.field(FieldName::from_literal("their_id"));
    if gift::is_given(own_path)
        && let Some(id) = record::current_value(tx, &their_id)?
            .and_then(|id| RecordId::parse(&id.value.to_string()).ok())
    {
        for request in Request::load_all_with(tx, peer.id)? {
            if rows::load_arrived_fields(tx, request.key())?.contains(&their_id) {
                return Ok(RecordPath {
                    kind: own_path.kind.clone(),
                    id,
                });
            }
        }
    }
    Ok(own_path.clone())
}

/// Translates the text of a path like [`their_record_path`]. A selector stays as it is.
fn their_path(tx: &Tx<'_>, peer: &Relationship, path: &str) -> StepResult<String> {
    Ok(match path.parse() {
        Ok(Path::Record(record)) => their_record_path(tx, peer, &record)?.to_string(),
        Ok(Path::Field(path)) => their_record_path(tx, peer, &path.record)?
            .field(path.field)
            .to_string(),
        Err(_) => path.to_owned(),
    })
}

/// Reads a record as this peer knows it: with the address that it is lent, if that is not the home
/// address.
fn read_fields_for(
    tx: &Tx<'_>,
    peer: &Relationship,
    record: &RecordPath,
) -> StepResult<Vec<FieldView>> {
    let mut fields = record::read_fields(tx, record)?;
    let chosen = lent_address::proposed(tx, Some(peer.id), None)?;
    if *record != postal::home() || chosen == *record {
        return Ok(fields);
    }

    fields.retain(|field| {
        field
            .path
            .rsplit('/')
            .next()
            .and_then(Line::parse)
            .is_none()
    });
    for line in Line::ALL {
        let source = line.path_in(&chosen);
        if record::current_value(tx, &source)?.is_some() {
            fields.push(record::read_field(tx, &source)?);
        }
    }
    Ok(fields)
}

/// Reads the values that a rectification sends for one of its paths, and names their record. The
/// lines of another address have their paths in the home address.
fn read_correction(
    tx: &Tx<'_>,
    peer: &Relationship,
    text: &str,
) -> StepResult<(RecordPath, Vec<FieldView>)> {
    let path = text
        .parse()
        .map_err(|error| Refusal::bad_path(text, &error))?;
    let (record, mut fields) = match path {
        Path::Record(record) => (record.clone(), read_fields_for(tx, peer, &record)?),
        Path::Field(path) => {
            let address = lent_address::proposed(tx, Some(peer.id), None)?;
            let source = postal::source_of(&address, &path);
            (path.record, vec![record::read_field(tx, &source)?])
        }
    };

    for field in &mut fields {
        let name = field.path.rsplit('/').next().unwrap_or_default();
        field.path = format!("{record}/{name}");
    }
    Ok((record, fields))
}

/// The paths in the home address of those lines that have a value in the address that `peer` gets.
fn filled_lines_for(tx: &Tx<'_>, peer: &Relationship) -> StepResult<Vec<String>> {
    let address = lent_address::proposed(tx, Some(peer.id), None)?;
    let mut paths = Vec::new();
    for line in Line::ALL {
        if record::current_value(tx, &line.path_in(&address))?.is_some() {
            paths.push(line.path_in(&postal::home()).to_string());
        }
    }
    Ok(paths)
}

/// Reads the values that a rectification would send to a company.
#[derive(Debug)]
pub struct PreviewCorrections {
    /// The company.
    pub peer: PeerLookup,
    /// The records and fields to correct. With `None`, it is the address that the company gets,
    /// without its empty lines.
    pub paths: Option<Vec<String>>,
}

impl Task for PreviewCorrections {
    type Output = Vec<FieldView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<FieldView>> {
        let peer = Relationship::look_up(tx, &self.peer)?;
        let paths = match self.paths {
            Some(paths) => paths,
            None => filled_lines_for(tx, &peer)?,
        };

        let mut values = Vec::new();
        for path in &paths {
            let (_, fields) = read_correction(tx, &peer, path)?;
            values.extend(fields);
        }
        Ok(values)
    }
}

/// Encodes our current values of these records and fields as the single parcel part of a
/// rectification. Refuses if they don't fit in one part.
fn encode_corrections(tx: &Tx<'_>, peer: &Relationship, paths: &[String]) -> StepResult<Vec<u8>> {
    let mut items = Vec::new();
    for text in paths {
        let (record, fields) = read_correction(tx, peer, text)?;
        let their_record = their_record_path(tx, peer, &record)?;
        for FieldView { path, value, .. } in fields {
            let field = FieldName::from_literal(path.rsplit('/').next().unwrap_or_default());
            let own_path = record.field(field.clone());

            // A value that could not be lent must not be sent as a correction either.
            grant::check_terms(&[Selector::Field(own_path.clone())], None, None, tx.wall())?;
            subject::reject_other_subject(tx, Some(peer.id), &own_path)?;
            items.push(Item {
                path: their_record.field(field),
                pseudonym: None,
                value,
            });
        }
    }

    match Contents::split(items).as_slice() {
        [part] => Ok(part.encode()),
        _ => Err(Refusal::TooMuchToSay {}.into()),
    }
}

/// Answers an incoming request with text only, extends it, or withdraws a request of ours.
#[derive(Debug)]
pub struct Reply {
    /// A prefix of the request's id.
    pub request: String,
    /// The step to take.
    pub step: RequestStep,
    /// The reasons, which an extension, a refusal and a partial answer need.
    pub explanation: Explanation,
}

impl Reply {
    /// Returns the request, if our side may take this step now.
    pub(crate) fn load_permitted_request(&self, tx: &Tx<'_>) -> StepResult<Request> {
        let step = self.step;
        let explanation = &self.explanation;
        let request = Request::find_by_prefix(tx, &self.request)?;
        let id = request.shown_id.to_string();
        let verb = LIST_COMMAND.to_owned();
        if request.is_over() {
            return Err(Refusal::CaseIsOver { id, verb }.into());
        }
        if request.is_ours != step.is_taken_by_asker() {
            return Err(Refusal::OtherSidesStep { id, verb }.into());
        }
        if step == RequestStep::Extended && !request.can_be_extended(tx.wall()) {
            return Err(Refusal::CannotExtend { id }.into());
        }

        let is_explained = [&explanation.ground, &explanation.text]
            .iter()
            .any(|text| !text.trim().is_empty());
        if matches!(
            step,
            RequestStep::Extended | RequestStep::Partly | RequestStep::Refused
        ) && !is_explained
        {
            return Err(Refusal::NeedsGround {}.into());
        }
        Ok(request)
    }
}

impl Task for Reply {
    type Output = RequestView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<RequestView> {
        let mut request = self.load_permitted_request(tx)?;
        let body = Answered {
            explanation: self.explanation,
            ..request.plain_step(self.step, tx.wall())
        };
        let peer = Relationship::load(tx, request.relationship)?;
        match log::append(tx, &peer, &body, None) {
            Ok(_) => {}
            // A company must not be able to keep a request open by claiming that it cannot read the
            // withdrawal.
            Err(StepError::Refused(Refusal::PeerTooOld { .. })) if request.is_ours => {}
            Err(error) => return Err(error),
        }

        request.record_step(tx, body)?;
        to_view(tx, request)
    }
}

/// The present values of the fields that the answer to a request brought, in order of path.
#[derive(Debug)]
pub struct ListArrivedFields(pub String);

impl Task for ListArrivedFields {
    type Output = Vec<FieldView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<FieldView>> {
        let request = Request::find_by_prefix(tx, &self.0)?;
        let paths: BTreeSet<_> = rows::load_arrived_fields(tx, request.key())?
            .into_iter()
            .collect();

        // The person may have removed some since.
        paths
            .iter()
            .map(|path| record::read_field(tx, path))
            .filter(|field| !matches!(field, Err(StepError::Refused(_))))
            .collect()
    }
}

/// Shows the request with this id prefix.
#[derive(Debug)]
pub struct ShowRequest(pub String);

impl Task for ShowRequest {
    type Output = RequestView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<RequestView> {
        to_view(tx, Request::find_by_prefix(tx, &self.0)?)
    }
}

/// Lists requests, oldest first. A list of only incoming requests starts with the open ones, by due
/// date.
#[derive(Debug)]
pub struct ListRequests {
    /// `Some(true)` lists only our requests, and `Some(false)` only incoming ones.
    pub ours: Option<bool>,
    /// The page to return.
    pub page: Page,
}

impl Task for ListRequests {
    type Output = Listing<RequestView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Listing<RequestView>> {
        let mut requests = Request::load_all(tx)?;
        requests.retain(|request| self.ours.is_none_or(|ours| ours == request.is_ours));
        requests.compact_sort_by_key(|request| (request.body.asked, request.shown_id));
        if self.ours == Some(false) {
            requests.compact_sort_by_cached_key(|request| {
                if request.is_over() {
                    Timestamp::NEVER
                } else {
                    request.answer_due()
                }
            });
        }

        list_page(tx, &self.page, requests)
    }
}

fn list_page(tx: &Tx<'_>, page: &Page, requests: Vec<Request>) -> StepResult<Listing<RequestView>> {
    let Listing { items, next } =
        page.select(requests, |request| request.shown_id.to_full_string());
    let views = items.into_iter().map(|request| to_view(tx, request));
    Ok(Listing {
        items: views.collect::<Result<_, _>>()?,
        next,
    })
}

/// Lists the incoming requests that wait for an answer, by due date. It reads no request that has
/// ended.
#[derive(Debug)]
pub struct ListWaiting(pub Page);

impl Task for ListWaiting {
    type Output = Listing<RequestView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Listing<RequestView>> {
        let mut requests = Request::load_all_open(tx)?;
        requests.retain(|request| !request.is_ours);
        requests.compact_sort_by_cached_key(|request| {
            (request.answer_due(), request.body.asked, request.shown_id)
        });
        list_page(tx, &self.0, requests)
    }
}
