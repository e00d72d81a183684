package match

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// A nameKind says where a name of a node comes from, such as its host or its folder.
type nameKind int

const (
	byOwner  nameKind = iota // given by the user: om2
	byNumber                 // a numbered name such as om2, from a file, a folder or a container
	byPod                    // a member of a Kubernetes set, such as om-0
	byHost                   // from Ozone's own file names, or from the prefix of a line
	byDomain                 // of the host
	byID                     // the node ID at the start of its thread names
	byStem                   // the rest of the file name
	byFolder                 // the folder, without common names such as var and log
	clueKinds
)

// clues holds the names of one node, by their kind. A name that is not known is "".
type clues [clueKinds]string

// filledFrom returns c with the names that it lacks taken from other.
func (c clues) filledFrom(other clues) clues {
	for i := range c {
		c[i] = cmp.Or(c[i], other[i])
	}
	return c
}

// differsInAny reports whether c and other conflict: for one of the kinds, both have a name, and the names differ.
func (c clues) differsInAny(other clues, kinds ...nameKind) bool {
	return slices.ContainsFunc(kinds, func(k nameKind) bool { return c[k] != "" && other[k] != "" && c[k] != other[k] })
}

// namesNode reports whether there is a name that is more than a guess.
func (c clues) namesNode() bool { return cmp.Or(c[byOwner], c[byNumber], c[byPod], c[byHost]) != "" }

// lowerCaseWords splits a text into its runs of letters and digits, in lower case.
func lowerCaseWords(text string) []string {
	return strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
}

func isDigits(word string) bool { return strings.Trim(word, "0123456789") == "" }

// commonWords are in the names of files and folders of any node.
var commonWords = strings.Fields(`log logs out txt json audit audits sys ozone hadoop hdds var opt tmp docker pod pods container containers
	server service manager role output stdout stderr console current previous prev old archive archived rotated backup bak copy`)

var (
	// fileEnding matches the suffix that compression and rotation add to a file name, such as
	// ".log.3.gz", "-2026-03-01-1.log.gz" or ".log-20260301".
	fileEnding = regexp.MustCompile(`(?:[._-]20\d\d-?[01]\d-?[0-3]\d(?:[t._-]\d+)*)?` +
		`(?:\.(?:log|out|txt|jsonl?|ndjson|csv|tsv)(?:[._-][\d._t-]+)?)*(?:\.(?:gz|bz2|tar|tgz|zip))*$`)
	// ownName is a name that Ozone gives a file: ozone-USER-ROLE-HOST or ROLE-audit-HOST.
	ownName = regexp.MustCompile(`^(?:(?:ozone|hadoop)-(?:.*?-)??(?:om|scm|datanode|recon|s3g|httpfs|csi)|[a-z0-9]+-(?:sys-)?audit|dn-container)-(.+)$`)
)

// fileStem returns the name of a file or folder in small letters, without its ending.
func fileStem(name string) string {
	return fileEnding.ReplaceAllString(downloadNumber.ReplaceAllString(strings.ToLower(name), ""), "")
}

// rolesInPath returns the roles that a path names, first those of the file's own name.
func (all components) rolesInPath(file string) (roles []string) {
	parts := strings.Split(file, "/")
	for i, part := range slices.Backward(parts) {
		some := lowerCaseWords(fileStem(part))
		for _, w := range some {
			role := all.roleOfWord(w)
			if c, ok := all.findByName(w); ok {
				role = c.role
			} else if n, ok := parseNumberedName(w); ok {
				role = all.roleOfWord(n.role)
			}
			if role != "" && w != "d" && !looksLikeUUIDPart(w) {
				roles = append(roles, role)
			}
		}
		if i < len(parts)-1 && all.joinDistinctiveWords(some) != "" { // folders further up hold several nodes
			break
		}
	}
	return roles
}

// looksLikeUUIDPart reports whether a word like d123 is rather a part of a UUID than a datanode.
func looksLikeUUIDPart(word string) bool {
	return len(word) > 3 && word[0] == 'd' && isDigits(word[1:])
}

// joinDistinctiveWords joins the words that can tell nodes apart. It drops commonWords and the names of roles.
func (all components) joinDistinctiveWords(some []string) string {
	return strings.Join(slices.DeleteFunc(slices.Clone(some), func(w string) bool {
		return slices.Contains(commonWords, w) || len(w) > 1 && all.roleOfWord(w) != ""
	}), "-")
}

