//go:build browser

package e2e_test

import (
	"strconv"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// openFile opens files of testdata from the page that takes files.
func openFile(t *testing.T, s scripting, names ...string) *tab {
	t.Helper()
	tb := newTab(t, s)
	tb.open(common(t) + "/import")
	tb.choose("[type=file]", names...)
	tb.click("button.primary")
	tb.wait(".file")
	settled(tb, s)
	return tb
}

func TestChangeIsInView(t *testing.T) {
	t.Parallel()
	tb := openFile(t, scriptOn, "drawn/ledger.out")
	says(t, tb, ".paths", "book[k1][9]:", "total: 8 → 9")
	for _, size := range [][2]int{{1440, 900}, {1280, 720}, {390, 844}} {
		tb.size(size[0], size[1])
		want(t, "whether every change is in view", eval[bool](tb, `[...document.querySelectorAll(".paths ins")].every((ins) => {
			const box = [...ins.getClientRects()].at(-1);
			return document.elementFromPoint(box.left + 2, box.bottom - 2) === ins;
		})`), true)
		want(t, "whether the page scrolls sideways", eval[bool](tb, "board.scrollWidth > board.clientWidth"), false)
	}
	axe(t, tb)
}

func TestShortNamesStayWhole(t *testing.T) {
	t.Parallel()
	tb := openFile(t, scriptOn, "misread/split-name.out")
	tb.wait(`#view[data-step="1"] .cells code`)
	const split = `[...document.querySelectorAll(".cells code")].filter((e) => e.textContent.length <= 3 && e.getClientRects().length > 1).map((e) => e.textContent).join()`
	for _, size := range [][2]int{{1440, 900}, {1280, 720}, {390, 844}} {
		tb.size(size[0], size[1])
		want(t, "the names in two lines", eval[string](tb, split), "")
	}
}

func TestValuesOpenAlongTheChange(t *testing.T) {
	t.Parallel()
	tb := openFile(t, scriptOn, "drawn/ledger.out")
	const open = `[...document.querySelectorAll(".cells>li>.branch[open]>summary>.field")].map((key) => key.textContent).join()`
	want(t, "the open entries", eval[string](tb, open), "9")
	tb.click(`.steplist [data-step="5"]`) // longer lists fold
	tb.wait(`#view[data-step="5"]`)
	tb.click(".cells>li:nth-child(2) summary")
	tb.click(`.steplist [data-step="4"]`)
	tb.wait(`#view[data-step="4"]`)
	want(t, "the open entries, with the reader's own", eval[string](tb, open), "2,4")
}

// TestPinMovesNoMenu has a bar that is nearly full, so that a longer label would wrap it.
func TestPinMovesNoMenu(t *testing.T) {
	t.Parallel()
	tb := openFile(t, scriptOn, "commit-shipped.out")
	tb.size(1280, 720)
	const top = `document.querySelector("[popovertarget=variables]").getBoundingClientRect().top`
	before := eval[float64](tb, top)
	tb.click("[popovertarget=variables]")
	tb.click(`#variables [aria-label="pin coord"]`)
	tb.wait(`#variables [aria-label="pin coord"][aria-pressed=true]`)
	want(t, "the top of the menu's button", eval[float64](tb, top), before)
}

func TestChooseVariables(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		tb := openFile(t, s, "drawn/raft-handwritten.out")
		const places = `[...document.querySelectorAll("[data-node=s1] .var")].map((place) => place.dataset.variable).join()`
		tb.click("[popovertarget=variables]")
		tb.click(`#variables [aria-label="pin commitIndex"]`)
		tb.wait(`#variables [aria-label="pin commitIndex"][aria-pressed=true]`)
		tb.fill("#filter", "votedFor")
		if s == scriptOff {
			tb.click("#filtering button")
		}
		tb.wait(`#filtering[data-filter=votedFor]`)
		want(t, "the variables of s1", eval[string](tb, places), "commitIndex,votedFor")
		tb.click("[data-node=s1] [data-variable=commitIndex] .last")
		tb.wait(`#view[data-step="11"]`)
		says(t, tb, ".paths", "commitIndex[s1]: 0 → 2")
		tb.reload()
		want(t, "the variables behind the link", eval[string](tb, places), "commitIndex,votedFor")
	})
}

