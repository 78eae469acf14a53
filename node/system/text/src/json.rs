//! Converts values to and from the JSON of the control API and `--json`.
//!
//! Text, booleans and small integers use JSON's own types. Decimals and integers beyond 2^53 are
//! written as strings, since floating point would change them. Dates and instants are text, and
//! bytes are Base64. Input takes the same forms, and numbers are read by their digits, never
//! through floating point.
//!
//! A member of a list or map may be `{"type", "value"}`, for example to mark a text as a date.
//! [`to_typed_json`] always writes that form, and loses nothing.

use allod_protocol::model::{
    sorting::CompactSort,
    value::{Decimal, Scalar, Type, Value, ValueError},
};
use data_encoding::BASE64;
use serde::{Deserialize as _, Deserializer, de::DeserializeOwned};
use serde_json::{Map, Number, Value as Json, json};

/// The largest integer that every JSON reader keeps exactly: 2^53.
const EXACT_INTEGER_MAX: u128 = 1 << 53;

/// The JSON of a value.
#[must_use]
pub fn to_json(value: &Value) -> Json {
    convert_with(value, scalar_to_json)
}

/// The JSON of a value, with the type of each member of a list or map.
#[must_use]
pub fn to_typed_json(value: &Value) -> Json {
    convert_with(
        value,
        |scalar| json!({ "type": scalar.value_type().as_str(), "value": scalar_to_json(scalar) }),
    )
}

/// Converts a value, and uses `member` for each member of a list or map.
fn convert_with(value: &Value, member: fn(&Scalar) -> Json) -> Json {
    match value {
        Value::Scalar(scalar) => scalar_to_json(scalar),
        Value::List(items) => items.iter().map(member).collect(),
        Value::Map(pairs) => pairs
            .iter()
            .map(|(name, scalar)| (name.clone(), member(scalar)))
            .collect(),
    }
}

/// The JSON of a value that is no list or map.
#[must_use]
pub fn scalar_to_json(scalar: &Scalar) -> Json {
    match scalar {
        Scalar::Text(text) => Json::String(text.clone()),
        Scalar::Integer(integer) => match i64::try_from(*integer) {
            Ok(small) if integer.unsigned_abs() <= EXACT_INTEGER_MAX => small.into(),
            _ => Json::String(integer.to_string()),
        },
        Scalar::Boolean(boolean) => Json::Bool(*boolean),
        Scalar::Bytes(bytes) => Json::String(BASE64.encode(bytes)),
        Scalar::Decimal(_) | Scalar::Date(_) | Scalar::Instant(_) => {
            Json::String(scalar.to_string())
        }
    }
}

/// Parses JSON as a value of this type, and checks its size.
///
/// # Errors
/// A [`ValueError`] if the JSON has another type or shape, or the value exceeds a limit.
pub fn from_json(expected: Type, json: &Json) -> Result<Value, ValueError> {
    match (expected, json) {
        (Type::List, Json::Array(items)) => {
            let members = items.iter().map(member_from_json);
            Value::List(members.collect::<Result<_, _>>()?).validated()
        }
        (Type::Map, Json::Object(pairs)) => {
            let mut pairs = pairs
                .iter()
                .map(|(name, member)| Ok((name.clone(), member_from_json(member)?)))
                .collect::<Result<Vec<_>, ValueError>>()?;
            pairs.compact_sort_by(|(left, _), (right, _)| left.cmp(right));
            Value::Map(pairs).validated()
        }
        (Type::List | Type::Map, _) => Err(wrong_type_error(expected, json)),
        _ => Value::Scalar(scalar_from_json(expected, json)?).validated(),
    }
}

/// Parses a value that a person typed. Lists and maps are JSON, bytes are Base64, and other types
/// have their written form.
///
/// # Errors
/// A [`ValueError`] if the text is not a value of this type, or exceeds a limit.
pub fn parse_input(expected: Type, text: &str) -> Result<Value, ValueError> {
    match expected {
        Type::List | Type::Map => {
            let json =
                serde_json::from_str(text).map_err(|_| wrong_type_error(expected, &text.into()))?;
            from_json(expected, &json)
        }
        Type::Bytes => from_json(expected, &text.trim().into()),
        _ => Value::parse(expected, text),
    }
}

