package recorded_test

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/recorded"
	"interleave/engine/traceinfo"
)

func gzipped(text string) string {
	var b bytes.Buffer
	w, _ := gzip.NewWriterLevel(&b, gzip.BestSpeed) // neither the level nor a Buffer can fail
	_, _ = w.Write([]byte(text))
	_ = w.Close()
	return b.String()
}

func prefixLines(text string, prefix func(line int) string) string {
	var b strings.Builder
	for i, line := range strings.Split(text, "\n") {
		b.WriteString(strings.TrimRight(prefix(i)+line, " ") + "\n")
	}
	return b.String()
}

// transports are what happens to a file on its way.
var transports = map[string]func(string) string{
	"gzip":       gzipped,
	"gzip twice": func(s string) string { return gzipped(gzipped(s)) },
	"CRLF":       func(s string) string { return strings.ReplaceAll(s, "\n", "\r\n") },
	"CR":         func(s string) string { return strings.ReplaceAll(s, "\n", "\r") },
	"BOM":        func(s string) string { return "\ufeff" + s },
	"UTF-16":     func(s string) string { return utf16(strings.ReplaceAll(s, "❌ oneHolder", "")) },
	"fence":      func(s string) string { return "```text\n" + s + "\n```\n" },
	"Jira":       func(s string) string { return "{code}\n" + s + "\n{code}\n" },
	"mail":       func(s string) string { return prefixLines(s, func(int) string { return "> > " }) },
	"indented":   func(s string) string { return prefixLines(s, func(int) string { return "    " }) },
	"CI": func(s string) string {
		return prefixLines(s, func(i int) string { return fmt.Sprintf("2026-12-21T04:24:%02d.%dZ ", i%60, i) })
	},
	"quoted fence":    func(s string) string { return prefixLines("```\n"+s+"\n```", func(int) string { return "> " }) },
	"trailing spaces": func(s string) string { return strings.ReplaceAll(s, "\n", "  \n") },
	"doubled lines":   func(s string) string { return strings.ReplaceAll(s, "\n", "\n\n") },
	"no blank lines":  func(s string) string { return regexp.MustCompile(`\n+`).ReplaceAllString(s, "\n") },
}

// content describes all that a scenario has read, except for its headline.
func content(t testing.TB, s *engine.Scenario) string {
	if traceinfo.Of(s).Origin == traceinfo.OriginGraph {
		r := explore.Search(context.Background(), s.Default().Machine(), explore.Options{Threads: 1})
		return fmt.Sprint(r.States, r.Transitions, len(s.Events()), s.Warnings)
	}
	all := []string{actionsOf(s), string(statusOf(s)), fmt.Sprint(s.Warnings)}
	for step := range len(s.Run) + 1 {
		all = append(all, valuesAt(t, s, step))
	}
	return strings.Join(all, "\n")
}

func TestEveryFormatSurvivesEveryTransport(t *testing.T) {
	texts := map[string]string{"array": "[\n{\"node\": \"a\", \"event\": \"x\"},\n{\"node\": \"b\", \"event\": \"y\"}\n]"}
	for _, name := range []string{
		"commit-shipped.out",
		"commit-shipped.tool",
		"commit-shipped.diff",
		"commit-shipped.json",
		"token.out",
		"quint-commit.itf.json",
		"forms/whole.dot",
		"forms/dfid.out",
		"forms/quint-console.txt",
		"forms/toolbox-copy.txt",
		"forms/apalache-violation.tla",
		"forms/simulated.tla",
		"forms/dumped-trace.tla",
		"forms/dropped-lines.ndjson",
	} {
		texts[name] = string(file(t, name).Content)
	}
	var indented bytes.Buffer
	if err := json.Indent(&indented, []byte(texts["quint-commit.itf.json"]), "", "  "); err != nil {
		t.Fatal(err)
	}
	texts["indented ITF"] = indented.String()
	for name, text := range texts {
		want := content(t, openText(t, text))
		for how, transport := range transports {
			files := []recorded.File{{Content: []byte(transport(text))}}
			s, err := recorded.Open(files)
			if err != nil {
				t.Errorf("opening %s after the transport %q failed: %v", name, how, err)
			} else if got := content(t, s); got != want || !recorded.Known(files[0].Content) {
				t.Errorf("%s, %s: got\n%s\nwant\n%s", name, how, got, want)
			}
		}
	}
}

func TestWrappedAtAnyWidth(t *testing.T) {
	for _, name := range []string{"commit-shipped.out", "token.out", "forms/quint-console.txt", "forms/whole.dot"} {
		text := string(file(t, name).Content)
		want := content(t, openText(t, text))
		for width := 50; width <= 80; width += 3 {
			wrapped := regexp.MustCompile(fmt.Sprintf(`(?m)(.{1,%d})(?: |$)\n?`, width)).ReplaceAllString(text, "> $1\n")
			s := openText(t, wrapped)
			s.Warnings = slices.DeleteFunc(s.Warnings, leftOutNotice.MatchString) // the second half of a line is no known chatter
			if got := content(t, s); got != want {
				t.Errorf("%s at %d columns: got\n%s\nwant\n%s", name, width, got, want)
			}
		}
	}
}

func TestLimitsOfCompression(t *testing.T) {
	layered := string(file(t, "token.out").Content)
	for range 5 {
		layered = gzipped(layered)
	}
	bomb := strings.Repeat(gzipped(strings.Repeat(" ", 1<<20)), recorded.MaxText>>20+1)
	for want, text := range map[string]string{
		"compressed more than 4 times": layered,
		"unpacks to more than 64 MiB":  bomb,
		"ends too early":               gzipped(string(file(t, "token.out").Content))[:300],
	} {
		if _, err := recorded.Open([]recorded.File{{Content: []byte(text)}}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want an error with %q", err, want)
		}
	}
}

// countdown is a context that is cancelled after Err has been called some times.
type countdown struct {
	context.Context
	left int
}

func (c *countdown) Err() error {
	c.left--
	if c.left < 0 {
		return context.Canceled
	}
	return nil
}

func TestReadingStopsWithItsContext(t *testing.T) {
	names := []string{
		"token.out",
		"token.json",
		"token.dot",
		"forms/quint-console.txt",
		"forms/toolbox-copy.txt",
		"forms/simulated.tla",
		"forms/torn.ndjson",
	}
	for _, name := range names {
		files := []recorded.File{file(t, name)}
		for calls := 0; ; calls++ {
			ctx := &countdown{t.Context(), calls}
			_, err := recorded.OpenWith(ctx, files, recorded.Options{})
			if ctx.left >= 0 && err == nil && calls > 3 {
				break
			}
			if !errors.Is(err, context.Canceled) {
				t.Fatalf("%s, cancelled after %d checks of the context: the error is %v, want context.Canceled", name, calls, err)
			}
		}
	}
}
