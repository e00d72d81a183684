//go:build long

package integration

import (
	"net/http"
	"path"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/teach/walkthrough"
	"interleave/web"
)

// TestDetourPages checks the addresses of a rival and of one of two switches.
func TestDetourPages(t *testing.T) {
	const order, patch = "/s/etcd-13766/walk/ahead", "/s/hdds-16810/walk/patch"
	h := reading()
	for target, says := range map[string]string{
		order:                       "Which order fails?",
		order + "?answer=rival":     "This order does not fail.",
		order + "?answer=rival&k=9": "m2 writes",
		order + "?answer=shown":     "This order leads to the failure. m2 commits first.",
		patch + "?answer=onlyf451":  "That is not enough. d3 is patched.",
	} {
		if r := get(h, target); r.StatusCode != http.StatusOK || !strings.Contains(text(body(t, r)), says) {
			t.Errorf("%s answers %d, or does not say %q", target, r.StatusCode, says)
		}
	}
	for target, want := range map[string]string{
		order + "?guess=5653&answer=5653": order + "?answer=shown", // the question of an older release
		order + "?answer=rival&k=3":       order + "?answer=rival",
		order + "?answer=onlyf451":        order,
		patch + "?answer=rival":           patch,
	} {
		if got := get(h, target).Header.Get("Location"); got != want {
			t.Errorf("%s leads to %q, want %s", target, got, want)
		}
	}
}

// TestVerdictIsAboutTheAnswer checks that a reader who chooses an order is told whether that was
// right, without the signs of a failure, and that one who only looks at it is not judged.
func TestVerdictIsAboutTheAnswer(t *testing.T) {
	for query, want := range map[string][2]string{
		"guess=own&answer=shown": {"o", "Right."},
		"guess=own&answer=rival": {"wrong", "No."},
		"answer=shown":           {"", "This order leads to the failure."},
		"answer=rival":           {"", "This order does not fail."},
	} {
		page := read(t, "/s/etcd-13766/walk/ahead?"+query)
		verdict := mustFind(t, page, "#outcome")
		tone := strings.TrimSpace(strings.TrimPrefix(verdict.attr("class"), "panel sunk outcome"))
		if got := [2]string{tone, verdict.find("p > b").text()}; got != want {
			t.Errorf("%s says %q, want %q", query, got, want)
		}
		if links := find(page, "#other-order[href*=guess], #undo-turn[href*=guess], #turn-next[href*=guess]").attrs("href"); links != nil {
			t.Errorf("%s passes the choice on to %q, want no link with the guess", query, links)
		}
	}
}

// TestTasksNeedNoMenu solves the task of each walkthrough with the buttons on the nodes. Then it presses
// the same ones with the patch, where possible, and expects to be told that the patch has acted.
func TestTasksNeedNoMenu(t *testing.T) {
	for _, l := range walkthrough.Course(listed()) {
		s := l.First.Scenario
		if l.Place == 0 {
			continue
		}
		task, _ := s.Challenge("lesson")
		play := func(name string) (page string, missing []string) {
			page = read(t, "/s/"+s.ID+"/challenge/"+name)
			for code := range strings.SplitSeq(task.Solution, ".") {
				buttons := find(page, "a[id^=on-]")
				if i := slices.IndexFunc(buttons.idsAfter("on-"), func(b string) bool { return task.Button(b) == task.Button(code) }); i >= 0 {
					page = read(t, buttons.each()[i].attr("href"))
				} else {
					missing = append(missing, code)
				}
			}
			return page, missing
		}
		if page, missing := play("lesson"); missing != nil || !strings.Contains(page, winBadge) {
			t.Errorf("%s is not solved, and lacks buttons for %q", s.ID, missing)
		}
		if page, _ := play("lesson-patched"); !strings.Contains(page, `id="patch-acts"`) {
			t.Errorf("%s does not say that the patch has acted", s.ID)
		}
	}
}

// TestVerdictComesLast checks that no step on the way tells how an order or a question ends.
func TestVerdictComesLast(t *testing.T) {
	for _, c := range []struct{ chapter, step, result string }{
		{"etcd-13766/walk/ahead?answer=rival", "&k=9", "is done before the commit"},
		{"hdds-17458/walk/after-wait?answer=shown", "&k=17", "finds no snapshot in"},
		{"hdds-17458/walk/timing?answer=oldflushed", "&k=19", "keeps the bucket</span>"},
		{"hdds-17458/walk/timing?answer=oldflushed", "&k=19", "The bug is in DeleteBucket"},
	} {
		for step, isTold := range map[string]bool{"": true, c.step: false} {
			page := body(t, get(reading(), "/s/"+c.chapter+step))
			if strings.Contains(page, c.result) != isTold || strings.Contains(page, `id="outcome"`) != isTold {
				t.Errorf("%s%s: want the result %q and the outcome shown: %t, but at least one differs", c.chapter, step, c.result, isTold)
			}
		}
	}
}

