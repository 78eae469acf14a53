//! The table of failures, each with its command, its setting and its expected error.

use allod_protocol::model::{refusal::Refusal, time::Timestamp};
use allod_runtime::failure::{Failure, NodeRefusal};

/// The state of the home when the command runs.
pub enum Setting {
    /// A home in which no node runs.
    Alone,
    /// A node that refuses this request, whatever is in it.
    Refused(&'static str, &'static str, Failure),
    /// Like `Refused`, but a real empty node refuses it too.
    Fresh(&'static str, &'static str, Failure),
}

use Setting::{Alone, Fresh, Refused};

pub struct Row {
    pub run: &'static str,
    pub stdin: Vec<u8>,
    pub setting: Setting,
    pub exit: i32,
    pub code: &'static str,
    pub what: &'static str,
    pub attempt: &'static str,
}

fn row(
    run: &'static str,
    setting: Setting,
    exit: i32,
    code: &'static str,
    what: &'static str,
    attempt: &'static str,
) -> Row {
    Row {
        run,
        stdin: Vec::new(),
        setting,
        exit,
        code,
        what,
        attempt,
    }
}

fn with_stdin(stdin: &[u8], row: Row) -> Row {
    Row {
        stdin: stdin.to_vec(),
        ..row
    }
}

fn engine(refusal: Refusal) -> Failure {
    refusal.into()
}

fn at(millis: u64) -> Timestamp {
    Timestamp::from_millis(millis)
}

/// 2026-11-24, 09:10 UTC.
const MORNING: u64 = 1_795_511_400_000;