func TestPhoneKeepsChangedWordsWhole(t *testing.T) {
	t.Parallel()
	tb := openFile(t, scriptOn, "misread/seventh-replica.out")
	tb.size(390, 844)
	const lines = `(() => {
		const range = new Range();
		range.selectNodeContents(document.querySelector(".across td:last-child"));
		return range.getClientRects().length;
	})()`
	want(t, "the last value", tb.text(".across td:last-child"), "unhealthy")
	want(t, "its lines", eval[int](tb, lines), 1)
	want(t, "what scrolls", scrolled(tb, ".across"), "")
}

func TestDecidingChangeIsInView(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		tb := openFile(t, s, "misread/crowded-inbox.itf.json")
		says(t, tb, ".across", "chose_tea", "chose_mate")
		for _, size := range [][2]int{{1440, 900}, {1280, 720}} {
			tb.size(size[0], size[1])
			want(t, "whether the values of all processes are in view", eval[bool](tb, `[...document.querySelectorAll(".across td")].every((td) => {
				const box = td.getBoundingClientRect();
				return td.contains(document.elementFromPoint(box.left + 12, box.bottom - 4));
			})`), true)
		}
		const shown = `[...document.querySelectorAll("[data-node=p1] .mail>.thing")].filter((m) => m.checkVisibility()).length`
		want(t, "the messages that p1 shows", eval[int](tb, shown), 3)
		tb.click("[data-node=p1] .tucked summary")
		want(t, "the messages that p1 shows on request", eval[int](tb, shown), 24)
		if s == scriptOn {
			axe(t, tb)
		}
	})
}

func TestCorrectTheNamesOfSteps(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		tb := openFile(t, s, "misread/action-variable.itf.json")
		says(t, tb, ".steplist", "the variable action", "Overflow")
		tb.click(".naming")
		tb.click("#step-names li:nth-child(2)>*")
		tb.wait(`#step-names li:nth-child(2) [aria-current]`)
		want(t, "the name of the last step", eval[string](tb, `document.querySelector(".steplist .cur b+span").textContent`), "t2: level → 9")
	})
}

// isInView is a script that reports whether nothing covers the middle of each element of a selector.
func isInView(selector string) string {
	return `((all) => all.length > 0 && all.every((e) => {
		const box = e.getBoundingClientRect();
		return e.contains(document.elementFromPoint(box.left + box.width / 2, box.top + box.height / 2));
	}))([...document.querySelectorAll(` + strconv.Quote(selector) + `)])`
}

func TestPropertyLeadsThePage(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		tb := openFile(t, s, "misread/tally.out", "misread/Tally.tla")
		tb.size(1440, 780)
		want(t, "the variables that it reads", tb.attr("#property", "data-reads"), "yesMessages phase")
		says(t, tb, "#property pre", "Undecided ==", "~HasDecided(n)")
		want(t, "the first variable of c", tb.attr("[data-node=c] .var", "data-variable"), "yesMessages")
		const propertyAndVariables = "#property > pre, .var:is([data-variable=yesMessages], [data-variable=phase])"
		want(t, "whether they are in view", eval[bool](tb, isInView(propertyAndVariables)), true)
		says(t, tb, ".timeline", "Writes yesMessages")
		if s == scriptOn {
			axe(t, tb)
		}
	})
}

