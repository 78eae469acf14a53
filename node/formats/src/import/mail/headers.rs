//! Identifies a mail's author from its headers.
//!
//! The author controls all of them except the topmost `Authentication-Results`.

use std::{collections::HashSet, sync::LazyLock};

use allod_protocol::model::time::Timestamp;
use mailparse::{MailHeader, SingleInfo};
use unicode_normalization::UnicodeNormalization;

use super::Sender;
use crate::{text::plain, time_text::known_time};

type Words = LazyLock<HashSet<&'static str>>;

/// Mail providers at which anybody can have a mailbox, under any top-level domain.
static PROVIDERS: Words = LazyLock::new(|| {
    words(
        "gmail googlemail outlook hotmail live msn yahoo ymail rocketmail aol icloud me mac proton protonmail pm \
         tuta tutanota gmx web mail email mailbox posteo fastmail hey zoho zohomail yandex orange wanadoo free sfr \
         neuf bbox numericable club-internet aliceadsl mailo laposte.net t-online freenet bluewin ik skynet telenet \
         ziggo libero virgilio tiscali seznam wp onet btinternet sky virginmedia comcast verizon att sbcglobal qq \
         163 naver riseup disroot",
    )
});
/// Services from whose domains many shops send their mail.
static MAILERS: Words = LazyLock::new(|| {
    words(
        "brevosend brevo sendinblue mailin sender-sib mailchimp mailchimpapp mcsv mcdlv rsgsv mandrillapp shopify \
         shopifyemail myshopify sendgrid mailgun mailjet amazonses sparkpostmail postmarkapp klaviyo klaviyomail \
         ccsend constantcontact createsend mailerlite mlsend hubspotemail hs-send wixemails wixshoutout \
         squarespace squarespace-mail substack beehiiv omnisend soundest getresponse aweber acemsend sarbacane \
         zendesk freshdesk",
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

/// The most characters in a company's name, and the most bytes in an address.
const NAME_MAX: usize = 60;
const ADDRESS_MAX: usize = 120;

fn words(list: &'static str) -> HashSet<&'static str> {
    list.split_whitespace().collect()
}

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
        return name.chars().filter(char::is_ascii_alphanumeric).map(|letter| letter.to_ascii_lowercase()).collect();
    }
    name.nfd().filter(|letter| letter.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

/// The first label of a domain, such as `shop` of `shop.co.uk`. An address at a mail provider stays whole.
#[must_use]
pub fn label(sender: &str) -> &str {
    sender.split_once('.').filter(|_| !sender.contains('@')).map_or(sender, |(label, _)| label)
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

/// Each header's name and all its bytes. Only the few that matter are decoded.
struct Head<'m>(Vec<(&'m [u8], &'m [u8])>);

impl<'m> Head<'m> {
    fn of(mail: &'m [u8]) -> Self {
        let (mut headers, mut start) = (Vec::with_capacity(32), 0);
        for end in memchr::memchr_iter(b'\n', mail).filter(|end| !matches!(mail.get(end + 1), Some(b' ' | b'\t'))) {
            let header = &mail[start..=end];
            match header.iter().position(|byte| !matches!(byte, b'-' | b'_' | b'.') && !byte.is_ascii_alphanumeric()) {
                Some(colon @ 1..) if header[colon] == b':' => headers.push((&header[..colon], header)),
                _ => break,
            }
            start = end + 1;
        }
        Self(headers)
    }

    /// The topmost header of this name.
    fn get(&self, name: &str) -> Option<MailHeader<'m>> {
        let (_, bytes) = self.0.iter().find(|(known, _)| known.eq_ignore_ascii_case(name.as_bytes()))?;
        Some(mailparse::parse_header(bytes).ok()?.0)
    }

    fn text(&self, name: &str) -> String {
        self.get(name).map(|header| header.get_value().to_lowercase()).unwrap_or_default()
    }

    fn mailbox(&self, name: &str) -> Option<SingleInfo> {
        let header = self.get(name)?;
        // Some senders forget the quotation marks around a name with a comma.
        let careless = || {
            let text = header.get_value();
            let (name, address) = text.trim_end().strip_suffix('>')?.split_once('<')?;
            (!name.contains('@')).then(|| SingleInfo { display_name: Some(name.to_owned()), addr: address.to_owned() })
        };
        let parsed = mailparse::addrparse_header(&header).ok().and_then(|list| list.extract_single_info());
        let mut mailbox = parsed.or_else(careless)?;
        mailbox.addr.make_ascii_lowercase();
        let is_plain = mailbox.addr.chars().all(|letter| letter.is_alphanumeric() || "@.-_+='".contains(letter));
        (is_plain && mailbox.addr.len() <= ADDRESS_MAX).then_some(mailbox)
    }

    fn time(&self) -> Option<String> {
        // Accept only 1980 to 2100, since the parser returns 0 for a text without a date.
        let read = |text: &str| mailparse::dateparse(text).ok().filter(|at| (315_532_800..4_102_444_800).contains(at));
        let written = self.get("date").and_then(|date| read(&date.get_value()));
        let at = written.or_else(|| read(self.get("received")?.get_value().rsplit_once(';')?.1))?;
        Some(known_time(Timestamp::from_millis(at.unsigned_abs() * 1_000)))
    }
}

pub(super) fn is_mail(bytes: &[u8]) -> bool {
    Head::of(bytes).get("from").is_some()
}

/// The author of a mail, or `None` if the bytes are not a mail.
pub(super) fn author(mail: &[u8]) -> Option<Author> {
    let head = Head::of(mail);
    head.get("from").map(|_| judge(&head).unwrap_or(Author::Ignored))
}

fn judge(head: &Head<'_>) -> Option<Author> {
    let SingleInfo { addr: from, display_name } = head.mailbox("from")?;
    let (local, host) = from.rsplit_once('@')?;
    let (local, domain) = (key(local), crate::text::registered_domain(host)?);
    let is_aside = |label: &str| matches!(label.trim(), "spam" | "sent" | "drafts" | "envoyé" | "messages envoyés");
    if matches!(local.as_str(), "mailerdaemon" | "postmaster")
        || head.text("x-spam-flag") == "yes"
        || head.text("x-gmail-labels").split(',').any(is_aside)
    {
        return None;
    }
    let results = head.get("authentication-results");
    let results = results.map(|header| String::from_utf8_lossy(header.get_value_raw()).to_ascii_lowercase());
    let proven = is_proven(&results.unwrap_or_default(), domain)?;
    let shown: String = plain(&display_name.unwrap_or_default()).trim().chars().take(NAME_MAX).collect();

    // A discussion list puts its bulk headers on what people write.
    let is_discussion = head.text("list-post").contains("mailto:");
    let is_bulk = ["list-unsubscribe", "list-id"].iter().any(|name| head.get(name).is_some())
        || head.text("precedence") == "bulk" && head.text("auto-submitted") != "auto-replied";
    let is_desk = DESKS.contains(local.as_str());
    let is_robot = ROBOTS.contains(local.as_str())
        || ["noreply", "donotreply", "nepasrepondre"].iter().any(|word| local.contains(word));
    let is_personal = !is_desk && !is_robot && (!is_bulk || is_discussion);
    let at_provider = host == domain && (PROVIDERS.contains(label(domain)) || PROVIDERS.contains(domain));
    let own_name = name_within(&shown, domain).filter(|name| !is_personal || key(name) == key(label(domain)));
    let is_the_provider = (is_desk || is_robot) && (own_name.is_some() || shown.is_empty());
    let shown = if key(&shown).is_empty() { from.clone() } else { shown };
    let subject = head.text("subject");
    let is_purchase = subject.split(|letter: char| !letter.is_alphabetic()).any(|word| PURCHASES.contains(word));
    // A relative writes from work under their own name. So does a firm's clerk, but then about a bill or a contract.
    let is_passed_on =
        ["re:", "re :", "aw:", "fw:", "fwd:", "tr:", "tr :", "wg:"].iter().any(|it| subject.starts_with(it));
    let is_at_work = own_name.is_none() && is_own_mailbox(&shown, &local) && (!is_purchase || is_passed_on);
    if is_personal && (at_provider || is_discussion || is_at_work) {
        return Some(Author::Person(shown));
    }
    let at_mailer = MAILERS.contains(label(domain)) && own_name.is_none() && shown != from;
    let (sender, name) = match () {
        // Shops may even share the mailbox, so that only their names tell them apart.
        () if at_mailer => (format!("{} via @{domain}", key(&shown)), shown),
        () if at_provider && !is_the_provider => (from.clone(), shown),
        () => (domain.to_owned(), own_name.unwrap_or_else(|| name_of_domain(domain))),
    };
    let at = head.time().unwrap_or_default();
    Some(Author::Company(Sender {
        reply: if proven && !is_robot && !at_mailer && (is_desk || sender == from) {
            from.clone()
        } else {
            String::new()
        },
        sender,
        name,
        proven,
        mails: 1,
        purchases: is_purchase.into(),
        ads: (is_bulk && !is_purchase).into(),
        first: at.clone(),
        last: at,
        to: head.mailbox("delivered-to").or_else(|| head.mailbox("to")).map(|to| to.addr).unwrap_or_default(),
    }))
}

/// Whether a mailbox is named after the person whose full name is shown, as `c.roussel` is after Claire Roussel.
fn is_own_mailbox(shown: &str, local: &str) -> bool {
    let names: Vec<String> = shown.split([' ', ',', '.', '_', '@']).map(key).filter(|name| !name.is_empty()).collect();
    let has_name = || names.iter().any(|name| name.len() > 2 && local.contains(name.as_str()));
    match shown.split_once('@') {
        Some((mailbox, _)) => mailbox.split_once('.').is_some_and(|(_, family)| !is_filler(family)),
        None => has_name() && !names.iter().any(|name| is_filler(name)),
    }
}

/// Whether DMARC or an aligned DKIM signature passed (RFC 8601). Returns `None` if none passed and a check failed.
fn is_proven(results: &str, domain: &str) -> Option<bool> {
    // Comments and quoted strings are ignored, since they repeat the sender's own text.
    let (mut depth, mut is_quoted, mut is_escaped) = (0_u32, false, false);
    let mut bare = results.to_owned();
    bare.retain(|letter| {
        match letter {
            _ if is_escaped => is_escaped = false,
            '\\' => is_escaped = true,
            '"' if depth == 0 => is_quoted = !is_quoted,
            '(' if !is_quoted => depth += 1,
            ')' if !is_quoted => depth = depth.saturating_sub(1),
            _ => return depth == 0 && !is_quoted,
        }
        false
    });
    let mut has_failed = false;
    for result in bare.split(';') {
        let is_aligned = |property: &str| {
            let value = result.split_whitespace().find_map(|word| word.strip_prefix(property))?;
            Some(crate::text::registered_domain(value.rsplit('@').next()?) == Some(domain))
        };
        match result.split_whitespace().next() {
            Some("dmarc=pass") if is_aligned("header.from=") != Some(false) => return Some(true),
            Some("dkim=pass") if is_aligned("header.d=").or_else(|| is_aligned("header.i=")) == Some(true) => {
                return Some(true);
            }
            Some("dmarc=fail" | "dkim=fail" | "spf=fail") => has_failed = true,
            _ => {}
        }
    }
    (!has_failed).then_some(false)
}

/// The part of a display name that spells out the domain in whole words. A name that doesn't may be anybody's.
fn name_within(shown: &str, domain: &str) -> Option<String> {
    let wanted = key(label(domain));
    let words: Vec<&str> = shown.split([' ', '.', ',', ':', '(', ')']).collect();
    let keys: Vec<String> = words.iter().map(|word| key(word)).collect();
    let starts = (0..keys.len()).filter(|start| !keys[*start].is_empty() && wanted.starts_with(&keys[*start]));
    let mut runs = starts.flat_map(|start| (start + 1..=keys.len()).map(move |end| start..end));
    let run = runs.find(|run| keys[run.clone()].concat() == wanted)?;
    // One extra word is part of the name, as in "Assurances Belvoir". Several are a person's name or a slogan.
    let is_whole = words.len() == run.len() + 1
        && !shown.contains('.')
        && !keys.iter().any(|word| word.is_empty() || FILLERS.contains(word.as_str()));
    Some(if is_whole { words.join(" ") } else { words[run].join(" ") })
}

/// Makes a name from a domain, such as `Colis Hermine` from `colis-hermine.fr`.
pub(super) fn name_of_domain(domain: &str) -> String {
    let capital = |word: &str| word.chars().take(1).flat_map(char::to_uppercase).chain(word.chars().skip(1)).collect();
    label(domain).split('-').map(capital).collect::<Vec<String>>().join(" ")
}
