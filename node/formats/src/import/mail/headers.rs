//! Identifies a mail's author from its headers.
//!
//! The author controls all of them except those that the provider adds; see [`super::results`].

use std::{collections::HashSet, sync::LazyLock};

use unicode_normalization::UnicodeNormalization;

use super::{
    Sender, alias,
    fields::{Fields, Mailbox},
    results::{Provider, Results},
};
use crate::text::plain;

type Words = LazyLock<HashSet<&'static str>>;

/// Mail providers at which anybody can have a mailbox, under any top-level domain.
static PROVIDERS: Words = LazyLock::new(|| {
    words(
        "gmail googlemail outlook hotmail live msn yahoo ymail rocketmail aol icloud me mac proton protonmail pm \
         tuta tutanota gmx web mail email mailbox posteo fastmail hey zoho zohomail yandex orange wanadoo free sfr \
         neuf bbox numericable club-internet aliceadsl mailo laposte.net t-online freenet bluewin ik skynet telenet \
         ziggo libero virgilio tiscali seznam wp onet btinternet sky virginmedia comcast verizon att sbcglobal qq \
         163 naver riseup disroot mailfence runbox startmail",
    )
});
/// Services from whose domains many shops send their mail or their bills.
static MAILERS: Words = LazyLock::new(|| {
    words(
        "brevosend brevo sendinblue mailin sender-sib mailchimp mailchimpapp mcsv mcdlv rsgsv mandrillapp shopify \
         shopifyemail myshopify sendgrid mailgun mailjet amazonses sparkpostmail postmarkapp klaviyo klaviyomail \
         ccsend constantcontact createsend mailerlite mlsend hubspotemail hs-send wixemails wixshoutout \
         squarespace squarespace-mail substack beehiiv omnisend soundest getresponse aweber acemsend sarbacane \
         zendesk freshdesk intuit xero stripe paypal squareup sumup pennylane qonto freshbooks waveapps sevdesk \
         lexoffice zohoinvoice zohobooks simplelogin passmail passinbox anonaddy mozmail duck 33mail",
    )
});
/// Role mailboxes that somebody reads.
static DESKS: Words = LazyLock::new(|| {
    words(
        "contact info support service serviceclient serviceclients customerservice hello bonjour help accueil \
         privacy dpo",
    )
});
/// Role mailboxes that only send.
static ROBOTS: Words = LazyLock::new(|| {
    words(
        "news newsletter notification notifications facture factures facturation billing invoice invoices order \
         orders commande commandes account accounts marketing sales shop boutique",
    )
});
/// Words around a company's name that are no part of it.
static FILLERS: Words = LazyLock::new(|| {
    words(
        "service services client clients customer particuliers support team equipe lequipe newsletter news info \
         facture factures billing noreply votre your mobile payments europe eu france fr com sa sas sarl gmbh ltd \
         inc bv ab",
    )
});
static PURCHASES: Words = LazyLock::new(|| {
    words(
        "invoice bill receipt order parcel shipped dispatched booking ticket contract facture commande colis \
         expédié expédiée réservation billet contrat échéance rechnung bestellung paket buchung",
    )
});

/// The words among those that a friend hardly writes, unlike "ticket", "contract" or "Bill".
const INVOICES: [&str; 3] = ["invoice", "facture", "rechnung"];
const NO_REPLY: [&str; 3] = ["noreply", "donotreply", "nepasrepondre"];

/// The most characters in a company's name.
pub(super) const NAME_MAX: usize = 60;

fn words(list: &'static str) -> HashSet<&'static str> {
    list.split_whitespace().collect()
}

#[cfg_attr(
    target_pointer_width = "64",
    expect(
        clippy::large_enum_variant,
        reason = "one value lives at a time, while its mail is read"
    )
)]
pub(super) enum Author {
    Company(Sender),
    Person(String),
    /// The mail is forged, spam, a bounce, or the person's own.
    Ignored,
}

/// The comparison key of a name: its letters and digits, without case and accents.
#[must_use]
pub fn key(name: &str) -> String {
    if name.is_ascii() {
        return name
            .chars()
            .filter(char::is_ascii_alphanumeric)
            .map(|letter| letter.to_ascii_lowercase())
            .collect();
    }
    name.nfd()
        .filter(|letter| letter.is_alphanumeric())
        .flat_map(char::to_lowercase)
        .collect()
}

