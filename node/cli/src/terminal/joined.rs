//! Joins the texts of an iterator.

use std::borrow::Borrow;

pub trait Joined: Iterator<Item: Borrow<str>> + Sized {
    fn joined(self, separator: &str) -> String {
        Vec::from_iter(self).join(separator)
    }
}

impl<I: Iterator<Item: Borrow<str>>> Joined for I {}
