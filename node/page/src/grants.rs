//! Screens that confirm a revocation and show its progress.

pub(crate) mod gift;

use allod_api::{
    FieldJson, GrantJson, PeerJson, ReadHistory, RevokeGrant, RevokePeer, ShowGrant, ShowUseTotals,
    Text, Url, UseTotalsJson,
};
use allod_messages::{
    delivery::Progress,
    fields::{
        FieldGroup, ME, address_around, group_fields, is_column, is_of_address, selectors_of,
        sources_of, text_field,
    },
};
use allod_protocol::step::command::{Delivery, Mode, PurgeState};
use itertools::Itertools;
use maud::{Markup, Render, html};

use crate::{
    framework::{
        FormData, LINES_PER_PAGE, OpenGrants, PageContext, PageError, PageResult, Routes, as_strs,
        bdi, company_path, concerns::describe_unconfirmed_purge, list_held_details,
        list_own_details, marked, parts::*, redirect, revoke_path, selector_covers, timestamp_of,
    },
    other_devices, recipients, relays,
};

/// How many values the question shows. Its title counts the others.
const VALUES_SHOWN: usize = 12;

pub fn routes() -> Routes {
    gift::routes()
        .get_post("/take-back", confirm, take_back)
        .get("/taken-back", show_progress)
}

/// Renders what a company downloaded as a card. An empty `only` stands for everything.
pub fn downloads(peer: &str, totals: &UseTotalsJson, only: &[&str]) -> Markup {
    Card::untitled()
        .id("downloaded")
        .part(rows(download_row(peer, totals, only)))
        .render()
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
    Some(consequence(Icon::Upload, downloaded).line(say_about("page-downloaded-remains", peer)))
}

/// A row that says one thing which follows from a decision.
fn consequence(icon: Icon, text: impl Phrase) -> Row {
    Row::new(text).badge(icon_badge(Tone::Plain, icon))
}

