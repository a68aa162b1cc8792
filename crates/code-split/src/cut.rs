//! One module becomes two that share memory, tables and globals.

use crate::{choice, order};
use anyhow::{Context, bail};
use std::collections::{BTreeMap, BTreeSet, HashSet};
use walrus::ir::{CallIndirect, UnaryOp, Value};
use walrus::{
    ConstExpr, ElementItems, ElementKind, ExportItem, FunctionBuilder, FunctionId, FunctionKind, GlobalKind, ImportId,
    ImportKind, ImportedFunction, LocalId, Module, ModuleConfig, TableId, ValType, passes,
};

/// The export that loads the rest at once; it is given the place of the function that is missing.
const NEED: &str = "need_rest";
/// The global that says whether the rest is loaded.
const HERE: &str = "restIsHere";
/// What the rest calls the module that it imports everything from.
const START: &str = "start";

/// What a program becomes.
pub struct Halves {
    /// Runs by itself.
    pub start: Vec<u8>,
    /// Is loaded into the start.
    pub rest: Vec<u8>,
    /// The functions of the rest that the start can call, by their places in the table, with their names.
    pub entrances: Vec<(u32, String)>,
}

/// Cuts `program`: what mentions one of `paths` goes into the rest.
///
/// Both halves call each other through the table of functions. Where the start calls a function of the rest, it has a short function
/// that asks for the rest if it is missing, and then calls what stands in the table.
pub fn in_two(program: &[u8], paths: &[String]) -> anyhow::Result<Halves> {
    let mut start = parse(program)?;
    let later = choice::of_the_rest(&start, paths);
    let table = start.tables.main_function_table()?.context("the program has no table of functions")?;
    let places = places(&mut start, table, &later)?;
    let mut rest = parse(program)?;
    share(&mut start, &mut rest, &later);
    fill_table(&mut rest, &places)?;
    let entrances = places.iter().filter_map(|(function, places)| {
        let name = start.funcs.iter().find(|it| it.id().index() == *function)?.name.clone().unwrap_or_default();
        Some((*places.first()?, name))
    });
    let mut entrances: Vec<(u32, String)> = entrances.collect();
    entrances.sort();
    put_entrances(&mut start, table, &places)?;
    for module in [&mut start, &mut rest] {
        passes::gc::run(module);
    }
    Ok(Halves { start: order::sorted(&start.emit_wasm())?, rest: order::sorted(&rest.emit_wasm())?, entrances })
}

/// Where functions stand in the table, by their place in the module.
type Places = BTreeMap<usize, Vec<u32>>;

fn parse(program: &[u8]) -> anyhow::Result<Module> {
    ModuleConfig::new().generate_producers_section(false).parse(program)
}

/// Where each function of the rest stands in the table. Those that the start calls by name get a place, too.
fn places(start: &mut Module, table: TableId, later: &HashSet<usize>) -> anyhow::Result<Places> {
    let mut places = Places::new();
    for element in start.elements.iter() {
        let ElementItems::Functions(functions) = &element.items else { continue };
        let ElementKind::Active { table: of, offset: ConstExpr::Value(Value::I32(first)) } = &element.kind else {
            bail!("the program fills its table of functions in a way that is not known here");
        };
        if *of == table {
            let all = (*first as u32..).zip(functions).filter(|(_, function)| later.contains(&function.index()));
            all.for_each(|(place, function)| places.entry(function.index()).or_default().push(place));
        }
    }
    let exported = start.exports.iter().filter_map(|export| match export.item {
        ExportItem::Function(function) => Some(function.index()),
        _ => None,
    });
    let locals = start.funcs.iter_local().filter(|(id, _)| !later.contains(&id.index()));
    let called = locals.flat_map(|(_, local)| choice::called_by(local)).map(|id| id.index());
    let needed: BTreeSet<usize> = exported.chain(called).filter(|function| later.contains(function)).collect();
    let table = start.tables.get_mut(table);
    for function in needed {
        if let std::collections::btree_map::Entry::Vacant(entry) = places.entry(function) {
            entry.insert(vec![table.initial as u32]);
            table.initial += 1;
        }
    }
    table.maximum = table.maximum.map(|most| most.max(table.initial));
    Ok(places)
}

