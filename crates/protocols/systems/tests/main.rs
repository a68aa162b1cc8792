//! The tests of this family. Those of a protocol are in its folder.

#[path = "../src/device_coordinator"]
mod device_coordinator {
    mod tests;
}

#[path = "../src/region_kv"]
mod region_kv {
    mod tests;
}
