package walkthrough

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/story"
)

// movePrefix begins the line that hands the next command to the reader.
const movePrefix = "! "

// A Move is an action that the reader takes on the diagram: pressing an event, or flipping a patch
// switch.
type Move struct {
	Text     string          // what to do; Markdown with marks, filled in by Chapter.Before
	At       address.Address // the state right after the move
	Event    engine.EventInfo
	Sentence string          // the event in words; empty for a flip
	Switches []engine.Switch // those that a flip changes; none for an event
	Detours  []Detour        // the rival of an event, or the parts of a flip
}

// IsFlip reports whether the move changes the code of components.
func (m *Move) IsFlip() bool { return len(m.Switches) > 0 }

// cutMoveInstruction returns the instruction of a block's line that begins with "! ", or false if
// it has no such line.
func cutMoveInstruction(b story.Block) (text string, ok bool) {
	for line := range strings.Lines(b.Text) {
		if text, ok := strings.CutPrefix(line, movePrefix); ok {
			return strings.TrimSpace(text), true
		}
	}
	return "", false
}

// readMove returns the move that the command of block i stands for, or nil if the block does not
// hand its command to the reader.
func (r reader) readMove(i int, before NarratedState) (*Move, error) {
	text, ok := cutMoveInstruction(r.blocks[i])
	if !ok {
		return nil, nil
	}
	if strings.Count("\n"+r.blocks[i].Text, "\n"+movePrefix) > 1 {
		return nil, errors.New("a chapter has one move: begin another chapter for the next one")
	}
	after := partFromScene(r.scenario, r.scenes[i])
	m := &Move{Text: text, At: after.Address}
	for _, sw := range r.scenario.Switches {
		if after.Address.Setup.Get(sw.Key) != before.Address.Setup.Get(sw.Key) {
			m.Switches = append(m.Switches, sw)
		}
	}
	changes := after.Address.Setup.Against(before.Address.Setup)
	if i := slices.IndexFunc(changes, m.lacksSwitchFor); i >= 0 {
		return nil, fmt.Errorf("a patch switch cannot change the setting %s: choose it above the move", changes[i].Key)
	}
	if m.IsFlip() {
		return m, nil
	}
	step, fresh, _ := after.Since(before)
	if fresh || step == after.Address.Step {
		return nil, errors.New(`the command of a move continues the run or changes a version: write one like "> run to 15" or "> under om2=wait"`)
	}
	if s := after.trace.Steps[step+1]; !s.Happened() {
		return nil, fmt.Errorf("the reader cannot make this move: %s", s.Reason)
	}
	m.At = after.Address.AtStep(step + 1)
	m.Event = after.trace.Event(step + 1)
	m.Sentence = after.trace.Words(step + 1).Sentence
	return m, nil
}

// lacksSwitchFor reports whether a change of the setup is not one of the move's switches.
func (m *Move) lacksSwitchFor(change engine.Assignment) bool {
	return !slices.ContainsFunc(m.Switches, func(sw engine.Switch) bool { return sw.Key == change.Key })
}
