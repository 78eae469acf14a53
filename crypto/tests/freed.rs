//! Tests that freed memory holds no secrets.
//!
//! Freed memory can be read by its next user, or from a core dump.

#![allow(
    unsafe_code,
    reason = "an allocator is an unsafe trait; this one looks at what is given back, and passes every call on"
)]

use std::{
    alloc::{GlobalAlloc, Layout, System},
    cell::Cell,
    convert::Infallible,
    hint::black_box,
};

use allod_crypto::{
    Domain, Padding, Phrase, Protection, SecretKey, Vault, open,
    pairing::{BundleSecrets, DialAddress, Host, Invitation, Transport},
    seal, sha256,
};
use argon2::{Algorithm, Argon2, Block, Params, Version};
use rand_core::{TryCryptoRng, TryRng};

thread_local! {
    static WANTED: Cell<Option<[u8; 12]>> = const { Cell::new(None) };
    static FOUND: Cell<usize> = const { Cell::new(0) };
}

struct Looking;

// SAFETY: each call is forwarded to the system allocator. A block is inspected before it is freed,
// while this thread still owns it, and it is initialised because it was zeroed on allocation.
unsafe impl GlobalAlloc for Looking {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        // SAFETY: the caller upholds the same contract.
        unsafe { System.alloc_zeroed(layout) }
    }

    unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
        if let Ok(Some(wanted)) = WANTED.try_with(Cell::get) {
            // SAFETY: the block has the layout's size, and nobody else uses it.
            let bytes = unsafe { std::slice::from_raw_parts(pointer, layout.size()) };
            if bytes.windows(wanted.len()).any(|window| window == wanted) {
                let _ = FOUND.try_with(|found| found.set(found.get() + 1));
            }
        }
        // SAFETY: the caller upholds the same contract.
        unsafe { System.dealloc(pointer, layout) }
    }
}

#[global_allocator]
static LOOKING: Looking = Looking;

/// Counts the blocks freed during `work` that contain the first 12 bytes of `wanted`.
fn left_by<T>(wanted: &[u8], work: impl FnOnce() -> T) -> usize {
    FOUND.set(0);
    WANTED.set(Some(*wanted.first_chunk().expect("twelve bytes")));
    // The optimiser would otherwise leave out an allocation that nobody reads.
    drop(black_box(work()));
    WANTED.set(None);
    FOUND.get()
}

struct Counting(u8);

impl TryRng for Counting {
    type Error = Infallible;

    fn try_next_u32(&mut self) -> Result<u32, Infallible> {
        rand_core::utils::next_word_via_fill(self)
    }

    fn try_next_u64(&mut self) -> Result<u64, Infallible> {
        rand_core::utils::next_word_via_fill(self)
    }

    fn try_fill_bytes(&mut self, bytes: &mut [u8]) -> Result<(), Infallible> {
        for byte in bytes {
            self.0 = self.0.wrapping_add(1);
            *byte = self.0;
        }
        Ok(())
    }
}

impl TryCryptoRng for Counting {}

#[test]
fn what_is_left_behind_is_seen() {
    let secret = *b"0123456789ab";
    assert_eq!(left_by(&secret, || secret.to_vec()), 1);
    assert_eq!(left_by(&secret, || ()), 0);
}

#[test]
fn words_that_were_read_leave_nothing_behind() {
    let (_, phrase) = Vault::create(Protection::None, &mut Counting(0));
    let text = phrase.words().join(" ").to_ascii_uppercase();
    let wanted = text.to_ascii_lowercase();
    let left = left_by(&wanted.as_bytes()[40..], || {
        Phrase::parse(&text).map(|_| ())
    });
    assert_eq!(left, 0);
}

#[test]
fn an_invitation_that_was_written_or_read_leaves_nothing_behind() {
    let mut rng = Counting(0);
    let hash = BundleSecrets::generate(&mut rng).bundle().hash();
    let address = DialAddress {
        host: Host::Ip4([192, 0, 2, 1].into()),
        transport: Transport::Tcp,
        port: 4_001,
    };
    let invitation =
        Invitation::new(hash, vec![address], 1_795_000_000, &mut rng).expect("an invitation");
    let secret = SecretKey::from_bytes(invitation.to_bytes()[1..33].try_into().expect("32 bytes"));
    assert_eq!(left_by(secret.expose(), || invitation.to_bytes()), 0);

    let text = invitation.to_text();
    assert_eq!(left_by(&text.as_bytes()[12..], || invitation.to_text()), 0);
    assert_eq!(
        left_by(secret.expose(), || Invitation::parse(&text)
            .expect("it is whole")),
        0
    );
    assert_eq!(
        left_by(&text.as_bytes()[12..], || Invitation::find(&text)
            .expect("it is whole")),
        0
    );
}

#[test]
fn a_long_value_that_was_sealed_or_opened_leaves_nothing_behind() {
    let key = SecretKey::from_bytes([9; 32]);
    let mut rng = Counting(0);
    let long = b"a scanned letter".repeat(10_000);
    let mut sealed = Vec::new();
    let left = left_by(&long, || {
        sealed = seal(
            &key,
            Domain::Cell,
            b"place",
            &long,
            Padding::Padme,
            &mut rng,
        )
    });
    assert_eq!(left, 0);

    let left = left_by(&long, || {
        open(&key, Domain::Cell, b"place", &sealed, Padding::Padme).expect("it was sealed here")
    });
    assert_eq!(left, 0);
}

#[test]
fn a_vault_that_was_written_leaves_no_key_behind() {
    let (vault, _) = Vault::create(Protection::None, &mut Counting(0));
    assert_eq!(
        left_by(vault.index_key().expose(), || vault
            .to_bytes(&mut Counting(0))),
        0
    );
}

#[test]
fn a_passphrase_that_was_tried_leaves_nothing_of_the_work_behind() {
    let (vault, _) = Vault::create(Protection::None, &mut Counting(0));
    let clear = vault.to_bytes(&mut Counting(0));
    // This rebuilds the file with a passphrase at the minimum cost of 8 KiB, one pass and one lane.
    let cost = [8_u32, 1, 1];
    let salt = [7; 32];
    let slot = [
        &[1][..],
        cost.map(u32::to_le_bytes).as_flattened(),
        &salt,
        &[0; 107],
    ]
    .concat();
    let mut file = [&clear[..10], &slot, &clear[43..clear.len() - 32]].concat();
    let checksum = sha256(&[&file]);
    file.extend(checksum);
    let locked = Vault::read(&file).expect("it is whole");

    let params = Params::new(cost[0], cost[1], cost[2], Some(32)).expect("the least cost");
    let mut work = [Block::new(); 8];
    Argon2::new(Algorithm::Argon2id, Version::V0x13, params)
        .hash_password_into_with_memory(b"open sesame", &salt, &mut [0; 32], work.as_mut_slice())
        .expect("eight blocks are enough");
    // The key is a hash of Argon2's last block, so that block is as secret as the key.
    let last: &[u64] = work[7].as_ref();
    let last: Vec<u8> = last.iter().flat_map(|word| word.to_ne_bytes()).collect();
    assert_eq!(
        left_by(&last, || locked.unlock_passphrase(b"open sesame")),
        0
    );
}
