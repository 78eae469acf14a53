//! The checkout of a company's web shop, and the files that its website publishes for it.

use crate::Word;

operations! {
    /// Sets up the checkout, or changes it. It proves the page's host, and makes the checkout code
    /// unless there is one that phones can use. The company needs an app and a relay. Each order
    /// names the recipients that the company has for the purpose `delivery`.
    POST "/v1/checkout" SetCheckout(
        /// The `https` URL to which customers come back, without a fragment. If the company has a
        /// domain, that must be its host.
        page: String,
    ) {
        /// How long the loan of an order lasts, in seconds. It is 30 days unless given, and no
        /// longer than the longest lease.
        lasts_s: Option<u64>,
        /// Also asks to put name and address on an invoice.
        invoices: bool,
    } -> CheckoutJson;

    /// The checkout, and whether its files are published. They are fetched as a phone would.
    GET "/v1/checkout" ShowCheckout {
        /// Answers at once, without looking at the website.
        unchecked: bool,
    } -> CheckoutJson;

    /// Withdraws the checkout code. The domain stays, and the loans of open orders go on.
    POST "/v1/checkout/remove" RemoveCheckout -> RemovedCheckoutJson;
}

states! {
    /// What a website answered when it was asked for one of the checkout's files.
    pub enum SiteFileState {
        Published = "published",
        Unchecked = "unchecked",
        Unanswered = "unanswered",
        Missing = "missing",
        Redirected = "redirected",
        Differs = "differs",
        NoCors = "no-cors",
    }
}

json_structs! {
    /// The checkout of a web shop.
    pub struct CheckoutJson {
        page: String,
        /// `APP#CODE`, which the button opens.
        link: String,
        /// The HTML that goes on `page`, and on each page with a delivery address.
        tag: String,
        /// What the website is to publish in `/.well-known/`.
        files: Vec<SiteFileJson>,
        /// The host of `page`.
        site: String,
        /// How long the loan of an order lasts, in seconds.
        lasts_s: u64,
        invoices: bool,
        /// The names of the recipients that get an order's address.
        carriers: Vec<String>,
        /// The website did not have these files when it last answered this node. A restore and
        /// `POST /v1/codes/replace` change them.
        needs_upload: bool,
    }

    /// A checkout that was removed.
    pub struct RemovedCheckoutJson {
        page: String,
        /// Files that still prove the domain, and add no button. There are none without a domain.
        files: Vec<SiteFileJson>,
    }

    /// A file that a website publishes.
    pub struct SiteFileJson {
        /// `allod.json`, `allod.js` or `.htaccess`.
        name: String,
        /// Where it has to be. `.htaccess` has none, since only Apache itself reads it.
        url?: Option<String>,
        /// `published`, `unchecked` (nobody asked), `unanswered`, `missing`, `redirected`, `differs`,
        /// or `no-cors` (it is right, but lacks the header with which a phone may read it).
        state: Word<SiteFileState> as String,
        text: String,
    }
}

impl SiteFileJson {
    /// The name of the file that has Apache's settings.
    pub const HTACCESS: &str = ".htaccess";

    /// The id of the message that says why it does not work, if the check found that. The message
    /// takes the fact `url`.
    #[must_use]
    pub fn problem_id(&self) -> Option<&'static str> {
        match self.state.known()? {
            SiteFileState::Published | SiteFileState::Unchecked => None,
            SiteFileState::Unanswered => Some("checkout-file-unanswered"),
            SiteFileState::Missing => Some("checkout-file-missing"),
            SiteFileState::Redirected => Some("checkout-file-redirected"),
            SiteFileState::Differs => Some("checkout-file-differs"),
            SiteFileState::NoCors => Some("checkout-file-no-cors"),
        }
    }
}

impl CheckoutJson {
    /// The message id and the URL of the first file that the check found not to work.
    #[must_use]
    pub fn first_problem(&self) -> Option<(&'static str, &str)> {
        self.files
            .iter()
            .find_map(|file| Some((file.problem_id()?, file.url.as_deref()?)))
    }
}
