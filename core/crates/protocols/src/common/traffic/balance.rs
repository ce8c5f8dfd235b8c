//! Load-balancing policies. The owner says which backends are eligible and how loaded it believes
//! them to be, and a [`Picker`] chooses one for each request.

use crate::kit::*;

choices! {
    /// How a backend is chosen for a request.
    pub enum Policy {
        RoundRobin = "round-robin",
        Random = "random",
        Weighted = "weighted",
        LeastOutstanding = "least-outstanding",
        TwoChoices = "two-choices",
    }
}

pub const fn policy() -> Parameter {
    let about = "How a balancer picks a server: in turn, at random, in turn by weight, the one \
                 with the fewest outstanding requests, or the less loaded of two random ones.";
    choice("policy", Policy::TABLE, about).live()
}

/// A backend that may get the next request.
#[derive(Clone, Copy, Debug)]
pub struct Candidate {
    /// Its position among all backends, eligible or not.
    pub backend: usize,
    /// Only [`Policy::Weighted`] uses it.
    pub weight: u64,
    /// Its outstanding requests, as far as the owner knows.
    pub load: u64,
}

/// What the policies remember between requests.
#[derive(Clone, Debug, Default)]
pub struct Picker {
    /// Round robin continues at this backend.
    next: usize,
    /// For each backend, what nginx calls its current weight.
    credits: Vec<i64>,
}

impl Picker {
    /// Picks one of the candidates, which must be in ascending order, and returns its `backend`.
    /// `random` draws a number from 0 up to its argument: pass `&mut |most| cx.random(0, most)`.
    pub fn pick(
        &mut self,
        policy: Policy,
        candidates: &[Candidate],
        random: &mut dyn FnMut(u64) -> u64,
    ) -> Option<usize> {
        let mut below = |count: usize| random(count as u64 - 1) as usize;
        let first = candidates.first()?;
        let picked = match policy {
            Policy::RoundRobin => {
                candidates.iter().find(|it| it.backend >= self.next).unwrap_or(first)
            }
            Policy::Random => &candidates[below(candidates.len())],
            Policy::Weighted => self.smooth_weighted(candidates)?,
            Policy::LeastOutstanding => {
                // Ties are broken at random, or else all balancers would prefer the same backend.
                let least = candidates.iter().map(|it| it.load).min()?;
                let mut tied = candidates.iter().filter(|it| it.load == least);
                tied.nth(below(tied.clone().count()))?
            }
            Policy::TwoChoices if candidates.len() == 1 => first,
            Policy::TwoChoices => {
                let one = below(candidates.len());
                let other = (one + 1 + below(candidates.len() - 1)) % candidates.len();
                core::cmp::min_by_key(&candidates[one], &candidates[other], |it| it.load)
            }
        };
        self.next = picked.backend + 1;
        Some(picked.backend)
    }

    /// nginx's smooth weighted round robin. Each candidate gains its weight in credit. The one with
    /// the most credit is picked, and loses the sum of all weights. That spreads a heavy backend's
    /// turns evenly.
    fn smooth_weighted<'a>(&mut self, candidates: &'a [Candidate]) -> Option<&'a Candidate> {
        self.credits.resize(self.credits.len().max(candidates.last()?.backend + 1), 0);
        candidates.iter().for_each(|it| self.credits[it.backend] += it.weight as i64);
        let richest = candidates.iter().min_by_key(|it| -self.credits[it.backend])?;
        self.credits[richest.backend] -= candidates.iter().map(|it| it.weight as i64).sum::<i64>();
        Some(richest)
    }
}

/// How many health checks in a row have contradicted what a balancer believes about a backend.
#[derive(Clone, Copy, Debug, Default)]
pub struct Streak(u32);

impl Streak {
    /// Counts a probe, and says whether the backend is now to be ejected or readmitted.
    pub fn flips(&mut self, has_passed: bool, is_ejected: bool, threshold: u32) -> bool {
        let length = if has_passed == is_ejected { self.0 + 1 } else { 0 };
        self.0 = if length < threshold { length } else { 0 };
        length >= threshold
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::Purpose;

    /// Each candidate is a backend, its weight and its load.
    fn picks(policy: Policy, candidates: &[(usize, u64, u64)], count: usize) -> Vec<usize> {
        let candidate = |&(backend, weight, load)| Candidate { backend, weight, load };
        let candidates: Vec<Candidate> = candidates.iter().map(candidate).collect();
        let (mut picker, mut rng) = (Picker::default(), Rng::new(1, Purpose::Generate, 0));
        let pick = |_| picker.pick(policy, &candidates, &mut |most| rng.between(0, most));
        (0..count).filter_map(pick).collect()
    }

    fn assert_shares(policy: Policy, loads: [u64; 4], percents: [usize; 4]) {
        let picked = picks(policy, &[0, 1, 2, 3].map(|it| (it, 1, loads[it])), 10_000);
        for (backend, percent) in percents.into_iter().enumerate() {
            let count = picked.iter().filter(|it| **it == backend).count();
            let allowed = if percent == 0 { 0 } else { 200 };
            assert!(count.abs_diff(percent * 100) <= allowed, "{policy:?}: {backend} got {count}");
        }
    }

    #[test]
    fn round_robin_skips_backends_that_are_not_eligible() {
        let candidates = [(1, 9, 9), (2, 1, 0), (5, 1, 0)];
        assert_eq!(picks(Policy::RoundRobin, &candidates, 5), [1, 2, 5, 1, 2]);
    }

    #[test]
    fn weights_of_5_1_1_give_the_sequence_of_nginx() {
        let picked = picks(Policy::Weighted, &[(0, 5, 0), (1, 1, 0), (2, 1, 0)], 14);
        assert_eq!(picked, [0, 0, 1, 0, 2, 0, 0].repeat(2));
    }

    #[test]
    fn the_random_policies_give_each_backend_its_share() {
        assert_shares(Policy::Random, [0, 1, 2, 3], [25; 4]);
        assert_shares(Policy::LeastOutstanding, [4, 2, 3, 2], [0, 50, 0, 50]);
        // The backends win three, two, one and none of the six pairs.
        assert_shares(Policy::TwoChoices, [0, 1, 2, 3], [50, 33, 17, 0]);
    }

    #[test]
    fn every_policy_copes_with_one_candidate_or_none() {
        for &policy in Policy::ALL {
            assert_eq!(picks(policy, &[(3, 0, 7)], 2), [3, 3]);
            assert_eq!(picks(policy, &[], 2), [0; 0]);
        }
    }
}
