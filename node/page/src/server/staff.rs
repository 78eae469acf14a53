//! Serves a company's page to its employees, on a port of their own.
//!
//! A request passes [`guard`], which finds its session and has the node confirm the login, and then
//! [`by_role`]. The sessions of the computer's own page count for nothing here, and these count for
//! nothing there.
//!
//! `/open` is where the screens send somebody who has to prove who they are. Here it is the form
//! for signing in, so the screen that unlocks the vault is never reached.

mod guesses;
mod offered;
mod roles;

use std::{
    io,
    sync::{Arc, Mutex},
    time::{Duration, Instant, SystemTime},
};

use allod_api::{AuditAttempt, CheckLogin, ListStaff, LoginJson, Secret, Url};
use allod_client::{
    ClientError,
    staff::{CallerAddress, Progress, Stage},
};
use allod_protocol::model::refusal::Code;
use axum::{
    Router,
    body::{Body, HttpBody, to_bytes},
    extract::{FromRequest, MatchedPath, Request, State},
    http::{
        Extensions, HeaderMap, HeaderValue, StatusCode,
        header::{
            CONTENT_DISPOSITION, CONTENT_LENGTH, CONTENT_TYPE, HOST, ORIGIN, REFERRER_POLICY,
            REFRESH, SET_COOKIE,
        },
    },
    middleware::{self, Next},
    response::{IntoResponse, Response},
};
use futures::StreamExt;
use maud::html;

use self::guesses::Guesses;
use super::auth::{SEC_FETCH_SITE, cookie, not_serving, same, token_of, with_policy};
use crate::framework::{
    Field, FormData, Page,
    context::{BY_ITSELF, IDLE_MAX},
    document::bare,
    employee::{Employee, SIGN_OUT},
    go, letters, locked,
    parts::*,
};

const SIGN_IN: &str = "/open";
/// With this prefix, a browser takes the cookie only over TLS and from this very host.
const COOKIE_NAME: &str = "__Host-allod";
/// The headers in which a proxy names a login, and shows that it is the proxy.
const PROXY_USER: &str = "allod-user";
const PROXY_SECRET: &str = "allod-proxy-secret";
/// A session ends after a long working day, however busy it is.
const SESSION_MAX: Duration = Duration::from_secs(14 * 3_600);
/// Sessions of one login, so that nobody can push out those of another.
const SESSIONS_MAX: usize = 8;
/// The size of the form for signing in, and the time for sending it.
const FORM_MAX_BYTES: usize = 4_096;
const FORM_WITHIN: Duration = Duration::from_secs(10);

/// All sessions. The page forgets them when the node is locked.
#[derive(Default)]
struct Sessions(Mutex<Vec<Session>>);

struct Session {
    id: String,
    employee: Arc<Employee>,
    /// A session that the proxy began counts only while the proxy names its login.
    is_of_proxy: bool,
    began: Moment,
    clicked: Moment,
}

/// A time on both clocks. The monotonic one stops while a computer sleeps, and the wall clock can
/// be set back.
#[derive(Clone, Copy)]
struct Moment(Instant, SystemTime);

impl Moment {
    fn now() -> Self {
        Self(Instant::now(), SystemTime::now())
    }

    fn elapsed(self) -> Duration {
        self.0.elapsed().max(self.1.elapsed().unwrap_or_default())
    }
}

impl Sessions {
    /// Begins a session, and returns its cookie. A role that this program does not know gets none.
    fn begin(&self, login: LoginJson, is_of_proxy: bool) -> Option<String> {
        let role = login.role.known()?;
        let id = letters();
        let now = Moment::now();
        let employee = Employee {
            login: login.login,
            name: login.name,
            role,
            token: letters(),
            said: Mutex::default(),
        };
        let mut sessions = locked(&self.0);
        let own = Vec::from_iter(
            (0..sessions.len()).filter(|at| sessions[*at].employee.login == employee.login),
        );
        if own.len() >= SESSIONS_MAX {
            sessions.remove(own[0]);
        }
        let cookie = format!("{COOKIE_NAME}={id}; Path=/; Secure; HttpOnly; SameSite=Strict");
        sessions.push(Session {
            id,
            employee: Arc::new(employee),
            is_of_proxy,
            began: now,
            clicked: now,
        });
        Some(cookie)
    }

