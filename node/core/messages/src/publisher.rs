//! The app and the relays that this build's publisher proposes, from `node/publisher.txt`.
//!
//! They are only proposals, which no interface uses or contacts without the user's yes.

use allod_protocol::model::{limits::RELAYS_MAX, relay::RelayUrl};
use allod_text::sender_names::is_same_domain;

const FILE: &str = include_str!("../../../publisher.txt");

/// What a publisher proposes. In Allod's own repository that is nothing.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Proposals {
    /// The origin of the phone's app.
    pub app: Option<RelayUrl>,
    pub relays: Vec<RelayUrl>,
}

impl Proposals {
    /// Those of this build. A file with a mistake proposes nothing, and fails this crate's tests.
    #[must_use]
    pub fn of_this_build() -> Self {
        Self::parse(FILE).unwrap_or_default()
    }

    /// Reads lines of the forms `app URL` and `relay URL`, and comments.
    ///
    /// # Errors
    /// The first line that is malformed, is one too many, or puts a relay and the app under one
    /// domain.
    pub fn parse(file: &str) -> Result<Self, &str> {
        let mut proposals = Self::default();
        let lines = file.lines().map(str::trim);
        for line in lines.filter(|line| !line.is_empty() && !line.starts_with('#')) {
            let (kind, url) = line.split_once(' ').ok_or(line)?;
            let url = RelayUrl::parse(url.trim().trim_end_matches('/'));
            let url = url.filter(|url| url.as_str().starts_with("https://"));
            let url = url.ok_or(line)?;

            match kind {
                "app" if proposals.app.is_none() => proposals.app = Some(url),
                "relay" if proposals.relays.len() < RELAYS_MAX => proposals.relays.push(url),
                _ => return Err(line),
            }
            if proposals.has_relay_at_the_apps_host() {
                return Err(line);
            }
        }
        Ok(proposals)
    }

    fn has_relay_at_the_apps_host(&self) -> bool {
        self.app.as_ref().is_some_and(|app| {
            let mut relays = self.relays.iter();
            relays.any(|relay| is_same_domain(relay.host(), app.host()))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_publishers_file_has_no_mistake() {
        assert_eq!(Proposals::parse(FILE).err(), None, "in node/publisher.txt");
    }

    #[test]
    fn a_file_names_one_app_and_relays_of_other_domains() {
        let file = "# Ours.\n\napp https://App.example.org/\nrelay relay.example.net\n";
        let proposals = Proposals::parse(file).unwrap();
        assert_eq!(proposals.app.unwrap().as_str(), "https://app.example.org");
        assert_eq!(proposals.relays[0].as_str(), "https://relay.example.net");

        for wrong in [
            "app https://second.example",
            "relay https://relay.example.org",
            "relay http://localhost:8000",
            "market https://other.example",
            "https://other.example",
        ] {
            assert_eq!(Proposals::parse(&format!("{file}{wrong}")), Err(wrong));
        }
    }
}
