//! Access control, which runs before any screen.
//!
//! A request must name the page's own host, which only a browser that was sent here knows. A request that changes
//! something must also come from the page itself and carry the session's token.
//!
//! A session begins with a single-use link, and is kept in a cookie that scripts and other sites cannot use. After half
//! an hour without a click, every session, even a new one, needs the passphrase. While an assistant is connected, a
//! link is not enough, and the passphrase must be typed in each session.

use std::{
    collections::VecDeque,
    sync::{Arc, Mutex, OnceLock},
    time::{Duration, Instant, SystemTime},
};

use allod_api::Url;
use allod_client::Client;
use allod_core::{daemon::gate::Gate, lease::Lease};
use allod_messages::locale::Locale;
use axum::{
    extract::{FromRequestParts, Path, Request, State},
    http::{
        HeaderMap, HeaderName, HeaderValue, Method, StatusCode, Uri,
        header::{
            CACHE_CONTROL, CONTENT_SECURITY_POLICY, COOKIE, HOST, ORIGIN, REFERRER_POLICY, REFRESH, SET_COOKIE,
            X_CONTENT_TYPE_OPTIONS,
        },
        request::Parts,
    },
    middleware::Next,
    response::{IntoResponse, Redirect, Response},
};
use maud::{Markup, html};
use subtle::ConstantTimeEq;

use super::{
    Page,
    document::{bare, come_in_first, not_serving},
    form_data::FormData,
    letters, locked,
    shards::{OnShard, on_shard},
};

/// The form that connects an assistant.
pub const ASSISTANTS: &str = "/assistants";

/// How long a link is valid.
const TICKET_LIFETIME: Duration = Duration::from_secs(60);
/// The most links that are valid at once.
const TICKETS_MAX: usize = 8;
/// The page asks for the passphrase after this long without a click.
pub const IDLE_MAX: Duration = Duration::from_secs(30 * 60);
/// The most sessions at once, across browsers and windows.
const SESSIONS_MAX: usize = 16;
const COOKIE_NAME: &str = "allod";
/// The header that the script sets when it refreshes without a click.
const BY_ITSELF: &str = "x-by-itself";

/// Says whether a request comes from our own origin. No script can set it.
const SEC_FETCH_SITE: HeaderName = HeaderName::from_static("sec-fetch-site");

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
    sessions: Mutex<VecDeque<Session>>,
    /// The last click, on both clocks: the monotonic one stops while a laptop sleeps, and the wall clock can be set
    /// back.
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

fn same(one: &str, other: &str) -> bool {
    one.as_bytes().ct_eq(other.as_bytes()).into()
}

impl Auth {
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
        let mut tickets = locked(&self.tickets);
        let Some(place) = tickets.iter().position(|(known, _)| same(known, ticket)) else { return false };
        tickets.remove(place).is_some_and(|(_, made)| made.elapsed() < TICKET_LIFETIME)
    }

    fn is_closed(&self) -> bool {
        let clicked = *locked(&self.clicked);
        clicked.is_some_and(|(running, wall)| running.elapsed().max(wall.elapsed().unwrap_or_default()) > IDLE_MAX)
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
        locked(&self.sessions).iter_mut().for_each(|session| session.proved = false);
    }

    fn click(&self) {
        *locked(&self.clicked) = Some((Instant::now(), SystemTime::now()));
    }

    /// Drops the pending status messages.
    pub fn forget_said(&self) {
        locked(&self.sessions).iter_mut().for_each(|session| session.said = None);
    }

    fn begin(&self) -> String {
        let session = Session { id: letters(), token: letters(), proved: false, said: None };
        let id = session.id.clone();
        let mut sessions = locked(&self.sessions);
        if sessions.len() == SESSIONS_MAX {
            sessions.pop_front();
        }
        sessions.push_back(session);
        id
    }

    fn with<T>(&self, headers: &HeaderMap, work: impl FnOnce(&mut Session) -> T) -> Option<T> {
        let id = cookie(headers)?;
        locked(&self.sessions).iter_mut().find(|session| same(&session.id, id)).map(work)
    }
}

fn cookie(headers: &HeaderMap) -> Option<&str> {
    let cookies = headers.get_all(COOKIE).iter().filter_map(|value| value.to_str().ok());
    let mut pairs = cookies.flat_map(|line| line.split(';')).filter_map(|pair| pair.trim().split_once('='));
    pairs.find_map(|(name, value)| (name == COOKIE_NAME).then_some(value))
}

