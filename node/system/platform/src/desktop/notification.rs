//! Sends desktop notifications. Their text is on no command line, where every user could read it.

use std::time::Duration;

use super::system;

const CLICK_WITHIN: Duration = Duration::from_secs(24 * 3_600);

/// A notification that is shown.
pub struct Notification(system::Popup);

impl Notification {
    /// Shows a notification, which can be clicked if it has an `action`. Returns `None` if the
    /// desktop does not accept it.
    #[must_use]
    pub fn show(title: &str, line: &str, action: Option<&str>) -> Option<Self> {
        if !super::has_services() {
            return None;
        }
        system::Popup::new(title, line, action).map(Self)
    }

    /// Blocks until the notification is clicked or closed, for a day at most. macOS tells no click.
    #[must_use]
    pub fn is_clicked(&self) -> bool {
        self.0.is_clicked(CLICK_WITHIN)
    }
}
