//! Identifies a mail's author from its headers.
//!
//! The author controls all of them except those that the provider adds; see
//! [`super::authentication`].

use std::sync::LazyLock;

use allod_api::Sender;
use allod_text::{
    sender_names::{
        FILLERS, INVOICING_SERVICES, WordSet, first_label, is_filler, is_government,
        is_mail_domain_of, is_mailing_service, is_provider, name_key, name_of_domain,
        registered_domain, word_set,
    },
    untrusted::plain,
};

use super::{
    alias,
    authentication::{AuthenticationResults, Provider},
};
use crate::import::mail_fields::{HeaderFields, Mailbox};

/// Role addresses that somebody reads.
static STAFFED_MAILBOXES: WordSet = LazyLock::new(|| {
    word_set(
        "contact info support service serviceclient serviceclients customerservice hello bonjour \
         help accueil privacy dpo",
    )
});
/// Role addresses that only send.
static AUTOMATED_MAILBOXES: WordSet = LazyLock::new(|| {
    word_set(
        "news newsletter notification notifications facture factures facturation billing invoice \
         invoices order orders commande commandes account accounts marketing sales shop boutique",
    )
});
static PURCHASE_WORDS: WordSet = LazyLock::new(|| {
    word_set(
        "invoice bill receipt order parcel shipped dispatched booking ticket contract facture \
         commande colis expédié expédiée réservation billet contrat échéance rechnung bestellung \
         paket buchung",
    )
});

/// The names of a bill and its further documents that a friend hardly writes, unlike "ticket",
/// "contract" or "Bill".
const INVOICE_WORDS: [&str; 8] = [
    "invoice",
    "facture",
    "rechnung",
    "gutschrift",
    "mahnung",
    "zahlungserinnerung",
    "stornorechnung",
    "rechnungskorrektur",
];
/// With a word for "your", these announce a renewal, as a company does and a friend hardly.
static RENEWAL_WORDS: WordSet = LazyLock::new(|| {
    word_set(
        "renew renews renewal renewing autopay membership subscription premium renouvellement \
         abonnement verlängerung verlängert mitgliedschaft abo",
    )
});
const POSSESSIVES: [&str; 6] = ["your", "votre", "ihr", "ihre", "dein", "deine"];
/// These name a credit note or a reminder only beside a document's number.
const FOLLOW_UP_WORDS: [&str; 5] = ["credit", "reminder", "avoir", "relance", "rappel"];
/// The fewest digits of such a number. A year has fewer.
const NUMBER_DIGITS_MIN: usize = 5;
const NO_REPLY: [&str; 3] = ["noreply", "donotreply", "nepasrepondre"];
/// How the subject of a reply or of a forwarded mail begins.
const REPLY_PREFIXES: [&str; 8] = ["re:", "re :", "aw:", "fw:", "fwd:", "tr:", "tr :", "wg:"];

/// The flag of a deleted mail, which stays in Thunderbird's file until that is compacted.
const THUNDERBIRD_DELETED: u16 = 0x0008;

/// The most characters in a company's name.
pub(super) const NAME_MAX_CHARS: usize = 60;

/// Whether the name of this address says that nobody reads what is sent to it.
#[must_use]
pub fn is_no_reply(address: &str) -> bool {
    let mailbox = name_key(address.split('@').next().unwrap_or_default());
    NO_REPLY.iter().any(|word| mailbox.contains(word))
}

pub(super) enum Author {
    Company(Sender),
    /// A private person, who is identified by their whole address.
    Person(Sender),
}

/// Decides whether a company or a private person wrote a mail. Returns `None` for a mail that is
/// forged, spam, a bounce, or the person's own.
pub(super) fn classify_author(
    fields: &HeaderFields<'_>,
    results: &AuthenticationResults,
    provider: &Provider,
) -> Option<Author> {
    let outer = fields.mailbox("from")?;
    let original = alias::original_sender(fields);
    let (_, outer_host) = outer.address.rsplit_once('@')?;
    let is_confirmed = results.confirm(registered_domain(outer_host)?)? && original.is_none();

    let mailbox = original.unwrap_or(outer);
    let evidence = AuthorEvidence::new(fields, &mailbox, provider)?;
    if evidence.is_ignored(fields) {
        return None;
    }
    if evidence.is_private_person(fields) {
        let sender = evidence.into_private_sender(fields, results, is_confirmed);
        return Some(Author::Person(sender));
    }
    Some(Author::Company(evidence.into_sender(
        fields,
        results,
        is_confirmed,
    )))
}

