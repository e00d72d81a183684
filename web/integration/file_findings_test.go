//go:build long

package integration

import (
	"strings"
	"testing"
)

// A step that is named after a group of actions is described, and the group's name stays on its page.
func TestGroupOfActionsStaysWithinReach(t *testing.T) {
	const group, described = "MCNextAsync", "a receives Ack from b"
	path, read := misreadFile(t, "action-groups.out")
	page := read(path + "?k=6")
	if got := text(headlineOf(page)); !strings.HasSuffix(got, described) {
		t.Errorf("the headline is %q, want it to end in %q", got, described)
	}
	if got := find(page, ".changes h2").text(); !strings.Contains(got, group) {
		t.Errorf("the changes have the heading %q, want %s in it", got, group)
	}
	found := find(read(path+"/go?k=0&filter=unreliable&to=filter"), "#found-steps [data-step]")
	if got := strings.Join(found.attrs("data-step"), " "); got != "3" {
		t.Errorf("the filter finds MCNextUnreliable in the steps %q, want 3", got)
	}
	saved := read(path + "/export?format=html")
	link := find(saved, "#s6 > a").text()
	below := strings.Join(find(saved, "#s6 > small").texts(), " ")
	if !strings.HasSuffix(link, described) {
		t.Errorf("a saved page lists the step as %q, want %q", link, described)
	}
	if !strings.Contains(below, group) {
		t.Errorf("a saved page has %q below the step, want %s", below, group)
	}
}

func TestActionPropertyIsBlamedOnItsStep(t *testing.T) {
	h := taking(t, nil)
	twoTraces := strings.Repeat(trace(t, "misread/action-property.out"), 2)
	path, _, _ := strings.Cut(give(t, h, "/import", "", "", twoTraces).Header.Get("Location"), "?")
	for _, link := range []string{"", "/embed?k=2", "/export?format=html", "/export?format=text", "/export?format=json"} {
		got := body(t, get(h, path+link))
		wantText(t, path+link, got, "Step 2 violates EpochGrows.")
		wantNoText(t, path+link, got, "The run ends in step 2")
	}
}

func TestActionPropertyIsNoLivenessProperty(t *testing.T) {
	for name, want := range map[string]bool{"../token-picture.out": true, "action-property.out": false} {
		path, read := misreadFile(t, name)
		if got := strings.Contains(read(path+"?k=1"), "This is a liveness property"); got != want {
			t.Errorf("the page of %s speaks of liveness: %t, want %t", name, got, want)
		}
	}
}

func TestTabNamesThePropertyOrTheFile(t *testing.T) {
	h := taking(t, nil)
	violation := trace(t, "misread/action-groups.out")
	deadlock := strings.Replace(violation, "Invariant CopiesAgree is violated", "Deadlock reached", 1)
	for content, want := range map[string]string{violation: "CopiesAgree · MC, step 2", deadlock: "run.txt · MC, step 2"} {
		path, _, _ := strings.Cut(give(t, h, "/import", "", "", content).Header.Get("Location"), "?")
		if got := find(body(t, get(h, path+"?k=2")), "title").text(); !strings.HasPrefix(got, want) {
			t.Errorf("the title is %q, want it to begin with %q", got, want)
		}
	}
}

// The first state of a file that lacks its beginning is not the start, and a violation there must not read like one in
// an initial state.
func TestTraceWithoutBeginningHasNoStart(t *testing.T) {
	claims := []string{"The start:", "at the start", "othing has happened", "the start</", ", start ·"}
	path, read := misreadFile(t, "garden-last-state.out")
	h := taking(t, nil)
	initial := strings.Replace(trace(t, "misread/garden-last-state.out"), "State 5", "State 1", 1)
	initialPath := give(t, h, "/import", "", "", initial).Header.Get("Location")
	wantText(t, "the page of a violation in an initial state", body(t, get(h, initialPath)), claims...)
	for _, link := range []string{"", "/embed", "/about", "/export?format=html"} {
		page := read(path + link)
		wantText(t, "the page "+link, page, "is violated in this state")
		wantNoText(t, "the page "+link, page, claims...)
	}
	if got, want := text(headlineOf(read(path))), "State 5 in the file"; got != want {
		t.Errorf("the headline is %q, want %q", got, want)
	}
	for _, format := range []string{"json", "text"} {
		wantText(t, "the export as "+format, read(path+"/export?format="+format), "is violated in this state")
	}
}

func TestFirstStateHasTheNumberOfItsTool(t *testing.T) {
	itf := func(first, second string) string {
		return `{"vars":["x"],"states":[{"#meta":{"index":` + first + `},"x":1},{"#meta":{"index":` + second + `},"x":2}]}`
	}
	for _, c := range []struct {
		name, content string
		step          string
		want          string
	}{
		{name: "ITF", content: itf("7", "8"), step: "0", want: "State 7 in the file"},
		{name: "ITF, the next step", content: itf("7", "8"), step: "1", want: "Step 1, state 8 in the file"},
		{name: "ITF that counts from 1", content: itf("1", "2"), step: "0", want: "The start"},
		{name: "Quint, which counts from 0", content: "[State 1] { x: 1 }\n\n[State 2] { x: 2 }\n", step: "0", want: "State 1 in the file"},
	} {
		h := taking(t, nil)
		path := give(t, h, "/import", "", "", c.content).Header.Get("Location")
		if got := text(headlineOf(body(t, get(h, path+"/embed?k="+c.step)))); !strings.HasPrefix(got, c.want) {
			t.Errorf("%s: the headline is %q, want it to begin with %q", c.name, got, c.want)
		}
	}
}
