//! Access control, which runs before any screen.
//!
//! A request must name the page's own host, which only a browser that was sent here knows. A
//! request that changes something must also come from the page itself and carry the session's
//! token.
//!
//! A session begins with a single-use link, and is kept in a cookie that scripts and other sites
//! cannot use. After half an hour without a click, every session, even a new one, needs the
//! passphrase. While an assistant is connected, a link is not enough, and the passphrase must be
//! typed in each session.
//!
//! Only a demo's page also has a link that can be used again.

use std::{
    collections::VecDeque,
    sync::{Arc, Mutex, OnceLock},
    time::{Duration, Instant, SystemTime},
};

use allod_core::{failure::Failure, gate::Gate, lease::Lease};
use axum::{
    extract::{Path, Request, State},
    http::{
        HeaderMap, HeaderName, HeaderValue, Method, StatusCode, Uri,
        header::{
            CACHE_CONTROL, CONTENT_SECURITY_POLICY, COOKIE, HOST, ORIGIN, REFERRER_POLICY, REFRESH,
            SET_COOKIE, X_CONTENT_TYPE_OPTIONS,
        },
    },
    middleware::Next,
    response::{IntoResponse, Redirect, Response},
};
use maud::{Markup, html};
use subtle::ConstantTimeEq;

use super::first_visit::FirstVisit;
use crate::framework::{
    FormData, Page, Visit,
    context::IDLE_MAX,
    document::{bare, come_in_first},
    letters, locked,
    parts::*,
};

/// The form that connects an assistant.
pub const ASSISTANTS: &str = "/assistants";

/// How long a link is valid.
const TICKET_LIFETIME: Duration = Duration::from_secs(60);
/// The most links that are valid at once.
const TICKETS_MAX: usize = 8;
/// The most sessions at once, across browsers and windows.
const SESSIONS_MAX: usize = 16;
const COOKIE_NAME: &str = "allod";

/// Says whether a request comes from our own origin. No script can set it.
pub(super) const SEC_FETCH_SITE: HeaderName = HeaderName::from_static("sec-fetch-site");

const POLICY: &str = "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self'; connect-src 'self'; \
                      form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

/// Paths served without a session: the landing page for a company's link, and its stylesheet.
const PUBLIC: [&str; 2] = ["/link", "/style.css"];

/// Links and sessions. They are kept in memory, so a restart needs a new `allod open`.
#[derive(Default)]
pub struct Auth {
    pub gate: OnceLock<Arc<Gate>>,
    pub lease: OnceLock<Lease>,
    tickets: Mutex<VecDeque<(String, Instant)>>,
    /// The ticket that never expires, if this is a demo.
    demo_ticket: Option<String>,
    sessions: Mutex<VecDeque<Session>>,
    /// The last click, on both clocks: the monotonic one stops while a laptop sleeps, and the wall
    /// clock can be set back.
    clicked: Mutex<Option<(Instant, SystemTime)>>,
}

struct Session {
    id: String,
    token: String,
    /// The passphrase was typed in this session while an assistant was connected.
    proved: bool,
    /// The status message for the next screen.
    said: Option<Markup>,
}

pub(super) fn same(one: &str, other: &str) -> bool {
    one.as_bytes().ct_eq(other.as_bytes()).into()
}

impl Auth {
    pub fn of_demo() -> Self {
        Self {
            demo_ticket: Some(letters()),
            ..Self::default()
        }
    }

    pub fn demo_ticket(&self) -> Option<&str> {
        self.demo_ticket.as_deref()
    }

    /// Creates a single-use ticket for a link.
    pub fn ticket(&self) -> String {
        let ticket = letters();
        let mut tickets = locked(&self.tickets);
        if tickets.len() == TICKETS_MAX {
            tickets.pop_front();
        }
        tickets.push_back((ticket.clone(), Instant::now()));
        ticket
    }

