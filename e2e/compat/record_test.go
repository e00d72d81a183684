package compat

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"flag"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var recordProgram = flag.String("program", "", "make TestAnswers record what the program of a release answers: `RELEASE=PATH`")

// recordAnswers asks the program of a release the calls that its record lacks.
func recordAnswers(t *testing.T, flagValue string) {
	name, program, _ := strings.Cut(flagValue, "=")
	index := releaseIndex(t, name)
	dir := releases(t)[index].dir
	answers := readAnswers(t, dir)
	server := startProgram(t, program)
	for _, c := range readCalls(t) {
		if _, isRecorded := answers[c.text]; !isRecorded && c.since <= index {
			answers[c.text] = askProgram(t, program, server, c.text)
		}
	}
	var compressed bytes.Buffer
	w, err := gzip.NewWriterLevel(&compressed, gzip.BestCompression)
	must(t, err)
	must(t, json.NewEncoder(w).Encode(answers))
	must(t, w.Close())
	must(t, os.WriteFile(filepath.Join(dir, answersFile), compressed.Bytes(), 0o644))
}

// startProgram runs the server of a program until the test ends, and returns its address.
func startProgram(t *testing.T, program string) string {
	cmd := exec.CommandContext(t.Context(), program, "serve", "--addr", "127.0.0.1:0", "--data", t.TempDir())
	out, err := cmd.StdoutPipe()
	must(t, err)
	cmd.Stderr = cmd.Stdout
	must(t, cmd.Start())
	t.Cleanup(func() { _ = cmd.Wait() }) // the end of the test kills it
	address := regexp.MustCompile(`http://(127\.0\.0\.1|localhost):\d+`)
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if found := address.FindString(lines.Text()); found != "" {
			return found
		}
	}
	t.Fatalf("%s has ended without an address", program)
	return ""
}

func askProgram(t *testing.T, program, server, call string) answer {
	if link, ok := strings.CutPrefix(call, "GET "); ok {
		r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, server+link, nil)
		must(t, err)
		r.Header.Set("Accept", "application/json")
		response, err := http.DefaultClient.Do(r)
		must(t, err)
		defer response.Body.Close()
		text, err := io.ReadAll(response.Body)
		must(t, err)
		return answer{response.StatusCode, lastLine(string(text))}
	}
	out, err := exec.CommandContext(t.Context(), program, strings.Fields(call)[1:]...).Output()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		return answer{exit.ExitCode(), string(out)}
	}
	must(t, err)
	return answer{0, string(out)}
}
