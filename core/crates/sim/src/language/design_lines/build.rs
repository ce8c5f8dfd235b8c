//! Resolves the names in a design's lines, and assembles the [`Design`].

use super::Mistake;
use super::business::{check_transactions, check_undo};
use super::lines::{DesignLine, OnLine, RequestLine};
use super::names::{Word, is_a, suggest_name};
use super::steps::{WrittenStep, request_type};
use crate::design::{
    Design, HANDLERS_MAX, Handler, KeySource, PARTS_MAX, Part, PartId, PartKind, ROUTES_MAX, Route,
    Setting, Stage, Step, Unit, Verb,
};
use crate::language::diagnose::Diagnostic;
use crate::language::{Action, Kind};
use alloc::format;
use alloc::vec::Vec;

const WHOLE_PPM: u64 = 1_000_000;

/// A design, with the line that each of its parts, routes and handlers comes from.
#[derive(Default)]
pub(super) struct Built<'a> {
    pub design: Design,
    pub parts: Vec<(u32, &'a Word)>,
    pub routes: Vec<(u32, &'a RequestLine)>,
    pub handlers: Vec<(u32, &'a OnLine)>,
    pub errors: Vec<Diagnostic>,
}

/// Builds the design that a scenario's lines describe, and leaves out those that are in error.
pub(super) fn build<'a>(kinds: &[&'a Kind]) -> Built<'a> {
    let (mut lines, mut changes) = (Vec::new(), Vec::new());
    for (number, kind) in (1..).zip(kinds) {
        match kind {
            Kind::Design(line) => lines.push((number, line)),
            Kind::At { action: Action::ChangeDesign(change), .. }
            | Kind::When { then: Action::ChangeDesign(change), .. } => changes.push(change),
            _ => {}
        }
    }
    let mut built = Built::default();
    for (number, line) in &lines {
        let DesignLine::Part(name, kind) = line else { continue };
        if built.parts.len() == PARTS_MAX {
            let message = format!("a design can have at most {PARTS_MAX} parts.");
            let hint = "Model parts that are alike as one part with several instances.";
            built.errors.push(name.mistake(message, hint).on(*number));
            return built;
        }
        built.design.parts.push(Part::new(&name.text, *kind));
        built.parts.push((*number, name));
    }
    for (number, line) in &lines {
        let DesignLine::Table(line) = line else { continue };
        match line.resolve(&built.design) {
            Ok(table) => built.design.tables.push(table),
            Err(mistake) => built.errors.push(mistake.on(*number)),
        }
    }
    if !built.errors.is_empty() {
        return built;
    }
    // Requests come first, so that their types have the lowest IDs.
    for (number, line) in &lines {
        if let DesignLine::Request(request) = line
            && let Err(mistake) = built.add_route(*number, request)
        {
            built.errors.push(mistake.on(*number));
        }
    }
    for (number, line) in &lines {
        let result = match line {
            DesignLine::On(on) if !on.is_failure => built.add_handler(*number, on),
            DesignLine::Set(assignment) => {
                assignment.resolve(&built.design).map(|change| change.apply(&mut built.design))
            }
            _ => continue,
        };
        built.errors.extend(result.err().map(|mistake| mistake.on(*number)));
    }
    let is_sound = built.errors.is_empty();
    for (number, line) in &lines {
        if let DesignLine::On(on @ OnLine { is_failure: true, .. }) = line
            && is_sound
            && let Err(mistake) = built.add_failure_steps(on)
        {
            built.errors.push(mistake.on(*number));
        }
    }
    for id in 0..built.parts.len() {
        built.split_rest(id);
        let part = &mut built.design.parts[id];
        let own = changes.iter().filter(|it| it.target.part.text == part.name);
        let asked = own.filter(|it| it.setting == Setting::Instances).map(|it| it.number);
        part.instances_most = asked.chain(part.settings.get(Setting::Instances)).max().unwrap_or(0);
    }
    built
}