    /// The employee of a request's cookie, and whether the proxy began that session.
    fn find(&self, headers: &HeaderMap, is_click: bool) -> Option<(Arc<Employee>, bool)> {
        let id = cookie(headers, COOKIE_NAME)?;
        let mut sessions = locked(&self.0);
        sessions.retain(|session| {
            session.clicked.elapsed() < IDLE_MAX && session.began.elapsed() < SESSION_MAX
        });
        let session = sessions.iter_mut().find(|session| same(&session.id, id))?;
        if is_click {
            session.clicked = Moment::now();
        }
        Some((Arc::clone(&session.employee), session.is_of_proxy))
    }

    fn end(&self, headers: &HeaderMap) {
        if let Some(id) = cookie(headers, COOKIE_NAME) {
            locked(&self.0).retain(|session| !same(&session.id, id));
        }
    }
}

struct Door {
    page: Page,
    guesses: Guesses,
    /// The declared paths of all screens.
    routes: Vec<String>,
}

impl Page {
    /// Routes the screens for a company's employees. Whoever was signed in before is signed out.
    pub fn for_staff(&self) -> Router {
        locked(&self.kept::<Sessions>().0).clear();
        let routes = self.features().routes();
        let door = Arc::new(Door {
            page: self.clone(),
            guesses: Guesses::default(),
            routes: routes.paths().to_vec(),
        });
        let screens = self.router_of(
            routes
                .router
                .route_layer(middleware::from_fn_with_state(self.clone(), by_role)),
        );
        let screens = screens.layer(middleware::from_fn_with_state(door, guard));
        if self.server().shards.get().is_some() {
            super::shards::around(screens, self.clone())
        } else {
            screens
        }
    }
}

/// Refuses a route that the employee's role does not allow, and records the attempt.
async fn by_role(
    State(page): State<Page>,
    route: MatchedPath,
    request: Request,
    next: Next,
) -> Response {
    let employee = request.extensions().get::<Arc<Employee>>();
    let is_allowed = match employee {
        Some(employee) => roles::allows(employee.role, request.method(), route.as_str()),
        None => roles::PUBLIC.contains(&route.as_str()),
    };
    if is_allowed {
        return next.run(request).await;
    }
    if let Some(employee) = employee {
        let attempt =
            AuditAttempt::new(format!("{} {}", request.method(), route.as_str())).refused(true);
        let client = page
            .client()
            .with_fresh_scope()
            .with_login(Some(employee.login.clone()));
        // The answer is the same if the attempt can't be recorded.
        let _ = client.call(attempt).await;
    }
    notice(StatusCode::FORBIDDEN, "staff-forbidden")
}

async fn guard(State(door): State<Arc<Door>>, request: Request, next: Next) -> Response {
    let method = request.method().clone();
    let lease = door.page.auth().lease.get().filter(|it| it.is_on_shard());
    let answer = door.page.locale().scope(async {
        if method.is_safe() && roles::PUBLIC.contains(&request.uri().path()) {
            return next.run(request).await;
        }
        let Some(lease) = lease else {
            return door.answer(request, next).await;
        };
        let answer =
            allod_client::lease::run_under_lease(lease, &method, door.answer(request, next)).await;
        answer.unwrap_or_else(|failure| not_serving(&failure, &method))
    });
    let mut response = with_policy(answer.await);
    // Older tablets say where a form comes from only in `Origin`, which a stricter policy would
    // hide.
    response
        .headers_mut()
        .insert(REFERRER_POLICY, HeaderValue::from_static("same-origin"));
    response
}

