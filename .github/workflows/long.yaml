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
      image: node:26-bookworm
      options: --privileged --init
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        part: [postgres, mysql, redis, sqlite, files, mongodb, storage, releases, endurance, cluster, others]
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
      - run: .ci/run long ${{ matrix.part }}
        env:
          # Only the weekly run takes new versions and a new seed, so that a tag repeats what has passed before.
          MINUTEHAND_TEST_NEWEST: ${{ github.event_name == 'schedule' }}

  # The job node in ci.yaml runs the other classes' images.
  class-images:
    runs-on: ubuntu-24.04
    strategy:
      fail-fast: false
      matrix:
        include:
          - { class: mysql, check: "hash mysql mysqld mysqldump awk dd fold gzip sed" }
          - { class: valkey, check: "hash valkey-cli valkey-server awk sed" }
          - { class: mongodb, check: "hash mongod mongodump mongorestore perl" }
          - {
              class: pgvector,
              check: "hash initdb pg_dump awk; ls /usr/share/postgresql/*/extension/vector.control",
            }
          - {
              class: postgis,
              check: "hash initdb pg_dump awk; ls /usr/share/postgresql/*/extension/{postgis,vector}.control",
            }
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - env:
          CLASS: ${{ matrix.class }}
          CHECK: ${{ matrix.check }}
        run: |
          helm template charts/minutehand --set image.repository=minutehand,backups.bucket=backups --set 'workloadNamespaces={shop}' > chart.yaml
          image=$(yq 'select(.kind == "BackupClass" and .metadata.name == env(CLASS)) | .spec.strategies[0].parameters.image' chart.yaml)
          docker run --rm --user 999 --read-only --entrypoint bash "$image" -ec "$CHECK"
