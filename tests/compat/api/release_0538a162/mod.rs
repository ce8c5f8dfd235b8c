mod happens_before;
mod happens_before_consistency;
mod happens_before_sim;
mod happens_before_render;
mod happens_before_maelstrom;
