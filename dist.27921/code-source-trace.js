
const{sourceTrace}=require("./chunk-A7TNSOAE.js");require("./chunk-VH2TKNJZ.js");module.exports={sourceTrace};
