//! Fetches, parses and searches the public lists. Each is kept as a plain file, since it says
//! nothing about the user.

use std::{
    fs,
    fs::File,
    io,
    io::{Cursor, Read},
    path::Path,
    sync::{Arc, Mutex},
    time::{Duration, SystemTime},
};

use allod_api::{
    CNIL, DirectoryJson, DirectoryListsJson, ListedCompanyJson, SearchDirectory,
    ShowDirectoryLists, UpdateDirectory,
};
use allod_app::{
    records::sender::load_sender,
    server::{Api, Reply, rows::SingletonRow},
};
use allod_core::{
    computer::blocking,
    failure::{Failure, NodeRefusal},
    http_client::{Reach, WebError},
    system::locked,
};
use allod_formats::{
    import::mail::{first_label, name_key},
    text::registered_domain,
};
use allod_messages::{letter_format::is_email, plain_lines};
use allod_platform::{
    home::replace_file,
    sandbox::{Allowance, Job, Limits, MIB, Parent, Stopped},
};
use allod_protocol::model::codec::Coded;
use axum::http::Uri;
use itertools::chain;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{
    directory::{Directory, web_address},
    register::{Register, short_name_key},
    stored_record::{bad_detail, now},
};
use crate::non_empty;

/// The most companies that a search of the public list returns.
const FOUND_MAX: usize = 200;
const SOURCE: &str = "https://www.datenanfragen.de/offline-data.json";

/// The lasting link to that list, and the server to which it leads.
const CNIL_SOURCE: &str =
    "https://www.data.gouv.fr/api/1/datasets/r/c5d02b42-1008-4406-83f5-3a81c8b936a3";
const CNIL_FILES: &str = "https://static.data.gouv.fr";
/// Each list has its own file, so that updating one leaves the other.
const FILES: [&str; 2] = ["public-companies.json", "public-companies-cnil.json"];
/// Four times the size of the CNIL's file.
const LIST_MAX_BYTES: u64 = 128 * 1024 * 1024;
const FETCH_WITHIN: Duration = Duration::from_secs(80);
/// The limit for one company as JSON, far above the longest entry.
const LISTED_MAX_BYTES: usize = 64 * 1024;
/// Limits of the child process that parses a list. Parsed JSON takes up to thirty times its size in
/// memory.
const LIMITS: Limits = Limits {
    memory_bytes: Allowance {
        base: 512 * MIB,
        per_mib: 32 * MIB,
        max: 4_096 * MIB,
    },
    processor_seconds: Allowance {
        base: 30,
        per_mib: 10,
        max: 600,
    },
    output_bytes: Allowance {
        base: MIB,
        per_mib: 4 * MIB,
        max: LIST_MAX_BYTES,
    },
    children: 1,
};

pub static LIST: Job = Job::new("list", LIMITS, send_list);

pub async fn companies_find(api: Api, request: SearchDirectory) -> Reply<DirectoryJson> {
    let text = request.q.unwrap_or_default();
    let entries = Register::read(&api).await?.listed();
    let directory = load(&api).await?;
    let matches = directory.matches(&entries, &load_sender(&api).await?.country);
    let found = directory.find(&text);
    let item = |listed: &&ListedCompanyJson| {
        let place = matches.iter().position(|known| {
            known
                .listed
                .is_some_and(|known| std::ptr::eq(known, *listed))
        });
        ListedCompanyJson {
            known_as: place.map(|place| entries[place].handle()),
            ..(*listed).clone()
        }
    };

    Ok(DirectoryJson {
        companies: directory.companies.len(),
        date: directory.date.clone(),
        found: found.len(),
        items: found.iter().take(FOUND_MAX).map(item).collect(),
    })
}

pub async fn companies_update(api: Api, request: UpdateDirectory) -> Reply<DirectoryJson> {
    update(&api, request.from.unwrap_or_else(|| SOURCE.to_owned())).await?;
    // This notes that the home has had the list.
    companies_lists(api.clone(), ShowDirectoryLists::new()).await?;
    let Directory { date, companies } = &*load(&api).await?;
    Ok(DirectoryJson {
        companies: companies.len(),
        date: date.clone(),
        found: 0,
        items: Vec::new(),
    })
}

/// Which of the lists this home has ever had. Unlike their files, it is in a backup.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct FetchedLists([bool; 2]);

impl Coded for FetchedLists {}

impl SingletonRow for FetchedLists {
    const NAME: &'static str = "public-lists";
}

/// Looks for the files, and notes those that are there.
pub async fn companies_lists(api: Api, _: ShowDirectoryLists) -> Reply<DirectoryListsJson> {
    let here = FILES.map(|name| api.home().join(name).is_file());
    let noted = move |row: &mut FetchedLists| row.0 = [0, 1].map(|list| row.0[list] || here[list]);
    let FetchedLists(before) = api.change_row(noted).await?;
    Ok(DirectoryListsJson {
        here: here.into(),
        lost: [0, 1].map(|list| before[list] && !here[list]).into(),
    })
}

