//! Takes the links and forms that a role can't use out of a screen, so that no screen has to know
//! about roles.
//!
//! This is a courtesy, and no defence. Texts in our markup are escaped, so only our own tags are
//! found.

use allod_protocol::sharing::staff::Role;
use axum::http::Method;

use super::roles;
use crate::framework::shards::PREFIX;

/// The screen as this role is offered it. `routes` are the declared paths of all screens.
pub fn only_for(role: Role, routes: &[String], screen: &str) -> String {
    let is_forbidden = |tag: &str, attribute: &str| {
        let method = if tag.contains(" method=\"post\"") {
            Method::POST
        } else {
            Method::GET
        };
        let address = tag
            .split_once(attribute)
            .and_then(|(_, rest)| rest.split(['"', '?', '#']).next());
        address
            .and_then(|path| route_of(routes, path))
            .is_some_and(|route| !roles::allows(role, &method, route))
    };

    let screen = replaced(screen, "form", |_, tag, _| {
        is_forbidden(tag, " action=\"").then_some("")
    });
    let screen = replaced(&screen, "a", |before, tag, text| {
        let is_in_navigation = before.rfind("<nav") > before.rfind("</nav>");
        let is_control = tag.contains(" class=") || is_in_navigation || before.ends_with("<p>");
        // A name within a sentence or a list stays, as plain text.
        is_forbidden(tag, " href=\"").then_some(if is_control { "" } else { text })
    });
    let screen = replaced(&screen, "details", |_, _, inside| {
        inside.ends_with("</summary>").then_some("")
    });
    screen
        .replace("<li></li>", "")
        .replace("<p></p>", "")
        .replace("<div class=\"actions\"></div>", "")
}

/// The route that serves a path. As in the router, a literal segment wins over a variable one.
fn route_of<'r>(routes: &'r [String], path: &str) -> Option<&'r str> {
    let path = path
        .strip_prefix(PREFIX)
        .and_then(|rest| rest.find('/').map(|at| &rest[at..]))
        .unwrap_or(path);
    let fits = |route: &&String| {
        route.split('/').count() == path.split('/').count()
            && route
                .split('/')
                .zip(path.split('/'))
                .all(|(wanted, given)| wanted == given || wanted.starts_with('{'))
    };
    routes
        .iter()
        .filter(fits)
        .min_by_key(|route| route.matches('{').count())
        .map(String::as_str)
}

/// Replaces elements of one name. `instead` gets what stands before one, its opening tag and its
/// content.
fn replaced<'s>(
    screen: &'s str,
    name: &str,
    instead: impl Fn(&str, &str, &'s str) -> Option<&'s str>,
) -> String {
    let opening = format!("<{name}");
    let closing = format!("</{name}>");
    let mut kept = String::new();
    let mut copied = 0;
    for (start, _) in screen.match_indices(&opening) {
        let rest = &screen[start..];
        let element = rest
            .split_once(&closing)
            .and_then(|(element, _)| element.split_once('>'));
        if start >= copied
            && rest[opening.len()..].starts_with([' ', '>'])
            && let Some((tag, content)) = element
            && let Some(new) = instead(&screen[..start], tag, content)
        {
            kept.extend([&screen[copied..start], new]);
            copied = start + tag.len() + 1 + content.len() + closing.len();
        }
    }
    kept + &screen[copied..]
}
