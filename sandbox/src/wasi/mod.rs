//! Nodes that are WASI modules.
