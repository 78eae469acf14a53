//! The form with which a device without a home takes one from another device.
//!
//! A code must be pasted, typed or scanned here. No link brings one, since whoever made the link
//! would know all keys of the home that she then uses.

use allod_messages::letter_format::attachment;
use allod_protocol::operations::relocation::MoveKey;
use allod_runtime::relocation::arrival::parse_code;
use axum::{body::Bytes, extract::Multipart, http::StatusCode, response::Response};
use maud::{Html, html};

use crate::{
    framework::{
        FormData, MoveSource, PageContext, document::bare_screen, labelled_control, parts::*,
    },
    recovery::why_failed,
};

/// The screen of the form. With the parameter `key`, it makes the device's key and offers a file.
pub const HERE: &str = "/first/move";
/// The download of the device's key.
pub const KEY: &str = "/first/move/key";

/// The submitted form, which is shown again after a mistake.
#[derive(Default)]
pub struct ArrivalForm {
    pub fields: FormData,
    file: Option<Bytes>,
}

impl ArrivalForm {
    /// Reads a submitted form. A malformed one counts as empty.
    pub async fn read(form: Multipart) -> Self {
        let (fields, mut files) = FormData::from_multipart(form).await.unwrap_or_default();
        let file = files.pop().map(|(_, bytes)| bytes);
        Self { fields, file }
    }

    /// Whether the person has chosen to move by a file, so that the screen needs the device's key.
    pub fn wants_key(&self, context: &PageContext) -> bool {
        context.query.has("key") || self.fields.has("key")
    }

    /// Where the home comes from.
    ///
    /// # Errors
    /// The sentence that says that there is neither a file nor a code.
    pub fn source(&self) -> Result<MoveSource, Html> {
        match &self.file {
            Some(file) => Ok(MoveSource::File(file.clone())),
            None if self.fields.has("key") => Err(failure_text("relocation-in-key")),
            None => parse_code(self.fields.value("text"))
                .map(MoveSource::Code)
                .map_err(why_failed),
        }
    }

    /// Shows the form, for a file if the device has a `key`, and else for a code.
    pub fn screen(&self, context: &PageContext, key: Option<&MoveKey>, more: Html) -> Response {
        let fields = match key {
            Some(key) => render_file_fields(key),
            None => html! { (render_camera(context)) (self.render_code_field()) },
        };
        let no = secondary_button_to("/first", "page-first-back");
        let line = if key.is_some() {
            Html::default()
        } else {
            say("relocation-in-own")
        };

        let content = html! {
            (heading("relocation-in", "relocation-in-how"))
            (context.said_first())
            (context.upload_form(HERE, html! {
                (fields)
                (more)
                (decision(line, no, main_button("relocation-in-do")))
            }))
            @if key.is_none() { p.centred { (link_to(format!("{HERE}?key=yes"), "relocation-in-file")) } }
        };
        bare_screen(StatusCode::OK, "relocation-in", &content)
    }

    /// Renders the field for the code, with what was typed.
    pub fn render_code_field(&self) -> Html {
        let text = html! {
            input #text name="text" placeholder="move:" required autocomplete="off" autocapitalize="none"
                spellcheck="false" value=(self.fields.value("text"));
        };
        labelled_control("text", &say("relocation-code"), text)
    }
}

/// Sends the key as a file.
pub fn key_download(key: &MoveKey) -> Response {
    attachment("allod-key.txt", "text/plain; charset=utf-8", key.to_text())
}

/// Renders the place of a phone's camera, which the script fills.
fn render_camera(context: &PageContext) -> Html {
    html! {
        @if context.is_phone() {
            div.stack data-camera=(say_text("page-connect-camera")) data-failed=(say_text("page-connect-no-camera")) {}
        }
    }
}

fn render_file_fields(key: &MoveKey) -> Html {
    let file = html! { input #file type="file" name="file" required; };
    let key = html! {
        p { (say("relocation-in-key")) " " (msg!("relocation-in-key-is", key = key.fingerprint())) }
        (secondary_action_row_to(KEY, "relocation-in-key-save"))
    };
    html! {
        (hidden_field("key", "yes"))
        (Card::untitled().padded(key))
        (labelled_control("file", &say("relocation-in-choose"), file))
    }
}
