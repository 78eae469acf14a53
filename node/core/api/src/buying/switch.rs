//! What follows a choice: the new company's confirmation, and the end of the old contract.

use crate::Word;

states! {
    /// How far a switch has come. Allod sees no contract being signed, so this rests on the user's
    /// word.
    pub enum SwitchStage {
        /// The new company has yet to confirm.
        Chosen = "chosen",
        /// The old contract has yet to be ended.
        Confirmed = "confirmed",
        Done = "done",
        /// It did not go ahead.
        Dropped = "dropped",
    }
}

json_structs! {
    /// The switch to a chosen offer.
    #[derive(Clone)]
    pub struct SwitchJson {
        /// `chosen`, `confirmed`, `done` or `dropped`. Cancelling the old contract makes it `done`.
        stage: Word<SwitchStage> as String,
        replaces?: Option<OldContractJson>,
    }

    /// The contract that a chosen offer replaces.
    #[derive(Clone, Default)]
    pub struct OldContractJson {
        company: String,
        /// The `record` of the contract, if the payments show it, and its price.
        record?: Option<String>,
        price?: Option<String>,
        currency?: Option<String>,
        /// Allod picked it, and the user has not said that it is the right one.
        guessed: bool,
        /// The request that cancelled it.
        cancellation?: Option<String>,
    }
}

impl OldContractJson {
    /// As `replaces` of a request, the offer that was typed in as the current one.
    pub const CURRENT: &str = "current";
    /// As `replaces` of a request, no contract at all.
    pub const NONE: &str = "none";
}
