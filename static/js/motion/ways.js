// Finds the way between two boxes of a diagram. A way has only horizontal and vertical pieces, and goes
// around words, cells, brackets, buttons and other nodes where it can. All coordinates are those of the window.

/**
 * @typedef {{x: number, y: number}} Point
 * @typedef {{left: number, top: number, right: number, bottom: number}} Box
 *
 * @typedef {object} Terrain What a way has to respect.
 * @property {Box} frame it should stay inside this
 * @property {Box[]} barriers buttons, and the cells of other nodes
 * @property {Box[]} cells the cells of its own nodes, except for its two ends
 * @property {Box[]} words
 * @property {Box[]} brackets
 *
 * @typedef {object} Exit A short line by which a way leaves a box, or enters it.
 * @property {Point} port on the edge of the box
 * @property {Point} lane in the gap beside the box
 */

const clearance = 4; // pixels between a box and a way that passes it
const headSize = 4; // pixels by which the dot and the head of an arrow reach beyond its ends
const endDepth = 3; // pixels by which a way reaches into its ends, so that its dot and its head lie on them

// The penalty for each flaw of a way, in pixels of extra length. The way with the lowest total wins.
const costs = {
  barrier: 100000,
  outside: 10000,
  word: 3000,
  cell: 2000,
  bracket: 1000,
  graze: 500,
  corner: 60,
  bend: 60,
  nearWord: 30,
};

/** @type {(a: Box, b: Box) => boolean} */
export const overlaps = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

/** @type {(box: Box, x: number, y?: number) => Box} */
export const growBox = (box, x, y = x) => ({
  left: box.left - x,
  top: box.top - y,
  right: box.right + x,
  bottom: box.bottom + y,
});

/** @type {(point: Point) => Box} */
export const boxAt = ({ x, y }) => ({ left: x, top: y, right: x, bottom: y });

/** Returns the smallest box that holds all the boxes. @type {(boxes: Box[]) => Box} */
export const boundingBox = (boxes) => ({
  left: Math.min(...boxes.map((box) => box.left)),
  top: Math.min(...boxes.map((box) => box.top)),
  right: Math.max(...boxes.map((box) => box.right)),
  bottom: Math.max(...boxes.map((box) => box.bottom)),
});

/** Returns the box that has two points as opposite corners. @type {(a: Point, b: Point) => Box} */
const boxBetween = (a, b) => ({
  left: Math.min(a.x, b.x),
  top: Math.min(a.y, b.y),
  right: Math.max(a.x, b.x),
  bottom: Math.max(a.y, b.y),
});

/** Returns the straight pieces of a way, as boxes without thickness. @type {(way: Point[]) => Box[]} */
const piecesOf = (way) => way.slice(1).map((point, i) => boxBetween(way[i], point));

/** @type {(way: Point[]) => number} */
export const lengthOf = (way) =>
  piecesOf(way).reduce((sum, piece) => sum + piece.right - piece.left + piece.bottom - piece.top, 0);

/** Returns the point of a box that is nearest to a point. @type {(point: Point, box: Box) => Point} */
export const nearestPointIn = ({ x, y }, box) => ({
  x: Math.max(box.left, Math.min(x, box.right)),
  y: Math.max(box.top, Math.min(y, box.bottom)),
});

/** Swaps the axes, so that one function serves for rows and for columns. @type {(box: Box) => Box} */
const transposeBox = (box) => ({ left: box.top, top: box.left, right: box.bottom, bottom: box.right });

/** @type {(point: Point) => Point} */
const transposePoint = ({ x, y }) => ({ x: y, y: x });

/** @type {(box: Box) => number} */
const centreXOf = (box) => (box.left + box.right) / 2;

/**
 * Returns the horizontal lines between two neighbours. They run near the edges, where cells have no text.
 * @param {Box} from
 * @param {Box} to
 * @returns {Point[][]}
 */
function straightWays(from, to) {
  const top = Math.max(from.top, to.top);
  const bottom = Math.min(from.bottom, to.bottom);
  if (bottom - top < 2 * clearance || overlaps(growBox(from, -1), to)) return [];
  const inset = Math.min(12, (bottom - top) / 5);
  const reach = (/** @type {Box} */ box) => Math.min(40, (box.right - box.left) / 2);
  const [start, end] =
    from.left < to.left
      ? [from.right - reach(from), to.left + reach(to)]
      : [from.left + reach(from), to.right - reach(to)];
  const heights = [bottom - inset, bottom - clearance, bottom - 1, top + inset, top + clearance];
  return heights.map((y) => [
    { x: start, y },
    { x: end, y },
  ]);
}

