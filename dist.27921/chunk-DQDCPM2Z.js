
const{describeSecrets}=require("./chunk-EHGWAP4X.js");function tellOfLeavingSecrets({notice},lab,{on,store}){let secrets=on===void 0&&store===void 0?void 0:describeSecrets(lab);secrets!==void 0&&notice(`${on===void 0?"--store":"--on"} passes on ${secrets}`)}module.exports={tellOfLeavingSecrets};
