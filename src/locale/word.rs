//! The catalogue of the page's texts, one a line, in English and in Simplified Chinese.
//! A text without gaps is a constant, and a text with gaps is a function.

#![cfg_attr(rustfmt, rustfmt::skip)]

use netsplit_text::{Bilingual, Words, told, words};
use std::fmt::Display;

// The page and its parts.
pub(crate) const CLUSTER: Words = words("Cluster", "集群");
pub(crate) const SPACE_TIME: Words = words("Space-time", "时空图");
pub(crate) const INSPECTOR: Words = words("Inspector", "检视");
pub(crate) const TEXT: Words = words("Text", "文本");
pub(crate) const TRANSPORT: Words = words("Playback", "播放");
pub(crate) const MEASURES: Words = words("Measures", "度量");
pub(crate) const TIMELINE: Words = words("Time line", "时间线");
pub(crate) const SMALL_TABS: Words = words("What is shown below the cluster", "集群下方显示的内容");
pub(crate) const DIVIDER: Words = words("Divider between cluster and space-time", "集群与时空图之间的分隔条");
pub(crate) const CLUSTER_PICTURE: Words = words("Picture of the cluster; the list of nodes in the inspector says the same in words", "集群图；检视面板中的节点列表以文字说明同样的内容");
pub(crate) const SPACE_TIME_PICTURE: Words = words("Space-time diagram; the list of events in the inspector says the same in words", "时空图；检视面板中的事件列表以文字说明同样的内容");
pub(crate) const CLOSE: Words = words("Close", "关闭");
pub(crate) const CANCEL: Words = words("Cancel", "取消");
pub(crate) const SEARCH: Words = words("Ask a question", "提一个问题");
pub(crate) const SEARCH_HINT: Words = words("Ask a question, such as: why does two-phase commit block?", "提一个问题，例如：两阶段提交为什么会阻塞？");
pub(crate) const ONLY_WITH: Words = words("Show only scenarios with", "只显示包含以下内容的场景");
pub(crate) const START_HERE: Words = words("Start here", "从这里开始");
pub(crate) const BANDS_HOW: Words = words("Each column is a region, in the order of the keys. The node that leads a region has a bar there. The busier the region, the higher the bar.", "每一列是一个 Region，按键的顺序排列。领导某个 Region 的节点在该列有一个柱，Region 越忙，柱越高。");
pub(crate) const NOTHING_FOUND: Words = words("Nothing found. Try fewer words.", "没有找到。请减少关键词。");

// Runs out of the page and into it.
pub(crate) const OPEN_LOG: Words = words("Open a log", "打开日志");
pub(crate) const LOG_HOW: Words = words("The log of a real system, as ShiViz reads it: choose a file, drop one anywhere on the page, or paste it. It stays in this page.", "真实系统的日志，格式与 ShiViz 相同：选择文件、把文件拖到页面任意处，或直接粘贴。日志只留在本页面中。");
pub(crate) const LOG_TEXT: Words = words("The log", "日志文本");
pub(crate) fn log_too_long_to_show(name: impl Display, size: impl Display) -> Bilingual { told!("{name} ({size}) is too long to be shown here.", "{name}（{size}）太长，无法在此显示。") }
pub(crate) const LOG_PARSER: Words = words("Parser", "解析式");
pub(crate) const EVENT_FIRST: Words = words("Event, then clock", "先事件后时钟");
pub(crate) const CLOCK_FIRST: Words = words("Clock, then event", "先时钟后事件");
pub(crate) const LOG_DELIMITER: Words = words("Delimiter of executions", "执行之间的分隔式");
pub(crate) const READ_LOG: Words = words("Read the log", "读取日志");
pub(crate) const READING_LOG: Words = words("Reading the log…", "正在读取日志……");
pub(crate) const EXECUTIONS: Words = words("Executions", "执行");
pub(crate) fn log_counts(events: impl Display, hosts: impl Display, edges: impl Display) -> Bilingual { told!("{events} events, {hosts} hosts, {edges} edges", "{events} 个事件，{hosts} 个主机，{edges} 条边") }
pub(crate) fn and_more(count: impl Display) -> Bilingual { told!("and {count} more", "另有 {count} 项") }
pub(crate) fn steps(count: impl Display) -> Bilingual { told!("{count} steps", "{count} 步") }
pub(crate) const ABOUT_LOGS: Words = words("About logs", "关于日志");
pub(crate) const IS_LOG: Words = words("This is the log of a real system: you cannot intervene.", "这是真实系统的日志，无法对其进行操作。");
pub(crate) const LOG_HAS_NO_LINK: Words = words("Links cannot contain a log. Save it, or keep the file.", "链接装不下日志。请另存，或保留原文件。");
pub(crate) const LOG_IS_GONE: Words = words("A log is not kept when the page is closed. Open the file again.", "页面关闭后日志不会保留。请重新打开文件。");
pub(crate) const LOGGED: Words = words("What the log says", "日志内容");
pub(crate) const SAVE_RUN: Words = words("Save the run", "保存运行");
pub(crate) const SAVE_WHAT: Words = words("What to save", "保存范围");
pub(crate) const SAVE_ALL_SO_FAR: Words = words("Everything up to the moment shown", "到当前时刻为止的全部");
pub(crate) const SAVE_IN_VIEW: Words = words("What the space-time diagram shows", "时空图中可见的部分");
pub(crate) fn saved(from: impl Display, to: impl Display) -> Bilingual { told!("Saved: events {from} to {to}.", "已保存：事件 {from} 至 {to}。") }
pub(crate) fn saved_in_part(from: impl Display, to: impl Display) -> Bilingual { told!("Saved: events {from} to {to}; the format has no room for more.", "已保存：事件 {from} 至 {to}；此格式容不下更多。") }
pub(crate) const SAVE_PNG: Words = words("The same picture, in pixels", "同一图片的像素格式");

// The top bar.
pub(crate) const SEED: Words = words("Seed", "种子");
pub(crate) const NO_RANDOMNESS: Words = words("The browser gives no random number. Write a seed of your own.", "浏览器未提供随机数。请自行输入种子。");
pub(crate) fn bad_seed(seed: impl Display) -> Bilingual { told!("\"{seed}\" is not a seed: write a whole number from 0 to 18446744073709551615.", "“{seed}”不是种子：请输入 0 到 18446744073709551615 的整数。") }
pub(crate) fn all_hold(holding: impl Display, all: impl Display) -> Bilingual { told!("{holding} of {all} invariants hold", "{all} 条不变式中 {holding} 条成立") }
pub(crate) const NO_VERDICT: Words = words("Verdict unknown", "结论未知");
pub(crate) const NOT_AS_EXPECTED: Words = words("An expectation is not met", "有预期未达成");
pub(crate) const TEST_PASSED: Words = words("The test has passed", "测试通过");
pub(crate) const TEST_FAILED: Words = words("The test has failed", "测试失败");
pub(crate) const CLOCKS_AGREE: Words = words("The log's clocks agree", "日志的时钟互不矛盾");
pub(crate) const DEADLOCK: Words = words("Deadlock", "死锁");
pub(crate) fn one_broken(what: Bilingual) -> Bilingual { told!([what], "Violated: {what}", "违反：{what}") }
pub(crate) fn some_broken(what: Bilingual, more: impl Display) -> Bilingual { told!([what], "Violated: {what}, and {more} more", "违反：{what}，另有 {more} 条") }
pub(crate) const VERIFIED: Words = words("Verified", "已验证");
pub(crate) const VERIFIED_WHY: Words = words("This is, event by event, the run that the link was made from", "与生成链接时的运行逐事件一致");
pub(crate) const DIFFERS: Words = words("This build behaves differently", "此版本的行为不同");
pub(crate) const DIFFERS_WHY: Words = words("This link was made by another version of Netsplit. Settings, seed and faults are the same here, but the protocol behaves differently: events have other numbers and times, and the outcome may not be what the sender saw. You can play and change this run like any other. To share it as it is here, copy a new link.", "此链接由另一版本的 Netsplit 生成。设置、种子和故障相同，但协议的行为不同：事件的编号和时间不同，结果也可能与发送者看到的不同。你可以像其他运行一样播放和修改它。要分享此处的运行，请复制新链接。");
pub(crate) const COPY_LINK: Words = words("Copy link", "复制链接");
pub(crate) const LINK_COPIED: Words = words("Link copied. It opens this exact run.", "链接已复制。打开它会看到完全相同的运行。");
pub(crate) const LINK_NOT_COPIED: Words = words("The browser does not let the page copy. Copy the address of this page instead: it holds the run.", "浏览器不允许复制。请复制本页地址：它包含这次运行。");
pub(crate) const LINK_LACKS_EDIT: Words = words("Copied, but without your latest edit. The link holds the script that is running.", "已复制，但不含你最新的修改。链接中是正在运行的脚本。");
pub(crate) const LINK_LACKS_BRANCHES: Words = words("Copied, but only the branch that is played: a link has no room for all. Share saves a branch as a file.", "已复制，但只含正在播放的分支：链接容纳不下全部分支。可在“分享”中把分支保存为文件。");
pub(crate) const NO_LINK: Words = words("This run is too large for a link. Share saves it as a file.", "这次运行太大，无法放入链接。可在“分享”中把它保存为文件。");
pub(crate) const ADDRESS_IS_BEHIND: Words = words("The browser does not let the page copy, and its address bar lacks your latest actions. Wait until the address changes, and copy it.", "浏览器不允许复制，地址栏中也还没有你最新的操作。请等地址变化后再复制它。");
pub(crate) const LINK_TO_STEP_COPIED: Words = words("Link copied. It opens this step of the lesson, without your actions.", "链接已复制。它打开本课的这一步，不含你的操作。");
pub(crate) const LINK_TO_START_COPIED: Words = words("Link copied. It opens this page at its start, without your actions.", "链接已复制。它打开本页的初始状态，不含你的操作。");
pub(crate) const FRAME_CANNOT_COPY: Words = words("This frame may not copy. Open the run in its own tab, and copy the link there.", "此内嵌框架无权复制。请在单独的标签页中打开这次运行，再复制链接。");
pub(crate) const THEME_SYSTEM: Words = words("Theme: as the system", "主题：跟随系统");
pub(crate) const THEME_LIGHT: Words = words("Theme: light", "主题：浅色");
pub(crate) const THEME_DARK: Words = words("Theme: dark", "主题：深色");

