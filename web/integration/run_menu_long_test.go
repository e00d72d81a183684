//go:build long

package integration

import (
	"fmt"
	"strings"
	"testing"

	"interleave/engine/enginetest"
)

// Each entry of the menu agrees with the box on its page, once all searches have ended. The golden file has the
// headline of each page, so that a review sees when an entry opens at another moment.
func TestMenuAgreesWithItsPages(t *testing.T) {
	t.Parallel()
	var got strings.Builder
	for _, s := range listed() {
		group := ""
		for _, entry := range menuEntries(s) {
			if entry.group != group {
				group = entry.group
				fmt.Fprintf(&got, "# %s: %s\n\n", s.ID, group)
			}
			page := readSettled(t, entry.Href)
			sign, label := ownBox(page)
			if box := strings.TrimSpace(sign + " " + label); entry.Result.Words != box {
				t.Errorf("%s reads %q, but its box says %q", entry.Href, entry.Result.Words, box)
			}
			if name := runNameOf(page); name != entry.Kind {
				t.Errorf("%s has the title %q, but the top bar says %q", entry.Href, entry.Kind, name)
			}
			fmt.Fprintf(&got, "%s [%s]: %s\n", entry.Kind, entry.Label, entry.Result.Words)
			fmt.Fprintf(&got, "  %s\n", entry.Note)
			fmt.Fprintf(&got, "  step %s: %s\n\n", attributeOf(page, "view", "data-step"), headlineOf(page))
		}
	}

	enginetest.Golden(t, "testdata/menu.txt", got.String())
}

// ownBox returns the sign and the label of the box of the versions that a page shows.
func ownBox(page string) (sign, label string) {
	box := find(page, ".endings [aria-current=true]")
	return box.find("i").text(), box.find("[aria-hidden]").text()
}
