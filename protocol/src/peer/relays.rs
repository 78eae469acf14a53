//! The relays that our person chose. A node has none until then, and at most three.

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        limits::{PEER_MAILBOXES_MAX, RELAYS_MAX},
        refusal::Refusal,
        relay::{Area, Category, NamedBy, Proxy, RelayAccess, RelayUrl, UrlWithLogin},
    },
    peer::home_kind,
    step::{
        outside_secrets::{SecretKind, SecretSlot},
        store::StoreResult,
        table::Key,
        task::Task,
        tx::{Note, StepResult, Tx},
    },
};

/// One relay of ours.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Relay {
    /// Its address.
    pub url: RelayUrl,
    /// The proxy through which it is contacted.
    pub proxy: Option<Proxy>,
    /// The categories whose quote requests a company reads at its market.
    pub sells: Vec<Category>,
    /// Where it sells them.
    pub areas: Vec<Area>,
}

impl Relay {
    /// Whether its proxy lacks the login that it needs.
    #[must_use]
    pub fn needs_login(&self) -> bool {
        self.proxy
            .as_ref()
            .is_some_and(|proxy| proxy.url().is_none())
    }

    /// How it may be contacted: at any address, and through its proxy.
    #[must_use]
    pub fn access(&self) -> RelayAccess {
        RelayAccess {
            url: self.url.clone(),
            named_by: NamedBy::Us {
                proxy: self.proxy.clone(),
            },
        }
    }
}

#[derive(Default, Serialize, Deserialize)]
struct RelaysRow(Vec<Relay>);

impl Coded for RelaysRow {}

impl RelaysRow {
    fn load(tx: &Tx<'_>) -> StoreResult<Option<Self>> {
        tx.get(&Key::meta("relays"))
    }

    /// Stores this as the list of our relays, and has the change announced to peers.
    /// The relays that it no longer has are added to the list of removed ones.
    fn save(&self, tx: &mut Tx<'_>) -> StoreResult<()> {
        if home_kind::is_company(tx)? {
            FormerAccesses::note_change(tx, &self.0)?;
        }

        let mut removed = Removed::load(tx)?;
        removed
            .0
            .splice(..0, load_ours(tx)?.into_iter().map(|relay| relay.url));
        removed
            .0
            .retain(|url| self.0.iter().all(|relay| relay.url != *url));
        removed.0.truncate(PEER_MAILBOXES_MAX);
        tx.put(&Key::meta("relays"), self);
        removed.save(tx)?;

        tx.note(Note::RelaysChanged);
        tx.note(Note::ProfileChanged);
        Ok(())
    }
}

/// The relays that were removed from our list, the latest first. One is dropped when it is added
/// again, or is found not to answer.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Removed(pub(crate) Vec<RelayUrl>);

impl Coded for Removed {}

impl Removed {
    const NAME: &str = "removed relays";

    pub(crate) fn load(tx: &Tx<'_>) -> StoreResult<Self> {
        Ok(tx.get(&Key::meta(Self::NAME))?.unwrap_or_default())
    }

    /// Stores the list. The mailboxes at a removed relay are still read and closed through its
    /// proxy, so its login is shredded only when it leaves this list without being ours again.
    pub(crate) fn save(&self, tx: &mut Tx<'_>) -> StoreResult<()> {
        let ours = load_ours(tx)?;
        for url in Self::load(tx)?.0 {
            if !self.0.contains(&url) && ours.iter().all(|relay| relay.url != url) {
                login_slot(&url).shred(tx)?;
            }
        }

        if self.0.is_empty() {
            tx.delete(&Key::meta(Self::NAME));
        } else {
            tx.put(&Key::meta(Self::NAME), self);
        }
        Ok(())
    }
}

/// How the relays that were last removed were contacted, the latest first. A company's withdrawals
/// of its offers go there, and never around a proxy.
#[derive(Default, Serialize, Deserialize)]
struct FormerAccesses(Vec<RelayAccess>);

impl Coded for FormerAccesses {}

impl FormerAccesses {
    const NAME: &str = "former relays";

    fn load(tx: &Tx<'_>) -> StoreResult<Self> {
        Ok(tx.get(&Key::meta(Self::NAME))?.unwrap_or_default())
    }

    /// Adds our relays that the `new` list lacks, and drops those that it has.
    fn note_change(tx: &mut Tx<'_>, new: &[Relay]) -> StoreResult<()> {
        let Self(before) = Self::load(tx)?;
        let mut accesses = Vec::from_iter(load_ours(tx)?.iter().map(Relay::access));
        accesses.extend_from_slice(&before);
        accesses.retain(|access| new.iter().all(|relay| relay.url != access.url));
        accesses.truncate(PEER_MAILBOXES_MAX);

        if accesses != before {
            tx.put(&Key::meta(Self::NAME), &Self(accesses));
        }
        Ok(())
    }
}

/// How a relay that is ours, or was until lately, is contacted. `None` for any other.
pub(crate) fn present_or_former_access(
    tx: &Tx<'_>,
    url: &RelayUrl,
) -> StoreResult<Option<RelayAccess>> {
    let ours = load_ours(tx)?;
    let FormerAccesses(former) = FormerAccesses::load(tx)?;
    let mut accesses = ours.iter().map(Relay::access).chain(former);
    let Some(mut access) = accesses.find(|access| access.url == *url) else {
        return Ok(None);
    };

    add_proxy_login(tx, &mut access)?;
    Ok(Some(access))
}

