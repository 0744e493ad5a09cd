
var HistoryDiffers=class extends Error{constructor(){super(...arguments);this.name="HistoryDiffers"}},Replaced=class extends Error{constructor(){super(...arguments);this.name="Replaced"}},TailLost=class extends Error{constructor(){super(...arguments);this.name="TailLost"}};module.exports={HistoryDiffers,Replaced,TailLost};
