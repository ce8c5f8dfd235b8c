//! What the intruder can and cannot derive.

use crate::handshake::declare::Handshake;
use crate::handshake::intruder::Knowledge;
use crate::handshake::message::{Body, Content, Letter, Record};
use crate::handshake::symbols::{Certificate, Fresh, Proof, Side, Transcript};
use crate::handshake::{ALICE, BOB, MALLORY};

const A: Fresh = Fresh { owner: ALICE, number: 1 };
const B: Fresh = Fresh { owner: BOB, number: 1 };

fn after(bodies: &[Body]) -> Knowledge {
    let mut knowledge = Knowledge::default();
    bodies.iter().for_each(|&body| _ = knowledge.learn(body));
    knowledge
}

fn signed(certificate: Certificate, side: Side, transcript: Transcript) -> Body {
    Body::Signed { side, transcript, proof: Proof::new(certificate, side, transcript, true) }
}

#[test]
fn a_letter_for_somebody_else_can_only_be_copied() {
    let hello =
        |reader| Body::Sealed { reader, letter: Letter::Hello { nonce: A, initiator: ALICE } };
    assert!(!after(&[]).can_build(hello(BOB)));
    assert!(after(&[hello(BOB)]).can_build(hello(BOB)));
    assert!(!after(&[hello(BOB)]).can_build(hello(ALICE)));
    assert!(after(&[hello(MALLORY)]).can_build(hello(BOB)));
    assert!(after(&[hello(BOB), Body::Leak(BOB)]).can_build(hello(ALICE)));
    assert!(!after(&[hello(BOB), Body::Leak(ALICE)]).can_build(hello(ALICE)));
}

#[test]
fn a_signature_fits_one_transcript_and_two_shares_give_no_key() {
    let real = Transcript::new(Handshake::DiffieHellman, (ALICE, A), (BOB, B));
    let swapped = Transcript { second: Fresh::MALLORYS, ..real };
    let bobs = Certificate::issued(BOB, 1);
    let reply = signed(bobs, Side::Responder, real);
    let (known, leaked) = (after(&[reply]), after(&[reply, Body::Leak(BOB)]));

    assert!(known.can_build(reply));
    assert!(!known.can_build(signed(bobs, Side::Responder, swapped)));
    assert!(!known.can_build(signed(bobs, Side::Initiator, real)));
    assert!(known.can_build(signed(Certificate::forged(BOB), Side::Responder, swapped)));
    assert!(!known.can_build(signed(
        Certificate { key: MALLORY, ..bobs },
        Side::Responder,
        swapped
    )));
    assert!(leaked.can_build(signed(bobs, Side::Responder, swapped)));
    assert!(!leaked.can_build(signed(Certificate::issued(BOB, 2), Side::Responder, swapped)));
    assert!(known.has_key(swapped.key()) && !leaked.has_key(real.key()));
}

#[test]
fn without_the_key_a_record_can_be_copied_or_flipped_but_not_tagged_or_renumbered() {
    let key = Transcript::new(Handshake::DiffieHellman, (ALICE, A), (BOB, B)).key();
    let payment =
        |counter| Record::new(Some(key), ALICE, counter, Content::Payment(10)).tagged_if(true);
    let known = after(&[Body::Record(payment(1))]);
    let can_build = |record| known.can_build(Body::Record(record));
    assert!(can_build(payment(1)) && can_build(payment(1).flipped()));
    assert!(!payment(1).flipped().has_valid_tag());
    assert!(!can_build(payment(1).flipped().tagged_if(true)) && !can_build(payment(2)));
    assert_eq!(known.contents().count(), 0);
}

#[test]
fn a_password_cannot_be_guessed_even_in_clear() {
    let password = Content::Password { owner: ALICE, peer: BOB };
    let record = |counter| Body::Record(Record::new(None, ALICE, counter, password));
    assert!(!after(&[]).can_build(record(1)));
    assert!(after(&[record(0)]).can_build(record(1)));
}
