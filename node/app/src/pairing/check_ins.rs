//! Routes that preview a company's code and check in with it: `/v1/previews` and
//! `/v1/own-check-ins`.
//!
//! A preview is kept under a random id, so a check-in answers exactly the request that was shown.

use std::{collections::VecDeque, sync::Mutex};

use allod_api::{
    AskDetailJson, AskFlagJson, CancelCheckIn, CheckIn, DomainJson, DomainState, DoneJson, Items,
    ListOwnCheckIns, OwnCheckInJson, PreviewCode, PreviewJson, RetryCheckIns, ShowPreview,
    TermsChoiceJson, Time, convert_all, invitation_relays, to_texts,
};
use allod_core::{domain_file, failure::Failure, own_name::generate_node_id, system::locked};
use allod_platform::rng;
use allod_protocol::{
    exchanges::{
        check_ins,
        rules::{Flags, is_beyond_purpose},
    },
    model::{
        id::RelationshipId,
        path::{ONLY_FOR, Selector},
        refusal::Refusal,
    },
    operations::view,
    peer::{
        domain::{CheckResult, DomainClaim},
        pairing::invitation::parse_scanned,
    },
    sharing::terms::choice::{ChooseTerms, PlannedGrant, choose_unconnected},
    step::command::{
        self, AskView, CheckInTerms, FieldView, OnMissingField, OwnCheckInView, PreviewView,
        WithAnswers,
    },
};

use super::{
    relay_consent::{accept_relays, allow_dialling, explain_silence},
    retry_list::retry_id,
    retrying,
    routes::error_body,
};
use crate::{
    namesakes,
    server::{
        Api, Reply, Routes, bad_parameter,
        input::{parse_selectors, require_mode},
        parse_optional_timestamp,
    },
    similar_values,
};

/// The most previews that are kept. A person answers one at a time.
const PREVIEWS_MAX: usize = 8;

pub fn routes() -> Routes {
    routes!(
        "pairing",
        [
            preview_code,
            show_preview,
            check_in,
            list_own_check_ins,
            retry_check_ins,
            cancel_check_in
        ]
    )
}

/// What fetching a code has found.
#[derive(Clone)]
struct Fetched {
    id: String,
    /// The company's signed request, as the engine reads it.
    token: String,
    domain: Option<DomainJson>,
    addresses: Vec<String>,
    relays: Vec<String>,
}

/// The latest previews, newest first.
#[derive(Default)]
pub struct Previews(Mutex<VecDeque<Fetched>>);

impl Previews {
    /// Forgets all previews when the node is locked.
    pub fn clear(&self) {
        locked(&self.0).clear();
    }

    fn remember(&self, fetched: Fetched) {
        let mut previews = locked(&self.0);
        previews.truncate(PREVIEWS_MAX - 1);
        previews.push_front(fetched);
    }

    fn find(&self, id: &str) -> Result<Fetched, Refusal> {
        let previews = locked(&self.0);
        let found = previews.iter().find(|fetched| fetched.id == id);
        found.cloned().ok_or(Refusal::NoSuchPairing {})
    }
}

/// Handles `POST /v1/previews`.
async fn preview_code(api: Api, request: PreviewCode) -> Reply<PreviewJson> {
    let scanned = parse_scanned(&request.text)?;
    if api.is_company() {
        return Err(Refusal::NoPreview {}.into());
    }
    allow_dialling(&api, &scanned, &request.relays).await?;
    accept_relays(&api, &scanned, &request.relays).await?;

    let text = scanned.to_text();
    let preview = api
        .output(command::Preview { text: text.clone() })
        .await
        .map_err(|failure| explain_silence(failure, &scanned, api.platform()))?;
    // The person now decides herself, and a retry from an earlier scan must not overrule her.
    retrying::remove(&api, retry_id(&text)).await?;

    // A known company's site is fetched too, or it could tell who knows it.
    let domain = match preview.domain.clone() {
        Some((domain, key)) => Some(check_site(&api, DomainClaim { domain, key }).await),
        None => None,
    };
    let fetched = Fetched {
        id: generate_node_id(&mut rng()),
        token: preview.token.clone(),
        domain,
        addresses: scanned.addresses(),
        relays: invitation_relays(&scanned, api.platform()),
    };
    api.state::<Previews>().remember(fetched.clone());
    describe(&api, fetched, preview).await
}

/// Looks whether a site names the key that has signed a request.
async fn check_site(api: &Api, claim: DomainClaim) -> DomainJson {
    let (found, _) = domain_file::fetch(api.system().environment(), &claim).await;
    let (state, checked) = match found {
        CheckResult::Named => (DomainState::Proven, Some(Time(api.now()))),
        CheckResult::NotNamed => (DomainState::Denied, None),
        CheckResult::NoAnswer => (DomainState::Unchecked, None),
    };
    DomainJson {
        key: domain_file::format_key(&claim.key),
        name: claim.domain,
        state: state.into(),
        checked,
    }
}

/// Handles `GET /v1/previews/{id}`.
async fn show_preview(api: Api, ShowPreview { id }: ShowPreview) -> Reply<PreviewJson> {
    let fetched = api.state::<Previews>().find(&id)?;
    let token = fetched.token.clone();
    let preview = api.output(check_ins::ReadPreview { token }).await?;
    describe(&api, fetched, preview).await
}

