//! Makes the certificate of the page for employees.
//!
//! A tablet can be told to trust an authority, and not a single site. So an authority is made that
//! signs the page's certificate, and its key is then dropped. Whoever trusts it can't be shown a
//! false certificate of another site.

use std::{path::Path, time::Duration};

use allod_api::{StaffCertificateJson, Time};
use allod_crypto::sha256;
use allod_handlers::server::{Reply, internal_failure};
use allod_platform::home::replace_file;
use allod_protocol::model::time::Timestamp;
use allod_runtime::failure::Failure;
use data_encoding::HEXUPPER;
use rcgen::{
    BasicConstraints, Certificate, CertificateParams, DnType, ExtendedKeyUsagePurpose, IsCa,
    Issuer, KeyPair, KeyUsagePurpose, date_time_ymd,
};
use zeroize::Zeroizing;

/// The file in the home that has the page's certificate and its key.
pub const FILE: &str = "staff.pem";
const DAY: Duration = Duration::from_secs(86_400);
/// Apple's devices refuse a certificate that lasts more than 825 days.
const VALIDITY_DAYS: u32 = 820;

/// Writes a new certificate for this host into the home, and returns its authority.
pub fn create(home: &Path, host: &str, now: Timestamp) -> Reply<StaffCertificateJson> {
    // A tablet's clock may be behind.
    let from = now.before(DAY);
    let until = now.after(DAY * VALIDITY_DAYS);
    let (authority, host_pem) =
        generate(host, from, until).map_err(|_| internal_failure("certificate"))?;

    let path = home.join(FILE);
    replace_file(&path, host_pem.as_bytes()).map_err(|error| Failure::io(&path, &error))?;

    let fingerprint = HEXUPPER.encode(&sha256(&[authority.der()]));
    Ok(StaffCertificateJson {
        pem: authority.pem(),
        fingerprint,
        until: Time(until),
    })
}

/// Generates an authority, and a certificate for the host that it signs. Returns the authority, and
/// the PEM of the host's certificate and key.
fn generate(
    host: &str,
    from: Timestamp,
    until: Timestamp,
) -> Result<(Certificate, Zeroizing<String>), rcgen::Error> {
    let authority_key = KeyPair::generate()?;
    let host_key = KeyPair::generate()?;

    let mut authority = new_params(Vec::new(), format!("Allod {host}"), from, until)?;
    authority.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
    authority.key_usages = vec![KeyUsagePurpose::KeyCertSign];
    let certificate = authority.self_signed(&authority_key)?;
    let issuer = Issuer::new(authority, authority_key);

    let mut leaf = new_params(vec![host.to_owned()], host.to_owned(), from, until)?;
    leaf.use_authority_key_identifier_extension = true;
    leaf.key_usages = vec![KeyUsagePurpose::DigitalSignature];
    leaf.extended_key_usages = vec![ExtendedKeyUsagePurpose::ServerAuth];
    let leaf = leaf.signed_by(&host_key, &issuer)?;

    let key_pem = Zeroizing::new(host_key.serialize_pem());
    Ok((certificate, Zeroizing::new(leaf.pem() + &key_pem)))
}

fn new_params(
    hosts: Vec<String>,
    common_name: String,
    from: Timestamp,
    until: Timestamp,
) -> Result<CertificateParams, rcgen::Error> {
    let to_date_time =
        |at: Timestamp| date_time_ymd(1970, 1, 1) + Duration::from_secs(at.as_millis() / 1_000);

    let mut params = CertificateParams::new(hosts)?;
    params
        .distinguished_name
        .push(DnType::CommonName, common_name);
    params.not_before = to_date_time(from);
    params.not_after = to_date_time(until);
    Ok(params)
}
