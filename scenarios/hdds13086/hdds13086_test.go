package hdds13086_test

import (
	"testing"

	"interleave/engine/enginetest"
	"interleave/scenarios/hdds13086"
)

func TestLint(t *testing.T) { enginetest.Lint(t, hdds13086.Scenario()) }

func TestStories(t *testing.T) { enginetest.Stories(t, hdds13086.Scenario(), "stories") }

func TestWalkthrough(t *testing.T) { enginetest.Walkthrough(t, hdds13086.Scenario()) }
