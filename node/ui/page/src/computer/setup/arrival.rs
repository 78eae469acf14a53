//! Moves a home to a computer that has none, and starts its node.

use std::{io::Cursor, mem};

use allod_data_folder::relocation::{self, Destination};
use allod_protocol::operations::relocation::MoveKey;
use allod_runtime::{computer::blocking, failure::Failure};
use axum::{extract::Multipart, response::Response};
use maud::Html;
use zeroize::Zeroizing;

use super::{is_asking, start_node};
use crate::{
    framework::{Field, MoveSource, PageContext, PageResult, parts::*, redirect},
    recovery::why_failed,
    relocation::arrival::{ArrivalForm, HERE, key_download},
    server::first_visit::Stage,
};

pub async fn ask(context: PageContext) -> Response {
    screen(&context, &ArrivalForm::default()).await
}

async fn screen(context: &PageContext, form: &ArrivalForm) -> Response {
    if !is_asking(context) {
        return redirect("/");
    }

    let passphrase = Field::new_passphrase_from(&form.fields, "page-restore-passphrase", false);
    if !form.wants_key(context) {
        return form.screen(context, None, passphrase);
    }
    match offer_key(context).await {
        Ok(key) => form.screen(context, Some(&key), passphrase),
        Err(failure) => context.redirect_with_message(HERE, why_failed(failure)),
    }
}

pub async fn download_key(context: PageContext) -> PageResult {
    let key = offer_key(&context).await;
    let key = key.map_err(|failure| context.failure_screen(&failure))?;
    Ok(key_download(&key))
}

async fn offer_key(context: &PageContext) -> Result<MoveKey, Failure> {
    let home = context.page.home().to_owned();
    blocking(move || relocation::offer_key(&home)).await
}

pub async fn move_in(mut context: PageContext, form: Multipart) -> Response {
    let form = ArrivalForm::read(form).await;
    let passphrase = match make_home(&context, &form).await {
        Ok(passphrase) => passphrase,
        Err(why) => {
            context.flash = Some(why);
            return screen(&context, &form).await;
        }
    };

    let stage = mem::take(&mut *context.page.first_visit().stage());
    if let Stage::NoHome { on_created, .. } = stage {
        start_node(&context, on_created, passphrase).await;
    }
    context.redirect_with_success("/", "relocation-in-done")
}

/// Makes the home that the form names. Returns its passphrase, or the sentence that says why not.
async fn make_home(context: &PageContext, form: &ArrivalForm) -> Result<Zeroizing<String>, Html> {
    let source = form.source()?;
    let typed = form.fields.new_passphrase().map_err(failure_text)?;
    let passphrase = Zeroizing::new(typed.to_owned());
    let home = context.page.home().to_owned();
    let destination = Destination::new(home, Some(passphrase.clone())).map_err(why_failed)?;

    let outcome = match source {
        MoveSource::Code(code) => destination.receive(&code).await,
        MoveSource::File(bytes) => {
            blocking(move || destination.read_file(Cursor::new(bytes))).await
        }
    };
    outcome.map(|()| passphrase).map_err(why_failed)
}
