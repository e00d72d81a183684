//lint:file-ignore SA1019 a deprecated name is promised, too

package compat

import (
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/export"
	"interleave/engine/runjson"
)

const (
	_ int = export.MaxRead
)

var (
	_ func(string) (export.Format, error)                                      = export.Find
	_ func() []export.Format                                                   = export.Formats
	_ func([]*engine.Scenario, *engine.Scenario, string) (export.Found, error) = export.Read
)

func _(v *export.Document) export.Document {
	return export.Document{
		Head:  is[export.Head](v.Head),
		Title: is[string](v.Title),
		Steps: is[[]runjson.Step](v.Steps),
		View:  is[runjson.View](v.View),
	}
}

func _(v *export.File) export.File {
	return export.File{
		Name:    is[string](v.Name),
		Content: is[string](v.Content),
	}
}

var (
	_ = equal[export.File]
)

func _(v *export.Format) export.Format {
	return export.Format{
		Name:  is[string](v.Name),
		Title: is[string](v.Title),
		Ext:   is[string](v.Ext),
		Type:  is[string](v.Type),
	}
}

var (
	_ func(export.Format, export.Source) export.File = export.Format.Write
)

func _(v *export.Found) export.Found {
	return export.Found{
		At:        is[address.Address](v.At),
		Otherwise: is[address.Otherwise](v.Otherwise),
		Whole:     is[bool](v.Whole),
	}
}

var (
	_ func(export.Found) address.Address = export.Found.Start
)

func _(v *export.Head) export.Head {
	return export.Head{
		Revision: is[int](v.Revision),
		Scenario: is[string](v.Scenario),
		Setup:    is[runjson.Picks](v.Setup),
		Second:   is[runjson.Picks](v.Second),
		Schedule: is[[]string](v.Schedule),
		Digest:   is[string](v.Digest),
		Link:     is[string](v.Link),
		Made:     is[string](v.Made),
	}
}

func _(v *export.Source) export.Source {
	return export.Source{
		At:   is[address.Address](v.At),
		Base: is[string](v.Base),
		Made: is[string](v.Made),
	}
}