    fn take(&self, ticket: &str) -> bool {
        if self
            .demo_ticket()
            .is_some_and(|lasting| same(lasting, ticket))
        {
            return true;
        }

        let mut tickets = locked(&self.tickets);
        let Some(place) = tickets.iter().position(|(known, _)| same(known, ticket)) else {
            return false;
        };

        tickets
            .remove(place)
            .is_some_and(|(_, made)| made.elapsed() < TICKET_LIFETIME)
    }

    fn is_closed(&self) -> bool {
        let clicked = *locked(&self.clicked);
        clicked.is_some_and(|(running, wall)| {
            running.elapsed().max(wall.elapsed().unwrap_or_default()) > IDLE_MAX
        })
    }

    /// Whether an assistant is connected.
    pub fn is_guarded(&self) -> bool {
        self.gate.get().is_some_and(|gate| gate.is_closed())
    }

    fn lacks_proof(&self, headers: &HeaderMap) -> bool {
        self.is_guarded() && self.with(headers, |session| session.proved) != Some(true)
    }

    /// Makes every session give the passphrase again.
    pub fn forget_proofs(&self) {
        locked(&self.sessions)
            .iter_mut()
            .for_each(|session| session.proved = false);
    }

    fn click(&self) {
        *locked(&self.clicked) = Some((Instant::now(), SystemTime::now()));
    }

    /// Drops the pending status messages.
    pub fn forget_said(&self) {
        locked(&self.sessions)
            .iter_mut()
            .for_each(|session| session.said = None);
    }

    pub fn visit(
        &self,
        headers: &HeaderMap,
        is_refresh: bool,
        first: &FirstVisit,
    ) -> Option<Visit> {
        // Writing down the 24 words may take long, and no node could check a passphrase yet.
        let is_asleep = self.is_closed() && !first.is_under_way() || self.lacks_proof(headers);
        let is_click = !is_asleep && !is_refresh;
        let (token, said) = self.with(headers, |session| {
            (session.token.clone(), session.said.take_if(|_| is_click))
        })?;
        if is_click {
            self.click();
        }

        Some(Visit {
            token,
            said,
            is_asleep,
        })
    }

    pub fn is_known(&self, headers: &HeaderMap) -> bool {
        self.with(headers, |_| ()).is_some() && !self.is_closed() && !self.lacks_proof(headers)
    }

    pub fn say_next(&self, headers: &HeaderMap, said: Markup) {
        self.with(headers, |session| session.said = Some(said));
    }

    pub fn wake(&self, headers: &HeaderMap) {
        if self.is_closed() {
            self.forget_proofs();
        }
        self.with(headers, |session| session.proved = self.is_guarded());
        self.click();
    }

    fn begin(&self) -> String {
        let session = Session {
            id: letters(),
            token: letters(),
            proved: false,
            said: None,
        };
        let id = session.id.clone();
        let mut sessions = locked(&self.sessions);
        if sessions.len() == SESSIONS_MAX {
            sessions.pop_front();
        }

        sessions.push_back(session);
        id
    }

    fn with<T>(&self, headers: &HeaderMap, work: impl FnOnce(&mut Session) -> T) -> Option<T> {
        let id = cookie(headers, COOKIE_NAME)?;
        locked(&self.sessions)
            .iter_mut()
            .find(|session| same(&session.id, id))
            .map(work)
    }
}

pub(super) fn cookie<'h>(headers: &'h HeaderMap, wanted: &str) -> Option<&'h str> {
    let cookies = headers
        .get_all(COOKIE)
        .iter()
        .filter_map(|value| value.to_str().ok());
    let mut pairs = cookies
        .flat_map(|line| line.split(';'))
        .filter_map(|pair| pair.trim().split_once('='));
    pairs.find_map(|(name, value)| (name == wanted).then_some(value))
}

/// The token in a form's address.
pub(super) fn token_of(uri: &Uri) -> Option<&str> {
    uri.query()?
        .split('&')
        .find_map(|pair| pair.strip_prefix("token="))
}

