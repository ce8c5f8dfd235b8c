//! What an exhaustive search has judged of a scenario's claims.

use super::{Outcome, Search};
use crate::declare::Declaration;
use crate::explore::check_counts::is_about_a_check;
use crate::explore::sweep::NO_EXPECT;
use crate::language::{Kind, Scenario, check_called, check_index};
use crate::run::{Claim, ClaimKind, ClaimStatus, Claims, why_switched_off};

const ONLY_INVARIANTS: &str = "an exhaustive search judges only the protocol's invariants";
pub(super) const NO_CLIENTS: &str = "an exhaustive search runs no clients and stops the clocks";

/// The claims of a scenario after this search of it. `wanted` is the check that it was begun for.
/// A line that it cannot judge leaves the result unknown, unless it is an `expect` line and the search
/// `expects` nothing.
pub fn claims_of(
    search: &dyn Search,
    scenario: &Scenario,
    declaration: &'static Declaration,
    wanted: Option<&str>,
    expects: bool,
) -> Claims {
    let mut claims = Claims::default();
    for (index, check) in (0u8..).zip(declaration.checks) {
        let claim = |status| Claim::new(ClaimKind::Check, check.plain, status);
        claims.push(
            match (search.outcome(), why_switched_off(scenario, declaration, index.into())) {
                (Outcome::Violated(way), _) if way.check == index => claim(ClaimStatus::Violated),
                (_, Some(why)) => claim(ClaimStatus::NotJudged).because(why),
                _ if !search.can_judge(index) => claim(ClaimStatus::Skipped).because(NO_CLIENTS),
                (Outcome::Clean, _) => claim(ClaimStatus::Holds),
                _ => claim(ClaimStatus::Unknown).because("the search stopped early"),
            },
        );
    }
    let is_judged = |line: &Kind| {
        let check = line.check_name().and_then(|name| check_index(declaration, name));
        let is_on = |check| why_switched_off(scenario, declaration, check).is_none();
        is_about_a_check(line) && check.is_some_and(|it| is_on(it) && search.can_judge(it as u8))
    };
    for (_, line) in scenario.lines().filter(|(_, line)| !is_judged(line)) {
        let Some(claim) = Claim::skipped(line, ONLY_INVARIANTS) else { continue };
        claims.push(match claim.kind {
            ClaimKind::Goal => claim,
            ClaimKind::Expectation if !expects => claim.because(NO_EXPECT),
            _ => claim.asked(),
        });
    }
    if let Some(check) = wanted.and_then(|name| check_called(declaration, name)) {
        claims.ask_only_about(declaration.checks[check].plain);
    }
    claims
}
