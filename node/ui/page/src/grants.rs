//! Screens that confirm a revocation and show its progress.

pub(crate) mod gift;

use allod_api::{
    FieldJson, GrantJson, HeldValueJson, ListHeldValues, PeerJson, PreviewRevocation,
    RevocationPreviewJson, RevokeGrant, RevokePeer, ShowUseTotals, Url, UseTotalsJson,
};
use allod_messages::{
    delivery::Progress,
    fields::{
        FieldGroup, group_fields, is_column, is_home_line, selectors_of, sources_of, text_field,
    },
};
use allod_protocol::step::command::{Delivery, PurgeState};
use itertools::Itertools;
use maud::{Html, ToHtml, html};

use crate::{
    framework::{
        FormData, OpenGrants, PageContext, PageError, PageResult, Routes, as_strs, bdi,
        company_path, concerns::describe_unconfirmed_purge, list_held_details, list_own_details,
        marked, parts::*, redirect, revoke_path, timestamp_of,
    },
    orders, other_devices,
    peers::undelivered_revocations::describe_failed_paths,
    recipients, relays,
};

/// How many values the question shows. Its title counts the others.
const VALUES_SHOWN: usize = 12;

pub fn routes() -> Routes {
    gift::routes()
        .get_post("/take-back", confirm, take_back)
        .get("/taken-back", show_progress)
}

/// Renders what a company downloaded as a card. An empty `only` stands for everything.
pub fn downloads(peer: &str, totals: &UseTotalsJson, only: &[&str]) -> Html {
    Card::untitled()
        .id("downloaded")
        .part(rows(download_row(peer, totals, only)))
        .to_html()
}

/// Where the values come from that these grants deliver under the `selectors`.
fn sources_under<'g>(
    grants: impl IntoIterator<Item = &'g GrantJson>,
    selectors: &[&str],
) -> Vec<String> {
    let mut sources = Vec::new();
    for grant in grants {
        let mut lent = selectors.to_vec();
        lent.retain(|it| {
            grant
                .selectors
                .iter()
                .chain(&grant.taken_back)
                .any(|own| own == it)
        });
        sources.extend(sources_of(&lent, grant.address.as_deref()));
    }
    sources.into_iter().unique().collect()
}

/// Says what a company downloaded, if it did, and that the file may remain.
fn download_row(peer: &str, totals: &UseTotalsJson, only: &[&str]) -> Option<Row> {
    let wanted = totals
        .downloads
        .iter()
        .filter(|download| only.is_empty() || only.contains(&download.path.as_str()));
    let last_at = wanted.clone().map(|download| download.at).max()?;
    let paths = wanted.map(|download| &download.path).collect_vec();

    let downloaded = msg!(
        "page-downloaded",
        things = list_own_details(&paths),
        day = locale().day(&last_at)
    );
    Some(
        Row::new(downloaded)
            .icon(Icon::Upload)
            .line(say_about("page-downloaded-remains", peer)),
    )
}

/// Asks what ends with these whole `loans`, or else with the selectors `what`.
async fn load_preview(
    context: &PageContext,
    peer: &str,
    what: &[&str],
    loans: &[&str],
) -> Result<RevocationPreviewJson, PageError> {
    if loans.is_empty() {
        return context
            .call(PreviewRevocation::new(peer).selectors(what))
            .await;
    }

    let held = context
        .call(ListHeldValues::new(peer).grants(loans))
        .await?;
    Ok(RevocationPreviewJson {
        selectors: Vec::new(),
        ending: held.items,
        staying: Vec::new(),
    })
}

