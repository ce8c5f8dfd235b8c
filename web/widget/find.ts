// Looks up required elements in a player's own markup.

/** Returns the element that matches a selector. Throws if it is missing or of the wrong type. */
export function find<E extends Element>(
  box: ParentNode,
  selector: string,
  kind: abstract new () => E,
): E {
  const element = box.querySelector(selector);
  if (!(element instanceof kind)) throw new Error(`The player lacks its ${selector}.`);
  return element;
}
