package skeleton_test

import (
	"testing"

	"interleave/engine/enginetest"
	"interleave/scenarios/skeleton"
)

func TestLint(t *testing.T) { enginetest.Lint(t, skeleton.Scenario()) }

func TestScenes(t *testing.T) { enginetest.Scenes(t, skeleton.Scenario(), nil) }

func TestStories(t *testing.T) { enginetest.Stories(t, skeleton.Scenario(), "stories") }

func TestWalkthrough(t *testing.T) { enginetest.Walkthrough(t, skeleton.Scenario()) }

func TestClaims(t *testing.T) { enginetest.Claims(t, skeleton.Scenario(), "claims.txt") }
