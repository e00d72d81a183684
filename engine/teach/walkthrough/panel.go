package walkthrough

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/quote"
)

// A Panel is one of the diagrams that a lecture's own chapter draws side by side. It is that of a chapter which the
// lecture teaches.
type Panel struct {
	Stop
	Of      *Walkthrough  // has that chapter
	Failure NarratedState // the state with which that chapter ends, and the panel's caption
	Waited  NarratedState // the same at the end of the tail of that state
	Settles bool          // the replicas have differed, and agree at the end of the tail
}

// findPanels returns a panel for each line {{beside ID CHAPTER | Caption}} of a section, with only its stop and caption.
func (l *Lecture) findPanels(section lectureSection) (panels []Panel, err error) {
	var taught []string
	for _, s := range l.Stops {
		if s.Bug > 0 {
			taught = append(taught, s.At.Scenario.ID+" "+s.At.Name)
		}
	}
	for i, line := range section.lines {
		if !strings.HasPrefix(line, besideMark) {
			continue
		}
		chapter, captions, _ := strings.Cut(markArguments(line, besideMark), " | ")
		n := slices.IndexFunc(l.Stops, func(s Stop) bool { return s.Bug > 0 && s.At.Scenario.ID+" "+s.At.Name == chapter })
		if n < 0 {
			return nil, l.errorAt(section.line+i, "the lecture teaches no chapter %s%s", quote.Input(chapter), engine.Suggest(chapter, taught))
		}
		panels = append(panels, Panel{Stop: l.Stops[n], Failure: NarratedState{Text: strings.ReplaceAll(captions, " | ", "\n\n")}})
	}
	return panels, nil
}

// playPanels returns the whole panels of a section.
func (l *Lecture) playPanels(section lectureSection) ([]Panel, error) {
	panels, err := l.findPanels(section)
	if err != nil {
		return nil, err
	}
	for i := range panels {
		p := &panels[i]
		if p.Of, err = p.Read(); err != nil {
			return nil, err
		}
		n, _ := Find(p.Of.Abouts(), p.At)
		caption := p.Failure.Text
		p.Failure = p.Of.Chapters[n].Shown
		p.Failure.Text = caption
		failure := p.Failure.Address.Truncated()
		run := analysis.Analyze(nil, failure).Extended
		p.Settles = run.Replicas().SettledFrom() >= 0
		p.Waited = p.Failure.movedTo(address.Of(failure.Scenario, failure.Setup, run.Schedule))
	}
	return panels, nil
}

// judgeByWaiting returns the choices of a lecture's question. The value of each is the ID of a panel's report, and
// the right one is that of the only panel that settles.
func judgeByWaiting(offers []string, panels []Panel) (choices []Choice, err error) {
	if n := len(offers); n < fewestChoices || n > mostChoices {
		return nil, fmt.Errorf("the question has %d answers: write %d to %d", n, fewestChoices, mostChoices)
	}
	rights := 0
	for _, line := range offers {
		o := parseOfferedAnswer(line)
		i := slices.IndexFunc(panels, func(p Panel) bool { return p.At.Scenario.ID == o.value })
		if i < 0 {
			return nil, fmt.Errorf("the chapter draws no report %s: write the ID of one behind the answer, as in \"- %s = ID\"", quote.Input(o.value), o.text)
		}
		isRight := panels[i].Settles
		if isRight {
			rights++
		} else if o.why == "" {
			return nil, fmt.Errorf("the answer %s is wrong, because the replicas of %s do not converge by themselves: write behind it why", quote.Input(o.text), o.value)
		}
		choices = append(choices, Choice{Key: o.key, Text: o.text, Why: o.why, Right: isRight})
	}
	if rights != 1 {
		return nil, fmt.Errorf("in %d of the answers the replicas converge by themselves: offer exactly one such bug", rights)
	}
	return choices, nil
}
