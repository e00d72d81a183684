package kafkakip101_test

import (
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/engine/scene"
	"interleave/scenarios/kafkakip101"
)

func TestLint(t *testing.T) { enginetest.Lint(t, kafkakip101.Scenario()) }

func TestScenes(t *testing.T) { enginetest.Scenes(t, kafkakip101.Scenario(), nil) }

func TestStories(t *testing.T) { enginetest.Stories(t, kafkakip101.Scenario(), "stories") }

func TestWalkthrough(t *testing.T) { enginetest.Walkthrough(t, kafkakip101.Scenario()) }

func TestSceneMarksFailureAndCause(t *testing.T) {
	for _, c := range []struct {
		preset         string
		failure, cause []string
	}{
		{"report", []string{"b2 Log: empty"}, []string{"b2 Log: high watermark 1"}},
		{"limit", []string{"b2 Log: m2, epoch 0", "b3 Log: m3, epoch 1"}, nil},
		{"limit-fallback", []string{"b1 Log: empty"}, []string{"b1 Log: high watermark 1"}},
		{"patched", nil, nil},
	} {
		setup, schedule, err := kafkakip101.Scenario().Preset(c.preset)
		if err != nil {
			t.Fatal(err)
		}
		drawing, _ := engine.Replay(setup.Machine(), schedule).Scene(len(schedule))
		failure := enginetest.Flagged(drawing, scene.Harm)
		cause := enginetest.Flagged(drawing, scene.Cause)
		if !slices.Equal(failure, c.failure) || !slices.Equal(cause, c.cause) {
			t.Errorf("%s: failure %q and cause %q, want %q and %q", c.preset, failure, cause, c.failure, c.cause)
		}
	}
}
