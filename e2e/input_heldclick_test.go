//go:build browser

package e2e_test

import (
	"path"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// countAnswers counts in window.answers the steps and the JSON that the page has got. The count
// goes up after the page's own code has had its turn.
const countAnswers = `(() => {
	window.answers = 0;
	const count = () => setTimeout(() => answers++), json = Response.prototype.json, text = Response.prototype.text;
	Response.prototype.json = function () { return json.call(this).finally(count); };
	Response.prototype.text = function () { return text.call(this).finally(count); }; // a class inflates its steps
	window.WebSocket = class extends WebSocket {
		constructor(url) {
			super(url);
			this.addEventListener("message", ({data}) => typeof data === "string" && count());
		}
	};
})()`

// clickAcrossAnswer clicks, and lets the answer that cause leads to arrive between press and release.
func clickAcrossAnswer(tb *tab, selector string, cause func()) {
	tb.t.Helper()
	tb.slowClick(selector, func() {
		before := eval[int](tb, "answers")
		cause()
		tb.awaits("the answer", func() bool { return eval[int](tb, "answers") > before })
	})
}

func newCountingTab(t *testing.T, address string) *tab {
	t.Helper()
	tb := newTab(t, scriptOn)
	tb.before(countAnswers)
	openLive(tb, address)
	return tb
}

// TestClickOutlastsAStep presses "Start flush" while the next step replaces it. The click takes what its slot holds then.
func TestClickOutlastsAStep(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newCountingTab(t, at(base, "k=3&p=report"))
	tb.expireSteps()
	clickAcrossAnswer(tb, "#on-s1", func() { tb.presses(1) })
	tb.awaitsAddress(at(base, "k=5&p=report"))

	openLive(tb, at(base, "k=3&p=report")) // this time the step is kept
	tb.slowClick("#on-s1", func() { tb.presses(1) })
	tb.awaitsAddress(at(base, "k=5&p=report"))
}

// TestClickOutlastsTheEditor presses the controls that the editor draws anew for each answer.
func TestClickOutlastsTheEditor(t *testing.T) {
	t.Parallel()
	tb := newCountingTab(t, at(common(t), "k=10&p=report"))
	keepTyping := func() {
		eval[bool](tb, `(field => (field.value += "!", field.dispatchEvent(new Event("input", {bubbles: true}))))(document.getElementById("note-text"))`)
	}
	// The answer is to the last key before the press, so that key must not wait for an idle page.
	const holdDraft = `(send => (window.fetch = (...args) => new Promise((go) => { window.fetch = send; window.sendDraft = go; }).then(() => send(...args)), true))(fetch)`
	click := func(selector string) {
		t.Helper()
		tb.wait(selector)
		eval[bool](tb, holdDraft)
		keepTyping()
		tb.awaits("the request", func() bool { return eval[bool](tb, "!!window.sendDraft") })
		tb.hurries = true
		clickAcrossAnswer(tb, selector, func() { eval[bool](tb, "(sendDraft(), delete window.sendDraft)") })
		tb.hurries = false
	}
	openEditor(tb)
	writeNote(tb, 1, "Evicted", "om1 has evicted the marker.")
	tb.click("#note-point")
	click(`.pointer[aria-label="om2: Table cache"]`)
	tb.wait("#note-places button")
	tb.click("#note-point")
	stepAhead(tb, 10, 11)
	writeNote(tb, 2, "Later", "Nothing new.")
	click(`.noted[data-note="0"]`)
	tb.shows("10")
}

// startClass begins a class at an address, and returns its teacher and the address of the class.
func startClass(t *testing.T, address string) (teacher *tab, classroom string) {
	t.Helper()
	teacher = newTab(t, scriptOn)
	openLive(teacher, address)
	teacher.click(more)
	teacher.click("#class")
	teacher.wait("html[data-live][data-presents]")
	classroom = teacher.location()
	want(t, "where the teacher is", path.Base(path.Dir(classroom)), "room")
	return teacher, classroom
}

// TestClickOutlastsTheTeacher presses a control on a student's page while the teacher removes it.
func TestClickOutlastsTheTeacher(t *testing.T) {
	t.Parallel()
	teacher, classroom := startClass(t, at(common(t), "k=14&p=report"))
	student := newCountingTab(t, classroom)
	clickAcrossAnswer(student, "#on-a2", func() { teacher.press(kb.End) })
	student.shows("27")
}
