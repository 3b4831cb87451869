import type { Reporter, TestModule, TestSpecification } from 'vitest/node';

/** Prints a line for each finished file, so that a run of hours shows how far it is, even if it is stopped. */
export class Progress implements Reporter {
  private total = 0;
  private finished = 0;

  onTestRunStart(files: readonly TestSpecification[]): void {
    this.total = files.length;
  }

  onTestModuleEnd(file: TestModule): void {
    this.finished += 1;
    const minutes = Math.round(process.uptime() / 60);
    const position = `${this.finished}/${this.total}, ${minutes} min`;
    console.log(`[${position}] ${file.state()}: ${file.relativeModuleId} (${file.project.name})`);
  }
}
