// Reads QR codes with the camera. The picture never leaves the browser.
import { once, say, setText } from "../wallet/dom.js";

const FACING = "rensa.till-camera";
const FRAME_MILLIS = 120;

/** Enough for a card at arm's length, and fast on an old tablet. */
const FRAME_WIDTH = 960;

/**
 * Makes the camera's buttons work. It stays on between customers, because Safari asks for permission at each start.
 *
 * @param seen gets each code in view while the picture is on the page
 */
export function offerCamera(parts, seen, signal) {
  // Browsers offer the camera only over HTTPS and on localhost.
  parts.camera.hidden = !navigator.mediaDevices;
  parts.noCamera.hidden = Boolean(navigator.mediaDevices);
  const { video } = parts;
  const showState = () => {
    parts.root.classList.toggle("filming", Boolean(video.srcObject));
    parts.flip.hidden = !video.srcObject;
    setText(parts.camera, say(video.srcObject ? "cameraOff" : "cameraOn"));
  };
  const stop = () => {
    video.srcObject?.getTracks().forEach((track) => track.stop());
    video.srcObject = null;
    showState();
  };
  const start = async () => {
    parts.error.replaceChildren();
    stop();
    try {
      const { decodeQR } = await import("../libraries/qr.min.js");
      const wanted = { facingMode: localStorage.getItem(FACING) ?? "environment", width: { ideal: 1280 } };
      video.srcObject = await navigator.mediaDevices.getUserMedia({ video: wanted });
      // The system takes the camera away when the tablet sleeps.
      video.srcObject.getVideoTracks()[0].addEventListener("ended", stop);
      video.classList.toggle("mirrored", wanted.facingMode === "user");
      watch(video, decodeQR, seen);
    } catch {
      setText(parts.error, say("cameraFailed"));
    }
    showState();
  };
  parts.camera.addEventListener("click", () => (video.srcObject ? stop() : once(parts.camera, start)));
  parts.flip.addEventListener("click", () => {
    localStorage.setItem(FACING, localStorage.getItem(FACING) === "user" ? "environment" : "user");
    once(parts.camera, start);
  });
  signal.addEventListener("abort", stop);
  showState();
}

async function watch(video, decodeQR, seen) {
  const stream = video.srcObject;
  const context = document.createElement("canvas").getContext("2d", { willReadFrequently: true });
  while (video.srcObject === stream) {
    if (video.isConnected && video.paused) {
      // A paused video still shows the last customer's card, so this round reads nothing.
      await video.play().catch(() => {});
    } else if (video.isConnected && video.videoWidth > 0) {
      const code = read(video, context, decodeQR);
      if (code) {
        seen(code);
      }
    }
    await new Promise((resolve) => setTimeout(resolve, FRAME_MILLIS));
  }
}

function read(video, context, decodeQR) {
  const width = Math.min(video.videoWidth, FRAME_WIDTH);
  const height = Math.round((video.videoHeight * width) / video.videoWidth);
  Object.assign(context.canvas, { width, height });
  context.drawImage(video, 0, 0, width, height);
  try {
    return decodeQR(context.getImageData(0, 0, width, height));
  } catch {
    // The library throws for a picture without a code.
    return undefined;
  }
}
