package setupwords

import "testing"

func TestTicket(t *testing.T) {
	for text, want := range map[string]string{
		"The report names no release":      "The ticket names no release",
		"as in the report's test":          "as in the ticket's test",
		"the report's fix without a wait":  "the ticket's fix without a wait",
		"After the report SCM closes it":   "After the report SCM closes it",
		"one of the reports of a datanode": "one of the reports of a datanode",
	} {
		if got := Ticket(text); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
