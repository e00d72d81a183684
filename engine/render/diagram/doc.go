// Package diagram renders the drawing of a state as HTML, for pages, walkthroughs and exports.
//
// Begin with [New], which takes the [scene.Scene] that a model declares for one step of a run, and
// [Diagram.Render], which turns it into markup. Replicas become the rows of a table, and all other nodes
// cards. An [Annotator] adds the highlights that need the whole run.
//
// The markup goes with stage.css of package static, which joins the sheets in static/css/stage. It has no inline
// styles and needs no script.
//
// # The parts of a diagram
//
//   - A section is a group of the table's columns that stand side by side. The code calls the first section "the row",
//     because it stands beside each replica's name. The fold has the other columns, which a link below the table opens.
//   - A tile is an entry of a short log, drawn with its number, name and state; see tiles.go.
//   - A slot is the place of one value in a column, such as one entry of a log.
//   - A shelf is a queue in the band along the bottom of a replica's row, such as a double buffer; see shelves.go.
//   - A card is a node that is drawn as a box of its own. A strip is a low, wide card above the others, such as a client.
//   - The gutter is the space left of the table, in which messages run. It goes on beside several strips; see gutter.go.
//   - A head is the text above one slot of a column, such as "3 DeleteBucket". Above the heads stands the
//     column's sign, such as "= same", which docs/reference.md explains. [Signs] is something else: a set of legend entries.
//   - A badge is the strong highlight on the one value that shows the failure, its cause or the effect of the patch.
//   - A fault of a node is a class of its box and its rows; see faults.go.
//
// In Compare, an item that differs in the other run has the class "apart". apart.go says what counts as a difference.
//
// # Layouts
//
// chooseLayout picks one layout for a diagram, and the layout's name becomes a CSS class of the diagram:
//
//	slim, broad    Run and tasks; gridded is the variant of slim for nodes with more than three buttons
//	bare           a diagram without buttons, as on a saved page or in a reader's note
//	narrated       a chapter of a walkthrough; lone is its variant for a single replica
//	paired, flat   Compare
//	compact        a small picture
//	tiered         all nodes are cards
//
// chooseRow then selects the columns of the row, and finishRow spends any room that is left on tiles and on a line
// for the signs.
//
// # Sizes
//
// The server does not know the size of the window. It plans sizes in em, and passes them as attributes such as
// data-width="17", for which the bundler of package static generates rules. The style sheet derives the font size
// from them, and stacks the columns if they would get too narrow. TestSheetsHaveThePlannedSizes
// compares the sizes that both sides need.
//
// The height of a row is --row-height in the layout's block of layouts.css. The same sheet has the values for low
// windows, tablets and phones, and derives the height of each cell. Only list.css sets another value, where buttons
// stand in a list.
//
// A page sizes its diagram with variables such as --room and --stage-text. Rules for the parts of the diagram belong
// in static/css/stage.
package diagram
