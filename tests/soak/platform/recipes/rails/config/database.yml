production: {adapter: postgresql}