/// A private sender as a clerk of the company that has its domain. There is none if the mail
/// is unconfirmed, or the domain is a provider's, a service's or the person's own.
#[must_use]
pub fn as_company(private: &Sender, provider: &Provider) -> Option<Sender> {
    let (_, host) = private.sender.rsplit_once('@')?;
    let domain = registered_domain(host)?;
    let is_shared =
        is_provider(domain) || is_mailing_service(domain) || provider.is_own_domain(domain);
    if is_shared || !private.proven {
        return None;
    }

    let mut company = Sender {
        sender: domain.to_owned(),
        name: name_of_domain(domain),
        reply: String::new(),
        ..private.clone()
    };
    if host != domain {
        host.clone_into(&mut company.host);
    }
    Some(company)
}

/// What the address, the display name and the subject of a mail say about its author.
struct AuthorEvidence<'m> {
    address: &'m str,
    host: &'m str,
    /// The registered domain of `host`.
    domain: &'m str,
    /// The [`name_key`] of the part before the `@`.
    local_key: String,
    /// The name that is shown, or the address if there is none.
    display_name: String,
    /// The part of the display name that spells out the domain.
    domain_name: Option<String>,
    /// In lower case.
    subject: String,
    is_bulk: bool,
    is_discussion: bool,
    /// Whether it is a role address that somebody reads.
    is_staffed: bool,
    /// Whether it is a role address that only sends.
    is_automated: bool,
    /// Whether neither the local part nor bulk headers suggest a company.
    seems_personal: bool,
    /// Whether the user's own address is at the same domain.
    is_neighbour: bool,
    /// Whether anybody can have an address at this host.
    is_at_provider: bool,
    /// Whether such a provider wrote the mail itself.
    is_provider_itself: bool,
}

impl<'m> AuthorEvidence<'m> {
    /// Gathers the signs of a company or a private person from a mail's headers and its author's
    /// `mailbox`. Returns `None` if the address has no registered domain.
    fn new(fields: &HeaderFields<'_>, mailbox: &'m Mailbox, provider: &Provider) -> Option<Self> {
        let (local, host) = mailbox.address.rsplit_once('@')?;
        let domain = registered_domain(host)?;
        let local_key = name_key(local);
        let name: String = plain(&mailbox.name)
            .trim()
            .chars()
            .take(NAME_MAX_CHARS)
            .collect();

        // A discussion list puts its bulk headers on what people write.
        let is_discussion = fields.lowercase("list-post").contains("mailto:");
        let is_bulk = fields.get("list-unsubscribe").is_some()
            || fields.get("list-id").is_some()
            || (fields.lowercase("precedence") == "bulk"
                && fields.lowercase("auto-submitted") != "auto-replied");
        let is_staffed = STAFFED_MAILBOXES.contains(local_key.as_str());
        let is_automated = AUTOMATED_MAILBOXES.contains(local_key.as_str())
            || NO_REPLY.iter().any(|word| local_key.contains(word));
        let seems_personal = !is_staffed && !is_automated && (!is_bulk || is_discussion);
        let domain_name = find_domain_in_name(&name, domain)
            .filter(|name| !seems_personal || name_key(name) == name_key(first_label(domain)));

        // A provider keeps `no-reply` for itself, but gives `noreply.kevin` or `in.fo` to anybody.
        let is_reserved = STAFFED_MAILBOXES.contains(local)
            || AUTOMATED_MAILBOXES.contains(local)
            || NO_REPLY.contains(&local.replace(['-', '_'], "").as_str());
        let is_provider_itself = is_reserved && (domain_name.is_some() || name.is_empty());
        let is_neighbour = provider.is_own_domain(domain);
        let display_name = if name_key(&name).is_empty() {
            mailbox.address.clone()
        } else {
            name
        };

        Some(Self {
            address: &mailbox.address,
            host,
            domain,
            local_key,
            display_name,
            domain_name,
            subject: fields.lowercase("subject"),
            is_bulk,
            is_discussion,
            is_staffed,
            is_automated,
            seems_personal,
            is_neighbour,
            is_at_provider: host == domain && (is_provider(domain) || is_neighbour),
            is_provider_itself,
        })
    }

