//! What a mail archive or a mail account shows of one company.

use allod_text::sender_names::name_of_domain;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A summary of one company's mail.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(default, deny_unknown_fields)]
pub struct Sender {
    /// Its registrable domain, its whole address if it writes from a mail provider, or
    /// `NAME via @DOMAIN` if it writes through a mailing service.
    pub sender: String,
    /// The whole host of one mail's address, where that is below the domain. A brand may relay its
    /// users' mail there.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub host: String,
    pub name: String,
    /// Whether the person's mail provider confirmed the sender.
    pub proven: bool,
    #[serde(default, deserialize_with = "allod_text::json::integer")]
    pub mails: u32,
    /// How many of these are about a bill, an order or a parcel.
    #[serde(default, deserialize_with = "allod_text::json::integer")]
    pub purchases: u32,
    /// How many of the others are newsletters.
    #[serde(default, deserialize_with = "allod_text::json::integer")]
    pub ads: u32,
    /// RFC 3339; empty if no mail had a date.
    pub first: String,
    pub last: String,
    /// The person's address to which it wrote last.
    pub to: String,
    /// An address of the company that seems to take replies.
    pub reply: String,
    /// Where one click unsubscribes (RFC 8058), if a signature that the provider confirmed covers
    /// that offer.
    pub unsubscribe: String,
    /// When its last newsletter arrived, in RFC 3339; empty if none did.
    pub last_ad: String,
}

impl Sender {
    /// Merges another summary of the same sender into this one. If their periods are
    /// disjoint, the counts are added. Otherwise both may have seen the same mails, so the larger
    /// count is kept.
    pub fn merge(&mut self, other: Self) {
        let precedes =
            |first: &Self, second: &Self| !first.last.is_empty() && first.last < second.first;
        if precedes(self, &other) || precedes(&other, self) {
            self.combine(other, u32::saturating_add);
        } else {
            self.combine(other, u32::max);
        }
    }

    /// Combines two summaries of one sender. It keeps the details of the one with the later mail,
    /// and joins their counts with `combine_counts`. If the provider confirmed only one of them,
    /// the other is discarded.
    pub fn combine(&mut self, mut other: Self, combine_counts: fn(u32, u32) -> u32) {
        // Anybody can write an unconfirmed mail in a company's name, so it adds nothing to
        // confirmed ones.
        if self.proven != other.proven {
            if other.proven {
                *self = other;
            }
            return;
        }

        if self.name != other.name && self.name == name_of_domain(&self.sender) {
            self.name.clone_from(&other.name);
        }
        if other.last > self.last {
            other.name.clone_from(&self.name);
            std::mem::swap(self, &mut other);
        }
        if !other.first.is_empty() && other.first < self.first {
            self.first = other.first;
        }

        self.mails = combine_counts(self.mails, other.mails);
        self.purchases = combine_counts(self.purchases, other.purchases);
        self.ads = combine_counts(self.ads, other.ads);
        self.last_ad = other.last_ad.max(std::mem::take(&mut self.last_ad));
        for (newer, older) in [
            (&mut self.to, other.to),
            (&mut self.reply, other.reply),
            (&mut self.unsubscribe, other.unsubscribe),
        ] {
            if newer.is_empty() {
                *newer = older;
            }
        }
    }
}
