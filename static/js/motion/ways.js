// Finds the way between two boxes of a diagram. A way has only horizontal and vertical pieces, and goes
// around words, buttons and other nodes where it can. All coordinates are those of the window.

/**
 * @typedef {{x: number, y: number}} Point
 * @typedef {{left: number, top: number, right: number, bottom: number}} Box
 *
 * @typedef {object} Terrain What a way has to respect.
 * @property {Box} frame it should stay inside this
 * @property {Box[]} barriers buttons, and the cells of other nodes
 * @property {Box[]} words
 */

const clearance = 4; // pixels between a box and a way that passes it
const headSize = 4; // pixels by which the dot and the head of an arrow reach beyond its ends
const costs = { barrier: 100000, outside: 10000, word: 1000, graze: 500, nearWord: 30, bend: 60 }; // as pixels of length

/** @type {(a: Box, b: Box) => boolean} */
export const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

/** @type {(box: Box, x: number, y?: number) => Box} */
export const grown = (box, x, y = x) => ({ left: box.left - x, top: box.top - y, right: box.right + x, bottom: box.bottom + y });

/** @type {(point: Point) => Box} */
export const boxAt = ({ x, y }) => ({ left: x, top: y, right: x, bottom: y });

/** Returns the smallest box that holds all the boxes. @type {(boxes: Box[]) => Box} */
export const around = (boxes) => ({
  left: Math.min(...boxes.map((box) => box.left)),
  top: Math.min(...boxes.map((box) => box.top)),
  right: Math.max(...boxes.map((box) => box.right)),
  bottom: Math.max(...boxes.map((box) => box.bottom)),
});

/** Returns the straight pieces of a way, as boxes without thickness. @type {(way: Point[]) => Box[]} */
const piecesOf = (way) => way.slice(1).map((point, i) => around([boxAt(way[i]), boxAt(point)]));

/** @type {(way: Point[]) => number} */
export const lengthOf = (way) => piecesOf(way).reduce((sum, piece) => sum + piece.right - piece.left + piece.bottom - piece.top, 0);

/** Returns the point of a box that is nearest to a point. @type {(point: Point, box: Box) => Point} */
export const nearestIn = ({ x, y }, box) => ({ x: Math.max(box.left, Math.min(x, box.right)), y: Math.max(box.top, Math.min(y, box.bottom)) });

/** Swaps the axes, so that one function serves for rows and for columns. @type {(box: Box) => Box} */
const mirrored = (box) => ({ left: box.top, top: box.left, right: box.bottom, bottom: box.right });

/** @type {(box: Box) => number} */
const middleOf = (box) => (box.left + box.right) / 2;

/**
 * Returns the horizontal lines between two boxes that stand side by side. They run near the edges, where cells have no text.
 * @param {Box} from
 * @param {Box} to
 * @returns {Point[][]}
 */
function straightWays(from, to) {
  const top = Math.max(from.top, to.top), bottom = Math.min(from.bottom, to.bottom);
  if (bottom - top < 2 * clearance || overlap(grown(from, -1), to)) return [];
  const inset = Math.min(12, (bottom - top) / 5);
  const reach = (/** @type {Box} */ box) => Math.min(40, (box.right - box.left) / 2);
  const [start, end] = from.left < to.left ? [from.right - reach(from), to.left + reach(to)] : [from.left + reach(from), to.right - reach(to)];
  const heights = [bottom - inset, bottom - clearance, bottom - 1, top + inset, top + clearance];
  return heights.map((y) => [{ x: start, y }, { x: end, y }]);
}

/**
 * Returns the ways that leave a box upwards or downwards, run along a horizontal line, and enter the other box.
 * @param {Box} from
 * @param {Box} to
 * @param {Box} frame
 * @returns {Point[][]}
 */
function bentWays(from, to, frame) {
  const lines = [from, to].flatMap((box) => [box.bottom + clearance, box.top - clearance]).concat(frame.top + 1, frame.bottom - 1);
  const ports = (/** @type {Box} */ box) => {
    const inset = Math.min(2 * clearance, (box.right - box.left) / 8); // the words of a low cell, as on a phone, come near its edges
    return [middleOf(box), box.right - inset, box.left + inset];
  };
  const isBeside = (/** @type {number} */ y) => [from, to].every((box) => y < box.top || y > box.bottom);
  return lines.filter(isBeside).flatMap((y) =>
    ports(from).flatMap((x1) => ports(to).map((x2) => [nearestIn({ x: x1, y }, from), { x: x1, y }, { x: x2, y }, nearestIn({ x: x2, y }, to)])),
  );
}

/**
 * Reports whether a way touches one of the boxes.
 * @param {Point[]} way
 * @param {Box[]} boxes
 */
export const crosses = (way, boxes) => piecesOf(way).some((piece) => boxes.some((box) => overlap(piece, box)));

/** @type {(way: Point[], terrain: Terrain) => number} */
function costOf(way, { frame, barriers, words }) {
  const ends = [way[0], way[way.length - 1]].map((end) => grown(boxAt(end), headSize));
  const ink = [...piecesOf(way).map((piece) => grown(piece, 1)), ...ends];
  const covered = words.filter((word) => ink.some((part) => overlap(part, word)));
  const near = words.filter((word) => ink.some((part) => overlap(grown(part, clearance / 2), word))); // it would look underlined
  let cost = covered.length * costs.word + near.length * costs.nearWord;
  if (crosses(way, barriers)) cost += costs.barrier;
  else if (barriers.some((barrier) => ink.some((part) => overlap(grown(part, headSize), barrier)))) cost += costs.graze;
  if (way.some((point) => !overlap(boxAt(point), frame))) cost += costs.outside;
  // Straight lines are equally good, so the first free one wins.
  return way.length > 2 ? cost + 2 * costs.bend + lengthOf(way) : cost;
}

/**
 * Returns the best way from one box to another. It is empty if one box holds the other.
 * @param {Box} from
 * @param {Box} to
 * @param {Terrain} terrain
 */
export function findWay(from, to, terrain) {
  const mirror = (/** @type {Point[]} */ way) => way.map(({ x, y }) => ({ x: y, y: x }));
  const candidates = [
    ...straightWays(from, to),
    ...straightWays(mirrored(from), mirrored(to)).map(mirror),
    ...bentWays(from, to, terrain.frame),
    ...bentWays(mirrored(from), mirrored(to), mirrored(terrain.frame)).map(mirror),
  ];
  let best = { way: /** @type {Point[]} */ ([]), cost: Infinity };
  if (overlap(grown(from, -1), grown(to, -1))) return best.way;
  for (const way of candidates) {
    const cost = costOf(way, terrain);
    if (cost < best.cost) best = { way, cost };
    if (cost === 0) break;
  }
  return best.way;
}

/**
 * Returns the pieces of a way without the stretches that lie on words. So a line that finds no free way passes behind them.
 * @param {Point[]} way
 * @param {Box[]} words
 */
export function piecesBetweenWords(way, words) {
  let pieces = piecesOf(way);
  for (const word of words) {
    pieces = pieces.flatMap((piece) => {
      if (!overlap(piece, word)) return [piece];
      const isLevel = piece.top === piece.bottom;
      const rests = isLevel ? [{ ...piece, right: word.left - 2 }, { ...piece, left: word.right + 2 }] : [{ ...piece, bottom: word.top - 2 }, { ...piece, top: word.bottom + 2 }];
      return rests.filter((rest) => rest.left <= rest.right && rest.top <= rest.bottom);
    });
  }
  return pieces;
}
