// Draws the nodes and their links from the page's #map-data. Nodes stand on a ring, so a cut link moves none of them.
import { on } from "./events.js";
import { calm } from "./theme.js";

/* global d3 */
const travelMillis = 650;
const mostTravellers = 150;
/** As long as a ring lasts. More rings around one node would merge, and cover its name. */
const blockGapMillis = 1100;
const rememberedTransactions = 500;
const size = { width: 360, height: 250 };
/** With more nodes, links have no handles, and names appear only under the pointer. */
const mostNamed = 9;
const mostLetters = 14;
const icons = { whole: "M-3.5 -3.5L3.5 3.5M3.5 -3.5L-3.5 3.5", cut: "M-4.5 0H4.5M0 -4.5V4.5", slow: "M0 -4.5V0L3.5 2.5" };

const shortened = (name) => (name.length > mostLetters ? `${name.slice(0, mostLetters - 1)}…` : name);

function placeOnRing(spots) {
  const ordered = [...spots].sort((one, other) => one.name.localeCompare(other.name, "en", { numeric: true }));
  const count = ordered.length;
  const [across, up] = count === 1 ? [0, 0] : count > mostNamed ? [160, 108] : count <= 4 ? [140, 102] : [140, 86];
  ordered.forEach((spot, i) => {
    const turn = (2 * Math.PI * (i - (count % 2 ? 0 : 0.5))) / count;
    spot.x = size.width / 2 + Math.sin(turn) * across;
    spot.y = size.height / 2 - Math.cos(turn) * up + (count === 3 ? up / 4 : 0);
  });
}

/** Lets the pointer and the keyboard press SVG elements. */
function asButtons(selection, press) {
  selection
    .attr("role", "button")
    .attr("tabindex", 0)
    .on("click", (_, datum) => press(datum))
    .on("keydown", (event, datum) => {
      if (event.key === "Enter" || event.key === " ") {
        event.preventDefault();
        press(datum);
      }
    });
}

export class NodeMap {
  /** `lab` makes the map a control: { faults(), pressLink(link), pressNode(spot) }. */
  constructor(box, lab) {
    this.words = box.dataset;
    this.lab = lab;
    this.svg = d3.select(box).append("svg").attr("viewBox", `0 0 ${size.width} ${size.height}`);
    this.wires = this.svg.append("g");
    this.handles = this.svg.append("g");
    this.travellers = this.svg.append("g").attr("aria-hidden", "true");
    this.spots = this.svg.append("g");
    this.seen = new Map();
    this.blockMillis = new Map();
  }

  /** Draws the map and keeps it current. */
  follow() {
    this.read();
    document.addEventListener("refreshed", () => this.read());
    on("transaction", (seen) => this.transactionSeen(seen));
    on("arrival", (arrival) => this.blockArrived(arrival));
  }

  read() {
    const data = document.getElementById("map-data");
    const spots = [...data.children].map(({ dataset }) => ({ ...dataset, lost: "lost" in dataset }));
    placeOnRing(spots);
    this.byId = new Map(spots.map((spot) => [spot.id, spot]));
    this.crowded = spots.length > mostNamed;
    this.radius = this.crowded ? Math.min(12, 290 / spots.length) : spots.length > 4 ? 18 : 24;
    const connected = [...data.dataset.links.matchAll(/(\d+)-(\d+)/g)].map(([, from, to]) => ({ from: spots[from].id, to: spots[to].id, state: "whole" }));
    const links = new Map();
    for (const link of [...connected, ...(this.lab?.faults() ?? [])]) {
      const [from, to] = [link.from, link.to].sort();
      if (this.byId.has(from) && this.byId.has(to)) {
        links.set(from + to, { key: from + to, from, to, state: link.state });
      }
    }
    this.links = d3.sort(links.values(), (link) => link.key);
    this.svg.classed("crowded", this.crowded);
    this.drawLinks();
    this.drawNodes();
  }

  /** A point of a link, from 0 at one end to 1 at the other. */
  along({ from, to }, share) {
    const [one, other] = [this.byId.get(from), this.byId.get(to)];
    return `${one.x + (other.x - one.x) * share} ${one.y + (other.y - one.y) * share}`;
  }

