package sentences

import (
	"sync"

	"interleave/engine"
	"interleave/engine/patchspec"
)

// IsFollowUpChoice reports whether a follow-up in answer.txt makes this choice, although the switch is no version. Such a
// choice counts as part of the node's code, and not as a setting.
func IsFollowUpChoice(s *engine.Scenario, sw engine.Switch, choice string) bool {
	isDefault := choice == sw.Choices[0].Key
	if sw.Version || isDefault || s.AnswerText == "" {
		return false
	}
	return followUpChoicesOf(s)[titledChoice{sw.Title, choice}]
}

// A titledChoice is a choice of the switches with one title. A statement cannot name a node that only other settings
// add, so the same switch of any node counts.
type titledChoice struct{ title, choice string }

// followUpChoices maps each report to the result of followUpChoicesOf, which one page needs hundreds of times.
var followUpChoices sync.Map

// followUpChoicesOf returns the choices in the setups of a report's follow-ups. The report must not change afterwards.
func followUpChoicesOf(s *engine.Scenario) map[titledChoice]bool {
	if known, ok := followUpChoices.Load(s); ok {
		return known.(map[titledChoice]bool)
	}
	choices := map[titledChoice]bool{}
	for _, followUp := range patchspec.Select(s.AnswerText, patchspec.FollowUp) {
		changed, err := s.Setup(followUp.Value("set"))
		if err != nil {
			continue
		}
		for _, sw := range s.Switches {
			choices[titledChoice{sw.Title, changed.Get(sw.Key)}] = true
		}
	}
	followUpChoices.Store(s, choices)
	return choices
}
