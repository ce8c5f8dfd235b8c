// The inputs of the everyday jobs, at the sizes 1 and 10. Every interface gets the same ones.

/** @typedef {(size: number) => string} Input */

/** @param {number} count @param {(index: number) => string} line */
const lines = (count, line) => Array.from({ length: count }, (_, index) => line(index)).join("\n");

/** Raft under random faults. @param {number} seconds */
const chaos = (seconds) => `protocol raft
nodes 5
seed 11
client c1 every 100ms put x or get x
client c2 every 150ms put y or get x
chaos intensity=5
end ${seconds}s
`;

/** @type {Input} */
export const longRun = (size) => chaos(60 * size);
/** @type {Input} */
export const shortRun = (size) => chaos(6 * size);

/** A ticket office whose load and workers grow together. @type {Input} */
export const design = (size) => `protocol system
part fans users
part edge balancer
part tickets service
part seats cache
part orders database
request fans browse 90% -> edge -> tickets
request fans buy 10% -> edge -> tickets
on tickets browse: get seats, else get orders, fill seats
on tickets buy: put orders, delete seats
set fans rate ${50 * size}
set tickets instances 2
set tickets workers ${2 * size}
set tickets time 20ms
set orders workers ${4 * size}
at 3s crash tickets-1
end 8s
expect availability >= 99%
expect p99 < 400ms
`;

/** A Mermaid diagram of 40 arrows. @type {Input} */
export const diagram = (size) => `sequenceDiagram
participant A as Mobile app
participant G as Gateway
participant S as Order service
${lines(
  10 * size,
  (order) => `A->>G: POST /orders/${order}
G->>S: create order ${order} for this customer
alt in stock
Note over S: orders = ${order}
S-->>A: 201 Created
else sold out
S-->>A: 409 Conflict
end`,
)}
`;

/** A slider of ten steps. @type {Input} */
export const slider = (size) => `protocol raft
nodes 3
latency 20ms
client c1 at n1
at 10ms timeout n1
at 200ms c1 put x 1
# slider: "The leader crashes" 200ms..400ms by ${20 / size}ms
at 300ms crash n1
end 450ms
# outcome: "answered" answered 1
# outcome: "no answer"
`;

/** A Markdown page with two simulated blocks and two diagrams. @type {Input} */
export const page = (size) =>
  lines(2 * size, (seed) => {
    const run = `protocol raft\nseed ${seed}\nclient c1 every 100ms put x\nat 1s crash leader\nend 2s\n`;
    return [run, diagram(1)].map((text) => `\`\`\`happens-before\n${text}\`\`\`\n`).join("\n");
  });

/** A linearizable history of 10,000 operations, in which five clients overlap. @type {Input} */
export const history = (size) =>
  lines(2000 * size, (round) => {
    /** @param {string} type @param {number | "nil"} read */
    const all = (type, read) =>
      lines(5, (client) => {
        const [f, value] = client === round % 5 ? ["write", round] : ["read", read];
        return `{:process ${client}, :type :${type}, :f :${f}, :value ${value}}`;
      });
    return `${all("invoke", "nil")}\n${all("ok", round)}`;
  });
