// What a lab can switch on. Each is named as its key in a scenario.

export const LAB_SETTINGS = ['instant-pulls', 'strict-disk', 'antithesis', 'coordinator'] as const;

export type LabSetting = (typeof LAB_SETTINGS)[number];

export const hasSetting = ({ settings }: { readonly settings?: readonly LabSetting[] }, name: LabSetting): boolean =>
  settings?.includes(name) === true;
