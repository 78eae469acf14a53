//! What a company's screens call its customers.
//!
//! A customer who connected by a code is a short number. A name stands before it while they lend
//! one, or if the company's own record has one. A lent name never goes into a window's title, which
//! the browser's history would keep.

use allod_api::{CustomerNameJson, KnownNameJson, ShowCustomerNames};
use allod_messages::{customers, fields};
use allod_protocol::peer::petname::{short_number_in, strip_badges};
use itertools::Itertools;
use maud::{Markup, html};

use super::{bdi, context::PageContext, frame::PageError, marked, parts::*};

/// The names of the customers on one screen who connected without one.
#[derive(Default)]
pub struct CustomerNames(Vec<KnownNameJson>);

impl CustomerNames {
    /// Fetches the names of these customers, each given by id and petname. A lent name counts as
    /// shown, so pass only those who are on the screen. If the call fails, they remain numbers.
    pub async fn load(
        context: &PageContext,
        customers: Vec<(&String, &String)>,
    ) -> Result<Self, PageError> {
        let nameless: Vec<String> = customers
            .into_iter()
            .filter(|(id, petname)| !id.is_empty() && short_number_in(petname).is_some())
            .map(|(id, _)| id.clone())
            .unique()
            .collect();
        if nameless.is_empty() || !context.is_company() {
            return Ok(Self::default());
        }

        let request = ShowCustomerNames::new(nameless);
        Ok(Self(context.list_optional(request).await?))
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

    /// Renders the customer with this id and petname. A lent name is marked, and always has the
    /// number beside it, since anybody can lend any name.
    pub fn render(&self, id: &str, petname: &str) -> Markup {
        let number = bdi(&petname_text(petname));
        let Some(known) = self.find(id) else {
            return number;
        };

        let name = bdi(&fields::shortened(&strip_badges(&known.name)));
        html! { @if known.lent { (marked(name)) } @else { (name) } " " (muted_text(number)) }
    }

    /// Works like [`Self::render`], and puts a name that the customer chose in quotation marks.
    pub fn render_who(&self, who: &CustomerNameJson) -> Markup {
        if who.self_named {
            customers::name(&locale(), who)
        } else {
            self.render(&who.person, &who.name)
        }
    }

    /// Renders the customer's initial, or an icon if they are only a number.
    pub fn badge(&self, id: &str, petname: &str) -> Markup {
        match self.find(id) {
            Some(known) => letter_badge(&known.name),
            None if locale().for_company && short_number_in(petname).is_some() => {
                icon_badge(Tone::Plain, Icon::Person)
            }
            None => letter_badge(petname),
        }
    }
}

/// A petname as this page shows it. On a company's, a customer without a name is "No. 4821".
pub fn petname_text(petname: &str) -> String {
    if locale().for_company {
        customers::petname_text(&locale(), petname)
    } else {
        petname.to_owned()
    }
}
