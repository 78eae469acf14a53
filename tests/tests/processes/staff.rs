//! Tests with real nodes of a company's employees: what each role may do, signing in, and who looked.

use std::{
    collections::BTreeSet,
    fs,
    io::{Read, Write},
    net::TcpStream,
    process::Command,
};

use allod_harness::{
    Company, Engine, Node, World, control::Response, http::Http, namespace::Network, postgres::Postgres, require_tools,
    until,
};
use allod_page::{Computer, framework::Features};
use serde_json::{Value, json};

use super::{answering::asks, shop::customer, shop_shards::two_shards};

/// What each role is meant to have. It is written apart from the product's table, so that a wider role takes two edits.
const VIEW: &str = "GET /, GET /live, GET /activity, GET /customers, GET /customers/{id}, GET /customers/{id}/values, \
    POST /customers/{id}/values, GET /code, GET /code/{id}, GET /shop/offers, GET /shop/all-offers, \
    GET /shop/offers/{id}, GET /customer-list/row/{id}";
const SERVE: &str = "GET /customers/{id}/ask, POST /customers/{id}/ask, POST /customers/{id}/withdraw, \
    GET /customers/{id}/invoice, POST /customers/{id}/invoice, GET /customers/{id}/number, \
    POST /customers/{id}/number, POST /customers/{id}/name, GET /connect, POST /connect/show, GET /connect/{id}, \
    GET /connect/{id}/code, POST /connect/{id}/words, POST /connect/{id}/stop, GET /requests, GET /requests/received, \
    GET /requests/earlier, GET /shop/wishes, GET /shop/wishes/{id}, GET /customers/{id}/passed, \
    POST /customers/{id}/passed, POST /customers/{id}/age, GET /messages, GET /messages/{id}, POST /messages/{id}, \
    POST /messages/{id}/done, POST /messages/{id}/mute, POST /messages/{id}/unmute";
const NOT_EVEN_THE_OWNER: &str = "/lock /first /link /settings/passphrase /settings/words /settings/restart \
    /settings/copies /collect /assistant /staff/page";
const PUBLIC: [&str; 4] = ["/style.css", "/page.js", "/icon.svg", "/allod.crt"];

/// A browser at the port for employees. Each request has a connection of its own.
#[derive(Clone, Default)]
struct Tablet {
    host: String,
    cookie: String,
    headers: String,
    token: String,
}

impl Tablet {
    /// Opens the page for a proxy, which the test then plays. Returns the proxy's secret too.
    fn at(shop: &Node) -> (Self, String) {
        let page = shop.does("staff open --address 127.0.0.1:0 --behind-proxy --single-sign-on");
        let host = text(&page["url"]).replace("http://", "");
        (Self { host, ..Self::default() }, text(&page["proxy_secret"]))
    }

    fn send(&mut self, method: &str, path: &str, form: &str) -> Response {
        let mut http = Http::to(&self.host).unwrap();
        (http.cookie, http.headers) = (self.cookie.clone(), self.headers.clone());
        let path = if method == "GET" { path.to_owned() } else { format!("{path}?token={}", self.token) };
        let response = http.send(method, &path, form).unwrap();
        self.cookie = http.cookie;
        if let Some((_, rest)) = response.body.split_once("token=") {
            self.token = rest.split('"').next().unwrap().to_owned();
        }
        response
    }

    fn get(&mut self, path: &str) -> Response {
        self.send("GET", path, "")
    }

    fn signs_in(&mut self, name: &str, password: &str) -> u16 {
        self.send("POST", "/open", &format!("name={name}&password={}", password.replace(' ', "+"))).status
    }

    /// The tablet of a new employee, who has signed in.
    fn hired(&self, shop: &Node, name: &str, role: &str) -> Self {
        let (mut tablet, password) = (self.clone(), hire(shop, name, role));
        assert_eq!((tablet.signs_in(name, &password), tablet.get("/").status), (303, 200));
        tablet
    }
}

fn text(value: &Value) -> String {
    value.as_str().unwrap().to_owned()
}

fn hire(shop: &Node, name: &str, role: &str) -> String {
    text(&shop.does(&format!("staff add {name} --role {role}"))["password"])
}

fn id_of(shop: &Node, name: &str) -> String {
    text(&shop.does(&format!("peers show {name}"))["id"])
}

/// Who did what, in alphabetical order.
fn audit(shop: &Node, options: &str) -> Vec<String> {
    let line =
        |one: &Value| format!("{} {} {}", text(&one["by"]), text(&one["deed"]), one["name"].as_str().unwrap_or("-"));
    Vec::from_iter(BTreeSet::from_iter(shop.items(&format!("audit {options}")).iter().map(line)))
}

