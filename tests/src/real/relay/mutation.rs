//! Random mutations of a frame.

use super::super::rng::TestRng;

/// A frame with flipped bits, a part removed or added, a changed number, or the end of another
/// frame.
#[must_use]
pub fn changed(rng: &mut TestRng, mut bytes: Vec<u8>, other: &[u8]) -> Vec<u8> {
    if bytes.is_empty() {
        return vec![0];
    }

    let at = rng.index(bytes.len());
    match rng.below(8) {
        0..=2 => bytes[at] ^= 1 << rng.below(8),
        3 => bytes.push(low(rng)),
        4 => bytes.truncate(at),
        // The counter, the session and the kind are at the front.
        5 => {
            let near = rng.index(bytes.len().min(40));
            bytes[near] = low(rng);
        }
        6 => {
            bytes.truncate(at);
            bytes.extend_from_slice(&other[at.min(other.len())..]);
        }
        _ => {
            let end = (at + 8).min(bytes.len());
            let fill = if rng.one_in(2) { 0 } else { 0xff };
            bytes[at..end].fill(fill);
        }
    }
    bytes
}

fn low(rng: &mut TestRng) -> u8 {
    u8::try_from(rng.below(256)).expect("a byte")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nearly_every_change_changes_something() {
        let mut rng = TestRng::seeded(1);
        let frame: Vec<u8> = (0..200u8).collect();
        let other = vec![7; 90];
        let same = (0..1_000)
            .filter(|_| changed(&mut rng, frame.clone(), &other) == frame)
            .count();
        assert!(same < 40, "{same} of 1000");
        assert_eq!(changed(&mut rng, Vec::new(), &other), [0]);
    }
}