// Commands.
pub(crate) const PLAY_PAUSE: Words = words("Play or pause", "播放或暂停");
pub(crate) const PLAY: Words = words("Play", "播放");
pub(crate) const PAUSE: Words = words("Pause", "暂停");
pub(crate) const STEP_BACK: Words = words("One event back", "后退一个事件");
pub(crate) const STEP_ON: Words = words("One event forward", "前进一个事件");
pub(crate) const TO_START: Words = words("To the start", "到开头");
pub(crate) const NEXT_MOMENT: Words = words("Next moment", "下一个关键时刻");
pub(crate) const WRITE_NOTE: Words = words("Write a note or a title", "写注释或标题");
pub(crate) const SHARE: Words = words("Share", "分享");
pub(crate) const SHOW_NOTES: Words = words("Show notes", "显示注释");
pub(crate) const TO_END: Words = words("To the end of what is recorded", "到记录末尾");
pub(crate) const SLOWER: Words = words("Slower", "减速");
pub(crate) const FASTER: Words = words("Faster", "加速");
pub(crate) const UNDO: Words = words("Undo the last change", "撤销上一步");
pub(crate) const UNDONE: Words = words("Undone. The run as it was is kept as a branch.", "已撤销。撤销前的运行保留为一个分支。");
pub(crate) const NEW_SCENARIO: Words = words("New scenario", "新建场景");
pub(crate) const EDIT_SCENARIO: Words = words("Edit this scenario", "编辑此场景");
pub(crate) const PLAN_PARTITION: Words = words("Plan a partition of the network…", "安排一次网络分区……");
pub(crate) const SET_LOSS: Words = words("Set message loss and duplicates for all links…", "设置所有链路的丢包率和重复率……");
pub(crate) const SET_LATENCY: Words = words("Set the latency of all links…", "设置所有链路的延迟……");
pub(crate) const SET_SITES: Words = words("Put nodes at sites, with latency between them…", "把节点放到站点，并设置站点间延迟……");
pub(crate) const NOTHING_TO_UNDO: Words = words("Nothing was done to this run yet", "还没有对这次运行做任何操作");
pub(crate) const OPEN_GALLERY: Words = words("Choose a scenario", "选择场景");
pub(crate) const OPEN_LABS: Words = words("Open the labs", "打开实验");
pub(crate) const OPEN_COURSE: Words = words("Open the course", "打开课程");
pub(crate) const NEW_SEED: Words = words("Draw a new seed", "抽取新种子");
pub(crate) const AGAIN: Words = words("Restart the run without interventions", "从头重新运行，不带干预");
pub(crate) const GATHER_NODES: Words = words("Gather nodes", "选取节点");
pub(crate) const CUT_OFF_GATHERED: Words = words("Cut off these", "隔离这些节点");
pub(crate) const PLAY_BY_HAND: Words = words("Play by hand, or let the run go on by itself", "手动运行，或恢复自动运行");
pub(crate) const DROP_WAITING: Words = words("Drop all waiting messages", "丢弃所有等待的消息");
pub(crate) const DELIVER_ROUND: Words = words("Deliver all waiting messages", "送达所有等待的消息");
pub(crate) const OPEN_SANDBOX: Words = words("Open this protocol's sandbox", "打开此协议的沙盒");
pub(crate) const SANDBOX: Words = words("Sandbox", "沙盒");
pub(crate) const HEAL_NETWORK: Words = netsplit_run::faults::HEAL.name;
pub(crate) const EDIT_NETWORK: Words = words("Edit the network", "编辑网络");
pub(crate) const LIST_NODES: Words = words("List nodes and messages", "列出节点和消息");
pub(crate) const LIST_EVENTS: Words = words("List events", "列出事件");
pub(crate) const LIST_CLIENTS: Words = words("List client operations", "列出客户端操作");
pub(crate) const SHOW_PERFORMANCE: Words = words("Plot performance, and vary settings", "绘制性能图并改变设置");
pub(crate) const FOLD_LEFT: Words = words("Fold or unfold the text", "折叠或展开文本");
pub(crate) const FOLD_RIGHT: Words = words("Fold or unfold the inspector", "折叠或展开检视面板");
pub(crate) const FOLD_MEASURES: Words = words("Fold or unfold the measures", "折叠或展开度量");
pub(crate) const NEXT_PICTURE: Words = words("Next picture", "换一种图");
pub(crate) const FILL_CLUSTER: Words = words("Only the cluster", "仅显示集群");
pub(crate) const FILL_SPACE_TIME: Words = words("Only space-time", "仅显示时空图");
pub(crate) const GROW_PANEL: Words = words("Enlarge this panel", "放大此面板");
pub(crate) const SHOW_BOTH: Words = words("Cluster and space-time", "集群与时空图");
pub(crate) const ZOOM_IN: Words = words("Zoom in", "放大");
pub(crate) const ZOOM_OUT: Words = words("Zoom out", "缩小");
pub(crate) const SHOW_ALL: Words = words("Show the whole run", "显示整个运行");
pub(crate) const FOLLOW_CURSOR: Words = words("Go to the present moment and follow it", "回到当前时刻并跟随");
pub(crate) const OPEN_PALETTE: Words = words("Find a command", "查找命令");
pub(crate) const PALETTE_HINT: Words = words("Crash n1, heal, open…", "崩溃、恢复、打开……");
pub(crate) const NEXT_THEME: Words = words("Next theme", "切换主题");
pub(crate) const NEXT_LANGUAGE: Words = words("Next language", "切换语言");
pub(crate) const OPEN_HELP: Words = words("Help and keys", "帮助与快捷键");
pub(crate) const CLEAR: Words = words("Close or deselect", "关闭或取消选择");
pub(crate) const SPACE_KEY: Words = words("Space", "空格");
pub(crate) fn go_to_node(node: impl Display) -> Bilingual { told!("Show {node}", "查看 {node}") }
pub(crate) const OPEN_RUN: Words = words("Open", "打开");

// Measures.
pub(crate) const PERFORMANCE: Words = words("Performance", "性能");
pub(crate) const PLOTS_LARGE: Words = words("Enlarge", "放大查看");
pub(crate) const MEASURING: Words = words("Measuring…", "正在测量……");
pub(crate) const THIS_RUN: Words = words("This run", "本次运行");
pub(crate) const VARY_SETTING: Words = words("Vary a setting", "改变设置");
pub(crate) const IN_TIME_WITHIN: Words = words("Deadline", "期限");
pub(crate) const NOBODY_ASKED: Words = words("No client has asked anything yet.", "还没有客户端请求。");
pub(crate) fn answered_in_time(done: impl Display, all: impl Display) -> Bilingual { told!("{done} of {all} requests answered in time", "{all} 个请求中 {done} 个按时响应") }
pub(crate) fn late(count: impl Display) -> Bilingual { told!("{count} late", "{count} 个迟到") }
pub(crate) fn refused(count: impl Display) -> Bilingual { told!("{count} refused", "{count} 个被拒绝") }
pub(crate) fn unanswered(count: impl Display) -> Bilingual { told!("{count} unanswered", "{count} 个无响应") }
pub(crate) fn still_open(count: impl Display) -> Bilingual { told!("{count} still waiting", "{count} 个仍在等待") }
pub(crate) fn unsupported(count: impl Display) -> Bilingual { told!("{count} not supported", "{count} 个不支持") }
pub(crate) const ALL_TOGETHER: Words = words("all", "全部");
pub(crate) const ANSWERS: Words = words("answers", "响应");
pub(crate) const LATENCY: Words = words("Latency", "延迟");
pub(crate) const MEAN: Words = words("mean", "平均");
pub(crate) const LEAST: Words = words("min", "最小");
pub(crate) const MOST: Words = words("max", "最大");
pub(crate) const THERE: Words = words("Availability", "可用性");
pub(crate) const THE_SERVICE: Words = words("service", "服务");
pub(crate) const TIME_SHARE: Words = words("time up", "可用时间");
pub(crate) const OUTAGES: Words = words("outages", "中断");
pub(crate) const COST: Words = words("Cost", "开销");
pub(crate) const COUNT: Words = words("count", "数量");
pub(crate) const BYTES: Words = words("bytes", "字节");
pub(crate) const MESSAGE_TYPES: Words = words("Messages by type", "按类型的消息");
pub(crate) const FIGURES: Words = words("Figures", "指标");
pub(crate) const COMPARE_WITH: Words = words("Compare with", "对比");
pub(crate) fn compared_with(run: impl Display) -> Bilingual { told!("Compared with 2: {run}", "对比 2：{run}") }
pub(crate) const COMPARE_NOT: Words = words("Stop comparing", "停止对比");
pub(crate) const KEEP_RUN: Words = words("Keep for comparing", "保留以供对比");
pub(crate) const SAVE_AS: Words = words("Save as", "另存为");
pub(crate) const VARY_HOW: Words = words("Runs this scenario for every value, with several seeds each. You can use any value that the scenario file accepts for the key.", "对每个取值各用若干种子运行当前场景。取值可以是场景文件在该键处接受的任何值。");
pub(crate) const VARY_KEY: Words = words("Key of the scenario file", "场景文件的键");
pub(crate) const VARY_VALUES: Words = words("Values", "取值");
pub(crate) const VARY_SEEDS: Words = words("Seeds", "种子数");
pub(crate) const VARY_PLOT: Words = words("Line and dots: the median over the seeds. Whiskers: from the least to the most.", "线与圆点：各种子的中位数。须线：从最小到最大。");
pub(crate) fn bad_seeds(most: impl Display) -> Bilingual { told!("The number of seeds is a whole number from 1 to {most}.", "种子数是 1 到 {most} 的整数。") }
pub(crate) fn runs_done(done: impl Display, all: impl Display) -> Bilingual { told!("{done} of {all} runs", "{all} 次运行中的 {done} 次") }
pub(crate) const PICTURE: Words = words("Picture", "图");
pub(crate) fn enlarge_picture(what: impl Display) -> Bilingual { told!("Show large: {what}", "放大显示：{what}") }
pub(crate) fn measure_went(least: impl Display, most: impl Display, until: impl Display) -> Bilingual { told!("from {least} to {most} up to {until}", "截至 {until}：{least} 到 {most}") }

// Transport.
pub(crate) const SPEED: Words = words("Speed", "速度");
pub(crate) fn per_second(span: impl Display) -> Bilingual { told!("{span} per second", "每秒 {span}") }
pub(crate) const AS_FAST_AS_IT_GOES: Words = words("Full speed", "全速");
pub(crate) fn event_count(count: impl Display) -> Bilingual { told!("{count} events", "{count} 个事件") }

pub(crate) fn limit_reached(limit: impl Display) -> Bilingual { told!("The run stops here, at a limit: {limit}.", "运行已达上限，在此停止：{limit}。") }

