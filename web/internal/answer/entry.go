package answer

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/fix"
)

// entry is a point as its author has written it.
type entry struct {
	topic      Topic
	says       string
	short      string // fewer words, for a ticket
	recorded   string // the citation of the run on a real build that shows it
	control    string // and of one in which the rule holds
	isNew      bool   // the ticket lacks it, although its topic is not Finds
	preset     string // the preset whose run shows it
	search     string // the setup whose search shows it, if that is not the preset's
	rule       string // empty: the preset's rule, or else the one by which the patch is judged
	unlike     string // a setup in which the rule holds
	cell       string // for a cost: the cell that the patch changes
	step       int    // and the step of the preset at which it differs
	claims     []string
	parseError string // what is wrong with the entry's text
}

// parseEntries reads answer.txt:
//
//	fixes: a default read after a restart
//	  preset patched-restart
//	  search term-check-restart
//
// A mistake stays with its entry, so that the others are still shown.
func parseEntries(text string) []entry {
	var all []entry
	for line := range strings.Lines(text) {
		words := strings.TrimSpace(line)
		switch {
		case words == "" || words[0] == '#':
		case strings.HasPrefix(line, words) || all == nil:
			all = append(all, newEntry(words))
		default:
			all[len(all)-1].parseAttribute(words)
		}
	}
	return all
}

func newEntry(line string) entry {
	topic, says, _ := strings.Cut(line, ": ")
	if !slices.Contains(topicOrder, Topic(topic)) || says == "" {
		return entry{topic: Reproduced, says: line, parseError: "a point begins with reproduced:, fixes:, leaves:, worsens: or finds:"}
	}
	return entry{topic: Topic(topic), says: says}
}

// parseAttribute reads an indented line of answer.txt into the entry.
func (e *entry) parseAttribute(line string) {
	key, value, _ := strings.Cut(line, " ")
	fields := map[string]*string{
		"preset": &e.preset, "search": &e.search, "rule": &e.rule, "unlike": &e.unlike, "cell": &e.cell,
		"short": &e.short, "recorded": &e.recorded, "control": &e.control,
	}
	step, err := strconv.Atoi(value)
	switch {
	case fields[key] != nil:
		*fields[key] = value
	case line == "new":
		e.isNew = true
	case key == "claim":
		e.claims = append(e.claims, value)
	case key == "step" && err == nil:
		e.step = step
	default:
		e.parseError = fmt.Sprintf("%q is none of preset, search, rule, unlike, cell, step, claim, short, recorded and control with its value, nor new", line)
	}
}

// defaultEntries returns the points of a scenario without answer.txt. Its known limits are added later.
func defaultEntries(s *engine.Scenario, j fix.Judgement) []entry {
	var all []entry
	if report, ok := s.ReportPreset(); ok && report.Headline != "" {
		all = append(all, entry{topic: Reproduced, says: report.Title, preset: report.Name})
	}
	if patched, ok := s.Patched(); ok && j.Rule != "" {
		says := "“" + j.Title + "” holds"
		if scope := fix.Scope(patched); scope != "" {
			says += " (" + scope + ")"
		}
		all = append(all, entry{topic: Fixes, says: says, search: patched.Name()})
	}
	for _, p := range s.Presets {
		setup, events, _ := s.Preset(p.Name)
		if p.Ours && !p.IsLimit() && fix.Breaks(engine.Replay(setup.Machine(), events), p.Headline) == fix.Yes {
			all = append(all, entry{topic: Finds, says: p.Title, preset: p.Name})
		}
	}
	return all
}