pub fn usage_rows() -> Vec<Row> {
    vec![
        row(
            "frobnicate",
            Alone,
            2,
            "usage",
            "There’s no \"frobnicate\" command.",
            "allod --help",
        ),
        row(
            "stauts",
            Alone,
            2,
            "usage",
            "There’s no \"stauts\" command. Did you mean status?",
            "allod --help",
        ),
        row(
            "get",
            Alone,
            2,
            "usage",
            "allod get needs a path.",
            "allod get contact/me/phone",
        ),
        row(
            "loans access",
            Alone,
            2,
            "usage",
            "allod loans access needs a path or a name.",
            "allod loans access contact/me/phone",
        ),
        row(
            "lend '' contact/me/city --purpose delivery --yes",
            Alone,
            2,
            "usage",
            "allod lend needs a name.",
            "allod lend 'Corner Shop' contact/me/phone --purpose delivery",
        ),
        row(
            "get a/b/c --fromm x",
            Alone,
            2,
            "usage",
            "\"--fromm\" isn’t expected here. Did you mean --from?",
            "allod get --help",
        ),
        row(
            "status extra",
            Alone,
            2,
            "usage",
            "\"extra\" isn’t expected here.",
            "allod status --help",
        ),
        row(
            "data list --limit 0",
            Alone,
            2,
            "usage",
            "\"0\" can’t be used with --limit <N>.",
            "allod data list --help",
        ),
        row(
            "data list --limit",
            Alone,
            2,
            "usage",
            "--limit <N> needs a value.",
            "allod data list --help",
        ),
        row(
            "status --lang de",
            Alone,
            2,
            "usage",
            "\"de\" can’t be used with --lang <LANG>. Choose from: en, fr.",
            "allod status --help",
        ),
        row(
            "init --passphrase-file f --no-passphrase",
            Alone,
            2,
            "usage",
            "--passphrase-file <FILE> and --no-passphrase can’t be used together.",
            "allod init --help",
        ),
        row(
            "get a/b/c --from x --from y",
            Alone,
            2,
            "usage",
            "--from <PEER> can only be used once.",
            "allod get --help",
        ),
        row(
            "set contact/me=x",
            Alone,
            2,
            "usage",
            "contact/me is a whole record. Choose one detail in it.",
            "a path like contact/me/email; allod data list shows yours",
        ),
        row(
            "terms answer t-7f1k counter",
            Alone,
            2,
            "usage",
            "Give the name of some terms after counter, but not after accept or decline.",
            "allod terms show t-7f1k",
        ),
        row(
            "set contact/me/age:number=7",
            Alone,
            2,
            "usage",
            "\"number\" isn’t a type of value.",
            "text, integer, decimal, boolean, date, instant, bytes, list or map",
        ),
        row(
            "set Contact/me/x=1",
            Alone,
            2,
            "usage",
            "\"Contact/me/x\" isn’t a path. Write it like contact/me/street.",
            "allod set contact/me/street",
        ),
        row(
            "set contact/me/city",
            Alone,
            2,
            "usage",
            "You didn’t give a value for contact/me/city.",
            "contact/me/city=VALUE, or the value on stdin",
        ),
        with_stdin(
            b"one\n",
            row(
                "set contact/me/city contact/me/street",
                Alone,
                2,
                "usage",
                "2 paths need a value, but stdin has 1 line.",
                "one line for each path",
            ),
        ),
        row(
            "lend acme contact/me/email --purpose delivery --until soon --yes",
            Alone,
            2,
            "usage",
            "\"soon\" isn’t a date or time you can use with --until.",
            "30d, 2030-12-31 or 2030-12-31T18:00:00Z",
        ),
        row(
            "lend acme contact/me/email --purpose adverts --yes",
            Alone,
            2,
            "usage",
            "Allod doesn’t recognise the purpose \"adverts\". Closest matches: TargetedAdvertising, AgeVerification, \
             DeliveryOfGoods.",
            "--purpose with one of these",
        ),
        row(
            "lend acme contact/me/email --purpose delivery --lease 1w --yes",
            Alone,
            2,
            "usage",
            "\"1w\" isn’t a duration you can use with --lease.",
            "10s, 10m, 24h, 30d or 1y",
        ),
        row(
            "revoke contact/me/email",
            Alone,
            2,
            "usage",
            "Say who you want to take contact/me/email back from.",
            "allod loans --given, then allod take-back NAME contact/me/email",
        ),
        row(
            "import x.xls --format excel",
            Alone,
            2,
            "usage",
            "\"excel\" can’t be used with --format <FORMAT>. Choose from: vcard, ics, mt940, json, allod, ofx, qif, camt053, green-button, apple-health, enedis, edf, google-contacts, amazon, pdf, cii, ubl, fatturapa, facturae, xlsx, csv.",
            "allod import --help",
        ),
        row(
            "revoke g-1 contact/me/email",
            Alone,
            2,
            "usage",
            "g-1 refers to a whole loan. To take back part of it, give the name of whoever has it.",
            "allod take-back NAME PATH",
        ),
        row(
            "ask ana --purpose delivery",
            Alone,
            2,
            "usage",
            "Name at least one detail to ask for.",
            "allod ask NAME contact/me/email --purpose PURPOSE",
        ),
        row(
            "ask ana contact/me/email",
            Alone,
            2,
            "usage",
            "allod ask needs a purpose.",
            "allod ask Ana contact/me/phone --purpose delivery",
        ),
        row(
            "log watch --until nothing",
            Alone,
            2,
            "usage",
            format!(
                "\"nothing\" isn’t an event. The events are: {}.",
                allod_messages::event_names().join(", ")
            )
            .leak(),
            "--until with one of these",
        ),
        row(
            "log --since yesterday",
            Alone,
            2,
            "usage",
            "\"yesterday\" isn’t a date or time you can use with --since.",
            "30d, 2030-12-31 or 2030-12-31T18:00:00Z",
        ),
        row(
            "peer invite --expires soon --yes",
            Alone,
            2,
            "usage",
            "\"soon\" isn’t a duration you can use with --expires.",
            "10s, 10m, 24h, 30d or 1y",
        ),
        row(
            "completions tcsh",
            Alone,
            2,
            "usage",
            "\"tcsh\" can’t be used with <SHELL>. Choose from: bash, elvish, fish, powershell, zsh.",
            "allod completions --help",
        ),
        row(
            "man frobnicate",
            Alone,
            2,
            "usage",
            "There’s no \"frobnicate\" command.",
            "allod --help",
        ),
    ]
}

