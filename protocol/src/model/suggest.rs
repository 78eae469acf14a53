//! Suggestions for a mistyped name.

/// The name closest to the typed one, if any is close enough.
pub(crate) fn nearest<'a>(typed: &str, names: impl Iterator<Item = &'a str>) -> Option<String> {
    let plain = typed.to_lowercase();
    names
        .map(|name| (distance(&name.to_lowercase(), &plain), name))
        .filter(|(distance, _)| *distance <= 2.max(plain.len() / 3) && *distance < plain.chars().count().max(1))
        .min()
        .map(|(_, name)| name.to_owned())
}

/// The edit distance, in which swapping two neighbouring letters counts as one edit.
fn distance(one: &str, other: &str) -> usize {
    let (one, other): (Vec<char>, Vec<char>) = (one.chars().collect(), other.chars().collect());
    let mut rows = vec![vec![0usize; other.len() + 1]; one.len() + 1];
    for (i, row) in rows.iter_mut().enumerate() {
        row[0] = i;
    }
    for (j, cell) in rows[0].iter_mut().enumerate() {
        *cell = j;
    }
    for i in 1..=one.len() {
        for j in 1..=other.len() {
            let cost = usize::from(one[i - 1] != other[j - 1]);
            let mut best = (rows[i - 1][j] + 1).min(rows[i][j - 1] + 1).min(rows[i - 1][j - 1] + cost);
            if i > 1 && j > 1 && one[i - 1] == other[j - 2] && one[i - 2] == other[j - 1] {
                best = best.min(rows[i - 2][j - 2] + 1);
            }
            rows[i][j] = best;
        }
    }
    rows[one.len()][other.len()]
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
            assert_eq!(nearest(typed, names.into_iter()).as_deref(), meant, "{typed}");
        }
    }
}
