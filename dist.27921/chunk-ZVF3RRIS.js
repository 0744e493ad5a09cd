
const{loadStoreCode}=require("./chunk-3QFNUH2D.js");async function projectContext({paths,notice,err,raw}){let onDownload=process.stderr.isTTY?(await loadStoreCode()).progressPrinter(raw.err):void 0,said=new Set;return{paths,notice:text=>{said.has(text)||notice(text),said.add(text)},onDownload,progress:line=>err(`${line}
`)}}module.exports={projectContext};
