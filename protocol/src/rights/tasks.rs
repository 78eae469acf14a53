//! What our side does with rights requests: make one, reply to one, and look at them.

use super::{
    Answered, Explanation, OPEN_MAX, Request, RequestId, Requested, Right, State, Step, VERB, entries::check_path,
};
use crate::{
    case::Case,
    command::{Listing, NodeKind, Page, PeerState},
    log,
    refusal::Refusal,
    relationship::Relationship,
    task::Task,
    tx::{Stop, Tx},
};

/// A request as people see it.
#[derive(Clone, Debug)]
pub struct View {
    pub request: Request,
    pub peer: String,
    pub state: State,
    /// The other side is frozen or was restored lately, so it may not be who it was.
    pub in_doubt: bool,
}

fn view(tx: &Tx<'_>, request: Request) -> Result<View, Stop> {
    let peer = Relationship::load(tx, request.relationship)?;
    let in_doubt = peer.frozen.is_some() || peer.doubts.paused_until.is_some();
    Ok(View { state: request.state_at(tx.wall()), request, peer: peer.petname, in_doubt })
}

/// Sends a request to a company.
#[derive(Debug)]
pub struct New {
    pub peer: String,
    pub right: Right,
    pub paths: Vec<String>,
    pub text: String,
}

impl Task for New {
    type Output = View;

    fn run(self, tx: &mut Tx<'_>) -> Result<View, Stop> {
        let Self { peer: name, right, paths, text } = self;
        let peer = Relationship::named(tx, &name)?;
        if peer.state == PeerState::Pending {
            return Err(Refusal::PeerPending { peer: name }.into());
        }
        if peer.their_profile.kind != NodeKind::Vendor {
            return Err(Refusal::NotACompany { peer: name }.into());
        }
        if !Request::has_room(tx, &peer, true)? {
            return Err(Refusal::TooManyCases { peer: name, most: OPEN_MAX as u64, verb: VERB.to_owned() }.into());
        }
        paths.iter().try_for_each(|path| check_path(path))?;
        let id = RequestId::random(&mut *tx.dice);
        let body = Requested { request: id, right, paths, text, asked: tx.wall(), received: None, extended: false };
        let entry = Some((log::own(tx, &peer)?.log, log::append(tx, &peer, &body, None)?));
        let mut request = Request { entry, ..Request::new(&peer, true, body) };
        request.begin(tx)?;
        view(tx, request)
    }
}

/// Answers or extends a request to us, or withdraws one of ours.
#[derive(Debug)]
pub struct Reply {
    pub request: String,
    pub step: Step,
    pub explanation: Explanation,
}

impl Task for Reply {
    type Output = View;

    fn run(self, tx: &mut Tx<'_>) -> Result<View, Stop> {
        let Self { request, step, explanation } = self;
        let mut request = Request::named(tx, &request)?;
        let (id, verb) = (request.shown.to_string(), VERB.to_owned());
        if request.is_over() {
            return Err(Refusal::CaseIsOver { id, verb }.into());
        }
        if request.is_ours != step.is_the_askers() {
            return Err(Refusal::OtherSidesStep { id, verb }.into());
        }
        if step == Step::Extended && !request.can_be_extended(tx.wall()) {
            return Err(Refusal::CannotExtend { id }.into());
        }
        let is_explained = [&explanation.ground, &explanation.text].iter().any(|text| !text.trim().is_empty());
        if matches!(step, Step::Extended | Step::Partly | Step::Refused) && !is_explained {
            return Err(Refusal::NeedsGround {}.into());
        }
        let body = Answered { explanation, ..request.step(step, tx.wall()) };
        log::append(tx, &Relationship::load(tx, request.relationship)?, &body, None)?;
        request.take(tx, body);
        view(tx, request)
    }
}

/// Shows the request whose id begins like this.
#[derive(Debug)]
pub struct Show(pub String);

impl Task for Show {
    type Output = View;

    fn run(self, tx: &mut Tx<'_>) -> Result<View, Stop> {
        view(tx, Request::named(tx, &self.0)?)
    }
}

/// Lists requests, oldest first.
#[derive(Debug)]
pub struct List {
    /// Only ours, or only those to us.
    pub ours: Option<bool>,
    pub page: Page,
}

impl Task for List {
    type Output = Listing<View>;

    fn run(self, tx: &mut Tx<'_>) -> Result<Listing<View>, Stop> {
        let mut all = Request::all(tx)?;
        all.retain(|request| self.ours.is_none_or(|ours| ours == request.is_ours));
        all.sort_by_key(|request| (request.body.asked, request.shown));
        let Listing { items, next } = self.page.of(all, |request| request.shown.long());
        Ok(Listing { items: items.into_iter().map(|request| view(tx, request)).collect::<Result<_, _>>()?, next })
    }
}
