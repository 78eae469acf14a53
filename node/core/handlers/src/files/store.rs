//! Puts files into the store a part at a time, and removes those that no record names.
//!
//! A file is stored before the record that names it, and a [`StoredFile`] protects it in between.
//! That protection is in memory alone, so whatever a crash leaves is removed after the next
//! unlocking.

use std::{
    collections::BTreeSet,
    sync::{Arc, Weak},
    time::Duration,
};

use allod_api::{
    ANSWER_FILE_KIND, FILE_NAMING_KINDS, STORED_FILE_MAX_BYTES, may_name_file, safe_name_for,
};
use allod_protocol::{
    model::{
        path::Kind,
        value::{Scalar, Value},
    },
    record::files::{self, FileInfo, ORIGINAL, PART_BYTES},
    step::command::{self, Input, Page, SetItem},
};
use allod_runtime::failure::NodeRefusal;
use data_encoding::HEXLOWER;
use sha2::{Digest, Sha256};
use tokio::sync::{Mutex, Notify};
use zeroize::Zeroizing;

use crate::server::{
    Api, Reply,
    input::{parse_field_path, parse_kind},
};

/// The fingerprints or records that one step reads, in a few milliseconds.
const READ_PER_STEP: usize = 500;
/// The pause after a search for unnamed files, so that a long import causes few of them.
const PAUSE: Duration = Duration::from_secs(10);
/// The longest time without such a search. It finds the files of records that a rights request
/// erased.
const PAUSE_MAX: Duration = Duration::from_secs(600);

/// What writers of files share with the task that removes unnamed ones.
#[derive(Default)]
struct Cleanup {
    /// The files whose records may not be written yet. The lock is held while a file is written or
    /// any is removed.
    protected: Mutex<Vec<Weak<str>>>,
    wake: Notify,
}

/// A stored file, which is not removed while this exists.
pub struct StoredFile {
    pub fingerprint: String,
    pub bytes: u64,
    _protection: Arc<str>,
    cleanup: Arc<Cleanup>,
}

impl Drop for StoredFile {
    fn drop(&mut self) {
        self.cleanup.wake.notify_one();
    }
}

/// The SHA-256 of a file, in lower-case hexadecimal.
#[must_use]
pub fn fingerprint(bytes: &[u8]) -> String {
    HEXLOWER.encode(&Sha256::digest(bytes))
}

/// Stores a file, unless it is there already. Write the record that names it before dropping the
/// result.
pub async fn store_file(api: &Api, name: &str, bytes: &[u8]) -> Reply<StoredFile> {
    if bytes.len() > STORED_FILE_MAX_BYTES {
        return Err(NodeRefusal::FileTooLarge {
            mebibytes: STORED_FILE_MAX_BYTES as u64 >> 20,
        }
        .into());
    }

    let file = FileInfo {
        fingerprint: fingerprint(bytes),
        name: safe_name_for(name, bytes),
        size_bytes: bytes.len() as u64,
    };
    let cleanup = api.state::<Cleanup>();
    let protection = Arc::from(file.fingerprint.as_str());
    let mut protected = cleanup.protected.lock().await;
    protected.push(Arc::downgrade(&protection));

    let stored = StoredFile {
        fingerprint: file.fingerprint.clone(),
        bytes: file.size_bytes,
        _protection: protection,
        cleanup: Arc::clone(&cleanup),
    };

    if find_file(api, &file.fingerprint).await?.is_none() {
        let mut parts = bytes.chunks(PART_BYTES);
        for number in 0..file.part_count() {
            let file = file.clone();
            let part = Zeroizing::new(parts.next().unwrap_or_default().to_vec());
            api.step(move |tx| Ok(files::write_part(tx, &file, number, &part)?))
                .await?;
        }
    }
    Ok(stored)
}

/// Stores a file that a company sent in answer to a rights request, and writes a record that refers
/// to it. Returns that record's path, whose id is the first half of the file's fingerprint.
pub async fn store_answer_file(api: &Api, name: &str, bytes: &[u8]) -> Reply<String> {
    let stored = store_file(api, name, bytes).await?;
    let record = format!("{ANSWER_FILE_KIND}/{}", &stored.fingerprint[..32]);

    let fields = [
        ("name", Value::text(safe_name_for(name, bytes))),
        (ORIGINAL, Value::text(&stored.fingerprint)),
        ("bytes", Value::Scalar(Scalar::Integer(stored.bytes.into()))),
    ];

    let mut items = Vec::new();
    for (field, value) in fields {
        let path = parse_field_path(&format!("{record}/{field}"))?;
        items.push(SetItem {
            path,
            explicit_type: None,
            schema_type: None,
            input: Input::Typed(value),
        });
    }

    api.run(command::Set {
        items,
        about: Vec::new(),
    })
    .await?;
    Ok(record)
}

