//! Suggestions for a mistyped name.

/// The name closest to the typed one, if any is close enough. Swapping two neighbouring letters is
/// one edit.
pub(crate) fn nearest<'a>(typed: &str, names: impl Iterator<Item = &'a str>) -> Option<String> {
    let plain = typed.to_lowercase();
    names
        .map(|name| (strsim::osa_distance(&name.to_lowercase(), &plain), name))
        .filter(|(distance, _)| {
            *distance <= 2.max(plain.len() / 3) && *distance < plain.chars().count().max(1)
        })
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
                nearest(typed, names.into_iter()).as_deref(),
                meant,
                "{typed}"
            );
        }
    }
}
