//! Short messages between two sides, in one thread for each relationship.

use allod_protocol::exchanges::threads::{Message, MessageState, ThreadPage, ThreadView};

use crate::{DoneJson, Items, Listing, Time, Word};

operations! {
    /// The threads that await our answer, and then the others, each newest first. It holds no text.
    GET "/v1/messages" ListThreads {
        /// Only those that await our answer
        awaiting: bool,
        /// Only those in which a message of ours has been uncollected for a day. The newest
        /// thousand threads are searched.
        unnoticed: bool,
        limit: Option<usize>,
        after: Option<String>,
    } -> Items<ThreadJson>;

    /// The messages of one relationship, newest first.
    GET "/v1/peers/{name}/messages" ShowThread[name] { limit: Option<usize>, after: Option<String> }
        -> MessagesJson;

    /// Sends plain text to one peer. It waits for a peer that is offline. Each call that succeeds
    /// sends another.
    POST "/v1/peers/{name}/messages" SendMessage[name](#[schema(max_length = 2048)] text: String)
        -> MessageJson;

    /// Says that a thread needs no answer. The peer is not told.
    POST "/v1/peers/{name}/messages/done" SettleThread[name] -> DoneJson;

    /// Turns a peer's further messages away, which it reads as not delivered. All else that it
    /// sends still arrives.
    POST "/v1/peers/{name}/mute" MutePeer[name] -> DoneJson;

    /// Takes a peer's messages again. Those that were turned away do not come back.
    POST "/v1/peers/{name}/unmute" UnmutePeer[name] -> DoneJson;
}

json_structs! {
    /// One message.
    pub struct MessageJson from message: Message {
        /// Its place in the thread, from 1.
        number: u64,
        at: Time,
        /// `received` if the other side wrote it. Ours are `waiting`, `relayed`, `delivered`,
        /// `not_delivered`, or `unconfirmed` if a restore or the end of the relationship came
        /// first.
        state: Word<MessageState> as String,
        /// Plain text that nobody has checked. Escape it, and link to no site that it alone names.
        text: String,
    }

    /// A page of one thread.
    pub struct MessagesJson from page: ThreadPage {
        items: Vec<MessageJson> = crate::convert_all(page.messages.items),
        /// Give it as `after` to read on; absent on the last page.
        next?: Option<String> = page.messages.next,
        /// The other side wrote last, and we have not said that this needs no answer.
        awaits_answer: bool,
        /// We have muted the other side.
        muted: bool = page.is_muted,
    }

    /// A thread without its texts.
    pub struct ThreadJson from thread: ThreadView {
        /// The whole id of the relationship.
        id: String = thread.id.to_full_string(),
        peer: String,
        /// On a company's node: the customer chose that name.
        self_named?: bool,
        /// For a customer who came without a name: the number to show in place of `peer`, such as
        /// `4821`, or `4821-2` if an earlier customer has it too.
        shown_number?: Option<String>,
        awaits_answer: bool,
        muted: bool = thread.is_muted,
        /// When its newest message was written.
        at: Time,
        /// When the oldest of our messages that the other side has not collected was written.
        uncollected_since?: Option<Time>,
    }
}

impl Listing for MessagesJson {
    type Item = MessageJson;
}

impl ThreadJson {
    /// The id of the message that says how it stands, unless there is nothing to say.
    #[must_use]
    pub fn state_message_id(&self) -> Option<&'static str> {
        if self.awaits_answer {
            Some("threads-awaits")
        } else if self.uncollected_since.is_some() {
            Some("threads-uncollected")
        } else {
            self.muted.then_some("threads-is-muted")
        }
    }
}

impl MessageJson {
    /// The id of the message that says what became of it. A word of a newer node promises nothing.
    #[must_use]
    pub fn state_message_id(&self) -> &'static str {
        match self.state.known() {
            Some(MessageState::Received) => "threads-received",
            Some(MessageState::Waiting) => "threads-waiting",
            Some(MessageState::Relayed) => "threads-relayed",
            Some(MessageState::Delivered) => "threads-delivered",
            Some(MessageState::NotDelivered) => "threads-not-delivered",
            Some(MessageState::Unconfirmed) | None => "threads-unconfirmed",
        }
    }
}
