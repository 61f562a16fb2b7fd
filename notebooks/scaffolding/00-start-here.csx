/// <summary>Gets the cart that a replica holds, or "nothing".</summary>
string ReadCart(Simulation sim, string replica) => sim.StateOf<string>(replica) ?? "nothing";

/// <summary>The map of the opening game.</summary>
var cartPicture = new LifelineOptions
{
    OpensOnMap = true,
    Places = [new("Ann", 0, 0), new("left", 1, 0), new("right", 2, 1), new("Bob", 1, 1)],
};

/// <summary>The captions and the lesson for each way in which the opening game can end.</summary>
(Story, string)[] cartLessons =
[
    (new Story("Bob sees fewer than 2 books")
        .Then("left → right: *2 books* (*)", "This copy is lost without any error.")
        .Then("left → Ann: OK", "Ann is told that her cart is saved.")
        .Harm("right → Bob: *", "right can't know that it has missed a write."),
        "That's our first mangled cart, and nobody got an error."),
    (new Story("* Bob sees 2 books")
        .Then("left → right: *1 book* (*)", "right misses the first book.")
        .Then("left → right: *2 books*", "This copy holds the whole cart.")
        .Then("right → Bob: 2 books"),
        "The next copy repairs that loss. Which message has no other behind it?"),
];

/// <summary>The timeline of the game in which you crash the web server.</summary>
var restartPicture = new LifelineOptions { Order = ["Ann", "Bob", "web", "left", "right"] };

/// <summary>The captions and the lesson for a crash of the web server.</summary>
(Story, string)[] restartLessons =
[
    (new Story("Ann's book is gone")
        .Then("left holds Dune", "Ann's book is on disk.")
        .Then("web crashes*")
        .Then("web holds Emma", "web has forgotten Dune.")
        .Harm("left holds Emma", "web saves its new list over Ann's book."),
        "That's the second mangled cart, and a routine deployment is enough to cause it."),
    (new Story("Ann adds Dune, and Bob adds Emma")
        .Then("web crashes*")
        .Then("left → web: Dune", "web gets the cart from the database.")
        .Then("left holds Dune, Emma", "Both books are saved."),
        ""),
];
