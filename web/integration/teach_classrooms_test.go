package integration

//lint:file-ignore SA1019 the module that web/internal/live uses, and says why

import (
	"bytes"
	"compress/flate"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"nhooyr.io/websocket"

	"interleave/store"
	"interleave/web"
)

// visitor is a browser of its own.
type visitor struct {
	t    *testing.T
	http http.Client
	base string
}

func newVisitor(t *testing.T, base string) *visitor {
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	return &visitor{t, http.Client{Jar: jar}, base}
}

// opens asks for a page, or sends a form, and gives where redirects have led.
func (v *visitor) opens(path string, form url.Values) (status int, at, page string) {
	v.t.Helper()
	r, err := v.http.Get(v.base + path)
	if form != nil {
		r, err = v.http.PostForm(v.base+path, form)
	}
	if err != nil {
		v.t.Fatal(err)
	}
	defer r.Body.Close()
	b, err := io.ReadAll(r.Body)
	if err != nil {
		v.t.Fatal(err)
	}
	return r.StatusCode, r.Request.URL.Path, string(b)
}

func socketOf(page string) string { return find(page, "html").attr("data-socket") }

// enters opens a classroom and its socket.
func (v *visitor) enters(classroom string) *websocket.Conn {
	v.t.Helper()
	status, _, page := v.opens(classroom, nil)
	if status != http.StatusOK {
		v.t.Fatalf("%s answers %d, want 200", classroom, status)
	}
	c, _, err := websocket.Dial(v.t.Context(), v.base+socketOf(page), &websocket.DialOptions{HTTPClient: &v.http})
	if err != nil {
		v.t.Fatal(err)
	}
	v.t.Cleanup(func() { c.CloseNow() })
	c.SetReadLimit(-1)
	return c
}

func says(t *testing.T, c *websocket.Conn, said string) {
	t.Helper()
	if err := c.Write(t.Context(), websocket.MessageText, []byte(`{"room":`+said+`}`)); err != nil {
		t.Fatal(err)
	}
}

