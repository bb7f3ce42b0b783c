// Localization, with one dictionary each for English and French. The browser's language applies until the user chooses one.

const LANGUAGES = ['en', 'fr'];
const STORAGE_KEY = 'aplomb-language';

export let language = 'en';
let messages = {};
let plurals = new Intl.PluralRules('en');

/** Returns the initial language. */
export function preferredLanguage() {
  const stored = localStorage.getItem(STORAGE_KEY);
  if (LANGUAGES.includes(stored)) return stored;
  const browserLanguages = navigator.languages.map(tag => tag.slice(0, 2));
  return browserLanguages.find(tag => LANGUAGES.includes(tag)) ?? 'en';
}

/** Switches to a language, and optionally remembers the choice. */
export async function setLanguage(selected, persist = false) {
  const response = await fetch(selected + '.json');
  messages = await response.json();
  language = selected;
  plurals = new Intl.PluralRules(selected);
  document.documentElement.lang = selected;
  if (persist) localStorage.setItem(STORAGE_KEY, selected);
}

/** Returns the text for a key, with {0}, {1} and so on replaced. */
export function t(key, ...values) {
  return (messages[key] ?? key).replace(/\{(\d)\}/g, (_, index) => values[index] ?? '');
}

/** Translates how a program has ended. The cluster stores that in English, so the English text is the key. */
export function failureText(text) {
  const key = 'failure.' + text.replace(/\d\S*/g, 'N').replaceAll(' ', '-');
  return key in messages ? t(key, ...text.match(/\d\S*/g) ?? []) : text;
}

/** Returns the text of a problem of the verdict. */
export const problemText = problem => t('problem.' + problem.kind, ...(language === 'fr' ? problem.frenchValues.map(failureText) : problem.values));

/** Returns the singular or plural text for a count, which replaces {0}. */
export function many(key, count, ...values) {
  const form = plurals.select(count) === 'one' ? '.one' : '.other';
  return t(key + form, count.toLocaleString(language), ...values);
}

/** Translates a value from the API, or returns it unchanged if there is no translation. */
export function known(prefix, name) {
  return messages[prefix + name] ?? name;
}
