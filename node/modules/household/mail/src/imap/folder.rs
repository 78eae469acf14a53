//! A mail account's folders, and what each is for.

use allod_text::mail_folder::{ROLES, Role, decode_name};

use super::value::Value;
use crate::limits::NAME_MAX_BYTES;

/// A folder that can hold mail.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Folder {
    /// The name as the server writes it.
    pub name: String,
    pub role: Role,
}

impl Folder {
    /// The name for people.
    #[must_use]
    pub fn display_name(&self) -> String {
        decode_name(&self.name)
    }
}

/// The folder of a `LIST` response, if it can hold mail.
pub fn parse_list_response(response: &[u8]) -> Option<Folder> {
    let values = Value::parse_all(response)?;
    let [keyword, Value::List(attributes), _, name, ..] = &values[..] else {
        return None;
    };
    let has = |name| attributes.iter().any(|attribute| attribute.matches(name));
    if !keyword.matches("LIST") || has("\\Noselect") || has("\\NonExistent") {
        return None;
    }

    let name = str::from_utf8(name.as_bytes()?).ok()?;
    if name.len() > NAME_MAX_BYTES || name.contains(char::is_control) {
        return None;
    }

    let role = if name.eq_ignore_ascii_case("INBOX") {
        Role::Inbox
    } else {
        let found = ROLES.iter().find(|(_, attribute, _)| has(attribute));
        found.map_or(Role::Other, |(role, ..)| *role)
    };
    Some(Folder {
        name: name.to_owned(),
        role,
    })
}

/// Guesses from the names each role that no attribute gave, and puts the inbox first.
pub fn complete_roles(mut folders: Vec<Folder>) -> Vec<Folder> {
    let declared: Vec<Role> = folders.iter().map(|folder| folder.role).collect();
    for folder in folders
        .iter_mut()
        .filter(|folder| folder.role == Role::Other)
    {
        let guess = Role::guess_from_name(&folder.name);
        if !declared.contains(&guess) {
            folder.role = guess;
        }
    }

    folders.sort_by_key(|folder| folder.role != Role::Inbox);
    folders
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_attribute_decides_and_a_name_counts_only_without_one() {
        let lines = [
            r#"LIST (\HasNoChildren \sent) "/" "Envoy&AOk-s""#,
            r#"LIST () "/" Sent"#,
            r#"LIST (\Noselect) "/" "[Gmail]""#,
            r#"LIST () "." INBOX.Ind&AOk-sirables"#,
            "LIST () NIL {7}\r\nA\r\nb OK",
            r#"LIST () "/" "R&-D \"x\"""#,
            r#"LIST () "/" inbox"#,
        ];

        let folders = complete_roles(
            lines
                .iter()
                .filter_map(|line| parse_list_response(line.as_bytes()))
                .collect(),
        );
        let found: Vec<_> = folders
            .iter()
            .map(|folder| format!("{} {:?}", folder.display_name(), folder.role))
            .collect();
        assert_eq!(
            found,
            [
                "inbox Inbox",
                "Envoyés Sent",
                "Sent Other",
                "INBOX.Indésirables Junk",
                "R&D \"x\" Other"
            ]
        );
    }

    #[test]
    fn junk_and_trash_are_known_in_the_usual_languages_and_spellings() {
        for name in [
            "Junk-E-Mail",
            "INBOX/Junk E-mail",
            "Correo_no_deseado",
            "&V4NXPpCuTvY-",
        ] {
            assert_eq!(Role::guess_from_name(name), Role::Junk, "{name}");
        }
        assert_eq!(
            ["Gel&APY-schte Elemente", "Junk shop"].map(Role::guess_from_name),
            [Role::Trash, Role::Other]
        );
    }
}
