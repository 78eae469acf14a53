//! Serves a company's page to its employees, on a port of their own.
//!
//! A request passes [`guard`], which finds its session and has the node confirm the login, and then
//! [`enforce_role`]. The sessions of the computer's own page are not valid here, and these are not valid
//! there.
//!
//! `/open` is where the screens send somebody who has to authenticate. Here it is the form for
//! signing in, so the screen that unlocks the vault is never reached.

mod login_throttle;
mod role_filter;
mod roles;

use std::{
    borrow::Cow,
    io,
    net::IpAddr,
    sync::{Arc, Mutex},
    time::{Duration, Instant},
};

use allod_api::{AuditAttempt, CheckLogin, ListStaff, LoginJson, Secret, Url};
use allod_client::{
    ClientError,
    staff::{CallerAddress, Progress, Stage},
};
use allod_page::{
    framework::{
        Choice, Field, FormData, Page,
        context::{AUTO_REFRESH_HEADER, IDLE_MAX},
        document::bare_screen,
        employee::{Employee, SIGN_OUT_PATH},
        locked,
        parts::*,
        random_token, redirect,
    },
    server::auth::{
        Moment, SEC_FETCH_SITE, constant_time_eq, find_cookie, form_token, not_serving_screen,
        with_security_headers,
    },
};
use allod_protocol::{back_office::staff::Role, model::refusal::Code};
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

use self::login_throttle::LoginThrottle;

const SIGN_IN_PATH: &str = "/open";
/// With this prefix, a browser takes the cookie only over TLS and from this very host.
const COOKIE_NAME: &str = "__Host-allod";
/// The header in which a proxy names a login.
const PROXY_USER: &str = "allod-user";
/// The header with which a proxy authenticates itself.
const PROXY_SECRET: &str = "allod-proxy-secret";
/// A session ends after a long working day, however busy it is.
const SESSION_LIFETIME: Duration = Duration::from_hours(14);
/// The most sessions of one login. The limit is per login, so that nobody can evict another's.
const SESSIONS_PER_LOGIN_MAX: usize = 8;
/// The largest body of the form for signing in.
const FORM_MAX_BYTES: usize = 4_096;
/// How long a client may take to send that body.
const FORM_TIMEOUT: Duration = Duration::from_secs(10);

/// All sessions. The page forgets them when the node is locked.
#[derive(Default)]
struct Sessions(Mutex<Vec<Session>>);

#[derive(Clone)]
struct Session {
    id: String,
    employee: Arc<Employee>,
    method: SignInMethod,
    started_at: Moment,
    last_click: Moment,
}

/// How an employee has signed in.
#[derive(Clone, Copy, PartialEq, Eq)]
enum SignInMethod {
    Password,
    /// With a password, on the counter's tablet.
    PasswordAtCounter,
    /// The session is valid only while the proxy names its login.
    Proxy,
}

impl Session {
    fn has_expired(&self) -> bool {
        self.ends_after(self.last_click.elapsed(), self.started_at.elapsed())
    }

    /// Whether it is over once it has been `idle` for that long, and is that `old`.
    fn ends_after(&self, idle: Duration, old: Duration) -> bool {
        old >= SESSION_LIFETIME || (idle >= IDLE_MAX && !self.employee.is_at_counter)
    }

    /// Whether a request may use this session, given the login that the proxy names in it.
    fn is_valid_with(&self, proxy_login: Option<&LoginJson>) -> bool {
        match proxy_login {
            Some(login) => login.login == self.employee.login,
            None => self.method != SignInMethod::Proxy,
        }
    }
}

impl Sessions {
    /// Starts a session, and returns its cookie. A role that this program does not know gets none.
    fn start(&self, login: LoginJson, method: SignInMethod) -> Option<String> {
        let role = login.role.known()?;
        let id = random_token();
        let now = Moment::now();
        let employee = Employee {
            login: login.login,
            name: login.name,
            role,
            // An owner's session can change everything, so it is never left open.
            is_at_counter: method == SignInMethod::PasswordAtCounter && role != Role::Owner,
            token: random_token(),
            flash: Mutex::default(),
        };

        let mut sessions = locked(&self.0);
        let has_same_login = |session: &Session| session.employee.login == employee.login;
        let count = sessions
            .iter()
            .filter(|session| has_same_login(session))
            .count();
        if count >= SESSIONS_PER_LOGIN_MAX
            && let Some(oldest) = sessions.iter().position(has_same_login)
        {
            sessions.remove(oldest);
        }

        let cookie = format!("{COOKIE_NAME}={id}; Path=/; Secure; HttpOnly; SameSite=Strict");
        sessions.push(Session {
            id,
            employee: Arc::new(employee),
            method,
            started_at: now,
            last_click: now,
        });
        Some(cookie)
    }

