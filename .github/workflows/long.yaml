name: Long tests

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  long:
    runs-on: ubuntu-24.04
    # The same machine as for the slow tests in ci.yaml.
    container:
      image: node:24-bookworm
      options: --privileged --init
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        part: [postgres, mysql, redis, sqlite, mongodb, storage, releases, endurance, cluster, others]
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      - uses: mamba-org/setup-micromamba@v3
      - run: .ci/run long ${{ matrix.part }}
