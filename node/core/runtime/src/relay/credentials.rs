//! What a call shows a relay, so that it needs no room of its IP address
//! (`docs/protocol/relay.md` §25).

use allod_protocol::model::{
    pass::{PASSES_PER_PEER, Pass},
    relay::MailboxSecret,
};
use data_encoding::HEXLOWER;
use http::HeaderMap;
use itertools::Itertools;

use super::json::from_hex;

const COUNTER_HEADER: &str = "allod-counter";
const PASS_HEADER: &str = "allod-pass";
/// A company has its present counter, and the one before its codes were last replaced.
const COUNTERS_MAX: usize = 2;

/// The headers `allod-counter` and `allod-pass` of one call. Each is a list with commas.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Credentials {
    /// The secrets of the caller's own counters.
    pub counters: Vec<MailboxSecret>,
    /// The caller's passes for the mailbox that it posts to or calls. Each is written
    /// `KEY.SIGNATURE`.
    pub passes: Vec<Pass>,
}

impl Credentials {
    /// Reads both headers. It skips what is malformed, and all after the second item of each.
    #[must_use]
    pub fn from_headers(headers: &HeaderMap) -> Self {
        let text = |name| headers.get(name)?.to_str().ok();
        Self::parse(
            text(COUNTER_HEADER).unwrap_or_default(),
            text(PASS_HEADER).unwrap_or_default(),
        )
    }

    /// Like [`Self::from_headers`], from the values of the two headers.
    #[must_use]
    pub fn parse(counters: &str, passes: &str) -> Self {
        let counters = counters.split(',').take(COUNTERS_MAX);
        let passes = passes.split(',').take(PASSES_PER_PEER);
        Self {
            counters: counters
                .filter_map(|text| from_hex(text.trim()).map(MailboxSecret::from_bytes))
                .collect(),
            passes: passes.filter_map(|text| parse_pass(text.trim())).collect(),
        }
    }

    /// The names and values of both headers. One with an empty value need not be sent.
    #[must_use]
    pub fn to_headers(&self) -> [(&'static str, String); 2] {
        let encode_secret = |secret: &MailboxSecret| HEXLOWER.encode(secret.expose());
        let counters = self.counters.iter().map(encode_secret).join(",");
        let passes = self.passes.iter().map(encode_pass).join(",");
        [(COUNTER_HEADER, counters), (PASS_HEADER, passes)]
    }
}

fn parse_pass(text: &str) -> Option<Pass> {
    let (key, signature) = text.split_once('.')?;
    Some(Pass {
        key: from_hex(key)?,
        signature: from_hex(signature)?,
    })
}

fn encode_pass(pass: &Pass) -> String {
    let key = HEXLOWER.encode(&pass.key);
    let signature = HEXLOWER.encode(&pass.signature);
    format!("{key}.{signature}")
}
