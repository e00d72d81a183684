package match_test

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"interleave/engine"
	"interleave/engine/match"
	"interleave/engine/symptom"
)

// process is what one node of a cluster has written.
type process struct {
	role, host string
	number     int // from 1
	log, audit string
}

// layouts put the logs of a process where one way to run or collect Ozone has them. A path that
// several processes share gets all their texts.
var layouts = map[string]func(p process) map[string]string{
	"one folder": func(p process) map[string]string {
		return p.files("ozone-ops-"+p.role+"-"+p.host+".log", p.auditName()+"-"+p.host+".example.org.log")
	},
	"a tar ball for each host": func(p process) map[string]string {
		return p.files(p.host+"/opt/ozone/logs/ozone-"+p.role+".log", p.host+"/var/log/audit/"+p.auditName()+".log")
	},
	"rotated": func(p process) map[string]string {
		all := p.files("ozone-ops-"+p.role+"-"+p.host+".log", "audit/"+p.auditName()+"-"+p.host+"-2026-12-26-1.log.gz")
		if at := entryStart.FindAllStringIndex(p.log, -1); len(at) > 1 {
			name := "ozone-ops-" + p.role + "-" + p.host + ".log"
			cut := at[len(at)/2][0]
			all[name+".1.gz"] = p.log[:cut]
			all[name] = p.log[cut:]
		}
		return all
	},
	"docker compose logs": func(p process) map[string]string {
		front := fmt.Sprintf("%s%d-1  | ", p.role, p.number)
		if p.role == "datanode" {
			front = fmt.Sprintf("datanode-%d  | ", p.number)
		}
		return map[string]string{"compose.txt": prefixed(front, p.log+p.audit)}
	},
	"Ozone's CI": func(p process) map[string]string {
		if p.role == "datanode" {
			return p.files(
				fmt.Sprintf("ozone-ha/docker-ozone-om-ha-datanode-%d.log", p.number),
				fmt.Sprintf("ozone-ha/dn-audit-%xc0ffee.log", p.host),
			)
		}
		return p.files(
			fmt.Sprintf("ozone-ha/docker-ozone-om-ha-%s%d-1.log", p.role, p.number),
			fmt.Sprintf("ozone-ha/%s-%s%d.log", p.auditName(), p.role, p.number),
		)
	},
	"kubectl logs": func(p process) map[string]string {
		return p.files("logs/pod-"+p.pod()+".log", "logs/"+p.auditName()+"-"+p.pod()+".log")
	},
	"kubelet": func(p process) map[string]string {
		name := "pods/ozone_" + p.pod() + "_7c9e6679-7425-40de-944b-e07fc1f90ae7/" + p.role + "/0.log"
		return map[string]string{name: prefixed("2026-12-26T06:00:00.000000001Z stdout F ", p.log+p.audit)}
	},
	"kubectl --prefix": func(p process) map[string]string {
		return map[string]string{"all.log": prefixed("[pod/"+p.pod()+"/"+p.role+"] ", p.log+p.audit)}
	},
	"tail": func(p process) map[string]string {
		joined := fmt.Sprintf("\n==> %s/ozone-%s.log <==\n%s\n==> %[1]s/%[4]s.log <==\n%[5]s", p.host, p.role, p.log, p.auditName(), p.audit)
		return map[string]string{"joined.txt": joined}
	},
	"grep -r": func(p process) map[string]string {
		log := prefixed("./ozone-ops-"+p.role+"-"+p.host+".log:", p.log)
		audit := prefixed("./"+p.auditName()+"-"+p.host+".log:", p.audit)
		return map[string]string{"found.txt": log + audit}
	},
	"journalctl": func(p process) map[string]string {
		return map[string]string{"journal.txt": prefixed("Dec 26 06:00:00 "+p.host+" ozone-"+p.role+"[71]: ", p.log+p.audit)}
	},
}

var entryStart = regexp.MustCompile(`(?m)^20\d\d-`)

func (p process) files(log, audit string) map[string]string {
	return map[string]string{log: p.log, audit: p.audit}
}

func (p process) auditName() string { return strings.Replace(p.role, "datanode", "dn", 1) + "-audit" }
func (p process) pod() string       { return fmt.Sprintf("%s-%d", p.role, p.number-1) }

func prefixed(front, text string) string {
	var b strings.Builder
	for line := range strings.Lines(text) {
		b.WriteString(front + strings.TrimSuffix(line, "\n") + "\n")
	}
	return b.String()
}

func gzipped(text string) string {
	var b bytes.Buffer
	w := gzip.NewWriter(&b)
	_, _ = w.Write([]byte(text)) // into memory
	_ = w.Close()
	return b.String()
}

func tarred(files map[string]string) string {
	var b bytes.Buffer
	w := tar.NewWriter(&b)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		_ = w.WriteHeader(&tar.Header{Name: name, Size: int64(len(files[name])), Mode: 0o644}) // into memory
		_, _ = w.Write([]byte(files[name]))
	}
	_ = w.Close()
	return b.String()
}