impl<'a> Built<'a> {
    fn add_route(&mut self, number: u32, line: &'a RequestLine) -> Result<(), Mistake> {
        let design = &mut self.design;
        let users = line.users.part(design)?;
        if design.parts[users].kind != PartKind::Users {
            let message = format!("{}, but only users make requests.", is_a(design, users));
            return Err(line
                .users
                .mistake(message, "Users have a line such as: part shoppers users"));
        }
        if design.routes.len() == ROUTES_MAX {
            let message = format!("a design can have at most {ROUTES_MAX} request lines.");
            return Err(line.users.mistake(message, "Merge requests that are alike."));
        }
        let (request_type, mut path) = (request_type(design, &line.request_type)?, Vec::new());
        for hop in &line.path {
            let step = hop.resolve(design)?;
            path.push(step);
            let message = match step.target {
                None => "a path has only steps that lead to a part.".into(),
                _ if step.verb == Verb::Undo || step.share_ppm.is_some() => {
                    "a path cannot have this step, because every request follows it.".into()
                }
                Some(_) if path.len() == line.path.len() => continue,
                Some(part) if !design.parts[part].kind.runs_steps() => {
                    format!("{}, so it cannot pass a request on.", is_a(design, part))
                }
                _ if step.verb != Verb::Call || step.request_type.is_some() => {
                    "only the last hop of a path can be more than a plain call.".into()
                }
                _ => continue,
            };
            let hint = format!(
                "End the path at a service, and give it steps: on SERVICE {}: get cache, else get db",
                line.request_type
            );
            return Err(Mistake::new(hop.origin.0, message, hint));
        }
        let share_ppm = line.share_ppm.unwrap_or(0);
        let key = line
            .key
            .as_ref()
            .map(|(table, is_new)| Ok(KeySource::new(table.table(design)?, *is_new)));
        design.routes.push(Route { users, request_type, share_ppm, path, key: key.transpose()? });
        self.routes.push((number, line));
        Ok(())
    }

    fn add_handler(&mut self, number: u32, line: &'a OnLine) -> Result<(), Mistake> {
        let design = &mut self.design;
        let part = line.part.part(design)?;
        if !design.parts[part].kind.runs_steps() {
            let message = format!("{}, so it runs no steps.", is_a(design, part));
            let hint = "An on line is for a service, a worker, a load balancer or a CDN.";
            return Err(line.part.mistake(message, hint));
        }
        if design.handlers.len() == HANDLERS_MAX {
            let message = format!("a design can have at most {HANDLERS_MAX} on lines.");
            return Err(line.part.mistake(message, "One line for “any” covers many types."));
        }
        let named = line.request_type.as_ref();
        let queues = design.parts.iter().filter(|it| it.kind == PartKind::Queue);
        let queues: Vec<&str> = queues.map(|queue| queue.name.as_str()).collect();
        let queue = named.map_or("", |word| &word.text);
        if design.parts[part].kind == PartKind::Worker && !queues.contains(&queue) {
            let message = format!("{}, so this line must name its queue.", is_a(design, part));
            let hint = match queues.is_empty() {
                true => "A queue has a line such as: part jobs queue".into(),
                false => suggest_name(queue, &queues),
            };
            return Err(named.unwrap_or(&line.part).mistake(message, hint));
        }
        let request_type = named.map(|word| request_type(design, word)).transpose()?;
        let mut group = |steps: &Vec<WrittenStep>| -> Result<_, Mistake> {
            let resolved: Vec<Step> =
                steps.iter().map(|step| step.resolve(design)).collect::<Result<_, _>>()?;
            if let Some((_, undo)) =
                resolved.iter().zip(steps).find(|(it, _)| it.verb == Verb::Undo)
            {
                let hint = format!(
                    "For example: on {} {} failure: {undo}",
                    line.part,
                    named.map_or("any", |it| &it.text)
                );
                return Err(Mistake::new(
                    undo.origin.0,
                    "an undo belongs in a failure line.",
                    hint,
                ));
            }
            check_transactions(design, &resolved, steps).map(|()| resolved)
        };
        let mut stages = Vec::new();
        for stage in &line.stages {
            let alternatives = stage.iter().map(&mut group).collect::<Result<_, _>>()?;
            stages.push(Stage { alternatives });
        }
        design.handlers.push(Handler::new(part, request_type, stages));
        self.handlers.push((number, line));
        Ok(())
    }

