//! Finds the company behind an alias service, which forwards a mail under an address of its own.
//!
//! The provider confirms only the service, which forwards anybody's mail. So such a sender is never
//! confirmed.

use allod_text::sender_names::registered_domain;

use crate::import::mail_fields::{HeaderFields, Mailbox};

/// The domains of SimpleLogin, Proton Pass, addy.io, Firefox Relay, DuckDuckGo and 33mail, and
/// those of Apple's "Hide My Email", at which people also have mail accounts.
const SERVICES: &str = "simplelogin.co simplelogin.com simplelogin.fr simplelogin.io aleeas.com \
    slmail.me slmails.com silomails.com 8alias.com 8shield.net dralias.com passmail.net \
    passmail.com passinbox.com passfwd.com anonaddy.com anonaddy.me addy.io addymail.com \
    mozmail.com relay.firefox.com duck.com 33mail.com icloud.com privaterelay.appleid.com";
/// The headers in which a service keeps the sender. They also mark one that forwards from the
/// person's own domain.
const ORIGINAL_FROM_HEADERS: [&str; 4] = [
    "x-simplelogin-original-from",
    "x-anonaddy-original-from-header",
    "x-anonaddy-original-sender",
    "duck-original-from",
];

/// Who wrote a mail that came through an alias service. Returns `None` for any other mail.
pub(super) fn original_sender(fields: &HeaderFields<'_>) -> Option<Mailbox> {
    let from = fields.mailbox("from")?;
    let (local, host) = from.address.rsplit_once('@')?;
    let is_at = |domain: &str| {
        host.strip_suffix(domain)
            .is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
    };
    let in_header = ORIGINAL_FROM_HEADERS
        .iter()
        .find_map(|name| fields.mailbox(name));
    if in_header.is_none()
        && fields.get("x-simplelogin-type").is_none()
        && !SERVICES.split_whitespace().any(is_at)
    {
        return None;
    }

    let (name, in_name) = split_display_name(&from.name);
    let address = in_header
        .map(|in_header| in_header.address)
        .or(in_name)
        .or_else(|| address_in_local_part(local))?;
    Mailbox::new(&address, name)
}

/// Splits a display name into the sender's name and the address that an alias service has put
/// there, if any. It reads `Shop - bills at shop.example`, `Shop 'bills(a)shop.example'` and
/// `bills@shop.example [via Relay]`.
fn split_display_name(display_name: &str) -> (&str, Option<String>) {
    let is_delimiter = |letter: char| letter.is_whitespace() || "'\"<>[](),".contains(letter);
    let split_at_mark = |mark: &str| {
        let (before, after) = display_name.rsplit_once(mark)?;
        let local = before.rsplit(is_delimiter).next()?;
        let host = after.split(is_delimiter).next()?;
        if local.is_empty() || registered_domain(&host.to_lowercase()).is_none() {
            return None;
        }
        let name = before[..before.len() - local.len()]
            .trim_end_matches(|letter| is_delimiter(letter) || letter == '-');
        Some((name, Some(format!("{local}@{host}"))))
    };

    ["@", "(a)", " at "]
        .into_iter()
        .find_map(split_at_mark)
        .unwrap_or((display_name, None))
}

/// Recovers the real sender's address from the part of a forwarding address before the `@`. It
/// reads `alias+bills=shop.example`, `ra+bills.at.shop.example+code` and
/// `bills_at_shop_example_code`.
fn address_in_local_part(local: &str) -> Option<String> {
    let (before, after) = ["=", ".at.", "_at_"]
        .into_iter()
        .find_map(|mark| local.rsplit_once(mark))?;
    let mailbox = before.rsplit('+').next()?;
    let after = after.split('+').next()?;
    let host = match after.split_once('_') {
        Some((host, _)) if host.contains('.') => host.to_owned(),
        // Underscores stand for the points, and the service's own codes follow the host.
        Some(_) => {
            let labels: Vec<_> = after.split('_').collect();
            let mut hosts = (2..labels.len())
                .rev()
                .map(|count| labels[..count].join("."));
            let is_known = |host: &String| {
                psl2::compat::suffix(host.as_bytes()).is_some_and(|suffix| suffix.is_known())
            };
            hosts.clone().find(is_known).or_else(|| hosts.next_back())?
        }
        None => after.to_owned(),
    };
    registered_domain(&host).map(|_| format!("{mailbox}@{host}"))
}

#[cfg(test)]
mod tests {
    use crate::import::mail::{HeaderSummary, Provider};

    #[test]
    fn companies_behind_an_alias_stay_apart_and_none_is_confirmed() {
        let read = |from: &str, more: &str| {
            let domain = allod_text::sender_names::registered_domain(
                from.rsplit('@').next().unwrap().trim_end_matches('>'),
            )
            .unwrap();
            let mail = format!(
                "Authentication-Results: mx.post.example; dmarc=pass header.from={domain}\r\n\
                 From: {from}\r\nSubject: Your invoice\r\n{more}\r\n"
            );
            let head = HeaderSummary::parse(
                mail.as_bytes(),
                &Provider::new("ana@post.example", "imap.post.example"),
            );
            assert!(head.is_well_formed(), "{from}");

            head.company
                .map(|company| (company.sender, company.proven))
                .unwrap()
        };

        for (from, more, expected) in [
            (
                "\"Ondelle - facture at ondelle.example\" <ra+x@simplelogin.co>",
                "",
                "ondelle.example",
            ),
            (
                "Belvoir <ra+billing.at.belvoir.example+wmxrb@simplelogin.co>",
                "",
                "belvoir.example",
            ),
            (
                "Belvoir <billing_at_mail_belvoir_co_uk_k2j4h_91f3@icloud.com>",
                "",
                "belvoir.co.uk",
            ),
            (
                "Belvoir <billing_at_belvoir.example_ana@duck.com>",
                "",
                "belvoir.example",
            ),
            (
                "Belvoir <shop+billing=belvoir.example@ana.anonaddy.com>",
                "",
                "belvoir.example",
            ),
            (
                "\"billing@belvoir.example [via Relay]\" <k2j4h@mozmail.com>",
                "",
                "belvoir.example",
            ),
            (
                "Belvoir <k2@ana.example>",
                "X-AnonAddy-Original-Sender: billing@belvoir.example\r\n",
                "belvoir.example",
            ),
        ] {
            assert_eq!(read(from, more), (expected.to_owned(), false), "{from}");
        }
        assert_eq!(
            read("SimpleLogin <noreply@simplelogin.io>", ""),
            ("simplelogin.io".to_owned(), true)
        );
    }
}
