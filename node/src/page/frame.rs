//! The frame around each screen, and what several screens are made of.

use axum::{
    extract::{FromRequestParts, Path, State, rejection::PathRejection},
    http::{
        StatusCode,
        header::{CONTENT_TYPE, REFRESH},
        request::Parts,
    },
    response::{IntoResponse, Redirect, Response},
};
use maud::{Markup, PreEscaped, Render, html};
use serde_json::{Value, json};

use super::{
    Page,
    document::{LOGO, document},
    door::{Guest, IDLE_MAX},
    json::text,
    speech::{Speech, bdi},
};
use crate::{
    client::{Body, ClientError, Url},
    messages::Facts,
};

/// The names below `/companies` that are screens, and not companies.
const SCREENS: [&str; 4] = ["find", "found", "search", "add"];

/// The places that are always in sight.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Room {
    Today,
    Data,
    Companies,
    Settings,
}

impl Room {
    const ALL: [(Self, &'static str, &'static str); 4] = [
        (Self::Today, "/", "page-place-today"),
        (Self::Data, "/data", "page-place-data"),
        (Self::Companies, "/companies", "page-place-companies"),
        (Self::Settings, "/settings", "page-place-settings"),
    ];
}

/// A page that could not be made: what is shown instead.
pub struct Trouble(Box<Response>);

impl IntoResponse for Trouble {
    fn into_response(self) -> Response {
        *self.0
    }
}

impl From<Response> for Trouble {
    fn from(response: Response) -> Self {
        Self(Box::new(response))
    }
}

/// What a screen's function gives.
pub type Shown = Result<Response, Trouble>;

/// No such page.
pub async fn nothing_there(guest: Guest) -> Response {
    let speech = &guest.speech;
    let content = html! {
        div.top { h1 { (speech.word("page-nothing-there")) } }
        div.actions { a.button href="/" { (speech.word("page-back-today")) } }
    };
    guest.screen(Room::Today, &speech.text("page-nothing-there", []), &content).with_status(StatusCode::NOT_FOUND)
}

trait WithStatus {
    fn with_status(self, status: StatusCode) -> Self;
}

impl WithStatus for Response {
    fn with_status(mut self, status: StatusCode) -> Self {
        *self.status_mut() = status;
        self
    }
}

impl Guest {
    fn framed(&self, room: Room, class: &str, title: &str, content: &Markup) -> Response {
        let speech = &self.speech;
        let body = html! {
            a.skip href="#page" { (speech.word("page-skip")) }
            header.rail {
                a.brand href="/" aria-label=(speech.text("page-home", [])) { (PreEscaped(LOGO)) "Allod" }
                nav.places aria-label=(speech.text("page-places", [])) {
                    ul {
                        @for (each, path, id) in Room::ALL {
                            li { a href=(path) aria-current=[(each == room).then_some("page")] { (speech.word(id)) } }
                        }
                    }
                }
                form.lock method="post" action=(self.to("/lock")) { button.plain { (speech.word("page-lock")) } }
            }
            main #page tabindex="-1" data-stopped=(speech.text("page-stopped", [])) {
                @if let Some(said) = &self.said { p.said #said role="status" { (said) } }
                (content)
            }
            script src="/page.js" {}
        };
        // The browser leaves the screen when the page closes, with scripts off too.
        let closes = format!("{}; url={}", IDLE_MAX.as_secs() + 5, self.opening());
        ([(REFRESH, closes)], document(StatusCode::OK, speech.lang(), title, class, &body)).into_response()
    }

    /// The same guest on a screen about this peer, so that a person is not called "it".
    pub async fn about(mut self, peer: &str) -> Self {
        self.speech.of_person =
            self.get(&Url::new("/v1/peers").part(peer)).await.is_ok_and(|peer| peer["kind"] == "person");
        self
    }

    /// A screen with its places.
    pub fn screen(&self, room: Room, title: &str, content: &Markup) -> Response {
        self.framed(room, "frame", title, content)
    }

    /// A screen that asks one thing: on a phone the places are out of the way.
    pub fn question(&self, room: Room, title: &str, content: &Markup) -> Response {
        self.framed(room, "frame asking", title, content)
    }

    /// Where a form is sent: with the token, without which nothing is changed.
    #[must_use]
    pub fn to(&self, path: &str) -> String {
        format!("{path}{}token={}", if path.contains('?') { '&' } else { '?' }, self.token)
    }

    /// The API, for work that the page shares with the command line.
    pub fn client(&self) -> &crate::client::Client {
        &self.page.0.client
    }

    /// Asks the API.
    ///
    /// # Errors
    /// The page that says what went wrong.
    pub async fn get(&self, url: &Url) -> Result<Value, Trouble> {
        self.page.0.client.get(url).await.map_err(|error| self.trouble(&error))
    }

