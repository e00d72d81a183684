package hdds16804

import (
	"strings"

	"interleave/engine"
)

// messageLabel says what a message carries. It returns "" if the label that was recorded with the message says enough.
func messageLabel(_ engine.Transition[state], message engine.Message) string {
	if term, ok := strings.CutPrefix(message.Text, "heartbeat response, "); ok {
		return "leader of " + term
	}
	return ""
}
