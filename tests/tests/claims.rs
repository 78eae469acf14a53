//! Tests for the security claims that need real processes. The others are in
//! `tests/sim/tests/claims`.

mod claims {
    mod binary;
    mod c13_no_plaintext_anywhere;
    mod c14_removed_and_rotated;
    mod on_postgres;
}
