# Keys for the CronJobs and Plans in k9s. Add these entries to the plugins.yaml
# that `k9s info` names. minutehand and less must be on the PATH.
#
# k9s replaces the words with a $, but not "$@". It clears the screen when a command ends,
# so each one ends in a pager or waits for Enter.
plugins:
  minutehand-explain:
    shortCut: Shift-E
    description: Minutehand explain
    scopes: [cronjobs, plans]
    command: env
    args:
      - KUBECONFIG=$KUBECONFIG
      - sh
      - -c
      - minutehand "$@" 2>&1 | less
      - sh
      - explain
      - $RESOURCE_NAME.$RESOURCE_GROUP/$NAME
      - --namespace=$NAMESPACE
      - --context=$CONTEXT

  minutehand-logs:
    shortCut: Shift-W
    description: Minutehand logs
    scopes: [cronjobs, plans]
    command: env
    args:
      - KUBECONFIG=$KUBECONFIG
      - sh
      - -c
      - minutehand "$@" 2>&1 | less
      - sh
      - logs
      - $RESOURCE_NAME.$RESOURCE_GROUP/$NAME
      - --namespace=$NAMESPACE
      - --context=$CONTEXT
      - --tail=1000

  minutehand-run:
    shortCut: Shift-T
    description: Minutehand run
    scopes: [cronjobs, plans]
    confirm: true
    dangerous: true
    command: env
    args:
      - KUBECONFIG=$KUBECONFIG
      - sh
      - -c
      - minutehand "$@"; printf "Press Enter to return to k9s."; read -r _
      - sh
      - run
      - $RESOURCE_NAME.$RESOURCE_GROUP/$NAME
      - --namespace=$NAMESPACE
      - --context=$CONTEXT
      - --follow

  minutehand-suspend:
    shortCut: Shift-Z
    description: Minutehand suspend
    scopes: [cronjobs, plans]
    confirm: true
    dangerous: true
    command: env
    args:
      - KUBECONFIG=$KUBECONFIG
      - sh
      - -c
      - minutehand "$@"; printf "Press Enter to return to k9s."; read -r _
      - sh
      - suspend
      - $RESOURCE_NAME.$RESOURCE_GROUP/$NAME
      - --namespace=$NAMESPACE
      - --context=$CONTEXT

  minutehand-resume:
    shortCut: Shift-U
    description: Minutehand resume
    scopes: [cronjobs, plans]
    confirm: true
    dangerous: true
    command: env
    args:
      - KUBECONFIG=$KUBECONFIG
      - sh
      - -c
      - minutehand "$@"; printf "Press Enter to return to k9s."; read -r _
      - sh
      - resume
      - $RESOURCE_NAME.$RESOURCE_GROUP/$NAME
      - --namespace=$NAMESPACE
      - --context=$CONTEXT
