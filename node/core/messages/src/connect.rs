//! Words why a host was not reached, for every interface.

use allod_api::{ErrorId, FailedPathJson};
use allod_protocol::model::relay::RelayUrl;
use allod_runtime::failed_path::Cause;

use crate::Message;

/// The sentence about one path, with its advice.
#[must_use]
pub fn failed_path_message(path: &FailedPathJson) -> Message {
    msg!(
        ErrorId::NotConnected.as_str(),
        host = &path.host,
        via = &path.via,
        kind = path.kind.clone(),
        cause = path.cause.clone(),
        direct = path.direct.clone()
    )
}

/// Whether the path that tells most failed on our side. Advice about the peer would then mislead.
#[must_use]
pub fn is_our_fault(paths: &[FailedPathJson]) -> bool {
    paths.first().is_some_and(|path| path.our_side)
}

/// The relay that the system's proxy could reach, if she added it as her own.
#[must_use]
pub fn unchecked_relay(cause: &str, host: &str) -> Option<RelayUrl> {
    // A peer's own name is no whole URL.
    let relay = RelayUrl::parse(host).filter(|relay| relay.as_str() == host)?;
    (cause == Cause::Unchecked.as_str()).then_some(relay)
}

/// The first such relay among these paths.
#[must_use]
pub fn find_unchecked_relay(paths: &[FailedPathJson]) -> Option<RelayUrl> {
    let mut paths = paths.iter();
    paths.find_map(|path| unchecked_relay(&path.cause, &path.host))
}

/// The paths that are worth a sentence. A fault on our side is named once.
pub fn worth_naming(paths: &[FailedPathJson]) -> impl Iterator<Item = &FailedPathJson> {
    let count = if is_our_fault(paths) { 1 } else { paths.len() };
    paths.iter().take(count)
}

#[cfg(test)]
mod tests {
    use allod_runtime::failed_path::{ConnectError, FailedPath};
    use itertools::Itertools;
    use strum::IntoEnumIterator;

    use super::*;
    use crate::{Lang, Messages};

    #[test]
    fn each_cause_has_a_sentence_of_its_own_that_names_the_host() {
        for messages in Lang::iter().map(Messages::of) {
            let sentence = |cause: Cause| {
                messages.text(failed_path_message(&FailedPathJson {
                    host: "relay.example".to_owned(),
                    kind: "relay".to_owned(),
                    cause: cause.as_str().to_owned(),
                    via: "IPv4".to_owned(),
                    direct: "none".to_owned(),
                    our_side: cause.is_on_our_side(),
                }))
            };
            let sentences = Cause::iter().map(sentence).collect_vec();
            assert!(sentences.iter().all_unique(), "{sentences:?}");
            assert!(sentences.iter().all(|it| it.contains("relay.example")));
        }
    }

    #[test]
    fn no_proxy_is_advised_for_a_private_address() {
        let hosts = [
            ("192.168.1.5", false, true),
            ("https://[fd00::1]:8443", true, true),
            ("93.184.216.34", false, false),
            ("https://relay.example", true, false),
        ];
        let causes = [
            Cause::Offline,
            Cause::Refused,
            Cause::NoAnswer,
            Cause::NoRoute,
        ];
        for ((host, is_relay, is_private), cause) in hosts.into_iter().cartesian_product(causes) {
            let path = FailedPath {
                host: host.to_owned(),
                is_relay,
                error: ConnectError::new(cause, "IPv4"),
            };
            let path = FailedPathJson {
                host: host.to_owned(),
                kind: path.kind().to_owned(),
                cause: cause.as_str().to_owned(),
                via: "IPv4".to_owned(),
                direct: "none".to_owned(),
                our_side: cause.is_on_our_side(),
            };
            for messages in Lang::iter().map(Messages::of) {
                let said = format!("{:?}", messages.two_lines(failed_path_message(&path)));
                assert_eq!(said.contains("VPN"), is_private, "{said}");
                assert_eq!(said.contains("HTTPS_PROXY"), !is_private, "{said}");
            }
        }
    }
}
