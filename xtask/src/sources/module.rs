//! Reads a protocol's module: its functions with their branches and calls, its enums, and the tables
//! that it declares with the kit. `handlers.rs` draws the conclusions.

use std::collections::BTreeMap;
use std::rc::Rc;
use syn::punctuated::Punctuated;
use syn::spanned::Spanned;
use syn::visit::{self, Visit};

/// A branch of a function that is taken for some variants only.
pub struct Branch {
    /// "Message::Vote", of what its pattern or condition names.
    pub names: Vec<String>,
    /// Where it stands in its file.
    pub line: usize,
    /// The call that it consists of, if it is nothing else.
    pub only_call: Option<Call>,
}

/// A call of a function by name, and of what: "server" in `server.on_vote(..)`, empty where that
/// is no name.
#[derive(Clone)]
pub struct Call {
    pub receiver: String,
    pub name: String,
}

/// A function with a body.
pub struct Function {
    /// "Server", or empty outside of an `impl`.
    pub of: String,
    /// The trait whose `impl` it stands in, or empty.
    pub of_trait: String,
    pub name: String,
    /// From the root.
    pub file: String,
    pub line: usize,
    /// It is in the code that protocols share.
    pub shared: bool,
    /// Its lines, as they stand, less the indentation of the first.
    pub text: String,
    pub branches: Vec<Branch>,
    pub calls: Vec<Call>,
    /// The call that its body consists of, if it is nothing else.
    pub only_call: Option<Call>,
    /// The paths in its expressions, such as "Event::Vote", with their lines.
    pub paths: Vec<(String, usize)>,
}

/// Everything that is read of a protocol, or of one of its files.
#[derive(Clone, Default)]
pub struct Module {
    pub functions: Vec<Rc<Function>>,
    /// Enums and their variants; a struct is one variant of its own name.
    pub variants: BTreeMap<String, Vec<String>>,
    /// The associated types of `impl Process`, such as "Message".
    pub types: BTreeMap<String, String>,
    /// The types in the variants of `nodes!`.
    pub actors: Vec<String>,
    /// The enum `Kind`.
    pub messages: Table,
    /// The enum `Event`.
    pub events: Table,
    /// The patterns that decide a message's kind: the names in each, and the variant of `Kind`.
    pub kinds: Vec<(Vec<String>, String)>,
    /// The timer of the kit's client, such as "Timer::Retry".
    pub retry_timer: Option<String>,
    /// The reply that `stock_client!` names, such as "Message::Reply".
    pub client_reply: Option<String>,
    /// Other modules whose `Message` one of its enums wraps, as the lock service wraps Raft's.
    pub wrapped: Vec<String>,
}

impl Module {
    /// Reads one file. `name` is its path from the root, and `shared` says whether it is shared code.
    pub fn parse(text: &str, name: String, shared: bool) -> syn::Result<Module> {
        let mut module = Module::default();
        let mut reader =
            Reader { module: &mut module, file: name, shared, lines: text.lines().collect() };
        reader.items(&syn::parse_file(text)?.items)?;
        // Otherwise each line number is looked up among all the files that were ever parsed.
        proc_macro2::extra::invalidate_current_thread_spans();
        Ok(module)
    }

    /// Adds a further file. The protocol's own files come first, and their names hide the shared ones.
    pub fn add(&mut self, file: Module, shared: bool) {
        self.functions.extend(file.functions);
        for (name, variants) in file.variants {
            self.variants.entry(name).or_insert(variants);
        }
        self.types.extend(file.types);
        self.actors.extend(file.actors);
        if !file.messages.0.is_empty() && (!shared || self.messages.0.is_empty()) {
            self.messages = file.messages;
        }
        if !file.events.0.is_empty() {
            self.events = file.events;
        }
        self.kinds.extend(file.kinds);
        self.retry_timer = file.retry_timer.or(self.retry_timer.take());
        self.client_reply = file.client_reply.or(self.client_reply.take());
        self.wrapped.extend(file.wrapped);
    }
}

