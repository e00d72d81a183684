package walkthrough

import (
	"errors"
	"fmt"
	"strings"

	"interleave/engine/address"
)

const (
	elsewhereMark = "{{elsewhere "
	stripsMark    = "{{strips "
)

// A Takeaway holds a chapter's optional extras: a question about another system, and a link to other timings of
// the racing event.
type Takeaway struct {
	Question, Answer string // about another system, in Markdown; empty if there is none

	Strips      address.Address // shows all timings of the racing event
	StripsLabel string          // empty if there is no such link
}

func isTakeawayLine(line string) bool {
	return strings.HasPrefix(line, elsewhereMark) || strings.HasPrefix(line, stripsMark)
}

// readTakeawayLine adds the question or the link of a line to c. Only a summary has such a question.
func (r reader) readTakeawayLine(c *Chapter, line string) (err error) {
	if !c.Summary && strings.HasPrefix(line, elsewhereMark) {
		return errors.New("only a summary has this mark: move it there")
	}
	mark, isClosed := strings.CutSuffix(strings.TrimSpace(line), "}}")
	head, text, _ := strings.Cut(mark, " | ")
	if !isClosed || text == "" {
		return errors.New("write both parts on one line: {{elsewhere Question | Answer}} or {{strips report 15 | Label}}")
	}
	if question, ok := strings.CutPrefix(head, elsewhereMark); ok {
		c.Takeaway.Question = question
		c.Takeaway.Answer = text
		return nil
	}
	c.Takeaway.StripsLabel = text
	c.Takeaway.Strips, err = r.stripsAddress(strings.TrimPrefix(head, stripsMark))
	return err
}

// stripsAddress returns the address of the strips for a preset and a step, such as "report 15".
func (r reader) stripsAddress(words string) (address.Address, error) {
	preset, step, _ := strings.Cut(words, " ")
	scene, err := r.scenario.Look(fmt.Sprintf("preset %s at %s", preset, step))
	if err != nil {
		return address.Address{}, err
	}
	if scene.Step == 0 {
		return address.Address{}, errors.New("the start has no event to move: write a step from 1")
	}
	return partFromScene(r.scenario, scene).Address.Moved(address.Move{To: scene.Step}), nil
}
