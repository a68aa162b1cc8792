//! Lists the facts about every item that a program can reach.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

use rustdoc_types::{Attribute, Crate, Id, Impl, Item, ItemEnum, StructKind, Trait, Type, VariantKind};

use crate::names::{Key, Names, Target, is_internal, keyword};
use crate::shapes::{REQUIRES, Shapes};
use crate::syntax::Syntax;

/// Traits that the compiler implements by itself, and that hardly any program asks for.
const IGNORED_TRAITS: [&str; 7] =
    ["Freeze", "RefUnwindSafe", "StructuralPartialEq", "TrivialClone", "Unpin", "UnsafeUnpin", "UnwindSafe"];

/// The shapes of the crates' items, named as in `released` where it has them.
pub fn describe(crates: &[Crate], released: &Shapes) -> Shapes {
    let names = &Names::new(crates, released);
    let impls = impls_by_subject(crates, names);
    let (mentioned, mut seen, mut shapes) = (&RefCell::new(names.roots()), BTreeSet::new(), Shapes::default());
    let next = || mentioned.borrow_mut().pop();
    while let Some(key) = next() {
        let path = names.name(key);
        if is_internal(&path) || !seen.insert(key) {
            continue;
        }
        let syntax = |krate| Syntax { names, krate, own_type: None, mentioned };
        Describer { syntax: syntax(key.0), shapes: &mut shapes }.item(&path, key.1);
        for (krate, block) in impls.get(&key).into_iter().flatten() {
            Describer { syntax: syntax(*krate), shapes: &mut shapes }.impl_block(&path, block);
        }
    }
    shapes
}

/// Each `impl` with its crate. It belongs to its type if that is ours, else to its trait, else to its crate.
fn impls_by_subject<'a>(crates: &'a [Crate], names: &Names) -> BTreeMap<Key, Vec<(usize, &'a Impl)>> {
    let mut impls = BTreeMap::<_, Vec<_>>::new();
    for (index, krate) in crates.iter().enumerate() {
        let ours = |id| if let Target::Ours(key) = names.resolve(index, id)? { Some(key) } else { None };
        let blocks = krate.index.values().filter_map(|item| match &item.inner {
            ItemEnum::Impl(it) if item.crate_id == 0 && it.blanket_impl.is_none() && !it.is_negative => Some(it),
            _ => None,
        });
        for block in blocks {
            let ty = if let Type::ResolvedPath(path) = &block.for_ { ours(path.id) } else { None };
            let subject = ty.or_else(|| ours(block.trait_.as_ref()?.id)).unwrap_or((index, krate.root));
            impls.entry(subject).or_default().push((index, block));
        }
    }
    impls
}

/// Adds the facts about items of one crate.
struct Describer<'a, 's> {
    syntax: Syntax<'a>,
    shapes: &'s mut Shapes,
}

