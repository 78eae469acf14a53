//! A backup opens nothing outside Allod, and a restored home asks for each such secret again.

use std::{
    fs::{self, File},
    io::{self, BufRead, BufReader, Write},
    net::{Shutdown, TcpListener, TcpStream},
    path::{Path, PathBuf},
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering},
    },
    thread,
};

use allod_crypto::{Phrase, Vault};
use allod_harness::{
    BackgroundCommand, Company, Engine, Node, Postgres, World,
    browser::{Browser, BrowserSetup},
    canary, free_port,
    http::Http,
    mail::MailServer,
    pair, until,
};
use allod_protocol::step::tx::open_row;
use allod_runtime::backup::ClosedBackup;
use serde_json::{Value, json};

const ANA: &str = "ana@post.example";
const PROXY_USER: &str = "aladdin";
const PROXY_PASSWORD: &str = "opensesame";
/// The two in Base64, as an HTTP proxy gets them.
const PROXY_AUTHORIZATION: &str = "YWxhZGRpbjpvcGVuc2VzYW1l";

/// A relay that answers only through a proxy, which needs a login.
struct ProxiedRelay {
    url: String,
    proxy: String,
    /// The connections that went to the relay's address directly, or to the proxy without its
    /// login.
    stray_calls: Arc<AtomicUsize>,
    _server: BackgroundCommand,
}

impl ProxiedRelay {
    fn start(world: &World) -> Self {
        let front = TcpListener::bind("127.0.0.1:0").unwrap();
        let proxy = TcpListener::bind("127.0.0.1:0").unwrap();
        let url = format!("http://{}", front.local_addr().unwrap());
        let listen = format!("127.0.0.1:{}", free_port());
        let mut server = world
            .uninitialised_node("relay")
            .spawn(&format!("relay serve --json --url {url} --listen {listen}"));
        server.next_json();

        let relay = Self {
            url,
            proxy: proxy.local_addr().unwrap().to_string(),
            stray_calls: Arc::default(),
            _server: server,
        };

        let stray_calls = Arc::clone(&relay.stray_calls);
        thread::spawn(move || {
            for _ in front.incoming() {
                stray_calls.fetch_add(1, Ordering::SeqCst);
            }
        });

        let stray_calls = Arc::clone(&relay.stray_calls);
        thread::spawn(move || {
            for caller in proxy.incoming().flatten() {
                let listen = listen.clone();
                let stray_calls = Arc::clone(&stray_calls);
                thread::spawn(move || tunnel(caller, &listen, &stray_calls));
            }
        });
        relay
    }

    fn add_to(&self, node: &Node) {
        let Self { url, proxy, .. } = self;
        node.run(&format!(
            "relay add {url} --proxy http://{PROXY_USER}:{PROXY_PASSWORD}@{proxy} --yes"
        ));
    }

    fn stray_calls(&self) -> usize {
        self.stray_calls.load(Ordering::SeqCst)
    }
}

/// Serves one `CONNECT`.
fn tunnel(mut caller: TcpStream, relay: &str, stray_calls: &AtomicUsize) -> io::Result<()> {
    let mut from_caller = BufReader::new(caller.try_clone()?);
    let mut head = String::new();
    while !head.ends_with("\r\n\r\n") {
        if from_caller.read_line(&mut head)? == 0 {
            return Ok(());
        }
    }
    if !head.contains(PROXY_AUTHORIZATION) {
        stray_calls.fetch_add(1, Ordering::SeqCst);
        return Ok(());
    }

    let mut from_relay = TcpStream::connect(relay)?;
    let mut to_relay = from_relay.try_clone()?;
    caller.write_all(b"HTTP/1.1 200 OK\r\n\r\n")?;
    thread::spawn(move || {
        let _ = io::copy(&mut from_caller, &mut to_relay);
        to_relay.shutdown(Shutdown::Both)
    });
    io::copy(&mut from_relay, &mut caller)?;
    caller.shutdown(Shutdown::Both)
}

fn back_up(world: &World, node: &Node, name: &str) -> PathBuf {
    let path = world.directory().join(name);
    node.run(&format!("backup create {}", path.display()));
    path
}