/// The start exports everything that the rest uses, and the rest imports it. Data and tables are filled by the start.
fn share(start: &mut Module, rest: &mut Module, later: &HashSet<usize>) {
    let exports: Vec<_> = rest.exports.iter().map(walrus::Export::id).collect();
    exports.into_iter().for_each(|export| rest.exports.delete(export));
    let data: Vec<_> = rest.data.iter().map(walrus::Data::id).collect();
    data.into_iter().for_each(|data| rest.data.delete(data));
    let elements: Vec<_> = rest.elements.iter().map(walrus::Element::id).collect();
    elements.into_iter().for_each(|element| rest.elements.delete(element));
    rest.start = None;
    share_functions(start, rest, later);
    // Both are copies of one program, so what they have stands in the same order.
    let memories: Vec<_> =
        start.memories.iter().map(|it| it.id()).zip(rest.memories.iter().map(|it| it.id())).collect();
    for (number, (own, its)) in memories.into_iter().enumerate() {
        let import = share_as(format!("m{number}"), start, own, rest, its);
        let memory = rest.memories.get_mut(its);
        memory.import = Some(import);
        memory.data_segments.clear();
    }
    let tables: Vec<_> = start.tables.iter().map(|it| it.id()).zip(rest.tables.iter().map(|it| it.id())).collect();
    for (number, (own, its)) in tables.into_iter().enumerate() {
        let import = share_as(format!("t{number}"), start, own, rest, its);
        let (own, table) = (start.tables.get(own), rest.tables.get_mut(its));
        (table.initial, table.maximum, table.import) = (own.initial, own.maximum, Some(import));
        table.elem_segments.clear();
    }
    let globals: Vec<_> = start.globals.iter().map(|it| it.id()).zip(rest.globals.iter().map(|it| it.id())).collect();
    for (number, (own, its)) in globals.into_iter().enumerate() {
        let import = share_as(format!("g{number}"), start, own, rest, its);
        rest.globals.get_mut(its).kind = GlobalKind::Import(import);
    }
}

fn share_functions(start: &mut Module, rest: &mut Module, later: &HashSet<usize>) {
    let locals = rest.funcs.iter_local().filter(|(id, _)| later.contains(&id.index()));
    let used: BTreeSet<FunctionId> = locals.flat_map(|(_, local)| choice::called_by(local)).collect();
    let used = used.into_iter().filter(|id| !later.contains(&id.index()));
    let own: BTreeMap<usize, FunctionId> = start.funcs.iter().map(|it| (it.id().index(), it.id())).collect();
    for (number, function) in used.enumerate() {
        if let FunctionKind::Import(imported) = &rest.funcs.get(function).kind {
            rest.imports.delete(imported.import);
        }
        let import = share_as(format!("f{number}"), start, own[&function.index()], rest, function);
        let ty = rest.funcs.get(function).ty();
        rest.funcs.get_mut(function).kind = FunctionKind::Import(ImportedFunction { import, ty });
    }
}

/// What the start has becomes an import of the rest, under this name.
fn share_as(
    name: String,
    start: &mut Module,
    own: impl Into<ExportItem>,
    rest: &mut Module,
    its: impl Into<ImportKind>,
) -> ImportId {
    start.exports.add(&name, own);
    rest.imports.add(START, &name, its)
}

/// When the rest is loaded, its functions take their places in the table.
fn fill_table(rest: &mut Module, places: &Places) -> anyhow::Result<()> {
    let table = rest.tables.main_function_table()?.context("the rest has no table of functions")?;
    let own: BTreeMap<usize, FunctionId> = rest.funcs.iter().map(|it| (it.id().index(), it.id())).collect();
    let all: BTreeMap<u32, FunctionId> =
        places.iter().flat_map(|(function, places)| places.iter().map(|place| (*place, own[function]))).collect();
    let mut runs: Vec<(u32, Vec<FunctionId>)> = Vec::new();
    for (place, function) in all {
        match runs.last_mut() {
            Some((first, run)) if *first + run.len() as u32 == place => run.push(function),
            _ => runs.push((place, vec![function])),
        }
    }
    for (first, run) in runs {
        let offset = ConstExpr::Value(Value::I32(first as i32));
        let element = rest.elements.add(ElementKind::Active { table, offset }, ElementItems::Functions(run));
        rest.tables.get_mut(table).elem_segments.insert(element);
    }
    Ok(())
}

