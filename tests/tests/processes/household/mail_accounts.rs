//! Tests of connecting a mail account, against Dovecot and Postfix.

use std::fs;

use allod_harness::{
    Engine, World,
    browser::{Browser, BrowserSetup},
    canary, eventually,
    mail::{JUNK, MailServer, SENT},
};
use allod_mail::{Account, Error, Imap, LoginRefusal, Password, Security, Server};
use allod_text::mail_folder::Role;

const ANA: &str = "ana@post.example";
const SHOP: &str = "privacy@shop.example";
const BILL: &str = "From: a@shop.example\r\nContent-Type: multipart/mixed; boundary=b\r\n\r\n--b\r\n\r\nHi\r\n--b\r\n\
    Content-Type: application/pdf\r\nContent-Disposition: attachment; filename*=utf-8''re%C3%A7u.pdf\r\n\
    Content-Transfer-Encoding: base64\r\n\r\nJVBE\r\nRg==\r\n--b--\r\n";

#[tokio::test]
async fn reading_changes_nothing_and_a_letter_is_sent_and_kept_once() {
    let server = MailServer::start(&[ANA, SHOP]);
    let nested = (0..90).map(|level| {
        format!("Content-Type: multipart/mixed; boundary=b{level}x\r\n\r\n--b{level}x\r\n")
    });
    server.put_many(
        ANA,
        "INBOX",
        &[nested.collect::<String>().into(), BILL.into()],
    );
    let at = |port, security| Server {
        host: "localhost".into(),
        port,
        security,
    };
    let account = Account {
        address: ANA.into(),
        user: ANA.into(),
        password: Password::new(&server.password(ANA)),
        imap: at(server.imap, Security::StartTls),
        smtp: Some(at(server.smtps, Security::Tls)),
        ca: fs::read_to_string(&server.ca).ok(),
    };
    let mut imap = Imap::connect(&account).await.unwrap();
    let folders = imap.list_folders().await.unwrap();
    let with = |role| {
        folders
            .iter()
            .find(|folder| folder.role == role)
            .map(|folder| &*folder.name)
    };
    assert_eq!(
        [Role::Inbox, Role::Junk, Role::Sent].map(with),
        ["INBOX", JUNK, SENT].map(Some)
    );
    assert_eq!(
        imap.examine("INBOX")
            .await
            .map(|inbox| (inbox.exists, inbox.uid_next)),
        Ok((2, Some(3)))
    );
    assert_eq!(
        (imap.uids_after(0).await, imap.uids_after(2).await),
        (Ok(vec![1, 2]), Ok(vec![]))
    );
    let [deep, bill] = &imap.fetch_summaries(&[1, 2, 3]).await.unwrap()[..] else {
        panic!("two mails are there")
    };
    assert!(
        deep.may_have_files
            && bill.may_have_files
            && bill.arrived_s.is_some()
            && bill.header.starts_with(b"From: a@shop.example\r\n")
    );
    assert_eq!(
        (imap.fetch_mail(2, 999).await, imap.fetch_mail(3, 999).await),
        (Ok(Some(BILL.into())), Ok(None))
    );

    let letter = b"From: ana@post.example\nMessage-ID: <1@post.example>\n\n.\nEnd\n";
    let refused = allod_mail::send(&account, "nobody@shop.example", letter).await;
    assert!(
        matches!(&refused, Err(Error::Rejected(said)) if said.starts_with("550")),
        "{refused:?}"
    );
    allod_mail::send(&account, SHOP, letter).await.unwrap();
    for _ in 0..2 {
        assert_eq!(
            imap.store_in_sent("<1@post.example>", letter).await,
            Ok(true)
        );
    }
    imap.logout().await;
    let flags = |folder| {
        Vec::from_iter(
            server
                .mails(ANA, folder)
                .into_iter()
                .map(|(_, flags)| flags),
        )
    };
    assert_eq!([flags("INBOX"), flags(SENT)], [vec!["", ""], vec!["S"]]);
    assert!(
        eventually("the letter", 30, || server.mails(SHOP, "INBOX").pop())
            .0
            .ends_with(b"\n.\nEnd\n")
    );

    let wrong = Account {
        password: Password::new("wrong"),
        ..account.clone()
    };
    for refused in [
        Imap::connect(&wrong).await.err(),
        allod_mail::send(&wrong, SHOP, letter).await.err(),
    ] {
        assert!(
            matches!(&refused, Some(Error::LoginRefused(LoginRefusal::Credentials, said)) if said.contains("failed")),
            "{refused:?}"
        );
    }

    let untrusted = Account {
        ca: None,
        ..account
    };
    assert_eq!(
        Imap::connect(&untrusted).await.err(),
        Some(Error::Untrusted)
    );
    assert_eq!(
        allod_mail::send(&untrusted, SHOP, letter).await,
        Err(Error::Untrusted)
    );
    assert!(
        server
            .log()
            .lines()
            .filter(|line| line.contains(" Login: "))
            .all(|line| line.contains(", TLS"))
    );
}

