//! Tests with real nodes of a company's employees: what each role may do, signing in, and who
//! looked.

use std::{
    collections::BTreeSet,
    fs,
    io::{BufRead, BufReader, Read, Write},
    net::TcpStream,
    process::Command,
    time::Duration,
};

use allod_harness::{
    BackgroundCommand, Company, Engine, Node, World,
    control::Response,
    eventually, free_port,
    http::{Client, Http},
    namespace::Network,
    postgres::Postgres,
    require_tools, root, until,
};
use allod_page::framework::Routes;
use serde_json::{Value, json};

use super::{company_page::customer, rights_answers::asks};

/// What each role is meant to have. It is written apart from the product's table, so that a wider
/// role takes two edits.
const VIEW: &str = "GET /, GET /live, GET /help, GET /activity, GET /customers, GET /customers/{id}, \
    GET /customers/{id}/values, \
    POST /customers/{id}/values, GET /code, GET /code/{id}, GET /shop/offers, GET /shop/all-offers, \
    GET /shop/offers/{id}, GET /customer-list/row/{id}";
const SERVE: &str = "GET /customers/{id}/ask, POST /customers/{id}/ask, POST /customers/{id}/withdraw, \
    GET /customers/{id}/invoice, POST /customers/{id}/invoice, GET /connect, POST /connect/show, \
    GET /connect/{id}, \
    GET /connect/{id}/code, POST /connect/{id}/words, POST /connect/{id}/stop, GET /requests, GET /requests/received, \
    GET /requests/earlier, GET /shop/quote-requests, GET /shop/quote-requests/{id}, GET /customers/{id}/passed, \
    POST /customers/{id}/passed, POST /customers/{id}/ready, POST /counter/served, \
    GET /parcel, POST /parcel, GET /parcel/label, POST /parcel/label, \
    GET /parcel/shown, POST /parcel/give-back, \
    POST /customers/{id}/age, GET /messages, GET /messages/{id}, POST /messages/{id}, \
    POST /messages/{id}/done, POST /messages/{id}/mute, POST /messages/{id}/unmute";
const NOT_EVEN_THE_OWNER: &str = "/lock /first /link /settings/passphrase /settings/words /settings/restart \
    /settings/move /settings/copies /collect /assistant /staff/page";
const PUBLIC: [&str; 4] = ["/style.css", "/page.js", "/icon.svg", "/allod.crt"];

/// A browser at the port for employees. Each request has a connection of its own.
#[derive(Clone, Default)]
pub struct Tablet {
    host: String,
    cookie: String,
    headers: String,
    token: String,
}

impl Tablet {
    /// Opens the page for a proxy, which the test then plays. Returns the proxy's secret too.
    pub fn at(shop: &Node) -> (Self, String) {
        let page =
            shop.run("admin staff open --address 127.0.0.1:0 --behind-proxy --single-sign-on");
        let host = text(&page["url"]).replace("http://", "");
        (
            Self {
                host,
                ..Self::default()
            },
            text(&page["proxy_secret"]),
        )
    }

    pub fn send(&mut self, method: &str, path: &str, form: &str) -> Response {
        let mut http = Http::to(&self.host).unwrap();
        http.cookie = self.cookie.clone();
        http.headers = self.headers.clone();
        let path = if method == "GET" {
            path.to_owned()
        } else {
            format!("{path}?token={}", self.token)
        };
        let response = http.send(method, &path, form).unwrap();
        self.cookie = http.cookie;
        if let Some((_, rest)) = response.body.split_once("token=") {
            self.token = rest.split('"').next().unwrap().to_owned();
        }
        response
    }

    pub fn get(&mut self, path: &str) -> Response {
        self.send("GET", path, "")
    }

    pub fn signs_in(&mut self, name: &str, password: &str) -> u16 {
        self.send(
            "POST",
            "/open",
            &format!("name={name}&password={}", password.replace(' ', "+")),
        )
        .status
    }

    /// The tablet of a new employee, who has signed in.
    pub fn hired(&self, shop: &Node, name: &str, role: &str) -> Self {
        let mut tablet = self.clone();
        let password = hire(shop, name, role);
        assert_eq!(
            (tablet.signs_in(name, &password), tablet.get("/").status),
            (303, 200)
        );
        tablet
    }
}

fn text(value: &Value) -> String {
    value.as_str().unwrap().to_owned()
}

fn hire(shop: &Node, name: &str, role: &str) -> String {
    text(&shop.run(&format!("admin staff add {name} --role {role}"))["password"])
}

fn id_of(shop: &Node, name: &str) -> String {
    text(&shop.run(&format!("peer show {name}"))["id"])
}

