//! Fetches the file by which a domain names its keys, and compares it with a claim
//! (`docs/protocol/domains.md` §33).

use std::time::Duration;

use allod_protocol::{
    model::{
        limits::ADDRESSES_MAX,
        relay::{MailboxAddress, MailboxName, RelayUrl},
    },
    peer::{
        domain::{CheckResult, DomainClaim, ListedAddresses, usable_addresses},
        pairing::{card_check::SiteKey, checkout_link::ListedCheckout},
    },
    sharing::grant::hex,
};
use serde::Serialize;
use serde_json::Value;

use crate::{
    http_client::{Reach, WebError},
    relay::json::from_hex,
    system::Environment,
};

const FILE_MAX_BYTES: usize = 16 * 1_024;
const FETCH_TIMEOUT: Duration = Duration::from_secs(10);

/// What a domain has answered when it was asked for its file.
#[derive(Clone, Debug)]
pub struct PublishedFile(Answer);

#[derive(Clone, Debug)]
enum Answer {
    None,
    /// It points to another host, which proves nothing about this one.
    Redirect,
    /// The value is null if it has no file.
    File(Value),
}

impl PublishedFile {
    /// The domain did not answer, or was not asked.
    pub const UNANSWERED: Self = Self(Answer::None);

    /// Fetches a domain's file.
    pub async fn fetch(environment: &dyn Environment, domain: &str) -> Self {
        // These names are never public, and should not reach a name server (RFC 6761).
        if domain.ends_with(".localhost") {
            return Self::UNANSWERED;
        }

        let url = url_for_domain(domain);
        let request = environment.fetch(
            &url,
            &[],
            FILE_MAX_BYTES as u64,
            FETCH_TIMEOUT,
            Reach::PublicOnly,
        );
        match request.await {
            Ok(bytes) => Self::parse(&bytes),
            Err(WebError::Status(404 | 410) | WebError::TooLarge) => {
                Self(Answer::File(Value::Null))
            }
            Err(WebError::Redirected) => Self(Answer::Redirect),
            _ => Self::UNANSWERED,
        }
    }

    /// Reads the body of an answer. A file of an unknown format names nothing.
    #[must_use]
    pub fn parse(bytes: &[u8]) -> Self {
        let file = serde_json::from_slice(bytes).ok();
        let known = file.filter(|file: &Value| file["format"] == 1);
        Self(Answer::File(known.unwrap_or_default()))
    }

    /// Whether the domain has pointed to another host, which counts as having no file.
    #[must_use]
    pub fn is_redirected(&self) -> bool {
        matches!(self.0, Answer::Redirect)
    }

    /// Whether it names this key as one of the domain's.
    #[must_use]
    pub fn find_key(&self, key: &[u8; 32]) -> CheckResult {
        find_key(self.keys().as_deref(), key)
    }

    /// The card key that it names.
    #[must_use]
    pub fn card_key(&self) -> SiteKey {
        let Some(file) = self.content() else {
            return SiteKey::Unknown;
        };
        let key = file["card"].as_str().and_then(parse_key);
        key.map_or(SiteKey::Missing, SiteKey::Named)
    }

    /// The checkout that it lists, if it names this `key` as one of the domain's.
    #[must_use]
    pub fn checkout_under(&self, key: &[u8; 32]) -> Option<ListedCheckout> {
        if self.find_key(key) != CheckResult::Named {
            return None;
        }

        let listed = &self.content()?["checkout"];
        Some(ListedCheckout {
            page: listed["page"].as_str()?.to_owned(),
            link: listed["link"].as_str()?.to_owned(),
        })
    }

    /// The keys that it publishes for restores from a backup. They are listed apart from `keys`,
    /// whose secret halves are in every backup.
    #[must_use]
    pub fn restores(&self) -> Vec<[u8; 32]> {
        let listed = self
            .content()
            .into_iter()
            .flat_map(|file| parse_strings(&file["restores"]));
        listed.filter_map(|key| parse_key(&key)).collect()
    }

    /// The addresses and card keys that it lists.
    #[must_use]
    pub fn addresses(&self) -> ListedAddresses {
        self.content().map(parse_listed).unwrap_or_default()
    }

    /// The file, which is null if the domain has none, or `None` if the domain did not answer.
    fn content(&self) -> Option<&Value> {
        match &self.0 {
            Answer::None => None,
            Answer::Redirect => Some(&Value::Null),
            Answer::File(file) => Some(file),
        }
    }

    fn keys(&self) -> Option<Vec<String>> {
        self.content().map(|file| parse_strings(&file["keys"]))
    }
}

/// The keys that a company's file is to name.
#[derive(Clone, Copy)]
pub struct FileKeys<'k> {
    /// The key of the domain.
    pub domain: &'k [u8; 32],
    /// The key that signs the company's cards.
    pub card: &'k [u8; 32],
    /// The keys of its restores.
    pub restores: &'k [[u8; 32]],
}

