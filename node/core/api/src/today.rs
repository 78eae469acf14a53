//! The items of Today that the person marked as done or put off, or was notified of, and what an
//! upgrade adds to them.

use crate::{DoneJson, Items};

operations! {
    /// The items that are done or put off.
    GET "/v1/today/hidden" ListHiddenItems -> Items<HiddenItemJson>;

    /// Takes an item off Today, and changes nothing else. Its id is 16 hexadecimal digits, which
    /// the page derives from its cause.
    POST "/v1/today/hidden/{id}" HideItem[id] {
        /// The day on which it comes back, such as `2027-03-01`. Without one, it is done.
        until: Option<String>,
        /// Puts it back now.
        undo: bool,
    } -> DoneJson;

    /// The ids of the items that the person has been notified of.
    GET "/v1/today/notified" ShowNotifiedItems -> NotifiedItemsJson, is_for_computers = true;

    /// Replaces these ids, so that no notification is repeated after a restart.
    POST "/v1/today/notified" SetNotifiedItems(
        /// Ids of 16 hexadecimal digits. The first 1,000 are stored.
        ids: Vec<String>,
    ) -> DoneJson, is_for_computers = true;

    /// What an upgrade in the last 30 days could not bring over, and the peers that must update.
    GET "/v1/today/upgrade-notes" ListUpgradeNotes -> Items<UpgradeNoteJson>;
}

json_structs! {
    /// The items that the person has been notified of.
    pub struct NotifiedItemsJson {
        ids: Vec<String>,
    }

    /// Something that has to be done again after an upgrade.
    pub struct UpgradeNoteJson {
        /// The key of its sentence in the message catalogues, such as `upgrade-signs`.
        id: String,
        /// That sentence, in English.
        detail: String,
        /// The peer that it is about.
        peer?: Option<String>,
    }

    /// An item that is done or put off.
    pub struct HiddenItemJson {
        item: String,
        /// The day on which it comes back. Absent if it is done.
        until?: Option<String>,
    }
}
