//! Errors as the page shows them.

use super::Language;
use netsplit_text::{Bilingual, Localise};

/// The text of an error in both languages, so that it follows the page's language while it is shown.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct ErrorMessage(Bilingual);

impl ErrorMessage {
    /// The text in a language.
    pub(crate) fn told(&self, language: Language) -> &str {
        language.either(&self.0)
    }
}

impl<E: Localise> From<E> for ErrorMessage {
    fn from(error: E) -> ErrorMessage {
        ErrorMessage(error.localise())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_analysis::find::{Lexicon, Query};
    use netsplit_exchange::shiviz::read_file;
    use netsplit_run::edit::{Change, edit};
    use netsplit_run::{Scenario, file, link, open};
    use netsplit_sim::{NodeId, Topology};

    /// Whether a text has Chinese characters and none of the commonest English words.
    fn is_chinese(text: &str) -> bool {
        let letters = text.chars().filter(|c| ('一'..='龥').contains(c)).count();
        letters > 2 && ![" the ", " is ", " are ", " must ", " of "].iter().any(|word| text.contains(word))
    }

    #[test]
    fn english_words_are_those_of_the_command_line() {
        let refused = "soon".parse::<netsplit_sim::Span>().expect_err("no length of time");
        let message = ErrorMessage::from(refused.clone());
        assert_eq!(message.told(Language::En), refused.to_string());
        assert!(is_chinese(message.told(Language::Zh)));
    }

    #[test]
    fn every_kind_of_mistake_is_told_in_chinese() {
        let session = open(Scenario::new("ping")).expect("it plays");
        let names = Lexicon::of(&*session).names(&*session);
        let mistaken = [
            "",
            "any node.rolle == 1",
            "any nod.role == 1",
            "any node.role == xyzzy",
            "any node.role == 'x",
            "role == 1",
            "event explode",
            "event after #9",
            "event after soon",
            "line 999",
            "n1.figure > 1)",
            "n1.figure > 1kg",
            "n1.figure > 1 ;",
            "n1.",
            &"(".repeat(100),
            &" ".repeat(10_000),
        ];
        for text in mistaken {
            let told = Query::read(text, &names).expect_err(text).slip.localise().zh;
            assert!(is_chinese(&told), "{text}: {told}");
        }
    }

    #[test]
    fn what_is_wrong_with_a_file_is_told_in_chinese() {
        let files = [
            "",
            "seed = 1.5",
            "protocol = 'rfat'",
            "protocol = 'raft'\nsede = 1",
            "protocol = 'raft'\nuntil = 'soon'",
            "protocol = 'raft'\n[network]\nloss = 'much'",
            "protocol = 'raft'\n[network]\ntopology = 'rign'",
            "protocol = 'raft'\n[[timeline]]\nat = '1s'\ncrash = 'n99'",
            "protocol = 'raft'\n[[timeline]]\nat = '9s'\ncrash = 'n1'",
            "protocol = 'raft'\n[[workload]]\nkeys = 3\nmix = { get = 1 }",
            "protocol = 'raft'\n[[workload]]\nevery = '1s'\nops = [{ put = { key = '{key}', value = '1' } }]",
        ];
        for text in files {
            let told = file::parse(text).expect_err(text).localise().zh;
            assert!(is_chinese(&told), "{text}\n{told}");
        }
    }

    #[test]
    fn what_is_no_link_is_refused_in_chinese() {
        for text in ["", "9abc", "hello", "1", "1%%%", "1AAAAAAAA", &"1".repeat(10_000_000)] {
            let refused = link::decode(text).expect_err("it is no link").localise().zh;
            assert!(is_chinese(&refused), "{refused}");
        }
    }

    #[test]
    fn what_is_no_log_is_refused_in_chinese() {
        for (text, parser) in [("hello", None), ("a\nb {\"b\":1}\n", Some("(")), ("a\nb {\"b\":1}\n", Some("a"))] {
            let told = read_file(text, parser, None).expect_err("it is no log").localise().zh;
            assert!(is_chinese(&told), "{told}");
        }
    }

    fn refused(change: impl FnOnce(&mut Scenario)) -> String {
        let mut scenario = Scenario::new("ping");
        change(&mut scenario);
        open(scenario).err().expect("this cannot be played").localise().zh
    }

    #[test]
    fn what_is_refused_says_where_and_what() {
        let nodes = |count| move |it: &mut Scenario| it.nodes = [("node".to_owned(), count)].into();
        assert_eq!(refused(nodes(0)), "nodes.node: node 节点太少（0 个）：至少要有 1 个");
        assert_eq!(refused(nodes(3_000)), "nodes: 场景有 3000 个节点：节点数须在 1 到 2000 之间");
        let odd = refused(|it| it.topology = Topology::Random(0));
        assert_eq!(odd, "network.topology.random: 随机拓扑中每个节点不能有 0 条链路：请写 1 到 2000 之间的数");
        let slip = refused(|it| it.protocol = "pign".to_owned());
        assert!(slip.starts_with("protocol: 未知的协议 \"pign\"（是指 ping？已知："), "{slip}");
        let mut mesh = Scenario::new("ping");
        mesh.nodes.insert("node".to_owned(), 500);
        let drawn = edit(&mesh, &Change::Unlink(NodeId(0), NodeId(1))).expect("it is a change").scenario;
        let many = open(drawn).err().expect("this cannot be played").localise().zh;
        assert_eq!(many, "network.topology.edges: 此列表有 124749 项：请减少到 20000 项以内");
    }
}
