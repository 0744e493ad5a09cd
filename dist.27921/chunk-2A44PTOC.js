let $$node_net;const $node_net=()=>$$node_net??=require("node:net");
                                        const{askEngine}=require("./chunk-VYUUC2PN.js");const{DockerClient}=require("./chunk-ATN2FAGF.js");require("./chunk-V56CZCCZ.js");require("./chunk-KT5GDMEK.js");const{addressOf,mustFindLocalLab}=require("./chunk-7WYKNSE3.js");const{orderControl}=require("./chunk-3EVURZCC.js");require("./chunk-P7W2ZWIW.js");require("./chunk-S4L6ZQNX.js");require("./chunk-ETZI5YPR.js");require("./chunk-K2RGENJ5.js");require("./chunk-5Y3HFLZ5.js");require("./chunk-ZOQV3PVN.js");const{EXIT,UserError}=require("./chunk-X7MJJBPW.js");require("./chunk-VH2TKNJZ.js");var IMAGE="netreel/machine";async function joinCommand(context,network,machine,{name,alias=[],port,...options}){if(!(0,$node_net()    .isIPv4)(machine))throw new UserError(EXIT.wrong,`${machine}: expected the IPv4 address of the other machine`);let state=await mustFindLocalLab(context,"join"),host=options.host??Object.keys(state.hosts)[0],client=new DockerClient(addressOf(state,host).replace(/^unix:\/\//,""));await askEngine(client,"POST","/images/create",{fromImage:IMAGE,tag:"latest"});let address=options.ip??await freeAddress(client,network),{Id:container}=await askEngine(client,"POST","/containers/create",name===void 0?{}:{name},{Image:IMAGE,Cmd:[machine],HostConfig:{NetworkMode:network,RestartPolicy:{Name:"unless-stopped"}},NetworkingConfig:{EndpointsConfig:{[network]:{Aliases:alias,IPAMConfig:{IPv4Address:address}}}}});try{await orderControl(state.control,{do:"expect",host,container,machine,port}),await askEngine(client,"POST",`/containers/${container}/start`);let joined=await orderControl(state.control,{do:"join",host,container});context.out(scriptFor(joined,network));let words=name??container.slice(0,12);context.notice(`${machine} is ${address} in ${network}, as container ${words} of ${host}, once it has run this as root`)}catch(error){throw await askEngine(client,"DELETE",`/containers/${container}`,{force:"1"}).catch(()=>{}),error}}async function freeAddress(client,network){let{Id:probe}=await askEngine(client,"POST","/containers/create",{},{Image:IMAGE,Entrypoint:["sleep","60"],HostConfig:{NetworkMode:network}});try{await askEngine(client,"POST",`/containers/${probe}/start`);let{NetworkSettings:{Networks:networks}}=await askEngine(client,"GET",`/containers/${probe}/json`);return Object.values(networks)[0].IPAddress}finally{await askEngine(client,"DELETE",`/containers/${probe}`,{force:"1"})}}function scriptFor({ends:{here,there,port,number},interface:{mac,mtu,address}},network){let device=`netreel${number}`;return`#!/bin/sh
# Takes this machine into network ${network} of a Netreel lab. With the word "leave" behind it: out again.
set -e
ip link delete ${device} 2> /dev/null || true
if [ "$1" = leave ]; then exit; fi
ip link add ${device} address ${mac} mtu ${mtu} type vxlan id ${number} \\
  local ${there} remote ${here} dstport ${port} nolearning
ip link set ${device} addrgenmode none
# Frames leave as they are, and are not cut by a network card that may not be there.
ip link set ${device} gso_max_segs 1 2> /dev/null || true
ip address add ${address} dev ${device}
ip link set ${device} up
# The name server of the lab.
ip neighbour replace 169.254.11.53 lladdr 02:42:a9:fe:0b:35 dev ${device} nud permanent
ip route replace 169.254.11.53 dev ${device}
`}module.exports={joinCommand};
