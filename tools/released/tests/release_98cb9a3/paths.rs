//! Every public path of release 98cb9a3. The test is that this file compiles.
//! Two crates take long to build: the step `shapes` checks the paths of `netsplit`, and `tools/twin` checks its own.
#![allow(unused_imports, deprecated, reason = "the paths are only named")]

use netsplit_check::causal::{StoreOperation as _, judge as _};
use netsplit_check::convergence::judge as _;
use netsplit_check::formats::{
    Call as _, Event as _, EventKind as _, Format as _, History as _, LONGEST_FILE as _, LONGEST_TOKEN as _,
    MOST_OPERATIONS as _, Mistake as _, Position as _, Value as _, counters as _, lists as _, locks as _, queues as _,
    read as _, read_all as _, registers as _, sets as _, stores as _,
};
use netsplit_check::kv::{Input as _, Key as _, Output as _, Value as _};
use netsplit_check::models::counter::{Counter as _, Input as _, Output as _};
use netsplit_check::models::kv::{Input as _, Key as _, Output as _, Value as _};
use netsplit_check::models::lock::{Input as _, Lock as _, Output as _};
use netsplit_check::models::queue::{Input as _, Output as _, Queue as _};
use netsplit_check::models::set::{Input as _, Output as _, Set as _};
use netsplit_check::object::{Object as _, Standard as _, Unfit as _};
use netsplit_check::order::{Judging as _, Order as _, Progress as _, decide as _, judge as _};
use netsplit_check::sequential::{judge as _, refute as _};
use netsplit_check::session::{Guarantee as _, judge as _};
use netsplit_check::store::judge as _;
use netsplit_check::transactions::list::Micro as _;
use netsplit_check::transactions::register::Micro as _;
use netsplit_check::transactions::{
    Anomaly as _, Dependency as _, Inferred as _, Isolation as _, Kind as _, Micro as _, Phenomenon as _, Report as _,
    Scope as _, Status as _, Transaction as _, judge as _,
};
use netsplit_check::verdict::{
    Because as _, Budget as _, Edge as _, Level as _, Refutation as _, Unknown as _, Verdict as _,
};
use netsplit_check::{Effect as _, KeyedOperation as _, Model as _, Operation as _};

use netsplit_exchange::export::{Export as _, Format as _, Story as _, export as _};
use netsplit_exchange::pattern::{BadPattern as _, Found as _, Pattern as _, TooLong as _};
use netsplit_exchange::replay::{LOG as _, Replay as _, TICK as _};
use netsplit_exchange::shiviz::{
    CLOCK_FIRST as _, Disorder as _, Event as _, Execution as _, Flaw as _, Header as _, MOST_EVENTS as _,
    MOST_HOSTS as _, Parser as _, USUAL_PARSER as _, header as _, read as _, read_file as _, write as _,
};
use netsplit_exchange::{Export as _, Format as _, Replay as _};

use netsplit_plot::{
    Anchor as _, Axis as _, Chart as _, Form as _, Layer as _, Outline as _, Shape as _, TONES as _, Theme as _,
    Tick as _, size as _, svg as _,
};

