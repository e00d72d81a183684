//go:build long

package cli

import (
	"strings"
	"testing"

	"interleave/store/storetest"
)

func TestNoErrorPrintsAToken(t *testing.T) {
	host := storetest.Refusing(t)
	for _, token := range []string{"s3cret", strings.Repeat("s3cret", 20)} {
		address := "nats://" + token + "@" + host
		for _, line := range []string{
			"store check ",
			"store check --store ",
			"store check --data ",
			"store backup x --store=",
			"serve ",
			"serve --base ",
			"serve --files ",
		} {
			got := runViz(strings.Fields(line + address)...)
			if got.code != exitUsage || strings.Contains(got.stdout+got.stderr, "s3cret") {
				t.Errorf("viz %s… ends with %d, want %d and no token in the output: %s%s", line, got.code, exitUsage, got.stdout, got.stderr)
			}
		}
	}
}