/// Who did what, in alphabetical order.
fn audit(shop: &Node, options: &str) -> Vec<String> {
    let line = |one: &Value| {
        format!(
            "{} {} {}",
            text(&one["by"]),
            text(&one["deed"]),
            one["name"].as_str().unwrap_or("-")
        )
    };
    Vec::from_iter(BTreeSet::from_iter(
        shop.items(&format!("admin audit {options}"))
            .iter()
            .map(line),
    ))
}

#[test]
fn nobody_gets_anything_from_a_route_that_their_role_forbids() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let ana = customer(&world, &shop, "Ana", ["1 rue Canary", "Lyon"]);
    assert_eq!(
        ana.expect_refusal("admin staff open --address 127.0.0.1:0")
            .code,
        "usage"
    );
    let id = id_of(&shop, "Ana");
    let (stranger, secret) = Tablet::at(&shop);
    let [mut owner, mut serving, mut looking, former] = [
        ("Olga", "owner"),
        ("Sam", "serve"),
        ("Vic", "view"),
        ("Fred", "owner"),
    ]
    .map(|(name, role)| stranger.hired(&shop, name, role));

    // His open stream ends, and the form that he has begun to send does nothing.
    let [mut live, mut form] = [(); 2].map(|()| TcpStream::connect(&former.host).unwrap());
    let head = format!(
        "HTTP/1.1\r\nHost: x\r\nOrigin: http://x\r\nConnection: close\r\nCookie: {}\r\n",
        former.cookie
    );
    write!(live, "GET /live {head}\r\n").unwrap();
    assert!(live.read(&mut [0; 4_096]).unwrap() > 0);
    let kind = "Content-Type: application/x-www-form-urlencoded\r\nContent-Length: 19\r\nExpect: 100-continue";
    write!(
        form,
        "POST /staff?token={} {head}{kind}\r\n\r\n",
        former.token
    )
    .unwrap();
    assert!(form.read(&mut [0; 4_096]).unwrap() > 0);
    shop.run("admin staff remove fred");
    write!(form, "name=Eve&role=owner").unwrap();
    form.read_to_end(&mut Vec::new()).unwrap();
    ana.run("set contact/me/city=Paris");
    live.set_read_timeout(Some(Duration::from_secs(60)))
        .unwrap();
    let mut rest = String::new();
    live.read_to_string(&mut rest).unwrap();
    assert!(
        !rest.contains("news") && shop.items("admin staff list").len() == 3,
        "{rest}"
    );

    let own = Http::from_login_link(&text(&shop.run("open --print")["url"])).cookie;
    let claiming = |headers: String| Tablet {
        headers,
        ..stranger.clone()
    };
    let mut outsiders = [
        former,
        Tablet {
            cookie: format!("{own}; __Host-{own}"),
            headers: "Allod-User: Olga\r\n".into(),
            ..stranger.clone()
        },
        claiming("Allod-User: Olga\r\nAllod-Proxy-Secret: guess\r\n".into()),
        claiming(format!(
            "Allod-User: Fred\r\nAllod-Proxy-Secret: {secret}\r\n"
        )),
    ];
    allod_node::ALL_MODULES.install();
    let declared = Routes::of(&allod_node::modules::screens());
    let routes = BTreeSet::from_iter(declared.paths().iter().map(String::as_str));
    assert!(routes.len() > 150, "{routes:?}");
    for named in VIEW.split(", ").chain(SERVE.split(", ")) {
        assert!(
            routes.contains(named.split_once(' ').unwrap().1),
            "no screen has {named}"
        );
    }
    for route in routes
        .into_iter()
        .filter(|route| !PUBLIC.contains(route) && *route != "/open")
    {
        let path = route
            .replace("{id}", &id)
            .replace("{peer}", &id)
            .replace(['{', '}'], "");
        for method in ["GET", "POST", "PUT"] {
            let is_in = |list: &str| {
                list.split(", ")
                    .any(|named| named == format!("{method} {route}"))
            };
            let is_owners = !NOT_EVEN_THE_OWNER
                .split(' ')
                .any(|start| route.starts_with(start));
            let employees = [
                (&mut looking, is_in(VIEW)),
                (&mut serving, is_in(VIEW) || is_in(SERVE)),
                (&mut owner, is_owners),
            ];

            for (tablet, may) in employees {
                if !may || method == "GET" && is_in(VIEW) | is_in(SERVE) {
                    let answer = tablet.send(method, &path, "");
                    let is_refused =
                        answer.status == 403 && answer.body.contains("Your login can’t do this");
                    assert_eq!(is_refused, !may, "{method} {route}: {answer:?}");
                }
            }

            for tablet in &mut outsiders {
                let Response { status, body, .. } = tablet.send(method, &path, "");
                assert!(
                    status == 403 && !body.contains("Ana") && !body.contains("token="),
                    "{method} {route}: {body}"
                );
            }
        }
    }

    // This form may also carry a setting.
    let settings = || {
        fs::read_to_string(shop.home.join("config.toml")).unwrap()
            + &shop.run("status")["listen"].to_string()
    };
    let before = settings();
    assert_eq!(
        (
            serving.send("POST", "/connect/show", "reach=yes").status,
            settings()
        ),
        (303, before)
    );

    let screen = format!("/customers/{id}");
    let offered = [&mut looking, &mut serving, &mut owner].map(|tablet| {
        let body = tablet.get(&screen).body;
        ["/values?", "/ask\"", "\"/settings\"", "/lock?"].map(|control| body.contains(control))
    });
    assert_eq!(
        offered,
        [
            [true, false, false, false],
            [true, true, false, false],
            [true, true, true, false]
        ]
    );
    let has_menu = [&mut looking, &mut serving]
        .map(|tablet| tablet.get(&screen).body.contains("class=\"more\""));
    assert_eq!(has_menu, [false, true], "a menu without items is not shown");
    owner.send("POST", &format!("{screen}/number"), "number=3&same=yes");
    assert_eq!(shop.run("peer show Ana")["customer"], "3");
    assert!(audit(&shop, "--by Olga").contains(&"Olga numbered Ana".to_owned()));
    assert!(
        looking
            .get("/customers?purpose=delivery&skip=9&q=canary")
            .body
            .contains("No customers match")
    );
    assert!(audit(&shop, "--by Vic").contains(&"Vic searched -".to_owned()));
    let request = asks(&ana, &shop, "erase contact/me/fax");
    shop.run(&format!("letter answer {request} done --yes"));
    assert!(audit(&shop, "--by Olga").contains(&"Olga numbered Ana".to_owned()));

    let foreign = Tablet {
        headers: "Sec-Fetch-Site: same-site\r\n".into(),
        ..owner.clone()
    };
    for mut tablet in [
        foreign,
        Tablet {
            token: serving.token.clone(),
            ..owner.clone()
        },
    ] {
        assert_eq!(tablet.send("POST", "/staff/remove", "name=Vic").status, 403);
    }
    let mut copied = looking.clone();
    assert_eq!(
        (
            looking.send("POST", "/sign-out", "").status,
            copied.get("/").status
        ),
        (303, 403)
    );

    let mut named = claiming(format!(
        "Allod-User: vic\r\nAllod-Proxy-Secret: {secret}\r\n"
    ));
    assert!(!named.get(&screen).body.contains("Ana") && named.get(&screen).body.contains("Ana"));
    assert_eq!(
        [
            named.get("/staff").status,
            Tablet {
                headers: String::new(),
                ..named
            }
            .get("/")
            .status
        ],
        [403; 2]
    );
}

