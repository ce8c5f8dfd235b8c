//! Just enough JSON for the compact messages that these nodes get.

pub struct Message(String);

impl Message {
    /// Blocks until the next line arrives.
    pub fn read() -> Message {
        Message(std::io::stdin().lines().next().unwrap().unwrap())
    }

    /// The JSON text of a field that holds a number, a plain string or a flat array.
    pub fn get(&self, name: &str) -> &str {
        let (_, rest) = self.0.split_once(&format!("\"{name}\":")).expect(name);
        let end = match rest.as_bytes()[0] {
            b'[' => rest.find(']').unwrap() + 1,
            _ => rest.find([',', '}']).unwrap(),
        };
        &rest[..end]
    }

    pub fn kind(&self) -> &str {
        self.get("type").trim_matches('"')
    }

    /// Each additional field must start with a comma.
    pub fn reply(&self, fields: &str) {
        self.answer(&format!("{}_ok", self.kind()), fields);
    }

    pub fn refuse(&self, code: u8) {
        self.answer("error", &format!(r#","code":{code}"#));
    }

    fn answer(&self, kind: &str, fields: &str) {
        let fields = format!(r#","in_reply_to":{}{fields}"#, self.get("msg_id"));
        send(self.get("dest"), self.get("src"), kind, &fields);
    }
}

pub fn send(src: &str, dest: &str, kind: &str, fields: &str) {
    println!(r#"{{"src":{src},"dest":{dest},"body":{{"type":"{kind}"{fields}}}}}"#);
}
