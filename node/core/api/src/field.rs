//! The fields of requests and answers: which values fill them, and when they are left out.

use std::collections::BTreeMap;

use allod_protocol::{
    exchanges::rights::RequestId,
    model::{
        id::{ImportId, InvitationId, RelationshipId},
        path::{FieldPath, Kind, RecordPath, Selector},
        purpose::Purpose,
        relay::RelayUrl,
        time::Timestamp,
        value,
    },
};
use allod_text::json::to_json;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use zeroize::{Zeroize, Zeroizing};

use crate::{time::Time, word::Word};

/// A value that can fill a field of type `T`. Texts may be borrowed, and `Some` need not be
/// written.
#[diagnostic::on_unimplemented(message = "a field of type `{T}` can't be filled with `{Self}`")]
pub trait IntoField<T> {
    fn into_field(self) -> T;
}

/// Implements [`IntoField`] for each `[generics] |value: From| -> To { conversion }`.
macro_rules! into_field {
    ($([$($generics:tt)*] |$value:ident: $from:ty| -> $to:ty $body:block)+) => {$(
        impl<$($generics)*> $crate::field::IntoField<$to> for $from {
            fn into_field(self) -> $to {
                let $value = self;
                $body
            }
        }
    )+};
}

into_field! {
    [T] |value: T| -> T { value }
    [T] |value: T| -> Option<T> { Some(value) }
    [S: AsRef<str> + ?Sized] |text: &S| -> String { text.as_ref().to_owned() }
    [S: AsRef<str> + ?Sized] |text: &S| -> Option<String> { Some(text.into_field()) }
    [S: AsRef<str> + ?Sized] |text: Option<&S>| -> Option<String> {
        text.map(IntoField::into_field)
    }
    [S: AsRef<str>] |texts: &[S]| -> Vec<String> {
        texts.iter().map(IntoField::into_field).collect()
    }
    [S: AsRef<str>] |texts: &Vec<S>| -> Vec<String> { texts.as_slice().into_field() }
    [S: AsRef<str> + ?Sized] |texts: Vec<&S>| -> Vec<String> { texts.as_slice().into_field() }
    [S: AsRef<str>, const N: usize] |texts: [S; N]| -> Vec<String> { texts.as_slice().into_field() }
    [] |time: Timestamp| -> Option<String> { Some(Time(time).to_string()) }
    [] |time: Timestamp| -> Time { Time(time) }
    [] |time: Option<Timestamp>| -> Option<Time> { time.and_then(Time::unless_never) }
    [T] |case: T| -> Word<T> { Word::Known(case) }
    [T] |case: T| -> Option<Word<T>> { Some(Word::Known(case)) }
    [T] |case: Option<T>| -> Option<Word<T>> { case.map(Word::Known) }
    [] |value: Option<value::Value>| -> Value { value.as_ref().map_or(Value::Null, to_json) }
}

/// Lets these types of the engine fill a field with their written form.
macro_rules! written {
    ($($type:ty),+) => {
        into_field! {$(
            [] |value: $type| -> String { value.to_string() }
            [] |value: Option<$type>| -> Option<String> { value.map(IntoField::into_field) }
            [] |values: Vec<$type>| -> Vec<String> { to_texts(values) }
        )+}
    };
}

written!(
    FieldPath,
    ImportId,
    InvitationId,
    Kind,
    RelayUrl,
    Purpose,
    RecordPath,
    RelationshipId,
    RequestId,
    Selector
);

/// A field that is not sent while it has its default, so that an older node takes the request.
#[diagnostic::on_unimplemented(note = "make this optional field an `Option`")]
pub trait Optional {
    fn is_absent(&self) -> bool;
}

/// Implements [`Optional`] for each `[generics] |field: Type| is_absent;`.
macro_rules! optional {
    ($([$($generics:tt)*] |$field:ident: $type:ty| $is_absent:expr;)+) => {$(
        impl<$($generics)*> Optional for $type {
            fn is_absent(&self) -> bool {
                let $field = self;
                $is_absent
            }
        }
    )+};
}

optional! {
    [T] |option: Option<T>| option.is_none();
    [T] |list: Vec<T>| list.is_empty();
    [T] |map: BTreeMap<String, T>| map.is_empty();
    [] |map: Map<String, Value>| map.is_empty();
    [] |text: String| text.is_empty();
    [] |flag: bool| !flag;
}

/// A text that is wiped when it is dropped.
#[derive(Serialize, Deserialize)]
#[serde(transparent)]
pub struct Secret(String);

impl Secret {
    #[must_use]
    pub fn new(text: &str) -> Self {
        Self(text.to_owned())
    }

    /// Moves the text into a wrapper that wipes it too.
    #[must_use]
    pub fn into_zeroizing(mut self) -> Zeroizing<String> {
        Zeroizing::new(std::mem::take(&mut self.0))
    }
}

impl Drop for Secret {
    fn drop(&mut self) {
        self.0.zeroize();
    }
}

/// Each of these as a text.
pub fn to_texts(items: impl IntoIterator<Item: ToString>) -> Vec<String> {
    items.into_iter().map(|item| item.to_string()).collect()
}

/// Each of these in the form that an answer has for it.
pub fn convert_all<T>(items: impl IntoIterator<Item: Into<T>>) -> Vec<T> {
    items.into_iter().map(Into::into).collect()
}
