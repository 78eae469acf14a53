//! What a company's screens call its customers.
//!
//! A customer who connected by a code is a short number. A name stands before it while they lend
//! one, or if the company's own record has one. A lent name never goes into a window's title, which
//! the browser's history would keep.

use allod_api::{CustomerNameJson, KnownNameJson, PeerJson, ShowCustomerNames, ThreadJson};
use allod_messages::{
    customers::{self, name},
    fields,
};
use allod_protocol::peer::petname::strip_badges;
use futures::FutureExt;
use itertools::Itertools;
use maud::{Html, html};

use super::{bdi, context::PageContext, marked, page_error::PageError, parts::*};
use crate::framework::customer_path;

/// An answer that says who a peer is.
pub trait Named {
    /// The whole id of the relationship.
    fn id(&self) -> &str;
    fn petname(&self) -> &str;
    /// The number that stands for the petname. Only the node says so, and never the name itself.
    fn shown_number(&self) -> Option<&str>;
}

macro_rules! named {
    ($($answer:ty { $id:ident, $petname:ident })*) => {$(
        impl Named for $answer {
            fn id(&self) -> &str {
                &self.$id
            }

            fn petname(&self) -> &str {
                &self.$petname
            }

            fn shown_number(&self) -> Option<&str> {
                self.shown_number.as_deref()
            }
        }
    )*};
}

named! {
    PeerJson { id, peer }
    ThreadJson { id, peer }
    CustomerNameJson { person, name }
}

/// The names of the customers on one screen who connected without one.
#[derive(Default)]
pub struct CustomerNames(Vec<KnownNameJson>);

impl CustomerNames {
    /// Fetches the names of these customers. A lent name counts as
    /// shown, so pass only those who are on the screen. If the call fails, they remain numbers.
    pub async fn load(
        context: &PageContext,
        customers: Vec<&impl Named>,
    ) -> Result<Self, PageError> {
        let nameless: Vec<String> = customers
            .into_iter()
            .filter(|customer| customer.shown_number().is_some())
            .map(|customer| customer.id().to_owned())
            .unique()
            .collect();
        if nameless.is_empty() || !context.is_company() {
            return Ok(Self::default());
        }

        let request = ShowCustomerNames::new(nameless);
        Ok(Self(context.list_optional(request).boxed().await?))
    }

    /// Whether any of the names is lent.
    pub fn has_lent(&self) -> bool {
        self.0.iter().any(|known| known.lent)
    }

    /// Whether the customer's name is from the company's own record.
    pub fn is_recorded(&self, id: &str) -> bool {
        self.find(id).is_some_and(|known| !known.lent)
    }

    fn find(&self, id: &str) -> Option<&KnownNameJson> {
        self.0.iter().find(|known| known.person == id)
    }

    /// Renders a customer. A lent name is marked, and always has the
    /// number beside it, since anybody can lend any name.
    pub fn render(&self, customer: &impl Named) -> Html {
        let number = bdi(&petname_text(customer));
        let Some(known) = self.find(customer.id()) else {
            return number;
        };

        let name = bdi(&fields::shortened(&strip_badges(&known.name)));
        html! { @if known.lent { (marked(name)) } @else { (name) } " " (muted_text(number)) }
    }

    /// Works like [`Self::render`], and puts a name that the customer chose in quotation marks.
    pub fn render_who(&self, who: &CustomerNameJson) -> Html {
        if who.self_named {
            customers::name(&locale(), who)
        } else {
            self.render(who)
        }
    }

    /// Renders the customer's initial, or an icon if they are only a number.
    pub fn badge(&self, customer: &impl Named) -> Html {
        match self.find(customer.id()) {
            Some(known) => letter_badge(&known.name),
            None if customer.shown_number().is_some() => icon_badge(Tone::Plain, Icon::Person),
            None => letter_badge(customer.petname()),
        }
    }
}

/// A petname as this page shows it. On a company's, a customer without a name is "No. 4821".
pub fn petname_text(peer: &impl Named) -> String {
    customers::petname_text(&locale(), peer.petname(), peer.shown_number())
}

/// Renders the tag of a customer whose short number another has too. It is empty for any other.
pub fn shared_number_tag(who: &CustomerNameJson) -> Html {
    html! { @if who.shares_number { " " (tag(Tone::Ask, "customers-shared-number")) } }
}

/// A customer's name as a link to their screen.
pub fn link(who: &CustomerNameJson) -> Html {
    link_to(customer_path(&who.person), name(&locale(), who))
}
