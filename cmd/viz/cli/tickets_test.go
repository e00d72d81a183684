package cli

import "testing"

// The run of each ticket fails unpatched and passes with the patch. A search finds a violation, and links to it.
func TestEachTicketStepsPatchesAndChecks(t *testing.T) {
	for _, id := range []string{"hdds-17458", "hdds-17579", "hdds-16832", "hdds-16804", "hdds-16810"} {
		t.Run(id, func(t *testing.T) {
			if got := runStepJSON(t, exitViolated, id, "-p", "report").Verdict.Kind; got != "fails" {
				t.Errorf("the ticket's run has the verdict %q, want fails", got)
			}
			if got := runStepJSON(t, exitOK, id, "-p", "patched").Verdict.Kind; got != "safe" {
				t.Errorf("the patched run has the verdict %q, want safe", got)
			}
			searched := runCheckJSON(t, exitViolated, id, "--max-states", "100000")
			for _, p := range searched.Properties {
				if p.Verdict == "broken" && p.Promised && p.Link != nil {
					runStepJSON(t, exitViolated, *p.Link)
					return
				}
			}
			t.Errorf("the search links to no violation of a required property, want one: %+v", searched.Properties)
		})
	}
}
