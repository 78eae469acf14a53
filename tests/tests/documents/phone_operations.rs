//! A phone has no handler for an operation with `is_for_computers`, so its screens must send none.

use std::path::Path;

use allod_harness::root;

use super::layers::code_and_modules;

/// The modules of `node/ui/page` that a phone's build leaves out.
const OF_COMPUTERS: [&str; 2] = ["computer", "server"];

#[test]
fn no_screen_of_a_phone_names_an_operation_for_computers() {
    let api = code_of(&root().join("node/core/api/src/lib.rs"), &[]);
    let operations: Vec<&str> = api
        .split(';')
        .filter(|declaration| declaration.contains("is_for_computers = true"))
        .filter_map(operation_name)
        .collect();
    assert!(operations.contains(&"ReportBreach"), "{operations:?}");

    for name in [
        "node/ui/page",
        "node/ui/phone",
        "node/modules/household/phone",
    ] {
        let code = code_of(&root().join(name).join("src/lib.rs"), &OF_COMPUTERS);
        let named: Vec<&str> = words(&code)
            .filter(|word| operations.contains(word))
            .collect();
        assert!(named.is_empty(), "{name} names {named:?}");
    }
}

/// The code of a module and of those that it declares, without tests and comments.
fn code_of(file: &Path, left_out: &[&str]) -> String {
    let (lines, modules) = code_and_modules(file);
    let mut code = lines.join("\n");
    for (name, file) in modules {
        if !left_out.contains(&name.as_str()) {
            code += &code_of(&file, &[]);
        }
    }
    code
}

/// The name in a declaration, which follows the quoted path.
fn operation_name(declaration: &str) -> Option<&str> {
    let (_, from_path) = declaration.split_once("\"/v1/")?;
    let (_, after_path) = from_path.split_once('"')?;
    words(after_path).next()
}

fn words(code: &str) -> impl Iterator<Item = &str> {
    code.split(|character: char| !character.is_alphanumeric())
        .filter(|word| !word.is_empty())
}
