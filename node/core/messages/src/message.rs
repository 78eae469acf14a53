//! A message before it has a language: its id in the catalogues, and its arguments.

use std::borrow::Cow;

use allod_api::Time;
use allod_protocol::model::{refusal::Fact, time::Timestamp};
use allod_text::time_text;
use maud::Html;
use serde_json::{Map, Value};

/// Names arguments as in `facts!(peer, count = loans.len(), ..others)`. The others are copied.
#[macro_export]
macro_rules! facts {
    (@value $name:ident) => { $name };
    (@value $name:ident $value:expr) => { $value };
    ($($name:ident $(= $value:expr)?,)* ..$others:expr $(,)?) => {
        $crate::Facts::clone(&$others)
            $(.with(stringify!($name), $crate::facts!(@value $name $($value)?)))*
    };
    ($($name:ident $(= $value:expr)?),+ $(,)?) => {
        $crate::Facts::none()$(.with(stringify!($name), $crate::facts!(@value $name $($value)?)))+
    };
}

/// A message with arguments, which are written as in [`facts!`]. One without arguments is just its
/// id.
///
/// A test compares the id and the arguments with both catalogues, wherever they are written out.
#[macro_export]
macro_rules! msg {
    ($id:expr, $($facts:tt)+) => { $crate::Message::new(&$id, $crate::facts!($($facts)+)) };
}

/// What a terminal or a page is asked to say.
#[derive(Clone, Debug, PartialEq)]
pub struct Message {
    pub id: String,
    pub facts: Facts,
}

impl Message {
    #[must_use]
    pub fn new(id: &str, facts: Facts) -> Self {
        Self {
            id: id.to_owned(),
            facts,
        }
    }
}

impl<Id: AsRef<str>> From<Id> for Message {
    fn from(id: Id) -> Self {
        Self::new(id.as_ref(), Facts::none())
    }
}

/// The named arguments of a message. Of two with the same name, the later one counts.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Facts(pub Vec<(Cow<'static, str>, Argument)>);

impl Facts {
    /// No facts.
    #[must_use]
    pub const fn none() -> Self {
        Self(Vec::new())
    }

    /// Reads facts from a JSON object. A text in exactly the control API's time format becomes a
    /// time.
    #[must_use]
    pub fn from_json(object: &Value) -> Self {
        object.as_object().map_or_else(Self::none, Self::from_map)
    }

    /// Like [`Self::from_json`], for the members of a JSON object.
    #[must_use]
    pub fn from_map(object: &Map<String, Value>) -> Self {
        let mut facts = Self::none();
        for (name, value) in object {
            facts = facts.with(name.clone(), argument_from_json(value));
        }
        facts
    }

    /// Adds an argument.
    #[must_use]
    pub fn with(
        mut self,
        name: impl Into<Cow<'static, str>>,
        argument: impl Into<Argument>,
    ) -> Self {
        self.0.push((name.into(), argument.into()));
        self
    }

    /// Adds a text, unless there is a fact of that name.
    #[must_use]
    pub fn or_text(self, name: &'static str, text: String) -> Self {
        if self.0.iter().any(|(known, _)| known == name) {
            self
        } else {
            self.with(name, text)
        }
    }

    /// A copy without the facts of this name.
    pub fn without(&self, name: &str) -> Self {
        Self(
            self.0
                .iter()
                .filter(|(known, _)| known != name)
                .cloned()
                .collect(),
        )
    }
}

/// Converts a JSON value to an argument. A text in exactly the API's time format becomes a time,
/// and a whole number that is not negative stays a number. Anything else becomes text.
fn argument_from_json(value: &Value) -> Argument {
    if let Value::String(text) = value {
        return match time_text::parse_rfc3339(text) {
            Some(time) if time_text::format_sortable(time) == *text => Argument::Time(time),
            _ => Argument::Text(text.clone()),
        };
    }
    match value.as_u64() {
        Some(number) => Argument::Number(number),
        None => Argument::Text(value.to_string()),
    }
}

impl From<Vec<(&'static str, Fact)>> for Facts {
    fn from(facts: Vec<(&'static str, Fact)>) -> Self {
        facts
            .into_iter()
            .fold(Self::none(), |facts, (name, fact)| match fact {
                Fact::Text(text) => facts.with(name, text),
                Fact::Number(number) => facts.with(name, number),
                Fact::Time(time) => facts.with(name, time),
            })
    }
}

/// One argument of a message. A terminal treats the three sorts of text alike.
#[derive(Clone, Debug, PartialEq)]
pub enum Argument {
    /// A borrowed text is taken for a name that came from elsewhere. The page escapes and isolates
    /// it.
    Name(String),
    /// An owned text is taken for one that we formatted, or that selects a variant. The page
    /// escapes it.
    Text(String),
    /// HTML that is already escaped.
    Html(String),
    /// It selects the plural, and is written with thousands separators.
    Number(u64),
    /// A terminal shows it to the minute, and the page shows its day.
    Time(Timestamp),
}

/// Implements `From` for each type that can be an argument.
macro_rules! arguments {
    ($(|$value:ident: $type:ty| $argument:expr;)+) => {$(
        impl From<$type> for Argument {
            fn from($value: $type) -> Self {
                $argument
            }
        }
    )+};
}

arguments! {
    |name: &str| Self::Name(name.to_owned());
    |name: &String| Self::Name(name.clone());
    |text: String| Self::Text(text);
    |text: Cow<'_, str>| Self::Text(text.into_owned());
    |path: std::path::Display<'_>| Self::Text(path.to_string());
    |markup: Html| Self::Html(markup.into_string());
    |number: u8| Self::Number(number.into());
    |number: u16| Self::Number(number.into());
    |number: u32| Self::Number(number.into());
    |number: u64| Self::Number(number);
    |number: usize| Self::Number(number as u64);
    |time: Timestamp| Self::Time(time);
    |time: Time| Some(time).into();
    |time: Option<Time>| time.and_then(Time::known).map_or(Self::Text(String::new()), Self::Time);
}
