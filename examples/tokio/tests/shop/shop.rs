//! A shop on axum and reqwest, which has the bank charge each order. Nothing here knows about the simulator.

use axum::extract::{Path, State};
use axum::http::StatusCode;
use axum::{Router, routing::put};
use std::io;
use std::time::Duration;
use tokio::net::TcpListener;

#[derive(Clone)]
pub struct Config {
    pub address: &'static str,
    pub bank: &'static str,
    /// The bug: an idempotency key is made for each request, so a customer's retry has another.
    pub has_random_keys: bool,
}

pub async fn run(
    config: Config,
    shutdown: impl Future<Output = ()> + Send + 'static,
) -> io::Result<()> {
    let listener = TcpListener::bind(config.address).await?;
    let router = Router::new()
        .route("/orders/{id}", put(order))
        .with_state((config, reqwest::Client::new()));
    axum::serve(listener, router).with_graceful_shutdown(shutdown).await
}

async fn order(
    State((config, http)): State<(Config, reqwest::Client)>,
    Path(id): Path<String>,
) -> StatusCode {
    let key =
        if config.has_random_keys { rand_010::random::<u16>().to_string() } else { id.clone() };
    let request =
        http.post(format!("{}/charge", config.bank)).header("idempotency-key", key).body(id);
    match request.timeout(Duration::from_secs(1)).send().await {
        Ok(_) => StatusCode::CREATED,
        Err(error) => {
            tracing::warn!(%error, "the bank has not answered");
            StatusCode::BAD_GATEWAY
        }
    }
}

/// The shop's client, which tries again until the shop has confirmed the order.
pub async fn place_order(http: &reqwest::Client, shop: &str, id: u64) {
    loop {
        let response = http
            .put(format!("{shop}/orders/{id}"))
            .timeout(Duration::from_millis(500))
            .send()
            .await;
        if response.is_ok_and(|it| it.status().is_success()) {
            return;
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
}
