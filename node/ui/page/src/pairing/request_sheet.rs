//! The sheet that a company's code opens: its request, or the question whether to say that she is
//! there.
//!
//! Nothing has told the company who is looking. Only the sheet's button does, so saying no is a
//! link.

mod order_sheet;

use std::time::Duration;

use allod_api::{
    AskDetailJson, CheckIn, DomainState, PeerJson, PreviewJson, ShowPreview, SyncPeers, TermsState,
    Url,
};
use allod_messages::Message;
use allod_protocol::step::command::{Mode, PeerState};
use itertools::Itertools;
use maud::{Html, html};

use self::order_sheet::OrderSheet;
use super::{checkout, receipt};
use crate::{
    asks::loan_form::{Loan, LoanForm, render_namesake},
    domain,
    framework::{
        Choice, FormData, PageContext, PageError, PageResult, Routes, Section, Topic, bdi,
        list_held_details, parts::*, redirect,
    },
    peers,
    relays::relay_name,
    resume,
};

/// The name of the box that says that an account is hers.
const OWN_ACCOUNT: &str = "mine";
/// How long she waits for a company to confirm a code.
const PROOF_AWAITED: Duration = Duration::from_secs(4);

pub fn routes() -> Routes {
    Routes::new()
        .get_post("/previews/{id}", show, answer)
        .post("/previews/{id}/check", ask_for_proof)
}

/// The path of a preview's sheet.
pub fn path(id: &str) -> Url {
    Url::new("/previews").segment(id)
}

/// A preview, without the part of its request that the company has already.
struct Sheet {
    preview: PreviewJson,
    /// The company, if the person knows it.
    company: Option<PeerJson>,
}

impl Sheet {
    /// Loads a preview. One that the node has forgotten leads back to its code.
    async fn load(context: &PageContext, id: &str) -> Result<Self, PageError> {
        // A phone that has only looked has no home after a reload.
        let found = if context.page.host().is_first_visit() {
            None
        } else {
            context.call_or_none(ShowPreview::new(id)).await?
        };
        let Some(mut preview) = found else {
            return Err(match context.query.non_empty("text") {
                Some(code) if context.is_phone() => {
                    redirect(Url::new("/scanned").with_param("text", code))
                }
                _ => context.redirect_with_message("/connect", "page-connect-interrupted"),
            }
            .into());
        };

        if let Some(request) = &mut preview.request {
            let asked = &mut request.ask.selectors;
            asked.retain(|asked| !preview.lent.contains(&asked.selector));
        }
        let company = if preview.known {
            Some(context.load_peer(&preview.person).await?)
        } else {
            None
        };
        Ok(Self { preview, company })
    }

    /// The request, unless there is none or the company has all of it.
    fn request(&self) -> Option<&AskDetailJson> {
        let request = self.preview.request.as_ref();
        request.filter(|request| !request.ask.selectors.is_empty())
    }

    /// Whether the company has nothing of its request yet, or lacks a required part.
    fn needs_loan(&self) -> bool {
        self.request().is_some_and(|request| {
            let mut asked = request.ask.selectors.iter();
            self.preview.lent.is_empty() || asked.any(|asked| asked.required)
        })
    }

