package memory

import (
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"unsafe"
)

//check:race All searches share the freed slices.

// Make returns a zeroed slice of the given length. For a large slice it asks for huge pages, if the system has
// them.
func TestPagesAreLarge(t *testing.T) {
	_, err := os.Stat("/sys/kernel/mm/transparent_hugepage")
	has := err == nil
	s := Make[[3]uint32](1 << 20)
	if len(s) != 1<<20 || s[0] != [3]uint32{} || s[1<<20-1] != [3]uint32{} {
		t.Fatalf("Make returned %d elements or some that are not zero, want %d zeros", len(s), 1<<20)
	}
	if flags := flagsAt(t, uintptr(unsafe.Pointer(&s[1<<19]))); strings.Contains(flags, " hg") != has {
		t.Errorf("the middle of the slice has the memory flags%s; want hg among them: %v", flags, has)
	}
}

var mapping = regexp.MustCompile(`(?m)^([0-9a-f]+)-([0-9a-f]+) .*\n(?:\w+:.*\n)*?VmFlags:(.*)$`)

// flagsAt are those that the system has for the memory at an address.
func flagsAt(t *testing.T, address uintptr) string {
	t.Helper()
	smaps, err := os.ReadFile("/proc/self/smaps")
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range mapping.FindAllStringSubmatch(string(smaps), -1) {
		from, _ := strconv.ParseUint(m[1], 16, 64)
		to, _ := strconv.ParseUint(m[2], 16, 64)
		if from <= uint64(address) && uint64(address) < to {
			return m[3]
		}
	}
	t.Fatal("no memory is mapped there")
	return ""
}