use netsplit_protocols::abd::{
    ABOUT as _, Abd as _, Bug as _, Client as _, ClientDisk as _, Config as _, Ended as _, Invariants as _, Kind as _,
    LINES as _, Line as _, Msg as _, Op as _, Phase as _, Register as _, Ret as _, Server as _, ServerDisk as _,
    Settings as _, Tag as _, Text as _, Timer as _, View as _, Work as _,
};
use netsplit_protocols::about::{
    About as _, Bug as _, Bugs as _, Field as _, FieldKind as _, Invariant as _, Liars as _, Line as _, Measure as _,
    OpForm as _, Part as _, REFUSALS as _, Role as _, UNSUPPORTED as _, Words as _, words as _,
};
use netsplit_protocols::ben_or::{
    ABOUT as _, BenOr as _, Bit as _, Bug as _, Config as _, Invariants as _, LINES as _, Line as _, Msg as _, Op as _,
    Record as _, Ret as _, Round as _, Said as _, Settings as _, Timer as _, Voter as _,
};
use netsplit_protocols::bully::{
    ABOUT as _, Bug as _, Bully as _, BullyNode as _, Config as _, Disk as _, Invariants as _, LINES as _, Line as _,
    Msg as _, Op as _, Ret as _, Settings as _, State as _, Timer as _,
};
use netsplit_protocols::causal_broadcast::{
    ABOUT as _, Bug as _, CausalBroadcast as _, CausalProcess as _, Config as _, Delivered as _, Invariants as _,
    LINES as _, Line as _, Op as _, Post as _, Ret as _, Settings as _, Text as _, Vector as _,
};
use netsplit_protocols::causal_kv::{
    ABOUT as _, Bug as _, CausalKv as _, Client as _, Config as _, Deps as _, Ended as _, Invariants as _, LINES as _,
    Line as _, Msg as _, NodeDisk as _, Op as _, Ret as _, Settings as _, SiteNode as _, Stored as _, Text as _,
    Timer as _, Version as _, View as _, Write as _,
};
use netsplit_protocols::chandy_lamport::{
    ABOUT as _, Body as _, Branch as _, Bug as _, ChandyLamport as _, Config as _, Invariants as _, LINES as _,
    Line as _, Money as _, Op as _, Recording as _, Ret as _, Settings as _, Snapshot as _,
};
use netsplit_protocols::clock_sync::{
    ABOUT as _, Algorithm as _, Bug as _, Client as _, ClockSync as _, Config as _, Invariants as _, LINES as _,
    Line as _, Msg as _, Nanos as _, Op as _, Ret as _, Sample as _, Server as _, Settings as _, SoftClock as _,
    Timer as _, View as _,
};
use netsplit_protocols::crdt::{
    ABOUT as _, Bug as _, Config as _, Crdt as _, Did as _, Dot as _, GCounter as _, Invariants as _, LINES as _,
    Lattice as _, Line as _, LwwRegister as _, Msg as _, Op as _, OrSet as _, PnCounter as _, Replica as _,
    ReplicaDisk as _, Ret as _, Settings as _, State as _, Text as _, Timer as _, Type as _, Values as _,
};
use netsplit_protocols::device_coordinator::{
    ABOUT as _, Bug as _, By as _, Config as _, Consensus as _, Coordinator as _, CoordinatorDisk as _, CoreMail as _,
    CoreTimer as _, Deed as _, Device as _, DeviceCoordinator as _, DeviceDisk as _, Invariants as _, LINES as _,
    Line as _, Mail as _, Msg as _, Named as _, Op as _, Outcome as _, Place as _, Ret as _, Settings as _, Slot as _,
    State as _, Timer as _, View as _,
};
use netsplit_protocols::failure_detector::{
    ABOUT as _, Arrivals as _, Bug as _, Config as _, Disk as _, FailureDetection as _, FailureDetector as _,
    Invariants as _, LINES as _, Line as _, Method as _, Msg as _, Op as _, Peer as _, Ret as _, Settings as _,
    Timer as _, phi_thousandths as _,
};
use netsplit_protocols::gossip::{
    ABOUT as _, Age as _, Bug as _, Config as _, Gossip as _, GossipNode as _, Invariants as _, LINES as _, Line as _,
    Mode as _, Msg as _, Op as _, Ret as _, Settings as _, Text as _, Timer as _,
};
use netsplit_protocols::lamport_clock::{
    ABOUT as _, Body as _, Bug as _, Clock as _, Config as _, Invariants as _, LINES as _, LamportClock as _,
    LamportProcess as _, Line as _, Msg as _, Op as _, Ret as _, Settings as _, Stamp as _, Text as _,
};
use netsplit_protocols::lock::{
    ABOUT as _, Bug as _, Client as _, Config as _, Invariants as _, LINES as _, Line as _, Lock as _, Msg as _,
    Op as _, Resource as _, Ret as _, Server as _, ServerDisk as _, Settings as _, State as _, Text as _, Timer as _,
    Token as _, View as _, Write as _,
};
use netsplit_protocols::membership::{
    ABOUT as _, Bug as _, Config as _, Incarnation as _, Invariants as _, LINES as _, Line as _, Member as _,
    Membership as _, Msg as _, Op as _, Order as _, Phase as _, Record as _, Records as _, Refusal as _, Ret as _,
    Settings as _, Status as _, Table as _, Timer as _,
};
use netsplit_protocols::multi_paxos::{
    ABOUT as _, Acceptor as _, Ballot as _, Bug as _, Command as _, Config as _, Invariants as _, LINES as _,
    LastRound as _, Leader as _, Line as _, Mode as _, Msg as _, MultiPaxos as _, Op as _, Replica as _, Ret as _,
    Settings as _, Slot as _, Slots as _, Store as _, Timer as _, View as _, Vote as _, Vows as _,
};
use netsplit_protocols::paxos::{
    ABOUT as _, Ballot as _, Bug as _, Config as _, Disk as _, Invariants as _, LINES as _, Line as _, Msg as _,
    Op as _, Paxos as _, Phase as _, Proposal as _, Ret as _, Server as _, Settings as _, Tally as _, Timer as _,
    Value as _,
};
use netsplit_protocols::pbft::{
    ABOUT as _, Asked as _, Bug as _, Checkpoint as _, Client as _, Config as _, Digest as _, Disk as _, Executed as _,
    Invariants as _, LINES as _, Line as _, Msg as _, NewView as _, Pbft as _, Phase as _, Prepared as _, Replica as _,
    Reply as _, Request as _, Seq as _, Settings as _, Signed as _, Slot as _, Stable as _, State as _, Timer as _,
    View as _, ViewChange as _, ViewNumber as _, Vote as _,
};
use netsplit_protocols::ping::{
    ABOUT as _, AnsweredWasAsked as _, Bug as _, Config as _, LINES as _, Line as _, Msg as _, Op as _, Ping as _,
    PingNode as _, Ret as _, Settings as _, Text as _, Timer as _,
};
use netsplit_protocols::quorum_kv::{
    ABOUT as _, Bug as _, Client as _, ClientDisk as _, Config as _, Dot as _, Doubt as _, Ended as _, How as _,
    Invariants as _, Known as _, LINES as _, Level as _, Line as _, Msg as _, NodeDisk as _, Op as _, Order as _,
    Phase as _, QuorumKv as _, Record as _, Ret as _, Settings as _, Siblings as _, StoreNode as _, Text as _,
    Timer as _, Trouble as _, View as _, Vote as _, Work as _, Written as _,
};
use netsplit_protocols::raft::{
    ABOUT as _, AppendEntries as _, AppendEntriesReply as _, Bug as _, Client as _, ClientId as _, ClientQuery as _,
    ClientRequest as _, Command as _, Config as _, Configuration as _, Disk as _, Entry as _, Index as _,
    InstallSnapshot as _, InstallSnapshotReply as _, Invariants as _, LINES as _, Line as _, Log as _, Msg as _,
    OPS as _, Once as _, Op as _, Peer as _, Raft as _, Reads as _, RegisterClient as _, RegisterClientReply as _,
    Request as _, RequestPreVote as _, RequestPreVoteReply as _, RequestVote as _, RequestVoteReply as _,
    Response as _, Ret as _, Role as _, Server as _, Session as _, SessionExpired as _, Settings as _, Snapshot as _,
    StateMachine as _, Store as _, Term as _, Text as _, TimeoutNow as _, Timer as _, Transfer as _, View as _,
};
use netsplit_protocols::raft_kv::{ABOUT as _, RaftKv as _};
use netsplit_protocols::reliable_link::{
    ABOUT as _, Bug as _, Config as _, Inbox as _, Invariants as _, LINES as _, Line as _, Msg as _, Op as _,
    Outbox as _, Parcel as _, Receiver as _, ReliableLink as _, Ret as _, Sender as _, Seq as _, Settings as _,
    Timer as _, View as _, Waiting as _,
};
use netsplit_protocols::ring_election::{
    ABOUT as _, Bug as _, Config as _, Disk as _, Id as _, Invariants as _, LINES as _, Line as _, Msg as _, Op as _,
    Order as _, Ret as _, RingElection as _, RingNode as _, Settings as _, Timer as _, Token as _,
};
use netsplit_protocols::sharded_kv::{
    ABOUT as _, Bug as _, Client as _, Config as _, Ended as _, Invariants as _, LINES as _, Line as _, Members as _,
    Msg as _, NodeDisk as _, Op as _, Ret as _, Ring as _, Settings as _, ShardedKv as _, StoreNode as _, Stored as _,
    Summary as _, Text as _, Timer as _, Version as _, View as _, Whole as _,
};
use netsplit_protocols::shared::channel::{Channels as _, Packet as _, Timer as _, check_spans as _, patience as _};
use netsplit_protocols::shared::election::Op as _;
use netsplit_protocols::shared::ghost::{Causes as _, Flow as _, Log as _, Past as _, fault as _, fired_by_hand as _};
use netsplit_protocols::shared::kv::{
    CAS as _, DELETE as _, GET as _, KEYS as _, OPS as _, OPS_AND_KEYS as _, Op as _, PUT as _, Ret as _, Store as _,
    Text as _,
};
use netsplit_protocols::three_phase_commit::{
    ABOUT as _, Bug as _, Config as _, Coordinator as _, Doubt as _, Invariants as _, LINES as _, Line as _, Log as _,
    Msg as _, Op as _, Outcome as _, Participant as _, Phase as _, Record as _, Ret as _, Settings as _, Stage as _,
    Text as _, ThreePhaseCommit as _, Timer as _, Txn as _, View as _,
};
use netsplit_protocols::two_phase_commit::{
    ABOUT as _, Bug as _, Config as _, Coordinator as _, Doubt as _, Invariants as _, LINES as _, Line as _, Log as _,
    Msg as _, Op as _, Outcome as _, Participant as _, Phase as _, Record as _, Ret as _, Settings as _, Text as _,
    Timer as _, TwoPhaseCommit as _, Txn as _, View as _,
};
use netsplit_protocols::vector_clock::{
    ABOUT as _, Bug as _, Config as _, Invariants as _, LINES as _, Line as _, Missing as _, Note as _, Op as _,
    Order as _, Ret as _, Settings as _, Timer as _, Vector as _, VectorClock as _, VectorProcess as _,
};
use netsplit_protocols::{
    About as _, Bug as _, Bugs as _, Cast as _, Entry as _, Field as _, FieldKind as _, Impossible as _,
    Invariant as _, Liars as _, Line as _, Listed as _, MakeSeat as _, Measure as _, OpForm as _, Part as _, Role as _,
    Words as _,
};

