package hdds17458

import "interleave/engine"

// Parts of schedules that several presets share.
const (
	early  = "a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.a1."   // om1 flushes and evicts the purge, then deletes the bucket
	late   = "a2.a2.a2.a2."                        // om2 applies all four entries without a flush
	settle = "s1.f1.e1.s2.f2.f2.f2.f2.e2.e2.e2.e2" // both flush and evict the rest
	report = early + late + settle
)

// presets returns the example runs. No event in them is blocked when its turn comes.
func presets() []engine.Preset {
	return []engine.Preset{
		{
			Name:     "report",
			Headline: "agreement",
			Setup:    "shipped",
			Events:   report,
			Title:    "om1 deletes the bucket. om2 has flushed nothing yet, and refuses",
		},
		{
			Name:     "as-run",
			Label:    "The ticket’s test",
			Headline: "agreement",
			Setup:    "pause=on",
			Events:   "p2." + early + "s1.f1.e1." + late + "u2.s2.f2.f2.f2.f2.e2.e2.e2.e2",
			Title:    "the report's own test, in which om2 applies all four entries while its flush thread is paused",
		},
		{
			Name:     "guard",
			Label:    "Purge waits",
			Headline: "agreement",
			Setup:    "shipped-guard",
			Events:   "a1.a1.s1.f1.f1.a1.s1.f1.e1.e1.e1.a1.a2.a2.a2.a2",
			Title:    "the purge waits for the leader to flush, and the OMs still disagree",
		},
		{
			Name:     "control",
			Headline: "agreement",
			Setup:    "shipped-live",
			Events:   "a1.s1.f1.e1.a1.a2.a2.s1.f1.e1.s2.f2.f2.e2.e2",
			Title:    "the snapshot exists, so both OMs refuse",
		},
		{
			Name:     "control-deleted",
			Label:    "Not yet purged",
			Headline: "agreement",
			Setup:    "shipped-deleted",
			Events:   "a1.a1.s1.f1.f1.e1.e1.a1.a2.a2.a2",
			Title:    "the snapshot is deleted but not purged, so both OMs refuse",
		},
		{
			Name:     "control-plain",
			Label:    "No snapshot",
			Headline: "agreement",
			Setup:    "shipped-plain",
			Events:   "a1.a2.s1.f1.e1.s2.f2.e2",
			Title:    "without a snapshot both OMs delete the bucket",
		},
		{
			Name:     "control-two",
			Label:    "Two snapshots",
			Headline: "agreement",
			Setup:    "shipped-two",
			Events:   "a1.a1.a1.a1.s1.f1.f1.f1.f1.e1.e1.e1.e1.a1.a2.a2.a2.a2.a2",
			Title:    "one of two snapshots is left, so both OMs refuse",
		},
		{
			Name:     "control-other",
			Label:    "Other bucket",
			Headline: "agreement",
			Setup:    "shipped-other",
			Events:   early + "a2.a2.a2.a2",
			Title:    "the snapshot was of another bucket, so both OMs delete the bucket",
		},
		{
			Name:     "control-loop",
			Label:    "Client retries",
			Headline: "agreement",
			Setup:    "shipped-loop",
			Events:   "a1.a1.a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.a1.a2.a2.a2.a2.a2.s2.f2.f2.f2.e2.e2.e2.a2",
			Title:    "a client tries again and again, until om1 deletes the bucket",
		},
		{
			Name:     "control-together",
			Label:    "Both evict first",
			Headline: "agreement",
			Setup:    "shipped",
			Events:   "a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.a2.a2.a2.s2.f2.f2.f2.e2.e2.e2.a1.a2",
			Title:    "both OMs flush and evict the purge first, and agree",
		},
		{
			Name:     "patched",
			Headline: "agreement",
			Setup:    "patched",
			Events:   early + late + "s2.f2.f2.f2.i2.r2.s1.f1.s2.f2",
			Title:    "with the patch om2 waits for its flush, and then deletes the bucket as om1 did",
		},
		{
			Name:     "limit",
			CostAt:   9,
			Headline: "progress",
			Setup:    "wait reader=on entry5=other-bucket",
			Events:   "a2.s2.f2.or2.a2.a2.a2.s2.f2.cr2.f2.i2.r2.a2",
			Title:    "DeleteBucket and all later writes wait while the flush is held up: here by a reader of the snapshot, or else by a checkpoint or defragmentation",
		},
		{
			Name:     "limit-paused",
			Label:    "Paused flush",
			Headline: "progress",
			Setup:    "wait-paused",
			Ours:     true,
			Events:   "p2.a2.a2.a2.a2",
			Title:    "if a flush never finishes, which takes a test hook here, DeleteBucket waits for ever",
		},
		{
			Name:     "idle-wait",
			Headline: "progress",
			Setup:    "patched",
			Events:   "a1.a1.a1.s1.f1.f1.f1.a1.i1.r1",
			Title:    "everything is flushed, and om1 still waits for up to a second",
		},
		{
			Name:     "naive",
			Label:    "The simple fix",
			Headline: "no-termination",
			Setup:    "cache-over-db",
			Events:   "a2.a2.a2.a2.s2.f2",
			Title:    "with the simple fix om2 deletes the bucket too early, and terminates",
		},
		{
			Name:     "half-step",
			Label:    "Marker skipped",
			Headline: "agreement",
			Setup:    "skip-marker",
			Events:   "a1.a1.a1.a1.a2.s2.f2.a2.a2.a2",
			Title:    "om2 skips the delete marker, but still finds the purged snapshot in RocksDB",
		},
		{
			Name:     "ids-from-db",
			Label:    "Fix without a wait",
			Headline: "agreement",
			Setup:    "cache-over-db-ids",
			Events:   report,
			Title:    "with the fix that does not wait, both OMs delete the bucket",
		},
		{
			Name:     "one-flush",
			Headline: "agreement",
			Setup:    "wait-one",
			Events:   "a1.a1.a1.s1.a1.f1.f1.f1.r1.a2.s2.a2.a2.a2.f2.r2",
			Title:    "one flush is not enough, because it began before the purge",
		},
		{
			Name:     "reverse",
			Label:    "Leader refuses",
			Headline: "agreement",
			Setup:    "shipped-retry",
			Events:   "a1.a1.a1.a1." + "a2.a2.a2.s2.f2.f2.f2.e2.e2.e2.a2." + "s1.f1.f1.f1.f1.e1.e1.e1.e1.a1.a2.s1.f1.e1.s2.f2.e2",
			Title:    "the leader refuses and om2 deletes. The client tries again, and they agree",
		},
		{
			Name:     "reverse-again",
			Label:    "Refused twice",
			Headline: "agreement",
			Setup:    "shipped-retry",
			Events:   "a1.a1.a1.a1." + "a2.a2.a2.s2.f2.f2.f2.e2.e2.e2.a2." + "a1.a2.s1.f1.f1.f1.f1.e1.e1.e1.e1.s2.f2.e2",
			Title:    "the leader can refuse the second try as well. Then they stay apart",
		},
		{
			Name:     "create-bucket",
			Headline: "agreement",
			Setup:    "shipped-create-bucket",
			Events:   early + late + "a1.a2",
			Title:    "later the bucket is created again, which only one OM can do",
		},
		{
			Name:     "delete-volume",
			Headline: "agreement",
			Setup:    "shipped-delete-volume",
			Events:   early + late + "a1.a2",
			Title:    "later the volume is deleted, which only one OM can do",
		},
		{
			Name:     "catch-up",
			Headline: "agreement",
			Setup:    "crash=on",
			Events:   "cx2." + early + "rs2.a2.a2.a2.a2",
			Title:    "om2 was down, and then applies all four entries back to back",
		},
		{
			Name:     "visible-again",
			Headline: "agreement",
			Setup:    "leader-change=on",
			Events:   report + ".el2.rd2",
			Title:    "om2 becomes the leader, and the deleted bucket is back",
		},
		{
			Name:     "install",
			Label:    "Checkpoint install",
			Headline: "state-agreement",
			Setup:    "install=on",
			Events:   report + ".in1-2",
			Title:    "om2 installs a checkpoint from om1, and both have the same data again",
		},
		{
			Name:     "no-split",
			Label:    "One batch",
			Headline: "no-termination",
			Setup:    "ids-new-bucket-whole",
			Events:   "a1.a1.s1.f1",
			Title:    "om1 flushes the bucket and its snapshot in one batch. It does not find the bucket, and terminates",
		},
	}
}
