//! The push services that a relay calls, and the check of an endpoint against them.

use allod_protocol::model::relay::RelayUrl;
use axum::http::Uri;

use crate::limits::ENDPOINT_MAX_BYTES;

/// The services of Chrome and its other channels, Firefox, Safari and Edge.
const OF_BROWSERS: [&str; 5] = [
    "https://fcm.googleapis.com",
    "https://jmt17.google.com",
    "https://updates.push.services.mozilla.com",
    "https://*.push.apple.com",
    "https://*.notify.windows.com",
];

/// A push service that the operator allows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PushService {
    origin: RelayUrl,
    /// Whether it stands for the hosts below the origin's, and not for that host itself.
    is_wildcard: bool,
}

impl PushService {
    /// Reads `https://push.example`, `https://*.push.example`, or an `http` origin on this machine.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let (origin, is_wildcard) = match text.strip_prefix("https://*.") {
            Some(domain) => (RelayUrl::parse(&format!("https://{domain}"))?, true),
            None => (RelayUrl::parse(text)?, false),
        };
        Some(Self {
            origin,
            is_wildcard,
        })
    }

    /// The services of the common browsers.
    #[must_use]
    pub fn of_browsers() -> Vec<Self> {
        OF_BROWSERS.into_iter().filter_map(Self::parse).collect()
    }

    /// Its origin, without a wildcard.
    pub(crate) fn name(&self) -> &str {
        self.origin.as_str()
    }

    pub(crate) fn includes(&self, origin: &str) -> bool {
        if !self.is_wildcard {
            return origin == self.origin.as_str();
        }
        let domain = self.origin.as_str().trim_start_matches("https://");
        origin.starts_with("https://") && origin.ends_with(&format!(".{domain}"))
    }
}

/// The origin of an endpoint, if it is a plain URL at one of these services.
pub(crate) fn find_origin<'e>(services: &[PushService], endpoint: &'e str) -> Option<&'e str> {
    if endpoint.len() > ENDPOINT_MAX_BYTES || endpoint.parse::<Uri>().is_err() {
        return None;
    }

    let host_start = endpoint.find("://")? + "://".len();
    let origin = &endpoint[..host_start + endpoint[host_start..].find('/')?];
    // Only the one spelling of an origin counts, so no login, query or fragment can hide its host.
    let is_plain = RelayUrl::parse(origin)?.as_str() == origin;
    let is_listed = services.iter().any(|service| service.includes(origin));
    (is_plain && is_listed).then_some(origin)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_plain_url_at_a_listed_service_is_an_endpoint() {
        let services = PushService::of_browsers();
        for (origin, path) in [
            ("https://fcm.googleapis.com", "/fcm/send/a:b-c"),
            ("https://updates.push.services.mozilla.com", "/wpush/v2/a="),
            ("https://web.push.apple.com", "/QA"),
            ("https://wns2-par02p.notify.windows.com", "/w/?token=a%2b"),
        ] {
            let endpoint = format!("{origin}{path}");
            assert_eq!(find_origin(&services, &endpoint), Some(origin));
        }

        let long = format!("https://web.push.apple.com/{}", "a".repeat(2_048));
        for endpoint in [
            "",
            "https://fcm.googleapis.com",
            "http://fcm.googleapis.com/a",
            "https://fcm.googleapis.com:8443/a",
            "https://web.push.apple.com:8443/a",
            "https://fcm.googleapis.com.evil.example/a",
            "https://fcm.googleapis.com@evil.example/a",
            "https://evil.example?.push.apple.com/a",
            "https://evil.example#.push.apple.com/a",
            "https://evil.example\\.push.apple.com/a",
            "https://evil.example/https://web.push.apple.com/a",
            "https://notpush.apple.com/a",
            "https://web.push.apple.com/a\r\nhost: evil.example",
            "http://127.0.0.1:9400/metrics",
            "https://169.254.169.254/a",
            &long,
        ] {
            assert_eq!(find_origin(&services, endpoint), None, "{endpoint}");
        }
    }

    #[test]
    fn an_operator_can_list_plain_http_only_on_this_machine() {
        assert!(PushService::parse("http://127.0.0.1:8500").is_some());
        for text in ["http://push.example", "https://*", "http://*.localhost"] {
            assert_eq!(PushService::parse(text), None, "{text}");
        }
    }
}
