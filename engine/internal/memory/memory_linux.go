package memory

import "syscall"

// huge is the size of a large page. On a processor with another size, the advice applies to the pages that fit
// into the range.
const huge = 2 << 20

// adviseHugePages asks the system for large pages for a range of memory. The rest of those pages
// belongs to the Go heap as well, and is not harmed. The system may ignore the advice, which
// changes no result.
func adviseHugePages(start, size uintptr) {
	from := start &^ (huge - 1)
	to := (start + size + huge - 1) &^ (huge - 1)
	_, _, _ = syscall.Syscall(syscall.SYS_MADVISE, from, to-from, syscall.MADV_HUGEPAGE)
}
