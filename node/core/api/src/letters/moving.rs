//! Moving house: an address that waits for its day, and the checklist of those who are to be told.

use std::collections::BTreeMap;

use crate::{Day, MoveRole, SuggestionsJson};

operations! {
    /// The move and its checklist. Without a move, the checklist says who would have to be told.
    GET "/v1/move" ShowMove {
        /// Leaves the checklist out.
        brief: bool,
        /// The language in which public bodies are named.
        lang: String,
    } -> MoveJson;

    /// Plans a move, changes the one that waits, or confirms one that is on hold. What is left out
    /// stays as planned. The address changes on that day, or at once if the day has come. A change
    /// discards the unsent letters.
    POST "/v1/move" PlanMove {
        /// The lines that its country needs, by the names of their fields. Of the former address
        /// only the country stays.
        address: BTreeMap<String, String>,
        on: String,
        /// The language in which the day is typed.
        lang: String,
        /// Shows the move as it would wait, and stores nothing.
        dry_run: bool,
    } -> MoveJson;

    /// Ticks a line of the checklist, by its id or its company's name.
    POST "/v1/move/tick" TickMove(who: String) {
        /// Without it, the tick is removed.
        tick: Option<MoveTick>,
        lang: String,
    } -> MoveJson;

    /// Cancels a move that has not taken effect. Those who were told of it stay on the checklist.
    POST "/v1/move/cancel" CancelMove { lang: String } -> MoveJson;
}

json_enums! {
    pub enum MoveStage {
        Unplanned,
        /// The new address waits for its day.
        Waiting,
        /// It is on hold, because the node was restored from a backup.
        Restored,
        /// It is on hold, because the address was changed in another way.
        Edited,
        /// The address has changed, and somebody is still to be told.
        Moved,
        Done,
        /// It was cancelled, and somebody who was told of it does not know that yet.
        Cancelled,
    }

    /// What the person says about a line of the checklist.
    pub enum MoveTick {
        Told,
        Skipped,
    }

    /// Where a line of the checklist stands.
    pub enum MoveTaskState {
        Untold,
        /// It is untold, and no recipient is confirmed.
        Unaddressed,
        Draft,
        /// It was told before the move was changed or cancelled.
        Outdated,
        /// Its loan would follow the address, but is suspended.
        Paused,
        /// It is connected, and its loan does not follow the address.
        Fixed,
        /// Its loan follows the address.
        Follows,
        Sent,
        Told,
        Skipped,
    }
}

impl MoveStage {
    /// Whether there is a new address that has not taken effect.
    pub fn is_pending(self) -> bool {
        self == Self::Waiting || self.is_on_hold()
    }

    /// Whether the move waits for the person to confirm it again.
    pub fn is_on_hold(self) -> bool {
        matches!(self, Self::Restored | Self::Edited)
    }

    /// Whether the new address has taken effect.
    pub fn has_moved(self) -> bool {
        matches!(self, Self::Moved | Self::Done)
    }
}

impl MoveTaskState {
    /// Whether the move is unfinished because of it.
    pub fn is_open(self) -> bool {
        matches!(
            self,
            Self::Untold
                | Self::Unaddressed
                | Self::Draft
                | Self::Outdated
                | Self::Paused
                | Self::Fixed
        )
    }
}

json_structs! {
    pub struct MoveJson {
        stage: MoveStage,
        day: Option<Day>,
        today: Day,
        /// The address that loans have now.
        current: BTreeMap<String, String>,
        /// The address that has not taken effect.
        pending: BTreeMap<String, String>,
        /// The address has changed again since the move, so those who were told don't have the
        /// current one.
        superseded?: bool,
        /// The fields whose loans get the new address.
        paths: Vec<String>,
        /// The checklist, the most urgent first.
        items: Vec<MoveTaskJson>,
    }

    /// A company or a public body that is to be told of a move.
    pub struct MoveTaskJson {
        id: String,
        role: MoveRole,
        /// The role is a guess from the labels of its payments.
        role_guessed?: bool,
        company: String,
        state: MoveTaskState,
        /// What to type as WHO, if it is in the register of companies.
        who?: Option<String>,
        /// Its name as a peer, if it is connected.
        peer?: Option<String>,
        /// A loan takes the new address, or some of it, to this peer.
        follows?: bool,
        /// A switch has ended the last contract with this company.
        switched?: bool,
        /// What a public body needs.
        needs?: Option<String>,
        /// The newest request that tells it of the move.
        request?: Option<String>,
        /// While no letter is written: what its confirmed bills give, and the person has not noted.
        suggested?: Option<SuggestionsJson>,
    }
}

impl MoveJson {
    /// The lines that are still to do.
    pub fn open_tasks(&self) -> impl Iterator<Item = &MoveTaskJson> {
        self.items.iter().filter(|task| task.state.is_open())
    }

    /// The lines in any of these states.
    pub fn in_state(&self, states: &[MoveTaskState]) -> Vec<&MoveTaskJson> {
        self.items
            .iter()
            .filter(|task| states.contains(&task.state))
            .collect()
    }

    /// Whether the day of the move has come.
    pub fn is_due(&self) -> bool {
        self.day.is_some_and(|day| day <= self.today)
    }
}
