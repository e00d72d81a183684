package page

// ReportShare is the content of Share on the pages Report and Check.
type ReportShare struct {
	Reach
	Link string // full address of the page
	// Jira and Markdown have the answer about the report. They are empty if there is none.
	Jira, Markdown string
	SavedPage      string // downloads the report's run; set only if others can open no link
}

// NotesFormID names the form that has the notes of a link.
const NotesFormID = "shared-notes"

// saveFormID names the form whose fields say what a file is to have.
func (s Share) saveFormID() string {
	if s.OfNotes {
		return NotesFormID
	}
	if s.Fields != nil {
		return "shared-run"
	}
	return "run"
}
