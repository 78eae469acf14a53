//! Stable sorting that is compiled once.
//!
//! The standard library's sort is compiled again for each closure, which takes about 8 KB of the program each time.
//! These methods sort a list of positions instead, so all of them share one copy. Where the benchmark spends its time,
//! as in imports and sums, the standard sort is the better choice.

use std::{cmp::Ordering, vec::IntoIter};

/// Sorts a slice in place. Equal items keep their order.
pub trait OrderBy<T> {
    /// Like [`slice::sort_by`].
    fn order_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    /// Like [`slice::sort_by_cached_key`]: it computes each key once.
    fn order_by_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K);

    /// Like [`slice::sort`].
    fn order(&mut self)
    where
        T: Ord,
    {
        self.order_by(T::cmp);
    }
}

impl<T> OrderBy<T> for [T] {
    fn order_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        let sources = sorted_positions(self.len(), &mut |one, other| compare(&self[one], &self[other]));
        rearrange(sources, &mut |one, other| self.swap(one, other));
    }

    fn order_by_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K) {
        let keys = Vec::from_iter(self.iter().map(key));
        let sources = sorted_positions(keys.len(), &mut |one, other| keys[one].cmp(&keys[other]));
        drop(keys);
        rearrange(sources, &mut |one, other| self.swap(one, other));
    }
}

/// The same for the items of an iterator.
pub trait OrderedBy: Iterator + Sized {
    fn ordered_by(self, compare: impl FnMut(&Self::Item, &Self::Item) -> Ordering) -> IntoIter<Self::Item> {
        let mut items = Vec::from_iter(self);
        items.order_by(compare);
        items.into_iter()
    }

    fn ordered_by_key<K: Ord>(self, key: impl FnMut(&Self::Item) -> K) -> IntoIter<Self::Item> {
        let mut items = Vec::from_iter(self);
        items.order_by_key(key);
        items.into_iter()
    }

    fn ordered(self) -> IntoIter<Self::Item>
    where
        Self::Item: Ord,
    {
        self.ordered_by(Ord::cmp)
    }
}

impl<I: Iterator> OrderedBy for I {}

#[inline(never)]
fn sorted_positions(count: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    let mut positions = Vec::from_iter(0..count);
    positions.sort_by(|one, other| compare(*one, *other));
    positions
}

/// Brings the item at `sources[n]` to position `n`, one cycle of the permutation after another.
#[inline(never)]
fn rearrange(mut sources: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    for start in 0..sources.len() {
        let mut position = start;
        loop {
            let source = std::mem::replace(&mut sources[position], position);
            if source == start {
                break;
            }
            swap(position, source);
            position = source;
        }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn it_sorts_as_the_standard_library_does_and_keeps_equal_items_in_order(
            keys in proptest::collection::vec(0..12_u8, 0..200),
        ) {
            let items = Vec::from_iter(keys.into_iter().zip(0_usize..));
            let mut expected = items.clone();
            expected.sort_by_key(|(key, _)| *key);
            let all = || items.iter().copied();
            prop_assert_eq!(&Vec::from_iter(all().ordered_by_key(|(key, _)| *key)), &expected);
            prop_assert_eq!(&Vec::from_iter(all().ordered_by(|one, other| one.0.cmp(&other.0))), &expected);
            prop_assert_eq!(&Vec::from_iter(all().rev().ordered()), &expected);
        }
    }
}