async fn confirm(context: PageContext, query: FormData) -> PageResult {
    let peer = query.value("from");
    let what = query.values("what");
    let loans = query.values("loan");
    let mut lent = OpenGrants::load_for_peer(&context, peer).await?;
    if !loans.is_empty() {
        lent.grants
            .retain(|grant| loans.contains(&grant.grant.as_str()));
    }
    let mut values_by_address = Vec::new();
    for part in lent.split_by_address() {
        values_by_address.push(values(&context, &part).await?);
    }
    let context = context.with_wording_for(peer).await;

    // A line of an address takes the others with it.
    let mut with_lines = Vec::from_iter(what.iter().map(|path| (*path).to_owned()));
    for grant in &lent.grants {
        for path in &what {
            with_lines.extend(address_around(path, &grant.selectors));
        }
    }
    let is_taken = |selector: &str| {
        what.is_empty()
            || with_lines
                .iter()
                .any(|path| selector_covers(selector, path))
    };
    let mut taken = Vec::new();
    let mut kept = Vec::new();
    for values in &values_by_address {
        let (ending, staying) = values
            .iter()
            .map(|(selector, value)| (selector.as_str(), value.as_ref()))
            .partition(|(selector, _)| is_taken(selector));
        taken.extend(group_fields(&locale(), ending));
        kept.extend(group_fields(&locale(), staying));
    }
    let has_unlisted = what.is_empty()
        && loans.is_empty()
        && !context.is_company()
        && context.load_peer(peer).await?.may_hold_unlisted;
    if taken.is_empty() && !has_unlisted {
        return Ok(redirect(company_path(peer)));
    }

    let selectors = selectors_of(&taken).into_iter().unique().collect_vec();
    let ending = lent
        .grants
        .iter()
        .filter(|grant| as_strs(&grant.selectors).into_iter().any(is_taken))
        .map(AsRef::as_ref)
        .collect_vec();
    let totals = context.call(ShowUseTotals::new(peer)).await?;
    let mut given = context.load_given_grants(Some(peer)).await?;
    given.retain(|grant| loans.is_empty() || loans.contains(&grant.grant.as_str()));
    let mut consequences = usual_consequences(peer, &ending);
    if has_unlisted {
        consequences.push(consequence(Icon::TakeBack, "page-take-back-unlisted"));
    }
    let sources = sources_under(ending.iter().copied(), &selectors);
    consequences.extend(download_row(peer, &totals, &as_strs(&sources)));
    consequences.extend(recipients::recipient_rows(
        &context, peer, &given, &selectors,
    ));

    let mut hidden = vec![("from", peer)];
    if !loans.is_empty() {
        hidden.extend(
            lent.grants
                .iter()
                .map(|grant| ("loan", grant.grant.as_str())),
        );
    }
    if !what.is_empty() {
        hidden.extend(selectors.iter().map(|selector| ("what", *selector)));
    }
    let title = if has_unlisted {
        msg!("page-take-back-all-title", peer)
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

fn render_values(groups: &[FieldGroup]) -> Markup {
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
        consequences
            .push(consequence(Icon::Trash, "page-take-back-drop").line("page-take-back-drop-then"));
    }
    if ending.iter().any(|grant| grant.is_gift()) {
        consequences.push(consequence(Icon::Offer, say_about("page-gift-stays", peer)));
    }
    consequences.push(
        consequence(Icon::Eye, "page-take-back-remembers").line("page-take-back-nothing-new"),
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

        let reason = say(self.progress.revocation_message(peer));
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
            return consequence(Icon::Question, say_about("page-taken-unlisted", peer));
        }
        if self.grants.iter().all(GrantJson::is_gift) {
            return finished_step(say_about("page-gift-stays", peer));
        }

        let obstacle = describe_unconfirmed_purge(self.grants);
        if self.is_confirmed() {
            return finished_step(say_about("page-taken-dropped", peer))
                .line(obstacle.unwrap_or_default());
        }

        let lease = timestamp_of(lease_end).map(|day| say(msg!("page-taken-until", day)));
        consequence(Icon::Clock, say_about("page-taken-waiting", peer))
            .line(obstacle.or(lease).unwrap_or_default())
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
        grants.push(context.call(ShowGrant::new(id).brief(true)).await?.grant);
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
        finished_step("page-taken-you").line(revoked_at.unwrap_or_default().render()),
        revocation.delivery_step(),
        revocation.deletion_step(query.value("until")),
    ];
    let mut leftovers = recipients::recipient_rows(&context, peer, &grants, &what);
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

/// The values that a company has, with the selector under which it has them. `lent` is one part of
/// [`OpenGrants::split_by_address`].
pub async fn values(
    context: &PageContext,
    lent: &OpenGrants,
) -> Result<Vec<(String, Option<FieldJson>)>, PageError> {
    let selectors = lent
        .by_company()
        .into_iter()
        .flat_map(|holding| holding.selectors)
        .collect_vec();
    let single = selectors
        .iter()
        .map(String::as_str)
        .filter(|selector| !is_column(selector))
        .collect_vec();
    let mut fields = Vec::new();
    let address = lent.address_records().pop();
    for some in single.chunks(LINES_PER_PAGE) {
        let peer = &lent.grants[0].peer;
        fields.extend(context.preview_with_address(peer, some, address).await?);
    }

    // A paused loan follows too, once it is resumed.
    let follows = |path: &str| {
        let mut following = lent
            .grants
            .iter()
            .filter(|grant| matches!(grant.mode.known(), Some(Mode::Follow | Mode::Reference)));
        following.any(|grant| {
            grant
                .selectors
                .iter()
                .any(|selector| selector_covers(selector, path))
        })
    };
    let mut values = Vec::new();

    for selector in selectors {
        let field = fields
            .iter()
            .find(|field| field.selector.as_text() == selector);
        let grants = lent
            .grants
            .iter()
            .filter(|grant| grant.selectors.contains(&selector));
        let latest = grants.max_by_key(|grant| grant.from);
        let lent_at = latest.map(|grant| grant.from);
        let value = match field {
            _ if is_of_address(&selector) && !is_column(&selector) && !follows(&selector) => {
                match latest {
                    Some(grant) => load_line_as_lent(context, grant, &selector).await?,
                    None => None,
                }
            }
            _ if is_column(&selector) => Some(text_field(say_text("page-column-all"))),
            // A value that was lent once stays as it was then, even if it has changed here.
            Some(field) if Some(field.at) > lent_at && !follows(&selector) => {
                let history = context.list_all(ReadHistory::new(&field.path)).await?;
                let then = history
                    .into_iter()
                    .filter(|version| Some(version.at) <= lent_at);
                then.max_by_key(|version| version.version)
                    .or_else(|| Some(field.clone()))
            }
            field => field.cloned(),
        };
        values.push((selector, value));
    }
    Ok(values)
}

/// The line of an address that a grant lent once, or `None` if it was empty then.
async fn load_line_as_lent(
    context: &PageContext,
    grant: &GrantJson,
    selector: &str,
) -> Result<Option<FieldJson>, PageError> {
    let path = match (&grant.address, selector.strip_prefix(ME)) {
        (Some(record), Some(line)) => format!("{record}{line}"),
        _ => selector.to_owned(),
    };
    let history = context.call_or_none(ReadHistory::new(path)).await?;
    let versions = history.into_iter().flat_map(|history| history.items);
    let line = versions
        .filter(|version| version.at <= grant.from)
        .max_by_key(|version| version.version);
    if line.is_some() && was_left_out(context, grant, selector).await? {
        return Ok(None);
    }
    Ok(line)
}

/// Whether the log shows that a grant sent its values without this one. A line's history does not
/// say when it was emptied.
async fn was_left_out(
    context: &PageContext,
    grant: &GrantJson,
    selector: &str,
) -> Result<bool, PageError> {
    let mut deliveries = context.call(ShowGrant::new(&grant.grant)).await?.entries;
    deliveries.retain(|entry| entry.summary_of.id == "log-cells");
    let mut sent = deliveries.iter().flat_map(|entry| &entry.selectors);
    Ok(!deliveries.is_empty() && !sent.any(|other| other == selector))
}
