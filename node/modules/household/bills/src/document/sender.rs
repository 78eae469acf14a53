//! Who sent a document, and what the person said about that sender.

use allod_api::{SenderKind, is_shared_sender};
use allod_text::{
    look_alike::{spelling_key, to_latin},
    sender_names::{first_label, name_key, short_name_key},
};
use itertools::Itertools;

use super::{CREDIT_NOTE, Document, DocumentOrigin, NAME_WORDS_MAX};

/// The fewest letters of a word that tie a name to an address.
const WORD_MIN: usize = 4;

/// What the person said about one sender.
#[derive(Clone, Default)]
pub struct SenderAnswer {
    pub id: String,
    pub is_scam: bool,
    pub kind: SenderKind,
    /// The sender as the person saw it. It is empty for a file or an unconfirmed mail.
    pub address: String,
    /// The [`digest`] of each sender key that it covers.
    pub covers: Vec<String>,
    /// The senders of mail that join the company or leave the register, or the peer's `c-` id.
    pub members: Vec<String>,
    /// The bank accounts that the person saw with the question.
    pub accounts: Vec<String>,
    /// The company's name. For a scam, it is the name that was used.
    pub name: String,
    /// The company's name keys. A scam has none.
    pub company_keys: Vec<String>,
}

impl SenderAnswer {
    /// The `c-` id of the peer that it calls a scam.
    pub fn reported_peer(&self) -> Option<String> {
        if self.is_scam && self.kind == SenderKind::Connected {
            self.members.first().cloned()
        } else {
            None
        }
    }
}

impl Document {
    pub fn sender_kind(&self) -> SenderKind {
        match &self.origin {
            DocumentOrigin::Mail(sender) if is_shared_sender(sender) => SenderKind::Service,
            DocumentOrigin::Mail(_) => SenderKind::Mail,
            DocumentOrigin::Unconfirmed => SenderKind::UnconfirmedMail,
            DocumentOrigin::Shop(_) => SenderKind::Connected,
            DocumentOrigin::Typed | DocumentOrigin::File | DocumentOrigin::Collected => {
                SenderKind::File
            }
        }
    }

    /// Whether nobody else can send a document as its sender.
    pub fn has_proven_sender(&self) -> bool {
        self.sender_kind().is_proven()
    }

    /// Whether the person said that it is a scam.
    pub fn is_scam(&self) -> bool {
        let answer = self.identity.answer.as_ref();
        answer.is_some_and(|answer| answer.is_scam)
    }

    /// What an answer about its sender holds for. A name that anybody can take holds only together
    /// with a bank account, and otherwise for this document alone.
    pub fn sender_key(&self) -> String {
        let accounts = &self.account_list;
        // A forger gains nothing by a bill that is paid to the real account, or collected. His
        // credit note would hide a real bill, whatever account it names.
        if let Some(claim) = self.claim_key()
            && self.category != CREDIT_NOTE
            && (!accounts.is_empty() || self.is_direct_debit)
        {
            return format!("{claim} {accounts}");
        }

        match &self.origin {
            DocumentOrigin::Mail(sender) if !is_shared_sender(sender) => format!("mail {sender}"),
            DocumentOrigin::Shop(shop) => format!("shop {shop}"),
            DocumentOrigin::Mail(sender) if !accounts.is_empty() => {
                format!("mail {sender} {accounts}")
            }
            DocumentOrigin::File if !accounts.is_empty() => {
                format!("file {} {accounts}", short_name_key(&self.author))
            }
            _ => self.document_key(),
        }
    }

    /// What all saved mail with one `From` line has in common. It proves nothing.
    pub fn claim_key(&self) -> Option<String> {
        Some(format!("saved {}", self.claimed_sender()?))
    }

    /// The sender key that covers this document alone.
    pub fn document_key(&self) -> String {
        format!("document {}", self.id)
    }

    /// The key by which a yes to a user of a service, or to saved mail, vouches for this very
    /// document. Anybody can send a later one under that name and with that account.
    pub fn vouching_key(&self) -> Option<String> {
        let is_shared = self.sender_kind() == SenderKind::Service && !self.account_list.is_empty();
        let is_forgeable = is_shared || self.claimed_sender().is_some();
        is_forgeable.then(|| format!("vouched {}", self.id))
    }

    /// The seller that it prints, or else the name in its mail's `From` line. A guessed one can be
    /// anything, so it counts only if it is a file's, or has a word of its sender's address.
    pub fn printed_seller(&self) -> Option<&str> {
        let is_in_address = |name: &str| {
            self.mail_sender().is_some_and(|sender| {
                let address = spelling_key(first_label(sender));
                let is_part =
                    |word: &String| word.len() >= WORD_MIN && address.contains(&spelling_key(word));
                spelling_key(name).contains(&address) || words_of(name).iter().any(is_part)
            })
        };

        if name_key(&self.author).is_empty() {
            let is_sure = self.sender_kind() != SenderKind::Service
                && !self.display_name.contains('@')
                && is_in_address(&self.display_name);
            return is_sure.then_some(self.display_name.as_str());
        }
        let is_sure = !self.is_guessed("author")
            || self.sender_kind() == SenderKind::File
            || is_in_address(&self.author);
        is_sure.then_some(self.author.as_str())
    }
}

/// The keys of the first words of a name, as they look.
pub fn words_of(name: &str) -> Vec<String> {
    name.split(|letter: char| !letter.is_alphanumeric())
        .filter(|word| !word.is_empty())
        .take(NAME_WORDS_MAX)
        .map(|word| name_key(&word.chars().map(to_latin).collect::<String>()))
        .collect_vec()
}
