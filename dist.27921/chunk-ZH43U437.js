
var CONTROL=new RegExp("(?![\\t\\n]|\\r\\n)\\p{Cc}","gu");function visible(text){return text.replace(CONTROL,character=>`\\u${character.charCodeAt(0).toString(16).padStart(4,"0")}`)}module.exports={visible};