/// Infers the type from the JSON alone: text, boolean, integer, or a decimal if the number has a
/// point.
#[must_use]
pub fn infer_scalar(json: &Json) -> Option<Scalar> {
    match json {
        Json::String(text) => Some(Scalar::Text(text.clone())),
        Json::Bool(boolean) => Some(Scalar::Boolean(*boolean)),
        Json::Number(number) => {
            let digits = without_exponent(number);
            let integer = digits.parse().ok().map(Scalar::Integer);
            integer.or_else(|| Decimal::parse(&digits).map(Scalar::Decimal))
        }
        Json::Null | Json::Array(_) | Json::Object(_) => None,
    }
}

/// The type of a JSON value that names none. A number that no integer holds is a decimal.
#[must_use]
pub fn infer_type(json: &Json) -> Option<Type> {
    match json {
        Json::Null => None,
        Json::Array(_) => Some(Type::List),
        Json::Object(_) => Some(Type::Map),
        _ => Some(infer_scalar(json).map_or(Type::Decimal, |scalar| scalar.value_type())),
    }
}

/// Writes a number such as `1.5e-7` in plain digits. One whose exponent no value can have stays as
/// it is.
fn without_exponent(number: &Number) -> String {
    let text = number.to_string();
    let Some((mantissa, exponent)) = text.split_once(['e', 'E']) else {
        return text;
    };
    let Ok(exponent) = exponent.parse::<i8>() else {
        return text;
    };

    let unsigned = mantissa.trim_start_matches('-');
    let sign = &mantissa[..mantissa.len() - unsigned.len()];
    let (whole, fraction) = unsigned.split_once('.').unwrap_or((unsigned, ""));
    let places = usize::from(exponent.unsigned_abs());
    if exponent < 0 {
        let whole = format!("{whole:0>width$}", width = places + 1);
        let (left, right) = whole.split_at(whole.len() - places);
        return format!("{sign}{left}.{right}{fraction}");
    }

    let fraction = format!("{fraction:0<places$}");
    match fraction.split_at(places) {
        (left, "") => format!("{sign}{whole}{left}"),
        (left, right) => format!("{sign}{whole}{left}.{right}"),
    }
}

/// Parses one item of a list, or one value of a map. It is a bare JSON text, boolean or number,
/// whose type is inferred, or an object `{"type", "value"}` that states its type. Anything else,
/// such as a nested list, has the wrong shape.
fn member_from_json(json: &Json) -> Result<Scalar, ValueError> {
    let Json::Object(pairs) = json else {
        return infer_scalar(json).ok_or(ValueError::Shape);
    };

    match (pairs.get("type"), pairs.get("value")) {
        (Some(Json::String(type_name)), Some(value)) if pairs.len() == 2 => {
            let expected = Type::parse(type_name).ok_or(ValueError::Shape)?;
            scalar_from_json(expected, value)
        }
        _ => Err(ValueError::Shape),
    }
}

/// Parses JSON as a single value of the `expected` type. Every such type may be given as a string,
/// and booleans and numbers also in JSON's own form. Bytes are in Base64.
fn scalar_from_json(expected: Type, json: &Json) -> Result<Scalar, ValueError> {
    match (expected, json) {
        (Type::Bytes, Json::String(text)) => BASE64
            .decode(text.as_bytes())
            .map(Scalar::Bytes)
            .map_err(|_| wrong_type_error(expected, json)),
        (Type::Boolean, Json::Bool(boolean)) => Ok(Scalar::Boolean(*boolean)),
        (Type::Integer | Type::Decimal, Json::Number(number)) => {
            Scalar::parse(expected, &without_exponent(number))
        }
        (Type::List | Type::Map, _) => Err(ValueError::Shape),
        (_, Json::String(text)) => Scalar::parse(expected, text),
        _ => Err(wrong_type_error(expected, json)),
    }
}

/// The error for a value of another type, which quotes its beginning.
fn wrong_type_error(expected: Type, json: &Json) -> ValueError {
    let text = json
        .as_str()
        .map_or_else(|| json.to_string(), str::to_owned);
    let text = if text.chars().count() <= 60 {
        text
    } else {
        text.chars().take(60).chain(['…']).collect()
    };
    ValueError::NotA { expected, text }
}

/// The members of a JSON object.
pub type Members = Map<String, Json>;

/// Deserialises an integer as JSON Schema defines it, which includes `30.0`.
///
/// # Errors
/// If the value does not deserialise as a `T`, such as a fraction or a number out of range.
pub fn integer<'de, D: Deserializer<'de>, T: DeserializeOwned>(from: D) -> Result<T, D::Error> {
    let json = Json::deserialize(from)?;
    let whole = match json.as_f64() {
        Some(number) if !json.is_u64() => number.to_string().parse::<u64>().ok(),
        _ => None,
    };
    T::deserialize(whole.map_or(json, Json::from)).map_err(serde::de::Error::custom)
}