// The middle.
pub(crate) const NOTHING_YET: Words = words("Nothing has happened yet. Press play.", "还没有发生任何事。请按播放。");
pub(crate) const TRY: Words = words("Try", "试试");
pub(crate) fn try_crash_role(node: impl Display, role: impl Display) -> Bilingual { told!("Crash {node} ({role})", "让 {node}（{role}）崩溃") }
pub(crate) fn try_crash_node(node: impl Display) -> Bilingual { told!("Crash {node}", "让 {node} 崩溃") }
pub(crate) fn try_restart(node: impl Display) -> Bilingual { told!("Restart {node}", "重启 {node}") }
pub(crate) fn try_resume(node: impl Display) -> Bilingual { told!("Resume {node}", "让 {node} 继续") }
pub(crate) fn try_cut_off_many(count: impl Display) -> Bilingual { told!("Cut off {count} nodes", "隔离 {count} 个节点") }
pub(crate) fn try_cut_off(nodes: impl Display) -> Bilingual { told!("Cut off {nodes}", "隔离 {nodes}") }
pub(crate) const GATHER_HOW: Words = words("Click nodes, or draw a line around them", "点击节点，或画线圈住它们");
pub(crate) const NOTHING_GATHERED: Words = words("No nodes are gathered: Shift-click some first", "没有选取节点：请先按住 Shift 点击");
pub(crate) fn gather_node(node: impl Display) -> Bilingual { told!("Gather {node}", "选取 {node}") }
pub(crate) fn violated(name: impl Display, event: impl Display, nodes: impl Display) -> Bilingual { told!("{name} is violated at event {event}: see {nodes}", "{name} 在事件 {event} 被破坏：见 {nodes}") }
pub(crate) fn go_to_event(event: impl Display) -> Bilingual { told!("go to {event}", "前往 {event}") }

// Work on the network.
pub(crate) const EDIT_HOW: Words = words("Drag from one node to another to add a link. Click a node or a link to remove it. Every change restarts the run.", "从节点拖到节点可画链路；点击节点或链路可将其移除。每次更改都会从头开始运行。");
pub(crate) const SHAPE: Words = words("Shape", "形状");
pub(crate) const SHAPE_MESH: Words = words("all to all", "全连接");
pub(crate) const SHAPE_RING: Words = words("ring", "环");
pub(crate) const SHAPE_STAR: Words = words("star", "星形");
pub(crate) const SHAPE_LINE: Words = words("line", "直线");
pub(crate) const SHAPE_TREE: Words = words("tree", "树");
pub(crate) const SHAPE_GRID: Words = words("grid", "网格");
pub(crate) const SHAPE_RANDOM: Words = words("random", "随机");
pub(crate) const SHAPE_DRAWN: Words = words("drawn by hand", "手工绘制");
pub(crate) const RANDOM_DEGREE: Words = words("Links of each node", "每个节点的链路数");
pub(crate) fn bad_drift(given: impl Display) -> Bilingual { told!("\"{given}\" is not a drift: write a percentage between -50% and 50%, like 0.1%.", "“{given}”不是漂移：请输入 -50% 到 50% 之间的百分比，如 0.1%。") }
pub(crate) fn bad_degree(given: impl Display) -> Bilingual { told!("\"{given}\" is not a number of links: write a whole number from 1 on.", "“{given}”不是链路数：请输入不小于 1 的整数。") }
pub(crate) fn add_node(node: impl Display) -> Bilingual { told!("Add {node}", "添加 {node}") }
pub(crate) fn add_node_why(part: impl Display) -> Bilingual { told!("Add a node: {part}", "添加节点：{part}") }
pub(crate) fn remove_node(node: impl Display) -> Bilingual { told!("Remove {node}", "移除 {node}") }
pub(crate) fn draw_link(node: impl Display, to: impl Display) -> Bilingual { told!("Link {node} – {to}", "连接 {node} – {to}") }
pub(crate) fn take_link_out(node: impl Display, to: impl Display) -> Bilingual { told!("Remove {node} – {to}", "移除 {node} – {to}") }
pub(crate) const EDIT_DONE: Words = words("Done", "完成");
pub(crate) const BEGUN_ANEW: Words = words("The run starts again with this network.", "运行以此网络从头开始。");
pub(crate) fn moved_up(was: impl Display, is: impl Display) -> Bilingual { told!("Nodes were renumbered: {was} is now {is}, and so on.", "节点已重新编号：{was} 现在是 {is}，依此类推。") }
pub(crate) fn deeds_gone(count: impl Display) -> Bilingual { told!("The interventions ({count}) belonged to the earlier run. Ctrl+Z restores that run.", "之前的干预（{count} 项）属于先前的运行；按 Ctrl+Z 可恢复。") }
pub(crate) fn plans_gone(count: impl Display) -> Bilingual { told!("The scenario's plans for the node ({count}) were removed with it.", "场景为该节点计划的内容（{count} 项）随之消失。") }
pub(crate) fn links_ignored(node: impl Display, to: impl Display) -> Bilingual { told!("{node} sends to {to} without a link, because this protocol ignores the links.", "{node} 没有链路也向 {to} 发送：此协议不考虑有哪些链路。") }
pub(crate) const LINKED_WITH: Words = words("Linked with", "相连节点");

// The text panel.
pub(crate) const CODE: Words = words("Pseudo-code", "伪代码");
pub(crate) const RULES: Words = words("Rules", "规则");
pub(crate) const PAGE: Words = words("Protocol", "协议");
pub(crate) const EXPECTED: Words = words("This scenario expects", "本场景期望");
pub(crate) const MET: Words = words("met", "满足");
pub(crate) const NOT_MET: Words = words("not met", "未满足");
pub(crate) const OPEN: Words = words("open", "未定");
pub(crate) const MUST_HOLD: Words = words("After every event", "每个事件之后");
pub(crate) fn broken_at(event: impl Display) -> Bilingual { told!("violated at {event}", "在 {event} 被破坏") }
pub(crate) const BUGS: Words = words("Bugs to switch on", "可开启的缺陷");
pub(crate) const BUGS_HOW: Words = words("Switch one on, and the run starts again with this mistake in the code.", "打开一项，运行将带着代码中的这个错误重新开始。");
pub(crate) fn breaks(name: impl Display) -> Bilingual { told!("Breaks {name}.", "会破坏 {name}。") }

