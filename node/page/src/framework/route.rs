//! Routes addresses to the functions of screens.
//!
//! All screens share one axum handler, because axum compiles a tower of services for each. The
//! function takes a [`PageContext`], then optionally a `String` with the path's parameters joined
//! by `/`, then optionally [`FormData`].

use std::{sync::Arc, time::Duration};

use allod_api::ListLabels;
use axum::{
    Router,
    extract::{DefaultBodyLimit, RawPathParams},
    response::{IntoResponse, Response},
    routing::{MethodFilter, MethodRouter, on},
};
use futures::{FutureExt, future::BoxFuture};

use super::{
    Locale, Page, context::PageContext, form_data::FormData, frame::go,
    places::instead_for_a_company,
};

/// A screen does without the labels if the node is too busy to give them.
const LABELS_AWAITED: Duration = Duration::from_secs(1);

type Erased =
    Arc<dyn Fn(PageContext, String, FormData) -> BoxFuture<'static, Response> + Send + Sync>;

pub trait Handler<Arguments> {
    fn erase(self) -> Erased;
}

macro_rules! screen {
    (|$named:pat_param, $sent:pat_param| $($argument:ident: $type:ty),*) => {
        impl<F, R> Handler<($($type,)*)> for F
        where
            F: Fn(PageContext, $($type),*) -> R + Send + Sync + 'static,
            R: Future<Output: IntoResponse> + Send + 'static,
        {
            fn erase(self) -> Erased {
                Arc::new(move |context, $named, $sent| respond(Box::pin(self(context, $($argument),*))))
            }
        }
    };
}

/// It takes a boxed future, so that it is compiled for each type of answer and not for each screen.
fn respond<A: IntoResponse + 'static>(
    answer: BoxFuture<'static, A>,
) -> BoxFuture<'static, Response> {
    answer.map(IntoResponse::into_response).boxed()
}

screen!(|_, _|);
screen!(|named, _| named: String);
screen!(|_, sent| sent: FormData);
screen!(|named, sent| named: String, sent: FormData);

/// The addresses of a feature's screens.
#[derive(Default)]
#[must_use]
pub struct Routes {
    pub(crate) router: Router<Page>,
    paths: Vec<String>,
}

impl Routes {
    pub fn new() -> Self {
        Self::default()
    }

    pub fn get<A>(self, path: &str, screen: impl Handler<A>) -> Self {
        self.route(path, get(screen))
    }

    pub fn post<A>(self, path: &str, screen: impl Handler<A>) -> Self {
        self.route(path, route(MethodFilter::POST, screen.erase()))
    }

    /// Adds a screen with a form, and the function that receives that form.
    pub fn get_post<A, B>(self, path: &str, shown: impl Handler<A>, sent: impl Handler<B>) -> Self {
        self.get(path, shown).post(path, sent)
    }

    /// Adds handlers that need axum's own extractors or layers.
    pub fn route(mut self, path: &str, handlers: MethodRouter<Page>) -> Self {
        self.paths.push(path.to_owned());
        Self {
            router: self.router.route(path, handlers),
            ..self
        }
    }

    /// Adds the routes of other modules.
    pub fn merge<const N: usize>(self, others: [fn() -> Self; N]) -> Self {
        others
            .iter()
            .map(|routes| routes())
            .fold(self, |all, other| Self {
                router: all.router.merge(other.router),
                paths: [all.paths, other.paths].concat(),
            })
    }

    /// Sets the largest body that the routes added so far accept.
    pub fn body_limit(self, bytes: usize) -> Self {
        Self {
            router: self.router.layer(DefaultBodyLimit::max(bytes)),
            ..self
        }
    }

    /// The paths as they were declared. One may be listed more than once.
    #[must_use]
    pub fn paths(&self) -> &[String] {
        &self.paths
    }
}

pub fn get<A>(screen: impl Handler<A>) -> MethodRouter<Page> {
    route(MethodFilter::GET, screen.erase())
}

fn route(method: MethodFilter, screen: Erased) -> MethodRouter<Page> {
    on(
        method,
        move |context: PageContext, path: RawPathParams, sent: FormData| {
            if let Some(other) = instead_for_a_company(context.here.path())
                && context.is_company()
            {
                return futures::future::ready(go(other)).boxed();
            }
            // `company_path` puts a space before some names.
            let named: Vec<&str> = path.iter().map(|(_, part)| part.trim_start()).collect();
            with_labels(Arc::clone(&screen), context, named.join("/"), sent).boxed()
        },
    )
}

async fn with_labels(
    screen: Erased,
    context: PageContext,
    named: String,
    sent: FormData,
) -> Response {
    if let Some(Ok(labels)) = context
        .within(LABELS_AWAITED, context.try_call(ListLabels::new()))
        .await
    {
        Locale::add_labels(labels.items);
    }
    screen(context, named, sent).await
}
