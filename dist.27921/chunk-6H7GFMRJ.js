
const{buildHash}=require("./chunk-LGBQ4CMM.js");var buildKey=()=>`${buildHash()}-${process.version}`;module.exports={buildKey};
