package hdds16092_test

import (
	"testing"

	"interleave/engine/enginetest"
	"interleave/scenarios/hdds16092"
)

func TestLint(t *testing.T) { enginetest.Lint(t, hdds16092.Scenario()) }

func TestStories(t *testing.T) { enginetest.Stories(t, hdds16092.Scenario(), "stories") }

func TestWalkthrough(t *testing.T) { enginetest.Walkthrough(t, hdds16092.Scenario()) }
