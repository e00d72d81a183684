package kafkakip101

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
)

// messageLabel says what a message carries.
func messageLabel(t engine.Transition[state], m engine.Message) string {
	kind, detail, _ := strings.Cut(strings.TrimSuffix(m.Text, ")"), " (")
	switch kind {
	case "produce":
		return fmt.Sprint("produce m", t.After.Shared.produced+1)
	case "ack":
		return "ack " + strings.Join(newlyAcknowledged(t), ", ")
	case "fetch":
		return "fetch " + detail
	case "empty response", "out of range", "epoch request":
		return detail
	case "epoch response":
		return epochEndWords.Replace(detail)
	}
	return kind + ", " + detail
}

// epochEndWords lets the detail of an epoch response stand alone.
var epochEndWords = strings.NewReplacer("it ends", "epoch ends", "undefined", "epoch end undefined")

func newlyAcknowledged(t engine.Transition[state]) (records []string) {
	for _, a := range t.After.Shared.acked.Members() {
		if !slices.Contains(t.Before.Shared.acked.Members(), a) {
			records = append(records, a.String())
		}
	}
	return records
}
