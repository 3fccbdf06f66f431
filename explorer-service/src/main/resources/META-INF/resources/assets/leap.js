// The picture of the chain glides to its new blocks. After many blocks it would glide in from far outside its panel.

/** The width of a block with its gap, as in TreeDrawing.java. */
const columnWidth = 116;
/** A phone shows three columns. */
const mostGlidedColumns = 2;
const drawnColumns = 12;
/** Time to read blocks that are all replaced by the next refresh. */
const readingMillis = 3000;

/** @returns {number} the column that the picture is moved to; NaN on a page without it */
function column() {
  const transform = document.querySelector(".chain svg > .glide")?.getAttribute("transform") ?? "";
  return Number.parseFloat(transform.replace("translate(", "")) / columnWidth;
}

/**
 * Updates the page. If the chain has grown by more than a few blocks, the picture shows them at once.
 *
 * @param {() => void} update
 * @returns {number} how many milliseconds the page should then stand still
 */
export function updateChain(update) {
  const before = column();
  update();
  const moved = Math.abs(column() - before);
  if (moved > mostGlidedColumns) {
    // The newest payments are all replaced too, and their whole list would flash.
    for (const part of document.querySelectorAll(".chain, #latest")) {
      for (const animation of part.getAnimations({ subtree: true })) {
        animation.finish();
      }
    }
  }
  return moved >= drawnColumns ? readingMillis : 0;
}
