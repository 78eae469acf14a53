//! The parts of screens that show the 24 words and read a recovery sheet.

use std::io::Cursor;

use allod_messages::Messages;
use allod_protocol::model::{relay::RelayUrl, time::Timestamp};
use allod_runtime::{
    backup::ClosedBackup,
    failure::{Failure, NodeRefusal},
    recovery_sheet::RecoverySheet,
    restore::read_backup,
};
use axum::{body::Bytes, extract::Multipart, http::StatusCode, response::Response};
use maud::{Html, html};
use zeroize::Zeroizing;

use crate::framework::{
    Field, FormData, PageContext, document::bare_screen, labelled_control, parts::*, warning_span,
};

/// The screen that restores a backup, on a device without a home.
pub const RESTORE: &str = "/first/restore";
/// The screen of a phone's recovery sheet. Its button leads to the path in the parameter `then`.
pub const SHEET: &str = "/sheet";
/// A file of up to this size that is text counts as a sheet. No backup is that small.
const SHEET_MAX_BYTES: usize = 8 * 1024;

impl PageContext {
    /// Whether a screen may ask for the 24 words, which it may not in an app that a code has
    /// opened.
    pub fn may_ask_for_words(&self) -> bool {
        let phone = self.page.host().phone();
        phone.is_none_or(|phone| !phone.browser().is_opened_by_code)
    }

    /// Renders the status message of the previous step.
    pub fn said_first(&self) -> Html {
        html! { @if let Some(said) = &self.flash { div.note #said role="status" { (said) } } }
    }
}

pub fn why_failed(failure: Failure) -> Html {
    warning_span(Messages::of(lang()).text(msg!(failure.id, ..failure.facts.into())))
}

/// Renders the 24 words with their numbers.
pub fn numbered_words(words: &str) -> Html {
    html! { ol.words.long lang="en" { @for word in words.split(' ') { li { (word) } } } }
}

/// Renders the field for all 24 words.
pub fn words_field(typed: &str, is_wrong: bool) -> Html {
    let area = html! {
        textarea #words name="words" required autocomplete="off" autocapitalize="none" spellcheck="false" lang="en"
            autofocus[is_wrong] aria-describedby=[is_wrong.then_some("said")]
        {
            (typed)
        }
    };
    labelled_control("words", &say("page-words-word"), area)
}

/// A form with a recovery sheet, which was pasted, typed or chosen as a file. It renders all that
/// was sent again, so that a mistake loses nothing.
#[derive(Default)]
pub struct SheetForm {
    pub fields: FormData,
    text: Zeroizing<String>,
    /// The name and the content of a file that is no sheet.
    backup_file: Option<(String, Bytes)>,
}

/// The backup that a [`SheetForm`] holds or names.
pub struct FoundBackup {
    pub backup: ClosedBackup<Cursor<Bytes>>,
    /// The name of its file or relay.
    pub origin: String,
    pub sheet: RecoverySheet,
    /// The relays that have a backup for this sheet. There are none if it came as a file.
    pub holders: Vec<String>,
}

impl SheetForm {
    /// Reads a submitted form. A malformed one counts as empty.
    pub async fn read(form: Multipart) -> Self {
        let (fields, files) = FormData::from_multipart(form).await.unwrap_or_default();
        let mut text = Zeroizing::new(fields.untrimmed("words").to_owned());
        let mut backup_file = None;
        for (name, bytes) in files {
            match str::from_utf8(&bytes) {
                Ok(sheet) if sheet.len() <= SHEET_MAX_BYTES => sheet.clone_into(&mut text),
                _ => backup_file = Some((name, bytes)),
            }
        }
        Self {
            fields,
            text,
            backup_file,
        }
    }

    /// Renders the fields for the sheet's text, its relay and its file.
    pub fn render_fields(&self) -> Html {
        html! {
            div.fields {
                (sheet_file_field())
                (self.render_text("restore-text"))
                (Field::text("relay", "restore-relay", self.fields.value("relay")))
            }
        }
    }

    /// Renders the field for the sheet's text, or for its words alone.
    pub fn render_text(&self, label: &'static str) -> Html {
        let text = html! {
            textarea #words name="words" rows="4" autocomplete="off" autocapitalize="none" spellcheck="false" {
                (*self.text)
            }
        };
        labelled_control("words", &say(label), text)
    }

    /// What the sheet says. A relay that was typed beside it replaces the sheet's own.
    ///
    /// # Errors
    /// The sentence that says that this is no relay's address, or that there is no sheet.
    pub fn sheet(&self) -> Result<RecoverySheet, Html> {
        if self.text.trim().is_empty() {
            return Err(failure_text("restore-no-sheet"));
        }

        let mut sheet = RecoverySheet::parse(&self.text);
        if let Some(typed) = self.fields.non_empty("relay") {
            let bad_relay = || why_failed(NodeRefusal::BadRelay {}.into());
            sheet.relays = vec![RelayUrl::parse(typed).ok_or_else(bad_relay)?];
        }
        Ok(sheet)
    }

    /// Takes the backup from its file, or else fetches it from the sheet's relays.
    ///
    /// # Errors
    /// The sentence that says why there is none.
    pub async fn find_backup(&self, context: &PageContext) -> Result<FoundBackup, Html> {
        let sheet = self.sheet()?;
        let (origin, bytes, holders) = match self.backup_file.clone() {
            Some((name, bytes)) => (name, bytes, Vec::new()),
            None => {
                let fetched = sheet.fetch_backup(context.page.environment()).await;
                let fetched = fetched.map_err(why_failed)?;
                (fetched.relay, fetched.bytes.into(), fetched.holders)
            }
        };

        Ok(FoundBackup {
            backup: read_backup(Cursor::new(bytes), &origin).map_err(why_failed)?,
            origin,
            sheet,
            holders,
        })
    }
}

/// Renders the field for a sheet that was saved as a file.
pub fn sheet_file_field() -> Html {
    let file = html! { input #sheet type="file" name="sheet" accept=".txt,text/plain"; };
    labelled_control("sheet", &say("restore-choose"), file)
}

/// Asks on a phone for a recovery sheet, for a backup file unless a relay has the backup, and for
/// whatever `more_fields` has.
pub fn restore_screen(context: &PageContext, form: &SheetForm, more_fields: Html) -> Response {
    let file = html! { input #file type="file" name="file"; };
    let file = html! {
        (labelled_control("file", &say("page-restore-file"), file))
        // A page can't fill in a file's field.
        @if form.backup_file.is_some() { (footnote("restore-file-again")) }
    };

    let content = html! {
        @if let Some(phone) = context.page.host().phone() {
            (heading("page-restore-title", msg!("restore-check-host", host = phone.browser().host)))
        }
        (context.said_first())
        (context.upload_form(RESTORE, html! {
            (form.render_fields())
            (card(fold_open_if("restore-from-file", form.backup_file.is_some(), file)))
            (more_fields)
            (submit_or("page-restore-do", "/first", "page-first-back"))
        }))
    };
    bare_screen(StatusCode::OK, "page-restore-title", &content)
}

/// Says that a backup of this time was restored. Only the person can tell whether a relay gave her
/// the newest.
pub fn restored(at: Timestamp) -> Html {
    html! { (say("page-restored")) " " (msg!("page-restored-at", day = at, time = locale().time_of_day(at))) }
}
