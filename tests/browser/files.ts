// Helpers that choose and download files as a user does, and that export and import their work.
import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";

export const fileOf = (name: string, content: string | Uint8Array) => ({
  name,
  mimeType: "application/json",
  buffer: Buffer.from(content),
});

export type ChosenFile = ReturnType<typeof fileOf>;

const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();

export async function choose(page: Page, label: string, ...files: ChosenFile[]) {
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), press(page, label)]);
  await chooser.setFiles(files);
}

export async function downloaded(page: Page, label: string) {
  const [download] = await Promise.all([page.waitForEvent("download"), press(page, label)]);
  return fileOf(download.suggestedFilename(), readFileSync(await download.path()));
}

/** On the course's page. */
export async function exportWork(page: Page, name = "Ada") {
  await press(page, "Export progress");
  await page.getByRole("textbox", { name: "Your name" }).fill(name);
  return downloaded(page, "Save the file");
}

/** On the course's page. */
export async function importWork(page: Page, file: ChosenFile) {
  await choose(page, "Import progress", file);
  await page.getByText(`Merged “${file.name}”`).waitFor();
}
