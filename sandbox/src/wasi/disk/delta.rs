//! Describes new bytes by what they share with old ones.
//!
//! Many programs rewrite a whole file to add one entry, and a run keeps every record in memory.
//! Records are part of the digest, so their encoding cannot be left to a library's version.

use base64::Engine;
use base64::engine::general_purpose::STANDARD_NO_PAD as BASE64;
use memchr::memmem;
use serde::{Deserialize, Serialize};

/// Fewer equal bytes are not worth a piece.
pub const MATCH_BYTES: usize = 64;
/// How far from its expected place a match is looked for.
const SEARCH_BYTES: usize = 4_096;

#[derive(Serialize, Deserialize)]
#[serde(untagged)]
pub enum Piece {
    /// The start and length of a part of the old bytes.
    Copy(usize, usize),
    /// New bytes, in Base64.
    Literal(String),
}

/// `expected` is the place in `old` that most likely corresponds to the start of `new`.
pub fn encode(old: &[u8], mut expected: usize, mut new: &[u8]) -> Vec<Piece> {
    let literal = |bytes: &[u8]| (!bytes.is_empty()).then(|| Piece::Literal(BASE64.encode(bytes)));
    let (mut pieces, mut skipped) = (Vec::new(), 0);
    while let Some(probe) = new.get(skipped..skipped + MATCH_BYTES) {
        let near = |place| find_near(old, place, probe);
        // The skipped bytes have either replaced old ones or been inserted.
        let Some(start) = near(expected + skipped).or_else(|| near(expected)) else {
            // The stride grows, so that unrelated bytes are passed over quickly.
            skipped += 16 + skipped / 4;
            continue;
        };
        let length = common_prefix(&old[start..], &new[skipped..]);
        pieces.extend(literal(&new[..skipped]));
        pieces.push(Piece::Copy(start, length));
        (new, expected, skipped) = (&new[skipped + length..], start + length, 0);
    }
    pieces.extend(literal(new));
    pieces
}

/// None if the pieces are malformed.
pub fn decode(old: &[u8], pieces: &[Piece]) -> Option<Vec<u8>> {
    let mut new = Vec::new();
    for piece in pieces {
        match piece {
            Piece::Copy(start, length) => new.extend_from_slice(old.get(*start..)?.get(..*length)?),
            Piece::Literal(text) => BASE64.decode_vec(text, &mut new).ok()?,
        }
    }
    Some(new)
}

/// The nearest match. The entries of a log look alike, so a distant one is often a coincidence.
fn find_near(old: &[u8], place: usize, probe: &[u8]) -> Option<usize> {
    let part = |start: usize, end: usize| &old[start.min(old.len())..end.min(old.len())];
    let first = place.saturating_sub(SEARCH_BYTES);
    let after = memmem::find(part(place, place + SEARCH_BYTES), probe).map(|it| place + it);
    let before = memmem::rfind(part(first, place + probe.len()), probe).map(|it| first + it);
    after.into_iter().chain(before).min_by_key(|start| start.abs_diff(place))
}

fn common_prefix(a: &[u8], b: &[u8]) -> usize {
    const BLOCK: usize = 256;
    let blocks = a.as_chunks::<BLOCK>().0.iter().zip(b.as_chunks::<BLOCK>().0);
    let start = BLOCK * blocks.take_while(|(a, b)| a == b).count();
    start + a[start..].iter().zip(&b[start..]).take_while(|(a, b)| a == b).count()
}
