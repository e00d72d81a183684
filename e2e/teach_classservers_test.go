//go:build browser

package e2e_test

import (
	"path"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"interleave/store/storetest"
)

// A class can be spread over two servers that share a store. When the teacher's server is killed, everybody
// continues on the other server from the last step.
func TestServersOfAClass(t *testing.T) {
	t.Parallel()
	url := storetest.Start(t).URL
	one, stop, _ := mortalWith(t, "--store", url)
	two, _, _ := mortalWith(t, "--store", url)
	front := newLine(t, one) // as a proxy that knows which servers there are
	presenter := newTab(t, scriptOn)
	near := newTab(t, scriptOn)
	far := newTab(t, scriptOn)
	for _, tb := range []*tab{presenter, near, far} {
		tb.allowConsole("WebSocket")
		tb.allowConsole("net::ERR_") // a killed server leaves requests without an answer
	}
	all := func(step string) {
		t.Helper()
		for _, tb := range []*tab{presenter, near, far} {
			tb.shows(step)
		}
	}
	presenter.open(front.base + "/s/hdds-17458?k=14&p=report")
	presenter.click(more)
	presenter.click("#class")
	presenter.shows("14")
	classroom := "/room/" + path.Base(presenter.location())
	near.open(front.base + classroom)
	far.open(two + classroom)
	all("14")
	presenter.press(kb.ArrowRight)
	all("15")
	presenter.awaits("both are counted", func() bool { return presenter.text("#present-now") == "2 students" })

	// It may be back at the other before anybody looks.
	eval[int](presenter, `(new MutationObserver(() => window.left = true).observe(document.documentElement, {attributes: true, attributeFilter: ["data-live"]}), 0)`)
	front.leads(two)
	stop()
	presenter.awaits("the loss of its server", func() bool { return eval[bool](presenter, "!!window.left") })
	all("15")
	presenter.press(kb.ArrowRight)
	all("16")
	presenter.awaits("both are counted", func() bool { return presenter.text("#present-now") == "2 students" })
}
