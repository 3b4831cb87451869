import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { describeContract } from './contract.ts';
import { filesEngine } from './files.ts';

describeWith(['sqlite3', 'busybox', 'helm', 'rclone', 'zstd'], 'files', async () => {
  const { directory } = await suiteResources();
  describeContract('files', filesEngine(directory), directory, ["the application's user"]);
});
