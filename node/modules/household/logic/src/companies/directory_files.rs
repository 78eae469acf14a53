//! Fetches, parses and searches the public lists. Each is stored as a plain file, since it says
//! nothing about the person.

use std::{
    array,
    fs::{self, File},
    io::{self, Cursor, Read},
    path::Path,
    sync::{Arc, Mutex},
    time::{Duration, SystemTime},
};

use allod_api::{
    CNIL, DirectoryJson, DirectoryListsJson, ListedCompanyJson, SearchDirectory,
    ShowDirectoryLists, UpdateDirectory,
};
use allod_handlers::{
    records::sender::load_sender,
    server::{Api, Reply, rows::SingletonRow},
};
use allod_messages::{Lang, letter_format::is_email, plain_lines};
use allod_platform::{
    home::replace_file,
    sandbox::{Allowance, Job, Limits, MIB, Parent, Stopped},
};
use allod_protocol::model::codec::Coded;
use allod_runtime::{
    computer::blocking,
    failed_path::FailedPath,
    failure::{Failure, NodeRefusal},
    http_client::{Reach, WebError},
    system::locked,
};
use allod_text::{
    address::{Address, Line},
    sender_names::{first_label, name_key, registered_domain},
};
use axum::http::Uri;
use itertools::chain;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{
    directory::{Directory, parse_web_address},
    register::{Register, short_name_key},
    stored_record::{invalid_detail, now_as_text},
};
use crate::non_empty;

/// The most companies that a search of the public list returns.
const FOUND_MAX: usize = 200;
/// The list of datenanfragen.de, which is the default.
const DATENANFRAGEN_URL: &str = "https://www.datenanfragen.de/offline-data.json";
/// The permanent link to the CNIL's list.
const CNIL_URL: &str =
    "https://www.data.gouv.fr/api/1/datasets/r/c5d02b42-1008-4406-83f5-3a81c8b936a3";
/// The server to which that link redirects.
const CNIL_REDIRECT: &str = "https://static.data.gouv.fr";

const DATENANFRAGEN_FILE: &str = "public-companies.json";
const CNIL_FILE: &str = "public-companies-cnil.json";
/// Each list has its own file in the home, so that updating one leaves the other.
const FILES: [&str; 2] = [DATENANFRAGEN_FILE, CNIL_FILE];
/// Four times the size of the CNIL's file.
const LIST_MAX_BYTES: u64 = 128 * 1024 * 1024;
const FETCH_TIMEOUT: Duration = Duration::from_secs(80);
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

/// The job of the child process that parses a list.
pub static PARSE_LIST_JOB: Job = Job::new("list", LIMITS, parse_and_send_list);

/// Searches the public lists, and marks the companies that are already in the register.
pub async fn companies_find(api: Api, request: SearchDirectory) -> Reply<DirectoryJson> {
    let register = Register::load(&api).await?;
    let entries = register.listed();
    let directory = load_directory(&api).await?;
    let country = load_sender(&api).await?.country;
    let matches = directory.match_entries(&entries, &country);
    let found = directory.search(&request.q.unwrap_or_default());

    let mut items = Vec::new();
    for &listed in found.iter().take(FOUND_MAX) {
        let is_same = |other: &ListedCompanyJson| std::ptr::eq(other, listed);
        let entry_index = matches
            .iter()
            .position(|matched| matched.listed.is_some_and(is_same));
        items.push(ListedCompanyJson {
            known_as: entry_index.map(|index| entries[index].handle()),
            ..listed.clone()
        });
    }

    Ok(DirectoryJson {
        companies: directory.companies.len(),
        date: directory.date.clone(),
        found: found.len(),
        items,
    })
}

