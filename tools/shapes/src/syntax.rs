//! Writes types and signatures as Rust does, but without the names of parameters, and with each item's one name.

use std::cell::RefCell;

use rustdoc_types::{
    AssocItemConstraintKind, FunctionSignature, GenericArg, GenericArgs, GenericBound, GenericParamDef,
    GenericParamDefKind, Generics, Path, PreciseCapturingArg, Term, TraitBoundModifier, Type, WherePredicate,
};

use crate::names::{Key, Names, Target};

/// Writes the types in one crate's JSON.
#[derive(Clone, Copy)]
pub struct Syntax<'a> {
    pub names: &'a Names<'a>,
    pub krate: usize,
    /// The type to write as `Self`, however the source spells it.
    pub own_type: Option<&'a str>,
    /// Collects the workspace's items that were written.
    pub mentioned: &'a RefCell<Vec<Key>>,
}

impl Syntax<'_> {
    pub fn ty(self, ty: &Type) -> String {
        let text = match ty {
            Type::ResolvedPath(path) => self.path(path),
            Type::Generic(name) | Type::Primitive(name) => name.clone(),
            Type::DynTrait(it) => {
                let traits = it.traits.iter().map(|it| self.binder(&it.generic_params) + &self.path(&it.trait_));
                format!("dyn {}", join(traits.chain(it.lifetime.clone()), " + "))
            }
            Type::FunctionPointer(it) => format!("{}fn{}", self.binder(&it.generic_params), self.signature(&it.sig)),
            Type::Tuple(types) => format!("({}{})", self.types(types), if types.len() == 1 { "," } else { "" }),
            Type::Slice(ty) => format!("[{}]", self.ty(ty)),
            Type::Array { type_, len } => format!("[{}; {len}]", self.ty(type_)),
            Type::Pat { type_, .. } => self.ty(type_),
            Type::ImplTrait(bounds) => format!("impl {}", self.bounds(bounds)),
            Type::Infer => "_".to_owned(),
            Type::RawPointer { is_mutable, type_ } => {
                format!("*{} {}", if *is_mutable { "mut" } else { "const" }, self.ty(type_))
            }
            Type::BorrowedRef { lifetime, is_mutable, type_ } => {
                let lifetime = around("", lifetime.as_deref().unwrap_or_default(), " ");
                format!("&{lifetime}{}{}", if *is_mutable { "mut " } else { "" }, self.ty(type_))
            }
            Type::QualifiedPath { name, args, self_type, .. } => {
                format!("{}::{name}{}", self.ty(self_type), self.args(args.as_deref()))
            }
        };
        if Some(text.as_str()) == self.own_type { "Self".to_owned() } else { text }
    }

    pub fn path(self, path: &Path) -> String {
        let name = match self.names.resolve(self.krate, path.id) {
            Some(Target::Ours(key)) => {
                self.mentioned.borrow_mut().push(key);
                self.names.name(key)
            }
            Some(Target::Foreign(name)) => name,
            None => path.path.clone(),
        };
        name + &self.args(path.args.as_deref())
    }

    /// `(A, B) -> C`. A method's first parameter keeps its name, `self`.
    pub fn signature(self, signature: &FunctionSignature) -> String {
        let input = |(name, ty): &(String, Type)| match (name.as_str(), self.ty(ty)) {
            ("self", ty) => ty.replace("Self", "self"),
            (_, ty) => ty,
        };
        format!("({}){}", join(signature.inputs.iter().map(input), ", "), self.output(signature.output.as_ref()))
    }

    /// `<T: Bound>`, then `middle`, then the `where` clause.
    pub fn generic(self, generics: &Generics, middle: &str) -> String {
        let predicates = generics.where_predicates.iter().map(|predicate| match predicate {
            WherePredicate::BoundPredicate { type_, bounds, generic_params } => {
                format!("{}{}: {}", self.binder(generic_params), self.ty(type_), self.bounds(bounds))
            }
            WherePredicate::LifetimePredicate { lifetime, outlives } => format!("{lifetime}: {}", outlives.join(" + ")),
            WherePredicate::EqPredicate { lhs, rhs } => format!("{} = {}", self.ty(lhs), self.term(rhs)),
        });
        format!("{}{middle}{}", self.params(&generics.params), around(" where ", &join(predicates, ", "), ""))
    }

    /// `: A + B`, or nothing.
    pub fn bounded(self, bounds: &[GenericBound]) -> String {
        around(": ", &self.bounds(bounds), "")
    }

    /// In alphabetical order, since theirs means nothing.
    fn bounds(self, bounds: &[GenericBound]) -> String {
        let bound = |bound: &GenericBound| match bound {
            GenericBound::TraitBound { trait_, generic_params, modifier } => {
                let maybe = if *modifier == TraitBoundModifier::Maybe { "?" } else { "" };
                format!("{}{maybe}{}", self.binder(generic_params), self.path(trait_))
            }
            GenericBound::Outlives(lifetime) => lifetime.clone(),
            GenericBound::Use(captured) => {
                let names =
                    captured.iter().map(|(PreciseCapturingArg::Lifetime(it) | PreciseCapturingArg::Param(it))| it);
                format!("use<{}>", join(names.cloned(), ", "))
            }
        };
        let mut bounds: Vec<String> = bounds.iter().map(bound).collect();
        bounds.sort();
        bounds.join(" + ")
    }

    fn params(self, params: &[GenericParamDef]) -> String {
        let params = params.iter().filter_map(|GenericParamDef { name, kind }| match kind {
            GenericParamDefKind::Lifetime { outlives } => Some(name.clone() + &around(": ", &outlives.join(" + "), "")),
            // It stands for an `impl Trait` among the function's parameters.
            GenericParamDefKind::Type { is_synthetic: true, .. } => None,
            GenericParamDefKind::Type { bounds, default, .. } => {
                let default = default.as_ref().map(|ty| format!(" = {}", self.ty(ty)));
                Some(format!("{name}{}{}", self.bounded(bounds), default.unwrap_or_default()))
            }
            GenericParamDefKind::Const { type_, default } => {
                let default = around(" = ", default.as_deref().unwrap_or_default(), "");
                Some(format!("const {name}: {}{default}", self.ty(type_)))
            }
        });
        around("<", &join(params, ", "), ">")
    }

    fn binder(self, params: &[GenericParamDef]) -> String {
        around("for", &self.params(params), " ")
    }

    fn args(self, args: Option<&GenericArgs>) -> String {
        match args {
            None => String::new(),
            Some(GenericArgs::AngleBracketed { args, constraints }) => {
                let args = args.iter().map(|arg| match arg {
                    GenericArg::Lifetime(lifetime) => lifetime.clone(),
                    GenericArg::Type(ty) => self.ty(ty),
                    GenericArg::Const(constant) => constant.expr.clone(),
                    GenericArg::Infer => "_".to_owned(),
                });
                let constraints = constraints.iter().map(|it| match &it.binding {
                    AssocItemConstraintKind::Equality(term) => format!("{} = {}", it.name, self.term(term)),
                    AssocItemConstraintKind::Constraint(bounds) => it.name.clone() + &self.bounded(bounds),
                });
                around("<", &join(args.chain(constraints), ", "), ">")
            }
            Some(GenericArgs::Parenthesized { inputs, output }) => {
                format!("({}){}", self.types(inputs), self.output(output.as_ref()))
            }
            Some(GenericArgs::ReturnTypeNotation) => "(..)".to_owned(),
        }
    }

    fn term(self, term: &Term) -> String {
        match term {
            Term::Type(ty) => self.ty(ty),
            Term::Constant(constant) => constant.expr.clone(),
        }
    }

    fn types(self, types: &[Type]) -> String {
        join(types.iter().map(|ty| self.ty(ty)), ", ")
    }

    fn output(self, output: Option<&Type>) -> String {
        output.map(|ty| format!(" -> {}", self.ty(ty))).unwrap_or_default()
    }
}

fn join(parts: impl Iterator<Item = String>, separator: &str) -> String {
    parts.collect::<Vec<_>>().join(separator)
}

/// Nothing if `text` is empty.
fn around(before: &str, text: &str, after: &str) -> String {
    if text.is_empty() { String::new() } else { format!("{before}{text}{after}") }
}
