//! Removes the links and forms that a role can't use from a screen's HTML, so that no screen has to
//! know about roles.
//!
//! This is a convenience and not a defence, since the routes are checked anyway. Texts in our
//! markup are escaped, so only our own tags are found.

use allod_protocol::sharing::staff::Role;
use axum::http::Method;

use super::roles;
use crate::framework::shards::SHARD_PREFIX;

/// An element that was found in a screen's HTML.
struct Element<'s> {
    /// All HTML before the element.
    before: &'s str,
    /// The opening tag, without its `>`.
    tag: &'s str,
    content: &'s str,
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
        self.tag.contains(" class=") || is_in_navigation || self.before.ends_with("<p>")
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
    let html = replace_elements(&html, "a", |link| {
        let replacement = if link.is_control() { "" } else { link.content };
        is_forbidden(link, " href=\"").then_some(replacement)
    });

    // Containers that are empty now go too.
    let html = replace_elements(&html, "details", |details| {
        details.content.ends_with("</summary>").then_some("")
    });
    html.replace("<li></li>", "")
        .replace("<p></p>", "")
        .replace("<div class=\"actions\"></div>", "")
}

/// Finds the route that serves a path. As in the router, a literal segment wins over a variable
/// one.
fn find_route<'r>(routes: &'r [String], path: &str) -> Option<&'r str> {
    let path = without_shard_prefix(path).unwrap_or(path);
    routes
        .iter()
        .filter(|route| route_matches(route, path))
        .min_by_key(|route| route.matches('{').count())
        .map(String::as_str)
}

fn without_shard_prefix(path: &str) -> Option<&str> {
    let rest = path.strip_prefix(SHARD_PREFIX)?;
    Some(&rest[rest.find('/')?..])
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
            && let Some((element, _)) = rest.split_once(&closing)
            && let Some((tag, content)) = element.split_once('>')
            && let Some(replacement) = replacement_for(&Element {
                before,
                tag,
                content,
            })
        {
            output.push_str(&html[copied_until..start]);
            output.push_str(replacement);
            copied_until = start + element.len() + closing.len();
        }
    }
    output + &html[copied_until..]
}
