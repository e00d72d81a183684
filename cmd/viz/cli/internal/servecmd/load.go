package servecmd

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math"
	"os"
	"time"

	"github.com/spf13/cobra"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/engine"
	"interleave/engine/address"
	"interleave/web"
	"interleave/web/crowd"
)

const loadLong = `Load-test a server on this machine: start classes with many simulated students, and step
through a run. Print how many steps reach students per second, and with what latency.

Without --server, the command starts its own server, which competes with the students for
processor time. For accurate numbers, start the server yourself:

  viz serve --addr 127.0.0.1:8090 --data /tmp/load --sockets 8000
  viz load --server http://127.0.0.1:8090 --rooms 200 --followers 30`

// Load returns the command viz load.
func Load(p *app.Program, manual func() web.Manual) *cobra.Command {
	var plan crowd.Plan
	cmd := &cobra.Command{
		Use:   "load",
		Short: "Measure how fast steps reach the students of large classes",
		Long:  loadLong,
		Example: `  viz load --followers 5000
  viz load --followers 1000 --every 1s --for 20s   # at a teacher's pace`,
		Args: app.NoArgumentsValidator("give the address of a server with --server"),
		RunE: app.CancelOnInterrupt(func(cmd *cobra.Command, _ []string) error {
			if err := validateLoadPlan(plan); err != nil {
				return err
			}
			return runLoadTest(p, cmd, plan, manual)
		}),
	}
	cmd.Flags().StringVar(&plan.Server, "server", "", "`URL` of a server on this machine. By default the command starts its own")
	cmd.Flags().IntVar(&plan.Classrooms, "rooms", 1, "number of classes")
	cmd.Flags().IntVar(&plan.Students, "followers", 1000, "number of students in each class")
	cmd.Flags().DurationVar(&plan.For, "for", 5*time.Second, "duration of the test")
	cmd.Flags().DurationVar(&plan.Every, "every", 0, "time between steps. With 0, step as soon as every student has the previous step")
	return cmd
}

// validateLoadPlan returns an error if a flag of viz load is out of range.
func validateLoadPlan(p crowd.Plan) error {
	switch {
	case p.Classrooms < 1 || p.Students < 1:
		return fmt.Errorf("--rooms %d --followers %d: give at least 1 of each", p.Classrooms, p.Students)
	case p.Students > crowd.MostStudents/p.Classrooms:
		return fmt.Errorf("--rooms %d --followers %d: all rooms together have at most %d followers", p.Classrooms, p.Students, crowd.MostStudents)
	case p.For <= 0 || p.For > crowd.Longest:
		return fmt.Errorf("--for %v: presenters step for up to %v", p.For, crowd.Longest)
	case p.Every < 0 || p.Every > p.For:
		return fmt.Errorf("--every %v: the time between steps is from 0 to that of --for, %v", p.Every, p.For)
	}
	return nil
}

// runLoadTest measures a server under the load of simulated classes of students, and prints the
// result. It starts a temporary server if plan names none.
func runLoadTest(p *app.Program, cmd *cobra.Command, plan crowd.Plan, manual func() web.Manual) error {
	if len(p.Scenarios) == 0 {
		return errors.New("load steps through a report, and this program has none")
	}
	if plan.Server == "" {
		address, stop, err := startTempServer(p, cmd, manual)
		if err != nil {
			return err
		}
		defer stop()
		plan.Server = address
	}
	// Step forward through the first report's run, and then back to its start.
	setup, events, err := p.Scenarios[0].Preset(engine.ReportPresetName)
	if err != nil {
		return err
	}
	at := address.Of(p.Scenarios[0], setup, events)
	for k := range 2 * len(events) {
		plan.Steps = append(plan.Steps, at.AtStep(min(k, 2*len(events)-k)).String())
	}
	r, err := crowd.Run(cmd.Context(), plan)
	switch {
	case cmd.Context().Err() != nil:
		return errors.New("interrupted before there was anything to say")
	case errors.Is(err, crowd.ErrElsewhere):
		return fmt.Errorf("--server %s: %w", plan.Server, crowd.ErrElsewhere)
	case errors.Is(err, crowd.ErrFull):
		return fmt.Errorf("%w: start it with more --sockets", crowd.ErrFull)
	case err != nil:
		return err
	}
	j := newLoadJSON(plan, r)
	p.Print(j, j.Text())
	return nil
}