#[test]
fn nobody_gets_anything_from_a_route_that_their_role_forbids() {
    let world = World::new(Engine::Sled);
    let shop = world.vendor("shop");
    let ana = customer(&world, &shop, "Ana", ["1 rue Canary", "Lyon"]);
    assert_eq!(ana.refused("staff open --address 127.0.0.1:0").code, "usage");
    let (id, (stranger, secret)) = (id_of(&shop, "Ana"), Tablet::at(&shop));
    let [mut owner, mut serving, mut looking, former] =
        [("Olga", "owner"), ("Sam", "serve"), ("Vic", "view"), ("Fred", "owner")]
            .map(|(name, role)| stranger.hired(&shop, name, role));

    // His open stream ends, and the form that he has begun to send does nothing.
    let [mut live, mut form] = [(); 2].map(|()| TcpStream::connect(&former.host).unwrap());
    let head = format!("HTTP/1.1\r\nHost: x\r\nOrigin: http://x\r\nConnection: close\r\nCookie: {}\r\n", former.cookie);
    write!(live, "GET /live {head}\r\n").unwrap();
    assert!(live.read(&mut [0; 4_096]).unwrap() > 0);
    let kind = "Content-Type: application/x-www-form-urlencoded\r\nContent-Length: 19\r\nExpect: 100-continue";
    write!(form, "POST /staff?token={} {head}{kind}\r\n\r\n", former.token).unwrap();
    assert!(form.read(&mut [0; 4_096]).unwrap() > 0);
    shop.does("staff remove fred");
    write!(form, "name=Eve&role=owner").unwrap();
    form.read_to_end(&mut Vec::new()).unwrap();
    ana.does("set contact/me/city=Paris");
    live.set_read_timeout(Some(std::time::Duration::from_secs(60))).unwrap();
    let mut rest = String::new();
    live.read_to_string(&mut rest).unwrap();
    assert!(!rest.contains("news") && shop.items("staff").len() == 3, "{rest}");

    let own = Http::entering(&text(&shop.does("open --print")["url"])).cookie;
    let claiming = |headers: String| Tablet { headers, ..stranger.clone() };
    let mut outsiders = [
        former,
        Tablet { cookie: format!("{own}; __Host-{own}"), headers: "Allod-User: Olga\r\n".into(), ..stranger.clone() },
        claiming("Allod-User: Olga\r\nAllod-Proxy-Secret: guess\r\n".into()),
        claiming(format!("Allod-User: Fred\r\nAllod-Proxy-Secret: {secret}\r\n")),
    ];
    let declared = Computer.routes();
    let routes = BTreeSet::from_iter(declared.paths().iter().map(String::as_str));
    assert!(routes.len() > 150, "{routes:?}");
    for named in VIEW.split(", ").chain(SERVE.split(", ")) {
        assert!(routes.contains(named.split_once(' ').unwrap().1), "no screen has {named}");
    }
    for route in routes.into_iter().filter(|route| !PUBLIC.contains(route) && *route != "/open") {
        let path = route.replace("{id}", &id).replace("{peer}", &id).replace(['{', '}'], "");
        for method in ["GET", "POST", "PUT"] {
            let is_in = |list: &str| list.split(", ").any(|named| named == format!("{method} {route}"));
            let is_owners = !NOT_EVEN_THE_OWNER.split(' ').any(|start| route.starts_with(start));
            let employees =
                [(&mut looking, is_in(VIEW)), (&mut serving, is_in(VIEW) || is_in(SERVE)), (&mut owner, is_owners)];
            for (tablet, may) in employees {
                if !may || method == "GET" && is_in(VIEW) | is_in(SERVE) {
                    let answer = tablet.send(method, &path, "");
                    let is_refused = answer.status == 403 && answer.body.contains("Your login can’t do this");
                    assert_eq!(is_refused, !may, "{method} {route}: {answer:?}");
                }
            }
            for tablet in &mut outsiders {
                let Response { status, body, .. } = tablet.send(method, &path, "");
                assert!(status == 403 && !body.contains("Ana") && !body.contains("token="), "{method} {route}: {body}");
            }
        }
    }

    // This form may also carry a setting.
    let settings =
        || fs::read_to_string(shop.home.join("config.toml")).unwrap() + &shop.does("status")["listen"].to_string();
    let before = settings();
    assert_eq!((serving.send("POST", "/connect/show", "reach=yes").status, settings()), (303, before));

    let screen = format!("/customers/{id}");
    let offered = [&mut looking, &mut serving, &mut owner].map(|tablet| {
        let body = tablet.get(&screen).body;
        ["/values?", "/ask\"", "\"/settings\"", "/lock?"].map(|control| body.contains(control))
    });
    assert_eq!(offered, [[true, false, false, false], [true, true, false, false], [true, true, true, false]]);
    let numbered = |tablet: &mut Tablet, number: &str| {
        tablet.send("POST", &format!("{screen}/number"), &format!("number={number}&same=yes"));
        text(&shop.does("peers show Ana")["customer"])
    };
    assert_eq!([numbered(&mut serving, "1"), numbered(&mut serving, "2"), numbered(&mut owner, "3")], ["1", "1", "3"]);
    assert!(audit(&shop, "--by Sam").contains(&"Sam numbered Ana".to_owned()));
    assert!(looking.get("/customers?purpose=delivery&skip=9&q=canary").body.contains("No customers match"));
    assert!(audit(&shop, "--by Vic").contains(&"Vic searched -".to_owned()));
    let request = asks(&ana, &shop, "erase contact/me/fax");
    shop.does(&format!("rights answer {request} done --yes"));
    assert!(audit(&shop, "--by Sam").contains(&"Sam numbered Ana".to_owned()));

    let foreign = Tablet { headers: "Sec-Fetch-Site: same-site\r\n".into(), ..owner.clone() };
    for mut tablet in [foreign, Tablet { token: serving.token.clone(), ..owner.clone() }] {
        assert_eq!(tablet.send("POST", "/staff/remove", "name=Vic").status, 403);
    }
    let mut copied = looking.clone();
    assert_eq!((looking.send("POST", "/sign-out", "").status, copied.get("/").status), (303, 403));

    let mut named = claiming(format!("Allod-User: vic\r\nAllod-Proxy-Secret: {secret}\r\n"));
    assert!(!named.get(&screen).body.contains("Ana") && named.get(&screen).body.contains("Ana"));
    assert_eq!([named.get("/staff").status, Tablet { headers: String::new(), ..named }.get("/").status], [403; 2]);
}

