//! The card of the customer whom the clerk has opened at the counter.

use allod_api::{CustomerDeed, CustomerDeedJson, DeedJson, PeerJson, QueueJson, ShowPeer, Url};
use allod_messages::customers::{describe_deed, short_number};
use allod_page::framework::{
    PageContext, PageError,
    customer_names::{CustomerNames, shared_number_tag},
    customer_path,
    parts::*,
};
use maud::{Html, ToHtml, html};

use crate::screens::customer::label::Label;

/// The parameter of the counter's address that names the customer.
const PARAMETER: &str = "serving";
/// The address of the forms that take customers off the queue.
pub const SERVED_PATH: &str = "/counter/served";

/// A customer, with what they lend.
pub struct Serving<'d> {
    peer: PeerJson,
    /// Their scan, until somebody marks it as served.
    scan: Option<&'d CustomerDeedJson>,
    /// What they last changed or took back, unless they have scanned or lent since.
    change: Option<&'d DeedJson>,
    label: Label,
    names: CustomerNames,
}

impl<'d> Serving<'d> {
    /// Fetches the customer whom the screen's address names, if any. `deeds` has the newest first.
    pub async fn load(
        context: &PageContext,
        queue: &'d QueueJson,
        deeds: &'d [CustomerDeedJson],
    ) -> Result<Option<Self>, PageError> {
        let Some(id) = context.query.non_empty(PARAMETER) else {
            return Ok(None);
        };

        let peer = context.call(ShowPeer::new(id)).await?;
        // The label is read before the name, so that the customer gets one report of both.
        let label = Label::load(context, &peer).await?;
        let names = CustomerNames::load(context, vec![&peer]).await?;

        let last = deeds.iter().find(|deed| deed.who.person == peer.id);
        let change = last.map(|deed| &deed.did).filter(|did| {
            use CustomerDeed::{Changed, Removed, TookBack};
            matches!(did.deed.known(), Some(Changed | Removed | TookBack))
        });
        Ok(Some(Self {
            scan: queue.scans.iter().find(|scan| scan.who.person == peer.id),
            peer,
            change,
            label,
            names,
        }))
    }

    /// The customer's whole id.
    pub fn id(&self) -> &str {
        &self.peer.id
    }

    /// The address of the counter with this card.
    pub fn path(&self) -> String {
        serving_path(self.id())
    }

    pub fn render(&self, context: &PageContext) -> Html {
        let Self { peer, label, .. } = self;
        let here = self.path();
        let details = html! {
            (self.render_identity())
            (label.render_values(context, peer, &here))
            (label.render_state(peer))
            @if let Some(change) = self.change {
                p.hint.sentence { (describe_deed(&locale(), change)) " · " (locale().when(&change.at)) }
            }
        };
        let footer = html! {
            div.actions { (self.render_done(context)) (link_to(customer_path(&peer.id), "counter-open")) }
        };

        let mut card = Card::new(self.render_title()).id("serving");
        if let Some(scan) = self.scan {
            card = card.hint(describe_arrival(&scan.did));
        }
        let card = card
            .part(html! { div.part aria-live="polite" { (details) } })
            .padded(label.render_actions(context, peer, &here))
            .footer(footer);
        card.to_html()
    }

    fn render_title(&self) -> Html {
        html! {
            @match self.peer.number {
                Some(number) => (short_number(&locale(), number)),
                None => (self.names.render(&self.peer)),
            }
            @if let Some(scan) = self.scan { " " (visit_tag(&scan.did)) (shared_number_tag(&scan.who)) }
        }
    }

    /// Renders the company's own name and number for the customer. A lent name is on the label.
    fn render_identity(&self) -> Html {
        let Self { peer, names, .. } = self;
        let has_own_name = peer.shown_number.is_none() || names.is_recorded(&peer.id);
        let name = if peer.self_named {
            quoted(&peer.peer)
        } else {
            names.render(peer)
        };
        html! {
            @if has_own_name || peer.customer.is_some() {
                p {
                    @if has_own_name { (bold(name)) " " }
                    @if let Some(number) = &peer.customer { span.hint { (msg!("customers-number", number)) } }
                }
            }
        }
    }

    /// Renders what closes the card. It takes the customer off the queue if this employee may.
    fn render_done(&self, context: &PageContext) -> Html {
        match self.scan {
            Some(scan) if context.may_serve() => context.post_form(
                SERVED_PATH,
                html! {
                    (hidden_field("person", self.id()))
                    (hidden_field("until", scan.did.at.to_string()))
                    (secondary_button("counter-done"))
                },
            ),
            _ => secondary_button_to("/", "counter-close"),
        }
    }
}

/// The address of the counter with the card of the customer who has this id.
pub fn serving_path(id: &str) -> String {
    Url::new("/").with_param(PARAMETER, id).as_str().to_owned()
}

/// Says when a customer scanned, and whether the company was away then.
fn describe_arrival(scan: &DeedJson) -> Html {
    html! {
        @if scan.waited_since.is_some() { (say("counter-away")) " · " }
        (describe_tap(scan))
    }
}

/// Says when a customer tapped. Her clock may be wrong, so it is never after the arrival.
pub fn describe_tap(scan: &DeedJson) -> Html {
    let tapped = scan.waited_since.map_or(scan.at, |at| at.min(scan.at)).0;
    let is_today = locale().local_date(tapped) == Some(locale().day_ahead(0));
    html! {
        (locale().moment(tapped))
        @if !is_today { ", " (locale().time_of_day(tapped)) }
    }
}

pub fn visit_tag(scan: &DeedJson) -> Html {
    if scan.deed == CustomerDeed::Joined {
        tag(Tone::Good, "counter-new")
    } else {
        tag(Tone::Plain, "counter-returned")
    }
}
