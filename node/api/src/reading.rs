//! Reads an answer into its type, with little code for each type.
//!
//! `serde_json` compiles a parser and two visitors for every struct, and the answers have hundreds. Here it only splits
//! the text and reads the single values. A struct gets its members in the order of its fields, which needs the smaller
//! of its visitors. So a field of an answer can't have a `serde(alias)`, and unknown members are always ignored.

use std::vec;

use indexmap::IndexMap;
use serde::de::{
    Deserialize, DeserializeOwned, DeserializeSeed, Deserializer, Error as _, IntoDeserializer, SeqAccess, Visitor,
    value::MapDeserializer,
};
use serde_json::{Error, Result, de::SliceRead, value::RawValue};

/// Reads the JSON of an answer.
///
/// # Errors
/// If it is not JSON, lacks a field that is neither optional nor has a default, or has a value of another type.
// Copies in different crates are merged only if they were not inlined.
#[inline(never)]
pub fn read_answer<T: DeserializeOwned>(json: &[u8]) -> Result<T> {
    T::deserialize(Part(serde_json::from_slice(json)?))
}

/// A value within the answer, which is known to be JSON.
#[derive(Clone, Copy)]
struct Part<'j>(&'j RawValue);

impl<'j> Part<'j> {
    fn parser(self) -> serde_json::Deserializer<SliceRead<'j>> {
        serde_json::Deserializer::from_slice(self.0.get().as_bytes())
    }

    fn members(self) -> Result<IndexMap<String, &'j RawValue>> {
        Deserialize::deserialize(&mut self.parser())
    }

    fn items(self) -> Result<Items<'j>> {
        Vec::deserialize(&mut self.parser()).map(|items| Items(items.into_iter()))
    }

    fn fields(self, names: &'static [&'static str]) -> Result<Fields<'j>> {
        Ok(Fields { members: self.members()?, names, read: 0 })
    }
}

/// Leaves these kinds of values to `serde_json`.
macro_rules! parsed {
    ($($method:ident $(($($argument:ident: $type:ty),+))?)+) => {$(
        fn $method<V: Visitor<'j>>(self, $($($argument: $type,)+)? visitor: V) -> Result<V::Value> {
            self.parser().$method($($($argument,)+)? visitor)
        }
    )+};
}

impl<'j> Deserializer<'j> for Part<'j> {
    type Error = Error;

    #[inline(never)]
    fn deserialize_struct<V: Visitor<'j>>(
        self,
        _: &'static str,
        names: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value> {
        let mut fields = self.fields(names)?;
        match visitor.visit_seq(&mut fields) {
            Ok(value) if fields.read == names.len() => Ok(value),
            outcome => Err(fields.explain(outcome.err())),
        }
    }

    fn deserialize_seq<V: Visitor<'j>>(self, visitor: V) -> Result<V::Value> {
        visitor.visit_seq(self.items()?)
    }

    fn deserialize_map<V: Visitor<'j>>(self, visitor: V) -> Result<V::Value> {
        visitor.visit_map(entries(self.members()?))
    }

    fn deserialize_option<V: Visitor<'j>>(self, visitor: V) -> Result<V::Value> {
        if self.0.get() == "null" { visitor.visit_none() } else { visitor.visit_some(self) }
    }

    fn deserialize_newtype_struct<V: Visitor<'j>>(self, _: &'static str, visitor: V) -> Result<V::Value> {
        visitor.visit_newtype_struct(self)
    }

    parsed! {
        deserialize_any deserialize_ignored_any deserialize_identifier deserialize_unit deserialize_bool
        deserialize_i8 deserialize_i16 deserialize_i32 deserialize_i64 deserialize_i128 deserialize_f32 deserialize_f64
        deserialize_u8 deserialize_u16 deserialize_u32 deserialize_u64 deserialize_u128
        deserialize_char deserialize_str deserialize_string deserialize_bytes deserialize_byte_buf
        deserialize_unit_struct(name: &'static str)
        deserialize_tuple(count: usize)
        deserialize_tuple_struct(name: &'static str, count: usize)
        deserialize_enum(name: &'static str, cases: &'static [&'static str])
    }
}

impl<'j> IntoDeserializer<'j, Error> for Part<'j> {
    type Deserializer = Self;

    fn into_deserializer(self) -> Self {
        self
    }
}

/// The members of a map, whose keys must be texts.
fn entries<'j>(members: IndexMap<String, &'j RawValue>) -> impl serde::de::MapAccess<'j, Error = Error> {
    MapDeserializer::new(members.into_iter().map(|(name, member)| (name, Part(member))))
}

/// The items of an array.
struct Items<'j>(vec::IntoIter<&'j RawValue>);

