//! The values of an IMAP response: atoms, strings, and lists of them.
//!
//! Only this outer form is checked, so a server's quirk in an item that we don't use costs no mail.

use std::borrow::Cow;

use crate::limits::{DEPTH_MAX, VALUES_MAX};

/// One value of a response.
pub enum Value<'a> {
    Atom(&'a [u8]),
    Text(Cow<'a, [u8]>),
    List(Vec<Self>),
}

impl<'a> Value<'a> {
    /// Parses all values of a response. Returns `None` if it is malformed, nests too deeply, or has
    /// too many values.
    pub fn parse_all(response: &'a [u8]) -> Option<Vec<Self>> {
        let mut reader = Reader {
            rest: response,
            values_left: VALUES_MAX,
        };
        reader.read_list(0)
    }

    /// The bytes of a string or an atom. `NIL` has none.
    pub fn as_bytes(&self) -> Option<&[u8]> {
        match self {
            Self::Atom(atom) => Some(*atom).filter(|atom| !atom.eq_ignore_ascii_case(b"NIL")),
            Self::Text(text) => Some(text),
            Self::List(_) => None,
        }
    }

    pub fn as_list(&self) -> Option<&[Self]> {
        if let Self::List(values) = self {
            Some(values)
        } else {
            None
        }
    }

    /// Whether it is this text, in any case.
    pub fn matches(&self, text: &str) -> bool {
        self.as_bytes()
            .is_some_and(|bytes| bytes.eq_ignore_ascii_case(text.as_bytes()))
    }
}

struct Reader<'a> {
    rest: &'a [u8],
    values_left: usize,
}

impl<'a> Reader<'a> {
    /// Reads values up to the closing parenthesis, or at depth 0 up to the end.
    fn read_list(&mut self, depth: usize) -> Option<Vec<Value<'a>>> {
        let mut values = Vec::new();
        loop {
            self.rest = self.rest.trim_ascii_start();
            self.values_left = self.values_left.checked_sub(1)?;
            let value = match self.rest.first() {
                None => return (depth == 0).then_some(values),
                Some(b')') => {
                    self.take(1)?;
                    return (depth > 0).then_some(values);
                }
                Some(b'(') => {
                    self.take(1)?;
                    if depth >= DEPTH_MAX {
                        return None;
                    }
                    Value::List(self.read_list(depth + 1)?)
                }
                Some(b'"') => Value::Text(self.read_quoted()?.into()),
                Some(b'{') => Value::Text(self.read_literal()?.into()),
                Some(_) => Value::Atom(self.take_until(b" ()")?),
            };
            values.push(value);
        }
    }

    fn take(&mut self, count: usize) -> Option<&'a [u8]> {
        self.rest.split_off(..count)
    }

    fn take_until(&mut self, ends: &[u8]) -> Option<&'a [u8]> {
        let end = self.rest.iter().position(|byte| ends.contains(byte));
        self.take(end.unwrap_or(self.rest.len()))
    }

    /// Reads a string in double quotes, and removes its escapes.
    fn read_quoted(&mut self) -> Option<Vec<u8>> {
        let mut text = Vec::new();
        self.take(1)?;
        loop {
            text.extend(self.take_until(b"\"\\")?);
            if self.take(1)? == b"\"" {
                return Some(text);
            }
            // It was a backslash, which escapes the next byte.
            text.extend(self.take(1)?);
        }
    }

    /// Reads `{LENGTH}`, a line ending, and that many bytes.
    fn read_literal(&mut self) -> Option<&'a [u8]> {
        let count = parse_number(&self.take_until(b"}")?[1..])?;
        self.take(3).filter(|end| *end == b"}\r\n")?;
        self.take(count as usize)
    }
}

/// A response with the data of one mail.
pub struct FetchResponse<'a> {
    /// The number with which a `UIDFETCH` response begins.
    leading_uid: Option<u32>,
    /// Each name is followed by its value.
    items: Vec<Value<'a>>,
}

impl<'a> FetchResponse<'a> {
    /// Parses `NUMBER FETCH (ITEMS)` or `UID UIDFETCH (ITEMS)`. Returns `None` for any other response.
    pub fn parse(response: &'a [u8]) -> Option<Self> {
        let values = <[Value<'a>; 3]>::try_from(Value::parse_all(response)?).ok()?;
        let [number, keyword, Value::List(items)] = values else {
            return None;
        };

        let leading_uid = if keyword.matches("UIDFETCH") {
            Some(parse_number(number.as_bytes()?)?)
        } else if keyword.matches("FETCH") {
            None
        } else {
            return None;
        };
        Some(Self { leading_uid, items })
    }

    pub fn uid(&self) -> Option<u32> {
        self.leading_uid.or_else(|| self.number("UID"))
    }

    /// The value of the first item whose name has this prefix.
    pub fn item(&self, prefix: &str) -> Option<&Value<'a>> {
        let (pairs, _) = self.items.as_chunks();
        let [_, value] = pairs.iter().find(|[name, _]| {
            name.as_bytes()
                .is_some_and(|name| strip_prefix_ignore_case(name, prefix).is_some())
        })?;
        Some(value)
    }

    pub fn number(&self, name: &str) -> Option<u32> {
        parse_number(self.item(name)?.as_bytes()?)
    }

    /// The one section of the mail that was asked for.
    pub fn body(&self) -> Option<&[u8]> {
        self.item("BODY[")?.as_bytes()
    }
}

/// What follows this prefix, in any case.
pub fn strip_prefix_ignore_case<'a>(line: &'a [u8], prefix: &str) -> Option<&'a [u8]> {
    let (first, rest) = line.split_at_checked(prefix.len())?;
    first
        .eq_ignore_ascii_case(prefix.as_bytes())
        .then_some(rest)
}

pub fn parse_number(digits: &[u8]) -> Option<u32> {
    str::from_utf8(digits).ok()?.parse().ok()
}

/// Writes a text as a quoted string.
pub fn quote(text: &str) -> String {
    format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\""))
}
