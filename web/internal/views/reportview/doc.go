// Package reportview has the two pages that say what a report has found, and the answer that they share.
//
// [AboutHandler] serves the Report page (about*): what goes wrong, when, and the verdict on the patch.
// [CheckHandler] serves the Check page (check*): what the patch fixes, adds and leaves, with the evidence,
// which nodes need it, and whether one setup fails.
//
// Package patch judges the patch and weighs the evidence. [Answers] gives it the server's searches (answer*), and
// both pages and their comments only word its result.
package reportview
