<?php
add_filter('pre_option_uploads_use_yearmonth_folders', '__return_zero');
if (getenv('RELEASE') === 'redesign') {
  add_filter('pre_option_blogname', fn() => 'Jotter');
  add_filter('the_content', fn($content) => '<aside>You are reading ' . get_the_title() . "</aside>$content");
}
