//! A person's other devices. They are linked with the operations of pairing, which take `device`.

pub use allod_protocol::exchanges::devices::LinkState;
use allod_protocol::{
    exchanges::devices::{DeviceGrant, DeviceView},
    sharing::grant::overlap,
    step::command::Delivery,
};

use crate::{DeliveryJson, Items, Secret, Time, Word, convert_all, to_texts};

operations! {
    /// The devices that are linked, wait to be, or were blocked.
    GET "/v1/devices" ListDevices -> Items<DeviceJson>;

    /// Ends the link with a device for good. The loans of both devices stay as they are.
    POST "/v1/devices/{name}/block" BlockDevice[name] -> DeviceJson;

    /// Asks the linked device that lists this loan to take it back. It does so when it next runs.
    POST "/v1/device-loans/{grant}/revoke" RevokeOnDevice[grant] -> DeviceRequestJson;

    /// Ends all loans of a lost phone, with the backup that its recovery sheet finds at a relay. It
    /// waits a few seconds for the companies' receipts. Nothing is tried again afterwards, and
    /// neither this node's loans nor that backup change.
    POST "/v1/lost-device/revoke" RevokeWithSheet(
        /// The text of the sheet, or the phone's 24 words and then its relays.
        #[schema(value_type = String)]
        sheet: Secret,
    ) -> SheetRevocationJson;
}

json_structs! {
    /// Another device of the same person.
    pub struct DeviceJson from device: DeviceView {
        device: String = device.name,
        /// `linked`, `blocked`, or `waiting`: the link was not begun under Devices there, or that
        /// has not arrived yet.
        state: Word<LinkState> as String,
        /// With `blocked`: whether that was done here. Otherwise the device did it, or a restore.
        blocked_here?: bool = device.is_blocked_here,
        last_seen: Option<Time>,
        /// The loans that their holders may still read, as it last listed them. After we block it,
        /// they stay listed for 90 days.
        loans: Vec<DeviceLoanJson> = convert_all(device.grants),
        /// How many more loans it has.
        unlisted: u64 = device.unlisted.into(),
        /// Its details that we lack, or that it changed later than we did. Nothing is adopted by
        /// itself.
        newer: Vec<DeviceDetailJson> = device
            .newer
            .into_iter()
            .map(|(detail, ours)| DeviceDetailJson {
                path: detail.path().to_string(),
                value: detail.value,
                ours,
            })
            .collect(),
    }

    /// A loan that another device made. It holds no value.
    pub struct DeviceLoanJson {
        grant: String,
        /// The holder's name on that device.
        peer: String,
        selectors: Vec<String>,
        purpose: String,
        until: Option<Time>,
        /// Whether we have asked that device to take it back.
        requested: bool,
        /// Whether that device has taken it back, and the holder has not heard that yet.
        taken_back?: bool,
        /// Whether it was ended with that device's recovery sheet, and that waits at a relay. Once
        /// the holder has signed that it knows, the loan is not listed.
        ended_with_sheet?: bool,
        /// How far the loan has come, or else its end: `queued` (not sent yet), `relayed` (waiting
        /// at a relay) or `delivered`.
        delivery?: Option<Word<Delivery>> as Option<String>,
    }

    /// A detail of `contact/me` as another device has it.
    pub struct DeviceDetailJson {
        path: String,
        value: String,
        ours: Option<String>,
    }

    /// A request to another device.
    pub struct DeviceRequestJson {
        device: String,
        deliveries: Vec<DeliveryJson>,
        /// This node was moving to another device, and has cancelled that first. Absent otherwise.
        move_cancelled?: bool,
    }

    /// How far the end of a lost phone's loans has come.
    pub struct SheetRevocationJson {
        /// When its backup was made. A company that the phone met later is not covered.
        backup_at: Time,
        companies: Vec<SweptCompanyJson>,
    }

    /// A company from which everything was taken back.
    pub struct SweptCompanyJson {
        /// Its name on the lost phone.
        peer: String,
        /// `delivered` if it has signed a receipt, `relayed` (waiting at a relay), or `queued`: it
        /// was not sent, and won't be.
        delivery: Word<Delivery> as String,
        /// The relays that were offered it, if none of them took it.
        failing_relays?: Vec<String>,
    }
}

impl SheetRevocationJson {
    /// Whether it has reached every company, or that company's relay.
    #[must_use]
    pub fn is_sent(&self) -> bool {
        self.companies
            .iter()
            .all(|company| company.delivery != Delivery::Queued)
    }
}

impl SweptCompanyJson {
    /// The id of the sentence that says how far it has come, which takes the fact `peer`.
    #[must_use]
    pub fn message_id(&self) -> &'static str {
        match self.delivery.known() {
            Some(Delivery::Delivered | Delivery::Confirmed) => "devices-lost-delivered",
            Some(Delivery::Relayed) => "devices-lost-relayed",
            Some(Delivery::Queued) | None => "devices-lost-queued",
        }
    }
}

impl DeviceJson {
    /// The id of the sentence about its state, which takes the facts `peer` and `when`.
    #[must_use]
    pub fn message_id(&self) -> &'static str {
        match self.state.known() {
            Some(LinkState::Linked) => "devices-state-linked",
            Some(LinkState::Waiting) => "devices-state-waiting",
            _ if self.blocked_here => "devices-blocked",
            _ => "devices-state-ended",
        }
    }
}

impl DeviceLoanJson {
    /// Its selectors that cover one of these paths or selectors.
    #[must_use]
    pub fn covering(&self, paths: &[&str]) -> Vec<String> {
        let covers = |selector: &str, path: &str| match (selector.parse(), path.parse()) {
            (Ok(selector), Ok(path)) => overlap(&selector, &path),
            // The path is that of a whole record.
            _ => selector
                .strip_prefix(path)
                .is_some_and(|rest| rest.starts_with('/')),
        };
        self.selectors
            .iter()
            .filter(|selector| paths.iter().any(|path| covers(selector, path)))
            .cloned()
            .collect()
    }
}

impl From<DeviceGrant> for DeviceLoanJson {
    fn from(listed: DeviceGrant) -> Self {
        let grant = listed.grant;
        Self {
            grant: grant.grant.to_string(),
            peer: grant.peer,
            selectors: to_texts(grant.selectors),
            purpose: grant.purpose.to_string(),
            until: grant.until.map(Time),
            requested: listed.is_requested,
            taken_back: listed.is_revoked,
            ended_with_sheet: false,
            delivery: Some(listed.delivery.into()),
        }
    }
}

impl DeviceRequestJson {
    /// The id of the sentence that says what happens next, which takes the fact `peer`.
    #[must_use]
    pub fn message_id(&self) -> &'static str {
        let is_delivered = self
            .deliveries
            .iter()
            .any(|delivery| delivery.state == Delivery::Delivered);
        if is_delivered {
            "devices-request-delivered"
        } else {
            "devices-request-waits"
        }
    }
}
