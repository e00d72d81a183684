package openview

import (
	"net/http"
	"strconv"

	"github.com/a-h/templ"
)

// A new page cannot have the files of a form. So the script forms/send.js sends the form without leaving the page, and
// gets a [scriptAnswer] in place of a page or a redirect.

// keepsFormHeader marks a form that the script sends.
const keepsFormHeader = "X-Keeps-Form"

func isFromScript(r *http.Request) bool { return r.Header.Get(keepsFormHeader) != "" }

// A scriptAnswer tells the script what to do. The zero value says that nothing is wrong with the form, but that its
// answer is a page. The script then lets the browser send the form.
type scriptAnswer struct {
	Link   string `json:"link,omitempty"`   // the page to go to
	Error  string `json:"error,omitempty"`  // the refusal to show
	Unfold string `json:"unfold,omitempty"` // the ID of the details that the refusal refers to
}

// The IDs of the details that a refusal can refer to.
const (
	reportDetailsID = "report-of-events"
	ownersDetailsID = "logs-of-components"
)

// A sizeLimit is the number of bytes that a form may have, and the refusal of a larger one.
type sizeLimit struct {
	bytes   int64
	refusal string
}

// attributes returns the attributes of a form with which the script applies the limit itself. The server does not
// read a larger form, and a browser that is still sending may then miss the answer.
func (l sizeLimit) attributes() templ.Attributes {
	return templ.Attributes{"data-max-bytes": strconv.FormatInt(l.bytes, 10), "data-too-large": l.refusal}
}
