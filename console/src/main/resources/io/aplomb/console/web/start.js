// Loads the application. Browsers abort requests when the network changes (a tunnel, a new interface), so reload on failure.

const RETRY_MS = 2_000;

import('./app.js').catch(error => {
  console.warn(error);
  setTimeout(() => location.reload(), RETRY_MS);
});