func zipped(files map[string]string) string {
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		member, _ := w.Create(name) // into memory
		_, _ = member.Write([]byte(files[name]))
	}
	_ = w.Close()
	return b.String()
}

// readFolder reads files as the content of a folder.
func readFolder(t testing.TB, s *engine.Scenario, files map[string]string, about ...string) (*match.Lines, error) {
	t.Helper()
	folder := fstest.MapFS{}
	for name, text := range files {
		folder[name] = &fstest.MapFile{Data: []byte(text)}
	}
	all, err := match.Collect(s, 0)
	if err != nil {
		t.Fatal(err)
	}
	if err := all.AddFolder(t.Context(), "logs", "", folder, func(string) bool { return true }); err != nil {
		return nil, err
	}
	return all.Lines(1000, about...)
}

// processesOf returns the nodes of real logs in a random order, with idle nodes and those of other roles.
func processesOf(random *rand.Rand, files map[string]string) []process {
	const at = "2026-12-26 06:04:40,000 "
	starts := map[string]string{
		"om": "om.OzoneManagerStarter", "scm": "server.StorageContainerManagerStarter", "datanode": "ozone.HddsDatanodeService",
		"recon": "recon.ReconServer", "s3g": "s3.Gateway",
	}
	byRole := map[string][]process{}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		node, _, _ := strings.Cut(name, ".")
		if role := map[byte]string{'o': "om", 'd': "datanode"}[name[0]]; !strings.Contains(name, "audit") {
			byRole[role] = append(byRole[role], process{role: role, log: files[name], audit: files[node+"-audit.log"]})
		}
	}
	hosts := strings.Fields("alder beech cedar ozone-node4 ip-10-0-0-5 elm fir hazel rack1-n2 larch")
	random.Shuffle(len(hosts), func(i, j int) { hosts[i], hosts[j] = hosts[j], hosts[i] })
	var all []process
	for _, role := range slices.Sorted(maps.Keys(starts)) {
		some := byRole[role]
		for range 1 + random.IntN(3) {
			idle := process{role: role, log: at + "[main] INFO " + starts[role] + ": STARTUP_MSG:\n"}
			if role == "scm" || role == "datanode" { // their Raft servers write lines that the reports about OMs know
				idle.log += fmt.Sprintf(at+"[main] INFO server.RaftServer$Division: %08x-0000-4000-8000-000000000000@group-1: change Leader from null to x at term 9 for becomeLeader\n", random.Uint32())
				service := map[string]string{"scm": "SCM", "datanode": "DN"}[role]
				idle.audit = at + "| INFO  | " + service + "Audit | user=null | op=CLOSE_CONTAINER | ret=SUCCESS |\n"
			}
			some = append(some, idle)
		}
		random.Shuffle(len(some), func(i, j int) { some[i], some[j] = some[j], some[i] })
		for i, p := range some {
			p.number = i + 1
			p.host = hosts[i] // a host runs several roles
			all = append(all, p)
		}
	}
	return all
}

// arrange returns the files of a cluster in a layout, with some that are no logs, and perhaps as an archive.
func arrange(random *rand.Rand, layout string, all []process) map[string]string {
	files := map[string]string{
		"ozone-ops-om-alder.out": "open files (-n) 65536\n",
		"conf/ozone-site.xml":    "<configuration/>\n",
		"heap.hprof":             "JAVA\x00\x00",
		".DS_Store":              "\x00",
	}
	for _, p := range all {
		for name, text := range layouts[layout](p) {
			if strings.HasSuffix(name, ".gz") {
				text = gzipped(text)
			}
			files[name] += text
		}
	}
	switch random.IntN(4) {
	case 0:
		return map[string]string{"incident.tar.gz": gzipped(tarred(files))}
	case 1:
		return map[string]string{"artifact.zip": zipped(files)}
	}
	return files
}

// grounds returns the answer with the kinds of lines that it quotes.
func grounds(d symptom.Diagnosis) string {
	text := string(d.Answer)
	for _, s := range d.Lines {
		text += ", " + s.Name
	}
	return text
}

// BenchmarkFolders measures the time from a folder with idle nodes and other files to the answer, with what can follow the run.
func BenchmarkFolders(b *testing.B) {
	for _, pattern := range []string{
		"17458-report/*",
		"17458-two-snapshots/*",
		"17579-report/om*",
		"16832-report/om*",
		"16804-report/*",
		"16810-a/*",
	} {
		b.Run(pattern, func(b *testing.B) {
			s := reportOf(pattern)
			random := rand.New(rand.NewPCG(1, 2))
			files := arrange(random, "rotated", processesOf(random, realLogs(b, pattern)))
			for b.Loop() {
				lines, err := readFolder(b, s, files)
				if err != nil {
					b.Fatal(err)
				}
				lines.Best(b.Context(), match.Setups(s), match.DefaultLimits).Fit.Follow(b.Context())
			}
		})
	}
}