/// Where a request comes from.
enum Verdict {
    /// It names another host.
    Elsewhere,
    /// It is a valid link to `localhost`, the form that is passed on a browser's command line.
    Launched,
    /// It has no session, or would change something and does not come from our own page.
    Foreign,
    Ours,
}

fn judge(page: &Page, request: &Request) -> Verdict {
    let host = page.place().host();
    let is = |name: HeaderName, expected: &str| {
        request
            .headers()
            .get(name)
            .and_then(|value: &HeaderValue| value.to_str().ok())
            == Some(expected)
    };
    let path = request.uri().path();
    let auth = page.auth();
    let ticket = path.strip_prefix("/in/");

    if !is(HOST, &host) {
        let is_local = is(HOST, &format!("localhost:{}", page.place().port));
        let is_launched = is_local && ticket.is_some_and(|ticket| auth.take(ticket));
        return if is_launched {
            Verdict::Launched
        } else {
            Verdict::Elsewhere
        };
    }

    if matches!(*request.method(), Method::GET | Method::HEAD) {
        let may = ticket.is_some()
            || PUBLIC.contains(&path)
            || auth.with(request.headers(), |_| ()).is_some();
        return if may { Verdict::Ours } else { Verdict::Foreign };
    }

    let token = page
        .auth()
        .with(request.headers(), |session| session.token.clone());
    let is_sent = token
        .zip(token_of(request.uri()))
        .is_some_and(|(token, sent)| same(&token, sent));

    // Under our own referrer policy a browser says `null` for the origin of a form, so
    // `Sec-Fetch-Site` decides.
    let is_ours = is(ORIGIN, &format!("http://{host}"))
        || is(ORIGIN, "null") && is(SEC_FETCH_SITE, "same-origin");
    if is_sent && is_ours {
        Verdict::Ours
    } else {
        Verdict::Foreign
    }
}

/// Checks a request, and adds the security headers to each answer.
pub async fn guard(State(page): State<Page>, request: Request, next: Next) -> Response {
    let verdict = judge(&page, &request);
    let response = match verdict {
        // A stray request must not learn what runs here.
        Verdict::Elsewhere => StatusCode::NOT_FOUND.into_response(),
        Verdict::Launched => {
            let host = page.place().host();
            let query = request.uri().query().unwrap_or_default();
            Redirect::to(&format!(
                "http://{host}/in/{}?launched=true&{query}",
                page.auth().ticket()
            ))
            .into_response()
        }
        Verdict::Foreign => come_in_first(),
        Verdict::Ours => while_leased(&page, request, next).await,
    };
    with_policy(response)
}

/// Adds the security headers.
pub(super) fn with_policy(mut response: Response) -> Response {
    let headers = response.headers_mut();
    for (name, value) in [
        (CONTENT_SECURITY_POLICY, POLICY),
        (REFERRER_POLICY, "no-referrer"),
        (X_CONTENT_TYPE_OPTIONS, "nosniff"),
        (CACHE_CONTROL, "no-store"),
    ] {
        headers.insert(name, HeaderValue::from_static(value));
    }
    response
}

/// Shows one screen in place of all others while the node is without its shard's lease. The page
/// has caches of its own.
async fn while_leased(page: &Page, request: Request, next: Next) -> Response {
    let path = request.uri().path();
    let is_personal = !PUBLIC.contains(&path) && !path.starts_with("/in/");
    let lease = page
        .auth()
        .lease
        .get()
        .filter(|lease| lease.is_on_shard() && is_personal);
    let Some(lease) = lease else {
        return until_guarded(page, request, next).await;
    };

    let method = request.method().clone();
    let answer =
        allod_client::lease::run_under_lease(lease, &method, until_guarded(page, request, next))
            .await;
    answer.unwrap_or_else(|failure| not_serving(&failure, &method))
}