    /// All items of a listing, page by page, up to a number that a page can show.
    ///
    /// # Errors
    /// As [`Guest::get`].
    pub async fn all(&self, url: &Url, most: usize) -> Result<Vec<Value>, Trouble> {
        let mut items = Vec::new();
        let mut after: Option<String> = None;
        while items.len() < most {
            let mut answer = self.get(&url.clone().with("limit", "1000").with_some("after", after.as_deref())).await?;
            if let Value::Array(page) = answer["items"].take() {
                items.extend(page);
            }
            match answer["next"].as_str() {
                Some(next) => after = Some(next.to_owned()),
                None => break,
            }
        }
        Ok(items)
    }

    /// Asks the API to do something.
    ///
    /// # Errors
    /// As [`Guest::get`].
    pub async fn post(&self, url: &Url, body: Value) -> Result<Value, Trouble> {
        self.try_post(url, body).await.map_err(|error| self.trouble(&error))
    }

    /// As [`Guest::post`], for a screen that has something better to say.
    ///
    /// # Errors
    /// What the API said.
    pub async fn try_post(&self, url: &Url, body: Value) -> Result<Value, ClientError> {
        self.page.0.client.clone().speaking(self.speech.lang()).post(url, body).await
    }

    /// As [`Guest::post`], with another method and body.
    ///
    /// # Errors
    /// What the API said.
    pub async fn call(&self, method: hyper::Method, url: &Url, body: Body) -> Result<Value, ClientError> {
        self.page.0.client.call(method, url, body, crate::client::IMPORT_DEADLINE).await
    }

    /// What went wrong, what is safe, and what to do.
    pub fn trouble(&self, error: &ClientError) -> Trouble {
        let speech = &self.speech;
        let (id, why) = match error {
            ClientError::Answered(error) if error["code"] == "locked" => {
                return Redirect::to(&self.opening()).into_response().into();
            }
            ClientError::Answered(error) => {
                // The title says all there is to say about something that is gone; the terminal's sentence would add ids.
                (trouble_of(text(&error["code"])), (error["code"] != "not_found").then(|| self.reason(error)))
            }
            ClientError::NotRunning if self.page.0.first.is_under_way() => {
                return Redirect::to("/first").into_response().into();
            }
            ClientError::NotRunning | ClientError::Refused(_) => ("page-trouble-stopped", None),
            ClientError::Silent(_) | ClientError::Broken(_) => ("page-trouble-silent", None),
        };
        let content = html! {
            div.top { h1 { (speech.word(id)) } }
            div.note.bad role="alert" {
                @if let Some(why) = why { p { b { (bdi(&why)) } } }
                p { (speech.word("page-trouble-safe")) }
            }
            div.actions { a.button href="/" { (speech.word("page-back-today")) } }
        };
        let mut shown = self.screen(Room::Today, &speech.text(id, []), &content);
        *shown.status_mut() = if id == "page-trouble-gone" { StatusCode::NOT_FOUND } else { StatusCode::BAD_GATEWAY };
        shown.into()
    }

    /// The first of the two lines that the terminal would show: what happened.
    #[must_use]
    pub fn reason(&self, error: &Value) -> String {
        let known = error["id"].as_str().and_then(|id| self.speech.terminal(id, &Facts::of_json(&error["facts"])));
        known.unwrap_or_else(|| text(&error["message"]).to_owned())
    }

    /// Asks the API to do something. Returns whether it did; if it refused, the next page says why.
    pub async fn post_or_say(&self, url: &Url, body: Value) -> Result<bool, Trouble> {
        match self.try_post(url, body).await {
            Ok(_) => Ok(true),
            Err(ClientError::Answered(error)) if error["code"] != "locked" => {
                self.say_next(html! { span.late { (self.reason(&error)) } });
                Ok(false)
            }
            Err(error) => Err(self.trouble(&error)),
        }
    }
}

fn trouble_of(code: &str) -> &'static str {
    match code {
        "not_found" => "page-trouble-gone",
        "unreachable" => "page-trouble-away",
        "damaged" | "forked" => "page-trouble-damaged",
        _ => "page-trouble-refused",
    }
}

/// The way back.
pub fn back(path: &str, name: impl Render) -> Markup {
    html! { a.back href=(path) { (name) } }
}

/// The places inside one place.
pub fn local(speech: &Speech, label: &str, here: &str, places: &[(&str, &str)]) -> Markup {
    html! {
        nav.local aria-label=(speech.text(label, [])) {
            @for (path, id) in places {
                a href=(path) aria-current=[(*path == here).then_some("page")] { (speech.word(id)) }
            }
        }
    }
}

/// A stroke for each thing that a company has.
pub fn tally(count: usize) -> Markup {
    html! { span.tally aria-hidden="true" { @for _ in 0..count.min(8) { i {} } } }
}

