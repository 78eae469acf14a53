//! The web shop of `allod demo`: one basket, a checkout with the real tag, and a list of all that
//! the website has stored.
//!
//! It stands for a website that anybody could run, so it reads nothing that was lent. Two things
//! differ from a real one. Its script opens Ana's page where a real one opens the phone's app, and
//! it has an unguessable name on loopback, since it knows the links to both pages.

use std::{
    collections::VecDeque,
    io,
    sync::{Arc, Mutex},
};

use allod_api::{ShowCheckout, Url};
use allod_client::Client;
use allod_messages::{Lang, locale::Locale};
use allod_page::{
    framework::{FormData, Select, assets::serve_asset, locked, parts::*},
    server::{auth::with_security_headers, bind_loopback, random_host_label, serve_loopback},
};
use allod_text::address::Country;
use axum::{
    Router,
    extract::{DefaultBodyLimit, Request, State},
    http::{
        StatusCode,
        header::{CONTENT_TYPE, HOST},
    },
    middleware::{self, Next},
    response::{IntoResponse, Redirect, Response},
    routing::{get, post},
};
use maud::{DOCTYPE, Html, html};

/// The number of the first order.
const FIRST_ORDER: u32 = 1_042;
/// The most orders that are kept. The oldest make room.
const ORDERS_MAX: usize = 20;
const FORM_MAX_BYTES: usize = 4_096;
const SCRIPT_PATH: &str = "/.well-known/allod.js";
/// The page that takes the place of the phone's app.
const APP_PATH: &str = "/app";
const JAVASCRIPT: &str = "text/javascript; charset=utf-8";

/// The text fields of the checkout: each one's name, label and `autocomplete` value.
const FIELDS: [(&str, &str, &str); 4] = [
    ("name", "demo-web-name", "name"),
    ("street", "demo-web-street", "address-line1"),
    ("postcode", "demo-web-postcode", "postal-code"),
    ("city", "demo-web-city", "address-level2"),
];

/// What the web shop needs of the demo's nodes.
pub struct DemoShopSetup {
    pub lang: Lang,
    /// The client of the company, whose Allod writes the script.
    pub company: Client,
    /// The address of the phone's app, as the company's codes name it.
    pub app: &'static str,
    /// The lasting link to Ana's page.
    pub customer_link: String,
    /// The lasting link to the company's page.
    pub company_link: String,
}

/// The running web shop.
pub struct DemoShop {
    setup: DemoShopSetup,
    /// The value of the `Host` header that it answers to.
    host: String,
    /// The newest comes first.
    orders: Mutex<VecDeque<Order>>,
}

/// All that the website stores of one order.
struct Order {
    number: u32,
    form: FormData,
}

impl DemoShop {
    /// Serves the web shop on loopback until the process ends. Returns its address, which ends in a
    /// slash.
    ///
    /// # Errors
    /// No port is free.
    pub async fn start(setup: DemoShopSetup) -> io::Result<String> {
        let listeners = bind_loopback(0).await?;
        let port = listeners[0].local_addr()?.port();
        let shop = Arc::new(Self {
            setup,
            host: format!("{}.localhost:{port}", random_host_label()),
            orders: Mutex::default(),
        });

        let router = Router::new()
            .route("/", get(show_checkout))
            .route("/orders", post(place_order).get(show_orders))
            .route(APP_PATH, get(show_app))
            .route(SCRIPT_PATH, get(serve_script))
            .route("/demo.js", get(serve_demo_script))
            .route("/style.css", get(serve_asset))
            .layer(DefaultBodyLimit::max(FORM_MAX_BYTES))
            .layer(middleware::from_fn_with_state(Arc::clone(&shop), guard))
            .with_state(Arc::clone(&shop));
        tokio::spawn(serve_loopback(listeners, router));
        Ok(format!("http://{}/", shop.host))
    }

    /// Wraps a page's content in the website's document.
    fn document(&self, title: &'static str, content: Html) -> Response {
        let page = html! {
            (DOCTYPE)
            html lang=(lang().as_str()) data-allod-page=(self.setup.customer_link) {
                head {
                    meta charset="utf-8";
                    meta name="viewport" content="width=device-width, initial-scale=1";
                    title { (say_text(title)) " · " (say_text("demo-shop")) }
                    link rel="stylesheet" href="/style.css";
                }
                body.sheet.bare {
                    aside.demo { (say("demo-web-banner")) }
                    header.rail { a.brand href="/" { (Icon::Shop) (say("demo-shop")) } }
                    main { (content) }
                    script src=(SCRIPT_PATH) {}
                    script src="/demo.js" {}
                }
            }
        };

        let headers = [(CONTENT_TYPE, "text/html; charset=utf-8")];
        (headers, page.into_string()).into_response()
    }
}

