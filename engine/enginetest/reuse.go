package enginetest

import (
	"sync"

	"interleave/engine"
)

// maxReused limits the machines that [ReuseMachines] keeps for one scenario. A machine can take a megabyte, and a
// sweep over all settings builds thousands.
const maxReused = 128

// ReuseMachines makes each scenario keep the machines of its recent setups, and returns the scenarios. To build a
// machine takes longer than most tests use it.
func ReuseMachines(all []*engine.Scenario) []*engine.Scenario {
	for _, s := range all {
		cache := &machineCache{build: s.Build, machines: map[engine.Setup]engine.Machine{}}
		s.Build = cache.machine
	}
	return all
}

type machineCache struct {
	build func(engine.Setup) engine.Machine

	mu       sync.Mutex
	machines map[engine.Setup]engine.Machine
}

func (c *machineCache) machine(setup engine.Setup) engine.Machine {
	c.mu.Lock()
	m, ok := c.machines[setup]
	c.mu.Unlock()
	if ok {
		return m
	}
	m = c.build(setup)
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.machines) >= maxReused {
		clear(c.machines)
	}
	c.machines[setup] = m
	return m
}
