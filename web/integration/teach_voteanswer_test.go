//go:build long

package integration

import (
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/e2e/sweep"
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/recorded"
	"interleave/web"
)

// questionOf returns what the page of an open vote asks.
func questionOf(vote string) string {
	return lineOf(vote)
}

// answersOf returns the sorted codes of the events that a revealed vote calls right.
func answersOf(page string) []string {
	codes := find(page, "#numbered [data-answer]").attrs("data-event")
	slices.Sort(codes)
	return slices.Compact(codes)
}

func TestVoteAsksWhatHasAnAnswer(t *testing.T) {
	for query, want := range map[string]string{
		"k=3&p=report":            "violates “A response depends only on the log”",
		"k=10&p=report":           "shall we try",
		"k=14&p=report":           "violates “The replicas agree”",
		"k=14&w=patched&p=report": "shall we try", // each run has its own answer
		"k=15&p=report":           "shall we try", // it is violated already
		"k=26&p=report":           "nothing to choose",
	} {
		if question := questionOf(read(t, "/s/hdds-17458/vote?"+query)); !strings.Contains(question, want) {
			t.Errorf("the vote on %s says %q, want %q", query, question, want)
		}
	}
}

// At each step of a preset, a revealed vote calls exactly those events right that violate the property in its
// question. A vote asks about a property whenever an invariant tells the events apart.
func TestAnswersViolateTheProperty(t *testing.T) {
	t.Parallel()
	s := listed()[0]
	if asked := checkVotesOfPreset(t, serve(t, ""), s, "report"); asked == 0 {
		t.Errorf("no vote on the report's run of %s has an answer, want some", s.ID)
	}
}

func testAnswersViolateTheProperty(t *testing.T, presets sweep.Portion) {
	t.Parallel()
	h := serve(t, "")
	for _, s := range listed() {
		for _, preset := range sweep.Cases(presets, s.Presets) {
			checkVotesOfPreset(t, h, s, preset.Name)
		}
	}
}

// checkVotesOfPreset compares each vote on a preset with a replay of its events. It counts the votes with an answer.
func checkVotesOfPreset(t *testing.T, h *web.Site, s *engine.Scenario, preset string) (asked int) {
	setup, schedule, err := s.Preset(preset)
	if err != nil {
		t.Fatal(err)
	}
	from := httptest.NewRequest(http.MethodGet, "/ws", nil)
	for step := range len(schedule) + 1 {
		link := address.Of(s, setup, schedule).AtStep(step).String()
		page := string(socketAnswer(h, from, link).HTML)
		vote := string(socketAnswer(h, from, strings.Replace(link, s.ID, s.ID+"/vote", 1)).HTML)
		property := firstCapture(questionOf(vote), `violates “(.*)”\?`)
		violators := violatorsByProperty(setup, schedule[:step])
		if diff := cmp.Diff(violators[property], answersOf(page)); diff != "" {
			t.Errorf("at %s, the answers to %q differ (-want +got):\n%s", link, questionOf(vote), diff)
		}
		if got := strings.Contains(page, " data-has-answer"); got != (property != "") {
			t.Errorf("at %s, the vote asks %q, but the step has an answer: %v", link, questionOf(vote), got)
		}
		if property != "" {
			asked++
		} else if len(violators) > 0 {
			t.Errorf("at %s, the vote asks %q, want it to ask about one of %q", link, questionOf(vote), violators)
		}
	}
	return asked
}

// violatorsByProperty replays each event that can follow a schedule. For each property that some of them violate and
// others do not, it returns the sorted codes of those that do.
func violatorsByProperty(setup engine.Setup, schedule engine.Schedule) map[string][]string {
	run := engine.Replay(setup.Machine(), schedule)
	before := run.Steps[run.Len()].Properties
	can, _ := run.Next(run.Len())
	violators := map[string][]string{}
	for _, c := range can {
		after := run.Further(engine.Schedule{c.Event.Event}).Finalized()
		for i, v := range after.Steps[after.Len()].Properties {
			if v.IsRequiredViolation() && before[i].Result != engine.Violated {
				violators[v.Title] = append(violators[v.Title], c.Event.Code)
				slices.Sort(violators[v.Title])
			}
		}
	}
	maps.DeleteFunc(violators, func(_ string, codes []string) bool { return len(codes) == len(can) })
	return violators
}

// The sentence of a read in HDDS-17579 ends with its result, which would answer the vote.
func TestOpenVoteNamesNoResult(t *testing.T) {
	for link, want := range map[string]bool{
		"/s/hdds-17579/vote?k=22&p=report": false,
		"/s/hdds-17579?k=22&p=report":      true,
	} {
		if got := strings.Contains(read(t, link), "w2 not found"); got != want {
			t.Errorf("%s has the result of the read: %v, want %v", link, got, want)
		}
	}
}

// At step 22 of HDDS-17579, the vote is about the read. The write is a wrong answer, but it is not harmless.
func TestWrongAnswerNamesItsViolation(t *testing.T) {
	const want = "violates “A new write sees all writes of earlier terms”"
	write := find(read(t, "/s/hdds-17579?k=22&p=report"), "#numbered [data-event=w2]")
	if does := write.attr("data-effect"); !strings.Contains(does, want) {
		t.Errorf("a revealed vote says %q of the write, want %q in it", does, want)
	}
}

// TLC reports one state that violates the invariant x = 0, and the graph does not say that the other one does too.
// So nobody may be told that Jump is wrong.
func TestVoteOnAGraphHasNoAnswer(t *testing.T) {
	const graph = `strict digraph DiskGraph {
1 [label="x = 0",style = filled]
1 -> 2 [label="Inc"];
2 [label="x = 1"];
1 -> 3 [label="Jump"];
3 [label="x = 2"];
}`
	const output = `Error: Invariant Zero is violated.
Error: The behavior up to this point is:
State 1: <Initial predicate>
x = 0

State 2: <Inc line 5, col 8 to line 5, col 17 of module M>
x = 1

`
	h := taking(t, nil)
	link, err := h.Open([]recorded.File{{Name: "M.dot", Content: []byte(graph)}, {Name: "M.out", Content: []byte(output)}})
	if err != nil {
		t.Fatal(err)
	}
	path, _, _ := strings.Cut(link, "?")
	if question := questionOf(body(t, get(h, path+"/vote?k=0"))); !strings.Contains(question, "shall we try") {
		t.Errorf("the vote asks %q, want it to ask which event to try", question)
	}
	page := follow(t, h, path+"?k=0")
	if answers := answersOf(page); len(answers) > 0 {
		t.Errorf("the revealed vote calls %q right, want no event", answers)
	}
	if got := captures(page, ` data-effect="(\w+), which violates “Zero”"`); !slices.Equal(got, []string{"Inc"}) {
		t.Errorf("the revealed vote says that %q violate the invariant, want only Inc", got)
	}
}
