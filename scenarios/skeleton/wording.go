package skeleton

import "fmt"

// withWording gives each step its label. In a label, {0} stands for the node's name.
func withWording(steps []step) []step {
	labels := map[string]string{
		"write":       "{0} receives the write",
		"flush":       "{0} flushes its buffer",
		"acknowledge": "{0} acknowledges the write",
	}
	for i := range steps {
		steps[i].Label = labels[steps[i].Name]
	}
	return steps
}

func (w write) String() string { return fmt.Sprintf("write %d", w) }

// String names a message on the pages. The part in parentheses is its second line.
func (m message) String() string {
	if m.isAck {
		return fmt.Sprintf("ack (%v)", m.write)
	}
	return fmt.Sprintf("copy (%v)", m.write)
}

// noteWrite and noteOK draw the messages from and to the client. These messages arrive at once, so they are not
// part of the state.
func noteWrite(t turn) { t.Message("client", t.Name(), "write") }
func noteOK(t turn)    { t.Message(t.Name(), "client", "OK") }
