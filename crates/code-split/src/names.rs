//! What a function's name says: Rust writes the types into it that a generic function was compiled for.

/// Whether the name mentions one of these paths anywhere, as in `<sim::World<paxos::Paxos>>::step`.
pub fn mentions(name: &str, paths: &[String]) -> bool {
    let name = plain(name);
    paths.iter().any(|path| name.match_indices(path.as_str()).any(|(at, _)| !name[..at].ends_with(is_word)))
}

/// Whether the function itself stands below one of these paths, and not only types that it was compiled for.
pub fn is_of(name: &str, paths: &[String]) -> bool {
    let mut name = &plain(name)[..];
    while let Some(inner) =
        ["<", "&", "(", "[", "*", "mut ", "dyn ", "const "].iter().find_map(|start| name.strip_prefix(start))
    {
        name = inner;
    }
    paths.iter().any(|path| name.starts_with(path.as_str()))
}

/// The name without the types that the function was compiled for, as `sim::World>::step`. It is for sorting, not for reading.
pub fn without_types(name: &str) -> String {
    let (mut bare, mut depth, mut before) = (String::new(), 0, ' ');
    for character in plain(name).chars() {
        match character {
            '<' if depth > 0 || is_word(before) || before == ':' => depth += 1,
            '>' if depth > 0 && before != '-' => depth -= 1,
            '<' => {}
            _ if depth == 0 => bare.push(character),
            _ => {}
        }
        before = character;
    }
    bare
}

fn is_word(character: char) -> bool {
    character.is_alphanumeric() || character == '_'
}

/// The name without the number of each crate, as in `netsplit_sim[e5135a449231ee77]::ids`.
fn plain(name: &str) -> String {
    let mut plain = String::with_capacity(name.len());
    let mut rest = name;
    while let Some((before, after)) = rest.split_once('[') {
        plain += before;
        rest = match after.split_once(']') {
            Some((number, after)) if number.len() > 8 && number.chars().all(|digit| digit.is_ascii_hexdigit()) => after,
            _ => {
                plain.push('[');
                after
            }
        };
    }
    plain + rest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn copies_of_a_generic_function_have_the_same_name_without_their_types() {
        for types in ["paxos::Paxos", "Vec<fn() -> u8>"] {
            let name = format!("<sim[e5135a449231ee77]::World<{types}>>::step::<{types}>");
            assert_eq!(without_types(&name), "sim::World>::step::");
        }
    }

    #[test]
    fn a_type_is_mentioned_and_a_function_stands_below_a_path() {
        let paxos = ["protocols::paxos::".to_owned()];
        let world = "<sim[e5135a449231ee77]::World<protocols[0123456789abcdef]::paxos::Paxos>>::step";
        assert!(mentions(world, &paxos));
        assert!(!is_of(world, &paxos));
        let node = "<&mut protocols[0123456789abcdef]::paxos::Node as sim[e5135a449231ee77]::Process>::on_message";
        assert!(mentions(node, &paxos) && is_of(node, &paxos));
        assert!(!mentions("protocols::multi_paxos::Node::new", &["paxos::".to_owned()]), "that is another module");
        assert!(is_of("<[protocols::paxos::Vote]>::sort", &paxos), "the brackets of a slice are no number");
    }
}
