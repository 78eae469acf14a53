//! The key agreement of an opening, by which a customer begins a relationship with a company that
//! may be offline (`docs/protocol/counter-codes.md` §6.5).
//!
//! ```text
//! c      = SHA256("allod/prekey/1" ‖ card key ‖ prekey)        ct, ss = X-Wing to the prekey
//! hello  = her Ed25519 key:32 ‖ her X25519 key:32 ‖ greeting
//! header = c[..16] ‖ ct ‖ seal(HKDF(c, ss, "allod/hello/1"), hello)
//! tag    = SHA256("allod/tag/2" ‖ c ‖ ct ‖ hello)              RS = HKDF(tag, ss, "allod/rs/2")
//! ```
//!
//! The company publishes a [`Prekey`] in a signed card. It holds the company's two keys of the
//! coming relationship, so the customer has everything at once, and needs no answer before she
//! lends. A header can be replayed, so the company must take each ciphertext only once.

use rand_core::CryptoRng;
use zeroize::Zeroizing;

use super::PairingRefused;
use crate::{
    identity::{AgreementIdentity, SigningIdentity, VerifyKey, is_contributory},
    key::{SecretKey, hkdf, sha256},
    reader::Reader,
    relationship::RelationshipSecret,
    seal::{Aad, Domain, Padding, open, seal},
    xwing,
    xwing::{CIPHERTEXT_BYTES, PUBLIC_BYTES, XWingSecret},
};

/// The public keys to which a company's new customers open their relationships for one day.
#[derive(Clone, PartialEq, Eq)]
pub struct Prekey {
    /// The company's Ed25519 key in these relationships.
    pub verify_key: VerifyKey,
    /// Its static X25519 key in their sessions.
    pub agreement: [u8; 32],
    xwing_public: [u8; PUBLIC_BYTES],
}

impl Prekey {
    /// Parses the output of [`Self::to_bytes`].
    ///
    /// # Errors
    /// [`PairingRefused`] if the length is wrong, or a key is unusable.
    pub fn from_bytes(bytes: &[u8]) -> Result<Prekey, PairingRefused> {
        let mut reader = Reader {
            rest: bytes,
            error: PairingRefused::NotGenuine,
        };
        let prekey = Prekey {
            verify_key: VerifyKey::from_bytes(reader.array()?),
            agreement: reader.array()?,
            xwing_public: reader.array()?,
        };
        reader.expect_end()?;

        let is_usable = prekey.verify_key.is_usable()
            && is_contributory(&prekey.agreement)
            && xwing::is_usable(&prekey.xwing_public);
        if is_usable {
            Ok(prekey)
        } else {
            Err(PairingRefused::NotGenuine)
        }
    }

    /// Encodes it as `Ed25519 key:32 ‖ X25519 key:32 ‖ X-Wing key:1216`.
    pub fn to_bytes(&self) -> Vec<u8> {
        let parts: [&[u8]; 3] = [
            self.verify_key.as_bytes(),
            &self.agreement,
            &self.xwing_public,
        ];
        parts.concat()
    }

    /// The name by which a header calls this prekey in a card of `card_key`.
    pub fn name(&self, card_key: &[u8; 32]) -> [u8; 16] {
        first_half(&self.hash(card_key))
    }

    /// Makes the header of an opening to this prekey, which a card of `card_key` has published.
    /// Only the prekey's owner can read the customer's keys and her `greeting` in it.
    pub fn begin_opening(
        &self,
        card_key: &[u8; 32],
        hello: &Hello,
        rng: &mut dyn CryptoRng,
    ) -> (Vec<u8>, Agreed) {
        let (ciphertext, shared) =
            xwing::encapsulate(&self.xwing_public, rng).expect("a prekey's keys are usable");
        let prekey_hash = self.hash(card_key);
        let plain = hello.to_bytes();

        let (key, aad) = hello_key_and_aad(&prekey_hash, &ciphertext, &shared);
        let sealed = seal(
            &key,
            Domain::PairingMessage,
            &aad,
            &plain,
            Padding::Padme,
            rng,
        );

        let header = [&prekey_hash[..16], &ciphertext, &sealed].concat();
        let agreed = Agreed::derive(&prekey_hash, &ciphertext, &shared, &plain);
        (header, agreed)
    }

    /// The card key is bound in, so that another company can't pass this prekey off as its own.
    fn hash(&self, card_key: &[u8; 32]) -> [u8; 32] {
        sha256(&[b"allod/prekey/1", card_key, &self.to_bytes()])
    }
}

/// The secret keys behind a [`Prekey`].
pub struct PrekeySecrets {
    /// The company's signing key in the relationships that are opened to it.
    pub signing: SigningIdentity,
    /// Its static key in their sessions.
    pub agreement: AgreementIdentity,
    xwing: XWingSecret,
}

impl PrekeySecrets {
    /// Derives the three keys from one seed. None of them reveals the seed or another key.
    pub fn from_seed(seed: &SecretKey) -> PrekeySecrets {
        PrekeySecrets {
            signing: SigningIdentity::from_bytes(seed.derive(b"allod/prekey/signing/1").expose()),
            agreement: AgreementIdentity::from_bytes(
                seed.derive(b"allod/prekey/static/1").expose(),
            ),
            xwing: XWingSecret::from_bytes(seed.derive(b"allod/prekey/x-wing/1").expose()),
        }
    }

    /// The public half, which a card holds.
    pub fn public(&self) -> Prekey {
        Prekey {
            verify_key: self.signing.public(),
            agreement: self.agreement.public(),
            xwing_public: self.xwing.public(),
        }
    }