/// The last two names of a path: "Message::Vote".
pub fn path_name(path: &syn::Path) -> String {
    let names: Vec<String> = path.segments.iter().map(|part| part.ident.to_string()).collect();
    names[names.len().saturating_sub(2)..].join("::")
}

fn last_name(path: &syn::Path) -> String {
    path.segments.last().map(|part| part.ident.to_string()).unwrap_or_default()
}

/// The name of a type without its path, its arguments or a `Box` around it.
fn type_name(of: &syn::Type) -> String {
    let syn::Type::Path(path) = of else { return String::new() };
    if let Some(last) = path.path.segments.last().filter(|last| last.ident == "Box")
        && let syn::PathArguments::AngleBracketed(arguments) = &last.arguments
        && let Some(syn::GenericArgument::Type(inner)) = arguments.args.first()
    {
        return type_name(inner);
    }
    last_name(&path.path)
}

/// A table of the kit: each variant, with its declared name if that is a string literal.
#[derive(Clone, Default)]
pub struct Table(Vec<(String, Option<String>)>);

impl Table {
    fn of(table: &syn::ItemEnum) -> Table {
        let row = |variant: &syn::Variant| {
            let name = variant.discriminant.as_ref().and_then(|(_, row)| declared_name(row));
            (variant.ident.to_string(), name)
        };
        Table(table.variants.iter().map(row).collect())
    }

    /// The variant that is declared with this name at this position. The name comes first, because a
    /// declaration can join several tables.
    pub fn variant(&self, name: &str, position: usize) -> Option<&String> {
        let named = self.0.iter().find(|(_, known)| known.as_deref() == Some(name));
        let row = named.or(self.0.get(position).filter(|(_, known)| known.is_none()));
        row.map(|(variant, _)| variant)
    }
}

/// The first argument of a row such as `event("vote", ..)`.
fn declared_name(row: &syn::Expr) -> Option<String> {
    match row {
        syn::Expr::Lit(syn::ExprLit { lit: syn::Lit::Str(name), .. }) => Some(name.value()),
        syn::Expr::Call(call) => declared_name(call.args.first()?),
        syn::Expr::MethodCall(call) => declared_name(&call.receiver),
        _ => None,
    }
}

/// Collects the arms of `Wire::kind` that name a kind.
struct Kinds<'a>(&'a mut Vec<(Vec<String>, String)>);

impl Visit<'_> for Kinds<'_> {
    fn visit_arm(&mut self, arm: &syn::Arm) {
        let (mut pattern, mut body) = (Names::default(), Names::default());
        pattern.visit_pat(pattern_of(arm));
        body.visit_expr(&arm.body);
        for kind in body.0.iter().filter_map(|name| name.strip_prefix("Kind::")) {
            self.0.push((pattern.0.clone(), kind.into()));
        }
    }
}

struct Reader<'a> {
    module: &'a mut Module,
    file: String,
    shared: bool,
    lines: Vec<&'a str>,
}