    /// Finds the session of a request's cookie, unless it has expired. A click extends it.
    fn find(&self, headers: &HeaderMap, is_click: bool) -> Option<Session> {
        let id = find_cookie(headers, COOKIE_NAME)?;
        let mut sessions = locked(&self.0);
        sessions.retain(|session| !session.has_expired());

        let session = sessions
            .iter_mut()
            .find(|session| constant_time_eq(&session.id, id))?;
        if is_click {
            session.last_click = Moment::now();
        }
        Some(session.clone())
    }

    /// Ends the session of a request's cookie, if there is one.
    fn end(&self, headers: &HeaderMap) {
        if let Some(id) = find_cookie(headers, COOKIE_NAME) {
            locked(&self.0).retain(|session| !constant_time_eq(&session.id, id));
        }
    }
}

/// The state with which the requests of employees are authenticated.
struct Authenticator {
    page: Page,
    throttle: LoginThrottle,
    /// The declared paths of all screens.
    routes: Vec<String>,
}

/// Routes the screens for a company's employees. Whoever was signed in before is signed out.
pub fn router(page: &Page) -> Router {
    locked(&page.screen_state::<Sessions>().0).clear();

    let routes = page.routes();
    let authenticator = Arc::new(Authenticator {
        page: page.clone(),
        throttle: LoginThrottle::default(),
        routes: routes.paths().to_vec(),
    });
    let role_check = middleware::from_fn_with_state(page.clone(), enforce_role);
    page.build_router(routes.router.route_layer(role_check))
        .layer(middleware::from_fn_with_state(authenticator, guard))
}

/// Refuses a route that the employee's role does not allow, and records the attempt.
async fn enforce_role(
    State(page): State<Page>,
    route: MatchedPath,
    request: Request,
    next: Next,
) -> Response {
    let employee = request.extensions().get::<Arc<Employee>>();
    let is_allowed = match employee {
        Some(employee) => roles::allows(employee.role, request.method(), route.as_str()),
        None => roles::PUBLIC_PATHS.contains(&route.as_str()),
    };
    if is_allowed {
        return next.run(request).await;
    }

    if let Some(employee) = employee {
        let attempt =
            AuditAttempt::new(format!("{} {}", request.method(), route.as_str())).refused(true);
        let client = page
            .client()
            .clone()
            .with_login(Some(employee.login.clone()));
        // The answer is the same if the attempt can't be recorded.
        let _ = client.call(attempt).await;
    }
    Denial::Forbidden.into_response()
}

/// The middleware that authenticates each request, and adds the security headers to its response.
async fn guard(
    State(authenticator): State<Arc<Authenticator>>,
    request: Request,
    next: Next,
) -> Response {
    let locale = authenticator.page.locale();
    let response = locale.scope(authenticator.handle(request, next)).await;
    let mut response = with_security_headers(response);

    // Older tablets say where a form comes from only in `Origin`, which a stricter policy would
    // hide.
    response
        .headers_mut()
        .insert(REFERRER_POLICY, HeaderValue::from_static("same-origin"));
    response
}

impl Authenticator {
    /// Serves public files to anybody. All else needs a login and, on a shard, the node's lease.
    async fn handle(&self, request: Request, next: Next) -> Response {
        let method = request.method().clone();
        if method.is_safe() && roles::PUBLIC_PATHS.contains(&request.uri().path()) {
            return next.run(request).await;
        }

        let lease = self
            .page
            .auth()
            .lease
            .get()
            .filter(|lease| lease.is_on_shard());
        let response = self.authenticate(request, next);
        match lease {
            Some(lease) => {
                allod_runtime::lease::responses::run_under_lease(lease, &method, response)
                    .await
                    .unwrap_or_else(|failure| not_serving_screen(&failure, &method))
            }
            None => response.await,
        }
    }

