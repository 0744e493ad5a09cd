
var EXIT={held:0,failed:1,wrong:2,missing:3,damaged:4,unreachable:5,interrupted:130,bug:70},UserError=class extends Error{constructor(exit,message,options){super(message,options);this.exit=exit;this.name="UserError"}};module.exports={EXIT,UserError};
