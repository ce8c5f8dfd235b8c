//! Numbers, keywords and symbols. Numbers are equal as in Clojure: `1N` is `1` and `1.50` is `1.5`,
//! but an integer, a floating-point number and a decimal (`1.5M`) are never equal to each other.

use crate::value::Value;

/// Parses a token as nil, a boolean, a keyword, a number or a symbol.
pub fn atom(token: &str) -> Value {
    match token {
        "nil" => Value::Nil,
        "true" => Value::Bool(true),
        "false" => Value::Bool(false),
        _ => match token.strip_prefix(':') {
            Some(keyword) => Value::Keyword(keyword.to_string()),
            None => number(token).unwrap_or_else(|| Value::Symbol(token.to_string())),
        },
    }
}

/// Qualifies a key of a `#:namespace{...}` map with the namespace.
pub fn qualified(namespace: &str, key: Value) -> Value {
    let full = |name: String| match name.strip_prefix("_/") {
        Some(bare) => bare.to_string(),
        None if name.contains('/') => name,
        None => format!("{namespace}/{name}"),
    };
    match key {
        Value::Keyword(name) => Value::Keyword(full(name)),
        Value::Symbol(name) => Value::Symbol(full(name)),
        key => key,
    }
}

fn number(token: &str) -> Option<Value> {
    let unsigned = token.trim_prefix(['+', '-']);
    if !unsigned.starts_with(|it: char| it.is_ascii_digit()) {
        return None;
    }
    if unsigned.trim_suffix('N').bytes().all(|it| it.is_ascii_digit()) {
        return Some(Value::integer(token.trim_end_matches('N')));
    }
    let sign = if token.starts_with('-') { "-" } else { "" };
    if let Some(digits) = unsigned.strip_prefix("0x") {
        return i64::from_str_radix(&format!("{sign}{digits}"), 16).ok().map(Value::Int);
    }
    if let Some(digits) = unsigned.strip_suffix('M') {
        return decimal(sign, digits);
    }
    if let Some((numerator, denominator)) = unsigned.split_once('/') {
        return ratio(sign, numerator.parse().ok()?, denominator.parse().ok()?);
    }
    // Adding zero turns -0.0 into 0.0.
    token.parse::<f64>().ok().map(|number| Value::Number(format!("{:?}", number + 0.0)))
}

fn ratio(sign: &str, numerator: u128, denominator: u128) -> Option<Value> {
    let (mut divisor, mut rest) = (denominator, numerator.checked_rem(denominator)?);
    while rest != 0 {
        (divisor, rest) = (rest, divisor % rest);
    }
    Some(match (numerator / divisor, denominator / divisor) {
        (whole, 1) => Value::integer(&format!("{sign}{whole}")),
        (numerator, denominator) => Value::Number(format!("{sign}{numerator}/{denominator}")),
    })
}

/// Normalises an exact decimal by removing insignificant zeros.
fn decimal(sign: &str, text: &str) -> Option<Value> {
    let (mantissa, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let all = format!("{whole}{fraction}");
    if !all.bytes().all(|it| it.is_ascii_digit()) {
        return None;
    }
    let zeros = all.len() - all.trim_end_matches('0').len();
    let exponent = i64::from(exponent.parse::<i32>().ok()?) + zeros as i64 - fraction.len() as i64;
    let digits = all.trim_matches('0');
    let point = usize::try_from(digits.len() as i64 + exponent).unwrap_or(0);
    Some(Value::Number(match exponent {
        _ if digits.is_empty() => "0M".to_string(),
        0..=20 => format!("{sign}{digits}{}M", "0".repeat(exponent as usize)),
        ..0 if point > 0 => format!("{sign}{}.{}M", &digits[..point], &digits[point..]),
        _ => format!("{sign}{digits}E{exponent}M"),
    }))
}
