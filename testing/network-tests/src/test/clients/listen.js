// Prints the amounts of the payments that one version of eventsource hears, up to the amount 3.
// Arguments: the package and the URL.
const [library, url] = process.argv.slice(2);
const { EventSource } = await import(`./npm/node_modules/${library}/dist/index.js`);
const withKey = (to, init) => fetch(to, { ...init, headers: { ...init.headers, "X-Rensa-Api-Key": process.env.KEY } });
const source = new EventSource(url, { fetch: withKey });
// Version 5 lets the process end while it waits to reconnect.
const alive = setInterval(() => {}, 1000);
source.addEventListener("received", (event) => {
    const { amount } = JSON.parse(event.data);
    console.log(amount);
    if (amount === 3) {
        source.close();
        clearInterval(alive);
    }
});
