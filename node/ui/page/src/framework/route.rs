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

use super::{Locale, Page, context::PageContext, form_data::FormData, frame::redirect};

/// A screen does without the labels if the node is too busy to give them.
const LABELS_TIMEOUT: Duration = Duration::from_secs(1);

/// A screen's function with its type erased. It takes the path's parameters and the form, whether
/// the screen needs them or not.
type ErasedScreen =
    Arc<dyn Fn(PageContext, String, FormData) -> BoxFuture<'static, Response> + Send + Sync>;

/// A function that renders a screen. `Arguments` are the types that it takes after the context.
pub trait Handler<Arguments> {
    fn erase(self) -> ErasedScreen;
}

/// Implements [`Handler`] for one list of arguments. The two patterns bind or ignore the path's
/// parameters and the form.
macro_rules! impl_handler {
    (|$params:pat_param, $form:pat_param| $($argument:ident: $type:ty),*) => {
        impl<F, R> Handler<($($type,)*)> for F
        where
            F: Fn(PageContext, $($type),*) -> R + Send + Sync + 'static,
            R: Future<Output: IntoResponse> + Send + 'static,
        {
            fn erase(self) -> ErasedScreen {
                Arc::new(move |context, $params, $form| {
                    into_response_future(Box::pin(self(context, $($argument),*)))
                })
            }
        }
    };
}

/// Converts a screen's output. It takes a boxed future, so that it is compiled for each type of
/// output and not for each screen.
fn into_response_future<A: IntoResponse + 'static>(
    output: BoxFuture<'static, A>,
) -> BoxFuture<'static, Response> {
    output.map(IntoResponse::into_response).boxed()
}

impl_handler!(|_, _|);
impl_handler!(|params, _| params: String);
impl_handler!(|_, form| form: FormData);
impl_handler!(|params, form| params: String, form: FormData);

/// The addresses of a feature's screens.
#[derive(Default)]
#[must_use]
pub struct Routes {
    pub router: Router<Page>,
    paths: Vec<String>,
}

impl Routes {
    pub fn new() -> Self {
        Self::default()
    }

    /// Adds a screen.
    pub fn get<A>(self, path: &str, screen: impl Handler<A>) -> Self {
        self.route(path, get(screen))
    }

    /// Adds the function that receives a form.
    pub fn post<A>(self, path: &str, screen: impl Handler<A>) -> Self {
        self.route(path, method_router(MethodFilter::POST, screen.erase()))
    }

    /// Adds a screen with a form, and the function that receives that form.
    pub fn get_post<A, B>(
        self,
        path: &str,
        screen: impl Handler<A>,
        on_submit: impl Handler<B>,
    ) -> Self {
        self.get(path, screen).post(path, on_submit)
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
    pub fn merge<const N: usize>(self, modules: [fn() -> Self; N]) -> Self {
        modules
            .into_iter()
            .fold(self, |all, routes| all.join(routes()))
    }

    pub(super) fn join(mut self, other: Self) -> Self {
        self.router = self.router.merge(other.router);
        self.paths.extend(other.paths);
        self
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

/// Routes `GET` to a screen, for use with [`Routes::route`].
pub fn get<A>(screen: impl Handler<A>) -> MethodRouter<Page> {
    method_router(MethodFilter::GET, screen.erase())
}

fn method_router(method: MethodFilter, screen: ErasedScreen) -> MethodRouter<Page> {
    let handler = move |context: PageContext, params: RawPathParams, form: FormData| {
        // `company_path` puts a space before some names.
        let params: Vec<&str> = params.iter().map(|(_, value)| value.trim_start()).collect();
        run_screen(Arc::clone(&screen), context, params.join("/"), form).boxed()
    };
    on(method, handler)
}

/// Runs a screen with the labels of custom fields loaded. A company is redirected from a screen
/// that is only for a person.
async fn run_screen(
    screen: ErasedScreen,
    context: PageContext,
    params: String,
    form: FormData,
) -> Response {
    if context.is_company()
        && let Some(target) = context
            .page
            .modules()
            .find_map(|module| module.company_redirect(context.current_uri.path()))
    {
        return redirect(target);
    }

    let request = context.try_call(ListLabels::new());
    if let Some(Ok(labels)) = context.with_timeout(LABELS_TIMEOUT, request).await {
        Locale::add_labels(labels.items);
    }
    screen(context, params, form).await
}