impl<'a> Describer<'a, '_> {
    fn item(&mut self, path: &str, id: Id) {
        let item = self.get(id);
        self.shapes.add(path, self.declaration(item));
        let is_exhaustive = !item.attrs.contains(&Attribute::NonExhaustive);
        match &item.inner {
            ItemEnum::Module(_) => self.module(path, id),
            ItemEnum::Struct(it) => match &it.kind {
                StructKind::Unit => self.members(path, "unit", &[], is_exhaustive),
                StructKind::Tuple(fields) => self.tuple(path, fields, is_exhaustive),
                StructKind::Plain { fields, has_stripped_fields } => {
                    self.members(path, "fields", fields, is_exhaustive && !has_stripped_fields);
                }
            },
            ItemEnum::Variant(it) => match &it.kind {
                VariantKind::Plain => self.members(path, "unit", &[], is_exhaustive),
                VariantKind::Tuple(fields) => self.tuple(path, fields, is_exhaustive),
                VariantKind::Struct { fields, .. } => self.members(path, "fields", fields, is_exhaustive),
            },
            ItemEnum::Enum(it) => self.members(path, "variants", &it.variants, is_exhaustive),
            ItemEnum::Trait(it) => self.trait_members(path, it),
            ItemEnum::Function(it) if it.header.is_const => self.shapes.add(path, "callable in const"),
            _ => {}
        }
    }

    /// An item's main fact.
    fn declaration(&self, item: &Item) -> String {
        let syntax = self.syntax;
        let rest = match &item.inner {
            ItemEnum::Struct(it) => syntax.generic(&it.generics, ""),
            ItemEnum::Enum(it) => syntax.generic(&it.generics, ""),
            ItemEnum::Trait(it) => syntax.generic(&it.generics, &syntax.bounded(&it.bounds)),
            ItemEnum::Function(it) => {
                syntax.generic(&it.generics, &syntax.signature(&it.sig))
                    + if it.header.is_async { ", async" } else { "" }
            }
            ItemEnum::TypeAlias(it) => syntax.generic(&it.generics, &format!(" = {}", syntax.ty(&it.type_))),
            ItemEnum::AssocType { generics, bounds, .. } => syntax.generic(generics, &syntax.bounded(bounds)),
            ItemEnum::StructField(type_) | ItemEnum::Constant { type_, .. } | ItemEnum::AssocConst { type_, .. } => {
                format!(": {}", syntax.ty(type_))
            }
            ItemEnum::Static(it) => format!(": {}", syntax.ty(&it.type_)),
            _ => String::new(),
        };
        keyword(item).to_owned() + &rest
    }

    /// An item is described under its name. Its other paths only say where they lead.
    fn module(&mut self, path: &str, id: Id) {
        for (name, target) in self.syntax.names.members((self.syntax.krate, id)) {
            let path = format!("{path}::{name}");
            let target = match target {
                Target::Ours(key) => {
                    self.syntax.mentioned.borrow_mut().push(key);
                    self.syntax.names.name(key)
                }
                Target::Foreign(name) => name,
            };
            if target != path && !is_internal(&path) {
                self.shapes.add(&path, format!("use {target}"));
            }
        }
    }

    /// Fields or variants. If programs can rely on these being all, that is a fact, too.
    fn members(&mut self, path: &str, kind: &str, members: &[Id], is_exhaustive: bool) {
        let mut names: Vec<&str> = members.iter().map(|id| self.member(path, *id)).collect();
        // The order of variants shows in `as u8`, in comparisons and in hashes.
        if kind != "variants" {
            names.sort_unstable();
        }
        if is_exhaustive {
            self.shapes.add(path, [vec!["exhaustive", kind], names].concat().join(" "));
        }
    }

    /// A private field is `None`.
    fn tuple(&mut self, path: &str, fields: &[Option<Id>], is_exhaustive: bool) {
        let public: Vec<Id> = fields.iter().flatten().copied().collect();
        self.members(path, "tuple", &public, is_exhaustive && public.len() == fields.len());
    }

    fn trait_members(&mut self, path: &str, it: &Trait) {
        if it.is_dyn_compatible {
            self.shapes.add(path, "dyn compatible");
        }
        for id in &it.items {
            let name = self.member(path, *id);
            let is_required = match &self.get(*id).inner {
                ItemEnum::Function(function) => !function.has_body,
                ItemEnum::AssocConst { value, .. } => value.is_none(),
                _ => true,
            };
            if is_required {
                self.shapes.add(path, format!("{REQUIRES}{name}"));
            }
        }
    }

    fn impl_block(&mut self, path: &str, block: &Impl) {
        let own_type = self.syntax.ty(&block.for_);
        let syntax = Syntax { own_type: Some(&own_type), ..self.syntax };
        let header = |of: &str, to: &str| {
            let to = if own_type == path { String::new() } else { format!("{to} {own_type}") };
            format!("impl{}", syntax.generic(&block.generics, &format!("{of}{to}")))
        };
        let Some(name) = block.trait_.as_ref().map(|it| syntax.path(it)) else {
            for id in &block.items {
                let method = Describer { syntax, shapes: self.shapes }.member(path, *id);
                if own_type != path {
                    self.shapes.add(&format!("{path}::{method}"), format!("in {}", header("", "")));
                }
            }
            return;
        };
        if IGNORED_TRAITS.contains(&name.as_str()) {
            return;
        }
        // The conditions of `Send` and `Sync` would name the types of private fields.
        let fact = if block.is_synthetic { format!("impl {name}") } else { header(&format!(" {name}"), " for") };
        self.shapes.add(path, fact);
        for id in &block.items {
            if let Item { name: Some(member), inner: ItemEnum::AssocType { type_: Some(ty), .. }, .. } = self.get(*id) {
                self.shapes.add(path, format!("{name}::{member} = {}", syntax.ty(ty)));
            }
        }
    }

    /// Describes a part of the item at `path`, and returns the part's name.
    fn member(&mut self, path: &str, id: Id) -> &'a str {
        let name = self.get(id).name.as_deref().unwrap_or_default();
        self.item(&format!("{path}::{name}"), id);
        name
    }

    fn get(&self, id: Id) -> &'a Item {
        self.syntax.names.item((self.syntax.krate, id))
    }
}
