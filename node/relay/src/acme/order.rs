//! One order of a certificate, from a new account to the chain.
//!
//! Each order makes an account of its own, with no address. So the relay stores no account, and
//! can't lose one.

use std::{io, sync::Arc, time::Duration};

use instant_acme::{
    Account, AuthorizationStatus, ChallengeType, Identifier, NewAccount, NewOrder, Order,
    OrderStatus, RetryPolicy,
};
use rcgen::{CertificateParams, CustomExtension, KeyPair};
use rustls::{
    ServerConfig,
    crypto::aws_lc_rs,
    pki_types::PrivatePkcs8KeyDer,
    sign::{CertifiedKey, SingleCertAndKey},
};
use zeroize::Zeroizing;

use super::transport::Transport;

/// What the authority names in its handshake, by ALPN.
pub(super) const CHALLENGE_PROTOCOL: &[u8] = b"acme-tls/1";
/// An authority gives up on a closed port after half a minute.
const POLLING: RetryPolicy = RetryPolicy::new()
    .backoff(1.5)
    .timeout(Duration::from_secs(90));

/// Why an order gave no certificate. The operator reads these.
#[derive(Debug, thiserror::Error)]
pub(super) enum OrderError {
    #[error(transparent)]
    Acme(#[from] instant_acme::Error),
    #[error("{0}")]
    CheckFailed(String),
    #[error("the authority does not offer the challenge tls-alpn-01")]
    NoChallenge,
    #[error("the answer to the challenge could not be made: {0}")]
    Answer(#[from] rcgen::Error),
    #[error("the answer to the challenge could not be served: {0}")]
    Serving(#[from] rustls::Error),
    #[error("the certificate could not be saved: {0}")]
    Saving(#[from] io::Error),
    #[error("the authority's certificate is unusable")]
    Unusable,
    #[error("the new certificate is nearly expired already, so this computer's clock may be wrong")]
    DueAtOnce,
}

/// Orders a certificate for `name`, and returns the PEM of its key and its chain. It passes `offer`
/// the settings with which the port must answer the authority.
pub(super) async fn order(
    directory: &str,
    name: &str,
    offer: impl Fn(Arc<ServerConfig>),
) -> Result<Zeroizing<String>, OrderError> {
    let account = open_account(directory).await?;
    let identifiers = [Identifier::Dns(name.to_owned())];
    let mut order = account.new_order(&NewOrder::new(&identifiers)).await?;

    let mut authorizations = order.authorizations();
    while let Some(authorization) = authorizations.next().await {
        let mut authorization = authorization?;
        if authorization.status == AuthorizationStatus::Valid {
            continue;
        }

        let challenge = authorization.challenge(ChallengeType::TlsAlpn01);
        let mut challenge = challenge.ok_or(OrderError::NoChallenge)?;
        offer(answer(
            name,
            challenge.key_authorization().digest().as_ref(),
        )?);
        challenge.set_ready().await?;
    }

    match order.poll_ready(&POLLING).await {
        Ok(OrderStatus::Ready) => {}
        Ok(_) | Err(instant_acme::Error::Api(_)) => {
            return Err(OrderError::CheckFailed(why_invalid(&mut order).await));
        }
        Err(error) => return Err(error.into()),
    }

    let mut pem = Zeroizing::new(order.finalize().await?);
    pem.push_str(&order.poll_certificate(&POLLING).await?);
    Ok(pem)
}

/// Opens an account at an authority. It has no contact, and is never stored.
pub(super) async fn open_account(directory: &str) -> Result<Account, instant_acme::Error> {
    let new_account = NewAccount {
        contact: &[],
        terms_of_service_agreed: true,
        only_return_existing: false,
    };
    let (account, _) = Account::builder_with_http(Box::new(Transport::new()))
        .create(&new_account, directory.to_owned(), None)
        .await?;
    Ok(account)
}

/// What the authority says about its failed check.
async fn why_invalid(order: &mut Order) -> String {
    let mut problem = order.state().error.clone();
    let mut authorizations = order.authorizations();
    if let Some(Ok(mut authorization)) = authorizations.next().await
        && let Ok(state) = authorization.refresh().await
    {
        let mut challenges = state.challenges.iter();
        problem = challenges.find_map(|it| it.error.clone()).or(problem);
    }

    let detail = problem.and_then(|problem| problem.detail);
    detail.unwrap_or_else(|| "the authority refused the order".to_owned())
}

/// The settings that show the certificate of RFC 8737, section 3.
fn answer(name: &str, digest: &[u8]) -> Result<Arc<ServerConfig>, OrderError> {
    let key = KeyPair::generate()?;
    let mut params = CertificateParams::new([name.to_owned()])?;
    params.custom_extensions = vec![CustomExtension::new_acme_identifier(digest)];
    let certificate = params.self_signed(&key)?;

    // The usual constructor parses the certificate, and refuses its critical extension.
    let provider = Arc::new(aws_lc_rs::default_provider());
    let key = PrivatePkcs8KeyDer::from(key.serialize_der());
    let key = provider.key_provider.load_private_key(key.into())?;
    let certified = CertifiedKey::new(vec![certificate.der().clone()], key);

    let mut config = ServerConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()?
        .with_no_client_auth()
        .with_cert_resolver(Arc::new(SingleCertAndKey::from(certified)));
    config.alpn_protocols = vec![CHALLENGE_PROTOCOL.to_vec()];
    Ok(Arc::new(config))
}
