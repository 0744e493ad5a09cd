printWidth: 120
singleQuote: true
quoteProps: consistent
objectWrap: collapse
experimentalOperatorPosition: start
# Template literals hold programs and pages whose text matters.
embeddedLanguageFormatting: 'off'
overrides:
  # The reference shows these types to users.
  - { files: packages/library/src/**, options: { quoteProps: as-needed } }
