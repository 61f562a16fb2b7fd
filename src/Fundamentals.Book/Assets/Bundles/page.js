// Generated from Fundamentals.Book/FrontEnd/page/main by `npm run build`.

"use strict";(()=>{})();
