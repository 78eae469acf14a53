//! The JSON schema of a type, behind a handle that is the same for all types.

use std::borrow::Cow;

use serde_json::{Map, Value, json};
use utoipa::{
    ToSchema,
    openapi::{RefOr, Schema},
};

/// Makes a type's schema when it is asked to. Code that takes this instead of the type is compiled
/// only once.
#[derive(Clone, Copy)]
pub struct SchemaSource {
    /// The type's full name in Rust.
    pub path: &'static str,
    name: fn() -> Cow<'static, str>,
    schema: fn() -> RefOr<Schema>,
    referenced_schemas: fn(&mut Vec<(String, RefOr<Schema>)>),
}

impl SchemaSource {
    /// The handle for the type `T`.
    #[must_use]
    pub fn of<T: ToSchema>() -> Self {
        Self {
            path: std::any::type_name::<T>(),
            name: T::name,
            schema: T::schema,
            referenced_schemas: T::schemas,
        }
    }

    /// The type's name in the OpenAPI document.
    #[must_use]
    pub fn name(&self) -> String {
        (self.name)().into_owned()
    }

    /// The type's schema, and the schemas that it refers to by name.
    #[must_use]
    pub fn schemas(&self) -> (Value, Map<String, Value>) {
        let mut referenced = Vec::new();
        (self.referenced_schemas)(&mut referenced);
        let referenced = referenced
            .into_iter()
            .map(|(name, schema)| (name, json!(schema)));
        (json!((self.schema)()), referenced.collect())
    }
}
