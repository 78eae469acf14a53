// Allod at a checkout. `allod checkout` wrote this file, and writes it again when the shop's code changes.
//
// The script adds a button to a page that has an address form. The customer lends her address in her own
// Allod, and comes back with a parcel code. The script fills in that code and her town, so the website never
// gets her name or street. It contacts nobody, and never submits the form. Once she has lent, it holds the
// form back for as long as the delivery address lacks her code.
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
      addRegion: "The form has your parcel code. Choose your region below before you order.",
      incomplete: "The form has your parcel code, but didn’t accept everything. Complete the address below.",
      missing: "The delivery address doesn’t have your parcel code, so your order can’t be sent yet.",
      again: "Fill in my code",
      noCountry: "This form doesn’t offer the country of the address that you chose, so nothing was filled in.",
      notOurs:
        "Nothing was filled in, because this browser didn’t ask Allod. " +
        "Allod shows your parcel code under Your orders. Type it below.",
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
      addRegion: "Le formulaire contient votre code colis. Choisissez votre région ci-dessous avant de commander.",
      incomplete: "Le formulaire contient votre code colis, mais n’a pas tout accepté. Complétez l’adresse ci-dessous.",
      missing: "L’adresse de livraison ne contient pas votre code colis. Votre commande ne peut pas encore partir.",
      again: "Remplir avec mon code",
      noCountry: "Ce formulaire ne propose pas le pays de l’adresse choisie. Rien n’a donc été rempli.",
      notOurs:
        "Rien n’a été rempli, car la demande ne vient pas de ce navigateur. " +
        "Allod affiche votre code colis sous Vos commandes. Saisissez-le ci-dessous.",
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
  // She may have the checkout open in several tabs.
  const TRIPS_MAX = 8;
  // A form may rebuild or reset its fields after the country changes, so values count once they have held.
  const HOLD_MS = 1000;
  // A list's options may still be on their way.
  const OPTIONS_MS = 3000;
  const GIVE_UP_MS = 10000;
  // A field that rewrites its value is left alone after this many attempts to restore it.
  const RESTORES_MAX = 5;
  const FILL_INTERVAL_MS = 100;
  // A page can set a field's value without any event, so the script looks again and again.
  const LOOK_INTERVAL_MS = 300;

  // A page may have the tag twice, from its theme and from the plugin.
  const STARTED = Symbol.for("allod.checkout");
  if (window[STARTED]) return;
  window[STARTED] = true;

  // Parcel codes: 11 characters of Crockford's Base32, and a check character (Luhn mod 32).

  const ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
  // A form may have made her add a house number.
  const STREET_WITH_CODE = /\ballod\s+(\w{4}-\w{4}-\w{4})\b/i;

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

  /** The right code in a street's text, or null. */
  function codeIn(street) {
    const [, code] = STREET_WITH_CODE.exec(street) ?? [];
    return code ? parseCode(code) : null;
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
    "house-number": /^(house|street)(number|no|nr)$/,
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

  /** The button that unfolds a hidden field, as in a form that shows a remembered address as a card. */
  function openerOf(field) {
    const openers = [...document.querySelectorAll("[aria-controls][aria-expanded=false]")].filter(isShown);
    return openers.find((opener) => document.getElementById(opener.getAttribute("aria-controls"))?.contains(field));
  }

  function unfold({ street }) {
    if (!isShown(street)) openerOf(street)?.click();
  }

  function controlsIn(parent) {
    return [...parent.querySelectorAll("input, select, textarea")].filter((field) => !field.disabled);
  }

  /**
   * Finds the addresses that the page shows or has folded, the one for the delivery first. That is the billing
   * address while the shipping fields are hidden. Each has its section, its street, and a map from parts to fields.
   */
  function findAddresses() {
    const candidates = controlsIn(document)
      .filter((field) => /^(text|search|tel|number|textarea|select-one)$/.test(field.type))
      .map((field) => ({ field, part: partOf(field), section: sectionOf(field) }))
      .filter(({ part }) => part);
    const isOffered = (field) => isShown(field) || openerOf(field);
    const streets = candidates.filter(({ field, part }) => STREETS.includes(part) && isOffered(field));

    const addresses = [];
    for (const own of ["shipping", "unmarked", "billing"]) {
      const street = streets.find(({ section }) => section === own);
      if (!street) continue;

      const fields = new Map([[street.part, street.field]]);
      for (const wanted of [own, "unmarked"]) {
        for (const { field, part, section } of candidates) {
          const belongs = section === wanted && field.form === street.field.form;
          if (belongs && !fields.has(part) && !STREETS.includes(part)) fields.set(part, field);
        }
      }
      addresses.push({ section: own, street: street.field, fields });
    }
    return addresses;
  }

  function findAddress() {
    return findAddresses()[0] ?? null;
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
      "house-number": ["1"],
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
    if (spellings[0] === "") return undefined;

    const options = [...field.options].filter((option) => !option.disabled && option.value !== "");
    const find = (textOf, plain) => options.find((option) => spellings.map(plain).includes(plain(textOf(option))));
    const bare = (name) => fold(name.replace(/^co\.? |\b(county|province|prefecture|state)\b( of\b)?/gi, ""));
    const found = find(({ value }) => value, fold) ?? find(({ text }) => text, fold) ?? find(({ text }) => text, bare);
    return found?.value;
  }

  function isRequired(field) {
    const isMarked = field.required || field.getAttribute("aria-required") === "true";
    // A list whose empty option can't be chosen needs another.
    return isMarked || field.closest(".validate-required") || field.querySelector("option[value='']:disabled");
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
        if (spellings[0] === "" && !isRequired(field) && field.value === "") continue;
        pass.unmatched.push(part);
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

  /** What the form had before her trip, by `keyOf`, without the fields that she has changed since. */
  let restoring = new Map();

  /** Gives fields and boxes those values. Returns whether it changed one. */
  function restoreOnce(attempts) {
    let hasChanged = false;
    for (const field of controlsIn(document)) {
      const key = keyOf(field);
      const attempt = attempts.get(key) ?? 0;
      if (!restoring.has(key) || attempt >= RESTORES_MAX) continue;

      const value = restoring.get(key);
      if (field.type === "checkbox" ? field.checked === value : field.value === value) continue;
      if (field.type === "checkbox") {
        field.click();
      } else {
        setValue(field, value);
      }
      attempts.set(key, attempt + 1);
      hasChanged = true;
    }
    return hasChanged;
  }

  /** Says what is left for her to do once the values have held. A region that is not hers is emptied. */
  function outcomeOf({ fields }, { town }, unmatched) {
    if (!town) return "addTown";
    if (town.country !== "" && unmatched.some((part) => COUNTRIES.includes(part))) return "noCountry";

    const region = fields.get("address-level1");
    if (unmatched.includes("address-level1")) setValue(region, "");
    const isLacking = (field) => field.value === "" && isRequired(field) && field.parentElement.offsetParent;
    if (region && (isLacking(region) || (unmatched.includes("address-level1") && region.value !== ""))) {
      return "addRegion";
    }
    const isWhole = unmatched.every((part) => part === "address-level1") && ![...fields.values()].some(isLacking);
    return isWhole ? "filled" : "incomplete";
  }

  /** The timer of the filling that is under way. */
  let filling = null;

  function stopFilling() {
    clearInterval(filling);
    filling = null;
  }

  /**
   * Restores what was `saved`, fills the code into the delivery address, and repeats both until all values have held.
   * With a `section`, it fills no other: her billing address must not get the code of a gift.
   */
  function fill(answer) {
    const spellings = answer.code ? spellingsOf(answer) : {};
    const attempts = new Map();
    restoring = new Map(answer.saved);
    const startedAt = performance.now();
    let changedAt = startedAt;

    function step() {
      const hasRestored = restoreOnce(attempts);
      const found = findAddress();
      const address = found?.section === (answer.section ?? found?.section) ? found : null;
      if (address && answer.code) unfold(address);
      const pass = address && fillOnce(address.fields, spellings);
      const now = performance.now();
      if (!pass || pass.hasChanged || hasRestored) changedAt = now;

      const hasHeld = now - changedAt >= (pass?.unmatched.length ? OPTIONS_MS : HOLD_MS);
      if (!hasHeld && now - startedAt < GIVE_UP_MS) return;

      stopFilling();
      if (answer.code) say(address ? outcomeOf(address, answer, pass.unmatched) : "missing");
    }

    stopFilling();
    setCurrentCode(answer.code, answer.town);
    filling = setInterval(step, FILL_INTERVAL_MS);
    say(answer.code ? "filling" : null);
    step();
  }

  /** Empties the fields that hold a code or its placeholders. The postcode goes too, as its end may be made up. */
  function removeCode(address) {
    unfold(address);
    const { street, fields } = address;
    const filled = placeholders("");
    for (const [part, field] of fields) {
      const isPlaceholder = field.value !== "" && field.value === filled[part]?.[0];
      if (field === street || part === "postal-code" || isPlaceholder) setValue(field, "");
    }
  }

  // The code of this order. Any other code in the form is one that the shop or the browser has remembered.

  let current = null;

  function setCurrentCode(code, town) {
    current = code && { code, town, path: location.pathname, typedParts: [] };
    if (current) {
      store("sessionStorage", "current", current);
    } else {
      forget("sessionStorage", "current");
    }
  }

  /** Whether she is still at the form that she filled: she reloaded it, went back to it, or the shop sent it back. */
  function isSameVisit() {
    const type = performance.getEntriesByType("navigation")[0]?.type;
    return type === "reload" || type === "back_forward" || document.referrer === location.href.split("#")[0];
  }

  let isFirstLook = true;

  /**
   * Fills in again a code that the page has lost by loading, unless she has sent it. Otherwise she would tap a second
   * time, and lend twice for one order.
   */
  function restoreCode(address) {
    const isLost = isFirstLook && !filling && lacksCode(address);
    isFirstLook = false;
    if (isLost && current.isSent) {
      setCurrentCode(null);
    } else if (isLost && address.street.value === "") {
      fill(current);
    }
  }

  /** Keeps her name out of an address that has her code. A shop may put it back from her account at any load. */
  function keepPlaceholders({ fields }) {
    const isOurs = ([part]) => !STREETS.includes(part) && !current.typedParts.includes(part);
    fillOnce(fields, Object.fromEntries(Object.entries(placeholders(current.code)).filter(isOurs)));
  }

  /** Whether she has lent for this order, and it would go out without her code. */
  function lacksCode(address) {
    if (!current) return false;
    // A form in steps hides an address that is complete.
    return address ? codeIn(address.street.value) !== current.code : ["filling", "missing"].includes(status);
  }

  /** WooCommerce's block checkout orders by a click, and submits no form. */
  const ORDER_BUTTON = ".wc-block-components-checkout-place-order-button";

  /** Holds back an order that lacks her code, and notes one that has it. */
  function onOrder(event) {
    const hasStreet = (form) => controlsIn(form).some((field) => STREETS.includes(partOf(field)));
    const isOrder = event.type === "submit" ? hasStreet(event.target) : event.target.closest?.(ORDER_BUTTON);
    if (!isOrder) return;

    // A remembered code, or an answer, may have come since the last look.
    look();
    if (!current) return;
    if (lacksCode(findAddress())) {
      event.preventDefault();
      event.stopImmediatePropagation();
      view?.box.scrollIntoView({ block: "center" });
    } else {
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
    if (!isTyped && !isChosen) return;

    restoring.delete(keyOf(event.target));
    const address = findAddress();
    const [part] = [...(address?.fields ?? [])].find(([, field]) => field === event.target) ?? [];
    if (!part) return;

    if (current && !current.typedParts.includes(part)) {
      current.typedParts.push(part);
      store("sessionStorage", "current", current);
    }
    stopFilling();
    if (event.target === address.street) {
      const code = codeIn(address.street.value) ?? parseCode(address.street.value);
      if (code !== current?.code) setCurrentCode(code);
    }
    say(null);
  }

  // The trip to Allod and back. Only an answer that has the trip's random state is taken.
  //
  // An installed Allod answers in another window, which shares `localStorage` alone. So that has the trip, and
  // `sessionStorage` has only what she had typed.

  function keyOf(field) {
    return `${field.name || field.id} ${field.type === "checkbox" ? field.value : ""}`;
  }

  /** The boxes of the address's form, and what it holds beside that address. Nothing of a card or a password. */
  function readForm(address) {
    const own = [address, ...findAddresses().filter(({ street }) => codeIn(street.value))];
    const isOwn = (field) => own.some(({ fields }) => [...fields.values()].includes(field));
    const isSecret = (field) => /cc-|card|cvc|cvv|iban|password/i.test(`${autocompleteOf(field)} ${keyOf(field)}`);
    const others = controlsIn(address.street.form ?? document).filter(
      (field) => (field.name || field.id) && !view.box.contains(field) && !isOwn(field) && !isSecret(field),
    );

    const isText = (field) => /^(text|email|tel|textarea|select-one)$/.test(field.type);
    return {
      boxes: others.filter((field) => field.type === "checkbox").map((field) => [keyOf(field), field.checked]),
      typed: others.filter((field) => isText(field) && field.value).map((field) => [keyOf(field), field.value]),
    };
  }

  /** Notes a trip, and returns the link that begins it. */
  function beginTrip() {
    const bytes = crypto.getRandomValues(new Uint8Array(16));
    const state = [...bytes].map((byte) => byte.toString(16).padStart(2, "0")).join("");
    const address = findAddress();
    const { boxes, typed } = readForm(address);

    const earlier = load("localStorage", "trips") ?? [];
    const trip = { state, from: location.href, section: address.section, boxes };
    const isStored = store("localStorage", "trips", [trip, ...earlier].slice(0, TRIPS_MAX));
    store("sessionStorage", "typed", { state, typed });
    return isStored ? `${SHOP.link}&checkout=${state}` : SHOP.link;
  }

  function openApp() {
    location.assign(beginTrip());
  }

  function openInstalled(event) {
    event.currentTarget.href = `web+allod:${beginTrip()}`;
  }

  /** Takes an answer out of the URL, keeps it if it is ours, and returns to the page that she left. */
  function receiveAnswer() {
    if (!location.hash.startsWith("#allod=")) return;
    const sent = new URLSearchParams(location.hash.slice(1));
    history.replaceState(history.state, "", location.pathname + location.search);

    const trips = load("localStorage", "trips") ?? [];
    const trip = trips.find(({ state }) => state === sent.get("allod"));
    if (!trip) {
      if (sent.has("parcel")) say("notOurs");
      return;
    }

    const value = (name) => sent.get(name) ?? "";
    const code = parseCode(value("parcel"));
    const others = trips.filter((other) => other !== trip);
    if (code) store("localStorage", "trips", others);

    const kept = load("sessionStorage", "typed");
    forget("sessionStorage", "typed");
    const saved = [...trip.boxes, ...(kept?.state === trip.state ? kept.typed : [])];
    const town = Object.fromEntries(["country", "region", "postcode", "city"].map((name) => [name, value(name)]));
    store("sessionStorage", "answer", { code, town, saved, section: trip.section, path: new URL(trip.from).pathname });
    isLeaving = trip.from.split("#")[0] !== location.href;
    if (trip.from !== location.href) location.replace(trip.from);
  }

  /** Whether the page that she left is being loaded. This one may have the same path, and must not take the answer. */
  let isLeaving = false;

  /** Uses the answer that waits for this page, if there is one. Without a code, she came back to type her address. */
  function useAnswer() {
    const answer = load("sessionStorage", "answer");
    if (isLeaving || answer?.path !== location.pathname) return;
    forget("sessionStorage", "answer");
    fill(answer);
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
    stopFilling();
    setCurrentCode(null);
    findAddresses().filter(({ street }) => codeIn(street.value)).forEach(removeCode);
    say("undone");
    findAddress()?.street.focus();
  }

  function buildView() {
    const message = element("p", { id: "allod-status" }, { margin: "0", fontWeight: "600" });
    message.setAttribute("role", "status");
    const elsewhere = buildElsewhere();
    const lead = element("p", {}, LINE_STYLE, text("lead"));
    const offer = element("div", {}, {}, button("use", MAIN_BUTTON_STYLE, openApp), lead, elsewhere);
    const again = button("again", { ...MAIN_BUTTON_STYLE, margin: "0 0.5em 0.5em 0" }, () => fill(current));
    const retry = element("span", {}, {}, again);
    const chosen = element("div", {}, {}, retry, button("undo", QUIET_BUTTON_STYLE, undo));

    const frame = { margin: "0 0 1em", padding: "1em", border: "1px solid #8888", borderRadius: "8px" };
    const fullRow = { boxSizing: "border-box", width: "100%", gridColumn: "1 / -1" };
    const box = element("div", { id: "allod-checkout" }, { ...frame, ...fullRow }, message, offer, chosen);
    return { box, message, offer, chosen, retry, elsewhere };
  }

  /** Puts the box into the shop's own place for it, or else above the element that holds the whole address. */
  function place(address) {
    const ownPlace = document.querySelector("[data-allod]");
    if (ownPlace) {
      if (view.box.parentNode !== ownPlace) ownPlace.append(view.box);
      return;
    }
    if (!address) {
      if (!isShown(view.box)) (document.querySelector("main") ?? document.body).prepend(view.box);
      return;
    }

    const { street, fields } = address;
    const parts = [...fields.values(), openerOf(street) ?? street];
    let holder = street.parentElement;
    while (!parts.every((part) => holder.contains(part))) holder = holder.parentElement;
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
    const isHeldBack = !filling && lacksCode(address);
    if (!address && !isHeldBack) {
      view?.box.remove();
      return;
    }
    view ??= buildView();
    place(address);

    const mayBeUsed = current?.isSent && hasGoneBack && !isHeldBack;
    view.offer.hidden = Boolean(current) && !mayBeUsed;
    view.chosen.hidden = !current;
    view.retry.hidden = !isHeldBack || status === "noCountry";

    let shown = status ?? (current ? "filled" : "");
    if (mayBeUsed) shown = "sentBefore";
    if (isHeldBack && status !== "noCountry") shown = "missing";
    if (!isHeldBack && status === "missing") shown = "filled";
    if (view.box.dataset.status !== shown) {
      view.box.dataset.status = shown;
      view.message.textContent = shown && text(shown);
      view.message.style.marginBottom = shown ? "0.6em" : "0";
      if (shown === "notOurs") view.elsewhere.open = true;
    }
  }

  /** Keeps the browser from sending a street in which she has mistyped a code. */
  function checkStreet(street) {
    if (STREET_WITH_CODE.test(street.value) && !codeIn(street.value)) {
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

    useAnswer();
    const addresses = findAddresses();
    if (addresses[0]) {
      restoreCode(addresses[0]);
      checkStreet(addresses[0].street);
    }

    for (const address of addresses) {
      const code = codeIn(address.street.value);
      if (code && code === current?.code && !filling) keepPlaceholders(address);
      // The filling replaces an old code in the delivery address.
      if (!code || code === current?.code || (filling && current)) continue;
      removeCode(address);
      if (!current) status = "cleared";
    }
    render(findAddress());
  }

  function start() {
    look();
    setInterval(look, LOOK_INTERVAL_MS);
  }

  if (isSameVisit()) {
    current = load("sessionStorage", "current");
    // An earlier version of this script may have stored it.
    if (current) current.typedParts ??= [];
  } else {
    setCurrentCode(null);
  }
  receiveAnswer();
  addEventListener("hashchange", receiveAnswer);
  addEventListener("input", onInput, true);
  addEventListener("submit", onOrder, true);
  addEventListener("click", onOrder, true);
  addEventListener("pageshow", onPageShow);
  if (document.readyState === "loading") {
    addEventListener("DOMContentLoaded", start);
  } else {
    start();
  }
})();
