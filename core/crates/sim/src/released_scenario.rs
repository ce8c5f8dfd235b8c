//! Deprecated aliases.
