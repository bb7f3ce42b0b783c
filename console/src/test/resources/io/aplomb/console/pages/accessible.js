// Returns the accessibility violations of the current page.
// WCAG 2.2: 1.4.3 contrast, 4.1.2 names, 1.3.1 headings, 1.4.10 no horizontal scrolling.

const canvas = document.createElement('canvas').getContext('2d', {willReadFrequently: true});

/** Converts a colour in any notation to red, green, blue and alpha. */
function read(colour) {
  canvas.clearRect(0, 0, 1, 1);
  canvas.fillStyle = colour;
  canvas.fillRect(0, 0, 1, 1);
  const [red, green, blue, alpha] = canvas.getImageData(0, 0, 1, 1).data;
  return [red, green, blue, alpha / 255];
}

function luminance([red, green, blue]) {
  const linear = value => (value / 255 <= 0.04045 ? value / 255 / 12.92 : ((value / 255 + 0.055) / 1.055) ** 2.4);
  return 0.2126 * linear(red) + 0.7152 * linear(green) + 0.0722 * linear(blue);
}

function behind(element) {
  const layers = [];
  for (let at = element; at && layers.at(-1)?.[3] !== 1; at = at.parentElement) {
    layers.push(read(getComputedStyle(at).backgroundColor));
  }
  return layers.reverse().reduce((under, layer) => under.map((value, index) => layer[index] * layer[3] + value * (1 - layer[3])), [255, 255, 255]);
}

const complaints = new Set();
const root = document.querySelector('dialog[open]') ?? document.body;
const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
let seen = 0;
while (texts.nextNode()) {
  const text = texts.currentNode.data.trim();
  const element = texts.currentNode.parentElement;
  if (text === '' || !element.checkVisibility() || element.closest('.unseen, :disabled, script, style, noscript')) continue;
  seen += 1;
  const style = getComputedStyle(element);
  const [one, other] = [luminance(read(style.color)), luminance(behind(element))];
  const contrast = (Math.max(one, other) + 0.05) / (Math.min(one, other) + 0.05);
  const large = parseFloat(style.fontSize) >= 24 || (parseFloat(style.fontSize) >= 18.66 && style.fontWeight >= 700);
  if (contrast < (large ? 3 : 4.5)) complaints.add(`contrast ${contrast.toFixed(2)}: ${text}`);
}
if (seen === 0) complaints.add('nothing to read');
for (const element of root.querySelectorAll('button, a, input, select, textarea')) {
  const name = element.getAttribute('aria-label') || element.textContent.trim() || element.labels?.[0]?.textContent.trim();
  if (element.checkVisibility() && !name) complaints.add('no name: ' + element.outerHTML.slice(0, 80));
}
const levels = [...document.querySelectorAll('#app h1, #app h2, #app h3')].filter(heading => heading.checkVisibility()).map(heading => Number(heading.tagName[1]));
if (levels[0] !== 1) complaints.add('the first heading is none of the first level');
if (levels.some((level, index) => index > 0 && level > levels[index - 1] + 1)) complaints.add('headings skip a level: ' + levels.join(' '));
if (document.documentElement.scrollWidth > innerWidth) complaints.add('wider than the window');
return [...complaints];
