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

use allod_runtime::{failure::Failure, gate::Gate, lease::Lease};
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
use maud::{Html, html};
use subtle::ConstantTimeEq;

use super::first_visit::FirstVisit;
use crate::framework::{
    FormData, Page, Visit,
    context::IDLE_MAX,
    document::{bare_screen, no_session_screen},
    locked,
    parts::*,
    random_token,
};

/// The path of the form that connects an assistant.
pub const ASSISTANTS_PATH: &str = "/assistants";

/// How long a link is valid.
const TICKET_LIFETIME: Duration = Duration::from_secs(60);
/// The most links that are valid at once.
const TICKETS_MAX: usize = 8;
/// The most sessions at once, across browsers and windows.
const SESSIONS_MAX: usize = 16;
const COOKIE_NAME: &str = "allod";

/// Says whether a request comes from our own origin. No script can set it.
pub const SEC_FETCH_SITE: HeaderName = HeaderName::from_static("sec-fetch-site");

const CONTENT_POLICY: &str = "default-src 'none'; style-src 'self'; script-src 'self'; \
    img-src 'self'; connect-src 'self'; form-action 'self'; base-uri 'none'; \
    frame-ancestors 'none'";

/// Paths served without a session: the landing page for a company's link, and its stylesheet.
const PUBLIC_PATHS: [&str; 2] = ["/link", "/style.css"];

/// Links and sessions. They are kept in memory, so a restart needs a new `allod open`.
#[derive(Default)]
pub struct Auth {
    /// Closed while an assistant is connected. It is set once the node has started.
    pub gate: OnceLock<Arc<Gate>>,
    /// The node's lease on its shard. It is set once the node has started.
    pub lease: OnceLock<Lease>,
    tickets: Mutex<VecDeque<Ticket>>,
    /// The ticket that never expires, if this is a demo.
    demo_ticket: Option<String>,
    sessions: Mutex<VecDeque<Session>>,
    /// The last click in any session.
    last_click: Mutex<Option<Moment>>,
}

/// The secret of a single-use link.
struct Ticket {
    secret: String,
    issued_at: Instant,
}

struct Session {
    /// The value of the cookie.
    id: String,
    /// The token that each form must carry, against cross-site requests.
    token: String,
    /// The passphrase was typed in this session while an assistant was connected.
    gave_passphrase: bool,
    /// The status message for the next screen.
    flash: Option<Html>,
}

/// A time on both clocks. The monotonic one stops while a computer sleeps, and the wall clock can
/// be set back.
#[derive(Clone, Copy)]
pub struct Moment {
    monotonic: Instant,
    wall: SystemTime,
}

impl Moment {
    pub fn now() -> Self {
        Self {
            monotonic: Instant::now(),
            wall: SystemTime::now(),
        }
    }

    /// The time since this moment, by whichever clock has advanced more.
    pub fn elapsed(self) -> Duration {
        let monotonic = self.monotonic.elapsed();
        let wall = self.wall.elapsed().unwrap_or_default();
        monotonic.max(wall)
    }
}

/// Compares two secrets without revealing where they differ.
pub fn constant_time_eq(left: &str, right: &str) -> bool {
    left.as_bytes().ct_eq(right.as_bytes()).into()
}

impl Auth {
    /// Creates the state of a demo's page, which also has a ticket that can be used again.
    pub fn for_demo() -> Self {
        Self {
            demo_ticket: Some(random_token()),
            ..Self::default()
        }
    }

    pub fn demo_ticket(&self) -> Option<&str> {
        self.demo_ticket.as_deref()
    }

    /// Creates a single-use ticket for a link. If there are too many, the oldest is dropped.
    pub fn issue_ticket(&self) -> String {
        let secret = random_token();

        let mut tickets = locked(&self.tickets);
        if tickets.len() == TICKETS_MAX {
            tickets.pop_front();
        }
        tickets.push_back(Ticket {
            secret: secret.clone(),
            issued_at: Instant::now(),
        });
        secret
    }

    /// Uses up a ticket, and returns whether it was valid.
    fn redeem_ticket(&self, secret: &str) -> bool {
        if self
            .demo_ticket()
            .is_some_and(|demo| constant_time_eq(demo, secret))
        {
            return true;
        }

        let mut tickets = locked(&self.tickets);
        let Some(index) = tickets
            .iter()
            .position(|ticket| constant_time_eq(&ticket.secret, secret))
        else {
            return false;
        };

        tickets
            .remove(index)
            .is_some_and(|ticket| ticket.issued_at.elapsed() < TICKET_LIFETIME)
    }

