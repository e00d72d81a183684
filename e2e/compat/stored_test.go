package compat

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"interleave/engine/recorded"
	"interleave/store"
	"interleave/web"
)

// storeRecord describes a short link, a class or an upload in a release's data folder.
type storeRecord struct {
	Code    string `json:"code"`
	Address string `json:"address"`
	Title   string `json:"title"`
	Note    string `json:"note"`
	Expires int64  `json:"expires"` // Unix time; 0: never

	Room     string `json:"room"`
	Revision int    `json:"revision"`

	Upload  string   `json:"upload"` // hash of files that were opened together
	Names   []string `json:"names"`
	Refused bool     `json:"refused"` // as a new upload by later releases
}

func TestStoreOfLastRelease(t *testing.T) { checkStore(t, lastRelease(t).dir) }

// checkStore checks that a release's data folder is undamaged, and that all its records work.
func checkStore(t *testing.T, dir string) {
	data := copyData(t, dir)
	got, err := store.Check(data) // before Open sets damaged records aside
	must(t, err)
	db := openStore(t, data)
	site := newSite(t, db)
	var want store.Report
	for _, s := range readRecords[storeRecord](t, dir, "stored.jsonl") {
		switch {
		case s.Room != "":
			s.checkClassroom(t, site, db)
		case s.Upload != "":
			want.Files++
			s.checkUpload(t, site, db)
		default:
			want.Whole++
			s.checkShortLink(t, site, db)
		}
	}
	if got != want {
		t.Errorf("the store has %+v, want %+v", got, want)
	}
}

func (s storeRecord) checkClassroom(t *testing.T, site *web.Site, db *store.Store) {
	r, err := db.Classroom(s.Room)
	if err != nil {
		t.Errorf("reading classroom %s: %v", s.Room, err)
		return
	}
	if r.Revision != s.Revision {
		t.Errorf("classroom %s has the revision %d, want %d", s.Room, r.Revision, s.Revision)
	}
	if r.Address != s.Address {
		t.Errorf("classroom %s has the address %q, want %q", s.Room, r.Address, s.Address)
	}
	if r.Secret == "" {
		t.Errorf("classroom %s has no secret, want one", s.Room)
	}
	if status, _, _ := fetch(t, site, "/room/"+s.Room, "text/html"); status != http.StatusOK {
		t.Errorf("classroom %s answers %d, want 200", s.Room, status)
	}
}

// checkUpload also opens the files again: that must give the old link, or another server
// could not show it.
func (s storeRecord) checkUpload(t *testing.T, site *web.Site, db *store.Store) {
	files, err := db.Files(t.Context(), s.Upload)
	var names []string
	var again []recorded.File
	for _, f := range files {
		names = append(names, f.Name)
		again = append(again, recorded.File(f))
	}
	if err != nil || !slices.Equal(names, s.Names) {
		t.Errorf("upload %s has %q, %v; want %q", s.Upload, names, err, s.Names)
	}
	if status, _, _ := fetch(t, site, "/s/file-"+s.Upload, "text/html"); status != http.StatusOK {
		t.Errorf("upload %s answers %d, want 200", s.Upload, status)
	}
	if s.Refused {
		return
	}
	if rereadUploads[s.Upload] != "" {
		s.checkLinkOnOtherServer(t, again)
		return
	}
	if path, err := site.Open(again); err != nil || !strings.HasPrefix(path, "/s/file-"+s.Upload) {
		t.Errorf("upload %s now opens at %q, %v; want its old link", s.Upload, path, err)
	}
}

// rereadUploads are the stored files that a release has misread, with the correction. As a new upload, they get
// another ID. Their old links may show another state, but then the page must say so.
var rereadUploads = map[string]string{
	"4d9ffe928166607e1afe": "an ITF trace without a verdict is no violation",
	"94591f4b4e443d02bee8": "an ITF trace without a verdict is no violation",
	"a5e61c2685a75ee8c340": "an ITF trace without a verdict is no violation",
	"fa0e3e5ce721781bff4c": "an ITF trace without a verdict is no violation",
	"6102bd836b040fc2e118": "a state of constants is no step",
	"c751ed2bb9f93a704b51": "a run ends at its verdict",
	"990ddf537aa72f86c6ec": "a run ends at its verdict",
	"beddf9e9300e75c63026": "the times of logs are compared in one unit",
	"e6f1c5e06c8def586a81": "the times of logs are compared in one unit",
	"931cba1115ce2975f440": "a graph has no step that TLC refused",
	"2bf3c45450f61840e0ad": "a log without processes has one state for all lines",
	"a9b0a3d20ac85fcf75a7": "a log has broadcasts and messages to oneself",
	"5649eba9a2667c8d1d70": "a log has broadcasts and messages to oneself",
	"dfe15683c7907b62043f": nodesStayApart,
	"ec8cd2c15e5f9e9a2612": nodesStayApart,
	"c7614041d4a43fba6f48": nodesStayApart,
	"77a2b150d59beafac761": nodesStayApart,
	"7e3b6bccee6cbbb37258": nodesStayApart,
	"f2b516fe6fe8bbc7da0e": nodesStayApart,
	"f9eeb674057afef86ad5": nodesStayApart,
	"5b610842214f4f70798c": nodesStayApart,
	"472bd85abba1cc07bd32": nodesStayApart,
	"bcc13c8701d7c0b68b9c": nodesStayApart,
	"27ea762f6d19f4d81425": nodesStayApart,
	"4e06a14ea855e324579d": nodesStayApart,
	"ecc057a1ea2788209ad7": nodesStayApart,
	"dc7320c8376889e41c76": nodesStayApart,
	"97e23f0dddf28b0dc439": nodesStayApart,
	"853872645dc6a6ec22ee": nodesStayApart,
}

// nodesStayApart is a correction after which no cell of a file has its old key.
const nodesStayApart = "the nodes of a log stay apart"

// checkLinkOnOtherServer checks that a server that gets the files as a new upload shows their old link too.
func (s storeRecord) checkLinkOnOtherServer(t *testing.T, files []recorded.File) {
	other := newSite(t, openStore(t, t.TempDir()))
	_, err := other.Open(files)
	must(t, err)
	if status, _, _ := fetch(t, other, "/s/file-"+s.Upload, "text/html"); status != http.StatusOK {
		t.Errorf("on another server, upload %s answers %d, want 200", s.Upload, status)
	}
}

func (s storeRecord) checkShortLink(t *testing.T, site *web.Site, db *store.Store) {
	l, err := db.Link(s.Code)
	if err != nil {
		t.Errorf("reading link %s: %v", s.Code, err)
		return
	}
	expires := int64(0)
	if !l.Expires.IsZero() {
		expires = l.Expires.Unix()
	}
	if l.Address != s.Address {
		t.Errorf("link %s has the address %q, want %q", s.Code, l.Address, s.Address)
	}
	if l.Title != s.Title {
		t.Errorf("link %s has the title %q, want %q", s.Code, l.Title, s.Title)
	}
	if l.Note != s.Note {
		t.Errorf("link %s has the note %q, want %q", s.Code, l.Note, s.Note)
	}
	if expires != s.Expires {
		t.Errorf("link %s expires at the Unix time %d, want %d", s.Code, expires, s.Expires)
	}
	status, _, page := fetch(t, site, "/l/"+s.Code, "text/html")
	if status != http.StatusOK {
		t.Errorf("/l/%s answers %d, want 200", s.Code, status)
	}
	if !strings.Contains(page, s.Title) {
		t.Errorf("the page /l/%s lacks the title %q", s.Code, s.Title)
	}
}
