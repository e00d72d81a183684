package integration

import (
	"testing"

	"interleave/scenarios"
	"interleave/web"
)

// A visitor steps through the run of each ticket, and reads on Check what the patch does. TestNowWithThePatch applies it.
func TestEachTicketStepsAndChecks(t *testing.T) {
	site := start(t, web.Config{Scenarios: scenarios.Verified(), TrustVerdicts: true})
	for _, c := range []struct{ id, tone string }{
		{id: "hdds-17458", tone: "warn"},
		{id: "hdds-17579", tone: "ok"},
		{id: "hdds-16832", tone: "ok"},
		{id: "hdds-16804", tone: "ok"},
		{id: "hdds-16810", tone: "warn"},
	} {
		t.Run(c.id, func(t *testing.T) {
			first := body(t, get(site, "/s/"+c.id+"?k=0&p=report"))
			next := mustFind(t, first, "#go-forward").attr("href")
			if step := attributeOf(body(t, get(site, next)), "view", "data-step"); step != "1" {
				t.Errorf("Next leads to %s, which shows step %q, want 1", next, step)
			}
			answer := mustFind(t, body(t, get(site, "/s/"+c.id+"/check")), "#patch-answer")
			if !answer.is("." + c.tone) {
				t.Errorf("the answer of Check has the classes %q, want %q among them", answer.attr("class"), c.tone)
			}
		})
	}
}