    fn add_failure_steps(&mut self, line: &OnLine) -> Result<(), Mistake> {
        let design = &mut self.design;
        let (part, named) =
            (line.part.part(design)?, line.request_type.as_ref().map(|it| &*it.text));
        let is_own =
            |it: &Handler| it.part == part && it.request_type.map(|id| &*design.types[id]) == named;
        let Some(index) = design.handlers.iter().position(is_own) else {
            let subject = format!("{} {}", line.part, named.unwrap_or("any"));
            let message =
                format!("there are no steps for “{subject}”, so there is nothing to undo.");
            return Err(line
                .request_type
                .as_ref()
                .unwrap_or(&line.part)
                .mistake(message, format!("They need a line of their own: on {subject}: STEPS")));
        };
        for stage in &line.stages {
            let mut steps = stage.iter().flatten();
            let (Some(written), None) = (steps.next(), steps.next()) else {
                return Err(line.part.mistake(
                    "failure steps run one after another.",
                    "Separate them with commas.",
                ));
            };
            let undo = written.resolve(design)?;
            check_undo(design, &design.handlers[index], &undo, written)?;
            if undo != (Step { table: undo.table, ..Step::new(Verb::Undo, undo.target) }) {
                let message =
                    "an undo is for the same keys and requests as the step that it reverses.";
                return Err(Mistake::new(
                    written.origin.0,
                    message,
                    "Write only “undo” and a name.",
                ));
            }
            design.handlers[index].failure.push(undo);
        }
        Ok(())
    }

    /// Splits what the given shares leave over evenly among these users' other requests.
    fn split_rest(&mut self, users: PartId) {
        let mut rest_ppm = WHOLE_PPM.saturating_sub(self.total_share_ppm(users));
        let routes = self.design.routes.iter_mut().zip(&self.routes);
        let open = routes.filter(|(it, (_, line))| it.users == users && line.share_ppm.is_none());
        let mut open: Vec<&mut Route> = open.map(|(route, _)| route).collect();
        while let Some(route) = open.pop() {
            route.share_ppm = rest_ppm / (open.len() as u64 + 1);
            rest_ppm -= route.share_ppm;
        }
    }

    fn total_share_ppm(&self, users: PartId) -> u64 {
        self.design.routes.iter().filter(|it| it.users == users).map(|it| it.share_ppm).sum()
    }

    /// The error if the shares of a part's requests do not add up.
    pub(super) fn wrong_shares(&self, users: PartId) -> Option<Diagnostic> {
        let routes = self.design.routes.iter().zip(&self.routes);
        let mut own = routes.filter(|(route, _)| route.users == users);
        let total_ppm = self.total_share_ppm(users);
        if total_ppm == WHOLE_PPM {
            let (_, (number, line)) =
                own.find(|(route, (_, line))| route.share_ppm == 0 && line.share_ppm.is_none())?;
            let message =
                format!("the other requests of {} leave no share for this one.", line.users);
            return Some(line.request_type.mistake(message, "Lower their shares.").on(*number));
        }
        let (_, (number, line)) = own.rfind(|(_, (_, line))| line.share_ppm.is_some())?;
        let (name, total) = (&line.users, Unit::Share.text(total_ppm));
        let message = format!("the shares of the requests of {name} add up to {total}, not 100%.");
        let hint = "Change a share, or leave it out: requests without one split the rest.";
        Some(Mistake::new(line.share_origin.0, message, hint).on(*number))
    }
}
