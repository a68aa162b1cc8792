//! The catalogue: every text of the page, in English and in Simplified Chinese.

use netsplit_protocols::{Words, about::words};

macro_rules! catalogue {
    ($($name:ident = $en:literal, $zh:literal;)*) => {
        /// A text of the page. Gaps stand in braces.
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub(crate) enum Word { $($name),* }

        impl Word {
            /// The text in every language.
            pub(crate) const fn both(self) -> Words {
                match self { $(Word::$name => words($en, $zh)),* }
            }
            #[cfg(test)]
            const ALL: &[Word] = &[$(Word::$name),*];
        }
    };
}

catalogue! {
    // The page and its parts.
    Cluster = "Cluster", "集群";
    SpaceTime = "Space-time", "时空图";
    Inspector = "Inspector", "检视";
    Text = "Text", "文本";
    Transport = "Playback", "播放";
    Measures = "Measures", "度量";
    Timeline = "Time line", "时间线";
    SmallTabs = "What is shown below the cluster", "集群下方显示的内容";
    Divider = "Divider between cluster and space-time", "集群与时空图之间的分隔条";
    ClusterPicture = "Picture of the cluster; the list of nodes in the inspector says the same in words", "集群图；检视面板中的节点列表以文字说明同样的内容";
    SpaceTimePicture = "Space-time diagram; the list of events in the inspector says the same in words", "时空图；检视面板中的事件列表以文字说明同样的内容";
    Close = "Close", "关闭";
    Cancel = "Cancel", "取消";
    Search = "Search scenarios", "搜索场景";
    SearchHint = "Search: split brain, leader election, exactly once…", "搜索：脑裂、选主、恰好一次……";
    OnlyWith = "Show only scenarios with", "只显示包含以下内容的场景";
    StartHere = "Start here", "从这里开始";
    BandsHow = "Each column is a region, in the order of the keys. The node that leads a region has a bar there. The busier the region, the higher the bar.", "每一列是一个区域，按键的顺序排列。领导某个区域的节点在该列有一个柱，区域越忙，柱越高。";
    NothingFound = "Nothing found. Try fewer words.", "没有找到。请减少关键词。";

    // Runs out of the page and into it.
    OpenLog = "Open a log", "打开日志";
    LogHow = "The log of a real system, as ShiViz reads it: choose a file, drop one anywhere on the page, or paste it. It stays in this page.", "真实系统的日志，格式与 ShiViz 相同：选择文件、把文件拖到页面任意处，或直接粘贴。日志只留在本页面中。";
    LogText = "The log", "日志文本";
    LogTooLongToShow = "{name} ({size}) is too long to be shown here.", "{name}（{size}）太长，无法在此显示。";
    LogParser = "Parser", "解析式";
    EventFirst = "Event, then clock", "先事件后时钟";
    ClockFirst = "Clock, then event", "先时钟后事件";
    LogDelimiter = "Delimiter of executions", "执行之间的分隔式";
    ReadLog = "Read the log", "读取日志";
    ReadingLog = "Reading the log…", "正在读取日志…";
    Executions = "Executions", "执行";
    LogCounts = "{events} events, {hosts} hosts, {edges} edges", "{events} 个事件，{hosts} 个主机，{edges} 条边";
    AndMore = "and {count} more", "另有 {count} 项";
    Steps = "{count} steps", "{count} 步";
    AboutLogs = "About logs", "关于日志";
    IsLog = "This is the log of a real system: you cannot intervene.", "这是真实系统的日志，无法对其进行操作。";
    LogHasNoLink = "Links cannot contain a log. Save it, or keep the file.", "链接装不下日志。请另存，或保留原文件。";
    LogIsGone = "A log is not kept when the page is closed. Open the file again.", "页面关闭后日志不会保留。请重新打开文件。";
    Logged = "What the log says", "日志内容";
    SaveRun = "Save the run", "保存运行";
    SaveWhat = "What to save", "保存范围";
    SaveAllSoFar = "Everything up to the moment shown", "到当前时刻为止的全部";
    SaveInView = "What the space-time diagram shows", "时空图中可见的部分";
    Saved = "Saved: events {from} to {to}.", "已保存：事件 {from} 至 {to}。";
    SavedInPart = "Saved: events {from} to {to}; the format has no room for more.", "已保存：事件 {from} 至 {to}；此格式容不下更多。";
    SavePng = "The same picture, in pixels", "同一图片的像素格式";

    // The top bar.
    Seed = "Seed", "种子";
    NoRandomness = "The browser gives no random number. Write a seed of your own.", "浏览器未提供随机数。请自行输入种子。";
    BadSeed = "\"{seed}\" is not a seed: write a whole number from 0 to 18446744073709551615.", "“{seed}”不是种子：请输入 0 到 18446744073709551615 的整数。";
    AllHold = "{holding} of {all} invariants hold", "{all} 条不变式中 {holding} 条成立";
    NoVerdict = "Verdict unknown", "结论未知";
    NoVerdictWhy = "The run or a check ended before it had a result.", "运行或检查在得出结果之前就结束了。";
    NotAsExpected = "An expectation is not met", "有预期未达成";
    TestPassed = "The test has passed", "测试通过";
    TestFailed = "The test has failed", "测试失败";
    ClocksAgree = "The log's clocks agree", "日志的时钟互不矛盾";
    Deadlock = "Deadlock", "死锁";
    OneBroken = "{name} is violated", "违反 {name}";
    SomeBroken = "{name} and {more} more are violated", "违反 {name} 及另外 {more} 条";
    Verified = "Verified", "已验证";
    VerifiedWhy = "This is, event by event, the run that the link was made from", "与生成链接时的运行逐事件一致";
    Differs = "This build behaves differently", "此版本的行为不同";
    DiffersWhy = "This link was made by another version of Netsplit. Settings, seed and faults are the same here, but the protocol behaves differently: events have other numbers and times, and the outcome may not be what the sender saw. You can play and change this run like any other. To share it as it is here, copy a new link.", "此链接由另一版本的 Netsplit 生成。设置、种子和故障相同，但协议的行为不同：事件的编号和时间不同，结果也可能与发送者看到的不同。你可以像其他运行一样播放和修改它。要分享此处的运行，请复制新链接。";
    CopyLink = "Copy link", "复制链接";
    LinkCopied = "Link copied. It opens this exact run.", "链接已复制。打开它会看到完全相同的运行。";
    LinkNotCopied = "The browser does not let the page copy. Copy the address of this page instead: it holds the run.", "浏览器不允许复制。请复制本页地址：它包含这次运行。";
    LinkLacksEdit = "Copied, but without your latest edit. The link holds the script that is running.", "已复制，但不含你最新的修改。链接中是正在运行的脚本。";
    LinkToStepCopied = "Link copied. It opens this step of the lesson, without your actions.", "链接已复制。它打开本课的这一步，不含你的操作。";
    LinkToStartCopied = "Link copied. It opens this page at its start, without your actions.", "链接已复制。它打开本页的初始状态，不含你的操作。";
    FrameCannotCopy = "This frame may not copy. Open the run in its own tab, and copy the link there.", "此内嵌框架无权复制。请在单独的标签页中打开这次运行，再复制链接。";
    ThemeSystem = "Theme: as the system", "主题：跟随系统";
    ThemeLight = "Theme: light", "主题：浅色";
    ThemeDark = "Theme: dark", "主题：深色";
    Language = "Language", "语言";
    NoTheory = "There is no page of theory \"{name}\". There are {known}.", "没有理论页面“{name}”。现有 {known}。";
    BadAddress = "The link in the address cannot be opened, so another run is shown.", "地址中的链接无法打开，因此显示的是另一次运行。";

    // Commands.
    PlayPause = "Play or pause", "播放或暂停";
    Play = "Play", "播放";
    Pause = "Pause", "暂停";
    StepBack = "One event back", "后退一个事件";
    StepOn = "One event forward", "前进一个事件";
    ToStart = "To the start", "到开头";
    ToEnd = "To the end of what is recorded", "到记录末尾";
    Slower = "Slower", "减速";
    Faster = "Faster", "加速";
    Undo = "Undo the last change", "撤销上一步";
    Undone = "Undone. The run as it was is kept as a branch.", "已撤销。撤销前的运行保留为一个分支。";
    NewScenario = "New scenario", "新建场景";
    EditScenario = "Edit this scenario", "编辑此场景";
    PlanPartition = "Plan a partition of the network…", "安排一次网络分区…";
    SetLoss = "Set message loss and duplicates for all links…", "设置所有链路的丢包率和重复率…";
    SetLatency = "Set the latency of all links…", "设置所有链路的延迟…";
    SetSites = "Put nodes at sites, with latency between them…", "把节点放到站点，并设置站点间延迟…";
    NothingToUndo = "Nothing was done to this run yet", "还没有对这次运行做任何操作";
    OpenGallery = "Choose a scenario", "选择场景";
    OpenLessons = "Open the lessons", "打开课程";
    NewSeed = "Draw a new seed", "抽取新种子";
    Again = "Restart the run without interventions", "从头重新运行，不带干预";
    GatherNodes = "Gather nodes", "选取节点";
    CutOffGathered = "Cut off these", "隔离这些节点";
    HealNetwork = "Heal the network", "恢复网络";
    EditNetwork = "Edit the network", "编辑网络";
    ListNodes = "List nodes and messages", "列出节点和消息";
    ListEvents = "List events", "列出事件";
    ListClients = "List client operations", "列出客户端操作";
    ShowPerformance = "Plot performance, and vary settings", "绘制性能图并改变设置";
    FoldLeft = "Fold or unfold the text", "折叠或展开文本";
    FoldRight = "Fold or unfold the inspector", "折叠或展开检视面板";
    FoldMeasures = "Fold or unfold the measures", "折叠或展开度量";
    FillCluster = "Only the cluster", "仅显示集群";
    FillSpaceTime = "Only space-time", "仅显示时空图";
    GrowPanel = "Enlarge this panel", "放大此面板";
    ShowBoth = "Cluster and space-time", "集群与时空图";
    ZoomIn = "Zoom in", "放大";
    ZoomOut = "Zoom out", "缩小";
    ShowAll = "Show the whole run", "显示整个运行";
    FollowCursor = "Go to the present moment and follow it", "回到当前时刻并跟随";
    OpenPalette = "Find a command", "查找命令";
    PaletteHint = "Crash n1, heal, open…", "崩溃、恢复、打开……";
    NextTheme = "Next theme", "切换主题";
    NextLanguage = "Next language", "切换语言";
    OpenHelp = "Help and keys", "帮助与快捷键";
    Clear = "Close or deselect", "关闭或取消选择";
    SpaceKey = "Space", "空格";
    GoToNode = "Show {node}", "查看 {node}";
    OpenRun = "Open", "打开";

    // Measures.
    Performance = "Performance", "性能";
    PlotsLarge = "Enlarge", "放大查看";
    Measuring = "Measuring…", "正在测量……";
    ThisRun = "This run", "本次运行";
    VarySetting = "Vary a setting", "改变设置";
    InTimeWithin = "Deadline", "期限";
    NobodyAsked = "No client has asked anything yet.", "还没有客户端请求。";
    AnsweredInTime = "{done} of {all} requests answered in time", "{all} 个请求中 {done} 个按时应答";
    Late = "{count} late", "{count} 个迟到";
    Refused = "{count} refused", "{count} 个被拒绝";
    Unanswered = "{count} unanswered", "{count} 个无应答";
    StillOpen = "{count} still waiting", "{count} 个仍在等待";
    Unsupported = "{count} not supported", "{count} 个不支持";
    AllTogether = "all", "全部";
    Answers = "answers", "应答";
    Latency = "Latency", "延迟";
    Mean = "mean", "平均";
    Least = "min", "最小";
    Most = "max", "最大";
    There = "Availability", "可用性";
    TheService = "service", "服务";
    TimeShare = "time up", "可用时间";
    Outages = "outages", "中断";
    Cost = "Cost", "开销";
    Count = "count", "数量";
    Bytes = "bytes", "字节";
    MessageTypes = "Messages by type", "按类型的消息";
    Figures = "Figures", "指标";
    CompareWith = "Compare with", "对比";
    ComparedWith = "Compared with 2: {run}", "对比 2：{run}";
    CompareNot = "Stop comparing", "停止对比";
    KeepRun = "Keep for comparing", "保留以供对比";
    SaveAs = "Save as", "另存为";
    VaryHow = "Runs this scenario for every value, with several seeds each. You can use any value that the scenario file accepts for the key.", "对每个取值各用若干种子运行当前场景。取值可以是场景文件在该键处接受的任何值。";
    VaryKey = "Key of the scenario file", "场景文件的键";
    VaryValues = "Values", "取值";
    VarySeeds = "Seeds", "种子数";
    VaryPlot = "Line and dots: the median over the seeds. Whiskers: from the least to the most.", "线与圆点：各种子的中位数。须线：从最小到最大。";
    BadSeeds = "The number of seeds is a whole number from 1 to {most}.", "种子数是 1 到 {most} 的整数。";
    RunsDone = "{done} of {all} runs", "{all} 次运行中的 {done} 次";
    Picture = "Picture", "图";
    EnlargePicture = "Show large: {what}", "放大显示：{what}";
    MeasureWent = "from {least} to {most} up to {until}", "截至 {until}：{least} 到 {most}";

    // Transport.
    Speed = "Speed", "速度";
    PerSecond = "{span} per second", "每秒 {span}";
    AsFastAsItGoes = "Full speed", "全速";
    EventCount = "{count} events", "{count} 个事件";

    LimitReached = "The run stops here, at a limit: {limit}.", "运行已达上限，在此停止：{limit}。";
    EndReached = "The scenario ends here. Play on if you like, or break something.", "场景到此结束。可以继续播放，或破坏点什么。";

    // The middle.
    NothingYet = "Nothing has happened yet. Press play.", "还没有发生任何事。请按播放。";
    Try = "Try", "试试";
    TryCrashRole = "Crash {node} ({role})", "让 {node}（{role}）崩溃";
    TryCrashNode = "Crash {node}", "让 {node} 崩溃";
    TryRestart = "Bring {node} back", "恢复 {node}";
    TryCut = "Cut the network in two", "把网络一分为二";
    TryCutOff = "Cut off {nodes}", "隔离 {nodes}";
    TryHeal = "Heal the network", "恢复网络";
    GatherHow = "Click nodes, or draw a line around them", "点击节点，或画线圈住它们";
    NothingGathered = "No nodes are gathered: Shift-click some first", "没有选取节点：请先按住 Shift 点击";
    GatherNode = "Gather {node}", "选取 {node}";
    Violated = "{name} is violated at event {event}: see {nodes}", "{name} 在事件 {event} 被违反：见 {nodes}";
    GoToEvent = "go to {event}", "前往 {event}";

    // Work on the network.
    EditHow = "Drag from one node to another to add a link. Click a node or a link to remove it. Every change restarts the run.", "从节点拖到节点可画链路；点击节点或链路可将其移除。每次更改都会从头开始运行。";
    Shape = "Shape", "形状";
    ShapeMesh = "all to all", "全连接";
    ShapeRing = "ring", "环";
    ShapeStar = "star", "星形";
    ShapeLine = "line", "直线";
    ShapeTree = "tree", "树";
    ShapeGrid = "grid", "网格";
    ShapeRandom = "random", "随机";
    ShapeDrawn = "drawn by hand", "手工绘制";
    RandomDegree = "Links of each node", "每个节点的链路数";
    BadDrift = "\"{given}\" is not a drift: write a percentage between -50% and 50%, like 0.1%.", "“{given}”不是漂移：请输入 -50% 到 50% 之间的百分比，如 0.1%。";
    BadDegree = "\"{given}\" is not a number of links: write a whole number from 1 on.", "“{given}”不是链路数：请输入不小于 1 的整数。";
    AddNode = "Add {node}", "添加 {node}";
    AddNodeWhy = "Add a node: {part}", "添加节点：{part}";
    RemoveNode = "Remove {node}", "移除 {node}";
    DrawLink = "Link {node} – {to}", "连接 {node} – {to}";
    TakeLinkOut = "Remove {node} – {to}", "移除 {node} – {to}";
    EditDone = "Done", "完成";
    BegunAnew = "The run starts again with this network.", "运行以此网络从头开始。";
    MovedUp = "Nodes were renumbered: {was} is now {is}, and so on.", "节点已重新编号：{was} 现在是 {is}，依此类推。";
    DeedsGone = "The interventions ({count}) belonged to the earlier run. Ctrl+Z restores that run.", "之前的干预（{count} 项）属于先前的运行；按 Ctrl+Z 可恢复。";
    PlansGone = "The scenario's plans for the node ({count}) were removed with it.", "场景为该节点计划的内容（{count} 项）随之消失。";
    LinksIgnored = "{node} sends to {to} without a link, because this protocol ignores the links.", "{node} 没有链路也向 {to} 发送：此协议不考虑有哪些链路。";
    LinkedWith = "Linked with", "相连节点";

    // The text panel.
    Code = "Pseudo-code", "伪代码";
    Rules = "Rules", "规则";
    Page = "Protocol", "协议";
    Expected = "This scenario expects", "本场景期望";
    Met = "met", "满足";
    NotMet = "not met", "未满足";
    Open = "open", "未定";
    MustHold = "After every event", "每个事件之后";
    BrokenAt = "violated at {event}", "在 {event} 被违反";
    Bugs = "Break a rule", "破坏规则";
    BugsHow = "Switch one on, and the run starts again with this mistake in the code.", "打开一项，运行将带着代码中的这个错误重新开始。";
    Breaks = "Breaks {name}.", "会违反 {name}。";

    // The inspector.
    Selection = "Selected", "所选";
    Nodes = "Nodes", "节点";
    Events = "Events", "事件";
    Clients = "Clients", "客户端";
    NothingSelected = "Nothing is selected. Click a node, a message, a link or an event.", "没有选择。请点击节点、消息、链路或事件。";
    Actions = "Actions", "可执行的操作";
    IsNotStarted = "not started", "未启动";
    IsDown = "down", "已崩溃";
    IsPaused = "paused", "已暂停";
    IsSilent = "liar: says nothing", "说谎者：沉默";
    IsEquivocating = "liar: says different things to different peers", "说谎者：对不同节点说不同的话";
    IsReplaying = "liar: says old things again", "说谎者：重放旧消息";
    IsCorrupting = "liar: says wrong things", "说谎者：篡改消息";
    IsDeceiving = "liar: deceives clients", "说谎者：欺骗客户端";
    IsDamaged = "Damaged in transit: the sender sent something else.", "途中损坏：发送方说的不是这个。";
    IsALie = "A lie: the sender's process sent something else, or nothing.", "谎言：发送方的进程说的不是这个，或者什么也没说。";
    NodeName = "node", "节点";
    LinkName = "link", "链路";
    Timers = "Timers", "定时器";
    RunsOutIn = "expires in {span}", "{span} 后到期";
    Durable = "Durable", "持久";
    DurableWhy = "a crash leaves it", "崩溃后保留";
    Volatile = "Volatile", "易失";
    VolatileWhy = "a crash loses it", "崩溃后丢失";
    LostInCrash = "Lost: the node is down.", "已丢失：节点已崩溃。";
    Clocks = "Clocks", "时钟";
    Lamport = "Lamport", "Lamport";
    Vector = "vector", "向量";
    OwnClock = "own clock", "本地时钟";
    Disk = "Disk", "磁盘";
    Links = "Links", "链路";
    WriteTakes = "a write takes", "写入耗时";
    DiskLies = "(reports it too early)", "（提前声称完成）";
    Unsynced = "writes in progress", "进行中的写入";
    EventTitle = "Event {event}", "事件 {event}";
    Cause = "cause", "原因";
    Before = "before it here", "本节点前一事件";
    LinesRan = "Lines that ran", "执行的行";
    Arrived = "The message that arrived", "到达的消息";
    Sent = "Messages sent", "发送的消息";
    FateDelivered = "Arrived at {at}.", "于 {at} 到达。";
    FateLost = "Lost at {at}.", "于 {at} 丢失。";
    FateNobody = "Reached a node that was down at {at}.", "于 {at} 到达时节点已崩溃。";
    FateDoomed = "In transit, but it will be lost.", "在途中，但将会丢失。";
    FateInFlight = "In transit; arrives in {span}.", "在途中；{span} 后到达。";
    SentAt = "sent", "发送于";
    ArrivedAt = "arrived", "到达于";
    Travels = "takes", "用时";
    Number = "number on this link", "链路上的序号";
    Body = "What it says", "内容";
    Severed = "carries nothing", "不通";
    Carries = "works", "正常";
    Special = "custom behaviour", "自定义行为";
    InFlight = "In flight", "在途消息";
    Network = "Network", "网络";
    NetworkWhole = "Every link works.", "所有链路正常。";
    NoClients = "No client has asked for anything yet. Send a request to a node.", "还没有客户端请求。请向节点发送请求。";
    Pending = "no answer yet", "尚无应答";
    AllRequests = "All requests, the latest first", "全部请求，最近的在前";
    Consistency = "Consistency models", "一致性模型";
    Promised = "promised", "已承诺";
    ModelHolds = "holds", "成立";
    ModelFails = "does not hold", "不成立";
    ModelUnknown = "unknown", "未知";
    Linearizable = "Linearizable", "可线性化";
    Sequential = "Sequential", "顺序一致";
    Causal = "Causal", "因果一致";
    ReadYourWrites = "Read your writes", "读己之写";
    MonotonicReads = "Monotonic reads", "单调读";
    MonotonicWrites = "Monotonic writes", "单调写";
    WritesFollowReads = "Writes follow reads", "写随读后";
    Convergent = "Convergent", "收敛";
    LinearizableMeans = "Each request takes effect at one instant between its beginning and its answer.", "仿佛每个请求都在提出与应答之间的某一瞬间完成。";
    SequentialMeans = "All requests take effect one after the other. Each client's requests keep their order; requests of different clients may be reordered.", "仿佛所有请求依次进行，且每个客户端的请求保持其顺序；不同客户端的请求可以重新排序。";
    CausalMeans = "Nobody sees an effect without its cause.", "没有人会见到结果而见不到其原因。";
    ReadYourWritesMeans = "A client sees what it wrote.", "客户端能看到自己写入的内容。";
    MonotonicReadsMeans = "A client never sees older data than before.", "客户端不会看到比先前更旧的数据。";
    MonotonicWritesMeans = "A client's writes are seen in its order.", "一个客户端的写入按其顺序被看到。";
    WritesFollowReadsMeans = "Whoever sees a write also sees what its client had seen before it.", "看到某个写入的人，也能看到写入者此前见过的内容。";
    ConvergentMeans = "Once clients stop writing, all of them read the same values.", "当不再有人写入时，所有人读到的内容相同。";
    Explained = "Every answer so far is explained.", "至今每个应答都得到解释。";
    ExplainedByOrder = "Every answer so far is explained by one order of the requests.", "至今每个应答都能由请求的某个次序解释。";
    Undecided = "Unknown: {why}.", "尚无定论：{why}。";
    CannotAllBe = "These {count} answers cannot all be right; without any one of them the others could:", "这 {count} 个应答不可能全对；去掉其中任何一个，其余便都可能成立：";
    Culprits = "Answers that contradict each other", "相互矛盾的应答";
    Why = "Why", "原因";
    GoToMoment = "Go to the moment", "转到那一刻";
    ShowInDiagram = "Show in the diagram", "在图中显示";
    NoItems = "none", "无";
    AnswerYes = "yes", "同意";
    AnswerNo = "no", "拒绝";
    IsPending = " (pending)", "（待定）";
    DrawMessages = "Messages", "消息";
    DrawRequests = "Requests", "请求";
    DrawReplicas = "Replicas", "副本";
    ShowReplicas = "Table of replicas", "副本对照表";
    NoReplicas = "These nodes have no logs or keys to line up.", "这些节点没有可对照的日志或键。";
    ReplicasOf = "{label} of each replica", "各副本的{label}";
    ReplicasEmpty = "No entries yet", "还没有条目";
    ReplicasMore = "and {count} more", "另有 {count} 个";
    ReplicaIndex = "index", "索引";
    ReplicaKey = "key", "键";
    ReplicaOnDisk = "down, on disk", "已崩溃，磁盘上";
    ReplicaUnknown = "not shown", "未显示";
    ReplicaFolded = "several entries", "多个条目";
    HeldBy = "{count} of {all}", "{count}/{all}";
    OnQuorum = "quorum", "法定人数";
    NotOnQuorum = "no quorum", "不足法定人数";
    EntriesDiffer = "differ", "不一致";
    LieCalled = "a lie", "谎言";
    DamageCalled = "damaged", "已损坏";
    InsteadOf = "instead of", "本应是";
    EntryByEntry = "The two clocks, entry by entry", "两个时钟的逐项比较";
    MoreControls = "More", "更多";
    TurnDiagram = "Messages or requests in the diagram", "图中显示消息或请求";
    OperationsPicture = "Requests of clients: a lane per client, a bar from question to answer. The list of clients says the same in words.", "客户端请求：每个客户端一行，每个请求从提出到应答画成一条。客户端列表以文字给出相同内容。";

    // Causality.
    Order = "Order", "先后";
    Pin = "Compare with another event", "与另一事件比较";
    PinHint = "Now pick the other event, here or in the diagram.", "现在请在此处或图中选择另一事件。";
    Unpin = "End the comparison", "结束比较";
    IsAfter = "{event} came after {other}, and could know of it:", "{event} 在 {other} 之后，可能知道它：";
    IsBefore = "{event} came before {other}, which could know of it:", "{event} 在 {other} 之前，后者可能知道它：";
    IsConcurrent = "{event} and {other} are concurrent: neither could know of the other.", "{event} 与 {other} 并发：彼此不可能知道对方。";
    KnowsMore = "At {event}, {more} events of {node} are known; at {other}, only {less}.", "在 {event} 时已知 {node} 的 {more} 个事件，在 {other} 时只知 {less} 个。";

    CutThrough = "Cut through the run", "在运行中作一个切割";
    CutConsistent = "Consistent: the causes of every event before the cut are before it, too. {count} messages are in the channels.", "一致：切割之前的每个事件，其原因也都在切割之前。信道中有 {count} 条消息。";
    CutInconsistent = "Inconsistent: {name} from {from} was received at {to} before the cut and sent after it.", "不一致：{from} 的 {name} 在切割之前被 {to} 收到，却在切割之后才发出。";
    CutBack = "{node} one event back", "{node} 后退一个事件";
    CutOn = "{node} one event on", "{node} 前进一个事件";

    // What the space-time diagram shows, and how.
    DiagramTools = "Diagram", "图";
    AxisLogical = "Lamport time as the axis", "以 Lamport 时间为轴";
    LamportShort = "Lamport", "Lamport";
    TimeDownward = "Time from top to bottom", "时间自上而下";
    CollapseLocal = "Collapse runs of local events", "合并连续的本地事件";
    SiftDiagram = "Choose what the diagram shows", "选择图中显示的内容";
    PanBack = "Diagram: further back", "图：向前移动";
    PanOn = "Diagram: further on", "图：向后移动";
    HideNode = "Hide in the diagram", "在图中隐藏";
    UnhideNode = "Show in the diagram again", "在图中重新显示";
    NodesShown = "Nodes", "节点";
    TypesShown = "Message types", "消息类型";
    NoTypes = "No message has been sent yet.", "尚未发送消息。";
    GroupsShown = "One lane for all", "合并为一行";
    ShowEverything = "Show everything", "显示全部";
    HiddenNodes = "{count} nodes hidden", "隐藏了 {count} 个节点";
    Saying = "Only messages that say", "仅显示含有以下内容的消息";
    OnlySaying = "only “{words}”", "仅“{words}”";
    HiddenTypes = "{count} message types hidden", "隐藏了 {count} 种消息";
    DashedMeans = "Dashed: through hidden nodes", "虚线：经过隐藏的节点";

    // Branches.
    Branches = "Branches", "分支";
    FirstBranch = "the first run", "最初的运行";
    BranchNumber = "branch {number}", "分支 {number}";
    NameOfBranch = "Name of {name}", "{name} 的名称";
    RemoveBranch = "Forget this branch", "删除此分支";
    BranchSpan = "from {from} to {to}: play this branch", "从 {from} 到 {to}：播放此分支";

    // Two branches side by side.
    CompareBranches = "Compare with another branch", "与另一分支比较";
    CompareBranch = "Compare with {name}", "与{name}比较";
    StopComparing = "End the comparison", "结束比较";
    NextDifference = "Next difference", "下一处差异";
    PreviousDifference = "Previous difference", "上一处差异";
    FirstDifference = "First difference", "第一处差异";
    Comparison = "Differences", "差异";
    BesidePicture = "Space-time diagram of {name}; the list of differences in the inspector says the same in words", "{name}的时空图；检视面板中的差异列表以文字说明同样的内容";
    NoOtherBranch = "There is no other branch. Do something in the past of this run to begin one.", "没有其他分支。在这次运行的过去做点什么，就会产生一个。";
    NothingCompared = "Nothing is being compared", "当前没有在比较";
    NoFurtherDifference = "No further difference", "没有更多差异";
    PartHere = "The runs diverge at {at}: {event}, only in {name}.", "两次运行在 {at} 开始不同：{event}，仅见于{name}。";
    PartOtherwise = "The runs diverge at {at}: {event}, which is different in {name} and {other}.", "两次运行在 {at} 开始不同：{event}，在{name}中与在{other}中不同。";
    NothingDiffers = "Nothing differs before {at}.", "{at} 之前没有差异。";
    EventsDiffer = "{count} of {all} events differ", "{all} 个事件中 {count} 个不同";
    ComparedUntil = "compared up to {at}", "比较到 {at}";
    DifferByNode = "Events that differ, by node", "各节点不同的事件";
    FirstAt = "first at", "最早于";
    DiffersFirst = "First difference at {at}: {event}, only in {name}.", "最早在 {at} 不同：{event}，仅见于{name}。";
    DiffersFirstOtherwise = "First difference at {at}: {event}, which is different in {name}.", "最早在 {at} 不同：{event}，在{name}中不一样。";
    NodeNeverDiffers = "All events here are the same in both.", "此处的事件在两者中都相同。";
    StateOf = "State of {node}", "{node} 的状态";
    StateSame = "The same in both at this moment.", "此刻两者相同。";
    StatesSame = "At this moment every node's state is the same in both.", "此刻每个节点的状态在两者中都相同。";
    FieldName = "Field", "字段";
    WholeState = "whole value", "整体";
    SideBySide = "A / B", "A / B";
    FieldsAgree = "{count} fields are the same", "{count} 个字段相同";
    FirstDifferences = "First differences", "最早的差异";
    MoreDifferences = "and {count} more", "另有 {count} 项";
    OnlyIn = "only in {name}", "仅在{name}";
    OtherwiseIn = "different in {name}", "在{name}中不同";
    NetworkAsAWhole = "network", "网络";

    // Theory to play.
    Theory = "Theory to play", "可以玩的理论";
    OpenTheory = "Play with theory", "玩转理论";
    Laboratory = "Laboratory", "实验室";
    ToAchieve = "To do", "目标";
    Done = "done", "已完成";
    NotDone = "not yet", "未完成";
    Score = "Score", "得分";
    RunPicture = "Picture of the cluster: {title}", "集群图：{title}";
    OpenInLab = "Open in the laboratory", "在实验室中打开";
    ChooseNodes = "Choose nodes, here or in a picture. What you do is done in every run.", "在此或在图中选择节点。所做的操作对每个运行都生效。";
    NodesChosen = "Nodes", "节点";
    AllRuns = "In every run", "对每个运行";
    MessagesTake = "A message takes", "消息耗时";
    DrawnSoFar = "{drawn} of {all} seeds drawn", "已抽取 {drawn}/{all} 个种子";
    Deliver = "Deliver a message", "送达一条消息";
    ClientsAsk = "Chosen clients", "所选客户端";
    DoToChosen = "Chosen nodes", "所选节点";
    Explains = "explains it", "可解释";
    ExplainsNot = "cannot explain it", "不能解释";
    NobodyKnows = "unknown", "未知";
    StillUnknown = "Looking ahead…", "正在向前搜索……";
    IsDecided = "Decided: {value}", "已决定：{value}";
    Either = "{values}: either can still be decided", "{values}：两者都还可能被决定";
    OnlyOne = "{values}: nothing else can be decided any more", "{values}：不再可能决定别的值";
    OnlySoFar = "{values}: nothing else within the next round", "{values}：下一轮之内没有别的可能";
    Hinted = "hint", "提示";
    TooLate = "{count} more messages arrive too late to matter.", "另有 {count} 条消息来得太迟，已无作用。";
    LookedAt = "{count} configurations checked", "已查看 {count} 个格局";
    WhyItIsSo = "Why it is so", "为什么如此";
    StartAgain = "From the start", "从头开始";

    // What can be done with things.
    Crash = "Crash", "崩溃";
    Restart = "Restart", "重启";
    PauseNode = "Pause", "暂停";
    Resume = "Resume", "继续";
    TimeOut = "Time out now", "立即超时";
    SendRequest = "Send a request…", "发送请求……";
    CutOff = "Cut off", "隔离";
    SkewClock = "Skew clock…", "调偏时钟……";
    SlowDisk = "Slow disk…", "减慢磁盘……";
    LoseDisk = "Lose the disk", "丢失磁盘";
    TurnHonest = "Make it honest again", "恢复诚实";
    TurnSilent = "Lie: stay silent", "说谎：沉默";
    TurnEquivocating = "Lie: tell some peers something else", "说谎：对不同节点说法不同";
    TurnReplaying = "Lie: repeat old messages", "说谎：重放旧消息";
    TurnCorrupting = "Lie: alter messages", "说谎：篡改消息";
    TurnDeceiving = "Lie: deceive clients", "说谎：欺骗客户端";
    CutTowards = "Cut towards {to}", "切断到 {to}";
    CutBoth = "Cut both ways", "双向切断";
    MendBoth = "Mend both ways", "双向修复";
    MendTowards = "Mend towards {to}", "修复到 {to}";
    SlowTowards = "Slow towards {to}…", "减慢到 {to}……";
    LoseTowards = "Lose towards {to}…", "丢包到 {to}……";
    UsualTowards = "As usual towards {to}", "恢复到 {to} 的常态";
    SlowIt = "Slow this link", "减慢此链路";
    LoseIt = "Lose messages on this link", "此链路丢包";
    DropIt = "Drop", "丢弃";
    DuplicateIt = "Duplicate", "复制";
    DeliverIt = "Deliver now", "立即送达";
    DamageIt = "Damage", "损坏";
    DelayIt = "Delay…", "延迟……";
    DoIt = "Do it", "执行";
    FieldOffset = "Set forward or back by", "向前或向后拨";
    FieldDrift = "Then runs too fast by", "之后走快";
    FieldDisk = "A write takes", "写入耗时";
    FieldLies = "It reports writes as durable too early", "在持久化之前就声称完成";
    FieldOp = "Operation", "操作";
    FieldLatency = "A message takes", "消息耗时";
    FieldLoss = "Share that is lost", "丢失比例";
    FieldDelay = "It takes longer by", "额外延迟";

    // What happened.
    EventBoot = "{node} starts", "{node} 启动";
    EventDurable = "a write of {node} is durable", "{node} 的一次写入已持久";
    EventTimer = "{node}: timer {timer} expires", "{node}：定时器 {timer} 到期";
    EventDeliver = "{node} receives {message} from {from}", "{node} 收到来自 {from} 的 {message}";
    Writes = "{node} writes {key} = {value}", "{node} 写入 {key} = {value}";
    Reads = "{node} reads {key}", "{node} 读取 {key}";
    Deletes = "{node} deletes {key}", "{node} 删除 {key}";
    Asked = "{node} receives a request: {op}", "{node} 收到请求：{op}";

    // Why.
    WhyButton = "why?", "为什么？";
    WhyAsk = "Why is {field} what it is?", "{field} 为什么是这个值？";
    WhyLeads = "Why is {node} the {role}?", "{node} 为什么是{role}？";
    NextScenario = "Next: {title}", "下一个：{title}";
    WhyField = "Why {node} has this {field}", "{node} 的 {field} 为什么是这样";
    WhyViolated = "Why {name} does not hold", "{name} 为什么不成立";
    WhyPutAway = "Close this question", "收起这个问题";
    WhySearching = "Looking for the event that wrote it…", "正在寻找写入者……";
    WhyNeverWritten = "No event has written it: it does not exist.", "没有事件写过它：它不存在。";
    WhyFurther = "Further back", "继续向前追溯";
    WhySent = "sent the {message} that {event} received", "发送了 {event} 收到的 {message}";
    WhyArmed = "started the timer that expired in {event}", "设置了在 {event} 到期的定时器";
    WhyStored = "wrote what was durable in {event}", "写入了在 {event} 持久化的内容";
    WhyNeeded = "What caused it", "它的原因";
    WhyLooking = "Looking for what caused it…", "正在寻找它的原因……";
    WhyNothing = "Starting the nodes is enough: of {of} events {count} are needed.", "节点启动就已足够：{of} 个事件中需要 {count} 个。";
    WhyCount = "{count} of {of} events are enough to cause it, and none of them can be left out.", "{of} 个事件中的 {count} 个足以导致它，且一个也不能少。";
    WhyShort = "{count} of {of} events are enough to cause it", "{of} 个事件中的 {count} 个足以导致它";
    WhyCountMore = "{count} of {of} events are enough to cause it; perhaps some of them can be left out.", "{of} 个事件中的 {count} 个足以导致它；其中一些或许可以去掉。";
    WhyNoEvents = "No set of events is enough: the cause is timing, or a message that never arrived.", "没有哪组事件足以导致它：原因是时机，或一条从未到达的消息。";
    WhySteps = "Step through these events", "逐个查看这些事件";
    WhyBefore = "The one before", "上一个";
    WhyAfter = "The next one", "下一个";
    WhyPlace = "{count} of {of}", "第 {count} 个，共 {of} 个";
    WhyDeadlock = "Why the run ends in a deadlock", "运行为什么以死锁告终";
    WhyDecisive = "The decisive step", "决定性的一步";
    WhyEvidence = "The evidence", "证据";
    WhyChance = "The chance of failure", "失败的概率";
    WhyFutures = "From each point, the run was played on with other random draws and no more faults.", "从每个点起，用不同的随机数继续运行，且不再加入故障。";
    WhyUntold = "{count} steps are left out of this list. The diagram shows them.", "此列表略去了 {count} 步。图中显示了全部。";
    WhyDiffering = "These are the values when only the needed events happen. In the whole run some differ, first at {event}.", "这些是只发生必要事件时的值。在完整的运行中有些值不同，最早在 {event}。";
    WhyUnexplained = "The page could not explain this run. Copy its link and give it to the command “netsplit why”.", "页面无法解释此运行。请复制链接，交给命令“netsplit why”。";
    WhyShow = "Show why", "说明原因";
    ChangedMore = "and {count} more", "另有 {count} 项";

    // Searching other runs.
    OpenHunt = "Search for a run that breaks a promise", "搜索违背承诺的运行";
    TryToBreak = "Try to break it", "试着破坏它";
    OtherRuns = "Other runs", "其他运行";
    HuntHow = "Play other runs of this scenario, with crashes, losses, delays, partitions and wrong clocks, until the condition is true. Without a condition, any broken promise of the protocol counts.", "播放此场景的其他运行，加入崩溃、丢失、延迟、分区和错误的时钟，直到条件成立。没有条件时，协议的任何承诺被违背都算。";
    HuntStart = "Search other runs", "搜索其他运行";
    LookingFor = "Looking for", "正在查找";
    AnyBrokenPromise = "any broken promise", "任何被违背的承诺";
    HuntDone = "{runs} runs with {events} events in {time} ({rate} runs a second). They reached {reached} different situations.", "{time} 内 {runs} 次运行（每秒 {rate} 次），共 {events} 个事件，到达 {reached} 种不同的情形。";
    HuntLimits = "Limits of the search", "搜索的限制";
    HuntTime = "Stop after", "搜索时长";
    HuntBudget = "“Search other runs” adds at most this many faults to each run:", "“搜索其他运行”在每次运行中最多加入这么多故障：";
    HuntComma = ", ", "、";
    Tolerates = "The scenario says what its protocol tolerates, and “Search other runs” keeps to it:", "场景声明了协议的容忍范围，“搜索其他运行”不会超出：";
    ToleratesFaults = "Only these faults: {kinds}", "只有这些故障：{kinds}";
    ToleratesAtMost = "{kind} (at most {count})", "{kind}（最多 {count} 次）";
    ToleratesNoFaults = "No faults", "没有故障";
    ToleratesDown = "Nodes down or paused at once: at most {count}", "同时宕机或暂停的节点：最多 {count} 个";
    ToleratesReliable = "Nodes that never fail: {names}", "从不发生故障的节点：{names}";
    ToleratesClocks = "Clocks drift by at most {drift} ppm, and jump by at most {time}", "时钟漂移最多 {drift} ppm，跳变最多 {time}";
    ToleratesRequests = "Least time between two {name} requests: {time}", "两次 {name} 请求的最短间隔：{time}";
    ToleratesDelay = "Longest delay of a message: {time}", "消息的最长延迟：{time}";
    HuntNoLimit = "no limit", "不限";
    HuntNothing = "Nothing found so far. Other runs may still break a promise.", "目前没有发现。其他运行仍可能违背承诺。";
    HuntWithoutVerdict = "Runs that ended without a verdict: {count}.", "没有得出结论就结束的运行：{count} 次。";
    HuntFirstReason = "The first:", "第一次的原因：";
    HuntAllRan = "Every line of the protocol ran.", "协议的每一行都执行过。";
    HuntNeverRan = "Lines that never ran: {lines}", "从未执行的行：{lines}";
    HuntNeverRanOrTaken = "Lines that never ran: {lines}. Branches never taken: {branches}", "从未执行的行：{lines}；从未走过的分支：{branches}";
    HuntShrinking = "shrinking: {count} events", "正在缩减：{count} 个事件";
    HuntFinds = "Runs that were found", "找到的运行";
    HuntEvents = "{count} events", "{count} 个事件";
    HuntFailed = "The search stopped. {reason}", "搜索已停止。{reason}";
    ExploreStart = "Try every order of events", "尝试所有事件顺序";
    ExploreLimits = "“Try every order of events” allows at most:", "“尝试所有事件顺序”最多允许：";
    ExploreRequests = "client requests", "客户端请求";
    ExploreTimeouts = "timeouts", "超时";
    ExploreCrashes = "crashes with a restart", "崩溃后重启";
    ExploredSome = "Nothing found in the first {states} states ({rate} a second). All orders are checked up to step {depth}.", "前 {states} 个状态中没有发现（每秒 {rate} 个）。第 {depth} 步以内的所有顺序均已检查。";
    ExploredAll = "Nothing found in all {states} states.", "全部 {states} 个状态中都没有发现。";
    ExploredFull = "Nothing found in the first {states} states, and there is no memory for more. All orders are checked up to step {depth}. Try fewer nodes or lower limits.", "前 {states} 个状态中没有发现，内存已容不下更多状态。第 {depth} 步以内的所有顺序均已检查。请减少节点或降低限制。";
    ExploredViolated = "{invariant} can be violated at step {step}, and no sooner.", "{invariant} 最早可在第 {step} 步被违反。";
    ExploreWithin = "Limits: requests {requests}, timeouts {timeouts}, crashes {crashes}. Messages may be reordered, duplicated or lost. Clocks stand still.", "限制：请求 {requests}，超时 {timeouts}，崩溃 {crashes}。消息可以按任意顺序到达、重复到达或永不到达。时钟静止。";
    ExploredViolatedAtStart = "{invariant} is violated as soon as the nodes have started.", "节点一启动，{invariant} 就被违反。";
    ExploreNoPromise = "No promise of this script can be checked here, only that it makes no mistake. Use “Search other runs”.", "这里无法检查此脚本的任何承诺，只能检查它是否出错。请使用“搜索其他运行”。";
    ExploreChecked = "Checked: {names}", "已检查：{names}";
    ExploreUnchecked = "Not checked: {names}", "未检查：{names}";
    ExploreModels = "Not checked: whether what clients see is {names}", "未检查：客户端所见是否满足 {names}";
    ExploreUntolerated = "Tried beyond what the scenario tolerates: {names}", "超出场景容忍范围的尝试：{names}";
    ExploreGambled = "Some random choices have so many results that not all were tried.", "有些随机选择的结果太多，没有全部尝试。";
    ExploreNoInvariants = "The invariants of this protocol need more than the nodes' states. Use “Search other runs”.", "此协议的不变式不能只凭节点状态检查。请使用“搜索其他运行”。";
    ExploreTooLarge = "With more than {nodes} nodes, there are too many orders to try. Use “Search other runs”.", "节点超过 {nodes} 个时，事件顺序太多。请使用“搜索其他运行”。";
    NoWorker = "This browser cannot search: it did not start a worker.", "此浏览器无法搜索：没有启动工作线程。";
    FoundInvariant = "{subject} is violated", "{subject} 被违反";
    FoundConsistency = "What clients saw is not {subject}", "客户端所见不满足 {subject}";
    FoundExpectation = "This does not hold: {subject}", "这一点不成立：{subject}";
    FoundCondition = "{subject}", "{subject}";

    // Finding.
    Find = "Find", "查找";
    OpenFinder = "Find: run until, break points, patterns", "查找：运行到、断点、模式";
    RunUntil = "Run until", "运行到";
    BackTo = "Back to", "回到";
    KeepBreak = "Break point", "设为断点";
    Condition = "Condition", "条件";
    ConditionHint = "any node.role == leader", "any node.role == leader";
    ConditionHow = "A condition about state matches when it becomes true. A condition about events (event, line, lamport) matches every such event.", "状态条件在变为真处匹配；事件条件（event、line、lamport）在每个这样的事件处匹配。";
    TryCondition = "Try", "试试";
    CaretAt = "At character {place}: ", "第 {place} 个字符：";
    FoundAt = "Found at {event}, {time}", "在 {event} 找到，{time}";
    NotFoundUpTo = "Not found up to {time}", "直到 {time} 都没有";
    NotFoundBefore = "Not found before this moment", "此刻之前没有";
    Pursuing = "Looking, at event {event}…", "查找中，到事件 {event}……";
    GiveUp = "Stop", "停止";
    BreakPoints = "Break points", "断点";
    NoBreaks = "None yet. A break point stops the run whenever its condition matches while it plays.", "还没有。播放时条件一匹配，断点就会让运行停下。";
    RemoveBreak = "Remove the break point {condition}", "移除断点 {condition}";
    StoppedBy = "Stopped by the break point {condition}", "被断点停下：{condition}";
    BreaksOn = "{count} break points are on", "{count} 个断点已启用";
    Patterns = "Patterns of messages", "消息模式";
    PatternBroadcast = "Broadcast", "广播";
    PatternBroadcastHow = "One event sends messages of one type to at least this many other nodes.", "一个事件向至少这么多其他节点发送同一类型的消息。";
    PatternExchange = "Request and response", "请求与响应";
    PatternExchangeHow = "A message, and the first message back to its sender that its arrival caused.", "一条消息，以及由其到达引发的、第一条发回给发送者的消息。";
    PatternChain = "Chain", "链";
    PatternChainHow = "This many messages in a row, each caused by the arrival of the previous one.", "这么多条消息，每条都由收到前一条的事件发出。";
    PatternOvertaking = "Overtaking", "超越";
    PatternOvertakingHow = "A message, and a later one on the same link that arrives before it.", "一条消息，以及同一方向上后发先至的另一条。";
    PatternGathering = "Gathering", "汇集";
    PatternGatheringHow = "This many other nodes answer what one event sent them.", "这么多其他节点立即回应同一事件发给它们的消息。";
    PatternAgain = "Lost and sent again", "丢失后重发";
    PatternAgainHow = "A lost message, and the next one of its type on the same link.", "一条丢失的消息，以及同一方向上同一类型的下一条。";
    Pattern = "Pattern", "模式";
    HowMany = "How many", "多少";
    OfType = "Type", "类型";
    AnyType = "any type", "任何类型";
    Look = "Look", "查找";
    NextMatch = "Next", "下一个";
    PreviousMatch = "Previous", "上一个";
    MatchOf = "{place} of {count}", "第 {place} 个，共 {count} 个";
    NoMatches = "No match in the part that was played. Continue, or choose another pattern.", "已播放的部分中没有。请继续播放，或选择其他模式。";
    Matches = "Matches", "匹配";
    AtLine = "Actions for this line", "可对这一行做什么";

    // Showing a run to others.
    Present = "Present: large, for a room", "演示：大字显示，适合教室";
    Onward = "Go on, with a clicker", "翻页笔：继续";
    Backward = "Go back, with a clicker", "翻页笔：返回";
    CopyEmbed = "Copy the code to embed this run", "复制嵌入代码";
    EmbedCopied = "Copied. Paste it into your page.", "已复制。请粘贴到你的网页中。";

    // The first visit.
    WelcomeWhat = "Netsplit runs distributed systems in your browser, so that you can break them.", "Netsplit 在浏览器里运行分布式系统，让你亲手制造故障。";
    WelcomeRaft = "These five servers use Raft to keep the same data, even if two of them fail. They elect a leader, which copies each write to the others.", "这五台服务器用 Raft 保存同样的数据，即使其中两台出了故障也不怕。它们选出一个领导者，由它把每次写入复制给其他服务器。";
    WelcomeActed = "Now watch the others. Below, each line is a node, and each arrow is a message.", "看看其他节点会怎么做。下方每条线是一个节点，每个箭头是一条消息。";
    FirstLesson = "Start the first lesson", "开始第一课";
    WholeLaboratory = "Show everything", "显示全部";

    // Lessons.
    Lessons = "Lessons", "课程";
    Lesson = "Lesson", "课程";
    Loading = "Loading…", "正在加载…";
    TryAgain = "Try again", "重试";
    LessonUnreachable = "The lessons cannot be loaded. Check your connection.", "无法加载课程。请检查网络连接。";
    NoScenario = "There is no scenario called \"{name}\". The gallery lists all of them.", "没有名为“{name}”的场景。场景库列出了全部场景。";
    MisspeltScenario = "There is no scenario called \"{name}\". Did you mean {meant}?", "没有名为“{name}”的场景。您是指 {meant} 吗？";
    NoLesson = "There is no lesson called \"{name}\". There are: {known}.", "没有名为“{name}”的课程。现有：{known}。";
    Minutes = "{count} min", "{count} 分钟";
    AfterLesson = "after {numbers}", "先学第 {numbers} 课";
    Taken = "Done", "完成";
    LeaveLesson = "Leave the lesson", "离开课程";
    StepOf = "Step {place} of {count}", "第 {place} 步，共 {count} 步";
    NextStep = "Continue", "继续";
    StepBefore = "Back", "上一步";
    StepAgain = "Start this step again", "重新开始这一步";
    PlayRun = "Play", "播放";
    PauseRun = "Pause", "暂停";
    ActHow = "Click the picture, or the button below it.", "点击图中的节点，或图下方的按钮。";
    ShowMe = "Do it for me", "替我做";
    PickAgain = "Pick again", "重新选择";
    YourGuess = "Your prediction: {answer}", "你的预测：{answer}";
    GuessRight = "You were right: {answer}", "你说对了：{answer}";
    GuessWrong = "Not this time. The answer is: {answer}", "这次不对。答案是：{answer}";
    Detour = "{what}. The lesson did not ask for this, so it may turn out differently.", "{what}。课程没有要求这样做，因此结果可能不同。";
    StepOverdue = "This step usually ends much sooner. In this run it may never end.", "这一步通常早就结束了。在这次运行中，它可能永远不会结束。";
    SkipStep = "Skip this step", "跳过这一步";
    NextLesson = "Next lesson", "下一课";
    AllLessons = "All lessons", "全部课程";
    Explore = "Explore this run freely", "自由探索这次运行";

    // Protocols that people write.
    WriteProtocol = "Write your own protocol", "编写自己的协议";
    Script = "Script", "脚本";
    ScriptHow = "Changes run as soon as you pause. The tab \"Protocol\" explains the language.", "停止输入后，修改立即生效。“协议”标签页介绍这门语言。";
    ScriptRuns = "The script runs.", "脚本正在运行。";
    OtherScriptRuns = "The run shows another version of the script.", "当前运行的是脚本的另一个版本。";
    RunEdit = "Run this version", "运行此版本";
    OtherVersions = "Other versions ({count})", "其他版本（{count}）";
    NoOtherVersions = "No other versions yet", "还没有其他版本";
    YourText = "Your text of {time}", "你在 {time} 写的文本";
    OriginalText = "The original", "原始版本";
    LineCount = "lines: {count}", "{count} 行";
    DraftNotStored = "This browser cannot store your text. Copy it to a file before you leave the page.", "此浏览器无法保存你的文本。离开页面前，请把它复制到文件中。";
    LineNumber = "Line {line}", "第 {line} 行";
    Completions = "Names that begin like this", "以此开头的名称";
    CompleteHow = "Tab takes the first", "按 Tab 选用第一个";
    LeaveEditor = "To leave: Esc, then Tab", "离开：先按 Esc，再按 Tab";
    EditorKeys = "Tab and Shift+Tab indent. Ctrl+/ comments lines out and in. Ctrl+F searches. F2 gives the editor the whole window.", "Tab 和 Shift+Tab 调整缩进。Ctrl+/ 添加或取消注释。Ctrl+F 搜索。F2 让编辑器占满窗口。";
    FillEditor = "Editor in the whole window", "编辑器占满窗口";
    ShowAllPanels = "Show the other panels again", "重新显示其他面板";
    EditProtocol = "Edit this protocol", "编辑此协议";
    EditProtocolHow = "You get a copy, with the same run.", "你将得到一份副本，运行保持不变。";
    ScriptSettings = "Settings", "设置";
    ScriptSettingsHow = "Change one, and the run starts again.", "修改任意一项，运行将重新开始。";
    BackToDefault = "Back to {value}", "恢复为 {value}";
    Overridden = "Set in the tab \"Rules\": {list}", "在“规则”标签页中已设置：{list}";
    Printed = "Printed", "输出";
    PrintedAt = "{node} printed at {time}", "{node} 在 {time} 输出";
    EditorDivider = "Divider between editor and cluster", "编辑器与集群之间的分隔条";
    SearchScript = "Search the script", "搜索脚本";
    MatchOfAll = "{number} of {all}", "{number} / {all}";
    UndoTyping = "Undo", "撤销";
    RedoTyping = "Redo", "重做";
    OpenScript = "Open a script or a scenario file", "打开脚本或场景文件";
    SaveScript = "Save the script as a file", "把脚本保存为文件";
    FileNotText = "{name} is not text in UTF-8 or UTF-16. Save it as UTF-8 and open it again.", "{name} 不是 UTF-8 或 UTF-16 文本。请另存为 UTF-8 后再打开。";
    ScenarioFileOpened = "That was a scenario file, and it runs now. The browser's Back returns to your script.", "这是一个场景文件，已开始运行。用浏览器的“后退”可回到你的脚本。";
    ExerciseLevels = "Levels: what may go wrong", "难度：可能发生的故障";
    NoFaults = "nothing goes wrong", "没有故障";
    Comma = ", ", "、";
    Passed = "passed", "已通过";
    NotPassed = "not passed", "未通过";
    Examine = "Check my solution", "检验我的解答";
    Examining = "Level {level}: {share} %", "第 {level} 级：{share}%";
    SolutionFails = "Level {level} is not passed. This does not hold: {subject}", "第 {level} 级未通过。以下不成立：{subject}";
    ShowFailure = "Show the run ({count} events)", "查看这次运行（{count} 个事件）";
    AllPassed = "All levels are passed.", "已通过全部级别。";
    EditedSinceCheck = "You have changed the script since this check.", "这次检验之后，你又修改了脚本。";
    BestSoFar = "Your best check so far passed {count} of {all} levels.", "你目前的最好成绩：通过 {all} 级中的 {count} 级。";
    ShowSolution = "Show a solution", "查看参考解答";
    SolutionUnreachable = "The solution cannot be loaded. Check your connection.", "无法加载参考解答。请检查网络连接。";
    KindCrash = "crashes", "崩溃";
    KindPause = "paused nodes", "节点暂停";
    KindPartition = "partitions", "网络分区";
    KindCut = "cut links", "链路中断";
    KindSlow = "slow links", "链路变慢";
    KindLate = "late messages", "消息迟到";
    KindLost = "lost messages", "消息丢失";
    KindTwice = "repeated messages", "消息重复";
    KindClock = "wrong clocks", "时钟偏差";
    KindDisk = "slow disks", "磁盘缓慢";
    KindWipe = "lost disks", "磁盘丢失";
    KindEarly = "early timeouts", "提前超时";
    KindLiar = "lying nodes", "说谎的节点";
    KindOther = "other faults", "其他故障";

    // Gallery and help.
    GalleryTitle = "Gallery", "场景库";
    Scenarios = "Scenarios", "场景";
    ScenarioFile = "Scenario file", "场景文件";
    FileHow = "This is the current run as a scenario file. Change it, paste another, or drop a file here.", "这是当前运行的场景文件。可以修改、粘贴，或把文件拖到这里。";
    ChooseFile = "Choose a file", "选择文件";
    FileTooLarge = "{name}: {size} bytes. At most {most} are read.", "{name}：{size} 字节。最多读取 {most} 字节。";
    FileUnreadable = "{name} cannot be read.", "无法读取 {name}。";
    LineColumn = "Line {line}, column {column}", "第 {line} 行第 {column} 列";
    RunProgram = "Run your own program", "运行你自己的程序";
    ProgramTab = "Program", "程序";
    RunIt = "Run it", "运行";
    HelpWhat = "Netsplit runs real protocol code on a simulated network. The same scenario, seed and interventions give the same run on every machine, event for event. The address of this page always contains the current run.", "Netsplit 在模拟网络上运行真实的协议代码。相同的场景、种子和干预在任何机器上都得到逐位相同的运行；本页地址始终包含当前的运行。";
    HelpHow = "Click a node, a message in transit or a link, and choose what happens to it. Step back, try something else, and send the link to somebody who should see it.", "点击节点、在途消息或链路，选择要发生的事。可以后退、另试一次，并把链接发给别人。";
    HelpVersion = "Netsplit version {version}", "Netsplit 版本 {version}";
    Keys = "Keys", "快捷键";
    Pointer = "Pointer", "指针";
    HelpPointer = "Drag nodes to arrange them. Shift-click gathers nodes, which can then be cut off together. In the diagram, drag to pan, turn the wheel to zoom, and click an event to go there.", "拖动节点可重新排列。按住 Shift 点击可选取多个节点并一起隔离。在时空图中拖动可平移，滚轮可缩放，点击事件可前往该时刻。";
}

#[cfg(test)]
mod tests {
    use super::*;

    fn gaps(text: &str) -> Vec<&str> {
        let mut gaps: Vec<&str> = text.split('{').skip(1).filter_map(|rest| rest.split('}').next()).collect();
        gaps.sort_unstable();
        gaps
    }

    #[test]
    fn every_text_has_the_same_gaps_in_every_language() {
        for word in Word::ALL {
            let Words { en, zh } = word.both();
            assert!(!en.is_empty() && !zh.is_empty(), "{word:?}");
            assert_eq!(gaps(en), gaps(zh), "{word:?}");
        }
    }
}
