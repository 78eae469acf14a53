//! The command `intent`, which keeps a wish private, publishes it, or sends it to one company.

use std::path::PathBuf;

use allod_api::{
    AddWish, ChoiceState, CloseWish, Letter, ListWishes, PreviewWish, PublishWish, SendWish, ShowCompany, TellRequest,
    WishChannel, WishJson, WishPreviewJson, WishSentJson, company_letter_stem,
};
use allod_messages::{Facts, Message, buying, plain_lines};
use allod_protocol::exchanges::wishes::WishState;
use clap::{Args, Subcommand};

use super::lines;
use crate::{
    companies::say_how_to_address,
    terminal::{Done, Pages, PagingArgs, Screen, Session, answers, arguments::ActionArgs, asking, forms, letter_files},
};

#[derive(Subcommand)]
pub enum Action {
    Add(AddArgs),
    List(PagingArgs),
    Publish(TellArgs),
    Send(SendArgs),
    Close {
        #[arg(value_name = "WISH")]
        intent: String,
    },
}

#[derive(Args)]
pub struct AddArgs {
    text: String,
    #[arg(long)]
    category: String,
    #[arg(long)]
    area: Option<String>,
    #[arg(long, value_name = "AMOUNT")]
    max: Option<String>,
    #[arg(long, value_name = "TIME")]
    until: Option<String>,
    #[arg(long, value_name = "REF")]
    terms: Option<String>,
}

#[derive(Args)]
pub struct TellArgs {
    #[arg(value_name = "WISH")]
    intent: String,
    #[arg(long, value_name = "ANSWER")]
    tell: Vec<String>,
    #[arg(long, value_name = "TEXT")]
    say: Option<String>,
    #[arg(long, short)]
    yes: bool,
}

#[derive(Args)]
pub struct SendArgs {
    #[command(flatten)]
    telling: TellArgs,
    who: String,
    #[arg(long, value_name = "FILE")]
    to: Option<PathBuf>,
}

pub async fn intent(session: &Session, args: ActionArgs<Action>) -> Done {
    match args.action.unwrap_or(Action::List(PagingArgs::default())) {
        Action::Add(args) => add(session, args).await,
        Action::List(page) => list(session, &page).await,
        Action::Publish(args) => publish(session, args).await,
        Action::Send(args) => send(session, args).await,
        Action::Close { intent } => {
            let wish = session.answer(CloseWish::new(intent)).await?;
            session.say("wishes-closed")?;
            if wish.markets.is_empty() { Ok(()) } else { session.say(msg!("wishes-closing", ..facts(&wish))) }
        }
    }
}

fn facts(wish: &WishJson) -> Facts {
    facts!(id = &wish.intent, markets = wish.markets.join(", "))
}

async fn add(session: &Session, AddArgs { text, category, area, max, until, terms }: AddArgs) -> Done {
    let until = session.typed_end(until.as_deref())?;
    let max = max.map(|max| lines::typed_amount(session, &max));
    let wish = session.answer(AddWish { text, category, area, max, until, terms }).await?;
    let facts = facts!(day = wish.until, ..facts(&wish));
    ["wishes-added", "wishes-next-type", "wishes-next-list"].iter().try_for_each(|id| session.say(msg!(id, ..facts)))
}

async fn list(session: &Session, page: &PagingArgs) -> Done {
    let mut pages = Pages::whole(session, ListWishes::new(), page);
    let wishes = pages.answer().await?;
    if wishes.is_empty() {
        return session.say("wishes-none");
    }
    session.print_table(&wishes, |screen, wish| {
        let is_only_sent = wish.state == WishState::Published && wish.markets.is_empty() && !wish.sent_to.is_empty();
        row! {
            "wishes-column-wish" => forms::short(&wish.intent),
            "column-what" => forms::cell(forms::text(&wish.text)),
            "wishes-column-category" => buying::category(screen.lang(), wish.category.as_str()),
            "column-where" => wish.area,
            "column-until" => screen.time(&wish.until),
            "column-state" => screen.term("wishes-state", if is_only_sent { "sent" } else { wish.state.as_str() }),
            "wishes-column-sent" => forms::texts(&[&wish.markets[..], &wish.sent_to].concat()),
        }
    })?;
    for wish in &wishes {
        let unfinished = wish.choice.iter().filter(|choice| choice.state != ChoiceState::Lent);
        let lines = unfinished.map(|choice| lines::choice(session, choice));
        for line in lines.chain(lines::problems(session, &wish.waits_for)) {
            session.print(&session.labelled(forms::short(&wish.intent), line))?;
        }
    }
    session.note_more(pages.rest());
    Ok(())
}

