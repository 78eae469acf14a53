//! Tests of the page's authentication, and of what other users and sites on this computer can see.

use std::{
    os::unix::{fs::PermissionsExt, process::CommandExt},
    process::Command,
    time::Duration,
};

use allod_harness::{
    Engine, Node, World,
    http::{Client, Http},
    pair, require_tools, root,
};

/// Every route that the page's source declares, so that a new screen is tested without being named
/// here.
fn routes() -> Vec<String> {
    let declared = r#"\.(route|get|post|get_post)\(\s*"\K/[^"]*"#;
    let found = Command::new("grep")
        .args(["-rhzoP", declared])
        .arg(root().join("node/ui/page/src"))
        .output();
    let found = String::from_utf8(found.unwrap().stdout)
        .unwrap()
        .replace("{kind}", "contact")
        .replace("{id}", "me");
    let routes: Vec<String> = found
        .split_terminator('\0')
        .map(|route| route.replace(['{', '}'], ""))
        .collect();
    assert!(routes.len() > 40, "{routes:?}");
    routes
}

/// The page of a node as any program on this computer reaches it.
pub struct Door {
    pub host: String,
    link: String,
}

impl Door {
    pub fn of(node: &Node) -> Self {
        let url = node.run("open")["url"].as_str().unwrap().to_owned();
        let (host, link) = url
            .strip_prefix("http://")
            .unwrap()
            .split_once('/')
            .unwrap();
        Self {
            host: host.to_owned(),
            link: format!("/{link}"),
        }
    }

    fn ask(&self, call: &str, headers: &str, body: &str) -> String {
        let port = self.host.rsplit_once(':').unwrap().1;
        let client = Client::tcp(&format!("127.0.0.1:{port}"), Duration::from_secs(30)).unwrap();
        let answer = client
            .call(call, &format!("{headers}Connection: close"), body)
            .unwrap();
        format!("{}\r\n{}", answer.head, answer.body)
    }

    pub fn get(&self, host: &str, path: &str, headers: &str) -> String {
        self.ask(
            &format!("GET {path}"),
            &format!("Host: {host}\n{headers}"),
            "",
        )
    }

    pub fn post(&self, path: &str, headers: &str, form: &str) -> String {
        let headers = format!(
            "Host: {}\n{headers}Content-Type: application/x-www-form-urlencoded\n",
            self.host
        );
        self.ask(&format!("POST {path}"), &headers, form)
    }

    /// The cookie that the link sets, and its attributes.
    pub fn enter(&self) -> (String, String) {
        let answer = self.get(&self.host, &self.link, "");
        let line = answer
            .lines()
            .find_map(|line| line.strip_prefix("set-cookie: "))
            .unwrap_or_else(|| panic!("{answer}"));
        let (cookie, rules) = line.split_once(';').unwrap();
        (format!("Cookie: {cookie}\r\n"), rules.to_owned())
    }
}

pub fn status(answer: &str) -> u16 {
    answer
        .split(' ')
        .nth(1)
        .and_then(|number| number.parse().ok())
        .unwrap_or_else(|| panic!("{answer}"))
}

pub fn token(page: &str) -> &str {
    page.split_once("token=")
        .unwrap_or_else(|| panic!("no form: {page}"))
        .1
        .split('"')
        .next()
        .unwrap()
}

/// Sends the form with this address that a screen offers.
pub fn presses(node: &Node, screen: &str, action: &str) {
    let door = Door::of(node);
    let (cookie, _) = door.enter();
    let page = door.get(&door.host, screen, &cookie);
    let form = &page[page
        .find(action)
        .unwrap_or_else(|| panic!("no {action}: {page}"))..];
    let headers = format!("{cookie}Origin: http://{}\r\n", door.host);
    assert_eq!(
        status(&door.post(&format!("{action}?token={}", token(form)), &headers, "")),
        303
    );
}

