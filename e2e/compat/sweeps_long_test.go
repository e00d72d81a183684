//go:build long

package compat

import (
	"math"
	"testing"
)

// These take the cases that the test with a similar name leaves out.

func TestLargeChapterNumbers(t *testing.T) { testChapterNumbers(t, math.MaxInt) }

func TestLargeNotePlaces(t *testing.T) { testNotePlaces(t, math.MaxInt) }

func TestLargeChapterStates(t *testing.T) {
	checkAccepted(t, changedChapters(t, math.MaxInt), "chapter")
}

func TestStore(t *testing.T) {
	all := releases(t)
	for _, r := range all[:len(all)-1] {
		t.Run(r.name, func(t *testing.T) { checkStore(t, r.dir) })
	}
}
