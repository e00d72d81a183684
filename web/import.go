package web

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/export"
	"interleave/engine/recorded"
	"interleave/engine/sentences"
)

// mostUpload is how much a visitor may send, in bytes: a file, and the form around it.
func (s *site) mostUpload() int64 {
	const around = 64 << 10
	if s.TakesFiles {
		return recorded.MaxText + around
	}
	return export.MaxRead + around
}

// importing is the page on which somebody gives a run as text or as a file.
func (s *site) importing(w http.ResponseWriter, r *http.Request) {
	s.askForRun(w, r, http.StatusOK, given{then: r.FormValue("then")})
}

// askForRun answers with that page. It repeats what was given, if that is short.
func (s *site) askForRun(w http.ResponseWriter, r *http.Request, status int, g given) {
	const longest = 100_000
	if len(g.text) > longest {
		g.text = ""
	}
	s.render(w, r, status, s.importPage(s.Frame("Open your own run · Interleave", "import.css"), g))
}

// imported leads to the run of the form, or says what is wrong with it.
func (s *site) imported(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, s.mostUpload())
	files, err := uploaded(r)
	if _, ok := errors.AsType[*http.MaxBytesError](err); ok {
		s.askForRun(w, r, http.StatusRequestEntityTooLarge, given{wrong: fmt.Sprintf("This file has more than %d MiB. Leave out steps.", s.mostUpload()>>20)})
		return
	}
	if err != nil {
		s.problem(w, r, http.StatusBadRequest, "This form cannot be read", "Go back, reload the page and press the button again.")
		return
	}
	if len(files) > 1 || recorded.Known(files[0].Content) { // another tool has written them
		s.openTrace(w, r, files)
		return
	}
	text := string(files[0].Content)
	if link := strings.TrimSpace(text); !strings.Contains(link, "\n") && strings.Contains(link, "/s/") { // a link is one line
		http.Redirect(w, r, s.Path("/open?"+url.Values{"link": {link}}.Encode()), http.StatusSeeOther)
		return
	}
	in := r.FormValue("scenario")
	found, err := export.Read(s.Scenarios, engine.Find(s.Scenarios, in), text)
	if err != nil {
		s.askForRun(w, r, http.StatusBadRequest, given{text: text, scenario: in, wrong: sentences.Sentence(err.Error())})
		return
	}
	http.Redirect(w, r, s.Path(address.With(found.Start().String(), found.Otherwise.Part())), http.StatusSeeOther)
}

// uploaded returns the files of a form, or else its text.
func uploaded(r *http.Request) (files []recorded.File, err error) {
	const inMemory = 8 << 20
	if err := r.ParseMultipartForm(inMemory); err != nil && !errors.Is(err, http.ErrNotMultipart) {
		return nil, err
	}
	if r.MultipartForm != nil {
		defer r.MultipartForm.RemoveAll() // net/http knows only its own request, and the router copies that
	}
	n, err := eachFile(r, "file", func(name string, file io.Reader) error {
		content, err := io.ReadAll(file)
		files = append(files, recorded.File{Name: name, Content: content})
		return err
	})
	if n == 0 {
		files = []recorded.File{{Content: []byte(r.FormValue("text"))}}
	}
	return files, err
}

// eachFile reads the files in a field of a form, and returns how many there are. An empty one
// does not count: a browser sends it if nobody has chosen a file.
func eachFile(r *http.Request, field string, read func(name string, file io.Reader) error) (n int, err error) {
	if r.MultipartForm == nil {
		return 0, nil
	}
	for _, head := range r.MultipartForm.File[field] {
		if head.Size == 0 {
			continue
		}
		n++
		file, err := head.Open()
		if err != nil {
			return n, err
		}
		err = read(head.Filename, file)
		_ = file.Close() // it was read
		if err != nil {
			return n, err
		}
	}
	return n, nil
}

// openTrace leads to the run of a trace, or says what is wrong with the files.
func (s *site) openTrace(w http.ResponseWriter, r *http.Request, files []recorded.File) {
	refuse := func(status int, wrong string) {
		s.askForRun(w, r, status, given{wrong: wrong})
	}
	if !s.TakesFiles {
		refuse(http.StatusForbidden, "This server takes no files. Run viz on your own machine, and open the file there.")
		return
	}
	if s.storing.wait(r) > 0 {
		refuse(http.StatusTooManyRequests, "Many files came from your network. Wait a moment, and open this one again.")
		return
	}
	path, err := s.Open(files)
	if err != nil {
		refuse(refused(err), sentences.Sentence(err.Error()))
		return
	}
	// Who has come from a link to another step of the same file goes on there.
	if then := r.FormValue("then"); strings.HasPrefix(then, path+"?") {
		path = then
	}
	http.Redirect(w, r, path, http.StatusSeeOther)
}
