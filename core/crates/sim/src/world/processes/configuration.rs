//! The [`Configuration`] job.

use super::Processes;
use crate::declare::Declaration;
use crate::design::Design;
use crate::process::NodeId;
use crate::world::jobs::Configuration;
use crate::world::settings::Settings;
use crate::world::{ConfigOf, Protocol, Registered, Setup};
use alloc::rc::Rc;

impl<P: Protocol> Configuration for Processes<P> {
    fn declaration(&self) -> &'static Declaration {
        Registered::declaration_of::<P>()
    }

    fn configure(&mut self, node: NodeId, setup: &Setup) {
        self.nodes[node.index()].config =
            Some(config::<P>(setup, self.runtime.settings.design.as_ref()));
        Settings::configure(&mut self.runtime.settings, node, setup);
    }

    fn set_parameter(&mut self, node: Option<NodeId>, parameter: usize, value: (u64, u64)) {
        Settings::change(&mut self.runtime.settings, node, parameter, value);
        self.runtime.nodes.iter_mut().for_each(|node| node.recovered.keep_within(0));
        let design = self.runtime.settings.design.as_ref();
        self.config = config::<P>(&self.runtime.settings.shared, design);
        for (node, setup) in &self.runtime.settings.own {
            self.nodes[node.index()].config = Some(config::<P>(setup, design));
        }
    }

    fn parameters(&self, node: Option<NodeId>) -> &[(u64, u64)] {
        &self.runtime.settings.of(node).parameters
    }

    fn overrules(
        &self,
        node: Option<NodeId>,
        servers: u16,
        parameter: &str,
    ) -> Option<(u64, &'static str)> {
        P::overrules(node.map_or(&self.config, |node| self.config_of(node)), servers, parameter)
    }
}

impl<P: Protocol> Processes<P> {
    /// The parameters and rules that the nodes share.
    pub fn config(&self) -> Rc<ConfigOf<P>> {
        self.config.clone()
    }

    /// Whether any node has parameters of its own.
    #[doc(hidden)]
    pub fn has_own_configs(&self) -> bool {
        self.nodes.iter().any(|node| node.config.is_some())
    }

    pub(in crate::world) fn shared_config(&self) -> &ConfigOf<P> {
        &self.config
    }

    pub(in crate::world) fn config_of(&self, id: NodeId) -> &Rc<ConfigOf<P>> {
        self.nodes[id.index()].config.as_ref().unwrap_or(&self.config)
    }
}

#[inline(never)]
pub(super) fn config<P: Protocol>(setup: &Setup, design: Option<&Rc<Design>>) -> Rc<ConfigOf<P>> {
    let mut config = P::config(setup);
    if let Some(design) = design {
        P::load_design(&mut config, design);
    }
    Rc::new(config)
}