// The inspector.
pub(crate) const SELECTION: Words = words("Selected", "所选");
pub(crate) const NODES: Words = words("Nodes", "节点");
pub(crate) const EVENTS: Words = words("Events", "事件");
pub(crate) const CLIENTS: Words = words("Clients", "客户端");
pub(crate) const NOTHING_SELECTED: Words = words("Nothing is selected. Click a node, a message, a link or an event.", "没有选择。请点击节点、消息、链路或事件。");
pub(crate) const ACTIONS: Words = words("Actions", "可执行的操作");
pub(crate) const IS_NOT_STARTED: Words = words("not started", "未启动");
pub(crate) const IS_DOWN: Words = words("down", "已崩溃");
pub(crate) const IS_PAUSED: Words = words("paused", "已暂停");
pub(crate) const IS_SILENT: Words = words("liar: says nothing", "说谎者：沉默");
pub(crate) const IS_EQUIVOCATING: Words = words("liar: says different things to different peers", "说谎者：对不同节点说不同的话");
pub(crate) const IS_REPLAYING: Words = words("liar: says old things again", "说谎者：重放旧消息");
pub(crate) const IS_CORRUPTING: Words = words("liar: says wrong things", "说谎者：篡改消息");
pub(crate) const IS_DECEIVING: Words = words("liar: deceives clients", "说谎者：欺骗客户端");
pub(crate) const IS_DAMAGED: Words = words("Damaged in transit: the sender sent something else.", "途中损坏：发送方说的不是这个。");
pub(crate) const IS_A_LIE: Words = words("A lie: the sender's process sent something else, or nothing.", "谎言：发送方的进程说的不是这个，或者什么也没说。");
pub(crate) const NODE_NAME: Words = words("node", "节点");
pub(crate) const LINK_NAME: Words = words("link", "链路");
pub(crate) const TIMERS: Words = words("Timers", "定时器");
pub(crate) fn runs_out_in(span: impl Display) -> Bilingual { told!("expires in {span}", "{span} 后到期") }
pub(crate) const DURABLE: Words = words("Durable", "持久");
pub(crate) const DURABLE_WHY: Words = words("a crash leaves it", "崩溃后保留");
pub(crate) const VOLATILE: Words = words("Volatile", "易失");
pub(crate) const VOLATILE_WHY: Words = words("a crash loses it", "崩溃后丢失");
pub(crate) const LOST_IN_CRASH: Words = words("Lost: the node is down.", "已丢失：节点已崩溃。");
pub(crate) const CLOCKS: Words = words("Clocks", "时钟");
pub(crate) const LAMPORT: Words = words("Lamport", "Lamport");
pub(crate) const VECTOR: Words = words("vector", "向量");
pub(crate) const OWN_CLOCK: Words = words("own clock", "本地时钟");
pub(crate) const DISK: Words = words("Disk", "磁盘");
pub(crate) const LINKS: Words = words("Links", "链路");
pub(crate) const WRITE_TAKES: Words = words("a write takes", "写入耗时");
pub(crate) const DISK_LIES: Words = words("(reports it too early)", "（提前声称完成）");
pub(crate) const UNSYNCED: Words = words("writes in progress", "进行中的写入");
pub(crate) fn event_title(event: impl Display) -> Bilingual { told!("Event {event}", "事件 {event}") }
pub(crate) const CAUSE: Words = words("cause", "原因");
pub(crate) const BEFORE: Words = words("before it here", "本节点前一事件");
pub(crate) const LINES_RAN: Words = words("Lines that ran", "执行的行");
pub(crate) const ARRIVED: Words = words("The message that arrived", "到达的消息");
pub(crate) const SENT: Words = words("Messages sent", "发送的消息");
pub(crate) fn fate_delivered(at: impl Display) -> Bilingual { told!("Arrived at {at}.", "于 {at} 到达。") }
pub(crate) fn fate_lost(at: impl Display) -> Bilingual { told!("Lost at {at}.", "于 {at} 丢失。") }
pub(crate) fn fate_nobody(at: impl Display) -> Bilingual { told!("Reached a node that was down at {at}.", "于 {at} 到达时节点已崩溃。") }
pub(crate) const FATE_DOOMED: Words = words("In transit, but it will be lost.", "在途中，但将会丢失。");
pub(crate) fn fate_in_flight(span: impl Display) -> Bilingual { told!("In transit; arrives in {span}.", "在途中；{span} 后到达。") }
pub(crate) const SENT_AT: Words = words("sent", "发送于");
pub(crate) const ARRIVED_AT: Words = words("arrived", "到达于");
pub(crate) const TRAVELS: Words = words("takes", "用时");
pub(crate) const NUMBER: Words = words("number on this link", "链路上的序号");
pub(crate) const BODY: Words = words("What it says", "内容");
pub(crate) const SEVERED: Words = words("carries nothing", "不通");
pub(crate) const CARRIES: Words = words("works", "正常");
pub(crate) const SPECIAL: Words = words("custom behaviour", "自定义行为");
pub(crate) const IN_FLIGHT: Words = words("In flight", "在途消息");
pub(crate) const NETWORK: Words = words("Network", "网络");
pub(crate) const NETWORK_WHOLE: Words = words("Every link works.", "所有链路正常。");
pub(crate) const NO_CLIENTS: Words = words("No client has asked for anything yet. Send a request to a node.", "还没有客户端请求。请向节点发送请求。");
pub(crate) const PENDING: Words = words("no answer yet", "尚无响应");
pub(crate) const ALL_REQUESTS: Words = words("All requests, the latest first", "全部请求，最近的在前");
pub(crate) const CONSISTENCY: Words = words("Consistency models", "一致性模型");
pub(crate) const PROMISED: Words = words("promised", "已承诺");
pub(crate) const MODEL_HOLDS: Words = words("holds", "成立");
pub(crate) const MODEL_FAILS: Words = words("does not hold", "不成立");
pub(crate) const MODEL_UNKNOWN: Words = words("unknown", "未知");
pub(crate) const LINEARIZABLE_MEANS: Words = words("Each request takes effect at one instant between its beginning and its answer.", "仿佛每个请求都在提出与响应之间的某一瞬间完成。");
pub(crate) const SEQUENTIAL_MEANS: Words = words("All requests take effect one after the other. Each client's requests keep their order; requests of different clients may be reordered.", "仿佛所有请求依次进行，且每个客户端的请求保持其顺序；不同客户端的请求可以重新排序。");
pub(crate) const CAUSAL_MEANS: Words = words("Nobody sees an effect without its cause.", "没有人会见到结果而见不到其原因。");
pub(crate) const READ_YOUR_WRITES_MEANS: Words = words("A client sees what it wrote.", "客户端能看到自己写入的内容。");
pub(crate) const MONOTONIC_READS_MEANS: Words = words("A client never sees older data than before.", "客户端不会看到比先前更旧的数据。");
pub(crate) const MONOTONIC_WRITES_MEANS: Words = words("A client's writes are seen in its order.", "一个客户端的写入按其顺序被看到。");
pub(crate) const WRITES_FOLLOW_READS_MEANS: Words = words("Whoever sees a write also sees what its client had seen before it.", "看到某个写入的人，也能看到写入者此前见过的内容。");
pub(crate) const CONVERGENT_MEANS: Words = words("Once clients stop writing, all of them read the same values.", "当不再有人写入时，所有人读到的内容相同。");
pub(crate) const EXPLAINED: Words = words("Every answer so far is explained.", "至今每个响应都得到解释。");
pub(crate) const EXPLAINED_BY_ORDER: Words = words("Every answer so far is explained by one order of the requests.", "至今每个响应都能由请求的某个次序解释。");
pub(crate) fn undecided(why: impl Display) -> Bilingual { told!("Unknown: {why}.", "尚无定论：{why}。") }
pub(crate) fn cannot_all_be(count: impl Display) -> Bilingual { told!("These {count} answers cannot all be right; without any one of them the others could:", "这 {count} 个响应不可能全对；去掉其中任何一个，其余便都可能成立：") }
pub(crate) const CULPRITS: Words = words("Answers that contradict each other", "相互矛盾的响应");
pub(crate) const WHY: Words = words("Why", "原因");
pub(crate) const GO_TO_MOMENT: Words = words("Go to the moment", "转到那一刻");
pub(crate) const SHOW_IN_DIAGRAM: Words = words("Show in the diagram", "在图中显示");
pub(crate) const NO_ITEMS: Words = words("none", "无");
pub(crate) const ANSWER_YES: Words = words("yes", "同意");
pub(crate) const ANSWER_NO: Words = words("no", "拒绝");
pub(crate) const IS_PENDING: Words = words(" (pending)", "（待定）");
pub(crate) const DRAW_MESSAGES: Words = words("Messages", "消息");
pub(crate) const DRAW_REQUESTS: Words = words("Requests", "请求");
pub(crate) const DRAW_REPLICAS: Words = words("Replicas", "副本");
pub(crate) const SHOW_REPLICAS: Words = words("Table of replicas", "副本对照表");
pub(crate) const NO_REPLICAS: Words = words("These nodes have no logs or keys to line up.", "这些节点没有可对照的日志或键。");
pub(crate) fn replicas_of(label: impl Display) -> Bilingual { told!("{label} of each replica", "各副本的{label}") }
pub(crate) const REPLICAS_EMPTY: Words = words("No entries yet", "还没有条目");
pub(crate) fn replicas_more(count: impl Display) -> Bilingual { told!("and {count} more", "另有 {count} 个") }
pub(crate) const REPLICA_INDEX: Words = words("index", "索引");
pub(crate) const REPLICA_KEY: Words = words("key", "键");
pub(crate) const REPLICA_ON_DISK: Words = words("down, on disk", "已崩溃，磁盘上");
pub(crate) const REPLICA_UNKNOWN: Words = words("not shown", "未显示");
pub(crate) const REPLICA_FOLDED: Words = words("several entries", "多个条目");
pub(crate) fn held_by(count: impl Display, all: impl Display) -> Bilingual { told!("{count} of {all}", "{count}/{all}") }
pub(crate) const ON_QUORUM: Words = words("quorum", "Quorum");
pub(crate) const NOT_ON_QUORUM: Words = words("no quorum", "未达到 Quorum");
pub(crate) const ENTRIES_DIFFER: Words = words("differ", "不一致");
pub(crate) const LIE_CALLED: Words = words("a lie", "谎言");
pub(crate) const DAMAGE_CALLED: Words = words("damaged", "已损坏");
pub(crate) const INSTEAD_OF: Words = words("instead of", "本应是");
pub(crate) const ENTRY_BY_ENTRY: Words = words("The two clocks, entry by entry", "两个时钟的逐项比较");
pub(crate) const MORE_CONTROLS: Words = words("More", "更多");
pub(crate) const TURN_DIAGRAM: Words = words("Messages or requests in the diagram", "图中显示消息或请求");
pub(crate) const OPERATIONS_PICTURE: Words = words("Requests of clients: a lane per client, a bar from question to answer. The list of clients says the same in words.", "客户端请求：每个客户端一行，每个请求从提出到响应画成一条。客户端列表以文字给出相同内容。");

// Causality.
pub(crate) const ORDER: Words = words("Order", "先后");
pub(crate) const PIN: Words = words("Compare with another event", "与另一事件比较");
pub(crate) const PIN_HINT: Words = words("Now pick the other event, here or in the diagram.", "现在请在此处或图中选择另一事件。");
pub(crate) const UNPIN: Words = words("End the comparison", "结束比较");
pub(crate) fn is_after(event: impl Display, other: impl Display) -> Bilingual { told!("{event} came after {other}, and could know of it:", "{event} 在 {other} 之后，可能知道它：") }
pub(crate) fn is_before(event: impl Display, other: impl Display) -> Bilingual { told!("{event} came before {other}, which could know of it:", "{event} 在 {other} 之前，后者可能知道它：") }
pub(crate) fn is_concurrent(event: impl Display, other: impl Display) -> Bilingual { told!("{event} and {other} are concurrent: neither could know of the other.", "{event} 与 {other} 并发：彼此不可能知道对方。") }
pub(crate) fn knows_more(event: impl Display, more: impl Display, node: impl Display, other: impl Display, less: impl Display) -> Bilingual { told!("At {event}, {more} events of {node} are known; at {other}, only {less}.", "在 {event} 时已知 {node} 的 {more} 个事件，在 {other} 时只知 {less} 个。") }

pub(crate) const HIDDEN_IN_PROBLEM: Words = words("This could give the answer away. Answer the problem first.", "这可能会泄露答案。请先作答。");
pub(crate) const TO_PROBLEM: Words = words("Show the problem's figure again", "再看题目的图");
pub(crate) const PLAY_ON_FIRST: Words = words("Press “Play on by hand” to get all tools for this run.", "点“手动继续”，即可对这次运行使用全部工具。");
pub(crate) const HIDDEN_IN_EXERCISE: Words = words("This could give the exercise's answers away. Press “Show numbers” first.", "这可能泄露练习的答案。请先按“显示数字”。");
pub(crate) const CUT_THROUGH: Words = words("Cut through the run", "在运行中作一个切割");
pub(crate) fn cut_consistent(count: impl Display) -> Bilingual { told!("Consistent: the causes of every event before the cut are before it, too. {count} messages are in the channels.", "一致：切割之前的每个事件，其原因也都在切割之前。信道中有 {count} 条消息。") }
pub(crate) fn cut_inconsistent(name: impl Display, from: impl Display, to: impl Display) -> Bilingual { told!("Inconsistent: {name} from {from} was received at {to} before the cut and sent after it.", "不一致：{from} 的 {name} 在切割之前被 {to} 收到，却在切割之后才发出。") }
pub(crate) fn cut_back(node: impl Display) -> Bilingual { told!("{node} one event back", "{node} 后退一个事件") }
pub(crate) fn cut_on(node: impl Display) -> Bilingual { told!("{node} one event on", "{node} 前进一个事件") }

// What the space-time diagram shows, and how.
pub(crate) const DIAGRAM_TOOLS: Words = words("Diagram", "图");
pub(crate) const AXIS_LOGICAL: Words = words("Lamport time as the axis", "以 Lamport 时间为轴");
pub(crate) const TIME_DOWNWARD: Words = words("Time from top to bottom", "时间自上而下");
pub(crate) const COLLAPSE_LOCAL: Words = words("Collapse runs of local events", "合并连续的本地事件");
pub(crate) const SIFT_DIAGRAM: Words = words("Choose what the diagram shows", "选择图中显示的内容");
pub(crate) const PAN_BACK: Words = words("Diagram: further back", "图：向前移动");
pub(crate) const PAN_ON: Words = words("Diagram: further on", "图：向后移动");
pub(crate) const HIDE_NODE: Words = words("Hide in the diagram", "在图中隐藏");
pub(crate) const UNHIDE_NODE: Words = words("Show in the diagram again", "在图中重新显示");
pub(crate) const NODES_SHOWN: Words = words("Nodes", "节点");
pub(crate) const TYPES_SHOWN: Words = words("Message types", "消息类型");
pub(crate) const NO_TYPES: Words = words("No message has been sent yet.", "尚未发送消息。");
pub(crate) const GROUPS_SHOWN: Words = words("One lane for all", "合并为一行");
pub(crate) const SHOW_EVERYTHING: Words = words("Show everything", "显示全部");
pub(crate) fn hidden_nodes(count: impl Display) -> Bilingual { told!("Hidden nodes: {count}", "隐藏了 {count} 个节点") }
pub(crate) const SAYING: Words = words("Only messages that say", "仅显示含有以下内容的消息");
pub(crate) fn only_saying(words: impl Display) -> Bilingual { told!("only “{words}”", "仅“{words}”") }
pub(crate) fn hidden_types(count: impl Display) -> Bilingual { told!("{count} message types hidden", "隐藏了 {count} 种消息") }
pub(crate) const DASHED_MEANS: Words = words("Dashed: through hidden nodes", "虚线：经过隐藏的节点");

