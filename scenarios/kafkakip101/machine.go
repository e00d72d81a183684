package kafkakip101

import (
	"interleave/engine"
	"interleave/scenarios/kit"
	"interleave/scenarios/kit/cluster"
)

// buildMachine compiles the model of a setup.
func buildMachine(setup engine.Setup) engine.Machine {
	m := newModel(setup)
	return cluster.Spec[broker, message, shared]{
		Nodes: brokers, Size: kit.NumberOf(setup, "brokers"), Connections: true, LinkCapacity: 1, Init: initBroker,
		Steps: withWording(m.steps()), Receive: m.receive, Survives: keepOnCrash, Restart: m.makeFollower,
		Rules: properties(), Differs: firstDifference, Names: names, Functions: functions, Timeline: timeline(),
		Show: showBroker, Outside: []cluster.Outside[broker, message, shared]{{Key: "producer", Show: showProducer}},
	}.Compile(setup)
}
