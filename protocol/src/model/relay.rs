//! The names that relays use: categories, areas, boards, mailboxes, and a relay's own address
//! (`docs/protocol/offers.md` §24).

use std::fmt;

use allod_crypto::{CryptoRng, SecretKey, hmac32, sha256};
use serde::{Deserialize, Serialize};
use strum::{EnumCount, EnumIter, EnumString, IntoStaticStr};

use crate::model::{id::id, limits::RELAY_URL_MAX_BYTES};

id!(
    /// A quote request. Its owner and each company that receives it know it under different ids.
    QuoteRequestId,
    "i-"
);
id!(
    /// An offer or a quote.
    OfferId,
    "o-"
);

/// What a quote request or an offer is about.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    EnumCount,
    EnumIter,
    EnumString,
    IntoStaticStr,
)]
#[strum(serialize_all = "snake_case")]
pub enum Category {
    /// Energy supply.
    Energy,
    /// Phone contracts.
    Phone,
    /// Insurance.
    Insurance,
    /// Banking.
    Bank,
    /// Housing and the household.
    Home,
    /// Moving house.
    Moving,
    /// Vehicles.
    Vehicles,
    /// Travel.
    Travel,
    /// Shopping.
    Shopping,
    /// Anything else.
    Other,
}

impl Category {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Parses the name that [`Self::as_str`] returns.
    #[must_use]
    pub fn parse(word: &str) -> Option<Self> {
        word.parse().ok()
    }
}

/// A rounded value that the person's node computes, and lends in place of the data behind it
/// (`docs/protocol/lending.md` §10.6). Its text form is its path.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    EnumIter,
    EnumString,
    IntoStaticStr,
)]
pub enum ComputedAnswer {
    /// Whether the person is 18 or older.
    #[strum(serialize = "answer/age/over-18")]
    Over18,
    /// The lower end of the person's age band.
    #[strum(serialize = "answer/age/band")]
    AgeBand,
    /// The [`Area`] in which the person lives.
    #[strum(serialize = "answer/home/area")]
    HomeArea,
    /// Energy use per year, in kWh.
    #[strum(serialize = "answer/energy/yearly")]
    EnergyYearly,
    /// The percentage of energy that is used from 22:00 to 06:00.
    #[strum(serialize = "answer/energy/night-share")]
    NightShare,
    /// Spending per month, with its currency.
    #[strum(serialize = "answer/spend/monthly")]
    SpendMonthly,
    /// Income per month, with its currency.
    #[strum(serialize = "answer/income/monthly")]
    IncomeMonthly,
}

impl ComputedAnswer {
    /// The answer's path, such as `answer/age/band`, which names it on the command line and in
    /// JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Parses the path that [`Self::as_str`] returns.
    #[must_use]
    pub fn parse(word: &str) -> Option<Self> {
        word.parse().ok()
    }
}

/// A country such as `FR` (ISO 3166-1), or a part of it such as `FR-69`: the first two characters
/// of its postcodes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "String")]
pub struct Area(String);

impl Area {
    /// Parses an area such as `FR` or `fr-69`, in upper or lower case.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        Self::try_from(text.to_ascii_uppercase()).ok()
    }

    /// The text, in upper case.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// The whole country that it lies in.
    #[must_use]
    pub fn country(&self) -> Self {
        Self(self.0[..2].to_owned())
    }

    /// Whether two areas overlap: they are equal, or one is the country that the other lies in.
    #[must_use]
    pub fn overlaps(&self, other: &Self) -> bool {
        self.0.starts_with(&other.0) || other.0.starts_with(&self.0)
    }
}

impl TryFrom<String> for Area {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        let (country, region) = match text.split_once('-') {
            Some((country, region)) => (country, Some(region)),
            None => (text.as_str(), None),
        };
        let is_country = country.len() == 2 && country.bytes().all(|b| b.is_ascii_uppercase());
        let is_region = |region: &str| {
            region.len() == 2
                && region
                    .bytes()
                    .all(|b| b.is_ascii_uppercase() || b.is_ascii_digit())
        };

        if is_country && region.is_none_or(is_region) {
            Ok(Self(text))
        } else {
            Err("not an area")
        }
    }
}

impl fmt::Display for Area {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// What a board holds.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    EnumString,
    IntoStaticStr,
)]
#[strum(serialize_all = "snake_case")]
pub enum BoardKind {
    /// Companies' standing offers.
    Offers,
    /// People's quote requests. The board's name is in signed bytes.
    #[strum(serialize = "wishes")]
    QuoteRequests,
}

