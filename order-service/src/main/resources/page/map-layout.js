// Where the saga map's nodes and edges are. A node is its centre and an optional width. An edge is its corners, and
// optionally the position and anchor of its label.

export const NODE_WIDTH = 128;
export const NODE_HEIGHT = 72;

const toCancelled = "72,252 72,328";

export const WIDE = {
  size: [840, 492],
  nodes: {
    PLACED: [72, 84], CREDIT: [246, 84], PAYMENT: [420, 84], CONFIRMED: [594, 84], FULFILLED: [768, 84], DELAYED: [507, 190, 160],
    CANCELLED: [72, 364], RELEASE: [420, 310], REFUND: [420, 418], SETTLED: [768, 364],
  },
  edges: {
    "PLACED>CREDIT": ["136,84 182,84"],
    "PLACED>CONFIRMED": ["72,48 72,22 560,22 560,48", 333, 15, "middle"],
    "CREDIT>PAYMENT": ["310,84 356,84"],
    "CREDIT>CONFIRMED": ["246,48 246,22 560,22 560,48"],
    "CREDIT>CANCELLED": [`246,120 246,252 ${toCancelled}`, 238, 194, "end"],
    "PAYMENT>CONFIRMED": ["484,84 530,84"],
    "PAYMENT>DELAYED": ["458,120 458,154"],
    "PAYMENT>CANCELLED": [`390,120 390,252 ${toCancelled}`, 382, 194, "end"],
    "DELAYED>CONFIRMED": ["556,154 556,120"],
    "DELAYED>CANCELLED": [`507,226 507,252 ${toCancelled}`],
    "CONFIRMED>CONFIRMED": ["604,48 604,22 636,22 636,48", 644, 30, "start"],
    "CONFIRMED>FULFILLED": ["658,84 704,84"],
    "CONFIRMED>CANCELLED": [`620,120 620,252 ${toCancelled}`, 628, 194, "start"],
    "FULFILLED>FULFILLED": ["796,48 796,22 820,22 820,48", 808, 15, "middle"],
    "FULFILLED>CANCELLED": [`768,120 768,252 ${toCancelled}`, 776, 194, "start"],
    "CANCELLED>RELEASE": ["136,364 246,364 246,310 356,310"],
    "CANCELLED>REFUND": ["136,364 246,364 246,418 356,418"],
    "CANCELLED>SETTLED": ["136,364 704,364", 500, 357, "start"],
    "RELEASE>SETTLED": ["484,310 664,310 664,364 704,364", 500, 303, "start"],
    "REFUND>REFUND": ["404,454 404,480 436,480 436,454", 444, 480, "start"],
    "REFUND>SETTLED": ["484,418 664,418 664,364 704,364", 500, 411, "start"],
  },
};

const downToCancelled = "334,604 234,604";

export const NARROW = {
  size: [344, 892],
  nodes: {
    PLACED: [96, 40], CREDIT: [96, 140], PAYMENT: [96, 240], CONFIRMED: [96, 404], FULFILLED: [96, 508], DELAYED: [236, 322, 150],
    CANCELLED: [170, 604], RELEASE: [72, 722], REFUND: [268, 722], SETTLED: [170, 852],
  },
  edges: {
    "PLACED>CREDIT": ["96,76 96,104"],
    "PLACED>CONFIRMED": ["32,40 8,40 8,404 32,404", 15, 326, "start"],
    "CREDIT>PAYMENT": ["96,176 96,204"],
    "CREDIT>CONFIRMED": ["32,140 8,140 8,404 32,404"],
    "CREDIT>CANCELLED": [`160,140 334,140 ${downToCancelled}`, 172, 133, "start"],
    "PAYMENT>CONFIRMED": ["96,276 96,368"],
    "PAYMENT>DELAYED": ["160,256 236,256 236,286"],
    "PAYMENT>CANCELLED": [`160,226 334,226 ${downToCancelled}`, 172, 219, "start"],
    "DELAYED>CONFIRMED": ["236,358 236,386 160,386"],
    "DELAYED>CANCELLED": [`311,322 334,322 ${downToCancelled}`],
    "CONFIRMED>CONFIRMED": ["122,440 122,462 146,462 146,440", 154, 460, "start"],
    "CONFIRMED>FULFILLED": ["96,440 96,472"],
    "CONFIRMED>CANCELLED": [`160,422 334,422 ${downToCancelled}`, 172, 415, "start"],
    "FULFILLED>FULFILLED": ["48,544 48,566 72,566 72,544", 60, 582, "middle"],
    "FULFILLED>CANCELLED": [`160,508 334,508 ${downToCancelled}`, 172, 501, "start"],
    "CANCELLED>RELEASE": ["170,640 170,660 72,660 72,686"],
    "CANCELLED>REFUND": ["170,640 170,660 268,660 268,686"],
    "CANCELLED>SETTLED": ["170,640 170,816"],
    "RELEASE>SETTLED": ["72,758 72,852 106,852"],
    "REFUND>REFUND": ["224,758 224,780 248,780 248,758", 236, 796, "middle"],
    "REFUND>SETTLED": ["304,758 304,852 234,852"],
  },
};

const RADIUS = 10;

/** Returns an SVG path through corners that are written as "x,y x,y", and rounds them. */
export function roundedPath(corners) {
  const points = corners.split(" ").map((point) => point.split(",").map(Number));
  const towards = ([x, y], [toX, toY]) => `${x + Math.sign(toX - x) * RADIUS} ${y + Math.sign(toY - y) * RADIUS}`;
  return points.map((point, index) => {
    if (index === 0) return `M${point.join(" ")}`;
    if (index === points.length - 1) return `L${point.join(" ")}`;
    return `L${towards(point, points[index - 1])}Q${point.join(" ")} ${towards(point, points[index + 1])}`;
  }).join("");
}