    /// Passes a request with a valid session on to its screen, and has anybody else sign in.
    async fn authenticate(&self, request: Request, next: Next) -> Response {
        let headers = request.headers().clone();
        let is_safe = request.method().is_safe();
        let path = request.uri().path().to_owned();
        let sessions = self.page.screen_state::<Sessions>();
        if !is_safe && !is_same_origin(&headers) {
            return Denial::CrossSite.into_response();
        }

        let proxy_login = match self.check_proxy_login(&headers).await {
            Ok(login) => login,
            Err(error) => return login_error_screen("/", &error, "staff-proxy-refused"),
        };
        if path == SIGN_IN_PATH && proxy_login.is_none() {
            let return_path = FormData::from_query(request.uri()).return_path();
            return if is_safe {
                sign_in_screen(StatusCode::OK, &return_path, None)
            } else {
                self.sign_in(request, &return_path).await
            };
        }

        let is_click =
            !headers.contains_key(AUTO_REFRESH_HEADER) && path != "/live" && path != SIGN_IN_PATH;
        let session = sessions
            .find(&headers, is_click)
            .filter(|session| session.is_valid_with(proxy_login.as_ref()));
        let employee = match session {
            Some(session) if path != SIGN_IN_PATH => session.employee,
            _ => return respond_without_session(&sessions, &request, proxy_login),
        };

        report_progress(request.extensions(), Stage::Admitted);
        if let Err(error) = require_active_login(&self.page, &employee).await {
            return login_error_screen("/", &error, "staff-ended");
        }
        let has_token =
            form_token(request.uri()).is_some_and(|token| constant_time_eq(token, &employee.token));
        if !is_safe && !has_token {
            return Denial::CrossSite.into_response();
        }

        if path == SIGN_OUT_PATH && !is_safe {
            sessions.end(&headers);
            return redirect(SIGN_IN_PATH);
        }
        self.run_screen(request, next, employee).await
    }

    /// Runs a screen for this employee, and removes the controls that the role can't use.
    async fn run_screen(
        &self,
        mut request: Request,
        next: Next,
        employee: Arc<Employee>,
    ) -> Response {
        request.extensions_mut().insert(Arc::clone(&employee));
        let (mut head, body) = next.run(request).await.into_parts();

        let is_stream = body.size_hint().exact().is_none();
        if is_stream {
            let body = stream_while_login_active(body, self.page.clone(), employee);
            return Response::from_parts(head, body);
        }

        let is_html = head
            .headers
            .get(CONTENT_TYPE)
            .is_some_and(|kind| kind.as_bytes().starts_with(b"text/html"));
        let is_download = head.headers.contains_key(CONTENT_DISPOSITION);
        if !is_html || is_download {
            return Response::from_parts(head, body);
        }

        let bytes = to_bytes(body, usize::MAX).await.unwrap_or_default();
        let filtered = role_filter::remove_forbidden_controls(
            employee.role,
            &self.routes,
            &String::from_utf8_lossy(&bytes),
        );
        head.headers.remove(CONTENT_LENGTH);
        Response::from_parts(head, filtered.into())
    }

    /// Has the node check the login that the proxy names. A name without a secret is anybody's
    /// claim, and is ignored.
    async fn check_proxy_login(
        &self,
        headers: &HeaderMap,
    ) -> Result<Option<LoginJson>, ClientError> {
        let Some(name) = sole_header_value(headers, PROXY_USER) else {
            return Ok(None);
        };
        let Some(secret) = sole_header_value(headers, PROXY_SECRET) else {
            return Ok(None);
        };

        let check = CheckLogin::new(&*name).proxy_secret(Secret::new(&secret));
        self.page.client().call(check).await.map(Some)
    }

