// Where the versions of a scenario are kept.

import { titleIn } from "../../shared/scenario-source.js";
import { SCENARIO } from "../../shared/versions.js";

export const scenarioSlot = (scenario: string): string =>
  SCENARIO + (titleIn(scenario)?.trim() ?? "");
