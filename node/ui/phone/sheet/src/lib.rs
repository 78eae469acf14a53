//! The early sheet: a small program that shows a counter code's request while the phone's app
//! loads.
//!
//! It fetches and verifies the card with the app's own code, and has no keys and no storage. It
//! shows only the usual case, and leaves every refusal and warning to the app, which checks the
//! same card again before anything can be lent.

#![cfg(target_arch = "wasm32")]

mod markup;
mod request;
mod texts;

use allod_phone_environment::Web;
use allod_text::lang::Lang;
use wasm_bindgen::prelude::wasm_bindgen;

use self::{markup::Sheet, request::Request};

/// Returns the HTML of the sheet for the code in `text`, unless only the app can show it. `lang`
/// and `region` are the browser's.
#[wasm_bindgen]
pub async fn draw(
    web: Web,
    text: String,
    lang: String,
    region: String,
    is_first_visit: bool,
    is_iphone_tab: bool,
) -> Option<String> {
    allod_phone_environment::attach(web);
    let request = Request::fetch(&text).await?;
    // The app first asks whether her own Allod is on the Home Screen.
    if request.is_checkout && is_first_visit && is_iphone_tab {
        return None;
    }

    let sheet = Sheet {
        request,
        lang: Lang::from_locale(&lang),
        region,
        is_first_visit,
        is_from_checkout: text.contains("&checkout="),
    };
    Some(sheet.render().into_string())
}
