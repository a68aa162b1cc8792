//! The numbered pseudo-code of PBFT.

netsplit_common::lines! {
    /// A rule of a replica or a client.
    pub enum Line, LINES;

    "Client" | "客户端" {
        Ask 4:
            "Sign your request with a new time stamp, and send it to the replica that you believe is the primary."
            | "用独有的时间戳签署请求，发给所知的主节点。"
            => "{node} sends its request to the primary"
            | "{node} 把请求发给主节点";
        AskAll 5:
            "If f + 1 equal replies do not arrive in time, send the request to all replicas."
            | "未及时收到 f + 1 个相同响应：把请求发给所有副本。"
            => "{node} does not have f + 1 equal replies, and asks all replicas"
            | "{node} 没有可信的响应，询问所有副本";
        Believe 9:
            "When f + 1 replicas send the same reply, accept it: one of them is correct."
            | "f + 1 个副本响应相同：其中必有一个正确，即为结果。"
            => "{node} has the same reply from f + 1 replicas and accepts it"
            | "{node} 从 f + 1 个副本得到相同响应，予以采信";
    }

    "Normal case" | "正常情况" {
        PrePrepare 8:
            "Primary: give a request the next number, up to the high water mark, and send all replicas a pre-prepare."
            | "主节点：给请求下一个序号，不超过高水位，告知所有副本：pre-prepare。"
            => "{node} gives the request its number"
            | "{node} 给请求分配序号";
        WrongDigest 9:
            "If the request does not match the signed digest, reject it."
            | "请求与所签摘要不符：不予接受。"
            => "{node} rejects the message from {from}: request and digest do not match"
            | "{node} 拒绝 {from} 的消息：摘要与请求不符";
        Prepare 6:
            "Backup: if this is the first request for the number in this view, signed by the primary and between the water marks, accept it. Send all replicas a prepare."
            | "备份：本视图中该序号的第一个请求，由主节点签署且在水位之间：接受，并告知所有副本：prepare。"
            => "{node} accepts the number from the primary"
            | "{node} 接受主节点给出的序号";
        Commit 7:
            "When the primary and 2f backups agree, the request is prepared. Send all replicas a commit."
            | "主节点与 2f 个备份说法相同：已准备。告知所有副本：commit。"
            => "{node} has a quorum that agrees: the request is prepared"
            | "{node} 从 Quorum 得到相同说法：请求已准备";
        Execute 8:
            "When 2f + 1 replicas have sent a commit and all earlier requests are executed, execute the request and reply to the client."
            | "2f + 1 个副本已 commit，且此前全部执行：执行请求并响应客户端。"
            => "{node} executes the next request and replies"
            | "{node} 执行下一个请求并响应";
        ReplyAgain 3:
            "If you have already executed the client's latest request, repeat the reply."
            | "客户端最近的请求已执行：再次响应。"
            => "{node} has already executed this request and repeats its reply"
            | "{node} 已执行过，再次响应";
        Relay 3:
            "Backup: if a client sends you a request, forward it to the primary and wait until it is executed."
            | "备份：客户端来询问：把请求转给主节点，并等待其执行。"
            => "{node} forwards the request to the primary"
            | "{node} 把请求转给主节点";
    }

    "Checkpoints" | "检查点" {
        Checkpoint 4:
            "After a fixed number of requests, send all replicas the digest of your state."
            | "已执行一定数量的请求：告知所有副本自己状态的摘要。"
            => "{node} makes a checkpoint"
            | "{node} 建立检查点";
        Stable 5:
            "When 2f + 1 replicas have the same state, the checkpoint is stable. Delete the log before it, and move the water marks."
            | "2f + 1 个副本状态相同：检查点稳定。丢弃此前的记录，移动水位。"
            => "{node} has a stable checkpoint and deletes the log before it"
            | "{node} 的检查点稳定，丢弃此前的记录";
        Fetch 6:
            "If a checkpoint that you have not reached is stable, ask for its state."
            | "有尚未到达的稳定检查点：索取状态。"
            => "{node} was left behind and asks for the state"
            | "{node} 落后，索取状态";
        Install 7:
            "If a state matches the digest that a quorum has signed, take it over, whoever sent it."
            | "状态的摘要由 Quorum 签署：采用之，无论由谁发来。"
            => "{node} takes over the state from {from}"
            | "{node} 采用 {from} 发来的状态";
    }

    "View change" | "视图变更" {
        Suspect 8:
            "If a request is not executed in time, ask for the next view."
            | "请求未及时执行：要求进入下一视图。"
            => "{node} has waited {waited} for a request and suspects the primary"
            | "{node} 等待请求 {waited}，怀疑主节点";
        Join 7:
            "If f + 1 other replicas ask for later views, one of them is correct. Ask for the earliest of those views."
            | "f + 1 个副本要求更后的视图：其中必有一个正确。要求其中最早的视图。"
            => "{node} joins the replicas that ask for another primary"
            | "{node} 加入要求更换主节点者";
        ViewChange 6:
            "Tell all replicas which view you ask for. Add your last stable checkpoint and everything that you have prepared since, with the proofs."
            | "告知所有副本所要的视图、最近的稳定检查点及其证明，以及此后已准备的请求及其证明。"
            => "{node} asks for view {figure}"
            | "{node} 要求视图 {figure}";
        NextView 8:
            "If a quorum asks for this view and it does not begin, ask for the next one, and wait twice as long."
            | "Quorum 要求此视图而它未开始：要求下一视图，等待时间加倍。"
            => "{node} has waited {waited} for the view to begin, and asks for the next one"
            | "{node} 等待视图开始 {waited}，要求下一视图";
        NewView 10:
            "Primary of the new view: requests prepared in the latest view keep their numbers, and gaps get a null request. Send this to all replicas with the quorum's messages."
            | "Quorum 所要求的视图的主节点：在最近视图中已准备者保留序号，空缺填入空请求。连同 Quorum 的说法告知所有副本。"
            => "{node} begins view {figure} as its primary"
            | "{node} 作为主节点开始视图 {figure}";
        Enter 6:
            "If the new view follows from the quorum's messages, enter it and prepare all its requests."
            | "新视图与 Quorum 的说法相符：进入，并准备其中的全部请求。"
            => "{node} has checked the proofs and enters view {figure}"
            | "{node} 核对证明，进入视图 {figure}";
        FalseNewView 9:
            "If it does not follow from them, ignore it."
            | "新视图与之不符：忽略。"
            => "{node} rejects the new view from {from}: it does not follow from the proofs"
            | "{node} 不信 {from} 的新视图：与证明不符";
        AlreadyBegun 3:
            "If a replica asks for a view that has already begun, send it the message that began the view."
            | "有副本要求已开始的视图：出示其开始的消息。"
            => "{node} sends {from} the message that began the view"
            | "{node} 向 {from} 出示视图开始的消息";
    }

    "Retransmission" | "重传" {
        Status 4:
            "While you wait for a request or a view, tell all replicas your progress and what you lack."
            | "仍在等待某个请求或视图：告知所有副本自己的进度和所缺的消息。"
            => "{node} sends all replicas its progress"
            | "{node} 告知所有副本自己的进度";
        SayAgain 5:
            "If a replica lacks messages that you sent in this view, repeat them."
            | "有副本缺少你在本视图中发过的消息：重发。"
            => "{node} sends {from} the messages that it lacks"
            | "{node} 向 {from} 重发其所缺的消息";
        ShowStable 4:
            "If a replica's last stable checkpoint is older than yours, send it the proof of yours."
            | "有副本的稳定检查点比你的旧：把你的检查点证明发给它。"
            => "{node} proves to {from} that there is a later stable checkpoint"
            | "{node} 向 {from} 证明有更新的稳定检查点";
    }
}
