//! An observer sees each event of a recording when it is first played. That saves a replay for what the trace lacks.

use crate::invariant::Scene;
use crate::process::Protocol;
use crate::recorder::{Recorder, Sent};

/// Sees the events of a recording as they are recorded.
pub trait Observer<P: Protocol> {
    /// A message was sent.
    fn sent(&self, body: &P::Msg);
    /// An event is over.
    fn after(&self, scene: &Scene<'_, P>);
}

/// Passes sent messages to the observer, if there is one.
pub(crate) struct ToObserver<'a, P: Protocol>(pub Option<&'a (dyn Observer<P> + 'static)>);

impl<P: Protocol> Recorder<P> for ToObserver<'_, P> {
    fn sent(&mut self, _sent: Sent, body: &P::Msg) {
        if let Some(observer) = self.0 {
            observer.sent(body);
        }
    }
}
