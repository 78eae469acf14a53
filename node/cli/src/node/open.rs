//! The `open` command, which starts a node if none runs, and opens its page in the browser.

use std::{
    fs::File,
    io::{self, BufRead, BufReader, IsTerminal, Read, Seek},
    process::Stdio,
};

use allod_api::{ErrorJson, OpenPage, OpenedJson, Url};
use allod_client::{ClientError, first_visit};
use allod_platform::{desktop, process};
use allod_protocol::model::refusal::Code;
use serde_json::Value;
use tokio::task::spawn_blocking;

use crate::terminal::{
    CliError, Done, Session, arguments,
    error::Failure,
    screen::{end_if_json, is_json, lang, print, say, translate},
};

pub async fn open(session: &Session, args: arguments::Open) -> Done {
    let url = match session.client.call(OpenPage::new()).await {
        Ok(opened) => opened.url,
        Err(ClientError::NotRunning) => match first_visit::link_to(&session.home).await {
            Some(link) => link,
            None => start(session).await.inspect_err(|_| tell(&args, "open-failed-how"))?,
        },
        Err(error) => return Err(session.explain(error)),
    };
    let url = match &args.link {
        // A link from a company's web site is passed to the page, where the person reviews it. Nothing happens
        // automatically.
        Some(link) => Url::new(&url).with("link", link).as_str().to_owned(),
        None => url,
    };
    end_if_json(&OpenedJson { url: url.clone() })?;
    if args.print || !desktop::browse(&url) {
        tell(&args, "open-no-browser");
        print(&url)?;
        return if args.print { Ok(()) } else { say("open-by-hand") };
    }
    say("open-done")
}

/// Shows a failure as a notification, since a start from the menu has no terminal.
fn tell(args: &arguments::Open, line: &str) {
    if !args.print && !is_json() && !io::stderr().is_terminal() {
        let _ = desktop::notification::Notification::show(&translate("cli-open-failed"), &translate(line), None);
    }
}

/// Starts a node that outlives this command, and returns a link to its page.
async fn start(session: &Session) -> Done<String> {
    let faults = tempfile::tempfile().map_err(CliError::internal)?;
    let kept = faults.try_clone().map_err(CliError::internal)?;
    let program = std::env::current_exe().map_err(CliError::internal)?;
    let child = process::detached(program)
        .args(["--json", "--lang", lang().as_str(), "--home"])
        .arg(&session.home)
        .args(["run", "--locked", "--first-visit"])
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .stderr(faults)
        .spawn()
        .map_err(CliError::internal)?;
    let said = spawn_blocking(move || {
        let mut line = String::new();
        child.stdout.map(|out| BufReader::new(out).read_line(&mut line)).transpose().map(|_| line)
    });
    let line = said.await.map_err(CliError::internal)?.unwrap_or_default();
    let said: Value = serde_json::from_str(&line).unwrap_or_default();
    if let Some(url) = said["page"].as_str() {
        return Ok(url.to_owned());
    }
    if said["ready"] == true {
        return Ok(session.call(OpenPage::new()).await?.url);
    }
    Err(why(kept))
}

/// The last error that the node printed.
fn why(mut faults: File) -> CliError {
    let mut text = String::new();
    let read = faults.rewind().and_then(|()| faults.take(64 * 1024).read_to_string(&mut text));
    let said = text.lines().rev().find_map(|line| serde_json::from_str::<ErrorJson>(line).ok());
    match (read, said) {
        (Ok(_), Some(said)) => Failure::from(said.error).into(),
        _ => CliError::failed(Code::Failed, "cli-open-failed"),
    }
}