impl Reader<'_> {
    fn items(&mut self, items: &[syn::Item]) -> syn::Result<()> {
        for item in items {
            match item {
                syn::Item::Mod(inner) if inner.ident != "tests" => {
                    self.items(inner.content.as_ref().map_or(&[], |(_, items)| items))?;
                }
                syn::Item::Macro(call) => self.kit_macro(&call.mac)?,
                syn::Item::Enum(of) => self.enumeration(of),
                syn::Item::Struct(of) => {
                    let name = of.ident.to_string();
                    self.module.variants.entry(name.clone()).or_insert(vec![name]);
                }
                syn::Item::Fn(function) => {
                    self.function("", "", &function.sig, function.span(), &function.block);
                }
                syn::Item::Impl(of) => self.implementation(of)?,
                _ => {}
            }
        }
        Ok(())
    }

    /// The bodies of these macros are ordinary items, beginning with an enum.
    fn kit_macro(&mut self, call: &syn::Macro) -> syn::Result<()> {
        let name = last_name(&call.path);
        if !["nodes", "messages", "message_kinds", "events"].contains(&name.as_str()) {
            return Ok(());
        }
        let body: syn::File = call.parse_body()?;
        let Some(syn::Item::Enum(table)) = body.items.first() else { return Ok(()) };
        match name.as_str() {
            "nodes" => {
                let fields = table.variants.iter().flat_map(|variant| &variant.fields);
                self.module.actors.extend(fields.map(|field| type_name(&field.ty)));
            }
            "events" => self.module.events = Table::of(table),
            _ => self.module.messages = Table::of(table),
        }
        if name == "messages" {
            for syn::Variant { ident, .. } in &table.variants {
                self.module
                    .kinds
                    .push((vec![format!("{}::{ident}", table.ident)], ident.to_string()));
            }
        }
        self.items(&body.items)
    }

    fn enumeration(&mut self, of: &syn::ItemEnum) {
        let variants = of.variants.iter().map(|one| one.ident.to_string()).collect();
        self.module.variants.entry(of.ident.to_string()).or_insert(variants);
        for field in of.variants.iter().flat_map(|variant| &variant.fields) {
            if let syn::Type::Path(path) = &field.ty
                && let Some(other) = path_name(&path.path).strip_suffix("::Message")
            {
                self.module.wrapped.push(other.into());
            }
        }
    }

    fn implementation(&mut self, of: &syn::ItemImpl) -> syn::Result<()> {
        let name = type_name(&of.self_ty);
        let of_trait = of.trait_.as_ref().map_or_default(|(path, _)| last_name(path));
        for item in &of.items {
            match item {
                syn::ImplItem::Fn(function) => {
                    if of_trait == "Wire" && function.sig.ident == "kind" {
                        Kinds(&mut self.module.kinds).visit_block(&function.block);
                    }
                    let (sig, span) = (&function.sig, function.span());
                    self.function(&name, &of_trait, sig, span, &function.block);
                }
                syn::ImplItem::Type(alias) if of_trait == "Process" => {
                    self.module.types.insert(alias.ident.to_string(), type_name(&alias.ty));
                }
                syn::ImplItem::Const(constant) if !self.shared => {
                    if let syn::Expr::Path(timer) = &constant.expr
                        && (constant.ident == "RETRY_TIMER" || constant.ident == "RETRY")
                    {
                        self.module.retry_timer = Some(path_name(&timer.path));
                    }
                }
                syn::ImplItem::Macro(call) if last_name(&call.mac.path) == "stock_client" => {
                    let parser = Punctuated::<syn::Path, syn::Token![,]>::parse_terminated;
                    let arguments = call.mac.parse_body_with(parser)?;
                    self.module.client_reply = arguments.get(1).map(path_name);
                    self.module.retry_timer = arguments.get(2).map(path_name);
                }
                _ => {}
            }
        }
        Ok(())
    }

    fn function(
        &mut self,
        of: &str,
        of_trait: &str,
        signature: &syn::Signature,
        span: proc_macro2::Span,
        block: &syn::Block,
    ) {
        // A declaration is read only for its tables.
        if self.file.ends_with("declare.rs") {
            return;
        }
        let (first, last) = (span.start().line, span.end().line);
        let mut body = Body::default();
        body.visit_block(block);
        self.module.functions.push(Rc::new(Function {
            of: of.into(),
            of_trait: of_trait.into(),
            name: signature.ident.to_string(),
            file: self.file.clone(),
            line: first,
            shared: self.shared,
            text: dedented(&self.lines[first - 1..last]),
            branches: body.branches,
            calls: body.calls,
            only_call: only_call_of(block),
            paths: body.paths,
        }));
    }
}