use netsplit_query::pattern::{Match as _, Pattern as _, answered_at_once as _, find as _};
use netsplit_query::words::{known as _, listed as _, nearest as _, quoted as _};
use netsplit_query::{LONGEST as _, Mistake as _, Names as _, Query as _, Shape as _, Sight as _, Watch as _};

use netsplit_scenario::branches::{Branch as _, Branches as _, LONGEST_NAME as _};
use netsplit_scenario::catalogue::{about as _, protocols as _};
use netsplit_scenario::check::{
    LONGEST as _, MOST_NODES as _, MOST_OPS as _, MOST_PLANNED as _, Step as _, Unplayable as _, check as _,
    check_interventions as _, check_link as _,
};
use netsplit_scenario::clients::{Client as _, Clients as _};
use netsplit_scenario::compare::{Comparison as _, Field as _, Parting as _, Side as _, fields as _};
use netsplit_scenario::curve::{Curve as _, curves as _};
use netsplit_scenario::edit::{Change as _, Edited as _, edit as _};
use netsplit_scenario::file::{
    FileError as _, LONGEST_FILE as _, Unsettable as _, alter as _, open as _, parse as _, print as _,
};
use netsplit_scenario::find::pattern::{Match as _, Pattern as _, answered_at_once as _, find as _};
use netsplit_scenario::find::{
    LONGEST as _, Lexicon as _, Match as _, Mistake as _, Names as _, Pattern as _, Pursued as _, Pursuit as _,
    Query as _, Sight as _, Watch as _, Way as _, matches as _,
};
use netsplit_scenario::form::{asked as _, operation as _, short as _};
use netsplit_scenario::gallery::{Entry as _, entries as _, find as _, first as _, nearest as _};
use netsplit_scenario::link::{
    LONGEST_LINK as _, Link as _, LinkError as _, Selection as _, View as _, decode as _, encode as _,
};
use netsplit_scenario::model::{Expectation as _, Prose as _, Scenario as _, Workload as _};
use netsplit_scenario::names::{clients as _, count as _, find as _, liars as _, names as _, total as _};
use netsplit_scenario::open::{Opened as _, Verdict as _, open as _, open_link as _};
use netsplit_scenario::performance::chart::{Shown as _, Style as _};
use netsplit_scenario::performance::distribution::{Bucket as _, Distribution as _};
use netsplit_scenario::performance::figure::{FIGURES as _, Figure as _, Unit as _, share as _};
use netsplit_scenario::performance::ledger::Ledger as _;
use netsplit_scenario::performance::report::{Row as _, csv as _, field as _, json as _, rows as _, text as _};
use netsplit_scenario::performance::requests::{Fate as _, Request as _, Tally as _, service as _};
use netsplit_scenario::performance::series::{Column as _, Series as _};
use netsplit_scenario::performance::traffic::{Traffic as _, Volume as _, set_off as _};
use netsplit_scenario::performance::uptime::{Outage as _, Uptime as _};
use netsplit_scenario::performance::{
    LIMIT as _, Led as _, NodeTime as _, Performance as _, Served as _, measure as _,
};
use netsplit_scenario::session::{
    Cursor as _, MailNow as _, NodeNow as _, OpNow as _, Outcome as _, Passage as _, Progress as _, Refusal as _,
    Session as _, StateNow as _, TimerNow as _,
};
use netsplit_scenario::sweep::{
    Done as _, Failure as _, Hunt as _, Report as _, Sweep as _, Tried as _, base as _, generate as _, hunt as _,
    link as _, random_scenario as _, try_seed as _,
};
use netsplit_scenario::theory::{
    Act as _, Ask as _, Choice as _, Configuration as _, Count as _, Deed as _, Figure as _, Game as _, Goal as _,
    Holds as _, Memory as _, PAGES as _, Page as _, Reach as _, Schedule as _, Scheduler as _, Search as _, Unit as _,
    Variant as _, figure as _, find as _,
};
use netsplit_scenario::transcript::{
    Summary as _, Told as _, Transcript as _, Violated as _, summary as _, tell as _, text as _,
};
use netsplit_scenario::tree::{NotATree as _, Tree as _};
use netsplit_scenario::vary::{Invariable as _, MOST_RUNS as _, Measured as _, Plan as _, Variation as _, values as _};
use netsplit_scenario::verdicts::{Judged as _, judge as _};
use netsplit_scenario::why::{
    Answer as _, Asked as _, BadField as _, Chain as _, Change as _, Excerpts as _, Field as _, Link as _, Needs as _,
    Reason as _, Search as _, Shape as _, Step as _, Unanswered as _, Write as _,
};
use netsplit_scenario::{
    Cursor as _, Curve as _, Expectation as _, JUDGED_WITHIN as _, LONGEST_RUN as _, Link as _, MailNow as _,
    NodeNow as _, OpNow as _, Opened as _, Outcome as _, Passage as _, Progress as _, Prose as _, Refusal as _,
    Scenario as _, Selection as _, Session as _, StateNow as _, TimerNow as _, Tree as _, Unplayable as _,
    Verdict as _, View as _, Workload as _, open_link as _,
};

