//! Removes the links and forms that a role can't use from a screen's HTML, so that no screen has to
//! know about roles.
//!
//! This is a convenience and not a defence, since the routes are checked anyway. Texts in our
//! markup are escaped, so only our own tags are found.

use allod_protocol::back_office::staff::Role;
use axum::http::Method;

use super::roles;

/// The containers that are removed once they are empty, each by its name and its opening tag without
/// the `>`.
const CONTAINERS: [(&str, &str); 9] = [
    ("li", "<li"),
    ("p", "<p"),
    ("p", "<p class=\"hint\""),
    ("div", "<div"),
    ("div", "<div class=\"part\""),
    ("div", "<div class=\"actions\""),
    ("footer", "<footer"),
    ("ul", "<ul class=\"rows\""),
    ("span", "<span class=\"hint\""),
];

/// An element that was found in a screen's HTML.
struct Element<'s> {
    /// All HTML before the element.
    before: &'s str,
    /// The opening tag, without its `>`.
    tag: &'s str,
    content: &'s str,
    /// All HTML after the element.
    after: &'s str,
}

impl Element<'_> {
    /// The path in the attribute that starts with `prefix`, such as ` href="`.
    fn target_path(&self, prefix: &str) -> Option<&str> {
        let (_, rest) = self.tag.split_once(prefix)?;
        rest.split(['"', '?', '#']).next()
    }

    fn method(&self) -> Method {
        if self.tag.contains(" method=\"post\"") {
            Method::POST
        } else {
            Method::GET
        }
    }

    /// Whether this link is a button or stands alone, unlike a name within a sentence or a list.
    fn is_control(&self) -> bool {
        let is_in_navigation = self.before.rfind("<nav") > self.before.rfind("</nav>");
        let fills_paragraph = self.after.starts_with("</p>")
            && (self.before.ends_with("<p>") || self.before.ends_with("<p class=\"hint\">"));
        let is_in_footer = self.before.ends_with("<footer>") || self.after.starts_with("</footer>");
        let has_icon = self.content.contains("<svg");
        self.tag.contains(" class=")
            || has_icon
            || is_in_navigation
            || fills_paragraph
            || is_in_footer
    }

    /// Whether nothing follows this element's title, which is an element called `title_name`.
    fn has_only_title(&self, title_name: &str) -> bool {
        self.content
            .split_once(&format!("</{title_name}>"))
            .map_or(self.content, |(_, rest)| rest)
            .is_empty()
    }
}

/// Returns a screen's HTML without the links and forms that this role may not use. `routes` are the
/// declared paths of all screens.
pub fn remove_forbidden_controls(role: Role, routes: &[String], html: &str) -> String {
    let is_forbidden = |element: &Element, attribute: &str| {
        element
            .target_path(attribute)
            .and_then(|path| find_route(routes, path))
            .is_some_and(|route| !roles::allows(role, &element.method(), route))
    };

    let html = replace_elements(html, "form", |form| {
        is_forbidden(form, " action=\"").then_some("")
    });
    let mut html = replace_elements(&html, "a", |link| {
        let replacement = if link.is_control() { "" } else { link.content };
        is_forbidden(link, " href=\"").then_some(replacement)
    });

    // A container may hold nothing but another empty one, so this repeats until nothing is left.
    loop {
        let shorter = remove_empty_containers(&html);
        if shorter.len() == html.len() {
            return html;
        }
        html = shorter;
    }
}

/// Removes empty lists and tabs, and the menus, disclosures and cards that have only a title.
fn remove_empty_containers(html: &str) -> String {
    let mut html = html.to_owned();
    for (name, tag) in CONTAINERS {
        html = html.replace(&format!("{tag}></{name}>"), "");
    }

    let html = replace_elements(&html, "nav", |tabs| tabs.content.is_empty().then_some(""));
    let html = replace_elements(&html, "details", |details| {
        details.has_only_title("summary").then_some("")
    });
    replace_elements(&html, "section", |card| {
        card.has_only_title("header").then_some("")
    })
}