#[test]
fn nothing_is_seen_without_a_session_or_under_another_name() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    alice.run("set contact/me/name=Ana-canary contact/me/city=Lyon-canary");
    let door = Door::of(&alice);
    let (cookie, rules) = door.enter();
    assert!(
        rules.contains("HttpOnly") && rules.contains("SameSite=Strict"),
        "{rules}"
    );

    let inside = door.get(&door.host, "/data/contact/me", &cookie);
    assert!(inside.contains("Lyon-canary"), "{inside}");
    let port = door.host.rsplit_once(':').unwrap().1;
    let landing = door.get(&door.host, "/link?to=%22%3E%3Cb%3E", &cookie);
    assert!(
        status(&landing) == 200
            && ["canary", "token=", "<b>"]
                .iter()
                .all(|part| !landing.contains(part)),
        "{landing}"
    );

    for screen in routes()
        .iter()
        .filter(|route| !["/link", "/style.css"].contains(&route.as_str()))
    {
        assert_eq!(
            status(&door.post(
                screen,
                &format!("{cookie}Origin: http://{}\r\n", door.host),
                ""
            )),
            403,
            "{screen}"
        );

        let outside = door.get(&door.host, screen, "");
        assert!(
            status(&outside) == 403 && !outside.contains("canary"),
            "{screen}: {outside}"
        );

        let guessed = door.get(
            &door.host,
            screen,
            "Cookie: allod=00000000000000000000000000\r\n",
        );
        assert_eq!(status(&guessed), 403, "{screen}");

        // With DNS rebinding, another site's name can resolve to this computer.
        for host in [
            format!("127.0.0.1:{port}"),
            format!("localhost:{port}"),
            format!("evil.example:{port}"),
        ] {
            let elsewhere = door.get(&host, screen, &cookie);
            assert!(
                status(&elsewhere) == 404 && !elsewhere.contains("canary"),
                "{host}{screen}: {elsewhere}"
            );
        }
    }

    // The link works only once.
    assert_eq!(status(&door.get(&door.host, &door.link, "")), 403);
    // Only its owner can read where the page is.
    let place = std::fs::metadata(alice.home.join("page.toml")).unwrap();
    assert_eq!(place.permissions().mode() & 0o077, 0);
}

#[test]
fn a_downloaded_backup_states_its_length() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let backup =
        crate::household::insights::enter(&alice).submit("/settings", "/settings/copy", "");
    assert!(backup.head.contains("content-length: "), "{}", backup.head);
    assert!(
        backup.head.contains(".backup") && !backup.body.is_empty(),
        "{}",
        backup.head
    );
}

#[test]
fn a_browser_keeps_nothing_and_loads_nothing_from_elsewhere() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let door = Door::of(&alice);
    let (cookie, _) = door.enter();
    for (path, headers) in [
        ("/", cookie.as_str()),
        ("/", ""),
        ("/page.js", ""),
        ("/nowhere", cookie.as_str()),
    ] {
        let answer = door.get(&door.host, path, headers);
        for rule in [
            "content-security-policy: default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self'; \
             connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'\r\n",
            "referrer-policy: no-referrer",
            "x-content-type-options: nosniff",
            "cache-control: no-store",
        ] {
            assert!(answer.contains(rule), "{path} lacks {rule}: {answer}");
        }
    }
}

#[test]
fn another_site_changes_nothing_with_the_persons_own_cookie() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    alice.run("set contact/me/city=Lyon");
    let door = Door::of(&alice);
    let (cookie, _) = door.enter();
    let page = door.get(&door.host, "/data/contact/me", &cookie);
    let token = token(&page);
    let ours = format!("Origin: http://{}\r\n", door.host);
    let with_token = format!("/set?token={token}");
    let form = "path=contact/me/city&value=Berne";

    for (path, headers) in [
        ("/set", format!("{cookie}{ours}")),
        ("/set?token=", format!("{cookie}{ours}")),
        (with_token.as_str(), ours.clone()),
        (&with_token, cookie.clone()),
        (
            &with_token,
            format!("{cookie}Origin: http://evil.example\r\nSec-Fetch-Site: cross-site\r\n"),
        ),
        (
            &with_token,
            format!("{cookie}Origin: null\r\nSec-Fetch-Site: same-site\r\n"),
        ),
        (&with_token, format!("{cookie}Origin: null\r\n")),
    ] {
        let refused = door.post(path, &headers, form);
        assert_eq!(status(&refused), 403, "{path} {headers}: {refused}");
    }
    assert_eq!(alice.get("contact/me/city"), "Lyon");

    let done = door.post(
        &with_token,
        &format!("{cookie}Origin: null\r\nSec-Fetch-Site: same-origin\r\n"),
        form,
    );
    assert_eq!(
        (status(&done), alice.get("contact/me/city")),
        (303, "Berne".into()),
        "{done}"
    );
}

