package analysis_test

import (
	"slices"
	"testing"
)

func TestFailureOnAnotherNodeIsNotShared(t *testing.T) {
	c := pageResult(t, "hdds-16810?v=d1.cap.d2.cap.d3.cap.d1-start.4.d2-start.b1-only"+
		"&e=st1-2-3.f1-2.f1-3.sc1.st3-2-1.f3-2.rp3-2-1.wt3.f3-1.rp3-1-0.ra3").Contrast()
	if c.Added == nil || !c.Added.IsPartial || !slices.Equal(c.Added.Nodes, []string{"d3"}) {
		t.Errorf("the patch adds %+v, want a failure on d3 alone", c.Added)
	}
}

func TestVersionIsNotBlamedForAnUnpatchedFailure(t *testing.T) {
	c := pageResult(t, "hdds-17458?v=om2.skip-marker&e=a1.a1.s1.a2").Contrast()
	if c.Added != nil || c.Shared == nil || c.Shared.Property != "agreement" {
		t.Errorf("the version adds %+v, and shares %+v, want nothing added and a shared violation of agreement", c.Added, c.Shared)
	}
}