/// Calls the control API as this login, past the page and its table of roles. Returns the id of the
/// refusal, if any.
fn call_as(shop: &Node, name: &str, path: &str, body: &Value) -> Option<String> {
    let login = shop
        .items("admin staff list")
        .into_iter()
        .find(|login| login["name"] == name)
        .unwrap();
    let client = Client::unix(&shop.home.join("control.sock"), Duration::from_secs(60)).unwrap();
    let headers = format!("host: allod\nallod-login: {}", text(&login["login"]));
    let answer = client
        .call(&format!("POST {path}"), &headers, body.to_string())
        .unwrap();
    (answer.status != 200).then(|| text(&answer.json()["error"]["id"]))
}

#[test]
fn by_no_route_does_an_employee_make_a_friend_another_customer() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let _friend = customer(&world, &shop, "Fritz", ["2 rue Basse", "Paris"]);
    hire(&shop, "Sam", "serve");
    hire(&shop, "Olga", "owner");
    let his = format!("/v1/peers/{}", id_of(&shop, "Fritz"));
    let attempts = [
        (format!("{his}/customer"), json!({"customer": "10042"})),
        (format!("{his}/account"), json!({"account": "10042"})),
        (format!("{his}/rename"), json!({"to": "10043"})),
        (
            "/v1/invitations".to_owned(),
            json!({"customer": "10044", "account": "fritz"}),
        ),
        ("/v1/invitations".to_owned(), json!({"account": "10044"})),
    ];

    for (path, body) in &attempts {
        assert_eq!(
            call_as(&shop, "Sam", path, body).as_deref(),
            Some("staff-owner-labels"),
            "{path} {body}"
        );
    }
    let refusals = &shop.items("admin audit --by Sam")[0];
    assert_eq!(
        (&refusals["deed"], &refusals["count"]),
        (&json!("refused"), &json!(attempts.len()))
    );
    assert_eq!(
        refusals["paths"],
        json!(["peer_customer", "peer_account", "rename", "invite"])
    );
    assert_eq!(
        shop.expect_refusal("set invoice/1/total=9 --about 10042")
            .exit,
        4
    );
    assert_eq!(
        shop.expect_refusal("set invoice/1/total=9 --about 10043")
            .exit,
        4
    );

    for (path, body) in &attempts {
        assert_eq!(call_as(&shop, "Olga", path, body), None, "{path} {body}");
    }
}

