//! X-Wing, a hybrid key encapsulation that is secure if either ML-KEM-768 or X25519 is.
//!
//! A key pair serves one exchange, so [`XWingSecret::decapsulate`] consumes it. Only the seed is
//! stored, since the expanded key does not bind its ciphertexts. A foreign or modified ciphertext
//! is rejected implicitly: it yields another secret, and a later seal or MAC fails.

use rand_core::CryptoRng;
use x_wing::{
    Ciphertext, DecapsulationKeyRejectNonContrib, Decapsulator, Encapsulate, EncapsulationKey,
    KeyExport, TryDecapsulate,
};
use zeroize::{Zeroize, Zeroizing};

use crate::{identity::is_contributory, key::SecretKey};

/// The length of a public key.
pub const PUBLIC_BYTES: usize = x_wing::ENCAPSULATION_KEY_SIZE;
/// The length of a ciphertext.
pub const CIPHERTEXT_BYTES: usize = x_wing::CIPHERTEXT_SIZE;

/// The length of the X25519 half, which ends both a public key and a ciphertext.
const AGREEMENT_BYTES: usize = 32;

/// An invalid public key, or a key or ciphertext whose X25519 half has small order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("not an X-Wing key or ciphertext that can be used")]
pub struct BadXWing;

/// The seed of one X-Wing key pair.
pub struct XWingSecret(Zeroizing<[u8; 32]>);

impl XWingSecret {
    /// Generates a fresh key pair.
    pub fn generate(rng: &mut dyn CryptoRng) -> XWingSecret {
        let mut seed = Zeroizing::new([0; 32]);
        rng.fill_bytes(seed.as_mut_slice());
        XWingSecret(seed)
    }

    /// Restores a key pair from the seed that [`XWingSecret::to_bytes`] returned.
    pub fn from_bytes(seed: &[u8; 32]) -> XWingSecret {
        XWingSecret(Zeroizing::new(*seed))
    }

    /// The seed, to be sealed at rest.
    pub fn to_bytes(&self) -> Zeroizing<[u8; 32]> {
        self.0.clone()
    }

    /// The public key, to which the other side encapsulates.
    pub fn public(&self) -> [u8; PUBLIC_BYTES] {
        self.expand_seed().encapsulation_key().to_bytes().into()
    }

    /// Recovers the shared secret from a ciphertext. A ciphertext for another key yields a
    /// different secret and no error.
    ///
    /// # Errors
    /// [`BadXWing`] if the X25519 half has small order.
    pub fn decapsulate(self, ciphertext: &[u8; CIPHERTEXT_BYTES]) -> Result<SecretKey, BadXWing> {
        let ciphertext = Ciphertext::from(*ciphertext);
        let mut shared = self
            .expand_seed()
            .try_decapsulate(&ciphertext)
            .map_err(|_| BadXWing)?;
        let secret = SecretKey::from_bytes(shared.into());
        shared.as_mut_slice().zeroize();
        Ok(secret)
    }

    fn expand_seed(&self) -> DecapsulationKeyRejectNonContrib {
        DecapsulationKeyRejectNonContrib::from(*self.0)
    }
}

opaque_debug!(XWingSecret);

/// Generates a shared secret, and a ciphertext from which only the owner of `public` can recover
/// it.
///
/// # Errors
/// [`BadXWing`] if `public` is not canonical, or if its X25519 half has small order.
pub fn encapsulate(
    public: &[u8; PUBLIC_BYTES],
    rng: &mut dyn CryptoRng,
) -> Result<([u8; CIPHERTEXT_BYTES], SecretKey), BadXWing> {
    let key = parse_public_key(public)?;
    let (ciphertext, mut shared) = key.encapsulate_with_rng(rng);
    let secret = SecretKey::from_bytes(shared.into());
    shared.as_mut_slice().zeroize();
    Ok((ciphertext.into(), secret))
}

/// Whether [`encapsulate`] would accept this public key.
pub fn is_usable(public: &[u8; PUBLIC_BYTES]) -> bool {
    parse_public_key(public).is_ok()
}

