<?php
$conf['useacl'] = 1;
// The trail of visited pages would show a page's name without its content.
$conf['breadcrumbs'] = 0;
if (getenv('RELEASE') === 'redesign') {
  $conf['title'] = 'Jotter';
  $conf['youarehere'] = 1;
  $conf['disableactions'] = 'backlink,revisions';
}
