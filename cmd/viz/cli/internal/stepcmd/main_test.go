package stepcmd

import (
	"testing"

	"interleave/cmd/viz/cli/internal/clitest"
)

func TestMain(m *testing.M) { clitest.RunInTempHome(m) }
