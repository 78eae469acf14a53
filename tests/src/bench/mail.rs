//! MAIL: the first reading of a mail account by a real daemon, against mbsync's copy of it. Both
//! ask the same Dovecot.
//!
//! A fifth of the mails are private, and one in a hundred brings a PDF. Dovecot's index is removed
//! before each reading, so neither profits from what the other made it parse. It needs root, and
//! Debian's `isync`.

use std::{fs, process::Command, time::Instant};

use allod_harness::{Engine, World, eventually, mail::MailServer, require_tools};
use allod_store::EngineName;

use super::{
    ENGINES, machine,
    measure::{Comparison, line, verdict},
};

/// The workload's name. The number of mails may follow it.
pub const NAME: &str = "MAIL";
/// How many mails there are unless a number is given.
pub const MAILS: usize = 20_000;
/// The most that the reading should take, in floors.
pub const GOAL_RATIO: f64 = 1.0;
const ANA: &str = "ana@post.example";

/// Measures and prints.
///
/// # Errors
/// If the argument is no number.
pub fn run(arguments: &[String]) -> Result<(), String> {
    let count = arguments
        .first()
        .map_or(Ok(MAILS), |count| count.parse())
        .map_err(|_| "MAIL takes a number")?;
    let server = start_server();
    fill(&server, count);
    for engine in ENGINES {
        measure(&server, engine, count);
    }
    Ok(())
}

/// Starts the server, with an empty mail account.
///
/// # Panics
/// Without root, Dovecot, Postfix or mbsync.
pub fn start_server() -> MailServer {
    require_tools(&["mbsync"]);
    MailServer::start(&[ANA])
}

/// Puts so many mails into the mail account.
pub fn fill(server: &MailServer, count: usize) {
    for first in (0..count).step_by(1_000) {
        let mails: Vec<_> = (first..count.min(first + 1_000)).map(mail).collect();
        server.put_many(ANA, "INBOX", &mails);
    }
}

/// Measures and prints on one engine. The mail account must hold `count` mails.
pub fn measure(server: &MailServer, engine: EngineName, count: usize) -> Comparison {
    let world = World::new(if engine == EngineName::Redb {
        Engine::Redb
    } else {
        Engine::Sled
    });
    server.renumber(ANA);
    let floor = mbsync_seconds(server, &world, count);

    server.renumber(ANA);
    let ana = world.person("ana");
    let began = Instant::now();
    let add = server.add_command_words(ANA).join(" ");
    ana.run(&add.replace("--every 1s", "--every 1h"));
    let new = eventually("the reading ends", 3_600, || {
        (ana.items("mail list")[0]["state"] == "ok")
            .then(|| ana.items("mail sync").remove(0)["new"].take())
    });
    let figure = began.elapsed().as_secs_f64();
    assert_eq!(
        (&new["mails"], &new["documents"]),
        (&count.into(), &count.div_ceil(100).into())
    );

    let ratio = figure / floor;
    let reached = verdict(&[(ratio, GOAL_RATIO)]);
    let mib = machine::peak_mib(ana.process_id());
    let times = format!("{figure:.2} s, mbsync {floor:.2} s, ratio {ratio:.2}");
    line(
        &format!("MAIL first reading of {count}"),
        engine.as_str(),
        format_args!("{times}  goal {GOAL_RATIO}: {reached}  {mib:.0} MiB"),
    );
    Comparison::new(figure, floor)
}

fn mbsync_seconds(server: &MailServer, world: &World, count: usize) -> f64 {
    let copy = world.directory().join("copy");
    let settings = world.directory().join("mbsyncrc");
    let port = server.imaps;
    let password = server.password(ANA);
    let ca = server.ca.display();
    let inbox = copy.display();
    let text = format!(
        "IMAPStore far\nHost localhost\nPort {port}\nUser {ANA}\nPass {password}\nSSLType IMAPS\nAuthMechs LOGIN\n\
         CertificateFile {ca}\n\nMaildirStore near\nInbox {inbox}\n\n\
         Channel all\nFar :far:\nNear :near:\nCreate Near\nSync Pull\nSyncState *\n"
    );
    fs::write(&settings, text).expect("the disk takes it");
    let began = Instant::now();

    let copied = Command::new("mbsync")
        .arg("-qc")
        .arg(&settings)
        .arg("all")
        .status()
        .expect("it is installed");
    let seconds = began.elapsed().as_secs_f64();
    assert!(copied.success());
    assert_eq!(
        ["new", "cur"]
            .iter()
            .flat_map(|part| fs::read_dir(copy.join(part)))
            .flatten()
            .count(),
        count
    );
    fs::remove_dir_all(copy).expect("it is ours");
    seconds
}

/// A mail of about 25 kB, of which 2 kB are headers.
fn mail(number: usize) -> Vec<u8> {
    let shop = format!("shop{}.example", number % 301);
    let has_bill = number.is_multiple_of(100);
    let from = if number % 5 == 4 {
        format!("friend{}@gmail.com", number % 40)
    } else {
        format!("news@{shop}")
    };
    let signature = format!(
        "DKIM-Signature: d={shop}; s=a; h=from; b=\n{}",
        format!(" {:070}\n", 0).repeat(20)
    );
    let page = format!(
        "<p>{number:06} {}</p>\n",
        "Our offers of the week are here. ".repeat(2)
    )
    .repeat(290);
    let text = format!(
        "BT /F 12 Tf 50 700 Td (Invoice {number}) Tj 0 -20 Td (Total {number}.50 EUR) Tj ET"
    );
    let bill = format!(
        "--b\nContent-Type: application/pdf; name=bill.pdf\n\n{}\n",
        pdf(&text)
    );

    format!(
        "Authentication-Results: mx.post.example; dkim=pass header.d={shop}\n\
         Received: from out.{shop} ([203.0.113.5]) by mx.post.example; 2 Mar 2024 10:00:00 +0000\n{signature}\
         From: {from}\nTo: {ANA}\nSubject: {} {number}\nDate: {} Mar 2024 10:00:00 +0000\n\
         Message-ID: <{number}@{shop}>\n\
         MIME-Version: 1.0\nContent-Type: multipart/mixed; boundary=b\n\n\
         --b\nContent-Type: text/html\n\n{page}{}--b--\n",
        if has_bill { "Invoice" } else { "News" },
        number % 28 + 1,
        if has_bill { &bill } else { "" },
    )
    .into_bytes()
}

/// A PDF of one page. Its lines end as IMAP ends them, so that it needs no encoding.
fn pdf(content: &str) -> String {
    let objects = [
        "<</Type/Catalog/Pages 2 0 R>>".to_owned(),
        "<</Type/Pages/Kids[3 0 R]/Count 1>>".to_owned(),
        "<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 4 0 R/Resources<</Font<</F 5 0 R>>>>>>".to_owned(),
        format!("<</Length {}>>stream\r\n{content}\r\nendstream", content.len()),
        "<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>".to_owned(),
    ];
    let mut file = "%PDF-1.4\r\n".to_owned();
    let mut table = "xref\r\n0 6\r\n0000000000 65535 f\r\n".to_owned();
    for (number, object) in (1..).zip(objects) {
        table += &format!("{:010} 00000 n\r\n", file.len());
        file += &format!("{number} 0 obj\r\n{object}\r\nendobj\r\n");
    }

    format!(
        "{file}{table}trailer<</Size 6/Root 1 0 R>>\r\nstartxref\r\n{}\r\n%%EOF",
        file.len()
    )
}
