//! Open-loop load: requests arrive at a given rate, however slowly earlier ones are answered.

use crate::kit::*;

choices! {
    /// How arrivals or service times vary around their mean.
    pub enum Spread {
        Exponential = "exponential",
        Constant = "constant",
    }
}

impl Spread {
    pub fn draw<P: Process>(self, mean_us: u64, cx: &mut Context<P>) -> u64 {
        match self {
            Spread::Exponential => exponential(cx, mean_us),
            Spread::Constant => mean_us,
        }
    }
}

/// A log-normal time with this median and 99th percentile, by the Box-Muller transform.
pub fn log_normal<P: Process>(median_us: u64, p99_us: u64, cx: &mut Context<P>) -> u64 {
    const STEPS: u64 = 1 << 52;
    const NORMAL_P99: f64 = 2.326_347_874;
    let [radius, angle] = [(); 2].map(|()| cx.random(1, STEPS) as f64 / STEPS as f64);
    let normal = libm::sqrt(-2.0 * libm::log(radius)) * libm::cos(core::f64::consts::TAU * angle);
    let ratio = p99_us.max(median_us).max(1) as f64 / median_us.max(1) as f64;
    (libm::round(median_us as f64 * libm::pow(ratio, normal / NORMAL_P99)) as u64).min(secs(86_400))
}

/// The load of one client: `load: Load = rate(50); arrivals()`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Load {
    pub per_second: u64,
    pub gaps: Spread,
}

pub const fn rate(default: u64) -> Parameter {
    let about = "How many new requests each client starts per second, without waiting for replies.";
    count("rate", default, 0..=100_000, about).per_second().live()
}

pub const fn arrivals() -> Parameter {
    let about = "Whether requests arrive at random (a Poisson process) or evenly spaced.";
    choice("arrivals", &["poisson", "even"], about).live()
}

impl Setting for Load {
    const PARAMETERS: usize = 2;
    fn read(values: &[(u64, u64)], setup: &Setup) -> Self {
        Load { per_second: values[0].0, gaps: Spread::read(&values[1..], setup) }
    }
}

/// Starts requests at the times that a [`Load`] asks for, and numbers them.
#[derive(Clone, Debug)]
pub struct Generator<T> {
    timer: T,
    load: Load,
    last_id: u64,
}

impl<T: Copy> Generator<T> {
    pub fn start<P: Process<Timer = T>>(timer: T, load: Load, cx: &mut Context<P>) -> Self {
        // Fewer than one request starts per microsecond, so after a restart no ID is used again.
        let generator = Generator { timer, load, last_id: cx.now_us() };
        generator.schedule(cx);
        generator
    }

    pub fn reconfigure<P: Process<Timer = T>>(&mut self, load: Load, cx: &mut Context<P>) {
        if core::mem::replace(&mut self.load, load) != load {
            self.schedule(cx);
        }
    }

    /// Call this when the timer fires. It returns the new request's ID.
    pub fn arrive<P: Process<Timer = T>>(&mut self, cx: &mut Context<P>) -> u64 {
        self.schedule(cx);
        self.start_one(cx)
    }

    /// The ID of an extra request, such as one that a scenario's line starts.
    pub fn start_one<P: Process>(&mut self, cx: &mut Context<P>) -> u64 {
        cx.measure(Observation::Arrival);
        self.last_id += 1;
        self.last_id
    }

    fn schedule<P: Process<Timer = T>>(&self, cx: &mut Context<P>) {
        match (secs(1) + self.load.per_second / 2).checked_div(self.load.per_second) {
            Some(mean_us) => {
                let gap_us = self.load.gaps.draw(mean_us, cx);
                cx.set_timer(self.timer, gap_us);
            }
            None => cx.cancel_timer(self.timer),
        }
    }
}

choices! {
    /// How often each key is asked for.
    pub enum Popularity {
        Uniform = "uniform",
        Zipf = "zipf",
        HotKey = "hot-key",
    }
}

/// The keys that requests ask for: `keys: Keys = keys(1_000); popularity()`.
#[derive(Clone, Debug)]
pub struct Keys {
    pub count: u64,
    pub popularity: Popularity,
    /// For Zipf's law, the sums of 1/rank up to each key.
    cumulative: Vec<u64>,
}

pub const fn keys(default: u64) -> Parameter {
    count("keys", default, 1..=10_000, "How many different keys the clients ask for.")
}

pub const fn popularity() -> Parameter {
    let about = "How often each key is asked for: all alike, in proportion to 1/rank, or with half \
                 of all requests for the first key.";
    choice("popularity", Popularity::TABLE, about).live()
}

impl Setting for Keys {
    const PARAMETERS: usize = 2;
    fn read(values: &[(u64, u64)], setup: &Setup) -> Self {
        Keys::new(values[0].0, Popularity::read(&values[1..], setup))
    }
}

impl Keys {
    pub fn new(count: u64, popularity: Popularity) -> Keys {
        let ranks = (1..=count).filter(|_| popularity == Popularity::Zipf);
        let cumulative = ranks.scan(0, |sum, rank| {
            *sum += (1 << 40) / rank;
            Some(*sum)
        });
        Keys { count, popularity, cumulative: cumulative.collect() }
    }

    /// A key from 0, which is the most popular, to `count - 1`.
    pub fn draw<P: Process>(&self, cx: &mut Context<P>) -> u64 {
        if let Some(&total) = self.cumulative.last() {
            let drawn = cx.random(1, total);
            return self.cumulative.partition_point(|&sum| sum < drawn) as u64;
        }
        let is_hot = self.popularity == Popularity::HotKey && cx.random(0, 1) == 0;
        if is_hot { 0 } else { cx.random(0, self.count - 1) }
    }
}
