// Line-based diff that finds a shortest edit script (Myers, 1986).

const CONTEXT = 3;
const MAX_EDITS = 2_000; // beyond this, the texts differ so much that listing both is as useful

/** Returns the changed lines with context, as [{how: ' ', '-' or '+', text, line}]; null marks omitted lines. */
export function difference(before, after) {
  const a = before.split('\n');
  const b = after.split('\n');
  let start = 0;
  while (start < a.length && start < b.length && a[start] === b[start]) start += 1;
  let end = 0;
  while (end < a.length - start && end < b.length - start && a.at(-1 - end) === b.at(-1 - end)) end += 1;
  const middle = shortest(a.slice(start, a.length - end), b.slice(start, b.length - end));
  const same = text => ({how: ' ', text});
  return withContext(numbered([...a.slice(0, start).map(same), ...middle, ...a.slice(a.length - end).map(same)]));
}

function shortest(a, b) {
  const trace = [];
  let reached = new Map([[1, 0]]);
  for (let steps = 0; steps <= Math.min(a.length + b.length, MAX_EDITS); steps += 1) {
    trace.push(new Map(reached));
    for (let k = -steps; k <= steps; k += 2) {
      const down = k === -steps || (k !== steps && reached.get(k - 1) < reached.get(k + 1));
      let x = down ? reached.get(k + 1) : reached.get(k - 1) + 1;
      while (x < a.length && x - k < b.length && a[x] === b[x - k]) x += 1;
      reached.set(k, x);
      if (x >= a.length && x - k >= b.length) return backtrack(a, b, trace);
    }
  }
  return [...a.map(text => ({how: '-', text})), ...b.map(text => ({how: '+', text}))];
}

function backtrack(a, b, trace) {
  const lines = [];
  let x = a.length;
  let y = b.length;
  for (let steps = trace.length - 1; steps >= 0; steps -= 1) {
    const reached = trace[steps];
    const k = x - y;
    const down = k === -steps || (k !== steps && reached.get(k - 1) < reached.get(k + 1));
    const fromX = steps === 0 ? 0 : reached.get(down ? k + 1 : k - 1);
    const fromY = steps === 0 ? 0 : fromX - (down ? k + 1 : k - 1);
    while (x > fromX && y > fromY) {
      lines.push({how: ' ', text: a[x - 1]});
      x -= 1;
      y -= 1;
    }
    if (steps > 0) lines.push(down ? {how: '+', text: b[y - 1]} : {how: '-', text: a[x - 1]});
    x = fromX;
    y = fromY;
  }
  return lines.reverse();
}

/** Adds line numbers: the old one for removed lines, the new one for all others. */
function numbered(lines) {
  let before = 0;
  let after = 0;
  return lines.map(line => {
    if (line.how !== '+') before += 1;
    if (line.how !== '-') after += 1;
    return {...line, line: line.how === '-' ? before : after};
  });
}

function withContext(lines) {
  const near = new Set();
  lines.forEach((line, index) => {
    if (line.how === ' ') return;
    for (let at = index - CONTEXT; at <= index + CONTEXT; at += 1) near.add(at);
  });
  const shown = [];
  lines.forEach((line, index) => {
    if (near.has(index)) shown.push(line);
    else if (shown.length > 0 && shown.at(-1) !== null) shown.push(null);
  });
  if (shown.at(-1) === null) shown.pop();
  return shown;
}
