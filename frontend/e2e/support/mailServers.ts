import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmod, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { runCommand } from './process';
import { reserveAddress } from './ports';
import { expect } from './world';

const python = '/usr/bin/python3';

/** A mail as the SMTP server received it. */
export interface SentMail {
  /** the addresses to which it was delivered */
  envelope: string;
  /** by name in lower case, without those that the server added */
  headers: Record<string, string | undefined>;
  text: string;
  html: string;
  /** the file names of the pictures that the HTML embeds */
  pictures: string[];
}

/** Python's parser reads the mail, so that Holdfast is not tested against itself. */
const readMails = `
import email, email.policy, json, pathlib, sys
mails = []
for file in sorted(pathlib.Path(sys.argv[1]).iterdir(), key=lambda file: file.stat().st_mtime_ns):
    mail = email.message_from_bytes(file.read_bytes(), policy=email.policy.default)
    html = mail.get_body(("html",)).get_content()
    mails.append({
        "envelope": mail["X-RcptTo"],
        "headers": {name.lower(): str(value) for name, value in mail.items() if name != "X-RcptTo"},
        "text": mail.get_body(("plain",)).get_content(),
        "html": html,
        "pictures": [part.get_filename() for part in mail.walk() if "cid:" + part.get("Content-ID", "<none>")[1:-1] in html],
    })
print(json.dumps(mails))
`;

function dovecotSettings(folder: string, port: string, user: string, group: string): string {
  return `
base_dir = ${folder}/run
state_dir = ${folder}/state
log_path = ${folder}/log
protocols = imap
listen = 127.0.0.1
ssl = no
mail_location = maildir:${folder}/inbox/box
mail_fsync = never
first_valid_uid = 1
default_internal_user = ${user}
default_login_user = ${user}
default_internal_group = ${group}
passdb {
  driver = static
  args = password=${MailServers.password}
}
userdb {
  driver = static
  args = uid=${user} gid=${group}
}
service anvil {
  chroot =
}
service imap-login {
  chroot =
  inet_listener imap {
    port = ${port}
  }
}
`;
}

const portOf = (address: string) => address.slice(address.lastIndexOf(':') + 1);

async function openSocket(address: string) {
  const socket = connect(Number(portOf(address)), '127.0.0.1');
  await once(socket, 'connect');
  return socket;
}

/** Debian's Dovecot with one inbox, and aiosmtpd, which keeps what it is sent. Both listen on loopback. */
export class MailServers {
  static readonly password = 'correct-horse-battery';
  private readonly running: { child: ChildProcess; ended: Promise<unknown> }[] = [];

  private constructor(
    private readonly folder: string,
    readonly imap: string,
    readonly smtp: string,
  ) {}

  /** Runs `use` with both servers, and stops them afterwards. */
  static async with(use: (servers: MailServers) => Promise<void>): Promise<void> {
    const folder = await mkdtemp(join(tmpdir(), 'holdfast-mail-'));
    const servers = new MailServers(folder, await reserveAddress(), await reserveAddress());
    try {
      await servers.start();
      await use(servers);
    } finally {
      for (const { child } of servers.running) child.kill();
      await Promise.allSettled(servers.running.map(({ ended }) => ended));
      await rm(folder, { recursive: true, force: true, maxRetries: 5 });
    }
  }

  /** Puts a raw mail into the inbox. */
  async deliver(raw: string): Promise<void> {
    const socket = await openSocket(this.imap);
    const append = `b APPEND INBOX {${String(Buffer.byteLength(raw))}+}\r\n${raw}`;
    socket.write(`a LOGIN tester ${MailServers.password}\r\n${append}\r\nc LOGOUT\r\n`);
    expect(await text(socket)).toContain('b OK');
  }

  /** Waits for the first mail whose text contains some words. */
  async sentWith(words: string): Promise<SentMail> {
    const find = async () => (await this.sent()).find((mail) => mail.text.includes(words));
    await expect.poll(find, { message: `a mail with "${words}"`, timeout: 40_000, intervals: [500] }).toBeDefined();
    return (await find()) as SentMail;
  }

  /** Returns all mails that have been sent, oldest first. */
  async sent(): Promise<SentMail[]> {
    return JSON.parse(await runCommand(python, '-c', readMails, join(this.folder, 'sent', 'new'))) as SentMail[];
  }

  private async start(): Promise<void> {
    const { folder } = this;
    const user = userInfo().uid === 0 ? 'nobody' : userInfo().username; // Dovecot reads no mail as root
    const group = (await runCommand('id', '-gn', user)).trim();
    await mkdir(join(folder, 'inbox'));
    await Promise.all([chmod(folder, 0o755), chmod(join(folder, 'inbox'), 0o777)]);
    await writeFile(join(folder, 'settings'), dovecotSettings(folder, portOf(this.imap), user, group));
    const smtpOptions = ['-n', '-l', this.smtp, '-c', 'aiosmtpd.handlers.Mailbox', join(folder, 'sent')];
    await Promise.all([
      this.serve(this.imap, '/usr/sbin/dovecot', '-F', '-c', join(folder, 'settings')),
      this.serve(this.smtp, python, '-m', 'aiosmtpd', ...smtpOptions),
    ]);
  }

  private async serve(address: string, program: string, ...args: string[]): Promise<void> {
    const child = spawn(program, args, { stdio: 'ignore' });
    const ended = once(child, 'exit');
    this.running.push({ child, ended });
    process.once('exit', () => child.kill());
    await Promise.race([
      expect(async () => (await openSocket(address)).destroy()).toPass({ timeout: 30_000 }),
      ended.then(() => {
        throw new Error(`${program} ended instead of listening`);
      }),
    ]);
  }
}