// hears reads up to the next step of a classroom.
func hears(t *testing.T, c *websocket.Conn) (revision int, at, html string) {
	t.Helper()
	for {
		_, b, err := c.Read(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		first, packed, _ := strings.Cut(string(b), "\n")
		var head struct {
			URL  string
			Room struct {
				Revision int
				Own      bool
				Ended    bool
			}
		}
		if err := json.Unmarshal([]byte(first), &head); err != nil {
			t.Fatal(err)
		}
		if head.URL != "" || head.Room.Own || head.Room.Ended {
			html, err := io.ReadAll(flate.NewReader(strings.NewReader(packed)))
			if err != nil && packed != "" {
				t.Fatal(err)
			}
			return head.Room.Revision, head.URL, string(html)
		}
	}
}

// What a presenter has gone to.
const (
	shownFirst = "/s/hdds-17458?k=5&p=report"
	shownNext  = "/s/hdds-17458?k=6&p=report"
)

// searchAhead runs the searches behind steps, so that a class sends each of them only once.
func searchAhead(t *testing.T, h http.Handler, steps ...string) {
	t.Helper()
	for _, step := range steps {
		if r := get(h, strings.Replace(step, "?", "/ending?", 1)); r.StatusCode != http.StatusFound {
			t.Fatalf("the searches of %s answer %d, want 302", step, r.StatusCode)
		}
	}
}

// opened is a server with a classroom, under a path, and its presenter.
func opened(t *testing.T) (presenter *visitor, classroom string) {
	t.Helper()
	h, _, _ := keeping(t, "/class")
	searchAhead(t, h, shownFirst, shownNext)
	server := httptest.NewServer(h)
	t.Cleanup(server.Close)
	presenter = newVisitor(t, server.URL)
	status, classroom, page := presenter.opens("/class/room", url.Values{"link": {"http://elsewhere" + shownFirst}})
	if status != http.StatusOK || !strings.HasPrefix(classroom, "/class/room/") || !strings.Contains(page, `data-step="5"`) {
		t.Fatalf("making a classroom leads to %d at %s, want 200 at /class/room/… with step 5", status, classroom)
	}
	return presenter, classroom
}

// When the presenter steps, the other pages in the classroom receive the same bytes as a GET of the
// fragment. A page that is opened later shows that step. A student cannot step.
func TestClassroomShows(t *testing.T) {
	presenter, classroom := opened(t)
	student := newVisitor(t, presenter.base)
	p := presenter.enters(classroom)
	other := presenter.enters(classroom)
	f := student.enters(classroom)
	says(t, f, `{"seen":1,"step":"/class`+shownNext+`"}`)
	if revision, at, _ := hears(t, f); revision != 1 || at != "/class"+shownFirst {
		t.Errorf("a student who steps is brought to revision %d, %s; want revision 1, /class%s", revision, at, shownFirst)
	}
	says(t, p, `{"seen":1,"step":"/class`+shownNext+`"}`)
	if revision, at, html := hears(t, p); revision != 2 || at != "" || html != "" {
		t.Errorf("whoever has stepped hears revision %d, %s, with %d bytes; want 2 alone", revision, at, len(html))
	}
	const wantAt = "/class" + shownNext
	for _, c := range []*websocket.Conn{other, f} {
		_, _, want := fragment(t, presenter.base, wantAt)
		if revision, at, html := hears(t, c); revision != 2 || at != wantAt || html != want {
			t.Errorf("the classroom shows revision %d, %s, in %d bytes; want 2, %s, %d bytes", revision, at, len(html), wantAt, len(want))
		}
	}
	says(t, f, `{"seen":2,"vote":2}`)
	for votes := ""; votes != `"votes":[0,1]`; { // the presenter hears of those who come, too
		_, b, err := p.Read(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		votes = regexp.MustCompile(`"votes":[^}]*|$`).FindString(string(b))
	}
	_, _, page := newVisitor(t, presenter.base).opens(classroom, nil)
	if !strings.Contains(page, `data-step="6"`) || !strings.Contains(page, `data-revision="2"`) || strings.Contains(page, "data-presents") {
		t.Error("who comes late does not see the newest step as a student")
	}
	if !strings.Contains(page, "data-ahead") {
		t.Error("a student's page lacks what the presenter steps to next")
	}
	if _, _, page := presenter.opens(classroom, nil); !strings.Contains(page, "data-presents") {
		t.Error("a reload loses the presenter")
	}
}

// An invalid, unknown or ended classroom code gets an explanation. Visiting a code creates no classroom.
func TestClassroomAnswers(t *testing.T) {
	h, s, file := keeping(t, "")
	if _, err := s.PutClassroom("endedabc", store.Classroom{Revision: 1, Address: shownFirst, Ends: time.Now()}); err != nil {
		t.Fatal(err)
	}
	before := size(t, file)
	for _, c := range []struct {
		target string
		status int
		says   string
	}{
		{"/room/abcdefgh", 404, "No class has this code"},
		{"/room/ABCDEFGH/", 404, "No class has this code"},
		{"/room/abc", 400, "This is not a class code"},
		{"/room/abcdefgi", 400, "without i, l, o, q and u"},
		{"/room/%3Cscript%3E", 400, "This is not a class code"},
		{"/room/endedabc", 410, "This class has ended"},
		{"/room/abcdefgh/take?key=x", 404, "No class has this code"},
		{"/room", 400, "This is not a class code"},
	} {
		if r := get(h, c.target); r.StatusCode != c.status || !strings.Contains(text(body(t, r)), c.says) {
			t.Errorf("%s answers %d, want %d and %q", c.target, r.StatusCode, c.status, c.says)
		}
	}
	for _, typed := range []string{"abcdefgh", " ABCDEFGH ", "http://10.0.0.7:8080/class/room/abcdefgh/"} {
		if at := get(h, "/open?link="+url.QueryEscape(typed)).Header.Get("Location"); at != "/room/abcdefgh" {
			t.Errorf("the start page leads from %q to %s, want /room/abcdefgh", typed, at)
		}
	}
	if after := size(t, file); after != before {
		t.Errorf("visiting wrote %d bytes", after-before)
	}
	if r := post(h, "/room", url.Values{"link": {shownFirst}}, "Sec-Fetch-Site", "cross-site"); r.StatusCode != http.StatusForbidden {
		t.Errorf("a form from another site answers %d, want 403", r.StatusCode)
	}
}

// The presenter's cookie is sent only to its classroom, and scripts cannot read it. The store does not
// contain the secret.
func TestClassroomCookies(t *testing.T) {
	h, _, file := keeping(t, "https://example.org/class/")
	r := post(h, "/room", url.Values{"link": {shownFirst}}, "Sec-Fetch-Site", "same-origin")
	c := r.Cookies()[0]
	if classroom := r.Header.Get("Location"); c.Path != classroom {
		t.Errorf("the cookie has the path %q, want the classroom's path %q", c.Path, classroom)
	}
	if !c.HttpOnly {
		t.Errorf("the cookie is %s, want HttpOnly", c)
	}
	if !c.Secure {
		t.Errorf("the cookie is %s, want Secure", c)
	}
	if c.SameSite != http.SameSiteLaxMode {
		t.Errorf("the cookie is %s, want SameSite=Lax", c)
	}
	b, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if bytes.Contains(b, []byte(c.Value)) {
		t.Error("the store has the presenter's secret")
	}
}

// qrOf returns the QR code of a page as a PNG in base64, or "".
func qrOf(page string) string {
	const prefix = "data:image/png;base64,"
	return strings.TrimPrefix(find(page, `[src^="`+prefix+`"]`).attr("src"), prefix)
}

// On an address that others cannot reach, the page shows no QR code. It explains how to start a server
// that they can reach.
func TestClassroomInvites(t *testing.T) {
	presenter, classroom := opened(t)
	_, _, page := presenter.opens(classroom, nil)
	port := presenter.base[strings.LastIndex(presenter.base, ":")+1:]
	if !strings.Contains(text(page), "--addr 0.0.0.0:"+port) {
		t.Error("on a loopback address the page does not say how to start for others")
	}
	link := presenter.base + classroom
	if !strings.Contains(strings.ReplaceAll(page, "<wbr>", ""), `<p class="join">`+link+`<`) {
		t.Errorf("the page does not have %s", link)
	}
	if qrOf(page) != "" {
		t.Error("the page has a QR code for an address that no phone can open")
	}
}

// If the presenter uses a loopback address of a server that others can reach, the invitation has the
// reachable address.
func TestClassroomReached(t *testing.T) {
	_, kept, _ := keeping(t, "")
	site := start(t, web.Config{Scenarios: listed()[:1], Store: kept, Reach: "10.0.0.7:8080"})
	ask := func(host string, r *http.Request) *http.Response {
		r.Host = host
		w := httptest.NewRecorder()
		site.ServeHTTP(w, r)
		return w.Result()
	}
	for host, want := range map[string]string{
		"127.0.0.1:8080": "http://10.0.0.7:8080", "localhost:8080": "http://10.0.0.7:8080", "[::1]:8080": "http://10.0.0.7:8080",
		"10.9.9.9:8080": "http://10.9.9.9:8080", "viz.example": "http://viz.example",
	} {
		form := httptest.NewRequest(http.MethodPost, "/room", strings.NewReader(url.Values{"link": {shownFirst}}.Encode()))
		form.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		made := ask(host, form)
		open := httptest.NewRequest(http.MethodGet, made.Header.Get("Location"), nil)
		open.AddCookie(made.Cookies()[0])
		page := body(t, ask(host, open))
		invitation := `<p class="join">` + want + made.Header.Get("Location") + `<`
		wantText(t, "the room's page at "+host, strings.ReplaceAll(page, "<wbr>", ""), invitation)
		wantNoText(t, "the room's page at "+host, page, "--addr 0.0.0.0")
	}
}

// Opening a handover link changes nothing until its button is clicked. The link works once, and turns
// the previous presenter into a student.
func TestClassroomHandover(t *testing.T) {
	presenter, classroom := opened(t)
	next := newVisitor(t, presenter.base)
	if status, _, _ := next.opens(classroom+"/offer", url.Values{}); status != http.StatusForbidden {
		t.Errorf("a student's offer to hand the classroom over answers %d, want 403", status)
	}
	_, _, page := presenter.opens(classroom+"/offer", url.Values{})
	key := regexp.MustCompile(`take\?key=(\w+)`).FindStringSubmatch(page)
	if key == nil {
		t.Fatal("the presenter gets no address to hand the classroom over")
	}
	presents := func(v *visitor) bool {
		_, _, page := v.opens(classroom, nil)
		return strings.Contains(page, "data-presents")
	}
	if status, _, _ := next.opens(classroom+"/take?key="+key[1], nil); status != http.StatusOK || presents(next) || !presents(presenter) {
		t.Error("opening the address takes the classroom")
	}
	if _, at, _ := next.opens(classroom+"/take", url.Values{"key": {key[1]}}); at != classroom || !presents(next) || presents(presenter) {
		t.Error("the button does not take the classroom")
	}
	if status, _, _ := presenter.opens(classroom+"/take", url.Values{"key": {key[1]}}); status != http.StatusForbidden || !presents(next) {
		t.Errorf("the address works twice: %d", status)
	}
}

// TestStudentsSeeTheCellOfAnExperiment includes a cell that is not its chapter's point, and a question's answer.
func TestStudentsSeeTheCellOfAnExperiment(t *testing.T) {
	presenter, classroom := opened(t)
	p := presenter.enters(classroom)
	f := newVisitor(t, presenter.base).enters(classroom)
	const walkthrough = "/class/s/hdds-17458/walk/"
	for i, c := range [][2]string{
		{"timing?guess=oldevicted", "timing?guess=oldevicted"},
		{"timing?answer=oldevicted", "timing?answer=oldevicted"},
		{"purge?answer=67e1", "purge?answer=shown"},
	} {
		says(t, p, fmt.Sprintf(`{"seen":%d,"step":%q}`, i+1, walkthrough+c[0]))
		if _, at, _ := hears(t, f); at != walkthrough+c[1] {
			t.Errorf("at %s, a student sees %s, want %s", c[0], at, walkthrough+c[1])
		}
	}
}
