# A job for merge requests. Copy it into .gitlab-ci.yml or include it.
# Set the masked variable MINUTEHAND_TOKEN to a project access token with the Reporter role and the api
# scope, because CI_JOB_TOKEN cannot post notes. Forks do not get the variable and post no note. If the
# variable is protected, only protected branches get it.
minutehand:
  image: node:26-bookworm # pin it by its digest
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  # Two jobs at once could both find no note, and post one each.
  resource_group: minutehand-$CI_MERGE_REQUEST_IID
  variables:
    GIT_DEPTH: 0
    MINUTEHAND_REPOSITORY: https://gitlab.example/OWNER/minutehand.git
    MINUTEHAND_REF: main # write a tag
  cache:
    key: minutehand
    paths: [.tools/program]
    when: always
  before_script:
    - apt-get update -qq && apt-get install -qq --yes jq
    # --repo renders with kustomize (here the one in kubectl) and Helm.
    - curl -sSfLo /usr/local/bin/kubectl https://dl.k8s.io/release/v1.34.0/bin/linux/amd64/kubectl && chmod +x /usr/local/bin/kubectl
    - curl -sSfL https://get.helm.sh/helm-v4.2.0-linux-amd64.tar.gz | tar -xz -C /usr/local/bin --strip-components=1 linux-amd64/helm
    - rm -rf .tools/minutehand
    - git clone --quiet --depth 1 --branch "$MINUTEHAND_REF" "$MINUTEHAND_REPOSITORY" .tools/minutehand
    # This builds only if the cached program is from other sources.
    - node .tools/minutehand/tools/build/standalone.mjs .tools/program
    - export PATH="$PWD/.tools/program/bin:$PATH"
  script:
    # Derive the base and the time from the commit, so that reruns produce the same report.
    - git fetch --quiet origin "$CI_MERGE_REQUEST_TARGET_BRANCH_NAME"
    # Merged results pipelines and merge trains name the commit that they are built on.
    - base=$(git merge-base "${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-FETCH_HEAD}" HEAD)
    - git update-ref "refs/remotes/origin/$CI_MERGE_REQUEST_TARGET_BRANCH_NAME" "$base"
    - now=$(TZ=UTC git show --no-patch --date=format-local:%Y-%m-%dT%H:%M:%SZ --format=%cd HEAD)
    # A merge train can squash the commits, so acknowledgements are also read from the merge request itself.
    - source=${CI_MERGE_REQUEST_SOURCE_BRANCH_SHA:-HEAD}
    - git cat-file -e "$source" 2> /dev/null || git fetch --quiet origin "refs/merge-requests/$CI_MERGE_REQUEST_IID/head"
    - mkdir -p reports
    # Exits with 3 if a guard trips, or 1 if a side is unreadable. Save the code so that the next steps
    # still run.
    - code=0
    - >-
      minutehand diff --repo . --fetch --base "git:origin/$CI_MERGE_REQUEST_TARGET_BRANCH_NAME" --now "$now"
      --head git:HEAD --fail-on recommended --trailers-from "$source"
      --full-report "$CI_JOB_URL/artifacts/browse/reports"
      --report markdown=reports/comment.md --report junit=reports/junit.xml
      --report sarif=reports/diff.sarif --report json=reports/diff.json
      || code=$?
    # Like --head git:HEAD, a new work tree has no untracked files, which may hold credentials.
    - commit=$(mktemp -d) && git worktree add --quiet --detach "$commit"
    - (cd "$commit" && minutehand timeline --repo . --now "$now" -o html) > reports/timeline.html || echo 'no timeline'
    - |
      if [ -f reports/comment.md ] && [ -n "${MINUTEHAND_TOKEN:-}" ] && [ "${CI_MERGE_REQUEST_EVENT_TYPE:-}" != merge_train ]; then
        .tools/minutehand/examples/pull-request/comment.sh gitlab "$CI_MERGE_REQUEST_IID" reports/comment.md
      fi
    - exit "$code"
  artifacts:
    when: always
    # Findings appear through the JUnit report. GitLab's sarif report type would list them as
    # vulnerabilities and is unknown before 18.11, so the SARIF file is only a download.
    paths: [reports]
    reports:
      junit: reports/junit.xml
