// The parts of rustdoc's JSON output that the generator reads. See the crate `rustdoc-types`.

export interface Crate {
  format_version: number;
  root: number;
  index: Record<number, Item>;
  paths: Record<number, { crate_id: number; path: string[]; kind: string }>;
}

export interface Item {
  id: number;
  crate_id: number;
  name: string | null;
  visibility: unknown;
  attrs: unknown[];
  /** Exactly one of these is present. */
  inner: {
    module?: { items: number[] };
    use?: { source: string; name: string; id: number | null; is_glob: boolean };
    struct?: { kind: Shape; generics: Generics };
    struct_field?: Type;
    enum?: { generics: Generics; variants: number[]; has_stripped_variants: boolean };
    variant?: { kind: Shape };
    function?: Callable;
    trait?: Trait;
    impl?: Impl;
    type_alias?: { type: Type; generics: Generics };
    constant?: { type: Type };
    static?: { type: Type };
    assoc_const?: { type: Type; value: string | null };
    assoc_type?: { generics: Generics; bounds: Bound[]; type: Type | null };
    macro?: string;
  };
}

export type Shape = "unit" | "plain" | { tuple?: (number | null)[]; plain?: Named; struct?: Named };

interface Named {
  fields: number[];
  has_stripped_fields: boolean;
}

export interface Callable {
  sig: Signature;
  generics: Generics;
  header: { is_const: boolean; is_unsafe: boolean; is_async: boolean };
  has_body: boolean;
}

export interface Signature {
  inputs: [string, Type][];
  output: Type | null;
}

export interface Trait {
  is_dyn_compatible: boolean;
  implementations: number[];
  items: number[];
  generics: Generics;
  bounds: Bound[];
}

export interface Impl {
  generics: Generics;
  trait: Path | null;
  for: Type;
  items: number[];
  is_negative: boolean;
  is_synthetic: boolean;
  blanket_impl: Type | null;
}

export interface Generics {
  params: Param[];
  where_predicates: {
    bound_predicate?: { type: Type; bounds: Bound[]; generic_params: Param[] };
    lifetime_predicate?: { lifetime: string; outlives: string[] };
  }[];
}

export interface Param {
  name: string;
  kind: {
    lifetime?: { outlives: string[] };
    type?: { bounds: Bound[]; default: Type | null; is_synthetic: boolean };
    const?: { type: Type; default: string | null };
  };
}

export interface Bound {
  trait_bound?: { trait: Path; generic_params: Param[]; modifier: string };
  outlives?: string;
  use?: { lifetime?: string; param?: string }[];
}

export interface Path {
  path: string;
  id: number;
  args: Arguments | null;
}

export interface Arguments {
  angle_bracketed?: {
    args: { lifetime?: string; type?: Type; const?: { expr: string } }[];
    constraints: { name: string; binding: { equality?: { type?: Type }; constraint?: Bound[] } }[];
  };
  parenthesized?: { inputs: Type[]; output: Type | null };
}

/** Exactly one of these is present. */
export interface Type {
  resolved_path?: Path;
  dyn_trait?: { traits: { trait: Path; generic_params: Param[] }[]; lifetime: string | null };
  generic?: string;
  primitive?: string;
  function_pointer?: { sig: Signature; generic_params: Param[] };
  tuple?: Type[];
  slice?: Type;
  array?: { type: Type; len: string };
  impl_trait?: Bound[];
  borrowed_ref?: { lifetime: string | null; is_mutable: boolean; type: Type };
  qualified_path?: { name: string; args: Arguments | null; self_type: Type; trait: Path | null };
}
