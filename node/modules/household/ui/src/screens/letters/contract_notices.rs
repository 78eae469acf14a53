//! Screens for the two notices about a contract: its cancellation, and a move.
//!
//! A cancellation takes two questions. The first asks for the kind of contract. The second gives
//! its rule and the ways that need no letter, and asks for the number.

use allod_api::{
    AddCompany, CancellingJson, ContractJson, ContractKind, ContractNotice, FieldJson,
    ListContracts, Medium, MoveRole, NoticeRequest, PeerJson, RequestRight, RightWord,
    SentRequestJson, ShowCancelling, SuggestionsJson, Text, Url, Who,
};
use allod_client::ClientError;
use allod_household_wording::{
    insights::figures::{full_name, price},
    letters::{contracts, moving},
};
use allod_messages::rights::path;
use allod_page::{
    domain::identity,
    framework::{
        Choice, Field, FormData, PageContext, PageError, PageResult, Select, bdi, labelled_control,
        load_own_details, own_detail, parse_choice, parts::*, redirect, set_own_detail_request,
        warning_span,
    },
    rights::new_request::{hidden, request_path},
};
use allod_text::address::{Address, Line};
use clap::ValueEnum;
use itertools::Itertools;
use maud::{Html, ToHtml, html};

use super::draft::{
    addresses, find_company, is_for, new_letter, render_language_field, render_name_field,
    render_return_address, replace_draft,
};
use crate::{
    labels::kind_name,
    screens::{
        companies::{self, disambiguation},
        insights::contracts::link,
        suggestions::{self, Prefilled},
    },
};

pub const PATH: &str = "/requests/notice";

fn kind_of(sent: &FormData) -> Option<ContractKind> {
    ContractKind::from_str(sent.value("kind"), false).ok()
}

/// The next question, by what `chosen` holds.
pub async fn show_form(context: &PageContext, chosen: &FormData) -> PageResult {
    let known = match context
        .try_call_or_none(ShowCancelling::new(chosen.value("who")))
        .await
    {
        Ok(Some(known)) => known,
        Ok(None) => CancellingJson {
            company: Who {
                company: chosen.value("who").to_owned(),
                ..Who::default()
            },
            ..CancellingJson::default()
        },
        Err(error) => {
            let again = Url::new("/requests/new").with_param("right", "cancel");
            return disambiguation::which(context, &error, |id| {
                again.clone().with_param("who", id)
            })
            .await;
        }
    };
    let card = load_own_details(context).await?;
    let mut running = Vec::new();
    if !known.contracts.is_empty() {
        let company = companies::read(context, &known.company.id).await?;
        running = context.list_first_page(ListContracts::new()).await?;
        running.retain(|contract| contract.paid.is_some() && company.is_called(&contract.group));
    }

    let suggested = suggestions::load(context, &known.company).await?;
    if is_for(chosen, RightWord::Rectify) {
        return show_move_form(context, chosen, &known.company, &suggested, &card);
    }

    let cancellation = Cancellation {
        context,
        chosen,
        known,
        running,
        suggested,
        card,
    };
    match kind_of(chosen) {
        Some(kind) => cancellation.show_ways(kind).await,
        None => cancellation.show_kinds(),
    }
}

/// What the two questions of a cancellation are made from.
struct Cancellation<'c> {
    context: &'c PageContext,
    chosen: &'c FormData,
    known: CancellingJson,
    /// The company's contracts that the payments show.
    running: Vec<ContractJson>,
    suggested: SuggestionsJson,
    /// The user's own details.
    card: Vec<FieldJson>,
}

