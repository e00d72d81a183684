package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// loopbackAddress matches 127.x.x.x, the same mapped to IPv6, and ::1, as /proc prints them on a little-endian machine.
var loopbackAddress = regexp.MustCompile(`^((0{16}FFFF0000)?.{6}7F|0{24}01000000):`)

// checkLoopback returns an error if a process listens on an address that is not loopback.
func checkLoopback(pid int) error {
	addresses, err := listeningAddresses(pid)
	for _, address := range addresses {
		if !loopbackAddress.MatchString(address) {
			return fmt.Errorf("a server listens on %s in /proc/%d/net, which is not loopback", address, pid)
		}
	}
	return err
}

// listeningAddresses returns the addresses on which a process listens, as /proc prints them.
func listeningAddresses(pid int) (addresses []string, err error) {
	const listening = "0A"
	files, err := filepath.Glob(fmt.Sprintf("/proc/%d/fd/*", pid))
	if err != nil || len(files) == 0 {
		return nil, fmt.Errorf("cannot see the sockets of process %d in /proc, which only Linux has", pid)
	}
	own := map[string]bool{}
	for _, file := range files {
		target, _ := os.Readlink(file) // It may be closed by now.
		own[target] = true
	}
	for _, protocol := range []string{"tcp", "tcp6", "udp", "udp6"} {
		table, err := os.ReadFile(fmt.Sprintf("/proc/%d/net/%s", pid, protocol))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
		for line := range strings.Lines(string(table)) {
			f := strings.Fields(line)
			address := f[1]
			state := f[3]
			inode := f[9]
			isOpen := state == listening || strings.HasPrefix(protocol, "udp") && strings.HasSuffix(f[2], ":0000")
			if isOpen && own["socket:["+inode+"]"] {
				addresses = append(addresses, address)
			}
		}
	}
	return addresses, nil
}