// findNumberedName finds the name of a node of a role in some words, as in om2 or om-0, and returns
// the other words.
func (all components) findNumberedName(some []string, role string) (found clues, rest []string) {
	some = slices.DeleteFunc(slices.Clone(some), func(w string) bool { return w == "audit" || w == "sys" })
	for i, w := range some {
		n, ok := parseNumberedName(w)
		switch {
		case ok && n.role == role && !looksLikeUUIDPart(w):
			if found[byNumber] != "" && found[byNumber] != n.String() {
				return clues{}, some
			}
			found = clues{byNumber: n.String()}
			rest = slices.Delete(slices.Clone(some), i, i+1)
		case found[byNumber] == "" && all.roleOfWord(w) == role && i+1 < len(some) && startsWithInstanceNumber(some[i+1:]):
			n, _ := strconv.Atoi(some[i+1])
			found = clues{byPod: role + "-" + strconv.Itoa(n)}
			rest = slices.Delete(slices.Clone(some), i, i+2)
			if w == "omnode" { // a mini cluster counts from 1
				found = clues{byNumber: numberedName{role, n}.String()}
			}
		}
	}
	if found != (clues{}) {
		return found, rest
	}
	for _, c := range all.withRole(role) {
		if !c.isOnly && slices.Contains(some, strings.ToLower(c.key)) {
			return clues{byNumber: c.numberedName.String()}, some
		}
	}
	return clues{}, some
}

// startsWithInstanceNumber reports whether words begin with a small number that is no part of an IP
// address.
func startsWithInstanceNumber(some []string) bool {
	if !isDigits(some[0]) || len(some[0]) > 3 {
		return false
	}
	isIPAddress := len(some) >= 4 && isDigits(some[1]+some[2]+some[3])
	return !isIPAddress
}

// nodeNamesInPath returns what the path of a file says about a node of a role.
func (all components) nodeNamesInPath(file, role string) clues {
	stem := fileStem(path.Base(file))
	found, rest := all.findNumberedName(lowerCaseWords(stem), role)
	if m := ownName.FindStringSubmatch(stem); m != nil {
		host := all.nodeNamesInHost(m[1], role)
		found, _ = all.findNumberedName(lowerCaseWords(strings.TrimSuffix(stem, "."+host[byDomain])), role)
		if found[byPod] == "" || !isDigits(host[byHost]) {
			found = found.filledFrom(host)
		}
	} else if found == (clues{}) {
		found[byStem] = all.joinDistinctiveWords(rest)
	}
	var folders []string
	for folder := range strings.SplitSeq(path.Dir(file), "/") {
		if some := lowerCaseWords(fileStem(folder)); all.joinDistinctiveWords(some) != "" {
			folders = append(folders, strings.Join(slices.DeleteFunc(some, func(w string) bool { return slices.Contains(commonWords, w) }), "-"))
		}
	}
	found[byFolder] = strings.Join(folders, "/")
	// Kubernetes numbers the files of a container: 0.log
	if folders != nil && cmp.Or(found[byNumber], found[byPod]) == "" && isDigits(found[byStem]) {
		if inFolder, _ := all.findNumberedName(lowerCaseWords(folders[len(folders)-1]), role); inFolder != (clues{}) {
			found[byNumber] = inFolder[byNumber]
			found[byPod] = inFolder[byPod]
			found[byStem] = ""
		}
	}
	return found
}

// nodeNamesInHost returns what the name of a host says about a node of a role. A host that is only
// named after its node, such as om2, adds nothing.
func (all components) nodeNamesInHost(name, role string) clues {
	host, domain := splitHost(strings.ToLower(name))
	found, rest := all.findNumberedName(lowerCaseWords(host), role)
	if found == (clues{}) {
		return clues{byHost: strings.Join(lowerCaseWords(host), "-"), byDomain: domain}
	}
	found[byHost] = all.joinDistinctiveWords(rest)
	found[byDomain] = domain
	return found
}

// splitHost cuts the domain off the name of a host, unless that is an IP address.
func splitHost(name string) (host, domain string) {
	host, domain, _ = strings.Cut(name, ".")
	if isDigits(host) {
		return name, ""
	}
	return host, domain
}

