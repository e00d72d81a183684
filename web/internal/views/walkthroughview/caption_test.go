package walkthroughview

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
)

func reportOf(id string) *engine.Scenario {
	return reports[slices.IndexFunc(reports, func(s *engine.Scenario) bool { return s.ID == id })]
}

// A chapter names an event while its steps play and afterwards, but not if it has no steps.
func TestEventIsCaptionOnlyOfSteps(t *testing.T) {
	open := walkthroughs(t)
	for chapter, want := range map[string]bool{"deletes?k=3": true, "deletes": true, "decides?answer=shown": true, "harm": false} {
		l := open(chapter)
		if got := l.captionsShownStep() || l.restingCaption() != ""; got != want {
			t.Errorf("%s has an event as its caption: %v, want %v", chapter, got, want)
		}
	}
}

// The address of a film's last step is the chapter itself, which must still say what has just happened.
func TestLastStepHasACaption(t *testing.T) {
	t.Parallel()
	l := chapterOf(t, reportOf("hdds-17458"), "om1-flushes", "")
	want := l.stepSentence(l.playbackRange().to)
	if got := rendered(t, l.diagramPane(l.newDiagram())); !strings.Contains(got, want) {
		t.Errorf("the diagram's pane lacks the caption %q", want)
	}
}

func TestRestingCaptionNamesWhatIsDrawn(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, report, chapter, answer, want string }{
		{name: "no cache is drawn", report: "hdds-17458", chapter: "healthy", want: "om2 flushes entry 3: SnapshotPurge s1"},
		{name: "no Merkle tree is drawn", report: "hdds-16810", chapter: "healthy", answer: "shown", want: "d3 raises its container BCSID to 4"},
		{name: "nothing drawn changes", report: "hdds-16810", chapter: "asks-first", want: ""},
		{
			name:    "the patch keeps a value",
			report:  "hdds-16810",
			chapter: "patch",
			answer:  "shown",
			want:    "d3 writes its Merkle tree and keeps BCSID 0: d2 reports only 0",
		},
		{name: "the title names a node", report: "hdds-16832", chapter: "om3-joins", want: "om3 is bootstrapped into the ring"},
		{
			name:    "only the timeline names the step",
			report:  "hdds-16810",
			chapter: "d2-repairs",
			answer:  "shown",
			want:    "d2 writes its Merkle tree and keeps BCSID 0: a block is incomplete",
		},
		{name: "a summary", report: "hdds-16804", chapter: "summary", want: ""},
	} {
		if got := chapterOf(t, reportOf(c.report), c.chapter, c.answer).restingCaption(); got != c.want {
			t.Errorf("%s: %s of %s has the caption %q, want %q", c.name, c.chapter, c.report, got, c.want)
		}
	}
}

func TestMarkFollowsTheCaption(t *testing.T) {
	t.Parallel()
	l := chapterOf(t, reportOf("hdds-16832"), "om3-joins", "")
	acting := regexp.MustCompile(`class="node[^"]* acting[^"]*"[^>]* aria-label="(\w+)"`).FindStringSubmatch(rendered(t, l.diagramPane(l.newDiagram())))
	if acting == nil {
		t.Fatal("no node is marked as the actor")
	}
	if caption := l.restingCaption(); !strings.HasPrefix(caption, acting[1]+" ") {
		t.Errorf("%s is marked as the actor under the caption %q, want one node", acting[1], caption)
	}
}

// The election is the event that decides the experiment, so the picture has to show it.
func TestElectionChangesThePicture(t *testing.T) {
	t.Parallel()
	const election = 9
	l := chapterOf(t, reportOf("hdds-16804"), "timing", "oldwaiting")
	if !l.changesPicture(l.shownPart().Trace(), election) {
		t.Errorf("%q changes nothing that is drawn", l.stepSentence(election))
	}
	for chapter, want := range map[string]bool{"timing": true, "new-leader": false} {
		html := diagramHTML(t, chapterOf(t, reportOf("hdds-16804"), chapter, ""))
		if got := strings.Contains(html, `class="node outside`); got != want {
			t.Errorf("%s draws SCM as a strip: %v, want %v", chapter, got, want)
		}
	}
}