  drawLinks() {
    // The middles of diagonals coincide.
    const at = this.byId.size > 3 ? 0.38 : 0.5;
    const line = (link, from, to) => `M${this.along(link, from)}L${this.along(link, to)}`;
    const wires = this.wires
      .selectAll("g")
      .data(this.links, (link) => link.key)
      .join((enter) => enter.append("g").call((group) => ["reach", "wire"].forEach((name) => group.append("path").classed(name, true))))
      .attr("class", (link) => link.state);
    wires.select(".wire").attr("d", (link) => (link.state === "cut" ? line(link, 0, at - 0.15) + line(link, at + 0.15, 1) : line(link, 0, 1)));
    if (!this.lab) {
      return;
    }
    wires.on("click", (_, link) => this.lab.pressLink(link)).select(".reach").attr("d", (link) => line(link, 0, 1));
    const handles = this.handles
      .selectAll("g")
      .data(this.crowded ? [] : this.links, (link) => link.key)
      .join((enter) => enter.append("g").call((group) => ["title", "circle", "path"].forEach((name) => group.append(name))))
      .attr("class", (link) => `handle ${link.state}`)
      .attr("transform", (link) => `translate(${this.along(link, at)})`)
      .call(asButtons, this.lab.pressLink);
    handles.select("title").text(({ from, to, state }) => `${state === "whole" ? this.words.cut : this.words.restore}: ${[from, to].map((id) => this.byId.get(id).name).sort().join(" – ")}`);
    handles.select("circle").attr("r", this.byId.size > 5 ? 8 : 13);
    handles.select("path").attr("d", (link) => icons[link.state]);
  }

  drawNodes() {
    const spots = this.spots
      .selectAll(".spot")
      .data([...this.byId.values()], (spot) => spot.id + Boolean(spot.miner))
      .join((enter) => {
        const spot = enter.append(this.lab ? "g" : "a");
        spot.append("title");
        spot.append("circle").classed("dot", true);
        spot.append("text").classed("height", true).attr("dy", 4);
        spot.append("text").classed("name", true);
        const pause = spot.append("g").classed("pause", true);
        pause.append("circle").attr("r", 9);
        pause.append("path").attr("d", "M-2.5 -4V4M2.5 -4V4");
        return spot;
      })
      .attr("class", (spot) => ["spot", spot.colour, spot.lost && "lost", "reported" in spot && "reported", spot.miner === "off" && "stopped"].filter(Boolean).join(" "))
      .attr("transform", (spot) => `translate(${spot.x},${spot.y})`);
    if (this.lab) {
      spots.filter((spot) => spot.miner).call(asButtons, this.lab.pressNode);
    } else {
      spots.attr("href", (spot) => `#node-${spot.id}`);
    }
    const action = { on: this.words.stop, off: this.words.start };
    spots.select("title").text((spot) => [spot.claim ? `${spot.name} ${spot.claim}` : spot.name, spot.lost && this.words.lost, this.lab && action[spot.miner]].filter(Boolean).join(": "));
    spots.select(".dot").attr("r", this.radius);
    spots.select(".pause").attr("transform", `scale(${this.radius / 24}) translate(23 -8)`);
    spots.select(".height").text((spot) => (this.crowded ? "" : spot.height));
    spots
      .select(".name")
      .attr("dy", (spot) => (spot.y < size.height / 2 - 1 === this.crowded ? this.radius + 16 : -this.radius - 8))
      .text(({ name, claim }) => (claim ? `“${shortened(name)}”` : shortened(name)));
  }

  /** A node has a block now: it came along a link, or was found there. */
  blockArrived({ node, from }) {
    const spot = this.byId.get(node);
    if (!spot || Date.now() - (this.blockMillis.get(node) ?? 0) < blockGapMillis) {
      return;
    }
    this.blockMillis.set(node, Date.now());
    const source = this.byId.get(from);
    this.travel(source, spot, "block", 6, () => this.pulse(spot, "block", this.radius));
  }

  /** A node knows a transaction now; it came from the neighbour that heard of it last before. */
  transactionSeen({ node, id, state }) {
    const spot = this.byId.get(node);
    if (!spot || (state !== "pending" && state !== "queued")) {
      return;
    }
    const heard = this.seen.get(id) ?? [];
    const source = heard.findLast((other) => this.links.some((link) => (link.from === other && link.to === node) || (link.to === other && link.from === node)));
    this.seen.set(id, [...heard, node]);
    if (this.seen.size > rememberedTransactions) {
      this.seen.delete(this.seen.keys().next().value);
    }
    this.travel(this.byId.get(source), spot, "transaction", 3.5, () => source || this.pulse(spot, "transaction", this.radius));
  }

  travel(source, spot, kind, size, arrived) {
    if (!source || calm() || document.visibilityState !== "visible" || this.travellers.node().childElementCount > mostTravellers) {
      arrived();
      return;
    }
    this.travellers
      .append("circle")
      .attr("class", `traveller ${kind} ${source.colour}`)
      .attr("r", size)
      .attr("cx", source.x)
      .attr("cy", source.y)
      .transition()
      .duration(travelMillis)
      .ease(d3.easeCubicInOut)
      .attr("cx", spot.x)
      .attr("cy", spot.y)
      .on("end", arrived)
      .remove();
  }

  pulse(spot, kind, size) {
    if (calm() || document.visibilityState !== "visible" || this.travellers.node().childElementCount > mostTravellers) {
      return;
    }
    const ring = this.travellers.append("circle").attr("class", `pulse ${kind} ${spot.colour}`).attr("r", size).attr("cx", spot.x).attr("cy", spot.y);
    ring.node().addEventListener("animationend", () => ring.remove());
  }
}
