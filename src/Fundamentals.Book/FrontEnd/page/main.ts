// Features of every page, including pages opened from disk.
import "../work/page/main";
