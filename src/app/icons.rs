//! The icons: one set, drawn on a grid of 16 with lines of one weight.

use netsplit_run::faults::FaultIcon;
use yew::prelude::*;

macro_rules! icons {
    ($($name:ident = $path:literal;)*) => {
        /// An icon.
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub(crate) enum Icon { $($name),* }

        impl Icon {
            /// Its outline, as the data of an SVG path.
            pub fn path(self) -> &'static str {
                match self { $(Icon::$name => $path),* }
            }
        }
    };
}

icons! {
    Play = "M5 3.5v9l7.5-4.5z";
    Pause = "M5.5 3.5v9M10.5 3.5v9";
    StepBack = "M11.5 3.5v9L6 8zM3.5 3.5v9";
    StepOn = "M4.5 3.5v9L10 8zM12.5 3.5v9";
    Last = "M3 3.5v9L7.5 8zM8 3.5v9L12.5 8zM13 3.5v9";
    Back = "M13 8H3M7 4L3 8l4 4";
    Forward = "M3 8h10M9 4l4 4-4 4";
    Die = "M3.5 2.5h9a1 1 0 0 1 1 1v9a1 1 0 0 1-1 1h-9a1 1 0 0 1-1-1v-9a1 1 0 0 1 1-1zM5.5 5.5h.01M10.5 5.5h.01M8 8h.01M5.5 10.5h.01M10.5 10.5h.01";
    Link = "M7 9.5a2.5 2.5 0 0 0 3.6 0l2.2-2.2a2.5 2.5 0 0 0-3.6-3.6L8 4.9M9 6.5a2.5 2.5 0 0 0-3.6 0L3.2 8.7a2.5 2.5 0 0 0 3.6 3.6L8 11.1";
    Sun = "M8 5.2a2.8 2.8 0 1 1 0 5.6 2.8 2.8 0 0 1 0-5.6zM8 1.5v1.2M8 13.3v1.2M1.5 8h1.2M13.3 8h1.2M3.4 3.4l.9.9M11.7 11.7l.9.9M12.6 3.4l-.9.9M4.3 11.7l-.9.9";
    Moon = "M13.2 9.6A5.5 5.5 0 0 1 6.4 2.8a5.5 5.5 0 1 0 6.8 6.8z";
    System = "M8 2.2a5.8 5.8 0 1 1 0 11.6A5.8 5.8 0 0 1 8 2.2zM8 2.2v11.6M10.5 3v10M12.6 4.7v6.6";
    Language = "M8 2.2a5.8 5.8 0 1 1 0 11.6A5.8 5.8 0 0 1 8 2.2zM2.2 8h11.6M8 2.2c-3.4 3.4-3.4 8.2 0 11.6M8 2.2c3.4 3.4 3.4 8.2 0 11.6";
    Help = "M8 2.2a5.8 5.8 0 1 1 0 11.6A5.8 5.8 0 0 1 8 2.2zM6.3 6.4a1.75 1.75 0 1 1 2.6 1.5c-.6.35-.9.7-.9 1.3M8 11.2h.01";
    Book = "M8 4.4C6.6 3.2 4.6 2.9 2 3v9c2.6-.1 4.6.2 6 1.4 1.4-1.2 3.4-1.5 6-1.4V3c-2.6-.1-4.6.2-6 1.4zM8 4.4v9";
    Compare = "M2.5 3h11v3.6h-11zM2.5 9.4h11V13h-11zM5.2 4.8h2.4M5.2 11.2h5";
    Close = "M4 4l8 8M12 4l-8 8";
    Menu = "M2.5 4h11M2.5 8h11M2.5 12h11";
    Down = "M4 6.5L8 10l4-3.5";
    Crash = "M9.4 1.8L3.4 9.2h4.2l-1 5 6-7.4H8.4z";
    Restart = "M12.8 8a4.8 4.8 0 1 1-1.5-3.5L13 6M13 2.8V6H9.8";
    Clock = "M8 2.2a5.8 5.8 0 1 1 0 11.6A5.8 5.8 0 0 1 8 2.2zM8 4.8V8l2.2 1.4";
    Skew = "M7 3.2a5 5 0 1 0 5 5M7 5.4v2.8h2.4M11 2v4M9 4h4";
    Send = "M2.5 8l11-5-3.6 10.2L7.6 9zM7.6 9l5.9-6";
    Cut = "M4 4.2a1.6 1.6 0 1 0 0-.01zM4 11.8a1.6 1.6 0 1 0 0-.01zM5.4 5l8 6M5.4 11l8-6";
    Mend = "M2.5 8h3M10.5 8h3M5.5 5.5v5M10.5 5.5v5M7 8h2";
    Disk = "M3 4.5c0-1.1 2.2-2 5-2s5 .9 5 2v7c0 1.1-2.2 2-5 2s-5-.9-5-2zM3 4.5c0 1.1 2.2 2 5 2s5-.9 5-2M3 8c0 1.1 2.2 2 5 2s5-.9 5-2";
    LoseDisk = "M3 4.5c0-1.1 2.2-2 5-2s5 .9 5 2v2.8M3 4.5c0 1.1 2.2 2 5 2s5-.9 5-2M3 4.5v7c0 1 1.7 1.8 4.1 2M9.6 9.6l4 4M13.6 9.6l-4 4";
    Mask = "M1.8 5.2c2.2-1 4.4-.9 6.2.6 1.8-1.5 4-1.6 6.2-.6.2 3.4-.9 5.6-3.2 5.6-1.5 0-2.2-.9-3-2-.8 1.1-1.5 2-3 2-2.3 0-3.4-2.2-3.2-5.6zM5 7.4h.01M11 7.4h.01";
    Slow = "M3 2.5h10M3 13.5h10M4.5 2.5c0 3 1.6 4 3.5 5.5 1.9-1.5 3.5-2.5 3.5-5.5M4.5 13.5c0-3 1.6-4 3.5-5.5 1.9 1.5 3.5 2.5 3.5 5.5";
    Lose = "M2.5 8h2.2M6.9 8h2.2M11.3 8h2.2M6 4.5l4 7";
    Duplicate = "M5.5 5.5h8v8h-8zM10.5 5.5v-3h-8v8h3";
    Damage = "M2.5 4h11v8.5h-11zM8.8 4L6.6 7.4l3 1.8-2 3.3";
    Undo = "M3.2 6.2h6.3a3.4 3.4 0 0 1 0 6.8H6M5.8 3.4L3 6.2 5.8 9";
    Redo = "M12.8 6.2H6.5a3.4 3.4 0 0 0 0 6.8H10M10.2 3.4L13 6.2 10.2 9";
    Edit = "M2.8 13.2l.7-3 7.4-7.4 2.3 2.3-7.4 7.4zM9.4 4.3l2.3 2.3";
    Note = "M2.5 3h11v8H7.5L4.5 13.5V11h-2zM5.2 5.8h5.6M5.2 8.2h3.4";
    Code = "M5.5 4.5L2 8l3.5 3.5M10.5 4.5L14 8l-3.5 3.5";
    Folder = "M2 12.8V3.5h4l1.5 1.7H14v7.6z";
    PanelLeft = "M2.5 3h11v10h-11zM6 3v10";
    PanelBottom = "M2.5 3h11v10h-11zM2.5 9.5h11";
    PanelRight = "M2.5 3h11v10h-11zM10 3v10";
    Grow = "M9.5 2.8h3.7v3.7M13.2 2.8L9 7M6.5 13.2H2.8V9.5M2.8 13.2L7 9";
    Shrink = "M13 3L9.2 6.8M9 3.4V7h3.6M3 13l3.8-3.8M7 12.6V9H3.4";
    Hand = "M5.6 8.6V3.2a1.1 1.1 0 0 1 2.2 0v3.6l3.9.7a1.5 1.5 0 0 1 1.2 1.7l-.7 4.6H6.4L3 9.9c.8-.9 1.7-.7 2.6.3z";
    Sandbox = "M6.2 2.5h3.6M6.8 2.5v4L3.2 12.4a.8.8 0 0 0 .7 1.1h8.2a.8.8 0 0 0 .7-1.1L9.2 6.5v-4M4.8 10h6.4";
    Flag = "M4 14V2.5M4 3h8l-2 2.8L12 8.5H4";
    Search = "M7 2.8a4.2 4.2 0 1 1 0 8.4 4.2 4.2 0 0 1 0-8.4zM10.2 10.2l3.2 3.2";
    Check = "M3.2 8.4l3.2 3.2 6.4-7";
    Alert = "M8 2.5l6 10.8H2zM8 6.4v3.2M8 11.4h.01";
    Target = "M8 3.4a4.6 4.6 0 1 1 0 9.2 4.6 4.6 0 0 1 0-9.2zM8 1.6v3M8 11.4v3M1.6 8h3M11.4 8h3";
    Fit = "M2.5 8h11M2.5 8l2.4-2.4M2.5 8l2.4 2.4M13.5 8l-2.4-2.4M13.5 8l-2.4 2.4";
    Add = "M8 3v10M3 8h10";
    Remove = "M3 8h10";
    Network = "M4.2 5.6l3 5M11.8 5.6l-3 5M5 4h6M3.4 2.6a1.6 1.6 0 1 0 0 3.2a1.6 1.6 0 1 0 0-3.2M12.6 2.6a1.6 1.6 0 1 0 0 3.2a1.6 1.6 0 1 0 0-3.2M8 10.4a1.6 1.6 0 1 0 0 3.2a1.6 1.6 0 1 0 0-3.2";
    Downward = "M4 2.5v10M2.2 10.8L4 12.6l1.8-1.8M8.5 3h5M8.5 7.5h5M8.5 12h5";
    Collapse = "M2 8h2.4M11.6 8H14M8 4.8a3.2 3.2 0 1 1 0 6.4a3.2 3.2 0 1 1 0-6.4M6.8 8h2.4";
    Sift = "M2.5 3.5h11L9.5 8.5v4l-3 1v-5z";
    Eye = "M1.8 8c1.6-2.8 3.6-4.2 6.2-4.2s4.6 1.4 6.2 4.2c-1.6 2.8-3.6 4.2-6.2 4.2S3.4 10.8 1.8 8zM8 6.4a1.6 1.6 0 1 0 0 3.2a1.6 1.6 0 1 0 0-3.2";
    EyeOff = "M1.8 8c1.6-2.8 3.6-4.2 6.2-4.2s4.6 1.4 6.2 4.2c-1.6 2.8-3.6 4.2-6.2 4.2S3.4 10.8 1.8 8zM3 13L13 3";
    Snapshot = "M9.5 1.8L6.8 6.2M6.2 9.8l-2.7 4.4M4.6 6.2h6.8v3.6H4.6z";
    Save = "M8 2.5v7.4M4.8 6.9L8 10l3.2-3.1M3 13.2h10";
    File = "M4 2h5l3.2 3.2V14H4zM9 2v3.2h3.2";
}

