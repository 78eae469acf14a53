//! Tests of Allod on a desktop: installing it, starting it from the menu, and starting it at login.

use std::{fs, path::Path, process::Command, time::Duration};

use allod_harness::{
    BackgroundCommand, Engine, World, binary, desktop::Desktop, eventually, http::Http, pair,
    require_tools, root, until,
};
use allod_text::time_text;
use dbus::{Message, blocking::Connection, channel::Channel};

/// What a program printed; it must succeed.
fn output(command: &mut Command) -> String {
    let output = command.output().unwrap();
    assert!(output.status.success(), "{command:?}: {output:?}");
    String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned()
}

fn enter(desktop: &Desktop) -> Http {
    Http::from_login_link(desktop.allod(&["open", "--print"]).trim())
}

/// The first visit as far as the 24 words.
fn begin_first_visit(desktop: &Desktop, choices: &str) -> Vec<String> {
    let mut page = enter(desktop);
    page.submit("/first/name", "/first/name", "name=Ana");
    page.submit(
        "/first/passphrase",
        "/first/passphrase",
        &format!("p1=mine-and-only-mine&p2=mine-and-only-mine{choices}"),
    );
    page.get("/first/words")
        .body
        .split("<li>")
        .skip(1)
        .map(|rest| rest.split('<').next().unwrap().to_owned())
        .collect()
}

fn end_first_visit(desktop: &Desktop, words: &[String]) {
    let form: Vec<String> = words
        .iter()
        .zip(1..)
        .map(|(word, number)| format!("w{number}={word}"))
        .collect();
    let mut page = enter(desktop);
    assert!(
        page.submit("/first/check", "/first/check", "")
            .head
            .contains("location: /first/check")
    );
    assert!(
        page.submit("/first/check", "/first/check", &form.join("&"))
            .head
            .contains("location: /first/backup")
    );
}

