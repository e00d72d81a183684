package skeleton

import (
	"testing"

	"interleave/engine/enginetest"
)

func TestLint(t *testing.T) { enginetest.Lint(t, Scenario()) }

func TestScenes(t *testing.T) { enginetest.Scenes(t, Scenario(), nil) }

func TestStories(t *testing.T) { enginetest.Stories(t, Scenario(), "stories") }

func TestWalkthrough(t *testing.T) { enginetest.Walkthrough(t, Scenario()) }

func TestClaims(t *testing.T) { enginetest.Claims(t, Scenario(), "claims.txt") }
