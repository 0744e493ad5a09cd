
const{forkCalls}=require("./chunk-A5EDD637.js");function useProcessCopies(consequence,notice){if(process.env.NETREEL_PROCESS_COPIES==="off")return false;let reason=forkCalls.whyUnavailable();return reason===void 0?true:(notice(`process copies are unavailable (${reason}), so ${consequence}; NETREEL_PROCESS_COPIES=off hides this`),false)}module.exports={useProcessCopies};
