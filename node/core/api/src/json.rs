//! The declaration of the structs and enums that requests and answers consist of.

/// Declares structs whose fields are all public, with their JSON form and their schema.
///
/// - `field?: T` is left out of the JSON when it is `None`, empty or false.
/// - `field: T as S` has the schema of `S`.
/// - `pub struct Name from view: View` also implements `From<View>`. Each field is filled from the
///   view's field of the same name, by [`IntoField`](crate::IntoField), unless it ends with
///   `= value`. An `Option` or a `Vec` of that view then fills a field of another struct too.
macro_rules! json_structs {
    ($(
        $(#[$about:meta])*
        pub struct $name:ident $(from $view:ident: $view_type:ty)? {$(
            $(#[$about_field:meta])*
            // Only a group with a variable can be expanded, so the `?` has one that always stays
            // empty.
            $field:ident $(? $($empty:lifetime)?)?: $type:ty $(as $schema:ty)? $(= $value:expr)?,
        )+}
    )+) => {$(
        #[derive(Debug, serde::Serialize, serde::Deserialize, utoipa::ToSchema)]
        $(#[$about])*
        pub struct $name {$(
            $(#[$about_field])*
            $(
                #[serde(default, skip_serializing_if = "crate::field::Optional::is_absent")]
                $($empty)?
            )?
            $(#[schema(value_type = $schema)])?
            pub $field: $type,
        )+}

        from_view!($name $(from $view: $view_type)? { $($field $(= $value)?,)+ });
    )+};
}

/// Writes the conversions of a struct in `json_structs!`, if it names a view.
macro_rules! from_view {
    ($name:ident { $($field:ident,)+ }) => {};
    ($name:ident from $view:ident: $view_type:ty { $($field:ident $(= $value:expr)?,)+ }) => {
        impl From<$view_type> for $name {
            fn from($view: $view_type) -> Self {
                Self { $($field: from_view!($view.$field $(= $value)?),)+ }
            }
        }

        into_field! {
            [] |view: Option<$view_type>| -> Option<$name> { view.map($name::from) }
            [] |views: Vec<$view_type>| -> Vec<$name> { $crate::field::convert_all(views) }
        }
    };
    ($view:ident.$field:ident) => { $crate::field::IntoField::into_field($view.$field) };
    ($view:ident.$field:ident = $value:expr) => { $value };
}

/// Declares enums whose cases JSON writes in snake case. Unlike a [`Word`](crate::Word), they
/// refuse unknown words.
macro_rules! json_enums {
    ($($(#[$about:meta])* pub enum $name:ident $cases:tt)+) => {$(
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        #[derive(serde::Serialize, serde::Deserialize, utoipa::ToSchema)]
        #[serde(rename_all = "snake_case")]
        $(#[$about])*
        pub enum $name $cases
    )+};
}

/// Implements `From` for an enum that has each case of another under the same name. Where both
/// would have the same cases, the engine's enum serves for both: see [`Word`](crate::Word).
macro_rules! same_cases {
    ($from:ident => $to:ident: $($case:ident),+) => {
        impl From<$from> for $to {
            fn from(case: $from) -> Self {
                match case {
                    $($from::$case => Self::$case,)+
                }
            }
        }
    };
}