// Branches.
pub(crate) const BRANCHES: Words = words("Branches", "分支");
pub(crate) const FIRST_BRANCH: Words = words("the first run", "最初的运行");
pub(crate) fn branch_number(number: impl Display) -> Bilingual { told!("branch {number}", "分支 {number}") }
pub(crate) fn name_of_branch(name: impl Display) -> Bilingual { told!("Name of {name}", "{name} 的名称") }
pub(crate) const REMOVE_BRANCH: Words = words("Forget this branch", "删除此分支");
pub(crate) fn branch_span(from: impl Display, to: impl Display) -> Bilingual { told!("from {from} to {to}: play this branch", "从 {from} 到 {to}：播放此分支") }

// Two branches side by side.
pub(crate) const COMPARE_BRANCHES: Words = words("Compare with another branch", "与另一分支比较");
pub(crate) fn compare_branch(name: impl Display) -> Bilingual { told!("Compare with {name}", "与{name}比较") }
pub(crate) const STOP_COMPARING: Words = words("End the comparison", "结束比较");
pub(crate) const NEXT_DIFFERENCE: Words = words("Next difference", "下一处差异");
pub(crate) const PREVIOUS_DIFFERENCE: Words = words("Previous difference", "上一处差异");
pub(crate) const FIRST_DIFFERENCE: Words = words("First difference", "第一处差异");
pub(crate) const COMPARISON: Words = words("Differences", "差异");
pub(crate) fn beside_picture(name: impl Display) -> Bilingual { told!("Space-time diagram of {name}; the list of differences in the inspector says the same in words", "{name}的时空图；检视面板中的差异列表以文字说明同样的内容") }
pub(crate) const NO_OTHER_BRANCH: Words = words("There is no other branch. Do something in the past of this run to begin one.", "没有其他分支。在这次运行的过去做点什么，就会产生一个。");
pub(crate) const NOTHING_COMPARED: Words = words("Nothing is being compared", "当前没有在比较");
pub(crate) const NO_FURTHER_DIFFERENCE: Words = words("No further difference", "没有更多差异");
pub(crate) fn part_here(at: impl Display, event: impl Display, name: impl Display) -> Bilingual { told!("The runs diverge at {at}: {event}, only in {name}.", "两次运行在 {at} 开始不同：{event}，仅见于{name}。") }
pub(crate) fn part_otherwise(at: impl Display, event: impl Display, name: impl Display, other: impl Display) -> Bilingual { told!("The runs diverge at {at}: {event}, which is different in {name} and {other}.", "两次运行在 {at} 开始不同：{event}，在{name}中与在{other}中不同。") }
pub(crate) fn nothing_differs(at: impl Display) -> Bilingual { told!("Nothing differs before {at}.", "{at} 之前没有差异。") }
pub(crate) fn events_differ(count: impl Display, all: impl Display) -> Bilingual { told!("{count} of {all} events differ", "{all} 个事件中 {count} 个不同") }
pub(crate) fn compared_until(at: impl Display) -> Bilingual { told!("compared up to {at}", "比较到 {at}") }
pub(crate) const DIFFER_BY_NODE: Words = words("Events that differ, by node", "各节点不同的事件");
pub(crate) const FIRST_AT: Words = words("first at", "最早于");
pub(crate) fn differs_first(at: impl Display, event: impl Display, name: impl Display) -> Bilingual { told!("First difference at {at}: {event}, only in {name}.", "最早在 {at} 不同：{event}，仅见于{name}。") }
pub(crate) fn differs_first_otherwise(at: impl Display, event: impl Display, name: impl Display) -> Bilingual { told!("First difference at {at}: {event}, which is different in {name}.", "最早在 {at} 不同：{event}，在{name}中不一样。") }
pub(crate) const NODE_NEVER_DIFFERS: Words = words("All events here are the same in both.", "此处的事件在两者中都相同。");
pub(crate) fn state_of(node: impl Display) -> Bilingual { told!("State of {node}", "{node} 的状态") }
pub(crate) const STATE_SAME: Words = words("The same in both at this moment.", "此刻两者相同。");
pub(crate) const FIELD_NAME: Words = words("Field", "字段");
pub(crate) const WHOLE_STATE: Words = words("whole value", "整体");
pub(crate) const SIDE_BY_SIDE: Words = words("A / B", "A / B");
pub(crate) fn fields_agree(count: usize) -> Bilingual { if count == 1 { told!("1 field is the same", "1 个字段相同") } else { told!("{count} fields are the same", "{count} 个字段相同") } }
pub(crate) const FIRST_DIFFERENCES: Words = words("First differences", "最早的差异");
pub(crate) fn more_differences(count: impl Display) -> Bilingual { told!("and {count} more", "另有 {count} 项") }
pub(crate) fn only_in(name: impl Display) -> Bilingual { told!("only in {name}", "仅在{name}") }
pub(crate) fn otherwise_in(name: impl Display) -> Bilingual { told!("different in {name}", "在{name}中不同") }
pub(crate) const NETWORK_AS_A_WHOLE: Words = words("network", "网络");

// Theory to play.
pub(crate) const THEORY: Words = words("Theory", "理论");
pub(crate) const OPEN_THEORY: Words = words("Play with theory", "打开交互式理论");
pub(crate) const TO_ACHIEVE: Words = words("To do", "目标");
pub(crate) const DONE: Words = words("done", "已完成");
pub(crate) const NOT_DONE: Words = words("not yet", "未完成");
pub(crate) const SCORE: Words = words("Score", "得分");
pub(crate) fn run_picture(title: impl Display) -> Bilingual { told!("Picture of the cluster: {title}", "集群图：{title}") }
pub(crate) const OPEN_IN_LAB: Words = words("Open in the laboratory", "在实验室中打开");
pub(crate) const CHOOSE_NODES: Words = words("Choose nodes, here or in a picture. What you do is done in every run.", "在此或在图中选择节点。所做的操作对每个运行都生效。");
pub(crate) const NODES_CHOSEN: Words = words("Nodes", "节点");
pub(crate) const ALL_RUNS: Words = words("In every run", "对每个运行");
pub(crate) const MESSAGES_TAKE: Words = words("A message takes", "消息耗时");
pub(crate) fn drawn_so_far(drawn: impl Display, all: impl Display) -> Bilingual { told!("{drawn} of {all} seeds drawn", "已抽取 {drawn}/{all} 个种子") }
pub(crate) const DELIVER: Words = words("Deliver a message", "送达一条消息");
pub(crate) const CLIENTS_ASK: Words = words("Chosen clients", "所选客户端");
pub(crate) const DO_TO_CHOSEN: Words = words("Chosen nodes", "所选节点");
pub(crate) const EXPLAINS: Words = words("explains it", "可解释");
pub(crate) const EXPLAINS_NOT: Words = words("cannot explain it", "不能解释");
pub(crate) const NOBODY_KNOWS: Words = words("unknown", "未知");
pub(crate) const STILL_UNKNOWN: Words = words("Looking ahead…", "正在向前搜索……");
pub(crate) fn is_decided(value: impl Display) -> Bilingual { told!("Decided: {value}", "已决定：{value}") }
pub(crate) fn either(values: impl Display) -> Bilingual { told!("{values}: either can still be decided", "{values}：两者都还可能被决定") }
pub(crate) fn only_one(values: impl Display) -> Bilingual { told!("{values}: nothing else can be decided any more", "{values}：不再可能决定别的值") }
pub(crate) fn only_so_far(values: impl Display) -> Bilingual { told!("{values}: nothing else within the next round", "{values}：下一轮之内没有别的可能") }
pub(crate) const HINTED: Words = words("hint", "提示");
pub(crate) fn too_late(count: impl Display) -> Bilingual { told!("{count} more messages arrive too late to matter.", "另有 {count} 条消息来得太迟，已无作用。") }
pub(crate) fn looked_at(count: impl Display) -> Bilingual { told!("{count} configurations checked", "已查看 {count} 个格局") }
pub(crate) const WHY_IT_IS_SO: Words = words("Why it is so", "为什么如此");
pub(crate) const START_AGAIN: Words = words("From the start", "从头开始");

// What can be done with things.
pub(crate) const CUT_OFF: Words = words("Cut off", "隔离");
pub(crate) fn cut_towards(to: impl Display) -> Bilingual { told!("Cut towards {to}", "切断通往 {to} 的链路") }
pub(crate) fn mend_towards(to: impl Display) -> Bilingual { told!("Mend towards {to}", "修复通往 {to} 的链路") }
pub(crate) fn slow_towards(to: impl Display) -> Bilingual { told!("Slow towards {to}…", "减慢通往 {to} 的链路……") }
pub(crate) fn lose_towards(to: impl Display) -> Bilingual { told!("Lose towards {to}…", "让通往 {to} 的链路丢包……") }
pub(crate) fn usual_towards(to: impl Display) -> Bilingual { told!("As usual towards {to}", "让通往 {to} 的链路恢复常态") }
pub(crate) const SLOW_IT: Words = words("Slow this link", "减慢此链路");
pub(crate) const LOSE_IT: Words = words("Lose messages on this link", "此链路丢包");
pub(crate) const DO_IT: Words = words("Do it", "执行");
pub(crate) const FIELD_OFFSET: Words = words("Set forward or back by", "向前或向后拨");
pub(crate) const FIELD_DRIFT: Words = words("Then runs too fast by", "之后走快");
pub(crate) const FIELD_DISK: Words = words("A write takes", "写入耗时");
pub(crate) const FIELD_LIES: Words = words("It reports writes as durable too early", "在持久化之前就声称完成");
pub(crate) const FIELD_OP: Words = words("Operation", "操作");
pub(crate) const FIELD_LATENCY: Words = words("A message takes", "消息耗时");
pub(crate) const FIELD_LOSS: Words = words("Share that is lost", "丢失比例");
pub(crate) const FIELD_DELAY: Words = words("It takes longer by", "额外延迟");

