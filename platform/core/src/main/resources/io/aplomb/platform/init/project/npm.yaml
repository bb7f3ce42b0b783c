# The dependencies of a Node.js project. Defines 'manager', and 'prepare' for the start of the build.
rules:
  - if: {.nvmrc .node-version: '\A\s*v?(?<node>\d{1,3}(\.\d{1,3})?)'}
    application: {requires: ["node >= {{node}}"]}
  - if: {package.json: '"node"\s*:\s*"[\s>=^~v]*(?<engines>\d{1,3}(\.\d{1,3})?)'}
    application: {requires: ["node >= {{engines}}"]}
  - if: {package.json: '"packageManager"\s*:\s*"(pnpm|yarn)(?<pinned>@\d[\d.]*)'}
  - if: {pnpm-lock.yaml: ""}
    let: {manager: "npx --yes pnpm{{pinned}}", install: install --frozen-lockfile, lock: pnpm-lock.yaml}
  - if: {yarn.lock: '^__metadata:'}
    let: {manager: "env YARN_NODE_LINKER=node-modules npx --yes --package @yarnpkg/cli-dist{{pinned}} yarn", install: install --immutable, lock: yarn.lock, inBuild: ""}
  - if: {yarn.lock: ""}
    let: {manager: npx --yes yarn@1, install: install --frozen-lockfile, lock: yarn.lock}
  - if: {package-lock.json: ""}
    let: {manager: npm, install: ci, lock: package-lock.json}
  - if: {bun.lock bun.lockb: ""}
    unless: {$lock: ""}
    refuse: Debian has no Bun; make a lock file with 'npm install', or deploy an image
  - unless: {$lock: ""}
    let: {manager: npm, install: install}
    note: there is no lock file, so two machines can get different versions of a library; 'npm install' makes one
  # These installations read more than the lock file.
  - if: {package.json: '"(workspaces|preinstall|postinstall|prepare|patchedDependencies)"\s*:|"(file|link):'}
    let: {inBuild: ""}
  - if: {pnpm-workspace.yaml: ""}
    let: {inBuild: ""}
  - unless: {package.json: '"(dev)?[dD]ependencies"\s*:\s*\{\s*"'}
    let: {inBuild: ""}
  - if: {$inBuild: ""}
    let: {prepare: "env NODE_ENV=development {{manager}} {{install}} && "}
  - application: {packages: [npm]}
  - unless: {$inBuild: ""}
    application:
      dependencies: {run: "{{manager}} {{install}}", inputs: [package.json], keep: [node_modules]}
    rules:
      - if: {$lock: ""}
        application: {dependencies: {inputs: ["{{lock}}"]}}
      - if: {.npmrc: ""}
        application: {dependencies: {inputs: [.npmrc]}}
  - if: {Procfile: ""}
    application: {environment: {PATH: "${RELEASE}/node_modules/.bin:/usr/local/bin:/usr/bin:/bin"}}
  - application: {environment: {NODE_ENV: production}}