    /// Handles the form for signing in, and redirects to `return_path` if the password is right.
    async fn sign_in(&self, request: Request, return_path: &str) -> Response {
        let headers = request.headers().clone();
        let Some((address, form)) = read_sign_in_form(request).await else {
            return redirect(SIGN_IN_PATH);
        };

        let name = form.value("name");
        let Some(_in_flight) = self
            .throttle
            .try_begin_attempt(address, name, Instant::now())
        else {
            return sign_in_screen(
                StatusCode::TOO_MANY_REQUESTS,
                return_path,
                Some("staff-wait"),
            );
        };
        let check = CheckLogin::new(name).password(form.secret("password"));
        let login = match self.page.client().call(check).await {
            Ok(login) => login,
            Err(error) => return login_error_screen(return_path, &error, "staff-wrong"),
        };
        self.throttle.record_success(address, name);

        let sessions = self.page.screen_state::<Sessions>();
        sessions.end(&headers);
        let method = if form.has("counter") {
            SignInMethod::PasswordAtCounter
        } else {
            SignInMethod::Password
        };
        match sessions.start(login, method) {
            Some(cookie) => ([(SET_COOKIE, cookie)], redirect(return_path)).into_response(),
            None => sign_in_screen(StatusCode::FORBIDDEN, return_path, Some("staff-wrong")),
        }
    }
}

/// Starts a session if the proxy names a login, and otherwise shows the form for signing in. A
/// request that would change something never starts a session.
fn respond_without_session(
    sessions: &Sessions,
    request: &Request,
    proxy_login: Option<LoginJson>,
) -> Response {
    if !request.method().is_safe() {
        return sign_in_screen(StatusCode::FORBIDDEN, "/", None);
    }

    match proxy_login.and_then(|login| sessions.start(login, SignInMethod::Proxy)) {
        Some(cookie) => welcome_screen(cookie),
        None => sign_in_screen(StatusCode::FORBIDDEN, &request.uri().to_string(), None),
    }
}

/// Returns the caller's address and the form for signing in. Returns `None` if the form is too
/// large, too slow or malformed, or if the address is unknown.
async fn read_sign_in_form(request: Request) -> Option<(IpAddr, FormData)> {
    let (head, body) = request.into_parts();
    let body = tokio::time::timeout(FORM_TIMEOUT, to_bytes(body, FORM_MAX_BYTES)).await;
    let CallerAddress(address) = head.extensions.get::<CallerAddress>().copied()?;
    let Ok(Ok(body)) = body else {
        return None;
    };
    report_progress(&head.extensions, Stage::Complete);

    let request = Request::from_parts(head, body.into());
    let form = FormData::from_request(request, &()).await.ok()?;
    Some((address, form))
}

/// Wraps a streamed body, so that it fails at the first chunk after the employee's login has ended.
fn stream_while_login_active(body: Body, page: Page, employee: Arc<Employee>) -> Body {
    let chunks = body.into_data_stream().then(move |chunk| {
        let page = page.clone();
        let employee = Arc::clone(&employee);
        async move {
            if require_active_login(&page, &employee).await.is_err() {
                return Err(io::Error::from(io::ErrorKind::PermissionDenied));
            }
            chunk.map_err(io::Error::other)
        }
    });
    Body::from_stream(chunks)
}

/// Returns a header's value, or an empty one if the header is repeated. A proxy that adds its
/// header to the caller's own would otherwise let the caller choose.
fn sole_header_value<'h>(headers: &'h HeaderMap, name: &str) -> Option<Cow<'h, str>> {
    let mut values = headers.get_all(name).iter();
    let first = values.next()?;
    if values.next().is_some() {
        return Some(Cow::Borrowed(""));
    }
    Some(String::from_utf8_lossy(first.as_bytes()))
}

/// Reports to the listener of the employees' port how far a request has come.
fn report_progress(extensions: &Extensions, stage: Stage) {
    if let Some(Progress(report)) = extensions.get::<Progress>() {
        report(stage);
    }
}

/// Fails unless the login still works. The engine checks that before any command of an employee, so
/// any cheap call will do.
async fn require_active_login(page: &Page, employee: &Employee) -> Result<(), ClientError> {
    page.client()
        .clone()
        .with_login(Some(employee.login.clone()))
        .call(ListStaff::new())
        .await
        .map(drop)
}

/// Whether the browser says that a form is one of ours. A proxy may change `Host`, so
/// `Sec-Fetch-Site` decides if the browser sends it.
fn is_same_origin(headers: &HeaderMap) -> bool {
    let header = |name| headers.get(name).and_then(|value| value.to_str().ok());
    if let Some(site) = header(SEC_FETCH_SITE) {
        return site == "same-origin";
    }

    header(ORIGIN)
        .and_then(|origin| origin.split_once("://"))
        .is_some_and(|(_, host)| Some(host) == header(HOST))
}

