//! Routes that take a pairing from invitation to confirmation: `/v1/invitations`, `/v1/accept` and `/v1/pairings`.
//!
//! A client waits for the next stage with a long poll. A poll that times out returns the last stage seen, and the
//! client asks again.

use std::{
    collections::VecDeque,
    sync::{Arc, Mutex, PoisonError},
    time::Duration,
};

use allod_core::{
    daemon::limits::{LONG_POLL, PAIRINGS_SHOWN_MAX},
    failure::Failure,
};
use allod_protocol::{
    model::{
        id::InvitationId,
        limits::{ACCEPT_WITHIN, INVITATION_LIFETIME, LASTS_MAX},
        refusal::Refusal,
    },
    peer::pairing::invitation::read_invitation,
    step::command::{self, Answer, Asking, EmojiView, InvitationView, PairingStage, PairingView, WordsAre},
};
use axum::Json;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::through_markets::{check_consent, explained};
use crate::api::{
    Api, Body, Items, Parameters, PathPart, Reply, Routes, ToldJson, bad_parameter,
    errors::{ErrorBody, ErrorJson},
    input::{read_mode_for, read_purpose, selectors},
    known_time, read_time, routes, time,
};

/// How long a client waits for a call that reads a code and reaches its node.
pub const PAIRING_DEADLINE: Duration = ACCEPT_WITHIN.saturating_add(Duration::from_secs(10));

pub fn routes() -> Routes {
    routes!("pairing", [invite, invitations, cancel, accept, moved, pairing, confirm])
}

/// What `POST /v1/invitations` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct InviteRequest {
    /// How long it is good, in seconds; 120 unless given.
    #[serde(default, deserialize_with = "allod_formats::json::integer")]
    expires_s: Option<u64>,
    /// The label of the customer's account, which they see before they confirm: 128 bytes at most.
    account: Option<String>,
    /// A company's own number for the customer, which is never sent: 128 bytes at most.
    customer: Option<String>,
    /// What is asked of them once both sides are paired.
    ask: Option<PlannedAskJson>,
}

/// An ask for whoever pairs by an invitation or a counter code.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PlannedAskJson {
    /// What is required.
    pub selectors: Vec<String>,
    /// What is welcome.
    #[serde(default)]
    pub optional: Vec<String>,
    pub purpose: String,
    pub reason: Option<String>,
    pub benefit: Option<String>,
    /// RFC 3339. Whoever pairs after that is not asked.
    pub until: Option<String>,
    /// How long the loan is to last from the moment of asking, in seconds. With `until`, the earlier end counts.
    #[serde(default, deserialize_with = "allod_formats::json::integer")]
    pub lasts_s: Option<u64>,
    /// `follow` unless given, `once` or `reference`.
    pub mode: Option<String>,
    /// The name of the company's own terms.
    pub terms: Option<String>,
}

impl From<Asking> for PlannedAskJson {
    fn from(ask: Asking) -> Self {
        let texts = |selectors: Vec<_>| selectors.iter().map(ToString::to_string).collect();
        Self {
            selectors: texts(ask.required),
            optional: texts(ask.optional),
            purpose: ask.purpose.as_str().to_owned(),
            reason: ask.reason,
            benefit: ask.benefit,
            until: ask.until.and_then(time),
            lasts_s: ask.lasts.map(|lasts| lasts.as_secs()),
            mode: Some(ask.mode.as_str().to_owned()),
            terms: ask.terms,
        }
    }
}

impl PlannedAskJson {
    /// Parses its paths, purpose, time and mode. The engine checks the rest.
    pub fn read(self) -> Result<Box<Asking>, Failure> {
        if self.lasts_s.is_some_and(|seconds| !(1..=LASTS_MAX.as_secs()).contains(&seconds)) {
            return Err(bad_parameter("lasts_s", "must be from a second to a hundred years"));
        }
        let (required, optional) = (selectors(&self.selectors)?, selectors(&self.optional)?);
        let mode = read_mode_for(self.mode.as_deref(), [&required, &optional])?;
        Ok(Box::new(Asking {
            required,
            optional,
            purpose: read_purpose(&self.purpose)?,
            reason: self.reason,
            benefit: self.benefit,
            until: self.until.as_deref().map(read_time).transpose()?,
            lasts: self.lasts_s.map(Duration::from_secs),
            mode,
            terms: self.terms,
        }))
    }
}

