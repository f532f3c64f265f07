import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { promisify } from 'node:util';

const startTimeoutMs = 30_000;
const commandTimeoutMs = 120_000;
const maxStderrLength = 4_000;

/** The addresses that a process prints once it is ready. */
export interface Readiness {
  url: string;
  token: string;
  pid: number;
  /** the address for other devices */
  address?: string;
  /** the gateway's addresses for other programs, by purpose */
  gateway?: Record<string, string>;
}

/** No journey may write to the developer's keyring, or depend on whether there is one. */
const baseEnvironment = { ...process.env, HOLDFAST_KEYRING: 'off' };

/** Runs a command to completion and returns its standard output. Throws with its error output if it fails. */
export async function runCommand(program: string, ...args: string[]): Promise<string> {
  const { stdout } = await promisify(execFile)(program, args, {
    env: baseEnvironment,
    timeout: commandTimeoutMs,
    maxBuffer: 64 << 20,
  });
  return stdout;
}

const running = new Set<ChildProcess>();
// No child process may outlive the test run, however it ends.
process.on('exit', () => {
  for (const child of running) child.kill('SIGKILL');
});

/** A running Holdfast process. */
export class HoldfastProcess {
  private constructor(
    private readonly child: ChildProcess,
    private readonly ended: Promise<unknown>,
    readonly ready: Readiness,
  ) {}

  /** Starts the binary with extra environment variables and waits until it prints its addresses. */
  static async start(
    program: string,
    args: string[],
    variables: Record<string, string> = {},
  ): Promise<HoldfastProcess> {
    const child = spawn(program, [...args, '--json'], {
      stdio: ['ignore', 'pipe', 'pipe'],
      env: { ...baseEnvironment, ...variables },
    });
    running.add(child);
    const ended = once(child, 'exit').finally(() => running.delete(child));
    try {
      return new HoldfastProcess(child, ended, await waitUntilReady(child));
    } catch (error) {
      child.kill('SIGKILL');
      throw error;
    }
  }

  /** Asks the process to quit, and waits until it has saved its state. */
  async stop(): Promise<void> {
    this.child.kill('SIGTERM');
    await this.ended;
  }

  /** Kills the process without warning, like a power cut. */
  async kill(): Promise<void> {
    this.child.kill('SIGKILL');
    await this.ended;
  }
}

function waitUntilReady(child: ChildProcess): Promise<Readiness> {
  return new Promise((resolve, reject) => {
    let stdout = '';
    let stderr = '';
    const giveUp = (why: string) => {
      clearTimeout(timer);
      reject(new Error(`${why}: ${child.spawnargs.join(' ')}\n${stderr}`));
    };
    const timer = setTimeout(() => {
      giveUp('The program does not get ready');
    }, startTimeoutMs);
    child.once('error', (error) => {
      giveUp(error.message);
    });
    child.once('exit', (code) => {
      giveUp(`The program ended with ${String(code)} instead of getting ready`);
    });
    child.stderr?.on('data', (part: Buffer) => {
      stderr = (stderr + part.toString()).slice(-maxStderrLength);
    });
    child.stdout?.on('data', (part: Buffer) => {
      stdout += part.toString();
      const ready = parseReadiness(stdout);
      if (ready === null) return;
      clearTimeout(timer);
      resolve(ready);
    });
  });
}

function parseReadiness(text: string): Readiness | null {
  try {
    return JSON.parse(text) as Readiness;
  } catch {
    // The output is still incomplete.
    return null;
  }
}
