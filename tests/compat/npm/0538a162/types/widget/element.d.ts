import type { CheckView } from "../engine/published.js";
import type { Told } from "../engine/events.js";
/** Maps the name of each of the element's events to its type. */
export type HappensBeforeEventMap = {
    [K in keyof Told]: CustomEvent<Told[K]>;
};
/** An overload of `addEventListener` with the types of the element's events. */
interface TypedListeners {
    addEventListener<K extends keyof HappensBeforeEventMap>(type: K, listener: (event: HappensBeforeEventMap[K]) => unknown, options?: boolean | AddEventListenerOptions): void;
}
/** Falls back to `Object` where there is no DOM, as in server-side rendering. */
declare const Base: new () => TypedListeners & HTMLElement;
/**
 * Plays a scenario of a distributed protocol. The scenario goes in a child `<pre>` or
 * `<script type="text/happens-before">`, or is plain text. Other children are shown until it plays.
 *
 * @element happens-before
 *
 * @attr {string} scenario - The scenario's text, instead of a child element.
 * @attr {string} src - The URL of a scenario file.
 * @attr {string} seed - A whole number that overrides the scenario's seed.
 * @attr {string} at - The time at which the run opens, such as `900ms` or `1.5s`.
 * @attr {"none" | "minimal" | "full"} [controls=minimal] - `none` shows no controls, `minimal` has Play, Previous, Next and a slider, and `full` is the playground's own player.
 * @attr {string} [view=stage] - One or more of `stage`, `spacetime`, `sequence`, `history`, `script` and `story`, separated by spaces. The full player shows the stage or the space-time diagram, and `script` or `story` adds its side panel.
 * @attr {boolean} autoplay - Plays automatically while it is visible, unless the reader prefers reduced motion.
 * @attr {boolean} loop - Starts again at the end.
 * @attr {number} [speed=1] - A factor on the speed of playback, from 0.1 to 20. Captions keep their reading time up to 4.
 * @attr {"visible" | "play"} [load=visible] - When the engine is downloaded. `visible` does so as the element comes near the viewport. `play` shows the picture with a play button, and waits until the run is about to play or a script uses it.
 * @attr {"auto" | "light" | "dark"} [theme=auto] - The colour scheme. `auto` follows the colour of the surrounding text.
 * @attr {number} [height] - Height in pixels: at least 300 for the stage, more with other views beside it, and 420 for `full`. Without it the element is about 400 high, and grows to fit its views and diagram.
 *
 * @fires {CustomEvent<ReadyDetail>} ready - The run has loaded. It fires again when the scenario or `controls` changes, or the element is added to the page again.
 * @fires {CustomEvent<EventDetail>} event - A caption was shown, or a node changed its state.
 * @fires {CustomEvent<VerdictDetail>} verdict - A check's result changed.
 * @fires {CustomEvent<EndDetail>} end - The run reached its end.
 * @fires {CustomEvent<ErrorDetail>} error - The scenario cannot be played, or a command failed.
 *
 * @slot - Fallback content, shown until the run has loaded. A picture stays until the run plays.
 *
 * @csspart caption - The caption above the picture.
 * @csspart stage - The nodes and their logs.
 * @csspart bar - The play button, the slider and the clock.
 * @csspart lab - The link that opens the run in the playground.
 *
 * @cssprop [--hb-font=system-ui] - The font of captions and labels.
 * @cssprop [--hb-mono=ui-monospace] - The font of values and code.
 * @cssprop --hb-ink - The colour of text, buttons and the outlines of clients.
 */
export declare class HappensBefore extends Base {
    #private;
    /** @ignore */
    static readonly observedAttributes: string[];
    constructor();
    /** The scenario's text. Setting it loads a new run. */
    get scenario(): string;
    set scenario(text: string);
    /** The current time in simulated µs. Setting it seeks. */
    get time(): number;
    set time(time: number);
    /** A hash of the run so far, as 16 hex digits. It is empty until the run has loaded. */
    get digest(): string;
    /** The current result of every check. */
    get verdicts(): readonly CheckView[];
    /** Whether the run has reached its end. */
    get ended(): boolean;
    /** Whether the run is playing. Playback waits while the element is off screen. */
    get playing(): boolean;
    /** Starts playback. Commands are queued until the run has loaded. The queue is dropped if the
     * scenario is invalid or replaced, `controls` changes, or the element is removed. */
    play(): void;
    /** Pauses playback. */
    pause(): void;
    /** Goes to a time in simulated µs. */
    seek(time: number): void;
    /** Steps one event forward. */
    step(): void;
    /** Steps one event back. */
    stepBack(): void;
    /** Performs an action such as `crash leader` now, by adding a line to the scenario. An invalid
     * action fires an `error` event. */
    apply(action: string): void;
    /** @ignore */
    connectedCallback(): void;
    /** @ignore */
    disconnectedCallback(): void;
    /** @ignore */
    attributeChangedCallback(name: string, before: string | null, value: string | null): void;
}
declare global {
    interface HTMLElementTagNameMap {
        "happens-before": HappensBefore;
    }
}
export {};
