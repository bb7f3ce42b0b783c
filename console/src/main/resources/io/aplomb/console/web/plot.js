// Time series plots with uPlot, which is loaded on first use.

import {html} from './lib/lit-html.js';
import {language, t} from './messages.js';

const HEIGHT = 150;
const DASHES = [[], [7, 3], [2, 3], [9, 3, 2, 3], [1, 5], [14, 4]]; // keeps lines distinguishable without colour
const COLOURS = ['--accent', '--failing', '--aside', '--up', '--down', '--faint'];

let library = null;

/** Renders lines [{name, values}] over time, with a text alternative for screen readers. */
export function plot(title, atMs, lines, format) {
  const last = lines.map(line => `${line.name} ${format(line.values.findLast(value => value !== null) ?? 0)}`).join(', ');
  return html`<figure><figcaption>${title}</figcaption>
    <aplomb-plot role="img" aria-label=${`${title}: ${last}`} .plotted=${{atMs, lines, format}}></aplomb-plot></figure>`;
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
    const hour = new Intl.DateTimeFormat(language, {hour: '2-digit', minute: '2-digit', hourCycle: 'h23'});
    const options = {
      width: this.clientWidth,
      height: HEIGHT,
      cursor: {y: false, points: {size: 6}, sync: {key: 'hour'}},
      scales: {y: {range: (_, low, high) => [0, Math.max(1, high * 1.08)]}},
      axes: [
        {...axis, grid: {show: false}, values: (_, times) => times.map(time => hour.format(time * 1000)), size: 26, space: 70},
        {...axis, values: (_, values) => values.map(value => format(value)), size: 58, space: 34},
      ],
      series: [
        {label: t('time'), value: (_, time) => (time === null ? '' : hour.format(time * 1000))},
        ...lines.map((line, index) => ({
          label: line.name, stroke: colour(COLOURS[index % COLOURS.length]), dash: DASHES[index % DASHES.length], width: 1.75, points: {show: false},
          value: (_, value) => (value === null ? '' : format(value)),
        })),
      ],
      legend: {live: true, markers: {width: 2}},
    };
    probe.remove();
    return options;
  }
}

async function load() {
  const style = document.createElement('link');
  style.rel = 'stylesheet';
  style.href = 'lib/uPlot.min.css';
  document.head.append(style);
  return (await import('./lib/uPlot.esm.js')).default;
}

customElements.define('aplomb-plot', Plot);
