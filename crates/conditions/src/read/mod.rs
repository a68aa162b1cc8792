//! Parses a condition. The grammar:
//!
//! ```text
//! condition  = all { "or" all }
//! all        = single { "and" single }
//! single     = "not" single | "(" condition ")" | nodes | event | line | violated | comparison
//! nodes      = ("any" | "all" | "no") group ["." | "with"] all
//! group      = "node" | "pair" | part | one of these in the plural
//! event      = "event" [kind [name]] { "at" node | "from" node | "to" node | order number }
//! order      = "after" | "before" | "concurrent"
//! line       = "line" (number | text)
//! violated   = "violated" ["(" invariant ")"]
//! comparison = term [relation term]
//! relation   = "==" | "!=" | "<" | "<=" | ">" | ">=" | "contains"
//! term       = value { ("+" | "-") value }
//! value      = number | time | text | word | path | "len" "(" term ")"
//!            | "count" "(" group ["." | "with"] condition ")"
//! path       = ((node | "it" | "a" | "b") "." field | field) { "." name | "[" index "]" }
//! ```
//!
//! The scope of a quantifier extends over `and` and ends at `or`.
//!
//! No parsing library is used: it would not know the run's names, so it could not say which ones it would accept.

mod events;
pub(crate) mod paths;

use crate::expr::{Alternative, Expr, Needs, Quantified, Quantifier, Query, Relation, Term, Trusted};
use crate::mistake::{Expected, Mistake, Named, Slip};
use crate::names::Names;
use crate::token::{Placed, Token, tokens, wrong};
use netsplit_sim::NodeId;
use netsplit_text::words::nearest;

/// Conditions may stand in each other so deep.
const DEEPEST: usize = 32;
/// So many names are listed in a mistake.
const LISTED: usize = 24;

impl Query {
    /// Reads a condition, in a run that has these names.
    pub fn read(text: &str, names: &Names) -> Result<Query, Mistake> {
        Query::read_trusting(text, names, None)
    }

    /// With a list for them, any fields and words are taken on trust.
    pub(crate) fn read_trusting(
        text: &str,
        names: &Names,
        trusted: Option<&mut Vec<Trusted>>,
    ) -> Result<Query, Mistake> {
        let mut reader = Reader {
            text,
            tokens: tokens(text)?,
            at: 0,
            names,
            trusted,
            quantified: Vec::new(),
            scope: Scope::Outside,
            depth: 0,
        };
        let expr = reader.condition()?;
        if *reader.token() != Token::End {
            return Err(reader.unexpected(Expected::Conjunction));
        }
        let all = if let Expr::Or(all) = expr { all } else { vec![expr] };
        let quantified = reader.quantified;
        let judged = |expr| Alternative { needs: Needs::of(&expr, &quantified), expr };
        Ok(Query { alternatives: all.into_iter().map(judged).collect(), quantified })
    }
}

struct Reader<'a> {
    text: &'a str,
    tokens: Vec<Placed<'a>>,
    at: usize,
    names: &'a Names,
    quantified: Vec<Quantified>,
    trusted: Option<&'a mut Vec<Trusted>>,
    scope: Scope,
    depth: usize,
}

/// What the innermost quantifier speaks of.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Scope {
    Outside,
    Node,
    Pair,
}

type Read<T> = Result<T, Mistake>;

impl<'a> Reader<'a> {
    // --- tokens ---

