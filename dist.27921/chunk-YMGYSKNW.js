
var bundle={folder:__dirname,build:"735d308c7280",commit:"3f00a257ffee228600d383a052b3d15340047a92"};module.exports={bundle};
