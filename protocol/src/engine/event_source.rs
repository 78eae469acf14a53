//! Decides who is answered when a step is refused.

use crate::{
    link::session::Sessions,
    model::{
        id::{Exchange, Link},
        refusal::Refusal,
    },
    step::{command::Ticket, effect::Effect, event::Event},
};

/// The source of an event, which is notified if the step is refused.
pub(super) enum EventSource {
    Caller(Ticket),
    Request { link: Link, exchange: Exchange },
    Answer { link: Link },
    Nobody,
}

impl EventSource {
    /// Finds who is waiting for the result of an event: a local caller, a peer, or nobody.
    pub(super) fn from_event(event: &Event, sessions: &Sessions) -> Self {
        match event {
            Event::Command { ticket, .. } => Self::Caller(*ticket),
            Event::Request { link, exchange, .. } => Self::Request {
                link: *link,
                exchange: *exchange,
            },
            Event::Answered { outbound_id, .. } => match sessions.link_of_request(*outbound_id) {
                Some(link) => Self::Answer { link },
                None => Self::Nobody,
            },
            _ => Self::Nobody,
        }
    }

    /// The link over which the event came, if it came from a peer.
    pub(super) fn link(&self) -> Option<Link> {
        match self {
            Self::Request { link, .. } | Self::Answer { link } => Some(*link),
            Self::Caller(_) | Self::Nobody => None,
        }
    }

    /// The effects that report a refusal. Only a local caller learns the reason.
    pub(super) fn refusal_effects(self, refusal: Refusal) -> Vec<Effect> {
        match self {
            Self::Caller(ticket) => vec![Effect::Reply {
                ticket,
                outcome: Err(refusal),
            }],
            Self::Request { exchange, .. } => vec![Effect::Refuse { exchange }],
            Self::Answer { .. } | Self::Nobody => Vec::new(),
        }
    }

    /// Refuses the request and closes the link, without telling the peer what it did wrong.
    pub(super) fn misbehaviour_effects(self) -> Vec<Effect> {
        match self {
            Self::Request { link, exchange } => {
                vec![Effect::Refuse { exchange }, Effect::Close { link }]
            }
            Self::Answer { link } => vec![Effect::Close { link }],
            Self::Caller(_) | Self::Nobody => Vec::new(),
        }
    }
}