impl Door {
    async fn answer(&self, request: Request, next: Next) -> Response {
        let headers = request.headers().clone();
        let is_safe = request.method().is_safe();
        let path = request.uri().path().to_owned();
        let sessions = self.page.kept::<Sessions>();
        if !is_safe && !is_from_our_page(&headers) {
            return notice(StatusCode::FORBIDDEN, "staff-foreign");
        }
        let named = match self.named_by_proxy(&headers).await {
            Ok(named) => named,
            Err(error) => return refused("/", &error, "staff-proxy-refused"),
        };
        if path == SIGN_IN && named.is_none() {
            let then = FormData::of_query(request.uri()).then();
            return if is_safe {
                form(StatusCode::OK, &then, None)
            } else {
                self.sign_in(request, &then).await
            };
        }
        let is_click = !headers.contains_key(BY_ITSELF) && path != "/live" && path != SIGN_IN;
        let session = sessions
            .find(&headers, is_click)
            .filter(|(employee, is_of_proxy)| match &named {
                Some(login) => login.login == employee.login,
                None => !is_of_proxy,
            });
        let employee = match session {
            Some((employee, _)) if path != SIGN_IN => employee,
            _ if !is_safe => return form(StatusCode::FORBIDDEN, "/", None),
            _ => {
                return match named.and_then(|login| sessions.begin(login, true)) {
                    Some(cookie) => welcome(cookie),
                    None => form(StatusCode::FORBIDDEN, &request.uri().to_string(), None),
                };
            }
        };
        report(request.extensions(), Stage::Admitted);
        if let Err(error) = confirm(&self.page, &employee).await {
            return refused("/", &error, "staff-ended");
        }
        if !is_safe && !token_of(request.uri()).is_some_and(|sent| same(sent, &employee.token)) {
            return notice(StatusCode::FORBIDDEN, "staff-foreign");
        }
        if path == SIGN_OUT && !is_safe {
            sessions.end(&headers);
            return go(SIGN_IN);
        }
        self.screen(request, next, employee).await
    }

    /// The answer of a screen, without the controls that the role can't use. A stream ends with its
    /// login.
    async fn screen(&self, mut request: Request, next: Next, employee: Arc<Employee>) -> Response {
        request.extensions_mut().insert(Arc::clone(&employee));
        let (mut head, body) = next.run(request).await.into_parts();
        if body.size_hint().exact().is_none() {
            let page = self.page.clone();
            let pieces = body.into_data_stream().then(move |piece| {
                let page = page.clone();
                let employee = Arc::clone(&employee);
                async move {
                    confirm(&page, &employee)
                        .await
                        .map_err(|_| io::Error::from(io::ErrorKind::PermissionDenied))?;
                    piece.map_err(io::Error::other)
                }
            });
            return Response::from_parts(head, Body::from_stream(pieces));
        }
        let is_html = head
            .headers
            .get(CONTENT_TYPE)
            .is_some_and(|kind| kind.as_bytes().starts_with(b"text/html"));
        if !is_html || head.headers.contains_key(CONTENT_DISPOSITION) {
            return Response::from_parts(head, body);
        }
        let whole = to_bytes(body, usize::MAX).await.unwrap_or_default();
        head.headers.remove(CONTENT_LENGTH);
        let offered = offered::only_for(
            employee.role,
            &self.routes,
            &String::from_utf8_lossy(&whole),
        );
        Response::from_parts(head, offered.into())
    }

    /// The login that the proxy names. A name without a secret is anybody's claim, and is ignored.
    async fn named_by_proxy(&self, headers: &HeaderMap) -> Result<Option<LoginJson>, ClientError> {
        // A proxy that adds its header to the caller's own would otherwise let the caller choose.
        let only = |name| match Vec::from_iter(headers.get_all(name))[..] {
            [] => None,
            [value] => Some(String::from_utf8_lossy(value.as_bytes())),
            _ => Some("".into()),
        };
        let Some((name, secret)) = only(PROXY_USER).zip(only(PROXY_SECRET)) else {
            return Ok(None);
        };
        self.page
            .client()
            .call(CheckLogin::new(&*name).proxy_secret(Secret::new(&secret)))
            .await
            .map(Some)
    }