/// The token in a form's address.
fn token_of(uri: &Uri) -> Option<&str> {
    uri.query()?.split('&').find_map(|pair| pair.strip_prefix("token="))
}

/// Whether these headers carry a session that needs no passphrase now. This does not count as a click.
pub fn is_known(page: &Page, headers: &HeaderMap) -> bool {
    page.0.auth.with(headers, |_| ()).is_some() && !page.0.auth.is_closed() && !page.0.auth.lacks_proof(headers)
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
        request.headers().get(name).and_then(|value: &HeaderValue| value.to_str().ok()) == Some(expected)
    };
    let (path, auth) = (request.uri().path(), &page.0.auth);
    let ticket = path.strip_prefix("/in/");
    if !is(HOST, &host) {
        let is_local = is(HOST, &format!("localhost:{}", page.place().port));
        let is_launched = is_local && ticket.is_some_and(|ticket| auth.take(ticket));
        return if is_launched { Verdict::Launched } else { Verdict::Elsewhere };
    }
    if matches!(*request.method(), Method::GET | Method::HEAD) {
        let may = ticket.is_some() || PUBLIC.contains(&path) || auth.with(request.headers(), |_| ()).is_some();
        return if may { Verdict::Ours } else { Verdict::Foreign };
    }
    let token = page.0.auth.with(request.headers(), |session| session.token.clone());
    let is_sent = token.zip(token_of(request.uri())).is_some_and(|(token, sent)| same(&token, sent));
    // Under our own referrer policy a browser says `null` for the origin of a form, so `Sec-Fetch-Site` decides.
    let is_ours = is(ORIGIN, &format!("http://{host}")) || is(ORIGIN, "null") && is(SEC_FETCH_SITE, "same-origin");
    if is_sent && is_ours { Verdict::Ours } else { Verdict::Foreign }
}

