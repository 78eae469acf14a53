//! Line icons, drawn on a grid of 24 by 24.

use maud::{Output, ToHtml, html};

/// An icon. It is hidden from screen readers, so words beside it must say the same.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Icon {
    Back,
    Bill,
    Chart,
    Check,
    Clock,
    Contract,
    Eye,
    Folder,
    Home,
    Lock,
    Mail,
    Message,
    More,
    Offer,
    Person,
    Phone,
    Plus,
    Question,
    Scan,
    Search,
    Settings,
    Shop,
    TakeBack,
    Trash,
    Truck,
    Upload,
    Warning,
}

impl Icon {
    /// The `d` attribute of its SVG path.
    const fn outline(self) -> &'static str {
        match self {
            Self::Back => "M14 6l-6 6 6 6",
            Self::Bill => "M6 3h12v18l-3-2-3 2-3-2-3 2zM9.5 8h5M9.5 12h5",
            Self::Chart => "M5 20v-7M12 20V4M19 20V9",
            Self::Check => "M5 12.5l4.5 4.5L19 7.5",
            Self::Clock => "M12 3a9 9 0 1 0 .01 0M12 7v5l3 2",
            Self::Contract => "M4 11a4 4 0 0 1 4-4h12l-3-3M20 13a4 4 0 0 1-4 4H4l3 3",
            Self::Eye => "M2 12c5-9 15-9 20 0-5 9-15 9-20 0M12 9.5a2.5 2.5 0 1 0 .01 0",
            Self::Folder => "M3 5h6l2 3h10v11H3z",
            Self::Home => "M4 11l8-7 8 7v9h-5.5v-5.5h-5V20H4z",
            Self::Lock => "M5 11h14v9H5zM8 11V8a4 4 0 0 1 8 0v3",
            Self::Mail => "M3 6h18v13H3zM3 7l9 7 9-7",
            Self::Message => "M4 5h16v11H9l-5 4z",
            Self::More => "M5 12h.01M12 12h.01M19 12h.01",
            Self::Offer => "M4 4h8l9 9-8 8-9-9zM8.5 8.5v.1",
            Self::Person => "M12 4a4 4 0 1 0 .01 0M4.5 20.5c1-7 14-7 15 0",
            Self::Phone => "M7 3h10v18H7zM11 18h2",
            Self::Plus => "M12 5v14M5 12h14",
            Self::Question => {
                "M12 3a9 9 0 1 0 .01 0M9.5 9.5c.4-3 5-2.7 5 0 0 2-2.5 2-2.5 4M12 16.7v.1"
            }
            Self::Scan => "M4 8V4h4M16 4h4v4M20 16v4h-4M8 20H4v-4M7 12h10",
            Self::Search => "M11 4.5a6.5 6.5 0 1 0 .01 0M16 16l4 4",
            Self::Settings => "M4 7h9m4 0h3M4 17h3m4 0h9M15 5a2 2 0 1 0 .01 0M9 15a2 2 0 1 0 .01 0",
            Self::Shop => "M3 10l2-6h14l2 6zM5 10v10h14V10M10 20v-5h4v5",
            Self::TakeBack => "M9 5 4 10l5 5M4 10h11a4.5 4.5 0 0 1 0 9h-3",
            Self::Trash => "M4 7h16M9 7V4h6v3M6 7l1 13h10l1-13",
            Self::Truck => {
                "M2 6h12v10H2zM14 9h4l3 4v3h-7M7 16a2 2 0 1 0 .01 0M17 16a2 2 0 1 0 .01 0"
            }
            Self::Upload => "M12 15V4M8 8l4-4 4 4M4 14v6h16v-6",
            Self::Warning => "M12 4l9.5 16h-19zM12 10v4M12 17v.1",
        }
    }
}

impl ToHtml for Icon {
    fn append_html_to(&self, output: &mut Output) {
        output.push(html! { svg.icon viewBox="0 0 24 24" aria-hidden="true" { path d=(self.outline()) {} } });
    }
}
