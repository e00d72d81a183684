//go:build browser

package e2e_test

import (
	"context"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
)

// touch makes the tab one of a screen that is touched.
func (tb *tab) touch() {
	tb.t.Helper()
	tb.step("touch", func(ctx context.Context) error {
		_, err := chromedp.Call(ctx, emulation.SetTouchEmulationEnabled, emulation.SetTouchEmulationEnabledParams{Enabled: true, MaxTouchPoints: 5})
		return err
	})
}
