//! Signs the tokens by which a push service knows this relay (VAPID, RFC 8292).

use std::{collections::HashMap, time::Duration};

use allod_protocol::model::{relay::RelayUrl, time::Timestamp};
use aws_lc_rs::{
    rand::SystemRandom,
    signature::{ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair, KeyPair},
};
use data_encoding::BASE64URL_NOPAD;
use serde_json::json;

use crate::{
    refusal::{Refusal, RequestResult},
    store::Ledger,
};

/// Services refuse a token that lasts more than a day.
const TOKEN_LIFE: Duration = Duration::from_secs(12 * 3_600);
/// Apple asks for at most one new token an hour.
const TOKEN_REUSED_FOR: Duration = Duration::from_secs(2 * 3_600);
/// Strangers choose the hosts below a wildcard, so the cache of tokens is bounded.
const TOKENS_MAX: usize = 256;

/// The relay's key for pushes, with the tokens that it has signed lately.
pub(crate) struct Signer {
    key: EcdsaKeyPair,
    /// The relay's address, at which a service can find its operator.
    subject: RelayUrl,
    /// Each origin's header, with the time at which it was signed.
    tokens: HashMap<String, (Timestamp, String)>,
}

impl Signer {
    /// Loads the relay's key, or makes and stores one. The key must last, since each subscription
    /// is bound to it.
    pub(crate) fn load_or_create(ledger: &mut Ledger) -> RequestResult<Self> {
        let algorithm = &ECDSA_P256_SHA256_FIXED_SIGNING;
        let fresh = EcdsaKeyPair::generate_pkcs8(algorithm, &SystemRandom::new())
            .map_err(|_| Refusal::Fault(None))?;
        let pkcs8 = ledger.push_key_or_insert(fresh.as_ref())?;

        Ok(Self {
            key: EcdsaKeyPair::from_pkcs8(algorithm, &pkcs8).map_err(|_| Refusal::Fault(None))?,
            subject: ledger.url.clone(),
            tokens: HashMap::new(),
        })
    }

    /// The header `Authorization` for the service at `origin`. `None` if signing fails.
    pub(crate) fn authorization(&mut self, origin: &str, now: Timestamp) -> Option<String> {
        if let Some((signed_at, header)) = self.tokens.get(origin)
            && (*signed_at..signed_at.after(TOKEN_REUSED_FOR)).contains(&now)
        {
            return Some(header.clone());
        }

        let token = self.sign_token(origin, now.after(TOKEN_LIFE))?;
        let header = format!("vapid t={token}, k={}", self.public_key());
        if self.tokens.len() >= TOKENS_MAX {
            self.tokens.clear();
        }
        self.tokens.insert(origin.to_owned(), (now, header.clone()));
        Some(header)
    }

    /// The public key, as a browser's `applicationServerKey` takes it.
    pub(crate) fn public_key(&self) -> String {
        BASE64URL_NOPAD.encode(self.key.public_key().as_ref())
    }

    /// A JSON Web Token with the algorithm ES256.
    fn sign_token(&self, origin: &str, expires: Timestamp) -> Option<String> {
        let header = json!({ "typ": "JWT", "alg": "ES256" });
        let claims = json!({
            "aud": origin,
            "exp": expires.as_millis() / 1_000,
            "sub": self.subject.as_str(),
        });
        let signed = [header, claims]
            .map(|part| BASE64URL_NOPAD.encode(part.to_string().as_bytes()))
            .join(".");

        let random = SystemRandom::new();
        let signature = self.key.sign(&random, signed.as_bytes()).ok()?;
        let signature = BASE64URL_NOPAD.encode(signature.as_ref());
        Some(format!("{signed}.{signature}"))
    }
}
