//! The proofs of allowances that a relay has verified, which it keeps in memory.

use std::collections::HashMap;

use allod_runtime::relay::allowance_proof::AllowanceProof;

/// The last proof that was verified for each key with an allowance. A company shows the same one
/// with every call of a day.
#[derive(Default)]
pub(super) struct VerifiedProofs(pub(super) HashMap<[u8; 32], AllowanceProof>);
