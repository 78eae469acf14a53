//! Routes that preview a company's code and check in with it: `/v1/previews` and
//! `/v1/own-check-ins`.
//!
//! A preview is kept under a random id, so a check-in answers exactly the request that was shown.

use std::{
    collections::VecDeque,
    sync::{Arc, Mutex},
    time::Duration,
};

use allod_api::{
    AskDetailJson, AskFlagJson, CheckIn, DomainJson, DomainState, Items, ListOwnCheckIns,
    OwnCheckInJson, PreviewCode, PreviewJson, ShowPreview, TermsChoiceJson, Time, convert_all,
    to_texts,
};
use allod_platform::rng;
use allod_protocol::{
    exchanges::{
        check_ins,
        rules::{Flags, is_beyond_purpose},
    },
    model::{
        address::{group_by_host_and_port, is_loopback},
        path::{ONLY_FOR, Selector},
        postal,
        refusal::Refusal,
        relay::RelayUrl,
    },
    operations::view,
    peer::{
        domain::CheckResult,
        pairing::invitation::{Scanned, parse_scanned},
        relays::{ManageRelays, access_for},
    },
    sharing::terms::{
        by_card,
        choice::{ChooseTerms, PlannedGrant, TermsStatus, choose_unconnected},
    },
    step::command::{
        self, AskView, CheckInTerms, FieldView, OnMissingField, OwnCheckInView, PreviewView,
        WithAnswers,
    },
    wire::card::Card,
};
use allod_runtime::{
    domain_file::{PublishedFile, format_key},
    failure::Failure,
    own_name::generate_node_id,
    system::locked,
};
use rand_core::Rng;

use super::{
    card_fetch::{CardFetch, Dial, ValidCard},
    orders,
    relay_consent::{
        CardRelays, accept_relays, allow_card_fetch, ask_for_consent, explain_silence, find_new,
    },
};
use crate::{
    ask_answers::{asked_selectors, chosen_selectors, lapse_time, missing_selectors},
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
/// How often a check-in looks whether a company's proof of its card key has come, and the pause
/// before each look. Together they allow a few round trips to a relay on a slow phone.
const PROOF_LOOKS_MAX: usize = 20;
const PROOF_LOOK_PAUSE: Duration = Duration::from_millis(200);
/// How long a code's own addresses have to answer, before the local network is asked. They usually
/// do, and then nobody else there learns of the scan.
const PRINTED_HEAD_START: Duration = Duration::from_secs(1);

pub fn routes() -> Routes {
    routes!(
        "pairing",
        [preview_code, show_preview, check_in, list_own_check_ins]
    )
}

/// What fetching a code has found.
#[derive(Clone)]
struct Fetched {
    id: String,
    /// The company's signed request, as the engine reads it.
    token: String,
    card: Arc<Card>,
    domain: Option<DomainJson>,
    addresses: Vec<String>,
    /// The relays that were asked for the card.
    relays: Vec<RelayUrl>,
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
    let relays = allow_card_fetch(&api, &scanned, &request.relays).await?;
    let (ValidCard { filed, card }, file) = fetch_card(&api, &scanned, &relays).await?;

    let claim = card.domain.as_ref();
    let read = check_ins::ReadCard {
        text: request.text.clone(),
        checkout: claim.and_then(|claim| file.checkout_under(&claim.key)),
        filed,
        site: file.card_key(),
        relays: relays.allowed.clone(),
    };
    let preview = api.output(read).await?;
    let fetched = Fetched {
        id: generate_node_id(&mut rng()),
        token: preview.token.clone(),
        card: Arc::new(card),
        domain: describe_site(&api, &preview, &file),
        addresses: scanned.addresses(),
        relays: relays.allowed,
    };
    api.state::<Previews>().remember(fetched.clone());
    describe(&api, fetched, preview).await
}

/// Fetches the card and its domain's file. A known company's are fetched like any other's, or it
/// could tell who knows it.
async fn fetch_card(
    api: &Api,
    scanned: &Scanned,
    relays: &CardRelays,
) -> Reply<(ValidCard, PublishedFile)> {
    let addresses = scanned.addresses_for(api.platform());
    let mut hosts = group_by_host_and_port(&addresses);
    if !hosts.is_empty() {
        // An earlier version's shards share the new customers, by which of them answers.
        let first = rng().next_u32() as usize % hosts.len();
        hosts.rotate_left(first);
    }

    let mut hosts: Vec<Dial<'_>> = hosts.into_iter().map(|host| dial(api, host)).collect();
    if let Scanned::Code(code) = scanned
        && addresses.iter().any(|address| may_be_nearby(address))
    {
        hosts.push(dial_nearby(api, code.identity().company));
    }

    let ours = api.output(ManageRelays::List).await?;
    let client = |url| api.relays().get(&access_for(&ours, url));
    let fetch = CardFetch {
        environment: api.system().environment(),
        scanned,
        relays: relays.allowed.iter().map(client).collect(),
        hosts,
    };

    fetch.run().await.map_err(|refusal| match refusal {
        Refusal::CounterSilent {} if !relays.withheld.is_empty() => {
            ask_for_consent(&relays.withheld)
        }
        other => explain_silence(other.into(), scanned, &relays.allowed),
    })
}

/// Has the engine dial the host with these addresses.
fn dial(api: &Api, addresses: Vec<String>) -> Dial<'_> {
    Box::new(move |card| {
        let addresses = addresses.clone();
        Box::pin(async move {
            let fetch = command::FetchCard { card, addresses };
            api.output(fetch).await.map_err(source_refusal)
        })
    })
}

