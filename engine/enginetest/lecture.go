package enginetest

import (
	"io/fs"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/teach/walkthrough"
)

// Lectures checks the lectures of some scenarios, which must include all reports that those lectures teach.
func Lectures(t *testing.T, all []*engine.Scenario) {
	t.Helper()
	for _, lecture := range walkthrough.Lectures(all) {
		for _, fault := range lectureFaults(lecture) {
			t.Errorf("%s: stories/%s", lecture.Host.ID, fault)
		}
	}
}

// lectureFaults lists what is wrong with a lecture, each with its line. Its own texts may have the numbers and values
// of any chapter that it teaches.
func lectureFaults(lecture *walkthrough.Lecture) []string {
	if err := lecture.Play(); err != nil {
		return strings.Split(err.Error(), "\n")
	}
	vocabulary := diagramVocabulary{shown: map[string]bool{}, names: map[string]bool{}}
	var texts []walkthrough.NarratedState
	for _, stop := range lecture.Stops {
		w, _ := stop.Read() // Play has read it
		i, _ := walkthrough.Find(w.Abouts(), stop.At)
		c := w.Chapters[i]
		if w.IsLecture {
			texts = append(texts, ownTexts(c)...)
			continue
		}
		vocabulary = vocabulary.mergedWith(newDiagramVocabulary(c.First())).mergedWith(resultVocabulary(c))
		if i == 0 {
			texts = append(texts, c.First()) // the lecture may have replaced its first paragraph
		}
	}
	file, err := fs.ReadFile(lecture.Host.Stories, lecture.File())
	if err != nil {
		return []string{err.Error()}
	}
	l := &linter{name: lecture.File(), file: string(file), starts: []int{0}, chapter: 1}
	for _, p := range texts {
		l.checkNarration(p, vocabulary)
	}
	return l.faults
}

// ownTexts returns each text of a lecture's own chapter as a part.
func ownTexts(c walkthrough.Chapter) []walkthrough.NarratedState {
	narratedStates := []walkthrough.NarratedState{c.Before, c.Shown}
	for _, panel := range c.Panels {
		narratedStates = append(narratedStates, panel.Failure)
	}
	if c.Ask != nil {
		question := c.Before
		question.Text = c.Ask.Text
		for _, choice := range c.Ask.Choices {
			question.Text += "\n\n" + choice.Text + "\n\n" + choice.Why
		}
		narratedStates = append(narratedStates, question)
	}
	return narratedStates
}
