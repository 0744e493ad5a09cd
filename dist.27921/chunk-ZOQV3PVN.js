
function shellWord(text){return text.startsWith("=")?singleQuoted(text):posixWord(text)}function posixWord(text){return/^[\w@%+=:,./-]+$/.test(text)?text:singleQuoted(text)}function singleQuoted(text){return`'${text.replaceAll("'","'\\''")}'`}module.exports={shellWord,posixWord,singleQuoted};
