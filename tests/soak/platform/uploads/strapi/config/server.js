module.exports = ({ env }) => ({ host: "0.0.0.0", port: env.int("PORT"), app: { keys: [env("KEY")] } });
