//! A phone's recovery sheet, which has all that a restore needs: the 24 words, and the relays that
//! store the backup. It also says where alone to type them.

use allod_api::{RelayBackupState, ShowRelayBackup, Url};
use allod_client::ClientError;
use allod_messages::{letter_format::attachment, plain_lines};
use itertools::Itertools;
use maud::html;
use zeroize::Zeroizing;

use crate::{
    framework::{
        NewsContext, NewsItem, PageContext, PageError, PageResult, Rank, Routes, bdi, parts::*,
        redirect,
    },
    recovery::{self, SHEET},
};

const FILE_PATH: &str = "/sheet/file";

pub fn routes() -> Routes {
    Routes::new()
        .get_post(SHEET, sheet_screen, confirm)
        .get(FILE_PATH, download)
}

/// What is printed on the sheet.
struct Sheet {
    words: Zeroizing<String>,
    relays: Vec<String>,
    /// The host of this app.
    host: String,
}

impl Sheet {
    async fn load(context: &PageContext) -> Result<Self, PageError> {
        let backup = context.call(ShowRelayBackup::new()).await?;
        let words = context.phone().words().await;
        Ok(Self {
            words: words.map_err(|failure| context.failure_screen(&failure))?,
            relays: backup.relay.into_iter().chain(backup.also).collect(),
            host: context.phone().browser().host,
        })
    }

    /// The sheet as a text that `RecoverySheet::parse` reads.
    fn to_text(&self) -> String {
        let words = (1..)
            .zip(self.words.split(' '))
            .map(|(number, word)| format!("{number}. {word}"))
            .join("\n");
        let relays = if self.relays.is_empty() {
            say_text("restore-sheet-no-relay")
        } else {
            format!(
                "{}\n{}",
                say_text("restore-sheet-relay"),
                self.relays.join("\n")
            )
        };

        let paragraphs = [
            say_text("restore-sheet-file-title"),
            format!(
                "{}. {}",
                say_text("restore-sheet-off"),
                say_text("restore-sheet-off-how")
            ),
            words,
            relays,
            say_text(msg!("restore-sheet-where", host = &self.host)),
        ];
        plain_lines(&format!("{}\n", paragraphs.join("\n\n")))
    }
}

async fn sheet_screen(context: PageContext) -> PageResult {
    let sheet = Sheet::load(&context).await?;
    let relays = if sheet.relays.is_empty() {
        muted_text("restore-sheet-no-relay")
    } else {
        html! { @for relay in &sheet.relays { div { (bdi(relay)) } } }
    };
    let contents = Card::untitled()
        .padded(recovery::numbered_words(&sheet.words))
        .part(facts(fact("restore-sheet-relay", relays)))
        .padded(paragraph(msg!("restore-sheet-where", host = &sheet.host)));
    let confirm_path = Url::new(SHEET).with_param("then", &context.query.return_path());

    context.sheet("restore-sheet").show(html! {
        div data-still { (headline("restore-sheet")) }
        (Notice::new(Icon::Eye, "restore-sheet-off-how").title("restore-sheet-off"))
        (contents)
        div.actions data-print=(say_text("restore-sheet-print")) data-copy=(say_text("restore-sheet-copy"))
            data-copied=(say_text("restore-sheet-copied"))
        {
            (secondary_button_to(FILE_PATH, "page-save"))
            textarea hidden readonly { (sheet.to_text()) }
        }
        (context.form(confirm_path, submit("restore-sheet-done")))
    })
}

async fn download(context: PageContext) -> PageResult {
    let text = Sheet::load(&context).await?.to_text();
    Ok(attachment(
        "allod-recovery.txt",
        "text/plain; charset=utf-8",
        text,
    ))
}

async fn confirm(context: PageContext) -> PageResult {
    context
        .phone()
        .confirm_sheet()
        .await
        .map_err(|failure| context.failure_screen(&failure))?;
    Ok(redirect(context.query.return_path()))
}

/// Returns a news item while a relay has a backup that she could not open, for want of the sheet.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let has_sheet = reader.host().phone().is_none_or(|phone| phone.has_sheet());
    if has_sheet || reader.call(ShowRelayBackup::new()).await?.state == RelayBackupState::Off {
        return Ok(Vec::new());
    }

    let item = NewsItem::new(Rank::Waits, "restore-sheet", SHEET, "restore-sheet-missing")
        .icon(Icon::Upload)
        .action(SHEET, "page-open")
        .without_done_button();
    Ok(vec![item])
}
