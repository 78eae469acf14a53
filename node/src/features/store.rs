//! A company's store in PostgreSQL: moving it there, joining it, and accepting that it went back in time.

pub mod commands;
pub mod routes;

use crate::cli::notes::Notes;

super::commands! {
    Store(commands::StoreArgs) => commands::store,
        Notes::keys(r#"move {"shard","rows"}; join {"shard"}; restored {"shard","other_shards":[]}"#)
            .example("allod store move --url-file db.url --secret-file store.secret");
}
