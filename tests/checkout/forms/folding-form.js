// A checkout with the habits of WooCommerce's two:
// - It remembers the billing address of the last order, and folds that into a card.
// - After a reload its box is unticked, and its shipping fields are hidden and empty.
// - Ireland needs a county from a list.
// `localStorage.orders` has what it has sent.
"use strict";

const FIELDS = ["first_name", "last_name", "address_1", "postcode", "city"];
const OPTIONS = {
  country: [["FR", "France"], ["IE", "Ireland"]],
  state: [["", "Choose"], ["CO", "Cork"], ["D", "Dublin"]],
};

const [form, card, edit, gift] = ["order", "card", "edit", "gift"].map((id) => document.getElementById(id));
const orders = JSON.parse(localStorage.orders ?? "[]");

for (const section of ["billing", "shipping"]) {
  const holder = document.getElementById(section);
  for (const name of [...FIELDS, ...Object.keys(OPTIONS)]) {
    const field = document.createElement(OPTIONS[name] ? "select" : "input");
    field.append(...(OPTIONS[name] ?? []).map(([value, text]) => new Option(text, value)));
    field.name = `${section}_${name}`;
    if (section === "billing" && orders.length > 0) field.value = orders.at(-1)[field.name];
    holder.append(field);
  }
  holder.onchange = () => (form[`${section}_state`].required = form[`${section}_country`].value === "IE");
}

function fold(isFolded) {
  document.getElementById("billing").style.visibility = isFolded ? "hidden" : "visible";
  card.textContent = isFolded ? form.billing_address_1.value : "";
  edit.hidden = !isFolded;
  edit.ariaExpanded = String(!isFolded);
}

fold(orders.length > 0);
edit.onclick = () => fold(false);
gift.onchange = () => (document.getElementById("shipping").hidden = !gift.checked);
form.onsubmit = (event) => {
  event.preventDefault();
  orders.push(Object.fromEntries(new FormData(form)));
  localStorage.orders = JSON.stringify(orders);
};