use netsplit_sim::causality::{
    Cut as _, Events as _, Relation as _, future as _, latest_at as _, past as _, path as _, relation as _, vector as _,
};
use netsplit_sim::clock::Clock as _;
use netsplit_sim::closed_loop::ClosedLoop as _;
use netsplit_sim::curves::{Curves as _, Sample as _};
use netsplit_sim::digest::{Added as _, Chained as _, Derived as _, Shared as _, StateHasher as _, digest as _};
use netsplit_sim::draw::{Dice as _, Purpose as _, Seed as _, below as _};
use netsplit_sim::excerpt::{Excerpt as _, Excerpts as _};
use netsplit_sim::face::{Cell as _, Face as _, Level as _, Prominence as _, Shape as _, Tag as _};
use netsplit_sim::history::{History as _, Operation as _};
use netsplit_sim::ids::{EventId as _, MsgId as _, MsgName as _, NodeId as _, OpId as _};
use netsplit_sim::inner::{Inner as _, InnerDisk as _};
use netsplit_sim::intervention::{
    DEEDS as _, Intervention as _, Lying as _, Moment as _, Planned as _, Target as _, in_order as _,
};
use netsplit_sim::invariant::{Evidence as _, Monitor as _, Scene as _, Violation as _};
use netsplit_sim::latency::Latency as _;
use netsplit_sim::liar::{Alter as _, Forger as _, Manner as _};
use netsplit_sim::network::{Link as _, Network as _, Timing as _};
use netsplit_sim::ordered::{Entries as _, EntriesMut as _, Entry as _, Map as _, Set as _};
use netsplit_sim::process::{
    Choose as _, Cx as _, Effect as _, ErasedSerialize as _, Fixed as _, Input as _, Node as _, Process as _,
    Protocol as _, Seat as _,
};
use netsplit_sim::queue::Queue as _;
use netsplit_sim::ratio::{NotARatio as _, Ratio as _};
use netsplit_sim::recorder::{Ending as _, Kind as _, Recorder as _, Sent as _};
use netsplit_sim::recording::{Gauge as _, Played as _, Recording as _};
use netsplit_sim::time::{NotASpan as _, Span as _, Time as _};
use netsplit_sim::topology::Topology as _;
use netsplit_sim::trace::{
    Column as _, EventRow as _, Fate as _, FaultRow as _, LOCAL as _, Logged as _, MessageRow as _, Misplaced as _,
    Trace as _, Tracer as _, What as _,
};
use netsplit_sim::world::{Aim as _, Condition as _, Mail as _, Setup as _, Step as _, World as _};
use netsplit_sim::{
    Aim as _, Alter as _, Cell as _, Chained as _, Choose as _, Clock as _, ClosedLoop as _, Condition as _,
    Curves as _, Cx as _, DEEDS as _, Derived as _, Dice as _, Effect as _, Ending as _, EventId as _, Evidence as _,
    Excerpt as _, Excerpts as _, Face as _, Fixed as _, Forger as _, Gauge as _, History as _, Inner as _,
    InnerDisk as _, Input as _, Intervention as _, Kind as _, Latency as _, Level as _, Link as _, Mail as _,
    Manner as _, Moment as _, Monitor as _, MsgId as _, MsgName as _, Network as _, Node as _, NodeId as _, OpId as _,
    Operation as _, Planned as _, Played as _, Process as _, Prominence as _, Protocol as _, Ratio as _, Recorder as _,
    Recording as _, Sample as _, Scene as _, Seat as _, Seed as _, Sent as _, Setup as _, Shape as _, Shared as _,
    Span as _, Step as _, Tag as _, Target as _, Time as _, Timing as _, Topology as _, Trace as _, Tracer as _,
    Violation as _, World as _, in_order as _,
};
