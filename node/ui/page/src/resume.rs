//! The screen that shows all loans which a restore has paused and resumes them in one step, and
//! what other screens say while they wait.

use allod_api::{PeerJson, ResumeLoans, ShowResumption};
use allod_protocol::step::command::{GrantState, PeerState};
use maud::{Html, html};

use crate::{
    framework::{
        FormData, Holding, NewsItem, OpenGrants, PageContext, PageError, PageResult, Rank, Routes,
        bdi, company_path, history::render_marks, parts::*,
    },
    peers,
};

pub const HERE: &str = "/resume";
/// How many companies that have yet to confirm her Today lists.
const WAITING_SHOWN: usize = 5;

pub fn routes() -> Routes {
    Routes::new().get_post(HERE, resume_sheet, resume)
}

/// The companies whose loans a restore has paused.
struct PausedLoans {
    /// She has not resumed these.
    undecided: Vec<Holding>,
    /// The names of those that she has resumed, and that have not been reached since the restore.
    unreached: Vec<String>,
}

impl PausedLoans {
    async fn load(context: &PageContext) -> Result<Self, PageError> {
        let mut open = OpenGrants::load_all(context).await?;
        open.grants
            .retain(|grant| grant.state == GrantState::Suspended);
        let mut paused = Self {
            undecided: Vec::new(),
            unreached: Vec::new(),
        };
        if open.grants.is_empty() {
            return Ok(paused);
        }

        let when_heard = context.call(ShowResumption::new()).await?.when_heard;
        let overview = context.load_overview().await?;
        for holding in open.by_company() {
            match overview.companies.get(&holding.peer) {
                Some(company) if when_heard.contains(&company.id) => {
                    paused.unreached.push(holding.peer);
                }
                Some(company) if company.is_restored => paused.undecided.push(holding),
                _ => {}
            }
        }
        Ok(paused)
    }
}

async fn resume_sheet(context: PageContext) -> PageResult {
    let holdings = PausedLoans::load(&context).await?.undecided;
    if holdings.is_empty() {
        return Ok(context.redirect_keeping_message("/"));
    }

    context.sheet("restore-resume-title").show(html! {
        (headline("restore-resume-title"))
        (card(rows(holdings.iter().map(holding_row))))
        (footnote("restore-loans-unknown"))
        (context.form(HERE, html! {
            @for holding in &holdings { (hidden_field("peer", &holding.peer)) }
            (confirm_or_leave("restore-resume-line", "restore-resume-all", "/"))
        }))
    })
}

fn holding_row(holding: &Holding) -> Row {
    let peer = &holding.peer;
    Row::new(bdi(peer))
        .badge(letter_badge(peer))
        .below(render_marks(&holding.selectors))
        .below(sentence_hint(holding.render_end()))
        .action(holding.take_back_link())
}

/// Resumes the loans to the companies that were shown.
async fn resume(context: PageContext, sent: FormData) -> PageResult {
    context
        .call_or_redirect(ResumeLoans::new(sent.values("peer")), HERE)
        .await?;
    Ok(context.redirect_with_success("/", "restore-resumed"))
}

/// Returns the notice about what her loans to a company wait for since her restore, unless a
/// doubt says that.
pub fn waiting_notice(peer: &PeerJson) -> Option<Notice> {
    if peer.state != PeerState::Restored || !peer.doubts.is_empty() {
        return None;
    }
    let text = say_about("page-company-paused", &peer.peer);
    Some(Notice::new(Icon::Clock, text).link(HERE, "label-review"))
}

/// Says what her restore waits for at a company that has answered, and does not believe it yet.
fn describe_wait(peer: &PeerJson) -> Option<Html> {
    peer.objection()
        .map(|objection| peers::describe_doubt(peer, objection))
}

/// Says what a relationship that was restored waits for. `None` if that is her own decision to resume.
pub async fn describe_wait_at(
    context: &PageContext,
    peer: &PeerJson,
) -> Result<Option<Html>, PageError> {
    let undecided = PausedLoans::load(context).await?.undecided;
    if undecided.iter().any(|holding| holding.peer == peer.peer) {
        return Ok(None);
    }
    let unreached = || say_about("restore-unreached", &peer.peer);
    Ok(Some(describe_wait(peer).unwrap_or_else(unreached)))
}

/// Whether she has resumed her loans to this peer, which has not been reached since the restore.
pub async fn is_unreached(context: &PageContext, peer: &PeerJson) -> Result<bool, PageError> {
    if peer.state != PeerState::Restored {
        return Ok(false);
    }
    let resumption = context.call(ShowResumption::new()).await?;
    Ok(resumption.when_heard.contains(&peer.id))
}

/// Loads Today's items: one for all paused loans, and one for each company whose resumed loans wait.
pub async fn load_items(context: &PageContext) -> Result<Vec<NewsItem>, PageError> {
    let paused = PausedLoans::load(context).await?;
    let mut items = Vec::new();
    if !paused.undecided.is_empty() {
        let names = join_short_names(paused.undecided.iter().map(|holding| &holding.peer));
        items.push(peers::pinned_item(
            names,
            HERE.to_owned(),
            "page-paused-line",
        ));
    }

    let overview = context.load_overview().await?;
    // A company that doubts her, or that she doubts, has been reached.
    let unreached = paused.unreached.iter().filter(|name| {
        let company = overview.companies.get(*name);
        company.is_some_and(|company| !company.has_paused_us && !company.is_doubted)
    });
    for name in unreached.take(WAITING_SHOWN) {
        items.push(waiting_item(name, say_about("restore-unreached", name)));
    }

    let unconfirmed: Vec<&str> = overview
        .companies
        .iter()
        .filter(|(_, company)| company.has_paused_us && !company.is_doubted)
        .map(|(name, _)| name.as_str())
        .take(WAITING_SHOWN)
        .collect();
    for peer in peers::views(context, &unconfirmed).await? {
        items.extend(describe_wait(&peer).map(|line| waiting_item(&peer.peer, line)));
    }
    Ok(items)
}

fn waiting_item(name: &str, line: Html) -> NewsItem {
    NewsItem::new(Rank::Waits, bdi(name), company_path(name), line)
        .icon(Icon::Clock)
        .tag(Tone::Ask, "restore-waiting")
        .without_done_button()
}
