import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Throttle } from "./throttle.js";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test("what takes nothing has its turn in every frame", () => {
  const throttle = new Throttle(0.1);
  expect(throttle.due).toBe(true);
  throttle.do(() => undefined);
  expect(throttle.due).toBe(true);
});

test("what takes long waits until it has taken no more than its share", () => {
  const throttle = new Throttle(0.1);
  throttle.do(() => void vi.advanceTimersByTime(5));
  vi.advanceTimersByTime(49);
  expect(throttle.due).toBe(false);
  vi.advanceTimersByTime(1);
  expect(throttle.due).toBe(true);
});