/// Whether a multiaddr may be in our own network. A public IP address may, as in a university.
fn may_be_nearby(address: &str) -> bool {
    address.starts_with("/ip") && !is_loopback(address)
}

/// Has the engine dial a company where it announces itself on the local network, since its address
/// may have changed after the code was printed.
fn dial_nearby(api: &Api, company: [u8; 16]) -> Dial<'_> {
    Box::new(move |card| {
        Box::pin(async move {
            api.system().environment().sleep(PRINTED_HEAD_START).await;
            let fetch = command::FetchCardNearby { card, company };
            api.output(fetch).await.map_err(source_refusal)
        })
    })
}

/// Why a host has sent no card.
fn source_refusal(failure: Failure) -> Refusal {
    let unknown = Refusal::CodeUnknownThere {};
    if failure.id == unknown.id() {
        unknown
    } else {
        Refusal::CounterSilent {}
    }
}

/// The site that a card claims. A backup holds the domain's key, so that alone proves nothing.
fn describe_site(api: &Api, preview: &PreviewView, file: &PublishedFile) -> Option<DomainJson> {
    let (name, key) = preview.domain.clone()?;
    let (state, checked) = match file.find_key(&key) {
        CheckResult::Named if preview.is_card_key_named => {
            (DomainState::Proven, Some(Time(api.now())))
        }
        CheckResult::Named | CheckResult::NotNamed => (DomainState::Denied, None),
        CheckResult::NoAnswer => (DomainState::Unchecked, None),
    };
    Some(DomainJson {
        key: format_key(&key),
        name,
        state: state.into(),
        checked,
    })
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
        let company = api.output(command::Peer { name: name.into() }).await?;
        namesakes::find_for_asker(api, &company).await?
    } else {
        namesakes::find_for_stranger(api, &preview.name, fetched.domain.as_ref()).await?
    };
    let request = match &preview.ask {
        Some(ask) => Some(AskDetailJson {
            namesake: namesake.clone(),
            site_denies: fetched.domain.as_ref().is_some_and(DomainJson::is_denied),
            ..describe_request(api, &preview, &fetched.card, ask).await?
        }),
        None => None,
    };
    let checkout = orders::describe(api, &preview).await?;
    Ok(PreviewJson {
        id: fetched.id,
        person: preview.person.to_full_string(),
        known: preview.known.is_some(),
        name: preview.known.unwrap_or(preview.name),
        unproven: preview.unproven,
        namesake,
        invitation: preview.is_invitation,
        account: preview.account,
        domain: fetched.domain,
        addresses: fetched.addresses,
        relays: to_texts(&fetched.relays),
        new_relays: to_texts(find_new(api, fetched.relays).await?),
        request,
        lent: to_texts(preview.lent),
        checkout,
    })
}

/// Adds what the person needs to decide on a request, as `GET /v1/asks/{id}` does.
async fn describe_request(
    api: &Api,
    preview: &PreviewView,
    card: &Card,
    ask: &AskView,
) -> Reply<AskDetailJson> {
    let selectors = asked_selectors(ask);
    let values = load_values(api, preview, &selectors).await?;

    let mut beyond_purpose = selectors;
    beyond_purpose.retain(|selector| is_beyond_purpose(ask.purpose.as_str(), selector));
    let flags = Flags {
        beyond_purpose,
        ..Flags::default()
    };

    Ok(AskDetailJson {
        alike: similar_values::find(api, ask, &values).await?,
        missing: to_texts(missing_selectors(ask, &values)),
        lapses: lapse_time(api, ask),
        values: convert_all(values),
        flags: AskFlagJson::from_flags(flags),
        under: Some(choose_terms(api, preview, card, ask).await?),
        ..AskDetailJson::new(ask.clone().into())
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
            // An order goes to her home unless she chooses, whatever she has lent this shop before.
            address: preview.checkout.is_some().then(postal::home),
        };
        values = api.output(read).await?;
    }
    for add_computed in api.hooks(|logic| logic.preview) {
        add_computed(api, OnMissingField::Skip, selectors, &mut values).await?;
    }
    Ok(values)
}