    fn token(&self) -> &Token<'a> {
        &self.tokens[self.at].token // the last is `End`, and `next` stays there
    }
    fn after(&self) -> &Token<'a> {
        &self.tokens[(self.at + 1).min(self.tokens.len() - 1)].token
    }
    fn next(&mut self) -> Token<'a> {
        let token = self.token().clone();
        self.at = (self.at + 1).min(self.tokens.len() - 1);
        token
    }
    fn word(&self) -> Option<&'a str> {
        if let Token::Word(word) = self.token() { Some(word) } else { None }
    }
    fn is(&self, word: &str) -> bool {
        self.word() == Some(word)
    }
    fn is_sign(&self, sign: &str) -> bool {
        matches!(self.token(), Token::Sign(found) if *found == sign)
    }
    fn take(&mut self, word: &str) -> bool {
        let found = self.is(word);
        if found {
            self.next();
        }
        found
    }
    fn take_sign(&mut self, sign: &str) -> bool {
        let found = self.is_sign(sign);
        if found {
            self.next();
        }
        found
    }
    fn need_sign(&mut self, sign: &'static str) -> Read<()> {
        if self.take_sign(sign) { Ok(()) } else { Err(self.unexpected(Expected::Sign(sign))) }
    }

    // --- mistakes ---

    /// Something is wrong with the token that is read next.
    fn wrong(&self, slip: Slip) -> Mistake {
        let Placed { from, to, .. } = self.tokens[self.at];
        wrong(self.text, from..to, slip)
    }
    fn unexpected(&self, expected: Expected) -> Mistake {
        self.wrong(match self.token() {
            Token::End => Slip::Missing(expected),
            _ => Slip::Misplaced(self.found().to_owned(), expected),
        })
    }
    /// The token that is read next, as it is written.
    fn found(&self) -> &'a str {
        &self.text[self.tokens[self.at].from..self.tokens[self.at].to]
    }
    /// The next token is no name of this kind.
    fn unknown<'n>(&self, kind: Named, known: impl IntoIterator<Item = &'n str>) -> Mistake {
        let given = match self.token() {
            Token::Word(word) => (*word).to_owned(),
            Token::Text(text) => text.clone(),
            Token::End => return self.unexpected(Expected::One(kind, listed(known))),
            _ => self.found().to_owned(),
        };
        let known: Vec<&str> = known.into_iter().collect();
        let meant = nearest(&given, &known).map(str::to_owned);
        self.wrong(Slip::Unknown { given, kind, meant, known: listed(known) })
    }
    /// Reads something that stands inside something else; nothing so deep that nobody could follow.
    fn deeper<T>(&mut self, read: impl FnOnce(&mut Self) -> Read<T>) -> Read<T> {
        if self.depth == DEEPEST {
            return Err(self.wrong(Slip::TooDeep(DEEPEST)));
        }
        self.depth += 1;
        let read = read(self);
        self.depth -= 1;
        read
    }

    // --- conditions ---

    fn condition(&mut self) -> Read<Expr> {
        let mut all = vec![self.all()?];
        while self.take("or") || self.take_sign("||") {
            all.push(self.all()?);
        }
        Ok(if all.len() == 1 { all.remove(0) } else { Expr::Or(all) })
    }

    fn all(&mut self) -> Read<Expr> {
        let mut all = vec![self.single()?];
        while self.take("and") || self.take_sign("&&") {
            all.push(self.single()?);
        }
        Ok(if all.len() == 1 { all.remove(0) } else { Expr::And(all) })
    }

    fn single(&mut self) -> Read<Expr> {
        if self.take("not") || self.take_sign("!") {
            return Ok(Expr::Not(Box::new(self.deeper(Self::single)?)));
        }
        if self.take_sign("(") {
            let inner = self.deeper(Self::condition)?;
            self.need_sign(")")?;
            return Ok(inner);
        }
        let quantifier = match self.word() {
            Some("any" | "some") => Some(Quantifier::Any),
            Some("all" | "every" | "each") => Some(Quantifier::All),
            Some("no") => Some(Quantifier::No),
            _ => None,
        };
        if let Some(quantifier) = quantifier {
            self.next();
            let number = self.of_each(Self::all)?;
            return Ok(Expr::Nodes(quantifier, number));
        }
        match self.word() {
            Some("event") => self.event(),
            Some("line") => self.line(),
            Some("violated") => self.violated(),
            _ => self.comparison(),
        }
    }

    /// What a group is called, its nodes, and whether they are taken in pairs.
    fn group(&mut self) -> Read<(String, Vec<NodeId>, Scope)> {
        let given = self.word().unwrap_or_default();
        let is = |name: &str| given == name || given.strip_suffix('s') == Some(name);
        let everybody = || (0..self.names.nodes.len() as u16).map(NodeId).collect();
        let found = if is("node") {
            ("node".to_owned(), everybody(), Scope::Node)
        } else if let Some((name, nodes)) = self.names.parts.iter().find(|(name, _)| is(name)) {
            (name.clone(), nodes.clone(), Scope::Node)
        } else if is("pair") {
            ("pair".to_owned(), everybody(), Scope::Pair)
        } else {
            let parts = self.names.parts.iter().map(|(name, _)| name.as_str());
            return Err(self.unknown(Named::Group, ["node"].into_iter().chain(parts).chain(["pair"])));
        };
        self.next();
        Ok(found)
    }

    /// Reads a group and what is said of each of it. Returns its number among all that is said so.
    fn of_each(&mut self, read: fn(&mut Self) -> Read<Expr>) -> Read<usize> {
        let (name, group, scope) = self.group()?;
        if !self.take_sign(".") && !self.take("with") {
            self.take("where");
        }
        let outside = std::mem::replace(&mut self.scope, scope);
        let body = self.deeper(read);
        self.scope = outside;
        let body = body?;
        let is_of_pairs = scope == Scope::Pair;
        let local = !is_of_pairs && Needs::of(&body, &self.quantified).none();
        self.quantified.push(Quantified { name, group, is_of_pairs, body, local });
        Ok(self.quantified.len() - 1)
    }

    /// Whether a condition is over before the next token.
    fn ends(&self) -> bool {
        matches!(self.token(), Token::End | Token::Sign(")" | "&&" | "||") | Token::Word("and" | "or"))
    }

    fn comparison(&mut self) -> Read<Expr> {
        let left = self.term(false)?;
        let relation = match self.token() {
            Token::Sign("==" | "=") => Relation::Equal,
            Token::Sign("!=") => Relation::Unequal,
            Token::Sign("<") => Relation::Less,
            Token::Sign("<=") => Relation::AtMost,
            Token::Sign(">") => Relation::Greater,
            Token::Sign(">=") => Relation::AtLeast,
            Token::Word("contains") => Relation::Contains,
            _ if matches!(left, Term::Path(..) | Term::Bool(_)) && self.ends() => return Ok(Expr::Holds(left)),
            _ => return Err(self.unexpected(Expected::Relation)),
        };
        self.next();
        // While no words are known, one is taken for a field where a number would stand.
        let is_equality = matches!(relation, Relation::Equal | Relation::Unequal | Relation::Contains);
        let right = self.term(is_equality || self.trusted.is_none())?;
        for side in [&left, &right] {
            if let (Some(trusted), Term::Path(.., steps), false) = (&mut self.trusted, side, is_equality) {
                trusted.push(Trusted::Ordered(steps.clone()));
            }
        }
        Ok(Expr::Compare(left, relation, right))
    }

    fn term(&mut self, right: bool) -> Read<Term> {
        let mut term = self.value(right)?;
        let right = right && self.trusted.is_none();
        loop {
            if self.take_sign("+") {
                term = Term::Sum(Box::new(term), Box::new(self.value(right)?));
            } else if self.take_sign("-") {
                term = Term::Difference(Box::new(term), Box::new(self.value(right)?));
            } else {
                return Ok(term);
            }
        }
    }

    fn value(&mut self, right: bool) -> Read<Term> {
        match self.token() {
            Token::Word(_) => return self.named(right),
            Token::Sign("-") if matches!(self.after(), Token::Number(_) | Token::Decimal(_)) => {
                self.next();
                match self.next() {
                    Token::Number(number) => return Ok(Term::Number(-number)),
                    Token::Decimal(written) => return Ok(Term::Decimal(format!("-{written}"))),
                    _ => {}
                }
            }
            Token::Number(_) | Token::Decimal(_) | Token::Span(_) | Token::Text(_) => {}
            _ => return Err(self.unexpected(Expected::Operand)),
        }
        match self.next() {
            Token::Number(number) => Ok(Term::Number(number)),
            Token::Decimal(written) => Ok(Term::Decimal(written.to_owned())),
            Token::Span(span) => Ok(Term::Span(span)),
            Token::Text(text) => Ok(Term::Text(text)),
            _ => Err(self.unexpected(Expected::Operand)),
        }
    }
}

/// Names, as many as one reads.
fn listed<'n>(names: impl IntoIterator<Item = &'n str>) -> Vec<String> {
    let mut names = names.into_iter().map(str::to_owned);
    let mut shown: Vec<String> = names.by_ref().take(LISTED).collect();
    shown.extend(names.next().map(|_| "…".to_owned()));
    shown
}
