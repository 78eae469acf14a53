//! A wrapper around `snow` that supplies our random source and our X25519.
//!
//! Ephemeral keys come from a stream whose seed mixes 32 random bytes with our static key, so a
//! weak generator alone does not reveal them. X25519 refuses an all-zero shared secret. Hash and
//! cipher are the RustCrypto ones that `snow` brings, which compile for a browser too.

use rand_core::CryptoRng;
use snow::{
    Builder, HandshakeState,
    params::{CipherChoice, DHChoice, HashChoice, NoiseParams},
    resolvers::{CryptoResolver, DefaultResolver},
    types::{Cipher, Dh, Hash, Random},
};
use zeroize::Zeroizing;

use crate::{
    identity::AgreementIdentity,
    key::{SecretKey, hmac32},
};

pub(crate) const DH_BYTES: usize = 32;
pub(crate) const TAG_BYTES: usize = 16;

/// The other side did not prove that it holds the expected keys. The cause is deliberately left
/// out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the handshake failed")]
pub struct HandshakeError;

/// Whether we are the initiator or the responder of a Noise handshake.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum NoiseRole {
    Initiator,
    Responder,
}

/// A Noise handshake with a psk. The peer's static key is either known already or sent in the
/// handshake.
pub(crate) struct Handshake(HandshakeState);

impl Handshake {
    /// Starts a handshake of this Noise pattern. `peer_static` is given if the pattern knows it
    /// beforehand.
    pub(crate) fn new(
        pattern: &'static str,
        role: NoiseRole,
        identity: &AgreementIdentity,
        peer_static: Option<&[u8; 32]>,
        psk: &SecretKey,
        prologue: &[u8],
        rng: &mut dyn CryptoRng,
    ) -> Result<Handshake, HandshakeError> {
        let private = identity.to_bytes();
        let seed = ephemeral_seed(&private, rng);
        Handshake::build(pattern, role, &private, seed, peer_static, psk, prologue)
    }

    /// A responder that only checks whether a first message is genuine. It must never answer.
    pub(crate) fn read_only_responder(
        pattern: &'static str,
        psk: &SecretKey,
        prologue: &[u8],
    ) -> Result<Handshake, HandshakeError> {
        // The key and the seed are dummies, since only the answer would use them.
        Handshake::build(
            pattern,
            NoiseRole::Responder,
            &[1; DH_BYTES],
            SecretKey::from_bytes([0; 32]),
            None,
            psk,
            prologue,
        )
    }

    /// Sets up `snow`'s handshake with our static key `private`, and the psk at position 0. Its
    /// ephemeral key is generated from `seed`.
    fn build(
        pattern: &'static str,
        role: NoiseRole,
        private: &[u8; DH_BYTES],
        seed: SecretKey,
        peer_static: Option<&[u8; 32]>,
        psk: &SecretKey,
        prologue: &[u8],
    ) -> Result<Handshake, HandshakeError> {
        let params: NoiseParams = pattern.parse().map_err(|_| HandshakeError)?;
        let mut builder = Builder::with_resolver(params, Box::new(Resolver { seed }))
            .local_private_key(private)
            .and_then(|builder| builder.psk(0, psk.expose()))
            .and_then(|builder| builder.prologue(prologue))
            .map_err(|_| HandshakeError)?;
        if let Some(peer_static) = peer_static {
            builder = builder
                .remote_public_key(peer_static)
                .map_err(|_| HandshakeError)?;
        }

        let state = match role {
            NoiseRole::Initiator => builder.build_initiator(),
            NoiseRole::Responder => builder.build_responder(),
        };
        state.map(Handshake).map_err(|_| HandshakeError)
    }

    /// Returns our next handshake message, which carries `payload`.
    pub(crate) fn write_message(&mut self, payload: &[u8]) -> Result<Vec<u8>, HandshakeError> {
        // A message has at most two keys (ephemeral and static) and two tags (static key and
        // payload).
        let mut message = vec![0; payload.len() + 2 * (DH_BYTES + TAG_BYTES)];
        let length = self
            .0
            .write_message(payload, &mut message)
            .map_err(|_| HandshakeError)?;
        message.truncate(length);
        Ok(message)
    }

    /// Processes the peer's next handshake message, and returns its payload.
    pub(crate) fn read_message(
        &mut self,
        message: &[u8],
    ) -> Result<Zeroizing<Vec<u8>>, HandshakeError> {
        let mut payload = Zeroizing::new(vec![0; message.len()]);
        let length = self
            .0
            .read_message(message, &mut payload)
            .map_err(|_| HandshakeError)?;
        payload.truncate(length);
        Ok(payload)
    }

    /// The other side's static key, once it was sent or if it was known.
    pub(crate) fn peer_static_key(&self) -> Option<[u8; 32]> {
        self.0
            .get_remote_static()
            .and_then(|key| key.try_into().ok())
    }

