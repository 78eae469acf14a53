//! Turns a screen's function into a route.
//!
//! All screens share one axum handler, because axum compiles a tower of services for each. The function takes a
//! [`PageContext`], then optionally a `String` with the path's parameters joined by `/`, then optionally [`FormData`].

use std::sync::Arc;

use axum::{
    extract::RawPathParams,
    response::{IntoResponse, Response},
    routing::{MethodFilter, MethodRouter, on},
};
use futures::{FutureExt, future::BoxFuture};

use super::{Page, context::PageContext, form_data::FormData, frame::go, places::instead_for_a_company};

type Erased = Arc<dyn Fn(PageContext, String, FormData) -> BoxFuture<'static, Response> + Send + Sync>;

pub trait Screen<Arguments> {
    fn erase(self) -> Erased;
}

macro_rules! screen {
    (|$named:pat_param, $sent:pat_param| $($argument:ident: $type:ty),*) => {
        impl<F, R> Screen<($($type,)*)> for F
        where
            F: Fn(PageContext, $($type),*) -> R + Send + Sync + 'static,
            R: Future<Output: IntoResponse> + Send + 'static,
        {
            fn erase(self) -> Erased {
                Arc::new(move |context, $named, $sent| {
                    self(context, $($argument),*).map(IntoResponse::into_response).boxed()
                })
            }
        }
    };
}

screen!(|_, _|);
screen!(|named, _| named: String);
screen!(|_, sent| sent: FormData);
screen!(|named, sent| named: String, sent: FormData);

pub fn get<A>(screen: impl Screen<A>) -> MethodRouter<Page> {
    route(MethodFilter::GET, screen.erase())
}

pub fn post<A>(screen: impl Screen<A>) -> MethodRouter<Page> {
    route(MethodFilter::POST, screen.erase())
}

/// A screen with a form, and the function that receives that form.
pub fn get_post<A, B>(shown: impl Screen<A>, sent: impl Screen<B>) -> MethodRouter<Page> {
    get(shown).merge(post(sent))
}

fn route(method: MethodFilter, screen: Erased) -> MethodRouter<Page> {
    on(method, move |context: PageContext, path: RawPathParams, sent: FormData| {
        if let Some(other) = instead_for_a_company(context.here.path()).filter(|_| context.is_company()) {
            return futures::future::ready(go(other)).boxed();
        }
        // `company_path` puts a space before some names.
        let named: Vec<&str> = path.iter().map(|(_, part)| part.trim_start()).collect();
        screen(context, named.join("/"), sent)
    })
}