#[test]
fn a_first_visit_survives_a_closed_browser_and_begins_again_after_a_restart() {
    let world = World::new(Engine::Sled);
    let desktop = Desktop::new(&world, "ana");
    let lost = begin_first_visit(&desktop, "");
    desktop.kill_node();
    let words = begin_first_visit(&desktop, "");
    assert!(words.len() == 24 && words != lost);

    end_first_visit(&desktop, &words);
    assert!(
        desktop
            .allod(&["service", "status", "--json"])
            .contains(r#""installed":true,"running":true"#)
    );
}

#[test]
fn a_shops_setup_ends_with_how_it_is_reached_and_no_screen_claims_more_than_is_known() {
    let world = World::new(Engine::Sled);
    let desktop = Desktop::new(&world, "cellar");
    enter(&desktop).submit("/first/who", "/first/who", "kind=company");
    let words = begin_first_visit(&desktop, "");
    let form: Vec<String> = words
        .iter()
        .zip(1..)
        .map(|(word, number)| format!("w{number}={word}"))
        .collect();
    let mut page = enter(&desktop);
    assert!(
        page.submit("/first/check", "/first/check", &form.join("&"))
            .head
            .contains("location: /first/backup")
    );

    // A folder that fails gets a second try.
    let stick = world.directory().join("stick");
    let choice = format!("folder={}", stick.display());
    let refused = page.submit("/", "/first/backup", &choice).head;
    assert!(refused.contains("location: /first/backup"), "{refused}");
    assert!(page.get("/first/backup").body.contains("can’t be found"));
    fs::create_dir(&stick).unwrap();
    let saved = page.submit("/", "/first/backup", &choice).head;
    assert!(saved.contains("location: /first/reach"), "{saved}");

    let step = page.get("/first/reach").body;
    for text in [
        "Step 5 of 5",
        "(recommended)",
        "use a phone",
        "Yes, ask my router",
        "Use this address",
    ] {
        assert!(step.contains(text), "{text}: {step}");
    }
    let refused = page
        .submit(
            "/first/reach",
            "/first/reach",
            "way=address&address=192.168.1.20",
        )
        .body;
    assert!(
        refused.contains("isn’t a public address") && refused.contains(r#"value="192.168.1.20""#),
        "{refused}"
    );

    page.submit(
        "/first/reach",
        "/first/reach",
        "way=address&address=cellar.example:4001",
    );
    assert!(
        page.get("/")
            .body
            .contains("No customer has reached you from outside yet")
    );
    assert!(page.get("/settings").body.contains("not confirmed yet"));
    assert!(
        page.get("/settings/reach")
            .body
            .contains(r#"value="cellar.example:4001""#)
    );
    let is_everywhere = || {
        let settings = fs::read_to_string(desktop.node.home.join("config.toml")).unwrap();
        [settings, desktop.allod(&["status", "--json"])]
            .map(|text| text.contains("/dns/cellar.example/tcp/4001"))
    };
    assert_eq!(is_everywhere(), [true; 2]);
    page.submit("/settings/reach", "/settings/reach", "way=off");
    assert_eq!(is_everywhere(), [false; 2]);
}

#[test]
fn the_service_is_a_hardened_unit_with_systemd_and_an_autostart_entry_without() {
    let world = World::new(Engine::Sled);
    let mut desktop = Desktop::new(&world, "ana's 50%");
    desktop.node.init(&["--no-passphrase"]);
    assert!(
        desktop
            .allod(&["service", "install", "--json"])
            .contains(r#""installed":true,"running":true"#)
    );
    require_tools(&["desktop-file-validate"]);
    let entries = [
        desktop.folder.join(".config/autostart/allod.desktop"),
        root().join("node/package/allod.desktop"),
    ];
    assert_eq!(
        output(Command::new("desktop-file-validate").args(entries)),
        ""
    );
    assert!(
        desktop
            .allod(&["service", "remove", "--json"])
            .contains(r#""installed":false,"running":false"#)
    );

    desktop.install_fake_program("systemctl", "echo \"$@\" >> ~/ordered");
    desktop.node.start();
    desktop.allod(&["service", "install"]);
    assert!(
        fs::read_to_string(desktop.folder.join("ordered"))
            .unwrap()
            .contains("--user enable allod")
    );
    let unit = desktop.folder.join(".config/systemd/user/allod.service");
    let text = fs::read_to_string(&unit).unwrap();
    assert!(
        ["Type=notify", "NoNewPrivileges=yes", "run --locked"]
            .iter()
            .all(|line| text.contains(line)),
        "{text}"
    );
    require_tools(&["systemd-analyze"]);
    let said = output(
        Command::new("systemd-analyze")
            .args(["verify", "--man=no"])
            .arg(unit),
    );
    assert!(!said.contains("allod"), "{said}");
}

#[test]
fn the_package_installs_upgrades_and_leaves_the_home_when_it_is_removed() {
    require_tools(&["dpkg", "strip"]);
    let world = World::new(Engine::Sled);
    let place = world.directory();
    let system = world.directory().join("system");
    let shell = |script: &str| {
        output(
            Command::new("sh")
                .args(["-ec", script])
                .current_dir(place)
                .env("LC_ALL", "C"),
        )
    };
    shell("mkdir -m 700 unpacked; mkdir -p system/var/lib/dpkg system/home");
    allod_xtask::package::make(binary(), &place.join("package"), 1).unwrap();
    assert_eq!(
        shell("cd package; sha256sum -c SHA256SUMS")
            .matches("OK")
            .count(),
        2
    );
    assert!(
        shell("tar -xzf package/*.tar.gz -C unpacked; unpacked/bin/allod --version")
            .starts_with("allod")
    );
    assert_eq!(shell("stat -c %a unpacked").trim(), "700");
    // Without the system's roots, no relay and no website can be reached.
    assert!(shell("dpkg-deb -f package/*.deb Depends").contains("ca-certificates"));

    let dpkg = |order: &str| {
        shell(&format!(
            "PATH=$PATH:/usr/sbin:/sbin dpkg --root=$PWD/system --log=dpkg.log --force-depends,not-root,script-chrootless {order}"
        ))
    };
    dpkg("-i package/*.deb");
    for file in [
        "lib/systemd/user/allod.service",
        "lib/sysusers.d/allod.conf",
        "lib/tmpfiles.d/allod.conf",
        "share/applications/allod.desktop",
        "share/icons/hicolor/scalable/apps/allod.svg",
        "share/bash-completion/completions/allod",
        "share/doc/allod/docs/README.md",
        "share/doc/allod/docs/SECURITY.md",
        "share/doc/allod/docs/guide/README.md",
        "share/man/man1/allod.1.gz",
        "share/man/man1/allod-open.1.gz",
    ] {
        assert!(
            fs::metadata(system.join("usr").join(file)).is_ok_and(|file| file.len() > 0),
            "{file}"
        );
    }
    require_tools(&["systemd-analyze"]);
    for unit in ["allod-company.service", "allod-relay.service"] {
        let elsewhere = "s|/usr/bin/allod|$PWD/system&|";
        shell(&format!(
            "sed \"{elsewhere}\" system/usr/lib/systemd/system/{unit} > {unit}"
        ));
        let said = shell(&format!("systemd-analyze verify --man=no ./{unit} 2>&1"));
        assert!(!said.contains("allod"), "{said}");
        // This is an exposure of 2.0 out of 10.
        shell(&format!(
            "systemd-analyze security --offline=yes --threshold=20 ./{unit}"
        ));
    }
    let desktop = Desktop::new(&world, "system/home/ana");
    let installed = system.join("usr/bin/allod");
    let allod = |program: &Path, line: &str| output(desktop.command(program).args(line.split(' ')));
    for line in [
        "init --name Ana --no-passphrase",
        "open --print",
        "set contact/me/city=Lyon",
    ] {
        allod(&installed, line);
    }

    shell(
        "dpkg-deb -R package/*.deb newer; sed -i '/^Version/s/$/.1/' newer/DEBIAN/control; dpkg-deb -Znone -b newer newer.deb",
    );
    let upgraded = dpkg("-i newer.deb");
    assert!(
        upgraded.contains(") over (") && !upgraded.contains("Your data"),
        "{upgraded}"
    );
    assert!(allod(&installed, "get contact/me/city").contains("Lyon"));
    allod(&installed, "stop");

    assert!(dpkg("--purge allod").contains("~/.local/share/allod"));
    assert!(!installed.exists());
    allod(binary(), "open --print");
    assert_eq!(desktop.node.get("contact/me/city"), "Lyon");
}

#[test]
fn the_image_has_all_that_its_user_needs_to_make_a_home() {
    require_tools(&["dpkg", "strip"]);
    let world = World::new(Engine::Sled);
    let shell = |script: &str| {
        output(
            Command::new("sh")
                .args(["-ec", script])
                .current_dir(world.directory()),
        )
    };
    allod_xtask::image::make(binary(), &world.directory().join("image")).unwrap();
    let config: serde_json::Value =
        serde_json::from_str(&shell("tar -xf image/*.tar; cat config.json")).unwrap();
    assert_eq!(
        config["rootfs"]["diff_ids"][0],
        format!("sha256:{}", &shell("sha256sum layer.tar")[..64])
    );
    assert_eq!(config["config"]["User"], "65532:65532");
    assert_eq!(
        shell("id -u").trim(),
        "0",
        "only root can enter the image as its user"
    );

    shell("mkdir root; tar -xf layer.tar -C root");
    let inside =
        "env -i HOME=/var/lib/allod /usr/sbin/chroot --userspec=65532:65532 root /usr/bin/allod";
    shell(&format!(
        "{inside} init --name Shop --kind company --no-passphrase"
    ));
    assert!(
        world
            .directory()
            .join("root/var/lib/allod/.local/share/allod/config.toml")
            .exists()
    );
}

const NOTIFICATIONS: &str = "org.freedesktop.Notifications";

/// A session bus with a real keyring, on which the test acts as the notification server.
struct Session {
    bus: Connection,
    running: BackgroundCommand,
}

impl Session {
    fn begin(desktop: &mut Desktop) -> Self {
        require_tools(&["dbus-run-session", "gnome-keyring-daemon", "secret-tool"]);
        let script = "printf login | gnome-keyring-daemon --foreground --unlock --components=secrets >&2 & echo $DBUS_SESSION_BUS_ADDRESS; read end; kill $!";
        let mut running = BackgroundCommand::start(
            desktop
                .command("dbus-run-session")
                .args(["--", "sh", "-c", script]),
        );
        let address = running.next_line();
        let mut channel = Channel::open_private(&address).unwrap();
        channel.register().unwrap();
        let session = Self {
            bus: channel.into(),
            running,
        };
        session
            .bus
            .request_name(NOTIFICATIONS, false, true, true)
            .unwrap();
        let bus = session
            .bus
            .with_proxy("org.freedesktop.DBus", "/", Duration::from_secs(30));

        until("the keyring runs", 60, || {
            matches!(
                bus.method_call(
                    "org.freedesktop.DBus",
                    "NameHasOwner",
                    ("org.freedesktop.secrets",)
                ),
                Ok((true,))
            )
        });

        desktop
            .environment
            .push(("DBUS_SESSION_BUS_ADDRESS".to_owned(), address));
        session
    }

    /// Waits for the next notification, clicks on it, and returns its title and line.
    fn click(&self) -> String {
        let channel = self.bus.channel();
        let call = eventually("a notification", 60, || {
            channel
                .blocking_pop_message(Duration::from_secs(1))
                .unwrap()
                .filter(|call| call.member().as_deref() == Some("Notify"))
        });
        let (_, _, _, title, line): (&str, u32, &str, &str, &str) = call.read5().unwrap();
        channel.send(call.method_return().append1(7_u32)).unwrap();

        channel
            .send(
                Message::new_signal("/", NOTIFICATIONS, "ActionInvoked")
                    .unwrap()
                    .append2(7_u32, "default"),
            )
            .unwrap();
        channel.flush();
        format!("{title} | {line}")
    }
}

impl Drop for Session {
    fn drop(&mut self) {
        self.running.wait_for_exit();
    }
}

fn restart(desktop: &Desktop) {
    desktop.kill_node();
    desktop.allod(&["service", "install"]);
}

fn in_keyring(desktop: &Desktop) -> String {
    String::from_utf8(
        desktop
            .command("secret-tool")
            .args(["lookup", "application", "allod"])
            .output()
            .unwrap()
            .stdout,
    )
    .unwrap()
}

#[test]
fn notifications_tell_of_an_ask_and_of_the_lock_and_open_their_screen() {
    let world = World::new(Engine::Sled);
    let mut desktop = Desktop::new(&world, "ana");
    let session = Session::begin(&mut desktop);
    end_first_visit(&desktop, &begin_first_visit(&desktop, ""));
    assert_eq!(in_keyring(&desktop), "");

    let shop = world.company("shop");
    pair(&shop, &desktop.node);
    shop.run("ask Ana contact/me/name contact/me/street contact/me/city --purpose delivery");
    assert_eq!(
        session.click(),
        "shop asks for 2 details about you | Nothing is lent until you say yes."
    );
    assert!(desktop.next_opened_url().contains("?then=%2Fasks%2Fa-"));

    // This one gets none.
    shop.run("ask Ana contact/me/phone --purpose delivery");
    until("it has arrived", 60, || {
        desktop.node.items("request list --in").len() == 2
    });
    shop.run("message send Ana 'Your order is ready.'");
    assert_eq!(
        session.click(),
        "shop sent you a message | Open Allod to read it."
    );

    enter(&desktop).submit("/settings", "/settings/language", "lang=fr");
    restart(&desktop);
    assert!(
        session
            .click()
            .starts_with("Allod est verrouillé | Les entreprises ne peuvent pas")
    );
    assert_eq!(desktop.node.run("status")["vault"], "sealed");
}

#[test]
fn the_keyring_opens_allod_after_a_restart_for_as_long_as_the_person_wants() {
    let world = World::new(Engine::Sled);
    let mut desktop = Desktop::new(&world, "ana");
    let session = Session::begin(&mut desktop);
    end_first_visit(&desktop, &begin_first_visit(&desktop, "&auto=yes"));
    assert_eq!(in_keyring(&desktop), "mine-and-only-mine");

    enter(&desktop).submit(
        "/settings",
        "/settings/passphrase",
        "old=mine-and-only-mine&p1=a-new-and-long-one&p2=a-new-and-long-one",
    );
    restart(&desktop);
    until("it opens", 60, || {
        desktop.node.run("status")["vault"] == "open"
    });

    for (form, kept) in [
        ("", ""),
        ("auto=yes&pass=wrong", ""),
        ("auto=yes&pass=a-new-and-long-one", "a-new-and-long-one"),
        ("", ""),
    ] {
        enter(&desktop).submit("/settings", "/settings/restart", form);
        assert_eq!(in_keyring(&desktop), kept, "{form}");
    }

    restart(&desktop);
    assert!(session.click().starts_with("Allod is locked"));
}

#[test]
fn the_weekly_notification_names_no_company_no_amount_and_nothing_that_is_done_or_put_off() {
    let world = World::new(Engine::Sled);
    let mut desktop = Desktop::new(&world, "ana");
    require_tools(&["faketime"]);
    let session = Session::begin(&mut desktop);
    desktop.node.init(&["--no-passphrase"]);
    desktop
        .node
        .environment
        .extend(super::household::insights::clock_at("2031-02-03"));
    desktop.node.start();

    // Once Today has answered, the first look for news has found an empty home.
    super::today::Today::of(&desktop.node);
    let paid = "2029-03-01;PRLV CLINIQUE DU PARC;-390,00;EUR\n2030-03-01;PRLV CLINIQUE DU PARC;-390,00;EUR\n";
    super::household::insights::bring_statement(&world, &desktop.node, paid);
    // With the same amount on a near day, the import would ask whether they are the same payments.
    for (name, day, amount) in [("BELVOIR", "02-20", "410"), ("PERRIN", "02-24", "430")] {
        let earlier = paid
            .replace("CLINIQUE DU PARC", name)
            .replace("03-01", day)
            .replace("390", amount);
        super::household::insights::bring_statement(&world, &desktop.node, &earlier);
    }

    let today = super::today::Today::of(&desktop.node);
    today.put_off(&desktop.node, "Belvoir Renews");
    super::household::insights::enter(&desktop.node).submit("/", &today.path("Perrin Renews"), "");
    desktop.node.stop();
    desktop
        .environment
        .extend(super::household::insights::clock_at("2031-02-03"));
    restart(&desktop);
    assert_eq!(
        session.click(),
        "One update this week | A contract renews on 1 March."
    );
    assert!(desktop.next_opened_url().contains("%2Fcompanies%2F"));
    assert!(
        fs::read_to_string(desktop.node.home.join("page.toml"))
            .unwrap()
            .contains("reminded = \"2031-02-03")
    );
}

#[test]
fn all_bills_share_one_notification_which_a_restart_does_not_repeat() {
    use super::household::bills::{ACCOUNT, day, invoice};

    let world = World::new(Engine::Sled);
    let mut desktop = Desktop::new(&world, "ana");
    let session = Session::begin(&mut desktop);
    desktop.node.init(&["--no-passphrase"]);
    desktop.node.start();
    super::today::Today::of(&desktop.node);
    super::household::insights::bring_recent_statement(&world, &desktop.node, -60);
    for (seller, due) in [("Belvoir", -9), ("Perrin", 2), ("Vidal", 3)] {
        let file = world.directory().join("bill.xml");
        let bill = invoice(seller, seller, "30.00", [day(-20), day(due)], ACCOUNT);
        fs::write(&file, bill.cii()).unwrap();
        desktop
            .node
            .run(&format!("import {} --yes", file.display()));
    }
    desktop.node.stop();

    restart(&desktop);
    let told = session.click();
    assert!(
        told.starts_with("3 bills to pay, 1 overdue | As of "),
        "{told}"
    );

    // A repeated notification would come before that of the loan, since a loan's end is no hurry.
    let shop = world.company("shop");
    pair(&shop, &desktop.node);
    desktop.node.run("set contact/me/city=Lyon");
    desktop
        .node
        .run("lend shop contact/me/city --purpose delivery --until 2d --yes");
    restart(&desktop);
    let told = session.click();
    assert!(told.starts_with("A loan to shop ends on"), "{told}");
}

#[test]
fn a_notification_tells_that_a_deadline_is_near() {
    let world = World::new(Engine::Sled);
    let mut desktop = Desktop::new(&world, "ana");
    let session = Session::begin(&mut desktop);
    desktop.node.init(&["--no-passphrase"]);
    restart(&desktop);
    let shop = world.company("shop");
    pair(&shop, &desktop.node);
    desktop.node.run("set contact/me/city=Lyon");
    desktop
        .node
        .run("lend shop contact/me/city --purpose delivery --until 2d --yes");
    restart(&desktop);
    let told = session.click();
    assert!(
        told.starts_with("A loan to shop ends on")
            && !told.contains("Lyon")
            && !told.contains("city"),
        "{told}"
    );

    require_tools(&["faketime"]);
    let request = desktop.node.run("letter write shop erase --yes");
    let again = desktop.node.expect_refusal("letter write shop erase --yes");
    assert!(
        again.attempt.contains(request["request"].as_str().unwrap()),
        "{again:?}"
    );
    let due = time_text::parse_rfc3339(request["due"].as_str().unwrap()).unwrap();
    let days = (due.as_millis() - time_text::now().as_millis()) / 86_400_000 - 1;
    let library = allod_tests::real::clock::library().unwrap();
    for (name, value) in [
        ("LD_PRELOAD", library),
        ("FAKETIME", &format!("+{days}d")),
        ("FAKETIME_DONT_FAKE_MONOTONIC", "1"),
    ] {
        desktop
            .environment
            .push((name.to_owned(), value.to_owned()));
    }
    restart(&desktop);
    assert!(session.click().starts_with("shop must reply by"));
}