    /// Whether nobody has clicked for so long that every session needs the passphrase.
    fn is_idle(&self) -> bool {
        let last_click = *locked(&self.last_click);
        last_click.is_some_and(|click| click.elapsed() > IDLE_MAX)
    }

    pub fn is_assistant_connected(&self) -> bool {
        self.gate.get().is_some_and(|gate| gate.is_closed())
    }

    /// Whether an assistant is connected, and the request's session has not given the passphrase.
    fn lacks_passphrase(&self, headers: &HeaderMap) -> bool {
        self.is_assistant_connected()
            && self.with_session(headers, |session| session.gave_passphrase) != Some(true)
    }

    /// Makes every session give the passphrase again.
    pub fn require_passphrase_again(&self) {
        for session in locked(&self.sessions).iter_mut() {
            session.gave_passphrase = false;
        }
    }

    fn record_click(&self) {
        *locked(&self.last_click) = Some(Moment::now());
    }

    /// Drops the pending status messages.
    pub fn clear_flashes(&self) {
        for session in locked(&self.sessions).iter_mut() {
            session.flash = None;
        }
    }

    /// Finds a request's session. Unless the request is a refresh or the session needs the
    /// passphrase, it counts as a click and takes the status message.
    pub fn record_visit(
        &self,
        headers: &HeaderMap,
        is_refresh: bool,
        first_visit: &FirstVisit,
    ) -> Option<Visit> {
        // Writing down the 24 words may take long, and no node could check a passphrase yet.
        let has_timed_out = self.is_idle() && !first_visit.is_in_progress();
        let needs_passphrase = has_timed_out || self.lacks_passphrase(headers);
        let is_click = !needs_passphrase && !is_refresh;

        let visit = self.with_session(headers, |session| Visit {
            token: session.token.clone(),
            flash: if is_click { session.flash.take() } else { None },
            needs_passphrase,
        })?;
        if is_click {
            self.record_click();
        }
        Some(visit)
    }

    /// Whether the request has a session that needs no passphrase now.
    pub fn has_unlocked_session(&self, headers: &HeaderMap) -> bool {
        self.has_session(headers) && !self.is_idle() && !self.lacks_passphrase(headers)
    }

    /// Stores a status message for the next screen of the request's session.
    pub fn set_flash(&self, headers: &HeaderMap, message: Html) {
        self.with_session(headers, |session| session.flash = Some(message));
    }

    /// Unlocks the request's session after its passphrase was accepted.
    pub fn unlock_session(&self, headers: &HeaderMap) {
        // The click below ends the idle time of all sessions, which must not unlock the others.
        if self.is_idle() {
            self.require_passphrase_again();
        }

        self.with_session(headers, |session| {
            session.gave_passphrase = self.is_assistant_connected()
        });
        self.record_click();
    }

    /// Starts a session and returns its id. If there are too many, the oldest ends.
    fn start_session(&self) -> String {
        let session = Session {
            id: random_token(),
            token: random_token(),
            gave_passphrase: false,
            flash: None,
        };
        let id = session.id.clone();

        let mut sessions = locked(&self.sessions);
        if sessions.len() == SESSIONS_MAX {
            sessions.pop_front();
        }
        sessions.push_back(session);
        id
    }

    fn has_session(&self, headers: &HeaderMap) -> bool {
        self.with_session(headers, |_| ()).is_some()
    }

    /// Runs `action` on the session of the request's cookie, if there is one.
    fn with_session<T>(
        &self,
        headers: &HeaderMap,
        action: impl FnOnce(&mut Session) -> T,
    ) -> Option<T> {
        let id = find_cookie(headers, COOKIE_NAME)?;
        locked(&self.sessions)
            .iter_mut()
            .find(|session| constant_time_eq(&session.id, id))
            .map(action)
    }
}

/// Returns the value of the first cookie with this name.
pub fn find_cookie<'h>(headers: &'h HeaderMap, cookie_name: &str) -> Option<&'h str> {
    let lines = headers
        .get_all(COOKIE)
        .iter()
        .filter_map(|value| value.to_str().ok());
    let (_, value) = lines
        .flat_map(|line| line.split(';'))
        .filter_map(|pair| pair.trim().split_once('='))
        .find(|(name, _)| *name == cookie_name)?;
    Some(value)
}

