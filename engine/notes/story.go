package notes

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/stage"
)

// Story returns the notes on a model as a stories/walk.txt, with the output of its commands.
func Story(s *engine.Scenario, stops []Stop) (string, error) {
	story := engine.Story{Name: "walk", Title: s.Title}
	for i, stop := range stops {
		if stop.Problem != "" {
			return "", fmt.Errorf("note %d is at a step that this model does not have: move it to another one", i+1)
		}
		blocks := commands(stop, stops[:i])
		state := stop.State
		drawn := stage.New(s, engine.Replay(state.Setup.Machine(), state.Schedule[:state.Step]), state.Step, state.Step)
		if cells := stop.Cells(drawn.Scene); cells != nil {
			blocks = append(blocks, engine.Block{Command: "show", Args: strings.Join(cells, " ")})
		}
		blocks[0].Text = strings.TrimSpace(fmt.Sprintf("## %s\n{{chapter note-%d unchecked}}\n\n%s", stop.Title, i+1, narration(stop.Text)))
		story.Blocks = append(story.Blocks, blocks...)
	}
	scenes, err := s.Play(story)
	for i, played := range scenes {
		story.Blocks[i].Want = played.Output
	}
	return story.Format(), err
}

// commands lead from the last of the earlier stops to a stop.
func commands(stop Stop, earlier []Stop) []engine.Block {
	state, from := stop.State, 0
	var blocks []engine.Block
	if last := len(earlier) - 1; last >= 0 && earlier[last].IsOn(state) && earlier[last].State.Step < state.Step {
		from = earlier[last].State.Step
	} else {
		var words []string
		for _, a := range state.Setup.Against(state.Scenario.Default()) {
			words = append(words, a.Key+"="+a.Choice)
		}
		blocks = append(blocks, engine.Block{Command: "setup", Args: strings.Join(words, " ")})
	}
	if from < state.Step {
		blocks = append(blocks, engine.Block{Command: "run", Args: state.Scenario.Codes(state.Schedule[from:state.Step])})
	}
	return blocks
}

// storySigns mean something in Markdown or in a story: anywhere, or at the start of a line.
var (
	storySigns = regexp.MustCompile("[\\\\`*_\\[\\]{}&#~!|]")
	lineStart  = regexp.MustCompile(`^(\d*)([-+=?.)])`)
)

// narration returns the text of a note as Markdown that has no marks, terms or commands.
func narration(text string) string {
	plain := func(text string) string {
		return strings.NewReplacer("<", "&lt;", ">", "&gt;", `\\`, "&#92;").Replace(storySigns.ReplaceAllString(text, `\$0`))
	}
	code := func(text string) string {
		if strings.ContainsAny(text, "<>") || strings.Contains(text, "{{") || strings.Contains(text, "[[") {
			return plain(text) // a story would read these inside of code, too
		}
		return "`" + text + "`"
	}
	lines := Lines(text, plain, code)
	for i := range lines {
		lines[i] = lineStart.ReplaceAllString(strings.TrimSpace(lines[i]), `$1\$2`)
		if i > 0 && lines[i] != "" && lines[i-1] != "" {
			lines[i-1] += `\`
		}
	}
	lines = slices.CompactFunc(lines, func(a, b string) bool { return a == "" && b == "" })
	return strings.Join(lines, "\n")
}