fn dedented(lines: &[&str]) -> String {
    let first = lines.first().copied().unwrap_or_default();
    let indent = first.len() - first.trim_start().len();
    let less = lines.iter().map(|line| line.get(indent..).unwrap_or(line.trim_start()));
    less.collect::<Vec<_>>().join("\n")
}

/// All names in a pattern.
#[derive(Default)]
struct Names(Vec<String>);

impl<'a> Visit<'a> for Names {
    fn visit_path(&mut self, path: &'a syn::Path) {
        self.0.push(path_name(path));
        visit::visit_path(self, path);
    }
}

/// An arm's pattern, without its guard.
fn pattern_of(arm: &syn::Arm) -> &syn::Pat {
    match &arm.pat {
        syn::Pat::Guard(guarded) => &guarded.pat,
        pattern => pattern,
    }
}

/// What a function's body does.
#[derive(Default)]
struct Body {
    branches: Vec<Branch>,
    calls: Vec<Call>,
    paths: Vec<(String, usize)>,
}

impl<'a> Visit<'a> for Body {
    fn visit_arm(&mut self, arm: &'a syn::Arm) {
        let mut names = Names::default();
        names.visit_pat(pattern_of(arm));
        let only_call = only_call(&arm.body);
        // An empty arm lists what this node ignores.
        if !matches!(&*arm.body, syn::Expr::Block(body) if body.block.stmts.is_empty()) {
            self.branches.push(Branch { names: names.0, line: arm.span().start().line, only_call });
        }
        // Not the pattern: naming an event there does not emit it.
        if let syn::Pat::Guard(guarded) = &arm.pat {
            self.visit_expr(&guarded.guard);
        }
        self.visit_expr(&arm.body);
    }

    fn visit_expr_if(&mut self, of: &'a syn::ExprIf) {
        let mut names = Names::default();
        names.visit_expr(&of.cond);
        let only_call = only_call_of(&of.then_branch);
        self.branches.push(Branch { names: names.0, line: of.span().start().line, only_call });
        visit::visit_expr_if(self, of);
    }

    fn visit_local(&mut self, local: &'a syn::Local) {
        if local.init.as_ref().is_some_and(|init| init.diverge.is_some()) {
            let mut names = Names::default();
            names.visit_pat(&local.pat);
            let line = local.span().start().line;
            self.branches.push(Branch { names: names.0, line, only_call: None });
        }
        visit::visit_local(self, local);
    }

    fn visit_expr_method_call(&mut self, call: &'a syn::ExprMethodCall) {
        self.calls.push(method(call));
        visit::visit_expr_method_call(self, call);
    }

    fn visit_expr_call(&mut self, call: &'a syn::ExprCall) {
        self.calls.extend(function(call));
        visit::visit_expr_call(self, call);
    }

    fn visit_expr_path(&mut self, path: &'a syn::ExprPath) {
        self.paths.push((path_name(&path.path), path.span().start().line));
    }
}

fn method(call: &syn::ExprMethodCall) -> Call {
    let receiver = match &*call.receiver {
        syn::Expr::Path(path) => path_name(&path.path),
        _ => String::new(),
    };
    Call { receiver, name: call.method.to_string() }
}

fn function(call: &syn::ExprCall) -> Option<Call> {
    let syn::Expr::Path(path) = &*call.func else { return None };
    let name = path.path.segments.last()?.ident.to_string();
    let before = path.path.segments.iter().rev().nth(1);
    let receiver = before.map_or_default(|part| part.ident.to_string());
    Some(Call { receiver, name })
}

/// The call that an expression is.
fn only_call(of: &syn::Expr) -> Option<Call> {
    match of {
        syn::Expr::MethodCall(call) => Some(method(call)),
        syn::Expr::Call(call) => function(call),
        syn::Expr::Block(block) => only_call_of(&block.block),
        _ => None,
    }
}

fn only_call_of(block: &syn::Block) -> Option<Call> {
    match &block.stmts[..] {
        [syn::Stmt::Expr(of, _)] => only_call(of),
        _ => None,
    }
}
