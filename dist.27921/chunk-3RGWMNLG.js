
const{sourceTrace}=require("./chunk-A7TNSOAE.js");const{formatTime}=require("./chunk-CUYMXA77.js");var FAILURE_MARK="netreel: a bug ended ",DIFFERENT_MAX=100;function failureLog(write=text=>{process.stderr.write(text)}){let known=new Set;return({node,at,what,error})=>{let stack=error instanceof Error?error.stack??error.message:String(error);known.has(stack)||known.size===DIFFERENT_MAX||(known.add(stack),write(`${FAILURE_MARK}${what} on ${node} at ${formatTime(at)}; the lab continues. Please report it:
${sourceTrace(stack)}
`))}}module.exports={FAILURE_MARK,failureLog};