/// Fetches the preview, and returns it with the request that sends exactly this.
async fn previewed(session: &Session, args: &TellArgs, who: Option<String>) -> Done<(WishPreviewJson, TellRequest)> {
    let lang = Some(session.lang().as_str().to_owned());
    let mut request = TellRequest { tell: args.tell.clone(), say: args.say.clone(), who, lang, digest: None };
    let preview = session.call(PreviewWish::new(&args.intent, request.clone())).await?;
    request.digest = Some(preview.digest.clone());
    Ok((preview, request))
}

/// Shows what leaves and asks. A program that gave `--yes` is shown nothing.
pub(super) async fn confirmed(session: &Session, yes: bool, lines: &[String], question: Message) -> Done {
    let consent = asking::consent(yes).required()?;
    session.preview(consent, lines)?;
    session.confirm_or_end(consent, question).await
}

async fn publish(session: &Session, args: TellArgs) -> Done {
    let (preview, request) = previewed(session, &args, None).await?;
    let used = preview.markets.iter().filter(|one| one.problem.is_none()).map(|one| one.market.clone());
    let mut lines = vec![session.text(msg!("wishes-leaves-market", markets = forms::texts(&Vec::from_iter(used))))];
    lines.extend(need(session, &preview));
    lines.extend(["wishes-stays-market", "wishes-market-sees"].map(|id| session.text(id)));
    lines.extend(lines::problems(session, &preview.markets));
    confirmed(session, args.yes, &lines, "wishes-ask-publish".into()).await?;

    let wish = session.answer(PublishWish::new(args.intent, request)).await?;
    session.say(msg!(if wish.markets.is_empty() { "wishes-queued" } else { "wishes-published" }, ..facts(&wish)))?;
    session.print_lines(lines::problems(session, &wish.waits_for))?;
    session.say(msg!("wishes-next-list", ..facts(&wish)))
}

/// One indented line for each thing that a wish tells.
fn need(screen: &Screen, preview: &WishPreviewJson) -> Vec<String> {
    let (lang, mut rows) = (screen.lang(), Vec::new());
    rows.push((screen.text("wishes-column-category"), buying::category(lang, &preview.category)));
    rows.push((screen.text("column-where"), preview.area.clone()));
    rows.push((screen.text("wishes-last-day"), screen.day(&format!("{}T00:00:00Z", preview.last_day))));
    rows.extend(preview.tells.iter().map(|(path, value)| buying::answer(lang, path, value)));
    rows.extend(preview.says.iter().map(|says| (screen.text("wishes-sentence"), forms::text(says))));
    rows.iter().map(|(name, value)| lines::row(screen, name, value)).collect()
}

async fn send(session: &Session, args: SendArgs) -> Done {
    let (preview, request) = previewed(session, &args.telling, Some(args.who.clone())).await?;
    let to = facts!(peer = preview.to.clone().unwrap_or_default(), id = &args.telling.intent);
    let published = msg!("wishes-also-published", markets = preview.published_at.join(", "), ..to);
    let warning = (!preview.published_at.is_empty()).then(|| session.text(published));
    // A letter leaves only when the user sends it, so nothing has to be asked.
    if preview.letter.is_none() {
        let mut lines = vec![session.text(msg!("wishes-leaves-peer", ..to))];
        lines.extend(need(session, &preview));
        lines.extend(lines::clauses(session, &preview.clauses));
        lines.push(session.text("wishes-stays-peer"));
        lines.extend(warning);
        confirmed(session, args.telling.yes, &lines, msg!("wishes-ask-send", ..to)).await?;
    } else if let Some(warning) = warning.filter(|_| !session.is_json()) {
        session.note(&warning);
    }
    let answer = session.json(SendWish::new(&args.telling.intent, request)).await?;
    let sent: WishSentJson = answers::read(&answer)?;
    if let Some(letter) = &sent.letter {
        return write_letter(session, &args, letter).await;
    }
    session.end_if_json(&answer)?;
    session.say_told(&sent.told)?;
    session.say(msg!("wishes-next-list", ..to))
}

async fn write_letter(session: &Session, args: &SendArgs, letter: &Letter) -> Done {
    let who = session.call(ShowCompany::new(&args.who)).await?.who.for_a_contract();
    let files =
        letter_files::save(letter, session, args.to.as_deref(), &company_letter_stem("wish", &who.company), &[])?;
    let via = WishChannel::Letter.into();
    session.end_if_json(&WishSentJson { via, files: files.clone(), told: Vec::new(), letter: None })?;
    session.write(plain_lines(&letter.text()).as_bytes())?;
    session.print("")?;
    if !who.is_confirmed() {
        say_how_to_address(session, &who);
    }
    session.say(msg!("wishes-letter-written", id = &args.telling.intent, peer = who.company, files = files.join(", ")))
}
