//go:build long

package cli

import (
	"bytes"
	"log/slog"
	"os"
	"regexp"
	"slices"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/web"
)

// TestDeploymentNames checks that docs/deployment.md names only flags and metrics that
// exist, and every metric. The user's manual names only flags that exist, too.
func TestDeploymentNames(t *testing.T) {
	page, err := os.ReadFile("../../../docs/deployment.md")
	if err != nil {
		t.Fatal(err)
	}
	text := string(page)
	flags := map[string]bool{"help": true}
	var collect func(*cobra.Command)
	collect = func(cmd *cobra.Command) {
		cmd.Flags().VisitAll(func(f *pflag.Flag) { flags[f.Name] = true })
		cmd.PersistentFlags().VisitAll(func(f *pflag.Flag) { flags[f.Name] = true })
		for _, c := range cmd.Commands() {
			collect(c)
		}
	}
	collect(rootCommand(new(app.Program)))
	for _, m := range regexp.MustCompile(`--([a-z][a-z-]*)`).FindAllStringSubmatch(text+readManual(t), -1) {
		if !flags[m[1]] {
			t.Errorf("a manual names --%s, which no command takes", m[1])
		}
	}
	metric := regexp.MustCompile(`viz_[a-z_]+`)
	site := web.New(web.Config{Log: slog.New(slog.DiscardHandler)})
	var b bytes.Buffer
	site.WriteMetrics(&b)
	real := append(metric.FindAllString(b.String(), -1), "viz_request_duration_seconds") // of which there are none yet
	named := metric.FindAllString(text, -1)
	slices.Sort(real)
	slices.Sort(named)
	real = slices.Compact(real)
	named = slices.Compact(named)
	if !slices.Equal(real, named) {
		t.Errorf("docs/deployment.md names the metrics %v, want those of the server: %v", named, real)
	}
}