impl Cancellation<'_> {
    /// Names the contract that is being cancelled. It is chosen by its price, which two of them may
    /// share.
    fn render_contract(&self) -> Html {
        let fitting = self.running.iter().filter(|contract| {
            self.running.len() == 1 || contract.paid_price() == self.chosen.value("price")
        });
        html! { @if let Ok(contract) = fitting.exactly_one() { (link(contract)) " · " (price(&locale(), contract)) } }
    }

    /// Asks for the kind of contract, and which one is meant if there are several.
    fn show_kinds(&self) -> PageResult {
        let Self {
            context,
            chosen,
            known,
            ..
        } = self;
        let title = msg!("letter-which-kind", peer = &known.company.company);
        let kinds = ContractKind::value_variants()
            .iter()
            .copied()
            .sorted_by_key(|kind| Some(*kind) != known.guess);
        let is_named = known
            .contracts
            .iter()
            .any(|contract| contract.price == chosen.value("price"));

        context.sheet(&title).show(html! {
            (heading(title.clone(), self.render_contract()))
            form.stack method="post" action=(context.form_action(PATH)) data-still {
                (hidden(chosen, &["who", "draft", "number"]))
                fieldset.fields aria-label=(say_text(title.clone())) {
                    @for kind in kinds {
                        (Choice::radio("kind", &kind.word(), &kind.word())
                            .checked(Some(kind) == known.guess)
                            .required(true)
                            .label(kind_name(kind)))
                    }
                }
                @if known.contracts.len() > 1 && !is_named { (self.render_contract_choice()) }
                @else { (hidden(chosen, &["price"])) }
                @if own_detail(&self.card, "country").is_empty() { (Field::country("page-register-country")) }
                (decision(
                    Html::default(),
                    secondary_button_to("/contracts", "page-not-now"),
                    html! { button name="do" value="ask" { (say("page-go-on")) } },
                ))
            }
        })
    }

    fn render_contract_choice(&self) -> Html {
        let choices = html! {
            @for (index, contract) in self.running.iter().enumerate() {
                (Choice::radio("price", &format!("price{index}"), contract.paid_price())
                    .required(true)
                    .label_with_title(bdi(&full_name(&locale(), contract)), bdi(&price(&locale(), contract))))
            }
        };
        choice_group("letter-which-price", choices)
    }

    /// Gives the rule for this kind of contract and the ways that need no letter, and asks what a
    /// letter needs.
    async fn show_ways(&self, kind: ContractKind) -> PageResult {
        let Self {
            context,
            chosen,
            known,
            ..
        } = self;
        let contract = known
            .contracts
            .iter()
            .find(|contract| known.contracts.len() == 1 || contract.price == chosen.value("price"));
        let notice = ContractNotice {
            kind,
            country: known.country.clone(),
            renews: contract.and_then(|contract| contract.renews),
            ..ContractNotice::default()
        };
        let peer = self.load_direct_recipient(&notice).await?;

        let back = request_path(chosen.value("who"), "cancel")
            .with_optional_param("price", chosen.non_empty("price"))
            .with_optional_param("draft", chosen.non_empty("draft"));
        let title = msg!("letter-cancel-title", peer = &known.company.company);

        context.sheet(&title).show(html! {
            (back_link(back, "letter-other-kind"))
            (heading(title.clone(), self.render_contract()))
            (self.rule_card(&notice))
            (self.alternatives_card(&notice))
            (self.render_notice_form(&notice, peer.as_ref()))
        })
    }

    /// Loads the company, if the notice can reach it over Allod.
    async fn load_direct_recipient(
        &self,
        notice: &ContractNotice,
    ) -> Result<Option<PeerJson>, PageError> {
        match self.known.company.peer.as_deref() {
            Some(name) if contracts::paper_ways(notice).is_none() => {
                let peer = self.context.load_peer(name).await?;
                Ok(Some(peer).filter(|peer| !peer.needs_letters))
            }
            _ => Ok(None),
        }
    }

    /// The likely last day of the contract, if its cancellation arrives today.
    fn end_text(&self, notice: &ContractNotice, by: Medium) -> Option<String> {
        let day = contracts::last_day(notice, self.known.today, Some(by))?;
        Some(locale().date_text(day.0))
    }

    /// A card with the likely end of the contract. The rule is unfolded if it gives no such day.
    fn rule_card(&self, notice: &ContractNotice) -> Card {
        let end = self.end_text(notice, Medium::Post);
        let list = facts(html! {
            (fact("contracts-one", say(kind_name(notice.kind))))
            @if let Some(day) = &end {
                (fact("letter-column-likely-end", with_hint(day.to_html(), "letter-if-today")))
            }
        });

        let rule = html! {
            p.small { (contracts::rule_note(notice, lang())) }
            p.hint {
                (contracts::source_note(notice, lang()))
                @if let Some(rule) = contracts::find_rule(notice) {
                    " " a href=(rule.source) target="_blank" rel="noreferrer" { (say("letter-rule-read")) }
                }
            }
        };
        Card::untitled()
            .part(list)
            .part(fold_open_if("letter-rule", end.is_none(), rule))
    }

    /// A card with a folded form for each way that needs no letter.
    fn alternatives_card(&self, notice: &ContractNotice) -> Card {
        let by_law = contracts::ways_without_letter(notice);
        let mut ways = by_law.to_vec();
        if contracts::paper_ways(notice).is_none() && !ways.contains(&Medium::Button) {
            ways.push(Medium::Button);
        }

        let mut section = Card::untitled();
        for by in ways {
            let [summary, explanation, button] = if by == Medium::Insurer {
                [
                    "letter-instead-title-insurer",
                    "letter-instead-insurer",
                    "letter-done-insurer",
                ]
            } else {
                [
                    "letter-instead-title-button",
                    "letter-instead-button",
                    "letter-done-button",
                ]
            };
            let fields = html! {
                (hidden(self.chosen, &["who", "draft", "kind", "price"]))
                (hidden_field("by", by.word()))
                @if by_law.contains(&by) {
                    p.small { (say_about(explanation, &self.known.company.company)) }
                    @if let Some(day) = self.end_text(notice, by) { p.small { (msg!("letter-ends-if-today", day)) } }
                }
            };
            section = section.part(self.context.folded_form(summary, PATH, button, fields));
        }
        section
    }

    /// Renders the form that sends the notice to `peer`, or that writes its letter.
    fn render_notice_form(&self, notice: &ContractNotice, peer: Option<&PeerJson>) -> Html {
        let Self {
            context, chosen, ..
        } = self;
        let is_paper = contracts::paper_ways(notice).is_some();
        let takes_reason = contracts::find_rule(notice).is_some_and(|rule| rule.shorter.is_some());
        let no = secondary_button_to("/contracts", "page-not-now");

        html! {
            form.stack #notice method="post" action=(context.form_action(PATH)) data-still {
                (no_default_button())
                (hidden(chosen, &["who", "draft", "kind", "price"]))
                (self.render_number_field(notice.kind))
                @if takes_reason {
                    (Field::text("reason", with_hint("letter-reason", "letter-reason-hint"), chosen.value("reason")))
                }
                @if let Some(peer) = peer {
                    (footnote(identity(peer)))
                    @let send = html! { button name="do" value="send" { (say("label-send")) } };
                    (decision(say_about("letter-direct-notice", &peer.peer), no, send))
                } @else {
                    (render_recipient(context, chosen, &self.known.company, &self.suggested, &self.card, is_paper))
                    (decision(Html::default(), no, main_button("letter-show")))
                }
            }
        }
    }

    /// Asks for the contract's number, or for the address of a rented home.
    fn render_number_field(&self, kind: ContractKind) -> Html {
        let field = |label: Html, suggestion: &str| {
            Field::text("number", label, self.chosen.value_or("number", suggestion)).to_html()
        };

        if kind.is_tenancy() {
            let home = Address::from_fn(|name| own_detail(&self.card, name));
            let mut suggestion = String::new();
            if !home.get(Line::Street).is_empty() {
                suggestion = home.one_line(lang());
            }
            field(with_hint("letter-home", "letter-home-hint"), &suggestion)
        } else if self.known.contracts.len() > 1 {
            // The remembered number may be that of another contract with this company.
            field(say("letter-number"), "")
        } else {
            render_customer_number(self.chosen, &self.known.company, &self.suggested)
        }
    }
}