    /// Whether the mail is a bounce, spam, deleted, or the user's own.
    fn is_ignored(&self, fields: &HeaderFields<'_>) -> bool {
        let is_ignored_folder = |folder: &str| {
            matches!(
                folder.trim(),
                "spam" | "trash" | "corbeille" | "sent" | "drafts" | "envoyé" | "messages envoyés"
            )
        };
        let flags = u16::from_str_radix(&fields.lowercase("x-mozilla-status"), 16);
        matches!(self.local_key.as_str(), "mailerdaemon" | "postmaster")
            || flags.is_ok_and(|flags| flags & THUNDERBIRD_DELETED != 0)
            || fields.lowercase("x-spam-flag") == "yes"
            || fields
                .lowercase("x-gmail-labels")
                .split(',')
                .any(is_ignored_folder)
    }

    fn subject_words(&self) -> impl Iterator<Item = &str> {
        self.subject.split(|letter: char| !letter.is_alphabetic())
    }

    fn is_about_purchase(&self) -> bool {
        self.subject_words()
            .any(|word| PURCHASE_WORDS.contains(word))
    }

    fn names_invoice(&self) -> bool {
        self.subject_words()
            .any(|word| INVOICE_WORDS.contains(&word))
    }

    /// Whether the subject is like "Your membership will renew soon".
    fn names_renewal(&self) -> bool {
        self.subject_words().any(|word| POSSESSIVES.contains(&word))
            && self
                .subject_words()
                .any(|word| RENEWAL_WORDS.contains(word))
    }

    /// Whether the subject is like "Avoir AV-2026-31". Such a mail must get the sender of its
    /// invoice, or it could not change it.
    fn names_numbered_follow_up(&self) -> bool {
        let is_number = |word: &str| {
            let digit_count = word.bytes().filter(u8::is_ascii_digit).count();
            let is_date = word.matches(['/', '.']).count() > 1;
            digit_count >= NUMBER_DIGITS_MIN && !is_date
        };
        self.subject.split_whitespace().any(is_number)
            && self
                .subject_words()
                .any(|word| FOLLOW_UP_WORDS.contains(&word))
    }

    /// Whether a private person wrote the mail, rather than a company.
    fn is_private_person(&self, fields: &HeaderFields<'_>) -> bool {
        if !self.seems_personal {
            return false;
        }

        // A relative writes from work under their own name. So does a firm's clerk, but then about
        // a bill or a contract.
        let is_reply = REPLY_PREFIXES
            .iter()
            .any(|prefix| self.subject.starts_with(prefix));
        let is_named_mailbox = is_named_after_person(&self.display_name, &self.local_key);
        let is_about_trade =
            self.is_about_purchase() || self.names_invoice() || self.names_renewal();
        let is_at_work =
            self.domain_name.is_none() && is_named_mailbox && (!is_about_trade || is_reply);
        if self.is_at_provider || self.is_discussion || is_at_work {
            return true;
        }

        // All users of such a service share its address, so that is nobody's own address.
        if !is_named_mailbox
            && !self.is_neighbour
            && INVOICING_SERVICES.contains(first_label(self.domain))
        {
            return false;
        }

        // Nobody reviews the senders before they are stored, so a doubtful author is taken for a
        // private person.
        let is_business = if is_named_mailbox {
            self.names_invoice() || self.names_renewal()
        } else {
            is_about_trade || self.names_numbered_follow_up()
        };
        let has_no_sign_of_company = self.domain_name.is_none()
            && (!is_business || is_reply)
            && fields.lowercase("auto-submitted") != "auto-generated";
        self.is_neighbour || has_no_sign_of_company
    }

    /// The name of the company that has the domain. Any display name may be anybody's, so it must
    /// spell the domain, unless no stranger can have that.
    fn company_name(&self) -> String {
        let is_public_body =
            is_government(self.domain) && !self.seems_personal && self.display_name != self.address;
        if is_public_body {
            return self.display_name.clone();
        }

        match &self.domain_name {
            Some(name) => name.clone(),
            None if is_mail_domain_of(&self.display_name, self.domain) => self.display_name.clone(),
            None => name_of_domain(self.domain),
        }
    }