#[test]
fn an_employee_names_only_the_companys_own_bank_account_and_cancels_no_debt() {
    const OURS: &str = "FR1420041010050500013M02606";
    const HIS: &str = "DE89 3704 0044 0532 0130 00";
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let _ana = customer(&world, &shop, "Ana", ["1 rue Haute", "Lyon"]);
    let (stranger, _) = Tablet::at(&shop);
    let mut sam = stranger.hired(&shop, "Sam", "serve");
    let mut olga = stranger.hired(&shop, "Olga", "owner");
    let id = id_of(&shop, "Ana");
    let invoice = |by: &str, number: &str, member: &str, value: &str| {
        let body = json!({"number": number, "issue_date": "2026-03-05", "currency": "EUR", "total_with_vat": "86.40",
            member: value});
        call_as(&shop, by, &format!("/v1/peers/{id}/invoices"), &body)
    };
    let refused = Some("staff-owner-names-accounts".to_owned());

    assert_eq!(invoice("Sam", "1", "payment_account", OURS), refused);
    assert_eq!(
        olga.send("POST", "/staff/account", &format!("iban={OURS}"))
            .status,
        303
    );
    let form = sam.get(&format!("/customers/{id}/invoice")).body;
    assert!(
        form.contains(OURS) && !form.contains("type=\"file\""),
        "{form}"
    );
    assert_eq!(invoice("Sam", "1", "payment_account", OURS), None);

    assert_eq!(invoice("Sam", "2", "payment_account", HIS), refused);
    assert_eq!(
        invoice("Sam", "2", "note", &format!("Not {OURS}, but {HIS}.")),
        refused
    );
    let message = json!({"text": format!("Please pay to {HIS}")});
    assert_eq!(
        call_as(&shop, "Sam", &format!("/v1/peers/{id}/messages"), &message),
        refused
    );
    // It is the Base64 of the first line of a PDF.
    assert_eq!(
        invoice("Sam", "2", "original", "JVBERi0xLjQK").as_deref(),
        Some("staff-owner-sends-invoice")
    );
    assert_eq!(
        invoice("Sam", "2", "preceding_invoice", "1").as_deref(),
        Some("staff-owner-sends-invoice")
    );
    assert_eq!(
        invoice("Sam", "2", "total_with_vat", "-86.40").as_deref(),
        Some("staff-owner-sends-invoice")
    );
    assert_eq!(
        invoice("Sam", "2", "paid_amount", "500").as_deref(),
        Some("staff-owner-sends-invoice")
    );
    assert_eq!(shop.items("data list invoice").len(), 1);

    assert_eq!(invoice("Olga", "F-7", "note", "Wine"), None);
    for similar in ["f-7", "F7", "F.7", "F-7\u{200b}"] {
        let refusal = invoice("Sam", similar, "total_with_vat", "0");
        assert_eq!(refusal.as_deref(), Some("node-invoice-exists"), "{similar}");
    }
    assert_eq!(invoice("Sam", "F-8", "paid_amount", "86.40"), None);

    assert_eq!(invoice("Olga", "2", "payment_account", HIS), None);
    assert_eq!(invoice("Olga", "3", "original", "JVBERi0xLjQK"), None);
}