#[test]
fn a_mail_account_is_saved_only_after_a_verified_login_and_its_password_is_nowhere() {
    let server = MailServer::start(&[ANA, SHOP]);
    let world = World::new(Engine::Sled);
    let mut ana = world.person("Ana");
    let add = server.add_command_words(ANA).join(" ");
    let password = server.password(ANA);
    let imaps = format!("imaps://localhost:{}", server.imaps);
    let ca = server.ca.display().to_string();
    for (line, code, exit) in [
        (format!("{add} --user {SHOP}"), "login_refused", 5),
        (
            add.replace("imaps://localhost", "imaps://127.0.0.1"),
            "untrusted",
            8,
        ),
        (
            add.replace("smtp://localhost", "smtp://127.0.0.1"),
            "untrusted",
            8,
        ),
        (
            add.replace(&imaps, &format!("imaps://localhost:{}", server.imap)),
            "untrusted",
            8,
        ),
        (add.replace(&imaps, "imaps://localhost:1"), "unreachable", 8),
        (
            add.replace(&imaps, "imaps://ana:word@localhost"),
            "usage",
            2,
        ),
        (add.replace("ca.pem", "server.key"), "usage", 2),
        (add.replace(" --yes", ""), "usage", 2),
        ("mail add ana@hotmail.fr --yes".into(), "needs_oauth", 5),
    ] {
        let refused = ana.expect_refusal(&line);
        assert_eq!((&*refused.code, refused.exit), (code, exit), "{line}");
    }
    assert!(ana.items("mail list").is_empty());

    assert_eq!(ana.run(&add)["imap"], imaps);
    let other = server
        .add_command_words(SHOP)
        .join(" ")
        .replace(&format!("--ca {ca}"), "");
    assert_eq!(
        ana.expect_refusal(&other).code,
        "untrusted",
        "the authority is trusted for one email account alone"
    );
    ana.kill();
    ana.start();
    let file = add
        .split(' ')
        .find(|word| word.contains("password-of"))
        .unwrap();
    assert_eq!(
        ana.run(&format!(
            "mail add Ana@Post.example --password-file {file} --yes"
        ))["imap"],
        imaps
    );
    assert_eq!(ana.items("mail list").len(), 1);
    let shown = ["mail list --json", "export", "log", "doctor"]
        .map(|line| ana.run_text(line).stdout_text())
        .concat();
    assert!(!shown.contains(&password) && !ana.daemon_stderr().contains(&password));
    assert_eq!(
        canary::find_canaries(&ana.home, std::slice::from_ref(&password)),
        [""; 0]
    );
    assert!(ana.items(&format!("mail remove {ANA}")).is_empty());
    assert_eq!(
        ana.expect_refusal(&format!("mail remove {ANA}")).code,
        "not_found"
    );
}

#[test]
fn the_page_names_the_server_before_the_password_and_today_tells_when_it_is_refused() {
    let world = World::new(Engine::Sled);
    let server = MailServer::start(&[ANA]);
    let mut browser = Browser::start(world.directory(), BrowserSetup::from_bits(0));
    browser.audits = true;
    let ana = world.person("Ana");
    let password = server.password(ANA);
    let type_address = |address| {
        browser.fill("#mail_account", address);
        browser.follow("main :is(.part, .decide) > .actions button");
    };
    let type_password = |password: &str| {
        browser.fill("#password", password);
        browser.follow("main :is(.part, .decide) > .actions button");
        assert!(
            !browser
                .run_script("return location.href + document.documentElement.outerHTML")
                .to_string()
                .contains(password)
        );
    };
    browser.go(ana.run("open")["url"].as_str().unwrap());
    browser.go("/import");
    browser.follow("main a[href='/mail']");
    type_address("ana@outlook.com");
    browser.wait_for_text("#said", "Thunderbird");
    browser.audit_screen("mail-account-oauth");
    browser.follow("#said a");
    browser.wait_for_text(".top", "ImapMail");
    browser.go("/import/how/mail");
    browser.follow("main a[href='/mail']");
    type_address("ana@gmail.com");
    browser.wait_for_text(".top", "imap.gmail.com and smtp.gmail.com");
    browser.audit_screen("mail-account-password");

    browser.go("/mail");
    type_address(ANA);
    browser.wait_for_text(".top", "Is the address right?");
    browser.fill("#imap", &format!("localhost:{}", server.imaps));
    browser.click(".fold summary");
    browser.fill("#ca", &fs::read_to_string(&server.ca).unwrap());
    browser.audit_screen("mail-account-servers");
    type_password("zibeline");
    browser.wait_for_text("#said", "rejected the username or password");
    type_password(&password);
    browser.wait_for_text("#said", "while Allod is open, it will read");
    eventually("the first reading", 30, || {
        (ana.items("mail list")[0]["state"] == "ok").then_some(())
    });
    browser.go("/mail");
    browser.follow("form[action^='/mail/check'] button");
    browser.audit_screen("mail-account-connected");
    browser.wait_for_text("#said", "since you last asked");

    server.change_password(ANA);
    eventually("the refusal", 30, || {
        ana.try_run("mail sync")
            .err()
            .filter(|refused| refused.code == "login_refused")
    });
    browser.go("/");
    browser.wait_for_text(".rows li:has(a[href='/mail'])", "Not working");
    browser.audit_screen("mail-account-today");
    browser.follow("main .rows a[href='/mail']");
    browser.audit_screen("mail-account-fails");
    browser.follow(".rows button.quiet");
    type_password(&server.password(ANA));
    browser.wait_for_text("#said", "from where it left off");
    eventually("the reading", 30, || {
        (ana.items("mail list")[0]["state"] == "ok").then_some(())
    });
    browser.click(".rows .more summary");
    browser.follow("form[action^='/mail/remove'] button");
    assert!(ana.items("mail list").is_empty());
}
