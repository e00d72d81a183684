package cli

import (
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"interleave/engine/export"
)

const exportExample = `  viz export hdds-17458 -p report --format markdown
  viz export '/s/hdds-17458?w=patched&p=report' --format html > run.html`

func (p *program) exportCommand() *cobra.Command {
	var o stepOptions
	var format string
	var names []string
	for _, f := range export.Formats() {
		names = append(names, f.Name)
	}
	cmd := &cobra.Command{
		Use:     "export [REPORT|LINK|FILE…] [EVENT…]",
		Short:   "Save a run as text, a table, a diagram, a trace or a page",
		Example: exportExample,
		RunE: func(cmd *cobra.Command, args []string) error {
			if p.json && !cmd.Flags().Changed("format") {
				format = "json"
			}
			f, err := export.Find(format)
			if err != nil {
				return err
			}
			if p.json && f.Name != "json" {
				return fmt.Errorf("--json does not go with --format %s: leave one of them out", f.Name)
			}
			at, err := p.parseRun(cmd, o, args)
			if err != nil {
				return err
			}
			file := f.Write(export.Source{At: at, Base: p.base.String(), Made: time.Now().Format(time.RFC3339)})
			p.print(json.RawMessage(file.Content), file.Content)
			return nil
		},
	}
	p.addRunFlags(cmd, &o)
	cmd.Flags().StringVar(&format, "format", "text", "`FORMAT` of the file: "+strings.Join(names, ", "))
	mustRegisterCompletion(cmd, "format", cobra.FixedCompletions(names, cobra.ShellCompDirectiveNoFileComp))
	return cmd
}