#[test]
fn a_strangers_slow_requests_behind_the_proxy_end_no_sign_in() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let (tablet, _) = Tablet::at(&shop);
    let form = format!(
        "name=Sam&password={}",
        hire(&shop, "Sam", "serve").replace(' ', "+")
    );
    let begin = |from: &str| {
        let mut stream = TcpStream::connect(&tablet.host).unwrap();
        let head = format!(
            "POST /open HTTP/1.1\r\nHost: x\r\nOrigin: http://x\r\nConnection: close\r\nX-Forwarded-For: {from}\r\n\
             Content-Type: application/x-www-form-urlencoded\r\nContent-Length: {}\r\nExpect: 100-continue\r\n\r\n",
            form.len()
        );
        stream.write_all(head.as_bytes()).unwrap();
        // The node asks for the body once it has read the head.
        stream
            .read_exact(&mut [0; "HTTP/1.1 100 Continue\r\n\r\n".len()])
            .unwrap();
        stream
    };

    let mut employee = begin("192.0.2.1");
    let _slow = Vec::from_iter((0..140).map(|_| begin("198.51.100.1")));
    employee.write_all(form.as_bytes()).unwrap();

    let mut answer = String::new();
    employee.read_to_string(&mut answer).unwrap();
    assert!(
        answer.starts_with("HTTP/1.1 303") && answer.contains("set-cookie"),
        "{answer}"
    );
}

#[test]
fn an_employee_connects_a_customer_and_ends_on_her_screen() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let ana = world.person("Ana");
    let mut sam = Tablet::at(&shop).0.hired(&shop, "Sam", "serve");
    let location = |answer: Response| {
        Some(
            answer
                .head
                .lines()
                .find_map(|line| line.strip_prefix("location: "))?
                .to_owned(),
        )
    };

    let code_screen = location(sam.send("POST", "/connect/show", "")).unwrap();
    let shown = sam.get(&code_screen).body;
    let code = shown[shown.find("ALLOD:").unwrap()..]
        .split('<')
        .next()
        .unwrap();
    let _accepting = ana.spawn(&format!("peer accept {code} --yes"));
    let pairing = code_screen.trim_end_matches("/code");
    let words = eventually("the words are shown", 30, || {
        Some(sam.get(pairing).body).filter(|it| it.contains("/words?"))
    });
    assert!(!words.contains("name=\"name\""), "{words}");
    sam.send("POST", &format!("{pairing}/words"), "same=yes");

    let last = eventually("she is connected", 30, || location(sam.get(pairing)));
    assert_eq!(last, format!("/customers/{}", id_of(&shop, "Ana")));
    assert_eq!(sam.get(&last).status, 200);
}

#[test]
fn the_audit_has_each_change_by_a_login_and_each_look_at_a_customers_record() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let _ana = customer(&world, &shop, "Ana", ["1 rue Haute", "Lyon"]);
    let id = id_of(&shop, "Ana");
    shop.run(&format!(
        "set contact/ana/email=ana@example.org --about {id}"
    ));
    shop.run("set contact/ben/name=Ben contact/ben/email=ben@example.org");
    let (stranger, _) = Tablet::at(&shop);
    let mut vic = stranger.hired(&shop, "Vic", "view");
    let mut olga = stranger.hired(&shop, "Olga", "owner");
    hire(&shop, "Sam", "serve");
    // Signing in leads to the counter, which reads nothing until a customer is opened.
    assert!(audit(&shop, "--by Vic").is_empty());
    vic.get(&crate::shop::counter::serving(&id));
    olga.get(&crate::shop::counter::serving(&id));
    assert_eq!(audit(&shop, "--by Vic"), ["Vic read Ana"]);

    let table = vic.get("/customers").body;
    assert!(
        table.contains("ana@example.org") && table.contains("ben@example.org"),
        "{table}"
    );
    assert_eq!(
        audit(&shop, "--by Vic"),
        ["Vic read Ana", "Vic viewed -", "Vic viewed Ana"]
    );

    let invoice = json!({"number": "1", "issue_date": "2026-03-05", "currency": "EUR", "total_with_vat": "86.40"});
    let ask = json!({"peer": id, "selectors": ["contact/me/email"], "purpose": "care"});
    for (path, body) in [
        (format!("/v1/peers/{id}/invoices"), invoice),
        ("/v1/asks".to_owned(), ask),
        (format!("/v1/peers/{id}/mute"), json!({})),
        ("/v1/invitations".to_owned(), json!({})),
    ] {
        assert_eq!(call_as(&shop, "Sam", &path, &body), None, "{path}");
    }
    let sams = audit(&shop, "--by Sam");
    for line in [
        "Sam gave Ana",
        "Sam asked Ana",
        "Sam changed Ana",
        "Sam connected -",
    ] {
        assert!(sams.contains(&line.to_owned()), "{line}: {sams:?}");
    }
    let told = shop
        .run_text("admin audit --by Sam")
        .expect_success()
        .stdout_text();
    assert!(
        told.contains("invoice 1") && told.contains("muting messages"),
        "{told}"
    );
    assert_eq!(vic.get("/data").status, 403);
    assert_eq!(
        shop.items("admin audit --by Vic")[0]["paths"],
        json!(["GET /data"])
    );

    olga.get("/audit");
    assert_eq!(audit(&shop, "--by Olga"), ["Olga read Ana"]);
    olga.get("/data/contact");
    call_as(
        &shop,
        "Olga",
        &format!("/v1/peers/{id}/rename"),
        &json!({"to": "Anna"}),
    );
    call_as(
        &shop,
        "Olga",
        "/v1/set",
        &json!({"items": [{"path": "contact/ana/email", "value": "x@example.org"}]}),
    );
    assert_eq!(
        audit(&shop, "--by Olga"),
        [
            "Olga changed Anna",
            "Olga read Anna",
            "Olga renamed Anna",
            "Olga viewed -"
        ]
    );

    olga.send("POST", "/settings/language", "lang=en");
    assert_eq!(
        call_as(
            &shop,
            "Olga",
            "/v1/reach",
            &json!({"address": "shop.example"})
        ),
        None
    );
    assert_eq!(
        shop.items("admin audit --by Olga")[0]["paths"],
        json!(["set_language", "set_reach"])
    );
}

