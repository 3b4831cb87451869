name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  check:
    uses: ./.github/workflows/ci.yaml

  long:
    uses: ./.github/workflows/long.yaml

  # The job node in ci.yaml runs the other classes' images.
  class-images:
    runs-on: ubuntu-24.04
    strategy:
      fail-fast: false
      matrix:
        include:
          - { class: mysql, check: "hash mysql mysqld mysqldump awk dd fold gzip sed" }
          - { class: valkey, check: "hash valkey-cli valkey-server awk sed" }
          - { class: mongodb, check: "hash mongod mongodump mongorestore" }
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
          helm template charts/minutehand --set image.repository=minutehand,backups.bucket=backups > chart.yaml
          image=$(yq 'select(.kind == "BackupClass" and .metadata.name == env(CLASS)) | .spec.strategies[0].parameters.image' chart.yaml)
          docker run --rm --user 999 --read-only --entrypoint bash "$image" -ec "$CHECK"

  publish:
    needs: [check, long, class-images]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      - uses: docker/setup-qemu-action@v4
      - uses: docker/setup-buildx-action@v4
      - name: Package
        run: |
          version=$(jq -r .version package.json)
          if [[ $GITHUB_REF_NAME != "v$version" ]]; then
            echo "::error::the tag does not match package.json; use v$version"
            exit 1
          fi
          registry=ghcr.io/${GITHUB_REPOSITORY_OWNER,,}
          printf 'VERSION=%s\nREGISTRY=%s\n' "$version" "$registry" >> "$GITHUB_ENV"
          npm ci
          npm pack
          sed -i "s|^  repository: \"\"|  repository: $registry/minutehand|" charts/minutehand/values.yaml
          helm package charts/minutehand --destination "$RUNNER_TEMP"
          mv "$RUNNER_TEMP/minutehand-$version.tgz" "minutehand-chart-$version.tgz"
      - name: Publish
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$GH_TOKEN"
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$GH_TOKEN"
          push() { docker buildx build --platform linux/amd64,linux/arm64 --push "$@" .; }
          push --tag "$REGISTRY/minutehand:$VERSION"
          push --tag "$REGISTRY/minutehand:$VERSION-pipeline" --target pipeline
          helm push "minutehand-chart-$VERSION.tgz" "oci://$REGISTRY/charts"
          gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes minutehand-*.tgz
