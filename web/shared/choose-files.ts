// Lets the user choose files from their disk.

/** The input of the last choice. Safari may collect one that is not in the page, and lose its files. */
let input: HTMLInputElement | undefined;

export function chooseFiles(
  options: Partial<Pick<HTMLInputElement, "accept" | "multiple">>,
  chosen: (files: [File, ...File[]]) => void,
): void {
  input?.remove();
  const own = Object.assign(document.createElement("input"), options, {
    type: "file",
    hidden: true,
  });
  own.addEventListener("change", () => {
    const [first, ...others] = own.files ?? [];
    own.remove();
    if (first) chosen([first, ...others]);
  });
  input = own;
  document.body.append(own);
  own.click();
}
