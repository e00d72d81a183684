package analysis

import (
	"reflect"
	"testing"

	"interleave/engine"
)

// TestEachDeclarationIsWatched fails if a new function of an ending could panic unnoticed.
func TestEachDeclarationIsWatched(t *testing.T) {
	eachFunc := func(e *engine.Ending, do func(name string, f reflect.Value)) {
		for _, of := range []reflect.Value{reflect.ValueOf(e).Elem(), reflect.ValueOf(&e.Rules[0]).Elem()} {
			for field, value := range of.Fields() {
				if value.Kind() == reflect.Func {
					do(of.Type().Name()+"."+field.Name, value)
				}
			}
		}
	}
	declared := engine.Ending{Rules: make([]engine.RuleEnding, 1)}
	eachFunc(&declared, func(_ string, f reflect.Value) {
		f.Set(reflect.MakeFunc(f.Type(), func([]reflect.Value) []reflect.Value { panic("oops") }))
	})
	s := &engine.Scenario{Ending: func(engine.Setup) engine.Ending { return declared }}
	var log panicLog
	eachFunc(new(log.watchEnding(s.Default())), func(name string, f reflect.Value) {
		var args []reflect.Value
		for in := range f.Type().Ins() {
			args = append(args, reflect.Zero(in))
		}
		_ = engine.Contain(func() { f.Call(args) })
		if got := log.first.Swap(nil); got == nil || got.What != name {
			t.Errorf("the panic is recorded as %v, want a failure in %s", got, name)
		}
	})
}
