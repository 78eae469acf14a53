//! Names what a company holds, which is a category, a path or the person's own words.

use allod_api::data_categories::is_path;
use allod_messages::fields::{is_own_detail, selector_label, your_label};

use allod_page::framework::parts::*;

use crate::labels::category_messages;

/// Names a detail as a label, such as "Address".
pub(super) fn detail_label(what: &str) -> String {
    match category_messages(what) {
        Some([label, _]) => say_text(label),
        None if is_path(what) => selector_label(&locale(), what),
        None => what.to_owned(),
    }
}

/// Names a detail within a sentence, such as "your address".
pub(super) fn detail_mention(what: &str) -> String {
    match category_messages(what) {
        Some([_, mention]) => say_text(mention),
        None if is_own_detail(what) => your_label(&locale(), &selector_label(&locale(), what)),
        None => detail_label(what),
    }
}
