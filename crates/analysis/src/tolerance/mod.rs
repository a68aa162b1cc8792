//! Whether a run stays within what its protocol tolerates: its faults, its timeouts, its network and the rate of its requests.

pub(crate) mod allowance;
pub(crate) mod early_timeouts;
pub(crate) mod excess;
pub(crate) mod request_rate;

pub use allowance::Allowance;
pub use early_timeouts::{Untimely, early_timeouts, untimely_by_hand};
pub use excess::{NetworkExcess, is_out_of_order, links, overtaken};
pub use request_rate::slow_down;
