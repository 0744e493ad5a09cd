
var FORBIDDEN=/[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu,ESCAPES={"&":"&amp;","<":"&lt;",">":"&gt;",'"':"&quot;"};function escaped(text){return text.replace(FORBIDDEN,"").replace(/[&<>"]/g,each=>ESCAPES[each])}module.exports={escaped};
