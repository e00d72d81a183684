package openview

import (
	"context"
	"crypto/sha256"
	"errors"
	"io"
	"mime/multipart"
	"net/http"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/match"
)

// readLines returns the lines of the form's logs, whose clocks may differ by skew milliseconds. Text that is pasted
// beside a file counts only if the reader adds the file to it, or if the logs are refused without it. Otherwise unused
// has a sentence for each such text.
func (h *MatchHandler) readLines(r *http.Request, sc *engine.Scenario, skew int64) (lines *match.Lines, unused []string, err error) {
	about := slices.DeleteFunc(r.Form["about"], func(name string) bool { return name == "" })
	read := func(usesAllTexts bool) (*match.Lines, []string, error) {
		logs, unused, err := h.readLogs(r, sc, usesAllTexts)
		if err != nil {
			return nil, nil, err
		}
		lines, err := logs.Lines(skew, about...)
		return lines, unused, err
	}
	lines, unused, err = read(r.Form.Has(addsField))
	if err != nil && unused != nil {
		return read(true)
	}
	return lines, unused, err
}

// readLogs reads the logs of the form. Unless usesAllTexts is set, it leaves out the text of each field that also has
// a file, and says so in unused.
func (h *MatchHandler) readLogs(r *http.Request, sc *engine.Scenario, usesAllTexts bool) (all *match.Collection, unused []string, err error) {
	textBytes := int64(smallTextBytes)
	if h.AcceptsFiles(r) {
		textBytes = 0 // only the time limits it
	}
	all, err = match.Collect(sc, textBytes)
	if err != nil {
		return nil, nil, err
	}
	all.MaxKnownLines = maxKnownLines
	given := false
	owned := map[uploadedLog]bool{}
	for _, component := range append(all.Components(), "") {
		ofOwner := ""
		if component != "" {
			ofOwner = " of " + sc.TitleOf(component)
		}
		for _, lines := range r.Form[fieldOf(earlierField, component)] {
			if err := all.Add(r.Context(), "the earlier text"+ofOwner, component, strings.NewReader(lines)); err != nil {
				return nil, nil, err
			}
			given = true
		}
		hasFile := false
		for _, head := range r.MultipartForm.File[fieldOf("file", component)] {
			if head.Size == 0 && component != "" { // in the field for all logs, even an empty file counts: its name gives a node
				continue
			}
			if err := addUploadedLog(r.Context(), all, component, head, owned); err != nil {
				return nil, nil, err
			}
			hasFile = true
		}
		text := r.FormValue(fieldOf("text", component))
		given = given || hasFile || text != ""
		if text == "" || hasFile && strings.TrimSpace(text) == "" {
			continue
		}
		if hasFile && !usesAllTexts {
			unused = append(unused, "The pasted text"+ofOwner+" was left out, because a file was given in its place.")
			continue
		}
		if err := all.Add(r.Context(), "the text"+ofOwner, component, strings.NewReader(text)); err != nil {
			return nil, nil, err
		}
	}
	if !given {
		return nil, nil, errors.New("no log was given: paste one, or choose a file")
	}
	return all, unused, nil
}

// uploadedLog identifies an uploaded file by its name and content. The same file may arrive twice: in a component's
// field, and in the field for all logs.
type uploadedLog struct {
	name string
	sum  [sha256.Size]byte
}

// addUploadedLog adds an uploaded file to all, under its path in the folder that the visitor chose. The path serves
// only as a name. component is "" for the field for all logs; there a file is skipped if a component's field already
// had it.
func addUploadedLog(
	ctx context.Context,
	all *match.Collection,
	component string,
	head *multipart.FileHeader,
	owned map[uploadedLog]bool,
) error {
	file, err := head.Open()
	if err != nil {
		return err
	}
	defer file.Close()
	if component != "" || len(owned) > 0 {
		sum := sha256.New()
		if _, err := io.Copy(sum, io.NewSectionReader(file, 0, head.Size)); err != nil {
			return err
		}
		key := uploadedLog{head.Filename, [sha256.Size]byte(sum.Sum(nil))}
		if component != "" {
			owned[key] = true
		} else if owned[key] {
			return nil
		}
	}
	name := pathOf(head)
	if component == "" || strings.Contains(name, "/") {
		return all.Offer(ctx, name, component, file)
	}
	return all.Add(ctx, name, component, file)
}