/// An invitation to show.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct InvitedJson {
    /// Its pairing's id.
    pub id: String,
    /// The text, which is also what the QR code holds. Whoever has it can try to pair, once.
    pub invitation: String,
    pub expires: String,
}

/// An invitation without its secret.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct InvitationJson {
    pub id: String,
    pub expires: String,
    /// `open`, `used`, `expired` or `cancelled`.
    pub state: String,
}

impl From<InvitationView> for InvitationJson {
    fn from(invitation: InvitationView) -> Self {
        Self { id: invitation.id.long(), expires: known_time(invitation.expires), state: invitation.state.into() }
    }
}

/// What `POST /v1/accept` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AcceptRequest {
    /// The invitation or counter code, `ALLOD:…`, or a link or a message that holds it.
    text: String,
    /// What the peer is to be called here.
    name: Option<String>,
    /// The markets that may be contacted for it. If it names one that is neither here nor ours, the request is refused
    /// with the id `node-markets-not-agreed`, whose fact `markets` lists them, and nobody is contacted.
    #[serde(default)]
    markets: Vec<String>,
}

/// What `POST /v1/pairings/{id}/confirm` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ConfirmRequest {
    /// Whether both screens show the same words.
    pub same: bool,
}

/// How far a pairing is.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct PairingJson {
    pub id: String,
    /// `open`, `comparing`, `waiting` (for the other side's person), `paired` or `ended`.
    pub stage: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub peer: Option<String>,
    /// Six words, once they are known.
    pub words: Vec<String>,
    /// Seven emoji that say the same.
    pub emoji: Vec<EmojiJson>,
    /// Whether our side's person said that they are the same.
    pub confirmed: bool,
    /// How many others tried the same invitation.
    pub others_tried: u64,
    /// The account that the inviter says this is for.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub account: Option<String>,
    /// The relationship's id, once there are words, and unless the pairing ended.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub person: Option<String>,
    /// The customer number that our invitation carried, or else its account.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub customer: Option<String>,
    /// It began with a counter code: nobody compares the words now, and `same` only says whether to connect.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub by_code: bool,
    /// Why it ended.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<ErrorBody>)]
    pub error: Option<serde_json::Value>,
}

/// One emoji and its name.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct EmojiJson {
    pub emoji: String,
    /// In English.
    pub name: String,
    pub name_fr: String,
}

impl From<EmojiView> for EmojiJson {
    fn from(emoji: EmojiView) -> Self {
        Self { emoji: emoji.emoji, name: emoji.name_en, name_fr: emoji.name_fr }
    }
}

impl From<PairingView> for PairingJson {
    fn from(pairing: PairingView) -> Self {
        let ended = pairing.ended.map(|refusal| ErrorJson::of(&refusal.into()).error);
        Self {
            id: pairing.id.long(),
            confirmed: matches!(pairing.stage, PairingStage::Waiting | PairingStage::Paired),
            stage: word(&pairing.stage).into(),
            peer: pairing.peer,
            words: pairing.words,
            emoji: pairing.emoji.into_iter().map(EmojiJson::from).collect(),
            others_tried: pairing.others_tried,
            account: pairing.account,
            person: pairing.person.map(|person| person.long()),
            customer: pairing.customer,
            by_code: pairing.by_code,
            error: ended.map(|body| serde_json::to_value(body).expect("an error's JSON has string keys only")),
        }
    }
}

const STAGES: [PairingStage; 5] =
    [PairingStage::Open, PairingStage::Comparing, PairingStage::Waiting, PairingStage::Paired, PairingStage::Ended];

const fn word(stage: &PairingStage) -> &'static str {
    match stage {
        PairingStage::Open => "open",
        PairingStage::Comparing => "comparing",
        PairingStage::Waiting => "waiting",
        PairingStage::Paired => "paired",
        PairingStage::Ended => "ended",
    }
}

/// The last view of each pairing, which a long poll returns when it times out.
#[derive(Default)]
pub struct Shown(Mutex<VecDeque<(InvitationId, PairingJson)>>);

impl Api {
    pub(crate) fn shown(&self) -> Arc<Shown> {
        self.kept()
    }
}

impl Shown {
    fn keep(&self, id: InvitationId, view: &PairingJson) {
        let mut shown = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        shown.retain(|(other, _)| *other != id);
        if shown.len() >= PAIRINGS_SHOWN_MAX {
            shown.pop_front();
        }
        shown.push_back((id, view.clone()));
    }

