//! What waits for the owner after a restore: the outside secrets that no backup holds, and a
//! company's review of its keys, logins, counter codes, systems and gifts.

use crate::{
    back_office::{
        api_keys,
        api_keys::ApiKey,
        staff::{Login, ProxySecret},
        systems,
        systems::System,
    },
    model::{
        id::CodeId, refusal::Refusal, relay::RelayUrl, target::IS_PHONE_BUILD, time::Timestamp,
    },
    peer::{
        domain,
        pairing::{code::CodeRow, lost_cards},
        relays,
        unreviewed::{SharingReview, Unreviewed},
    },
    step::{
        job::Job,
        outside_secrets::{SecretKind, SecretSlot},
        store::StoreResult,
        task::Task,
        tx::{Note, StepResult, Tx},
    },
};

/// The argument of [`Approve`] that names the list of systems.
pub const SYSTEMS: &str = "systems";
/// The argument of [`Approve`] that names what the company gives and lends, such as its invoices.
pub const GIFTS: &str = "gifts";
/// The argument of [`Approve`] that names everything that waits.
pub const ALL: &str = "all";

/// What waits for the review.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PendingReview {
    /// The names of the known systems, while the company has not confirmed that these are all.
    pub systems: Option<Vec<String>>,
    /// The API keys that are turned off.
    pub keys: Vec<ApiKey>,
    /// The logins that are turned off.
    pub logins: Vec<Login>,
    /// The counter codes that are turned off, each with the time when it was made.
    pub codes: Vec<(CodeId, Timestamp)>,
    /// The outside secrets to enter again. No approval replaces that.
    pub missing_secrets: Vec<SecretSlot>,
    /// The relays that have not withdrawn the lost node's cards. No approval replaces that.
    pub relays_with_old_codes: Vec<RelayUrl>,
    /// Whether gifts and grants to customers are on hold.
    pub gifts: bool,
    /// When this home was last restored. It stays after the review.
    pub restored: Option<Timestamp>,
    /// The company's web site, where it can publish the key that ends its customers' pause.
    pub site: Option<String>,
}

impl PendingReview {
    /// The keys, logins and codes whose id has this prefix, each with its id as text and as bytes.
    /// The prefix must go on after the dash.
    fn find_by_prefix(&self, prefix: &str) -> Vec<(String, [u8; 16])> {
        if prefix
            .split_once('-')
            .is_none_or(|(_, rest)| rest.is_empty())
        {
            return Vec::new();
        }

        let keys = self
            .keys
            .iter()
            .map(|key| (key.id.to_full_string(), key.id.into()));
        let logins = self
            .logins
            .iter()
            .map(|login| (login.id.to_full_string(), login.id.into()));
        let codes = self
            .codes
            .iter()
            .map(|(code, _)| (code.to_full_string(), (*code).into()));
        keys.chain(logins)
            .chain(codes)
            .filter(|(text, _)| text.starts_with(prefix))
            .collect()
    }
}

/// After a company's restore, disables all its API keys, logins and counter codes until they are
/// reviewed. It also puts its gifts and its confirmations of purges on hold.
pub(crate) fn suspend_until_reviewed(tx: &mut Tx<'_>) -> StoreResult<()> {
    let unreviewed = Unreviewed {
        systems: true,
        ids: [list_keys_and_logins(tx)?, list_codes(tx)?].concat(),
        sharing: SharingReview::Unreviewed,
        at: Some(tx.wall()),
    };

    unreviewed.save(tx);
    tx.delete(&ProxySecret::key());
    Ok(())
}

/// The ids of all API keys and logins.
pub(super) fn list_keys_and_logins(tx: &Tx<'_>) -> StoreResult<Vec<[u8; 16]>> {
    let keys = api_keys::load_all(tx)?.into_iter().map(|key| key.id.into());
    let logins = Login::load_all(tx)?
        .into_iter()
        .map(|login| login.id.into());
    Ok(keys.chain(logins).collect())
}

/// The ids of the counter codes that are not withdrawn.
pub(super) fn list_codes(tx: &Tx<'_>) -> StoreResult<Vec<[u8; 16]>> {
    let codes = CodeRow::load_active(tx)?;
    Ok(codes.into_iter().map(|code| code.id.into()).collect())
}

