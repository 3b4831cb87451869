# Copy this file to .github/workflows/, and replace OWNER/minutehand with your copy of Minutehand.
# GitHub shares a cache between pull requests only if their base branch saved it. This workflow saves the built program.
name: schedules-cache

on:
  push:
    branches: [main]

permissions: {}

jobs:
  cache:
    runs-on: ubuntu-24.04
    permissions:
      contents: read
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: OWNER/minutehand@main # the same version as in the check
        with:
          base: HEAD
          fail-on: ""
          fetch: "false"
          comment: "false"
