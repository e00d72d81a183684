package openview

import (
	"context"
	"crypto/sha256"
	"errors"
	"io"
	"net/http"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/match"
	"interleave/web/internal/httpx"
)

// readLines returns the lines of the form's logs, whose clocks may differ by skew milliseconds. Text that is pasted
// beside a file counts only if the reader adds the file to it, or if the logs are refused without it. Otherwise unused
// has a sentence for each such text.
func (h *MatchHandler) readLines(r *http.Request, files formFiles, sc *engine.Scenario, skew int64) (lines *match.Lines, unused []string, err error) {
	about := slices.DeleteFunc(r.Form["about"], func(name string) bool { return name == "" })
	read := func(usesAllTexts bool) (*match.Lines, []string, error) {
		logs, unused, err := h.readLogs(r, files, sc, usesAllTexts)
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
func (h *MatchHandler) readLogs(
	r *http.Request,
	files formFiles,
	sc *engine.Scenario,
	usesAllTexts bool,
) (all *match.Collection, unused []string, err error) {
	textBytes := int64(smallTextBytes)
	if h.AcceptsFiles(r) {
		textBytes = largeTextBytes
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
		for i, lines := range r.Form[fieldOf(earlierField, component)] {
			if err := all.Add(r.Context(), nameOfEarlierText(i)+ofOwner, component, strings.NewReader(lines)); err != nil {
				return nil, nil, err
			}
			given = true
		}
		hasFile := false
		for _, file := range files[fieldOf("file", component)] {
			if file.Size == 0 && component != "" { // in the field for all logs, even an empty file counts: its name gives a node
				continue
			}
			if err := addUploadedLog(r.Context(), all, component, file, owned); err != nil {
				return nil, nil, err
			}
			hasFile = true
		}
		text := r.Form.Get(fieldOf("text", component))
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

// addUploadedLog adds an uploaded file to all, under its path in the folder that the visitor chose. component is ""
// for the field for all logs; there a file is skipped if a component's field already had it.
func addUploadedLog(
	ctx context.Context,
	all *match.Collection,
	component string,
	file *httpx.FormFile,
	owned map[uploadedLog]bool,
) error {
	if component != "" || len(owned) > 0 {
		sum := sha256.New()
		if _, err := io.Copy(sum, file.Open()); err != nil {
			return err
		}
		key := uploadedLog{file.Name, [sha256.Size]byte(sum.Sum(nil))}
		if component != "" {
			owned[key] = true
		} else if owned[key] {
			return nil
		}
	}
	if component == "" || strings.Contains(file.Path, "/") {
		return all.Offer(ctx, file.Path, component, file.Open())
	}
	return all.Add(ctx, file.Path, component, file.Open())
}
