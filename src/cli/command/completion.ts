import { EXIT } from '#app/session/exit-code.ts';
import { BASH_SCRIPT } from '#cli/completion/bash-script.ts';
import { FISH_SCRIPT } from '#cli/completion/fish-script.ts';
import { ZSH_SCRIPT } from '#cli/completion/zsh-script.ts';
import { defineCommand } from '#cli/define-command.ts';

const SCRIPTS = { bash: BASH_SCRIPT, zsh: ZSH_SCRIPT, fish: FISH_SCRIPT };
const SHELLS = ['bash', 'zsh', 'fish'] as const;

function readShell(text: string): keyof typeof SCRIPTS {
  const shell = SHELLS.find((one) => one === text);
  if (shell === undefined) throw new Error(`is not a supported shell: use one of ${SHELLS.join(', ')}`);
  return shell;
}

export const command = defineCommand({
  brief: 'Print a shell completion script',
  description: `The script completes commands, flags, flag values, schedule kinds and paths. After KIND/, it
completes names from the manifests given with -f. It never contacts a cluster.

The script calls the minutehand on your PATH, so it keeps working after an upgrade. To install from a
clone, run npm pack, and then npm install -g on the resulting package.`,
  examples: {
    'Install for bash 4.4 or later, with bash-completion': [
      'mkdir -p ~/.local/share/bash-completion/completions',
      'minutehand completion bash > ~/.local/share/bash-completion/completions/minutehand',
    ],
    'Install for bash, without bash-completion': 'completion bash >> ~/.bashrc',
    'Install for zsh': [
      'mkdir -p ~/.zfunc',
      'minutehand completion zsh > ~/.zfunc/_minutehand',
      "echo 'fpath=(~/.zfunc $fpath); autoload -Uz compinit; compinit' >> ~/.zshrc",
    ],
    'Install for fish': [
      'mkdir -p ~/.config/fish/completions',
      'minutehand completion fish > ~/.config/fish/completions/minutehand.fish',
    ],
    'Load into the current fish session': 'completion fish | source',
  },
  flags: {},
  positional: {
    kind: 'array',
    minimum: 1,
    maximum: 1,
    parameter: {
      parse: readShell,
      proposeCompletions: () => SHELLS,
      placeholder: SHELLS.join('|'),
      brief: 'Shell to generate the script for',
    },
  },
  async run(_flags, io, [shell = '']) {
    io.stdout.write(SCRIPTS[readShell(shell)]);
    return EXIT.done;
  },
});