/// Renders the screen for a login that the node did not confirm. It shows the message `error_id` if
/// the login itself is the reason.
fn login_error_screen(return_path: &str, error: &ClientError, error_id: &'static str) -> Response {
    match error {
        ClientError::Rejected(error) if error.code == Code::Unauthorized => {
            sign_in_screen(StatusCode::FORBIDDEN, return_path, Some(error_id))
        }
        ClientError::Rejected(error) if error.code == Code::Locked => {
            Denial::Locked.into_response()
        }
        _ => Denial::Unavailable.into_response(),
    }
}

/// Renders the form for signing in. Anybody can see it, so it does not even name the company.
fn sign_in_screen(
    status: StatusCode,
    return_path: &str,
    error_id: Option<&'static str>,
) -> Response {
    let action = Url::new(SIGN_IN_PATH).with_param("then", return_path);
    let name_field = Field {
        autocomplete: "username",
        ..Field::text("name", "staff-name", "")
    };

    let content = html! {
        (headline("staff-sign-in"))
        form.stack method="post" action=(action.as_str()) {
            @if let Some(error_id) = error_id { div #said role="alert" { (Notice::warning(error_id)) } }
            div.fields {
                (name_field.render_invalid_if(error_id.is_some()))
                (Field::passphrase("password", "staff-password"))
            }
            (Choice::checkbox("counter", "counter", "yes").label_with_title("staff-at-counter", "staff-at-counter-how"))
            (submit("staff-sign-in"))
        }
    };
    bare_screen(status, "staff-sign-in", &content)
}

/// Renders the first screen of somebody whom the proxy names. It leads to Today, so that a link on
/// another site reads nothing in their name.
fn welcome_screen(cookie: String) -> Response {
    let content = html! { (headline("staff-sign-in")) (action_row_to("/", "page-go-on")) };
    let headers = [(SET_COOKIE, cookie), (REFRESH, "0; url=/".to_owned())];
    (
        headers,
        bare_screen(StatusCode::OK, "Allod".to_owned(), &content),
    )
        .into_response()
}

/// Why an employee's request is not served, where signing in would not help.
enum Denial {
    /// The role does not allow the route.
    Forbidden,
    /// A form comes from another site, or lacks the session's token.
    CrossSite,
    Locked,
    Unavailable,
}

impl IntoResponse for Denial {
    fn into_response(self) -> Response {
        let (status, title, lead) = match self {
            Self::Forbidden => (
                StatusCode::FORBIDDEN,
                "staff-forbidden",
                "staff-forbidden-lead",
            ),
            Self::CrossSite => (StatusCode::FORBIDDEN, "staff-foreign", "staff-foreign-lead"),
            Self::Locked => (StatusCode::LOCKED, "page-locked-title", "staff-locked-lead"),
            Self::Unavailable => (
                StatusCode::SERVICE_UNAVAILABLE,
                "page-trouble-silent",
                "staff-away-lead",
            ),
        };

        let content = html! { (heading(title, lead)) (action_row_to("/", "page-back-today")) };
        bare_screen(status, title, &content)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn has_expired(role: Role, method: SignInMethod, idle: Duration) -> bool {
        let login = LoginJson {
            login: String::new(),
            name: String::new(),
            role: role.into(),
            since: allod_api::Time(allod_text::time_text::now()),
            off: false,
        };
        let sessions = Sessions::default();
        sessions.start(login, method).unwrap();

        let session = locked(&sessions.0).remove(0);
        session.ends_after(idle, idle)
    }

    #[test]
    fn only_the_counters_tablet_stays_signed_in_while_idle_and_never_for_an_owner() {
        use SignInMethod::{Password, PasswordAtCounter};

        assert!(!has_expired(Role::Serve, PasswordAtCounter, IDLE_MAX));
        assert!(has_expired(
            Role::Serve,
            PasswordAtCounter,
            SESSION_LIFETIME
        ));
        assert!(has_expired(Role::Serve, Password, IDLE_MAX));
        assert!(has_expired(Role::Owner, PasswordAtCounter, IDLE_MAX));
    }
}
