// The test uses only the administrator's API, so the pages for it are not built.
module.exports = ({ env }) => ({
  serveAdminPanel: false,
  auth: { secret: env("KEY"), cookie: { secure: false } },
  apiToken: { salt: env("KEY") },
  transfer: { token: { salt: env("KEY") } },
  secrets: { encryptionKey: env("KEY") },
});
