//! Keeps a demo's node from contacting anybody, and from setting up anything that would outlast the
//! demo.
//!
//! The page and the commands both go through the control API, so its routes are the one place to
//! refuse these. It is also where a checkout's way back is turned to the demo's own web shop.

use std::sync::{Arc, Mutex, OnceLock};

use allod_api::{
    AcceptInvitation, AddKey, AddMailAccount, AddRelay, AddSystem, BeginRelocation, ChangeWebhook,
    CheckIn, FindMailServers, LetOthersReach, ListOwnCheckIns, OpenStaffPage, Operation,
    PreviewCode, ProveDomain, ReportMove, RevokeWithSheet, Route, ScheduleBackups, SetMirror,
    SetReach, SetRelayBackup, ShowPreview, Unsubscribe, UpdateDirectory,
};
use allod_handlers::server::{ApiError, input::BufferedBody};
use allod_protocol::peer::pairing::invitation::parse_scanned;
use allod_runtime::{failure::NodeRefusal, system::locked};
use axum::{
    Router,
    body::{Body, to_bytes},
    extract::{MatchedPath, Request, State},
    http::header::CONTENT_LENGTH,
    middleware::{self, Next},
    response::Response,
};

use crate::demo::{story::checkout::PAGE, web::DEMO_WEB};

/// The operations that reach beyond the demo, open a port or need one, or write outside the home.
const REFUSED: [Route; 18] = [
    AddKey::ROUTE,
    AddMailAccount::ROUTE,
    AddRelay::ROUTE,
    AddSystem::ROUTE,
    BeginRelocation::ROUTE,
    ChangeWebhook::ROUTE,
    FindMailServers::ROUTE,
    LetOthersReach::ROUTE,
    OpenStaffPage::ROUTE,
    ProveDomain::ROUTE,
    ReportMove::ROUTE,
    RevokeWithSheet::ROUTE,
    ScheduleBackups::ROUTE,
    SetRelayBackup::ROUTE,
    SetMirror::ROUTE,
    SetReach::ROUTE,
    Unsubscribe::ROUTE,
    UpdateDirectory::ROUTE,
];

/// The operations that dial the addresses of the invitation or code in their `text`.
const DIALLING: [Route; 2] = [AcceptInvitation::ROUTE, PreviewCode::ROUTE];

/// The operations whose answers can have a link back to a checkout's page.
const LEADING_BACK: [Route; 4] = [
    CheckIn::ROUTE,
    ListOwnCheckIns::ROUTE,
    PreviewCode::ROUTE,
    ShowPreview::ROUTE,
];

/// The fence that all nodes of one demo share.
#[derive(Clone, Default)]
pub struct Fence {
    /// The multiaddrs at which they listen.
    member_addresses: Arc<Mutex<Vec<String>>>,
    /// The address at which a browser finds the demo's web shop.
    web_shop: Arc<OnceLock<String>>,
}

impl Fence {
    /// The prologue of a demo's Noise handshakes, which keeps real nodes from calling in. One that
    /// had paired would name addresses for the demo to dial, and would never learn that the demo
    /// has dropped what it was lent. A demo listens on TCP alone, so this covers every call.
    pub const NOISE_PROLOGUE: &[u8] = b"allod demo";

    /// Lets the other nodes accept invitations of the node that listens at these multiaddrs.
    pub fn admit(&self, addresses: Vec<String>) {
        locked(&self.member_addresses).extend(addresses);
    }

    /// Lets the links back to the shop's checkout lead to this address, since no browser finds the
    /// made-up site.
    pub fn set_web_shop(&self, address: &str) {
        self.web_shop.get_or_init(|| address.to_owned());
    }

    /// Puts the fence in front of all routes.
    pub fn wrap(self, router: Router) -> Router {
        router.layer(middleware::from_fn_with_state(self, enforce_fence))
    }

    /// Whether a request in [`DIALLING`] would contact somebody outside the demo.
    fn leads_outside(&self, request: &Request) -> bool {
        let Some(BufferedBody(body)) = request.extensions().get::<BufferedBody>() else {
            return true;
        };
        let Ok(body) = serde_json::from_slice::<serde_json::Value>(body) else {
            return true;
        };
        let Some(text) = body["text"].as_str() else {
            return true;
        };
        // The node itself says what is wrong with a text that is no invitation.
        let Ok(invitation) = parse_scanned(text) else {
            return false;
        };

        let members = locked(&self.member_addresses);
        let names_relay = !invitation.named_mailboxes().is_empty();
        let names_stranger = invitation
            .addresses()
            .iter()
            .any(|address| !members.contains(address));
        let names_real_site = invitation
            .domain()
            .is_some_and(|site| !DEMO_WEB.has_site(site));
        names_relay || names_stranger || names_real_site
    }

    /// Points the links in an answer of [`LEADING_BACK`] at the demo's web shop.
    async fn lead_to_web_shop(&self, response: Response) -> Result<Response, ApiError> {
        let Some(web_shop) = self.web_shop.get() else {
            return Ok(response);
        };
        let (mut head, body) = response.into_parts();
        let body = to_bytes(body, usize::MAX).await;
        let body = body.map_err(|error| NodeRefusal::Internal {
            what: error.to_string(),
        })?;

        let json = String::from_utf8_lossy(&body)
            .replace(&format!("\"{PAGE}#"), &format!("\"{web_shop}#"));
        head.headers.remove(CONTENT_LENGTH);
        Ok(Response::from_parts(head, Body::from(json)))
    }
}

/// Middleware that refuses the operations in [`REFUSED`], and those in [`DIALLING`] if they lead
/// outside the demo.
async fn enforce_fence(
    State(fence): State<Fence>,
    request: Request,
    next: Next,
) -> Result<Response, ApiError> {
    let method = request.method().as_str();
    let path = request
        .extensions()
        .get::<MatchedPath>()
        .map_or("", MatchedPath::as_str);
    let is_refused = if DIALLING.iter().any(|route| route.matches(method, path)) {
        fence.leads_outside(&request)
    } else {
        REFUSED.iter().any(|route| route.matches(method, path))
    };

    if is_refused {
        return Err(NodeRefusal::NotInDemo {}.into());
    }

    let leads_back = LEADING_BACK.iter().any(|route| route.matches(method, path));
    let response = next.run(request).await;
    if leads_back {
        return fence.lead_to_web_shop(response).await;
    }
    Ok(response)
}
