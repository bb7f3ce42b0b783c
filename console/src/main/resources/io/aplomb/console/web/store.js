// The application state. Every change schedules a full redraw, at most once per frame.

export const state = {
  session: undefined, // {name, role}; null if logged out; undefined until known
  snapshot: null, // the latest platform snapshot
  link: 'connecting', // or 'live', 'lost'
  lostSinceMs: 0,
  page: 'platform',
  rest: [], // the remaining segments of the URL fragment: #/configuration/lb1/haproxy.cfg
  incidents: null, // newest first; null until loaded
};

let draw = () => {};
let scheduled = false;

/** Sets the function that renders the page. */
export function setRenderer(renderer) {
  draw = renderer;
}

/** Schedules a redraw. A hidden page gets no frames and is drawn when it becomes visible. */
export function redraw() {
  if (scheduled) return;
  scheduled = true;
  requestAnimationFrame(() => {
    scheduled = false;
    draw();
  });
}

/** Updates the state and schedules a redraw. */
export function change(members) {
  Object.assign(state, members);
  redraw();
}

/** Returns whether a page should load its data again, and notes that it does. Each snapshot draws the page, and so asks. */
export function isDue(view, intervalMs) {
  const due = performance.now() - (view.loadedMs ?? -Infinity) > intervalMs;
  if (due) view.loadedMs = performance.now();
  return due;
}

/** Returns whether a platform file describes the cluster. */
export function isPlatform() {
  return Boolean(state.snapshot.cluster?.service);
}

/** Returns whether the user has at least the given role. */
export function may(role) {
  const order = ['viewer', 'operator', 'admin'];
  return order.indexOf((state.session?.role ?? '').toLowerCase()) >= order.indexOf(role);
}
