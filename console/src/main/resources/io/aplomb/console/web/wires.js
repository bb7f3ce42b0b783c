// Draws the lines between the diagram's cards, based on their rendered positions.

const NAMESPACE = 'http://www.w3.org/2000/svg';

let currentWires = [];
let observed = null;
const resized = new ResizeObserver(() => observed?.isConnected && layOut(observed, currentWires));

/** Draws lines [from, to, how] between elements named by data-wire. */
export function drawWires(flow, wires) {
  if (!flow) return;
  currentWires = wires;
  if (observed !== flow) {
    resized.disconnect();
    resized.observe(flow);
    observed = flow;
  }
  layOut(flow, wires);
}

function layOut(flow, wires) {
  const canvas = flow.querySelector('.wires');
  const origin = flow.getBoundingClientRect();
  const boxes = new Map();
  for (const element of flow.querySelectorAll('[data-wire]')) {
    const box = element.getBoundingClientRect();
    if (element.checkVisibility()) boxes.set(element.dataset.wire, {left: box.left - origin.left, right: box.right - origin.left, middle: box.top - origin.top + Math.min(box.height / 2, 22)});
  }
  const lines = wires.flatMap(([from, to, how]) => {
    const a = boxes.get(from);
    const b = boxes.get(to);
    // On a narrow screen the cards are stacked without lines; their text gives the same information.
    return a && b && b.left > a.right ? [{a, b, how}] : [];
  });
  const drawn = lines.map(({a, b, how}) => how + path(a, b)).join('|');
  if (canvas.dataset.drawn === drawn) return;
  canvas.dataset.drawn = drawn;
  canvas.replaceChildren(...lines.flatMap(({a, b, how}) => how === 'broken'
    ? [shape('path', {class: how, d: path(a, b)}), cross((a.right + b.left) / 2, (a.middle + b.middle) / 2)]
    : [shape('path', {class: how, d: path(a, b)})]));
}

function path(a, b) {
  const half = Math.round((b.left - a.right) / 2);
  const [x, y, toX, toY] = [a.right, a.middle, b.left, b.middle].map(Math.round);
  return `M${x} ${y}C${x + half} ${y} ${toX - half} ${toY} ${toX} ${toY}`;
}

function cross(x, y) {
  return shape('path', {class: 'cross', d: `M${x - 5} ${y - 5}l10 10m0-10-10 10`});
}

function shape(name, attributes) {
  const element = document.createElementNS(NAMESPACE, name);
  Object.entries(attributes).forEach(([key, value]) => element.setAttribute(key, value));
  return element;
}
