// Lit notes its versions in the globals of the page, for warnings of its own. On somebody else's
// page the player leaves nothing behind, so what Lit takes for the globals is an object of ours.

/** @returns {import("vite").Plugin} */
export function litWithoutGlobals() {
  return {
    name: "lit-without-globals",
    transform(code, id) {
      if (!/\/(?:lit-html|lit-element|reactive-element)\.js$/.test(id)) return undefined;
      const own = /(\w+)=globalThis/.exec(code)?.[1];
      const alone = code
        .replace("=globalThis", "={trustedTypes:globalThis.trustedTypes}")
        .replaceAll(/(?<![.\w])litPropertyMetadata/g, `${own}.litPropertyMetadata`);
      return { code: alone, map: null };
    },
  };
}
