//! The texts in the drawings, in English and Chinese.

use netsplit_run::faults;
use netsplit_sim::InterventionKind;
use netsplit_text::{Bilingual, Words, words};

/// The languages of the page.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Language {
    /// English.
    #[default]
    En,
    /// Simplified Chinese.
    Zh,
}

impl Language {
    /// The language a BCP 47 tag asks for.
    pub fn of_tag(tag: &str) -> Option<Language> {
        match tag.split(['-', '_']).next() {
            Some("en") => Some(Language::En),
            Some("zh") => Some(Language::Zh),
            _ => None,
        }
    }

    /// Its tag, for the `lang` attribute.
    pub fn tag(self) -> &'static str {
        match self {
            Language::En => "en",
            Language::Zh => "zh-Hans",
        }
    }

    /// Picks this language from a text. A text without Chinese, such as a line of a log, stays English.
    pub fn either<'a>(self, text: impl Into<Bilingual<&'a str>>) -> &'a str {
        let Bilingual { en, zh } = text.into();
        if self == Language::Zh && !zh.is_empty() { zh } else { en }
    }

    /// The same for a text that was just formatted, without a copy.
    pub fn pick(self, text: Bilingual) -> String {
        if self == Language::Zh && !text.zh.is_empty() { text.zh } else { text.en }
    }

    /// A constant text in this language.
    pub fn of(self, words: Words) -> &'static str {
        self.told(words.en, words.chinese())
    }

    /// A text in this language, or in English if `zh` is empty.
    pub fn told<'a>(self, en: &'a str, zh: &'a str) -> &'a str {
        self.either(Bilingual { en, zh })
    }
}

/// A word in a drawing.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Term {
    /// A node that is not there.
    Down,
    /// A node before its first event.
    NotStarted,
    /// A node that stands still.
    Paused,
    /// A node that says other things than its protocol has it say.
    Liar,
    /// A node comes up for the first time.
    Starts,
    /// A write became durable.
    Durable,
    /// A timer ran out.
    Timer,
    /// A message that was lost.
    Lost,
    /// A message in flight.
    OnItsWay,
    /// A second copy of a message.
    Duplicate,
    /// So many local events in one.
    LocalEvents,
    /// So many events are in view.
    EventsInView,
    /// Not all messages are drawn.
    OneOf,
}

/// A word in a language.
pub fn say(lang: Language, term: Term) -> &'static str {
    lang.of(match term {
        Term::Down => words("down", "已崩溃"),
        Term::NotStarted => words("not started", "未启动"),
        Term::Paused => words("paused", "已暂停"),
        Term::Liar => words("liar", "说谎者"),
        Term::Starts => words("starts", "启动"),
        Term::Durable => words("write durable", "写入已持久化"),
        Term::Timer => words("timer", "定时器"),
        Term::Lost => words("lost", "丢失"),
        Term::OnItsWay => words("on its way", "传输中"),
        Term::Duplicate => words("duplicate", "重复"),
        Term::LocalEvents => words("{count} local events", "{count} 个本地事件"),
        Term::EventsInView => words("{count} events in view", "视野中有 {count} 个事件"),
        Term::OneOf => words("one of {count} messages drawn", "每 {count} 条消息画一条"),
    })
}

/// What a node does in an intervention that stops it, or ends such a stop.
pub(crate) fn outage(kind: InterventionKind) -> Option<Words> {
    Some(match kind {
        InterventionKind::Crash => words("crashes", "崩溃"),
        InterventionKind::Wipe => words("loses its disk", "丢失磁盘"),
        InterventionKind::Restart => words("restarts", "重启"),
        InterventionKind::Pause => words("pauses", "暂停"),
        InterventionKind::Resume => words("goes on", "继续运行"),
        _ => return None,
    })
}

/// The name of an intervention.
pub(crate) fn deed(lang: Language, kind: InterventionKind) -> &'static str {
    lang.of(faults::of_kind(kind).name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tag_finds_its_language() {
        assert_eq!(Language::of_tag("zh-CN"), Some(Language::Zh));
        assert_eq!(Language::of_tag("en"), Some(Language::En));
        assert_eq!(Language::of_tag("fr"), None);
    }
}
