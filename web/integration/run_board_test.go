//go:build long

package integration

import (
	"strings"
	"testing"
)

// The patch matrix has a column for each property of each declared setup.
func TestMatrixSaysAll(t *testing.T) {
	page := text(read(t, "/s/hdds-17579/check"))
	titles := []string{
		"A default read sees every acknowledged write",
		"A ready leader has applied all writes of earlier terms",
		"A leader becomes ready",
	}
	for _, title := range titles {
		if !strings.Contains(page, title) {
			t.Errorf("the matrix has no column %q", title)
		}
	}
}

// TestQuietStep checks that a step that changes no value says so.
func TestQuietStep(t *testing.T) {
	const says = "No value changes."
	if page := text(read(t, "/s/hdds-17579?k=13&p=patched-linearizable&x=diagram")); !strings.Contains(page, says) {
		t.Errorf("a step that changes nothing does not say %q", says)
	}
	if strings.Contains(read(t, "/s/hdds-17458?k=14&p=report&x=diagram"), says) {
		t.Errorf("a step that changes something says %q", says)
	}
}
