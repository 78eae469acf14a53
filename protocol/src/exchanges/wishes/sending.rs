//! What a person asks of a connected company: a quote for a wish, or its standing offers.

use super::{
    OfferView, WishView,
    compared::{from_peer, terms_for, views},
    row::WishRow,
    view,
};
use crate::{
    exchanges::offers::{Following, PeerWish, Wished},
    model::{
        market::{Category, ComputedAnswer},
        purpose::Purpose,
        refusal::Refusal,
        value::Scalar,
    },
    peer::{about, capabilities::peer_reads, case::Case, relationship::Relationship},
    step::{
        command::NodeKind,
        task::Task,
        tx::{StepResult, Tx},
    },
    wire::{extras::Extras, kind::EntryKind, post::Need},
};

fn company(tx: &Tx<'_>, name: &str) -> StepResult<Relationship> {
    if about::is_companys(tx)? {
        return Err(Refusal::OnlyPeopleWish {}.into());
    }
    let peer = Relationship::paired(tx, name)?;
    if peer.their_profile.kind == NodeKind::Vendor {
        Ok(peer)
    } else {
        Err(Refusal::NotASeller { peer: peer.petname }.into())
    }
}

/// Says what would leave of a wish, for markets or for a connected company. It changes nothing.
#[derive(Debug)]
pub struct Draft {
    pub wish: String,
    pub peer: Option<String>,
    pub tells: Vec<(ComputedAnswer, Scalar)>,
    pub says: String,
}

impl Task for Draft {
    type Output = Need;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Need> {
        let wish = WishRow::open(tx, &self.wish)?;
        if let Some(name) = &self.peer {
            let peer = company(tx, name)?;
            if !peer_reads(tx, peer.id, (Wished::KIND, 1), &Extras::default())? {
                return Err(Refusal::PeerTooOld { peer: peer.petname }.into());
            }
        }
        Ok(wish.need(tx.wall(), self.tells, &self.says)?)
    }
}

/// Sends a wish to a connected company, in the user's name and with their terms. Sending the same
/// again changes nothing. The view is from before it left, and the answer's delivery status says
/// whether it has arrived.
#[derive(Debug)]
pub struct SendTo {
    pub wish: String,
    pub peer: String,
    pub tells: Vec<(ComputedAnswer, Scalar)>,
    pub says: String,
}

impl Task for SendTo {
    type Output = WishView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<WishView> {
        let mut wish = WishRow::open(tx, &self.wish)?;
        let peer = company(tx, &self.peer)?;
        if !peer.gets_values() {
            return Err(Refusal::PeerPaused { peer: peer.petname }.into());
        }

        let need = wish.need(tx.wall(), self.tells, &self.says)?;
        if let Some(copy) = PeerWish::copies(tx, &wish.copies)?
            .iter()
            .find(|copy| copy.relationship == peer.id)
        {
            let is_same = (&copy.need.tells, &copy.need.says) == (&need.tells, &need.says);
            return if is_same {
                view(tx, wish)
            } else {
                Err(Refusal::WishIsOut {
                    id: wish.id.to_string(),
                }
                .into())
            };
        }

        let purpose = Purpose::parse("CustomerCare").expect("it is in the list of purposes");
        let terms = terms_for(tx, wish.terms.as_deref(), &purpose)?;
        let id = PeerWish::send(tx, &peer, need, terms.clauses)?;
        wish.copies.retain(|(known, _)| *known != peer.id);
        wish.copies.push((peer.id, id));
        wish.save(tx);
        view(tx, wish)
    }
}

/// Sets the categories in which a company sends the user its standing offers. With none, following
/// stops.
#[derive(Debug)]
pub struct Follow {
    pub peer: String,
    pub categories: Vec<Category>,
}

impl Task for Follow {
    type Output = ();

    fn run(mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        self.categories.sort();
        self.categories.dedup();
        let peer = if self.categories.is_empty() {
            Relationship::named(tx, &self.peer)
        } else {
            company(tx, &self.peer)
        };
        Following::set(tx, &peer?, self.categories)
    }
}

/// A company that the user follows.
#[derive(Clone, Debug)]
pub struct FollowView {
    pub peer: String,
    pub categories: Vec<Category>,
    pub offers: Vec<OfferView>,
}

/// Lists the companies that the user follows, by name.
#[derive(Debug)]
pub struct Follows;

impl Task for Follows {
    type Output = Vec<FollowView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<FollowView>> {
        let mut all = Vec::new();
        for one in Following::all_open(tx)?
            .into_iter()
            .filter(Following::is_ours)
        {
            let offers = Following::offers(tx, Some(one.relationship))?;
            let offers = views(
                tx,
                None,
                offers
                    .into_iter()
                    .map(|(peer, offer)| from_peer(peer, offer))
                    .collect(),
            )?;
            let peer = Relationship::load(tx, one.relationship)?.petname;
            all.push(FollowView {
                peer,
                categories: one.categories,
                offers,
            });
        }

        all.sort_by(|one, other| one.peer.cmp(&other.peer));
        Ok(all)
    }
}
