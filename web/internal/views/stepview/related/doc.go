// Package related finds the other runs to which several parts of the step page link: the reader's branches, a new run
// of their own, the run with the patch, and the opposite order of a race. It also tells whether another run has the
// ticket's failure. A link that only one part shows belongs to that part.
//
// Begin with [PlayButton], which most of those links are.
package related
