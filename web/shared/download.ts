// Hands a file to the browser's downloads.

/** Safari reads the blob some time after the click, so its URL must stay valid for a while. */
const READ_WITHIN_MS = 60_000;

export function download(file: Blob, name: string): void {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(file);
  link.download = name;
  link.click();
  window.setTimeout(() => URL.revokeObjectURL(link.href), READ_WITHIN_MS);
}

/** The name of a file that is called after a title. */
export function fileNameOf(title: string, extension: string): string {
  const words = title.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? ["run"];
  return `${words.join("-")}.${extension}`;
}