/// Where the start calls a function of the rest, it calls what stands in the table.
fn put_entrances(start: &mut Module, table: TableId, places: &Places) -> anyhow::Result<()> {
    let need = start.exports.get_func(NEED)?;
    let here = start.globals.add_local(ValType::I32, true, false, ConstExpr::Value(Value::I32(0)));
    start.exports.add(HERE, here);
    // Gives back the place that it is given, when the function is there.
    let place = start.locals.add(ValType::I32);
    let mut sure = FunctionBuilder::new(&mut start.types, &[ValType::I32], &[ValType::I32]);
    let missing = |then: &mut walrus::InstrSeqBuilder| {
        then.local_get(place).call(need);
    };
    sure.func_body().global_get(here).unop(UnaryOp::I32Eqz).if_else(None, missing, |_| {}).local_get(place);
    let sure = sure.finish(vec![place], &mut start.funcs);
    let own: Vec<FunctionId> = start.funcs.iter_local().map(|(id, _)| id).collect();
    for function in own {
        let Some(place) = places.get(&function.index()).and_then(|places| places.first()) else { continue };
        let ty = start.funcs.get(function).ty();
        let (takes, gives) = (start.types.get(ty).params().to_vec(), start.types.get(ty).results().to_vec());
        let arguments: Vec<LocalId> = takes.iter().map(|argument| start.locals.add(*argument)).collect();
        let mut entrance = FunctionBuilder::new(&mut start.types, &takes, &gives);
        let mut body = entrance.func_body();
        arguments.iter().for_each(|argument| {
            body.local_get(*argument);
        });
        body.i32_const(*place as i32).call(sure).instr(CallIndirect { ty, table });
        start.funcs.get_mut(function).kind = FunctionKind::Local(entrance.local_func(arguments));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use walrus::ir::{LoadKind, MemArg};

    /// `first::sum` calls `other::sum`, which reads the memory that both share.
    fn program() -> Vec<u8> {
        let mut module = Module::default();
        let table = module.tables.add_local(false, 1, Some(1), walrus::RefType::FUNCREF);
        let memory = module.memories.add_local(false, false, 1, None, None);
        let mut other = FunctionBuilder::new(&mut module.types, &[], &[ValType::I32]);
        let at = MemArg { align: 4, offset: 0 };
        other.name("other::sum".to_owned()).func_body().i32_const(8).load(memory, LoadKind::I32 { atomic: false }, at);
        // More than would stay because it is small.
        (0..100).for_each(|_| {
            other.func_body().i32_const(1).binop(walrus::ir::BinaryOp::I32Add);
        });
        let other = other.finish(Vec::new(), &mut module.funcs);
        let mut first = FunctionBuilder::new(&mut module.types, &[], &[ValType::I32]);
        first.name("first::sum".to_owned()).func_body().call(other);
        let first = first.finish(Vec::new(), &mut module.funcs);
        let place = module.locals.add(ValType::I32);
        let need = FunctionBuilder::new(&mut module.types, &[ValType::I32], &[]);
        let need = need.finish(vec![place], &mut module.funcs);
        module.exports.add("sum", first);
        module.exports.add(NEED, need);
        module.exports.add("table", table);
        module.emit_wasm()
    }

    #[test]
    fn the_rest_takes_everything_from_the_start_and_its_place_in_the_table() {
        let halves = in_two(&program(), &["other::".to_owned()]).expect("it is cut");
        assert_eq!(halves.entrances, [(1, "other::sum".to_owned())], "after what stood in the table");
        let (start, rest) = (parse(&halves.start).expect("a module"), parse(&halves.rest).expect("a module"));
        let given: Vec<&str> = start.exports.iter().map(|export| export.name.as_str()).collect();
        assert!(rest.imports.iter().all(|import| import.module == START && given.contains(&import.name.as_str())));
        assert!(given.contains(&HERE));
        assert_eq!(rest.funcs.iter_local().count(), 1);
        assert_eq!(rest.elements.iter().count(), 1);
        assert!(rest.memories.iter().all(|memory| memory.import.is_some()), "there is one memory");
    }

    #[test]
    fn a_program_that_cannot_ask_for_the_rest_is_refused() {
        let mut program = parse(&program()).expect("a module");
        program.exports.remove(NEED).expect("it was there");
        let refused = in_two(&program.emit_wasm(), &["other::".to_owned()]).map(|_| ());
        assert!(refused.expect_err("nobody would load it").to_string().contains(NEED));
    }
}
