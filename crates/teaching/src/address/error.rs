//! Why a fragment opens nothing.

use netsplit_run::gallery;
use netsplit_run::link::LinkError;
use netsplit_text::words::{Misspelt, bilingual_list, quoted};
use netsplit_text::{Bilingual, Localise, Words, told};

/// Why a fragment opens nothing.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{}", self.localise().en)]
pub enum AddressError {
    /// It is a link that does not open.
    Link(LinkError),
    /// It stands for a run that was too large for a link.
    NoLink,
    /// This path could lead out of the site's folder.
    Path(String),
    /// The gallery has no scenario of this name.
    NoScenario(String),
    /// This stands where a problem has its seed.
    Seed(String),
    /// Nothing of this kind has the name.
    Unknown {
        /// Such as "lesson".
        kind: Words,
        /// What was asked for, and what there is.
        name: Misspelt,
    },
}

impl AddressError {
    pub(super) fn unknown(kind: Words, given: &str, known: &[&str]) -> AddressError {
        AddressError::Unknown { kind, name: Misspelt::new(given, known) }
    }
}

impl From<LinkError> for AddressError {
    fn from(error: LinkError) -> AddressError {
        AddressError::Link(error)
    }
}

impl Localise for AddressError {
    fn localise(&self) -> Bilingual {
        let (kind, name, advice) = match self {
            AddressError::Link(error) => return error.localise(),
            AddressError::NoLink => {
                return told!(
                    "This run was too large for a link, so the address does not hold it. Open its file again.",
                    "这次运行太大，无法放入链接，所以地址中没有它。请重新打开它的文件。"
                );
            }
            AddressError::Path(path) => {
                return told!(
                    "{} is no path of a file beside the page. Write it like week3/failover.toml: no name in it may begin with a \
                     dot, or have \\ : ? # or %.",
                    "{} 不是页面旁文件的路径。请写成 week3/failover.toml 的形式：其中的名称不能以点开头，也不能含有 \\ : ? # 或 %。",
                    quoted(path)
                );
            }
            AddressError::Seed(seed) => {
                let (seed, most) = (quoted(seed), u32::MAX);
                return told!(
                    "{seed} is no problem's number. Write a whole number from 0 to {most}.",
                    "{seed} 不是题号。请写 0 到 {most} 之间的整数。"
                );
            }
            AddressError::NoScenario(name) => {
                let advice = match gallery::nearest(name) {
                    Some(meant) => told!("Did you mean {meant}?", "您是指 {meant} 吗？"),
                    None => told!("The gallery lists all of them.", "场景库列出了全部场景。"),
                };
                (told!("scenario", "场景"), name, advice)
            }
            AddressError::Unknown { kind, name } => {
                let known = bilingual_list(name.known.iter().map(String::as_str));
                let advice = match &name.meant {
                    Some(meant) => told!("Did you mean {meant}?", "您是指 {meant} 吗？"),
                    None => told!([known], "There are: {known}.", "现有：{known}。"),
                };
                (kind.localise(), &name.given, advice)
            }
        };
        told!([kind, advice], "There is no {kind} called \"{name}\". {advice}", "没有名为“{name}”的{kind}。{advice}")
    }
}
