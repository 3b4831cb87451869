# The second of two workflows; see github-fork-safe-report.yaml. It can write comments, so it runs no code
# from the fork: it comes from the default branch, checks out only Minutehand and treats the artifact as
# text.
# Pin each action to a commit digest, because tags can be moved.
name: comment on schedules

on:
  workflow_run:
    workflows: [schedules]
    types: [completed]

permissions: {}

concurrency:
  group: comment-${{ github.event.workflow_run.head_repository.full_name }}-${{ github.event.workflow_run.head_branch }}

jobs:
  comment:
    # A tripped guard fails the run but still produces a report.
    if: github.event.workflow_run.event == 'pull_request' && contains(fromJSON('["success", "failure"]'), github.event.workflow_run.conclusion)
    runs-on: ubuntu-24.04
    permissions:
      actions: read # the artifact of the other run
      contents: read
      pull-requests: write # the comment
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v6
        with:
          repository: OWNER/minutehand
          ref: main # write a commit
          path: .tools/minutehand
          sparse-checkout: examples/pull-request
          persist-credentials: false
      - uses: actions/download-artifact@v6
        with:
          name: schedules
          path: reports
          run-id: ${{ github.event.workflow_run.id }}
          github-token: ${{ github.token }}

      # Look up the pull request from GitHub's data about the run, because a fork's event does not list it.
      # A number in the artifact is untrusted and would let the fork comment anywhere.
      - name: Comment
        env:
          GH_TOKEN: ${{ github.token }}
          HEAD: ${{ github.event.workflow_run.head_repository.owner.login }}:${{ github.event.workflow_run.head_branch }}
          HEAD_REPOSITORY: ${{ github.event.workflow_run.head_repository.full_name }}
          HEAD_SHA: ${{ github.event.workflow_run.head_sha }}
        run: |
          if [[ ! -f reports/comment.md ]]; then echo 'there is no report'; exit 0; fi
          number="$(curl --fail --silent --show-error --header @- <<< "Authorization: Bearer $GH_TOKEN" \
            --get "$GITHUB_API_URL/repos/$GITHUB_REPOSITORY/pulls" --data state=open --data-urlencode "head=$HEAD" |
            jq -r 'map(select(.head.sha == env.HEAD_SHA and .head.repo.full_name == env.HEAD_REPOSITORY) | .number) | if length == 1 then .[0] else empty end')"
          if [[ -z $number ]]; then echo 'closed since, or pushed to again: no comment'; exit 0; fi
          .tools/minutehand/examples/pull-request/comment.sh github "$number" reports/comment.md