/// Finds the terms that a loan would go under. A known company may have signed some already, and
/// the card may sign them.
async fn choose_terms(
    api: &Api,
    preview: &PreviewView,
    card: &Card,
    ask: &AskView,
) -> Reply<TermsChoiceJson> {
    let purpose = ask.purpose.clone();
    let mut choice = if let Some(peer) = preview.known.clone()
        && preview.clauses.is_none()
    {
        let choose = ChooseTerms {
            grant: PlannedGrant::Unasked {
                peer: peer.into(),
                purpose,
            },
            named: None,
            propose: false,
        };
        api.output(choose).await?
    } else {
        let asked = preview.clauses.clone();
        let accepted = preview.accepted_terms.clone();
        api.step(move |tx| choose_unconnected(tx, &purpose, asked, &accepted))
            .await?
    };

    if let TermsStatus::Unsent { is_announced } = &mut choice.status {
        *is_announced = by_card::accepts(card, &choice.preferred.clauses);
    }
    Ok(choice.into())
}

/// Handles `POST /v1/previews/{id}/check-in`.
async fn check_in(api: Api, mut request: CheckIn) -> Reply<OwnCheckInJson> {
    let fetched = api.state::<Previews>().find(&request.id)?;
    let is_checkout = fetched.card.body.preview.checkout;
    if is_checkout {
        request.end.clear();
    }

    let mut view = match tap(&api, &fetched.token, &request).await {
        Err(failure) if is_unproven(&failure) => {
            wait_for_proof(&api, &fetched.token).await?;
            tap(&api, &fetched.token, &request).await?
        }
        outcome => outcome?,
    };

    // The loan is made even if this fails, and she is then shown the relays as new once more.
    if let Ok(new) = find_new(&api, fetched.relays).await {
        let _ = accept_relays(&api, new).await;
    }
    if is_checkout {
        view = orders::wait_for_code(&api, view).await?;
    }
    Ok(view.into())
}

fn is_unproven(failure: &Failure) -> bool {
    let peer = String::new;
    failure.id == Refusal::CardKeyUnproven { peer: peer() }.id()
        || failure.id == Refusal::OpeningMayBeLost { peer: peer() }.id()
}

/// Syncs with the company that a card claims to be, and waits briefly for its proof of the card's
/// key. That proof may lie unread in her mailbox, since a start for a scan contacts nobody.
async fn wait_for_proof(api: &Api, token: &str) -> Reply<()> {
    let read = || {
        let token = token.to_owned();
        api.output(check_ins::ReadPreview { token })
    };
    let Some(peer) = read().await?.unproven else {
        return Ok(());
    };

    api.output(command::Sync {
        peer: Some(peer.into()),
    })
    .await?;
    for _ in 0..PROOF_LOOKS_MAX {
        api.system().sleep(PROOF_LOOK_PAUSE).await;
        if read().await?.unproven.is_none() {
            break;
        }
    }
    Ok(())
}

/// Gives the engine the check-in that a request describes.
async fn tap(api: &Api, token: &str, request: &CheckIn) -> Reply<OwnCheckInView> {
    let mut lend = parse_selectors(&request.lend)?;
    if !lend.is_empty() {
        let token = token.to_owned();
        if let Some(ask) = api.output(check_ins::ReadPreview { token }).await?.ask {
            lend = chosen_selectors(&ask, &lend);
        }
    }

    let address = request.address.as_deref().map(str::parse).transpose();
    let terms = if request.accept_terms {
        CheckInTerms::Asked
    } else {
        request
            .terms
            .clone()
            .map_or(CheckInTerms::Default, CheckInTerms::Named)
    };
    let answers = match api.hook(|logic| logic.before_lending) {
        Some(supply) => Some(supply(api, &lend).await?),
        None => None,
    };

    let check_in = command::CheckIn {
        token: token.to_owned(),
        lend,
        until: parse_optional_timestamp(&request.until)?,
        mode: request.mode.as_ref().map(require_mode).transpose()?,
        address: address.map_err(|_| bad_parameter("address", "must name a record"))?,
        terms,
        account: request.account.clone(),
    };
    let check_in = command::Ending(request.end.clone(), check_in);
    match answers {
        Some(answers) => api.output(WithAnswers(answers, check_in)).await,
        None => api.output(check_in).await,
    }
}

/// Handles `GET /v1/own-check-ins`.
async fn list_own_check_ins(api: Api, _: ListOwnCheckIns) -> Reply<Items<OwnCheckInJson>> {
    let views = api.output(check_ins::ListOwnCheckIns).await?;
    Ok(views.into_iter().map(Into::into).collect())
}
