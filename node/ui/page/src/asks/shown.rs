//! Notices that a value has changed while a form that lends it was open.
//!
//! The form carries a digest of each part that it shows. The digest only has to tell one of her own
//! values from another, since nobody else can send the form.

use std::hash::{DefaultHasher, Hash, Hasher};

use maud::Html;

use crate::framework::{FormData, parts::*};

/// The name of the hidden fields. Each value is the name of a part and its digest.
const FIELD: &str = "shown";

/// What one part of a form shows.
pub struct Shown {
    part: String,
    digest: String,
}

impl Shown {
    pub fn new(part: &str, content: impl Hash) -> Self {
        let mut hasher = DefaultHasher::new();
        content.hash(&mut hasher);
        Self {
            part: part.to_owned(),
            digest: format!("{:x}", hasher.finish()),
        }
    }

    pub fn render(&self) -> Html {
        hidden_field(FIELD, format!("{} {}", self.part, self.digest))
    }

    /// Whether the form that was `sent` showed something else as this part.
    pub fn differs_from(&self, sent: &FormData) -> bool {
        let fields = sent.values(FIELD);
        let mut parts = fields.iter().filter_map(|field| field.rsplit_once(' '));
        parts.any(|(part, digest)| part == self.part && digest != self.digest)
    }
}

/// The message with which the form is shown again.
pub fn changed_message() -> Html {
    failure_text("page-ask-changed")
}
