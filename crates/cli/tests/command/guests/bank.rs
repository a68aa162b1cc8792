//! An account that pays other nodes. It takes the money only when they confirm it, so two payments can overdraw it.
//! The options `fixed`, `chatty` and `renamed` make other versions.

/// The text of a field that is a number or a plain string.
fn field<'a>(line: &'a str, name: &str) -> &'a str {
    let (_, rest) = line.split_once(&format!("\"{name}\":")).unwrap_or_default();
    rest.split([',', '}']).next().unwrap().trim_matches('"')
}

fn main() {
    let mut balance = 100;
    for line in std::io::stdin().lines().map(Result::unwrap) {
        let [src, me, kind, id, to] = ["src", "dest", "type", "msg_id", "to"].map(|name| field(&line, name));
        let amount: i32 = field(&line, "amount").parse().unwrap_or(0);
        let send = |to: &str, body: String| println!(r#"{{"src":"{me}","dest":"{to}","body":{{{body}}}}}"#);
        let reply = |more: &str| send(src, format!(r#""type":"{kind}_ok","in_reply_to":{id}{more}"#));
        match kind {
            "init" => reply(""),
            "echo" => reply(&format!(r#","echo":"{}""#, field(&line, "echo"))),
            "send" if amount <= balance => {
                if cfg!(chatty) {
                    send(to, r#""type":"hello""#.to_owned());
                }
                if cfg!(fixed) {
                    balance -= amount;
                }
                send(to, format!(r#""type":"credit","amount":{amount}"#));
                reply("");
            }
            "credit" => {
                balance += amount;
                send(src, format!(r#""type":"receipt","label":"for {amount}","bytes":"AAEC","amount":{amount}"#));
            }
            "receipt" if !cfg!(fixed) => balance -= amount,
            _ => {}
        }
        let name = if cfg!(renamed) { "money" } else { "balance" };
        let role = if me == "n2" { "head" } else { "branch" };
        let constants = r#""head":"n2","rate":0.5,"limit":300,"log":[{"term":1}]"#;
        eprintln!(r#"netsplit:state {{"{name}":{balance},"role":"{role}",{constants}}}"#);
    }
}
