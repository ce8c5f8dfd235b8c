import type { DetailedHTMLProps, HTMLAttributes } from "react";
import type { HappensBefore } from "./index.js";
export * from "./index.js";

interface TagAttributes extends HTMLAttributes<HappensBefore> {
  scenario?: string;
  src?: string;
  seed?: string;
  at?: string;
  controls?: "none" | "minimal" | "full";
  view?: string;
  autoplay?: boolean;
  loop?: boolean;
  speed?: number;
  load?: "visible" | "play";
  theme?: "auto" | "light" | "dark";
  height?: number;
}

declare module "react" {
  namespace JSX {
    interface IntrinsicElements {
      "happens-before": DetailedHTMLProps<TagAttributes, HappensBefore>;
    }
  }
}
