//! Tests against scripted servers that lie, flood and break off.

use tokio::{
    io::{AsyncBufReadExt, AsyncWriteExt, BufReader},
    net::TcpListener,
    task::JoinHandle,
};

use super::*;
use crate::{Password, Server, Smtp};

/// Greets, and answers each line with the next answer, in which `TAG` is the last tag. Returns the
/// lines that it heard.
async fn serve(stream: impl Stream, greeting: &str, answers: Vec<String>) -> Vec<String> {
    let mut stream = BufReader::new(stream);
    let mut heard = Vec::new();
    let mut tag = String::new();
    stream.write_all(greeting.as_bytes()).await.unwrap();
    for answer in answers {
        let mut line = String::new();
        if stream.read_line(&mut line).await.unwrap_or(0) == 0 {
            break;
        }
        tag = line.split_once(' ').map_or(tag, |(tag, _)| tag.to_owned());
        heard.push(line.trim_end().to_owned());
        let _ = stream
            .write_all(answer.replace("TAG", &tag).as_bytes())
            .await;
    }
    heard
}

fn scripted(answers: &[&str]) -> (Imap, JoinHandle<Vec<String>>) {
    let (ours, theirs) = tokio::io::duplex(1 << 16);
    let answers = answers
        .iter()
        .map(|answer| format!("{answer}\r\n"))
        .collect();
    (
        Imap(Connection::new(Box::new(ours))),
        tokio::spawn(serve(theirs, "", answers)),
    )
}

fn account(port: u16) -> Account {
    let server = Server {
        host: "127.0.0.1".into(),
        port,
        security: Security::StartTls,
    };
    let address = "ana@post.example".to_owned();
    let password = Password::new("zibeline");
    Account {
        user: "a\"na".into(),
        address,
        password,
        imap: server.clone(),
        smtp: Some(server),
        ca: None,
    }
}

async fn log_in(imap: &mut Imap) -> Result<(), Error> {
    let Account { user, password, .. } = account(1);
    imap.log_in(&user, &password.unwrap()).await
}

fn fetched(uid: u32, structure: &str) -> String {
    format!("* 1 FETCH (UID {uid} {structure} BODY[HEADER]<0> {{14}}\r\nX: {{9}}\r\nTAG \r\n)\r\n")
        .replace("TAG", "a1 ")
}

#[tokio::test]
async fn no_password_goes_to_a_server_that_does_without_tls() {
    for (greeting, answer, expected) in [
        ("* OK hello\r\n", "TAG NO not today\r\n", Error::NoTls),
        ("* PREAUTH no need\r\n", "TAG OK\r\n", Error::Misbehaved),
        (
            "220 hello\r\n",
            "250-hello\r\n250 AUTH PLAIN LOGIN\r\n",
            Error::NoTls,
        ),
    ] {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let account = account(listener.local_addr().unwrap().port());
        let server = async {
            serve(
                listener.accept().await.unwrap().0,
                greeting,
                vec![answer.to_owned(); 4],
            )
            .await
        };

        let client = async {
            let is_imap = greeting.starts_with('*');
            if is_imap {
                Imap::connect(&account).await.err()
            } else {
                Smtp::connect(&account).await.err()
            }
        };
        let (heard, error) = tokio::join!(server, client);
        assert_eq!(error, Some(expected));
        assert!(
            heard
                .iter()
                .all(|line| line == "a1 STARTTLS" || line == "EHLO [127.0.0.1]"),
            "{heard:?}"
        );
    }
    assert_eq!(format!("{:?}", account(1)), "Account(..)");
}