impl BoardKind {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Parses the name that [`Self::as_str`] returns.
    #[must_use]
    pub fn parse(word: &str) -> Option<Self> {
        word.parse().ok()
    }
}

/// A list of messages that everybody may read, written as `offers/energy/FR`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Board {
    /// Whether it holds offers or quote requests.
    pub kind: BoardKind,
    /// What they are about.
    pub category: Category,
    /// Always a whole country.
    pub country: Area,
}

impl Board {
    /// The board of the country in which this area lies.
    #[must_use]
    pub fn new(kind: BoardKind, category: Category, area: &Area) -> Self {
        Self {
            kind,
            category,
            country: area.country(),
        }
    }

    /// Parses a board's name, such as `offers/energy/FR`. A country in lower case or with a region
    /// is refused.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let (kind, rest) = text.split_once('/')?;
        let (category, country) = rest.split_once('/')?;
        let board = Self::new(
            BoardKind::parse(kind)?,
            Category::parse(category)?,
            &Area::parse(country)?,
        );
        (board.country.as_str() == country).then_some(board)
    }
}

impl fmt::Display for Board {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{}/{}/{}",
            self.kind.as_str(),
            self.category.as_str(),
            self.country
        )
    }
}

/// A relay's address in its one spelling: `https://HOST[:PORT]`, in lower case and without a path.
/// Plain `http` is allowed for this machine alone.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "String")]
pub struct RelayUrl(String);

impl RelayUrl {
    /// Reads what a person typed. The scheme may be left out.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let text = text.trim().trim_end_matches('/').to_ascii_lowercase();
        let text = if text.contains("://") {
            text
        } else {
            format!("https://{text}")
        };
        let text = match text.strip_suffix(":443") {
            Some(without_port) if text.starts_with("https") => without_port,
            _ => &text,
        };
        Self::try_from(text.to_owned()).ok()
    }

    /// The canonical text.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Its host, without scheme and port.
    #[must_use]
    pub fn host(&self) -> &str {
        // `https://host` splits into the scheme, two empty parts and the host.
        self.0.split(['/', ':']).nth(3).unwrap_or_default()
    }
}

impl TryFrom<String> for RelayUrl {
    type Error = &'static str;

    /// Accepts only the canonical spelling of a relay's address, which leaves out the default
    /// port 443.
    fn try_from(text: String) -> Result<Self, Self::Error> {
        let (scheme, rest) = text.split_once("://").unwrap_or_default();
        let (host, port) = match rest.split_once(':') {
            Some((host, port)) => (host, Some(port)),
            None => (rest, None),
        };
        let is_label = |label: &str| {
            !label.is_empty()
                && label
                    .bytes()
                    .all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'))
        };
        let is_port = |port: &str| {
            port.parse::<u16>()
                .is_ok_and(|number| number > 0 && number.to_string() == port)
        };

        let is_allowed = match scheme {
            "https" => port != Some("443"),
            "http" => matches!(host, "localhost" | "127.0.0.1"),
            _ => false,
        };
        let is_url = is_allowed && host.split('.').all(is_label) && port.is_none_or(is_port);
        if is_url && text.len() <= RELAY_URL_MAX_BYTES {
            Ok(Self(text))
        } else {
            Err("not a relay's address")
        }
    }
}

impl fmt::Display for RelayUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// A relay, and how it may be contacted.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct RelayAccess {
    /// The relay's address.
    pub url: RelayUrl,
    /// Who chose it, which decides whether private addresses and a proxy are allowed.
    pub named_by: NamedBy,
}

/// Who chose a relay.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum NamedBy {
    /// Our own person added it.
    Us {
        /// The proxy through which it is contacted.
        proxy: Option<Proxy>,
    },
    /// An invitation, a peer, a quote request or an offer named it. It is contacted only at a
    /// public address.
    Others,
}

/// A proxy that our person chose for a relay. A row that holds it holds no user name and no
/// password, since those are an outside secret.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Proxy {
    /// Its URL, without a login.
    address: String,
    /// Present if it needs a login. The number changes whenever the login is stored, so that all
    /// who use this proxy connect again.
    pub(crate) login_version: Option<u64>,
    #[serde(skip)]
    pub(crate) url_with_login: Option<UrlWithLogin>,
}

impl Proxy {
    /// The proxy at this URL, which may include a login.
    #[must_use]
    pub fn new(url: &str) -> Self {
        let (scheme, rest) = url.split_once("://").unwrap_or_default();
        let Some((_, host)) = rest.rsplit_once('@') else {
            return Self {
                address: url.to_owned(),
                login_version: None,
                url_with_login: None,
            };
        };
        Self {
            address: format!("{scheme}://{host}"),
            login_version: Some(0),
            url_with_login: Some(UrlWithLogin(url.to_owned())),
        }
    }

