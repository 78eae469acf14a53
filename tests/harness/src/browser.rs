//! Chromium, driven by WebDriver with the mouse or with the keyboard alone.
//!
//! With `ALLOD_SCREENSHOTS=DIR` a picture of each screen that is looked at is written there. With
//! `ALLOD_PICTURES=DIR`, where `DIR` is the project's `docs`, those that the guide and the README
//! show are renewed.

use std::{
    cell::{Cell, RefCell},
    fs,
    path::{Path, PathBuf},
    process::Command,
    sync::OnceLock,
    time::{Duration, Instant},
};

use serde_json::{Value, json};

use super::{BackgroundCommand, find_tool, http::Http, pause, require_tools};
use crate::free_port;
use crate::marionette::Marionette;

const TAB: char = '\u{e004}';
const ENTER: char = '\u{e007}';
const PATIENCE: Duration = Duration::from_secs(40);
/// The width of the guide's pictures. It is just enough for the menu to stand at the side.
const PICTURE_WIDTH: u64 = 1040;
/// A screen up to this height is shown whole, so that a form keeps its button. Of a longer one,
/// only the top is shown.
const PICTURE_HEIGHT_MAX: u64 = 1850;
const PICTURE_TOP_HEIGHT: u64 = 1260;
/// The width and the height of each side in the README's picture.
const README_SIDE: (u64, u64) = (560, 740);

/// How a person uses the page.
#[derive(Clone, Copy, Debug)]
pub struct BrowserSetup {
    pub keyboard: bool,
    pub french: bool,
    pub narrow: bool,
    pub dark: bool,
    pub scripts: bool,
}

impl BrowserSetup {
    /// One of the 32 combinations. 0 is mouse, English, wide, light, with scripts.
    #[must_use]
    pub const fn from_bits(bits: u8) -> Self {
        Self {
            keyboard: bits & 1 != 0,
            french: bits & 2 != 0,
            narrow: bits & 4 != 0,
            dark: bits & 8 != 0,
            scripts: bits & 16 == 0,
        }
    }
}

/// One browser with a profile of its own.
pub struct Browser {
    pub habits: BrowserSetup,
    /// Whether axe-core checks each screen. It needs scripts.
    pub audits: bool,
    /// The JPEG file that its camera sees.
    pub camera: PathBuf,
    /// How many times something was clicked, or pressed with the keyboard.
    pub clicks: Cell<usize>,
    findings: RefCell<Vec<String>>,
    host: String,
    session: String,
    _driver: BackgroundCommand,
    /// The X server, which only WebKitGTK needs.
    screen: Option<BackgroundCommand>,
    /// The connection to Firefox, which takes the place of `host`.
    marionette: Option<RefCell<Marionette>>,
}

/// The source of axe-core, as `npm install -g axe-core` leaves it.
fn axe() -> &'static str {
    static SOURCE: OnceLock<String> = OnceLock::new();
    SOURCE.get_or_init(|| {
        let root = Command::new("npm")
            .args(["root", "-g"])
            .output()
            .expect("this test needs npm")
            .stdout;
        let file = Path::new(String::from_utf8_lossy(&root).trim()).join("axe-core/axe.min.js");
        fs::read_to_string(file).expect("this test needs axe-core")
    })
}

/// The folder of the documents, if their pictures are to be renewed.
fn pictured_documents() -> Option<PathBuf> {
    std::env::var_os("ALLOD_PICTURES").map(PathBuf::from)
}

impl Browser {
    /// Starts a browser.
    ///
    /// # Panics
    /// If Chromium is missing.
    #[must_use]
    pub fn start(place: &Path, habits: BrowserSetup) -> Self {
        Self::start_with(place, habits, None)
    }

    /// Like [`Self::start`], with a profile that outlives it.
    #[must_use]
    pub fn start_with(place: &Path, habits: BrowserSetup, profile: Option<&Path>) -> Self {
        Self::start_chromium(place, habits, profile, None)
    }

    /// Like [`Self::start_with`]. Each host under `.example` leads to the HTTPS server at this port
    /// of loopback, whose certificate is not checked.
    #[must_use]
    pub fn start_with_web(
        place: &Path,
        habits: BrowserSetup,
        profile: Option<&Path>,
        port: u16,
    ) -> Self {
        Self::start_chromium(place, habits, profile, Some(port))
    }