/// The size and the time of a list's file, if it exists.
type Stamp = Option<(u64, Option<SystemTime>)>;

#[derive(Default)]
struct ParsedLists(Mutex<Option<([Stamp; FILES.len()], Arc<Directory>)>>);

/// The public lists that are here. They are parsed again only after their files changed.
pub async fn load(api: &Api) -> Reply<Arc<Directory>> {
    let home = api.home().to_owned();
    let parsed = api.state::<ParsedLists>();
    blocking(move || {
        let stamps = FILES.map(|name| {
            home.join(name)
                .metadata()
                .ok()
                .map(|file| (file.len(), file.modified().ok()))
        });
        let mut parsed = locked(&parsed.0);
        if let Some((_, all)) = parsed.as_ref().filter(|(known, _)| *known == stamps) {
            return Ok(Arc::clone(all));
        }

        let read = |name: &&str| {
            serde_json::from_slice::<Directory>(&fs::read(home.join(name)).ok()?).ok()
        };
        let mut all = Directory::default();
        for list in FILES.iter().filter_map(read) {
            all.date = all.date.or(list.date);
            all.companies.extend(list.companies);
        }

        let all = Arc::new(all);
        *parsed = Some((stamps, Arc::clone(&all)));
        Ok(all)
    })
    .await
}

/// Replaces a list with the one at this URL or absolute path. If that is not a valid list, the old
/// one stays.
async fn update(api: &Api, from: String) -> Reply<()> {
    let (from, via) = if from == CNIL {
        (CNIL_SOURCE.to_owned(), &[CNIL_FILES][..])
    } else {
        (from, &[][..])
    };
    let refusal = |error: WebError| match error {
        WebError::NotAllowed => bad_detail("web"),
        _ => NodeRefusal::ListNotFetched {
            from: from.clone(),
            fault: error.as_str().to_owned(),
        }
        .into(),
    };

    let fetched = match Path::new(&from).is_absolute() {
        true => None,
        false => Some(
            api.system()
                .fetch(&from, via, LIST_MAX_BYTES, FETCH_WITHIN, Reach::Any)
                .await
                .map_err(refusal)?,
        ),
    };
    let home = api.home().to_owned();
    let now = now(api);

    blocking(move || {
        let bytes = fetched
            .or_else(|| read_file(Path::new(&from)))
            .unwrap_or_default();
        let read = read_list(&bytes).map_err(|why| Failure::from_stopped_reader(why, &from))?;
        let (date, companies) = read.ok_or(NodeRefusal::NotAList { from })?;
        let (file, date) = date.map_or((FILES[1], now), |date| (FILES[0], date));
        let list = Directory {
            date: Some(date),
            companies: companies.into_iter().map(with_keys).collect(),
        };
        replace_file(
            &home.join(file),
            &serde_json::to_vec(&list).unwrap_or_default(),
        )
        .map_err(|error| Failure::io(&home, &error))
    })
    .await
}

/// The date of a list, which only that of datenanfragen.de has, and its companies.
type List = (Option<String>, Vec<ListedCompanyJson>);

/// Parses a list in a child process. Returns `None` if the file is neither of the two lists.
fn read_list(bytes: &[u8]) -> Result<Option<List>, Stopped> {
    let mut stream = LIST.run(&(), Cursor::new(bytes), Some(bytes.len() as u64))?;
    let date: Option<String> = stream.require_json(LISTED_MAX_BYTES)?;
    let mut companies = Vec::new();
    while let Some(listed) = stream.next_json(LISTED_MAX_BYTES)? {
        companies.push(checked(listed).ok_or(Stopped::Crashed)?);
    }
    Ok((!companies.is_empty()).then(|| (date.as_deref().and_then(filled), companies)))
}

fn send_list(parent: &Parent) -> io::Result<()> {
    let bytes = parent.read_whole_file()?;
    let dated = datenanfragen(&bytes).map(|(date, companies)| (Some(date), companies));
    let (date, companies) = dated.unwrap_or_else(|| (None, cnil(&bytes).unwrap_or_default()));
    parent.send_json(&date)?;
    companies
        .iter()
        .try_for_each(|listed| parent.send_json(listed))
}

/// Validates a company that the child process sent, because its addresses become links and
/// recipients.
fn checked(listed: ListedCompanyJson) -> Option<ListedCompanyJson> {
    let ListedCompanyJson {
        company,
        email,
        address,
        web,
        domain,
        runs,
        countries,
        known_as,
    } = &listed;

    let is_sound = chain!([company], email, address, web, domain, runs, countries)
        .all(|text| plain_lines(text) == *text)
        && email.iter().all(|email| is_email(email))
        && web.iter().all(|web| web_address(web).as_ref() == Some(web))
        && known_as.is_none();
    is_sound.then_some(listed)
}

