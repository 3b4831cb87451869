import { stdout } from 'node:process';
import { startApiServer } from './api-server.ts';

/** Starts a server, prints its pids and directory as JSON, and waits to be killed. */
const server = await startApiServer({ isNew: true });
stdout.write(`${JSON.stringify({ pids: server.processes.map(({ pid }) => pid), folder: server.folder })}\n`);
