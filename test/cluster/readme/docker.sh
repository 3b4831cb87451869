#!/bin/sh
# Stands for Docker where there is none: an image is a folder with what was built, made by the build of the Dockerfile;
# a push puts it where the node finds it. $IMAGES is that registry.
set -eu
case "$*" in
"build -t ${3-} .")
  npm run build >&2
  mkdir -p "$IMAGES/built/$3"
  cp -R dist/. "$IMAGES/built/$3/"
  ;;
"build --push -t ${4-} .")
  "$0" build -t "$4" .
  "$0" push "$4"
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
