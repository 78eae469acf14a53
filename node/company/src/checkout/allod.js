// Allod at a checkout. `allod checkout` wrote this file, and writes it again when the shop's code changes.
//
// The script adds a button to a page that has an address form. The customer lends her address in her own
// Allod, and comes back with a parcel code. The script fills in that code and her town, so the website never
// gets her name or street. It contacts nobody, and never submits the form.
//
//   <script src="/.well-known/allod.js" data-fields="address-line1=line1&address-level2=line4"></script>
//
// It knows a field by `data-fields`, which pairs `autocomplete` values with the names of fields, by the
// field's own `autocomplete`, or by a usual name. The button stands above the address, or in the element
// that has the attribute `data-allod`.
(() => {
  "use strict";

  // `link` opens the shop's checkout code in the app. `qr` has the rows of that link's QR code.
  const SHOP = {};

  const TEXTS = {
    en: {
      use: "Use Allod",
      lead: "This website then gets a code and your town, instead of your name and street.",
      elsewhere: "Allod is on another device, or installed on this computer",
      scan: "Scan this with your phone, and type the parcel code that Allod shows you.",
      picture: "QR code that opens Allod",
      paste: "Or paste this text into Allod",
      installed: "Open Allod on this computer",
      code: "Parcel code",
      fill: "Use this code",
      mistyped: "This parcel code has a mistake. Compare it with the one in Allod.",
      filling: "Filling in the form…",
      filled: "The form has your parcel code. The shop gets your address from Allod, for the label.",
      addTown: "The form has your parcel code. Add your country, postcode and town as Allod shows them.",
      incomplete: "The form didn’t accept everything. Check the address below before you order.",
      noCountry: "This form doesn’t offer the country of the address that you chose, so nothing was filled in.",
      notOurs: "Nothing was filled in, because this tab didn’t ask Allod. If it shows you a code, type it below.",
      cleared: "A parcel code serves one order, so the earlier one was removed. Use Allod again, or type your address.",
      sentBefore: "You’ve sent this parcel code before. If that order is placed, use Allod again for a new one.",
      undo: "Type my address instead",
      undone: "The code was removed from the form. You can take your address back in Allod.",
    },
    fr: {
      use: "Utiliser Allod",
      lead: "Ce site reçoit alors un code et votre ville, à la place de votre nom et de votre rue.",
      elsewhere: "Allod est sur un autre appareil, ou installé sur cet ordinateur",
      scan: "Scannez ceci avec votre téléphone, puis saisissez le code colis qu’Allod affiche.",
      picture: "Code QR qui ouvre Allod",
      paste: "Ou collez ce texte dans Allod",
      installed: "Ouvrir Allod sur cet ordinateur",
      code: "Code colis",
      fill: "Utiliser ce code",
      mistyped: "Ce code colis contient une faute. Comparez-le à celui d’Allod.",
      filling: "Remplissage du formulaire…",
      filled: "Le formulaire contient votre code colis. La boutique obtient votre adresse par Allod, pour l’étiquette.",
      addTown: "Le formulaire contient votre code colis. Ajoutez le pays, le code postal et la ville qu’Allod affiche.",
      incomplete: "Le formulaire n’a pas tout accepté. Vérifiez l’adresse ci-dessous avant de commander.",
      noCountry: "Ce formulaire ne propose pas le pays de l’adresse choisie. Rien n’a donc été rempli.",
      notOurs:
        "Rien n’a été rempli, car la demande ne vient pas de cet onglet. Si Allod affiche un code, saisissez-le.",
      cleared:
        "Un code colis ne sert qu’à une commande, et le précédent a été retiré. " +
        "Utilisez de nouveau Allod, ou saisissez votre adresse.",
      sentBefore: "Vous avez déjà envoyé ce code colis. Si cette commande est passée, utilisez de nouveau Allod.",
      undo: "Saisir plutôt mon adresse",
      undone: "Le code a été retiré du formulaire. Vous pouvez reprendre votre adresse dans Allod.",
    },
  };

  // Time enough to set up the app at the first order.
  const KEEP_MS = 60 * 60 * 1000;
  // A form may rebuild or reset its fields after the country changes, so values count once they have held.
  const HOLD_MS = 1000;
  const GIVE_UP_MS = 10000;
  const FILL_INTERVAL_MS = 100;
  // A page can set a field's value without any event, so the script looks again and again.
  const LOOK_INTERVAL_MS = 300;

  // A page may have the tag twice, from its theme and from the plugin.
  const STARTED = Symbol.for("allod.checkout");
  if (window[STARTED]) return;
  window[STARTED] = true;

  // Parcel codes: 11 characters of Crockford's Base32, and a check character (Luhn mod 32).

  const ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
  const STREET_WITH_CODE = /^\s*allod\s+\w{4}-\w{4}-\w{4}\s*$/i;

  /** Returns the code as `XXXX-XXXX-XXXX`, or null if it is mistyped. */
  function parseCode(text) {
    const characters = text
      .toUpperCase()
      .replace(/^\s*ALLOD\s/, "")
      .replace(/[\s-]/g, "")
      .replace(/[IL]/g, "1")
      .replace(/O/g, "0");
    const values = [...characters].map((character) => ALPHABET.indexOf(character));
    if (values.length !== 12 || values.includes(-1)) return null;

    let sum = 0;
    for (const [index, value] of values.entries()) {
      const weighted = index % 2 === 0 ? 2 * value : value;
      sum += Math.floor(weighted / 32) + (weighted % 32);
    }
    return sum % 32 === 0 ? characters.match(/.{4}/g).join("-") : null;
  }

  // Storage. A browser may forbid it, and she then types the code.

  /** Returns whether the value was stored. */
  function store(storage, key, value) {
    try {
      window[storage].setItem(`allod.${key}`, JSON.stringify({ value, until: Date.now() + KEEP_MS }));
      return true;
    } catch {
      return false;
    }
  }

  function load(storage, key) {
    try {
      const { value, until } = JSON.parse(window[storage].getItem(`allod.${key}`));
      if (Date.now() < until) return value;
      forget(storage, key);
    } catch {
      // Nothing is stored.
    }
    return null;
  }

  function forget(storage, key) {
    try {
      window[storage].removeItem(`allod.${key}`);
    } catch {
      // Nothing is stored.
    }
  }

  // Finding the form.

  /** The `autocomplete` values that make up an address, each with the usual names of its field. */
  const USUAL_NAMES = {
    country: /^country(code|id)?$/,
    "country-name": /^countryname$/,
    name: /^(full)?name$/,
    "given-name": /^(first|given)name$/,
    "additional-name": /^middlename$/,
    "family-name": /^(lastname|familyname|surname)$/,
    "street-address": /^street(address)?$/,
    "address-line1": /^(address|line|addressline|street)1$/,
    "address-line2": /^(address|line|addressline|street)2$/,
    "address-line3": /^(address|line|addressline|street)3$/,
    "address-level1": /^(state|region|province|county)$/,
    "address-level2": /^(city|town)$/,
    "postal-code": /^(postcode|postalcode|zip|zipcode)$/,
  };
  const STREETS = ["address-line1", "street-address"];
  const COUNTRIES = ["country", "country-name"];
  const GIVEN_NAMES = [...new URLSearchParams(document.currentScript?.dataset.fields ?? "")];

  /** Keeps the letters and digits, so that `Île-de-France` equals `ile de france`. */
  function fold(text) {
    return text.normalize("NFD").replace(/[^\p{L}\p{N}]/gu, "").toLowerCase();
  }

  function autocompleteOf(field) {
    return (field.getAttribute("autocomplete") ?? "").toLowerCase().split(/\s+/);
  }

  /** Which part of an address a field takes, if any. */
  function partOf(field) {
    const given = GIVEN_NAMES.find(([, name]) => name === field.name);
    if (given) return given[0];

    const parts = Object.keys(USUAL_NAMES);
    const tokens = autocompleteOf(field);
    const declared = parts.find((part) => tokens.includes(part));
    if (declared) return declared;
    if (tokens.some((token) => token.startsWith("cc-"))) return undefined;

    const name = fold(field.name).replace(/^(shipping|delivery|billing)/, "");
    return parts.find((part) => USUAL_NAMES[part].test(name));
  }

  function sectionOf(field) {
    const hints = [...autocompleteOf(field), field.name, field.id].join(" ");
    if (/shipping|delivery/i.test(hints)) return "shipping";
    return /billing/i.test(hints) ? "billing" : "unmarked";
  }

  function isShown(field) {
    return field.getClientRects().length > 0 && getComputedStyle(field).visibility === "visible";
  }

  /**
   * Finds the delivery address, which is the billing address while the shipping fields are hidden.
   * Returns its street field, and a map from parts to fields. Returns null if the page shows no address.
   */
  function findAddress() {
    const candidates = [...document.querySelectorAll("input, select, textarea")]
      .filter((field) => !field.disabled && /^(text|search|tel|number|textarea|select-one)$/.test(field.type))
      .map((field) => ({ field, part: partOf(field), section: sectionOf(field) }))
      .filter(({ part }) => part);

    const streets = candidates.filter(({ field, part }) => STREETS.includes(part) && isShown(field));
    const streetIn = (section) => streets.find((street) => street.section === section);
    const street = streetIn("shipping") ?? streetIn("unmarked") ?? streetIn("billing");
    if (!street) return null;

    const fields = new Map([[street.part, street.field]]);
    for (const wanted of [street.section, "unmarked"]) {
      for (const { field, part, section } of candidates) {
        const belongs = section === wanted && field.form === street.field.form;
        if (belongs && !fields.has(part) && !STREETS.includes(part)) fields.set(part, field);
      }
    }
    return { street: street.field, fields };
  }

  // Filling it.

  function language() {
    return document.documentElement.lang || navigator.language;
  }

  /** A country's names in the page's language and in English. */
  function countryNames(code) {
    try {
      return [language(), "en"].map((locale) => new Intl.DisplayNames(locale, { type: "region" }).of(code));
    } catch {
      return [];
    }
  }

  /** What stands in the form in place of her name and street. */
  function placeholders(code) {
    return {
      name: ["Allod Customer"],
      "given-name": ["Allod"],
      "additional-name": [""],
      "family-name": ["Customer"],
      "street-address": [`Allod ${code}`],
      "address-line1": [`Allod ${code}`],
      "address-line2": [""],
      "address-line3": [""],
    };
  }

  /** The spellings that each part may take, the best first. The country leads, since it reshapes the form. */
  function spellingsOf({ code, town }) {
    if (!town) return placeholders(code);

    const { country, region, postcode, city } = town;
    const names = countryNames(country);
    return {
      country: [country, ...names],
      "country-name": [...names, country],
      ...placeholders(code),
      "address-level1": [region, `${country}-${region}`, region.replace(`${country}-`, "")],
      "address-level2": [city],
      "postal-code": [postcode],
    };
  }

  /** The value that a field needs for these spellings. It is undefined if a list has no such option. */
  function valueFor(field, spellings) {
    if (!(field instanceof HTMLSelectElement)) return spellings[0];

    const wanted = spellings.map(fold);
    const options = [...field.options].filter((option) => !option.disabled);
    const byCode = options.find((option) => wanted.includes(fold(option.value)));
    const byName = options.find((option) => wanted.includes(fold(option.text)));
    return (byCode ?? byName)?.value;
  }

  /** Sets a value as typing would. React and its like watch the element's own setter, so it uses the prototype's. */
  function setValue(field, value) {
    Object.getOwnPropertyDescriptor(Object.getPrototypeOf(field), "value").set.call(field, value);
    for (const type of ["input", "change", "focusout"]) {
      field.dispatchEvent(new Event(type, { bubbles: true }));
    }
  }

  /** Sets the fields that differ. Returns whether it changed one, and the parts that the form has no option for. */
  function fillOnce(fields, spellingsByPart) {
    const pass = { hasChanged: false, unmatched: [] };
    for (const [part, spellings] of Object.entries(spellingsByPart)) {
      const field = fields.get(part);
      if (!field) continue;

      const value = valueFor(field, spellings);
      if (value === undefined) {
        if (spellings[0] !== "") pass.unmatched.push(part);
        // The shop would price another country's order.
        if (COUNTRIES.includes(part) && spellings[0] !== "") break;
      } else if (fold(field.value) !== fold(value)) {
        setValue(field, value);
        pass.hasChanged = true;
        if (COUNTRIES.includes(part)) break;
      }
    }
    return pass;
  }

  /** The timer of the filling that is under way. */
  let filling = null;

  function stopFilling() {
    clearInterval(filling);
    filling = null;
  }

  /** Fills the form, and repeats that until all values have held. */
  function fill(answer) {
    const spellings = spellingsOf(answer);
    const startedAt = performance.now();
    let changedAt = startedAt;

    function step() {
      const address = findAddress();
      const pass = address && fillOnce(address.fields, spellings);
      const now = performance.now();
      if (!pass || pass.hasChanged) changedAt = now;

      const hasHeld = now - changedAt >= HOLD_MS;
      const isComplete = hasHeld && pass.unmatched.length === 0;
      // A list's options may still be on their way.
      if (!isComplete && now - startedAt < GIVE_UP_MS) return;

      stopFilling();
      if (isComplete) {
        say(answer.town ? "filled" : "addTown");
      } else if (pass?.unmatched.some((part) => COUNTRIES.includes(part))) {
        say("noCountry");
      } else {
        say("incomplete");
      }
    }

    stopFilling();
    setCurrentCode(answer.code, answer.town);
    say("filling");
    filling = setInterval(step, FILL_INTERVAL_MS);
    step();
  }

  /** Empties the fields that hold a code or its placeholders. The postcode goes too, as its end may be made up. */
  function removeCode({ street, fields }) {
    const filled = placeholders("");
    for (const [part, field] of fields) {
      const isPlaceholder = field.value !== "" && field.value === filled[part]?.[0];
      if (field === street || part === "postal-code" || isPlaceholder) setValue(field, "");
    }
  }

  // The code of this order. Any other code in the form is one that the shop or the browser has remembered.

  let current = null;

  function setCurrentCode(code, town) {
    current = code && { code, town, path: location.pathname };
    if (current) {
      store("sessionStorage", "current", current);
    } else {
      forget("sessionStorage", "current");
    }
  }

  /** Whether she is still at the form that she filled: she reloaded it, went back to it, or the shop sent it back. */
  function isSameVisit() {
    const type = performance.getEntriesByType("navigation")[0]?.type;
    const [referrer] = document.referrer.split("?");
    return type === "reload" || type === "back_forward" || referrer === location.origin + location.pathname;
  }

  /** Whether the page has just loaded without a code that its form had, and that she has not sent yet. */
  let mayHaveLostCode = false;

  /** Fills that code in again. Otherwise she would tap a second time, and lend twice for one order. */
  function restoreCode(address) {
    if (mayHaveLostCode && current && !filling && address.street.value === "") fill(current);
    mayHaveLostCode = false;
  }

  function onSubmit(event) {
    if (current && event.target === findAddress()?.street.form) {
      current.isSent = true;
      store("sessionStorage", "current", current);
    }
  }

  /** Whether she came back by the browser's history. Only she knows if she has placed the order meanwhile. */
  let hasGoneBack = performance.getEntriesByType("navigation")[0]?.type === "back_forward";

  function onPageShow({ persisted }) {
    if (!persisted) return;
    hasGoneBack = true;
    say(null);
  }

  /** What she types herself is never overwritten, or taken for a remembered code. */
  function onInput(event) {
    const isTyped = event.isTrusted && event.inputType && event.inputType !== "insertReplacementText";
    const isChosen = event.isTrusted && event.target instanceof HTMLSelectElement;
    const address = (isTyped || isChosen) && findAddress();
    if (!address || ![...address.fields.values()].includes(event.target)) return;

    if (filling) {
      stopFilling();
      say(null);
    }
    if (event.target === address.street) {
      setCurrentCode(parseCode(address.street.value));
      say(null);
    }
  }

  // The trip to Allod and back. Only an answer that has the trip's random state is taken.

  /** The fields beside the address that she may have filled before she left. */
  function contactFields() {
    const fields = findAddress()?.street.form?.querySelectorAll("[type=email], [type=tel], textarea") ?? [];
    return [...fields].filter((field) => (field.name || field.id) && !partOf(field));
  }

  /** Notes a trip in `storage`, and returns the link that begins it. */
  function beginTrip(storage, typed) {
    const bytes = crypto.getRandomValues(new Uint8Array(16));
    const state = [...bytes].map((byte) => byte.toString(16).padStart(2, "0")).join("");
    const isStored = store(storage, "trip", { state, from: location.href, typed });
    return isStored ? `${SHOP.link}&checkout=${state}` : SHOP.link;
  }

  function openApp() {
    const typed = contactFields().map((field) => [field.name || field.id, field.value]);
    location.assign(beginTrip("sessionStorage", typed));
  }

  /** An installed Allod answers in a new tab, which does not share this tab's `sessionStorage`. */
  function openInstalled(event) {
    event.currentTarget.href = `web+allod:${beginTrip("localStorage", [])}`;
  }

  /** Takes an answer out of the URL, keeps it if it is ours, and returns to the page that she left. */
  function receiveAnswer() {
    if (!location.hash.startsWith("#allod=")) return;
    const sent = new URLSearchParams(location.hash.slice(1));
    history.replaceState(history.state, "", location.pathname + location.search);

    const isOurs = (storage) => load(storage, "trip")?.state === sent.get("allod");
    const storage = ["sessionStorage", "localStorage"].find(isOurs);
    if (!storage) {
      if (sent.has("parcel")) say("notOurs");
      return;
    }

    const { from, typed } = load(storage, "trip");
    const value = (name) => sent.get(name) ?? "";
    const code = parseCode(value("parcel"));
    if (code) forget(storage, "trip");

    const town = Object.fromEntries(["country", "region", "postcode", "city"].map((name) => [name, value(name)]));
    store("sessionStorage", "answer", { code, town, typed, path: new URL(from).pathname });
    if (from !== location.href) location.replace(from);
  }

  /** Uses the answer that waits for this page, if there is one. Without a code, she came back to type her address. */
  function useAnswer() {
    const answer = load("sessionStorage", "answer");
    if (answer?.path !== location.pathname) return;
    forget("sessionStorage", "answer");

    const typed = new Map(answer.typed);
    for (const field of contactFields()) {
      const value = typed.get(field.name || field.id);
      if (value && field.value === "") setValue(field, value);
    }
    if (answer.code) fill(answer);
  }

  // What she sees. Styles are set as properties, which a strict Content-Security-Policy allows.

  const BUTTON_STYLE = {
    minHeight: "44px",
    padding: "0 1.2em",
    border: "1px solid #1c1c1c",
    borderRadius: "6px",
    font: "inherit",
    fontWeight: "600",
    cursor: "pointer",
  };
  const MAIN_BUTTON_STYLE = { ...BUTTON_STYLE, background: "#1c1c1c", color: "#fff", borderColor: "#fff" };
  const QUIET_BUTTON_STYLE = { ...BUTTON_STYLE, background: "#fff", color: "#1c1c1c" };
  const LINE_STYLE = { display: "block", margin: "0.6em 0 0" };
  const INPUT_STYLE = {
    boxSizing: "border-box",
    minHeight: "44px",
    maxWidth: "100%",
    padding: "0 0.6em",
    font: "inherit",
  };

  /** The elements of the box, once there is a form. */
  let view = null;
  /** The name of the text that says what has happened, if anything has. */
  let status = null;

  function text(name) {
    return TEXTS[/^fr\b/i.test(language()) ? "fr" : "en"][name];
  }

  function element(tag, properties, style, ...children) {
    const made = Object.assign(document.createElement(tag), properties);
    Object.assign(made.style, style);
    made.append(...children);
    return made;
  }

  function button(name, style, onclick) {
    return element("button", { type: "button", id: `allod-${name}`, onclick }, style, text(name));
  }

  /** An input that belongs to no form, so that it is never sent and Enter in it submits nothing. */
  function looseInput(properties, style) {
    const input = element("input", { type: "text", autocomplete: "off", ...properties }, { ...INPUT_STYLE, ...style });
    input.setAttribute("form", "allod-no-form");
    return input;
  }

  function drawQrCode() {
    const namespace = "http://www.w3.org/2000/svg";
    const squares = SHOP.qr.flatMap((row, y) => [...row].map((cell, x) => (cell === "#" ? `M${x} ${y}h1v1h-1z` : "")));
    const path = document.createElementNS(namespace, "path");
    path.setAttribute("d", squares.join(""));

    const svg = document.createElementNS(namespace, "svg");
    svg.setAttribute("viewBox", `0 0 ${SHOP.qr.length} ${SHOP.qr.length}`);
    svg.setAttribute("shape-rendering", "crispEdges");
    svg.setAttribute("role", "img");
    svg.setAttribute("aria-label", text("picture"));
    Object.assign(svg.style, LINE_STYLE, { width: "292px", maxWidth: "100%", background: "#fff", fill: "#000" });
    svg.append(path);
    return svg;
  }

  /** The field for a code that she reads from her phone. */
  function buildCodeField() {
    const mistake = element("span", { id: "allod-mistake" }, { ...LINE_STYLE, fontWeight: "600" });
    mistake.setAttribute("role", "alert");
    const input = looseInput(
      { id: "allod-code", placeholder: "XXXX-XXXX-XXXX", spellcheck: false, autocapitalize: "characters" },
      { width: "12em" },
    );
    input.setAttribute("aria-describedby", mistake.id);

    function useTypedCode() {
      const code = parseCode(input.value);
      mistake.textContent = code ? "" : text("mistyped");
      input.setAttribute("aria-invalid", String(!code));
      if (!code) {
        input.focus();
        return;
      }

      input.value = "";
      view.elsewhere.open = false;
      fill({ code });
      findAddress()?.fields.get("postal-code")?.focus();
    }

    input.onkeydown = (event) => {
      if (event.key !== "Enter") return;
      event.preventDefault();
      event.stopPropagation();
      useTypedCode();
    };
    const row = { display: "flex", flexWrap: "wrap", gap: "0.5em" };
    return [
      element("label", { htmlFor: input.id }, LINE_STYLE, text("code")),
      element("div", {}, row, input, button("fill", QUIET_BUTTON_STYLE, useTypedCode)),
      mistake,
    ];
  }

  /** The ways for an Allod that this browser's tab can't reach. */
  function buildElsewhere() {
    const link = looseInput({ id: "allod-link", readOnly: true, value: SHOP.link }, { width: "100%" });
    link.onfocus = () => link.select();
    const installed = { id: "allod-installed", href: `web+allod:${SHOP.link}`, onclick: openInstalled };

    return element(
      "details",
      { id: "allod-elsewhere" },
      LINE_STYLE,
      element("summary", {}, { display: "list-item", padding: "0.3em 0", cursor: "pointer" }, text("elsewhere")),
      element("p", {}, LINE_STYLE, text("scan")),
      drawQrCode(),
      ...buildCodeField(),
      element("label", { htmlFor: link.id }, LINE_STYLE, text("paste")),
      link,
      element("p", {}, LINE_STYLE, element("a", installed, {}, text("installed"))),
    );
  }

  function undo() {
    const address = findAddress();
    stopFilling();
    setCurrentCode(null);
    if (address) removeCode(address);
    say("undone");
    address?.street.focus();
  }

  function buildView() {
    const message = element("p", { id: "allod-status" }, { margin: "0", fontWeight: "600" });
    message.setAttribute("role", "status");
    const elsewhere = buildElsewhere();
    const lead = element("p", {}, LINE_STYLE, text("lead"));
    const offer = element("div", {}, {}, button("use", MAIN_BUTTON_STYLE, openApp), lead, elsewhere);
    const chosen = element("div", {}, {}, button("undo", QUIET_BUTTON_STYLE, undo));

    const frame = { margin: "0 0 1em", padding: "1em", border: "1px solid #8888", borderRadius: "8px" };
    const fullRow = { boxSizing: "border-box", width: "100%", gridColumn: "1 / -1" };
    const box = element("div", { id: "allod-checkout" }, { ...frame, ...fullRow }, message, offer, chosen);
    return { box, message, offer, chosen, elsewhere };
  }

  /** Puts the box into the shop's own place for it, or else above the element that holds the whole address. */
  function place({ street, fields }) {
    const ownPlace = document.querySelector("[data-allod]");
    if (ownPlace) {
      if (view.box.parentNode !== ownPlace) ownPlace.append(view.box);
      return;
    }

    let holder = street.parentElement;
    while (![...fields.values()].every((field) => holder.contains(field))) holder = holder.parentElement;
    if (holder.matches("tbody, tr")) holder = holder.closest("table");

    if (holder === document.body) {
      if (!view.box.isConnected) holder.prepend(view.box);
    } else if (view.box.nextElementSibling !== holder) {
      holder.before(view.box);
    }
  }

  function say(name) {
    status = name;
    render(findAddress());
  }

  function render(address) {
    if (!address) {
      view?.box.remove();
      return;
    }
    view ??= buildView();
    place(address);

    const code = parseCode(address.street.value);
    const hasCode = filling !== null || (code !== null && code === current?.code);
    const mayBeUsed = hasCode && hasGoneBack && current?.isSent;
    view.offer.hidden = hasCode && !mayBeUsed;
    view.chosen.hidden = !hasCode;

    const shown = mayBeUsed ? "sentBefore" : (status ?? (hasCode ? "filled" : ""));
    if (view.box.dataset.status !== shown) {
      view.box.dataset.status = shown;
      view.message.textContent = shown && text(shown);
      view.message.style.marginBottom = shown ? "0.6em" : "0";
      if (shown === "notOurs") view.elsewhere.open = true;
    }
  }

  /** Keeps the browser from sending a street in which she has mistyped a code. */
  function checkStreet(street) {
    if (STREET_WITH_CODE.test(street.value) && !parseCode(street.value)) {
      street.setCustomValidity(text("mistyped"));
    } else if (street.validationMessage === text("mistyped")) {
      street.setCustomValidity("");
    }
  }

  /** Follows the page, whose form may come, change and go at any time. */
  function look() {
    if (current && current.path !== location.pathname) {
      stopFilling();
      setCurrentCode(null);
      status = null;
    }

    const address = findAddress();
    if (address) {
      useAnswer();
      restoreCode(address);
      checkStreet(address.street);

      const code = STREET_WITH_CODE.test(address.street.value) && parseCode(address.street.value);
      if (code && code !== current?.code && !filling) {
        removeCode(address);
        status = "cleared";
      }
    }
    render(address);
  }

  function start() {
    look();
    setInterval(look, LOOK_INTERVAL_MS);
  }

  if (isSameVisit()) {
    current = load("sessionStorage", "current");
    mayHaveLostCode = !current?.isSent;
  } else {
    setCurrentCode(null);
  }
  receiveAnswer();
  addEventListener("hashchange", receiveAnswer);
  addEventListener("input", onInput, true);
  addEventListener("submit", onSubmit, true);
  addEventListener("pageshow", onPageShow);
  if (document.readyState === "loading") {
    addEventListener("DOMContentLoaded", start);
  } else {
    start();
  }
})();
