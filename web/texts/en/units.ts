// The names of times and playback speeds.

export const inMinutes = (minutes: number) => `in ${minutes} min`;
export const inMilliseconds = (milliseconds: number) => `in ${milliseconds} ms`;
export const inSeconds = (seconds: string) => `in ${seconds} s`;
export const realTime = "real time";
export const slowMotion = "slow motion";
export const timeLapse = "time-lapse";
