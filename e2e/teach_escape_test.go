//go:build browser

package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// Escape leaves Present only when it has nothing else to close or to stop. The teacher can then end the class.
func TestEscapeLeavesPresent(t *testing.T) {
	t.Parallel()
	teacher, classroom := startClass(t, at(common(t), "k=3&p=report"))
	student := joinClass(t, classroom)
	teacher.motion(true)
	eval[bool](teacher, holdSteps)
	teacher.press("f")
	for _, c := range []struct{ name, key, shown string }{
		{name: "the join screen", key: "j", shown: "#invite:popover-open"},
		{name: "the shortcuts", key: "?", shown: "#keys:popover-open"},
		{name: "the blank screen", key: "b", shown: "html[data-blank]"},
		{name: "Play", key: "k", shown: "html[data-plays]"},
	} {
		teacher.press(c.key)
		teacher.wait(c.shown)
		teacher.press(kb.Escape)
		teacher.awaits("the end of "+c.name, func() bool { return !teacher.exists(c.shown) })
		want(t, "whether Present outlasts "+c.name, teacher.exists("html[data-present]"), true)
	}
	teacher.press(kb.Escape)
	if teacher.exists("html[data-present]") {
		t.Fatal("Escape with nothing to close has not left Present")
	}
	endClass(teacher)
	awaitText(student, "#along", "has ended")
}