/// Checks a request, and adds the security headers to each answer.
pub async fn guard(State(page): State<Page>, request: Request, next: Next) -> Response {
    let verdict = judge(&page, &request);
    let mut response = match verdict {
        // A stray request must not learn what runs here.
        Verdict::Elsewhere => StatusCode::NOT_FOUND.into_response(),
        Verdict::Launched => {
            let (host, query) = (page.place().host(), request.uri().query().unwrap_or_default());
            Redirect::to(&format!("http://{host}/in/{}?launched=true&{query}", page.0.auth.ticket())).into_response()
        }
        Verdict::Foreign => come_in_first(&page),
        Verdict::Ours => while_leased(&page, request, next).await,
    };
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

/// Shows one screen in place of all others while the node is without its shard's lease. The page has caches of its own.
async fn while_leased(page: &Page, request: Request, next: Next) -> Response {
    let path = request.uri().path();
    let is_personal = !PUBLIC.contains(&path) && !path.starts_with("/in/");
    let lease = page.0.auth.lease.get().filter(|lease| lease.is_of_shard() && is_personal);
    let Some(lease) = lease else { return until_guarded(page, request, next).await };
    let method = request.method().clone();
    let answer = allod_client::lease::under(lease, &method, until_guarded(page, request, next)).await;
    answer.unwrap_or_else(|failure| not_serving(page, &failure, &method))
}

/// Runs the request, but aborts it if the first assistant is added meanwhile. A program could otherwise start a form
/// before that and finish it later.
async fn until_guarded(page: &Page, request: Request, next: Next) -> Response {
    let gate = page.0.auth.gate.get().filter(|gate| !gate.is_closed() && request.uri().path() != ASSISTANTS);
    let Some(gate) = gate else { return next.run(request).await };
    tokio::select! {
        biased;
        () = gate.closed() => Redirect::to("/open").into_response(),
        response = next.run(request) => response,
    }
}

/// Handles a link from `allod open`. It starts a session, and redirects away from the ticket's address.
pub async fn enter(State(page): State<Page>, Path(ticket): Path<String>, uri: Uri) -> Response {
    if !page.0.auth.take(&ticket) {
        return come_in_first(&page);
    }
    let cookie = format!("{COOKIE_NAME}={}; Path=/; HttpOnly; SameSite=Strict", page.0.auth.begin());
    let query = FormData::of_query(&uri);
    let path = query.then();
    if query.one("launched") != "true" {
        return ([(SET_COOKIE, cookie)], Redirect::to(&path)).into_response();
    }
    // Some browsers withhold a strict cookie on redirects that began at another host, so one of our pages makes the
    // last step.
    let locale = Locale::new(page.lang());
    let content = html! { h1 { "Allod" } p { a href=(path) { (locale.say("page-go-on")) } } };
    let headers = [(SET_COOKIE, cookie), (REFRESH, format!("0; url={path}"))];
    (headers, bare(&locale, StatusCode::OK, "Allod", &content)).into_response()
}

/// Request context of a signed-in user, which every screen receives.
pub struct PageContext {
    pub page: Page,
    pub locale: Locale,
    pub token: String,
    /// The status message that the previous action left.
    pub said: Option<Markup>,
    headers: HeaderMap,
    /// The address of this screen. For a submitted form, it is that of Today.
    pub here: Uri,
    pub query: FormData,
    /// The shard that the address names.
    pub shard: Option<u8>,
    /// This screen's own client. It keeps to that shard, and knows which shards were missing.
    pub client: Client,
}

impl PageContext {
    fn find(page: &Page, parts: &Parts) -> Option<(Self, bool)> {
        let (auth, headers) = (&page.0.auth, &parts.headers);
        // Writing down the 24 words may take long, and no node could check a passphrase yet.
        let asleep = auth.is_closed() && !page.0.first.is_under_way() || auth.lacks_proof(headers);
        let is_click = !asleep && !headers.contains_key(BY_ITSELF);
        let (token, said) =
            auth.with(headers, |session| (session.token.clone(), session.said.take_if(|_| is_click)))?;
        if is_click {
            auth.click();
        }
        let here = if parts.method == Method::GET { parts.uri.clone() } else { Uri::default() };
        let (locale, query) = (page.locale(), FormData::of_query(&parts.uri));
        let (shard, client) = (parts.extensions.get().map(|OnShard(shard)| *shard), page.client().afresh());
        shard.into_iter().for_each(|shard| client.keep_to(shard));
        let (page, headers) = (page.clone(), headers.clone());
        Some((Self { page, locale, query, token, said, headers, here, shard, client }, asleep))
    }

    /// Whether this is a company's page.
    pub fn is_company(&self) -> bool {
        self.locale.for_company
    }

    /// Whether the script asks, to refresh a screen that is open. Such a request must not count as a use.
    pub fn is_refresh(&self) -> bool {
        self.headers.contains_key(BY_ITSELF)
    }

    /// Returns the path of the screen that asks for the passphrase and then comes back here.
    pub fn opening(&self) -> String {
        Url::new("/open").with("then", &on_shard(self.shard, &self.here.to_string())).as_str().to_owned()
    }

    /// Stores a status message for the next screen.
    pub fn say_next(&self, said: Markup) {
        self.page.0.auth.with(&self.headers, |session| session.said = Some(said));
    }

    /// Unlocks the session after the passphrase was accepted.
    pub fn wake(&self) {
        let auth = &self.page.0.auth;
        if auth.is_closed() {
            auth.forget_proofs();
        }
        auth.with(&self.headers, |session| session.proved = auth.is_guarded());
        auth.click();
    }
}

impl FromRequestParts<Page> for PageContext {
    type Rejection = Response;

    async fn from_request_parts(parts: &mut Parts, page: &Page) -> Result<Self, Response> {
        match Self::find(page, parts) {
            None => Err(come_in_first(page)),
            Some((context, true)) => Err(Redirect::to(&context.opening()).into_response()),
            Some((context, false)) => context.settled(&parts.uri).await,
        }
    }
}

/// Request context of a session that may need the passphrase. Only the screen that asks for it uses this.
pub struct Sleeper(pub PageContext);

impl FromRequestParts<Page> for Sleeper {
    type Rejection = Response;

    async fn from_request_parts(parts: &mut Parts, page: &Page) -> Result<Self, Response> {
        PageContext::find(page, parts).map(|(context, _)| Self(context)).ok_or_else(|| come_in_first(page))
    }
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
    fn nobody_is_sent_on_to_another_site() {
        let path = |then: &str| FormData::of(&[("then", then)]).then();
        assert_eq!(path("/asks/a-1?x=1"), "/asks/a-1?x=1");
        for other in ["", "//evil.example", "/\\evil.example", "/\t/evil.example", "http://evil.example"] {
            assert_eq!(path(other), "/", "{other}");
        }
    }

    #[test]
    fn our_cookie_is_found_among_others() {
        let mut headers = HeaderMap::new();
        headers.append(COOKIE, HeaderValue::from_static("a=b; allod=xyz; allodx=no"));
        assert_eq!(cookie(&headers), Some("xyz"));
    }
}
