//! Suggestions for a mistyped name.

/// The one of `names` that is closest to `typed` by edit distance, ignoring case. `None` if each
/// needs more than two edits, and more than a third of the typed length. Swapping two neighbouring
/// letters is one edit.
pub(crate) fn nearest_name<'a>(
    typed: &str,
    names: impl Iterator<Item = &'a str>,
) -> Option<String> {
    let typed = typed.to_lowercase();
    let edits_max = 2.max(typed.len() / 3);
    // Replacing every letter would match any name.
    let letter_count = typed.chars().count().max(1);

    names
        .map(|name| (strsim::osa_distance(&name.to_lowercase(), &typed), name))
        .filter(|(distance, _)| *distance <= edits_max && *distance < letter_count)
        .min()
        .map(|(_, name)| name.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_found_whatever_its_case_and_with_a_slip_and_another_one_is_not() {
        let names = ["A", "Corner Shop", "email"];
        for (typed, meant) in [
            ("a", Some("A")),
            ("corner shop", Some("Corner Shop")),
            ("Cornershop", Some("Corner Shop")),
            ("emial", Some("email")),
            ("b", None),
            ("acme", None),
            ("", None),
        ] {
            assert_eq!(
                nearest_name(typed, names.into_iter()).as_deref(),
                meant,
                "{typed}"
            );
        }
    }
}