#[test]
fn a_gift_is_refused_and_then_removed_on_the_page() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let shop = world.company("shop");
    pair(&alice, &shop);
    shop.run("set invoice/7/total=42 --about alice");
    let given = shop.run("lend alice 'invoice/*/total' --purpose care --mode give --yes");
    allod_harness::until("the gift is there", 20, || {
        alice.items("data list invoice").len() == 1
    });
    let door = Door::of(&alice);
    let (cookie, _) = door.enter();
    let path = format!("/give-back/{}", given["grant"].as_str().unwrap());

    for (title, form, left) in [("Refuse what", "", 1), ("Remove what", "remove=yes", 0)] {
        assert!(
            door.get(&door.host, "/companies/shop", &cookie)
                .contains(&path)
        );

        let page = door.get(&door.host, &path, &cookie);
        assert!(page.contains(title), "{page}");
        let headers = format!("{cookie}Origin: http://{}\r\n", door.host);
        let done = door.post(&format!("{path}?token={}", token(&page)), &headers, form);
        assert_eq!(
            (status(&done), alice.items("data list invoice").len()),
            (303, left),
            "{done}"
        );
    }

    allod_harness::until("the shop knows", 20, || {
        shop.items("loans")[0]["given_back"] == true
    });
}

#[test]
fn a_request_is_sent_followed_and_withdrawn_on_the_page() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let shop = world.company("shop");
    pair(&alice, &shop);
    let door = Door::of(&alice);
    let (cookie, _) = door.enter();
    let get = |path: &str| door.get(&door.host, path, &cookie);
    assert!(get("/requests/new").contains("/requests/new?who=shop"));

    let form = get("/requests/new?who=shop");
    let headers = format!("{cookie}Origin: http://{}\r\n", door.host);
    let post = |path: &str, fields| {
        status(&door.post(&format!("{path}?token={}", token(&form)), &headers, fields))
    };
    assert_eq!(post("/requests", "who=shop&right=erase"), 303);

    allod_harness::until("the request is there", 20, || {
        !shop.items("letter list --in").is_empty()
    });
    let id = shop.items("letter list --in")[0]["request"]
        .as_str()
        .unwrap()
        .to_owned();
    shop.run(&format!(
        "letter answer {id} extend --ground '<script>archives'"
    ));
    let path = format!("/requests/{id}");
    allod_harness::until("the reason is shown as text", 20, || {
        get(&path).contains("&lt;script&gt;archives")
    });
    assert!(get("/requests").contains(&path));
    assert_eq!(post(&format!("{path}/withdraw"), ""), 303);

    allod_harness::until("the shop knows", 20, || {
        shop.items("letter list")[0]["state"] == "withdrawn"
    });
}

#[test]
fn what_others_wrote_is_text_wherever_it_stands() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let mut shop = world.uninitialised_node("shop");
    shop.name = "<img src=x onerror=alert(1)>&\"".to_owned();
    shop.init(&["--kind", "company", "--no-passphrase"]);
    let shop = shop.started();
    let names = pair(&alice, &shop);
    alice.run("set 'contact/me/name=<script>alert(1)</script>'");
    let reason = "'</p><script>alert(2)</script>'";
    shop.run(&format!(
        "ask {} contact/me/name --purpose delivery --reason {reason}",
        names.inviter
    ));
    allod_harness::until("the ask is there", 20, || {
        !alice.items("request list --in").is_empty()
    });
    let ask = alice.items("request list --in")[0]["ask"]
        .as_str()
        .unwrap()
        .to_owned();
    let door = Door::of(&alice);
    let (cookie, _) = door.enter();
    let mut seen = 0;

    for path in [
        "/",
        "/data",
        "/data/contact/me",
        "/companies",
        "/happened",
        &format!("/asks/{ask}"),
    ] {
        let page = door.get(&door.host, path, &cookie);
        assert_eq!(status(&page), 200, "{path}: {page}");
        assert!(
            !page.contains("<img src=x") && !page.contains("<script>"),
            "{path}: {page}"
        );
        seen += usize::from(page.contains("&lt;script&gt;") || page.contains("&lt;img"));
    }
    assert!(seen >= 3, "the names and texts stand somewhere");
}

fn enter(node: &Node) -> Http {
    Http::from_login_link(node.run("open")["url"].as_str().unwrap())
}

#[test]
fn a_late_refresh_of_a_screen_that_was_left_puts_no_message_on_the_next_one() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let mut page = enter(&alice);
    let pairing = "/connect/v-aaaaaaaaaaaaaaaaaaaaaaaaaa";
    page.headers = "X-By-Itself: 1\r\n".to_owned();
    assert_eq!(page.get(pairing).status, 205);

    page.headers.clear();
    assert!(!page.get("/data").body.contains("was interrupted"));
    // A screen that is still open is loaded again, and then tells her.
    assert!(page.get(pairing).head.contains("location: /connect"));
    assert!(page.get("/connect").body.contains("was interrupted"));
}

