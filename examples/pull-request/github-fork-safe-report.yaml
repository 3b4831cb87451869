# The first of two workflows for pull requests from forks. The fork controls this file, so it gets no
# secrets, write permissions or cluster access. github-fork-safe-comment.yaml posts its report.
# Pin each action to a commit digest, because tags can be moved.
name: schedules

on:
  pull_request:
  merge_group: # a required check must also run in the merge queue

permissions: {}

concurrency:
  group: schedules-${{ github.ref }}
  cancel-in-progress: true

jobs:
  diff:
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
          # In a merge queue, the Action fetches the pull request to read its acknowledgements.
          persist-credentials: ${{ github.event_name == 'merge_group' }}
      - uses: OWNER/minutehand@main
        with:
          reports: reports
          comment: false

      - name: Timeline
        if: ${{ !cancelled() }}
        continue-on-error: true # with several clusters, add --target
        # A new work tree has no untracked files, which may hold credentials.
        run: |
          commit=$(mktemp -d) && git worktree add --quiet --detach "$commit"
          (cd "$commit" && minutehand timeline --repo . -o html) > reports/timeline.html

      - uses: actions/upload-artifact@v5
        if: ${{ !cancelled() }}
        with:
          name: schedules
          path: reports
