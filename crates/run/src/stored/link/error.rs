//! Why a text does not open as a link.

use crate::check::Unplayable;
use netsplit_sim::{Bilingual, Localise, told};

/// Why a text is not a link that opens.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{}", self.localise().en)]
pub enum LinkError {
    /// There is nothing.
    Empty,
    /// A version that this build does not know.
    Newer(char),
    /// It names a script of ours that this build does not know.
    NewerScript,
    /// It does not begin like a link.
    Foreign(char),
    /// Something was changed or cut off on the way.
    Damaged(Damage),
    /// It holds more than any link should.
    TooLarge(Excess),
    /// It holds a run that cannot be.
    Impossible(Unplayable),
}

impl Localise for LinkError {
    fn localise(&self) -> Bilingual {
        match self {
            LinkError::Empty => told!(
                "there is no link here: a link is a text that begins with 1, with or without the page's address and # \
                 before it",
                "这里没有链接：链接是以 1 开头的文本，前面可以有页面地址和 #"
            ),
            LinkError::Newer(version) => told!(
                "this link was made by a newer Netsplit (link version {version}; this one knows versions 1 to 4): \
                 reload the page, or update the command",
                "此链接由更新的 Netsplit 生成（链接版本 {version}，此版本支持 1 到 4）：请重新加载页面"
            ),
            LinkError::NewerScript => told!(
                "this link was made by a newer Netsplit, and changes a script that this one does not have: \
                 reload the page, or update the command",
                "此链接由更新的 Netsplit 生成，它修改的脚本在此版本中不存在：请重新加载页面"
            ),
            LinkError::Foreign(first) => told!(
                "this is not a link: links begin with 1, this begins with {first:?}",
                "这不是链接：链接以 1 开头，而这个以 {first:?} 开头"
            ),
            LinkError::Damaged(damage) => {
                let damage = damage.localise();
                told!(
                    [damage],
                    "this link is damaged, perhaps cut off or changed on its way: ask for it again ({damage})",
                    "此链接已损坏，可能被截断或改动：请重新索取（{damage}）"
                )
            }
            LinkError::TooLarge(excess) => {
                let excess = excess.localise();
                told!([excess], "this link is too large: {excess}", "此链接太大：{excess}")
            }
            LinkError::Impossible(unplayable) => {
                let why = unplayable.localise();
                told!([why], "this link holds an impossible run: {why}", "此链接包含无法进行的运行：{why}")
            }
        }
    }
}

/// What shows that a link was damaged.
#[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{}", self.localise().en)]
#[allow(missing_docs)] // The messages below say it.
pub enum Damage {
    Letters,
    Length,
    Checksum,
    Packing,
    Content,
}

impl Localise for Damage {
    fn localise(&self) -> Bilingual {
        match self {
            Damage::Letters => told!("it has letters that links do not have", "含有链接中没有的字符"),
            Damage::Length => told!("almost nothing is left", "几乎没有内容"),
            Damage::Checksum => told!("its checksum is wrong", "校验和不符"),
            Damage::Packing => told!("it does not unpack", "无法解压"),
            Damage::Content => told!("its content makes no sense", "内容没有意义"),
        }
    }
}

/// How a link is too large.
#[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{}", self.localise().en)]
#[allow(missing_docs)] // The messages below say what the fields are.
pub enum Excess {
    Text { characters: usize, most: usize },
    Content { most: usize },
}

impl Localise for Excess {
    fn localise(&self) -> Bilingual {
        match self {
            Excess::Text { characters, most } => {
                told!("{characters} characters, and {most} are the most", "{characters} 个字符，最多 {most} 个")
            }
            Excess::Content { most } => told!("it inflates to more than {most} bytes", "解压后超过 {most} 字节"),
        }
    }
}
