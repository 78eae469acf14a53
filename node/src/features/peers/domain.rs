//! JSON and wording for the domain that a peer claims, and for the state of its proof.

use allod_core::domain_file::key_text;
use allod_formats::time_text;
use allod_protocol::peer::domain::{self, Standing};

use crate::{
    api::{json::DomainJson, reply::known_time},
    cli::screen::Screen,
    messages::Facts,
};

impl From<Standing> for DomainJson {
    fn from(standing: Standing) -> Self {
        let state = match standing.state {
            domain::State::Checking => "checking",
            domain::State::Unchecked => "unchecked",
            domain::State::NotNamed => "denied",
            domain::State::Proven => "proven",
            domain::State::Stale => "stale",
            domain::State::Gone => "gone",
        };
        let (key, checked) = (key_text(&standing.key), standing.checked.map(known_time));
        Self { name: standing.domain, key, state: state.to_owned(), checked }
    }
}

impl DomainJson {
    /// Formats the name with the registered domain first, so that `bank.example.thief.example` does not read as the
    /// bank's.
    pub fn site(&self) -> String {
        match allod_formats::text::registered_domain(&self.name).filter(|registered| *registered != self.name) {
            Some(registered) => format!("{registered} ({})", self.name),
            None => self.name.clone(),
        }
    }

    /// Returns the message id for its state. An unchecked domain has none, since showing it would make it look
    /// credible.
    pub fn message(&self, is_today: bool) -> Option<&'static str> {
        match self.state.as_str() {
            "proven" if is_today => Some("domain-today"),
            "proven" => Some("domain-proven"),
            "stale" => Some("domain-stale"),
            "denied" => Some("domain-denied"),
            "gone" => Some("domain-gone"),
            _ => None,
        }
    }
}

/// Returns the result of a check, such as "Its web site is shop.example, checked today."
pub fn sentence(screen: &Screen, domain: Option<&DomainJson>) -> Option<String> {
    let domain = domain?;
    let date = |time: String| time.split(' ').next().unwrap_or_default().to_owned();
    let day = date(screen.time(&domain.checked));
    let id = domain.message(day == date(screen.moment(time_text::now())))?;
    Some(screen.text(id, &Facts::none().text("site", domain.site()).text("day", day)))
}
