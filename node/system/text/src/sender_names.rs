//! Compares the names of senders, and recognises the domains from which anybody can send mail.

use std::{collections::HashSet, sync::LazyLock};

use unicode_normalization::UnicodeNormalization;

pub type WordSet = LazyLock<HashSet<&'static str>>;

/// Mail providers at which anybody can have an account, under any top-level domain.
static PROVIDERS: WordSet = LazyLock::new(|| {
    word_set(
        "gmail googlemail outlook hotmail live msn yahoo ymail rocketmail aol icloud me mac \
         proton protonmail pm tuta tutanota gmx web mail email mailbox posteo fastmail hey zoho \
         zohomail yandex orange wanadoo free sfr neuf bbox numericable club-internet aliceadsl \
         mailo laposte.net t-online freenet bluewin ik skynet telenet ziggo libero virgilio \
         tiscali seznam wp onet btinternet sky virginmedia comcast verizon att sbcglobal qq 163 \
         naver riseup disroot mailfence runbox startmail",
    )
});

/// Services from whose domains many sellers send their bills.
pub static INVOICING_SERVICES: WordSet = LazyLock::new(|| {
    word_set(
        "intuit xero stripe paypal squareup sumup pennylane qonto freshbooks waveapps sevdesk \
         lexoffice zohoinvoice zohobooks",
    )
});

/// Other services from whose domains many shops send their mail.
static MAILERS: WordSet = LazyLock::new(|| {
    word_set(
        "brevosend brevo sendinblue mailin sender-sib mailchimp mailchimpapp mcsv mcdlv rsgsv \
         mandrillapp shopify shopifyemail myshopify sendgrid mailgun mailjet amazonses \
         sparkpostmail postmarkapp klaviyo klaviyomail ccsend constantcontact createsend \
         mailerlite mlsend hubspotemail hs-send wixemails wixshoutout squarespace \
         squarespace-mail substack beehiiv omnisend soundest getresponse aweber acemsend \
         sarbacane zendesk freshdesk simplelogin passmail passinbox anonaddy mozmail duck 33mail",
    )
});

/// Words around a company's name that are no part of it.
pub static FILLERS: WordSet = LazyLock::new(|| {
    word_set(
        "service services client clients customer particuliers support team equipe lequipe \
         newsletter news info facture factures billing noreply votre your mobile payments europe \
         eu france fr com sa sas sarl gmbh ltd inc bv ab",
    )
});

/// What a company adds to its name for the domain from which it sends mail.
const MAIL_AFFIXES: [&str; 16] = [
    "mail",
    "mails",
    "email",
    "emails",
    "mailer",
    "mailing",
    "news",
    "newsletter",
    "info",
    "online",
    "service",
    "services",
    "billing",
    "alerts",
    "notifications",
    "my",
];
/// The endings of the domains that only a public body can register.
const GOVERNMENT_SUFFIXES: [&str; 5] = [".gov", ".gov.uk", ".nhs.uk", ".gouv.fr", ".bund.de"];

pub fn word_set(list: &'static str) -> HashSet<&'static str> {
    list.split_whitespace().collect()
}

/// The comparison key of a name: its letters and digits, without case and accents.
#[must_use]
pub fn name_key(name: &str) -> String {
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
pub fn first_label(sender: &str) -> &str {
    match sender.split_once('.') {
        Some((label, _)) if !sender.contains('@') => label,
        _ => sender,
    }
}

/// Whether anybody can have a mail account at this registered domain.
#[must_use]
pub fn is_provider(domain: &str) -> bool {
    PROVIDERS.contains(first_label(domain)) || PROVIDERS.contains(domain)
}

/// Whether this registered domain is a service's, through which anybody can send mail.
#[must_use]
pub fn is_mailing_service(domain: &str) -> bool {
    let label = first_label(domain);
    MAILERS.contains(label) || INVOICING_SERVICES.contains(label)
}

/// Whether only a public body can have this registered domain.
#[must_use]
pub fn is_government(domain: &str) -> bool {
    let dotted = format!(".{domain}");
    !domain.contains('@') && GOVERNMENT_SUFFIXES.iter().any(|end| dotted.ends_with(end))
}

/// Whether a domain is this name with a word such as "mail", as `shopmail.com` is for Shop.
#[must_use]
pub fn is_mail_domain_of(name: &str, domain: &str) -> bool {
    let label = name_key(first_label(domain));
    let name = short_name_key(name);
    let affix = label.strip_prefix(&name).or(label.strip_suffix(&name));
    !name.is_empty() && affix.is_some_and(|affix| MAIL_AFFIXES.contains(&affix))
}

/// Whether a word like "SAS" or "Newsletter" can be left out of a company's name.
#[must_use]
pub fn is_filler(word: &str) -> bool {
    FILLERS.contains(name_key(word).as_str())
}

/// The key of a name without the "SAS", "Europe" or ".com" at its end.
#[must_use]
pub fn short_name_key(name: &str) -> String {
    match name.rsplit_once([' ', '.']) {
        Some((rest, last)) if is_filler(last) => short_name_key(rest),
        _ => name_key(name),
    }
}

/// The registered domain of a host by the Public Suffix List, such as `example.co.uk` for
/// `www.example.co.uk`.
///
/// The list has international names in Punycode. A host that writes its domain in Unicode stands
/// for itself, since two strangers under a suffix such as `公司.cn` would otherwise count as one.
#[must_use]
pub fn registered_domain(host: &str) -> Option<&str> {
    let domain = str::from_utf8(psl2::compat::domain_str(host)?.as_bytes()).ok()?;
    Some(if domain.is_ascii() { domain } else { host })
}

/// Whether two hosts are under one registered domain, or are one IP address.
#[must_use]
pub fn is_same_domain(host: &str, other: &str) -> bool {
    let domain = |host: &str| {
        let host = host
            .trim_matches(['[', ']'])
            .trim_end_matches('.')
            .to_lowercase();
        let is_name = host.parse::<std::net::IpAddr>().is_err();
        match registered_domain(&host) {
            Some(domain) if is_name => domain.to_owned(),
            _ => host,
        }
    };
    domain(host) == domain(other)
}

/// Makes a name from a domain, such as `Colis Hermine` from `colis-hermine.fr`.
pub fn name_of_domain(domain: &str) -> String {
    let capitalise = |word: &str| {
        word.chars()
            .take(1)
            .flat_map(char::to_uppercase)
            .chain(word.chars().skip(1))
            .collect()
    };
    first_label(domain)
        .split('-')
        .map(capitalise)
        .collect::<Vec<String>>()
        .join(" ")
}

#[cfg(test)]
mod tests {
    #[test]
    fn strangers_under_one_public_suffix_have_different_domains_however_it_is_written() {
        for (host, domain) in [
            ("www.example.co.uk", Some("example.co.uk")),
            ("www.example.org.", Some("example.org")),
            ("bücher.example.org", Some("example.org")),
            ("www.shop.xn--55qx5d.cn", Some("shop.xn--55qx5d.cn")),
            ("shop.公司.cn", Some("shop.公司.cn")),
            ("co.uk", None),
            ("", None),
        ] {
            assert_eq!(crate::sender_names::registered_domain(host), domain);
        }
    }
}