pub fn lonely_rows() -> Vec<Row> {
    vec![
        row(
            "status",
            Alone,
            3,
            "not_running",
            "Allod isn’t running for HOME.",
            "allod start",
        ),
        row(
            "get contact/me/email",
            Alone,
            3,
            "not_running",
            "Allod isn’t running for HOME.",
            "allod start",
        ),
        row(
            "log --follow",
            Alone,
            3,
            "not_running",
            "Allod isn’t running for HOME.",
            "allod start",
        ),
        row(
            "log watch",
            Alone,
            3,
            "not_running",
            "Allod isn’t running for HOME.",
            "allod start",
        ),
        row(
            "stop",
            Alone,
            3,
            "not_running",
            "Allod isn’t running for HOME.",
            "allod start",
        ),
        row(
            "export --to out.json",
            Alone,
            3,
            "not_running",
            "Allod isn’t running for HOME.",
            "allod start",
        ),
        row(
            "export --format zip",
            Alone,
            2,
            "usage",
            "A ZIP file can’t be shown on screen.",
            "allod export --to all.zip",
        ),
        row(
            "revoke g-1",
            Alone,
            3,
            "not_running",
            "Allod isn’t running for HOME.",
            "allod start",
        ),
        row(
            "revoke acme",
            Alone,
            3,
            "not_running",
            "Allod isn’t running for HOME.",
            "allod start",
        ),
        row(
            "peer forget acme",
            Alone,
            3,
            "not_running",
            "Allod isn’t running for HOME.",
            "allod start",
        ),
        row(
            "peer invite",
            Alone,
            3,
            "not_running",
            "Allod isn’t running for HOME.",
            "allod start",
        ),
        row(
            "peer accept ALLOD:AAAA",
            Alone,
            1,
            "invalid",
            "There’s a wrong character in this invitation.",
            "copy it again, or use --image",
        ),
        row(
            "lend acme contact/me/email --purpose delivery --until 2020-01-01",
            Alone,
            2,
            "usage",
            "That date is in the past.",
            "--until 30d",
        ),
        row(
            "init --no-passphrase",
            Alone,
            1,
            "already_exists",
            "Allod is already set up in HOME.",
            "the same command with another --home; to change your name, edit config.toml there and restart Allod",
        ),
        row(
            "--home other init --no-passphrase",
            Alone,
            2,
            "usage",
            "Allod needs your name and can’t ask for it without a terminal.",
            "allod init --name NAME",
        ),
        row(
            "--home other init --name Ana",
            Alone,
            6,
            "locked",
            "Allod needs a new passphrase and can’t ask for it without a terminal.",
            "the same command with --passphrase-file FILE, or with --no-passphrase",
        ),
        row(
            "passphrase",
            Alone,
            6,
            "locked",
            "Allod needs a new passphrase and can’t ask for it without a terminal.",
            "the same command with --new-passphrase-file FILE, or with --no-passphrase",
        ),
        row(
            "unlock --passphrase-file missing",
            Alone,
            6,
            "locked",
            "The passphrase file missing can’t be read: it doesn’t exist.",
            "--passphrase-file with a UTF-8 file you have permission to read",
        ),
        row(
            "set contact/me/photo=@missing.jpg",
            Alone,
            4,
            "not_found",
            "The file missing.jpg doesn’t exist.",
            "another path",
        ),
        row(
            "import missing.vcf",
            Alone,
            4,
            "not_found",
            "The file missing.vcf doesn’t exist.",
            "another path",
        ),
        row(
            "set contact/me/note=@.",
            Alone,
            1,
            "failed",
            ". couldn’t be read or written: it’s a folder.",
            "another path",
        ),
        row(
            "peer accept --image missing.png --yes",
            Alone,
            4,
            "not_found",
            "The file missing.png doesn’t exist.",
            "another path",
        ),
        row(
            "peer accept --image home/vault --yes",
            Alone,
            1,
            "invalid",
            "home/vault isn’t a PNG or JPEG image.",
            "a photo or a screenshot, or paste the text",
        ),
        row(
            "export --to home/vault",
            Alone,
            1,
            "already_exists",
            "home/vault already exists. It wasn’t overwritten.",
            "another name",
        ),
        row(
            "export --to missing/x",
            Alone,
            4,
            "not_found",
            "The folder missing doesn’t exist. Nothing was written.",
            "mkdir missing, or another path",
        ),
        with_stdin(
            &[b'x'; 300_000],
            row(
                "set contact/me/note",
                Alone,
                1,
                "too_large",
                "The value for contact/me/note is 262,147 bytes or more. The limit is 262,144.",
                "a smaller file, or split the value",
            ),
        ),
    ]
}

