//! Finds out who calls a server that may stand behind a reverse proxy.

use std::net::IpAddr;

use http::HeaderMap;

/// The address of a request's caller, given that of its connection.
///
/// `X-Forwarded-For` counts only on a connection from loopback, and only its last entry, which the
/// proxy on this machine wrote. Call this only for a connection without TLS: a container's runtime
/// may forward strangers from loopback, and over TLS they write all headers themselves.
#[must_use]
pub fn caller_address(connection: IpAddr, headers: &HeaderMap) -> IpAddr {
    if !connection.is_loopback() {
        return connection;
    }
    forwarded_for(headers).unwrap_or(connection)
}

fn forwarded_for(headers: &HeaderMap) -> Option<IpAddr> {
    let last_line = headers.get_all("x-forwarded-for").iter().next_back()?;
    let last_entry = last_line.as_bytes().rsplit(|byte| *byte == b',').next()?;
    str::from_utf8(last_entry).ok()?.trim().parse().ok()
}

#[cfg(test)]
mod tests {
    use http::HeaderValue;

    use super::*;

    #[test]
    fn only_the_proxy_on_this_machine_is_believed_and_only_its_own_entry() {
        let ip = |text: &str| text.parse::<IpAddr>().unwrap();
        let mut headers = HeaderMap::new();
        headers.append("x-forwarded-for", HeaderValue::from_static("192.0.2.1"));
        headers.append(
            "x-forwarded-for",
            HeaderValue::from_static("192.0.2.2, 192.0.2.3"),
        );
        assert_eq!(caller_address(ip("127.0.0.1"), &headers), ip("192.0.2.3"));
        assert_eq!(
            caller_address(ip("198.51.100.1"), &headers),
            ip("198.51.100.1")
        );
    }
}