#[test]
fn another_user_is_refused_even_with_the_link_and_the_cookie() {
    assert_eq!(
        allod_platform::home::own_user().0,
        "0",
        "only root can be another user"
    );

    require_tools(&["curl"]);
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let cookie = enter(&alice).cookie;
    let door = Door::of(&alice);
    let fetch = |user, paths: &[String]| {
        let mut curl = Command::new("curl");
        curl.uid(user)
            .args(["-si", "-m", "20", "--noproxy", "*", "-b", &cookie]);
        let output = curl
            .args(
                paths
                    .iter()
                    .map(|path| format!("http://{}{path}", door.host)),
            )
            .output()
            .unwrap();
        String::from_utf8_lossy(&output.stdout).into_owned()
    };
    let answers = fetch(65_534, &[routes(), vec![door.link.clone()]].concat());
    let statuses: Vec<u16> = answers
        .lines()
        .filter(|line| line.contains("HTTP/1.1"))
        .map(status)
        .collect();
    assert!(
        statuses.len() > 40 && statuses.iter().all(|status| *status == 403),
        "{answers}"
    );
    assert!(fetch(0, std::slice::from_ref(&door.link)).contains("set-cookie"));
}

#[test]
fn without_proc_the_page_stays_closed_and_the_doctor_says_what_is_missing() {
    let can_mount = Command::new("unshare")
        .args(["--mount", "true"])
        .status()
        .is_ok_and(|status| status.success());
    assert!(can_mount, "only root can hide /proc");

    let world = World::new(Engine::Sled);
    let mut alice = world.home("alice", "person");
    let defences = |alice: &Node| {
        let checks = alice.run("doctor")["checks"].as_array().unwrap().clone();
        let checks = checks.iter().filter(|check| check["name"] == "defences");
        Vec::from_iter(
            checks.map(|check| format!("{} {}", check["ok"], check["id"].as_str().unwrap())),
        )
    };
    assert_eq!(defences(&alice), ["true doctor-defences-ok"]);

    let hide = "mount -t tmpfs none /proc && exec \"$0\" \"$@\"";
    alice.inside = ["unshare", "--mount", "sh", "-c", hide]
        .map(str::to_owned)
        .into();
    alice.start();
    assert!(alice.expect_refusal("open").attempt.contains("mount /proc"));
    assert_eq!(
        defences(&alice),
        ["false node-caller-unknown", "false node-reader-not-started"]
    );
}

#[test]
fn the_address_is_kept_unless_somebody_else_took_its_port() {
    let world = World::new(Engine::Sled);
    let mut alice = world.person("alice");
    let host = Door::of(&alice).host;
    alice.kill_and_restart();
    assert_eq!(Door::of(&alice).host, host);
    alice.kill();
    let (name, port) = host.split_once(':').unwrap();
    let _taken = std::net::TcpListener::bind(format!("127.0.0.1:{port}")).unwrap();
    alice.start();
    assert!(!Door::of(&alice).host.contains(name));
}

#[test]
fn an_idle_page_closes_for_old_and_new_sessions_while_the_node_goes_on() {
    require_tools(&["faketime"]);
    let world = World::new(Engine::Sled);
    let [clock, passphrase] =
        ["clock", "passphrase"].map(|name| world.directory().join(name).display().to_string());
    let minutes = |minutes: u32| std::fs::write(&clock, format!("+{minutes}m\n")).unwrap();
    minutes(0);
    std::fs::write(&passphrase, "mine-and-only-mine").unwrap();
    let mut alice = world.uninitialised_node("alice");
    alice.init(&["--passphrase-file", &passphrase]);
    alice.run_with = vec!["--passphrase-file".to_owned(), passphrase];

    // Only the wall clock moves, as it does while a laptop sleeps.
    for (name, value) in [
        ("LD_PRELOAD", allod_tests::real::clock::library().unwrap()),
        ("FAKETIME_TIMESTAMP_FILE", &clock),
        ("FAKETIME_NO_CACHE", "1"),
        ("FAKETIME_DONT_FAKE_MONOTONIC", "1"),
    ] {
        alice.environment.push((name.to_owned(), value.to_owned()));
    }

    alice.start();
    let mut page = enter(&alice);
    let door = Door::of(&alice);
    assert!(page.get("/").head.contains("refresh: 1805; url=/open"));

    minutes(25);
    assert_eq!(page.get("/").status, 200);
    minutes(50);
    assert_eq!(
        status(&door.get(
            &door.host,
            "/",
            &format!("Cookie: {}\r\nX-By-Itself: 1\r\n", page.cookie)
        )),
        200
    );

    minutes(56);
    assert!(
        page.get("/").head.contains("location: /open")
            && enter(&alice).get("/").head.contains("location: /open")
    );
    assert_eq!(page.get("/live").status, 403);
    assert!(
        page.submit("/open", "/me", "city=Lyon")
            .head
            .contains("location: /open")
    );
    assert_eq!(
        alice.expect_refusal("get contact/me/city").code,
        "not_found"
    );

    for (form, then) in [
        ("pass=", 303),
        ("pass=other", 303),
        ("pass=mine-and-only-mine", 200),
    ] {
        page.submit("/open", "/open", form);
        assert_eq!(page.get("/").status, then, "{form}");
    }
}

