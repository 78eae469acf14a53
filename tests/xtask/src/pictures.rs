//! Renews the pictures of the guide and of the README, by running the browser tests that come past
//! their screens.

use crate::{
    shell::{self, Done, cargo},
    web::{self, Build},
};

/// Between them, these tests look at each pictured screen once in each language. The tour of the
/// demo has all but three, since a demo has no first visit, no mail account and no relay for a
/// phone.
const TESTS: [&str; 5] = [
    "browser::demo::",
    "browser::the_main_job_with_a_link_that_the_browser_opens",
    "browser::the_main_job_with_pasted_text",
    "browser::letters::a_household_",
    "phone::a_new_customer_",
];

pub fn renew() -> Done {
    let docs = shell::root().join("docs");
    let app = web::build(Build::Quick)?;
    shell::run(&mut cargo(
        "build --workspace --bin allod --test processes --test documents",
    ))?;

    // A picture that no test takes any more must be missed, and not stay as it was.
    for lang in ["en", "fr"] {
        shell::empty_folder(&docs.join("guide").join(lang).join("pictures"))?;
    }

    let mut tests = cargo("test --workspace --test processes -- --nocapture --include-ignored");
    shell::run(
        tests
            .args(TESTS)
            .env("ALLOD_PICTURES", docs)
            .env("ALLOD_APP", app),
    )?;
    shell::run(&mut cargo(
        "test --workspace --test documents illustrated_guide::",
    ))
}
