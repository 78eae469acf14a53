//! Makes the certificate of the page for employees.
//!
//! A tablet can be told to trust an authority, and not a single site. So an authority is made that
//! signs the page's certificate, and its key is then dropped. Whoever trusts it can't be shown a
//! false certificate of another site.

use std::{path::Path, time::Duration};

use allod_api::{StaffCertificateJson, Time};
use allod_app::server::internal_failure;
use allod_core::failure::Failure;
use allod_crypto::sha256;
use allod_platform::home::replace_file;
use allod_protocol::model::time::Timestamp;
use data_encoding::HEXUPPER;
use rcgen::{
    BasicConstraints, Certificate, CertificateParams, DnType, ExtendedKeyUsagePurpose, IsCa,
    KeyPair, KeyUsagePurpose, date_time_ymd,
};
use zeroize::Zeroizing;

/// The file in the home that has the page's certificate and its key.
pub const FILE: &str = "staff.pem";
const DAY: Duration = Duration::from_secs(86_400);
/// Apple's devices refuse a certificate that lasts more than 825 days.
const LASTS_DAYS: u32 = 820;

/// Writes a new certificate for this host into the home, and returns its authority.
pub fn make(home: &Path, host: &str, now: Timestamp) -> Result<StaffCertificateJson, Failure> {
    // A tablet's clock may be behind.
    let from = now.before(DAY);
    let until = now.after(DAY * LASTS_DAYS);
    let (authority, own) =
        signed(host, [from, until]).map_err(|_| internal_failure("certificate"))?;
    let path = home.join(FILE);
    replace_file(&path, own.as_bytes()).map_err(|error| Failure::io(&path, &error))?;
    let fingerprint = HEXUPPER.encode(&sha256(&[authority.der()]));
    Ok(StaffCertificateJson {
        pem: authority.pem(),
        fingerprint,
        until: Time(until),
    })
}

/// The authority, and the PEM of the host's certificate and key.
fn signed(
    host: &str,
    validity: [Timestamp; 2],
) -> Result<(Certificate, Zeroizing<String>), rcgen::Error> {
    let [from, until] =
        validity.map(|at| date_time_ymd(1970, 1, 1) + Duration::from_secs(at.as_millis() / 1_000));
    let params = |hosts: Vec<String>, name: String| {
        let mut params = CertificateParams::new(hosts)?;
        params.distinguished_name.push(DnType::CommonName, name);
        params.not_before = from;
        params.not_after = until;
        Ok::<_, rcgen::Error>(params)
    };
    let authority_key = KeyPair::generate()?;
    let key = KeyPair::generate()?;
    let mut authority = params(Vec::new(), format!("Allod {host}"))?;
    authority.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
    authority.key_usages = vec![KeyUsagePurpose::KeyCertSign];
    let authority = authority.self_signed(&authority_key)?;
    let mut own = params(vec![host.to_owned()], host.to_owned())?;
    own.use_authority_key_identifier_extension = true;
    own.key_usages = vec![KeyUsagePurpose::DigitalSignature];
    own.extended_key_usages = vec![ExtendedKeyUsagePurpose::ServerAuth];
    let own = own.signed_by(&key, &authority, &authority_key)?;
    Ok((
        authority,
        Zeroizing::new(own.pem() + &Zeroizing::new(key.serialize_pem())),
    ))
}