// What happened.
pub(crate) fn event_boot(node: impl Display) -> Bilingual { told!("{node} starts", "{node} 启动") }
pub(crate) fn event_durable(node: impl Display) -> Bilingual { told!("a write of {node} is durable", "{node} 的一次写入已持久") }
pub(crate) fn event_timer(node: impl Display, timer: impl Display) -> Bilingual { told!("{node}: timer {timer} expires", "{node}：定时器 {timer} 到期") }
pub(crate) fn event_deliver(node: impl Display, message: impl Display, from: impl Display) -> Bilingual { told!("{node} receives {message} from {from}", "{node} 收到来自 {from} 的 {message}") }
pub(crate) fn writes(node: impl Display, key: impl Display, value: impl Display) -> Bilingual { told!("{node} writes {key} = {value}", "{node} 写入 {key} = {value}") }
pub(crate) fn reads(node: impl Display, key: impl Display) -> Bilingual { told!("{node} reads {key}", "{node} 读取 {key}") }
pub(crate) fn deletes(node: impl Display, key: impl Display) -> Bilingual { told!("{node} deletes {key}", "{node} 删除 {key}") }
pub(crate) fn asks(client: impl Display, op: impl Display) -> Bilingual { told!("{client} sends a request: {op}", "{client} 发出请求：{op}") }
pub(crate) fn asked(node: impl Display, op: impl Display) -> Bilingual { told!("{node} receives a request: {op}", "{node} 收到请求：{op}") }

// Why.
pub(crate) const WHY_BUTTON: Words = words("why?", "为什么？");
pub(crate) fn why_ask(field: impl Display) -> Bilingual { told!("Why is {field} what it is?", "{field} 为什么是这个值？") }
pub(crate) fn why_leads(node: impl Display, role: impl Display) -> Bilingual { told!("Why is {node} the {role}?", "{node} 为什么是{role}？") }
pub(crate) fn next_scenario(title: impl Display) -> Bilingual { told!("Next: {title}", "下一个：{title}") }
pub(crate) fn why_field(node: impl Display, field: impl Display) -> Bilingual { told!("Why {node} has this {field}", "{node} 的 {field} 为什么是这样") }
pub(crate) const WHY_PUT_AWAY: Words = words("Close this question", "收起这个问题");
pub(crate) const WHY_SEARCHING: Words = words("Looking for the event that wrote it…", "正在寻找写入者……");
pub(crate) const WHY_NEVER_WRITTEN: Words = words("No event has written it: it does not exist.", "没有事件写过它：它不存在。");
pub(crate) const WHY_FURTHER: Words = words("Further back", "继续向前追溯");
pub(crate) fn why_sent(message: impl Display, event: impl Display) -> Bilingual { told!("sent the {message} that {event} received", "发送了 {event} 收到的 {message}") }
pub(crate) fn why_armed(event: impl Display) -> Bilingual { told!("started the timer that expired in {event}", "设置了在 {event} 到期的定时器") }
pub(crate) fn why_stored(event: impl Display) -> Bilingual { told!("wrote what was durable in {event}", "写入了在 {event} 持久化的内容") }
pub(crate) const WHY_NEEDED: Words = words("What caused it", "它的原因");
pub(crate) const WHY_LOOKING: Words = words("Looking for what caused it…", "正在寻找它的原因……");
pub(crate) fn why_nothing(of: impl Display, count: impl Display) -> Bilingual { told!("Starting the nodes is enough: of {of} events {count} are needed.", "节点启动就已足够：{of} 个事件中需要 {count} 个。") }
pub(crate) fn why_count(count: impl Display, of: impl Display) -> Bilingual { told!("{count} of {of} events are enough to cause it, and none of them can be left out.", "{of} 个事件中的 {count} 个足以导致它，且一个也不能少。") }
pub(crate) fn why_count_more(count: impl Display, of: impl Display) -> Bilingual { told!("{count} of {of} events are enough to cause it; perhaps some of them can be left out.", "{of} 个事件中的 {count} 个足以导致它；其中一些或许可以去掉。") }
pub(crate) const WHY_NO_EVENTS: Words = words("No set of events is enough: the cause is timing, or a message that never arrived.", "没有哪组事件足以导致它：原因是时机，或一条从未到达的消息。");
pub(crate) const WHY_STEPS: Words = words("Step through these events", "逐个查看这些事件");
pub(crate) const WHY_BEFORE: Words = words("The one before", "上一个");
pub(crate) const WHY_AFTER: Words = words("The next one", "下一个");
pub(crate) fn why_place(count: impl Display, of: impl Display) -> Bilingual { told!("step {count} of {of}", "第 {count} 步，共 {of} 步") }
pub(crate) const WHY_HOLDS: Words = words("Holds", "不出错");
pub(crate) const WHY_UNEXPLAINED: Words = words("The page could not explain this run. Copy its link and give it to the command “netsplit why”.", "页面无法解释此运行。请复制链接，交给命令“netsplit why”。");
pub(crate) const WHY_SHOW: Words = words("Show why", "说明原因");
pub(crate) fn changed_more(count: impl Display) -> Bilingual { told!("and {count} more", "另有 {count} 项") }

// Searching other runs.
pub(crate) const OPEN_HUNT: Words = words("Search for a run that breaks a promise", "搜索违背承诺的运行");
pub(crate) const CHANGE_RULE: Words = words("Change a rule", "修改一条规则");
pub(crate) const NO_FIND: Words = words("Nothing found.", "没有发现问题。");
pub(crate) const UNKNOWN_ANSWER: Words = words("Unknown.", "未知。");
pub(crate) const SEARCH_ON: Words = words("Search on", "继续搜索");
pub(crate) const TRY_TO_BREAK: Words = words("Try to break it", "试着破坏它");
pub(crate) const OTHER_RUNS: Words = words("Other runs", "其他运行");
pub(crate) const HUNT_HOW: Words = words("Play other runs of this scenario, with crashes, losses, delays, partitions and skewed clocks, until the condition is true. Without a condition, any broken promise of the protocol counts.", "播放此场景的其他运行，加入崩溃、丢失、延迟、分区和错误的时钟，直到条件成立。没有条件时，协议的任何承诺被违背都算。");
pub(crate) const HUNT_START: Words = words("Search other runs", "搜索其他运行");
pub(crate) const LOOKING_FOR: Words = words("Looking for", "正在查找");
pub(crate) const ANY_BROKEN_PROMISE: Words = words("any broken promise", "任何被违背的承诺");
pub(crate) fn hunt_done(runs: impl Display, events: impl Display, time: impl Display, rate: impl Display, reached: impl Display) -> Bilingual { told!("{runs} runs with {events} events in {time} ({rate} runs a second). They reached {reached} different situations.", "{time} 内 {runs} 次运行（每秒 {rate} 次），共 {events} 个事件，到达 {reached} 种不同的情形。") }
pub(crate) const HUNT_LIMITS: Words = words("Limits of the search", "搜索的限制");
pub(crate) const HUNT_TIME: Words = words("Stop after", "搜索时长");
pub(crate) const HUNT_BUDGET: Words = words("“Search other runs” adds at most this many faults to each run:", "“搜索其他运行”在每次运行中最多加入这么多故障：");
pub(crate) const HUNT_COMMA: Words = words(", ", "、");
pub(crate) const TOLERATES: Words = words("The scenario says what its protocol tolerates, and “Search other runs” keeps to it:", "场景声明了协议的容忍范围，“搜索其他运行”不会超出：");
pub(crate) fn tolerates_faults(kinds: impl Display) -> Bilingual { told!("Only these faults: {kinds}", "只有这些故障：{kinds}") }
pub(crate) fn tolerates_at_most(kind: impl Display, count: impl Display) -> Bilingual { told!("{kind} (at most {count})", "{kind}（最多 {count} 次）") }
pub(crate) const TOLERATES_NO_FAULTS: Words = words("No faults", "没有故障");
pub(crate) const TOLERATES_FIFO: Words = words("No message overtakes another", "消息不会乱序");
pub(crate) fn tolerates_down(count: impl Display) -> Bilingual { told!("Nodes down or paused at once: at most {count}", "同时崩溃或暂停的节点：最多 {count} 个") }
pub(crate) fn tolerates_reliable(names: impl Display) -> Bilingual { told!("Nodes that never fail: {names}", "从不发生故障的节点：{names}") }
pub(crate) fn tolerates_clocks(drift: impl Display, time: impl Display) -> Bilingual { told!("Clocks drift by at most {drift} ppm, and jump by at most {time}", "时钟漂移最多 {drift} ppm，跳变最多 {time}") }
pub(crate) fn tolerates_requests(name: impl Display, time: impl Display) -> Bilingual { told!("Least time between two {name} requests: {time}", "两次 {name} 请求的最短间隔：{time}") }
pub(crate) fn tolerates_delay(time: impl Display) -> Bilingual { told!("Longest delay of a message: {time}", "消息的最长延迟：{time}") }
pub(crate) const HUNT_NO_LIMIT: Words = words("no limit", "不限");
pub(crate) const HUNT_NOTHING: Words = words("Nothing found so far. Other runs may still break a promise.", "目前没有发现。其他运行仍可能违背承诺。");
pub(crate) fn hunt_covered(statement: Bilingual) -> Bilingual { told!([statement], "Nothing found so far. {statement}", "目前没有发现。{statement}") }
pub(crate) const HUNT_POINT: Words = words("A point is an event in which a node does something for the first time.", "点是指节点第一次做某件事的事件。");
pub(crate) fn hunt_not_green(reason: Bilingual) -> Bilingual { told!([reason], "Unknown so far, because {reason}.", "目前尚无定论，因为{reason}。") }
pub(crate) fn hunt_without_verdict(reason: Bilingual, count: impl Display) -> Bilingual { told!([reason], "Runs without a verdict, because {reason}: {count}.", "因为{reason}而没有结论的运行：{count} 次。") }
pub(crate) const HUNT_OPEN_FIRST: Words = words("Open that run", "打开这次运行");
pub(crate) const HUNT_FIRST_REASON: Words = words("The first:", "第一次的原因：");
pub(crate) const HUNT_ALL_RAN: Words = words("Every line of the protocol ran.", "协议的每一行都执行过。");
pub(crate) fn hunt_never_ran(lines: impl Display) -> Bilingual { told!("Lines that never ran: {lines}", "从未执行的行：{lines}") }
pub(crate) fn hunt_never_ran_or_taken(lines: impl Display, branches: impl Display) -> Bilingual { told!("Lines that never ran: {lines}. Branches never taken: {branches}", "从未执行的行：{lines}；从未走过的分支：{branches}") }
pub(crate) fn hunt_shrinking(count: impl Display) -> Bilingual { told!("shrinking: {count} events", "正在缩减：{count} 个事件") }
pub(crate) fn hunt_gave_up(count: impl Display) -> Bilingual { told!("{count} events, not fully shrunk", "{count} 个事件，未缩减完") }
pub(crate) const HUNT_FINDS: Words = words("Runs that were found", "找到的运行");
pub(crate) fn hunt_events(count: impl Display) -> Bilingual { told!("{count} events", "{count} 个事件") }
pub(crate) const CANNOT_EXPLORE: Words = words("Other orders of events cannot be tried here, because the states of these nodes cannot be copied.", "这里无法尝试其他事件顺序，因为这些节点的状态无法复制。");
pub(crate) const EXPLORE_START: Words = words("Try every order of events", "尝试所有事件顺序");
pub(crate) const EXPLORE_LIMITS: Words = words("“Try every order of events” allows at most:", "“尝试所有事件顺序”最多允许：");
pub(crate) const EXPLORE_REQUESTS: Words = words("client requests", "客户端请求");
pub(crate) const EXPLORE_TIMEOUTS: Words = words("timeouts", "超时");
pub(crate) const EXPLORE_CRASHES: Words = words("crashes with a restart", "崩溃后重启");
pub(crate) const EXPLORE_CONSTRAINT: Words = words("Constraint: go on only from states in which", "约束：只从满足以下条件的状态继续");
pub(crate) const EXPLORE_WITH_CONSTRAINT: Words = words("Try again with this constraint", "使用此约束重试");
pub(crate) fn explore_within(requests: impl Display, timeouts: impl Display, crashes: impl Display) -> Bilingual { told!("Limits: requests {requests}, timeouts {timeouts}, crashes {crashes}. Messages may be reordered, duplicated or lost. A crashed node restarts at once. Clocks stand still.", "限制：请求 {requests}，超时 {timeouts}，崩溃 {crashes}。消息可以按任意顺序到达、重复到达或永不到达。崩溃的节点立即重启。时钟静止。") }
pub(crate) fn explored_violated_at_start(invariant: impl Display) -> Bilingual { told!("{invariant} is violated as soon as the nodes have started.", "节点一启动，{invariant} 就被破坏。") }
pub(crate) const EXPLORE_NO_PROMISE: Words = words("No promise of this script can be checked here, only that it makes no mistake. Use “Search other runs”.", "这里无法检查此脚本的任何承诺，只能检查它是否出错。请使用“搜索其他运行”。");
pub(crate) fn explore_checked(names: impl Display) -> Bilingual { told!("Checked: {names}", "已检查：{names}") }
pub(crate) fn explore_unchecked(names: impl Display) -> Bilingual { told!("Not checked: {names}", "未检查：{names}") }
pub(crate) fn explore_models(names: impl Display) -> Bilingual { told!("Not checked: whether what clients see is {names}", "未检查：客户端所见是否满足 {names}") }
pub(crate) fn explore_untolerated(names: impl Display) -> Bilingual { told!("Tried beyond what the scenario tolerates: {names}", "超出场景容忍范围的尝试：{names}") }
pub(crate) const EXPLORE_NO_INVARIANTS: Words = words("The invariants of this protocol need more than the nodes' states. Use “Search other runs”.", "此协议的不变式不能只凭节点状态检查。请使用“搜索其他运行”。");
pub(crate) fn explore_too_large(nodes: impl Display) -> Bilingual { told!("With more than {nodes} nodes, there are too many orders to try. Use “Search other runs”.", "节点超过 {nodes} 个时，事件顺序太多。请使用“搜索其他运行”。") }
pub(crate) const NO_WORKER: Words = words("This browser cannot search: it did not start a worker.", "此浏览器无法搜索：没有启动工作线程。");
pub(crate) fn found_invariant(subject: impl Display) -> Bilingual { told!("{subject} is violated", "{subject} 被破坏") }
pub(crate) fn found_consistency(subject: impl Display) -> Bilingual { told!("What clients saw is not {subject}", "客户端所见不满足 {subject}") }
pub(crate) fn found_expectation(subject: impl Display) -> Bilingual { told!("This does not hold: {subject}", "这一点不成立：{subject}") }
pub(crate) fn found_condition(subject: impl Display) -> Bilingual { told!("{subject}", "{subject}") }