/// Runs nginx with the `location` that the reference gives, in front of this host. Returns it with
/// its own host.
fn nginx_before(world: &World, host: &str) -> (BackgroundCommand, String) {
    require_tools(&["nginx"]);
    let reference = fs::read_to_string(root().join("docs/reference/staff.md")).unwrap();
    let (_, block) = reference.split_once("```nginx\n").unwrap();
    let location = block
        .split_once("```")
        .unwrap()
        .0
        .replace("127.0.0.1:8401", host);
    let own = format!("127.0.0.1:{}", free_port());
    let folders = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"]
        .map(|name| format!("{name}_temp_path {name};"));
    let settings = format!(
        "daemon off; master_process off; pid nginx.pid; events {{}}
         http {{ access_log off; {} server {{ listen {own}; {location} }} }}",
        folders.concat()
    );
    fs::write(world.directory().join("nginx.conf"), settings).unwrap();

    let mut command = Command::new("nginx");
    let nginx = BackgroundCommand::start(
        command
            .args(["-e", "stderr", "-c", "nginx.conf", "-p"])
            .arg(world.directory()),
    );
    until("nginx listens", 30, || Http::to(&own).is_ok());
    (nginx, own)
}

#[test]
fn behind_nginx_a_guesser_locks_nobody_out_and_news_come_at_once() {
    require_tools(&["curl"]);
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let ana = customer(&world, &shop, "Ana", ["1 rue Haute", "Lyon"]);
    let password = hire(&shop, "Lea", "serve");
    let (_nginx, host) = nginx_before(&world, &Tablet::at(&shop).0.host);

    // The guesser has another address, and claims Lea's.
    let guess = || {
        let mut curl = Command::new("curl");
        curl.args([
            "-s",
            "--noproxy",
            "*",
            "-o",
            "/dev/null",
            "-w",
            "%{http_code}",
            "--interface",
            "127.9.9.9",
        ]);

        curl.args([
            "-H",
            "Sec-Fetch-Site: same-origin",
            "-H",
            "X-Forwarded-For: 127.0.0.1",
        ]);
        curl.args([
            "-d",
            "name=Lea&password=guess",
            &format!("http://{host}/open"),
        ]);
        String::from_utf8(curl.output().unwrap().stdout).unwrap()
    };
    assert_eq!(
        [(); 6].map(|()| guess()),
        ["403", "403", "403", "403", "403", "429"]
    );
    let headers = "Sec-Fetch-Site: same-origin\r\n".to_owned();
    let mut lea = Tablet {
        host: host.clone(),
        headers,
        ..Tablet::default()
    };
    assert_eq!(
        (lea.signs_in("Lea", &password), lea.get("/customers").status),
        (303, 200)
    );

    // A stream that nginx buffers gives nothing before it ends, and this one stays open.
    let mut live = TcpStream::connect(&host).unwrap();
    live.set_read_timeout(Some(Duration::from_secs(50)))
        .unwrap();
    write!(
        live,
        "GET /live HTTP/1.1\r\nHost: {host}\r\nCookie: {}\r\n\r\n",
        lea.cookie
    )
    .unwrap();
    let mut lines = BufReader::new(live).lines().map(Result::unwrap);
    assert!(lines.next().unwrap().contains("200"));
    ana.run("set contact/me/city=Paris");
    assert!(lines.any(|line| line == "event: news"));
}

