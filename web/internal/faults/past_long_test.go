//go:build long

package faults_test

import (
	"math"
	"testing"
)

func TestLargeInjectionKeepsThePast(t *testing.T) { testInjectionKeepsThePast(t, math.MaxInt, 20) }
