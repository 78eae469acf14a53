//! Compares a checkout's files with those that its website serves, and remembers the last result.

use std::time::Duration;

use allod_api::{SiteFileJson, SiteFileState};
use allod_crypto::sha256;
use allod_handlers::server::{Api, Reply};
use allod_protocol::{model::codec::Coded, step::table::Key};
use allod_runtime::http_client::{CrossOriginAnswer, WebError, host_of};
use futures::future::join;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::files::SiteFiles;

/// Several times the size of the script.
const FILE_MAX_BYTES: u64 = 256 * 1_024;
const FETCH_TIMEOUT: Duration = Duration::from_secs(10);
/// The members of `allod.json` on which a checkout depends. The addresses only help to find a
/// company that has moved.
const NEEDED_MEMBERS: [&str; 4] = ["format", "keys", "card", "checkout"];

/// The digest of the files that the website served when it last answered this node. It is `None` if
/// they were not ours.
#[derive(Default, Serialize, Deserialize)]
struct LastSeen(Option<[u8; 32]>);

impl Coded for LastSeen {}

impl LastSeen {
    fn key() -> Key {
        Key::meta("checkout/files")
    }
}

/// Fetches the files as the app at `link` would, and sets the state of each.
pub async fn check(api: &Api, files: &mut SiteFiles, link: &str) -> Reply<()> {
    let (app_origin, _) = link.split_once("/#").unwrap_or_default();
    let fetch = |file: &SiteFileJson| {
        let url = file.url.clone().unwrap_or_default();
        async move {
            // These names are never public, and should not reach a name server (RFC 6761).
            if host_of(&url).is_none_or(|host| host.ends_with(".localhost")) {
                return Err(WebError::NotAllowed);
            }
            let environment = api.system().environment();
            environment
                .fetch_cross_origin(&url, app_origin, FILE_MAX_BYTES, FETCH_TIMEOUT)
                .await
        }
    };
    let (proof, script) = join(fetch(&files.proof), fetch(&files.script)).await;

    let states = [
        proof.map_or_else(failed, |answer| judge_proof(&answer, &files.proof.text)),
        script.map_or_else(failed, |answer| judge_script(&answer, &files.script.text)),
    ];
    files.proof.state = states[0].into();
    files.script.state = states[1].into();
    if states.contains(&SiteFileState::Unanswered) {
        return Ok(());
    }

    let seen = (states == [SiteFileState::Published; 2]).then(|| digest(files));
    api.step(move |tx| {
        let LastSeen(last) = tx.get(&LastSeen::key())?.unwrap_or_default();
        if last != seen {
            tx.put(&LastSeen::key(), &LastSeen(seen));
        }
        Ok(())
    })
    .await
}

/// Whether the website served these files when it last answered this node.
pub async fn were_seen(api: &Api, files: &SiteFiles) -> Reply<bool> {
    let LastSeen(last) = api
        .step(|tx| Ok(tx.get(&LastSeen::key())?.unwrap_or_default()))
        .await?;
    Ok(last == Some(digest(files)))
}

fn digest(files: &SiteFiles) -> [u8; 32] {
    let needed = needed_members(&parse(files.proof.text.as_bytes())).to_string();
    sha256(&[needed.as_bytes(), files.script.text.as_bytes()])
}

fn parse(file: &[u8]) -> Value {
    serde_json::from_slice(file).unwrap_or_default()
}

fn needed_members(file: &Value) -> Value {
    NEEDED_MEMBERS
        .iter()
        .map(|name| file[name].clone())
        .collect()
}

const fn failed(error: WebError) -> SiteFileState {
    match error {
        WebError::NotAllowed | WebError::Unreachable | WebError::Status(500..) => {
            SiteFileState::Unanswered
        }
        WebError::Status(_) => SiteFileState::Missing,
        WebError::Redirected => SiteFileState::Redirected,
        WebError::TooLarge => SiteFileState::Differs,
    }
}

fn judge_proof(answer: &CrossOriginAnswer, ours: &str) -> SiteFileState {
    if needed_members(&parse(&answer.body)) != needed_members(&parse(ours.as_bytes())) {
        SiteFileState::Differs
    } else if answer.is_readable {
        SiteFileState::Published
    } else {
        SiteFileState::NoCors
    }
}

/// An upload may change the ends of lines. The script needs no CORS, since the shop's own pages
/// load it.
fn judge_script(answer: &CrossOriginAnswer, ours: &str) -> SiteFileState {
    let served = String::from_utf8_lossy(&answer.body);
    if served.trim_end().lines().eq(ours.trim_end().lines()) {
        SiteFileState::Published
    } else {
        SiteFileState::Differs
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn readable(body: &str) -> CrossOriginAnswer {
        CrossOriginAnswer {
            body: body.into(),
            is_readable: true,
        }
    }

    #[test]
    fn a_published_file_may_differ_only_where_no_order_depends_on_it() {
        let ours = r#"{"format":1,"card":"a","addresses":["b"],"checkout":{"page":"c"}}"#;
        for (served, state) in [
            (ours.replace("\"b\"", ""), SiteFileState::Published),
            (ours.replace("\"a\"", "\"z\""), SiteFileState::Differs),
            (ours.replace("\"c\"", "\"z\""), SiteFileState::Differs),
            ("<html>".to_owned(), SiteFileState::Differs),
        ] {
            assert_eq!(judge_proof(&readable(&served), ours), state, "{served}");
        }

        let judged = |served| judge_script(&readable(served), "a\nb\n");
        assert_eq!(judged("a\r\nb"), SiteFileState::Published);
        assert_eq!(judged("a\nb\nc\n"), SiteFileState::Differs);
    }
}
