// Time series plots with uPlot, which is loaded on first use.

import {html} from './lib/lit-html.js';
import {language, t} from './messages.js';

const HEIGHT = 150;
const DASHES = [[], [7, 3], [2, 3], [9, 3, 2, 3], [1, 5], [14, 4]]; // keeps lines distinguishable without colour
const COLOURS = ['--accent', '--failing', '--aside', '--up', '--down', '--faint'];

let library = null;

/**
 * Renders lines [{name, values}] over time, with a text alternative for screen readers.
 * The options are marksMs, the times of events, and select, which receives the period over which the user has dragged.
 */
export function plot(title, atMs, lines, format, options = {}) {
  const last = lines.map(line => `${line.name} ${format(line.values.findLast(value => value !== null) ?? 0)}`).join(', ');
  return html`<figure><figcaption>${title}</figcaption>
    <aplomb-plot role="img" aria-label=${`${title}: ${last}`} .plotted=${{atMs, lines, format, ...options}}></aplomb-plot></figure>`;
}

class Plot extends HTMLElement {
  #plotted = null;
  #chart = null;
  #drawn = null;
  #resized = new ResizeObserver(() => this.#chart?.setSize({width: this.clientWidth, height: HEIGHT}));
  #recolour = () => this.#createChart();

  set plotted(plotted) {
    const sameTimes = this.#plotted?.atMs === plotted.atMs;
    const names = plotted.lines.map(line => line.name).join('\n');
    const sameNames = this.#drawn === names + language;
    this.#plotted = plotted;
    if (sameTimes && sameNames) return;
    if (this.#chart && sameNames) {
      this.#chart.setData(this.#data());
      this.#showLatestValues();
    } else if (this.isConnected) this.#createChart();
  }

  connectedCallback() {
    this.#resized.observe(this);
    addEventListener('themechange', this.#recolour);
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', this.#recolour);
    this.#createChart();
  }

  disconnectedCallback() {
    this.#resized.disconnect();
    removeEventListener('themechange', this.#recolour);
    matchMedia('(prefers-color-scheme: dark)').removeEventListener('change', this.#recolour);
    this.#chart?.destroy();
    this.#chart = null;
  }

  /** Shows the latest values in the legend while the pointer is not over the plot. */
  #showLatestValues() {
    // Wait a frame, because a pending uPlot redraw would reset the legend.
    requestAnimationFrame(() => this.#chart?.setLegend({idx: this.#plotted.atMs.length - 1}));
  }

  #drawMarks(chart, colour) {
    const {left, top, width, height} = chart.bbox;
    chart.ctx.fillStyle = colour;
    for (const ms of this.#plotted.marksMs ?? []) {
      chart.ctx.fillRect(Math.min(Math.max(left, chart.valToPos(ms / 1000, 'x', true)), left + width), top, 1, height);
    }
  }

  #select(chart) {
    const {left, width} = chart.select;
    if (width === 0 || !this.#plotted.select) return;
    chart.setSelect({width: 0, height: 0}, false);
    this.#plotted.select(chart.posToVal(left, 'x') * 1000, chart.posToVal(left + width, 'x') * 1000);
  }

  #data() {
    return [this.#plotted.atMs.map(ms => ms / 1000), ...this.#plotted.lines.map(line => line.values)];
  }

  async #createChart() {
    library ??= load();
    const UPlot = await library;
    if (!this.isConnected || this.#plotted === null) return;
    this.#chart?.destroy();
    this.#drawn = this.#plotted.lines.map(line => line.name).join('\n') + language;
    this.#chart = new UPlot(this.#options(UPlot), this.#data(), this);
    this.#chart.over.addEventListener('mouseleave', () => this.#showLatestValues());
    this.#showLatestValues();
  }

  #options(UPlot) {
    // Canvas does not support CSS custom properties, so resolve them through an element's computed colour.
    const probe = this.appendChild(document.createElement('i'));
    const colour = name => {
      probe.style.color = `var(${name})`;
      return getComputedStyle(probe).color;
    };
    const {format, lines} = this.#plotted;
    const axis = {stroke: colour('--faint'), grid: {stroke: colour('--line'), width: 1}, ticks: {show: false}, font: '12px system-ui'};
    const clock = {hour: '2-digit', minute: '2-digit', hourCycle: 'h23'};
    const date = {day: 'numeric', month: 'short'};
    const [hour, day, both] = [clock, date, {...date, ...clock}].map(fields => new Intl.DateTimeFormat(language, fields));
    const markColour = colour('--faint');
    const options = {
      width: this.clientWidth,
      height: HEIGHT,
      cursor: {y: false, points: {size: 6}, sync: {key: 'hour', filters: {pub: type => type === 'mousemove' || type === 'mouseleave'}}, drag: {setScale: !this.#plotted.select}},
      hooks: {drawAxes: [chart => this.#drawMarks(chart, markColour)], setSelect: [chart => this.#select(chart)]},
      scales: {y: {range: (_, low, high) => [0, Math.max(1, high * 1.08)]}},
      axes: [
        {...axis, grid: {show: false}, values: (_, times) => times.map(time => (new Date(time * 1000).toTimeString().startsWith('00:00') ? day : hour).format(time * 1000)), size: 26, space: 70},
        {...axis, values: (_, values) => values.map(value => format(value)), size: 58, space: 34},
      ],
      series: [
        {label: t('time'), value: (_, time) => (time === null ? '' : (this.#plotted.select ? both : hour).format(time * 1000))},
        ...lines.map((line, index) => ({
          label: line.name, stroke: colour(COLOURS[index % COLOURS.length]), dash: DASHES[index % DASHES.length], width: 1.75,
          points: {show: false, size: 4, filter: isolated},
          value: (_, value) => (value === null ? '' : format(value)),
        })),
      ],
      legend: {live: true, markers: {width: 2}},
    };
    probe.remove();
    return options;
  }
}

/** Returns the points that have no neighbour, which a line does not show. */
function isolated(chart, series) {
  const values = chart.data[series];
  const alone = [...values.keys()].filter(i => values[i] !== null && (values[i - 1] ?? null) === null && (values[i + 1] ?? null) === null);
  return alone.length > 0 ? alone : null;
}

async function load() {
  const style = document.createElement('link');
  style.rel = 'stylesheet';
  style.href = 'lib/uPlot.min.css';
  document.head.append(style);
  return (await import('./lib/uPlot.esm.js')).default;
}

customElements.define('aplomb-plot', Plot);
