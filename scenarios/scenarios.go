// Package scenarios lists the reports. "viz new" adds the folder of a report and its line here.
package scenarios

import (
	"interleave/engine"
	"interleave/scenarios/etcd13766"
	"interleave/scenarios/hdds13086"
	"interleave/scenarios/hdds16092"
	"interleave/scenarios/hdds16804"
	"interleave/scenarios/hdds16810"
	"interleave/scenarios/hdds16832"
	"interleave/scenarios/hdds17458"
	"interleave/scenarios/hdds17579"
	"interleave/scenarios/kafkakip101"
)

// All returns the scenarios in the order in which they are shown.
func All() []*engine.Scenario {
	return []*engine.Scenario{
		hdds17458.Scenario(),
		hdds17579.Scenario(),
		hdds16832.Scenario(),
		hdds16804.Scenario(),
		hdds16810.Scenario(),
		hdds13086.Scenario(),
		hdds16092.Scenario(),
		etcd13766.Scenario(),
		kafkakip101.Scenario(),
	}
}
