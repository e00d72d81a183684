package read

import (
	"context"
	"encoding/json"
	"errors"
	"regexp"
	"slices"
	"strings"

	"interleave/engine/internal/input"
	"interleave/engine/recorded/stategraph"
)

// A model's folder has more than traces and modules: a README, TLC's .cfg, the checker's own log. These are its side
// files. They are pointed out only after a refusal, so files that open as they are keep their ID.

// A sideFilesError is the refusal of files that may open without their side files.
type sideFilesError struct {
	error
	positions []int
}

func (e *sideFilesError) Unwrap() error { return e.error }

// SideFiles returns the positions of the side files among the files, in ascending order.
func (e *sideFilesError) SideFiles() []int { return e.positions }

// A likelihood says how likely a file is to be the one that the reader wants to open.
type likelihood int

const (
	unlikely         likelihood = iota // a side file, such as README.md
	namedLikeText                      // a side file, such as run.txt
	moduleWithoutRun                   // no side file
	namedLikeRun                       // a side file, such as an empty MC.out
	hasRun                             // a trace, a graph or a log, even a damaged one
)

var (
	// tlcSideName matches what TLC writes or reads beside a trace: its configuration, the binary copy of a
	// counterexample, and the graph of a liveness check. Some of those look like a damaged trace.
	tlcSideName = regexp.MustCompile(`(?i)(?:\.cfg|_TTrace_.*\.bin|_liveness.*\.dot)$`)

	// These match a name with any further ending, as in n1.ndjson.2.gz.
	jsonRunName = regexp.MustCompile(`(?i)\.(?:ndjson|jsonl|itf\.json)(?:\.|$)`)
	runName     = regexp.MustCompile(`(?i)\.(?:out|dot|ndjson|jsonl|itf\.json)(?:\.|$)`)
	textName    = regexp.MustCompile(`(?i)\.(?:json|log|txt)(?:\.|$)`)

	// objectStart matches the beginning of a JSON object or of an array of them, even with Python's quotes.
	objectStart = regexp.MustCompile(`^\s*(?:\[\s*)?\{\s*["']`)
)

// withSideFiles returns the refusal of some files as a [sideFilesError], or as it is if they include no side file.
// The likeliest file is never pointed out. So if nothing can open, the next refusal is about that file.
func withSideFiles(ctx context.Context, refusal error, files []File, o Options) error {
	if _, ok := errors.AsType[*sideFilesError](refusal); ok {
		return refusal
	}
	var fields Fields
	for _, f := range files {
		if given, ok := parseFieldsFile(f); ok {
			fields = given
		}
	}
	var positions []int
	likeliest := -1
	highest := unlikely
	if len(o.Large) > 0 {
		highest = hasRun
	}
	configs := readConfigs(ctx, files)
	for i, f := range files {
		if _, isUsed := configs[i]; isUsed || f.Name == fieldsFileName {
			continue
		}
		l := likelihoodOf(ctx, f, fields, o)
		if l != hasRun && l != moduleWithoutRun {
			positions = append(positions, i)
		}
		if l >= highest {
			likeliest = i
			highest = l
		}
	}
	positions = slices.DeleteFunc(positions, func(i int) bool { return i == likeliest })
	if ctx.Err() != nil || len(positions) == 0 {
		return refusal
	}
	return &sideFilesError{refusal, positions}
}

// likelihoodOf judges a file by its content, and a side file by its name.
func likelihoodOf(ctx context.Context, f File, fields Fields, o Options) likelihood {
	if tlcSideName.MatchString(f.Name) && !isReadable(ctx, f, o) {
		return likelihoodOfName(f.Name)
	}
	d, err := cleanContent(ctx, f.Content)
	if errors.Is(err, input.ErrDamaged) { // nobody can tell what it had
		return hasRun
	}
	if err != nil {
		d = cleanHead(f.Content, MaxSpec)
	}
	isBlank := err == nil && strings.TrimSpace(d.text) == ""
	switch {
	case isBlank, isDrawing(ctx, d.text):
		return likelihoodOfName(f.Name)
	case detectFormat(d.text) != nil:
		return hasRun
	case isSpec(d.decoded):
		return moduleWithoutRun
	case jsonRunName.MatchString(f.Name), isDamagedJSON(d.text):
		return hasRun // without it, a run could silently lack a node
	case fields.hasLogOnlyField() && len(scanLog(ctx, d.text, 1).lines) > 0:
		return hasRun
	}
	return likelihoodOfName(f.Name)
}

func likelihoodOfName(name string) likelihood {
	if runName.MatchString(name) {
		return namedLikeRun
	}
	if textName.MatchString(name) {
		return namedLikeText
	}
	return unlikely
}

// isDrawing reports whether a text is a graph that has no states with variables, and is not meant to have any.
func isDrawing(ctx context.Context, text string) bool {
	if !stategraph.Is(strings.TrimSpace(text)) || graphHead.occursIn(text) {
		return false
	}
	_, err := readGraph(ctx, text, currentEdition)
	return errors.Is(err, stategraph.ErrDrawing) || errors.Is(err, stategraph.ErrTraceGraph)
}

// isDamagedJSON reports whether a text begins like a JSON trace or log, but is not valid JSON.
func isDamagedJSON(text string) bool {
	return objectStart.MatchString(text) && !json.Valid([]byte(text))
}

// isReadable reports whether a file has a run, or something that is of use beside one.
func isReadable(ctx context.Context, f File, o Options) bool {
	_, err := readCollection(ctx, []File{f}, nil, readOptions{checkMemory: o.CheckMemory})
	_, isOutputOfTLC := errors.AsType[*noTraceError](err)
	return err == nil || isOutputOfTLC || errors.Is(err, errSpecAlone)
}
