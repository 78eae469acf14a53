//! A member of an offer's file together with its path, so that every error can name it.

use allod_protocol::model::{
    limits::{NAME_MAX_BYTES, OFFER_ITEMS_MAX},
    value::Decimal,
};
use allod_text::untrusted::plain;
use itertools::Itertools;
use serde_json::Value as Json;

use super::error::{Fault, OfferError};

/// A JSON value and its path, such as `price.rates[0].from`.
pub(super) struct Member<'j> {
    path: String,
    pub(super) json: &'j Json,
}

impl<'j> Member<'j> {
    pub(super) fn root(json: &'j Json) -> Self {
        Self {
            path: String::new(),
            json,
        }
    }

    pub(super) fn error(&self, fault: Fault) -> OfferError {
        self.error_with(fault, String::new())
    }

    fn error_with(&self, fault: Fault, detail: String) -> OfferError {
        OfferError {
            member: self.path.clone(),
            fault,
            detail,
        }
    }

    /// The member `name` of this object, which is `null` if it is missing. The name is cleaned and
    /// shortened in the path, since errors show it.
    fn child(&self, name: &str) -> Self {
        let shown: String = plain(name).chars().take(NAME_MAX_BYTES).collect();
        let path = if self.path.is_empty() {
            shown
        } else {
            format!("{}.{shown}", self.path)
        };
        Self {
            path,
            json: &self.json[name],
        }
    }

    /// Checks that it is an object with no other members than these.
    pub(super) fn require_object(self, known: &[&str]) -> Result<Self, OfferError> {
        let members = self
            .json
            .as_object()
            .ok_or_else(|| self.error(Fault::Object))?;
        match members.keys().find(|name| !known.contains(&name.as_str())) {
            Some(name) => Err(self
                .child(name)
                .error_with(Fault::Unknown, known.join(", "))),
            None => Ok(self),
        }
    }

    /// The member `name` of this object, or `None` if it is missing or `null`.
    pub(super) fn get(&self, name: &str) -> Option<Self> {
        Some(self.child(name)).filter(|child| !child.json.is_null())
    }

    pub(super) fn required(&self, name: &str) -> Result<Self, OfferError> {
        self.get(name)
            .ok_or_else(|| self.child(name).error(Fault::Missing))
    }

    /// Reads the array in the member `name`, and converts each item with `read`. Returns `None` if
    /// the member is missing. Fails if it has too many items, or one twice.
    pub(super) fn read_list<T: PartialEq>(
        &self,
        name: &str,
        read: impl Fn(Self) -> Result<T, OfferError>,
    ) -> Result<Option<Vec<T>>, OfferError> {
        let Some(list) = self.get(name) else {
            return Ok(None);
        };

        let items = list
            .json
            .as_array()
            .filter(|items| items.len() <= OFFER_ITEMS_MAX);
        let items =
            items.ok_or_else(|| list.error_with(Fault::List, OFFER_ITEMS_MAX.to_string()))?;
        let mut values = Vec::new();
        for (index, json) in items.iter().enumerate() {
            let item = || Self {
                path: format!("{}[{index}]", list.path),
                json,
            };
            let value = read(item())?;
            if values.contains(&value) {
                return Err(item().error(Fault::Repeated));
            }
            values.push(value);
        }
        Ok(Some(values))
    }

    /// Parses this value as a string with `parse`. Fails with `fault` if it is not a string, or if
    /// `parse` rejects it.
    pub(super) fn parse_text<T>(
        &self,
        fault: Fault,
        parse: impl FnOnce(&str) -> Option<T>,
    ) -> Result<T, OfferError> {
        self.json
            .as_str()
            .and_then(parse)
            .ok_or_else(|| self.error(fault))
    }

    /// Parses this value as a keyword with `parse`. The error lists the `known` words.
    pub(super) fn read_keyword<T>(
        &self,
        known: impl IntoIterator<Item = &'static str>,
        parse: impl FnOnce(&str) -> Option<T>,
    ) -> Result<T, OfferError> {
        let error = || self.error_with(Fault::Word, known.into_iter().join(", "));
        self.json.as_str().and_then(parse).ok_or_else(error)
    }

    pub(super) fn read_name(&self) -> Result<String, OfferError> {
        self.read_line(NAME_MAX_BYTES)
    }

    /// Reads one line of text that is not empty.
    pub(super) fn read_line(&self, max_bytes: usize) -> Result<String, OfferError> {
        let fits = |text: &&str| (1..=max_bytes).contains(&text.len()) && plain(text) == *text;
        let text = self.json.as_str().map(str::trim).filter(fits);
        text.map(str::to_owned)
            .ok_or_else(|| self.error_with(Fault::Text, max_bytes.to_string()))
    }

    /// Reads a number or its text by the digits. It is below 10⁹, not negative, and has six
    /// decimals at most.
    pub(super) fn read_number(&self) -> Result<Decimal, OfferError> {
        let number = match self.json {
            Json::Number(number) => Decimal::parse(&number.to_string()),
            other => other.as_str().and_then(Decimal::parse),
        };
        number
            .filter(|number| allod_protocol::wire::offer::is_valid_amount(*number))
            .ok_or_else(|| self.error(Fault::Number))
    }
}
