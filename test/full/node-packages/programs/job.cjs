module.exports = async ({ data }) => data.reduce((sum, number) => sum + number);