    /// Its URL without a login, which may be shown.
    #[must_use]
    pub fn address(&self) -> &str {
        &self.address
    }

    /// The URL to connect to, or `None` if its login is missing. The relay must then not be
    /// contacted at all.
    #[must_use]
    pub fn url(&self) -> Option<&str> {
        match self.login_version {
            None => Some(&self.address),
            Some(_) => self.url_with_login.as_ref().map(|url| url.0.as_str()),
        }
    }
}

/// A proxy's whole URL. It is wiped on drop, and never printed.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct UrlWithLogin(pub(crate) String);

impl Drop for UrlWithLogin {
    fn drop(&mut self) {
        zeroize::Zeroize::zeroize(&mut self.0);
    }
}

impl fmt::Debug for UrlWithLogin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("UrlWithLogin(..)")
    }
}

/// What opens, reads and closes one mailbox at one relay.
#[derive(Clone, PartialEq, Eq)]
pub struct MailboxSecret([u8; 32]);

impl MailboxSecret {
    /// A fresh random secret.
    pub fn random(rng: &mut dyn CryptoRng) -> Self {
        Self(*SecretKey::random(rng).expose())
    }

    /// Derives the secret of a mailbox at this relay from `seed`. It differs between relays, so
    /// that no relay can open our mailbox at another.
    #[must_use]
    pub fn derive(seed: &SecretKey, relay: &RelayUrl) -> Self {
        Self(hmac32(
            seed,
            &[b"allod/box-secret/1", relay.as_str().as_bytes()],
        ))
    }

    /// The secret of the mailbox that holds a home's backup at this relay. The recovery phrase
    /// yields the same secret without the home.
    #[must_use]
    pub fn for_backup(backup_key: &SecretKey, relay: &RelayUrl) -> Self {
        Self::derive(&backup_key.derive(b"allod/backup-box/1"), relay)
    }

    /// Wraps the bytes of an existing secret.
    #[must_use]
    pub const fn from_bytes(bytes: [u8; 32]) -> Self {
        Self(bytes)
    }

    /// Its bytes, which go to its relay alone.
    #[must_use]
    pub const fn expose(&self) -> &[u8; 32] {
        &self.0
    }

    /// The public name of its mailbox, which is a hash of the secret.
    #[must_use]
    pub fn name(&self) -> MailboxName {
        MailboxName(truncate_hash(sha256(&[b"allod/box/1", &self.0])))
    }
}

impl Drop for MailboxSecret {
    fn drop(&mut self) {
        zeroize::Zeroize::zeroize(&mut self.0);
    }
}

impl fmt::Debug for MailboxSecret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("MailboxSecret(..)")
    }
}

/// The public name of a mailbox. Whoever knows it can post to the mailbox.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct MailboxName(pub [u8; 16]);

/// A mailbox and the relay that has it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct MailboxAddress {
    /// The relay.
    pub relay: RelayUrl,
    /// The mailbox's name there.
    pub name: MailboxName,
}

/// Truncates a hash to 16 bytes.
pub(crate) fn truncate_hash(hash: [u8; 32]) -> [u8; 16] {
    std::array::from_fn(|index| hash[index])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_relay_has_one_spelling() {
        for typed in [
            "relay.example",
            "HTTPS://Relay.example/",
            "https://relay.example:443",
        ] {
            assert_eq!(
                RelayUrl::parse(typed).unwrap().as_str(),
                "https://relay.example"
            );
        }
        assert_eq!(
            RelayUrl::parse("http://127.0.0.1:8080").unwrap().host(),
            "127.0.0.1"
        );

        for bad in [
            "",
            "http://relay.example",
            "a.example/path",
            "me@a.example",
            "a.example:08",
            "a..example",
        ] {
            assert_eq!(RelayUrl::parse(bad), None, "{bad}");
        }
    }

    #[test]
    fn a_board_is_of_a_whole_country_and_an_area_overlaps_its_country() {
        assert_eq!(
            Board::parse("wishes/energy/FR").unwrap().to_string(),
            "wishes/energy/FR"
        );
        assert!(
            ["wishes/energy/FR-69", "wishes/energy/fr", "wishes/gas/FR"]
                .iter()
                .all(|b| Board::parse(b).is_none())
        );

        let [france, rhone, paris] =
            ["fr", "FR-69", "FR-75"].map(|area| Area::parse(area).unwrap());
        assert!(france.overlaps(&rhone) && rhone.overlaps(&france) && !rhone.overlaps(&paris));
    }
}