/// Finds the route that serves a path. As in the router, a literal segment wins over a variable
/// one.
fn find_route<'r>(routes: &'r [String], path: &str) -> Option<&'r str> {
    routes
        .iter()
        .filter(|route| route_matches(route, path))
        .min_by_key(|route| route.matches('{').count())
        .map(String::as_str)
}

/// Whether a path fits a declared route, in which a segment such as `{id}` stands for any.
fn route_matches(route: &str, path: &str) -> bool {
    if route.split('/').count() != path.split('/').count() {
        return false;
    }
    route
        .split('/')
        .zip(path.split('/'))
        .all(|(pattern, segment)| pattern == segment || pattern.starts_with('{'))
}

/// Replaces each element called `name` by what `replacement_for` returns, and leaves it if that is
/// `None`.
fn replace_elements<'s>(
    html: &'s str,
    name: &str,
    replacement_for: impl Fn(&Element<'s>) -> Option<&'s str>,
) -> String {
    let opening = format!("<{name}");
    let closing = format!("</{name}>");
    let mut output = String::new();
    let mut copied_until = 0;

    for (start, _) in html.match_indices(&opening) {
        let (before, rest) = html.split_at(start);
        // `<a` also begins `<aside`.
        let is_whole_name = rest[opening.len()..].starts_with([' ', '>']);
        if start >= copied_until
            && is_whole_name
            && let Some((element, after)) = rest.split_once(&closing)
            && let Some((tag, content)) = element.split_once('>')
            && let Some(replacement) = replacement_for(&Element {
                before,
                tag,
                content,
                after,
            })
        {
            output.push_str(&html[copied_until..start]);
            output.push_str(replacement);
            copied_until = start + element.len() + closing.len();
        }
    }
    output + &html[copied_until..]
}

#[cfg(test)]
mod tests {
    use allod_protocol::back_office::staff::Role;

    use super::remove_forbidden_controls;

    #[test]
    fn a_forbidden_button_goes_and_a_forbidden_name_stays_as_text() {
        assert_eq!(filtered(r#"<a class="button" href="/staff">Add</a>"#), "");
        assert_eq!(filtered(r#"<p><a href="/staff">Add</a></p>"#), "");
        assert_eq!(
            filtered(r#"<span class="name"><a href="/staff?by=Sam">Sam</a></span>"#),
            r#"<span class="name">Sam</span>"#
        );
        assert_eq!(
            filtered(r#"<p><a href="/staff">Sam</a> looked.</p>"#),
            "<p>Sam looked.</p>"
        );
    }

    #[test]
    fn menus_tabs_and_cards_go_with_their_last_control() {
        let tabs = r#"<nav class="local"><a href="/staff">Employees</a></nav>"#;
        let card = format!(
            r#"<section class="card"><header><h2>A</h2></header>{}{}</section>"#,
            r#"<details class="fold"><summary>B</summary><form method="post" action="/staff"></form></details>"#,
            r#"<footer><a href="/staff">See all</a></footer>"#
        );

        assert_eq!(
            filtered(&format!(r#"<div class="actions">{FORBIDDEN_MENU}</div>"#)),
            ""
        );
        assert_eq!(filtered(tabs), "");
        assert_eq!(filtered(&card), "");
    }

    #[test]
    fn a_disclosure_keeps_its_text_when_a_menu_in_it_goes() {
        let fold =
            |content: &str| format!("<details><summary>A</summary><p>B</p>{content}</details>");
        assert_eq!(filtered(&fold(FORBIDDEN_MENU)), fold(""));
    }

    #[test]
    fn what_the_role_may_use_stays() {
        let card = r#"<section class="card"><p><a class="item" href="/customers/c-1">Ana</a></p></section>"#;
        assert_eq!(filtered(card), card);
    }

    const FORBIDDEN_MENU: &str = r#"<details class="more"><summary>More</summary><div><a class="item" href="/staff">Add</a></div></details>"#;

    /// Returns what an employee who only looks gets of this HTML.
    fn filtered(html: &str) -> String {
        let routes = ["/staff", "/customers/{id}"].map(str::to_owned);
        remove_forbidden_controls(Role::View, &routes, html)
    }
}
