//go:build long

package integration

import "testing"

func TestLargePointOfNoReturn(t *testing.T) {
	for target, step := range map[string]string{"16810?k=12&p=report": "8", "16804?p=report": "55"} {
		if got := captures(find(read(t, "/s/hdds-"+target), "#no-return").text(), `step (\d+)`); len(got) != 1 || got[0] != step {
			t.Errorf("%s is decided at %q, want step %s", target, got, step)
		}
	}
}