impl<'j> SeqAccess<'j> for Items<'j> {
    type Error = Error;

    fn next_element_seed<S: DeserializeSeed<'j>>(&mut self, seed: S) -> Result<Option<S::Value>> {
        let Some(item) = self.0.next() else { return Ok(None) };
        Ok(Some(seed.deserialize(Part(item))?))
    }
}

/// The members of an object, in the order of a struct's fields.
struct Fields<'j> {
    members: IndexMap<String, &'j RawValue>,
    names: &'static [&'static str],
    /// The number of fields that were asked for.
    read: usize,
}

impl<'j> Fields<'j> {
    fn next_member(&mut self) -> Option<&'j RawValue> {
        self.read += 1;
        self.members.get(*self.names.get(self.read - 1)?).copied()
    }

    /// Names the field at which reading stopped. Without an error, the struct has more names than fields.
    fn explain(&self, error: Option<Error>) -> Error {
        let name = self.names.get(self.read.saturating_sub(1)).copied().unwrap_or_default();
        match error {
            None => Error::custom("a field of an answer has an alias"),
            Some(error) if self.members.contains_key(name) => Error::custom(format_args!("`{name}`: {error}")),
            Some(_) => Error::missing_field(name),
        }
    }
}

impl<'j> SeqAccess<'j> for Fields<'j> {
    type Error = Error;

    /// A member that is absent reads as `null`. If its type refuses that, the struct takes its default or fails.
    #[inline(never)]
    fn next_element_seed<S: DeserializeSeed<'j>>(&mut self, seed: S) -> Result<Option<S::Value>> {
        let member = self.next_member();
        match seed.deserialize(Part(member.unwrap_or(RawValue::NULL))) {
            Ok(value) => Ok(Some(value)),
            Err(error) if member.is_some() => Err(error),
            Err(_) => Ok(None),
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use serde::Deserialize;
    use serde_json::{Value, json};

    use super::read_answer;

    #[derive(Debug, PartialEq, Deserialize)]
    struct Book {
        title: String,
        #[serde(default, rename = "type")]
        kinds: Vec<Kind>,
        #[serde(skip)]
        shelf: u8,
        pages: Option<u16>,
        #[serde(default)]
        note: Value,
    }

    #[derive(Debug, PartialEq, Deserialize)]
    enum Kind {
        Novel,
        Part(u8, bool),
    }

    #[derive(Debug, PartialEq, Deserialize)]
    struct Loan {
        others: BTreeMap<String, Vec<Option<Book>>>,
        #[serde(flatten)]
        book: Book,
    }

    #[test]
    fn an_answer_is_read_and_refused_as_serde_json_does() {
        let books = [
            r#"{ "title": "Emma" }"#,
            r#"{ "note": { "b": 0.10, "a": [null] }, "pages" : null , "new": [1], "ti\u0074le": "\"\u00e9" }"#,
            r#"{ "pages": 7, "type": ["Novel", { "Part": [2, true] }], "title": "", "shelf": 3 }"#,
            r#"{ "pages": 7 }"#,
            r#"{ "title": null }"#,
            r#"{ "title": "Emma", "pages": 70000 }"#,
            r#"{ "title": "Emma", "type": null }"#,
            r#"{ "title": "Emma", "type": ["Poem"] }"#,
            r#"{ "title": "Emma" } 1"#,
            r#"{ "title": "Emma""#,
        ];
        for (at, book) in books.into_iter().enumerate() {
            let read = read_answer::<Book>(book.as_bytes()).ok();
            assert_eq!((read.is_some(), read), (at < 3, serde_json::from_str(book).ok()), "{book}");
            let loan = format!(r#"{{ "others": {{ "7": [ null, {book} ] }}, "title": "Persuasion" }}"#);
            let read = read_answer::<Loan>(loan.as_bytes()).ok();
            assert_eq!((read.is_some(), read), (at < 3, serde_json::from_str(&loan).ok()), "{loan}");
        }
    }

    #[test]
    fn an_error_names_its_field() {
        let error = |json: Value| read_answer::<Book>(json.to_string().as_bytes()).unwrap_err().to_string();
        assert_eq!(error(json!({ "pages": 7 })), "missing field `title`");
        assert!(error(json!({ "title": "Emma", "pages": true })).starts_with("`pages`: invalid type"));
    }

    #[test]
    fn a_struct_with_an_alias_is_refused_instead_of_being_filled_out_of_order() {
        #[derive(Debug, PartialEq, Deserialize)]
        struct Renamed {
            #[serde(alias = "name")]
            title: Option<String>,
            author: Option<String>,
        }
        assert!(read_answer::<Renamed>(br#"{ "title": "Emma", "author": "Austen" }"#).is_err());
    }
}
