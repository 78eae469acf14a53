//! A company's store in PostgreSQL: moving it there, joining it, and accepting that it went back in time.

pub mod commands;

use crate::cli::notes::Notes;

/// These commands work on a stopped home, so they have no routes.
pub mod routes {
    pub fn routes() -> crate::api::Routes {
        crate::api::Routes::default()
    }
}

super::commands! {
    Store(commands::StoreArgs) => commands::store,
        Notes::keys(r#"move {"shard","rows"}; join {"shard"}; restored {"shard","other_shards":[]}"#)
            .example("allod store move --url-file db.url --secret-file store.secret");
}
