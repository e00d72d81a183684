package page

import (
	"context"
	"fmt"

	"github.com/a-h/templ"
)

// Classroom describes the classroom in which a step page is shown.
type Classroom struct {
	Code     string
	Self     string // address of the classroom
	Revision int    // of the step shown
	At       string // address of what is shown
	Presents bool   // the page is the presenter's

	IsDismissed bool // the presenter has ended the class

	// What follows is for the presenter.
	Link   string        // whole address of the classroom, as others reach it
	QR     string        // Link as a QR code, in a data URL; empty: nobody else can open it
	Alone  string        // the flag that opens this server to others; empty: they can already reach it
	Course []CourseEntry // the walkthroughs to which the class can move on
}

// CourseEntry is a walkthrough with the challenges of its report, which have their goals as labels.
type CourseEntry struct {
	Walkthrough NavLink
	IsLecture   bool // the class goes on at the chapter where it has left it
	Challenges  []NavLink
}

// spacedCode returns the code in two halves, which are easier to read and to type.
func (c *Classroom) spacedCode() string { return c.Code[:len(c.Code)/2] + " " + c.Code[len(c.Code)/2:] }

// classroomKey is the context key of a Classroom.
type classroomKey struct{}

// WithClassroom returns a context in which pages are rendered as part of a classroom.
func WithClassroom(ctx context.Context, r *Classroom) context.Context {
	return context.WithValue(ctx, classroomKey{}, r)
}

// classroomFrom returns the classroom that WithClassroom has stored, or nil.
func classroomFrom(ctx context.Context) *Classroom {
	r, _ := ctx.Value(classroomKey{}).(*Classroom)
	return r
}

// socketURL returns the URL of the page's socket, or of its classroom's.
func (f Frame) socketURL(ctx context.Context) string {
	if r := classroomFrom(ctx); r != nil {
		return fmt.Sprintf("%s/ws?seen=%d", r.Self, r.Revision)
	}
	return f.Socket
}

// classroomAttrs tells the script which step the page shows. The script cannot read that from the URL, which names only
// the classroom.
func classroomAttrs(ctx context.Context) templ.Attributes {
	r := classroomFrom(ctx)
	if r == nil {
		return nil
	}
	a := templ.Attributes{"data-at": r.At, "data-revision": fmt.Sprint(r.Revision)}
	if r.Presents {
		a["data-presents"] = true
	}
	if r.IsDismissed {
		a["data-dismissed"] = true
		a["data-free"] = !r.Presents
	}
	return a
}
