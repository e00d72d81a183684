package cli

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/recorded"
	"interleave/engine/stategraph"
)

// traceFiles are files of other tools that were read together.
type traceFiles struct {
	files    []recorded.File
	scenario *engine.Scenario
}

// readTraces reads the files of a run, and the specifications beside them.
func readTraces(paths []string, fields recorded.Fields) (t traceFiles, err error) {
	if fields != (recorded.Fields{}) {
		t.files = append(t.files, fields.File())
	}
	var graphs []recorded.GraphFile
	for _, path := range paths {
		content, graph, err := readTrace(path)
		name := filepath.Base(path)
		switch {
		case err != nil:
			return t, err
		case graph != nil:
			graphs = append(graphs, recorded.GraphFile{Name: name, Graph: graph})
		default:
			t.files = append(t.files, recorded.File{Name: name, Content: content})
		}
	}
	if t.scenario, err = recorded.OpenLarge(graphs, t.files); err != nil {
		if len(paths) == 1 {
			err = fmt.Errorf("%s: %w", paths[0], withFieldSuggestions(err))
		}
		return t, err
	}
	if t.scenario.Fleeting {
		return t, nil
	}
	read := len(t.files)
	for _, module := range recorded.Modules(t.scenario) {
		name := module + ".tla"
		if content, err := readFile(filepath.Join(filepath.Dir(paths[0]), name), recorded.MaxText+1); err == nil {
			t.files = append(t.files, recorded.File{Name: name, Content: content})
		}
	}
	if len(t.files) > read {
		t.scenario, err = recorded.Open(t.files)
	}
	return t, err
}

// readTrace reads a file of another tool. A state graph that is too large to be
// kept as a file is parsed on the way.
func readTrace(path string) (content []byte, graph *stategraph.Graph, err error) {
	file, err := openFile(path)
	if err != nil {
		return nil, nil, err
	}
	defer file.Close()
	if info, err := file.Stat(); err == nil && info.Size() > recorded.MaxText {
		head := make([]byte, 100)
		if n, _ := file.ReadAt(head, 0); stategraph.Is(string(head[:n])) {
			graph, err = stategraph.Read(file, stategraph.Limits{Size: info.Size(), Bytes: freeMemory() / 2}) // the other half is garbage
		}
		if err != nil {
			return nil, nil, fmt.Errorf("%s: %w", path, err)
		}
	}
	if graph == nil {
		content, err = io.ReadAll(io.LimitReader(file, recorded.MaxText+1))
	}
	return content, graph, err
}

// withFieldSuggestions adds similar names to the error about an unknown field of a log.
func withFieldSuggestions(err error) error {
	var fieldErr *recorded.FieldError
	if !errors.As(err, &fieldErr) || len(similarNames(fieldErr.Wrong, fieldErr.Known)) == 0 {
		return err
	}
	return fmt.Errorf("no line of this log has the field %s for --%s: %s", fieldErr.Wrong, fieldErr.Flag, suggestion(fieldErr.Wrong, fieldErr.Known, ""))
}

// freeMemory returns how many bytes this program may still take, as Linux reports
// it for the machine and the container. Elsewhere it is the limit of a search.
func freeMemory() int64 {
	number := func(file, after string) (n int64, ok bool) {
		text, _ := os.ReadFile(file) // no text if the system has no such file
		_, rest, _ := strings.Cut(string(text), after)
		_, err := fmt.Sscan(rest, &n)
		return n, err == nil
	}
	free := int64(explore.DefaultMaxMemory)
	if kib, ok := number("/proc/meminfo", "MemAvailable:"); ok {
		free = kib << 10
	}
	if limit, ok := number("/sys/fs/cgroup/memory.max", ""); ok {
		used, _ := number("/sys/fs/cgroup/memory.current", "")
		free = min(free, max(0, limit-used))
	}
	return free
}
