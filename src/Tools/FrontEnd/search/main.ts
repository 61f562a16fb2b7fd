// The search engine, which a page loads when the reader first opens the search dialog.
import { createSearch } from "./search";

window.createBookSearch = createSearch;
