//! The order of a module's functions. Walrus sorts them by size. They compress better if the copies of a generic function stand
//! side by side, and the functions of a Rust module, which call each other.

use crate::names;
use std::collections::HashMap;
use std::convert::Infallible;
use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{CodeSection, FunctionSection, Module};
use wasmparser::{
    CodeSectionReader, CustomSectionReader, FunctionSectionReader, KnownCustom, Name, Parser, Payload, TypeRef,
};

/// The same module with its functions in the order of their names, and without these names.
pub fn sorted(module: &[u8]) -> anyhow::Result<Vec<u8>> {
    let mut sorted = Module::new();
    Order::of(module)?.parse_core_module(&mut sorted, Parser::new(0), module)?;
    Ok(sorted.finish())
}

struct Order {
    /// The module's own functions in their new order, counted from 0.
    own: Vec<usize>,
    /// The new index of each function. Imported ones come first, and keep theirs.
    indices: Vec<u32>,
}

impl Order {
    fn of(module: &[u8]) -> anyhow::Result<Order> {
        let (mut imported, mut own, mut called) = (0, Vec::new(), HashMap::new());
        for payload in Parser::new(0).parse_all(module) {
            match payload? {
                Payload::ImportSection(imports) => {
                    for import in imports.into_imports() {
                        imported += usize::from(matches!(import?.ty, TypeRef::Func(_)));
                    }
                }
                Payload::FunctionSection(functions) => own = (0..functions.count() as usize).collect(),
                Payload::CustomSection(section) => called.extend(function_names(&section)?),
                _ => {}
            }
        }
        own.sort_by_cached_key(|at| called.get(&(imported + at)).map(|name| (names::without_types(name), *name)));
        let mut indices: Vec<u32> = (0..(imported + own.len()) as u32).collect();
        for (new, old) in own.iter().enumerate() {
            indices[imported + old] = (imported + new) as u32;
        }
        Ok(Order { own, indices })
    }
}

/// The names that a section gives to functions, by their indices.
fn function_names<'a>(section: &CustomSectionReader<'a>) -> wasmparser::Result<Vec<(usize, &'a str)>> {
    let KnownCustom::Name(kinds) = section.as_known() else { return Ok(Vec::new()) };
    for kind in kinds {
        if let Name::Function(names) = kind? {
            return names.into_iter().map(|naming| naming.map(|it| (it.index as usize, it.name))).collect();
        }
    }
    Ok(Vec::new())
}

impl Reencode for Order {
    type Error = Infallible;

    fn function_index(&mut self, function: u32) -> Result<u32, Error> {
        Ok(self.indices[function as usize])
    }

    fn parse_function_section(&mut self, to: &mut FunctionSection, from: FunctionSectionReader) -> Result<(), Error> {
        let types: Vec<u32> = from.into_iter().collect::<Result<_, _>>()?;
        for at in &self.own {
            to.function(types[*at]);
        }
        Ok(())
    }

    fn parse_code_section(&mut self, to: &mut CodeSection, from: CodeSectionReader) -> Result<(), Error> {
        let bodies: Vec<_> = from.into_iter().collect::<Result<_, _>>()?;
        self.own.clone().into_iter().try_for_each(|at| self.parse_function_body(to, bodies[at].clone()))
    }

    /// No browser needs them.
    fn parse_custom_section(&mut self, _to: &mut Module, _from: CustomSectionReader) -> Result<(), Error> {
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::choice::called_by;
    use walrus::{FunctionBuilder, ValType};

    #[test]
    fn functions_change_places_and_still_call_the_same() {
        let mut module = walrus::Module::default();
        let nothing = module.types.add(&[], &[]);
        let mut callee = module.add_import_func("outside", "first", nothing).0;
        // Each is larger than the one before, calls it, and has a type of its own.
        for (nth, name) in ["<a::List<z::Z>>::pop", "<a::List<y::Y>>::push", "<a::List<z::Z>>::push"].iter().enumerate()
        {
            let takes = vec![ValType::I32; nth + 1];
            let mut function = FunctionBuilder::new(&mut module.types, &takes, &[]);
            let mut body = function.name((*name).to_owned()).func_body();
            (0..nth).for_each(|_| _ = body.i32_const(0));
            body.call(callee);
            callee = function.finish(takes.iter().map(|it| module.locals.add(*it)).collect(), &mut module.funcs);
        }
        module.exports.add("last", callee);

        let module = walrus::Module::from_buffer(&sorted(&module.emit_wasm()).unwrap()).expect("it is valid");
        let calls = |(_, function)| called_by(function).iter().map(|id| id.index()).collect::<Vec<_>>();
        assert_eq!(module.funcs.iter_local().map(calls).collect::<Vec<_>>(), [[0], [1], [2]]);
        assert_eq!(module.exports.get_func("last").unwrap().index(), 3);
        assert!(module.funcs.iter().all(|function| function.name.is_none()));
    }
}