/// Our relays, in ascending order of address. Their proxies lack their logins, as in any row.
pub(crate) fn load_ours(tx: &Tx<'_>) -> StoreResult<Vec<Relay>> {
    let RelaysRow(relays) = RelaysRow::load(tx)?.unwrap_or_default();
    Ok(relays)
}

/// Whether our person has chosen a proxy for one of our relays, to hide where this node is.
pub(crate) fn uses_proxy(tx: &Tx<'_>) -> StoreResult<bool> {
    Ok(load_ours(tx)?.iter().any(|relay| relay.proxy.is_some()))
}

/// Like [`load_ours`], for a task whose caller contacts the relays.
pub(crate) fn load_with_logins(tx: &Tx<'_>) -> StoreResult<Vec<Relay>> {
    let mut relays = load_ours(tx)?;
    for relay in &mut relays {
        if let Some(proxy) = &mut relay.proxy {
            load_login(tx, &relay.url, proxy)?;
        }
    }
    Ok(relays)
}

/// Those of these relays that are not contacted, because a restore has left out their proxy's
/// login.
pub(crate) fn lacking_login(tx: &Tx<'_>, among: &[RelayUrl]) -> StoreResult<Vec<RelayUrl>> {
    let mut lacking = Vec::new();
    for relay in load_with_logins(tx)? {
        if relay.needs_login() && among.contains(&relay.url) {
            lacking.push(relay.url);
        }
    }
    Ok(lacking)
}

/// Gives the proxy of a relay its login, if it needs one and no restore has left that out.
pub(crate) fn add_proxy_login(tx: &Tx<'_>, relay: &mut RelayAccess) -> StoreResult<()> {
    match &mut relay.named_by {
        NamedBy::Us { proxy: Some(proxy) } => load_login(tx, &relay.url, proxy),
        NamedBy::Us { proxy: None } | NamedBy::Others => Ok(()),
    }
}

/// The slot holds the whole URL, so a login never goes to a proxy that the relay had earlier.
fn load_login(tx: &Tx<'_>, relay: &RelayUrl, proxy: &mut Proxy) -> StoreResult<()> {
    if proxy.login_version.is_some() {
        let url = login_slot(relay).load_text(tx)?;
        proxy.url_with_login = url.map(|url| UrlWithLogin(url.as_str().to_owned()));
    }
    Ok(())
}

/// How the relay at `url` may be contacted. One of `ours` is contacted as configured, and any
/// other only at a public address.
#[must_use]
pub fn access_for(ours: &[Relay], url: &RelayUrl) -> RelayAccess {
    match ours.iter().find(|relay| relay.url == *url) {
        Some(relay) => relay.access(),
        None => RelayAccess {
            url: url.clone(),
            named_by: NamedBy::Others,
        },
    }
}

/// Lists or changes our relays. The output is the list afterwards.
#[derive(Debug)]
pub enum ManageRelays {
    /// Changes nothing.
    List,
    /// Adds a relay, or replaces the one with the same address.
    Add(Relay),
    /// Removes the relay with this address.
    Remove(RelayUrl),
}

impl Task for ManageRelays {
    type Output = Vec<Relay>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<Relay>> {
        let mut relays = load_ours(tx)?;
        match self {
            Self::List => return Ok(load_with_logins(tx)?),
            Self::Add(mut relay) => {
                store_login(tx, &mut relay)?;
                add_or_replace(&mut relays, relay)?;
            }
            Self::Remove(url) => {
                let Some(index) = relays.iter().position(|known| known.url == url) else {
                    return Err(Refusal::NoSuchRelay {
                        relay: url.to_string(),
                    }
                    .into());
                };
                relays.remove(index);
            }
        }
        RelaysRow(relays).save(tx)?;
        Ok(load_with_logins(tx)?)
    }
}

/// Stores the login of a relay's proxy in place of the former one.
fn store_login(tx: &mut Tx<'_>, relay: &mut Relay) -> StoreResult<()> {
    let slot = login_slot(&relay.url);
    let Some(proxy) = &mut relay.proxy else {
        return slot.shred(tx);
    };
    let Some(url) = proxy.url_with_login.take() else {
        return slot.shred(tx);
    };

    proxy.login_version = Some(u64::from_le_bytes(tx.random_bytes()));
    slot.save_text(tx, &url.0)
}

fn login_slot(relay: &RelayUrl) -> SecretSlot {
    SecretSlot::new(SecretKind::Proxy, relay.as_str())
}

/// Puts a relay into a sorted list. It replaces one with the same address.
fn add_or_replace(relays: &mut Vec<Relay>, relay: Relay) -> Result<(), Refusal> {
    match relays.binary_search_by(|known| known.url.cmp(&relay.url)) {
        Ok(index) => relays[index] = relay,
        Err(_) if relays.len() >= RELAYS_MAX => {
            return Err(Refusal::TooManyRelays {
                most: RELAYS_MAX as u64,
            });
        }
        Err(index) => relays.insert(index, relay),
    }
    Ok(())
}