async fn confirm(context: PageContext, query: FormData) -> PageResult {
    let peer = query.value("from");
    let what = query.values("what");
    let loans = query.values("loan");
    let preview = load_preview(&context, peer, &what, &loans).await?;
    let context = context.with_wording_for(peer).await;

    let taken = group_by_address(&preview.ending);
    let kept = group_by_address(&preview.staying);
    let has_unlisted = what.is_empty()
        && loans.is_empty()
        && !context.is_company()
        && context.load_peer(peer).await?.may_hold_unlisted;
    if taken.is_empty() && !has_unlisted {
        return Ok(redirect(company_path(peer)));
    }

    let selectors = selectors_of(&taken).into_iter().unique().collect_vec();
    let totals = context.call(ShowUseTotals::new(peer)).await?;
    let mut given = context.load_given_grants(Some(peer)).await?;
    given.retain(|grant| loans.is_empty() || loans.contains(&grant.grant.as_str()));
    let is_ending = |grant: &&GrantJson| {
        let mut values = preview.ending.iter();
        values.any(|value| value.grants.contains(&grant.grant))
    };
    let ending = given.iter().filter(is_ending).collect_vec();
    let mut consequences = orders::before_taking_back(peer, &ending);
    consequences.extend(usual_consequences(peer, &ending));
    if has_unlisted {
        consequences.push(Row::new("page-take-back-unlisted").icon(Icon::TakeBack));
    }
    let sources = sources_under(ending.iter().copied(), &selectors);
    consequences.extend(download_row(peer, &totals, &as_strs(&sources)));
    consequences.extend(recipients::recipient_rows(
        &context, peer, &given, &selectors,
    ));

    consequences.extend(context.cancelled_move_row().await?);

    let mut hidden = vec![("from", peer)];
    if !loans.is_empty() {
        hidden.extend(ending.iter().map(|grant| ("loan", grant.grant.as_str())));
    }
    if !what.is_empty() {
        hidden.extend(preview.selectors.iter().map(|it| ("what", it.as_str())));
    }
    let title = if has_unlisted {
        msg!("page-take-back-all-title", peer)
    } else if let [loan] = ending[..]
        && let Some(order) = loan.order_name()
    {
        let things = list_own_details(&sources);
        msg!("order-take-back-title", things, peer, order)
    } else {
        msg!(
            "page-take-back-title",
            things = list_own_details(&sources),
            peer
        )
    };

    context.sheet("page-take-back").show(html! {
        (PageHeader::new(title).badge(icon_badge(Tone::Good, Icon::TakeBack)))
        (render_values(&taken))
        (card(rows(consequences)))
        (other_devices::also_lent(&context, &selectors).await?)
        @if !kept.is_empty() {
            (footnote(msg!("page-take-back-keeps", peer, things = list_held_details(&selectors_of(&kept)))))
        }
        (context.confirmation_form("/take-back", &hidden, "page-take-back", company_path(peer), "page-take-back-leave"))
    })
}

fn render_values(groups: &[FieldGroup]) -> Html {
    let shown = groups
        .iter()
        .filter(|group| !group.value.is_empty())
        .take(VALUES_SHOWN);
    card(facts(
        html! { @for group in shown { (fact(bdi(&group.label), marked(&group.value))) } },
    ))
}

/// Says what the end of these grants means for what the company has.
fn usual_consequences(peer: &str, ending: &[&GrantJson]) -> Vec<Row> {
    let mut consequences = Vec::new();
    if ending.iter().any(|grant| !grant.is_gift()) {
        consequences.push(
            Row::new("page-take-back-drop")
                .icon(Icon::Trash)
                .line("page-take-back-drop-then"),
        );
    }
    if ending.iter().any(|grant| grant.is_gift()) {
        consequences.push(Row::new(say_about("page-gift-stays", peer)).icon(Icon::Offer));
    }
    consequences.push(
        Row::new("page-take-back-remembers")
            .icon(Icon::Eye)
            .line("page-take-back-nothing-new"),
    );
    consequences
}