    fn last(&self, id: InvitationId, seen: &PairingStage) -> PairingJson {
        let shown = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let known = shown.iter().find(|(other, _)| *other == id).map(|(_, view)| view.clone());
        known.unwrap_or_else(|| PairingJson {
            id: id.long(),
            stage: word(seen).into(),
            confirmed: *seen >= PairingStage::Waiting,
            ..PairingJson::default()
        })
    }

    /// Forgets all views when the node is locked.
    pub fn clear(&self) {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).clear();
    }
}

fn view(api: &Api, (pairing, _): Answer<PairingView>) -> Reply<PairingJson> {
    let id = pairing.id;
    let view = PairingJson::from(pairing);
    api.shown().keep(id, &view);
    Ok(Json(view))
}

/// The stage that the parameter `seen` names.
pub fn seen(parameters: &Parameters) -> Result<Option<PairingStage>, Failure> {
    parameters.word("seen", &STAGES.map(|stage| (word(&stage), stage)))
}

fn invitation_id(text: &str) -> Result<InvitationId, Failure> {
    InvitationId::whole(text).ok_or_else(|| Refusal::NoSuchPairing {}.into())
}

/// Opens an invitation.
#[utoipa::path(post, path = "/v1/invitations", request_body = InviteRequest,
    responses((status = 200, body = InvitedJson)))]
async fn invite(api: Api, Body(request): Body<InviteRequest>) -> Reply<InvitedJson> {
    let lifetime = request.expires_s.map_or(INVITATION_LIFETIME, Duration::from_secs);
    let ask = request.ask.map(PlannedAskJson::read).transpose()?;
    let invite = command::InviteCustomer { lifetime, account: request.account, customer: request.customer, ask };
    let ((id, text, expires), _) = api.run(invite).await?;
    Ok(Json(InvitedJson { id: id.long(), invitation: text, expires: known_time(expires) }))
}

/// Recent invitations, without their secrets.
#[utoipa::path(get, path = "/v1/invitations", responses((status = 200, body = Items<InvitationJson>)))]
async fn invitations(api: Api) -> Reply<Items<InvitationJson>> {
    let (invitations, _) = api.run(command::Invitations {}).await?;
    Ok(Json(Items::all(invitations)))
}

/// Cancels all that are open.
#[utoipa::path(delete, path = "/v1/invitations", responses((status = 200, body = Items<InvitationJson>)))]
async fn cancel(api: Api) -> Reply<Items<InvitationJson>> {
    let (invitations, _) = api.run(command::CancelInvitations {}).await?;
    Ok(Json(Items::all(invitations)))
}

/// Accepts someone's invitation; answers once there are words to compare.
#[utoipa::path(post, path = "/v1/accept", request_body = AcceptRequest, responses((status = 200, body = PairingJson)))]
async fn accept(api: Api, Body(request): Body<AcceptRequest>) -> Reply<PairingJson> {
    // The engine refuses a text that is no invitation.
    let scanned = read_invitation(&request.text).ok();
    if let Some(scanned) = &scanned {
        check_consent(&api, scanned, &request.markets).await?;
        api.node().expect(scanned.addresses()).await;
    }
    let explain = |failure| scanned.iter().fold(failure, explained);
    let answer = api.run(command::Accept { text: request.text, petname: request.name }).await.map_err(explain)?;
    let ended = answer.0.ended.clone().map(|refusal| ErrorJson::of(&explain(refusal.into())).error);
    let Json(view) = view(&api, answer)?;
    Ok(Json(PairingJson { error: ended.and_then(|error| serde_json::to_value(error).ok()), ..view }))
}

/// What `POST /v1/peers/{name}/moved` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct MovedRequest {
    /// An invitation that is said to be this peer's. It may be used or expired.
    text: String,
    /// The markets that may be contacted for it, as for `POST /v1/accept`.
    #[serde(default)]
    markets: Vec<String>,
}

/// A peer that was found again.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct MovedJson {
    pub peer: String,
    /// The invitation's addresses, at one of which it has proved itself.
    pub addresses: Vec<String>,
    /// Whether it now has what was waiting for it; left out if nothing was.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub told: Vec<ToldJson>,
}

/// Looks for a peer at an invitation's addresses. Nothing changes unless it proves itself there.
#[utoipa::path(post, path = "/v1/peers/{name}/moved", request_body = MovedRequest,
    responses((status = 200, body = MovedJson)))]
