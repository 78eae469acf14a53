use allod_platform::sandbox::encode_frames;

use super::*;

fn contents(mail: &str) -> MailContents {
    MailContents::parse(
        mail.replace('\n', "\r\n").as_bytes(),
        &["5eed".to_owned(), "r-12345678".to_owned()],
    )
}

fn report(action: &str) -> String {
    format!(
        "From: robot@mx.example\nContent-Type: multipart/report; report-type=delivery-status; boundary=b\n\n--b\n\n\
         Sorry.\n--b\nContent-Type: message/delivery-status\n\nAction: {action}\n--b\n\
         Content-Type: text/rfc822-headers\nContent-Transfer-Encoding: base64\n\n\
         TWVzc2FnZS1JRDogPDVFRURAYS5iPg==\n--b--\n"
    )
}

#[test]
fn a_failure_a_delay_a_receipt_and_a_person_are_told_apart() {
    let daemon = |subject: &str, text: &str| {
        format!("From: MAILER-DAEMON@mx.example\nSubject: {subject}\n\n{text}\n")
    };
    let cases = [
        (report("failed"), Some(Delivery::Failed)),
        (report("Delayed"), Some(Delivery::Delayed)),
        (report("relayed"), Some(Delivery::Other)),
        (
            report("failed").replace("=delivery-status", "=disposition-notification"),
            Some(Delivery::Other),
        ),
        (
            daemon("Notice", "The box of x@y.example is full."),
            Some(Delivery::Failed),
        ),
        (
            daemon("Notice", "It failed so far, and we will keep\n  trying."),
            Some(Delivery::Delayed),
        ),
        (
            daemon("Mail failure", "Check the address."),
            Some(Delivery::Failed),
        ),
        (
            "Return-Path: <>\nFrom: robot@mx.example\n\nCould not be delivered to x\n".to_owned(),
            Some(Delivery::Failed),
        ),
        (
            "From: postmaster@shop.example\nSubject: Re: Access\n\nHere is your data.\n".to_owned(),
            None,
        ),
        (
            "From: jo@shop.example\nSubject: Fwd: Undeliverable\n\nAction: failed\n".to_owned(),
            None,
        ),
        (
            "Return-Path: <>\nFrom: jo@shop.example\nSubject: Away\n\nI am not found here.\n"
                .to_owned(),
            None,
        ),
    ];

    for (mail, delivery) in cases {
        assert_eq!(contents(&mail).delivery, delivery, "{mail}");
    }
    assert_eq!(
        contents(&report("failed")).quotes,
        ["5eed"],
        "the id is found in an encoded part"
    );
}

#[test]
fn a_reply_gives_its_words_once_and_its_files_without_logos() {
    let read = contents(
        "From: jo@shop.example\nContent-Type: multipart/mixed; boundary=a\n\n--a\n\
         Content-Type: multipart/alternative; boundary=b\n\n--b\n\n \n--b\nContent-Type: text/html\n\n\
         <style>p{}</style><!-- > --><p>Voil&agrave;\n&lt;b&gt; &#27;[2J&#x202e;R-12345678</p><br><br>A&B\n--b\n\n\
         \n--b--\n--a\nContent-Type: image/png\nContent-ID: <logo>\n\nPNG\n--a\nContent-Type: text/plain\n\
         Content-Disposition: attachment; filename=\"../../data.csv\"\n\na,b\n--a--\n",
    );
    assert_eq!(read.text, "Voilà <b> [2JR-12345678\n\nA&B");
    assert_eq!(
        (read.quotes, read.is_cut),
        (vec!["r-12345678".to_owned()], false)
    );
    assert_eq!(
        read.files,
        [Attachment {
            name: "data.csv".to_owned(),
            bytes: b"a,b".to_vec()
        }]
    );
}

#[test]
fn a_hostile_child_gets_past_no_limit() {
    let file = Attachment {
        name: format!("\u{1b}{}.csv", "n".repeat(500)),
        bytes: Vec::new(),
    };
    let text = format!("\u{1b}[2J{}", "é".repeat(TEXT_MAX_CHARS));
    let summary = serde_json::to_vec(&MailContents {
        text,
        files: vec![file; 11],
        ..MailContents::default()
    })
    .unwrap();
    let with_files = |count| {
        let frames = [vec![summary.as_slice()], vec![b"x".as_slice(); count]].concat();
        receive(REPLY_JOB.replay(&encode_frames(&frames), b""))
    };
    let read = with_files(FILES_MAX).unwrap();
    assert!(
        read.is_cut && read.text.starts_with("[2J") && read.text.chars().count() == TEXT_MAX_CHARS
    );
    assert!(
        read.files
            .iter()
            .all(|file| file.name.len() == NAME_MAX_CHARS && file.name.ends_with("n.csv"))
    );
    assert!(with_files(FILES_MAX + 1).is_err());
}
