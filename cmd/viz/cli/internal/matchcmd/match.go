// Package matchcmd has the command match, which compares logs with a model. It may read standard input, and the
// files and folders that the user names. It starts no server or other program.
package matchcmd

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/cmd/viz/cli/internal/runarg"
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/match"
)

const matchLong = `Look for a report's bug in a cluster's logs, and find a run of the model that explains them.

The first line of the output is the answer:
  bug      the quoted lines show the report's failure
  maybe    the logs show a trigger but not its outcome, or are incomplete; the output says what is needed
  no-sign  the logs show no trigger, or a correct outcome, in the stated time; the cluster may still have the bug

Give a folder, a tar or zip archive, or log files, and include each OM's audit log. Logs may be
rotated, gzipped, exported as JSON or tables, or printed by docker, kubectl, journalctl, grep or
tail. Other files are skipped.

Nodes are identified by host, folder, pod or UUID, and their roles by logger or file name. A mini
cluster's single log is split by thread. The output lists these assignments; correct them with --as.
Every node is checked, but the run includes only the relevant ones.

The model recognizes the log lines that viz anchors lists, and ignores all others. The cluster's
names, terms and indexes are mapped to the model's. Recognized lines that the run does not explain
are listed as "set aside". If there are several buckets or containers, the run is about the most
suspicious one; choose another with --about. Without --setup, all the report's settings are searched.

Exit status:
  0  a run matches, even if lines were set aside
  1  no run explains a line that shows the failure, for example with --setup patched
  2  no line is recognized, a log or archive that you named is damaged, or the usage is wrong
  3  the search stopped before it found a run, so there is no answer`

// matchOptions holds the flags of match.
type matchOptions struct {
	runarg.SetupOptions
	as      []string // component=file
	about   []string // buckets, containers, snapshots or keys
	skew    time.Duration
	timeout time.Duration
}

// Match returns the command viz match.
func Match(p *app.Program) *cobra.Command {
	var o matchOptions
	cmd := &cobra.Command{
		Use:     "match REPORT FOLDER|FILE…",
		Short:   "Look for a report's bug in a cluster's logs",
		Long:    matchLong,
		Example: "  viz match hdds-17458 logs/\n  viz match hdds-17458 om1.log om2.log om1-audit.log om2-audit.log\n  docker compose logs | viz match hdds-17458 -\n  viz match hdds-16832 --as om1=first.log,om2=second.log --skew 2s",
		ValidArgsFunction: func(cmd *cobra.Command, args []string, prefix string) ([]cobra.Completion, cobra.ShellCompDirective) {
			if len(args) > 0 {
				return app.CompleteFiles(cmd, args, prefix)
			}
			return p.CompleteReport(cmd, args, prefix)
		},
		RunE: app.CancelOnInterrupt(func(cmd *cobra.Command, args []string) error { return runMatch(p, cmd, o, args) }),
	}
	runarg.AddSetupFlags(p, cmd, &o.SetupOptions)
	cmd.Flags().StringSliceVar(&o.as, "as", nil, "assign a log, or a folder of logs, to a component: `COMPONENT=FILE,…`")
	cmd.Flags().StringSliceVar(&o.about, "about", nil, "read only lines about a bucket, container, snapshot or key: `NAME,…`")
	cmd.Flags().DurationVar(&o.skew, "skew", time.Second, "maximum clock skew between two components, as a `DURATION`")
	cmd.Flags().DurationVar(&o.timeout, "timeout", time.Minute, "stop after a `DURATION`")
	app.MustRegisterCompletion(cmd, "as", app.CompleteFiles)
	return cmd
}

// runMatch reads the logs, searches for a run that fits them, and prints the result.
func runMatch(p *app.Program, cmd *cobra.Command, o matchOptions, args []string) error {
	if len(args) == 0 || len(args) == 1 && o.as == nil {
		return errors.New("match needs a report and the logs of its components: viz list prints the reports")
	}
	s, err := p.FindScenario(args[0])
	if err != nil {
		return err
	}
	if err := match.CanMatch(s); err != nil {
		return err
	}
	if o.skew < 0 || o.timeout <= 0 {
		return errors.New("--skew must not be negative, and --timeout must be more than 0")
	}
	setups := match.Setups(s)
	if o.Setup != "" || o.Set != nil {
		setup, err := o.ApplyTo(address.Of(s, s.Default(), nil))
		if err != nil {
			return err
		}
		setups = []engine.Setup{setup}
	}
	ctx, cancel := context.WithTimeout(cmd.Context(), o.timeout)
	defer cancel()
	searchCtx, cancelSearch := context.WithTimeout(ctx, o.timeout*4/5) // the last fifth of the time is for Follow
	defer cancelSearch()
	logs, err := o.readLogs(ctx, cmd.InOrStdin(), s, args[1:])
	if ctx.Err() != nil && err != nil {
		cmd.PrintErrf("viz: stopped while reading the logs: cut out the time that matters, or raise --timeout from %s\n", o.timeout)
		return app.ExitError(app.ExitUnknown)
	}
	if err != nil {
		return err
	}
	m := matchResult{setupCount: len(setups), base: p.Base.String()}
	if m.lines, err = logs.Lines(o.skew.Milliseconds(), o.about...); err != nil {
		return err
	}
	m.found = m.lines.Best(searchCtx, setups, match.DefaultLimits)
	if m.found.Fit != nil {
		m.ahead = m.found.Fit.Follow(ctx)
	}
	p.PrintResult(m)
	if m.found.Searched == 0 {
		return fmt.Errorf("no line is one that %s knows: viz anchors %[1]s lists those", s.ID)
	}
	verdict := m.found.Verdict()
	return app.ExitErrorFor(verdict == match.NothingFits, verdict == match.Unknown)
}
