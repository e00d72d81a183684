package address_test

import (
	"runtime"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestCachedCodesChangeNoLink(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		plain := anyAddress(t)
		step := rapid.IntRange(0, len(plain.Schedule)).Draw(t, "step")
		cached := plain.WithCachedCodes().AtStep(step)
		plain = plain.AtStep(step)
		if got, want := cached.String(), plain.String(); got != want {
			t.Errorf("the link of a step is %s, want %s", got, want)
		}
		if got, want := cached.Truncated().String(), plain.Truncated().String(); got != want {
			t.Errorf("the link of a shorter run is %s, want %s", got, want)
		}
	})
}

func TestCachedCodesAreNotFormattedAgain(t *testing.T) {
	a, err := parse(t, "/s/hdds-17458?e=f1"+strings.Repeat(".f1", 1999))
	if err != nil {
		t.Fatal(err)
	}
	a = a.WithCachedCodes()
	var before, after runtime.MemStats
	size := 0
	runtime.ReadMemStats(&before)
	for step := range 100 {
		size += len(a.AtStep(step).Query())
	}
	runtime.ReadMemStats(&after)
	if allocated := int(after.TotalAlloc - before.TotalAlloc); allocated > 5*size {
		t.Errorf("queries of %d bytes allocate %d, want at most five times as many", size, allocated)
	}
}
