package cluster

import (
	"cmp"
	"fmt"
	"reflect"
	"strings"

	"interleave/engine"
	"interleave/scenarios/kit"
)

// pageText returns a value as pages show it: as [fmt.Sprint] does, but with the field names of a
// struct that has no String method, as in "epoch 2, log [a, b]". A first field with a String method
// is taken for the struct's kind: "append (epoch 2)".
func pageText(value any) string {
	v := reflect.ValueOf(value)
	if !v.IsValid() || !hasBareStruct(v.Type()) {
		return fmt.Sprint(value)
	}
	if items, ok := value.(Collection); ok {
		return cmp.Or(strings.Join(items.pageTexts(), " / "), engine.Empty)
	}
	own := reflect.New(v.Type()).Elem() // addressable, so that its unexported fields can be read
	own.Set(v)
	if own.Kind() != reflect.Struct {
		return nestedText(own)
	}
	fields := fieldTexts(own)
	if first := fieldOf(own, 0); first.Type().Implements(stringerType) && (first.CanInt() || first.CanUint()) {
		return fmt.Sprint(first.Interface()) + kit.Only(len(fields) > 1, " ("+strings.Join(fields[1:], ", ")+")")
	}
	return strings.Join(fields, ", ")
}

var (
	stringerType   = reflect.TypeFor[fmt.Stringer]()
	collectionType = reflect.TypeFor[Collection]()
)

// hasBareStruct reports whether fmt would print a struct's fields without their names.
func hasBareStruct(t reflect.Type) bool {
	switch {
	case t.Kind() == reflect.Pointer:
		return false
	case t.Kind() == reflect.Struct && t.PkgPath() == collectionType.PkgPath() && t.Implements(collectionType):
		return hasBareStruct(t.Field(0).Type) // the array of a List, or the List of a Set
	case t.Implements(stringerType) || t.Implements(reflect.TypeFor[error]()) || t.Implements(reflect.TypeFor[fmt.Formatter]()):
		return false
	case t.Kind() == reflect.Array:
		return hasBareStruct(t.Elem())
	}
	return t.Kind() == reflect.Struct && t.NumField() > 0
}

func fieldTexts(v reflect.Value) []string {
	texts := make([]string, v.NumField())
	for i := range texts {
		texts[i] = v.Type().Field(i).Name + " " + nestedText(fieldOf(v, i))
	}
	return texts
}

// fieldOf returns a field of an addressable struct, as if it were exported.
func fieldOf(v reflect.Value, i int) reflect.Value {
	return reflect.NewAt(v.Field(i).Type(), v.Field(i).Addr().UnsafePointer()).Elem()
}

// nestedText returns a part of a value, with brackets around whatever has parts of its own.
func nestedText(v reflect.Value) string {
	if is, ok := v.Interface().(bool); ok {
		return kit.YesNo(is)
	}
	var texts []string
	switch items, isCollection := v.Interface().(Collection); {
	case isCollection && v.Kind() == reflect.Struct:
		for _, text := range items.pageTexts() {
			if hasBareStruct(v.Type()) {
				text = "{" + text + "}"
			}
			texts = append(texts, text)
		}
	case !hasBareStruct(v.Type()):
		return fmt.Sprint(v.Interface())
	case v.Kind() == reflect.Struct:
		return "{" + strings.Join(fieldTexts(v), ", ") + "}"
	default:
		for i := range v.Len() {
			texts = append(texts, nestedText(v.Index(i)))
		}
	}
	return "[" + strings.Join(texts, ", ") + "]"
}

func (l List[T, A]) pageTexts() []string {
	texts := make([]string, l.n)
	for i, item := range l.Items() {
		texts[i] = pageText(item)
	}
	return texts
}

func (s Set[T, A]) pageTexts() []string { return s.members.pageTexts() }