/**
 * Returns the exits at the top and at the bottom of a box. Where a neighbour is near, the lane is the middle of the
 * gap.
 * @param {Box} box
 * @param {Box[]} obstacles
 * @returns {Exit[]}
 */
function verticalExits(box, obstacles) {
  const inset = Math.min(2 * clearance, (box.right - box.left) / 8); // the words of a low cell come near its edges
  const neighbours = obstacles.filter((other) => other.left < box.right && box.left < other.right);
  const halfOf = (/** @type {number[]} */ gaps) =>
    Math.min(clearance, ...gaps.filter((gap) => gap >= 0).map((gap) => gap / 2));
  const above = box.top - halfOf(neighbours.map((other) => box.top - other.bottom));
  const below = box.bottom + halfOf(neighbours.map((other) => other.top - box.bottom));
  return [centreXOf(box), box.right - inset, box.left + inset].flatMap((x) => [
    { port: { x, y: box.top }, lane: { x, y: above } },
    { port: { x, y: box.bottom }, lane: { x, y: below } },
  ]);
}

/** Returns the exits on all sides of a box. @type {(box: Box, obstacles: Box[]) => Exit[]} */
function exitsOf(box, obstacles) {
  const sideways = verticalExits(transposeBox(box), obstacles.map(transposeBox));
  return [
    ...verticalExits(box, obstacles),
    ...sideways.map(({ port, lane }) => ({ port: transposePoint(port), lane: transposePoint(lane) })),
  ];
}

/** @type {(a: Point, b: Point, c: Point) => boolean} */
const isInLine = (a, b, c) => (a.x === b.x && b.x === c.x) || (a.y === b.y && b.y === c.y);

/** Returns a way without the points at which it does not turn. @type {(way: Point[]) => Point[]} */
function dropStraightPoints(way) {
  /** @type {Point[]} */
  const corners = [];
  for (const point of way) {
    if (corners.length >= 2 && isInLine(corners[corners.length - 2], corners[corners.length - 1], point)) corners.pop();
    corners.push(point);
  }
  return corners;
}

/**
 * Returns the ways that leave one box, run through the gaps or along the frame, and enter the other box.
 * @param {Box} from
 * @param {Box} to
 * @param {Terrain} terrain
 * @returns {Point[][]}
 */
function bentWays(from, to, { frame, barriers, cells, words }) {
  const obstacles = [from, to, ...barriers, ...cells, ...words];
  const starts = exitsOf(from, obstacles);
  const ends = exitsOf(to, obstacles);
  const between = starts.flatMap((start) =>
    ends.flatMap((end) => {
      const levels = [start.lane.y, end.lane.y, frame.top + 1, frame.bottom - 1];
      const sides = [frame.left + 1, frame.right - 1];
      const middles = [
        ...levels.map((y) => [
          { x: start.lane.x, y },
          { x: end.lane.x, y },
        ]),
        ...sides.map((x) => [
          { x, y: start.lane.y },
          { x, y: end.lane.y },
        ]),
      ];
      return middles.map((middle) => [start.port, start.lane, ...middle, end.lane, end.port]);
    }),
  );
  // A long edge, such as that of a node's box, meets the lane of the other end wherever that lane is.
  const facing = (/** @type {Exit[]} */ exits, /** @type {Box} */ box) =>
    exits
      .map(({ port, lane }) => [port, lane, nearestPointIn(lane, box)])
      .filter(([, lane, edge]) => lane.x === edge.x || lane.y === edge.y);
  return [...between, ...facing(starts, to), ...facing(ends, from).map((way) => way.reverse())].map(dropStraightPoints);
}

/**
 * Returns where the dot or the head goes at the last point of a way: a little inside the box at which the way ends.
 * If words or buttons are there, it goes on the edge, or else just before it.
 * @param {Point[]} way
 * @param {Box} box
 * @param {Terrain} terrain
 */
function placeEnd(way, box, { barriers, words }) {
  const [before, end] = way.slice(-2);
  const movedOn = (/** @type {number} */ distance) => ({
    x: end.x + distance * Math.sign(end.x - before.x),
    y: end.y + distance * Math.sign(end.y - before.y),
  });
  const choices = [nearestPointIn(movedOn(endDepth), box), end];
  if (lengthOf([before, end]) > endDepth) choices.push(movedOn(-endDepth));
  const isFree = (/** @type {Point} */ point) => {
    const knob = growBox(boxAt(point), headSize);
    return ![barriers, words].some((boxes) => boxes.some((other) => overlaps(other, knob)));
  };
  return choices.find(isFree) ?? end;
}

