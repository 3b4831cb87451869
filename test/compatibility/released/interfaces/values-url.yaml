notifications: { type: ntfy, url: https://ntfy.invalid/given-topic }
heartbeat: { url: https://ping.invalid/given-check }
