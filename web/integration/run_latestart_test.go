//go:build long

package integration

import "testing"

func TestLateStartIsAnnounced(t *testing.T) {
	const late = "after 22 steps of setup"
	page := read(t, "/s/hdds-16832?p=report")
	wantText(t, "the menu of runs", find(page, ".item.own").text(), late)
	own := read(t, find(page, ".item.own").attr("href"))
	wantText(t, "the start of a reader's run", text(own), "Your run starts "+late+". Use ⋮ to ")
	wantNoText(t, "a run that starts at step 0", read(t, "/s/hdds-17458"), "of setup")
}