#[derive(Serialize)]
struct DomainFile<'l> {
    format: u8,
    keys: [String; 1],
    card: String,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    restores: Vec<String>,
    addresses: &'l [String],
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    shards: &'l [Vec<String>],
    #[serde(skip_serializing_if = "Vec::is_empty")]
    relays: Vec<ListedMailbox>,
    #[serde(skip_serializing_if = "Option::is_none")]
    checkout: Option<&'l ListedCheckout>,
}

/// The mailbox of the company's counter at one relay.
#[derive(Serialize)]
struct ListedMailbox {
    relay: String,
    #[serde(rename = "mailbox")]
    name: String,
}

/// Formats a key as it appears in a domain's file.
#[must_use]
pub fn format_key(key: &[u8; 32]) -> String {
    format!("ed25519:{}", hex(key))
}

/// The URL of the file.
#[must_use]
pub fn url(claim: &DomainClaim) -> String {
    url_for_domain(&claim.domain)
}

fn url_for_domain(domain: &str) -> String {
    format!("https://{domain}/.well-known/allod.json")
}

/// Whether a domain answers for its file in a way that keeps an app at `app_origin` from reading it:
/// by a redirect, or without the CORS header.
pub async fn is_hidden_from_app(
    environment: &dyn Environment,
    domain: &str,
    app_origin: &str,
) -> bool {
    let url = url_for_domain(domain);
    let answer =
        environment.fetch_cross_origin(&url, app_origin, FILE_MAX_BYTES as u64, FETCH_TIMEOUT);
    match answer.await {
        Ok(answer) => !answer.is_readable,
        Err(error) => error == WebError::Redirected,
    }
}

/// Fetches the domain's file. Returns whether it names the key, and the addresses that it lists.
pub async fn fetch(
    environment: &dyn Environment,
    claim: &DomainClaim,
) -> (CheckResult, ListedAddresses) {
    let file = PublishedFile::fetch(environment, &claim.domain).await;
    (file.find_key(&claim.key), file.addresses())
}

/// Writes the JSON file that a company publishes at its domain, with its keys, its addresses and its
/// checkout. Returns the text, and the part of `listed` that fitted into it.
///
/// Peers treat a file that is too large as not naming the key. So the shards of a very large
/// company get fewer addresses each, and the last ones none.
#[must_use]
pub fn render(
    keys: FileKeys<'_>,
    mut listed: ListedAddresses,
    checkout: Option<&ListedCheckout>,
) -> (String, ListedAddresses) {
    let mut addresses_per_shard = ADDRESSES_MAX;

    loop {
        let text = to_json(keys, &listed, checkout);
        // An editor may add a line ending.
        if text.len() + 2 <= FILE_MAX_BYTES {
            return (text, listed);
        }

        if addresses_per_shard > 1 {
            addresses_per_shard -= 1;
        } else if listed.shards.pop().is_none() {
            return (text, listed);
        }
        for shard in &mut listed.shards {
            shard.truncate(addresses_per_shard);
        }
    }
}

fn to_json(
    keys: FileKeys<'_>,
    listed: &ListedAddresses,
    checkout: Option<&ListedCheckout>,
) -> String {
    let listed_mailbox = |address: &MailboxAddress| ListedMailbox {
        relay: address.relay.to_string(),
        name: hex(&address.name.0),
    };
    let file = DomainFile {
        format: 1,
        keys: [format_key(keys.domain)],
        card: format_key(keys.card),
        restores: keys.restores.iter().map(format_key).collect(),
        addresses: &listed.addresses,
        shards: &listed.shards,
        relays: listed.counter.iter().map(listed_mailbox).collect(),
        checkout,
    };
    serde_json::to_string(&file).expect("it is plain data")
}

/// Whether a domain's `published` file lists all the addresses in `required`, for the company and
/// for each shard, and all its counter's mailboxes at relays.
#[must_use]
pub fn covers(published: &ListedAddresses, required: &ListedAddresses) -> bool {
    let has_mailboxes = required
        .counter
        .iter()
        .all(|address| published.counter.contains(address));
    let has_shards = required.shards.iter().enumerate().all(|(number, shard)| {
        let published_shard = published.shards.get(number).map_or(&[][..], Vec::as_slice);
        has_all_addresses(published_shard, shard)
    });
    has_all_addresses(&published.addresses, &required.addresses) && has_mailboxes && has_shards
}

fn has_all_addresses(published: &[String], required: &[String]) -> bool {
    let published = usable_addresses(published);
    required.iter().all(|address| published.contains(address))
}

/// Fetches the keys that a domain names, in the form of [`format_key`]. `None` if it did not
/// answer.
pub async fn fetch_keys(environment: &dyn Environment, domain: &str) -> Option<Vec<String>> {
    PublishedFile::fetch(environment, domain).await.keys()
}

/// What a result of [`fetch_keys`] says about one key.
#[must_use]
pub fn find_key(keys: Option<&[String]>, key: &[u8; 32]) -> CheckResult {
    match keys {
        None => CheckResult::NoAnswer,
        Some(keys) if keys.contains(&format_key(key)) => CheckResult::Named,
        Some(_) => CheckResult::NotNamed,
    }
}

