package match

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"interleave/engine"
)

// The roles of Ozone's processes. Another system's role is the name of its components without their number.
const (
	roleOM       = "om"
	roleSCM      = "scm"
	roleDatanode = "datanode"
	roleRecon    = "recon"
	roleGateway  = "s3g"
)

// roleWords lists the words by which the names of files, hosts and pods refer to each role.
var roleWords = map[string]string{
	"om": roleOM, "omnode": roleOM, "ozonemanager": roleOM, "scm": roleSCM, "scmnode": roleSCM,
	"datanode": roleDatanode, "dn": roleDatanode, "d": roleDatanode,
	"recon": roleRecon, "s3g": roleGateway, "httpfs": "httpfs", "csi": "csi", "kdc": "kdc", "kms": "kms",
}

// roleTitle names a role in a sentence.
func roleTitle(role string) string {
	titles := map[string]string{roleOM: "OM", roleSCM: "SCM", roleRecon: "Recon", roleGateway: "S3 Gateway", "httpfs": "HttpFS"}
	return cmp.Or(titles[role], role)
}

// roleLoggers match the loggers that only one role has. The patterns are narrow, because all roles use Ratis's
// loggers, and many loggers of clients begin with OM or SCM. Recon also runs parts of SCM.
var roleLoggers = []struct {
	role    string
	classes *regexp.Regexp
}{
	{roleOM, regexp.MustCompile(`(?i)^(?:OzoneManager(?:Starter|StateMachine|RatisServer|DoubleBuffer|RequestHandler)?|OM(?:System)?Audit|` +
		`OM\w+Request(?:WithFSO)?|Om(?:SnapshotManager|RatisSnapshotProvider)|OMHANodeDetails|KeyManagerImpl|(?:Key|Snapshot|Directory)DeletingService|SnapshotDiffCleanupService)$`)},
	{roleSCM, regexp.MustCompile(`(?i)^(?:StorageContainerManager(?:Starter)?|SCM(?:Audit|StateMachine|RatisServerImpl|HAManagerImpl|HANodeDetails|NodeManager|SafeModeManager|` +
		`ClientProtocolServer|BlockProtocolServer)|ReplicationManager|ReconcileContainerEventHandler|QuasiClosedContainerHandler|ContainerReportHandler)$`)},
	{roleDatanode, regexp.MustCompile(`(?i)^(?:HddsDatanodeService|DatanodeStateMachine|StateContext|ReplicationSupervisor|KeyValue(?:Handler|Container)|ReconcileContainerTask|` +
		`OzoneContainer|XceiverServer(?:Ratis|Grpc)|ContainerStateMachine|HddsDispatcher|HddsVolume|DNAudit|\w+Container\w*Scanner|ContainerChecksumTreeManager|\w+EndpointTask)$`)},
	{roleRecon, regexp.MustCompile(`^Recon(?:[A-Z]\w+)$|^OzoneManagerServiceProviderImpl$`)},
	{roleGateway, regexp.MustCompile(`(?i)^(?:Gateway|S3GAudit|(?:Object|Bucket|Root)Endpoint)$`)},
}

// roleOfLogger returns the only role that has a logger, or "".
func roleOfLogger(class string) string {
	for _, l := range roleLoggers {
		if l.classes.MatchString(class) {
			return l.role
		}
	}
	return ""
}

// numberedName is the name of one of several nodes, such as om2.
type numberedName struct {
	role   string
	number int
}

// parseNumberedName splits a lower-case name such as om2 into its role and its number. It returns
// false if it lacks either.
func parseNumberedName(name string) (numberedName, bool) {
	stem := strings.TrimRight(name, "0123456789")
	n, err := strconv.Atoi(name[len(stem):])
	stem = strings.TrimRight(stem, "-_")
	return numberedName{cmp.Or(roleWords[stem], stem), n}, err == nil && stem != ""
}

// String returns the name that a model would give the node.
func (n numberedName) String() string {
	if n.role == roleDatanode {
		return "d" + strconv.Itoa(n.number)
	}
	return n.role + strconv.Itoa(n.number)
}

// component is a component of a scenario that writes a log.
type component struct {
	key, title string
	numberedName
	isOnly bool // it has no number, and stands for all nodes of its role
}

// components lists the components of a scenario that write a log.
type components []component

func loggingComponents(s *engine.Scenario) components {
	writers := Writers(s)
	var all components
	for _, c := range s.Components {
		if !slices.Contains(writers, c.Key) {
			continue
		}
		n, ok := parseNumberedName(strings.ToLower(c.Key))
		if !ok {
			n, ok = parseNumberedName(strings.ToLower(c.Title))
		}
		if !ok {
			n = numberedName{role: cmp.Or(roleWords[strings.ToLower(c.Key)], strings.ToLower(c.Key))}
		}
		all = append(all, component{c.Key, cmp.Or(c.Title, c.Key), n, !ok})
	}
	return all
}

// withRole returns the components of a role.
func (all components) withRole(role string) components {
	return slices.DeleteFunc(slices.Clone(all), func(c component) bool { return c.role != role })
}

// hasRole reports whether a component has the role.
func (all components) hasRole(role string) bool {
	return slices.ContainsFunc(all, func(c component) bool { return c.role == role })
}

// findByName returns the node that has a name: the key or the title of a component, or a role of
// the model with any number, such as datanode5.
func (all components) findByName(name string) (component, bool) {
	for _, c := range all {
		if strings.EqualFold(c.key, name) || strings.EqualFold(c.title, name) {
			return c, true
		}
	}
	n, ok := parseNumberedName(strings.ToLower(name))
	if !ok || !all.hasRole(n.role) {
		return component{}, false
	}
	for _, c := range all.withRole(n.role) {
		if c.isOnly || c.numberedName == n {
			return c, true
		}
	}
	return component{key: n.String(), title: n.String(), numberedName: n}, true
}

// roleOfWord returns the role that a word names, or "".
func (all components) roleOfWord(word string) string {
	if all.hasRole(word) {
		return word
	}
	return roleWords[word]
}