    async fn load_form<'f>(
        &self,
        context: &'f PageContext,
        request: &'f AskDetailJson,
    ) -> Result<LoanForm<'f>, PageError> {
        let peer = self.company.as_ref().map(|company| company.id.as_str());
        LoanForm::load(context, request, peer).await
    }

    /// Whether a shop's checkout has opened it in this browser.
    fn is_from_checkout(&self) -> bool {
        let order = self.preview.checkout.as_ref();
        order.is_some_and(|order| order.back_to_type.is_some())
    }

    /// Says what is known about who asks.
    fn render_identity(&self) -> Html {
        let site = self.preview.domain.as_ref();
        let is_denied = site.is_some_and(|site| site.state == DomainState::Denied);
        match &self.company {
            Some(company) if !is_denied => {
                html! { (domain::identity(company)) " " (say("page-check-in-same")) }
            }
            _ => render_stranger(&self.preview),
        }
    }

    /// Renders what holds up a known company's loans.
    fn render_notices(&self, context: &PageContext) -> Html {
        let doubt = self.company.as_ref().and_then(|company| {
            resume::waiting_notice(company)
                .or_else(|| peers::doubt_notice(context, company, peers::Place::BesideLoan))
        });
        Notice::render_joined(doubt)
    }

    /// The sheet's question. If an invitation links her to an account, it asks that and not the
    /// `usual` one.
    fn question_or(&self, usual: Message) -> Message {
        match &self.preview.account {
            Some(account) => msg!("check-in-link-ask", account, peer = &self.preview.name),
            None => usual,
        }
    }

    /// Renders the box with which she says that an invitation's account is hers.
    fn render_account_choice(&self) -> Html {
        if self.preview.account.is_none() {
            return Html::default();
        }
        let risk = msg!("check-in-link-risk", peer = &self.preview.name);
        Choice::checkbox(OWN_ACCOUNT, OWN_ACCOUNT, "yes")
            .required(true)
            .label_with_title("page-check-in-own-account", risk)
    }

    /// The check-in that lends nothing. It agrees to an account only if she has ticked its box.
    fn check_in(&self, sent: &FormData) -> CheckIn {
        let check_in = CheckIn::new(&self.preview.id);
        if sent.has(OWN_ACCOUNT) {
            check_in.account(self.preview.account.clone())
        } else {
            check_in
        }
    }
}

/// Renders the site that a company which is not connected has proved, or that it has proved none.
pub fn render_stranger(preview: &PreviewJson) -> Html {
    let site = preview.domain.as_ref();
    site.and_then(domain::render_check).unwrap_or_else(|| {
        html! { (unverified_tag()) @if !preview.invitation { " " (say("page-ask-by-code")) } }
    })
}

async fn show(context: PageContext, id: String) -> PageResult {
    let sheet = Sheet::load(&context, &id).await?;
    let company = sheet.company.as_ref();
    if let Some(company) = company.filter(|company| company.state == PeerState::Restored) {
        return show_restored(&context, &sheet, company).await;
    }
    if let Some(peer) = &sheet.preview.unproven {
        return show_unproven(&context, &sheet, &context.load_peer(peer).await?);
    }
    if let Some(order) = OrderSheet::of(&context, &sheet) {
        if order.may_have_other_home() {
            return order.ask_for_other_home();
        }
        return order.show(None).await;
    }

    match sheet.request() {
        Some(request) if sheet.needs_loan() || context.query.has("more") => {
            show_request(&context, &sheet, request, None).await
        }
        _ => show_arrival(&context, &sheet).await,
    }
}

/// Says what a restored person waits for before she can lend to this company again. It changes into
/// the company's request by itself.
async fn show_restored(context: &PageContext, sheet: &Sheet, company: &PeerJson) -> PageResult {
    let Some(wait) = resume::describe_wait_at(context, company).await? else {
        return checkout::redirect_or_offer(context, sheet.is_from_checkout(), resume::HERE);
    };

    let title = msg!("restore-not-yet", peer = &company.peer);
    let no = checkout::back_to_type_button(&sheet.preview)
        .unwrap_or_else(|| secondary_button_to("/", "page-back-today"));
    context.sheet(&title).show(html! {
        (headline(title))
        div #waiting role="status" { (Notice::new(Icon::Clock, wait)) }
        (decision(Html::default(), no, Html::default()))
    })
}

/// Says that a code claims to be that of a known company, which has not confirmed it. A thief of
/// the company's backup can make such a code, so nothing of it is shown.
fn show_unproven(context: &PageContext, sheet: &Sheet, company: &PeerJson) -> PageResult {
    let peer = &company.peer;
    // One that has never answered may have lost her first loan, and then can't confirm anything.
    let may_never_confirm = company.number.is_none();
    let no = checkout::back_to_type_button(&sheet.preview)
        .unwrap_or_else(|| secondary_button_to("/", "page-not-now"));
    let line = say_about("page-unproven-how", peer);
    let buttons = decision(line, no, main_button("phone-quiet-check"));

    context.sheet("page-unproven-title").show(html! {
        (headline("page-unproven-title"))
        div #unproven role="alert" { (Notice::warning(say_about("page-unproven", peer))) }
        @if may_never_confirm { (link_line(peers::claims::reconnect_path(company), "page-again-ask")) }
        (context.form(path(&sheet.preview.id).segment("check"), buttons))
    })
}

