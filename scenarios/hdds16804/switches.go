package hdds16804

import (
	"fmt"
	"strconv"

	"interleave/engine"
)

func switches() []engine.Switch {
	options := []engine.Option{
		{Key: "shipped", Title: "unpatched", Note: "a command is dropped as a duplicate if an equal task is in flight. A task of an old term is dropped when it gets a thread"},
		{Key: "requeue", Title: "keep the duplicate", Note: "the patch. The last duplicate is kept, and queued if its term is newer and the old task is dropped"},
		{Key: "term-in-key", Title: "term in task equality", Note: "an idea that the ticket rejects. The same command of a new term is another task",
			Rejected: "two reconciliations of one container can run at once"},
		{Key: "peers-in-key", Title: "peers in task equality", Note: "before HDDS-13086. A reconciliation with other peers is another task"},
		{Key: "no-term-check", Title: "no term check", Note: "before HDDS-7620. A task runs even if its term is over"},
	}
	var all []engine.Switch
	for n := 1; n <= maxNodes; n++ {
		name := fmt.Sprintf("d%d", n)
		all = append(all, engine.Switch{
			Key:       name,
			Component: name,
			Title:     "version",
			Version:   true,
			Choices:   options,
			Absent: func(u engine.Setup) string {
				if n > 1 && u.Is("datanodes", "1") {
					return "there is no " + name + " with datanodes=1: set datanodes=2, or leave " + name + " at its default"
				}
				return ""
			},
		})
	}
	return all
}

// numberSetting returns a setting whose choices are numbers, the default first.
func numberSetting(key, title, note string, choices ...int) engine.Switch {
	s := engine.Switch{Key: key, Title: title}
	for _, n := range choices {
		o := engine.Option{Key: strconv.Itoa(n), Title: strconv.Itoa(n), Note: note}
		if n < len(numberWords) {
			o.Title = numberWords[n]
		}
		s.Choices = append(s.Choices, o)
	}
	return s
}

func settings() []engine.Switch {
	return []engine.Switch{
		numberSetting("datanodes", "datanodes", "the datanodes that get commands from SCM", 1, 2),
		numberSetting("containers", "containers", "the containers that a command can be about", 2, 1, 3, 11),
		numberSetting("threads", "threads", "the tasks that a datanode can run at once. Others wait in its queue", 1, 2, 3, 4, 5, 6, 7, 8, 9, 10),
		numberSetting("terms", "terms", "each further term has a new SCM leader", 2, 3),
		numberSetting("sends", "commands in all", "the most commands that SCM sends in a run", 4, 1, 2, 3, 5, 22, 23),
		{Key: "kinds", Title: "commands", Choices: []engine.Option{
			{Key: "reconcile", Title: "reconcile", Note: "an administrator asks for each"},
			{Key: "ec", Title: "reconstruct", Note: "d1 coordinates an EC reconstruction"},
			{Key: "replication", Title: "replicate", Note: "d1 pushes its replica to d2"},
			{Key: "targets", Title: "replicate to one of two", Note: "to d2 or to d3"},
			{Key: "peers", Title: "reconcile with other peers", Note: "with d2 and d3, or with d2 and d4"},
			{Key: "mixed", Title: "all three", Note: "reconcile, reconstruct, and replicate to d2"},
		}},
		{Key: "pools", Title: "threads for replication", Choices: []engine.Option{
			{Key: "global", Title: "the same threads"},
			{Key: "per-volume", Title: "two of their own", Note: "a pool of the volume runs the replication tasks"},
		}},
		{Key: "net", Title: "how commands arrive", Choices: []engine.Option{
			{Key: "direct", Title: "at once", Note: "a command arrives when SCM sends it"},
			{Key: "queue", Title: "later", Note: "a command waits for the next heartbeat response"},
		}},
		{Key: "heartbeat", Title: "how a datanode learns a new term", Choices: []engine.Option{
			{Key: "on", Title: "from each heartbeat", Note: "since HDDS-7621"},
			{Key: "off", Title: "only from a command", Note: "before HDDS-7621"},
		}},
		{Key: "dn-term", Title: "first term", Choices: []engine.Option{
			{Key: "set", Title: "known", Note: "the datanode knows the term at the start"},
			{Key: "none", Title: "not known", Note: "it learns the term from its first commands"},
		}},
		{Key: "time", Title: "time", Choices: []engine.Option{
			{Key: "off", Title: "off"},
			{Key: "on", Title: "on", Note: "commands to replicate or reconstruct expire, and SCM sends them again"},
		}},
		{Key: "stale-leader", Title: "old leader", Choices: []engine.Option{
			{Key: "off", Title: "silent"},
			{Key: "on", Title: "still sends", Note: "the old leader may still send commands"},
		}},
	}
}
