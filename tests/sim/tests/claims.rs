//! Tests for each security claim of the design, which fail when its defence is removed
//! (`tests/mutants`).
//!
//! The claims that need real processes are in `tests/tests/claims`.

mod claims {
    mod c01_granted_and_no_more;
    mod c02_sealed_for_one_key;
    mod c03_cell_binding;
    mod c04_nothing_after_a_revocation;
    mod c05_others_untouched;
    mod c06_acknowledged_revocations_stay;
    mod c07_no_rollback;
    mod c08_single_use_pairing;
    mod c09_no_misbinding;
    mod c11_canonical_encoding;
    mod c12_unlinkability;
    mod c15_junk_hints;
    mod counting_allocator;
}
