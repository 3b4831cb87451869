name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-24.04
    strategy:
      fail-fast: false
      matrix:
        stage: [static, fast]
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      # .ci/run installs Debian packages only as root.
      - if: matrix.stage == 'fast'
        run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends prometheus
      - run: .ci/run ${{ matrix.stage }}

  slow:
    runs-on: ubuntu-24.04
    # The tests expect Debian's PostgreSQL 15, and mount small volumes.
    container:
      image: node:26-bookworm
      options: --privileged --init
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        shard: [1/4, 2/4, 3/4, 4/4]
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: 1.27.5
          cache: false
      - uses: mamba-org/setup-micromamba@v3
      # Go needs minutes to compile these two.
      - uses: actions/cache@v5
        with:
          path: |
            ~/.cache/minutehand/cluster/bin/etcd
            ~/.cache/minutehand/cluster/bin/kube-state-metrics
          key: cluster-${{ runner.arch }}-${{ hashFiles('tools/cluster/setup/*/go.*') }}
      - run: .ci/run slow ${{ matrix.shard }}

  audit:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: npm ci
      - run: npm run audit

  images:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: |
          docker build --tag minutehand .
          docker run --rm --read-only --volume "$PWD/examples:/examples:ro" minutehand plan -f /examples/etcd-defrag
          docker build --tag pipeline --target pipeline .
          docker run --rm pipeline sh -ec 'minutehand --version; git version; kustomize version; helm version'

  node:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - uses: azure/setup-helm@v5
        with:
          version: v4.2.0
      # Also installs kind and kubectl.
      - uses: helm/kind-action@v1
        with:
          version: v0.31.0
          node_image: kindest/node:v1.34.3
          kubectl_version: v1.34.3
          cluster_name: kind
          kubeconfig: ${{ runner.temp }}/kubeconfig
      # The node pulls the other images in test/system/node/images.ts.
      - run: |
          docker build --tag localhost/minutehand:e2e .
          kind load docker-image localhost/minutehand:e2e
      - run: npm ci
      - run: npm run test:node
        env:
          MINUTEHAND_TEST_KUBECONFIG: ${{ runner.temp }}/kubeconfig