/// Fetches the messages of the company that an unproven code names, since one may confirm it.
async fn ask_for_proof(context: PageContext, id: String) -> PageResult {
    let sheet = Sheet::load(&context, &id).await?;
    if let Some(peer) = &sheet.preview.unproven {
        let sync = context.call(SyncPeers::new().peer(peer));
        context
            .with_timeout(PROOF_AWAITED, sync)
            .await
            .transpose()?;
    }
    Ok(redirect(path(&id)))
}

/// Shows what a company asks for. If the form comes back with a mistake, it is filled in as it was
/// `sent`.
async fn show_request(
    context: &PageContext,
    sheet: &Sheet,
    request: &AskDetailJson,
    sent: Option<&FormData>,
) -> PageResult {
    let preview = &sheet.preview;
    let form = sheet.load_form(context, request).await?;
    let under = request.under.as_ref();
    let has_other_terms = under.is_some_and(|under| under.state == TermsState::Differs);

    let fields = html! {
        (form.render(sent).await?)
        @if has_other_terms { (hidden_field("accept_terms", "yes")) }
        @if !preview.lent.is_empty() {
            (footnote(msg!("page-check-in-has-too", things = list_held_details(&preview.lent))))
        }
        (render_copies(context, sheet).await?)
        (render_namesake(preview.namesake.as_ref()))
        (context.section(Section::BeforeLending(&preview.hosts())).await?)
        (sheet.render_account_choice())
        (render_carriers(context, preview))
        (form.render_decision(secondary_button_to("/", "label-say-no")))
        @if preview.known && preview.account.is_none() {
            button.plain #here name="here" value="yes" formnovalidate { (say("page-check-in-only-here")) }
        }
    };

    let title = sheet.question_or(msg!("page-lend-title", peer = &preview.name));
    context
        .sheet(&title)
        .bad_request_if(sent.is_some())
        .show(html! {
            (render_welcome(context))
            (heading(title, sheet.render_identity()))
            (sheet.render_notices(context))
            div data-still { (context.form(path(&preview.id), fields)) }
            (render_relay_help(preview))
        })
}

/// Says what a known company has of loans without updates, for which it asks again.
async fn render_copies(context: &PageContext, sheet: &Sheet) -> Result<Html, PageError> {
    let Some(company) = &sheet.company else {
        return Ok(Html::default());
    };
    let mut loans = context.load_given_grants(Some(&company.id)).await?;
    loans.retain(|loan| loan.is_open() && loan.mode == Mode::Once && loan.parcel.is_none());

    let copied = Vec::from_iter(loans.iter().flat_map(|loan| &loan.selectors).unique());
    Ok(html! {
        @if let Some(day) = loans.iter().map(|loan| loan.from.0).max() {
            (footnote(msg!("page-check-in-has-copy", things = list_held_details(&copied), day)))
        }
    })
}

/// Whether a link has led somebody here who has no Allod in this browser.
fn is_newcomer(context: &PageContext) -> bool {
    context.is_phone() && context.phone().is_only_looking()
}

fn render_welcome(context: &PageContext) -> Html {
    html! {
        @if is_newcomer(context) {
            p.hint.centred #welcome { (say("phone-welcome-line")) br; (say("phone-scan-there")) }
        }
    }
}

