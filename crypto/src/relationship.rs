//! The secret that two paired nodes share, and the keys derived from it (`docs/protocol/core.md`
//! §7).
//!
//! ```text
//! pairing -> RS_0 -> KeySchedule of generation 0 -- rekey --> RS_1 -> KeySchedule of generation 1 -> ...
//! ```
//!
//! [`RelationshipSecret::into_key_schedule`] consumes the secret, so it is wiped once its keys are
//! derived. The next secret depends on both the rekey key and two fresh X-Wing secrets. This shuts
//! out a thief who copied a state and then only listens.

use crate::{
    chain::ChainValue,
    key::{SecretKey, sha256},
};

/// Our role in the pairing. It never changes, and decides for example who starts a rekey.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Role {
    /// The side that showed the invitation.
    Inviter,
    /// The side that scanned it.
    Scanner,
}

impl Role {
    /// The peer's role.
    pub fn other(self) -> Role {
        match self {
            Role::Inviter => Role::Scanner,
            Role::Scanner => Role::Inviter,
        }
    }

    /// The byte that stands for the role in everything hashed or signed.
    pub fn byte(self) -> u8 {
        match self {
            Role::Inviter => 1,
            Role::Scanner => 2,
        }
    }
}

/// The secret (RS) of one generation. It exists only until its keys are derived.
pub struct RelationshipSecret(SecretKey);

/// The keys of one generation.
#[derive(Debug)]
pub struct KeySchedule {
    /// The pre-shared key (psk) of this generation's sessions.
    pub session_psk: SecretKey,
    /// The salt of the next generation's secret.
    pub rekey_key: SecretKey,
    /// The first chain value of the inviter's log in this generation.
    pub chain_inviter: ChainValue,
    /// The first chain value of the scanner's log in this generation.
    pub chain_scanner: ChainValue,
    /// The key for the tags of gossip hints.
    pub hint_key: SecretKey,
    /// The psk of a session after a restore. Only that of generation 0 is used, because it is in
    /// every backup.
    pub restore_psk: SecretKey,
    /// Seals the names that both sides send with the last messages of a pairing.
    pub profile_key: SecretKey,
    /// Seals the relayed messages for the peer (`docs/protocol/reach.md` §27.4).
    pub forward_key: SecretKey,
    /// The MAC key with which the inviter proves that it derived the same secret.
    pub confirm_inviter: SecretKey,
    /// The corresponding MAC key of the scanner.
    pub confirm_scanner: SecretKey,
}

impl RelationshipSecret {
    pub(crate) fn from_key(key: SecretKey) -> RelationshipSecret {
        RelationshipSecret(key)
    }

    /// Derives the secret of the next generation (`docs/protocol/key-changes.md` §7.1).
    /// `for_inviter` was encapsulated to the inviter's fresh X-Wing key, and `for_scanner` to the
    /// scanner's. `context` is the exact transcript of the rotation.
    pub fn next(
        rekey_key: &SecretKey,
        for_inviter: SecretKey,
        for_scanner: SecretKey,
        context: &[u8],
    ) -> RelationshipSecret {
        RelationshipSecret(SecretKey::from_hkdf(
            rekey_key.expose(),
            &[for_inviter.expose(), for_scanner.expose()],
            &[b"allod/rs-next/1", &sha256(&[context])],
        ))
    }

    /// The secret with which a relationship resumes after a restore. It is derived from the restore
    /// psk of the pairing and the first chain values of both new logs. `context` names the two
    /// logs, the inviter's first.
    pub fn resumed(
        restore_psk: &SecretKey,
        inviter: &ChainValue,
        scanner: &ChainValue,
        context: &[u8],
    ) -> RelationshipSecret {
        RelationshipSecret(SecretKey::from_hkdf(
            restore_psk.expose(),
            &[inviter.to_bytes().as_slice(), scanner.to_bytes().as_slice()],
            &[b"allod/rs-resumed/1", context],
        ))
    }

    /// Derives all keys of this generation, and wipes the secret.
    pub fn into_key_schedule(self) -> KeySchedule {
        KeySchedule {
            session_psk: self.0.derive(b"allod/rs/session-psk/1"),
            rekey_key: self.0.derive(b"allod/rs/rekey/1"),
            chain_inviter: ChainValue::from_key(self.0.derive(b"allod/rs/chain-inviter/1")),
            chain_scanner: ChainValue::from_key(self.0.derive(b"allod/rs/chain-scanner/1")),
            hint_key: self.0.derive(b"allod/rs/hint/1"),
            restore_psk: self.0.derive(b"allod/rs/restore-psk/1"),
            profile_key: self.0.derive(b"allod/rs/profile/1"),
            forward_key: self.0.derive(b"allod/rs/forward/1"),
            confirm_inviter: self.confirm_key(Role::Inviter),
            confirm_scanner: self.confirm_key(Role::Scanner),
        }
    }

