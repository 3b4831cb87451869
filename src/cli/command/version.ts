import { EXIT } from '#app/session/exit-code.ts';
import { VERSION } from '#app/session/version.ts';
import { outputFlags } from '#cli/args/flags.ts';
import { defineCommand } from '#cli/define-command.ts';

export const command = defineCommand({
  brief: 'Print version information',
  description: 'Prints the versions of Minutehand, Node.js and the time zone data, and the platform.',
  examples: {
    'Print the versions': 'version',
    'Print JSON': 'version -o json',
  },
  flags: { output: outputFlags.output },
  async run({ output }, io) {
    const { node, timeZoneData, platform } = io.runtime;
    const versions = { version: VERSION, ...io.runtime };
    const formats = {
      text: `minutehand ${VERSION} (Node ${node}, time zone data ${timeZoneData}, ${platform})`,
      json: JSON.stringify(versions, undefined, 2),
      yaml: Object.entries(versions)
        .map(([name, value]) => `${name}: ${JSON.stringify(value)}`)
        .join('\n'),
    };
    io.stdout.write(`${formats[output]}\n`);
    return EXIT.done;
  },
});