/// A company's name as a link to its page.
pub fn company(peer: &str) -> Markup {
    html! { a href=(company_path(peer)) { (bdi(peer)) } }
}

/// The page of a company.
#[must_use]
pub fn company_path(peer: &str) -> String {
    // A browser takes two names for steps between folders, and a few are screens.
    // No name begins with a space, and `Named` takes it away again.
    let is_taken = matches!(peer, "." | "..") || SCREENS.contains(&peer);
    let name = if is_taken { format!(" {peer}") } else { peer.to_owned() };
    Url::new("/companies").part(&name).as_str().to_owned()
}

/// The company that an address made by [`company_path`] names.
pub struct Named(pub String);

impl FromRequestParts<Page> for Named {
    type Rejection = PathRejection;

    async fn from_request_parts(parts: &mut Parts, page: &Page) -> Result<Self, PathRejection> {
        Path::<String>::from_request_parts(parts, page).await.map(|name| Self(name.trim_start().to_owned()))
    }
}

/// A form that searches the list at `path`.
pub fn search_form(speech: &Speech, path: &str, [label, example]: [&str; 2], value: &str) -> Markup {
    html! {
        form.search role="search" action=(path) {
            input type="search" name="q" value=(value) aria-label=(speech.text(label, [])) placeholder=(speech.text(example, []));
            button { (speech.word("page-search")) }
        }
    }
}

/// A field to type into.
pub struct Field<'f> {
    pub name: &'f str,
    pub label: Markup,
    pub kind: &'f str,
    pub complete: &'f str,
    pub value: &'f str,
}

impl Field<'_> {
    /// The field; if it is wrong, with the focus and tied to the sentence `#said` that says why.
    pub fn checked(&self, is_wrong: bool) -> Markup {
        html! {
            div.field {
                label for=(self.name) { (self.label) }
                input type=(self.kind) id=(self.name) name=(self.name) autocomplete=(self.complete) value=(self.value)
                    autofocus[is_wrong] aria-invalid=[is_wrong.then_some("true")] aria-describedby=[is_wrong.then_some("said")];
            }
        }
    }
}

impl Render for Field<'_> {
    fn render(&self) -> Markup {
        self.checked(false)
    }
}

/// What a form sent.
#[derive(Default)]
pub struct Sent(Vec<(String, String)>);

impl Drop for Sent {
    fn drop(&mut self) {
        self.0.iter_mut().for_each(|(_, value)| zeroize::Zeroize::zeroize(value));
    }
}

impl From<Vec<(String, String)>> for Sent {
    fn from(pairs: Vec<(String, String)>) -> Self {
        Self(pairs)
    }
}

impl Sent {
    /// The value of a field; empty if it was left out.
    #[must_use]
    pub fn one(&self, name: &str) -> &str {
        self.exact(name).trim()
    }

    /// The same with the spaces around it, which are part of a passphrase.
    #[must_use]
    pub fn exact(&self, name: &str) -> &str {
        self.0.iter().find(|(known, _)| known == name).map_or("", |(_, value)| value)
    }

    /// The new passphrase that was typed twice.
    ///
    /// # Errors
    /// The id of the sentence that says what is wrong.
    pub fn new_passphrase(&self) -> Result<&str, &'static str> {
        match self.exact("p1") {
            "" => Err("page-passphrase-none"),
            typed if typed != self.exact("p2") => Err("page-passphrase-differs"),
            typed => Ok(typed),
        }
    }

    /// All values of a name: what was ticked.
    #[must_use]
    pub fn all(&self, name: &str) -> Vec<&str> {
        self.0.iter().filter(|(known, _)| known == name).map(|(_, value)| value.as_str()).collect()
    }

    /// All that is there.
    #[must_use]
    pub fn pairs(&self) -> &[(String, String)] {
        &self.0
    }
}

impl<S: Send + Sync> axum::extract::FromRequest<S> for Sent {
    type Rejection = Response;

    async fn from_request(request: axum::extract::Request, state: &S) -> Result<Self, Response> {
        let form = axum::Form::<Vec<(String, String)>>::from_request(request, state).await;
        form.map(|axum::Form(pairs)| Self(pairs)).map_err(IntoResponse::into_response)
    }
}

/// The stylesheet, the script and the icon: nothing of the person is in them.
pub async fn asset(State(_): State<Page>, uri: axum::http::Uri) -> Response {
    let (kind, text) = match uri.path() {
        "/style.css" => ("text/css; charset=utf-8", include_str!("style.css")),
        "/page.js" => ("text/javascript; charset=utf-8", include_str!("page.js")),
        _ => ("image/svg+xml", include_str!("icon.svg")),
    };
    ([(CONTENT_TYPE, kind)], text).into_response()
}

/// An empty body for what has no options.
#[must_use]
pub fn nothing() -> Value {
    json!({})
}