// TestCoursePages checks that each summary leads through its tasks to the next walkthrough, that the page for teachers
// has the same order, and that no walkthrough begins with its cause.
func TestCoursePages(t *testing.T) {
	h := reading()
	course := walkthrough.Course(listed())
	_, kept, _ := keeping(t, "")
	teach := body(t, get(start(t, web.Config{Scenarios: listed(), Store: kept}), "/teach"))
	for i, l := range course {
		if first := mustFind(t, body(t, get(h, l.First.String())), "main"); first.has(".thing.cause, .index.cause") {
			t.Errorf("%s marks the cause", l.First)
		}
		var found bool
		_, teach, found = strings.Cut(teach, `value="`+l.First.String()+`"`)
		if !found {
			t.Errorf("the page for teachers lacks %s at its place", l.First)
		}
		summary := l.First
		for _, a := range l.Abouts {
			if a.Summary {
				summary.Name = a.Name
			}
		}
		page := body(t, get(h, summary.String()))
		if !l.IsPrimer {
			page = solveTasks(t, l.First.Scenario, page)
		}
		if link := hrefOf(page, "onward"); i+1 < len(course) && link != course[i+1].First.String() {
			t.Errorf("%s leads on to %v, want %s", summary, link, course[i+1].First)
		}
	}
}

// solveTasks follows a summary: it causes the bug, and says that nobody can with the patch. It returns the last page.
func solveTasks(t *testing.T, s *engine.Scenario, page string) string {
	t.Helper()
	follow := func(id string) (string, engine.ParsedChallenge) {
		link := hrefOf(page, id)
		if link == "" {
			t.Fatalf("%s has no link %s", s.ID, id)
		}
		parsed, _ := s.Challenge(path.Base(link))
		return link, parsed
	}
	at, bug := follow("onward")
	page = body(t, get(reading(), at+"?e="+bug.Solution))
	at, patch := follow("next-task")
	if !bug.IsTask() || !patch.IsTask() || patch.Setup == bug.Setup {
		t.Errorf("%s tries the patch in %s; want two tasks with different setups", s.ID, patch.Setup.Label())
	}
	return body(t, get(reading(), at+"?h=n"))
}

// TestMapOfTheCourse checks that the course has the order of the reports, that the first five
// walkthroughs are pinned on both maps, and that each walkthrough leads to the list of all.
func TestMapOfTheCourse(t *testing.T) {
	var pinned []string
	for i, l := range walkthrough.Course(listed())[1:] {
		sc := l.First.Scenario
		back := "/lessons"
		if sc.ID != listed()[i].ID {
			t.Errorf("walkthrough %d is %s, want %s", l.Number, sc.ID, listed()[i].ID)
		}
		if l.Number <= 5 {
			pinned = append(pinned, sc.ID+" "+l.First.String())
			back += "#" + sc.ID
		}
		if !strings.Contains(read(t, l.First.String()), `id="to-lessons" href="`+back+`"`) {
			t.Errorf("%s does not lead to %s", l.First, back)
		}
		if !strings.Contains(read(t, "/lessons"), `class="item" href="`+l.First.String()+`"`) {
			t.Errorf("the list lacks %s", l.First)
		}
	}
	for _, target := range []string{"/lessons", "/s/hdds-16832/walk/primer-parts"} {
		var got []string
		for _, pin := range find(read(t, target), ".map-pin").each() {
			got = append(got, pin.attr("id")+" "+pin.attr("href"))
		}
		if !slices.Equal(got, pinned) {
			t.Errorf("%s pins %q, want %q", target, got, pinned)
		}
	}
	others := start(t, web.Config{Scenarios: listed()[5:]})
	if strings.Contains(body(t, get(others, "/lessons")), `class="overview"`) {
		t.Error("a course without pins has the map")
	}
}

func TestPrimerPages(t *testing.T) {
	h := reading()
	for target, has := range map[string]string{
		"/":                               "/walk/primer-parts",
		"/s/hdds-17458/walk/is-back":      "/walk/primer-parts",
		"/s/hdds-16832/walk/primer-parts": `class="overview"`,
		"/s/hdds-16832?t=primer-log":      "/walk/primer-log",
		"/s/hdds-16832/primer":            "Who leads the next term?",
		"/s/hdds-16832/primer/notes":      "Who leads the next term?",
		"/s/hdds-16832/walk/primer-safe":  "/primer/notes#primer-safe",
	} {
		if r := get(h, target); r.StatusCode != http.StatusOK || !strings.Contains(body(t, r), has) {
			t.Errorf("%s answers %d, or lacks %s", target, r.StatusCode, has)
		}
	}
	if r := get(h, "/s/hdds-17458/primer"); r.StatusCode != http.StatusNotFound {
		t.Errorf("a primer that is not there answers %d", r.StatusCode)
	}
}

// TestChallengeDeadEnd checks that a player is told when the goal is out of reach, unless nobody
// can reach it.
func TestChallengeDeadEnd(t *testing.T) {
	const at = "/s/hdds-17458/challenge/"
	for target, want := range map[string]string{
		"two-answers?e=a1.a1.a1.a1.a2.a2.a2.a2": "7",
		"two-answers?e=a1.a1.a1.a1.a2.a2.a2":    "",
		"two-waits?e=a1.a1":                     "",
		"lesson?e=a1.a2.a2.a2.a2":               "11",
		"lesson?e=a1.a2.a2.a2":                  "",
	} {
		r := get(reading(), at+target)
		got := firstCapture(hrefOf(body(t, r), "way-back"), `\bk=(\d+)`)
		if r.StatusCode != http.StatusOK || got != want {
			t.Errorf("%s answers %d, and leads back to step %q, want %q", target, r.StatusCode, got, want)
		}
	}
}