fn render_customer_number(chosen: &FormData, company: &Who, suggested: &SuggestionsJson) -> Html {
    let noted = company.number.as_text();
    let number = Prefilled::new(chosen, "number", noted, suggested.number.as_ref());
    Field::text("number", number.label("letter-number"), number.value).to_html()
}

/// Lets the user correct what the company is to them, since a letter to a supplier of energy ends
/// the supply. Without a role in the form, the payments decide.
fn render_role_field(chosen: &FormData) -> Html {
    const ROLES: [MoveRole; 8] = [
        MoveRole::Bank,
        MoveRole::Employer,
        MoveRole::Insurer,
        MoveRole::Energy,
        MoveRole::Public,
        MoveRole::Landlord,
        MoveRole::Phone,
        MoveRole::Supplier,
    ];

    let options = ROLES.map(|role| {
        let [group, _] = moving::role_texts(role, lang());
        (role.word(), group.to_html())
    });
    let select = Select::new("role", "moving-role").options(options);
    html! { @if let Some(role) = chosen.non_empty("role") { (select.selected(role)) } }
}

fn show_move_form(
    context: &PageContext,
    chosen: &FormData,
    company: &Who,
    suggested: &SuggestionsJson,
    card: &[FieldJson],
) -> PageResult {
    let title = msg!("letter-move-tell", peer = &company.company);
    context.sheet(&title).show(html! {
        (headline(title.clone()))
        form.stack method="post" action=(context.form_action(PATH)) data-still {
            (hidden(chosen, &["who", "draft", "right"]))
            // The checklist gives the day. Another one here would not postpone the move.
            @if chosen.has("path") { (hidden(chosen, &["path", "on"])) }
            @else { (Field::date("on", "letter-move-day", chosen.value("on"))) }
            (render_role_field(chosen))
            (render_customer_number(chosen, company, suggested))
            (render_recipient(context, chosen, company, suggested, card, false))
            (submit_or("letter-show", "/move", "page-not-now"))
        }
    })
}

