//! The lines and checks that a test has written itself. As in any scenario, each must be judged, or have
//! its effect, in some run. The lines that the harness generates need not.

use crate::{Harness, Tally};
use happens_before::check::Judgement;
use happens_before::declare::{CheckInfo, CheckKind};
use happens_before::run::{Claim, ClaimKind, ClaimStatus, Conclusion, Run};
use happens_before::world::Protocol;
use std::any::type_name;

impl<P: Protocol> Harness<P> {
    /// What a finished run has shown of the test's own lines.
    pub(crate) fn own_claims(&self, run: &Run) -> Vec<Claim> {
        let is_added =
            |text: &str| self.lines.iter().flat_map(|it| it.lines()).any(|it| it == text);
        let lines = run.text().lines().zip(&run.parsed().statements);
        let added = lines.filter(|(text, _)| is_added(text)).map(|(_, it)| it.kind.to_string());
        let added: Vec<String> = added.collect();
        let is_kept = self.has_kept_scenario();
        let own_checks = self.own_checks(run);
        let own = |claim: &Claim| {
            let (is_action, is_added) =
                (claim.kind == ClaimKind::Action, added.contains(&claim.name));
            match claim.status {
                ClaimStatus::Unknown if self.scenario.is_some() => Some(claim.clone()),
                _ if !claim.is_asked && !own_checks.contains(&&*claim.name) => None,
                // It was shrunk to show one bug, and without that bug its run may take another course.
                _ if is_kept => (!is_action && !is_added).then(|| claim.clone()),
                _ if self.scenario.is_some() => Some(claim.clone()),
                _ if is_action && !is_added && !claim.name.starts_with("chaos") => None,
                // A generated run may end just after an event, so other runs must decide the line.
                ClaimStatus::Unknown => {
                    let mut claim = claim.clone();
                    claim.status = ClaimStatus::NotJudged;
                    Some(claim)
                }
                _ => Some(claim.clone()),
            }
        };
        run.claims().iter().filter_map(own).collect()
    }

    /// The checks of a user's own protocol that say what they have examined, which the generated runs
    /// must exercise. A directed scenario
    /// need not, and every protocol has the checks of linearizability and of assertions by default.
    fn own_checks(&self, run: &Run) -> Vec<&'static str> {
        if self.scenario.is_some() || type_name::<P>().starts_with("happens_before_") {
            return Vec::new();
        }
        let off = run.switched_off();
        let is_own = |(index, check): &(u8, &CheckInfo)| {
            let judgement = run.world().last_judgement(*index);
            matches!(judgement, Judgement::Holds(_) | Judgement::NotJudged(_))
                && !matches!(check.kind(), CheckKind::Linearizability | CheckKind::Assertions)
                && off.iter().all(|it| it.plain != check.plain)
        };
        (0..).zip(P::DECLARATION.checks).filter(is_own).map(|(_, check)| check.plain).collect()
    }
}

/// The first of the test's lines that keeps it from passing, and why.
pub fn open(tally: &Tally) -> Option<(String, String)> {
    let Claim { name, reason, status, .. } =
        tally.lines().find(|it| it.conclusion() != Conclusion::Holds)?;
    let verdict = match status {
        ClaimStatus::Unknown => "This is unknown in some run",
        _ => "No run has judged this or carried it out",
    };
    Some((name, format!("{verdict}: {reason}.")))
}
