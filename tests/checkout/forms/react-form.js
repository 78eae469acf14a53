// A checkout with the habits that make a form hard to fill:
// - It appears late, and remembers its values from one visit to the next.
// - Soon after the country changes, it rebuilds the address without postcode and town, and gets the regions.
// - Its shipping fields are hidden unless the query has `shipping`.
// - The region has no `autocomplete`.
// `window.order` has what React would send.
const { createElement: h, useEffect, useState } = React;

const REGIONS = { FR: [], US: [["CA", "California"], ["NY", "New York"]], CA: [["QC", "Québec"]] };
const FIELDS = [
  ["first_name", "given-name"],
  ["last_name", "family-name"],
  ["address_1", "address-line1"],
  ["postcode", "postal-code"],
  ["city", "address-level2"],
];

function Address({ section, values, change, hidden }) {
  const country = values[`${section}_country`] ?? "FR";
  const [loaded, setLoaded] = useState(country);
  useEffect(() => {
    if (country === loaded) return undefined;
    const timer = setTimeout(() => {
      change({ [`${section}_postcode`]: "", [`${section}_city`]: "", [`${section}_state`]: "" });
      setLoaded(country);
    }, 400);
    return () => clearTimeout(timer);
  }, [country]);

  const control = (field, more) => {
    const name = `${section}_${field}`;
    const onChange = (event) => change({ [name]: event.target.value });
    return { key: name, name, value: values[name] ?? "", onChange, ...more };
  };
  const options = (pairs) => pairs.map(([value, text]) => h("option", { key: value, value }, text));
  const countries = Object.keys(REGIONS).map((code) => [code, code]);

  return h(
    "fieldset",
    { key: loaded, hidden },
    FIELDS.map(([field, part]) => h("input", control(field, { autoComplete: `${section} ${part}` }))),
    h("select", control("country", { autoComplete: `${section} country`, value: country }), options(countries)),
    REGIONS[loaded].length > 0 && h("select", control("state"), options([["", "Choose"], ...REGIONS[loaded]])),
  );
}

function Checkout() {
  const [values, setValues] = useState(JSON.parse(localStorage.remembered ?? "{}"));
  const change = (changed) => setValues((earlier) => ({ ...earlier, ...changed }));
  useEffect(() => {
    window.order = values;
    localStorage.remembered = JSON.stringify(values);
  });

  return h(
    "form",
    { id: "order" },
    h(Address, { section: "billing", values, change }),
    h(Address, { section: "shipping", values, change, hidden: !location.search.includes("shipping") }),
  );
}

setTimeout(() => ReactDOM.createRoot(document.getElementById("root")).render(h(Checkout)), 500);
