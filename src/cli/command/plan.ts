import {
  budgetFlags,
  failOnFlags,
  fullReadAndEventFlags,
  inspectionFlags,
  outputFlags,
  shardFlags,
  switchFlag,
} from '#cli/args/flags.ts';
import { shardOf } from '#cli/args/options.ts';
import { defineCommand } from '#cli/define-command.ts';
import { presentPlan } from '#cli/output/tick-view.ts';

export const command = defineCommand({
  brief: 'Preview a tick without writing anything',
  description: `On a cluster, or with -f and --state, prints the decision that reconcile would make. --full reads
all runs. With --from, it plans at the time of the capture unless --now is given.

With -f, add --state to include the status and runs that reconcile recorded. Otherwise a slot that has
already run can appear to be due, and CronJobs are only forecast because kube-controller-manager runs
them.`,
  examples: {
    'Preview a tick on the current cluster': 'plan',
    'Preview a tick for manifests at a given time': 'plan -f examples/etcd-defrag --now 2026-11-29T03:00:20Z',
    'Save a plan for reconcile --plan': 'plan -o json > plan.json',
    'Exit 2 if there are changes': 'plan -f examples/etcd-defrag --detailed-exitcode',
  },
  exitCodes: {
    0: 'success, with or without changes; invalid objects are only reported',
    1: 'no schedule could be read, or the self-check failed',
    2: 'there are changes (only with --detailed-exitcode)',
    3: 'a budget (--max-creates, --max-creates-per-lane, --max-deletes) defers changes, --fail-on tripped, or some files, lists or schedules could not be read',
  },
  flags: {
    ...inspectionFlags,
    ...budgetFlags,
    ...failOnFlags,
    ...fullReadAndEventFlags,
    ...shardFlags,
    ...outputFlags,
    'detailed-exitcode': switchFlag('Exit 2 when there are changes'),
  },
  run(flags, io) {
    return presentPlan(io, flags, { full: flags.full, shard: shardOf(flags, io.env) });
  },
});
