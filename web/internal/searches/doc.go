// Package searches runs the searches of the server, in two ways.
//
// [Results] runs searches in the background and keeps their results. Pages ask for some. The server
// itself searches declared setups and tests the claims of reports.
//
// [Queue] runs the searches that a page or an export waits for, and shares the processor between
// visitors. Equal searches run once, and stop when the last caller has left. A second queue does the same for
// the exports and pictures themselves.
package searches