async fn take_back(context: PageContext, sent: FormData) -> PageResult {
    let peer = sent.value("from");
    let what = sent.values("what");
    let back = company_path(peer);
    let mut answers = Vec::new();
    for loan in sent.values("loan") {
        answers.push(
            context
                .call_or_redirect(RevokeGrant::new(loan), &back)
                .await?,
        );
    }
    if answers.is_empty() {
        let request = RevokePeer::new(peer).selectors(what);
        answers.push(context.call_or_redirect(request, &back).await?);
    }

    // A copy without a time limit outlasts all others.
    let lease_ends: Option<Vec<_>> = answers.iter().map(|answer| answer.lease_until).collect();
    let until = lease_ends.and_then(|ends| ends.into_iter().max());
    let until = until.map(|until| until.to_string());
    let mut url = Url::new("/taken-back")
        .with_param("from", peer)
        .with_optional_param("until", until.as_deref());
    for revoked in answers.iter().flat_map(|answer| &answer.revoked) {
        url = url
            .with_param("grant", &revoked.grant)
            .with_param("at", &revoked.at.to_string());
        for selector in &revoked.selectors {
            url = url.with_param("what", selector);
        }
    }
    Ok(redirect(url))
}

/// How far the revocation of some grants of one company has come.
struct Revocation<'r> {
    company: &'r PeerJson,
    grants: &'r [GrantJson],
    progress: Progress,
}

impl Revocation<'_> {
    fn is_delivered(&self) -> bool {
        self.progress.delivery >= Delivery::Delivered
    }

    /// Whether the company says that it has deleted its copy.
    fn is_confirmed(&self) -> bool {
        self.is_delivered()
            && !self.grants.is_empty()
            && self
                .grants
                .iter()
                .all(|grant| grant.purge != PurgeState::Awaited)
    }

    fn delivery_step(&self) -> Row {
        let peer = &self.company.peer;
        if self.is_delivered() {
            return finished_step(say_about("page-taken-heard", peer));
        }

        let reason = html! {
            (say(self.progress.revocation_message(peer))) (describe_failed_paths(self.company))
        };
        let tone = if self.progress.delivery == Delivery::Queued {
            Tone::Bad
        } else {
            Tone::Ask
        };
        Row::new(say_about("page-taken-unheard", peer))
            .badge(icon_badge(tone, Icon::Clock))
            .line(reason)
    }

    /// `lease_end` is the time until which the company can read its copy if it hears nothing.
    fn deletion_step(&self, lease_end: &str) -> Row {
        let peer = &self.company.peer;
        if self.grants.is_empty() {
            return Row::new(say_about("page-taken-unlisted", peer)).icon(Icon::Question);
        }
        if self.grants.iter().all(GrantJson::is_gift) {
            return finished_step(say_about("page-gift-stays", peer));
        }

        let obstacle = describe_unconfirmed_purge(self.grants);
        if self.is_confirmed() {
            return finished_step(say_about("page-taken-dropped", peer))
                .line(obstacle.unwrap_or_default());
        }

        let has_copy = |grant: &GrantJson| grant.mode.known().is_some_and(|mode| mode.is_leased());
        let lease = match timestamp_of(lease_end) {
            Some(day) => say(msg!("page-taken-until", day)),
            None if self.grants.iter().any(has_copy) => say_about("revoke-no-date", peer),
            None => Html::default(),
        };
        Row::new(say_about("page-taken-waiting", peer))
            .icon(Icon::Clock)
            .line(obstacle.unwrap_or(lease))
    }
}

fn finished_step(text: impl Phrase) -> Row {
    Row::new(text).badge(icon_badge(Tone::Good, Icon::Check))
}

