//! The command `intent`, which keeps a wish at home, publishes it, or sends it to one company.

use std::path::PathBuf;

use clap::{Args, Subcommand};
use serde_json::{Value, json};

use super::{
    json::{WishJson, WishPreviewJson, WishSentJson},
    wording,
};
use crate::{
    cli::{Consent, Done, Page, Pages, Screen, Session, answers, asking, forms},
    client::Url,
    features::companies::{commands::say_how_to_address, who::CompanyJson},
    letter::Letter,
    messages::{Facts, plain_lines},
};

#[derive(Args, Debug)]
pub struct IntentArgs {
    #[command(subcommand)]
    action: Option<Action>,
}

#[derive(Subcommand, Debug)]
enum Action {
    Add(AddArgs),
    List(Page),
    Publish(TellArgs),
    Send(SendArgs),
    Close {
        #[arg(value_name = "WISH")]
        intent: String,
    },
}

#[derive(Args, Debug)]
struct AddArgs {
    #[arg(value_name = "TEXT")]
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

#[derive(Args, Debug)]
struct TellArgs {
    #[arg(value_name = "WISH")]
    intent: String,
    #[arg(long, value_name = "ANSWER")]
    tell: Vec<String>,
    #[arg(long, value_name = "TEXT")]
    say: Option<String>,
    #[arg(long, short)]
    yes: bool,
}

#[derive(Args, Debug)]
struct SendArgs {
    #[command(flatten)]
    telling: TellArgs,
    #[arg(value_name = "WHO")]
    who: String,
    #[arg(long, value_name = "FILE")]
    to: Option<PathBuf>,
}

pub async fn intent(session: &Session, args: IntentArgs) -> Done {
    match args.action.unwrap_or(Action::List(Page::default())) {
        Action::Add(args) => add(session, args).await,
        Action::List(page) => list(session, &page).await,
        Action::Publish(args) => publish(session, args).await,
        Action::Send(args) => send(session, args).await,
        Action::Close { intent } => {
            let answer = session.post(&wish_url(&intent).word("close"), json!({})).await?;
            let Some(wish) = session.screen.json_or::<WishJson>(&answer)? else { return Ok(()) };
            session.screen.say("wishes-closed", &Facts::none())?;
            if wish.markets.is_empty() { Ok(()) } else { session.screen.say("wishes-closing", &facts(&wish)) }
        }
    }
}

pub(super) fn wish_url(intent: &str) -> Url {
    Url::new("/v1/wishes").part(intent)
}

fn facts(wish: &WishJson) -> Facts {
    Facts::none().text("id", &wish.intent).text("markets", wish.markets.join(", "))
}

async fn add(session: &Session, args: AddArgs) -> Done {
    let (screen, until) = (&session.screen, forms::end(session, args.until.as_deref())?);
    let request = json!({
        "text": args.text, "category": args.category, "area": args.area, "until": until, "terms": args.terms,
        "max": args.max.map(|max| wording::typed_amount(screen, &max)),
    });
    let answer = session.post(&Url::new("/v1/wishes"), request).await?;
    let Some(wish) = screen.json_or::<WishJson>(&answer)? else { return Ok(()) };
    let facts = facts(&wish).text("day", screen.time(&wish.until));
    ["wishes-added", "wishes-next-type", "wishes-next-list"].iter().try_for_each(|id| screen.say(id, &facts))
}

async fn list(session: &Session, page: &Page) -> Done {
    let (screen, mut pages) = (&session.screen, Pages::whole(session, Url::new("/v1/wishes"), page));
    let Some(wishes) = pages.json_or::<WishJson>().await? else { return Ok(()) };
    if wishes.is_empty() {
        return screen.say("wishes-none", &Facts::none());
    }
    screen.table(screen.tabulate(&wishes, |screen, wish| {
        let is_only_sent = wish.state == "published" && wish.markets.is_empty() && !wish.sent_to.is_empty();
        vec![
            ("wishes-column-wish", forms::short(&wish.intent)),
            ("column-what", forms::cell(forms::text(&wish.text))),
            ("wishes-column-category", wording::category(screen.lang(), &wish.category)),
            ("column-where", wish.area.clone()),
            ("column-until", screen.time(&wish.until)),
            ("column-state", screen.term("wishes-state", if is_only_sent { "sent" } else { &wish.state })),
            ("wishes-column-sent", forms::texts(&[&wish.markets[..], &wish.sent_to].concat())),
        ]
    }))?;
    for wish in &wishes {
        let unfinished = wish.choice.iter().filter(|choice| choice.state != "lent");
        let lines = unfinished.map(|choice| wording::choice(screen, choice));
        for line in lines.chain(wording::problems(screen, &wish.waits_for)) {
            screen.print(&format!("{}{}{line}", forms::short(&wish.intent), screen.word("label-colon")))?;
        }
    }
    screen.note_more(pages.rest());
    Ok(())
}

/// Fetches the preview, and returns it with the request that sends exactly this.
async fn previewed(session: &Session, args: &TellArgs, who: Option<&str>) -> Done<(WishPreviewJson, Value)> {
    let lang = session.screen.lang().as_str();
    let mut request = json!({ "tell": args.tell, "say": args.say, "who": who, "lang": lang });
    let answer = session.post(&wish_url(&args.intent).word("preview"), request.clone()).await?;
    let preview: WishPreviewJson = answers::read(&answer)?;
    request["digest"] = preview.digest.clone().into();
    Ok((preview, request))
}

/// Shows what leaves and asks. A program that gave `--yes` is shown nothing.
pub(super) async fn confirmed(session: &Session, yes: bool, lines: &[String], question: &str, facts: &Facts) -> Done {
    let (screen, consent) = (&session.screen, asking::consent(yes).required()?);
    match (screen.is_json(), consent) {
        (false, _) => lines.iter().try_for_each(|line| screen.print(line))?,
        (true, Consent::Asked) => lines.iter().for_each(|line| screen.note(line)),
        (true, _) => {}
    }
    asking::confirm_or_end(session, consent, question, facts).await
}

async fn publish(session: &Session, args: TellArgs) -> Done {
    let (screen, (preview, request)) = (&session.screen, previewed(session, &args, None).await?);
    let used = preview.markets.iter().filter(|one| one.problem.is_none()).map(|one| one.market.clone());
    let markets = Facts::none().text("markets", forms::texts(&Vec::from_iter(used)));
    let mut lines = vec![screen.text("wishes-leaves-market", &markets)];
    lines.extend(need(screen, &preview));
    lines.extend(["wishes-stays-market", "wishes-market-sees"].map(|id| screen.word(id)));
    lines.extend(wording::problems(screen, &preview.markets));
    confirmed(session, args.yes, &lines, "wishes-ask-publish", &Facts::none()).await?;

    let answer = session.post(&wish_url(&args.intent).word("publish"), request).await?;
    let Some(wish) = screen.json_or::<WishJson>(&answer)? else { return Ok(()) };
    screen.say(if wish.markets.is_empty() { "wishes-queued" } else { "wishes-published" }, &facts(&wish))?;
    wording::problems(screen, &wish.waits_for).try_for_each(|line| screen.print(&line))?;
    screen.say("wishes-next-list", &facts(&wish))
}

/// One indented line for each thing that a wish tells.
fn need(screen: &Screen, preview: &WishPreviewJson) -> Vec<String> {
    let (lang, mut rows) = (screen.lang(), Vec::new());
    rows.push((screen.word("wishes-column-category"), wording::category(lang, &preview.category)));
    rows.push((screen.word("column-where"), preview.area.clone()));
    rows.push((screen.word("wishes-last-day"), forms::day(screen, &format!("{}T00:00:00Z", preview.last_day))));
    rows.extend(preview.tells.iter().map(|(path, value)| wording::answer(lang, path, value)));
    rows.extend(preview.says.iter().map(|says| (screen.word("wishes-sentence"), forms::text(says))));
    rows.iter().map(|(name, value)| wording::row(screen, name, value)).collect()
}

async fn send(session: &Session, args: SendArgs) -> Done {
    let (screen, (preview, request)) = (&session.screen, previewed(session, &args.telling, Some(&args.who)).await?);
    let to = Facts::none().text("peer", preview.to.clone().unwrap_or_default()).text("id", &args.telling.intent);
    let published = to.clone().text("markets", preview.published_at.join(", "));
    let warning = (!preview.published_at.is_empty()).then(|| screen.text("wishes-also-published", &published));
    // A letter leaves only when she sends it, so nothing has to be asked.
    if preview.letter.is_none() {
        let mut lines = vec![screen.text("wishes-leaves-peer", &to)];
        lines.extend(need(screen, &preview));
        lines.extend(wording::clauses(screen, &preview.clauses));
        lines.push(screen.word("wishes-stays-peer"));
        lines.extend(warning);
        confirmed(session, args.telling.yes, &lines, "wishes-ask-send", &to).await?;
    } else if let Some(warning) = warning.filter(|_| !screen.is_json()) {
        screen.note(&warning);
    }
    let answer = session.post(&wish_url(&args.telling.intent).word("send"), request).await?;
    let sent: WishSentJson = answers::read(&answer)?;
    if let Some(letter) = &sent.letter {
        return write_letter(session, &args, letter).await;
    }
    if screen.is_json() {
        return screen.json(&answer);
    }
    forms::say_told(screen, &sent.told)?;
    screen.say("wishes-next-list", &to)
}

async fn write_letter(session: &Session, args: &SendArgs, letter: &Letter) -> Done {
    let screen = &session.screen;
    let company: CompanyJson = session.fetch(&Url::new("/v1/companies").part(&args.who)).await?;
    let who = company.who.for_a_contract();
    let files = letter.save(screen, args.to.as_deref(), &super::letter::stem(&who.company), &[])?;
    if screen.is_json() {
        return screen.json(&json!(WishSentJson { via: "letter".to_owned(), files, told: Vec::new(), letter: None }));
    }
    screen.write(plain_lines(&letter.text()).as_bytes())?;
    screen.print("")?;
    if !who.is_confirmed() {
        say_how_to_address(screen, &who);
    }
    let facts = Facts::none().text("peer", who.company).text("files", files.join(", "));
    screen.say("wishes-letter-written", &facts.text("id", &args.telling.intent))
}