/// Asks where the letter goes. Once the user has confirmed that, the fields are folded away.
fn render_recipient(
    context: &PageContext,
    chosen: &FormData,
    company: &Who,
    suggested: &SuggestionsJson,
    card: &[FieldJson],
    is_paper: bool,
) -> Html {
    // A confirmed recipient gets no second address from a bill, unless the letter must be on paper.
    let mut suggested = suggested.clone();
    if company.is_confirmed() || is_paper {
        suggested.email = None;
    }
    if company.is_confirmed() && !is_paper {
        suggested.address = None;
    }

    let [email, address] = addresses(chosen, company, company.is_confirmed(), &suggested);
    let is_suggested = email.is_suggested() || address.is_suggested();
    let email_label = email.label("letter-contract-email");
    let address_label = if is_paper {
        "letter-paper-address"
    } else {
        "letter-their-address"
    };
    let address_area =
        html! { textarea #address name="address" rows="2" required[is_paper] { (address.value) } };

    let fields = html! {
        @if !is_paper && suggested.recipient().is_none() { (disambiguation::guesses(company)) }
        div.fields {
            @if !is_paper { (Field { input_type: "email", ..Field::text("email", email_label, email.value) }) }
            (labelled_control("address", &address.label(address_label), address_area))
            (render_language_field(chosen))
        }
        @if !is_paper || own_detail(card, "street").is_empty() { (render_return_address(chosen, card)) }
    };
    let to = if is_paper || email.value.is_empty() {
        address.value
    } else {
        email.value
    };

    html! {
        (render_name_field(chosen, card))
        @if to.is_empty() || is_suggested { (fields) } @else {
            @let summary = html! { span { (msg!("letter-goes-to", to = to.replace('\n', ", ").as_str())) } };
            (fold_open_if(summary, context.flash.is_some() || chosen.has("draft"), fields))
        }
    }
}

pub async fn send(mut context: PageContext, sent: FormData) -> PageResult {
    for name in ["country", "name"] {
        if let Some(value) = sent.non_empty(name) {
            context.call(set_own_detail_request(name, value)).await?;
        }
    }

    if sent.value("do") == "ask" {
        let kept = ["who", "kind", "price", "draft", "number"].into_iter();
        let next = kept.fold(
            Url::new("/requests/new").with_param("right", "cancel"),
            |url, name| url.with_optional_param(name, sent.non_empty(name)),
        );
        return Ok(redirect(next));
    }

    match make_request(&context, &sent).await {
        Ok(made) => Ok(redirect(path(&made.request.request))),
        Err(error) => {
            context.flash = Some(warning_span(context.refusal_text(&error)?));
            show_form(&context, &sent).await
        }
    }
}

/// Notes the number and the recipient with the company, and then makes the request.
async fn make_request(
    context: &PageContext,
    sent: &FormData,
) -> Result<SentRequestJson, ClientError> {
    let who = sent.value("who");
    let number = sent.value("number");
    let kind = kind_of(sent).unwrap_or_default();
    let known = find_company(context, who).await?;
    let (guessed_email, guessed_address) =
        sent.untrimmed("guess").split_once(' ').unwrap_or_default();
    let [email, address] = [("email", guessed_email), ("address", guessed_address)]
        .map(|(name, guess)| sent.value_or(name, guess).replace('\r', ""));
    let mut noted = AddCompany::new(known.as_ref().map_or(who, |known| &known.id));
    if !email.is_empty() || !address.is_empty() {
        noted.contract_address = Some(address);
        // The form for a tenancy has no field for it.
        noted.contract_email = (!email.is_empty() || !kind.is_tenancy()).then_some(email);
    }

    let noted_number = if kind.is_tenancy() {
        None
    } else {
        sent.non_empty("number")
    };
    let company = context.try_call(noted.number(noted_number)).await?.who;
    if let Some(peer) = known.and_then(|known| known.relationship)
        && sent.value("do") == "send"
    {
        return context
            .try_call(RequestRight::new(peer, RightWord::Cancel).text(number))
            .await;
    }

    let letter = |right| new_letter(&company.id, right, sent).number(number);
    let new = if is_for(sent, RightWord::Rectify) {
        let role: Option<MoveRole> = sent.non_empty("role").map(parse_choice).transpose()?;
        letter(RightWord::Rectify)
            .paths(["address"])
            .role(role)
            .on(sent.value("on"))
    } else {
        let [reason, price] = ["reason", "price"].map(|name| sent.value(name).to_owned());
        let by = Medium::from_str(sent.value("by"), false).ok();
        letter(RightWord::Cancel).contract(NoticeRequest {
            kind,
            reason,
            price,
            by,
        })
    };
    replace_draft(context, new, sent).await
}
