//! The locale of the request that a task is answering, so that a screen need not pass it to each of
//! its parts.

use std::{cell::RefCell, sync::Arc};

use allod_api::LabelJson;
use maud::{Output, ToHtml};

use super::Locale;
use crate::Message;

tokio::task_local! {
    static CURRENT: RefCell<Locale>;
}

impl Locale {
    /// Makes this the current locale during the work. A task or thread that the work starts does
    /// not inherit it.
    pub fn scope<F: Future>(self, work: F) -> impl Future<Output = F::Output> {
        CURRENT.scope(RefCell::new(self), work)
    }

    /// Like [`Self::scope`], for synchronous work.
    pub fn sync_scope<T>(self, work: impl FnOnce() -> T) -> T {
        CURRENT.sync_scope(RefCell::new(self), work)
    }

    /// Adds these field labels to the current locale, for the rest of its scope.
    pub fn add_labels(labels: Vec<LabelJson>) {
        let labels = labels
            .into_iter()
            .map(|label| ((label.kind, label.field), label.label));
        CURRENT.with(|locale| Arc::make_mut(&mut locale.borrow_mut().labels).extend(labels));
    }

    /// Sets [`Self::of_person`] for the rest of the current scope.
    pub fn set_of_person(of_person: bool) {
        CURRENT.with(|locale| locale.borrow_mut().of_person = of_person);
    }
}

/// The current locale.
///
/// # Panics
/// Outside a [scope](Locale::scope), since a guessed language would hide the mistake.
#[must_use]
pub fn locale() -> Locale {
    CURRENT.with(|locale| locale.borrow().clone())
}

impl ToHtml for Message {
    fn append_html_to(&self, output: &mut Output) {
        output.push(locale().say(self.clone()));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{HtmlExt, Lang};

    #[test]
    fn a_scope_leaves_nothing_to_the_one_around_it() {
        Locale::new(Lang::English).sync_scope(|| {
            Locale::new(Lang::French).sync_scope(|| {
                Locale::set_of_person(true);
                assert_eq!(Message::from("page-and").to_html().source(), "et");
            });
            assert_eq!(Message::from("page-and").to_html().source(), "and");
            assert!(!locale().of_person);
        });
    }
}