/// Parses an X-Wing public key, and refuses one whose X25519 half has small order.
fn parse_public_key(public: &[u8; PUBLIC_BYTES]) -> Result<EncapsulationKey, BadXWing> {
    let (_, agreement) = public
        .split_last_chunk::<AGREEMENT_BYTES>()
        .ok_or(BadXWing)?;
    if !is_contributory(agreement) {
        return Err(BadXWing);
    }
    EncapsulationKey::try_from(public.as_slice()).map_err(|_| BadXWing)
}

#[cfg(test)]
mod tests {
    use serde::Deserialize;

    use super::*;
    use crate::rng::{FixedRng, SeededRng};

    #[derive(Deserialize)]
    struct Vectors {
        vectors: Vec<Vector>,
    }

    #[derive(Deserialize)]
    struct Vector {
        eseed: String,
        ss: String,
        sk: String,
        pk: String,
        ct: String,
    }

    #[test]
    fn the_draft_agrees() {
        let unhex = |text: &str| data_encoding::HEXLOWER.decode(text.as_bytes()).unwrap();
        let vectors: Vectors = serde_json::from_str(include_str!("../vectors/xwing.json")).unwrap();
        assert_eq!(vectors.vectors.len(), 3);

        for vector in vectors.vectors {
            let secret = XWingSecret::generate(&mut FixedRng(unhex(&vector.sk)));
            assert_eq!(secret.public().as_slice(), unhex(&vector.pk));
            let (ciphertext, shared) =
                encapsulate(&secret.public(), &mut FixedRng(unhex(&vector.eseed))).unwrap();
            assert_eq!(ciphertext.as_slice(), unhex(&vector.ct));
            assert_eq!(shared.expose().as_slice(), unhex(&vector.ss));
            assert_eq!(
                secret.decapsulate(&ciphertext).unwrap().expose(),
                shared.expose()
            );
        }
    }

    #[test]
    fn a_seed_comes_back_from_where_it_was_sealed() {
        let secret = XWingSecret::generate(&mut SeededRng::new(1));
        assert_eq!(
            XWingSecret::from_bytes(&secret.to_bytes()).public(),
            secret.public()
        );
        assert_eq!(format!("{secret:?}"), "XWingSecret(..)");
    }

    #[test]
    fn a_changed_ciphertext_or_another_key_yields_another_secret() {
        let mut rng = SeededRng::new(2);
        let secret = XWingSecret::generate(&mut rng);
        let seed = secret.to_bytes();
        let (ciphertext, shared) = encapsulate(&secret.public(), &mut rng).unwrap();
        for byte in (0..CIPHERTEXT_BYTES)
            .step_by(97)
            .chain([1088, CIPHERTEXT_BYTES - 1])
        {
            let mut broken = ciphertext;
            broken[byte] ^= 1;
            let other = XWingSecret::from_bytes(&seed).decapsulate(&broken).unwrap();
            assert_ne!(other.expose(), shared.expose(), "byte {byte}");
        }

        let other = XWingSecret::generate(&mut rng)
            .decapsulate(&ciphertext)
            .unwrap();
        assert_ne!(other.expose(), shared.expose());
    }

    #[test]
    fn halves_that_contribute_nothing_and_keys_that_are_not_canonical_are_refused() {
        let mut rng = SeededRng::new(3);
        let secret = XWingSecret::generate(&mut rng);
        let (mut ciphertext, _) = encapsulate(&secret.public(), &mut rng).unwrap();

        let mut public = secret.public();
        public[PUBLIC_BYTES - AGREEMENT_BYTES..].fill(0);
        assert_eq!(encapsulate(&public, &mut rng).err(), Some(BadXWing));
        assert!(!is_usable(&public) && is_usable(&secret.public()));

        // A coefficient of 4095 is not below ML-KEM's modulus of 3329.
        let mut public = secret.public();
        public[..2].fill(0xff);
        assert_eq!(encapsulate(&public, &mut rng).err(), Some(BadXWing));

        ciphertext[CIPHERTEXT_BYTES - AGREEMENT_BYTES..].fill(0);
        assert_eq!(secret.decapsulate(&ciphertext).err(), Some(BadXWing));
    }
}
