package hdds16804_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/enginetest"
	"interleave/engine/scene"
	"interleave/engine/teach/walkthrough"
	"interleave/scenarios/hdds16804"
)

// The sentences of the story that tell where a command goes. Each has the datanode, the container and, except for
// the last, the term.
var (
	toldDuplicate = regexp.MustCompile(`^(d\d) (?:drops|keeps) the command for (c\d+) \(term (\d)\) as a duplicate`)
	toldStale     = regexp.MustCompile(`^(d\d) drops the (?:command|task) to \w+ (c\d+).* \(term (\d)\)(?: for its old term|: its deadline)`)
	toldRequeued  = regexp.MustCompile(`^(d\d) removes the dropped task and queues the kept command for (c\d+)`)
)

// dropLedger has what the story of a run has told so far, as "d1 c11 2".
type dropLedger struct{ duplicates, stale []string }

// read notes what the story says at step n.
func (l *dropLedger) read(run engine.Trace, n int) error {
	if !run.Steps[n].Happened() {
		return nil
	}
	sentence := run.Words(n).Sentence
	duplicate := toldDuplicate.FindStringSubmatch(sentence)
	stale := toldStale.FindStringSubmatch(sentence)
	switch requeued := toldRequeued.FindStringSubmatch(sentence); {
	case duplicate != nil:
		l.duplicates = append(l.duplicates, strings.Join(duplicate[1:], " "))
	case stale != nil:
		l.stale = append(l.stale, strings.Join(stale[1:], " "))
	case requeued != nil:
		drawing, _ := run.Scene(n - 1)
		before := drawnIn(drawing, "Supervisor queue")
		drawing, _ = run.Scene(n)
		for _, task := range drawnIn(drawing, "Supervisor queue") {
			if i := slices.Index(before, task); i >= 0 {
				before = slices.Delete(before, i, i+1)
			} else if i := slices.Index(l.duplicates, task); i >= 0 {
				l.duplicates = slices.Delete(l.duplicates, i, i+1)
			}
		}
	case strings.Contains(sentence+run.KeyEvent(n).Caption, " drops "):
		return fmt.Errorf("the test cannot read %q", sentence)
	}
	return nil
}

// drawnIn returns the commands in the places whose titles begin with one of the words, sorted, as "d1 c11 2".
func drawnIn(drawing scene.Scene, titles ...string) (all []string) {
	for _, node := range drawing.Nodes {
		for _, place := range node.Places {
			if !slices.ContainsFunc(titles, func(title string) bool { return strings.HasPrefix(place.Title, title) }) {
				continue
			}
			for _, command := range commandsOf(drawnCommand, itemTexts(place.Items)) {
				all = append(all, node.Key+" "+command)
			}
		}
	}
	slices.Sort(all)
	return all
}

// compare returns an error unless both places for dropped commands have just what the story has told.
func (l *dropLedger) compare(drawing scene.Scene) error {
	slices.Sort(l.duplicates)
	slices.Sort(l.stale)
	if got := drawnIn(drawing, "Dropped as a duplicate", "Duplicates"); !slices.Equal(got, l.duplicates) {
		return fmt.Errorf("the story has the duplicates %q, but the diagram %q", l.duplicates, got)
	}
	if got := drawnIn(drawing, "Dropped for its old term"); !slices.Equal(got, l.stale) {
		return fmt.Errorf("the story drops %q for a term or a deadline, but the diagram %q", l.stale, got)
	}
	return nil
}

// checkDrops compares the story with the diagram at each step of a run, and returns what the story has told.
func checkDrops(t *testing.T, at address.Address) (told dropLedger) {
	t.Helper()
	run := engine.Replay(at.Setup.Machine(), at.Schedule)
	for n := 1; n <= run.Len(); n++ {
		drawing, _ := run.Scene(n)
		err := told.read(run, n)
		if err == nil {
			err = told.compare(drawing)
		}
		if err != nil {
			t.Errorf("checking the dropped commands at %s: %v", at.AtStep(n), err)
			break
		}
	}
	return told
}

func TestPresetsDrawWhatTheyDrop(t *testing.T) {
	s := hdds16804.Scenario()
	for _, p := range s.Presets {
		setup, events, _ := s.Preset(p.Name)
		checkDrops(t, address.Of(s, setup, events))
	}
}