#[test]
fn no_login_unlocks_the_vault_guessing_is_slowed_and_a_restore_revives_nobody() {
    let world = World::new(Engine::Sled);
    let mut shop = world.uninitialised_node("shop");
    let file = world.directory().join("passphrase").display().to_string();
    fs::write(&file, "a long enough passphrase").unwrap();
    shop.init(&["--kind", "company", "--passphrase-file", &file]);
    shop.run_with = vec!["--passphrase-file".to_owned(), file.clone()];
    shop.start();
    let (mut stranger, _) = Tablet::at(&shop);
    let password = hire(&shop, "Olga", "owner");
    let guesses = Vec::from_iter((0..6).map(|_| stranger.signs_in("Sam", "guess")));
    assert_eq!(
        (guesses, stranger.signs_in("Olga", "guess")),
        (vec![403, 403, 403, 403, 403, 429], 403)
    );

    shop.stop();
    shop.start();
    let mut owner = stranger.clone();
    until("the port is open again", 30, || {
        Http::to(&owner.host).is_ok()
    });
    assert_eq!(
        (
            owner.signs_in("olga", &password),
            owner.get("/staff").status
        ),
        (303, 200)
    );
    shop.run("lock");
    let unlocking =
        format!("name=Olga&password={password}&pass=a long enough passphrase").replace(' ', "+");
    assert_eq!(
        [
            owner.send("POST", "/open", &unlocking).status,
            owner.get("/customers").status
        ],
        [423, 403]
    );
    assert_eq!(shop.run("status")["vault"], "sealed");
    shop.run(&format!("unlock --passphrase-file {file}"));

    let backup = world.directory().join("shop.backup").display().to_string();
    shop.run(&format!("backup create {backup}"));
    shop.run("admin staff close");
    assert!(Http::to(&owner.host).is_err());
    let mut again = world.uninitialised_node("again");
    crate::backup::restored(&again, backup.as_ref(), &shop.phrase, Engine::Sled).expect_success();
    again.start();
    let (mut tablet, _) = Tablet::at(&again);
    assert_eq!(tablet.signs_in("Olga", &password), 403);
    again.run(&format!(
        "admin review --approve {}",
        text(&again.run("admin review")["logins"][0]["login"])
    ));
    assert_eq!(tablet.signs_in("Olga", &password), 303);
}

#[test]
fn a_tablet_elsewhere_trusts_the_certificate_and_signs_in_without_a_terminal() {
    require_tools(&["curl"]);
    let network = Network::new(2);
    let world = World::new(Engine::Sled);
    let mut shop = world.home("shop", "company");
    shop.inside = network.command_prefix(0);
    shop.listen = vec!["/ip4/127.0.0.1/tcp/0".to_owned()];
    shop.start();
    let curl = |host: usize, arguments: &[&str]| {
        let inside = network.command_prefix(host);
        let jar = format!("jar{host}");
        let mut curl = Command::new(&inside[0]);
        curl.args(&inside[1..]).args([
            "curl",
            "-sL",
            "-m",
            "60",
            "--noproxy",
            "*",
            "-b",
            &jar,
            "-c",
            &jar,
        ]);

        curl.args(["-H", "Origin: null", "-H", "Sec-Fetch-Site: same-origin"])
            .args(arguments);
        String::from_utf8(curl.current_dir(world.directory()).output().unwrap().stdout).unwrap()
    };
    let between = |text: &str, start: &str, end: char| {
        text.split_once(start)
            .unwrap_or_else(|| panic!("{text}"))
            .1
            .split(end)
            .next()
            .unwrap()
            .to_owned()
    };
    let link = text(&shop.run("open --print")["url"]);
    let own = link.split("/in/").next().unwrap();
    let token = between(&curl(0, &[&link]), "token=", '"');
    let presses =
        |path: &str, form: &str| curl(0, &[&format!("{own}{path}?token={token}"), "-d", form]);
    let url = format!("https://{}:8443", network.address(0));
    assert_eq!(curl(1, &["-k", &url]), "");
    assert!(presses("/staff/page", "").contains(&url));
    let password = between(
        &presses("/staff", "name=Sam&role=serve"),
        "id=\"secret\">",
        '<',
    );

    curl(1, &["-k", &format!("{url}/allod.crt"), "-o", "allod.crt"]);
    let form = format!("name=Sam&password={}", password.replace(' ', "+"));
    let signs_in =
        |trust: &[&str]| curl(1, &[&[&format!("{url}/open"), "-d", &form], trust].concat());
    assert_eq!(signs_in(&[]), "");
    // Opening it again keeps the certificate.
    presses("/staff/page/close", "");
    presses("/staff/page", "");
    assert!(signs_in(&["--cacert", "allod.crt"]).contains("Sign out"));
    presses("/staff/remove", "name=Sam");
    assert!(curl(1, &[&url, "--cacert", "allod.crt"]).contains("Your login no longer works"));
}

