//go:build browser

package e2e_test

import (
	"fmt"
	"testing"
)

// Once a link's page has loaded, the line, claim or chapter that the link points to is marked and in view.
func TestPlaceOfALink(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	for path, marked := range map[string]string{
		"/s/hdds-16832?k=50&p=report":  ".lines .cursor",
		"/s/hdds-17458/about#17458-50": ":target",
		"/s/hdds-17458/walk/timing":    "#chapter",
	} {
		tb.size(1000, 700)
		tb.open(base + path)
		if tb.exists("#view") {
			settled(tb, scriptOn)
		}
		if where := eval[string](tb, fmt.Sprintf(`(e => {
			const r = e?.getBoundingClientRect(), box = {left: 0, right: innerWidth};
			if (!r) return "not there";
			const isOutOfView = r.top < 0 || r.bottom > innerHeight || r.left < box.left || r.right > box.right;
			return isOutOfView ? "at " + JSON.stringify(r) : "";
		})(document.querySelector(%q))`, marked)); where != "" {
			t.Errorf("%.60s: %s is %s, want it in view", path, marked, where)
		}
	}
}
