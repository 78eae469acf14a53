//! The sentences that modules add to those of the core.

use std::sync::{Arc, Mutex};

use allod_platform::locked;
use strum::IntoEnumIterator;

use crate::{Bundle, Lang, Messages};

/// A module's messages in both languages, as [`catalogue!`](crate::catalogue!) reads them.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Catalogue {
    pub english: &'static str,
    pub french: &'static str,
}

/// Builds a [`Catalogue`] from the files `NAME.en.ftl` and `NAME.fr.ftl` in the crate's folder
/// `catalogues`.
#[macro_export]
macro_rules! catalogue {
    ($($name:literal),* $(,)?) => {
        $crate::Catalogue {
            english: $crate::catalogue!(@join ".en.ftl" $($name)*),
            french: $crate::catalogue!(@join ".fr.ftl" $($name)*),
        }
    };
    (@join $ending:literal $($name:literal)*) => {
        concat!($(include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/catalogues/", $name, $ending))),*)
    };
}

static INSTALLED: Mutex<Vec<Catalogue>> = Mutex::new(Vec::new());

/// Makes the messages of these catalogues known to the whole process. Doing so again changes nothing.
pub fn install(catalogues: &[Catalogue]) {
    // The lock is held throughout, so that nobody goes on with a bundle that lacks them.
    let mut installed = locked(&INSTALLED);
    for catalogue in catalogues {
        if !installed.contains(catalogue) {
            installed.push(*catalogue);
            Lang::iter().for_each(|lang| *locked(&Messages::of(lang).bundle) = None);
        }
    }
}

impl Messages {
    /// The parsed messages of the core and of all modules. They are parsed for the first message,
    /// since a command that prints JSON needs none.
    pub(crate) fn bundle(&self) -> Arc<Bundle> {
        if let Some(bundle) = &*locked(&self.bundle) {
            return Arc::clone(bundle);
        }

        let installed = locked(&INSTALLED);
        let load = || Arc::new(Self::load(self.lang, source_with(self.lang, &installed)));
        Arc::clone(locked(&self.bundle).get_or_insert_with(load))
    }
}

/// The text of all messages of a language that are known by now.
#[must_use]
pub fn source(lang: Lang) -> String {
    source_with(lang, &locked(&INSTALLED))
}

fn source_with(lang: Lang, catalogues: &[Catalogue]) -> String {
    let mut text = core_source(lang).to_owned();
    text.extend(
        catalogues
            .iter()
            .map(|added| lang.pick(added.english, added.french)),
    );
    text
}

/// The core's catalogues of a language, as `build.rs` joined them.
fn core_source(lang: Lang) -> &'static str {
    if cfg!(target_arch = "wasm32") {
        return phone_source(lang);
    }
    lang.pick(
        include_str!(concat!(env!("OUT_DIR"), "/en.ftl")),
        include_str!(concat!(env!("OUT_DIR"), "/fr.ftl")),
    )
}

/// The shorter catalogue of a phone, as `build.rs` made it.
#[must_use]
pub fn phone_source(lang: Lang) -> &'static str {
    lang.pick(
        include_str!(concat!(env!("OUT_DIR"), "/phone.en.ftl")),
        include_str!(concat!(env!("OUT_DIR"), "/phone.fr.ftl")),
    )
}
