package page

// ReportShare is the content of Share on the pages Report and Check.
type ReportShare struct {
	Reach
	Link string // full address of the page
	// Jira and Markdown hold a summary of the report in these two formats, to paste into a ticket. They may be empty.
	Jira, Markdown string
	SavedPage      string // downloads the report's run; set only if others can open no link
}

// NotesFormID names the form that has the notes of a link.
const NotesFormID = "shared-notes"

// saveFormID returns the ID of the form that the download buttons submit. Its fields say which run or notes to save.
func (s Share) saveFormID() string {
	if s.OfNotes {
		return NotesFormID
	}
	if s.Fields != nil {
		return "shared-run"
	}
	return "run"
}