/// Which of these texts a thief finds who has a backup and its words, and opens every row.
fn found_in<'t>(backup: &Path, words: &str, texts: &[&'t str]) -> Vec<&'t str> {
    let phrase = Phrase::parse(words).unwrap();
    let closed = ClosedBackup::read(File::open(backup).unwrap()).unwrap();
    let mut opened = closed.open(&phrase).unwrap();
    let locked = Vault::read(&opened.vault).unwrap();
    let vault = locked.unlock_phrase(&phrase).unwrap();

    let mut plain = format!("{:?}", opened.about).into_bytes();
    while let Some((key, stored)) = opened.rows.next_row().unwrap() {
        if let Ok((_, row)) = open_row(&vault, &key, &stored) {
            plain.extend_from_slice(&row);
        }
        plain.extend(key);
        plain.extend(stored);
    }

    let is_found = |text: &&str| canary::contains_text(&plain, text);
    texts.iter().copied().filter(is_found).collect()
}

/// Restores a backup, and returns the running home with what the command said.
fn restore(world: &World, backup: &Path, words: &str) -> (Node, String) {
    let node = world.uninitialised_node("back");
    let line = format!("backup restore {} --no-passphrase", backup.display());
    let said = node.run_with_stdin(&line, words).expect_success();
    (node.started(), said.stdout_text())
}

/// Opens Today in a browser that audits each screen.
fn open_today(world: &World, node: &Node) -> Browser {
    let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(0));
    browser.audits = true;
    browser.go(node.run("open --print")["url"].as_str().unwrap());
    browser
}

/// Follows the link of Today to the screen at `path`, which must say this.
fn follow_from_today(browser: &Browser, path: &str, text: &str) {
    browser.follow("nav a[href='/']");
    browser.follow(&format!("main a[href='{path}']"));
    browser.wait_for_text("main", text);
    browser.audit_screen(&format!("restored{}", path.replace('/', "-")));
}

/// Checks that the restore's output, `review` and `doctor` all name these commands, the last two in
/// both languages.
#[track_caller]
fn assert_asks_for(node: &Node, said_at_restore: &str, commands: &[String]) {
    let mut outputs = vec![said_at_restore.to_owned()];
    for line in [
        "admin review",
        "doctor",
        "admin review --lang fr",
        "doctor --lang fr",
    ] {
        outputs.push(node.run_text(line).stdout_text());
    }
    for output in &outputs {
        for command in commands {
            assert!(output.contains(command), "{command} is not in: {output}");
        }
    }
}

#[test]
fn her_backup_opens_neither_her_mail_nor_her_proxy_and_the_restored_home_asks_for_both() {
    let world = World::new(Engine::Sled);
    let relay = ProxiedRelay::start(&world);
    let server = MailServer::start(&[ANA]);
    let password = server.password(ANA);
    let mut ana = world.person("ana");
    let mut shop = world.company("shop");
    relay.add_to(&shop);
    relay.add_to(&ana);
    server.connect(&ana, ANA);
    pair(&shop, &ana);
    ana.run("set contact/me/city=Arles");
    ana.run("lend shop contact/me/city --purpose delivery --yes");
    until("they share the relay", 60, || {
        ana.run("peer show shop")["relays"][0] == relay.url
    });
    shop.stop();

    let backup = back_up(&world, &ana, "backup");
    let texts = [ANA, &relay.proxy, &password, PROXY_USER, PROXY_PASSWORD];
    assert_eq!(found_in(&backup, &ana.phrase, &texts), [ANA, &relay.proxy]);

    ana.kill();
    let logins = || server.log().matches("imap-login").count();
    let (back, said) = restore(&world, &backup, &ana.phrase);
    let logins_before = logins();
    assert!(logins_before > 0);
    let url = &relay.url;
    let commands = [
        format!("allod relay login {url}"),
        format!("allod mail add {ANA}"),
    ];
    assert_asks_for(&back, &said, &commands);

    let browser = open_today(&world, &back);
    browser.wait_for_text("main", "re-enter its password");
    browser.wait_for_text("main", "re-enter its proxy’s password");
    browser.audit_screen("restored-person");
    follow_from_today(&browser, "/mail", "Backups hold no passwords");
    follow_from_today(&browser, "/settings/relays", "Backups hold no passwords");

    assert_eq!(back.items("mail list")[0]["state"], "needs_password");
    let refused = back.expect_refusal(&format!("mail sync {ANA}"));
    assert!(refused.message.contains("re-enter"), "{refused:?}");
    let listed = &back.items("relay list")[0];
    assert_eq!(
        (&listed["needs_login"], &listed["online"]),
        (&json!(true), &json!(false))
    );

    // A revocation waits for the login too, and does not go around the proxy.
    back.run("take-back shop --yes");
    let revocation = || back.run("peer show shop")["undelivered"].clone();
    assert_eq!(revocation()["delivery"], "queued");
    assert_eq!((relay.stray_calls(), logins()), (0, logins_before));

    let file = world.directory().join("secret");
    fs::write(&file, &password).unwrap();
    back.run(&format!(
        "mail add {ANA} --password-file {} --yes",
        file.display()
    ));
    until("her mail is read", 60, || {
        back.items("mail list")[0]["state"] == "ok"
    });

    browser.fill("[type=password]", &format!("{PROXY_USER}:{PROXY_PASSWORD}"));
    browser.follow("form[action*='/relays/login'] button");
    browser.wait_for_text("#said", "through its proxy");
    until("the revocation is at the relay", 60, || {
        revocation()["delivery"] == "relayed"
    });
    assert_eq!(back.run("admin review")["missing_secrets"], Value::Null);
    assert_eq!(relay.stray_calls(), 0);
}

