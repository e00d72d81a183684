//go:build long

package cli

import (
	"bytes"
	"compress/gzip"
	"errors"
	"os"
	"strings"
	"testing"

	"interleave/engine/recorded"
)

func TestLargePackedGraph(t *testing.T) {
	graph, err := os.ReadFile(formsDir + "whole.dot")
	pack := func(text []byte) string {
		var b bytes.Buffer
		w := gzip.NewWriter(&b)
		_, writeErr := w.Write(text)
		err = errors.Join(err, writeErr, w.Close())
		return b.String()
	}
	packed := pack(append(graph, '\n')) + strings.Repeat(pack(bytes.Repeat([]byte("\n"), 1<<20)), recorded.MaxText>>20)
	if err != nil {
		t.Fatal(err)
	}
	wantLines(t, mustRun(t, exitOK, "step", writeLogFile(t, "large.dot.gz", packed)), "large · State graph with 8 states")
}
