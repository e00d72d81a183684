//go:build long

package integration

import (
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// outcomesOf returns the outcome of each version's box.
func outcomesOf(page string) []string { return find(page, "[data-outcome]").attrs("data-outcome") }

// boxSigns returns each ✓ and ✕ of the versions' boxes.
func boxSigns(page string) []string {
	return find(page, ".endings i:matches(^[✓✕]$)").texts()
}

// TestEndingsOnPage checks the tone of a step, both endings and the landmarks.
func TestEndingsOnPage(t *testing.T) {
	const rejected = "17458?v=om1.cache-over-db.om2.cache-over-db&e=a1.a1.a1.a1.a2.a2.a2.a2"
	for _, c := range []struct{ at, tone, endings, signs, landmarks string }{
		{"17458", "", "well well", "✓", ""},
		{"17458?k=14&p=report", "", "harm well", "✕ ✓", "failure"},
		{"17458?k=15&p=report", "bad", "harm well", "✕ ✓", "failure"},
		{"17458?v=om1.wait.om2.wait&k=15&p=report", "", "harm well", "✕ ✓", "effect converged"},
		{"17458?p=reverse", "warn", "healed well", "✕ ✓", "cause failure recovered"},
		{rejected, "", "dormant well harm", "✓ ✕", "fork effect"},
		{"16804?k=55&p=report", "warn", "harm well", "✕ ✓", "cause failure"},
		{"16804?v=kinds.ec&p=report", "", "unfit unfit", "", ""},
		{"16832?k=7&p=control", "warn", "dormant well", "✓", "cause"},
		{"13086?p=report", "bad", "harm harm", "✕ ✕", "cause failure"},
	} {
		page := read(t, "/s/hdds-"+c.at)
		got := []string{
			firstCapture(mustFind(t, page, "section.verdict").attr("class"), `^verdict ?(\w*?) ?(?:is-outcome)?$`),
			strings.Join(outcomesOf(page), " "),
			strings.Join(boxSigns(page), " "),
			strings.Join(find(page, "[id^=mark-]").idsAfter("mark-"), " "),
		}
		want := []string{c.tone, c.endings, c.signs, c.landmarks}
		if !slices.Equal(got, want) {
			t.Errorf("%s: tone, endings, signs and landmarks are %q, want %q", c.at, got, want)
		}
		if isMarked := strings.Contains(page, `<span class="sr">failure`); isMarked && c.tone != "bad" {
			t.Errorf("%s: the diagram marks a failure, want none with the tone %q", c.at, c.tone)
		}
	}
}

// TestWaysThroughEndings follows the links between the endings, the tail and the fork.
func TestWaysThroughEndings(t *testing.T) {
	const patched = "17458?v=om1.wait.om2.wait&"
	for _, c := range []struct{ at, id, want string }{
		{"17458?k=3&p=report", "ending-second", patched + "k=3&p=report"},
		{"17458?p=report", "ending-second", patched + "e=i2.r2.s2.f2.e2&p=report"},
		{"17458?k=3&p=report", "ending-first", "17458?k=3&p=report"},
		{patched + "e=i2.r2&p=report", "ending-first", "17458?p=report"},
		{"17458?e=a1.a1.a1.a1.a2.a2.a2.s2.f2.f2.f2.e2.e2", "go-forward", "17458?e=a1.a1.a1.a1.a2.a2.a2.s2.f2.f2.f2.e2.e2.e2"},
		{patched + "p=report", "see-it-act", patched + "k=15&p=report"},
		{"17458?p=report", "try-it", "17458/challenge/try-it-yourself"},
		{patched + "p=report", "go-forward", patched + "e=i2&p=report"},
		{patched + "e=i2.r2&p=report", "side-by-side", "17458?a=2&w=patched&p=report&x=from-b"},
		{"17458?w=patched&p=report", "go-forward", "17458?a=1&w=patched&p=report"},
		{"17458?a=1&w=patched&p=report", "go-back", "17458?w=patched&p=report"},
		{"17458?a=2&w=patched&p=report", "ending-second", patched + "e=i2.r2&p=report"},
		{"16804?k=55&p=report", "mark-failure", "16804?p=report"},
	} {
		if got := hrefOf(read(t, "/s/hdds-"+c.at), c.id); got != "/s/hdds-"+c.want {
			t.Errorf("%s: %s leads to %q, want %s", c.at, c.id, got, c.want)
		}
	}
	left := hrefOf(read(t, "/s/hdds-17458?k=3&p=report"), "on-a2")
	if back := hrefOf(read(t, left), "mark-fork"); !strings.HasPrefix(back, "/s/hdds-17458?k=3&p=report&b=") {
		t.Errorf("from %s the fork leads to %q, want step 3 of the ticket's run with a branch", left, back)
	}
	escape := read(t, hrefOf(read(t, "/s/hdds-16804?k=55&p=report"), "other-order"))
	if ends := outcomesOf(escape); ends[0] != "well" {
		t.Errorf("the order that avoids the failure has the outcome %s, want well", ends[0])
	}
}

// TestTailAddresses checks that each state in a tail has one address.
func TestTailAddresses(t *testing.T) {
	h := reading()
	for from, want := range map[string]string{
		"?v=om1.wait.om2.wait&a=2&p=report":    "?v=om1.wait.om2.wait&e=i2.r2&p=report",
		"?a=99&w=patched&p=report":             "?a=5&w=patched&p=report",
		"?k=3&a=2&p=report":                    "?k=3&p=report",
		"/go?w=patched&p=report&to=k.29":       "?a=2&w=patched&p=report",
		"/go?p=report&to=as.patched.15":        "?v=om1.wait.om2.wait&k=15&p=report",
		"/why?k=3&p=report":                    "?k=3&p=report",
		"/ending?v=om1.wait.om2.wait&p=report": "?v=om1.wait.om2.wait&p=report",
	} {
		if got := get(h, "/s/hdds-17458"+from).Header.Get("Location"); got != "/s/hdds-17458"+want {
			t.Errorf("%s leads to %q, want %s", from, got, want)
		}
	}
	for _, bad := range []string{"?a=x", "?a=-1", "/go?p=report&to=k.99", "/go?p=report&to=as.best.1", "/go?p=report&to=as.patched.99"} {
		if status := get(h, "/s/hdds-17458"+bad).StatusCode; status != http.StatusBadRequest {
			t.Errorf("%s answers %d, want 400", bad, status)
		}
	}
}

// TestStepDoesNotWait checks that a step comes without the search, claims nothing until then, and
// has the result once somebody has asked for it.
func TestStepDoesNotWait(t *testing.T) {
	const query = "?v=containers.1.sends.2&e=s1-1-r.dp1.fo2.s1-1-r.dp1"
	h := serve(t, "")
	fragment := func() string {
		return string(socketAnswer(h, httptest.NewRequest(http.MethodGet, "/ws", nil), "/s/hdds-16804"+query).HTML)
	}
	const warning = `class="verdict warn`
	before := fragment()
	if !strings.Contains(before, "data-pending") || strings.Contains(before, warning) || slices.Contains(boxSigns(before), "✓") {
		t.Errorf("before the search, the step claims something, or is not pending: %.2000s", before)
	}
	get(h, "/s/hdds-16804/ending"+query)
	if after := fragment(); strings.Contains(after, "data-pending") || !strings.Contains(after, warning) {
		t.Errorf("after the search, the step is pending, or nothing is decided: %.2000s", after)
	}
}

// TestOutlookStandsInOnePlace checks that both boxes give outlooks or neither, and where "Show me" leads.
func TestOutlookStandsInOnePlace(t *testing.T) {
	for _, c := range []struct{ at, places, way string }{
		{"17458", "ending-first possible, ending-second impossible", "show-me"},
		{"17458?p=control", "", ""},
		{"17458?k=14&p=report", "", "mark-failure"},
		{"17458?k=15&p=report", "", ""},
		{"17458?v=om1.wait.om2.wait&k=15&p=report", "", ""},
		{"17458?e=a2.a2.a2.a2.a1.a1", "ending-first possible, ending-second impossible", "show-me"},
		{"17579?v=stall.on&e=w1.r1-2.c1.h1.a1.el2.r2-1.r2-3.c2.r2-3.h2.cf2", "ending-first possible, ending-second impossible", "show-me"},
		{"16804?v=kinds.ec&p=report", "", ""},
	} {
		page := read(t, "/s/hdds-"+c.at)
		var places []string
		for _, place := range find(page, "[data-outlook]").each() {
			places = append(places, place.attr("id")+" "+place.attr("data-outlook"))
		}
		if got := strings.Join(places, ", "); got != c.places {
			t.Errorf("%s has outlooks in %q, want %q", c.at, got, c.places)
		}
		if c.way != "" && !strings.Contains(read(t, hrefOf(page, c.way)), `class="verdict bad`) {
			t.Errorf("%s: %s leads to no failure", c.at, c.way)
		}
	}
}

// TestNextKeepsToTheCounterexample presses Next as a reader without JavaScript does, in the setup of each report's run.
func TestNextKeepsToTheCounterexample(t *testing.T) { testNextKeepsToTheCounterexample(t, firstCase) }

func testNextKeepsToTheCounterexample(t *testing.T, p portion) {
	for _, at := range casesOf(p, []string{"17458", "17579?v=stall.on", "16832?v=cut.on", "16804", "16810"}) {
		page := read(t, "/s/hdds-"+at)
		failure := find(page, "#show-me").attrs("data-plays-to")
		if len(failure) != 1 {
			t.Fatalf("%s announces no counterexample", at)
		}
		planned := find(page, ".event.planned").attrs("data-event")
		next := hrefOf(page, "go-forward")
		if len(planned) == 0 || !regexp.MustCompile(`\be=`+planned[0]+`\b`).MatchString(next) {
			t.Errorf("%s: the event %q is marked, but Next leads to %s", at, planned, next)
		}
		for !strings.Contains(page, `class="verdict bad`) {
			page = read(t, hrefOf(page, "go-forward"))
		}
		if step := find(page, "#view").attrs("data-step"); !slices.Equal(step, failure) {
			t.Errorf("%s announces a failure at step %s, but Next reaches it at %s", at, failure, step)
		}
	}
}

// TestTimelineHasNoSecondOutlook has a run whose tail fails, but later than the announced counterexample.
func TestTimelineHasNoSecondOutlook(t *testing.T) {
	const own = "/s/hdds-17458?e=a2.a2.a2.a2"
	shown := hrefOf(read(t, own), "show-me")
	for at, want := range map[string][]string{own + "&k=2": nil, own: nil, shown: {"15"}} {
		if got := find(read(t, at), "#mark-failure").attrs("data-step"); !slices.Equal(got, want) {
			t.Errorf("%s flags a failure at step %s, want %s", at, got, want)
		}
	}
}

// TestLeaveItAlone checks that the tail stays within reach, and keeps its address, where Next leaves it.
func TestLeaveItAlone(t *testing.T) {
	const own = "/s/hdds-17458?e=a1.a1.a1.a1.a2.a2.a2.s2.f2.f2.f2.e2.e2"
	got := hrefOf(read(t, own), "leave-alone")
	tail := get(reading(), own+"&a=99").Header.Get("Location")
	if got != tail {
		t.Errorf("leave-alone leads to %s, want the end of the tail, %s", got, tail)
	}
	if !strings.HasPrefix(got, own+".a2") {
		t.Errorf("leave-alone leads to %s, want a run that begins with %s.a2", got, own)
	}
}

// TestCounterexampleInALongRun uses the button of the form, which takes the place of a link there.
func TestCounterexampleInALongRun(t *testing.T) {
	run := "pause.on&e=a2.a2.a2" + strings.Repeat(".p1.u1", 120)
	command := attributeOf(read(t, "/s/hdds-17458?v="+run), "show-me", "value")
	if command == "" {
		t.Fatal("the outlook has no button")
	}
	to := get(reading(), "/s/hdds-17458/go?v="+run+"&to="+command).Header.Get("Location")
	if !strings.Contains(read(t, to), `class="verdict bad`) {
		t.Errorf("the button leads to %s, want a run that shows a failure", to)
	}
}

// TestChallengeKeepsEndings checks that a player is not told how the run ends.
func TestChallengeKeepsEndings(t *testing.T) {
	for _, s := range listed() {
		for _, c := range s.Challenges {
			page := read(t, "/s/"+s.ID+"/challenge/"+c.Name)
			wantNoText(t, "the challenge "+c.Name+" of "+s.ID, page,
				"data-outcome", "data-tail", `id="mark-`, "data-topic",
				"data-ahead", "data-outlook", "data-plays-to", "a failure is inevitable")
		}
	}
}
