//! The declaration of an operation, from which its route, its OpenAPI entry and its typed call
//! follow.

use serde::de::{DeserializeOwned, Error as _};
use utoipa::ToSchema;

use crate::{
    call::{ParseAnswer, Request},
    route::Route,
};

/// Declares operations, each as `METHOD "path" Name[in the URL](required) { optional } -> Answer,
/// setting = value;`.
///
/// - Each becomes a struct with all of these fields. `Name::new` takes the first two groups, and
///   each optional field has a setter of its name. A group may be left out.
/// - A name in square brackets is a text. It fills its place in the path, or else is a required
///   query parameter.
/// - The other fields are the query of a `GET` or an upload, and otherwise the JSON body. With
///   `#[serde(transparent)]`, a single field called `body` is the whole body.
/// - The settings are fields of [`Route`].
/// - An operation is unstable unless it has `is_stable = true`. That setting is a promise to every
///   later version: see `docs/reference/compatibility.md`.
/// - An operation that `allod-handlers` handles, and that no screen of a phone sends, has
///   `is_for_computers = true`.
#[macro_export]
macro_rules! operations {
    ($(
        $(#[$about:meta])*
        $method:ident $path:literal $name:ident
        $([$($part:ident),+])?
        $(($($(#[$about_required:meta])* $required:ident: $required_type:ty),+ $(,)?))?
        $({$($(#[$about_optional:meta])* $optional:ident: $optional_type:ty),+ $(,)?})?
        -> $answer:ty $(, $setting:ident = $value:expr)*;
    )+) => {$(
        #[derive(serde::Serialize, serde::Deserialize, utoipa::ToSchema)]
        #[serde(deny_unknown_fields)]
        $(#[$about])*
        #[doc = $crate::stability_note!($($setting)*)]
        pub struct $name {
            $($(#[serde(skip)] pub $part: String,)+)?
            $($($(#[$about_required])* pub $required: $required_type,)+)?
            $($(
                $(#[$about_optional])*
                #[serde(default, skip_serializing_if = "allod_api::Optional::is_absent")]
                pub $optional: $optional_type,
            )+)?
        }

        #[allow(
            clippy::new_without_default,
            clippy::wrong_self_convention,
            reason = "all are built in one way"
        )]
        impl $name {
            #[must_use]
            pub fn new(
                $($($part: impl AsRef<str>,)+)?
                $($($required: impl $crate::IntoField<$required_type>,)+)?
            ) -> Self {
                Self {
                    $($($part: $part.as_ref().to_owned(),)+)?
                    $($($required: $required.into_field(),)+)?
                    $($($optional: Default::default(),)+)?
                }
            }

            $($(
                #[must_use]
                pub fn $optional(
                    mut self,
                    value: impl $crate::IntoField<$optional_type>,
                ) -> Self {
                    self.$optional = value.into_field();
                    self
                }
            )+)?
        }

        impl $crate::Request for $name {
            type Answer = $answer;

            fn to_call(&self) -> $crate::Call<$answer> {
                let route = &<Self as $crate::Operation>::ROUTE;
                $crate::Call::new(route, &[$($(&self.$part),+)?], serde_json::json!(self))
            }
        }

        impl $crate::Operation for $name {
            const ROUTE: $crate::Route = $crate::Route {
                $($setting: $value,)*
                ..$crate::Route::new(
                    stringify!($method),
                    $path,
                    &[$($(stringify!($part)),+)?],
                )
            };

            fn parts_mut(&mut self) -> Vec<&mut String> {
                vec![$($(&mut self.$part),+)?]
            }
        }
    )+};
}

/// The last paragraph in the documentation of an operation that has these settings.
#[doc(hidden)]
#[macro_export]
macro_rules! stability_note {
    () => { "\n **Unstable.** Any later version may change or remove this operation." };
    (is_stable $($others:ident)*) => {
        "\n **Stable.** Later versions keep this operation's route and JSON, and only add to them."
    };
    ($first:ident $($others:ident)*) => { $crate::stability_note!($($others)*) };
}

/// A request that a node serves.
pub trait Operation:
    Request<Answer: ToSchema> + DeserializeOwned + ToSchema + Send + 'static
{
    /// How it is reached over HTTP.
    const ROUTE: Route;

    /// The fields that [`Route::parts`] names.
    fn parts_mut(&mut self) -> Vec<&mut String>;
}

/// A file or a stream, which is not JSON.
#[derive(ToSchema)]
#[schema(value_type = String, format = Binary)]
pub struct Raw(());

impl ParseAnswer for Raw {
    fn parse(_: &[u8]) -> serde_json::Result<Self> {
        Err(serde_json::Error::custom("a file or a stream is not JSON"))
    }
}
