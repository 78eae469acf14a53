//! Stable sorts that add little to the phone's download.
//!
//! The standard sort is compiled anew for each comparison, at about 3 KB each. In a phone's build
//! these methods share one sort of positions. On a computer they are the standard ones.

use std::cmp::Ordering;

use super::target::IS_PHONE_BUILD;

/// The sorts of a slice for code that a phone runs. Each gives the same order as the standard
/// method of that name.
pub trait CompactSort<T> {
    /// See [`slice::sort`].
    fn compact_sort(&mut self)
    where
        T: Ord;

    /// See [`slice::sort_by`].
    fn compact_sort_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    /// See [`slice::sort_by_key`].
    fn compact_sort_by_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K);

    /// See [`slice::sort_by_cached_key`].
    fn compact_sort_by_cached_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K);
}

impl<T> CompactSort<T> for [T] {
    fn compact_sort(&mut self)
    where
        T: Ord,
    {
        self.compact_sort_by(T::cmp);
    }

    fn compact_sort_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering) {
        if IS_PHONE_BUILD {
            let positions = sorted_positions(self, compare);
            rearrange(self, positions);
        } else {
            self.sort_by(compare);
        }
    }

    fn compact_sort_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        self.compact_sort_by(|one, other| key(one).cmp(&key(other)));
    }

    fn compact_sort_by_cached_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K) {
        if IS_PHONE_BUILD {
            let keys: Vec<K> = self.iter().map(key).collect();
            rearrange(self, sorted_positions(&keys, K::cmp));
        } else {
            self.sort_by_cached_key(key);
        }
    }
}

/// The positions of the items, in the order that a stable sort gives those.
fn sorted_positions<T>(items: &[T], mut compare: impl FnMut(&T, &T) -> Ordering) -> Vec<usize> {
    /// It is not generic, so it is compiled once.
    fn sort(count: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
        let mut positions: Vec<usize> = (0..count).collect();
        positions.sort_by(|one, other| compare(*one, *other));
        positions
    }

    sort(items.len(), &mut |one, other| {
        compare(&items[one], &items[other])
    })
}

/// Moves the item at `sources[place]` to each `place`.
fn rearrange<T>(items: &mut [T], sources: Vec<usize>) {
    /// It is not generic, so it is compiled once.
    fn swap_all(mut sources: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
        for place in 0..sources.len() {
            // An item that stood before this place was swapped away, to where its entry points.
            let mut source = sources[place];
            while source < place {
                source = sources[source];
            }
            sources[place] = source;
            swap(place, source);
        }
    }

    swap_all(sources, &mut |one, other| items.swap(one, other));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_phone_sorts_each_short_list_as_the_standard_sort_does() {
        let compare = |one: &(u32, u32), other: &(u32, u32)| one.0.cmp(&other.0);
        for length in 0..=6 {
            // The digits of a number are the keys. An item's first place shows whether it is stable.
            for number in 0..u32::pow(length, length) {
                let item = |place| (number / length.pow(place) % length, place);
                let mut items: Vec<_> = (0..length).map(item).collect();
                let mut expected = items.clone();
                expected.sort_by(compare);

                let positions = sorted_positions(&items, compare);
                rearrange(&mut items, positions);
                assert_eq!(items, expected);
            }
        }
    }
}
