# Copy this file to .github/workflows/, and replace OWNER/minutehand with your copy of Minutehand.
# Pin each action to a commit digest, because tags can be moved.
name: schedules

on:
  pull_request:
  merge_group: # a required check must also run in the merge queue

permissions: {}

# Two runs at once could both find no comment, and post one each.
concurrency:
  group: schedules-${{ github.ref }}
  cancel-in-progress: true

jobs:
  diff:
    runs-on: ubuntu-24.04
    permissions:
      contents: read
      pull-requests: write # the comment
      security-events: write # the SARIF file
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
          # In a merge queue, the Action fetches the pull request to read its acknowledgements.
          persist-credentials: ${{ github.event_name == 'merge_group' }}

      # Uncomment this step and the statuses input to read run history, so that the report shows cancelled and pruned runs.
      # MINUTEHAND_READ is a kubeconfig for a ServiceAccount with only the ClusterRole minutehand-read
      # (policies/rbac/read.yaml). Forks do not get it, so their check fails.
      # The report then uses the current time and changes on every run.
      #
      # - name: Statuses of the cluster
      #   if: github.event_name == 'merge_group' || github.event.pull_request.head.repo.full_name == github.repository
      #   env:
      #     MINUTEHAND_READ: ${{ secrets.MINUTEHAND_READ }}
      #   run: |
      #     (umask 077 && printf '%s' "$MINUTEHAND_READ" > "$RUNNER_TEMP/kubeconfig")
      #     echo "KUBECONFIG=$RUNNER_TEMP/kubeconfig" >> "$GITHUB_ENV"

      - uses: OWNER/minutehand@main
        with:
          reports: reports
          # statuses: cluster # then use fail-on: recommended,cancels
      # The remaining steps are optional.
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

      # Forks cannot comment, so they get the summary and the artifact. For comments, see
      # github-fork-safe-*.yaml.
      - uses: github/codeql-action/upload-sarif@v4
        if: ${{ !cancelled() && hashFiles('reports/diff.sarif') != '' && github.event.pull_request.head.repo.full_name == github.repository }}
        continue-on-error: true # requires code scanning
        with:
          sarif_file: reports/diff.sarif
          category: minutehand
