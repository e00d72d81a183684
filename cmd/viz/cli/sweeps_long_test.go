//go:build long

package cli

import (
	"slices"
	"testing"
)

// These take the cases that the quick test of the same name leaves out.

func TestLargeMatchForms(t *testing.T) { testMatchForms(t, otherCases) }

func TestLargeMatchAdvice(t *testing.T) { testMatchAdvice(t, otherCases) }

func TestLargeMatchAnswers(t *testing.T) { testMatchAnswers(t, otherCases) }

func TestLargeAddedNodeIsNamed(t *testing.T) { testAddedNodeIsNamed(t, otherCases) }

func TestLargeOutputsAgreeOnRandomRuns(t *testing.T) {
	links := slices.Concat(linksToCompare(t, 1), linksToCompare(t, 4))
	slices.Sort(links)
	compareOutputs(t, slices.Compact(links)...)
}
