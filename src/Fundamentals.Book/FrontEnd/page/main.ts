// Features of every page, including pages opened from disk.
export {};