// hostName matches a name, the ID of a container, or an IPv4 address, but not the number of a line.
const hostName = `(\d*[a-zA-Z][\w.-]*|\d+(?:\.\d+){3})`

// What tools put in front of a line.
var (
	grepFront = regexp.MustCompile(`(?i)^([^\s:"{]+\.(?:log|out|txt)(?:\.[\w.-]*?)?)(?::(?:\d+:)?|-(?:\d+-)?)$`)
	// hostFront matches the host name that docker compose, pdsh, kubectl --prefix, syslog or
	// journalctl puts in front of a line, or that a field of JSON has.
	hostFront = regexp.MustCompile(`^` + hostName + `(?: +\||:) +(?:\S+Z )?$` + // docker compose, pdsh
		`|^\[pod/([^/]+)/` + // kubectl
		`|\d\d:\d\d:\d\d\S* ` + hostName + ` [\w./@-]+(?:\[\d+\])?: $` + // syslog, journalctl
		`| host=(\w[\w.-]*)`) // JSON
	// noName matches what must not be taken for a node's name: a Java class, or a process ID.
	noName = regexp.MustCompile(`\borg\.\S+|\b[a-z]+\.[A-Z]\w+|\[\d+\]`)
)

// hostMark is put before a name in front of a line to mark it as the name of a host.
const hostMark = "@"

// program is the process that syslog and journalctl name behind the host.
var program = regexp.MustCompile(`\d\d:\d\d:\d\d\S* \S+ (\S+): $`)

// hostAndProcessInPrefix returns the name in front of a line, or "". If the process is named too,
// it follows after a tab, since a host runs several.
func (all components) hostAndProcessInPrefix(text string) string {
	name := all.nameInPrefix(text)
	if m := program.FindStringSubmatch(text); m != nil && name != "" {
		return name + "\t" + m[1]
	}
	return name
}

// nameInPrefix returns the file, the node or the host that is named in front of a line, or "".
func (all components) nameInPrefix(text string) string {
	if m := grepFront.FindStringSubmatch(text); m != nil {
		return m[1]
	}
	some := lowerCaseWords(noName.ReplaceAllString(text, " "))
	host := ""
	if m := hostFront.FindStringSubmatch(text); m != nil {
		host = hostMark + m[1] + m[2] + m[3] + m[4]
	}
	pod := ""
	only := ""
	for i, w := range some {
		n, isNumbered := parseNumberedName(w)
		c, isOwn := all.findByName(w)
		if len(w) == 1 || looksLikeUUIDPart(w) {
			continue
		}
		switch role := all.roleOfWord(w); {
		case isOwn && !c.isOnly, isNumbered && all.roleOfWord(n.role) != "":
			return w
		case role != "" && i+1 < len(some) && startsWithInstanceNumber(some[i+1:]):
			pod = cmp.Or(pod, w+"-"+some[i+1])
		case isOwn:
			only = w
		}
	}
	return cmp.Or(pod, only, host)
}

// nodeID is the ID of a node at the beginning of a thread's name or of a line: om1-apply,
// omNode-1@group-D667, the UUID of a datanode, or any ID before a Raft group or a thread of an OM.
var nodeID = regexp.MustCompile(`(?i)^(?:((?:om|scm)(?:node-)?\d+)(?:$|[-@:])|([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})[-@]|` +
	`([\w.-]+?)(?:@group-|-OMStateMachineApply|-OMDoubleBuffer))`)

// nodeIDIn returns the ID of the node that a thread or the first word of a line names, or "".
func nodeIDIn(word string) string {
	if !strings.ContainsAny(word, "-@0123456789") {
		return ""
	}
	m := nodeID.FindStringSubmatch(word)
	if m == nil || strings.HasPrefix(word[len(m[0])-1:], "->") { // the receiver of a request logs its name too
		return ""
	}
	return m[1] + m[2] + m[3]
}

// numberedNameOfID returns the name of an OM or an SCM whose ID has a number.
func numberedNameOfID(id string) (numberedName, bool) {
	n, ok := parseNumberedName(strings.ToLower(id))
	return n, ok && (n.role == roleOM || n.role == roleSCM)
}
