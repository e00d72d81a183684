package infer

import (
	"fmt"
	"slices"

	"interleave/engine"
)

// maxMessageSettings is the number of variables for which a reader can say whether they hold messages.
const maxMessageSettings = 64

// layoutChoice holds the reader's corrections of the guess. The zero value corrects nothing.
type layoutChoice struct {
	processes string          // the variable whose keys are the processes, or "none"
	messages  map[string]bool // by variable: whether it holds messages
}

// MessageSettings returns a setting for each variable that has the shape of a channel. The note of
// its first choice has the guess.
func (lay *Topology) MessageSettings() (all []engine.Switch) {
	for i, v := range lay.Trace.States[0].Vars {
		if !lay.MayBeChannel[v.Name] || len(all) >= maxMessageSettings && lay.Channels[v.Name] == nil {
			continue
		}
		guess := engine.Option{Key: "auto", Title: "found in the file", Note: guessedNo}
		if lay.Channels[v.Name] != nil {
			guess.Note = guessedYes
		}
		all = append(all, engine.Switch{
			Key:     messageSettingKey(i, v.Name),
			Title:   messageTitlePrefix + v.Name,
			Choices: []engine.Option{guess, {Key: "on", Title: "on"}, {Key: "off", Title: "off"}},
		})
	}
	return all
}

const (
	messageTitlePrefix    = "messages in "
	guessedYes, guessedNo = "it holds messages", "it holds no messages"
)

func messageSettingKey(i int, name string) string {
	return fmt.Sprintf("messages%d%s", i+1, KeySuffixFromName(name))
}

// MessageVariable is a variable of an opened file that may hold messages.
type MessageVariable struct {
	Name          string
	Key           string // the setting that says whether it does: "auto", "on" or "off"
	HoldsMessages bool   // in the setup
}

// MessageVariables lists the variables that a setup of an opened file can take for messages, in the
// order of the file.
func MessageVariables(u engine.Setup) []MessageVariable {
	var all []MessageVariable
	for _, s := range u.Scenario().Settings {
		if note := s.Choices[0].Note; u.Scenario().FromFile() && slices.Contains([]string{guessedYes, guessedNo}, note) {
			choice := u.Get(s.Key)
			all = append(all, MessageVariable{s.Title[len(messageTitlePrefix):], s.Key, choice == "on" || choice == "auto" && note == guessedYes})
		}
	}
	return all
}

// chosenMessages returns the variables for which a setup overrides the guess, each with whether it holds messages.
func chosenMessages(u engine.Setup) map[string]bool {
	chosen := map[string]bool{}
	for _, v := range MessageVariables(u) {
		if u.Get(v.Key) != "auto" {
			chosen[v.Name] = v.HoldsMessages
		}
	}
	return chosen
}
