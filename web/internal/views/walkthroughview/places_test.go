package walkthroughview

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/enginetest"
	"interleave/engine/teach/walkthrough"
	"interleave/scenarios"
	"interleave/web/internal/replays"
	"interleave/web/internal/urls"
)

var reports = enginetest.ReuseMachines(scenarios.All())

// The tests share walkthroughs and their pictures, as the requests to a server do.
var knownWalkthroughs, knownPictures sync.Map

// readWalkthrough is [walkthrough.Read], but plays each walkthrough only once.
func readWalkthrough(s *engine.Scenario) (*walkthrough.Walkthrough, error) {
	read, _ := knownWalkthroughs.LoadOrStore(s, sync.OnceValues(func() (*walkthrough.Walkthrough, error) { return walkthrough.Read(s) }))
	return read.(func() (*walkthrough.Walkthrough, error))()
}

// chaptersOf returns the chapters of a walkthrough that have a diagram, before and after the reader's turn.
func chaptersOf(t *testing.T, s *engine.Scenario, whole *walkthrough.Walkthrough) (all []shownChapter) {
	fail := func(f *engine.Panic) { t.Error(f) }
	view := View{URLs: urls.New("", []*engine.Scenario{s}, fail), Replays: replays.New(), OnPanic: fail, pictures: &knownPictures}
	for _, c := range whole.Chapters {
		if c.Overview {
			continue
		}
		answers := []string{""}
		if c.Waits() {
			answers = append(answers, address.Revealed)
		}
		if c.Experiment != nil {
			answers = answers[:1]
			for _, trial := range c.Experiment.Trials {
				answers = append(answers, trial.Key)
			}
		}
		if c.Move.Rival() != nil {
			answers = append(answers, walkthrough.RivalKey)
		}
		for _, answer := range answers {
			all = append(all, view.newShownChapter(whole, address.Chapter{Scenario: s, Name: c.Name, Answer: answer}))
		}
	}
	return all
}

// placePattern matches the classes and the key of a rendered place, or the start of a later section.
var placePattern = regexp.MustCompile(`class="(place [^"]*)" data-place="([^"]*)"|class="rows later`)

// renderedPlaces returns the keys of all places in their order, with "" between sections, and of the visible ones.
func renderedPlaces(t *testing.T, l shownChapter) (all, visible []string) {
	t.Helper()
	var html strings.Builder
	if err := l.renderDiagram(l.newDiagram(), "").Render(t.Context(), &html); err != nil {
		t.Fatal(err)
	}
	for _, m := range placePattern.FindAllStringSubmatch(html.String(), -1) {
		all = append(all, m[2])
		if !slices.Contains(strings.Fields(m[1]), "unseen") {
			visible = append(visible, m[2])
		}
	}
	if visible == nil {
		t.Errorf("%s draws nothing", l.addr)
	}
	return all, visible
}

// checkOnePicture checks that the chapters of one setup, or the states of an arranged chapter, have the same places
// in the same order, and that each shows what it mentions and nothing that a later part introduces.
func checkOnePicture(t *testing.T, s *engine.Scenario, read func(*engine.Scenario) (*walkthrough.Walkthrough, error)) {
	whole, err := read(s)
	if err != nil {
		t.Fatal(err)
	}
	layouts := map[any][]string{}
	for _, l := range chaptersOf(t, s, whole) {
		all, visible := renderedPlaces(t, l)
		narrated := l.shownPart()
		drawing, _ := narrated.Trace().Scene(narrated.Address.Step)
		for _, n := range drawing.Nodes {
			for _, p := range n.Places {
				if narrated.IsBlank(n, p) && slices.Contains(visible, p.ID()) {
					t.Errorf("%s shows %s of %s too early", l.addr, p.ID(), n.Key)
				}
			}
		}
		got := l.undrawnValues(l.newDiagram().Scene)
		want := l.undrawnValues(drawing)
		if !slices.Equal(got, want) {
			t.Errorf("%s leaves the values %v undrawn, want %v as in the whole diagram", l.addr, got, want)
		}
		if l.isOpeningFailure() || l.showsVersus() {
			continue
		}
		var group any = narrated.Address.Setup
		if narrated.IsArranged() {
			group = l.Name + " " + narrated.Address.Setup.Label()
		}
		if earlier, ok := layouts[group]; ok && !slices.Equal(all, earlier) {
			t.Errorf("%s has the places\n%q, after\n%q\nwant the same places",
				l.addr, slices.Compact(slices.Clone(all)), slices.Compact(earlier))
		}
		layouts[group] = all
	}
}

func TestOnePicture(t *testing.T) {
	for _, s := range reports {
		t.Run(s.ID, func(t *testing.T) {
			t.Parallel()
			if walkthrough.Has(s) {
				checkOnePicture(t, s, readWalkthrough)
			}
			if walkthrough.HasPrimer(s) {
				checkOnePicture(t, s, walkthrough.ReadPrimer)
			}
		})
	}
}

func TestOpeningShowsItsFailure(t *testing.T) {
	for _, s := range reports {
		if !walkthrough.Has(s) {
			continue
		}
		whole, err := readWalkthrough(s)
		if err != nil {
			t.Fatal(err)
		}
		l := chaptersOf(t, s, whole)[0]
		var html strings.Builder
		if err := l.renderDiagram(l.newDiagram(), "").Render(t.Context(), &html); err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(html.String(), "harm badged") {
			t.Errorf("%s hides the failure", l.addr)
		}
	}
}

func TestChapterDrawsOnlyUsedLogSlots(t *testing.T) {
	want := map[string]int{"hdds-16832/stranded": 5, "hdds-17579/queued": 3} // a log that is mostly used stays whole
	got := map[string]int{}
	eachChapter(t, func(l shownChapter) {
		name := l.addr.Scenario.ID + "/" + l.Name
		for _, n := range l.newDiagram().Scene.Nodes {
			if want[name] > 0 {
				got[name] = max(got[name], len(n.Place("Raft log").Items))
			}
		}
	})
	if !maps.Equal(got, want) {
		t.Errorf("the logs have %v slots, want %v", got, want)
	}
}

func TestChangesFlowThroughTheDoubleBuffer(t *testing.T) {
	s := engine.Find(reports, "hdds-17458")
	whole, err := readWalkthrough(s)
	if err != nil {
		t.Fatal(err)
	}
	chapters := chaptersOf(t, s, whole)
	flushes := chapters[slices.IndexFunc(chapters, func(l shownChapter) bool { return l.Name == "om1-flushes" })]
	var got string
	for _, p := range flushes.newDiagram().Scene.Node("om1").Places {
		got += p.Title + map[bool]string{true: " → ", false: ". "}[p.Flows]
	}
	if want := "Table cache → Double buffer → Flushing → RocksDB. DeleteBucket returns. "; got != want {
		t.Errorf("the chapter draws %q, want %q", got, want)
	}
}
