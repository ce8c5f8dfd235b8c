import { expect, test } from "vitest";
import { noticeWords } from "./notice-words.js";

const CALM = { isOutdated: false, isUpdating: false, miss: undefined, isBackOnline: false };

test("a search for updates is silent until it has found one", () => {
  expect(noticeWords({ ...CALM, isUpdating: true })).toBeUndefined();
  expect(noticeWords({ ...CALM, isOutdated: true })?.button?.label).toBe("Update now");
});

test.each([
  [{ miss: "network" }, /offline.*not been saved/, "reload"],
  [{ miss: "network", isOutdated: true, isBackOnline: true }, /online again/, "reload"],
  [{ miss: "gone", isUpdating: true }, /Fetching the site's new version/, undefined],
  [{ miss: "gone", isOutdated: true }, /only in the new version/, "reload"],
  [{ miss: "gone" }, /no new version could be downloaded/, "look"],
] as const)("a miss says its cause and the way out: %j", (state, message, action) => {
  const words = noticeWords({ ...CALM, ...state });
  expect(words?.message).toMatch(message);
  expect(words?.button?.action).toBe(action);
});
