//! The errors of regular expressions in both languages.

use crate::pattern::{BadPattern, Slip};
use netsplit_text::{Bilingual, Localise};

impl Localise for BadPattern {
    fn localise(&self) -> Bilingual {
        let what = match &self.slip {
            Slip::Unopened => "这个 ) 没有对应的 (".to_owned(),
            Slip::OpenGroup => "这个 ( 没有闭合".to_owned(),
            Slip::OpenClass => "这个 [ 没有闭合".to_owned(),
            Slip::NothingToRepeat(sign) => format!("{sign} 前面没有可重复的内容"),
            Slip::RepeatedPlace => "这个位置标记不能重复".to_owned(),
            Slip::Bounds(least, most) => format!("至少 {least} 次、至多 {most} 次是不可能的"),
            Slip::Range => "这个范围的末尾在开头之前".to_owned(),
            Slip::EscapesNothing => "末尾的 \\ 后面没有可转义的字符".to_owned(),
            Slip::UnknownGroup => "(? 后面须是 :、=、! 或 <名称>".to_owned(),
            Slip::GroupName => "组的名称由字母、数字和 _ 组成，以 > 结束".to_owned(),
            Slip::NameTwice(name) => format!("有两个名为 {name} 的组"),
            Slip::LooksBehind => "不支持向后查看 (?<= 和 (?<!".to_owned(),
            Slip::RefersBack => "不支持反向引用组".to_owned(),
            Slip::Property => "不支持字符属性 \\p{...}".to_owned(),
            Slip::TooDeep(most) => format!("括号嵌套超过 {most} 层"),
            Slip::TooLong(most) => format!("重复太多，程序会超过 {most} 步"),
        };
        Bilingual { en: self.to_string(), zh: format!("第 {} 个字符：{what}", self.at + 1) }
    }
}