fn with_keys(listed: ListedCompanyJson) -> (ListedCompanyJson, Vec<String>) {
    let mut keys = vec![name_key(&listed.company), short_name_key(&listed.company)];
    keys.extend(
        listed
            .domain
            .iter()
            .chain(&listed.runs)
            .map(|name| name_key(name)),
    );

    // A bank statement shows "Netflix" for Netflix International B.V., whose site is netflix.com.
    let brand = listed
        .domain
        .as_deref()
        .map(|domain| name_key(first_label(domain)));
    keys.extend(brand.filter(|brand| name_key(&listed.company).starts_with(brand)));
    keys.dedup();
    (listed, keys)
}

fn read_file(path: &Path) -> Option<Vec<u8>> {
    fs::metadata(path)
        .ok()
        .filter(|about| about.is_file() && about.len() <= LIST_MAX_BYTES)?;
    let mut bytes = Vec::new();
    File::open(path)
        .ok()?
        .take(LIST_MAX_BYTES)
        .read_to_end(&mut bytes)
        .ok()?;
    Some(bytes)
}

fn filled(text: &str) -> Option<String> {
    non_empty(&plain_lines(text.trim()))
}

/// Returns the domain of a site, unless the site is a subdomain: aws.amazon.com does not speak for
/// amazon.com.
fn domain_of(site: &str) -> Option<String> {
    let host = web_address(site)?
        .parse::<Uri>()
        .ok()?
        .host()?
        .to_ascii_lowercase();
    registered_domain(&host)
        .filter(|domain| *domain == host.trim_start_matches("www."))
        .map(str::to_owned)
}

fn datenanfragen(bytes: &[u8]) -> Option<(String, Vec<ListedCompanyJson>)> {
    let file: Value = serde_json::from_slice(bytes).ok()?;
    let companies: Vec<Value> = serde_json::from_str(file["companies"].as_str()?).ok()?;
    let read = |company: &Value| {
        let text = |name: &str| filled(company[name].as_str()?);
        let texts = |name: &str| {
            company[name]
                .as_array()
                .into_iter()
                .flatten()
                .filter_map(|one| filled(one.as_str()?))
                .collect()
        };

        Some(ListedCompanyJson {
            company: text("name")?,
            email: text("email").filter(|email| is_email(email)),
            address: text("address"),
            web: text("webform")
                .or_else(|| text("web"))
                .and_then(|web| web_address(&web)),
            domain: text("web").and_then(|site| domain_of(&site)),
            runs: texts("runs"),
            countries: texts("relevant-countries"),
            known_as: None,
        })
    };

    Some((
        filled(file["date"].as_str()?)?,
        companies.iter().filter_map(read).collect(),
    ))
}

/// Parses the CNIL's file, and finds its columns by the words in their titles. The officers' names
/// are left out.
fn cnil(bytes: &[u8]) -> Option<Vec<ListedCompanyJson>> {
    let encoding = if str::from_utf8(bytes).is_ok() {
        encoding_rs::UTF_8
    } else {
        encoding_rs::WINDOWS_1252
    };
    let text = encoding.decode(bytes).0;
    let mut table = csv::ReaderBuilder::new()
        .delimiter(b';')
        .flexible(true)
        .from_reader(text.as_bytes());

    let titles: Vec<String> = table
        .headers()
        .ok()?
        .iter()
        .map(|title| name_key(title).replace("codepostal", "cp"))
        .collect();
    let column = |whose: &str, what: &str| {
        titles
            .iter()
            .position(|title| title.contains(whose) && title.contains(what))
    };
    let name = column("organisme", "nom")?;
    let email = column("contact", "mail")?;
    let web = column("contact", "url");
    let addresses = ["contact", "organisme"]
        .map(|whose| ["adresse", "cp", "ville"].map(|what| column(whose, what)));

    let read = |row: csv::StringRecord| {
        let cell = |column: Option<usize>| filled(row.get(column?)?);
        let address = |[street, postcode, city]: [Option<usize>; 3]| {
            Some(format!(
                "{}\n{} {}",
                cell(street)?,
                cell(postcode)?,
                cell(city)?
            ))
        };

        Some(ListedCompanyJson {
            company: cell(Some(name))?,
            email: cell(Some(email)).filter(|email| is_email(email)),
            address: addresses.into_iter().find_map(address),
            web: cell(web).and_then(|web| web_address(&web)),
            // The officer's site may be a law firm's.
            domain: None,
            runs: Vec::new(),
            countries: vec!["fr".to_owned()],
            known_as: None,
        })
    };
    Some(table.records().flatten().filter_map(read).collect())
}