#[test]
fn no_login_unlocks_the_vault_guessing_is_slowed_and_a_restore_revives_nobody() {
    let world = World::new(Engine::Sled);
    let (mut shop, file) = (world.nowhere("shop"), world.place().join("passphrase").display().to_string());
    fs::write(&file, "a long enough passphrase").unwrap();
    shop.init(&["--kind", "vendor", "--passphrase-file", &file]);
    shop.run_with = vec!["--passphrase-file".to_owned(), file.clone()];
    shop.start();
    let ((mut stranger, _), password) = (Tablet::at(&shop), hire(&shop, "Olga", "owner"));
    let guesses = Vec::from_iter((0..6).map(|_| stranger.signs_in("Sam", "guess")));
    assert_eq!((guesses, stranger.signs_in("Olga", "guess")), (vec![403, 403, 403, 403, 403, 429], 403));

    shop.stop();
    shop.start();
    let mut owner = stranger.clone();
    until("the port is open again", 30, || Http::to(&owner.host).is_ok());
    assert_eq!((owner.signs_in("olga", &password), owner.get("/staff").status), (303, 200));
    shop.does("lock");
    let unlocking = format!("name=Olga&password={password}&pass=a long enough passphrase").replace(' ', "+");
    assert_eq!([owner.send("POST", "/open", &unlocking).status, owner.get("/customers").status], [423, 403]);
    assert_eq!(shop.does("status")["vault"], "sealed");
    shop.does(&format!("unlock --passphrase-file {file}"));

    let backup = world.place().join("shop.backup").display().to_string();
    shop.does(&format!("backup {backup}"));
    shop.does("staff close");
    assert!(Http::to(&owner.host).is_err());
    let mut again = world.nowhere("again");
    super::backup::restored(&again, backup.as_ref(), &shop.phrase, Engine::Sled).good();
    again.start();
    let (mut tablet, _) = Tablet::at(&again);
    assert_eq!(tablet.signs_in("Olga", &password), 403);
    again.does(&format!("review --approve {}", text(&again.does("review")["logins"][0]["login"])));
    assert_eq!(tablet.signs_in("Olga", &password), 303);
}

