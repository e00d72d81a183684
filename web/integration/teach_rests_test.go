//go:build long

package integration

import "testing"

func TestCellRestsAtWhatIsNew(t *testing.T) {
	for name, c := range map[string]struct{ link, rests string }{
		"first cell":       {link: "16804/walk/timing?answer=oldwaiting&k=8", rests: "9 10 11 14"},
		"shared beginning": {link: "16804/walk/timing?answer=oldwaiting&seen=olddropped&k=8", rests: "10 11 14"},
		"replay":           {link: "16804/walk/timing?answer=oldwaiting&seen=oldwaiting.olddropped&k=8", rests: "9 10 11 14"},
		"fix acts":         {link: "16804/walk/fixes?answer=keepwaiting&k=8", rests: "11 14 15 16"},
		"nothing new":      {link: "17458/walk/fixes?answer=trustevicted&k=17", rests: "25"},
	} {
		if got := attributeOf(read(t, "/s/hdds-"+c.link), "experiment", "data-rests"); got != c.rests {
			t.Errorf("%s: the cell rests at %q, want %q", name, got, c.rests)
		}
	}
}