func TestChaptersDrawWhatTheyDrop(t *testing.T) {
	w, err := walkthrough.Read(hdds16804.Scenario())
	if err != nil {
		t.Fatal(err)
	}
	var narratedStates []walkthrough.NarratedState
	for _, c := range w.Chapters {
		narratedStates = append(narratedStates, c.First(), c.Shown)
		if c.Versus != nil {
			narratedStates = append(narratedStates, c.Versus.Other)
		}
		if c.Experiment != nil {
			for _, trial := range c.Experiment.Trials {
				narratedStates = append(narratedStates, trial.NarratedState)
			}
		}
		if c.Move != nil {
			for _, detour := range c.Move.Detours {
				narratedStates = append(narratedStates, detour.NarratedState)
			}
		}
	}
	checked := map[string]bool{}
	for _, narrated := range narratedStates {
		if run := narrated.Address.AtStep(0).String(); !checked[run] { // several chapters show one run
			checked[run] = true
			checkDrops(t, narrated.Address)
		}
	}
}

// crowdedRun returns a random run in which many commands meet, with a random choice for each version and for each
// setting but the size.
func crowdedRun(s *engine.Scenario, random *rand.Rand) address.Address {
	const steps = 40
	setup, _ := s.Setup(fmt.Sprint("sends=22 containers=", 1+random.IntN(2)))
	for _, sw := range slices.Backward(s.Choosable()) { // the settings first, since they decide whether d2 exists
		choice := engine.Assignment{Key: sw.Key, Choice: sw.Choices[random.IntN(len(sw.Choices))].Key}
		if changed, err := setup.With(choice); err == nil && sw.Key != "sends" && sw.Key != "containers" {
			setup = changed
		}
	}
	var events engine.Schedule
	run := engine.Replay(setup.Machine(), nil)
	for can, _ := run.Next(0); len(can) > 0 && run.Len() < steps; can, _ = run.Next(run.Len()) {
		// Most events send a command. Choosing an action first lets the datanodes keep up.
		var actions []string
		for _, c := range can {
			actions = append(actions, c.Event.Action)
		}
		actions = slices.Compact(actions)
		action := actions[random.IntN(len(actions))]
		can = slices.DeleteFunc(can, func(c engine.CandidateEvent) bool { return c.Event.Action != action })
		events = append(events, can[random.IntN(len(can))].Event.Event)
		run = run.Further(events[run.Len():])
	}
	return address.Of(s, setup, events)
}

func TestRandomRunsDrawWhatTheyDrop(t *testing.T) {
	const runs = 40
	s := hdds16804.Scenario()
	random := rand.New(rand.NewPCG(16804, 1))
	dropsByVersion := map[string][2]int{}
	for range runs {
		for _, at := range []address.Address{crowdedRun(s, random), enginetest.RandomRun(s, random)} {
			told := checkDrops(t, at)
			drops := dropsByVersion[at.Setup.Get("d1")]
			dropsByVersion[at.Setup.Get("d1")] = [2]int{drops[0] + len(told.duplicates), drops[1] + len(told.stale)}
		}
	}
	for _, version := range s.Switches[0].Choices {
		if drops := dropsByVersion[version.Key]; drops[0] == 0 || drops[1] == 0 {
			t.Errorf("with %s, the runs have only %d duplicates and %d stale commands", version.Key, drops[0], drops[1])
		}
	}
}

// TestDroppedCommandStaysPut has a third equal command, which must not take over the ID of the dropped one.
func TestDroppedCommandStaysPut(t *testing.T) {
	at, err := address.Parse([]*engine.Scenario{hdds16804.Scenario()}, "/s/hdds-16804", "v=sends.3&e=s1-1-r.dp1.s1-1-r.dp1.s1-1-r")
	if err != nil {
		t.Fatal(err)
	}
	run := engine.Replay(at.Setup.Machine(), at.Schedule)
	var ids []string
	for step, title := range map[int]string{3: "Command queue", 4: "Dropped as a duplicate", 5: "Dropped as a duplicate"} {
		drawing, _ := run.Scene(step)
		for _, item := range drawing.Node("d1").Place(title).Items {
			ids = append(ids, item.ID)
		}
	}
	if len(ids) != 3 || len(slices.Compact(slices.Clone(ids))) != 1 {
		t.Errorf("the second command has the IDs %q, want the same ID three times", ids)
	}
}
