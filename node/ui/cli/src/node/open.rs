//! The `open` command, which starts a node if none runs, and opens its page in the browser.

use std::io::{self, IsTerminal};

use allod_api::{OpenPage, OpenedJson, ShowStatus, Url};
use allod_client::{ClientError, first_visit};
use allod_platform::{desktop, home::require_writable_disk};
use allod_runtime::failure::Failure;

use super::outdated_notice;
use crate::terminal::{
    CliError, CliResult, Session, arguments, background,
    screen::{
        end_if_json, eprint_line_unless_json, is_json, join_with_hint, print, print_message,
        translate, translate_with_hint,
    },
};

/// Opens the node's page in the browser, or prints its link.
pub async fn open(session: &Session, args: arguments::OpenArgs) -> CliResult {
    let url = match session.client.call(OpenPage::new()).await {
        Ok(opened) => {
            mention_if_outdated(session).await;
            opened.url
        }
        Err(ClientError::NotRunning) => match first_visit::fetch_link(&session.home).await {
            Some(link) => link,
            None => start_node(session)
                .await
                .inspect_err(|_| notify_failure(&args, "open-failed-how"))?,
        },
        Err(error) => return Err(session.to_cli_error(error)),
    };

    let url = match &args.link {
        // A link from a company's web site is passed to the page, where the person reviews it.
        // Nothing happens automatically.
        Some(link) => Url::new(&url).with_param("link", link).as_str().to_owned(),
        None => url,
    };
    end_if_json(&OpenedJson { url: url.clone() })?;

    if args.print || !desktop::browse(&url) {
        notify_failure(&args, "open-no-browser");
        print(&url)?;
        return if args.print {
            Ok(())
        } else {
            print_message("open-by-hand")
        };
    }
    print_message("open-done")
}

/// Says on stderr that the node is not the installed version, since stdout may carry the link.
async fn mention_if_outdated(session: &Session) {
    if let Ok(status) = session.client.call(ShowStatus::new().brief(true)).await
        && let Some(notice) = outdated_notice(&status)
    {
        eprint_line_unless_json(&join_with_hint(translate_with_hint(notice)));
    }
}

/// Shows a failure as a notification, since a start from the menu has no terminal.
fn notify_failure(args: &arguments::OpenArgs, message_id: &str) {
    if !args.print && !is_json() && !io::stderr().is_terminal() {
        let _ = desktop::notification::Notification::show(
            &translate("cli-open-failed"),
            &translate(message_id),
            None,
        );
    }
}

/// Starts a node that outlives this command, and returns a link to its page.
async fn start_node(session: &Session) -> CliResult<String> {
    if session.has_home() {
        require_writable_disk(&session.home).map_err(Failure::from)?;
    }

    let log = tempfile::tempfile().map_err(CliError::internal)?;
    let first_line = background::start_locked_node(&session.home, &[], log).await?;
    if let Some(url) = first_line["page"].as_str() {
        return Ok(url.to_owned());
    }
    Ok(session.call(OpenPage::new()).await?.url)
}
