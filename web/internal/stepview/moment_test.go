package stepview_test

import (
	"testing"

	"interleave/web/internal/page"
)

// TestMoment: what a page says where a schedule breaks: why, and what comes of the
// same schedule in the run's own setup with other versions.
func TestMoment(t *testing.T) {
	for _, c := range []struct{ path, query, key, more, patch string }{
		{"hdds-17458", "k=15&p=report", "The replicas have diverged: om1 deleted the bucket, om2 refused.", "",
			"With the patch: At step 15, om2's response to DeleteBucket b is waiting, not CONTAINS_SNAPSHOT. In the end it is OK. No rule is broken there."},
		{"hdds-17458", "p=report", "After flushing the same entries, om2 has the bucket in RocksDB and om1 does not.", "Step 15 broke a rule.",
			"With the patch: At step 15, om2's response to DeleteBucket b is waiting, not CONTAINS_SNAPSHOT. In the end it is OK. No rule is broken there."},
		{"hdds-17579", "k=23&p=report", "Stale read: om2 returns KEY_NOT_FOUND for the acknowledged writes w1 and w2.", "Step 22 broke a rule.",
			"With the patch: At step 22, om2's leader status is “not ready yet”, not “ready”. At step 23, client's answer about key w1 is “not ready, retry”, not “key not found”. No rule is broken there."},
		{"hdds-17579", "p=limit", "Stale read: om2 returns KEY_NOT_FOUND for the acknowledged write w1.", "",
			"As shipped: At step 10, om2's leader status is “ready”, not “not ready yet”. The same rule is broken there too."},
		{"hdds-16832", "k=52&p=report", "NullPointerException: om1 cannot install a checkpoint, because its snapshot provider lacks om2.", "Step 7 broke a rule.",
			"With the patch: At step 7, om1's snapshot provider's peer list is om2, not empty. At step 52, om1's checkpoint install is “downloaded, not completed yet”, not “failed”. In the end it is installed. No rule is broken there."},
		{"hdds-16832", "k=52&p=limit", "NullPointerException: om1 cannot install a checkpoint, because its snapshot provider lacks om2.", "Step 7 broke a rule.",
			"With the patch: At step 7, om1's snapshot provider's peer list is om2, not empty. At step 52, om1's checkpoint install is “downloaded, not completed yet”, not “failed”. In the end it is installed. No rule is broken there."},
		{"hdds-16804", "p=report", "SCM requested the reconciliation of c11 twice, and d1 never ran it.", "",
			"With the patch: At step 67, d1's reconcile, c11 is queued, not lost. In the end it is done. No rule is broken there."},
		{"hdds-16810", "k=12&p=report", "d3 reports container BCSID 4, but its chunk 2 is missing.", "",
			"With the patch: At step 12, d3's container BCSID is 0, not 4. No rule is broken there."},
		{"hdds-17458", "k=19&p=as-run", "The replicas have diverged: om1 deleted the bucket, om2 refused.", "",
			"With the patch: At step 19, om2's response to DeleteBucket b is waiting, not CONTAINS_SNAPSHOT. No rule is broken there."},
		{"hdds-13086", "p=report", "d1 runs two reconciliations of c1 at the same time.", "",
			"With the patch: At step 5, d1's supervisor queue is “with d2 and d3”, not “with d2 and d3 / with d2 and d4”. At step 7, d1's running tasks is “with d2 and d3”, not “with d2 and d3 / with d2 and d4”. But the next event breaks a rule there: “d1 asks every peer that a command lists”."},
		{"hdds-16810", "k=11&p=report", "The replicas differ for now. d2 and d3 lack chunk 2, and their container BCSIDs do not claim it.", "This run breaks a rule at step 12.",
			""},
		{"hdds-16810", "k=4&p=missing", "d3 reports container BCSID 4, but its chunk 2 is missing.", "",
			"As shipped: At step 2, d3's container BCSID of the peer is nothing, not 4. The same rule is broken there too."},
	} {
		u, _ := runAt(t, "/s/"+c.path+"?"+c.query)
		v := u.Page("", page.ShortForm{}).Verdict
		patch := ""
		if v.Patch != nil {
			patch = v.Patch.Label + ": " + v.Patch.Says
		}
		if v.Key != c.key || v.More != c.more || patch != c.patch {
			t.Errorf("{%q, %q, %q, %q,\n\t%q},", c.path, c.query, v.Key, v.More, patch)
		}
	}
}
