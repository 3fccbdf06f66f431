// Only the browser knows the path below which a proxy serves this service.
const server = new URL('../..', location.href).href.replace(/\/$/, '');
const description = `${server}/q/openapi?format=json`;

window.SwaggerUIBundle({
  dom_id: '#swagger-ui',
  url: description,
  deepLinking: true,
  filter: true,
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
