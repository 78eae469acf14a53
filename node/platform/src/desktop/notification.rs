//! Sends desktop notifications over the session bus.
//!
//! A helper program would show their text to every user on its command line.

use std::time::{Duration, Instant};

use dbus::{arg::PropMap, blocking::Connection};

const SERVICE: &str = "org.freedesktop.Notifications";
const ANSWER_WITHIN: Duration = Duration::from_secs(10);
const CLICK_WITHIN: Duration = Duration::from_secs(24 * 3_600);

/// A notification that is shown.
pub struct Notification {
    bus: Connection,
    id: u32,
}

impl Notification {
    /// Shows a notification, which can be clicked if it has an `action`. Returns `None` if the desktop does not accept
    /// it.
    #[must_use]
    pub fn show(title: &str, line: &str, action: Option<&str>) -> Option<Self> {
        let bus = super::has_bus().then(Connection::new_session)?.ok()?;
        bus.add_match_no_cb(&format!("type='signal',sender='{SERVICE}',interface='{SERVICE}'")).ok()?;
        // The title is plain text, and the line is markup.
        let line = super::escaped(line);
        let actions: Vec<&str> = action.into_iter().flat_map(|label| ["default", label]).collect();
        let arguments = ("Allod", 0_u32, "allod", title, line, actions, PropMap::new(), -1_i32);
        let (id,) = bus
            .with_proxy(SERVICE, "/org/freedesktop/Notifications", ANSWER_WITHIN)
            .method_call(SERVICE, "Notify", arguments)
            .ok()?;
        Some(Self { bus, id })
    }

    /// Blocks until the notification is clicked or closed, for a day at most.
    #[must_use]
    pub fn is_clicked(&self) -> bool {
        let (shown, channel) = (Instant::now(), self.bus.channel());
        while let Some(left) = CLICK_WITHIN.checked_sub(shown.elapsed())
            && let Ok(signal) = channel.blocking_pop_message(left)
        {
            match signal
                .as_ref()
                .filter(|signal| signal.get1() == Some(self.id))
                .and_then(dbus::Message::member)
                .as_deref()
            {
                Some("ActionInvoked") => return true,
                Some("NotificationClosed") => break,
                _ => {}
            }
        }
        false
    }
}
