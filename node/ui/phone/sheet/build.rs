//! Copies the few sentences and labels of the early sheet into a table, so that the module needs
//! neither Fluent nor the parser of schemas.

use std::{collections::BTreeMap, env, error::Error, fmt::Write, fs, path::Path};

use toml::de::DeTable;

const CATALOGUES: &str = "../../../core/messages/catalogues";
const CONTACT_SCHEMA: &str = "../../../../protocol/schemas/contact.v1.toml";

/// The messages that the sheet shows, besides the purposes. Each is one line, and has no argument
/// but `peer`.
const IDS: [&str; 25] = [
    "address-extra",
    "address-region",
    "label-say-no",
    "order-recipient",
    "order-send",
    "order-title",
    "order-type-it",
    "page-ask-by-code",
    "page-ask-choice",
    "page-ask-details",
    "page-ask-for",
    "page-ask-lend",
    "page-domain-unverified",
    "page-domain-verified",
    "page-field-city",
    "page-field-country",
    "page-field-postcode",
    "page-field-street",
    "page-lend-title",
    "page-thing-address",
    "phone-scan-there",
    "phone-sheet-loading",
    "phone-sheet-more",
    "phone-sheet-opening",
    "phone-welcome-line",
];

type Outcome<T> = Result<T, Box<dyn Error>>;

fn main() -> Outcome<()> {
    let english = read_messages("en.ftl")?;
    let french = read_messages("fr.ftl")?;
    let purposes = english.keys().filter(|id| id.starts_with("purpose-"));

    let mut code = "const MESSAGES: &[Text] = &[\n".to_owned();
    for id in IDS.into_iter().chain(purposes.map(String::as_str)) {
        let texts = english.get(id).zip(french.get(id));
        let (english, french) = texts.ok_or_else(|| format!("A catalogue lacks {id}."))?;
        writeln!(code, "({id:?}, {english:?}, {french:?}),")?;
    }

    code += "];\nconst LABELS: &[Text] = &[\n";
    let text = fs::read_to_string(CONTACT_SCHEMA)?;
    let schema = DeTable::parse(&text).map_err(|error| error.to_string())?;
    let fields = schema.get_ref()["fields"].get_ref().as_array();
    for field in fields.ok_or("The schema has no fields.")?.iter() {
        let [name, kind, english, french] = ["name", "type", "en", "fr"]
            .map(|key| field.get_ref()[key].get_ref().as_str().unwrap_or_default());
        if kind == "text" {
            writeln!(code, "({name:?}, {english:?}, {french:?}),")?;
        }
    }
    code += "];\n";

    let out = env::var_os("OUT_DIR").expect("cargo sets it");
    fs::write(Path::new(&out).join("texts.rs"), code)?;
    println!("cargo::rerun-if-changed={CATALOGUES}");
    println!("cargo::rerun-if-changed={CONTACT_SCHEMA}");
    Ok(())
}

/// The first line of each message in the catalogues whose names have this ending.
fn read_messages(ending: &str) -> Outcome<BTreeMap<String, String>> {
    let mut messages = BTreeMap::new();
    for entry in fs::read_dir(CATALOGUES)? {
        let path = entry?.path();
        if !path.to_string_lossy().ends_with(ending) {
            continue;
        }

        for line in fs::read_to_string(path)?.lines() {
            if let Some((id, text)) = line.split_once(" = ") {
                messages.insert(id.to_owned(), text.to_owned());
            }
        }
    }
    Ok(messages)
}