/**
 * Reports whether a way touches one of the boxes.
 * @param {Point[]} way
 * @param {Box[]} boxes
 */
export const crosses = (way, boxes) => piecesOf(way).some((piece) => boxes.some((box) => overlaps(piece, box)));

/** Returns what a way costs for all that it touches. @type {(way: Point[], terrain: Terrain) => number} */
function collisionCostOf(way, { frame, barriers, cells, words, brackets }) {
  const ends = [way[0], way[way.length - 1]].map((end) => growBox(boxAt(end), headSize));
  const ink = [...piecesOf(way).map((piece) => growBox(piece, 0.5)), ...ends];
  const countWithin = (/** @type {Box[]} */ boxes, /** @type {number} */ distance) => {
    const parts = ink.map((part) => growBox(part, distance));
    return boxes.filter((box) => parts.some((part) => overlaps(part, box))).length;
  };
  let cost = countWithin(words, 0.5) * costs.word;
  cost += countWithin(words, clearance / 2) * costs.nearWord; // it would look underlined
  cost += (countWithin(cells, 0) + countWithin(barriers, 0)) * costs.cell;
  cost += countWithin(brackets, 0) * costs.bracket;
  if (crosses(way, barriers)) cost += costs.barrier;
  else if (countWithin(barriers, clearance / 2) > 0) cost += costs.graze;
  if (way.some((point) => !overlaps(boxAt(point), frame))) cost += costs.outside;
  return cost;
}

/** Returns the cost of a bent way, apart from what it touches. @type {(way: Point[], from: Box, to: Box) => number} */
function shapeCostOf(way, from, to) {
  // Near a corner, an end could be taken for that of the next cell.
  const isCentred = (/** @type {Point} */ end, /** @type {Box} */ box) =>
    end.x === centreXOf(box) || end.y === centreXOf(transposeBox(box));
  let effort = lengthOf(way) + (way.length - 2) * costs.bend;
  if (!isCentred(way[0], from)) effort += costs.corner;
  if (!isCentred(way[way.length - 1], to)) effort += costs.corner;
  return effort;
}

/**
 * Returns the best way from one box to another. It is empty if one box holds the other.
 * @param {Box} from
 * @param {Box} to
 * @param {Terrain} terrain
 */
export function findWay(from, to, terrain) {
  if (overlaps(growBox(from, -1), growBox(to, -1))) return [];
  let best = { way: /** @type {Point[]} */ ([]), cost: Infinity };
  const consider = (/** @type {Point[]} */ way, /** @type {number} */ effort) => {
    const cost = effort + collisionCostOf(way, terrain);
    if (cost < best.cost) best = { way, cost };
  };
  // Straight lines are equally good, so the first free one wins.
  for (const way of straightWays(from, to)) consider(way, 0);
  for (const way of straightWays(transposeBox(from), transposeBox(to))) consider(way.map(transposePoint), 0);
  if (best.cost === 0) return best.way;

  // There are hundreds of bent ways, and collisions are slow to count. So the short ones come first.
  const bent = bentWays(from, to, terrain).map((way) => ({ way, effort: shapeCostOf(way, from, to) }));
  const insides = [growBox(from, -0.5), growBox(to, -0.5)];
  const solids = [...terrain.cells, ...terrain.barriers, ...terrain.words];
  for (const { way, effort } of bent.sort((a, b) => a.effort - b.effort)) {
    if (effort >= best.cost) break;
    if (way.length < 2 || crosses(way, insides)) continue;
    if (effort + costs.cell >= best.cost && crosses(way, solids)) continue;
    const start = placeEnd([way[1], way[0]], from, terrain);
    consider([start, ...way.slice(1, -1), placeEnd(way, to, terrain)], effort);
  }
  return best.way;
}

/**
 * Returns the pieces of a way without the stretches that lie on words. So a line that finds no free way passes behind
 * them.
 * @param {Point[]} way
 * @param {Box[]} words
 */
export function piecesBetweenWords(way, words) {
  let pieces = piecesOf(way);
  for (const word of words) {
    pieces = pieces.flatMap((piece) => {
      if (!overlaps(piece, word)) return [piece];
      const isLevel = piece.top === piece.bottom;
      const rests = isLevel
        ? [
            { ...piece, right: word.left - 2 },
            { ...piece, left: word.right + 2 },
          ]
        : [
            { ...piece, bottom: word.top - 2 },
            { ...piece, top: word.bottom + 2 },
          ];
      return rests.filter((rest) => rest.left <= rest.right && rest.top <= rest.bottom);
    });
  }
  return pieces;
}