pub fn refused_rows() -> Vec<Row> {
    let no_peer = || {
        engine(Refusal::NoPeer {
            name: "acme".into(),
            nearest: String::new(),
        })
    };
    let get = "/v1/fields?path=contact%2Fme%2Femail&from=ana";
    let read = "get contact/me/email --from ana";
    let path = || "contact/me/email".to_owned();
    let ana = || "ana".to_owned();

    vec![
        row(
            "get contact/me/emial",
            Refused(
                "GET",
                "/v1/fields?path=contact%2Fme%2Femial",
                engine(Refusal::NoField {
                    record: "contact/me".into(),
                    field: "emial".into(),
                    nearest: "email".into(),
                }),
            ),
            4,
            "not_found",
            "contact/me has nothing called \"emial\".",
            "allod get contact/me/email",
        ),
        row(
            "get contact/me/email",
            Fresh(
                "GET",
                "/v1/fields?path=contact%2Fme%2Femail",
                engine(Refusal::NoRecord {
                    record: "contact/me".into(),
                }),
            ),
            4,
            "not_found",
            "There is no record contact/me.",
            "allod data list",
        ),
        row(
            "peer show acme",
            Fresh("GET", "/v1/peers/acme", no_peer()),
            4,
            "not_found",
            "You’re not connected with anyone called \"acme\".",
            "allod peer list",
        ),
        row(
            "peer forget acme",
            Fresh("GET", "/v1/grants?peer=acme&limit=500", no_peer()),
            4,
            "not_found",
            "You’re not connected with anyone called \"acme\".",
            "allod peer list",
        ),
        row(
            "lend a contact/me/city --purpose delivery",
            Refused(
                "GET",
                "/v1/peers/a",
                engine(Refusal::NoPeer {
                    name: "a".into(),
                    nearest: "A".into(),
                }),
            ),
            4,
            "not_found",
            "You’re not connected with anyone called \"a\". Did you mean A?",
            "allod peer list",
        ),
        row(
            "peer forget acme --yes",
            Fresh("POST", "/v1/peers/acme/forget", no_peer()),
            4,
            "not_found",
            "You’re not connected with anyone called \"acme\".",
            "allod peer list",
        ),
        row(
            "peer resume acme --yes",
            Fresh("POST", "/v1/peers/acme/resume", no_peer()),
            4,
            "not_found",
            "You’re not connected with anyone called \"acme\".",
            "allod peer list",
        ),
        row(
            "peer sync acme",
            Fresh("POST", "/v1/sync", no_peer()),
            4,
            "not_found",
            "You’re not connected with anyone called \"acme\".",
            "allod peer list",
        ),
        row(
            "ask acme contact/me/email --purpose delivery",
            Fresh("POST", "/v1/asks", no_peer()),
            4,
            "not_found",
            "You’re not connected with anyone called \"acme\".",
            "allod peer list",
        ),
        row(
            "loans show g-1",
            Fresh(
                "GET",
                "/v1/grants/g-1",
                engine(Refusal::NoSuchGrant { id: "g-1".into() }),
            ),
            4,
            "not_found",
            "There’s no loan with the id g-1.",
            "allod loans",
        ),
        row(
            "revoke g-1",
            Fresh(
                "POST",
                "/v1/grants/g-1/revoke",
                engine(Refusal::NoSuchGrant { id: "g-1".into() }),
            ),
            4,
            "not_found",
            "There’s no loan with the id g-1.",
            "allod loans",
        ),
        row(
            "request decline a-1",
            Fresh(
                "POST",
                "/v1/asks/a-1/decline",
                engine(Refusal::NoSuchAsk { id: "a-1".into() }),
            ),
            4,
            "not_found",
            "There’s no request for details with the id a-1.",
            "allod request list",
        ),
        row(
            "revoke g-7",
            Refused(
                "POST",
                "/v1/grants/g-7/revoke",
                engine(Refusal::Ambiguous {
                    beginning: "g-7".into(),
                    fits: "g-7f1, g-7a0".into(),
                }),
            ),
            2,
            "usage",
            "Several ids start with \"g-7\": g-7f1, g-7a0.",
            "type one more character",
        ),
        row(
            read,
            Refused(
                "GET",
                get,
                engine(Refusal::NoGrantFrom {
                    peer: ana(),
                    path: path(),
                }),
            ),
            5,
            "no_grant",
            "ana isn’t lending you contact/me/email.",
            "allod ask ana contact/me/email --purpose PURPOSE",
        ),
        row(
            read,
            Refused(
                "GET",
                get,
                engine(Refusal::GrantRevoked {
                    peer: ana(),
                    path: path(),
                    at: at(MORNING),
                }),
            ),
            5,
            "revoked",
            "ana took back contact/me/email on 2026-11-24 09:10 UTC.",
            "allod loans --held ana",
        ),
        row(
            read,
            Refused(
                "GET",
                get,
                engine(Refusal::GrantExpired {
                    peer: ana(),
                    path: path(),
                    at: at(MORNING),
                }),
            ),
            5,
            "expired",
            "ana lent you contact/me/email until 2026-11-24 09:10 UTC. That loan has ended.",
            "allod ask ana contact/me/email --purpose PURPOSE, if you still need it",
        ),
        row(
            read,
            Refused(
                "GET",
                get,
                engine(Refusal::LeaseOver {
                    peer: ana(),
                    heard: at(MORNING),
                    ended: at(MORNING + 3_600_000),
                }),
            ),
            5,
            "lease_over",
            "You haven’t heard from ana since 2026-11-24 09:10 UTC, so your copy could only be read until 2026-11-24 10:10 UTC.",
            "allod peer show ana",
        ),
        row(
            read,
            Refused(
                "GET",
                get,
                engine(Refusal::NotArrived {
                    peer: ana(),
                    path: path(),
                }),
            ),
            4,
            "not_found",
            "There’s no value for contact/me/email from ana. It’s empty, or hasn’t arrived yet.",
            "allod peer sync ana",
        ),
        row(
            read,
            Refused("GET", get, engine(Refusal::NoLiveAnswer { peer: ana() })),
            8,
            "unreachable",
            "ana has to be online for you to read this, and it didn’t respond.",
            "allod peer show ana",
        ),
        row(
            read,
            Refused(
                "GET",
                get,
                engine(Refusal::TooManyReads {
                    peer: ana(),
                    path: path(),
                    most: 60,
                }),
            ),
            5,
            "declined",
            "You’ve read contact/me/email from ana 60 times in an hour. That’s the limit.",
            "again in an hour",
        ),
        row(
            read,
            Refused("GET", get, engine(Refusal::Forked { peer: ana() })),
            7,
            "forked",
            "You and ana have different histories. Both have been kept, but sharing has stopped.",
            "allod peer forget ana, and ask the other side to do the same; then connect again",
        ),
        row(
            "data list",
            Refused("GET", "/v1/records?limit=500", engine(Refusal::Locked {})),
            6,
            "locked",
            "Allod is locked.",
            "allod unlock",
        ),
        row(
            "data list",
            Refused("GET", "/v1/records?limit=500", engine(Refusal::Damaged {})),
            7,
            "damaged",
            "The database is damaged.",
            "allod backup restore FILE with a new --home; if you have no backup file, use an earlier copy of this folder and connect again",
        ),
        row(
            "set contact/me/city=Paris",
            Refused("POST", "/v1/set", engine(Refusal::DiskFull {})),
            1,
            "failed",
            "The disk is full. This change wasn’t saved.",
            "free up some space, then try again",
        ),
        row(
            "set contact/me/city=Paris",
            Refused(
                "POST",
                "/v1/set",
                NodeRefusal::OutcomeUnknown {
                    cause: "full".to_owned(),
                }
                .into(),
            ),
            1,
            "failed",
            "The disk is full, and Allod is stopping. It doesn’t know whether this change was saved.",
            "allod doctor; then start Allod again and check whether the change was saved (allod loans, allod log)",
        ),
        row(
            "set contact/me/age:integer=seven",
            Fresh(
                "POST",
                "/v1/set",
                engine(Refusal::BadValue {
                    path: "contact/me/age".into(),
                    expected: "integer".into(),
                }),
            ),
            1,
            "invalid",
            "The value for contact/me/age must be a whole number.",
            "digits only, for example 42",
        ),
        row(
            "peer accept https:example --yes",
            Fresh(
                "POST",
                "/v1/previews",
                engine(Refusal::NotAnInvitation {
                    begins: "https:exampl".into(),
                }),
            ),
            1,
            "invalid",
            "This isn’t an invitation. It starts with \"https:exampl\", but invitations start with \"ALLOD:\".",
            "the text that allod peer invite shows",
        ),
        row(
            "peer accept ALLOD:AAAA --yes",
            Refused("POST", "/v1/previews", engine(Refusal::InvitationCut {})),
            1,
            "invalid",
            "The end of this invitation is missing.",
            "copy all of it, or use --image",
        ),
        row(
            "peer accept ALLOD:AAAA --name ana --yes",
            Refused(
                "POST",
                "/v1/accept",
                engine(Refusal::ConnectedAlready { peer: "ana".into() }),
            ),
            1,
            "already_exists",
            "You’re already connected with ana.",
            "allod peer show ana; if this is someone else, or they no longer know you, the same command with --name and a different name",
        ),
        row(
            "peer accept ALLOD:AAAA --yes",
            Refused("POST", "/v1/previews", engine(Refusal::InvitationUsed {})),
            1,
            "conflict",
            "This invitation has already been used. If that wasn’t you, someone else tried it.",
            "ask for a new one, sent a different way",
        ),
        row(
            "peer accept ALLOD:AAAA --yes",
            Refused(
                "POST",
                "/v1/previews",
                engine(Refusal::InvitationExpired { seconds: 40 }),
            ),
            5,
            "expired",
            "This invitation expired 40 seconds ago.",
            "ask them to run allod peer invite again; if they just did, check both clocks",
        ),
        row(
            "peer accept ALLOD:AAAA --yes",
            Refused("POST", "/v1/previews", engine(Refusal::InviterSilent {})),
            8,
            "unreachable",
            "There was no response from the addresses in this invitation.",
            "check that allod peer invite is still running there, and that you can reach their network",
        ),
        row(
            "peer rename acme ana",
            Refused(
                "POST",
                "/v1/peers/acme/rename",
                engine(Refusal::PetnameTaken { name: "ana".into() }),
            ),
            1,
            "already_exists",
            "You’re already using the name \"ana\" for someone else.",
            "allod peer list",
        ),
        row(
            "unlock --passphrase-file home/vault",
            Refused("POST", "/v1/unlock", NodeRefusal::WrongPassphrase {}.into()),
            6,
            "locked",
            "That isn’t the right passphrase.",
            "again, or allod passphrase --from-phrase with your 24 words",
        ),
        row(
            "mail add ana@hotmail.fr --yes",
            Fresh(
                "POST",
                "/v1/mail/servers",
                NodeRefusal::MailNeedsOauth {
                    mail_account: "ana@hotmail.fr".into(),
                }
                .into(),
            ),
            5,
            "needs_oauth",
            "ana@hotmail.fr needs its provider’s sign-in (OAuth), which Allod doesn’t support. Allod can read your \
             bills from the Thunderbird email app’s folder instead.",
            "allod import folder add FOLDER, with the ImapMail folder in Thunderbird’s profile folder",
        ),
        row(
            "mail remove ana@post.example",
            Fresh(
                "POST",
                "/v1/mail/remove",
                NodeRefusal::NoMailAccount {
                    mail_account: "ana@post.example".into(),
                }
                .into(),
            ),
            4,
            "not_found",
            "Allod isn’t reading the email account ana@post.example.",
            "allod mail list",
        ),
        row(
            "status",
            Refused("GET", "/v1/status", NodeRefusal::OtherUser {}.into()),
            5,
            "declined",
            "Only the user who started Allod can use it.",
            "the same command as that user",
        ),
        row(
            "status",
            Refused("GET", "/v1/status", NodeRefusal::Stopping {}.into()),
            1,
            "failed",
            "Allod is stopping.",
            "allod start",
        ),
    ]
}
