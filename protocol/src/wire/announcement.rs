//! Announcements, by which a node tells its peers on a local network where it listens
//! (`docs/protocol/connections.md` §7.7).
//!
//! Everybody on that network can read one, so it has a fixed number of sealed entries of a fixed
//! size. Each entry is for one audience, and is bound to the host and to the time. A company also
//! signs its entries, since everybody who has seen its code has their key.

use std::{net::IpAddr, time::Duration};

use allod_crypto::{
    Aad, CryptoRng, Domain, Padding, Role, SecretKey, SigningIdentity, VerifyKey, open,
    pairing::fingerprint, seal, sha256,
};

use crate::model::{local_network::LocalListener, time::Timestamp};

/// The entries of every announcement. More would not fit into one packet.
pub const ENTRIES: usize = 4;
/// How far an entry's time may be from ours. An entry is sent as soon as it is made, so this only
/// allows for clocks that differ.
const TIME_TOLERANCE: Duration = Duration::from_secs(600);
const SIGNATURE_DOMAIN: &str = "allod/announcement/1";
/// The time, the two ports and the hash of the listener's key.
const STATEMENT_BYTES: usize = 8 + 2 + 2 + 16;
/// A company's key and its signature. A person has zeros there.
const PROOF_BYTES: usize = 32 + 64;

/// What a node publishes for one of its addresses.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Announcement {
    /// The address.
    pub host: IpAddr,
    /// The sealed entries.
    pub entries: Vec<Vec<u8>>,
}

/// The key of one node's entries for one audience.
#[derive(Debug)]
pub struct AnnouncementKey {
    key: SecretKey,
    /// The fingerprint of the company key that must have signed.
    company: Option<[u8; 16]>,
}

/// One audience of our announcement, with what we need to write its entry.
pub enum Audience {
    /// All who know this key of our company, from a relationship or from a counter code.
    Customers(SigningIdentity),
    /// The one person who shares this key with us.
    Person(AnnouncementKey),
}

impl Announcement {
    /// Announces a listener to the first [`ENTRIES`] audiences. Entries that nobody can open fill
    /// the other places.
    #[must_use]
    pub fn new(
        listener: &LocalListener,
        audiences: &[Audience],
        now: Timestamp,
        rng: &mut dyn CryptoRng,
    ) -> Self {
        let mut entries = Vec::new();
        for index in 0..ENTRIES {
            let nobody = Audience::Person(AnnouncementKey {
                key: SecretKey::random(rng),
                company: None,
            });
            let audience = audiences.get(index).unwrap_or(&nobody);
            entries.push(audience.seal(listener, now, rng));
        }

        // The nonces decide the order, so an entry's place says nothing about the others.
        entries.sort();
        Self {
            host: listener.host,
            entries,
        }
    }

    /// The listener that a fresh and genuine entry under this key names, if there is one.
    #[must_use]
    pub fn open(&self, key: &AnnouncementKey, now: Timestamp) -> Option<LocalListener> {
        self.entries
            .iter()
            .take(ENTRIES)
            .find_map(|entry| key.open(self.host, entry, now))
    }
}

impl AnnouncementKey {
    /// The key of a company's entries, from the fingerprint of its company key.
    #[must_use]
    pub fn of_company(fingerprint: [u8; 16]) -> Self {
        let key = sha256(&[b"allod/announcement/company/1", &fingerprint]);
        Self {
            key: SecretKey::from_bytes(key),
            company: Some(fingerprint),
        }
    }

    /// The key of the entries that the person with the pairing role `writer` makes for one peer. It
    /// comes from the restore psk, so it outlasts changes of keys and restores.
    #[must_use]
    pub fn of_person(restore_psk: &SecretKey, writer: Role) -> Self {
        Self {
            key: restore_psk.derive_parts(&[b"allod/announcement/person/1", &[writer.byte()]]),
            company: None,
        }
    }

    fn seal(&self, host: IpAddr, plaintext: &[u8], rng: &mut dyn CryptoRng) -> Vec<u8> {
        seal(
            &self.key,
            Domain::PairingMessage,
            &aad(host),
            plaintext,
            Padding::None,
            rng,
        )
    }

    fn open(&self, host: IpAddr, entry: &[u8], now: Timestamp) -> Option<LocalListener> {
        let aad = aad(host);
        let plaintext = open(
            &self.key,
            Domain::PairingMessage,
            &aad,
            entry,
            Padding::None,
        )
        .ok()?;
        let (statement, proof) = plaintext.split_first_chunk::<STATEMENT_BYTES>()?;
        let proof: &[u8; PROOF_BYTES] = proof.try_into().ok()?;

        let (at, rest) = statement.split_first_chunk()?;
        let at = Timestamp::from_millis(u64::from_le_bytes(*at));
        let is_fresh = now.since(at).max(at.since(now)) <= TIME_TOLERANCE;
        if !is_fresh || !self.is_proof_valid(&[&aad[..], statement].concat(), proof) {
            return None;
        }

        let (tcp_port, rest) = rest.split_first_chunk()?;
        let (quic_port, key_hash) = rest.split_first_chunk()?;
        Some(LocalListener {
            host,
            tcp_port: u16::from_le_bytes(*tcp_port),
            quic_port: u16::from_le_bytes(*quic_port),
            key_hash: key_hash.try_into().ok()?,
        })
    }

    /// Whether the expected company has signed these bytes. A person's entry needs no signature,
    /// since only its writer and its reader have the key.
    fn is_proof_valid(&self, signed: &[u8], proof: &[u8; PROOF_BYTES]) -> bool {
        let Some(company) = self.company else {
            return *proof == [0; PROOF_BYTES];
        };
        let (Some(key), Some(signature)) = (proof.first_chunk(), proof.last_chunk()) else {
            return false;
        };

        fingerprint(key) == company
            && VerifyKey::from_bytes(*key)
                .verify(SIGNATURE_DOMAIN, signed, signature)
                .is_ok()
    }
}

impl Audience {
    fn seal(&self, listener: &LocalListener, now: Timestamp, rng: &mut dyn CryptoRng) -> Vec<u8> {
        let mut plaintext = Vec::new();
        plaintext.extend(now.as_millis().to_le_bytes());
        plaintext.extend(listener.tcp_port.to_le_bytes());
        plaintext.extend(listener.quic_port.to_le_bytes());
        plaintext.extend(listener.key_hash);

        match self {
            Self::Customers(signer) => {
                let signed = [&aad(listener.host)[..], &plaintext].concat();
                let public = signer.public().to_bytes();
                plaintext.extend(public);
                plaintext.extend(signer.sign(SIGNATURE_DOMAIN, &signed));
                let key = AnnouncementKey::of_company(fingerprint(&public));
                key.seal(listener.host, &plaintext, rng)
            }
            Self::Person(key) => {
                plaintext.extend([0; PROOF_BYTES]);
                key.seal(listener.host, &plaintext, rng)
            }
        }
    }
}

fn aad(host: IpAddr) -> Vec<u8> {
    let aad = Aad::new(b"announcement");
    match host {
        IpAddr::V4(host) => aad.bytes(&host.octets()).finish(),
        IpAddr::V6(host) => aad.bytes(&host.octets()).finish(),
    }
}