/// Answers only to the web shop's own name, in the demo's language.
async fn guard(State(shop): State<Arc<DemoShop>>, request: Request, next: Next) -> Response {
    let host = request.headers().get(HOST);
    if host.is_none_or(|host| *host != shop.host) {
        return StatusCode::NOT_FOUND.into_response();
    }

    let response = Locale::new(shop.setup.lang).scope(next.run(request)).await;
    with_security_headers(response)
}

async fn show_checkout(State(shop): State<Arc<DemoShop>>) -> Response {
    let basket = Row::new("demo-web-product").end(say("demo-web-price"));
    let countries = Country::sorted(lang()).into_iter();
    let country = Select::new("country", "demo-web-country")
        .options(countries.map(|country| (country.code, html! { (country.name(lang())) })))
        .selected("FR");

    let content = html! {
        (headline("demo-web-checkout"))
        (card(rows([basket])))
        form.stack method="post" action="/orders" {
            div.fields {
                @for (name, label, autocomplete) in FIELDS {
                    label.field {
                        span { (say(label)) }
                        input type="text" id=(name) name=(name) autocomplete=(autocomplete) placeholder=" " required;
                    }
                }
                (country)
            }
            div.actions { button #order { (say("demo-web-order")) } }
        }
    };
    shop.document("demo-web-checkout", content)
}

async fn place_order(State(shop): State<Arc<DemoShop>>, form: FormData) -> Redirect {
    let mut orders = locked(&shop.orders);
    let number = orders.front().map_or(FIRST_ORDER, |last| last.number + 1);
    orders.push_front(Order { number, form });
    orders.truncate(ORDERS_MAX);
    Redirect::to("/orders")
}

async fn show_orders(State(shop): State<Arc<DemoShop>>) -> Response {
    let orders = locked(&shop.orders);
    let Some(newest) = orders.front() else {
        return Redirect::to("/").into_response();
    };

    // Without this the browser would withhold the page's cookie, as the link begins at another host.
    let counter = Url::new(&shop.setup.company_link).with_param("launched", "true");
    let has_code = newest.form.value("street").starts_with("Allod ");
    let next_step = if has_code {
        say(msg!("demo-web-paste", order = newest.number.to_string()))
    } else {
        say("demo-web-typed")
    };

    let content = html! {
        (heading("demo-web-stored", next_step))
        div.actions {
            (secondary_button_to("/", "demo-web-again"))
            @if has_code {
                a.button #counter href=(counter.as_str()) target="_blank" { (say("demo-web-counter")) }
            }
        }
        @for order in orders.iter() { (render_order(order)) }
    };
    shop.document("demo-web-stored", content)
}

fn render_order(order: &Order) -> Html {
    let stored = html! {
        @for (name, label, _) in FIELDS { (fact(label, order.form.value(name))) }
        (fact("demo-web-country", order.form.value("country")))
    };
    let title = msg!("demo-web-order-number", order = order.number.to_string());
    html! { (Card::new(title).part(facts(stored))) }
}

/// `demo.js` leads on from here, since a server never sees a link's fragment.
async fn show_app(State(shop): State<Arc<DemoShop>>) -> Response {
    shop.document("demo-web-opening", headline("demo-web-opening"))
}

/// Serves the script as the company's Allod writes it now, with the demo's own page as the app.
async fn serve_script(State(shop): State<Arc<DemoShop>>) -> Response {
    let Some(script) = fetch_script(&shop.setup.company).await else {
        return StatusCode::NOT_FOUND.into_response();
    };

    let own_app = format!("http://{}{APP_PATH}", shop.host);
    let script = script.replace(shop.setup.app, &own_app);
    ([(CONTENT_TYPE, JAVASCRIPT)], script).into_response()
}

async fn fetch_script(company: &Client) -> Option<String> {
    let checkout = company
        .call(ShowCheckout::new().unchecked(true))
        .await
        .ok()?;
    let mut files = checkout.files.into_iter();
    Some(files.find(|file| file.name == "allod.js")?.text)
}

async fn serve_demo_script() -> Response {
    ([(CONTENT_TYPE, JAVASCRIPT)], include_str!("demo_shop.js")).into_response()
}
