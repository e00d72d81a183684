package cli

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/match"
)

const matchLong = `Say whether the logs of a cluster show the bug of a report, and find a run of its model for them.

The first line is the answer:
  bug      the quoted lines show the report's failure
  maybe    no line shows how a trigger ended, or a log could not be read; the output says what would tell
  no-sign  no line shows the trigger, or the lines show a harmless outcome; that is no promise

Give a folder, a tar or zip archive, or log files, with the audit log of each OM. They may be
rotated, packed with gzip, JSON or tables, or as docker, kubectl, journalctl, grep and tail print
them. A node is known by its host, folder, pod or UUID, and its role by its loggers or the name of
its file. The one file of a mini cluster is split by its threads. Other files are left out. The
output lists all this, and --as corrects it. Each node is judged, and the run has those that matter.

The model knows some lines of its system: viz anchors lists them. All others are left out. Names,
terms and indexes of the cluster stand for those of the model. Known lines that the run does not
explain are set aside, and listed. Of many buckets or containers the most suspicious one is taken.
Take another with --about.

Without --setup, all settings of the report are searched. The exit code is 0 when a run fits, also
with lines set aside. It is 1 when no run explains a line of the failure, and 2 when no line is
known, or a log or an archive that you named is damaged. It is 3 when the search was stopped without
a run, and then there is no answer.`

// matchOptions holds the flags of match.
type matchOptions struct {
	setupOptions
	as      []string // component=file
	about   []string // buckets, containers, snapshots or keys
	skew    time.Duration
	timeout time.Duration
}

func (p *program) matchCommand() *cobra.Command {
	var o matchOptions
	cmd := &cobra.Command{
		Use:     "match REPORT FOLDER|FILE…",
		Short:   "Say whether a cluster's logs show a report's bug",
		Long:    matchLong,
		Example: "  viz match hdds-17458 logs/\n  viz match hdds-17458 om1.log om2.log om1-audit.log om2-audit.log\n  docker compose logs | viz match hdds-17458 -\n  viz match hdds-16832 --as om1=first.log,om2=second.log --skew 2s",
		ValidArgsFunction: func(cmd *cobra.Command, args []string, prefix string) ([]cobra.Completion, cobra.ShellCompDirective) {
			if len(args) > 0 {
				return completeFiles(cmd, args, prefix)
			}
			return p.completeReport(cmd, args, prefix)
		},
		RunE: cancelOnInterrupt(func(cmd *cobra.Command, args []string) error { return p.runMatch(cmd, o, args) }),
	}
	p.addSetupFlags(cmd, &o.setupOptions)
	cmd.Flags().StringSliceVar(&o.as, "as", nil, "say which component wrote a log, or the logs in a folder: `COMPONENT=FILE,…`")
	cmd.Flags().StringSliceVar(&o.about, "about", nil, "read only lines about a bucket, container, snapshot or key: `NAME,…`")
	cmd.Flags().DurationVar(&o.skew, "skew", time.Second, "by how much the clocks of two components can differ, a `DURATION`")
	cmd.Flags().DurationVar(&o.timeout, "timeout", time.Minute, "stop after a `DURATION`")
	mustRegisterCompletion(cmd, "as", completeFiles)
	return cmd
}

// runMatch reads the logs, searches for a run that fits them, and prints the result.
func (p *program) runMatch(cmd *cobra.Command, o matchOptions, args []string) error {
	if len(args) == 0 || len(args) == 1 && o.as == nil {
		return errors.New("match needs a report and the logs of its components: viz list prints the reports")
	}
	s, err := p.findScenario(args[0])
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
	if o.setup != "" || o.set != nil {
		setup, err := o.applyTo(address.Of(s, s.Default(), nil))
		if err != nil {
			return err
		}
		setups = []engine.Setup{setup}
	}
	ctx, cancel := context.WithTimeout(cmd.Context(), o.timeout)
	defer cancel()
	searchCtx, cancelSearch := context.WithTimeout(ctx, o.timeout*4/5) // leaves time for Follow
	defer cancelSearch()
	logs, err := o.readLogs(ctx, cmd.InOrStdin(), s, args[1:])
	if ctx.Err() != nil && err != nil {
		cmd.PrintErrf("viz: stopped while reading the logs: cut out the time that matters, or raise --timeout from %s\n", o.timeout)
		return exitError(exitUnknown)
	}
	if err != nil {
		return err
	}
	m := matchResult{setupCount: len(setups), base: p.base.String()}
	if m.lines, err = logs.Lines(o.skew.Milliseconds(), o.about...); err != nil {
		return err
	}
	if m.found = m.lines.Best(searchCtx, setups, match.DefaultLimits); m.found.Fit != nil {
		m.ahead = m.found.Fit.Follow(ctx)
	}
	p.printResult(m)
	if m.found.Searched == 0 {
		return fmt.Errorf("no line is one that %s knows: viz anchors %[1]s lists those", s.ID)
	}
	verdict := m.found.Verdict()
	return exitErrorFor(verdict == match.NothingFits, verdict == match.Unknown)
}