    fn start_chromium(
        place: &Path,
        habits: BrowserSetup,
        profile: Option<&Path>,
        web_port: Option<u16>,
    ) -> Self {
        require_tools(&["chromium", "chromedriver"]);
        let habits = if pictured_documents().is_some() {
            BrowserSetup {
                french: habits.french,
                ..BrowserSetup::from_bits(0)
            }
        } else {
            habits
        };

        // The driver takes a free port for IPv6, and exits if another program has that port for
        // IPv4.
        let started = (0..3).find_map(|_| {
            let mut driver = BackgroundCommand::start(
                Command::new("chromedriver")
                    .arg("--port=0")
                    .env("TMPDIR", place)
                    .env("HOME", place),
            );
            let line = std::iter::from_fn(|| driver.first_line())
                .find(|line| line.contains("successfully"))?;
            Some((
                driver,
                String::from_iter(line.chars().filter(char::is_ascii_digit)),
            ))
        });
        let (driver, port) = started.expect("chromedriver starts");
        let camera = place.join("camera.mjpeg");

        let web = web_port.map_or_else(String::new, |port| {
            format!("MAP *.example 127.0.0.1:{port}, ")
        });
        let hosts = format!(
            "{web}MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE *.localhost, EXCLUDE 127.0.0.1"
        );

        let mut options = json!({
            "args": [
                "--headless", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage", "--hide-scrollbars",
                "--no-proxy-server",
                format!("--host-resolver-rules={hosts}"),
                "--disable-features=RenderDocument,BackForwardCache", "--remote-debugging-pipe",
                "--use-fake-ui-for-media-stream", "--use-fake-device-for-media-stream",
                format!("--use-file-for-fake-video-capture={}", camera.display()),
            ],
            "prefs": {
                "profile.managed_default_content_settings.javascript": if habits.scripts { 1 } else { 2 },
                "credentials_enable_service": false,
                "autofill.profile_enabled": false,
            },
        });

        // The headless shell has the same engine without the windows around it, and takes far less
        // processor time. It has no settings, so the whole browser is needed to turn scripts off,
        // and to keep a profile.
        if let Some(shell) = find_tool("chromium-headless-shell")
            && habits.scripts
            && profile.is_none()
        {
            options["binary"] = json!(shell);
            options["prefs"] = json!({});
        }

        let arguments = options["args"].as_array_mut().expect("a list");
        arguments
            .extend(profile.map(|profile| json!(format!("--user-data-dir={}", profile.display()))));
        if web_port.is_some() {
            arguments.push(json!("--ignore-certificate-errors"));
        }
        let wanted = json!({ "goog:chromeOptions": options, "timeouts": { "script": 120_000 } });
        let browser = Self::driven_by(driver, &port, habits, camera, &wanted);
        browser.resize(800);
        browser.devtools(
            "Browser.setDownloadBehavior",
            json!({ "behavior": "allow", "downloadPath": place }),
        );
        let features = json!([
            { "name": "prefers-color-scheme", "value": if habits.dark { "dark" } else { "light" } },
            { "name": "prefers-reduced-motion", "value": "reduce" },
        ]);
        browser.devtools(
            "Emulation.setEmulatedMedia",
            json!({ "features": features }),
        );
        browser
    }

    /// Starts WebKitGTK, which has the engine of an iPhone's browsers. It can't be resized, audited
    /// or photographed.
    #[must_use]
    pub fn webkit(place: &Path) -> Self {
        let mut screen = BackgroundCommand::start(Command::new("Xvfb").args(["-displayfd", "1"]));
        let display = format!(":{}", screen.next_line().trim());
        let port = free_port().to_string();
        let mut driver = Command::new("WebKitWebDriver");
        driver
            .arg(format!("--port={port}"))
            .env("DISPLAY", display)
            .env("HOME", place)
            .env("no_proxy", "*");
        let driver =
            BackgroundCommand::start(driver.env("WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS", "1"));
        super::until("WebKit's driver listens", 30, || {
            Http::to(&format!("127.0.0.1:{port}")).is_ok()
        });
        let mut browser = Self::driven_by(
            driver,
            &port,
            BrowserSetup::from_bits(0),
            PathBuf::new(),
            &json!({}),
        );
        browser.screen = Some(screen);
        browser
    }

