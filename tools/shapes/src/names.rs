//! Finds every path to every item, through re-exports within and across crates, and picks one as the item's name.

use std::collections::{BTreeMap, HashMap};

use rustdoc_types::{Crate, Id, Item, ItemEnum, ItemKind};

use crate::shapes::Shapes;

/// An item of the workspace: the index of its crate, and its id there.
pub type Key = (usize, Id);

/// What a path leads to.
#[derive(Clone)]
pub enum Target {
    Ours(Key),
    /// An item of a dependency, by its name.
    Foreign(String),
}

/// The items of a workspace, and their names.
pub struct Names<'a> {
    crates: &'a [Crate],
    /// By the path of their definition, which is all that another crate's JSON knows of them.
    defined: HashMap<(&'a [String], ItemKind), Key>,
    names: BTreeMap<Key, String>,
}

impl<'a> Names<'a> {
    /// An item keeps the name that it has in `released`, wherever it has moved and whatever other paths it has gained.
    pub fn new(crates: &'a [Crate], released: &Shapes) -> Self {
        let defined = crates.iter().enumerate().flat_map(|(index, krate)| {
            let own = krate.paths.iter().filter(|(id, it)| it.crate_id == 0 && krate.index.contains_key(id));
            own.map(move |(id, it)| ((&it.path[..], it.kind), (index, *id)))
        });
        let mut this = Self { crates, defined: defined.collect(), names: BTreeMap::new() };
        let mut paths = BTreeMap::new();
        for root in this.roots() {
            this.collect_paths(root, this.crate_name(root.0).to_owned(), &mut vec![], &mut paths);
        }
        for (key, mut paths) in paths {
            let pathless = this.pathless_name(key);
            paths.push(pathless.clone());
            let rank = |path: &String| {
                let is_released = released.facts(path).any(|fact| fact.starts_with(keyword(this.item(key))));
                let is_at_home = path.split("::").next() == Some(this.crate_name(key.0));
                (
                    !is_released,
                    *path == pathless,
                    is_internal(path),
                    !is_at_home,
                    path.matches("::").count(),
                    path.clone(),
                )
            };
            let name = paths.into_iter().min_by_key(rank).unwrap_or_default();
            this.names.insert(key, name);
        }
        this
    }

    pub fn roots(&self) -> Vec<Key> {
        self.crates.iter().enumerate().map(|(index, krate)| (index, krate.root)).collect()
    }

    pub fn item(&self, (krate, id): Key) -> &'a Item {
        &self.crates[krate].index[&id]
    }

    pub fn name(&self, key: Key) -> String {
        self.names.get(&key).cloned().unwrap_or_else(|| self.pathless_name(key))
    }

    /// What an id in a crate's JSON stands for.
    pub fn resolve(&self, krate: usize, id: Id) -> Option<Target> {
        if self.crates[krate].index.get(&id).is_some_and(|item| item.crate_id == 0) {
            return Some(Target::Ours((krate, id)));
        }
        let summary = self.crates[krate].paths.get(&id)?;
        let ours = self.defined.get(&(&summary.path[..], summary.kind));
        Some(ours.map_or_else(|| Target::Foreign(foreign_name(&summary.path)), |key| Target::Ours(*key)))
    }

    /// What a module offers, by name. Of an enum, its variants.
    pub fn members(&self, parent: Key) -> Vec<(&'a str, Target)> {
        let ids = match &self.item(parent).inner {
            ItemEnum::Module(module) => &module.items,
            ItemEnum::Enum(it) => &it.variants,
            _ => return Vec::new(),
        };
        let (mut members, mut globbed) = (Vec::new(), Vec::new());
        for key in ids.iter().map(|id| (parent.0, *id)) {
            let ItemEnum::Use(import) = &self.item(key).inner else {
                members.extend(self.item(key).name.as_deref().map(|name| (name, Target::Ours(key))));
                continue;
            };
            match import.id.and_then(|id| self.resolve(parent.0, id)) {
                Some(Target::Ours(source)) if import.is_glob => globbed.extend(self.members(source)),
                target => members.push((&import.name, target.unwrap_or(Target::Foreign(import.source.clone())))),
            }
        }
        // A module's own items shadow those of a glob.
        let slot = |(name, target): &(&'a str, Target)| (*name, self.namespace(target));
        globbed.retain(|member| !members.iter().any(|own| slot(own) == slot(member)));
        [members, globbed].concat()
    }

    fn namespace(&self, target: &Target) -> &'static str {
        let Target::Ours(key) = target else { return "type" };
        match keyword(self.item(*key)) {
            "fn" | "const" | "static" => "value",
            "macro" => "macro",
            _ => "type",
        }
    }

    fn collect_paths(&self, key: Key, path: String, above: &mut Vec<Key>, paths: &mut BTreeMap<Key, Vec<String>>) {
        if matches!(self.item(key).inner, ItemEnum::Module(_)) && !above.contains(&key) {
            above.push(key);
            for (name, target) in self.members(key) {
                if let Target::Ours(member) = target {
                    self.collect_paths(member, format!("{path}::{name}"), above, paths);
                }
            }
            above.pop();
        }
        paths.entry(key).or_default().push(path);
    }

    fn crate_name(&self, krate: usize) -> &'a str {
        let name = self.item((krate, self.crates[krate].root)).name.as_deref().unwrap_or_default();
        name.trim_start_matches("netsplit_")
    }

    /// The name of an item that programs can only reach through a signature.
    fn pathless_name(&self, key: Key) -> String {
        format!("{}::_::{}", self.crate_name(key.0), self.item(key).name.as_deref().unwrap_or_default())
    }
}

/// Whether a path is excluded from the promise.
pub fn is_internal(path: &str) -> bool {
    path.split("::").any(|segment| segment == "internal")
}

/// The word with which an item's main fact begins.
pub fn keyword(item: &Item) -> &'static str {
    match item.inner {
        ItemEnum::Module(_) => "mod",
        ItemEnum::Struct(_) => "struct",
        ItemEnum::StructField(_) => "field",
        ItemEnum::Enum(_) => "enum",
        ItemEnum::Variant(_) => "variant",
        ItemEnum::Function(_) => "fn",
        ItemEnum::Trait(_) => "trait",
        ItemEnum::TypeAlias(_) | ItemEnum::AssocType { .. } => "type",
        ItemEnum::Constant { .. } | ItemEnum::AssocConst { .. } => "const",
        ItemEnum::Static(_) => "static",
        ItemEnum::Macro(_) | ItemEnum::ProcMacro(_) => "macro",
        _ => "item",
    }
}

/// Leaves out the modules, which are often private and change with the dependency's version.
fn foreign_name(path: &[String]) -> String {
    match path.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["std" | "core" | "alloc", module @ ("fmt" | "io"), .., name @ ("Error" | "Result" | "Write")] => {
            format!("{module}::{name}")
        }
        ["std" | "core" | "alloc", .., name] => name.to_owned(),
        [krate, .., name] => format!("{krate}::{name}"),
        _ => path.concat(),
    }
}
