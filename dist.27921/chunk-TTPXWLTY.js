
const{runJob}=require("./chunk-XXEQZDZN.js");function executeBatch({jobs}){return jobs.map(runJob)}module.exports={executeBatch};