    /// Summarises this one mail of a private person. Others write from the same domain, so the
    /// sender is the whole address.
    fn into_private_sender(
        self,
        fields: &HeaderFields<'_>,
        results: &AuthenticationResults,
        is_confirmed: bool,
    ) -> Sender {
        let address = self.address.to_owned();
        let name = self.display_name.clone();
        let reply = if is_confirmed {
            address.clone()
        } else {
            String::new()
        };
        Sender {
            sender: address,
            name,
            reply,
            host: String::new(),
            unsubscribe: String::new(),
            ..self.into_sender(fields, results, is_confirmed)
        }
    }

    /// Summarises this one mail of a company. The sender is identified by its domain, by its whole
    /// address at a mail provider, or by its name at a mailing service. The unsubscribe link is kept
    /// only if the provider confirmed the sender.
    fn into_sender(
        self,
        fields: &HeaderFields<'_>,
        results: &AuthenticationResults,
        is_confirmed: bool,
    ) -> Sender {
        let Self {
            address,
            host,
            domain,
            ..
        } = self;
        let is_purchase = self.is_about_purchase();
        let is_ad = self.is_bulk && !is_purchase;
        let is_via_service = is_mailing_service(domain)
            && self.domain_name.is_none()
            && self.display_name != address;
        let (id, name) = if is_via_service {
            // Shops may even share the address, so that only their names tell them apart.
            (
                format!("{} via @{domain}", name_key(&self.display_name)),
                self.display_name,
            )
        } else if self.is_at_provider && !self.is_provider_itself {
            (address.to_owned(), self.display_name)
        } else {
            (domain.to_owned(), self.company_name())
        };

        let time = fields
            .written_at()
            .or_else(|| fields.received_at())
            .unwrap_or_default();
        let recipient = fields
            .mailbox("delivered-to")
            .or_else(|| fields.mailbox("to"));
        let mut sender = Sender {
            sender: id,
            name,
            proven: is_confirmed,
            mails: 1,
            purchases: is_purchase.into(),
            ads: is_ad.into(),
            first: time.clone(),
            last: time.clone(),
            to: recipient.map(|to| to.address).unwrap_or_default(),
            ..Sender::default()
        };

        if sender.sender == domain && host != domain {
            // A DNS name has at most 253 characters.
            sender.host = plain(host).chars().take(253).collect();
        }
        if is_ad {
            sender.last_ad = fields.received_at().unwrap_or(time);
        }
        if is_confirmed {
            sender.unsubscribe = results.one_click_link(fields, domain).unwrap_or_default();
        }

        // This address is within the sender's own domain, so a forger gains nothing by naming it.
        let takes_replies = self.is_staffed || sender.sender == address;
        if takes_replies && !self.is_automated && !is_via_service {
            sender.reply = address.to_owned();
        }
        sender
    }
}

/// Whether a local part is named after the person whose full name is shown, as `c.roussel` is after
/// Claire Roussel.
fn is_named_after_person(display_name: &str, local: &str) -> bool {
    let names: Vec<String> = display_name
        .split([' ', ',', '.', '_', '@'])
        .map(name_key)
        .filter(|name| !name.is_empty())
        .collect();
    let has_name = || {
        names
            .iter()
            .any(|name| name.len() > 2 && local.contains(name.as_str()))
    };

    match display_name.split_once('@') {
        Some((mailbox, _)) => mailbox
            .split_once('.')
            .is_some_and(|(_, family)| !is_filler(family)),
        None => has_name() && !names.iter().any(|name| is_filler(name)),
    }
}

/// The part of a display name that spells out the domain in whole words. A name that doesn't may be
/// anybody's.
fn find_domain_in_name(display_name: &str, domain: &str) -> Option<String> {
    let domain_key = name_key(first_label(domain));
    let words: Vec<&str> = display_name.split([' ', '.', ',', ':', '(', ')']).collect();
    let keys: Vec<String> = words.iter().map(|word| name_key(word)).collect();
    let starts = (0..keys.len())
        .filter(|start| !keys[*start].is_empty() && domain_key.starts_with(&keys[*start]));
    let mut runs = starts.flat_map(|start| (start + 1..=keys.len()).map(move |end| start..end));
    let run = runs.find(|run| keys[run.clone()].concat() == domain_key)?;

    // One extra word is part of the name, as in "Assurances Belvoir". Several are a person's name
    // or a slogan.
    let is_whole = words.len() == run.len() + 1
        && !display_name.contains('.')
        && !keys
            .iter()
            .any(|word| word.is_empty() || FILLERS.contains(word.as_str()));
    Some(if is_whole {
        words.join(" ")
    } else {
        words[run].join(" ")
    })
}
