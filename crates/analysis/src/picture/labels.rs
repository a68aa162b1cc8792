//! A script knows only the names of its variables, requests and fields. The catalogue has the Chinese for those of its own
//! scripts, and any other script gets it for common words.

use netsplit_protocols::script::systems;
use netsplit_run::Session;
use netsplit_sim::Bilingual;
use netsplit_sim::card::{Item, Row, Words, words};

/// Names that mean the same in any script.
const COMMON: &[Words] = &[
    words("add", "加"),
    words("amount", "金额"),
    words("audit", "核对"),
    words("backoff", "退避"),
    words("balance", "余额"),
    words("book", "预订"),
    words("bookings", "预订记录"),
    words("data", "数据"),
    words("decision", "决定"),
    words("delivered", "已交付"),
    words("deposit", "存款"),
    words("done", "已完成"),
    words("get", "读取"),
    words("id", "编号"),
    words("in_memory", "内存中"),
    words("items", "商品"),
    words("last", "上一个"),
    words("lock", "加锁"),
    words("log", "日志"),
    words("next", "下一个"),
    words("next_id", "取 ID"),
    words("offset", "偏移量"),
    words("on_disk", "磁盘上"),
    words("order", "下单"),
    words("orders", "订单"),
    words("paid", "已支付"),
    words("pay", "支付"),
    words("produce", "生产"),
    words("put", "写入"),
    words("read", "读取"),
    words("receives", "接收"),
    words("room", "房间"),
    words("rows", "数据行"),
    words("sees", "看到"),
    words("sends", "发送"),
    words("sent", "已发送"),
    words("seq", "序列号"),
    words("state", "状态"),
    words("step", "本地步骤"),
    words("stock", "库存"),
    words("time", "时间"),
    words("timestamp", "时间戳"),
    words("total", "总数"),
    words("transfer", "转账"),
    words("write", "写入"),
];

/// Gives the label of a row, and the names of the fields in it, their Chinese.
pub(super) fn translate_row(row: &mut Row, session: &dyn Session) {
    let labels = labels(session);
    translate_word(&mut row.label, labels);
    translate_fields(&mut row.items, labels);
}

/// Gives the names of fields their Chinese. Values stay as they are.
pub(super) fn translate(items: &mut [Item], session: &dyn Session) {
    translate_fields(items, labels(session));
}

fn labels(session: &dyn Session) -> &'static [Words] {
    match session.about().name {
        "script" => COMMON,
        name => systems::find(name).map_or(&[], |system| system.labels),
    }
}

/// A field is a group that begins with its name.
fn translate_fields(items: &mut [Item], labels: &[Words]) {
    for item in items {
        if let Item::Group(parts) = item
            && let Some(Item::Note(name) | Item::Text(name)) = parts.first_mut()
        {
            translate_word(name, labels);
        }
    }
}

fn translate_word(word: &mut Bilingual, labels: &[Words]) {
    if let Some(label) = labels.iter().find(|label| label.en == word.en) {
        label.zh.clone_into(&mut word.zh);
    }
}
