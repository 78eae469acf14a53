//! Carries the table `[gateway]` of the settings through a backup.
//!
//! The certificate and its key are not in the backup, since a thief of it could then pose as the
//! gateway.

use std::path::Path;

use allod_runtime::failure::Failure;
use serde::de::IgnoredAny;

use super::{GATEWAY_EXAMPLE, GatewaySettings, edit_settings_file};

impl GatewaySettings {
    /// These settings as TOML lines for a backup, or an empty text if nothing is set.
    #[must_use]
    pub fn to_text(&self) -> String {
        // Only a path that is not UTF-8 can't be written, and no settings file holds one.
        if *self == Self::default() {
            String::new()
        } else {
            toml::to_string(self).unwrap_or_default()
        }
    }

    /// Adds a backup's lines to the settings of a new home. If the certificate or its key is not on
    /// this machine, the address becomes a comment, since the node would not start and so would
    /// receive no revocation.
    ///
    /// # Errors
    /// If the settings file can't be read, parsed or replaced. Invalid `lines` are ignored.
    pub fn restore(home: &Path, lines: &str) -> Result<(), Failure> {
        let found = toml::from_str::<Self>(lines)
            .ok()
            .filter(|found| *found != Self::default());
        let Some(mut gateway) = found else {
            return Ok(());
        };

        let lacks_a_file = gateway
            .tls_cert
            .iter()
            .chain(&gateway.tls_key)
            .any(|file| !home.join(file).exists());
        let disabled_address = if lacks_a_file {
            gateway.address.take()
        } else {
            None
        };

        // A line break would end the comment.
        let comment = disabled_address
            .filter(|address| !address.contains(char::is_control))
            .map(|address| format!("# address = {}\n", super::toml_string(&address)))
            .unwrap_or_default();

        edit_settings_file(home, |text, _: IgnoredAny| {
            let rest = text.replace(GATEWAY_EXAMPLE, "");
            *text = format!("{rest}\n[gateway]\n{comment}{}", gateway.to_text());
        })
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use allod_runtime::kind::ConfiguredKind;

    use super::*;
    use crate::config::{FILE, Settings};

    #[test]
    fn an_address_with_line_breaks_writes_no_settings() {
        let home = tempfile::tempdir().unwrap();
        Settings::new(
            "n".to_owned(),
            "shop".to_owned(),
            ConfiguredKind::Company,
            1,
        )
        .write(home.path())
        .unwrap();
        GatewaySettings::restore(
            home.path(),
            "address = \"a\\nprivate_webhooks = true\\n#\"\ntls_cert = 'a'",
        )
        .unwrap();
        assert!(
            !fs::read_to_string(home.path().join(FILE))
                .unwrap()
                .contains("\nprivate_webhooks = true")
        );
    }

    #[test]
    fn a_restored_gateway_is_on_unless_its_certificate_is_missing() {
        let before: GatewaySettings =
            toml::from_str("address = '0.0.0.0:8400'\ntls_cert = 'a.crt'\ntls_key = 'a.key'\nprivate_webhooks = true")
                .unwrap();
        for has_files in [true, false] {
            let home = tempfile::tempdir().unwrap();
            let home = home.path();
            Settings::new(
                "n".to_owned(),
                "shop".to_owned(),
                ConfiguredKind::Company,
                1,
            )
            .write(home)
            .unwrap();
            if has_files {
                for file in ["a.crt", "a.key"] {
                    fs::write(home.join(file), "").unwrap();
                }
            }

            GatewaySettings::restore(home, &before.to_text()).unwrap();
            assert_eq!(
                Settings::load(home).unwrap().gateway.address.is_some(),
                has_files
            );

            let text = fs::read_to_string(home.join(FILE)).unwrap();
            fs::write(home.join(FILE), text.replace("# address", "address")).unwrap();
            assert_eq!(Settings::load(home).unwrap().gateway, before);
        }
    }
}