/// Reads a key in the form of [`format_key`].
fn parse_key(text: &str) -> Option<[u8; 32]> {
    from_hex(text.strip_prefix("ed25519:")?)
}

fn parse_listed(file: &Value) -> ListedAddresses {
    let shards = file["shards"]
        .as_array()
        .into_iter()
        .flatten()
        .map(parse_strings)
        .collect();
    let counter = named_either(file, "relays", "markets")
        .as_array()
        .into_iter()
        .flatten()
        .filter_map(parse_mailbox_address)
        .collect();
    let mut card_keys = parse_strings(&file["cards"]);
    card_keys.extend(file["card"].as_str().map(str::to_owned));
    ListedAddresses {
        addresses: parse_strings(&file["addresses"]),
        shards,
        counter,
        card_keys: card_keys.iter().filter_map(|key| parse_key(key)).collect(),
    }
}

/// A member of an object. A company with an earlier program publishes it under its `former` name.
fn named_either<'a>(object: &'a Value, name: &str, former: &str) -> &'a Value {
    object.get(name).unwrap_or(&object[former])
}

fn parse_mailbox_address(item: &Value) -> Option<MailboxAddress> {
    let relay = RelayUrl::parse(named_either(item, "relay", "market").as_str()?)?;
    Some(MailboxAddress {
        relay,
        name: MailboxName(from_hex(named_either(item, "mailbox", "box").as_str()?)?),
    })
}

fn parse_strings(list: &Value) -> Vec<String> {
    list.as_array()
        .into_iter()
        .flatten()
        .filter_map(Value::as_str)
        .map(str::to_owned)
        .collect()
}

#[cfg(test)]
mod tests {
    use allod_protocol::model::limits::RESTORE_KEYS_MAX;

    use super::*;

    const KEYS: FileKeys<'_> = FileKeys {
        domain: &[7; 32],
        card: &[9; 32],
        restores: &[],
    };

    #[test]
    fn the_domains_own_key_is_never_read_as_that_of_a_restore() {
        let addresses = vec![format!("/dns/{}.example/tcp/1", "a".repeat(230)); ADDRESSES_MAX];
        let listed = ListedAddresses {
            shards: vec![addresses.clone(); 256],
            addresses,
            ..ListedAddresses::default()
        };
        let keys = FileKeys {
            restores: &[[8; 32]; RESTORE_KEYS_MAX],
            ..KEYS
        };
        let (text, _) = render(keys, listed, None);
        assert!(text.len() < FILE_MAX_BYTES);

        let file = PublishedFile::parse(text.as_bytes());
        assert_eq!(file.keys().unwrap(), [format_key(&[7; 32])]);
        assert_eq!(file.restores(), [[8; 32]; RESTORE_KEYS_MAX]);
        assert_eq!(file.card_key(), SiteKey::Named([9; 32]));
    }

    #[test]
    fn a_file_lists_its_card_key_and_those_of_further_nodes() {
        let card_keys = |text: &str| PublishedFile::parse(text.as_bytes()).addresses().card_keys;
        let (own, _) = render(KEYS, ListedAddresses::default(), None);
        assert_eq!(card_keys(&own), [[9; 32]]);

        let [one, other] = [[1; 32], [2; 32]].map(|key| format_key(&key));
        let shared = format!(r#"{{"format":1,"card":"{one}","cards":["{other}"]}}"#);
        assert_eq!(card_keys(&shared), [[2; 32], [1; 32]]);
        assert!(card_keys(r#"{"format":1}"#).is_empty());
    }

    #[test]
    fn only_a_site_that_did_not_answer_leaves_its_card_key_open() {
        assert_eq!(PublishedFile::UNANSWERED.card_key(), SiteKey::Unknown);

        let key = format_key(&[9; 32]);
        for text in [
            "<html>".to_owned(),
            format!(r#"{{"format":1,"keys":["{key}"]}}"#),
            format!(r#"{{"format":2,"card":"{key}"}}"#),
            r#"{"format":1,"card":"ed25519:09"}"#.to_owned(),
        ] {
            let file = PublishedFile::parse(text.as_bytes());
            assert_eq!(file.card_key(), SiteKey::Missing, "{text}");
        }
    }

    #[test]
    fn the_file_of_the_largest_company_is_not_too_large_to_be_read() {
        for (host_bytes, kept) in [(20, 256..257), (60, 100..256)] {
            let address = |port| format!("/dns/{}.example/tcp/{port}", "a".repeat(host_bytes));
            let shards =
                Vec::from_iter((1..=256).map(|shard| vec![address(shard), address(shard + 1_000)]));
            let all = ListedAddresses {
                shards,
                ..ListedAddresses::default()
            };
            let (text, listed) = render(KEYS, all.clone(), None);
            assert!(text.len() < FILE_MAX_BYTES && kept.contains(&listed.shards.len()));

            let read = parse_listed(&serde_json::from_str(&text).unwrap());
            assert!(covers(&read, &listed) && !covers(&read, &all));
            assert_eq!(read.shards[99], [address(100)]);
        }
    }
}
