//! The code of a move through a relay, which the owner copies or scans into the new home.

use std::fmt;

use allod_crypto::{CryptoRng, SecretKey, Zeroizing, hkdf};
use data_encoding::BASE32_NOPAD;
use serde::{Deserialize, Serialize};
use zeroize::Zeroize;

use super::mark::MarkKey;
use crate::model::relay::{Proxy, RelayUrl};

/// A code is no link, so that a stranger can't make one open in her app.
const PREFIX: &str = "move:";
/// It takes 32 characters, which a person can still type.
const SECRET_BYTES: usize = 20;
const GROUP_CHARS: usize = 4;
/// It stands for a proxy's login, which no screen shows. The owner types hers in its place.
const LOGIN_PLACEHOLDER: &str = "USER:PASSWORD@";
/// SOCKS 4 is left out, since our own name server would learn the relay's name.
const PROXY_SCHEMES: [&str; 6] = ["http", "https", "socks4", "socks4a", "socks5", "socks5h"];

/// A one-time secret, and the relay at which the copy waits. Whoever has it can take the home.
#[derive(Serialize, Deserialize)]
pub struct MoveCode {
    secret: Box<[u8; SECRET_BYTES]>,
    relay: RelayUrl,
    /// The proxy through which the old home reaches the relay, and the new one must.
    #[serde(skip)]
    proxy: Option<Proxy>,
}

impl MoveCode {
    /// Draws a code for this relay.
    pub fn random(relay: RelayUrl, rng: &mut dyn CryptoRng) -> Self {
        let mut secret = Box::new([0; SECRET_BYTES]);
        rng.fill_bytes(secret.as_mut_slice());
        Self {
            secret,
            relay,
            proxy: None,
        }
    }

    /// This code, for a relay that may be contacted only through this proxy.
    #[must_use]
    pub fn through(mut self, proxy: Option<Proxy>) -> Self {
        self.proxy = proxy;
        self
    }

    /// Reads a code as it was pasted or typed. Case, white space and the hyphens between the groups
    /// do not count.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let (head, relay) = text.trim().rsplit_once('@')?;
        let (head, proxy) = match head.split_once('+') {
            Some((head, proxy)) => (head, Some(parse_proxy(proxy.trim())?)),
            None => (head, None),
        };
        let (prefix, groups) = head.split_at_checked(PREFIX.len())?;
        if !prefix.eq_ignore_ascii_case(PREFIX) {
            return None;
        }

        let mut digits = Zeroizing::new(groups.to_ascii_uppercase());
        digits.retain(|letter| letter != '-' && !letter.is_whitespace());
        let secret = Zeroizing::new(BASE32_NOPAD.decode(digits.as_bytes()).ok()?);
        Some(Self {
            secret: Box::new(secret.as_slice().try_into().ok()?),
            relay: RelayUrl::parse(relay)?,
            proxy,
        })
    }

    /// The text that [`Self::parse`] reads. The proxy stands before the relay, so that a code which
    /// was cut short can't go around it.
    #[must_use]
    pub fn to_text(&self) -> Zeroizing<String> {
        let relay = self.relay.as_str();
        let relay = relay.strip_prefix("https://").unwrap_or(relay);
        let digits = Zeroizing::new(BASE32_NOPAD.encode(self.secret.as_slice()));
        let proxy = self.proxy.as_ref().map(proxy_text).unwrap_or_default();

        // The text never grows, since reallocating would leave the secret behind.
        let capacity = PREFIX.len() + 2 * digits.len() + proxy.len() + relay.len();
        let mut text = Zeroizing::new(String::with_capacity(capacity));
        text.push_str(PREFIX);
        for (index, digit) in digits.chars().enumerate() {
            if index > 0 && index.is_multiple_of(GROUP_CHARS) {
                text.push('-');
            }
            text.push(digit.to_ascii_lowercase());
        }
        text.push_str(&proxy);
        text.push('@');
        text.push_str(relay);
        text
    }

    /// The relay at which the copy waits.
    #[must_use]
    pub fn relay(&self) -> &RelayUrl {
        &self.relay
    }

    /// The only way to that relay, if it has a proxy.
    #[must_use]
    pub fn proxy(&self) -> Option<&Proxy> {
        self.proxy.as_ref()
    }

    /// The key of the copy with this number. A relay therefore can't pass one copy off as another.
    #[must_use]
    pub fn copy_key(&self, copy: u64) -> SecretKey {
        self.root()
            .derive_parts(&[b"allod/move-copy/1", &copy.to_be_bytes()])
    }

    /// The key that finds the copy at the relay and decides the move. It opens no copy.
    #[must_use]
    pub fn mark_key(&self) -> MarkKey {
        MarkKey::new(&self.root().derive(b"allod/move-mark/1"))
    }

    fn root(&self) -> SecretKey {
        let mut root = Zeroizing::new([0; 32]);
        let relay = self.relay.as_str().as_bytes();
        hkdf(
            b"allod/move/1",
            &[self.secret.as_slice()],
            &[relay],
            root.as_mut_slice(),
        );
        SecretKey::from_bytes(*root)
    }
}