/// The first label of a domain, such as `shop` of `shop.co.uk`. An address at a mail provider stays
/// whole.
#[must_use]
pub fn label(sender: &str) -> &str {
    match sender.split_once('.') {
        Some((label, _)) if !sender.contains('@') => label,
        _ => sender,
    }
}

/// Whether anybody can have a mailbox at this registered domain.
#[must_use]
pub fn is_provider(domain: &str) -> bool {
    PROVIDERS.contains(label(domain)) || PROVIDERS.contains(domain)
}

/// Whether this registered domain is a service's, through which anybody can send mail.
#[must_use]
pub fn is_mailer(domain: &str) -> bool {
    MAILERS.contains(label(domain))
}

/// Whether a word like "SAS" or "Newsletter" can be left out of a company's name.
#[must_use]
pub fn is_filler(word: &str) -> bool {
    FILLERS.contains(key(word).as_str())
}

/// The key of a name without the "SAS", "Europe" or ".com" at its end.
#[must_use]
pub fn short_key(name: &str) -> String {
    match name.rsplit_once([' ', '.']) {
        Some((rest, last)) if is_filler(last) => short_key(rest),
        _ => key(name),
    }
}

pub(super) fn is_mail(bytes: &[u8]) -> bool {
    Fields::of(bytes).get("from").is_some()
}

/// The author of a mail, or `None` if the bytes are not a mail.
pub(super) fn author(mail: &[u8]) -> Option<Author> {
    let head = Fields::of(mail);
    head.get("from")
        .map(|_| judge(&head, &Results::of(&head, None), None).unwrap_or(Author::Ignored))
}

/// `provider` is known for a connected mailbox, and not for an archive.
pub(super) fn judge(
    head: &Fields<'_>,
    results: &Results,
    provider: Option<&Provider>,
) -> Option<Author> {
    let outer = head.mailbox("from")?;
    let original = alias::original(head);
    let proven = results.confirm(crate::text::registered_domain(
        outer.address.rsplit_once('@')?.1,
    )?)?;
    let proven = proven && original.is_none();
    let Mailbox {
        address: from,
        name: shown,
    } = original.unwrap_or(outer);
    let (local, host) = from.rsplit_once('@')?;
    // A provider keeps `no-reply` for itself, but gives `noreply.kevin` or `in.fo` to anybody.
    let is_reserved = DESKS.contains(local)
        || ROBOTS.contains(local)
        || NO_REPLY.contains(&local.replace(['-', '_'], "").as_str());
    let local = key(local);
    let domain = crate::text::registered_domain(host)?;
    let is_aside = |label: &str| {
        matches!(
            label.trim(),
            "spam" | "sent" | "drafts" | "envoyé" | "messages envoyés"
        )
    };
    if matches!(local.as_str(), "mailerdaemon" | "postmaster")
        || head.text("x-spam-flag") == "yes"
        || head.text("x-gmail-labels").split(',').any(is_aside)
    {
        return None;
    }
    let shown: String = plain(&shown).trim().chars().take(NAME_MAX).collect();

    // A discussion list puts its bulk headers on what people write.
    let is_discussion = head.text("list-post").contains("mailto:");
    let is_bulk = ["list-unsubscribe", "list-id"]
        .iter()
        .any(|name| head.get(name).is_some())
        || head.text("precedence") == "bulk" && head.text("auto-submitted") != "auto-replied";
    let is_desk = DESKS.contains(local.as_str());
    let is_robot =
        ROBOTS.contains(local.as_str()) || NO_REPLY.iter().any(|word| local.contains(word));
    let is_personal = !is_desk && !is_robot && (!is_bulk || is_discussion);
    let is_neighbour = provider.is_some_and(|provider| provider.gives_addresses_at(domain));
    let at_provider = host == domain && (is_provider(domain) || is_neighbour);
    let own_name =
        name_within(&shown, domain).filter(|name| !is_personal || key(name) == key(label(domain)));
    let is_the_provider = is_reserved && (own_name.is_some() || shown.is_empty());
    let shown = if key(&shown).is_empty() {
        from.clone()
    } else {
        shown
    };
    let subject = head.text("subject");
    let words = || subject.split(|letter: char| !letter.is_alphabetic());
    let is_purchase = words().any(|word| PURCHASES.contains(word));
    // A relative writes from work under their own name. So does a firm's clerk, but then about a
    // bill or a contract.
    let is_passed_on = ["re:", "re :", "aw:", "fw:", "fwd:", "tr:", "tr :", "wg:"]
        .iter()
        .any(|it| subject.starts_with(it));
    let is_at_work =
        own_name.is_none() && is_own_mailbox(&shown, &local) && (!is_purchase || is_passed_on);
    if is_personal && (at_provider || is_discussion || is_at_work) {
        return Some(Author::Person(shown));
    }
    // Nobody looks through what a mailbox brings before it is kept, so there a doubt counts for the
    // private person.
    let is_business = if is_own_mailbox(&shown, &local) {
        words().any(|word| INVOICES.contains(&word))
    } else {
        is_purchase
    };
    let has_no_sign = own_name.is_none()
        && (!is_business || is_passed_on)
        && head.text("auto-submitted") != "auto-generated";
    if is_personal && provider.is_some() && (is_neighbour || has_no_sign) {
        return Some(Author::Person(shown));
    }
    let at_mailer = is_mailer(domain) && own_name.is_none() && shown != from;
    let (sender, name) = match () {
        // Shops may even share the mailbox, so that only their names tell them apart.
        () if at_mailer => (format!("{} via @{domain}", key(&shown)), shown),
        () if at_provider && !is_the_provider => (from.clone(), shown),
        () => (
            domain.to_owned(),
            own_name.unwrap_or_else(|| name_of_domain(domain)),
        ),
    };
    let at = head
        .written()
        .or_else(|| head.received())
        .unwrap_or_default();
    let is_ad = is_bulk && !is_purchase;
    Some(Author::Company(Sender {
        reply: if proven && !is_robot && !at_mailer && (is_desk || sender == from) {
            from.clone()
        } else {
            String::new()
        },
        host: if sender == domain && host != domain {
            plain(host).chars().take(253).collect()
        } else {
            String::new()
        },
        sender,
        name,
        proven,
        mails: 1,
        purchases: is_purchase.into(),
        ads: is_ad.into(),
        last_ad: if is_ad {
            head.received().unwrap_or_else(|| at.clone())
        } else {
            String::new()
        },
        unsubscribe: if proven {
            results.one_click(head, domain).unwrap_or_default()
        } else {
            String::new()
        },
        first: at.clone(),
        last: at,
        to: head
            .mailbox("delivered-to")
            .or_else(|| head.mailbox("to"))
            .map(|to| to.address)
            .unwrap_or_default(),
    }))
}