    /// Returns the keys that the handshake yields. Fails if a message is still outstanding.
    pub(crate) fn finish(mut self) -> Result<Split, HandshakeError> {
        if !self.0.is_handshake_finished() {
            return Err(HandshakeError);
        }

        let hash = self
            .0
            .get_handshake_hash()
            .try_into()
            .map_err(|_| HandshakeError)?;
        let (initiator_key, responder_key) = self.0.dangerously_get_raw_split();
        Ok(Split {
            from_initiator: SecretKey::from_bytes(initiator_key),
            from_responder: SecretKey::from_bytes(responder_key),
            hash,
        })
    }
}

/// The result of a handshake: a key for each direction, and the transcript hash.
pub(crate) struct Split {
    pub(crate) from_initiator: SecretKey,
    pub(crate) from_responder: SecretKey,
    /// The hash is public. It serves as context for derivations, and never as key material.
    pub(crate) hash: [u8; 32],
}

/// Derives the seed of a handshake's ephemeral key. It mixes fresh randomness with our static key,
/// so that a weak generator alone does not reveal it.
fn ephemeral_seed(private: &[u8; 32], rng: &mut dyn CryptoRng) -> SecretKey {
    let fresh = SecretKey::random(rng);
    SecretKey::from_hkdf(
        &[0; 32],
        &[fresh.expose(), private],
        &[b"allod/noise-dice/1"],
    )
}

struct Resolver {
    /// The seed of the random stream from which `snow` generates its ephemeral key.
    seed: SecretKey,
}

impl CryptoResolver for Resolver {
    fn resolve_rng(&self) -> Option<Box<dyn Random>> {
        Some(Box::new(SeededRng {
            seed: self.seed.duplicate(),
            block: 0,
        }))
    }

    fn resolve_dh(&self, choice: &DHChoice) -> Option<Box<dyn Dh>> {
        match choice {
            DHChoice::Curve25519 => Some(Box::new(X25519::default())),
            _ => None,
        }
    }

    fn resolve_hash(&self, choice: &HashChoice) -> Option<Box<dyn Hash>> {
        DefaultResolver.resolve_hash(choice)
    }

    fn resolve_cipher(&self, choice: &CipherChoice) -> Option<Box<dyn Cipher>> {
        DefaultResolver.resolve_cipher(choice)
    }
}

/// Block n of the stream is HMAC-SHA256(seed, n).
struct SeededRng {
    seed: SecretKey,
    block: u64,
}

impl Random for SeededRng {
    fn try_fill_bytes(&mut self, dest: &mut [u8]) -> Result<(), snow::Error> {
        for chunk in dest.chunks_mut(32) {
            let block = Zeroizing::new(hmac32(&self.seed, &[&self.block.to_le_bytes()]));
            chunk.copy_from_slice(&block[..chunk.len()]);
            self.block += 1;
        }
        Ok(())
    }
}

/// The default has no key: `snow` sets or generates one before it uses it.
#[derive(Default)]
struct X25519 {
    private: Zeroizing<[u8; DH_BYTES]>,
    public: [u8; DH_BYTES],
}

impl Dh for X25519 {
    fn name(&self) -> &'static str {
        "25519"
    }

    fn pub_len(&self) -> usize {
        DH_BYTES
    }

    fn priv_len(&self) -> usize {
        DH_BYTES
    }

    /// Sets the private key, and computes its public key.
    fn set(&mut self, privkey: &[u8]) {
        self.private.copy_from_slice(privkey);
        self.public = AgreementIdentity::from_bytes(&self.private).public();
    }

    fn generate(&mut self, rng: &mut dyn Random) -> Result<(), snow::Error> {
        let mut bytes = Zeroizing::new([0; DH_BYTES]);
        rng.try_fill_bytes(bytes.as_mut_slice())?;
        self.set(bytes.as_slice());
        Ok(())
    }

    fn pubkey(&self) -> &[u8] {
        &self.public
    }

    fn privkey(&self) -> &[u8] {
        self.private.as_slice()
    }

    /// Writes the Diffie-Hellman secret to the start of `out`. Fails if the peer's key has small
    /// order.
    fn dh(&self, pubkey: &[u8], out: &mut [u8]) -> Result<(), snow::Error> {
        // `snow` passes a buffer that is longer than the key.
        let peer_public = pubkey.first_chunk().ok_or(snow::Error::Dh)?;
        let shared = AgreementIdentity::from_bytes(&self.private)
            .dh(peer_public)
            .map_err(|_| snow::Error::Dh)?;
        out.get_mut(..DH_BYTES)
            .ok_or(snow::Error::Dh)?
            .copy_from_slice(shared.expose());
        Ok(())
    }
}