// startTempServer starts a server with a temporary store. stop shuts it down and deletes the
// store.
func startTempServer(p *app.Program, cmd *cobra.Command, manual func() web.Manual) (address string, stop func(), err error) {
	dir, err := os.MkdirTemp("", "viz-load-")
	if err != nil {
		return "", nil, fmt.Errorf("there is no place for the rooms: %w", err)
	}
	ctx, cancel := context.WithCancel(cmd.Context())
	ready := make(chan string, 1)
	ended := make(chan error, 1)
	o := serveOptions{
		addr:    "127.0.0.1:0",
		storage: app.StorageOptions{Data: dir, Temporary: true},
		uploads: "off",
		sockets: maxSockets,
		manual:  manual,
	}
	go func() {
		err := serve(ctx, p, o, app.NewLogger(cmd, slog.LevelWarn), func(links pageLinks) { ready <- links.direct })
		ended <- errors.Join(err, os.RemoveAll(dir))
	}()
	select {
	case address = <-ready:
		return address, func() { cancel(); <-ended }, nil
	case err := <-ended:
		cancel()
		return "", nil, err
	}
}

// LoadJSON is the JSON output of viz load.
type LoadJSON struct {
	Classrooms int     `json:"rooms" says:"number of classes with participants"`
	Students   int     `json:"followers" says:"number of students in each class"`
	Steps      int     `json:"steps" says:"total number of steps that the teachers took"`
	Deliveries int     `json:"deliveries" says:"number of times that a step reached a student"`
	Seconds    float64 `json:"seconds" says:"time from the first step to the last delivery"`
	PerSecond  int     `json:"perSecond" says:"deliveries per second"`
	Bytes      int     `json:"bytes" says:"average size of a delivery"`
	P50        float64 `json:"p50" says:"median latency from the teacher's step to its delivery, in milliseconds"`
	P99        float64 `json:"p99" says:"99th percentile of that latency, in milliseconds"`
	Max        float64 `json:"max" says:"maximum latency, in milliseconds"`
}

func newLoadJSON(plan crowd.Plan, r crowd.Result) LoadJSON {
	hundredths := func(x float64) float64 { return math.Round(x*100) / 100 }
	ms := func(quantile float64) float64 {
		return hundredths(float64(r.Within(quantile)) / float64(time.Millisecond))
	}
	return LoadJSON{
		Classrooms: plan.Classrooms, Students: plan.Students, Steps: r.Steps, Deliveries: r.Deliveries,
		Seconds: hundredths(r.Elapsed.Seconds()), PerSecond: int(float64(r.Deliveries) / r.Elapsed.Seconds()),
		Bytes: int(r.Bytes) / r.Deliveries, P50: ms(0.5), P99: ms(0.99), Max: ms(1),
	}
}

func (j LoadJSON) Text() string {
	var out app.TextBuilder
	out.WriteTable([][]string{
		{"rooms", fmt.Sprint(j.Classrooms)},
		{"followers", fmt.Sprintf("%d in each", j.Students)},
		{"steps", fmt.Sprintf("%d in %v s, %d bytes each", j.Steps, j.Seconds, j.Bytes)},
		{"deliveries", fmt.Sprintf("%d, %d a second", j.Deliveries, j.PerSecond)},
		{"delay", fmt.Sprintf("p50 %v ms, p99 %v ms, at most %v ms from the presenter's step until a follower has it", j.P50, j.P99, j.Max)},
	})
	return out.String()
}
