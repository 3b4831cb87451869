# syntax=docker/dockerfile:1
# The bundle is the same on every platform, so it is built once, on the builder's.
FROM --platform=$BUILDPLATFORM node:26-trixie-slim AS build
WORKDIR /src
COPY package.json package-lock.json ./
RUN npm ci --ignore-scripts --no-audit --no-fund
COPY tsconfig.json ./
COPY src ./src
COPY charts ./charts
COPY tools/build ./tools/build
RUN npm run build

# For pipelines: `docker build --target pipeline`. It adds a shell and the programs that `--repo` runs.
FROM node:26-alpine AS pipeline
RUN apk add --no-cache bash curl git helm jq kustomize
COPY --from=build /src/dist /app/
COPY LICENSE /app/
RUN ln -s /app/minutehand.mjs /usr/local/bin/minutehand
CMD ["minutehand", "--help"]

# The compile cache is specific to a Node version, its flags and a user. Filling it here lets a tick use it on a read-only disk.
FROM gcr.io/distroless/nodejs26-debian13:nonroot AS cache
WORKDIR /app
COPY --from=build /src/dist ./
COPY LICENSE ./
COPY examples/etcd-defrag /warm
COPY examples/cluster/base/config.yaml /warm/config/
ENV NODE_COMPILE_CACHE=/home/nonroot/cache
USER 65532:65532
RUN ["/nodejs/bin/node", "--max-semi-space-size=4", "/app/minutehand.mjs", "plan", "-f", "/warm", "--config", "/warm/config/config.yaml"]
RUN ["/nodejs/bin/node", "--max-semi-space-size=4", "/app/minutehand.mjs", "reconcile", "-f", "/warm", "--config", "/warm/config/config.yaml", "--state", "/home/nonroot/state"]

FROM gcr.io/distroless/nodejs26-debian13:nonroot
LABEL org.opencontainers.image.title="Minutehand"
LABEL org.opencontainers.image.description="Reconciles scheduled work on Kubernetes: one tick, then it exits"
LABEL org.opencontainers.image.version="0.13.0"
LABEL org.opencontainers.image.licenses="Apache-2.0"
LABEL org.opencontainers.image.base.name="gcr.io/distroless/nodejs26-debian13:nonroot"
WORKDIR /app
COPY --from=cache /app ./
COPY --from=cache --chown=65532:65532 /home/nonroot/cache /home/nonroot/cache
ENV NODE_COMPILE_CACHE=/home/nonroot/cache
# glibc's default threshold grows with each large buffer, and it then keeps the freed pages of long lists.
ENV MALLOC_MMAP_THRESHOLD_=131072
USER 65532:65532
# V8 would otherwise reserve tens of MiB for new objects, out of a tick's small memory limit.
ENTRYPOINT ["/nodejs/bin/node", "--max-semi-space-size=4", "/app/minutehand.mjs"]
# One tick on the cluster that the pod runs in, with the permissions of its ServiceAccount.
CMD ["reconcile"]