#[test]
fn a_shops_backup_opens_no_mirror_webhook_or_proxy_and_moving_its_store_keeps_them() {
    let world = World::new(Engine::Sled);
    let relay = ProxiedRelay::start(&world);
    let database = Postgres::start();
    let mut shop = world.company("shop");
    let words = shop.phrase.clone();
    relay.add_to(&shop);

    let url_file = world.directory().join("mirror.url");
    fs::write(&url_file, database.url().replace('@', ":zibeline@")).unwrap();
    let set_mirror = format!("admin mirror set --url-file {}", url_file.display());
    let location = shop.run(&set_mirror)["database"].clone();
    let added = shop.run("admin system add crm --webhook https://crm.invalid/hook?token=marmotte");
    let renewed = shop.run("admin system webhook crm --new-secret");

    let location = location.as_str().unwrap();
    let texts = [
        location,
        "zibeline",
        "marmotte",
        added["webhook_secret"].as_str().unwrap(),
        renewed["webhook_secret"].as_str().unwrap(),
        PROXY_USER,
        PROXY_PASSWORD,
    ];
    let backup = back_up(&world, &shop, "backup");
    assert_eq!(found_in(&backup, &words, &texts), [location]);

    // The shard has all three, and its own backup has none.
    shop.stop();
    let store = Postgres::start();
    let company = Company::at(&world, &store.url());
    let mut shard = company.migrate_in(shop).started();
    assert_works(&shard);
    shard.run(&set_mirror);
    let backup = back_up(&world, &shard, "backup-of-shard");
    assert_eq!(found_in(&backup, &words, &texts), [location]);
    shard.stop();

    let (back, said) = restore(&world, &backup, &words);
    back.run("admin review --approve all");
    let commands = [
        "allod admin mirror set --url-file".to_owned(),
        format!("allod relay login {}", relay.url),
        "allod admin system webhook crm --url".to_owned(),
    ];
    assert_asks_for(&back, &said, &commands);

    let browser = open_today(&world, &back);
    browser.wait_for_text("main", "Needs its URL again");
    browser.audit_screen("restored-shop");
    follow_from_today(&browser, "/review", &commands[0]);
    follow_from_today(&browser, "/systems", "Enter the address again");
    assert_eq!(back.run("admin mirror")["database"], location);
    assert_eq!(back.items("admin system list")[0]["needs_webhook"], true);

    let login_file = world.directory().join("login");
    fs::write(&login_file, format!("{PROXY_USER}:{PROXY_PASSWORD}\n")).unwrap();
    back.run(&format!(
        "relay login {} --login-file {}",
        relay.url,
        login_file.display()
    ));
    back.run(&set_mirror);
    let again = back.run("admin system webhook crm --url https://crm.invalid/hook");
    assert!(!texts.contains(&again["webhook_secret"].as_str().unwrap()));
    assert_works(&back);
    assert_eq!(relay.stray_calls(), 0);
}

/// A person who has lent her city through this relay to a shop that is away, and was then restored.
fn restored_behind_proxy(world: &World, relay: &ProxiedRelay) -> Node {
    let mut ana = world.person("ana");
    let mut shop = world.company("shop");
    relay.add_to(&shop);
    relay.add_to(&ana);
    pair(&shop, &ana);
    ana.run("set contact/me/city=Arles");
    ana.run("lend shop contact/me/city --purpose delivery --yes");
    until("they share the relay", 60, || {
        ana.run("peer show shop")["relays"][0] == relay.url
    });
    shop.stop();

    let backup = back_up(world, &ana, "backup");
    ana.kill();
    restore(world, &backup, &ana.phrase).0
}

