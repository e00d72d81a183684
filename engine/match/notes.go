package match

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/match/logs"
	"interleave/engine/report/anchor"
)

// Choices returns the choices that were made between several subjects of the logs.
func (l *Lines) Choices() []Choice { return l.choices }

// Notes returns sentences about what is unusual in the logs. They are known before a search.
func (l *Lines) Notes() []string {
	all := slices.Concat(l.notes, leftOutSentences(l.leftOut))
	title := l.scenario.TitleOf
	var playing []Written
	for _, w := range l.written {
		all = append(all, w.Log.Notes(title(w.Component))...)
		part := l.plays[w.Component]
		if part == "" {
			continue
		}
		for _, other := range playing {
			if l.areApartInTime(track{first: w.Log.First, last: w.Log.Last}, track{first: other.Log.First, last: other.Log.Last}) {
				all = append(all, fmt.Sprintf("%s and %s have no minute in common. Is one clock in another time zone? What came first is not used.", title(other.Component), title(w.Component)))
			}
		}
		isSpare := len(l.plays) < len(l.written) && !slices.ContainsFunc(l.records, func(r record) bool { return r.component == w.Component })
		playing = append(playing, w)
		if part != w.Component && !isSpare {
			all = append(all, fmt.Sprintf("The %s of these logs is called %s in the run.", title(w.Component), title(part)))
		}
	}
	for _, c := range l.choices {
		all = append(all, c.sentence())
	}
	return all
}

// sentence says what is read, and what else there is.
func (c Choice) sentence() string {
	const most = 6
	var read, others []string
	for _, s := range c.Values {
		if s.Chosen {
			read = append(read, s.Name)
		} else {
			others = append(others, s.Name)
		}
	}
	rest := ""
	if len(others) > most {
		rest = fmt.Sprintf(" and %d more", len(others)-most)
		others = others[:most]
	}
	named := countWithNoun(len(c.Values), c.Kind)
	text := fmt.Sprintf("These logs name %s. The run is about %s %s.", named, c.Kind, strings.Join(read, " and "))
	if others != nil {
		text += " The others are " + strings.Join(others, ", ") + rest + "."
	}
	return text
}

// Quiet returns the full names of the loggers whose lines the model writes at a lower level than any of the logs
// has, such as DEBUG. A cluster writes these lines only if it is configured to.
func (l *Lines) Quiet() []string {
	least := logs.Rank("INFO")
	for _, w := range l.written {
		least = min(least, w.Log.Least)
	}
	anchors, err := anchor.Of(l.scenario.Anchors)
	if err != nil {
		return nil // the same anchors were parsed without error for the vocabulary
	}
	var all []string
	forEachPresetLine(l.scenario, func(line engine.LogLine) {
		if line.Level == engine.Note || logs.Rank(string(line.Level)) >= least {
			return
		}
		writesLine := func(u anchor.Use) bool { return u.Logs(line.Class, string(line.Level), line.Text) }
		for _, a := range anchors {
			_, source, _ := strings.Cut(a.File, "/java/")
			name := strings.ReplaceAll(strings.TrimSuffix(source, ".java"), "/", ".")
			if !slices.Contains(all, name) && slices.ContainsFunc(a.Uses, writesLine) {
				all = append(all, name)
			}
		}
	})
	slices.Sort(all)
	return all
}

// forEachPresetLine calls f with each line that a preset writes.
func forEachPresetLine(s *engine.Scenario, f func(engine.LogLine)) {
	for _, p := range s.Presets {
		setup, schedule, err := s.Preset(p.Name)
		if err != nil {
			continue // Scenario.Ready has already checked the presets
		}
		for _, step := range engine.Replay(setup.Machine(), schedule).Steps {
			for _, line := range step.Effects.Log {
				f(line)
			}
		}
	}
}

// Sentence says how many lines are about the subject.
func (s Subject) Sentence() string {
	text := s.Name + ": " + countWithNoun(s.Lines, "line")
	if s.Errors > 0 {
		text += ", " + countWithNoun(s.Errors, "error")
	}
	return text
}
