package board

import (
	"strings"
	"testing"
)

// A flush is started and then finished with one button. While that is disabled, it explains the stage that is due.
func TestDisabledFlushGivesTheReasonOfTheStageThatIsDue(t *testing.T) {
	for _, c := range []struct{ name, link, node, want string }{
		{name: "nothing is applied", link: "hdds-17458", node: "om1", want: "is empty"},
		{name: "everything is flushed", link: "hdds-17458?e=a1.s1.f1", node: "om1", want: "is empty"},
		{name: "a reader holds up a flush that has begun", link: "hdds-17458?k=9&p=limit", node: "om2", want: "reads the snapshot"},
		{name: "nothing is applied in a task", link: "hdds-17458/challenge/try-it-yourself", node: "om1", want: "is empty"},
		{name: "no write is applied", link: "hdds-17579", node: "om2", want: "is empty"},
	} {
		if got := idleReason(t, c.link, c.node, "Flush"); !strings.Contains(got, c.want) {
			t.Errorf("%s: the disabled Flush of %s at %s says %q, want %q in it", c.name, c.node, c.link, got, c.want)
		}
	}
}

// idleReason returns the tip of a node's disabled button, or "" if the node has no such button.
func idleReason(t *testing.T, link, node, button string) string {
	t.Helper()
	a := parseLink(t, link)
	for _, n := range newSlotReader(t, a.Scenario).nodesAt(a, noSearch) {
		for _, slot := range n.slots {
			if n.key == node && slot.parts[0].text == button {
				return slot.parts[0].idleReason
			}
		}
	}
	return ""
}
