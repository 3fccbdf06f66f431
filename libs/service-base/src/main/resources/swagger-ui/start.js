// Only the browser knows the path below which a proxy serves this service.
const server = new URL('../..', location.href).href.replace(/\/$/, '');
const description = `${server}/q/openapi?format=json`;

// The calls of a first payment come first.
const FIRST_TAGS = ['wallets', 'faucet', 'transfers'];
const rank = (tag) => (FIRST_TAGS.includes(tag) ? FIRST_TAGS.indexOf(tag) : FIRST_TAGS.length);

window.SwaggerUIBundle({
  dom_id: '#swagger-ui',
  url: description,
  deepLinking: true,
  filter: true,
  tagsSorter: (one, other) => rank(one) - rank(other) || one.localeCompare(other),
  tryItOutEnabled: true,
  defaultModelsExpandDepth: 0,
  validatorUrl: null,
  responseInterceptor(response) {
    if (response.ok && response.url === description) {
      const api = JSON.parse(response.text);
      document.title = `${api.info.title} API`;
      response.text = JSON.stringify({ ...api, servers: [{ url: server }] });
    }
    return response;
  },
});