/// Fetches a public list, by default that of datenanfragen.de.
pub async fn companies_update(api: Api, request: UpdateDirectory) -> Reply<DirectoryJson> {
    let source = request.from.unwrap_or_else(|| DATENANFRAGEN_URL.to_owned());
    update_list(&api, source).await?;
    // This records that the home has had the list.
    companies_lists(api.clone(), ShowDirectoryLists::new()).await?;

    let directory = load_directory(&api).await?;
    Ok(DirectoryJson {
        companies: directory.companies.len(),
        date: directory.date.clone(),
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

/// Reports which lists are in the home, and which were there once and are lost, as after a restore.
pub async fn companies_lists(api: Api, _: ShowDirectoryLists) -> Reply<DirectoryListsJson> {
    let is_present = FILES.map(|name| api.home().join(name).is_file());
    let record_present = move |FetchedLists(was_fetched): &mut FetchedLists| {
        *was_fetched = array::from_fn(|list| was_fetched[list] || is_present[list]);
    };
    let FetchedLists(was_fetched) = api.change_row(record_present).await?;

    let is_lost: [bool; FILES.len()] =
        array::from_fn(|list| was_fetched[list] && !is_present[list]);
    Ok(DirectoryListsJson {
        here: is_present.into(),
        lost: is_lost.into(),
    })
}

/// The size and the time of a list's file, if it exists.
type FileStamp = Option<(u64, Option<SystemTime>)>;

/// The parsed lists, with the stamps that their files had.
#[derive(Default)]
struct DirectoryCache(Mutex<Option<([FileStamp; FILES.len()], Arc<Directory>)>>);

/// Loads the public lists that are in the home. They are parsed again only after their files
/// changed.
pub async fn load_directory(api: &Api) -> Reply<Arc<Directory>> {
    let home = api.home().to_owned();
    let cache = api.state::<DirectoryCache>();

    blocking(move || {
        let stamps = FILES.map(|name| file_stamp(&home.join(name)));
        let mut cached = locked(&cache.0);
        if let Some((cached_stamps, directory)) = &*cached
            && *cached_stamps == stamps
        {
            return Ok(Arc::clone(directory));
        }

        let directory = Arc::new(read_stored_lists(&home));
        *cached = Some((stamps, Arc::clone(&directory)));
        Ok(directory)
    })
    .await
}

fn file_stamp(path: &Path) -> FileStamp {
    let metadata = path.metadata().ok()?;
    Some((metadata.len(), metadata.modified().ok()))
}

/// Reads the lists' files into one directory. A file that is missing or damaged is skipped.
fn read_stored_lists(home: &Path) -> Directory {
    let mut directory = Directory::default();
    for name in FILES {
        if let Ok(bytes) = fs::read(home.join(name))
            && let Ok(list) = serde_json::from_slice::<Directory>(&bytes)
        {
            directory.date = directory.date.or(list.date);
            directory.companies.extend(list.companies);
        }
    }
    directory
}

/// Replaces a list with the one at `source`, which is a URL, an absolute path or [`CNIL`]. If that
/// is not a valid list, the old one stays.
async fn update_list(api: &Api, source: String) -> Reply<()> {
    let (source, redirects) = if source == CNIL {
        (CNIL_URL.to_owned(), &[CNIL_REDIRECT][..])
    } else {
        (source, &[][..])
    };

    let downloaded = if Path::new(&source).is_absolute() {
        None
    } else {
        Some(download(api, &source, redirects).await?)
    };

    let home = api.home().to_owned();
    let fetched_at = now_as_text(api);
    blocking(move || {
        let bytes = downloaded
            .or_else(|| read_file(Path::new(&source)))
            .unwrap_or_default();
        let list = parse_in_child(&bytes)
            .map_err(|stopped| Failure::from_stopped_reader(stopped, &source))?;
        let list = list.ok_or(NodeRefusal::NotAList { from: source })?;
        store_list(&home, list, fetched_at)
    })
    .await
}

/// Downloads a list. `redirects` names the other servers to which `url` may lead.
async fn download(api: &Api, url: &str, redirects: &[&str]) -> Reply<Vec<u8>> {
    let outcome = api
        .system()
        .fetch(url, redirects, LIST_MAX_BYTES, FETCH_TIMEOUT, Reach::Any)
        .await;
    outcome.map_err(|error| match error {
        WebError::NotAllowed => invalid_detail("web"),
        WebError::Unreachable if let Some(path) = FailedPath::to_site(url) => Failure::from(path),
        _ => NodeRefusal::ListNotFetched {
            from: url.to_owned(),
            fault: error.as_str().to_owned(),
        }
        .into(),
    })
}

/// Writes a list to its file. One without a date is the CNIL's, and gets the date `fetched_at`.
fn store_list(home: &Path, list: ParsedList, fetched_at: String) -> Reply<()> {
    let (file, date) = match list.date {
        Some(date) => (DATENANFRAGEN_FILE, date),
        None => (CNIL_FILE, fetched_at),
    };
    let directory = Directory {
        date: Some(date),
        companies: list.companies.into_iter().map(with_search_keys).collect(),
    };

    let json = serde_json::to_vec(&directory).unwrap_or_default();
    replace_file(&home.join(file), &json).map_err(|error| Failure::io(home, &error))
}

/// The content of one public list.
#[derive(Default)]
struct ParsedList {
    /// Only the list of datenanfragen.de has a date.
    date: Option<String>,
    companies: Vec<ListedCompanyJson>,
}

/// Parses a list in a child process. Returns `None` if the file is neither of the two lists.
fn parse_in_child(bytes: &[u8]) -> Result<Option<ParsedList>, Stopped> {
    let mut stream = PARSE_LIST_JOB.run(&(), Cursor::new(bytes), Some(bytes.len() as u64))?;
    let date: Option<String> = stream.require_json(LISTED_MAX_BYTES)?;

    let mut companies = Vec::new();
    while let Some(listed) = stream.next_json(LISTED_MAX_BYTES)? {
        if !is_valid_company(&listed) {
            return Err(Stopped::Crashed);
        }
        companies.push(listed);
    }
    if companies.is_empty() {
        return Ok(None);
    }

    let date = date.as_deref().and_then(clean_text);
    Ok(Some(ParsedList { date, companies }))
}

/// Runs in the child process: parses the file, and sends its date and then each company.
fn parse_and_send_list(parent: &Parent) -> io::Result<()> {
    let bytes = parent.read_whole_file()?;
    let list = parse_datenanfragen(&bytes)
        .or_else(|| parse_cnil(&bytes))
        .unwrap_or_default();

    parent.send_json(&list.date)?;
    for listed in &list.companies {
        parent.send_json(listed)?;
    }
    Ok(())
}

/// Validates a company that the child process sent, because its addresses become links and
/// recipients.
fn is_valid_company(listed: &ListedCompanyJson) -> bool {
    let ListedCompanyJson {
        company,
        email,
        address,
        web,
        domain,
        runs,
        countries,
        known_as,
    } = listed;

    let mut texts = chain!([company], email, address, web, domain, runs, countries);
    texts.all(|text| plain_lines(text) == *text)
        && email.iter().all(|email| is_email(email))
        && web
            .iter()
            .all(|web| parse_web_address(web).as_ref() == Some(web))
        && known_as.is_none()
}

/// Pairs a company with the keys under which it is found: its name, its domain and its brands.
fn with_search_keys(listed: ListedCompanyJson) -> (ListedCompanyJson, Vec<String>) {
    let mut keys = vec![name_key(&listed.company), short_name_key(&listed.company)];
    for name in listed.domain.iter().chain(&listed.runs) {
        keys.push(name_key(name));
    }

    // A bank statement shows "Netflix" for Netflix International B.V., whose site is netflix.com.
    if let Some(domain) = &listed.domain {
        let brand = name_key(first_label(domain));
        if name_key(&listed.company).starts_with(&brand) {
            keys.push(brand);
        }
    }

    keys.dedup();
    (listed, keys)
}

/// Reads a regular file of at most [`LIST_MAX_BYTES`].
fn read_file(path: &Path) -> Option<Vec<u8>> {
    let metadata = fs::metadata(path).ok()?;
    if !metadata.is_file() || metadata.len() > LIST_MAX_BYTES {
        return None;
    }

    let mut bytes = Vec::new();
    let file = File::open(path).ok()?;
    file.take(LIST_MAX_BYTES).read_to_end(&mut bytes).ok()?;
    Some(bytes)
}

/// Trims a text of a list and makes it safe to show. Returns `None` if nothing remains.
fn clean_text(text: &str) -> Option<String> {
    non_empty(&plain_lines(text.trim()))
}

/// Returns the domain of a site, unless the site is a subdomain: aws.amazon.com does not speak for
/// amazon.com.
fn site_domain(site: &str) -> Option<String> {
    let uri: Uri = parse_web_address(site)?.parse().ok()?;
    let host = uri.host()?.to_ascii_lowercase();
    let domain = registered_domain(&host)?;
    (domain == host.trim_start_matches("www.")).then(|| domain.to_owned())
}

/// Parses the file of datenanfragen.de, whose `companies` is a string that holds JSON again.
fn parse_datenanfragen(bytes: &[u8]) -> Option<ParsedList> {
    let file: Value = serde_json::from_slice(bytes).ok()?;
    let companies: Vec<Value> = serde_json::from_str(file["companies"].as_str()?).ok()?;
    let date = clean_text(file["date"].as_str()?)?;

    Some(ParsedList {
        date: Some(date),
        companies: companies
            .iter()
            .filter_map(parse_datenanfragen_company)
            .collect(),
    })
}

/// Returns `None` for a company without a name. Its other invalid details are left out.
fn parse_datenanfragen_company(company: &Value) -> Option<ListedCompanyJson> {
    let text = |name: &str| clean_text(company[name].as_str()?);
    let texts = |name: &str| {
        let items = company[name].as_array().into_iter().flatten();
        items
            .filter_map(|item| clean_text(item.as_str()?))
            .collect()
    };

    Some(ListedCompanyJson {
        company: text("name")?,
        email: text("email").filter(|email| is_email(email)),
        address: text("address"),
        web: text("webform")
            .or_else(|| text("web"))
            .and_then(|web| parse_web_address(&web)),
        domain: text("web").and_then(|site| site_domain(&site)),
        runs: texts("runs"),
        countries: texts("relevant-countries"),
        known_as: None,
    })
}

/// Parses the CNIL's CSV file. The names of the data protection officers are left out.
fn parse_cnil(bytes: &[u8]) -> Option<ParsedList> {
    let encoding = if str::from_utf8(bytes).is_ok() {
        encoding_rs::UTF_8
    } else {
        encoding_rs::WINDOWS_1252
    };
    let (text, _, _) = encoding.decode(bytes);
    let mut table = csv::ReaderBuilder::new()
        .delimiter(b';')
        .flexible(true)
        .from_reader(text.as_bytes());

    let columns = CnilColumns::find(table.headers().ok()?)?;
    let rows = table.records().flatten();
    Some(ParsedList {
        date: None,
        companies: rows.filter_map(|row| columns.parse_row(&row)).collect(),
    })
}

/// The positions of the columns in the CNIL's file.
struct CnilColumns {
    name: usize,
    email: usize,
    web: Option<usize>,
    /// The street, postcode and city of the officer, and then those of the organisation.
    addresses: [[Option<usize>; 3]; 2],
}

impl CnilColumns {
    /// Finds the columns by the words in their titles. Returns `None` without a name or an email.
    fn find(header: &csv::StringRecord) -> Option<Self> {
        let titles: Vec<String> = header
            .iter()
            .map(|title| name_key(title).replace("codepostal", "cp"))
            .collect();
        let column = |owner: &str, detail: &str| {
            titles
                .iter()
                .position(|title| title.contains(owner) && title.contains(detail))
        };
        let address = |owner: &str| ["adresse", "cp", "ville"].map(|detail| column(owner, detail));

        Some(Self {
            name: column("organisme", "nom")?,
            email: column("contact", "mail")?,
            web: column("contact", "url"),
            addresses: [address("contact"), address("organisme")],
        })
    }

    /// Reads one organisation, with the first of its addresses that is complete.
    fn parse_row(&self, row: &csv::StringRecord) -> Option<ListedCompanyJson> {
        let cell = |column: Option<usize>| clean_text(row.get(column?)?);
        let address = |[street, postcode, city]: [Option<usize>; 3]| {
            let mut address = Address::default();
            address.set(Line::Street, &cell(street)?);
            address.set(Line::Postcode, &cell(postcode)?);
            address.set(Line::City, &cell(city)?);
            address.set(Line::Country, "FR");
            Some(address.lines(Lang::French).join("\n"))
        };

        Some(ListedCompanyJson {
            company: cell(Some(self.name))?,
            email: cell(Some(self.email)).filter(|email| is_email(email)),
            address: self.addresses.into_iter().find_map(address),
            web: cell(self.web).and_then(|web| parse_web_address(&web)),
            // The officer's site may be a law firm's.
            domain: None,
            runs: Vec::new(),
            countries: vec!["fr".to_owned()],
            known_as: None,
        })
    }
}