impl Drop for MoveCode {
    fn drop(&mut self) {
        self.secret.zeroize();
    }
}

impl fmt::Debug for MoveCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("MoveCode(..)")
    }
}

/// Reads the proxy of a code. If the placeholder is still in it, the proxy lacks its login.
fn parse_proxy(text: &str) -> Option<Proxy> {
    let (scheme, rest) = text.split_once("://")?;
    if !PROXY_SCHEMES.contains(&scheme.to_ascii_lowercase().as_str()) {
        return None;
    }

    let mut proxy = Proxy::new(text);
    if rest.starts_with(LOGIN_PLACEHOLDER) {
        proxy.url_with_login = None;
    }
    Some(proxy)
}

fn proxy_text(proxy: &Proxy) -> String {
    let (scheme, host) = proxy.address().split_once("://").unwrap_or_default();
    let login = match proxy.login_version {
        Some(_) => LOGIN_PLACEHOLDER,
        None => "",
    };
    format!("+{scheme}://{login}{host}")
}

#[cfg(test)]
mod tests {
    use data_encoding::HEXLOWER;

    use super::*;
    use crate::operations::relocation::Mark;

    /// Its secret is the bytes 0 to 19.
    const CODE: &str = "move:aaaq-eaye-auda-ocaj-bifq-ydio-b4ib-ceqt@market.example";

    #[test]
    fn a_code_is_read_however_it_was_typed() {
        for typed in [
            CODE,
            " MOVE:AAAQEAYEAUDAOCAJBIFQYDIOB4IBCEQT@https://Market.example/\n",
            "move: aaaq eaye auda ocaj\nbifq ydio b4ib ceqt @ market.example",
        ] {
            assert_eq!(*MoveCode::parse(typed).unwrap().to_text(), CODE);
        }
    }

    #[test]
    fn what_is_no_whole_code_is_refused() {
        for typed in [
            "",
            "move:@market.example",
            "mové:@é",
            &CODE.replace("-ceqt", ""),
            &CODE.replace("-ceqt", "-ceqt-aaaa-aaaa"),
            &CODE.replace("move:", "mode:"),
            &CODE.replace("@market", "@http://market"),
            &format!("https://app.example/#{CODE}"),
            &CODE.replace('@', "+@"),
            &CODE.replace('@', "+ftp://127.0.0.1:9050@"),
            &CODE.replace("@market.example", "+socks5://127.0.0.1:9050"),
        ] {
            assert!(MoveCode::parse(typed).is_none(), "{typed}");
        }
    }

    #[test]
    fn a_code_names_the_relays_proxy_and_never_its_login() {
        let text_through = |url| {
            let code = MoveCode::parse(CODE).unwrap();
            code.through(Some(Proxy::new(url))).to_text()
        };
        let url_in = |text: &str| {
            let code = MoveCode::parse(text).unwrap();
            assert_eq!(code.mark_key(), MoveCode::parse(CODE).unwrap().mark_key());
            code.proxy().unwrap().url().map(str::to_owned)
        };

        let text = text_through("socks5://127.0.0.1:9050");
        assert_eq!(*text, CODE.replace('@', "+socks5://127.0.0.1:9050@"));
        assert_eq!(url_in(&text).unwrap(), "socks5://127.0.0.1:9050");

        let text = text_through("http://ana:marmotte@proxy.example");
        assert!(!text.contains("marmotte"));
        assert_eq!(url_in(&text), None);
        let filled = text.replace("USER:PASSWORD", "ana:Mar+motte");
        assert_eq!(
            url_in(&filled).unwrap(),
            "http://ana:Mar+motte@proxy.example"
        );
    }

    /// The expected values were computed with Python's `hmac`, from `docs/protocol/move.md`.
    #[test]
    fn the_keys_and_the_mark_are_those_of_the_specification() {
        let code = MoveCode::parse(CODE).unwrap();
        let mailbox_secret = code.mark_key().mailbox_secret(code.relay());
        let mark = Mark::Arrived {
            copy: 2,
            writer: [7; 16],
        };

        assert_eq!(
            HEXLOWER.encode(code.copy_key(2).expose()),
            "2d4bcaa974d7aa86bcd2d822182fabc91249bee809ba84382897533f544d4f5c"
        );
        assert_eq!(
            HEXLOWER.encode(mailbox_secret.expose()),
            "d9b47c10afa89e7f88efb771109f09a7ff097d919a7cacb21c864481563fc31a"
        );
        assert_eq!(
            HEXLOWER.encode(&code.mark_key().sign(mark)[25..]),
            "7f5048d42d90fd6967497227a3dc717799a8328f0cf39dec7978c11f405d4dbc"
        );
    }
}
