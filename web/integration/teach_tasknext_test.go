//go:build long

package integration

import (
	"path"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/teach/walkthrough"
	"interleave/scenarios/hdds17458"
	"interleave/web"
)

// mainButtons returns the label and the link of each primary button in the headline and the task's panel.
func mainButtons(page string) (buttons []string) {
	for _, link := range find(page, ".verdict.posed, .task").find("a.btn.primary").each() {
		path, _, _ := strings.Cut(link.attr("href"), "?")
		buttons = append(buttons, link.text()+": "+path)
	}
	return buttons
}

// solveClosingTask follows the main button of a walkthrough's summary, and returns the page of the solved task.
func solveClosingTask(t *testing.T, site *web.Site, s *engine.Scenario) string {
	t.Helper()
	link := attributeOf(body(t, get(site, "/s/"+s.ID+"/walk/summary")), "onward", "href")
	task, ok := s.Challenge(path.Base(link))
	if !ok {
		t.Fatalf("the summary of %s leads to %q, want a task", s.ID, link)
	}
	if task.Solution == "" { // a task that is made from the scenario's goal
		return body(t, get(site, link+"?e="+s.Challenges[0].Solution))
	}
	return body(t, get(site, link+"?e="+task.Solution))
}

func TestSolvedTaskLeadsToTheNextWalkthrough(t *testing.T) {
	course := walkthrough.Course(listed())
	for i, walkthrough := range course {
		if walkthrough.IsPrimer {
			continue
		}
		s := walkthrough.First.Scenario
		want := "All walkthroughs: /lessons"
		if i+1 < len(course) {
			want = "Next walkthrough: " + course[i+1].First.String()
		}
		pages := map[string]string{
			"task":                solveClosingTask(t, reading(), s),
			"task with the patch": read(t, "/s/"+s.ID+"/challenge/lesson-patched?h=n"),
		}
		for name, page := range pages {
			if got := mainButtons(page); !slices.Equal(got, []string{want}) {
				t.Errorf("%s: the solved %s has the main buttons %q, want only %q", s.ID, name, got, want)
			}
		}
	}
}

// A reader who comes from watching the bug has not read the walkthrough, so the patch comes next.
func TestFirstTaskLeadsToThePatch(t *testing.T) {
	task, _ := engine.Find(listed(), "hdds-17458").Challenge(engine.FirstTaskName)
	page := read(t, "/s/hdds-17458/challenge/try-it-yourself?e="+task.Solution)
	want := []string{"Now with the patch: /s/hdds-17458"}
	if got := mainButtons(page); !slices.Equal(got, want) {
		t.Errorf("the solved first task has the main buttons %q, want %q", got, want)
	}
}

// A report of another module may lack the two tasks of a walkthrough, and may be the module's only one.
func TestOtherClosingTasksLeadOn(t *testing.T) {
	const nextWalkthrough = "Next walkthrough: /s/hdds-17579/walk/not-found"
	dropTasks := func(s *engine.Scenario) {
		s.Challenges = slices.DeleteFunc(s.Challenges, engine.Challenge.IsTask)
		s.FirstTask = engine.Challenge{}
	}
	for _, c := range []struct {
		name    string
		change  func(*engine.Scenario)
		isAlone bool
		want    string
	}{
		{
			name:   "the scenario's goal",
			change: dropTasks,
			want:   nextWalkthrough,
		},
		{
			name: "a listed challenge",
			change: func(s *engine.Scenario) {
				dropTasks(s)
				s.Goal = ""
			},
			want: nextWalkthrough,
		},
		{
			name:    "the only walkthrough",
			change:  func(*engine.Scenario) {},
			isAlone: true,
			want:    "Now with the patch: /s/hdds-17458",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			changed := hdds17458.Scenario()
			c.change(changed)
			s, err := changed.Ready()
			if err != nil {
				t.Fatal(err)
			}
			all := []*engine.Scenario{s}
			if !c.isAlone {
				all = append(all, engine.Find(listed(), "hdds-17579"))
			}
			page := solveClosingTask(t, start(t, web.Config{Scenarios: all}), s)
			if got := mainButtons(page); !slices.Equal(got, []string{c.want}) {
				t.Errorf("the solved task has the main buttons %q, want only %q", got, c.want)
			}
		})
	}
}
