//go:build long

package compat

import (
	"math"
	"testing"
)

// These take the cases that the quick test of the same name leaves out.

func TestLargeChapterNumbers(t *testing.T) { testChapterNumbers(t, math.MaxInt) }

func TestLargeNotePlaces(t *testing.T) { testNotePlaces(t, math.MaxInt) }

func TestLargeChapterStates(t *testing.T) {
	checkAccepted(t, changedChapters(t, math.MaxInt), "chapter")
}
