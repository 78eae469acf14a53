//! Checks the illustrated guide against its pictures and the catalogues. In its pages, bold text
//! quotes the screen.

use std::{collections::BTreeSet, fs, path::PathBuf};

use allod_xtask::shell::files;

use crate::{files_in, links, pages_in, read};

const LANGUAGES: [&str; 2] = ["en", "fr"];
/// Every renewal adds the pictures to the repository again.
const PICTURE_MAX_BYTES: u64 = 80_000;

#[test]
fn both_languages_have_the_same_pages_with_the_same_links_and_pictures() {
    let name = |file: &PathBuf| file.file_name().unwrap().to_owned();
    let outline = |page: &PathBuf| (name(page), Vec::from_iter(links(page).iter().map(name)));
    let [english, french] = LANGUAGES.map(|lang| {
        BTreeSet::from_iter(pages_in(&format!("docs/guide/{lang}")).iter().map(outline))
    });
    assert!(
        english.len() >= 10,
        "only {} pages were found",
        english.len()
    );
    assert_eq!(english, french);
}

#[test]
fn each_picture_exists_is_shown_and_is_small() {
    for lang in LANGUAGES {
        let linked = pages_in(&format!("docs/guide/{lang}"))
            .into_iter()
            .flat_map(|page| links(&page));
        let shown = BTreeSet::from_iter(
            linked.filter(|file| file.extension().is_some_and(|ending| ending != "md")),
        );
        let taken = BTreeSet::from_iter(files_in(&format!("docs/guide/{lang}/pictures")));
        assert_eq!(
            shown.symmetric_difference(&taken).next(),
            None,
            "try: cargo xtask pictures"
        );

        for picture in taken {
            assert!(
                fs::metadata(&picture).unwrap().len() <= PICTURE_MAX_BYTES,
                "{} is large",
                picture.display()
            );
        }
    }
}

#[test]
fn each_label_that_a_page_quotes_is_in_the_catalogue_of_its_language() {
    let spaced = |text: &str| Vec::from_iter(text.split_whitespace()).join(" ");
    let mut unknown = Vec::new();
    for lang in LANGUAGES {
        let mut catalogues = files(&allod_harness::root().join("node")).unwrap();
        catalogues.retain(|file| file.to_string_lossy().ends_with(&format!("{lang}.ftl")));
        let source = String::from_iter(catalogues.iter().map(|file| read(file)));

        // A label is a whole message, or the whole text of a link inside one.
        let messages = source
            .lines()
            .filter_map(|line| Some(line.split_once(" = ")?.1));
        let labels = BTreeSet::from_iter(
            messages
                .flat_map(|message| message.split(['<', '>']))
                .map(spaced),
        );
        for page in pages_in(&format!("docs/guide/{lang}")) {
            let mut quoted = Vec::from_iter(read(&page).split("**").skip(1).step_by(2).map(spaced));
            assert!(!quoted.is_empty(), "{} names no button", page.display());
            quoted.retain(|label| !labels.contains(label));
            unknown.extend(
                quoted
                    .iter()
                    .map(|label| format!("{}: {label}", page.display())),
            );
        }
    }
    assert!(unknown.is_empty(), "{unknown:#?}");
}
