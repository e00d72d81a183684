//go:build browser

package e2e_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// The log of an OM that refuses to delete a bucket.
const refused = `2026-03-01 12:00:01,000 INFO om.OMSnapshotCreateRequest: Created snapshot 'nightly' ` +
	`(snapshotId='5f') under path 'sales/orders'
2026-03-01 12:00:02,000 INFO om.OMSnapshotPurgeRequest: Successfully executed snapshotPurgeRequest for snapshots: ` +
	`[/sales/orders/nightly (snapshotId='5f')] along with updating snapshots: [].
2026-03-01 12:00:03,000 ERROR om.OMBucketDeleteRequest: Delete bucket failed for bucket:orders in volume:sales
`

// A pasted log is matched to a run, and each step shows its lines of the log. Without scripts, the lines stay
// on the page with the match.
func TestMatched(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		base := common(t)
		tb := newTab(t, s)
		tb.open(base + "/s/hdds-17458/match")
		tb.click(".import form summary")
		tb.fill("[name=text-om2]", refused)
		tb.click(".import form .primary")
		says(t, tb, ".matched .diagnosis", "Maybe: ", "What would tell: Give the audit log")
		const line = "om2:1 Created snapshot 'nightly'"
		says(t, tb, ".matched ol", line, "om2:3 Delete bucket failed for bucket:orders in volume:sales")
		if s != scriptOn {
			says(t, tb, ".matched", "Without JavaScript the lines of the log stay on this page")
			tb.click(".matched li:first-child a")
			tb.wait("#view[data-step='1']")
			return
		}
		tb.click(".matched .primary")
		tb.wait("#view")
		settled(tb, s)
		says(t, tb, "#matched", "om2:3 Delete bucket failed for bucket:orders in volume:sales")
		tb.screenshot("matched")
		tb.press(kb.Home)
		tb.wait("#view[data-step='0']")
		if eval[bool](tb, `document.getElementById("matched").checkVisibility()`) {
			t.Error("the start has lines of the log")
		}
		tb.press(kb.ArrowRight)
		tb.wait("#view[data-step='1']")
		says(t, tb, "#matched", line)
		tb.press(kb.ArrowRight)
		tb.wait("#view[data-step='2']")
		tb.click("#on-a1") // in place of the step that the log tells of
		tb.wait("#view[data-step='3']")
		if lines := tb.text("#matched"); lines != "" {
			t.Errorf("a step that the log does not tell of has %q", lines)
		}
	})
}

// TestDroppedFolder checks that the files of a dropped folder keep their paths, which tell their nodes apart.
func TestDroppedFolder(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for _, host := range []string{"alder", "beech"} {
		if err := os.Mkdir(filepath.Join(dir, host), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(dir, host, "ozone-om.log"), []byte(refused), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	tb := newTab(t, scriptOn)
	tb.open(common(t) + "/s/hdds-17458/match")
	dragFile(tb, dir, "dragEnter", "dragOver", "drop")
	tb.awaits("two files in the field", func() bool { return eval[int](tb, `document.querySelector("[name=file]").files.length`) == 2 })
	tb.click(".import form .primary")
	says(t, tb, ".matched", "om1: 3 known lines", "from alder/ozone-om.log", "from beech/ozone-om.log")
}
