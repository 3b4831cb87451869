notifications: { type: webhook, url: https://given.example/hook, body: { text: given-body } }
