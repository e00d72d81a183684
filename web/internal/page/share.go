package page

// ReportShare is the content of Share on the pages Report and Check.
type ReportShare struct {
	Link  string // full address of the page
	Alone string // the command that opens this server to others; empty if they can reach it
	// Jira and Markdown have the answer about the report. They are empty if there is none.
	Jira, Markdown string
	SavedPage      string // downloads the report's run; set only if others can open no link
}
