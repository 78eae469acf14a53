//! Tells from its name what a folder of mail is for.

use data_encoding::BASE64_NOPAD;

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
pub const ROLES: [(Role, &str, &str); 7] = [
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

/// Decodes the modified UTF-7 in which servers write letters beyond ASCII (RFC 3501 §5.1.3). What
/// is malformed stays as it is.
pub fn decode_name(encoded: &str) -> String {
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
