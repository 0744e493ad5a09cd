// Runs checks one after the other and names those that fail.
module.exports = async function check(checks) {
  let failed = 0;
  for (const [name, action] of Object.entries(checks)) {
    try {
      await action();
      console.log(`✓ ${name}`);
    } catch (error) {
      failed++;
      console.log(`✗ ${name}: ${error.stack}`);
    }
  }
  process.exit(failed === 0 ? 0 : 1);
};
