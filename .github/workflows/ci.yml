name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    name: ${{ matrix.part }} on Debian ${{ matrix.debian }}
    strategy:
      fail-fast: false
      matrix:
        part: [readme, lint, full, system, cluster]
        debian: [12, 13]
        exclude:
          - {part: readme, debian: 12}
          - {part: lint, debian: 13}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    # The tests are written for Debian's packages, and need root, namespaces and loop devices.
    container:
      image: debian:${{ matrix.debian }}
      # The demo's overlays need a directory that is not itself on an overlay.
      options: --privileged --init --volume /dev:/dev --volume /var/cache/aplomb-tests
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
      # The tests refuse to run a program as root from a directory that another user owns.
      - run: chown -R root:root /__w /__t
      - run: .ci/run ${{ matrix.part }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports-${{ matrix.part }}-${{ matrix.debian }}
          path: '**/target/surefire-reports'