async fn moved(api: Api, PathPart(name): PathPart, Body(request): Body<MovedRequest>) -> Reply<MovedJson> {
    let scanned = read_invitation(&request.text)?;
    check_consent(&api, &scanned, &request.markets).await?;
    api.node().expect(scanned.addresses()).await;
    let ((peer, addresses), told) = api.run(command::Moved { text: request.text, peer: name }).await?;
    Ok(Json(MovedJson { peer, addresses, told: told.into_iter().map(ToldJson::from).collect() }))
}

/// Waits until a pairing has gone past the stage that was seen last, or for 25 seconds.
#[utoipa::path(get, path = "/v1/pairings/{id}", responses((status = 200, body = PairingJson)),
    params(("seen" = Option<String>, Query, description = "`open` unless given, `comparing` or `waiting`")))]
async fn pairing(api: Api, PathPart(id): PathPart, parameters: Parameters) -> Reply<PairingJson> {
    let id = invitation_id(&id)?;
    let seen = seen(&parameters)?.unwrap_or(PairingStage::Open);
    match tokio::time::timeout(LONG_POLL, api.run(command::AwaitPairing { id, seen: seen.clone() })).await {
        Ok(answer) => view(&api, answer?),
        Err(_) => Ok(Json(api.shown().last(id, &seen))),
    }
}

/// Says whether the words are the same on both screens.
#[utoipa::path(post, path = "/v1/pairings/{id}/confirm", request_body = ConfirmRequest,
    responses((status = 200, body = PairingJson)))]
async fn confirm(api: Api, PathPart(id): PathPart, Body(request): Body<ConfirmRequest>) -> Reply<PairingJson> {
    let words = if request.same { WordsAre::TheSame } else { WordsAre::Different };
    view(&api, api.run(command::Confirm { id: invitation_id(&id)?, words }).await?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_id_reads_from_its_long_form_and_from_nothing_else() {
        let id = InvitationId::from_bytes([0xa7; 16]);
        let long = id.long();
        assert_eq!(InvitationId::whole(&long), Some(id));
        for text in [&long[..long.len() - 1], &format!("{long}0"), &long.to_uppercase(), "v-", "", &id.short()] {
            assert_eq!(InvitationId::whole(text), None, "{text}");
        }
    }

    #[test]
    fn whoever_waits_for_a_pairing_hears_how_many_others_tried() {
        let view = PairingView {
            id: InvitationId::from_bytes([1; 16]),
            stage: PairingStage::Comparing,
            peer: None,
            words: Vec::new(),
            emoji: Vec::new(),
            ended: None,
            others_tried: 2,
            account: None,
            person: None,
            customer: None,
            by_code: false,
            markets: Vec::new(),
        };
        assert_eq!(PairingJson::from(view).others_tried, 2);
    }

    #[test]
    fn a_wait_that_ran_out_shows_what_was_shown_last() {
        let shown = Shown::default();
        let id = InvitationId::from_bytes([1; 16]);
        assert_eq!(shown.last(id, &PairingStage::Waiting).stage, "waiting");
        let mut view = shown.last(id, &PairingStage::Comparing);
        view.words = vec!["abaca".to_owned()];
        shown.keep(id, &view);
        assert_eq!(shown.last(id, &PairingStage::Comparing).words, ["abaca"]);
        for number in 0..PAIRINGS_SHOWN_MAX {
            shown.keep(InvitationId::from_bytes([u8::try_from(number + 2).unwrap(); 16]), &view);
        }
        assert!(shown.last(id, &PairingStage::Comparing).words.is_empty());
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn a_locked_node_forgets_the_words_that_it_showed() {
        use crate::{features::node::routes::lock, fixtures::TestHome, page::Page};

        let home = TestHome::new(None);
        let daemon = home.start(&Default::default(), None).await;
        let api = Api::new(Arc::clone(daemon.node()), String::new());
        api.kept::<std::sync::OnceLock<Page>>()
            .get_or_init(|| Page::of(&home.dir(), Default::default(), axum::Router::new));
        let id = InvitationId::from_bytes([1; 16]);
        let mut view = api.shown().last(id, &PairingStage::Comparing);
        view.words = vec!["abaca".to_owned()];
        api.shown().keep(id, &view);
        drop(lock(api.clone()).await.unwrap());
        assert!(api.shown().last(id, &PairingStage::Comparing).words.is_empty());
    }
}
