// The demo has neither a phone's app nor an installed Allod, so both ways to Allod lead to Ana's page.

function onAnasPage(link) {
  const query = new URLSearchParams({ launched: "true", link });
  return `${document.documentElement.dataset.allodPage}?${query}`;
}

if (location.pathname === "/app") location.replace(onAnasPage(location.href));

document.addEventListener("click", (event) => {
  const link = event.target.closest("a[href^='web+allod:']");
  if (!link) return;
  event.preventDefault();
  location.assign(onAnasPage(link.href));
});