/// Whether a mailbox is named after the person whose full name is shown, as `c.roussel` is after
/// Claire Roussel.
fn is_own_mailbox(shown: &str, local: &str) -> bool {
    let names: Vec<String> = shown
        .split([' ', ',', '.', '_', '@'])
        .map(key)
        .filter(|name| !name.is_empty())
        .collect();
    let has_name = || {
        names
            .iter()
            .any(|name| name.len() > 2 && local.contains(name.as_str()))
    };

    match shown.split_once('@') {
        Some((mailbox, _)) => mailbox
            .split_once('.')
            .is_some_and(|(_, family)| !is_filler(family)),
        None => has_name() && !names.iter().any(|name| is_filler(name)),
    }
}

/// The part of a display name that spells out the domain in whole words. A name that doesn't may be
/// anybody's.
fn name_within(shown: &str, domain: &str) -> Option<String> {
    let wanted = key(label(domain));
    let words: Vec<&str> = shown.split([' ', '.', ',', ':', '(', ')']).collect();
    let keys: Vec<String> = words.iter().map(|word| key(word)).collect();
    let starts = (0..keys.len())
        .filter(|start| !keys[*start].is_empty() && wanted.starts_with(&keys[*start]));
    let mut runs = starts.flat_map(|start| (start + 1..=keys.len()).map(move |end| start..end));
    let run = runs.find(|run| keys[run.clone()].concat() == wanted)?;

    // One extra word is part of the name, as in "Assurances Belvoir". Several are a person's name
    // or a slogan.
    let is_whole = words.len() == run.len() + 1
        && !shown.contains('.')
        && !keys
            .iter()
            .any(|word| word.is_empty() || FILLERS.contains(word.as_str()));
    Some(if is_whole {
        words.join(" ")
    } else {
        words[run].join(" ")
    })
}

/// Makes a name from a domain, such as `Colis Hermine` from `colis-hermine.fr`.
pub(super) fn name_of_domain(domain: &str) -> String {
    let capital = |word: &str| {
        word.chars()
            .take(1)
            .flat_map(char::to_uppercase)
            .chain(word.chars().skip(1))
            .collect()
    };
    label(domain)
        .split('-')
        .map(capital)
        .collect::<Vec<String>>()
        .join(" ")
}