    /// Starts Firefox with these preferences. It is there for Web Push, and can't be resized,
    /// audited or photographed.
    ///
    /// # Panics
    /// If `firefox-esr` is missing.
    #[must_use]
    pub fn firefox(place: &Path, preferences: &Value) -> Self {
        super::require_tools(&["firefox-esr"]);
        let port = free_port();
        let mut script = format!("user_pref('marionette.port', {port});\n");
        for (name, value) in preferences.as_object().expect("an object") {
            script += &format!("user_pref('{name}', {value});\n");
        }
        let profile = place.join("firefox");
        fs::create_dir(&profile).expect("a new folder");
        fs::write(profile.join("user.js"), script).expect("a new file");

        let driver = BackgroundCommand::start(
            Command::new("firefox-esr")
                .args(["--headless", "--marionette", "--no-remote", "--profile"])
                .arg(profile)
                .env("HOME", place)
                .env("no_proxy", "*"),
        );
        let marionette =
            super::eventually("Firefox listens", 180, || Marionette::connect(port).ok());

        let browser = Self {
            habits: BrowserSetup::from_bits(0),
            audits: false,
            camera: PathBuf::new(),
            clicks: Cell::new(0),
            findings: RefCell::default(),
            host: String::new(),
            session: String::new(),
            _driver: driver,
            screen: None,
            marionette: Some(RefCell::new(marionette)),
        };
        browser.order("", json!({}));
        browser
    }

    fn driven_by(
        driver: BackgroundCommand,
        port: &str,
        habits: BrowserSetup,
        camera: PathBuf,
        wanted: &Value,
    ) -> Self {
        let mut browser = Self {
            habits,
            audits: false,
            camera,
            clicks: Cell::new(0),
            findings: RefCell::default(),
            host: format!("127.0.0.1:{port}"),
            session: "/session".to_owned(),
            _driver: driver,
            screen: None,
            marionette: None,
        };
        let made = browser.order("", json!({ "capabilities": { "alwaysMatch": wanted } }));
        browser.session = format!(
            "/session/{}",
            made["sessionId"].as_str().expect("a session")
        );
        browser
    }

    /// Ends all processes of the browser with this profile at once, as a phone does when it needs
    /// their memory.
    pub fn kill(self, profile: &Path) {
        let processes = fs::read_dir("/proc")
            .expect("this is Linux")
            .flatten()
            .filter(|process| {
                let line = fs::read(process.path().join("cmdline")).unwrap_or_default();
                String::from_utf8_lossy(&line)
                    .contains(&format!("--user-data-dir={}", profile.display()))
            });
        let _ = Command::new("kill")
            .arg("-KILL")
            .args(processes.map(|process| process.file_name()))
            .output();
    }

    /// Opens a new tab. The function that it returns goes back to the earlier one.
    pub fn new_tab(&self) -> impl Fn() {
        let asked = Http::to(&self.host)
            .and_then(|mut http| http.send("GET", &format!("{}/window", self.session), ""));
        let earlier = asked.expect("the driver answers").json()["value"].take();
        self.order(
            "/window",
            json!({ "handle": self.order("/window/new", json!({}))["handle"] }),
        );
        move || drop(self.order("/window", json!({ "handle": earlier })))
    }

    /// Gives the window the size of a phone's screen while `work` runs.
    pub fn with_phone_size(&self, work: impl FnOnce(&Self)) {
        self.set_window(390, 844);
        work(self);
        self.resize(800);
    }

    fn resize(&self, height: u64) {
        self.set_window(if self.habits.narrow { 390 } else { 1280 }, height);
    }

    fn set_window(&self, width: u64, height: u64) {
        self.devtools(
            "Emulation.setDeviceMetricsOverride",
            json!({ "width": width, "height": height, "deviceScaleFactor": 1, "mobile": false }),
        );
    }