/// Names the app's host and the relays, unless the screen before has just done so. Each that is new
/// to her comes with what it can see.
fn render_carriers(context: &PageContext, preview: &PreviewJson) -> Html {
    if !context.is_phone() || context.query.has("agreed") {
        return Html::default();
    }

    let host = context.phone().browser().host;
    let app = if is_newcomer(context) {
        msg!("phone-app-from-first", host)
    } else {
        msg!("phone-app-from", host)
    };

    let names = |urls: &[String]| join_all_names(urls.iter().map(|url| relay_name(url)));
    let count = preview.new_relays.len();
    let relays = if count == 0 {
        msg!("phone-sent-through", relays = names(&preview.relays))
    } else {
        msg!(
            "phone-new-relays",
            relays = names(&preview.new_relays),
            count
        )
    };
    html! { p.hint.centred #carriers { (app) br; (relays) } }
}

/// Says more about a relay that is new to her.
fn render_relay_help(preview: &PreviewJson) -> Html {
    if preview.new_relays.is_empty() {
        return Html::default();
    }

    let more = html! {
        (paragraph("page-relays-accept-lead"))
        (paragraph("page-relays-accept-more"))
        p { (help_link(Topic::WhoSeesWhat)) }
    };
    card(fold("phone-about-relay", more))
}

/// Asks whether to tell a known company that she is there, or to connect with one that asks for
/// nothing.
async fn show_arrival(context: &PageContext, sheet: &Sheet) -> PageResult {
    let preview = &sheet.preview;
    let (title, line, no, yes) = match (preview.known, &preview.account) {
        // The line beside her box says what a link does.
        (_, Some(_)) => (
            "page-check-in-here-title",
            Html::default(),
            "label-say-no",
            "page-check-in-link",
        ),
        (true, None) => (
            "page-check-in-here-title",
            say("page-check-in-nothing-new"),
            "page-not-now",
            "page-check-in-here",
        ),
        (false, None) => (
            "page-by-code-title",
            say("page-connect-lead"),
            "page-not-now",
            "label-connect",
        ),
    };
    let title = sheet.question_or(msg!(title, peer = &preview.name));

    let mut has = Card::new("page-check-in-has");
    if let Some(company) = &sheet.company {
        has = has.part(receipt::load_loans(context, company).await?.facts);
    }
    if sheet.request().is_some() {
        let more = path(&preview.id).with_param("more", "yes");
        has = has.footer(link_to(more, "page-check-in-more"));
    }

    let no = secondary_button_to("/", no);
    let yes = html! { button #here name="here" value="yes" { (say(yes)) } };
    let fields = html! {
        @if !preview.known { (context.section(Section::BeforeLending(&preview.hosts())).await?) }
        (sheet.render_account_choice())
        (render_carriers(context, preview))
        (decision(line, no, yes))
    };
    context.sheet(&title).show(html! {
        (render_welcome(context))
        (PageHeader::new(title).badge(icon_badge(Tone::Good, Icon::Shop)).line(sheet.render_identity()))
        (sheet.render_notices(context))
        (has)
        (render_namesake(preview.namesake.as_ref()))
        div data-still { (context.form(path(&preview.id), fields)) }
        (render_relay_help(preview))
    })
}

async fn answer(mut context: PageContext, id: String, sent: FormData) -> PageResult {
    let sheet = Sheet::load(&context, &id).await?;
    if let Some(order) = OrderSheet::of(&context, &sheet) {
        return match order.answer(&sent).await? {
            Ok(screen) => Ok(screen),
            Err(mistake) => ask_for_order_again(context, &id, &sent, mistake).await,
        };
    }

    let request = match sheet.request() {
        Some(request) if !sent.has("here") => request,
        // A form that is sent twice finds nothing left to lend.
        _ => {
            let check_in = context.call(sheet.check_in(&sent)).await?;
            return receipt::show_once_sent(&context, &check_in.person).await;
        }
    };

    let form = sheet.load_form(&context, request).await?;
    let here = path(&id);
    let mistake = match form
        .save(&sent, &sheet.preview.person, here.as_str())
        .await?
    {
        Ok(loan) => match context.try_call(lending(&sheet, loan, &sent)).await {
            Ok(check_in) => return receipt::show_once_sent(&context, &check_in.person).await,
            Err(error) => failure_text(bdi(&context.refusal_text(&error)?)),
        },
        Err(mistake) => mistake,
    };

    // What she has typed may be stored by now.
    context.flash = Some(mistake);
    let sheet = Sheet::load(&context, &id).await?;
    match sheet.request() {
        Some(request) => show_request(&context, &sheet, request, Some(&sent)).await,
        None => show_arrival(&context, &sheet).await,
    }
}

/// Shows an order's sheet with what went wrong. What she has typed may be stored by now.
async fn ask_for_order_again(
    mut context: PageContext,
    id: &str,
    sent: &FormData,
    mistake: Html,
) -> PageResult {
    context.flash = Some(mistake);
    let sheet = Sheet::load(&context, id).await?;
    match OrderSheet::of(&context, &sheet) {
        Some(order) => order.show(Some(sent)).await,
        None => Ok(redirect(path(id))),
    }
}

fn lending(sheet: &Sheet, loan: Loan, sent: &FormData) -> CheckIn {
    sheet
        .check_in(sent)
        .lend(loan.selectors)
        .address(loan.address)
        .end(loan.ending)
        .until(loan.until)
        .mode(loan.mode)
        .terms(sent.non_empty("terms"))
        .accept_terms(sent.has("accept_terms"))
}
