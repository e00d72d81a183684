//go:build long

package integration

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/scenarios/hdds17458"
	"interleave/web"
)

const genericAnswer = "this failure does not happen"

// lineOf returns the text under the headline.
func lineOf(page string) string { return find(page, "#verdict").text() }

func TestWhatIfAnswersItsQuestion(t *testing.T) {
	// Not parallel: a page skips its searches while another test's search runs.
	for _, c := range []struct {
		run          string
		departs      int
		answer, line string
		strips       string // the query of their link, if one move gives that order
	}{
		{run: "hdds-17458?k=15&p=report", departs: 14, answer: "If om2 evicts first, it finds no snapshot", strips: "k=15&p=report&i=26"},
		{run: "hdds-17458?p=reverse", departs: 3, answer: "If om1 evicts first, it finds no snapshot", strips: "k=4&p=reverse&i=23"},
		{run: "hdds-17579?p=lesson", departs: 12, answer: "the read finds", strips: "p=lesson&i=16"},
		{run: "hdds-17579?k=23&p=report", departs: 22, answer: "the read finds", strips: "k=23&p=report&i=26"},
		{run: "hdds-16832?k=52&p=report", departs: 48, answer: "needs no checkpoint", line: "a defect remains"},
		{run: "hdds-16804?p=lesson", departs: 7, answer: "no duplicate", strips: "k=8&p=lesson&i=11"},
		{run: "hdds-16804?p=report", departs: 54, answer: "no duplicate", strips: "k=55&p=report&i=67"},
		{run: "hdds-16810?k=12&p=report", departs: 7, answer: "keeps container BCSID 0"},
		{run: "hdds-17458?p=half-step", departs: 9, answer: "▲ If om2 evicts first, the run can fail in another way"},
		{run: "etcd-13766?p=report", departs: 8, answer: "If m2 writes before the commit, " + genericAnswer},
		{run: "hdds-13086?p=report", departs: 4, answer: genericAnswer, strips: "k=5&p=report&i=8"},
	} {
		asking := read(t, "/s/"+c.run)
		link := hrefOf(asking, "other-order")
		from := attributeOf(asking, "other-order", "data-plays-from")
		to := attributeOf(asking, "other-order", "data-plays-to")
		if from != strconv.Itoa(c.departs) || to != strconv.Itoa(parseLink(t, link).Step) {
			t.Errorf("%s: %s plays from step %q to %q, want from %d to its own step", c.run, link, from, to, c.departs)
		}
		if start := headlineOf(read(t, parseLink(t, link).AtStep(c.departs).String())); !strings.Contains(start, "What if") {
			t.Errorf("%s: the other order begins with %q, want “What if”", c.run, start)
		}
		page := read(t, link)
		if !strings.Contains(headlineOf(page), c.answer) || !strings.Contains(lineOf(page), c.line) {
			t.Errorf("%s is answered with %q and %q, want %q and %q", c.run, headlineOf(page), lineOf(page), c.answer, c.line)
		}
		if _, strips, _ := strings.Cut(hrefOf(page, "other-moments"), "?"); strips != c.strips {
			t.Errorf("%s: the answer leads to the strips %q, want %q", c.run, strips, c.strips)
		}
	}
}

// TestOnlyTheOtherOrderHasItsAnswer changes the address of an answer.
func TestOnlyTheOtherOrderHasItsAnswer(t *testing.T) {
	answer := parseLink(t, hrefOf(read(t, "/s/hdds-17458?k=15&p=report"), "other-order"))
	patched, _ := answer.Scenario.Patched()
	longer := answer
	left := answer
	shorter := answer
	left.Schedule = append(slices.Clip(answer.Schedule), "read:om2")
	longer.Schedule = append(slices.Clip(answer.Schedule), "swap:om1")
	shorter.Schedule = answer.Schedule[:answer.Step-1]
	for name, c := range map[string]struct {
		at        address.Address
		hasAnswer bool
	}{
		"back from a later step":      {at: longer, hasAnswer: true},
		"with an event of the reader": {at: left},
		"a later step":                {at: longer.AtStep(answer.Step + 1)},
		"an earlier step":             {at: answer.AtStep(answer.Step - 1)},
		"without its last event":      {at: shorter.AtStep(answer.Step - 1)},
		"patched, so nothing fails":   {at: answer.WithSetup(patched)},
	} {
		if got := headlineOf(read(t, c.at.String())); strings.Contains(got, "If om2") != c.hasAnswer {
			t.Errorf("%s: %s has the headline %q, want “If om2” in it: %t", name, c.at, got, c.hasAnswer)
		}
	}
}

// TestWhatIfOfALongRun has more events after the race than a branch can keep.
func TestWhatIfOfALongRun(t *testing.T) {
	run := parseLink(t, "/s/hdds-17458?v=pause.on&k=15&p=report")
	run.Schedule = slices.Concat(run.Schedule, slices.Repeat(engine.Schedule{"pause:om1", "unpause:om1"}, address.MaxBranch))
	if got := headlineOf(read(t, hrefOf(read(t, run.String()), "other-order"))); !strings.Contains(got, "If om2 evicts first") {
		t.Errorf("the headline is %q, want “If om2 evicts first”", got)
	}
}

// TestAnswerOfOtherModels changes what a model declares of its race.
func TestAnswerOfOtherModels(t *testing.T) {
	for name, c := range map[string]struct {
		change   func(*engine.Race)
		headline string
	}{
		"only a label": {change: func(r *engine.Race) {
			r.Question = ""
			r.Answer = nil
		}, headline: "In the other order, " + genericAnswer},
		"another question": {change: func(r *engine.Race) {
			r.Question = "Does the order matter?"
			r.Answer = nil
		}, headline: "In the other order, " + genericAnswer},
		"no words for this run": {
			change:   func(r *engine.Race) { r.Answer = func(engine.Moment) string { return "" } },
			headline: "If om2 evicts first, " + genericAnswer,
		},
		"a panic leaves the event": {
			change:   func(r *engine.Race) { r.Answer = func(engine.Moment) string { panic("no answer") } },
			headline: "om2 finds no snapshot, and deletes the bucket",
		},
	} {
		s := hdds17458.Scenario()
		findRace := s.Race
		s.Race = func(at engine.Moment) engine.Race {
			race := findRace(at)
			c.change(&race)
			return race
		}
		h := start(t, web.Config{Scenarios: []*engine.Scenario{s}})
		link := hrefOf(body(t, get(h, "/s/hdds-17458?k=15&p=report")), "other-order")
		if got := headlineOf(body(t, get(h, link))); got != c.headline {
			t.Errorf("%s: the headline is %q, want %q", name, got, c.headline)
		}
	}
}
