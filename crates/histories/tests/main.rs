//! Consistency models, held against their definitions.

mod causal;
mod collections;
mod contradictions;
mod definition;
mod formats;
mod models;
mod order;
mod sequential;
mod transactions;
mod workloads;