#[tokio::test]
async fn a_refused_login_is_told_from_a_busy_server_and_from_oauth() {
    let (mut imap, server) = scripted(&["* CAPABILITY IMAP4rev1\r\nTAG OK", "+ go on", "TAG OK"]);
    assert_eq!(log_in(&mut imap).await, Ok(()));
    assert_eq!(
        server.await.unwrap()[1..],
        [r#"a2 LOGIN "a\"na" {8}"#, "zibeline"]
    );

    for (reason, refusal) in [
        (
            "[AUTHENTICATIONFAILED] Invalid credentials",
            LoginRefusal::Credentials,
        ),
        (
            "[AuthorizationFailed] not for you",
            LoginRefusal::Credentials,
        ),
        ("[EXPIRED] choose a new one", LoginRefusal::Credentials),
        ("[UNAVAILABLE] later", LoginRefusal::Busy),
        ("[LIMIT] slow down", LoginRefusal::Busy),
        (
            "[ALERT] Too many simultaneous connections. (Failure)",
            LoginRefusal::Unclear,
        ),
        ("login failed", LoginRefusal::Unclear),
    ] {
        let (mut imap, _) = scripted(&[
            "* CAPABILITY AUTH=PLAIN\r\nTAG OK",
            "+",
            &format!("TAG NO {reason}"),
        ]);
        assert_eq!(
            log_in(&mut imap).await,
            Err(Error::LoginRefused(refusal, reason.to_owned()))
        );
    }

    for (offers, answer, expected) in [
        (
            "AUTH=PLAIN",
            "TAG NO zibeline is wrong",
            Error::LoginRefused(LoginRefusal::Unclear, "******** is wrong".to_owned()),
        ),
        ("AUTH=PLAIN", "+ once more", Error::Misbehaved),
        ("LOGINDISABLED AUTH=XOAUTH2", "TAG OK", Error::NeedsOauth),
    ] {
        let (mut imap, _) = scripted(&[&format!("* CAPABILITY {offers}\r\nTAG OK"), "+", answer]);
        assert_eq!(log_in(&mut imap).await, Err(expected));
    }
}

#[tokio::test]
async fn a_mail_with_a_monstrous_structure_comes_without_parts_and_hides_no_other() {
    let leaf = r#"("application" "pdf" NIL NIL NIL "base64" 4)"#;
    let deep = format!(
        "BODYSTRUCTURE {}{leaf}{}",
        "(".repeat(100_000),
        ")".repeat(100_000)
    );
    let long = format!(
        "BODYSTRUCTURE {}",
        leaf.replace("pdf", &"x".repeat(RESPONSE_MAX_BYTES))
    );
    let many = format!("BODYSTRUCTURE ({} \"mixed\")", leaf.repeat(150));

    let first = [
        fetched(1, &deep),
        fetched(2, &long),
        fetched(3, &many),
        fetched(99, ""),
        "TAG OK".into(),
    ]
    .concat();

    let (mut imap, server) = scripted(&[
        &first,
        &[fetched(1, ""), fetched(2, ""), "TAG OK".into()].concat(),
    ]);
    imap.0.allow_large_answers();
    let heads = imap.fetch_summaries(&[1, 2, 3, 5]).await.unwrap();
    assert_eq!(
        Vec::from_iter(heads.iter().map(|head| (head.uid, head.may_have_files))),
        [(1, true), (2, true), (3, true)]
    );
    assert!(
        server.await.unwrap()[1]
            .starts_with("a2 UID FETCH 1:2,5 (UID INTERNALDATE RFC822.SIZE BODY.PEEK[")
    );
}

#[tokio::test]
async fn a_flood_or_a_false_length_ends_the_connection() {
    let flood = "* OK still here\r\n".repeat(RESPONSE_MAX_BYTES / 16) + "TAG OK";
    for (answer, expected) in [
        ("* 1 FETCH (BODY[] {400000000}", Error::Misbehaved),
        (&flood, Error::Misbehaved),
        ("HTTP/1.1 400 Bad Request", Error::Misbehaved),
        (
            "* 1 FETCH (UID 1 BODY[] {99}\r\ncut off",
            Error::Unreachable,
        ),
    ] {
        assert_eq!(
            scripted(&[answer]).0.fetch_mail(1, 100).await,
            Err(expected)
        );
    }

    let (mut imap, _) = scripted(&["what?", "* SEARCH 1\r\nTAG OK"]);
    assert_eq!(
        (imap.uids_after(0).await, imap.uids_after(0).await),
        (Err(Error::Misbehaved), Err(Error::Unreachable))
    );
}

#[tokio::test]
async fn only_what_was_asked_for_comes_back_and_a_name_adds_no_command() {
    let long = "* 1 FETCH (UID 7 BODY[1] \"123456\")\r\nTAG OK";
    let (mut imap, server) = scripted(&["* SEARCH 7\r\nTAG OK", long, long, "TAG NO \x1b[2Jgone"]);
    assert!(matches!(
        imap.examine("x\"\r\na9 DELETE INBOX").await,
        Err(Error::Rejected(_))
    ));
    assert_eq!(imap.uids_after(7).await, Ok(Vec::new()));
    assert_eq!(
        (imap.fetch_mail(7, 4).await, imap.fetch_mail(8, 9).await),
        (Ok(Some(b"1234".to_vec())), Ok(None))
    );
    assert_eq!(
        imap.examine("x").await,
        Err(Error::Rejected("[2Jgone".into()))
    );
    assert_eq!(server.await.unwrap()[0], "a1 UID SEARCH UID 8:*");
}

#[tokio::test]
async fn a_server_that_opens_no_folder_for_a_nameless_client_is_told_the_name_once() {
    let login = ["* CAPABILITY IMAP4rev1 ID\r\nTAG OK", "+ go on", "TAG OK"];
    let no = "TAG NO Unsafe Login";
    let (mut imap, server) = scripted(
        &[
            &login[..],
            &[no, "TAG OK", "* OK [UIDVALIDITY 7] x\r\nTAG OK", no],
        ]
        .concat(),
    );
    log_in(&mut imap).await.unwrap();
    assert_eq!(imap.examine("INBOX").await.unwrap().uid_validity, 7);
    assert_eq!(
        imap.examine("Gone").await,
        Err(Error::Rejected("Unsafe Login".to_owned()))
    );
    assert_eq!(server.await.unwrap()[4], r#"a4 ID ("name" "Allod")"#);
}

#[tokio::test]
async fn a_server_that_hides_older_mail_is_asked_to_show_all_of_it() {
    let offers = "* CAPABILITY IMAP4rev1 ENABLE UIDONLY MESSAGELIMIT=2\r\nTAG OK";
    let opened = "* OK [UIDVALIDITY 7] x\r\nTAG OK";
    let header = |uid: u32| format!("* {uid} UIDFETCH (BODY[HEADER] \"X: y\")\r\n");
    let (mut imap, server) = scripted(&[
        offers,
        "* ENABLED UIDONLY\r\nTAG OK",
        opened,
        &format!("{}{}TAG OK", header(4), header(5)),
        &format!("{}TAG OK", header(9)),
        "* 9 UIDFETCH (UID 9 BODY[] \"mail\")\r\nTAG OK",
    ]);
    imap.show_all_mail().await.unwrap();
    assert_ne!(imap.examine("INBOX").await.unwrap().uid_validity, 7);
    let heads = imap.fetch_summaries(&[4, 5, 9]).await.unwrap();
    assert_eq!(Vec::from_iter(heads.iter().map(|head| head.uid)), [4, 5, 9]);
    assert_eq!(imap.fetch_mail(9, 99).await, Ok(Some(b"mail".to_vec())));

    let heard = server.await.unwrap();
    assert_eq!(heard[1], "a2 ENABLE UIDONLY");
    assert!(heard[3].starts_with("a4 UID FETCH 4:5 ("), "{heard:?}");

    let (mut imap, _) = scripted(&["* CAPABILITY IMAP4rev1 ENABLE\r\nTAG OK", opened]);
    imap.show_all_mail().await.unwrap();
    assert_eq!(imap.examine("INBOX").await.unwrap().uid_validity, 7);

    let (mut imap, _) = scripted(&[offers, "TAG NO not now"]);
    assert_eq!(
        imap.show_all_mail().await,
        Err(Error::Rejected("not now".to_owned()))
    );
}

/// What a server does with a search that finds more mails than its limit.
#[derive(Clone, Copy, Debug)]
enum OverLimit {
    ListsNewest,
    ListsOldest,
    Refuses,
}

/// Answers the searches in a folder with these UIDs, under a limit of 3.
async fn serve_searches(stream: impl Stream, all: Vec<u32>, over_limit: OverLimit) {
    let mut stream = BufReader::new(stream);
    let mut line = String::new();
    while stream.read_line(&mut line).await.unwrap_or(0) > 0 {
        let (tag, range) = line.trim_end().split_once(" UID SEARCH UID ").unwrap();
        let (low, high) = range.split_once(':').unwrap();
        let range = low.parse::<u32>().unwrap()..=high.parse().unwrap_or(u32::MAX);
        let found = Vec::from_iter(
            all.iter()
                .filter(|uid| range.contains(*uid))
                .map(u32::to_string),
        );

        let listed = |uids: &[String]| format!("* SEARCH {}\r\n{tag} OK\r\n", uids.join(" "));
        let answer = match over_limit {
            _ if found.len() <= 3 => listed(&found),
            OverLimit::ListsNewest => listed(&found[found.len() - 3..]),
            OverLimit::ListsOldest => listed(&found[..3]),
            OverLimit::Refuses => format!("{tag} NO [LIMIT] too many\r\n"),
        };
        stream.write_all(answer.as_bytes()).await.unwrap();
        line.clear();
    }
}

#[tokio::test]
async fn all_mails_of_a_folder_are_listed_whatever_a_server_does_at_its_limit() {
    let all = vec![1, 2, 3, 4, 5, 9, 10, 700, 701, 702, 434_000];
    for over_limit in [
        OverLimit::ListsNewest,
        OverLimit::ListsOldest,
        OverLimit::Refuses,
    ] {
        let (ours, theirs) = tokio::io::duplex(1 << 16);
        tokio::spawn(serve_searches(theirs, all.clone(), over_limit));
        let mut imap = Imap(Connection::new(Box::new(ours)));
        imap.0.message_limit = 3;

        assert_eq!(imap.uids_after(0).await.unwrap(), all, "{over_limit:?}");
        assert_eq!(
            imap.uids_after(4).await.unwrap(),
            &all[4..],
            "{over_limit:?}"
        );
    }

    let (mut imap, _) = scripted(&["TAG NO never"; 40]);
    imap.0.message_limit = 3;
    assert_eq!(
        imap.uids_after(0).await,
        Err(Error::Rejected("never".to_owned()))
    );
}
