mod happens_before;
mod happens_before_primitives;
mod happens_before_sim;
mod happens_before_render;
mod happens_before_protocols;
mod happens_before_histories;
mod happens_before_maelstrom;
mod happens_before_test;