/// Returns the token in the query of a form's address.
pub fn form_token(uri: &Uri) -> Option<&str> {
    uri.query()?
        .split('&')
        .find_map(|pair| pair.strip_prefix("token="))
}

/// What access control decides about a request.
enum Verdict {
    /// It names another host.
    WrongHost,
    /// It is a valid link to `localhost`, the form that is passed on a browser's command line.
    LaunchLink,
    /// It has no session, or would change something and does not come from our own page.
    Denied,
    Allowed,
}

/// Decides about a request. A valid link to `localhost` is used up by this.
fn check_request(page: &Page, request: &Request) -> Verdict {
    let host = page.settings().host_header();
    let auth = page.auth();
    let headers = request.headers();
    let path = request.uri().path();
    let ticket = path.strip_prefix("/in/");

    if !header_equals(headers, HOST, &host) {
        let localhost = format!("localhost:{}", page.settings().port);
        if header_equals(headers, HOST, &localhost)
            && ticket.is_some_and(|ticket| auth.redeem_ticket(ticket))
        {
            return Verdict::LaunchLink;
        }
        return Verdict::WrongHost;
    }

    let is_allowed = if matches!(*request.method(), Method::GET | Method::HEAD) {
        ticket.is_some() || PUBLIC_PATHS.contains(&path) || auth.has_session(headers)
    } else {
        has_session_token(auth, request) && is_same_origin(headers, &host)
    };
    if is_allowed {
        Verdict::Allowed
    } else {
        Verdict::Denied
    }
}

/// Whether the request's address carries the token of its session.
fn has_session_token(auth: &Auth, request: &Request) -> bool {
    let Some(token) = form_token(request.uri()) else {
        return false;
    };
    auth.with_session(request.headers(), |session| {
        constant_time_eq(&session.token, token)
    }) == Some(true)
}

/// Whether the browser says that a page of this host sent the request.
fn is_same_origin(headers: &HeaderMap, host: &str) -> bool {
    // Under our own referrer policy a browser says `null` for the origin of a form, so
    // `Sec-Fetch-Site` decides.
    if header_equals(headers, ORIGIN, "null") {
        header_equals(headers, SEC_FETCH_SITE, "same-origin")
    } else {
        header_equals(headers, ORIGIN, &format!("http://{host}"))
    }
}

fn header_equals(headers: &HeaderMap, name: HeaderName, expected: &str) -> bool {
    headers.get(name).and_then(|value| value.to_str().ok()) == Some(expected)
}

/// The middleware that checks each request, and adds the security headers to its response.
pub async fn guard(State(page): State<Page>, request: Request, next: Next) -> Response {
    let response = match check_request(&page, &request) {
        // A stray request must not learn what runs here.
        Verdict::WrongHost => StatusCode::NOT_FOUND.into_response(),
        Verdict::LaunchLink => redirect_to_own_host(&page, request.uri()),
        Verdict::Denied => no_session_screen(),
        Verdict::Allowed => run_while_leased(&page, request, next).await,
    };
    with_security_headers(response)
}

/// Redirects a link to `localhost` to the page's secret host name, with a new ticket.
fn redirect_to_own_host(page: &Page, uri: &Uri) -> Response {
    let host = page.settings().host_header();
    let ticket = page.auth().issue_ticket();
    let query = uri.query().unwrap_or_default();
    Redirect::to(&format!("http://{host}/in/{ticket}?launched=true&{query}")).into_response()
}

/// Forbids the browser to load foreign content, send a referrer, guess content types or cache.
pub fn with_security_headers(mut response: Response) -> Response {
    let headers = response.headers_mut();
    for (name, value) in [
        (CONTENT_SECURITY_POLICY, CONTENT_POLICY),
        (REFERRER_POLICY, "no-referrer"),
        (X_CONTENT_TYPE_OPTIONS, "nosniff"),
        (CACHE_CONTROL, "no-store"),
    ] {
        headers.insert(name, HeaderValue::from_static(value));
    }
    response
}

/// Runs the request only while the node holds its shard's lease, and otherwise shows why it does
/// not serve. The node's own check is not enough, since the page has caches of its own.
async fn run_while_leased(page: &Page, request: Request, next: Next) -> Response {
    let path = request.uri().path();
    let is_personal = !PUBLIC_PATHS.contains(&path) && !path.starts_with("/in/");
    let lease = page
        .auth()
        .lease
        .get()
        .filter(|lease| lease.is_on_shard() && is_personal);
    let Some(lease) = lease else {
        return run_until_assistant_connects(page, request, next).await;
    };

    let method = request.method().clone();
    let result = allod_runtime::lease::responses::run_under_lease(
        lease,
        &method,
        run_until_assistant_connects(page, request, next),
    )
    .await;
    result.unwrap_or_else(|failure| not_serving_screen(&failure, &method))
}