#[test]
fn screens_follow_the_terminal_at_once_and_show_nothing_after_locking() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let shop = world.company("shop");
    let mut page = enter(&alice);
    let mut shows = |path: &str, text: &str| {
        let body = page.get(path).body;
        assert!(body.contains(text), "{path} lacks {text}: {body}");
    };
    shows("/companies", "No companies yet");
    pair(&alice, &shop);
    alice.run("set contact/me/city=Paris");
    alice.run("lend shop contact/me/city --purpose delivery --mode once --yes");
    shop.wait_for_value("contact/me/city", "alice", "Paris");
    shows("/companies", "<mark><bdi>City");
    alice.run("peer rename shop baker");
    shows(
        "/",
        "You lent <mark>your city</mark> to <a href=\"/companies/baker\"><bdi>baker</bdi>",
    );
    alice.run("letter moving --street Quai --postcode 69003 --city Lyon --on 2024-01-15 --yes");
    shows(
        "/move",
        "<bdi>baker</bdi></a></span> <span class=\"hint\">They still have your old address",
    );
    shows("/companies/baker", "<mark>Paris</mark>");
    alice.run("revoke baker --yes");
    shows("/companies", "Nothing lent");
    let past = page.get("/happened?peer=baker").body;
    assert!(
        past.find("You took back").unwrap() < past.find("You lent").unwrap(),
        "{past}"
    );

    alice.run("lock");
    for path in ["/asks", "/happened", "/search?q=lyon"] {
        assert!(page.get(path).head.contains("location: /open"), "{path}");
    }
}

#[test]
fn a_move_changes_the_home_address_only_while_it_is_the_same() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    for (home, then) in [("Paris", "Lyon"), ("Brest", "Brest")] {
        alice.run(&format!(
            "set contact/me/city=Paris address/home/city={home}"
        ));
        enter(&alice).submit(
            "/move",
            "/move",
            "street=Quai&postcode=69003&city=Lyon&country=FR&on=2024-01-15",
        );
        assert_eq!(
            [alice.get("contact/me/city"), alice.get("address/home/city")],
            ["Lyon", then]
        );
    }
}

#[test]
fn a_delicate_thing_is_not_preselected_and_goes_only_when_it_is_named() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let shop = world.company("shop");
    pair(&shop, &alice);
    alice.run("set contact/me/name=Ana contact/me/iban=FR76");
    let ask = || {
        let asked = shop.run("ask alice contact/me/name contact/me/iban --purpose delivery");
        let id = asked["ask"].as_str().unwrap().to_owned();
        allod_harness::until("the ask arrives", 60, || {
            alice.try_run(&format!("request show {id}")).is_ok()
        });
        id
    };
    let door = Door::of(&alice);
    let first = ask();
    let page = door.get(&door.host, &format!("/asks/{first}"), &door.enter().0);
    assert!(
        page.contains(r#"value="contact/me/name" checked>"#)
            && page.contains(r#"value="contact/me/iban">"#),
        "{page}"
    );
    assert_eq!(
        alice.run(&format!("request answer {first} --yes"))["selectors"].to_string(),
        r#"["contact/me/name"]"#
    );
    let named = alice.run(&format!(
        "request answer {} --only contact/me/iban --yes",
        ask()
    ));
    assert_eq!(named["selectors"].to_string(), r#"["contact/me/iban"]"#);
}

#[test]
fn a_refusal_has_the_status_that_the_api_gave_it() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let mut page = enter(&alice);
    assert_eq!(
        page.submit("/", "/remove", "path=No/Such/Path/!").status,
        400
    );
    assert_eq!(
        page.submit("/", "/remove", "path=contact/nobody").status,
        404
    );
}
