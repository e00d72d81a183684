//go:build browser

package main

import "fmt"

// writeNotes writes three notes on the report's run, and goes back to the second.
func writeNotes(t tab) {
	for i, n := range []struct {
		step        int
		title, text string
	}{
		{10, "The leader has evicted the marker", "om1 has flushed the purge, so nothing reminds it of the snapshot."},
		{15, "Same entry, another answer", "om2 takes the marker for a snapshot."},
		{14, "The follower is catching up", "om2 has applied three entries back to back. Its cache still has the delete marker, and `DeleteBucket` comes next."},
	} {
		t.openPage(fmt.Sprintf("%s?k=%d&p=report", reportPath, n.step), liveViewSelector)
		t.waitUntilTrue(fmt.Sprintf(`document.querySelectorAll(".noted").length === %d`, i))
		t.click("#share-write") // the editor opens, or stays open
		for field, value := range map[string]string{"#note-title": n.title, "#note-text": n.text} {
			t.evalString(fmt.Sprintf(`String((%[1]s.value = %[2]q, %[1]s.dispatchEvent(new Event("input", {bubbles: true}))))`, querySelectorJS(field), value))
		}
		t.waitForElement("#note-list a[href][aria-current]")
	}
}
