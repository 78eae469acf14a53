//! A mail account's folders, and what each is for.

use data_encoding::BASE64_NOPAD;

use super::value::Value;
use crate::limits::NAME_MAX_BYTES;

/// A folder that can hold mail.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Folder {
    /// The name as the server writes it.
    pub name: String,
    pub role: Role,
}

/// What a folder is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Inbox,
    /// It shows the mail of all other folders, as at Gmail.
    All,
    Sent,
    Junk,
    Trash,
    Drafts,
    /// It shows some mail of other folders, such as that with a star.
    Virtual,
    Other,
}

/// The attributes of RFC 6154 and RFC 8457, each with the usual names at servers that have no such
/// attribute.
const ROLES: [(Role, &str, &str); 7] = [
    (
        Role::Sent,
        "\\Sent",
        "sent|sent items|sent messages|sent mail|envoyés|éléments envoyés|messages envoyés|\
         gesendet",
    ),
    (
        Role::Junk,
        "\\Junk",
        "junk|spam|junk e mail|junk email|junk mail|bulk|bulk mail|quarantaine|indésirables|\
         courrier indésirable|pourriel|pourriels|spamverdacht|unerwünscht|correo no deseado|\
         posta indesiderata|ongewenste e mail|lixo eletrônico|lixo eletrónico|skräppost|\
         wiadomości śmieci|спам|迷惑メール|垃圾邮件",
    ),
    (
        Role::Trash,
        "\\Trash",
        "trash|bin|deleted|deleted items|deleted messages|corbeille|éléments supprimés|papierkorb|\
         gelöscht|gelöschte elemente|gelöschte objekte|papelera|elementos eliminados|cestino|\
         posta eliminata|prullenbak|verwijderde items|lixeira|itens excluídos|papperskorg|kosz|\
         корзина|ゴミ箱|已删除",
    ),
    (Role::Drafts, "\\Drafts", "drafts|draft|brouillons|entwürfe"),
    (Role::All, "\\All", ""),
    (Role::Virtual, "\\Flagged", ""),
    (Role::Virtual, "\\Important", ""),
];

impl Role {
    /// The role that a folder of this name usually has.
    #[must_use]
    pub fn guess_from_name(name: &str) -> Self {
        let name = decode_name(name).to_lowercase().replace(['-', '_'], " ");
        let name = ["inbox.", "inbox/"]
            .iter()
            .find_map(|parent| name.strip_prefix(parent))
            .unwrap_or(&name);

        let found = ROLES
            .iter()
            .find(|(_, _, names)| names.split_terminator('|').any(|usual| usual == name));
        found.map_or(Self::Other, |(role, ..)| *role)
    }
}

impl Folder {
    /// The name for people.
    #[must_use]
    pub fn display_name(&self) -> String {
        decode_name(&self.name)
    }
}

/// Decodes the modified UTF-7 in which servers write letters beyond ASCII (RFC 3501 §5.1.3). What
/// is malformed stays as it is.
fn decode_name(encoded: &str) -> String {
    let mut pieces = encoded.split('&');
    let mut name = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        name += &decode_shifted(piece).unwrap_or_else(|| format!("&{piece}"));
    }
    name.replace(char::is_control, " ")
}

/// Decodes what follows an `&`: Base64 of UTF-16 up to a `-`, and then plain text.
fn decode_shifted(piece: &str) -> Option<String> {
    let (encoded, plain) = piece.split_once('-')?;
    if encoded.is_empty() {
        return Some(format!("&{plain}"));
    }

    let bytes = BASE64_NOPAD
        .decode(encoded.replace(',', "/").as_bytes())
        .ok()?;
    let (pairs, _) = bytes.as_chunks();
    let units: Vec<u16> = pairs.iter().copied().map(u16::from_be_bytes).collect();
    Some(String::from_utf16_lossy(&units) + plain)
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
