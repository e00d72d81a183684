package cluster

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/scene"
	"interleave/scenarios/kit"
)

// Card collects what the page shows of one component. Each call adds a place to the diagram, and a cell. A cell is a
// named value, such as "n1/cache", that properties, stories and the terminal can refer to. Make the same calls in
// every state of a setup.
//
// While a property is violated, the cells after the "@" in its reason are marked as the failure.
type Card struct {
	node   scene.Node
	places []*Place
	own    []engine.Cell  // with the keys "component/key"
	tables []engine.Table // with the keys "component/key/position"
	blamed []blame

	isDrawn bool // the card is for the diagram; otherwise only its cells are needed
}

type blame struct{ property, key string }

// Collection is a [List] or a [Set].
type Collection interface {
	texts() []string
	pageTexts() []string
	capacity() int
	counts() []int
}

// Role shows a word beside the component's name, such as "FOLLOWER". It stands out if leads is true.
// Its cell is "role".
func (c *Card) Role(role string, leads bool) {
	c.addCell("role", "role", role)
	c.node.Role = role
	c.node.Leads = leads
}

// Value shows one value beside its title. A bool is "yes" or "no". Pages show a struct without a
// String method with the names of its fields.
func (c *Card) Value(key, title string, value any) *Place {
	cells := c.addCell(key, title, value)
	text := c.own[len(c.own)-1].Value
	if _, isBool := value.(bool); c.isDrawn && !isBool {
		text = pageText(value)
	}
	return c.addPlace(scene.ValuePlace(title, scene.Item{Text: text, Cells: cells}), value)
}

// Slots shows a list or a set as a row of boxes, as many as it has room for. Each box is a cell,
// from "key/0" on. An item is shown by its String method, and an ending in parentheses becomes its
// second line: "m1 (epoch 0)". An item slides to the place that has the same text in the next step.
func (c *Card) Slots(key, title string, items Collection, look scene.Look) *Place {
	place := scene.Place{Title: title}
	table := engine.Table{Key: key, Title: title}
	texts := items.texts()
	shown := texts
	if c.isDrawn {
		shown = items.pageTexts()
	}
	for i := range items.capacity() {
		item := scene.Item{Text: engine.Empty, Look: scene.Absent}
		value := engine.Empty
		if i < len(texts) {
			value = texts[i]
			item.Look = look
			item.Text, item.Sub = splitDetail(shown[i])
			c.assignItemID(&item, value, place.Items)
		}
		item.Cells = []string{fmt.Sprint(c.node.Key, "/", key, "/", i)}
		place.Items = append(place.Items, item)
		table.Cells = append(table.Cells, kit.Cell(fmt.Sprint(i), fmt.Sprint(lowerFirst(title), " ", i), value))
	}
	c.tables = append(c.tables, table)
	return c.addPlace(place, items)
}

// joinDetail returns both lines of an item as one text: "m1 (epoch 0)".
func joinDetail(item scene.Item) string {
	if item.Sub == "" {
		return item.Text
	}
	return item.Text + " (" + item.Sub + ")"
}

// Blame marks a cell of this component as the cause, for as long as a property is violated. Call it only
// in the states in which the cell is to blame.
func (c *Card) Blame(property, key string) { c.blamed = append(c.blamed, blame{property, key}) }

// assignItemID derives the ID of an item from its text. If an earlier item of the card has the same text, the
// new item gets another ID, and slides out of the earlier item.
func (c *Card) assignItemID(item *scene.Item, text string, row []scene.Item) {
	earlier := slices.Clone(row)
	for _, p := range c.places {
		earlier = append(earlier, p.place.Items...)
	}
	item.ID = c.node.Key + "/" + text
	for slices.ContainsFunc(earlier, func(other scene.Item) bool { return other.ID == item.ID }) {
		item.From = item.ID
		item.ID += "'"
	}
}

func (c *Card) addCell(key, title string, value any) []string {
	c.own = append(c.own, kit.Cell(key, lowerFirst(title), value))
	return []string{c.node.Key + "/" + key}
}

func (c *Card) addPlace(place scene.Place, value any) *Place {
	place.Essential = true
	c.places = append(c.places, &Place{card: c, place: place, value: value})
	return c.places[len(c.places)-1]
}

// lowerFirst turns a title into the label of a cell. An abbreviation stays as it is.
func lowerFirst(title string) string {
	if len(title) < 2 || title[0] > 'Z' || title[1] < 'a' {
		return title
	}
	return strings.ToLower(title[:1]) + title[1:]
}

// Place is a part of a [Card]. Its methods return it, so that they can be chained.
type Place struct {
	card  *Card
	place scene.Place
	value any  // what it shows
	isLog bool // it comes from [Card.Log]
}

// Mark draws a labelled pointer after the first n slots, such as the applied index of a log. It also adds a cell
// with the given key.
func (p *Place) Mark(key, label string, n int8) *Place {
	p.place.Marks = append(p.place.Marks, scene.Mark{Label: fmt.Sprint(label, " ", n), Through: int(n), Cells: p.card.addCell(key, label, n)})
	return p
}

// Term names the glossary entry that explains the place's last mark. If the place has no mark yet, the entry
// explains its title.
func (p *Place) Term(name string) *Place {
	if n := len(p.place.Marks); n > 0 {
		p.place.Marks[n-1].Term = name
	} else {
		p.place.Term = name
	}
	return p
}

