//! Moving this node to another device. Nothing runs on the new device yet, so its side has no
//! operation.

use crate::{Raw, Secret, Word};

/// The id of the error with which a node refuses a change while it is moving.
pub const RELOCATION_UNDER_WAY: &str = "relocation-under-way";

operations! {
    /// How far the move to another device has come. It contacts no relay.
    GET "/v1/relocation" ShowRelocation -> RelocationJson;

    /// Retires this node, so that another device can go on with it. Until the move ends, the node
    /// contacts no peer, and refuses all changes. A revocation first cancels the move, and is
    /// refused if that fails. It takes either `relay` or `key`. If the relay does not take the copy,
    /// nothing changes. It is refused for a shard.
    POST "/v1/relocation" BeginRelocation {
        /// The relay at which the sealed copy waits. The copy may have about 4 MiB.
        relay: Option<String>,
        /// The text of the new node's key, for a move by file.
        key: Option<String>,
        /// The node's passphrase, if it has one.
        #[schema(value_type = Option<String>)]
        passphrase: Option<Secret>,
    } -> RelocationJson;

    /// The file of a move by file, which only the new node opens. After the first download, the
    /// move can be cancelled only by force.
    GET "/v1/relocation/file" DownloadRelocation -> Raw,
        media_type = "application/octet-stream";

    /// Lets this node run again, if the relay confirms that no other device has taken it.
    POST "/v1/relocation/cancel" CancelRelocation {
        /// Cancels although nothing confirms that. If another device runs the node all the same,
        /// its peers stop sharing with both.
        force: bool,
    } -> RelocationJson;

    /// Erases this data folder a moment after the answer, and stops its node. A node does so by
    /// itself once its relay shows that the new device has everything.
    POST "/v1/relocation/erase" EraseRelocated {
        /// Erases although no relay has shown that the new device runs, as after a move by file.
        /// It is refused while the relay shows that nobody has taken the copy.
        force: bool,
    } -> RelocationJson;
}

states! {
    /// How far a move to another device has come.
    pub enum RelocationState {
        Off = "off",
        Preparing = "preparing",
        Waiting = "waiting",
        Unreachable = "unreachable",
        Unconfirmed = "unconfirmed",
        File = "file",
        Arrived = "arrived",
        Erasing = "erasing",
    }
}

json_structs! {
    /// A move to another device.
    pub struct RelocationJson {
        /// `off`; `preparing` until the relay has the copy or the file is downloaded; `waiting`
        /// for the new device; `unreachable` while the relay does not answer; `unconfirmed` if it
        /// shows neither the copy nor who took it; `file` once that is downloaded; `arrived` if the
        /// new device runs and `repeat` is not empty; or `erasing`.
        state: Word<RelocationState> as String,
        /// The relay of the move. Without a move it is the proposed one, if any is known.
        relay: Option<String>,
        /// What to enter on the new device. Whoever has it can take the node.
        code?: Option<String>,
        /// The proxy that the code names, without its login. The new device reaches the relay only
        /// through it, which a phone can't.
        proxy?: Option<String>,
        /// The fingerprint of the key to which the file is sealed.
        key?: Option<String>,
        /// The peers from which an older program took something back during this move. That must
        /// be repeated on the new device.
        repeat: Vec<String>,
    }
}
