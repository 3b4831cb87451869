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

  publish:
    needs: [check, long]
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
          node-version: 26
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
