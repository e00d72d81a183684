//go:build browser

package e2e_test

import (
	"strings"
	"testing"
)

// recordStepRequests is a script that lists in stepRequests the addresses of the steps that a page asks the engine for.
const recordStepRequests = `{
	const send = fetch;
	self.stepRequests = [];
	self.fetch = (address, options) => {
		if (options?.headers?.["X-Fragment"]) stepRequests.push(String(address));
		return send(address, options);
	};
}`

// testWarmUp checks that an engine which arrives at an idle page draws that page's step once. If a press waits, that
// press has the engine to itself.
func (s *staticSite) testWarmUp(t *testing.T) {
	const failure = "k=15&p=report"
	for _, c := range []struct {
		name, press string
		want        int // the number of requests for the step shown
	}{
		{name: "idle", want: 1},
		{name: "a press waits", press: "#patch-om1", want: 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			release := s.withholdEngine(t)
			tb := newViewer(t, recordStepRequests)
			tb.open(at(s.base, failure))
			tb.wait(`html[data-site="linked"][data-scripted] #view`)
			if c.press != "" {
				tb.hurries = true
				tb.click(c.press)
				tb.wait(`html[data-waiting="press"]`)
				tb.hurries = false
			}
			release()
			tb.wait("html[data-live]" + strings.TrimPrefix(hasEmptyQueue, "html"))
			requests := eval[[]string](tb, "stepRequests")
			got := 0
			for _, address := range requests {
				if strings.HasSuffix(address, "/s/hdds-17458?"+failure) {
					got++
				}
			}
			if got != c.want {
				t.Errorf("the engine was asked for %q: %d times for the step shown, want %d", requests, got, c.want)
			}
		})
	}
}