#[cfg(test)]
mod tests {
    use allod_protocol::model::value::{Date, Moment};
    use proptest::prelude::*;

    use super::*;

    fn value(expected: Type, text: &str) -> Value {
        parse_input(expected, text).unwrap()
    }

    #[test]
    fn what_floating_point_would_change_goes_out_as_a_string() {
        assert_eq!(
            to_json(&value(Type::Integer, "9007199254740992")),
            json!(9_007_199_254_740_992_i64)
        );
        assert_eq!(
            to_json(&value(Type::Integer, "-9007199254740993")),
            json!("-9007199254740993")
        );
        assert_eq!(to_json(&value(Type::Decimal, "0.10")), json!("0.1"));
    }

    #[test]
    fn numbers_come_in_by_their_digits() {
        let json: Json = serde_json::from_str("12345678901234567890.12345678901234567").unwrap();
        assert_eq!(
            from_json(Type::Decimal, &json).unwrap().to_string(),
            "12345678901234567890.12345678901234567"
        );
        let json: Json = serde_json::from_str("170141183460469231731687303715884105727").unwrap();
        assert_eq!(
            from_json(Type::Integer, &json).unwrap(),
            Value::Scalar(Scalar::Integer(i128::MAX))
        );
    }

    #[test]
    fn what_is_not_of_the_type_is_refused() {
        for (expected, json) in [
            (Type::Text, json!(5)),
            (Type::Integer, json!("five")),
            (Type::Integer, json!(1.5)),
            (Type::Boolean, json!(1)),
            (Type::Date, json!("2026-02-30")),
            (Type::Bytes, json!("not base64")),
            (Type::List, json!({})),
            (Type::Map, json!([])),
            (Type::Text, json!(null)),
        ] {
            assert!(
                matches!(from_json(expected, &json), Err(ValueError::NotA { .. })),
                "{expected} {json}"
            );
        }
        assert_eq!(
            from_json(Type::List, &json!([["nested"]])),
            Err(ValueError::Shape)
        );
        assert_eq!(
            from_json(Type::Map, &json!({"a": {"b": 1}})),
            Err(ValueError::Shape)
        );
    }

    #[test]
    fn a_person_types_lists_and_maps_as_json() {
        assert_eq!(
            value(Type::List, r#"["a", 1, 1.50, true]"#),
            Value::List(vec![
                Scalar::Text("a".into()),
                Scalar::Integer(1),
                Scalar::Decimal(Decimal::new(15, 1)),
                Scalar::Boolean(true)
            ])
        );

        let Value::Map(pairs) = value(
            Type::Map,
            r#"{"b": 1, "a": {"type": "date", "value": "2026-11-24"}}"#,
        ) else {
            panic!("not a map")
        };
        assert_eq!(
            pairs[0],
            ("a".into(), Scalar::Date(Date::new(2026, 11, 24).unwrap()))
        );
        assert!(parse_input(Type::List, "a, b").is_err());
    }

    fn scalars() -> impl Strategy<Value = Scalar> {
        prop_oneof![
            any::<String>().prop_map(Scalar::Text),
            any::<i128>().prop_map(Scalar::Integer),
            (any::<i64>(), 0u8..=38)
                .prop_map(|(digits, scale)| Scalar::Decimal(Decimal::new(digits.into(), scale))),
            any::<bool>().prop_map(Scalar::Boolean),
            (0i16..=9999, 1u8..=12, 1u8..=28)
                .prop_map(|(y, m, d)| Scalar::Date(Date::new(y, m, d).unwrap())),
            any::<i32>().prop_map(|s| Scalar::Instant(
                Moment::from_micros(i64::from(s) * 1_000_003).unwrap()
            )),
            proptest::collection::vec(any::<u8>(), 0..40).prop_map(Scalar::Bytes),
        ]
    }

    proptest! {
        #[test]
        fn any_scalar_comes_back_from_its_json(scalar in scalars()) {
            let value = Value::Scalar(scalar);
            prop_assert_eq!(from_json(value.value_type(), &to_json(&value)), Ok(value));
        }

        #[test]
        fn any_list_or_map_comes_back_from_its_typed_json(
            items in proptest::collection::vec(scalars(), 0..8),
            pairs in proptest::collection::btree_map("[a-zé]{1,8}", scalars(), 0..8),
        ) {
            for value in [Value::List(items), Value::Map(pairs.into_iter().collect())] {
                prop_assert_eq!(from_json(value.value_type(), &to_typed_json(&value)), Ok(value));
            }
        }
    }
}
