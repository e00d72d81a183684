package sitecmd

import (
	"io"
	"log/slog"
	"strings"
	"testing"

	"interleave/scenarios/skeleton"
)

func TestSiteSearchesWhatItLacks(t *testing.T) {
	p := newPublisher(skeleton.Scenario())
	if err := p.Base.Set("https://example.org/bugs/"); err != nil {
		t.Fatal(err)
	}
	if err := p.searchForSite(t.Context(), io.Discard); err != nil {
		t.Fatal(err)
	}
	files, err := p.renderSite(t.Context(), []byte("engine"), nil, nil, slog.New(slog.DiscardHandler), io.Discard)
	if err != nil {
		t.Fatal(err)
	}
	if report := string(files["s/draft-0/about/index.html"]); !strings.Contains(report, `id="verdict"><b class="mark ok"`) {
		t.Errorf("the Report has no verdict:\n%s", report)
	}
	if !strings.Contains(string(files[workerName]), `"searched":{"draft-0":`) {
		t.Error("the engine does not get the results")
	}
}
