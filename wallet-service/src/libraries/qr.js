// Safari has no BarcodeDetector.
export { default as decodeQR } from "qr/decode.js";
