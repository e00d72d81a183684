package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"interleave/engine"
)

// driver is a JVM that runs a part of Ozone. Main.java describes what it reads and prints.
type driver struct {
	process      *exec.Cmd
	in           io.Writer
	out          *json.Decoder
	folder       string   // for its data and its standard error
	unfiredHooks []string // the hooks that have not fired
}

type driverRequest struct {
	Setup map[string]string `json:"setup,omitempty"`
	Event []string          `json:"event,omitempty"`
}

type driverReply struct {
	Happened bool
	Cells    cells
	Idle     []string
	Error    string
}

// readClassPath returns the class path of the drivers: their classes, the given jars, and the jars of the release.
// With -commit it leaves out the release's Ozone and Ratis, so that a recording has only the code that it names.
func readClassPath(o options) (string, error) {
	target, err := filepath.Abs(filepath.Join(ozoneDir, "target"))
	if err != nil {
		return "", err
	}
	text, err := os.ReadFile(filepath.Join(target, "classpath.txt"))
	if err != nil {
		return "", err
	}
	release := strings.Split(strings.TrimSpace(string(text)), ":")
	if o.commit != "" {
		release = slices.DeleteFunc(release, regexp.MustCompile(`/org/apache/(ozone|ratis)/`).MatchString)
	}
	return strings.Join(slices.Concat([]string{filepath.Join(target, "classes")}, o.jars, release), ":"), nil
}

func startDriver(ctx context.Context, id, classPath string, o options) (d *driver, err error) {
	agent := regexp.MustCompile(`[^:]*/byte-buddy-agent-[^/]*\.jar`).FindString(classPath)
	if agent == "" {
		return nil, errors.New("the class path lacks Byte Buddy's agent")
	}
	d = &driver{}
	if d.folder, err = os.MkdirTemp("", "ozone-"); err != nil {
		return nil, err
	}
	args := []string{
		"-Xmx3g", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-javaagent:" + agent, "-Djava.io.tmpdir=" + d.folder,
		"-Dlog4j2.level=OFF", "-Djava.net.preferIPv4Stack=true", fmt.Sprint("-DownPatch=", o.hasOwnPatch),
		"-Dorg.apache.ratis.thirdparty.io.netty.transport.noNative=true", // Native sockets would pass the hook that binds to loopback.
		"--add-opens=java.base/java.lang=ALL-UNNAMED",
		"--add-opens=java.base/java.nio=ALL-UNNAMED",
		"--add-opens=java.base/java.util.concurrent=ALL-UNNAMED",
		"-cp", classPath, "interleave.ozone.Main", id, d.folder,
	}
	if o.logs != "" {
		logs, err := filepath.Abs(o.logs)
		if err != nil {
			return nil, err
		}
		args = append(args, filepath.Join(logs, id))
	}
	if err := d.startProcess(exec.CommandContext(ctx, "java", args...)); err != nil {
		return nil, errors.Join(err, os.RemoveAll(d.folder))
	}
	return d, nil
}

func (d *driver) startProcess(process *exec.Cmd) error {
	stderr, err := os.Create(filepath.Join(d.folder, "stderr"))
	if err != nil {
		return err
	}
	defer stderr.Close()
	d.process = process
	process.Dir = d.folder
	process.Stderr = stderr
	if d.in, err = process.StdinPipe(); err != nil {
		return err
	}
	out, err := process.StdoutPipe()
	if err != nil {
		return err
	}
	d.out = json.NewDecoder(out)
	return process.Start()
}

// close ends the JVM and deletes its data. It does nothing for nil.
func (d *driver) close() {
	if d != nil {
		_ = d.process.Process.Kill() // It may have ended by itself.
		_ = d.process.Wait()
		_ = os.RemoveAll(d.folder)
	}
}

// sendRequest sends a request to the JVM and returns its reply. An error ends with the JVM's last
// output.
func (d *driver) sendRequest(q driverRequest) (a driverReply, err error) {
	if err = json.NewEncoder(d.in).Encode(q); err == nil {
		err = d.out.Decode(&a)
	}
	if err == nil && a.Error != "" {
		err = errors.New(a.Error)
	}
	if err != nil {
		const most = 6000
		text, _ := os.ReadFile(filepath.Join(d.folder, "stderr"))
		return a, fmt.Errorf("%w; the driver's last output:\n%s", err, text[max(0, len(text)-most):])
	}
	return a, nil
}

// executeRun executes a planned run on Ozone, and returns the steps up to the first error. The
// driver gets the setup and the events, but not the model's results.
func (d *driver) executeRun(s *suite, planned run) (run, error) {
	seen := run{name: planned.name, setup: planned.setup}
	setup, err := s.scenario.Setup(planned.setup)
	if err != nil {
		return seen, err
	}
	choices := map[string]string{"run": filepath.Join(s.variantName(), planned.name)} // the folder of its logs
	for _, a := range setup.All() {
		choices[a.Key] = a.Choice
	}
	if planned.isTimed() {
		choices["wait"] = strconv.Itoa(timedWaitSeconds)
	}
	if s.driverInputs != nil {
		maps.Copy(choices, s.driverInputs(setup))
	}
	if _, err := d.sendRequest(driverRequest{Setup: choices}); err != nil {
		return seen, err
	}
	model := newWalker(s.report, setup)
	for i, next := range planned.steps {
		model.takeStep(next.codes[0])
		next, err = d.executeStep(model, next)
		isFirstOrLast := i == 0 || i == len(planned.steps)-1
		if err == nil && (isFirstOrLast || s.startsServers) {
			err = checkLoopback(d.process.Process.Pid)
		}
		seen.steps = append(seen.steps, next)
		if err != nil {
			return seen, err
		}
	}
	return seen, nil
}

// executeStep makes Ozone take the first event of a step, and returns the step with Ozone's values
// afterwards.
func (d *driver) executeStep(model *walker, s step) (step, error) {
	event := strings.Split(string(model.mustFindEvent(s.codes[0]).Event), ":")
	if event[0] == "tick" { // The driver has no clock of its own, so it gets the model's time.
		event = append(event, model.modelCells()["clock/now"])
	}
	outcome, err := d.sendRequest(driverRequest{Event: event})
	if err != nil {
		return s, err
	}
	look, err := d.sendRequest(driverRequest{})
	s.isRefused = !outcome.Happened
	s.cells = look.Cells
	d.unfiredHooks = look.Idle
	return s, err
}

// unchangedMachine returns the machine of a setup as it is. Tests pass other functions to
// compareRecording.
func unchangedMachine(u engine.Setup) (engine.Machine, error) { return u.Machine(), nil }
