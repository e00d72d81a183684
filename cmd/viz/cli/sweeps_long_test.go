//go:build long

package cli

import (
	"testing"
)

// These take the cases that the test of the same name without Large leaves out.

func TestLargeMatchForms(t *testing.T) { testMatchForms(t, otherCases) }

func TestLargeMatchAdvice(t *testing.T) { testMatchAdvice(t, otherCases) }

func TestLargeMatchAnswers(t *testing.T) { testMatchAnswers(t, otherCases) }