/// Runs the request, but aborts it if the first assistant is added meanwhile. A program could
/// otherwise start a form before that and finish it later.
async fn run_until_assistant_connects(page: &Page, request: Request, next: Next) -> Response {
    let Some(gate) = page.auth().gate.get() else {
        return next.run(request).await;
    };
    if gate.is_closed() || request.uri().path() == ASSISTANTS_PATH {
        return next.run(request).await;
    }

    tokio::select! {
        biased;
        () = gate.wait_until_closed() => Redirect::to("/open").into_response(),
        response = next.run(request) => response,
    }
}

/// Handles a link from `allod open`. It starts a session, and redirects away from the ticket's
/// address.
pub async fn sign_in_with_ticket(
    State(page): State<Page>,
    Path(ticket): Path<String>,
    uri: Uri,
) -> Response {
    if !page.auth().redeem_ticket(&ticket) {
        return no_session_screen();
    }

    let session_id = page.auth().start_session();
    let cookie = format!("{COOKIE_NAME}={session_id}; Path=/; HttpOnly; SameSite=Strict");
    let query = FormData::from_query(&uri);
    let path = query.return_path();
    if query.value("launched") != "true" {
        return ([(SET_COOKIE, cookie)], Redirect::to(&path)).into_response();
    }

    // Some browsers withhold a strict cookie on redirects that began at another host, so one of our
    // pages makes the last step.
    let content = html! { (headline(html! { "Allod" })) (action_row_to(&path, "page-go-on")) };
    let headers = [(SET_COOKIE, cookie), (REFRESH, format!("0; url={path}"))];
    (
        headers,
        bare_screen(StatusCode::OK, "Allod".to_owned(), &content),
    )
        .into_response()
}

/// Renders the screen that says why a node on PostgreSQL does not serve now.
pub fn not_serving_screen(failure: &Failure, method: &Method) -> Response {
    let (title, lead) = match failure.id {
        "node-standby" => ("page-standby", "page-standby-lead"),
        "node-database-awaited" => ("page-database-awaited", "page-database-awaited-lead"),
        _ => ("page-shard-left", "page-shard-left-lead"),
    };
    let outcome = if allod_runtime::lease::responses::is_lease_refusal(failure) {
        "page-trouble-safe"
    } else {
        "page-trouble-unsure"
    };
    // An empty address reloads the screen, which a submitted form does not have.
    let retry_path = if method.is_safe() { "" } else { "/" };

    let content = html! {
        (heading(title, lead))
        @if !method.is_safe() { (Notice::new(Icon::Warning, outcome)) }
        (action_row_to(retry_path, "page-try-again"))
    };
    bare_screen(StatusCode::SERVICE_UNAVAILABLE, title, &content)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_is_good_once() {
        let auth = Auth::default();
        let ticket = auth.issue_ticket();
        assert!(!auth.redeem_ticket("other"));
        assert!(auth.redeem_ticket(&ticket));
        assert!(!auth.redeem_ticket(&ticket));
    }

    #[test]
    fn a_link_that_is_older_than_a_minute_lets_nobody_in() {
        let auth = Auth::default();
        let ticket = auth.issue_ticket();
        auth.tickets.lock().unwrap()[0].issued_at -= TICKET_LIFETIME;
        assert!(!auth.redeem_ticket(&ticket));
    }

    #[test]
    fn only_a_demo_has_a_link_that_is_good_again() {
        assert_eq!(Auth::default().demo_ticket(), None);

        let demo = Auth::for_demo();
        let lasting = demo.demo_ticket().unwrap();
        assert!(demo.redeem_ticket(lasting) && demo.redeem_ticket(lasting));
        assert!(!Auth::for_demo().redeem_ticket(lasting));

        let ordinary = demo.issue_ticket();
        assert!(demo.redeem_ticket(&ordinary) && !demo.redeem_ticket(&ordinary));
    }

    #[test]
    fn nobody_is_sent_on_to_another_site() {
        let path = |then: &str| FormData::from_pairs(&[("then", then)]).return_path();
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
        assert_eq!(find_cookie(&headers, COOKIE_NAME), Some("xyz"));
    }
}
