import { expect } from 'vitest';
import { failingInstall, runPrinted } from './printed.ts';
import { testOnSite } from './site.ts';

testOnSite(
  'a deleted namespace is dropped unless a list would be empty or it is watched, and each printed command works',
  async (site) => {
    await site.server.controllerManager(['namespace-controller']);
    const permitted = async () => (await site.values()).workloadNamespaces;
    await site.createNamespace('sandbox');
    await site.createNamespace('ledger');
    await site.install('--jobs-in sandbox --wait 0s');

    await site.kubectl('delete namespace sandbox');
    const before = await site.state();
    const last = await failingInstall(site, '', 64);
    expect(last).toContain('workloadNamespaces would be left empty');
    const emptied = await failingInstall(site, '--jobs-in ledger --set workloadNamespaces=null', 64);
    expect(emptied).toContain('no namespace is permitted');
    expect(await site.state()).toBe(before);
    await runPrinted(site, last, 'fix:');
    await site.install('--wait 0s');
    expect(await permitted()).toEqual(['sandbox']);

    // No tick ends within a second, so the command prints a rollback to a revision with the deleted namespace.
    await site.kubectl('delete namespace sandbox --wait=false');
    const dropped = await failingInstall(site, '--jobs-in ledger --wait 1s', 3);
    expect(dropped).toMatch(/Can run any pod in +ledger \(was: sandbox\)/);
    expect(dropped).toContain('warning: the namespace sandbox was deleted');
    expect(await permitted()).toEqual(['ledger']);
    await runPrinted(site, dropped, 'to undo');
    expect(await permitted()).toEqual(['sandbox']);

    await site.kubectl('delete namespace sandbox');
    await runPrinted(site, await site.install('--jobs-in ledger --wait 0s'), 'to add it again');
    expect(await permitted()).toEqual(['ledger', 'sandbox']);

    await site.install('--set config.namespaces={ledger,sandbox} --wait 0s');
    await site.kubectl('delete namespace sandbox');
    await runPrinted(site, await failingInstall(site, '', 64), 'fix:');
    expect(await site.values()).toMatchObject({
      workloadNamespaces: ['ledger'],
      config: { namespaces: ['ledger'] },
    });
  },
);