    fn try_order(&self, path: &str, body: Value) -> Result<Value, String> {
        if let Some(marionette) = &self.marionette {
            return marionette.borrow_mut().order(path, body);
        }

        let sent = Http::to(&self.host).and_then(|mut http| {
            http.send(
                "POST",
                &format!("{}{path}", self.session),
                &body.to_string(),
            )
        });
        let answer = sent.map_err(|error| error.to_string())?;
        let value = answer.json()["value"].take();
        if answer.status == 200 {
            Ok(value)
        } else {
            Err(value["message"].to_string())
        }
    }

    #[track_caller]
    fn order(&self, path: &str, body: Value) -> Value {
        self.try_order(path, body).expect("the browser does it")
    }

    /// Sends a command of Chromium's DevTools protocol.
    #[track_caller]
    pub fn devtools(&self, command: &str, parameters: Value) -> Value {
        self.order(
            "/goog/cdp/execute",
            json!({ "cmd": command, "params": parameters }),
        )
    }

    /// Runs a script of the test's. This works also where the page's own scripts are off.
    #[track_caller]
    pub fn run_script(&self, script: &str) -> Value {
        self.order("/execute/sync", json!({ "script": script, "args": [] }))
    }

    /// Waits until an expression has a value, across changes of page.
    #[track_caller]
    pub fn wait_for_value(&self, expression: &str) -> Value {
        let script = format!("return document.readyState == 'complete' && ({expression}) || null");
        let began = Instant::now();
        loop {
            match self.try_order("/execute/sync", json!({ "script": script, "args": [] })) {
                Ok(value) if !value.is_null() => return value,
                last => assert!(
                    began.elapsed() < PATIENCE,
                    "{expression}: {last:?} {}",
                    self.run_script("return [location.href, document.body.innerText]")
                ),
            }
            pause(began);
        }
    }

    /// Waits for an element, and returns its address in WebDriver.
    #[track_caller]
    pub fn find(&self, selector: &str) -> String {
        let found = self.wait_for_value(&format!("document.querySelector({})", json!(selector)));
        format!(
            "/element/{}",
            found["element-6066-11e4-a52e-4f735466cecf"]
                .as_str()
                .expect("an element")
        )
    }

    /// The texts of all elements that fit, as soon as there is one.
    #[track_caller]
    pub fn texts(&self, selector: &str) -> Vec<String> {
        self.find(selector);
        let texts = self.run_script(&format!(
            "return [...document.querySelectorAll({})].map(one => one.textContent)",
            json!(selector)
        ));
        serde_json::from_value(texts).expect("texts")
    }

    /// Waits for a text to appear. With scripts it must appear by itself, and without them the page
    /// is reloaded.
    #[track_caller]
    pub fn wait_for_text(&self, selector: &str, text: &str) {
        let there = format!(
            "[...document.querySelectorAll({})].some(one => one.textContent.includes({}))",
            json!(selector),
            json!(text)
        );
        let began = Instant::now();
        while !self.habits.scripts
            && self.run_script(&format!("return {there}")) == false
            && began.elapsed() < PATIENCE
        {
            std::thread::sleep(Duration::from_millis(300));
            self.order("/refresh", json!({}));
        }
        self.wait_for_value(&there);
    }

    /// Types an address, or a path of the site that is open.
    #[track_caller]
    pub fn go(&self, address: &str) {
        let url = self.run_script(&format!(
            "return new URL({}, location).href",
            json!(address)
        ));
        self.order("/url", json!({ "url": url }));
        self.wait_for_value("!location.search.includes('launched')");
    }

    fn press(&self, key: char) {
        let strokes =
            json!([{ "type": "keyDown", "value": key }, { "type": "keyUp", "value": key }]);
        self.order(
            "/actions",
            json!({ "actions": [{ "type": "key", "id": "keys", "actions": strokes }] }),
        );
    }

    #[track_caller]
    fn tab_to(&self, selector: &str) {
        let has_focus = format!("return document.activeElement.matches({})", json!(selector));
        for _ in 0..100 {
            if self.run_script(&has_focus) == true {
                return;
            }
            self.press(TAB);
        }
        panic!("the keyboard does not reach {selector}");
    }

    /// Presses Enter while this control has the focus.
    #[track_caller]
    pub fn press_enter_on(&self, selector: &str) {
        self.find(selector);
        self.run_script(&format!(
            "document.querySelector({}).focus()",
            json!(selector)
        ));
        self.press(ENTER);
    }