impl From<FaultIcon> for Icon {
    fn from(icon: FaultIcon) -> Icon {
        match icon {
            FaultIcon::Check => Icon::Check,
            FaultIcon::Clock => Icon::Clock,
            FaultIcon::Crash => Icon::Crash,
            FaultIcon::Cut => Icon::Cut,
            FaultIcon::Damage => Icon::Damage,
            FaultIcon::Disk => Icon::Disk,
            FaultIcon::Duplicate => Icon::Duplicate,
            FaultIcon::Lose => Icon::Lose,
            FaultIcon::LoseDisk => Icon::LoseDisk,
            FaultIcon::Mask => Icon::Mask,
            FaultIcon::Mend => Icon::Mend,
            FaultIcon::Pause => Icon::Pause,
            FaultIcon::Play => Icon::Play,
            FaultIcon::Restart => Icon::Restart,
            FaultIcon::Send => Icon::Send,
            FaultIcon::Skew => Icon::Skew,
            FaultIcon::Slow => Icon::Slow,
        }
    }
}

/// Draws an icon; words beside or around it say what it means.
pub(crate) fn icon(which: Icon) -> Html {
    html! {
        <svg class="icon" viewBox="0 0 16 16" aria-hidden="true" focusable="false"><path d={which.path()} /></svg>
    }
}