// Finding.
pub(crate) const FIND: Words = words("Find", "查找");
pub(crate) const OPEN_FINDER: Words = words("Find: run until, break points, patterns", "查找：运行到、断点、模式");
pub(crate) const RUN_UNTIL: Words = words("Run until", "运行到");
pub(crate) const BACK_TO: Words = words("Back to", "回到");
pub(crate) const KEEP_BREAK: Words = words("Break point", "设为断点");
pub(crate) const CONDITION: Words = words("Condition", "条件");
pub(crate) const CONDITION_HINT: Words = words("any node.role == leader", "any node.role == leader");
pub(crate) const CONDITION_HOW: Words = words("A condition about state matches when it becomes true. A condition about events (event, line, lamport) matches every such event.", "状态条件在变为真处匹配；事件条件（event、line、lamport）在每个这样的事件处匹配。");
pub(crate) const TRY_CONDITION: Words = words("Try", "试试");
pub(crate) fn caret_at(place: impl Display) -> Bilingual { told!("At character {place}: ", "第 {place} 个字符：") }
pub(crate) fn found_at(event: impl Display, time: impl Display) -> Bilingual { told!("Found at {event}, {time}", "在 {event} 找到，{time}") }
pub(crate) fn not_found_up_to(time: impl Display) -> Bilingual { told!("Not found up to {time}", "直到 {time} 都没有") }
pub(crate) const NOT_FOUND_BEFORE: Words = words("Not found before this moment", "此刻之前没有");
pub(crate) fn pursuing(event: impl Display) -> Bilingual { told!("Looking, at event {event}…", "查找中，到事件 {event}……") }
pub(crate) const GIVE_UP: Words = words("Stop", "停止");
pub(crate) const BREAK_POINTS: Words = words("Break points", "断点");
pub(crate) const NO_BREAKS: Words = words("None yet. A break point stops the run whenever its condition matches while it plays.", "还没有。播放时条件一匹配，断点就会让运行停下。");
pub(crate) fn remove_break(condition: impl Display) -> Bilingual { told!("Remove the break point {condition}", "移除断点 {condition}") }
pub(crate) fn stopped_by(condition: impl Display) -> Bilingual { told!("Stopped by the break point {condition}", "被断点停下：{condition}") }
pub(crate) fn breaks_on(count: impl Display) -> Bilingual { told!("{count} break points are on", "{count} 个断点已启用") }
pub(crate) const PATTERNS: Words = words("Patterns of messages", "消息模式");
pub(crate) const PATTERN_BROADCAST: Words = words("Broadcast", "广播");
pub(crate) const PATTERN_BROADCAST_HOW: Words = words("One event sends messages of one type to at least this many other nodes.", "一个事件向至少这么多其他节点发送同一类型的消息。");
pub(crate) const PATTERN_EXCHANGE: Words = words("Request and response", "请求与响应");
pub(crate) const PATTERN_EXCHANGE_HOW: Words = words("A message, and the first message back to its sender that its arrival caused.", "一条消息，以及由其到达引发的、第一条发回给发送者的消息。");
pub(crate) const PATTERN_CHAIN: Words = words("Chain", "链");
pub(crate) const PATTERN_CHAIN_HOW: Words = words("This many messages in a row, each caused by the arrival of the previous one.", "这么多条消息，每条都由收到前一条的事件发出。");
pub(crate) const PATTERN_OVERTAKING: Words = words("Overtaking", "超越");
pub(crate) const PATTERN_OVERTAKING_HOW: Words = words("A message, and a later one on the same link that arrives before it.", "一条消息，以及同一方向上后发先至的另一条。");
pub(crate) const PATTERN_GATHERING: Words = words("Gathering", "汇集");
pub(crate) const PATTERN_GATHERING_HOW: Words = words("This many other nodes answer what one event sent them.", "这么多其他节点立即回应同一事件发给它们的消息。");
pub(crate) const PATTERN_AGAIN: Words = words("Lost and sent again", "丢失后重发");
pub(crate) const PATTERN_AGAIN_HOW: Words = words("A lost message, and the next one of its type on the same link.", "一条丢失的消息，以及同一方向上同一类型的下一条。");
pub(crate) const PATTERN: Words = words("Pattern", "模式");
pub(crate) const HOW_MANY: Words = words("How many", "多少");
pub(crate) const OF_TYPE: Words = words("Type", "类型");
pub(crate) const ANY_TYPE: Words = words("any type", "任何类型");
pub(crate) const LOOK: Words = words("Look", "查找");
pub(crate) const NEXT_MATCH: Words = words("Next", "下一个");
pub(crate) const PREVIOUS_MATCH: Words = words("Previous", "上一个");
pub(crate) fn match_of(place: impl Display, count: impl Display) -> Bilingual { told!("{place} of {count}", "第 {place} 个，共 {count} 个") }
pub(crate) const NO_MATCHES: Words = words("No match in the part that was played. Continue, or choose another pattern.", "已播放的部分中没有。请继续播放，或选择其他模式。");
pub(crate) const MATCHES: Words = words("Matches", "匹配");
pub(crate) const AT_LINE: Words = words("Actions for this line", "可对这一行做什么");

// Showing a run to others.
pub(crate) const PRESENT: Words = words("Present: large, for a room", "演示：大字显示，适合教室");
pub(crate) const ONWARD: Words = words("Go on, with a clicker", "翻页笔：继续");
pub(crate) const BACKWARD: Words = words("Go back, with a clicker", "翻页笔：返回");
pub(crate) const COPY_EMBED: Words = words("Copy the code to embed this run", "复制嵌入代码");
pub(crate) const EMBED_COPIED: Words = words("Copied. Paste it into your page.", "已复制。请粘贴到你的网页中。");

