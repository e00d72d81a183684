//go:build browser

package e2e_test

import "testing"

// TestHelpBadgesCoverNoTitle checks that a numbered title of the sample leaves room for its badge.
func TestHelpBadgesCoverNoTitle(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.size(1440, 800)
	tb.open(common(t) + "/help")
	const uncovered = `[...document.querySelectorAll(".sample .caption > span:first-child")].filter(title => {
		const badge = getComputedStyle(title.parentNode, "::before");
		const room = title.getBoundingClientRect().left - title.parentNode.getBoundingClientRect().left;
		return /\d/.test(badge.content) && room >= parseFloat(badge.width);
	}).map(title => title.textContent).join(", ")`
	want(t, "the titles beside a badge", eval[string](tb, uncovered), "Log, Cache, Entry 3 returns")
}
