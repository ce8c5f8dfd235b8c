//! What queueing theory predicts for Poisson arrivals and exponential service times. Plots draw
//! these values beside the measured ones; no simulation uses them.
//!
//! An offered load is the arrival rate times the mean service time, which is the mean number of
//! workers that the requests would keep busy. Times are multiples of the mean service time.

/// Erlang B: the fraction of requests that are refused by `workers` workers without a queue.
pub fn erlang_b(workers: usize, offered: f64) -> f64 {
    (1..=workers).fold(1.0, |refused, count| offered * refused / (count as f64 + offered * refused))
}

/// M/M/c: the mean time in a system of `workers` workers behind one unbounded queue. For M/M/1 it
/// is 1 / (1 - offered). Returns `None` if the queue grows without bound.
pub fn mmc_time(workers: usize, offered: f64) -> Option<f64> {
    let (spare, refused) = (workers as f64 - offered, erlang_b(workers, offered));
    let waiting_share = workers as f64 * refused / (spare + offered * refused);
    (spare > 0.0).then(|| 1.0 + waiting_share / spare)
}

/// M/M/1/K: the share of requests that one worker refuses if it holds at most `places` requests,
/// including the one in service.
pub fn mm1k_refused(places: usize, offered: f64) -> f64 {
    (0..places).fold(1.0, |refused, _| offered * refused / (1.0 + offered * refused))
}

/// Mitzenmacher's supermarket model: the mean time in the system if each request joins the shorter
/// of two random queues, in the limit of many servers. `offered` is the load of one server.
pub fn two_choices_time(offered: f64) -> Option<f64> {
    // The terms are offered^(2^i - 2) for i = 1, 2, 3 and so on.
    let terms = core::iter::successors(Some(1.0), |term| Some(term * term * offered * offered));
    (offered < 1.0).then(|| terms.take(64).sum())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_formulas_give_the_known_values() {
        let values = [
            (mmc_time(1, 0.5), 2.0),
            (mmc_time(1, 0.9), 10.0),
            (mmc_time(10, 9.0), 1.6687),
            (two_choices_time(0.5), 1.2657),
            (two_choices_time(0.9), 2.6141),
            (Some(erlang_b(10, 8.0)), 0.1217),
            (Some(mm1k_refused(10, 1.2)), 0.1926),
        ];
        for (value, known) in values {
            assert!(value.is_some_and(|it| (it - known).abs() < 1e-4), "{value:?} is not {known}");
        }
        assert_eq!([mmc_time(2, 2.0), two_choices_time(1.0)], [None; 2]);
    }
}