#[test]
fn doctor_asks_for_a_proxys_login_and_does_not_call_its_relay_silent() {
    let world = World::new(Engine::Sled);
    let relay = ProxiedRelay::start(&world);
    let back = restored_behind_proxy(&world, &relay);

    let said = back.run_text("doctor").stdout_text();
    assert!(said.contains("allod relay login"), "{said}");
    assert!(!said.contains("isn’t responding"), "{said}");
}

#[test]
fn a_revocation_that_waits_for_a_proxys_login_asks_for_that_login() {
    let world = World::new(Engine::Sled);
    let relay = ProxiedRelay::start(&world);
    let back = restored_behind_proxy(&world, &relay);

    let mut outputs = Vec::new();
    for line in ["take-back shop --yes", "peer show shop", "doctor"] {
        outputs.push(back.run_text(line).stdout_text());
    }
    let mut page = Http::from_login_link(back.run("open")["url"].as_str().unwrap());
    outputs.extend(["/", "/companies/shop"].map(|path| page.get(path).body));

    for said in outputs {
        assert!(said.contains("needs its password again"), "{said}");
        assert!(!said.contains("Keep Allod open"), "{said}");
    }
}

#[test]
fn adding_a_relay_again_keeps_its_proxy_with_or_without_its_login() {
    let world = World::new(Engine::Sled);
    let relay = ProxiedRelay::start(&world);
    let back = restored_behind_proxy(&world, &relay);
    let add = format!("relay add {} --yes", relay.url);

    let said = back.run_text(&add).expect_success().stdout_text();
    assert!(
        said.contains("keeps its proxy") && said.contains("allod relay login"),
        "{said}"
    );
    assert_eq!(back.items("relay list")[0]["needs_login"], true);

    relay.add_to(&back);
    back.run(&add);
    assert_eq!(back.items("relay list")[0]["online"], true);
    assert_eq!(relay.stray_calls(), 0);

    // This relay answers nobody at its own address.
    back.expect_refusal(&format!("{add} --no-proxy"));
    assert!(relay.stray_calls() > 0);
}

#[track_caller]
fn assert_works(shop: &Node) {
    until("the mirror is current", 60, || {
        shop.run("admin mirror")["state"] == "current"
    });
    assert_eq!(shop.items("relay list")[0]["online"], true);
    assert_eq!(shop.items("admin system list")[0]["webhook"], true);
    assert_eq!(shop.run("admin review")["missing_secrets"], Value::Null);
}

#[test]
fn a_mirror_without_its_url_holds_back_the_confirmation_of_a_deletion_until_it_has_deleted() {
    let world = World::new(Engine::Sled);
    let database = Postgres::start();
    let mut shop = world.company("shop");
    let ana = world.person("ana");
    pair(&shop, &ana);
    let set_mirror = format!(
        "admin mirror set --url-file {}",
        database.url_file().display()
    );
    shop.run(&set_mirror);
    ana.run("set contact/me/city=Arles");
    let lent = ana.run("lend shop contact/me/city --purpose delivery --yes");
    let grant = lent["grant"].as_str().unwrap();
    let rows = || database.sql("SELECT count(*) FROM allod.lent");
    until("the mirror has her city", 60, || rows() == "1");

    let backup = back_up(&world, &shop, "backup");
    shop.kill();
    let (back, _) = restore(&world, &backup, &shop.phrase);
    back.run("admin review --approve all");
    crate::backup::confirm_restore(&ana, "shop");
    until("she is heard", 60, || {
        back.run("peer show ana")["state"] == "paired"
    });
    ana.run(&format!("revoke {grant}"));
    until("the shop has the revocation", 60, || {
        back.run(&format!("loans show {grant}"))["state"] == "revoked"
    });

    let is_purged = || {
        let _ = ana.try_run("peer sync");
        ana.run(&format!("loans show {grant}"))["purge"] == "confirmed"
    };
    assert!(!is_purged() && rows() == "1");
    assert_eq!(back.expect_refusal("admin mirror remove").code, "conflict");

    back.run(&set_mirror);
    until("the deletion is confirmed", 60, is_purged);
    assert_eq!(rows(), "0");
}
