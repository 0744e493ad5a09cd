
async function wait(ms){await(await Promise.resolve().then(()=>require("./chunk-7Q4CRJWX.js"))).wallClock.sleep(ms)}module.exports={wait};