    /// Ticks a box, opens a drawer or presses a button.
    #[track_caller]
    pub fn click(&self, selector: &str) {
        let element = self.find(selector);
        self.clicks.set(self.clicks.get() + 1);
        if self.habits.keyboard {
            self.tab_to(selector);
            self.press(if selector.starts_with("input") {
                ' '
            } else {
                ENTER
            });
        } else {
            // The buttons of a decision ignore the pointer until their animation has ended.
            self.run_script(
                "document.getAnimations().filter(it => it.animationName == 'settle').forEach(it => it.finish())",
            );
            self.run_script(&format!(
                "document.querySelector({}).scrollIntoView({{ block: 'center' }})",
                json!(selector)
            ));
            self.order(&format!("{element}/click"), json!({}));
        }
    }

    /// Follows a link or sends a form, and waits for the next page.
    #[track_caller]
    pub fn follow(&self, selector: &str) {
        self.find(selector);
        // The phone's app keeps its document, and replaces only what is in it.
        self.run_script("(document.querySelector('main') ?? document).left = true");
        self.click(selector);
        self.wait_for_value("!(document.querySelector('main') ?? document).left");
    }

    /// Puts a text in the place of what a field holds.
    #[track_caller]
    pub fn fill(&self, selector: &str, text: &str) {
        self.find(selector);
        if self.habits.keyboard {
            self.tab_to(selector);
        }

        self.run_script(&format!(
            "const field = document.querySelector({}); field.focus(); field.select()",
            json!(selector)
        ));
        if self.screen.is_some() || self.marionette.is_some() {
            self.order(
                &format!("{}/value", self.find(selector)),
                json!({ "text": text }),
            );
        } else {
            self.devtools("Input.insertText", json!({ "text": text }));
        }
    }

    /// Chooses the option of a list that has this value.
    #[track_caller]
    pub fn select(&self, selector: &str, value: &str) {
        self.find(selector);
        let chosen = self.run_script(&format!(
            "const list = document.querySelector({}); list.value = {}; return list.value",
            json!(selector),
            json!(value)
        ));
        assert_eq!(chosen, value, "{selector} lacks this option");
    }

    /// Chooses a file in a file field.
    #[track_caller]
    pub fn choose_file(&self, file: &Path) {
        self.order(
            &format!("{}/value", self.find("[type=file]")),
            json!({ "text": file }),
        );
    }

    /// Drops a file on the page.
    pub fn drop_file(&self, file: &Path) {
        let data = json!({ "items": [], "files": [file], "dragOperationsMask": 1 });
        for kind in ["dragEnter", "dragOver", "drop"] {
            self.devtools(
                "Input.dispatchDragEvent",
                json!({ "type": kind, "x": 200, "y": 100, "data": data }),
            );
        }
    }

    /// Writes what the window shows to a JPEG file.
    pub fn save_screenshot(&self, file: &Path) {
        self.capture(file, json!({ "format": "jpeg" }));
    }

    fn capture(&self, file: &Path, encoding: Value) {
        let bytes = data_encoding::BASE64.decode(self.screenshot(encoding).as_bytes());
        fs::write(file, bytes.expect("base64")).expect("there is room");
    }

    /// What the window shows, in Base64.
    fn screenshot(&self, encoding: Value) -> String {
        self.devtools("Page.captureScreenshot", encoding)["data"]
            .as_str()
            .expect("a picture")
            .to_owned()
    }

    /// Prepares the open screen for a picture, which is to show what a real home does. Returns its
    /// height.
    fn pose(&self) -> Option<u64> {
        self.run_script("document.querySelector('aside.demo')?.setAttribute('hidden', '')");
        self.run_script("document.activeElement.blur(); scroll(0, 0); return document.documentElement.scrollHeight").as_u64()
    }

