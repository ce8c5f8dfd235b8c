//! Nodes that are JavaScript.
