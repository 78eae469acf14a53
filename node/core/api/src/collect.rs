//! Folders whose files the node imports as they appear.

use crate::{Items, Time};

operations! {
    /// The collected folders.
    GET "/v1/collect" ListFolders -> Items<CollectedJson>;

    /// Reads the files of a folder from now on, beginning with those that are there.
    POST "/v1/collect" AddFolder(
        /// An absolute path.
        folder: String,
    ) {
        /// The name of a bank statement in the folder. Only files like it are then read: tables
        /// with the same columns, or other statements of the same account. Adding the folder again
        /// with another one adds that bank, and adding it without any reads all its files.
        like: Option<String>,
    } -> Items<CollectedJson>;

    /// The downloads folders that hold an imported statement, and are not read for its bank yet.
    GET "/v1/collect/offers" ListFolderOffers -> Items<FolderOfferJson>;

    /// Stops reading a folder. What it brought stays.
    POST "/v1/collect/remove" RemoveFolder(
        /// An absolute path.
        folder: String,
    ) -> Items<CollectedJson>;

    /// Reads a file once more that was given up. The answer comes before it is read.
    POST "/v1/collect/retry" RetryFile(
        /// The absolute path of a file that was given up.
        file: String,
    ) -> Items<CollectedJson>;
}

json_enums! {
    /// Why a file waits.
    ///
    /// It would change any stored value or add to what is lent, which are both called `lent`. Or it
    /// leaves a `question` open, such as the order of day and month. Or it was given up: it needed
    /// too much `memory` or `time`, it became too much `output`, its reader `crashed`, or the node
    /// itself stopped, which left it `interrupted`.
    pub enum CollectWhy {
        Lent,
        Question,
        Memory,
        Time,
        Output,
        Crashed,
        Interrupted,
    }
}

impl CollectWhy {
    /// Whether reading the file was stopped, so that it is not tried again by itself.
    #[must_use]
    pub const fn is_given_up(self) -> bool {
        !matches!(self, Self::Lent | Self::Question)
    }

    /// The id of the sentence that says why the file waits.
    #[must_use]
    pub const fn message_id(self) -> &'static str {
        match self {
            Self::Lent => "collect-why-lent",
            Self::Question => "collect-why-question",
            Self::Memory => "collect-why-memory",
            Self::Time => "collect-why-time",
            Self::Output => "collect-why-output",
            Self::Crashed => "collect-why-crashed",
            Self::Interrupted => "collect-why-interrupted",
        }
    }
}

json_structs! {
    /// A collected folder.
    pub struct CollectedJson {
        folder: String,
        /// When a file last brought something.
        last: Option<Time>,
        /// How many new records its files brought.
        records: u64,
        /// Whether the folder can be opened now.
        readable: bool,
        waiting: Vec<CollectWaitingJson>,
        /// Only statements like these files are read. Without any, all files are.
        like?: Vec<String>,
    }

    /// A folder in which the next statements of a bank will probably appear. Its members are those
    /// of the request that adds it.
    pub struct FolderOfferJson {
        folder: String,
        like: String,
    }

    /// A file that waits until the person imports it, has it tried again, or takes it out of the
    /// folder.
    pub struct CollectWaitingJson {
        file: String,
        why: CollectWhy,
        /// The name of the file inside it that is meant, if it is an archive.
        inside?: Option<String>,
    }
}
