// TiKV's raft.

/** @type {import("../lists.mjs").List} */
export default {
  library: "raft",
  bugs: [
    {
      name: "stale-read",
      about:
        "Late copies of a read's messages confirm a newer read at a deposed leader (0.7.0; as in https://github.com/etcd-io/etcd/issues/20418).",
      test: "current current tikv::followers_answer_reads",
      symptom: "Clients see one copy",
    },
  ],
};