opaque_debug!(Handshake);

#[cfg(test)]
mod tests {
    use serde::Deserialize;

    use super::*;
    use crate::rng::{SeededRng as TestRng, StuckRng};

    #[derive(Deserialize)]
    struct Vectors {
        vectors: Vec<Vector>,
    }

    #[derive(Deserialize)]
    struct Vector {
        protocol_name: String,
        init_prologue: String,
        init_psks: Vec<String>,
        init_static: String,
        init_ephemeral: String,
        init_remote_static: String,
        resp_static: String,
        resp_ephemeral: String,
        resp_remote_static: String,
        handshake_hash: String,
        messages: Vec<Message>,
    }

    #[derive(Deserialize)]
    struct Message {
        payload: String,
        ciphertext: String,
    }

    #[test]
    fn cacophony_agrees_about_kk_with_a_psk() {
        let unhex = |text: &str| data_encoding::HEXLOWER.decode(text.as_bytes()).unwrap();
        let vectors: Vectors = serde_json::from_str(include_str!("../vectors/noise.json")).unwrap();
        let vector = &vectors.vectors[0];
        let psk: [u8; 32] = unhex(&vector.init_psks[0]).try_into().unwrap();
        let prologue = unhex(&vector.init_prologue);
        let side = |private: &str, ephemeral: &str, remote: &str, turn| {
            let private = unhex(private);
            let ephemeral = unhex(ephemeral);
            let remote = unhex(remote);
            let resolver = Box::new(Resolver {
                seed: SecretKey::from_bytes([0; 32]),
            });
            let builder = Builder::with_resolver(vector.protocol_name.parse().unwrap(), resolver)
                .local_private_key(&private)
                .and_then(|builder| builder.remote_public_key(&remote))
                .and_then(|builder| builder.psk(0, &psk))
                .and_then(|builder| builder.prologue(&prologue))
                .unwrap()
                .fixed_ephemeral_key_for_testing_only(&ephemeral);
            Handshake(match turn {
                NoiseRole::Initiator => builder.build_initiator().unwrap(),
                NoiseRole::Responder => builder.build_responder().unwrap(),
            })
        };
        let remote = &vector.init_remote_static;

        let mut first = side(
            &vector.init_static,
            &vector.init_ephemeral,
            remote,
            NoiseRole::Initiator,
        );
        let remote = &vector.resp_remote_static;
        let mut second = side(
            &vector.resp_static,
            &vector.resp_ephemeral,
            remote,
            NoiseRole::Responder,
        );

        for (index, message) in vector.messages[..2].iter().enumerate() {
            let (writer, reader) = if index == 0 {
                (&mut first, &mut second)
            } else {
                (&mut second, &mut first)
            };
            let written = writer.write_message(&unhex(&message.payload)).unwrap();
            assert_eq!(written, unhex(&message.ciphertext));
            assert_eq!(
                *reader.read_message(&written).unwrap(),
                unhex(&message.payload)
            );
        }

        let first = first.finish().unwrap();
        let second = second.finish().unwrap();
        assert_eq!(first.hash.as_slice(), unhex(&vector.handshake_hash));
        assert_eq!(
            first.from_initiator.expose(),
            second.from_initiator.expose()
        );
        assert_eq!(
            first.from_responder.expose(),
            second.from_responder.expose()
        );
    }

    #[test]
    fn a_public_key_of_small_order_ends_the_handshake() {
        let mut dh = X25519::default();
        dh.set(&[9; 32]);
        let mut out = [0; 32];
        assert!(matches!(dh.dh(&[0; 32], &mut out), Err(snow::Error::Dh)));
        assert!(matches!(dh.dh(&[9; 31], &mut out), Err(snow::Error::Dh)));
        assert!(dh.dh(&[9; 32], &mut out).is_ok());
    }

    #[test]
    fn ephemeral_keys_of_two_owners_differ_even_when_their_rngs_are_stuck() {
        let seed = |private| *ephemeral_seed(&[private; 32], &mut StuckRng).expose();
        assert_ne!(seed(1), seed(2));
        let mut rng = TestRng::new(1);
        assert_ne!(
            ephemeral_seed(&[1; 32], &mut rng).expose(),
            ephemeral_seed(&[1; 32], &mut rng).expose()
        );
    }

    #[test]
    fn the_stream_from_a_seed_does_not_repeat() {
        let mut rng = super::SeededRng {
            seed: SecretKey::from_bytes([1; 32]),
            block: 0,
        };
        let mut bytes = [0; 96];
        rng.try_fill_bytes(&mut bytes).unwrap();
        let mut after = [0; 32];
        rng.try_fill_bytes(&mut after).unwrap();
        assert!(bytes.chunks(32).all(|block| block != after));
        assert_ne!(bytes[..32], bytes[32..64]);
    }
}
