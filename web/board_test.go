package web_test

import (
	"strings"
	"testing"
)

// TestClaims: a claim that a step changes shows what it was before; one that
// comes beside others is no change of those.
func TestClaims(t *testing.T) {
	for target, want := range map[string]struct{ has, hasNot string }{
		"/s/hdds-16810?k=12&p=report":       {"changed fromBCSID 0 → to BCSID 4", ""},
		"/s/hdds-17579?k=10&p=linearizable": {"om2 claims✕ not held: reports readyom2 claims✕ not held: ReadIndex passed", "changed fromReadIndex"},
	} {
		page := text(read(t, target))
		if !strings.Contains(page, want.has) {
			t.Errorf("%s does not say %q", target, want.has)
		}
		if want.hasNot != "" && strings.Contains(page, want.hasNot) {
			t.Errorf("%s says %q", target, want.hasNot)
		}
	}
}

// TestMatrixSaysAll: the patch matrix has a column for each property of each
// declared setup.
func TestMatrixSaysAll(t *testing.T) {
	page := text(read(t, "/s/hdds-17579/check"))
	for _, title := range []string{"A default read sees every acknowledged write", "A ready leader has applied all writes of earlier terms", "A leader becomes ready"} {
		if !strings.Contains(page, title) {
			t.Errorf("the matrix has no column %q", title)
		}
	}
}

// TestQuietRows: a step that changes no value is called by its event and says
// that; rows that stay the same are folded away, and counted.
func TestQuietRows(t *testing.T) {
	h := reading()
	const says, folds = "No value changes.", "more values"
	if page := text(body(t, get(h, "/s/hdds-17579?k=13&p=patched-linearizable"))); !strings.Contains(page, says) || !strings.Contains(page, "Step 13: client sends om2 a leader-only read: not ready, retry.") {
		t.Errorf("a step that changes nothing does not say %q beside its event", says)
	}
	page := body(t, get(h, "/s/hdds-17458?k=14&p=report"))
	if strings.Contains(page, says) || !strings.Contains(page, folds) {
		t.Errorf("a step that changes something says %q, or folds nothing", says)
	}
}