async fn describe(api: &Api, fetched: Fetched, preview: PreviewView) -> Reply<PreviewJson> {
    let namesake = if let Some(name) = preview.known.clone() {
        let company = api.output(command::Peer { name }).await?;
        namesakes::find_for_asker(api, &company).await?
    } else {
        namesakes::find_for_stranger(api, &preview.name).await?
    };
    let request = match &preview.ask {
        Some(ask) => Some(AskDetailJson {
            namesake: namesake.clone(),
            site_denies: fetched.domain.as_ref().is_some_and(DomainJson::is_denied),
            ..describe_request(api, &preview, ask).await?
        }),
        None => None,
    };
    Ok(PreviewJson {
        id: fetched.id,
        person: preview.person.to_full_string(),
        known: preview.known.is_some(),
        name: preview.known.unwrap_or(preview.name),
        namesake,
        invitation: preview.is_invitation,
        account: preview.account,
        domain: fetched.domain,
        addresses: fetched.addresses,
        relays: fetched.relays,
        request,
        lent: to_texts(preview.lent),
    })
}

/// Adds what the person needs to decide on a request, as `GET /v1/asks/{id}` does.
async fn describe_request(api: &Api, preview: &PreviewView, ask: &AskView) -> Reply<AskDetailJson> {
    let selectors = Vec::from_iter(ask.selectors.iter().map(|(selector, _)| selector.clone()));
    let values = load_values(api, preview, &selectors).await?;

    let mut beyond_purpose = selectors;
    beyond_purpose.retain(|selector| is_beyond_purpose(ask.purpose.as_str(), selector));
    let flags = Flags {
        beyond_purpose,
        ..Flags::default()
    };

    Ok(AskDetailJson {
        ask: ask.clone().into(),
        alike: similar_values::find(api, ask, &values).await?,
        values: convert_all(values),
        flags: AskFlagJson::from_flags(flags),
        under: Some(choose_terms(api, preview, ask).await?),
        agent: None,
        namesake: None,
        site_denies: false,
    })
}

/// Loads the values that these selectors would lend to the company of a preview.
async fn load_values(
    api: &Api,
    preview: &PreviewView,
    selectors: &[Selector],
) -> Reply<Vec<FieldView>> {
    let mut stored = selectors.to_vec();
    stored.retain(|selector| !selector.kind().is_computed());
    if preview.known.is_none() {
        // Without a peer, the engine would show what she has filled in for other companies.
        stored.retain(|selector| selector.kind().as_str() != ONLY_FOR);
    }

    let mut values = Vec::new();
    if !stored.is_empty() {
        let read = view::Preview {
            peer: preview.known.clone(),
            selectors: stored,
            missing: OnMissingField::Skip,
            purpose: preview.ask.as_ref().map(|ask| ask.purpose.clone()),
            address: None,
        };
        values = api.output(read).await?;
    }
    if let Some(add_computed) = api.host.hooks.preview {
        add_computed(api, OnMissingField::Skip, selectors, &mut values).await?;
    }
    Ok(values)
}

/// Finds the terms that a loan would go under. A known company may have signed some already.
async fn choose_terms(api: &Api, preview: &PreviewView, ask: &AskView) -> Reply<TermsChoiceJson> {
    let purpose = ask.purpose.clone();
    if let Some(peer) = preview.known.clone()
        && preview.clauses.is_none()
    {
        let choose = ChooseTerms {
            grant: PlannedGrant::Unasked { peer, purpose },
            named: None,
            propose: false,
        };
        return Ok(api.output(choose).await?.into());
    }

    let asked = preview.clauses.clone();
    let accepted = preview.accepted_terms.clone();
    let choice = api.step(move |tx| choose_unconnected(tx, &purpose, asked, &accepted));
    Ok(choice.await?.into())
}

/// Handles `POST /v1/previews/{id}/check-in`.
async fn check_in(api: Api, request: CheckIn) -> Reply<OwnCheckInJson> {
    let lend = parse_selectors(&request.lend)?;
    let address = request.address.as_deref().map(str::parse).transpose();
    let terms = if request.accept_terms {
        CheckInTerms::Asked
    } else {
        request
            .terms
            .map_or(CheckInTerms::Default, CheckInTerms::Named)
    };
    let answers = match api.host.hooks.before_lending {
        Some(supply) => Some(supply(&api, &lend).await?),
        None => None,
    };

    let check_in = command::CheckIn {
        token: api.state::<Previews>().find(&request.id)?.token,
        lend,
        until: parse_optional_timestamp(&request.until)?,
        mode: request.mode.as_ref().map(require_mode).transpose()?,
        address: address.map_err(|_| bad_parameter("address", "must name a record"))?,
        terms,
        account: request.account,
    };
    let check_in = command::Ending(request.end, check_in);
    let view = match answers {
        Some(answers) => api.output(WithAnswers(answers, check_in)).await?,
        None => api.output(check_in).await?,
    };
    Ok(check_in_json(view))
}

fn check_in_json(mut view: OwnCheckInView) -> OwnCheckInJson {
    let failure = view.failure.take().map(Failure::from);
    OwnCheckInJson {
        error: failure.and_then(error_body),
        ..view.into()
    }
}

/// Handles `GET /v1/own-check-ins`.
async fn list_own_check_ins(api: Api, _: ListOwnCheckIns) -> Reply<Items<OwnCheckInJson>> {
    let views = api.output(check_ins::ListOwnCheckIns).await?;
    Ok(views.into_iter().map(check_in_json).collect())
}

/// Handles `POST /v1/own-check-ins/retry`.
async fn retry_check_ins(api: Api, _: RetryCheckIns) -> Reply<DoneJson> {
    api.output(command::RetryCheckIns {}).await?;
    Ok(DoneJson::done())
}

/// Handles `DELETE /v1/own-check-ins/{person}`.
async fn cancel_check_in(api: Api, CancelCheckIn { person }: CancelCheckIn) -> Reply<DoneJson> {
    let person = RelationshipId::parse(&person).ok_or(Refusal::NoSuchPairing {})?;
    api.output(command::CancelCheckIn { person }).await?;
    Ok(DoneJson::done())
}
