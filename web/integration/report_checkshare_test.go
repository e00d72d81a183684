//go:build long

package integration

import (
	"strings"
	"testing"
)

func TestCheckCopiesItsAdviceOnAnUpgrade(t *testing.T) {
	const line = "*Rolling upgrade:* Do not upgrade one node at a time"
	if page := body(t, get(reading(), "/s/hdds-17458/check")); !strings.Contains(page, line) {
		t.Errorf("the text for Jira lacks %q", line)
	}
}
