// The first page: the map, and the button for sample payments.
import { command } from "./command.js";
import { refreshSoon } from "./fresh.js";
import { NodeMap } from "./map.js";

const refused = document.getElementById("refused");

async function switchTraffic() {
  try {
    await command(document.getElementById("generate").dataset.method, "traffic");
    refused.hidden = true;
  } catch (failure) {
    refused.hidden = false;
    refused.querySelector("p").textContent = failure.message;
  }
  refreshSoon();
}

new NodeMap(document.getElementById("map")).follow();
document.getElementById("traffic").addEventListener("click", ({ target }) => target.id === "generate" && switchTraffic());
refused.addEventListener("submit", (event) => {
  event.preventDefault();
  switchTraffic();
});
