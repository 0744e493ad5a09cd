
const{NEVER}=require("./chunk-CUYMXA77.js");function endOfFault({step,startedAt},results){let{rules,forNs}=step,lifted=results.find(other=>other.step.kind==="lift"&&other.startedAt>=startedAt&&other.step.ids.some(id=>rules.some(rule=>rule.id===id||rule.id.startsWith(`${id}/`))));return Math.min(forNs===void 0?NEVER:startedAt+forNs,lifted?.startedAt??NEVER)}module.exports={endOfFault};