/// The name and the size of a stored file.
pub async fn find_file(api: &Api, fingerprint: &str) -> Reply<Option<FileInfo>> {
    let fingerprint = fingerprint.to_owned();
    api.step(move |tx| Ok(files::find(tx, &fingerprint)?)).await
}

/// Reads one part of a stored file. Parts are numbered from 0.
pub(super) async fn read_part(
    api: &Api,
    fingerprint: &str,
    number: u32,
) -> Reply<Zeroizing<Vec<u8>>> {
    let fingerprint = fingerprint.to_owned();
    let part = api
        .step(move |tx| Ok(files::read_part(tx, &fingerprint, number)?))
        .await?;
    Ok(part.ok_or(NodeRefusal::NoFile {})?)
}

/// The whole of a stored file.
pub async fn read_file(api: &Api, fingerprint: &str) -> Reply<Vec<u8>> {
    let file = find_file(api, fingerprint)
        .await?
        .ok_or(NodeRefusal::NoFile {})?;
    let mut bytes = Vec::with_capacity(file.size_bytes as usize);
    for number in 0..file.part_count() {
        bytes.extend_from_slice(&read_part(api, fingerprint, number).await?);
    }
    Ok(bytes)
}

/// Whether a record refers to the file with this fingerprint, even if the file is not stored.
pub async fn is_named(api: &Api, fingerprint: &str) -> Reply<bool> {
    let unnamed = filter_unnamed(api, BTreeSet::from([fingerprint.to_owned()])).await?;
    Ok(unnamed.is_empty())
}

/// Returns the fingerprints among `fingerprints` to which no record refers.
async fn filter_unnamed(api: &Api, mut fingerprints: BTreeSet<String>) -> Reply<BTreeSet<String>> {
    for kind in FILE_NAMING_KINDS {
        let mut after = None;
        while !fingerprints.is_empty() {
            let kind = parse_kind(kind)?;
            let page = Page {
                limit: READ_PER_STEP,
                after,
            };
            let named = api
                .step(move |tx| files::referenced_fingerprints(tx, &kind, &page))
                .await?;

            for fingerprint in &named.items {
                fingerprints.remove(fingerprint);
            }
            let Some(next) = named.next else { break };
            after = Some(next);
        }
    }
    Ok(fingerprints)
}

/// Removes the files that no record names and that no [`StoredFile`] protects.
pub async fn remove_unnamed(api: &Api) -> Reply<()> {
    let cleanup = api.state::<Cleanup>();
    let mut protected = cleanup.protected.lock().await;
    protected.retain(|protection| protection.strong_count() > 0);

    // This is taken before any record is read, since a file loses its protection only after its
    // record is written.
    let spared: Vec<Arc<str>> = protected.iter().filter_map(Weak::upgrade).collect();

    let mut stored: Vec<String> = Vec::new();
    loop {
        let after = stored.last().cloned();
        let page = api
            .step(move |tx| {
                Ok(files::list_fingerprints(
                    tx,
                    after.as_deref(),
                    READ_PER_STEP,
                )?)
            })
            .await?;
        if page.is_empty() {
            break;
        }
        stored.extend(page);
    }

    stored.retain(|fingerprint| spared.iter().all(|other| **other != **fingerprint));
    for fingerprint in filter_unnamed(api, stored.into_iter().collect()).await? {
        api.step(move |tx| Ok(files::remove(tx, &fingerprint)?))
            .await?;
    }
    Ok(())
}

/// Removes the files to which no record refers, after records of `kind` were removed (`None` means
/// any kind). It does nothing for a kind that can't refer to files.
pub async fn clean_up_after_removal(api: &Api, kind: Option<&Kind>) -> Reply<()> {
    if kind.is_none_or(may_name_file) {
        remove_unnamed(api).await
    } else {
        Ok(())
    }
}

/// Wakes [`clean_up_forever`] after the node was unlocked.
pub fn wake_cleanup(api: &Api) {
    api.state::<Cleanup>().wake.notify_one();
}

/// Removes unnamed files until the node stops.
pub async fn clean_up_forever(api: Api) {
    let cleanup = api.state::<Cleanup>();
    let cleaning = async {
        loop {
            match remove_unnamed(&api).await {
                Ok(()) => api.system().sleep(PAUSE).await,
                Err(failure) => tracing::debug!(
                    id = failure.id,
                    "files that no record names are removed later"
                ),
            }
            api.system()
                .timeout(PAUSE_MAX, cleanup.wake.notified())
                .await;
        }
    };
    api.until_stopped(cleaning).await;
}
