//! Tells refusals from failures, so that only failures are red. Protocols give [`Item::No`] for both, as released
//! programs expect. In a message or an answer it is a refusal, because it is for the checker to say that an answer is wrong.

use netsplit_sim::card::{Item, Row};

/// The items with each no as a refusal.
pub fn with_refusals(items: &[Item]) -> Vec<Item> {
    items.iter().map(Item::to_refusal).collect()
}

/// A card's row as it is drawn.
pub fn row_with_refusals(mut row: Row) -> Row {
    if row.may_refuse {
        row.items = with_refusals(&row.items);
    }
    row
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_protocols::shared::{kv::Ret, kv_card::answer};
    use netsplit_sim::{NodeId, card::words};

    #[test]
    fn an_answer_has_a_no_for_programs_and_a_refusal_for_the_page() {
        for ret in [Ret::NotLeader { hint: Some(NodeId(1)) }, Ret::CasFailed] {
            let items = answer(None, &ret);
            assert!(matches!(items[0].parts()[0], Item::No(_)));
            assert!(matches!(with_refusals(&items)[0].parts()[0], Item::Refusal(_)));
        }
    }

    #[test]
    fn on_a_card_a_no_is_a_failure_unless_its_row_may_refuse() {
        let row = Row::new(words("decision", ""), [Item::no(words("abort", ""))]);
        assert_eq!(row_with_refusals(row.clone()), row);
        assert!(matches!(row_with_refusals(row.may_refuse()).items[..], [Item::Refusal(_)]));
    }
}