// Numbered writes a heading above each slot, made of word and the slot's position, such as "offset 0".
func (p *Place) Numbered(word string) *Place {
	for i := range p.place.Items {
		p.place.Heads = append(p.place.Heads, fmt.Sprint(word, " ", i))
	}
	return p
}

// Holds says what data the place holds, so that pages can tell lag from divergence. It is not what turns the
// comparison on. If the model compares its replicas, a place without Holds is compared too, unless it is
// [Place.Minor]. Pages then say only whether the replicas are the same in it or differ.
//
// If data has no Content, the texts of the place's items are used. For [scene.Counters] without Counts, the
// numbers in the place's value are used. The place, or an index in data.Progress, counts as volatile if
// [Spec.Survives] wipes it in a sample of runs.
func (p *Place) Holds(data scene.Data) *Place {
	if data.Content == nil && data.Kind != scene.Counters {
		data.Content = scene.Contents(p.place.Items)
	}
	if data.Counts == nil && data.Kind == scene.Counters {
		data.Counts = countsOf(reflect.ValueOf(p.value))
		if items, ok := p.value.(Collection); ok {
			data.Counts = items.counts()
		}
	}
	data.Progress = slices.Clone(data.Progress) // markWiped changes it
	p.place.Data = &data
	return p
}

// Hint adds a few words to the place. Where they appear depends on how the node is drawn.
//
// In the table of replicas, the hint of a value is the second line of its box. The hint of slots stands beside
// the column's title while all replicas have the same hint as at the start. Otherwise each replica shows its
// own hint with its slots.
//
// On a node outside that table, the hint follows a value, or stands beside the title of slots.
func (p *Place) Hint(words string) *Place {
	p.place.Hint = words
	return p
}

// Span narrows the place to some of the node's [scene.Columns], so that the next one fits beside it.
func (p *Place) Span(columns int) *Place {
	p.place.Span = columns
	return p
}

// Minor marks the place as less important. The replicas are not compared in it, unless it has [Place.Holds].
//
// In the table of replicas, the place stays in the row beside the nodes if all places fit there. Otherwise it
// moves to the fold below the row, unless it is the first place, shows the failure, has Holds, or is joined by
// [Place.Flows] to a place that stays.
//
// Compare has no fold. It shows the place only if the runs first differ in it, and the row has room. A small screen
// and the start page may leave it out, and the share picture may still have it.
func (p *Place) Minor() *Place {
	p.place.Essential = false
	return p
}

// Flows draws an arrow to the place on its right.
func (p *Place) Flows() *Place {
	p.place.Flows = true
	return p
}

// drawNode returns the node, with its cells marked as the failure or as its cause. A cell that is both is marked
// as the failure.
func (c *Card) drawNode(context scene.Context, failed []string) scene.Node {
	var causes []string
	for _, b := range c.blamed {
		if !slices.ContainsFunc(c.places, func(p *Place) bool { return slices.Contains(p.place.AllCells(), c.node.Key+"/"+b.key) }) {
			panic(fmt.Sprintf("Blame names the cell %q, and %s shows none: it is one of %s", b.key, c.node.Key, c.joinCellKeys()))
		}
		if context.IsBroken(b.property) {
			causes = append(causes, c.node.Key+"/"+b.key)
		}
	}
	flag := func(cells []string) scene.Flag {
		if len(cells) > 0 && slices.Contains(failed, cells[0]) {
			return scene.Harm
		}
		return scene.Cause.If(len(cells) > 0 && slices.Contains(causes, cells[0]))
	}
	for _, p := range c.places {
		p.markCommitted()
		for i, item := range p.place.Items {
			p.place.Items[i].Flag = flag(item.Cells)
		}
		for i, mark := range p.place.Marks {
			p.place.Marks[i].Flag = flag(mark.Cells)
		}
		if c.node.Size == scene.Outside && p.place.Shape != scene.Value {
			c.node.Places = append(c.node.Places, slotsAsValue(p.place))
		} else {
			c.node.Places = append(c.node.Places, p.place)
		}
	}
	return c.node
}

// slotsAsValue joins slots and their marks into one value. The components outside the cluster are drawn in a narrow
// strip, which has no room for boxes.
func slotsAsValue(slots scene.Place) scene.Place {
	all := scene.Item{Cells: slots.AllCells()}
	var texts []string
	add := func(text string, flag scene.Flag) {
		if text != "" {
			texts = append(texts, text)
		}
		if all.Flag != scene.Harm {
			all.Flag = cmp.Or(flag, all.Flag)
		}
	}
	for _, item := range slots.Items {
		add(kit.Only(item.Look != scene.Absent, joinDetail(item)), item.Flag)
	}
	texts = []string{cmp.Or(strings.Join(texts, ", "), engine.Empty)}
	for _, mark := range slots.Marks {
		add(mark.Label, mark.Flag)
	}
	all.Text = strings.Join(texts, "; ")
	place := scene.ValuePlace(slots.Title, all)
	place.Term = slots.Term
	place.Hint = slots.Hint
	place.Essential = slots.Essential
	return place
}

func (c *Card) joinCellKeys() string {
	var keys []string
	for _, p := range c.places {
		for _, key := range p.place.AllCells() {
			keys = append(keys, strings.TrimPrefix(key, c.node.Key+"/"))
		}
	}
	return strings.Join(slices.Compact(keys), ", ")
}