    async fn sign_in(&self, request: Request, then: &str) -> Response {
        let (head, body) = request.into_parts();
        let from = head.extensions.get::<CallerAddress>().copied();
        let headers = head.headers.clone();
        let body = tokio::time::timeout(FORM_WITHIN, to_bytes(body, FORM_MAX_BYTES)).await;
        let Some(CallerAddress(from)) = from else {
            return go(SIGN_IN);
        };
        let Ok(Ok(body)) = body else {
            return go(SIGN_IN);
        };
        report(&head.extensions, Stage::Complete);
        let Ok(sent) = FormData::from_request(Request::from_parts(head, body.into()), &()).await
        else {
            return go(SIGN_IN);
        };
        let name = sent.one("name");
        let Some(_under_way) = self.guesses.attempt(from, name, Instant::now()) else {
            return form(StatusCode::TOO_MANY_REQUESTS, then, Some("staff-wait"));
        };
        let login = match self
            .page
            .client()
            .call(CheckLogin::new(name).password(sent.secret("password")))
            .await
        {
            Ok(login) => login,
            Err(error) => return refused(then, &error, "staff-wrong"),
        };
        self.guesses.was_right(from, name);
        let sessions = self.page.kept::<Sessions>();
        sessions.end(&headers);
        match sessions.begin(login, false) {
            Some(cookie) => ([(SET_COOKIE, cookie)], go(then)).into_response(),
            None => form(StatusCode::FORBIDDEN, then, Some("staff-wrong")),
        }
    }
}

/// Tells the port how far a request has come.
fn report(request: &Extensions, stage: Stage) {
    if let Some(Progress(tell)) = request.get::<Progress>() {
        tell(stage);
    }
}

/// Fails unless the login still works. The engine checks that before any command of an employee.
async fn confirm(page: &Page, employee: &Employee) -> Result<(), ClientError> {
    page.client()
        .with_fresh_scope()
        .with_login(Some(employee.login.clone()))
        .call(ListStaff::new())
        .await
        .map(drop)
}

/// Whether the browser says that a form is one of ours. A proxy may change `Host`, so the newer
/// header decides.
fn is_from_our_page(headers: &HeaderMap) -> bool {
    let text = |name| headers.get(name).and_then(|value| value.to_str().ok());
    match (
        text(SEC_FETCH_SITE),
        text(ORIGIN).and_then(|origin| origin.split_once("://")),
    ) {
        (Some(site), _) => site == "same-origin",
        (None, origin) => origin.is_some_and(|(_, host)| Some(host) == text(HOST)),
    }
}

/// The screen for a login that the node did not confirm. `wrong` is said if the login itself is the
/// reason.
fn refused(then: &str, error: &ClientError, wrong: &'static str) -> Response {
    match error {
        ClientError::Rejected(error) if error.code == Code::Unauthorized => {
            form(StatusCode::FORBIDDEN, then, Some(wrong))
        }
        ClientError::Rejected(error) if error.code == Code::Locked => {
            notice(StatusCode::LOCKED, "staff-locked")
        }
        _ => notice(StatusCode::SERVICE_UNAVAILABLE, "staff-away"),
    }
}

/// The form for signing in. It does not even name the company.
fn form(status: StatusCode, then: &str, wrong: Option<&'static str>) -> Response {
    let content = html! {
        (heading("staff-sign-in", "staff-sign-in-lead"))
        form.part method="post" action=(Url::new(SIGN_IN).with_param("then", then).as_str()) {
            @if let Some(wrong) = wrong { p.late #said role="alert" { (say(wrong)) } }
            (Field { complete: "username", ..Field::text("name", "staff-name", "") }.checked(wrong.is_some()))
            (Field::passphrase("password", "staff-password"))
            (submit("staff-sign-in"))
        }
    };
    bare(status, "staff-sign-in", &content)
}

/// The first screen of somebody whom the proxy names. It leads to Today, so that a link on another
/// site reads nothing in their name.
fn welcome(cookie: String) -> Response {
    let content = html! { h1 { "Allod" } (link_line("/", "page-go-on")) };
    (
        [(SET_COOKIE, cookie), (REFRESH, "0; url=/".to_owned())],
        bare(StatusCode::OK, "Allod".to_owned(), &content),
    )
        .into_response()
}

fn notice(status: StatusCode, id: &'static str) -> Response {
    bare(
        status,
        id,
        &html! { (heading(id, say(format!("{id}-lead")))) (action_to("/", "page-back-today")) },
    )
}
