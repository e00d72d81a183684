package recorded

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/recorded/internal/infer"
	"interleave/engine/recorded/internal/read"
)

const (
	// ProcessSetting is the key of the setting with which a reader chooses the processes of an opened file.
	ProcessSetting = infer.ProcessSetting
	// NamesSetting is the key of the setting that says which variable names the steps of a trace. Only
	// a trace without names of its own has it.
	NamesSetting = infer.NamesSetting
)

// MessageVariable is a variable of an opened file that may hold messages.
type MessageVariable = infer.MessageVariable

// MessageVariables lists the variables that a setup of an opened file can take for messages, in the
// order of the file.
func MessageVariables(u engine.Setup) []MessageVariable { return infer.MessageVariables(u) }

// hiddenVariables returns the variables that a setup hides.
func hiddenVariables(t *read.ParsedTrace, u engine.Setup) map[string]bool {
	hidden := map[string]bool{}
	choices := map[string]string{}
	for _, a := range u.All() {
		choices[a.Key] = a.Choice
	}
	for i, v := range t.States[0].Vars {
		if choices[hideSettingKey(i, v.Name)] == "on" {
			hidden[v.Name] = true
		}
	}
	return hidden
}

// displaySettings returns the settings with which a reader chooses the processes and hides variables.
func displaySettings(t *read.ParsedTrace, guess *infer.Topology) []engine.Switch {
	all := []engine.Switch{guess.ProcessSetting()}
	for i, v := range t.States[0].Vars {
		choices := []engine.Option{{Key: "off", Title: "off"}, {Key: "on", Title: "on"}}
		if t.HelperVars[v.Name] {
			slices.Reverse(choices) // the first choice is the default
		}
		all = append(all, engine.Switch{Key: hideSettingKey(i, v.Name), Title: "hide " + v.Name, Hides: v.Name, Choices: choices})
	}
	return all
}

// Variable is a variable of an opened file.
type Variable struct {
	Name    string
	HideKey string // the setting that hides it when it is "on"
}

// Variables lists the variables of a scenario that was opened from a file, in the order of the file.
func Variables(s *engine.Scenario) []Variable {
	var all []Variable
	for _, setting := range s.Settings {
		if setting.Hides != "" {
			all = append(all, Variable{setting.Hides, setting.Key})
		}
	}
	return all
}

func hideSettingKey(i int, name string) string {
	return fmt.Sprintf("hide%d%s", i+1, infer.KeySuffixFromName(name))
}

// OtherProcesses returns the first few choices of [ProcessSetting] that are as plausible as the guess. The title of
// each is an offer, such as "Show no processes". The result is nil once the reader has chosen.
func OtherProcesses(u engine.Setup) (offers []engine.Option) {
	const most = 3
	choices := infer.ProcessChoices(u.Scenario())
	if choices == nil || u.Get(infer.ProcessSetting) != choices[0].Key {
		return nil
	}
	for _, choice := range choices[1:] {
		isRepeated := slices.ContainsFunc(offers, func(earlier engine.Option) bool { return earlier.Note == choice.Note })
		if choice.Note == "" || isRepeated || len(offers) == most {
			continue
		}
		choice.Title = "Show " + choice.Title
		if choice.Key != "none" {
			choice.Title += " (" + choice.Note + ") as processes"
		}
		offers = append(offers, choice)
	}
	return offers
}