/// Lists what waits for the review. A key or a code that was removed or has ended needs none.
///
/// # Errors
/// `StoreFault` if the store fails or is damaged.
pub fn load_pending(tx: &Tx<'_>) -> StoreResult<PendingReview> {
    // A phone restores no company, and shows no review.
    if IS_PHONE_BUILD {
        return Ok(PendingReview::default());
    }

    let unreviewed = Unreviewed::load_or_default(tx)?;
    let system_names = System::load_all(tx)?.into_iter().map(|system| system.name);
    let mut keys = api_keys::load_all(tx)?;
    keys.retain(|key| {
        unreviewed.contains(key.id) && key.until.is_none_or(|until| tx.wall() < until)
    });
    let codes = CodeRow::load_active(tx)?
        .into_iter()
        .filter(|code| unreviewed.contains(code.id))
        .map(|code| (code.id, code.created_at));
    let logins = Login::load_all(tx)?
        .into_iter()
        .filter(|login| unreviewed.contains(login.id))
        .collect();

    Ok(PendingReview {
        systems: unreviewed.systems.then(|| system_names.collect()),
        keys,
        logins,
        codes: codes.collect(),
        missing_secrets: list_missing_secrets(tx)?,
        relays_with_old_codes: lost_cards::list_relays(tx)?,
        gifts: unreviewed.sharing == SharingReview::Unreviewed,
        restored: unreviewed.at,
        site: domain::own_name(tx)?,
    })
}

/// The outside secrets that a restore left out, and that the owner has a reason to enter.
fn list_missing_secrets(tx: &Tx<'_>) -> StoreResult<Vec<SecretSlot>> {
    let own_relays = relays::load_ours(tx)?;
    let mut missing = SecretSlot::list_missing(tx)?;
    missing.retain(|slot| match slot.kind {
        // Nothing reads it.
        SecretKind::MirrorSetting => false,
        // A removed relay keeps its login only for the mailboxes that are left there.
        SecretKind::Proxy => own_relays
            .iter()
            .any(|relay| relay.url.as_str() == slot.name),
        SecretKind::Mirror | SecretKind::Mail | SecretKind::Webhook => true,
    });
    Ok(missing)
}

/// Lists what waits for the review.
#[derive(Debug)]
pub struct List;

impl Task for List {
    type Output = PendingReview;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<PendingReview> {
        Ok(load_pending(tx)?)
    }
}

/// Turns one key, login or code on again, by a prefix of its id. With [`SYSTEMS`] it confirms that
/// their list is complete. [`GIFTS`] resumes those, and [`ALL`] does all of this. The
/// output is what still waits.
#[derive(Debug)]
pub struct Approve(pub String);

impl Task for Approve {
    type Output = PendingReview;
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<PendingReview> {
        let Self(name) = self;
        let mut unreviewed = Unreviewed::load_or_default(tx)?;
        let matches = load_pending(tx)?.find_by_prefix(&name);

        match matches.as_slice() {
            [] if name == ALL => {
                unreviewed.ids = Vec::new();
                approve_systems(tx, &mut unreviewed)?;
                approve_gifts(tx, &mut unreviewed);
            }
            [] if name == SYSTEMS && unreviewed.systems => approve_systems(tx, &mut unreviewed)?,
            [] if name == GIFTS && unreviewed.sharing == SharingReview::Unreviewed => {
                approve_gifts(tx, &mut unreviewed);
            }
            [] => {
                let id = name.chars().take(32).collect();
                return Err(Refusal::NothingToReview { id }.into());
            }
            [(_, approved)] => unreviewed.ids.retain(|id| id != approved),
            _ => {
                let ids = matches.into_iter().map(|(text, _)| text);
                return Err(Refusal::ambiguous(&name, ids).into());
            }
        }

        tx.note(Note::CardsChanged);
        unreviewed.save(tx);
        Ok(load_pending(tx)?)
    }
}

/// Accepts the list of systems as complete, which releases the confirmations of purges that were on
/// hold.
fn approve_systems(tx: &mut Tx<'_>, unreviewed: &mut Unreviewed) -> StoreResult<()> {
    if unreviewed.systems {
        unreviewed.systems = false;
        systems::schedule_release(tx)?;
    }
    Ok(())
}

/// Starts the job that resumes the customers who have reconnected already. The others follow when
/// they do.
fn approve_gifts(tx: &mut Tx<'_>, unreviewed: &mut Unreviewed) {
    if unreviewed.sharing == SharingReview::Unreviewed {
        unreviewed.sharing = SharingReview::Approved;
        Job::ResumeGifts { after: None }.start(tx);
    }
}

#[cfg(test)]
mod tests {
    use crate::model::{codec, relay::Proxy};

    #[test]
    fn a_proxy_that_lacks_its_login_has_no_url_and_one_that_needs_none_keeps_its_own() {
        let as_stored = |url| {
            let mut bytes = Vec::new();
            codec::encode_into(&Proxy::new(url), &mut bytes);
            codec::decode_stored_prefix::<Proxy>(&mut bytes.as_slice()).unwrap()
        };
        let tor = "socks5://127.0.0.1:9050";
        assert_eq!(as_stored(tor).url(), Some(tor));
        assert_eq!(as_stored("socks5://ana:sesame@127.0.0.1:9050").url(), None);
    }
}