/// Runs the request, but aborts it if the first assistant is added meanwhile. A program could
/// otherwise start a form before that and finish it later.
async fn until_guarded(page: &Page, request: Request, next: Next) -> Response {
    let gate = page
        .auth()
        .gate
        .get()
        .filter(|gate| !gate.is_closed() && request.uri().path() != ASSISTANTS);
    let Some(gate) = gate else {
        return next.run(request).await;
    };

    tokio::select! {
        biased;
        () = gate.wait_until_closed() => Redirect::to("/open").into_response(),
        response = next.run(request) => response,
    }
}

/// Handles a link from `allod open`. It starts a session, and redirects away from the ticket's
/// address.
pub async fn enter(State(page): State<Page>, Path(ticket): Path<String>, uri: Uri) -> Response {
    if !page.auth().take(&ticket) {
        return come_in_first();
    }

    let cookie = format!(
        "{COOKIE_NAME}={}; Path=/; HttpOnly; SameSite=Strict",
        page.auth().begin()
    );
    let query = FormData::of_query(&uri);
    let path = query.then();
    if query.one("launched") != "true" {
        return ([(SET_COOKIE, cookie)], Redirect::to(&path)).into_response();
    }

    // Some browsers withhold a strict cookie on redirects that began at another host, so one of our
    // pages makes the last step.
    let content = html! { h1 { "Allod" } (link_line(&path, "page-go-on")) };
    let headers = [(SET_COOKIE, cookie), (REFRESH, format!("0; url={path}"))];
    (headers, bare(StatusCode::OK, "Allod".to_owned(), &content)).into_response()
}

/// Says why a node on PostgreSQL does not serve now.
pub(super) fn not_serving(failure: &Failure, method: &Method) -> Response {
    let id = match failure.id {
        "node-standby" => "page-standby",
        "node-database-awaited" => "page-database-awaited",
        _ => "page-shard-left",
    };
    let next = if allod_client::lease::is_lease_refusal(failure) {
        "page-trouble-safe"
    } else {
        "page-trouble-unsure"
    };
    let content = html! {
        (heading(id, say(format!("{id}-lead"))))
        @if !method.is_safe() { (paragraph(next)) }
        (action_to(if method.is_safe() { "" } else { "/" }, "page-try-now"))
    };
    bare(StatusCode::SERVICE_UNAVAILABLE, id, &content)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_is_good_once() {
        let auth = Auth::default();
        let ticket = auth.ticket();
        assert!(!auth.take("other"));
        assert!(auth.take(&ticket));
        assert!(!auth.take(&ticket));
    }

    #[test]
    fn a_link_that_is_older_than_a_minute_lets_nobody_in() {
        let auth = Auth::default();
        let ticket = auth.ticket();
        auth.tickets.lock().unwrap()[0].1 -= TICKET_LIFETIME;
        assert!(!auth.take(&ticket));
    }

    #[test]
    fn only_a_demo_has_a_link_that_is_good_again() {
        assert_eq!(Auth::default().demo_ticket(), None);

        let demo = Auth::of_demo();
        let lasting = demo.demo_ticket().unwrap();
        assert!(demo.take(lasting) && demo.take(lasting));
        assert!(!Auth::of_demo().take(lasting));

        let ordinary = demo.ticket();
        assert!(demo.take(&ordinary) && !demo.take(&ordinary));
    }

    #[test]
    fn nobody_is_sent_on_to_another_site() {
        let path = |then: &str| FormData::of(&[("then", then)]).then();
        assert_eq!(path("/asks/a-1?x=1"), "/asks/a-1?x=1");
        for other in [
            "",
            "//evil.example",
            "/\\evil.example",
            "/\t/evil.example",
            "http://evil.example",
        ] {
            assert_eq!(path(other), "/", "{other}");
        }
    }

    #[test]
    fn our_cookie_is_found_among_others() {
        let mut headers = HeaderMap::new();
        headers.append(
            COOKIE,
            HeaderValue::from_static("a=b; allod=xyz; allodx=no"),
        );
        assert_eq!(cookie(&headers, COOKIE_NAME), Some("xyz"));
    }
}
