// Package crowd fills a server's classes with simulated students, and measures how soon each step reaches them. It
// uses the same form and messages as a page. It connects only to the local machine.
package crowd

import (
	"context"
	"math"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"
)

// Limits of a plan.
const (
	MostStudents = 10_000 // in all classrooms together
	Longest      = time.Minute
)

// Plan describes the load to put on a server.
type Plan struct {
	Server     string        // its address, http://127.0.0.1:8080/
	Classrooms int           // number of classrooms, which step concurrently
	Students   int           // number of students in each classroom
	For        time.Duration // how long the presenters step
	Every      time.Duration // between two steps of a classroom, at least; the slowest student may need longer
	Steps      []string      // addresses that presenters go through, "/s/…", again and again
}

// Result holds the counts and the delays that were measured.
type Result struct {
	Steps      int             // steps that the presenters of all classrooms took
	Deliveries int             // times that a step reached a student
	Bytes      int64           // size of all deliveries together
	Elapsed    time.Duration   // from the first step to the last delivery
	delays     []time.Duration // from the presenter's step to the student, sorted
}

// Within returns a quantile of the delivery times, such as the median for 0.5.
func (r Result) Within(part float64) time.Duration {
	if len(r.delays) == 0 {
		return 0
	}
	return r.delays[max(0, int(math.Ceil(part*float64(len(r.delays))))-1)]
}

// Run creates the classrooms, connects all students, and measures the delivery of the presenters'
// steps. The classrooms stay on the server until they expire.
func Run(ctx context.Context, p Plan) (r Result, err error) {
	ctx, end := context.WithCancel(ctx)
	defer end()
	reading, ctx := errgroup.WithContext(ctx) // reads each socket until the measurement ends
	classrooms, err := createAndJoinClassrooms(ctx, p, reading)
	if err == nil {
		presenters, ctx := errgroup.WithContext(ctx)
		began := time.Now()
		for _, classroom := range classrooms {
			presenters.Go(func() error { return classroom.presentUntil(ctx, p, began.Add(p.For)) })
		}
		err = presenters.Wait()
		r.Elapsed = time.Since(began)
	}
	end()
	if dropped := reading.Wait(); dropped != nil {
		err = dropped // it caused the other error
	}
	if err != nil {
		return Result{}, err
	}
	for _, classroom := range classrooms {
		r.Steps += classroom.steps
		for _, f := range classroom.students {
			r.Deliveries += len(f.delays)
			r.Bytes += f.bytes
			r.delays = append(r.delays, f.delays...)
		}
	}
	slices.Sort(r.delays)
	return r, nil
}

// createAndJoinClassrooms creates the classrooms of a plan and connects their students. The goroutines that read their
// sockets belong to the errgroup reading.
func createAndJoinClassrooms(ctx context.Context, p Plan, reading *errgroup.Group) ([]*classroom, error) {
	var coming errgroup.Group
	coming.SetLimit(64)
	var classrooms []*classroom
	for n := range p.Classrooms {
		r, err := newClassroom(p, n*(p.Students+1), reading)
		if err != nil {
			_ = coming.Wait() // its error has the same cause
			return nil, err
		}
		classrooms = append(classrooms, r)
		for i := range r.students {
			coming.Go(func() error {
				_, err := r.openSocket(ctx, i+1, &r.students[i])
				return err
			})
		}
	}
	return classrooms, coming.Wait()
}
