//go:build browser

package e2e_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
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

// testWarmUp checks that an engine which arrives at an idle page draws that page's step once. If a press waits, the
// engine draws only the step of that press.
func (s *staticSite) testWarmUp(t *testing.T) {
	const failure = "k=15&p=report"
	for _, c := range []struct {
		name, press string
		want        string // the query of the only request
	}{
		{name: "idle", want: failure},
		{name: "a press waits", press: "#patch-om1", want: "v=om1.wait&" + failure},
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
			var got []string
			for _, address := range eval[[]string](tb, "stepRequests") {
				_, query, _ := strings.Cut(address, "?")
				got = append(got, query)
			}
			if diff := cmp.Diff([]string{c.want}, got); diff != "" {
				t.Errorf("the steps that the engine was asked for (-want +got):\n%s", diff)
			}
		})
	}
}
