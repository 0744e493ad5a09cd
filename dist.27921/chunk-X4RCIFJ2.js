
function isBelow(path,folder){return`${path}/`.startsWith(`${folder.replace(/\/$/,"")}/`)}module.exports={isBelow};
