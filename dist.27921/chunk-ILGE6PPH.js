
var VOLUME_PATH="/var/tmp",LOADER={hasBuild:"+",needsBuild:"-"},WINDOW_BYTES=8*2**20;module.exports={VOLUME_PATH,LOADER,WINDOW_BYTES};
