//! Formats events and effects for the trace log. Only their kinds and numbers may appear there.

use std::fmt;

use allod_protocol::step::{command::AnyCommand, effect, event};

/// Formats an event for the log.
pub struct Event<'a>(pub &'a event::Event);

impl fmt::Display for Event<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        use event::Event;
        match self.0 {
            Event::Command { ticket, command } => {
                write!(f, "command {} {}", ticket.0, command_name(command))
            }
            Event::Tick => f.write_str("tick"),
            Event::Listening { addresses } => {
                write!(f, "listening at {} addresses", addresses.len())
            }
            Event::NetworkChanged => f.write_str("network changed"),
            Event::LinkUp { link, outbound_id } => write!(f, "link {link} up {outbound_id:?}"),
            Event::Located { link, .. } => write!(f, "link {link} is local"),
            Event::Called { link, .. } => write!(f, "link {link} up, called"),
            Event::LinkDown { link } => write!(f, "link {link} down"),
            Event::DialFailed { outbound_id } => write!(f, "outbound {outbound_id}: dial failed"),
            Event::Request {
                link,
                exchange,
                channel,
                bytes,
            } => {
                write!(
                    f,
                    "link {link} exchange {exchange}: {channel:?} request of {} bytes",
                    bytes.len()
                )
            }
            Event::Answered { outbound_id, bytes } => {
                write!(f, "outbound {outbound_id}: answer of {} bytes", bytes.len())
            }
            Event::Failed { outbound_id } => write!(f, "outbound {outbound_id}: failed"),
            Event::Browsed { .. } => f.write_str("a browse"),
            Event::Announced(_) => f.write_str("an announcement"),
            Event::Hint { topic, .. } => write!(f, "hint in topic {topic}"),
            Event::DiskLow { is_low: is_short } => write!(f, "room: short {is_short}"),
            Event::DiskFull { is_full } => write!(f, "room: full {is_full}"),
            Event::VaultReplaced => f.write_str("vault replaced"),
            Event::CalledAtMailbox { link, .. } => write!(f, "link {link} is up through a mailbox"),
            Event::PostStored { outbound_id } => write!(f, "outbound {outbound_id} is stored"),
            Event::Collected { post, .. }
            | Event::CollectedAtCounter { post }
            | Event::OpeningCollected { post, .. } => {
                write!(f, "collected {} bytes", post.len())
            }
            Event::MailboxOpened { .. } => f.write_str("mailbox opened"),
            Event::MailboxMissing { .. } => f.write_str("mailbox missing"),
            Event::CaughtUp { .. } => f.write_str("caught up"),
            Event::CardsLost => f.write_str("cards lost"),
            Event::Closing => f.write_str("closing"),
        }
    }
}

/// Formats an effect for the log.
pub struct Effect<'a>(pub &'a effect::Effect);

impl fmt::Display for Effect<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        use effect::Effect;
        match self.0 {
            Effect::Reply {
                ticket,
                outcome: Ok(_),
            } => write!(f, "reply {}", ticket.0),
            Effect::Reply {
                ticket,
                outcome: Err(refusal),
            } => write!(f, "reply {}: {}", ticket.0, refusal.id()),
            Effect::Notify(happening) => write!(f, "happened {}", happening.event.as_str()),
            Effect::Dial {
                outbound_id,
                addresses,
                ..
            } => {
                write!(
                    f,
                    "outbound {outbound_id}: dial {} addresses",
                    addresses.len()
                )
            }
            Effect::Close { link } => write!(f, "link {link}: close"),
            Effect::Protect { link } => write!(f, "link {link}: protect"),
            Effect::Send {
                outbound_id,
                link,
                channel,
                ..
            } => {
                write!(f, "outbound {outbound_id} link {link}: {channel:?} request")
            }
            Effect::Answer { exchange, .. } => write!(f, "exchange {exchange}: answer"),
            Effect::Refuse { exchange } => write!(f, "exchange {exchange}: refuse"),
            Effect::Publish { topic, .. } => write!(f, "publish in topic {topic}"),
            Effect::Subscribe { topics } => write!(f, "subscribe to {} topics", topics.len()),
            Effect::Relay(_) => f.write_str("go to a relay"),
            Effect::Discovery(_) => f.write_str("discovery on the local network"),
            Effect::ReplaceVault => f.write_str("replace the vault"),
        }
    }
}

/// The name of a command or a task, without its fields.
fn command_name(command: &AnyCommand) -> String {
    let shown = format!("{:?}", command.innermost());
    shown
        .trim_start_matches("Task(")
        .split(|c: char| !c.is_alphanumeric())
        .next()
        .unwrap_or_default()
        .to_owned()
}
