#!/usr/bin/env bash
# Fills fuzz/corpus with seeds from the repository's own files.
# Usage: fuzz/seed.sh [PATH/TO/happens-before]
set -euo pipefail
command="${1:-happens-before}"
root="$(dirname "$0")/.."
corpus="$root/fuzz/corpus"
faults="$root/tests/faults"
mkdir -p "$corpus"/{scenario,design,diagram,edn,text_log,recording,node_output,module}

cp "$faults"/{files,scenarios}/*.hb "$corpus/scenario"
cp "$root"/core/crates/protocols/src/*/scenarios/*.hb "$corpus/scenario"
cat "$root"/core/crates/sim/src/language/design_lines/tests/{shop,other_lines}.txt > "$corpus/scenario/every-line-of-a-design.hb"
for file in "$root"/core/crates/protocols/src/system/scenarios/*.hb "$corpus/scenario/every-line-of-a-design.hb"; do
  grep -v -e '^#' -e '^$' -e ' say "' "$file" > "$corpus/design/$(basename "$file")"
done
cp "$faults"/files/*.edn "$corpus/edn"
cp "$faults"/files/*.{log,txt,json,jsonl,gz,edn} "$corpus/text_log"
cp "$root/tests/stored/recording-1/basic.jsonl" "$corpus/recording"
cp "$root"/tests/stored/scenario-1/*.hb "$root"/tests/tutorial/ids/scenarios/*.hb "$corpus/scenario"
printf 'protocol raft-lab\nmodule "my node.wasm" --fast\nend 5s\n' > "$corpus/scenario/module.hb"
"$root/node_modules/.bin/wasm-as" "$root/fuzz/seeds/calls.wat" --output "$corpus/module/calls.wasm"
awk -v RS= -v folder="$corpus/node_output" '{ print > (folder "/" NR ".jsonl") }' "$root/fuzz/seeds/node_output.txt"

for name in echo-retry last-messenger old-over-new forget-promise forgotten-vote split-brain two-clocks \
  chord-lookup write-skew poison-message token-bucket zab-primary-order; do
  scenario="$corpus/scenario/$name.hb"
  "$command" export "$scenario" --as jepsen > "$corpus/edn/$name.edn" || true # Some have no history.
  "$command" export "$scenario" --as shiviz --until 200ms > "$corpus/text_log/$name.log"
  "$command" export "$scenario" --as mermaid --until 200ms > "$corpus/diagram/$name.mmd"
  # The header, the first events and the last line: short inputs are fuzzed faster.
  "$command" export "$scenario" --as json | sed -n '1,60p;61,${$p;}' > "$corpus/recording/$name.jsonl"
done
