package cli

import (
	"strings"
	"testing"

	"interleave/engine/enginetest"
)

// TestWording keeps the prose of the terminal, so that other tests need not quote it.
func TestWording(t *testing.T) {
	for _, c := range []struct {
		name, args string
		code       int
	}{
		{name: "check-fails", args: "check hdds-13086", code: exitViolated},
		{name: "check-passes", args: "check hdds-17458 --setup shipped-plain", code: exitOK},
		{name: "check-stopped", args: "check hdds-13086 --max-depth 1", code: exitUnknown},
		{name: "check-from", args: "check /s/hdds-13086?e=rq1.mv4.rq1.dp1&k=3 --from", code: exitViolated},
		{name: "check-not-required", args: "check hdds-17579 --set oms=1,before=1,crash=on,om1=ratis-waits", code: exitOK},
		{name: "check-waits", args: "check hdds-17458 --setup wait-paused", code: exitUnknown},
		{name: "step-fails", args: "step hdds-16804 -p shortest", code: exitViolated},
		{name: "step-inevitable", args: "step hdds-13086 -p patched", code: exitViolated},
		{name: "step-waits", args: "step " + pausedRun, code: exitOK},
		{name: "step-can-fail", args: "step /s/hdds-17458?k=13&p=report", code: exitOK},
	} {
		t.Run(c.name, func(t *testing.T) {
			enginetest.Golden(t, "testdata/"+c.name+".txt", mustRun(t, c.code, strings.Fields(c.args)...))
		})
	}
}