    /// Opens a header that was made to this prekey in a card of `card_key`.
    ///
    /// # Errors
    /// [`PairingRefused`] if it does not open, or if the customer's keys are unusable or are ours.
    pub fn open_header(
        &self,
        card_key: &[u8; 32],
        header: &Header<'_>,
    ) -> Result<(Hello, Agreed), PairingRefused> {
        let prekey = self.public();
        let prekey_hash = prekey.hash(card_key);
        let shared = XWingSecret::from_bytes(&self.xwing.to_bytes())
            .decapsulate(header.ciphertext)
            .map_err(|_| PairingRefused::NotGenuine)?;

        let (key, aad) = hello_key_and_aad(&prekey_hash, header.ciphertext, &shared);
        let plain = open(
            &key,
            Domain::PairingMessage,
            &aad,
            header.sealed,
            Padding::Padme,
        )
        .map_err(|_| PairingRefused::NotGenuine)?;

        let hello = Hello::from_bytes(&plain)?;
        if hello.verify_key == prekey.verify_key || hello.agreement == prekey.agreement {
            return Err(PairingRefused::NotGenuine);
        }
        let agreed = Agreed::derive(&prekey_hash, header.ciphertext, &shared, &plain);
        Ok((hello, agreed))
    }
}

/// What a customer says in the header of her opening.
pub struct Hello {
    /// Her Ed25519 key in the relationship.
    pub verify_key: VerifyKey,
    /// Her static X25519 key in its sessions.
    pub agreement: [u8; 32],
    /// Bytes of the caller's choice.
    pub greeting: Vec<u8>,
}

impl Hello {
    fn from_bytes(bytes: &[u8]) -> Result<Hello, PairingRefused> {
        let mut reader = Reader {
            rest: bytes,
            error: PairingRefused::NotGenuine,
        };
        let verify_key = VerifyKey::from_bytes(reader.array()?);
        let agreement = reader.array()?;
        if !verify_key.is_usable() || !is_contributory(&agreement) {
            return Err(PairingRefused::NotGenuine);
        }

        Ok(Hello {
            verify_key,
            agreement,
            greeting: reader.rest.to_vec(),
        })
    }

    fn to_bytes(&self) -> Zeroizing<Vec<u8>> {
        let parts: [&[u8]; 3] = [self.verify_key.as_bytes(), &self.agreement, &self.greeting];
        Zeroizing::new(parts.concat())
    }
}

/// The parts of a header that anybody can read.
pub struct Header<'a> {
    /// The name of the prekey that it was made to.
    pub prekey: [u8; 16],
    ciphertext: &'a [u8; CIPHERTEXT_BYTES],
    sealed: &'a [u8],
}

impl<'a> Header<'a> {
    /// Splits a header into its parts. `None` if it is too short.
    pub fn parse(bytes: &'a [u8]) -> Option<Header<'a>> {
        let (prekey, rest) = bytes.split_first_chunk()?;
        let (ciphertext, sealed) = rest.split_first_chunk()?;
        Some(Header {
            prekey: *prekey,
            ciphertext,
            sealed,
        })
    }

    /// Names the opening. Two headers with one name can open only one relationship.
    pub fn name(&self) -> [u8; 16] {
        first_half(&sha256(&[self.ciphertext]))
    }
}

/// What both sides derive from an opening.
pub struct Agreed {
    /// The secret of generation 0.
    pub secret: RelationshipSecret,
    /// Names the relationship in every AAD.
    pub tag: [u8; 32],
    /// The ids of the company, which has the inviter's role.
    pub inviter: SideIds,
    /// The ids of the customer, who has the scanner's role.
    pub scanner: SideIds,
}

/// The ids of one side of a relationship that an opening began.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SideIds {
    /// The id by which the other side calls it.
    pub route_id: [u8; 16],
    /// The id of its first log.
    pub log_id: [u8; 16],
}

impl Agreed {
    fn derive(
        prekey_hash: &[u8; 32],
        ciphertext: &[u8],
        shared: &SecretKey,
        hello: &[u8],
    ) -> Agreed {
        let tag = sha256(&[b"allod/tag/2", prekey_hash, ciphertext, hello]);
        let secret = SecretKey::from_hkdf(&tag, &[shared.expose()], &[b"allod/rs/2"]);

        let mut ids = [[0; 16]; 4];
        hkdf(
            &[0; 32],
            &[secret.expose()],
            &[b"allod/rs/ids/1"],
            ids.as_flattened_mut(),
        );
        let [inviter_route, inviter_log, scanner_route, scanner_log] = ids;

        Agreed {
            secret: RelationshipSecret::from_key(secret),
            tag,
            inviter: SideIds {
                route_id: inviter_route,
                log_id: inviter_log,
            },
            scanner: SideIds {
                route_id: scanner_route,
                log_id: scanner_log,
            },
        }
    }
}

fn hello_key_and_aad(
    prekey_hash: &[u8; 32],
    ciphertext: &[u8],
    shared: &SecretKey,
) -> (SecretKey, Vec<u8>) {
    (
        SecretKey::from_hkdf(prekey_hash, &[shared.expose()], &[b"allod/hello/1"]),
        Aad::new(b"hello").hash(&sha256(&[ciphertext])).finish(),
    )
}

fn first_half(hash: &[u8; 32]) -> [u8; 16] {
    *hash.first_chunk().expect("a hash has 32 bytes")
}

opaque_debug!(Prekey, PrekeySecrets, Hello, Agreed);