#[test]
fn a_tablet_elsewhere_trusts_the_certificate_and_signs_in_without_a_terminal() {
    require_tools(&["curl"]);
    let network = Network::new(2);
    let world = World::new(Engine::Sled);
    let mut shop = world.home("shop", "vendor");
    (shop.inside, shop.listen) = (network.inside(0), vec!["/ip4/127.0.0.1/tcp/0".to_owned()]);
    shop.start();
    let curl = |host: usize, arguments: &[&str]| {
        let (inside, jar) = (network.inside(host), format!("jar{host}"));
        let mut curl = Command::new(&inside[0]);
        curl.args(&inside[1..]).args(["curl", "-sL", "-m", "60", "--noproxy", "*", "-b", &jar, "-c", &jar]);
        curl.args(["-H", "Origin: null", "-H", "Sec-Fetch-Site: same-origin"]).args(arguments);
        String::from_utf8(curl.current_dir(world.place()).output().unwrap().stdout).unwrap()
    };
    let between = |text: &str, start: &str, end: char| {
        text.split_once(start).unwrap_or_else(|| panic!("{text}")).1.split(end).next().unwrap().to_owned()
    };
    let link = text(&shop.does("open --print")["url"]);
    let (own, token) = (link.split("/in/").next().unwrap(), between(&curl(0, &[&link]), "token=", '"'));
    let presses = |path: &str, form: &str| curl(0, &[&format!("{own}{path}?token={token}"), "-d", form]);
    let url = format!("https://{}:8443", network.address(0));
    assert_eq!(curl(1, &["-k", &url]), "");
    assert!(presses("/staff/page", "").contains(&url));
    let password = between(&presses("/staff", "name=Sam&role=serve"), "id=\"secret\">", '<');

    curl(1, &["-k", &format!("{url}/allod.crt"), "-o", "allod.crt"]);
    let form = format!("name=Sam&password={}", password.replace(' ', "+"));
    let signs_in = |trust: &[&str]| curl(1, &[&[&format!("{url}/open"), "-d", &form], trust].concat());
    assert_eq!(signs_in(&[]), "");
    // Opening it again keeps the certificate.
    presses("/staff/page/close", "");
    presses("/staff/page", "");
    assert!(signs_in(&["--cacert", "allod.crt"]).contains("Sign out"));
    presses("/staff/remove", "name=Sam");
    assert!(curl(1, &[&url, "--cacert", "allod.crt"]).contains("Your login no longer works"));
}

#[test]
fn the_owner_sees_who_looked_on_any_shard_until_the_customer_is_erased() {
    let postgres = Postgres::start();
    let world = World::new(Engine::Sled);
    let ([shop, second], [_ana, ben, _cleo]) = two_shards(&world, &Company::at(&world, &postgres.url()));
    let (his, (stranger, _)) = (id_of(&second, "Ben"), Tablet::at(&shop));
    let [mut sam, mut olga] =
        [("Sam", "serve"), ("Olga", "owner")].map(|(name, role)| stranger.hired(&shop, name, role));
    assert_eq!(sam.get(&format!("/shard/1/customers/{his}")).status, 200);
    assert!(
        sam.send("POST", &format!("/shard/1/customers/{his}/values"), "purpose=delivery").body.contains("Tanneurs")
    );
    assert_eq!(sam.get("/shard/1/data").status, 403);
    assert_eq!(olga.send("POST", "/downloads", "purpose=delivery").status, 200);
    assert_eq!(olga.send("POST", "/settings/copy", "").status, 200);
    let key = shop.key("till --scope read:delivery");
    assert_eq!(shop.gateway.lent(&key, &his)["city"], "Lyon");
    second.reads("contact/me/city", "Ben").unwrap();
    second.does("staff remove Sam");
    assert_eq!(sam.get("/").status, 403);

    let about_him = ["Olga downloaded Ben", "Sam opened Ben", "Sam read Ben", "computer read Ben", "till read Ben"];
    assert_eq!(audit(&shop, "--customer Ben"), about_him);
    assert_eq!(audit(&second, "--by sam"), ["Sam opened Ben", "Sam read Ben"]);
    let hers = ["Olga downloaded Ana", "Olga downloaded Ben", "Olga downloaded Cleo", "Olga exported -"];
    assert_eq!(audit(&shop, "--by Olga"), hers);
    let (all, mut page, mut paged) = (shop.items("audit"), shop.does("audit --limit 3"), Vec::new());
    loop {
        paged.extend(page["items"].as_array().unwrap().clone());
        let Some(next) = page["next"].as_str() else { break };
        page = shop.does(&format!("audit --limit 3 --after {next}"));
    }
    assert!(paged == all && all.is_sorted_by(|one, next| text(&one["from"]) >= text(&next["from"])), "{paged:?}");
    let (all, screen) = (json!(all).to_string(), olga.get(&format!("/audit?customer={his}")).body);
    assert!(all.contains("contact/me/street") && !all.contains("Tanneurs") && !all.contains("Lyon"), "{all}");
    assert!(screen.contains("Sam") && screen.contains("till") && !screen.contains("Tanneurs"), "{screen}");

    for right in ["access", "erase"] {
        let request = asks(&ben, &second, right);
        assert_eq!(olga.send("POST", &format!("/shard/1/requests/{request}/reply"), "outcome=done").status, 303);
        until("Ben has the answer", 30, || ben.does(&format!("rights show {request}"))["state"] == "answered");
        let told =
            ["export", "used", "log", &format!("rights show {request} --json")].map(|line| ben.types(line).said());
        assert!(!told.concat().contains("Olga") && !told.concat().contains("Sam"), "{told:?}");
    }
    assert_eq!(audit(&shop, &format!("--customer {his}")), ["Olga answered Ben"]);
    assert_eq!(audit(&shop, "--by Sam"), [""; 0]);
}
