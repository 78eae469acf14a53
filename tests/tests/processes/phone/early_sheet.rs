//! The sheet that she reads while the engine loads.

use super::*;

const SITE: &str = "shop.example";
const VERIFIED: &str = ".tag.good";

/// Holds the engine's download back until the page calls `release`.
pub const SLOW_ENGINE: &str = "{
    const send = fetch, held = new Promise((done) => (window.release = done));
    window.fetch = (url, options) =>
      (String(url).endsWith('app_bg.wasm') ? held : Promise.resolve()).then(() => send(url, options));
}";

/// Opens a code as a newcomer whose engine has not loaded, while the shop's site answers with this
/// file. `forge` is a script that may change the `bytes` of each card on their way.
fn scan_without_engine(counter: &Counter, phone: &Browser, code: &str, file: &str, forge: &str) {
    let network = format!(
        "{{
           const send = fetch;
           window.fetch = async (url, options) => {{
             if (url == 'https://{SITE}/.well-known/allod.json') return new Response({file});
             const answer = await send(url, options);
             if (!String(url).includes('/v1/cards/') || !answer.ok) return answer;
             const bytes = new Uint8Array(await answer.arrayBuffer());
             {forge};
             window.hasCard = true;
             return new Response(bytes);
           }};
           new MutationObserver(() => (window.sawVerified ||= !!document.querySelector('{VERIFIED}')))
             .observe(document, {{ childList: true, subtree: true }});
         }}",
        file = json!(file),
    );
    let script = run_before_app(phone, &format!("{SLOW_ENGINE}{network}"));
    counter.scan(phone, code);
    phone.wait_for_value("window.hasCard");
    phone.devtools("Page.removeScriptToEvaluateOnNewDocument", script);
}

/// Has a company claim the site, and returns the file that would confirm it.
fn claim_site(company: &Node) -> String {
    let own = company.run(&format!("admin domain prove {SITE}"));
    own["file"].as_str().unwrap().to_owned()
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn she_types_before_the_engine_has_loaded_and_loses_nothing_when_it_comes() {
    for language in [0, FRENCH] {
        let counter = Counter::new();
        let file = claim_site(&counter.shop);
        let mut phone = counter.phone(language);
        phone.audits = true;
        scan_without_engine(&counter, &phone, &code_of(&counter.shop, ""), &file, "");

        phone.wait_for_text("#early h1", SHOP);
        phone.wait_for_text(VERIFIED, SITE);
        let purpose = phone.texts(".facts dd");
        assert!(!has(&phone, ".decide button:not(.second, [disabled])"));
        type_details(&phone);
        phone.click("[value$='/phone']");
        phone.fill("[name$='/phone']", "0639981234");
        phone.audit_screen("phone-early");
        phone.run_script("city.focus(); city.setSelectionRange(2, 5)");

        phone.run_script("release()");
        phone.find("#lend");
        assert!(!has(&phone, "#early"));
        phone.wait_for_text(VERIFIED, SITE);
        assert_eq!(phone.texts(".facts dd")[0], purpose[0]);
        let focus = "const { id, selectionStart, selectionEnd } = document.activeElement;
                     return [id, selectionStart, selectionEnd]";
        assert_eq!(phone.run_script(focus), json!(["city", 2, 5]));

        phone.follow("#lend");
        let customer = counter.customer();
        let others = [("name", ANA), ("phone", "0639981234"), ("country", "FR")];
        for (field, value) in ADDRESS.into_iter().chain(others) {
            let path = format!("contact/me/{field}");
            counter.shop.wait_for_value(&path, &customer, value);
        }
    }
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn a_forged_card_is_never_shown_as_verified() {
    let counter = Counter::new();
    let file = claim_site(&counter.shop);
    let code = code_of(&counter.shop, "");
    let world = World::new(Engine::Sled);
    let impostor = world.company(SHOP);
    impostor.run(&format!("relay add {} --yes", counter.relay_url));
    claim_site(&impostor);

    // The last file names the shop's card key, and not the key that claims the site.
    let mut other_key: serde_json::Value = serde_json::from_str(&file).unwrap();
    other_key["keys"] = json!([format!("ed25519:{}", "07".repeat(32))]);
    let phone = counter.phone(0);
    for (code, file, forge) in [
        (&code, &file, "bytes[bytes.length >> 1] ^= 1"),
        (&code_of(&impostor, ""), &file, ""),
        (&code, &other_key.to_string(), ""),
    ] {
        scan_without_engine(&counter, &phone, code, file, forge);
        phone.run_script("release()");
        phone.find("#page :is(.note.bad, .tag.bad)");
        assert_eq!(phone.run_script("return window.sawVerified"), false);
    }
}

#[test]
#[ignore = "it needs the app: cargo xtask full phone"]
fn a_strangers_name_is_only_text_and_she_can_say_no_before_the_engine() {
    let counter = Counter::new();
    let world = World::new(Engine::Sled);
    let stranger = world.company("<img src=x> ✓ Verified");
    stranger.run(&format!("relay add {} --yes", counter.relay_url));
    let phone = counter.phone(0);
    scan_without_engine(&counter, &phone, &code_of(&stranger, ""), "", "");

    phone.find("#early .tag.doubt");
    assert_eq!(phone.texts("h1 bdi"), ["<img src=x>"]);
    phone.follow("#no");
    phone.run_script("release()");
    phone.find("nav");
    assert!(stranger.items("peer list").is_empty());
}
