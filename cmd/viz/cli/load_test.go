//go:build long

package cli

import (
	"encoding/json"
	"runtime"
	"testing"

	"interleave/cmd/viz/cli/internal/servecmd"
	"interleave/store/storetest"
)

func TestShortestLoadTakesAStep(t *testing.T) {
	var j servecmd.LoadJSON
	err := json.Unmarshal([]byte(mustRun(t, exitOK, "load", "--rooms", "1", "--followers", "1", "--for", "1ns", "--json")), &j)
	if err != nil || j.Steps != 1 {
		t.Errorf("load --for 1ns --json prints %+v, %v; want 1 step", j, err)
	}
}

func TestLoad(t *testing.T) {
	var j servecmd.LoadJSON
	out := mustRun(t, exitOK, "load", "--rooms", "2", "--followers", "3", "--for", "100ms", "--json")
	if err := json.Unmarshal([]byte(out), &j); err != nil {
		t.Fatal(err)
	}
	if j.Classrooms != 2 {
		t.Errorf("the number of classrooms is %v, want 2", j.Classrooms)
	}
	if j.Students != 3 {
		t.Errorf("the number of students is %v, want 3", j.Students)
	}
	if j.Steps < 2 {
		t.Errorf("load made %d steps, want at least 2", j.Steps)
	}
	if j.Deliveries != 3*j.Steps {
		t.Errorf("load counts %d deliveries, want 3 for each of %d steps", j.Deliveries, j.Steps)
	}
	if j.PerSecond == 0 {
		t.Error("the rate per second is 0, want more")
	}
	isTimed := j.P50 > 0 || runtime.GOOS == "windows" // whose clock may not tick during a step
	if !isTimed {
		t.Errorf("the median delay is %v, want more than 0", j.P50)
	}
	if j.P50 > j.P99 || j.P99 > j.Max {
		t.Errorf("the delays are p50 %v, p99 %v and max %v, want them in ascending order", j.P50, j.P99, j.Max)
	}
	wantParts(t, "load", j.Text(), "followers   3 in each\n", "from the presenter's step until a follower has it\n")
	at := storetest.Refusing(t)
	wantUsageErrors(t, map[string]string{
		"load --rooms 0":                  "--rooms 0 --followers 1000: give at least 1 of each",
		"load --followers 10001":          "all rooms together have at most 10000 followers",
		"load --rooms 200 --followers 51": "all rooms together have at most 10000 followers",
		"load --for 1h":                   "--for 1h0m0s: presenters step for up to 1m0s",
		"load --for 1s --every 2s":        "--every 2s: the time between steps is from 0 to that of --for, 1s",
		"load --server " + at:             `"` + at + `" is no address of a server, like http://127.0.0.1:8080`,
		"load --server http://" + at:      "no server answers at http://" + at,
		"load here":                       `load takes no "here": give the address of a server with --server`,
		"serve --sockets 0":               "--sockets 0: a server has 1 to 100000 live pages at once",
	})
}
