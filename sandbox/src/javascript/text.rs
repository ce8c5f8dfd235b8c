//! Text as JavaScript sees it, where that differs from Rust. Digests depend on these details.

/// What `trim` removes and `\s` matches.
pub fn is_space(character: char) -> bool {
    character == '\u{feff}' || (character.is_whitespace() && character != '\u{85}')
}

/// The `length` of a string, which counts UTF-16 code units.
pub fn length(text: &str) -> usize {
    if text.is_ascii() { text.len() } else { text.encode_utf16().count() }
}

/// The whole characters among the first `units` UTF-16 code units.
pub fn start(text: &str, units: usize) -> String {
    let mut taken = 0;
    let fits = |character: &char| {
        taken += character.len_utf16();
        taken <= units
    };
    text.chars().take_while(fits).collect()
}

/// The result of `String(value)`.
pub fn number(value: f64) -> String {
    match value.abs() {
        0.0 => "0".to_string(),
        f64::INFINITY => value.to_string().replace("inf", "Infinity"),
        1e21.. => format!("{value:e}").replace('e', "e+"),
        ..1e-6 => format!("{value:e}"),
        _ => value.to_string(),
    }
}
