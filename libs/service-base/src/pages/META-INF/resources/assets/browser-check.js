// Tells the reader that the browser is too old. Such a browser must be able to run this, so it is ES5 and no module.
(function () {
  // The versions below are the first ones that have both features.
  if (window.CSS && CSS.supports && CSS.supports("selector(:has(a))") && CSS.supports("height", "1dvh")) {
    return;
  }
  // Both languages are shown, because the rest of the page may be unusable.
  var texts = {
    en: "This browser is too old for this page. Update it or use another device. "
      + "The page needs at least Safari 15.4 (iOS or iPadOS 15.4), Chrome 108, Edge 108 or Firefox 121.",
    ja: "お使いのブラウザーは古いため、このページは正しく動作しません。ブラウザーを更新するか、別の端末をお使いください。"
      + "Safari 15.4（iOS・iPadOS 15.4）、Chrome 108、Edge 108、Firefox 121 以降に対応しています。"
  };
  var notice = document.createElement("div");
  notice.className = "old-browser";
  notice.setAttribute("role", "alert");
  Object.keys(texts).forEach(function (language) {
    var line = notice.appendChild(document.createElement("p"));
    line.lang = language;
    line.textContent = texts[language];
  });
  document.body.insertBefore(notice, document.body.firstChild);
})();
