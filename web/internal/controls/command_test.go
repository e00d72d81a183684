package controls

import (
	"testing"

	"interleave/engine"
)

func TestCommands(t *testing.T) {
	reader := engine.EventInfo{Event: "open-reader:om1:s1", Code: "or1-1", Action: "open-reader", Component: "om1"}
	long := engine.EventInfo{Label: "HandleRequest([type |-> append, from |-> n1])"}
	for want, got := range map[string]string{
		"Apply 4":        EventCommand(engine.CandidateEvent{Event: reader, Words: engine.Words{Brief: "apply 4"}}),
		"Open reader s1": EventCommand(engine.CandidateEvent{Event: reader, Words: engine.Words{Brief: reader.Action}}),
		"Open (s1)":      CommandWithArguments("Open", reader),
		"Send(n1, n2)":   StateIndependentCommand(WithLabelAsCommand(engine.EventInfo{Label: "Send(n1, n2)"})),
		"HandleRequest":  StateIndependentCommand(WithLabelAsCommand(long)),
	} {
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