    /// Takes the README's picture, if pictures are to be renewed. It has this browser's screen
    /// beside the shop's.
    pub fn illustrate_readme(&self, shop: &Self) {
        if self.habits.french {
            return;
        }
        let Some(documents) = pictured_documents() else {
            return;
        };
        let (width, height) = README_SIDE;
        let mut page = "<body style='margin: 0; display: flex; gap: 20px; padding: 20px; background: #e4e8df; \
                        font: 600 20px Noto Sans; color: #151c18'>"
            .to_owned();
        for (browser, caption) in [(self, "What Ana sees"), (shop, "What the shop sees")] {
            browser.set_window(width, height);
            browser.pose();
            let picture = browser.screenshot(json!({ "format": "png" }));
            browser.resize(800);
            page += &format!(
                "<div>{caption}<img src='data:image/png;base64,{picture}' \
                 style='display: block; margin-top: 10px; border-radius: 10px'></div>"
            );
        }

        let go_back = self.new_tab();
        self.set_window(2 * width + 60, height + 78);
        self.run_script(&format!(
            "document.write({}); document.close()",
            json!(page)
        ));
        self.wait_for_value("[...document.images].every(image => image.complete)");
        self.capture(&documents.join("loan.png"), json!({ "format": "png" }));
        go_back();
    }

    /// Takes the picture of this name, if a page of the guide in the browser's language shows it.
    fn illustrate(&self, documents: &Path, name: &str) {
        let guide = documents.join(if self.habits.french {
            "guide/fr"
        } else {
            "guide/en"
        });
        let mut pages = fs::read_dir(&guide).expect("it has a guide").flatten();
        let picture = format!("pictures/{name}.webp");
        if !pages
            .any(|page| fs::read_to_string(page.path()).is_ok_and(|text| text.contains(&picture)))
        {
            return;
        }

        let width = if name.starts_with("phone-") {
            390
        } else {
            PICTURE_WIDTH
        };
        self.set_window(width, 600);
        let whole = self.pose().filter(|height| *height <= PICTURE_HEIGHT_MAX);
        self.set_window(width, whole.unwrap_or(PICTURE_TOP_HEIGHT));
        self.capture(
            &guide.join(picture),
            json!({ "format": "webp", "quality": 50 }),
        );
        self.resize(800);
    }

    /// Checks the screen that is open. What is found fails the test at its end, so that one run
    /// shows all of it.
    #[track_caller]
    pub fn audit_screen(&self, name: &str) {
        let mut found = self.run_script(
            r"const bytes = performance.getEntries().filter(one => one.initiatorType != 'fetch' && !/\/(app|sheet)(_bg.wasm|.js)$/.test(one.name)).reduce((sum, one) => sum + (one.transferSize || 0), 0);
              return [
                document.documentElement.scrollWidth > innerWidth && 'wider than the window',
                document.querySelectorAll('h1').length != 1 && 'not one title',
                document.querySelector('main :is(img, script)') && 'markup that is not ours',
                document.body.textContent.match(/page-[a-z]+|\{\$?[a-z]+\}/)?.[0],
                bytes > 100000 && bytes + ' bytes',
              ].filter(Boolean).join()",
        );

        if let Some(documents) = pictured_documents() {
            self.illustrate(&documents, name);
        } else if found == "" && self.audits {
            let axe = axe();
            let audit = "axe.run({ resultTypes: ['violations'], preload: false }).then(all => all.violations.map(one => one.id + ' ' + one.nodes[0].html).join())";
            let audited = self.devtools(
                "Runtime.evaluate",
                json!({ "expression": format!("{axe};{audit}"), "awaitPromise": true }),
            );
            found = audited["result"]["value"].clone();
        }

        if found != "" {
            self.findings.borrow_mut().push(format!("{name}: {found}"));
        }

        if let Some(folder) = std::env::var_os("ALLOD_SCREENSHOTS")
            && self.audits
        {
            self.resize(
                self.run_script("scroll(0, 0); return document.documentElement.scrollHeight")
                    .as_u64()
                    .expect("a height"),
            );
            self.save_screenshot(&Path::new(&folder).join(format!(
                "{name}{}.jpg",
                if self.habits.french { ".fr" } else { "" }
            )));
            self.resize(800);
        }
    }
}

impl Drop for Browser {
    fn drop(&mut self) {
        let _ = Http::to(&self.host).and_then(|mut http| http.send("DELETE", &self.session, ""));
        let findings = self.findings.take();
        findings.iter().for_each(|finding| println!("{finding}"));
        assert!(
            findings.is_empty() || std::thread::panicking(),
            "screens are wrong for {:?}",
            self.habits
        );
    }
}
