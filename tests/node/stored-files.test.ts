// The page still reads the links and recordings in tests/stored, and no file there is left untested.
import { globSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { compileCourse } from "../../scripts/build/course/compile.js";
import { isRecording, readRecording } from "../../web/engine/recording.js";
import { Run } from "../../web/package/run.js";
import { unpackFragment } from "../../web/player/features/export/share.js";
import { stepCalled } from "../../web/site/answers/origin.js";
import { lessonsOf } from "../../web/site/course/library.js";

const stored = (path: string) => readFileSync(`tests/stored/${path}`, "utf8");
const fragmentIn = (path: string) => stored(path).trim().slice(1);

test("every stored file is named by a test", () => {
  const tests = globSync([
    "cli/tests/stored*.rs",
    "tests/rust/recorded.rs",
    "tests/{browser,node}/stored*.ts",
    "tests/stored/digests.tsv",
  ]);
  const code = tests.map((path) => readFileSync(path, "utf8")).join("\n");
  const files = globSync("*/**/*.*", { cwd: "tests/stored" });
  expect(files.length).toBeGreaterThan(90);
  expect(files.filter((path) => !code.includes(path.replaceAll("\\", "/")))).toEqual([]);
});

test("the link to a design has the design and its instant", async () => {
  // It was copied from the HTML that `embed` writes, where `&` is escaped.
  const fragment = fragmentIn("link-1/design.txt");
  const text = stored("design-1/basic.hb");
  expect(await unpackFragment(fragment)).toMatchObject({ text });
  const inAddressBar = fragment.replaceAll("&amp;", "&");
  expect(await unpackFragment(inAddressBar)).toMatchObject({ text, timeUs: 1_000_000 });
});

test("a link that was made in the space-time view has that view", async () => {
  expect((await unpackFragment(fragmentIn("link-1/view.txt"))).mode).toBe("space-time");
});

test("the link to an answer has its step, its moved node and the digest at its instant", async () => {
  const { text, timeUs, digest, ...rest } = await unpackFragment(fragmentIn("link-1/answer.txt"));
  expect(rest).toMatchObject({
    origin: { step: "no-reply/1" },
    paceUs: 50_000,
    places: new Map([["n1", { x: 700, y: 300 }]]),
  });
  const lessons = lessonsOf(compileCourse().course);
  expect(stepCalled(lessons, "no-reply/1", text)?.step.title).toBe("One payment");
  const run = await Run.from(text);
  run.seek(timeUs);
  expect(run.digest).toBe(digest);
});

test("the recording of a design plays to its end, with its events, checks and picture", async () => {
  const content = stored("recording-1/series.jsonl");
  const lines = content.trim().split("\n");
  const last: { end: number; digest: string; verdicts: { plain: string }[] } = JSON.parse(
    lines.at(-1) ?? "",
  );
  const file = new File([content], "design.jsonl");
  expect(await isRecording(file)).toBe(true);
  const recording = await readRecording(file);
  recording.seek(last.end);
  expect([recording.text(), recording.ended(), recording.digest(), recording.events()]).toEqual([
    stored("design-1/basic.hb"),
    true,
    last.digest,
    lines.length - 2,
  ]);
  expect(recording.checks()).toMatchObject(last.verdicts.map(({ plain }) => ({ plain })));
  const picture = JSON.stringify([recording.picture("wide"), recording.changed_groups()]);
  for (const part of ["käufer", "app", "cache", "db", "jobs", "mailer", "pay"])
    expect(picture).toMatch(new RegExp(`>${part}[ <]`));
});