    /// The MAC key with which the side of this role proves that it derived this secret.
    pub(crate) fn confirm_key(&self, role: Role) -> SecretKey {
        self.0.derive(match role {
            Role::Inviter => b"allod/rs/confirm-inviter/1",
            Role::Scanner => b"allod/rs/confirm-scanner/1",
        })
    }
}

impl KeySchedule {
    /// The first chain value of the log that the side with this role writes.
    pub fn chain_of(&self, role: Role) -> &ChainValue {
        match role {
            Role::Inviter => &self.chain_inviter,
            Role::Scanner => &self.chain_scanner,
        }
    }
}

opaque_debug!(RelationshipSecret);

#[cfg(test)]
mod tests {
    use super::*;

    fn bytes_of(keys: &KeySchedule) -> [[u8; 32]; 10] {
        [
            *keys.session_psk.expose(),
            *keys.rekey_key.expose(),
            *keys.chain_inviter.to_bytes(),
            *keys.chain_scanner.to_bytes(),
            *keys.hint_key.expose(),
            *keys.restore_psk.expose(),
            *keys.profile_key.expose(),
            *keys.forward_key.expose(),
            *keys.confirm_inviter.expose(),
            *keys.confirm_scanner.expose(),
        ]
    }

    fn next(rekey: u8, for_inviter: u8, for_scanner: u8, context: &[u8]) -> KeySchedule {
        let key = |byte| SecretKey::from_bytes([byte; 32]);
        RelationshipSecret::next(&key(rekey), key(for_inviter), key(for_scanner), context)
            .into_key_schedule()
    }

    #[test]
    fn each_key_of_a_generation_is_its_own() {
        let mut keys = bytes_of(&next(1, 2, 3, b"said"));
        keys.sort_unstable();
        assert!(keys.windows(2).all(|pair| pair[0] != pair[1]));
    }

    #[test]
    fn the_next_generation_depends_on_every_part() {
        let base = bytes_of(&next(1, 2, 3, b"said"));
        assert_eq!(base, bytes_of(&next(1, 2, 3, b"said")));
        let others = [
            next(9, 2, 3, b"said"),
            next(1, 9, 3, b"said"),
            next(1, 2, 9, b"said"),
            next(1, 2, 3, b"sai"),
        ];
        for other in others
            .iter()
            .map(bytes_of)
            .chain([bytes_of(&next(1, 3, 2, b"said"))])
        {
            assert!(base.iter().zip(other).all(|(a, b)| *a != b));
        }
    }

    #[test]
    fn the_secret_after_a_restore_depends_on_every_part() {
        let resumed = |psk, inviter, scanner, context: &[u8]| {
            let psk = SecretKey::from_bytes([psk; 32]);
            let chain = |byte| ChainValue::from_bytes([byte; 32]);
            bytes_of(
                &RelationshipSecret::resumed(&psk, &chain(inviter), &chain(scanner), context)
                    .into_key_schedule(),
            )
        };
        let base = resumed(1, 2, 3, b"logs");
        assert_eq!(base, resumed(1, 2, 3, b"logs"));

        let others = [
            resumed(9, 2, 3, b"logs"),
            resumed(1, 9, 3, b"logs"),
            resumed(1, 2, 9, b"logs"),
        ];
        for other in others
            .into_iter()
            .chain([resumed(1, 3, 2, b"logs"), resumed(1, 2, 3, b"log")])
        {
            assert!(base.iter().zip(other).all(|(a, b)| *a != b));
        }
        assert!(
            base.iter()
                .zip(bytes_of(&next(1, 2, 3, b"logs")))
                .all(|(a, b)| *a != b)
        );
    }

    #[test]
    fn roles_name_their_keys_and_bytes() {
        let keys = next(1, 2, 3, b"said");
        assert_eq!(
            *keys.chain_of(Role::Inviter).to_bytes(),
            *keys.chain_inviter.to_bytes()
        );
        assert_eq!(
            *keys.chain_of(Role::Scanner).to_bytes(),
            *keys.chain_scanner.to_bytes()
        );

        for role in [Role::Inviter, Role::Scanner] {
            assert_eq!(role.other().other(), role);
        }
        assert_eq!([Role::Inviter, Role::Scanner].map(Role::byte), [1, 2]);
    }
}
