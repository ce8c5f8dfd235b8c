import { HappensBefore } from "./widget/element.js";
export { HappensBefore };
export { servedBeside } from "./shared/addresses.js";
