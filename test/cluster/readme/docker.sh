#!/bin/sh
# Stands for Docker where there is none: an image is a folder with what was built, made by the build of the Dockerfile;
# a push puts it where the node finds it. $IMAGES is that registry.
set -eu
case "$*" in
"build --platform linux/amd64 -t ${5-} .")
  npm run build >&2
  mkdir -p "$IMAGES/built/$5"
  cp -R dist/. "$IMAGES/built/$5/"
  ;;
"push ${2-}")
  mkdir -p "$IMAGES/pushed/$2"
  cp -R "$IMAGES/built/$2/." "$IMAGES/pushed/$2/"
  ;;
*)
  echo "this stand-in cannot: docker $*" >&2
  exit 64
  ;;
esac
