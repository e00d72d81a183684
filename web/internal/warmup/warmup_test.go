package warmup

import (
	"context"
	"errors"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
)

// All sleeps here are on the fake clock of synctest, which also fails a test that leaves a goroutine behind.

// serve serves a request that lasts some time.
func serve(w *Worker, header http.Header, lasts time.Duration, during func()) {
	handler := w.YieldTo(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		during()
		time.Sleep(lasts)
	}))
	handler.ServeHTTP(httptest.NewRecorder(), &http.Request{Header: header})
}

// work takes some time, unless it is interrupted.
func work(ctx context.Context, lasts time.Duration) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(lasts):
		return nil
	}
}

// Whenever requests come, no task begins or goes on during one or right after it, and each task is finished once.
func TestTasksYieldAndFinishOnce(t *testing.T) {
	for seed := range uint64(50) {
		synctest.Test(t, func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 1))
			duration := func() time.Duration { return time.Duration(1 + random.Int64N(int64(time.Second))) }
			type span struct{ from, to time.Time }
			var requests, attempts []span
			finished, want := map[string]int{}, map[string]int{}
			w := New()
			var visitors sync.WaitGroup
			for range 20 {
				time.Sleep(duration())
				key := strconv.Itoa(random.IntN(8))
				want[key] = 1
				taskTime, requestTime := duration(), duration()/2
				task := func(ctx context.Context) error {
					began := time.Now()
					err := work(ctx, taskTime)
					attempts = append(attempts, span{began, time.Now()})
					if err == nil {
						finished[key]++
					}
					return err
				}
				requests = append(requests, span{time.Now(), time.Now().Add(requestTime + quietTime)})
				visitors.Go(func() { serve(w, nil, requestTime, func() { w.Add(key, task) }) })
			}
			visitors.Wait()
			time.Sleep(time.Minute)
			w.Close()
			if diff := cmp.Diff(want, finished); diff != "" {
				t.Errorf("seed %d: the finished tasks differ (-want +got):\n%s", seed, diff)
			}
			for _, attempt := range attempts {
				for _, request := range requests {
					if attempt.from.Before(request.to) && request.from.Before(attempt.to) {
						t.Errorf("seed %d: a task runs during %v, and a request with its quiet time lasts %v", seed, attempt, request)
					}
				}
			}
		})
	}
}

// The newest tasks go first, even before an interrupted one. A task that fails by itself is not repeated, and an open
// socket holds up nothing.
func TestOrderOfTasks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var begun []string
		task := func(name string, result error) Task {
			return func(ctx context.Context) error {
				begun = append(begun, name)
				return errors.Join(work(ctx, time.Second), result)
			}
		}
		w := New()
		serve(w, http.Header{"Upgrade": {"websocket"}}, time.Minute, func() {
			w.Add("cards", task("card 1", nil), task("card 2", errors.ErrUnsupported))
			time.Sleep(quietTime + time.Second/2)
			serve(w, nil, 0, func() { w.Add("chapter", task("read", nil), task("draw", nil)) })
		})
		w.Close()
		if diff := cmp.Diff([]string{"card 1", "read", "draw", "card 1", "card 2"}, begun); diff != "" {
			t.Errorf("the tasks begin in another order (-want +got):\n%s", diff)
		}
	})
}

func TestSteppingReaderMeetsOneTask(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		attempts := 0
		w := New()
		w.Add("cards", func(ctx context.Context) error {
			attempts++
			return work(ctx, time.Hour)
		})
		for range 10 {
			time.Sleep(time.Second)
			serve(w, nil, 0, func() {})
		}
		w.Close()
		if attempts != 1 {
			t.Errorf("between ten clicks, the task begins %d times, want once", attempts)
		}
	})
}

func TestCloseEndsTheWork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ended := 0
		task := func(ctx context.Context) error {
			<-ctx.Done()
			time.Sleep(time.Second)
			ended++
			return ctx.Err()
		}
		w := New()
		w.Add("before", task, task)
		time.Sleep(time.Minute)
		w.Close()
		if ended != 1 {
			t.Errorf("%d tasks have ended when Close returns, want 1", ended)
		}
		serve(w, nil, 0, func() { w.Add("after", func(context.Context) error { ended++; return nil }) })
		time.Sleep(time.Minute)
		synctest.Wait()
		if ended != 1 {
			t.Errorf("%d tasks have ended a minute after Close, want 1", ended)
		}
	})
}