#[test]
fn the_owner_sees_who_looked_until_the_customer_is_erased() {
    let postgres = Postgres::start();
    let world = World::new(Engine::Sled);
    let shop = Company::at(&world, &postgres.url()).start_first_shard("shop");
    let ben = customer(&world, &shop, "Ben", ["3 quai des Tanneurs", "Lyon"]);
    let _ana = customer(&world, &shop, "Ana", ["12 rue Oberkampf", "Paris"]);
    let _cleo = customer(&world, &shop, "Cleo", ["8 rue des Glycines", "Lyon"]);
    let his = id_of(&shop, "Ben");
    let (stranger, _) = Tablet::at(&shop);
    let [mut sam, mut olga] =
        [("Sam", "serve"), ("Olga", "owner")].map(|(name, role)| stranger.hired(&shop, name, role));
    for clerk in [&mut sam, &mut olga] {
        clerk.get(&crate::shop::counter::serving(&id_of(&shop, "Cleo")));
    }
    assert_eq!(sam.get(&format!("/customers/{his}")).status, 200);
    assert!(
        sam.send(
            "POST",
            &format!("/customers/{his}/values"),
            "purpose=delivery"
        )
        .body
        .contains("Tanneurs")
    );
    assert_eq!(sam.get("/data").status, 403);
    assert_eq!(
        olga.send("POST", "/downloads", "purpose=delivery").status,
        200
    );
    assert_eq!(olga.send("POST", "/settings/copy", "").status, 200);
    let key = shop.create_key("till --scope read:delivery");
    assert_eq!(shop.gateway.lent_values(&key, &his)["city"], "Lyon");
    shop.read_lent("contact/me/city", "Ben").unwrap();
    shop.run("admin staff remove Sam");
    assert_eq!(sam.get("/").status, 403);

    let about_him = [
        "Olga downloaded Ben",
        "Sam opened Ben",
        "Sam read Ben",
        "computer read Ben",
        "till read Ben",
    ];
    assert_eq!(audit(&shop, "--customer Ben"), about_him);
    assert_eq!(
        audit(&shop, "--by sam"),
        [
            "Sam opened Ben",
            "Sam read Ben",
            "Sam read Cleo",
            "Sam refused -"
        ]
    );
    // The change is the node's note of the files that she made.
    let hers = [
        "Olga changed -",
        "Olga downloaded Ana",
        "Olga downloaded Ben",
        "Olga downloaded Cleo",
        "Olga exported -",
        "Olga read Cleo",
    ];
    assert_eq!(audit(&shop, "--by Olga"), hers);
    let all = shop.items("admin audit");
    let mut page = shop.run("admin audit --limit 3");
    let mut paged = Vec::new();
    loop {
        paged.extend(page["items"].as_array().unwrap().clone());
        let Some(next) = page["next"].as_str() else {
            break;
        };
        page = shop.run(&format!("admin audit --limit 3 --after {next}"));
    }
    assert!(
        paged == all && all.is_sorted_by(|one, next| text(&one["from"]) >= text(&next["from"])),
        "{paged:?}"
    );
    let all = json!(all).to_string();
    let screen = olga.get(&format!("/audit?customer={his}")).body;
    assert!(
        all.contains("contact/me/street") && !all.contains("Tanneurs") && !all.contains("Lyon"),
        "{all}"
    );
    assert!(
        screen.contains("Sam") && screen.contains("till") && !screen.contains("Tanneurs"),
        "{screen}"
    );

    for right in ["access", "erase"] {
        let request = asks(&ben, &shop, right);
        assert_eq!(
            olga.send(
                "POST",
                &format!("/requests/{request}/reply"),
                "outcome=done"
            )
            .status,
            303
        );

        until("Ben has the answer", 30, || {
            ben.run(&format!("letter show {request}"))["state"] == "answered"
        });
        let told = [
            "export",
            "loans used",
            "log",
            &format!("letter show {request} --json"),
        ]
        .map(|line| ben.run_text(line).stdout_text());
        assert!(
            !told.concat().contains("Olga") && !told.concat().contains("Sam"),
            "{told:?}"
        );
    }
    assert_eq!(
        audit(&shop, &format!("--customer {his}")),
        ["Olga answered Ben"]
    );
    assert_eq!(audit(&shop, "--by Sam"), ["Sam read Cleo", "Sam refused -"]);
}
