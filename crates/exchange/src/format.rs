//! The export formats. The command line and the page offer those in the table at the end of this file. A new format is a
//! module and a row.

use crate::story::{Extent, Selection, Story};
use crate::{diagram, history, itf, jsonl, mermaid, perfetto, shiviz};
use netsplit_analysis::Conclusion;
use netsplit_protocols::Words;
use netsplit_protocols::about::words;
use netsplit_run::{Cursor, LONGEST_RUN, Session};
use netsplit_text::Printed;
use std::io::{self, Write};
use std::ops::Range;

/// What there is to know of a format.
struct Row {
    /// Its name on the command line.
    name: &'static str,
    /// What it is for.
    purpose: Words,
    /// How the names of such files end.
    ending: &'static str,
    /// What a browser calls such a file.
    media_type: &'static str,
    /// The longest stretch that it can hold and its readers can bear, in events.
    most_events: u32,
    /// Whether it has a place for the bodies of messages.
    has_bodies: bool,
    /// Whether it holds only what clients asked and were told, which a log does not have.
    is_history: bool,
    /// Returns the events that it has written.
    write: fn(&mut dyn Session, Selection, &mut dyn Write) -> io::Result<Range<u32>>,
}

macro_rules! formats {
    ($($(#[$about:meta])* $format:ident => $row:expr,)*) => {
        /// What a run can be written as.
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub enum ExportFormat { $($(#[$about])* $format,)* }

        impl ExportFormat {
            /// All there are.
            pub const ALL: [ExportFormat; [$(ExportFormat::$format),*].len()] = [$(ExportFormat::$format),*];

            fn row(self) -> &'static Row {
                match self { $(ExportFormat::$format => const { &$row },)* }
            }
        }
    };
}

impl ExportFormat {
    /// The format of that name.
    pub fn named(name: &str) -> Option<ExportFormat> {
        ExportFormat::ALL.into_iter().find(|format| format.name() == name)
    }
    /// Its name on the command line.
    pub fn name(self) -> &'static str {
        self.row().name
    }
    /// What it is for.
    pub fn purpose(self) -> Words {
        self.row().purpose
    }
    /// How the names of such files end.
    pub fn ending(self) -> &'static str {
        self.row().ending
    }
    /// What a browser calls such a file.
    pub fn media_type(self) -> &'static str {
        self.row().media_type
    }
    /// The longest stretch that it can hold and its readers can bear, in events.
    pub fn most_events(self) -> u32 {
        self.row().most_events
    }
    /// Whether it has a place for the bodies of messages.
    pub fn has_bodies(self) -> bool {
        self.row().has_bodies
    }
    /// Whether it holds only what clients asked and were told, which a log does not have.
    pub fn is_history(self) -> bool {
        self.row().is_history
    }
}

/// Writes the events of a range, as far as they come before the cursor; the cursor ends where it was. A history always begins
/// with the run, since what is read in it was written before. `verdict` is for a caller that knows more than the run shows.
///
/// Returns the events that it has written: fewer than were asked for, if the format cannot hold them all.
///
/// # Errors
/// Those of `out`.
pub fn export(
    session: &mut dyn Session,
    format: ExportFormat,
    events: Range<u32>,
    extent: Extent,
    verdict: Option<Conclusion>,
    out: &mut dyn Write,
) -> io::Result<Range<u32>> {
    let cursor = session.cursor();
    let end = events.end.min(cursor.events);
    let start = events.start.min(end);
    let events = start..end.min(start.saturating_add(format.most_events()));
    // JSON lets pass what commands a terminal or turns letters around.
    let written = (format.row().write)(session, Selection { events, wanted: end, extent, verdict }, &mut Printed(out));
    back_to(session, cursor);
    written
}

/// Goes back to a cursor that the session had.
fn back_to(session: &mut dyn Session, cursor: Cursor) {
    session.seek(cursor.events);
    if session.cursor().time < cursor.time {
        session.seek_time(cursor.time);
    }
}

/// A session whose cursor is after so many events, or before.
fn up_to(session: &mut dyn Session, events: u32) -> &dyn Session {
    if events < session.cursor().events {
        session.seek(events);
    }
    session
}

const TEXT: &str = "text/plain;charset=utf-8";
const JSON: &str = "application/json";
const JSON_LINES: &str = "application/x-ndjson";

formats! {
    /// A log for ShiViz.
    Shiviz => Row {
        name: "shiviz",
        purpose: words("Log with vector clocks, for ShiViz and for Netsplit's page", "带向量时钟的日志，供 ShiViz 和 Netsplit 页面使用"),
        ending: "log",
        media_type: TEXT,
        most_events: LONGEST_RUN,
        has_bodies: true,
        is_history: false,
        write: |session, part, out| {
            let most_bytes = part.extent.most_bytes;
            shiviz::write(&Story::of(session, part), most_bytes, out)
        },
    },
    /// A sequence diagram for Mermaid.
    Mermaid => Row {
        name: "mermaid",
        purpose: words("Sequence diagram for Mermaid, at most 1,000 events", "Mermaid 时序图，最多 1,000 个事件"),
        ending: "mmd",
        media_type: TEXT,
        most_events: mermaid::MOST_EVENTS,
        has_bodies: true,
        is_history: false,
        write: |session, part, out| mermaid::write(&Story::of(session, part)).write_to(out),
    },
    /// The Informal Trace Format of Apalache and its viewers: a state for every event.
    Itf => Row {
        name: "itf",
        purpose: words(
            "Every state, in the Informal Trace Format of Apalache and Quint",
            "每个状态，采用 Apalache 和 Quint 的 ITF 格式",
        ),
        ending: "itf.json",
        media_type: JSON,
        most_events: itf::MOST_EVENTS,
        has_bodies: false,
        is_history: false,
        write: |session, part, out| itf::write(session, part).write_to(out),
    },
    /// The JSON that Perfetto and Chrome's tracing open.
    Perfetto => Row {
        name: "perfetto",
        purpose: words("Trace for Perfetto and Chrome", "供 Perfetto 和 Chrome 使用的跟踪文件"),
        ending: "perfetto.json",
        media_type: JSON,
        most_events: LONGEST_RUN,
        has_bodies: true,
        is_history: false,
        write: |session, part, out| perfetto::write(&Story::of(session, part), out),
    },
    /// A picture of the space-time diagram.
    Svg => Row {
        name: "svg",
        purpose: words("Picture of the diagram, at most 2,000 events", "时空图的图片，最多 2,000 个事件"),
        ending: "svg",
        media_type: "image/svg+xml",
        most_events: diagram::MOST_EVENTS,
        has_bodies: false,
        is_history: false,
        write: |session, part, out| Story::of(session, part).whole(diagram::write).write_to(out),
    },
    /// An object a line, for programs.
    Jsonl => Row {
        name: "jsonl",
        purpose: words("Every event as a line of JSON, for programs", "每个事件一行 JSON，供程序使用"),
        ending: "jsonl",
        media_type: JSON_LINES,
        most_events: LONGEST_RUN,
        has_bodies: true,
        is_history: false,
        write: |session, part, out| jsonl::write(&Story::of(session, part), out),
    },
    /// What clients asked for and were told, for `netsplit check`.
    History => Row {
        name: "history",
        purpose: words(
            "What clients asked and were told, for `netsplit check`",
            "客户端的请求和响应，供 `netsplit check` 使用",
        ),
        ending: "history.jsonl",
        media_type: JSON_LINES,
        most_events: LONGEST_RUN,
        has_bodies: false,
        is_history: true,
        write: |session, part, out| history::json_lines(up_to(session, part.wanted)).write_to(out),
    },
    /// The same as Jepsen writes it.
    Edn => Row {
        name: "edn",
        purpose: words("The same history, as Jepsen writes it (EDN)", "同一历史记录，采用 Jepsen 的 EDN 格式"),
        ending: "history.edn",
        media_type: TEXT,
        most_events: LONGEST_RUN,
        has_bodies: false,
        is_history: true,
        write: |session, part, out| history::edn(up_to(session, part.wanted)).write_to(out),
    },
}