// Lessons.
pub(crate) const LABS: Words = words("Labs", "实验");
pub(crate) const LAB: Words = words("Lab", "实验");
pub(crate) const COURSE: Words = words("Course", "课程");
pub(crate) const LESSON: Words = words("Lesson", "互动课");
pub(crate) const READING: Words = words("Reading", "阅读");
pub(crate) const PUZZLE: Words = words("Puzzle", "谜题");
pub(crate) const LOADING: Words = words("Loading…", "正在加载……");
pub(crate) const TRY_AGAIN: Words = words("Try again", "重试");
pub(crate) fn minutes(count: impl Display) -> Bilingual { told!("{count} min", "{count} 分钟") }
pub(crate) const TAKEN: Words = words("Done", "完成");
pub(crate) const LEAVE_LESSON: Words = words("Leave the lesson", "离开本课");
pub(crate) fn step_of(place: impl Display, count: impl Display) -> Bilingual { told!("Step {place} of {count}", "第 {place} 步，共 {count} 步") }
pub(crate) const NEXT_STEP: Words = words("Continue", "继续");
pub(crate) const STEP_BEFORE: Words = words("Back", "上一步");
pub(crate) const STEP_AGAIN: Words = words("Start this step again", "重新开始这一步");
pub(crate) const PLAY_RUN: Words = words("Play", "播放");
pub(crate) const PAUSE_RUN: Words = words("Pause", "暂停");
pub(crate) const SHOW_ME: Words = words("Do it for me", "替我做");
pub(crate) const PICK_AGAIN: Words = words("Pick again", "重新选择");
pub(crate) fn your_guess(answer: impl Display) -> Bilingual { told!("Your prediction: {answer}", "你的预测：{answer}") }
pub(crate) fn guess_right(answer: impl Display) -> Bilingual { told!("You were right: {answer}", "你说对了：{answer}") }
pub(crate) fn guess_wrong(answer: impl Display) -> Bilingual { told!("Not this time. The answer is: {answer}", "这次不对。答案是：{answer}") }
pub(crate) fn detour(what: impl Display) -> Bilingual { told!("{what}. The lesson did not ask for this, so it may turn out differently.", "{what}。课程没有要求这样做，因此结果可能不同。") }
pub(crate) const STEP_OVERDUE: Words = words("This step usually ends much sooner. In this run it may never end.", "这一步通常早就结束了。在这次运行中，它可能永远不会结束。");
pub(crate) const SKIP_STEP: Words = words("Skip this step", "跳过这一步");
pub(crate) const EXPLORE: Words = words("Explore this run freely", "自由探索这次运行");

// Protocols that people write.
pub(crate) const WRITE_PROTOCOL: Words = words("Write your own protocol", "编写自己的协议");
pub(crate) const SCRIPT: Words = words("Script", "脚本");
pub(crate) const SCRIPT_HOW: Words = words("Nothing up to this step. The tab \"Protocol\" explains print and the language.", "截至这一步还没有输出。“协议”标签页介绍 print 和这门语言。");
pub(crate) const SCRIPT_RUNS: Words = words("The script runs.", "脚本正在运行。");
pub(crate) const OTHER_SCRIPT_RUNS: Words = words("The run shows another version of the code.", "当前运行的是代码的另一个版本。");
pub(crate) const RUN_EDIT: Words = words("Run this version", "运行此版本");
pub(crate) fn versions(count: impl Display) -> Bilingual { told!("Versions ({count})", "版本（{count}）") }
pub(crate) const NO_OTHER_VERSIONS: Words = words("No other versions yet", "还没有其他版本");
pub(crate) fn your_text(time: impl Display) -> Bilingual { told!("Your text of {time}", "你在 {time} 写的文本") }
pub(crate) const ORIGINAL_TEXT: Words = words("The original", "原始版本");
pub(crate) fn line_count(count: impl Display) -> Bilingual { told!("lines: {count}", "{count} 行") }
pub(crate) const PNG_NOT_SAVED: Words = words("The browser could not make the PNG file. Try SVG.", "浏览器无法生成 PNG 文件。请试试 SVG。");
pub(crate) const DRAFT_NOT_STORED: Words = words("This browser cannot store your text. Copy it to a file before you leave the page.", "此浏览器无法保存你的文本。离开页面前，请把它复制到文件中。");
pub(crate) fn line_number(line: impl Display) -> Bilingual { told!("Line {line}", "第 {line} 行") }
pub(crate) const LEAVE_EDITOR: Words = words("To leave: Esc, then Tab", "离开：先按 Esc，再按 Tab");
pub(crate) const FILL_EDITOR: Words = words("Editor in the whole window", "编辑器占满窗口");
pub(crate) const SHOW_ALL_PANELS: Words = words("Show the other panels again", "重新显示其他面板");
pub(crate) const EDIT_PROTOCOL: Words = words("Edit this protocol", "编辑此协议");
pub(crate) const EDIT_PROTOCOL_HOW: Words = words("You get a copy, with the same run.", "你将得到一份副本，运行保持不变。");
pub(crate) const SCRIPT_SETTINGS: Words = words("Settings", "设置");
pub(crate) const SCRIPT_SETTINGS_HOW: Words = words("Change one, and the run starts again.", "修改任意一项，运行将重新开始。");
pub(crate) fn back_to_default(value: impl Display) -> Bilingual { told!("Back to {value}", "恢复为 {value}") }
pub(crate) fn overridden(list: impl Display) -> Bilingual { told!("Set in the tab \"Rules\": {list}", "在“规则”标签页中已设置：{list}") }
pub(crate) const PRINTED: Words = words("Printed", "输出");
pub(crate) const EDITOR_DIVIDER: Words = words("Divider between editor and cluster", "编辑器与集群之间的分隔条");
pub(crate) const SEARCH_SCRIPT: Words = words("Search and replace", "查找和替换");
pub(crate) const UNDO_TYPING: Words = words("Undo", "撤销");
pub(crate) const REDO_TYPING: Words = words("Redo", "重做");
pub(crate) const OPEN_SCRIPT: Words = words("Open code or a scenario file", "打开代码或场景文件");
pub(crate) const SAVE_SCRIPT: Words = words("Save the code as a file", "把代码保存为文件");
pub(crate) fn file_not_text(name: impl Display) -> Bilingual { told!("{name} is not text in UTF-8 or UTF-16. Save it as UTF-8 and open it again.", "{name} 不是 UTF-8 或 UTF-16 文本。请另存为 UTF-8 后再打开。") }
pub(crate) const SCENARIO_FILE_OPENED: Words = words("That was a scenario file, and it runs now. The browser's Back returns to your script.", "这是一个场景文件，已开始运行。用浏览器的“后退”可回到你的脚本。");
pub(crate) const COMMA: Words = words(", ", "、");
pub(crate) const PASSED: Words = words("passed", "已通过");
pub(crate) const NOT_PASSED: Words = words("not passed", "未通过");
pub(crate) const EXAMINE: Words = words("Check my solution", "检验我的解答");
pub(crate) fn solution_fails(level: impl Display, subject: impl Display) -> Bilingual { told!("Level {level} is not passed. This does not hold: {subject}", "第 {level} 级未通过。以下不成立：{subject}") }
pub(crate) fn show_failure(count: impl Display) -> Bilingual { told!("Show the run ({count} events)", "查看这次运行（{count} 个事件）") }
pub(crate) const ALL_PASSED: Words = words("All levels are passed.", "已通过全部级别。");
pub(crate) const EDITED_SINCE_CHECK: Words = words("You have changed the code since this check.", "这次检验之后，你又修改了代码。");
pub(crate) fn passed_earlier(level: impl Display) -> Bilingual { told!("You passed an earlier version up to level {level}.", "你曾通过较早版本的前 {level} 级。") }
pub(crate) fn best_so_far(count: impl Display, all: impl Display) -> Bilingual { told!("Your best check so far passed {count} of {all} levels.", "你目前的最好成绩：通过 {all} 级中的 {count} 级。") }
pub(crate) const SHOW_SOLUTION: Words = words("Show a solution", "查看参考解答");

// Gallery and help.
pub(crate) const GALLERY_TITLE: Words = words("Gallery", "场景库");
pub(crate) fn to_all_scenarios(count: impl Display) -> Bilingual { told!("Show all {count} scenarios", "显示全部 {count} 个场景") }
pub(crate) fn dropped_places(places: impl Display) -> Bilingual { told!("Removed, because this protocol has no place for it: {places}", "此协议用不上，已移除：{places}") }
pub(crate) const SCENARIO_FILE: Words = words("Scenario file", "场景文件");
pub(crate) const FILE_HOW: Words = words("This is the current run as a scenario file. Change it, paste another, or drop a file here.", "这是当前运行的场景文件。可以修改、粘贴，或把文件拖到这里。");
pub(crate) const CHOOSE_FILE: Words = words("Choose a file", "选择文件");
pub(crate) fn file_too_large(name: impl Display, size: impl Display, most: impl Display) -> Bilingual { told!("{name}: {size} bytes. At most {most} are read.", "{name}：{size} 字节。最多读取 {most} 字节。") }
pub(crate) fn file_unreadable(name: impl Display) -> Bilingual { told!("{name} cannot be read.", "无法读取 {name}。") }
pub(crate) fn line_column(line: impl Display, column: impl Display) -> Bilingual { told!("Line {line}, column {column}", "第 {line} 行第 {column} 列") }
pub(crate) const RUN_PROGRAM: Words = words("Run your own program", "运行你自己的程序");
pub(crate) const TASK: Words = words("Task", "任务");
pub(crate) const SOURCE: Words = words("Code", "代码");
pub(crate) const RESULT: Words = words("Result", "结果");
pub(crate) const SOURCE_HOW: Words = words("Nothing up to this step. Print with console.error.", "截至这一步还没有输出。用 console.error 打印。");
pub(crate) const PROGRAM_TAB: Words = words("Program", "程序");
pub(crate) const RUN_IT: Words = words("Run it", "运行");
pub(crate) const HELP_WHAT: Words = words("Netsplit runs real protocol code on a simulated network. The same scenario, seed and interventions give the same run on every machine, event for event. The address of this page always contains the current run.", "Netsplit 在模拟网络上运行真实的协议代码。相同的场景、种子和干预在任何机器上都得到逐位相同的运行；本页地址始终包含当前的运行。");
pub(crate) const HELP_HOW: Words = words("Click a node, a message in transit or a link, and choose what happens to it. Step back, try something else, and send the link to somebody who should see it.", "点击节点、在途消息或链路，选择要发生的事。可以后退、另试一次，并把链接发给别人。");
pub(crate) fn help_version(version: impl Display) -> Bilingual { told!("Netsplit version {version}", "Netsplit 版本 {version}") }
pub(crate) const KEYS: Words = words("Keys", "快捷键");
pub(crate) const POINTER: Words = words("Pointer", "指针");
pub(crate) const HELP_POINTER: Words = words("Drag nodes to arrange them. Shift-click gathers nodes, which can then be cut off together. In the diagram, drag to pan, turn the wheel to zoom, and click an event to go there.", "拖动节点可重新排列。按住 Shift 点击可选取多个节点并一起隔离。在时空图中拖动可平移，滚轮可缩放，点击事件可前往该时刻。");
