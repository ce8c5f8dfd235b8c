/** How every build bundles its workers: each as one file, because a user's bundler copies a worker
 * without looking at what it imports. */
export const WORKER = /** @type {const} */ ({
  format: "es",
  rolldownOptions: { output: { codeSplitting: false } },
});