func TestChooseMessages(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		tb := openFile(t, s, "misread/tally.out")
		const drawn = `[...new Set([...document.querySelectorAll(".var .mail")].map((m) => m.closest(".var").dataset.variable))].sort().join()`
		want(t, "whether a property is shown without its specification", tb.exists("#property"), false)
		says(t, tb, "#show-messages", "Messages: messages")
		want(t, "the variables with messages", eval[string](tb, drawn), "messages")
		tb.click("#show-messages")
		tb.click("#messages [data-name=yesMessages]")
		tb.wait("#show-messages[title*=yesMessages]")
		if s == scriptOff {
			tb.click("#show-messages")
		}
		tb.click("#messages [data-name=messages]")
		tb.wait(`#show-messages[title="Messages: yesMessages"]`)
		tb.reload()
		want(t, "the variables with messages behind the link", eval[string](tb, drawn), "yesMessages")
	})
}

func TestMenusOfAFileCloseOnEscape(t *testing.T) {
	t.Parallel()
	tb := openFile(t, scriptOn, "misread/tally.out")
	for _, id := range []string{"processes", "messages", "variables"} {
		isOpen := `document.getElementById("` + id + `").checkVisibility()`
		tb.click("[popovertarget=" + id + "]")
		want(t, "whether "+id+" opens", eval[bool](tb, isOpen), true)
		axe(t, tb)
		tb.press(kb.Escape)
		want(t, "whether "+id+" stays open", eval[bool](tb, isOpen), false)
	}
}

func TestLongNamesDiffer(t *testing.T) {
	t.Parallel()
	tb := openFile(t, scriptOn, "misread/long-names.ndjson")
	const cut = `[...document.querySelectorAll(".stage .name, .lane-titles > span")].filter((e) => e.scrollWidth > e.clientWidth).map((e) => e.textContent).join()`
	for _, size := range [][2]int{{1440, 780}, {390, 844}} {
		tb.size(size[0], size[1])
		want(t, "the names whose end is cut", eval[string](tb, cut), "")
	}
}

func TestViolatingStepIsInView(t *testing.T) {
	t.Parallel()
	tb := openFile(t, scriptOn, "misread/last-step.out")
	for _, size := range [][2]int{{1366, 768}, {1440, 900}, {1920, 1080}} {
		tb.size(size[0], size[1])
		tb.reload()
		want(t, "whether the last step is in view", eval[bool](tb, isInView(".steplist .cur")), true)
	}
}

func TestDifferingEntryIsInView(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		tb := openFile(t, s, "rows/logs.out", "rows/Ledger.tla")
		for _, size := range [][2]int{{390, 844}, {820, 1180}, {1366, 650}, {1440, 780}} {
			tb.size(size[0], size[1])
			want(t, "whether the entries that differ are in view", eval[bool](tb, isInView(".aligned .thing.unlike")), true)
		}
		says(t, tb, ".aligned .heads .unlike", "6")
		tb.click(".aligned [aria-label=b] .unlike")
		says(t, tb, ".aligned [open] > p", "PutKey", "kiwi")
		want(t, "whether its fields are in view", eval[bool](tb, isInView(".aligned [open] > p > span")), true)
		if s == scriptOn {
			axe(t, tb)
		}
		tb.fill("#filter", "kiwi")
		if s == scriptOff {
			tb.click("#filtering button")
		}
		tb.wait("#unmatched:not(:empty)")
		want(t, "whether the filter leaves rows", tb.exists(".aligned"), false)
	})
}

func TestRowsOnPaper(t *testing.T) {
	t.Parallel()
	tb := openFile(t, scriptOn, "rows/logs.out")
	tb.click(".aligned [aria-label=b] .unlike")
	tb.see("print", "prefers-color-scheme", "light")
	const breakInside = `getComputedStyle(document.querySelector(".stage:has(.aligned)")).breakInside`
	want(t, "how a tall diagram breaks", eval[string](tb, breakInside), "auto")
	want(t, "the entries that take a whole row", eval[int](tb, `[...document.querySelectorAll(".aligned details > p")].filter((p) => p.checkVisibility()).length`), 1)
}
