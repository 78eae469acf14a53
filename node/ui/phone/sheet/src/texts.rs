//! The sentences and labels that `build.rs` has copied from the catalogues and the schema.

use allod_text::lang::Lang;

/// An id or a field's name, its English text, and its French one.
type Text = (&'static str, &'static str, &'static str);

include!(concat!(env!("OUT_DIR"), "/texts.rs"));

/// The message with this id, if the sheet has it.
pub fn message(lang: Lang, id: &str) -> Option<&'static str> {
    find(MESSAGES, lang, id)
}

/// The label of one of the person's own details, if that is a text.
pub fn label(lang: Lang, field: &str) -> Option<&'static str> {
    find(LABELS, lang, field)
}

fn find(texts: &[Text], lang: Lang, name: &str) -> Option<&'static str> {
    let (_, english, french) = texts.iter().find(|(id, ..)| *id == name)?;
    Some(lang.pick(english, french))
}