/// Shows the three steps of a revocation: revoked here, received by the peer, and deleted by the
/// peer.
async fn show_progress(context: PageContext, query: FormData) -> PageResult {
    let peer = query.value("from");
    let what = query.values("what");
    let mut grants = Vec::new();
    for id in query.values("grant") {
        grants.push(context.load_grant(id).await?);
    }
    let company = context.load_peer(peer).await?;
    let totals = context.call(ShowUseTotals::new(peer)).await?;
    let context = context.with_wording_for(peer).await;

    let revocation = Revocation {
        company: &company,
        grants: &grants,
        progress: Progress::from_revocations(&grants, &company),
    };
    let revoked_at = timestamp_of(query.value("at")).map(|at| locale().moment(at));
    let steps = [
        finished_step("page-taken-you").line(revoked_at.unwrap_or_default().to_html()),
        revocation.delivery_step(),
        revocation.deletion_step(query.value("until")),
    ];
    let mut leftovers = orders::leftovers(&grants.iter().collect_vec(), revocation.is_confirmed());
    // A carrier that got the address for another order still has it.
    let mut other_orders = Vec::new();
    if grants.iter().any(|grant| grant.parcel.is_some()) {
        other_orders = context.load_given_grants(Some(peer)).await?;
        leftovers.extend(orders::going_on(peer, &other_orders));
        other_orders.retain(|grant| grant.parcel.as_ref().is_some_and(|it| it.labelled));
    }
    let known = grants.iter().chain(&other_orders);
    leftovers.extend(recipients::recipient_rows(&context, peer, known, &what));
    let sources = sources_under(&grants, &what);
    leftovers.extend(download_row(peer, &totals, &as_strs(&sources)));
    let (title, badge) = if revocation.is_delivered() {
        ("page-taken-title", icon_badge(Tone::Good, Icon::Check))
    } else {
        ("label-taking-back", icon_badge(Tone::Ask, Icon::Clock))
    };
    let details =
        html! { @if !sources.is_empty() { span.hint.sentence { (list_own_details(&sources)) } } };

    context.sheet(title).show(html! {
        (PageHeader::new(title).badge(badge).line(details))
        div.card #steps aria-live="polite" { (rows(steps)) }
        @if company.needs_sweep() && !what.is_empty() && !context.is_company() {
            (Notice::new(Icon::TakeBack, say_about("loans-unlisted", peer))
                .link(revoke_path(peer, &[]), "page-take-back-all"))
        }
        @if !revocation.is_delivered() && let Some(offer) = relays::offer(&context, &company) { (offer) }
        (card(rows(leftovers)))
        div.actions {
            @if !revocation.is_confirmed() {
                (secondary_button_to(context.current_uri.to_string(), "page-look-again"))
            }
            (button_to(company_path(peer), "page-taken-done"))
        }
    })
}

/// The value to show for what a company holds. A column has a text in its place.
fn shown_value(held: &HeldValueJson) -> Option<FieldJson> {
    if is_column(&held.selector) {
        return Some(text_field(say_text("page-column-all")));
    }
    held.field.clone()
}

/// Groups what a company holds. Each address is a group of its own, with its recipient.
fn group_by_address(held: &[HeldValueJson]) -> Vec<FieldGroup> {
    let is_line = |value: &HeldValueJson| is_home_line(&value.selector);
    let lines = held.iter().filter(|value| is_line(value));
    let mut addresses = lines.map(|line| &line.address).unique().collect_vec();
    if addresses.is_empty() {
        addresses.push(&None);
    }

    let mut groups = Vec::new();
    for (place, address) in addresses.iter().enumerate() {
        let belongs = |value: &&HeldValueJson| {
            let is_name = value.selector == "contact/me/name";
            if is_line(value) || is_name && addresses.contains(&&value.address) {
                value.address == **address
            } else {
                place == 0
            }
        };
        let values = held.iter().filter(belongs);
        let shown = Vec::from_iter(values.map(|value| (&value.selector, shown_value(value))));
        let fields = shown
            .iter()
            .map(|(path, value)| (path.as_str(), value.as_ref()));
        groups.extend(group_fields(&locale(), fields.collect()));
    }
    groups
}

/// Those of the `held` values that `part` lends, each with its selector. `part` is one of
/// [`OpenGrants::split_by_address`].
pub fn values_under(part: &OpenGrants, held: &[HeldValueJson]) -> Vec<(String, Option<FieldJson>)> {
    let is_in_part = |value: &&HeldValueJson| {
        part.grants.iter().any(|grant| {
            value.grants.contains(&grant.grant) && grant.selectors.contains(&value.selector)
        })
    };
    held.iter()
        .filter(is_in_part)
        .map(|value| (value.selector.clone(), shown_value(value)))
        .collect()
}
