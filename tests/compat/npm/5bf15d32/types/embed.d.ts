import { HappensBefore } from "./widget/element.js";
export { HappensBefore };
